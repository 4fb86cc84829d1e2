package dsqlsim.render.narrative;

import dsqlsim.report.AssessmentResult;
import dsqlsim.report.StatedObjective;
import dsqlsim.words.FailureNames;
import dsqlsim.words.Words;
import java.util.List;
import java.util.stream.Collectors;

/** The names of failures and objectives for readers who do not know dsqlsim. */
public final class FailureTitles {

    private FailureTitles() {}

    /** Returns the title of a row. A fault of the user's file keeps its id. */
    public static String of(String failure) {
        return FailureNames.of(failure);
    }

    /** Returns the title within a result. */
    public static String of(AssessmentResult result, String failure) {
        return result.title(failure);
    }

    public static String listed(AssessmentResult result, List<String> failures) {
        return failures.stream().map(each -> of(result, each)).collect(Collectors.joining(", "));
    }

    /** Returns the titles of some rows for use within a sentence. */
    public static String quoted(AssessmentResult result, List<String> failures) {
        return Words.listed(
                failures.stream().map(each -> "'" + of(result, each) + "'").toList());
    }

    /** Returns the failures that an objective covers, as the object of a sentence. */
    public static String ofObjective(String disruption) {
        return switch (disruption) {
            case "infrastructure" -> "server failures";
            case "zone" -> "zone failures";
            case "region" -> "regional failures";
            case "application" -> "mistakes, changes and surges";
            default -> "'" + of(disruption) + "'";
        };
    }

    public static String ofObjective(StatedObjective objective) {
        return objective.failure() == null ? ofObjective(objective.disruption()) : "'" + of(objective.failure()) + "'";
    }

    /** Objectives as a sentence: {@code Objectives: RTO 60 s, RPO 0 s.} */
    public static String objectives(List<StatedObjective> stated) {
        return stated.stream()
                .map(each -> each.text()
                        + (each.failure() != null
                                ? " for '" + each.failure() + "'"
                                : stated.size() > 1 ? " for " + each.disruption() + " faults" : ""))
                .collect(Collectors.joining("; ", "Objectives: ", "."));
    }
}
