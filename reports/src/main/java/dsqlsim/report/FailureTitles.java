package dsqlsim.report;

import java.util.List;
import java.util.stream.Collectors;

/** The names of failures and objectives for readers who do not know dsqlsim. */
final class FailureTitles {
    private static final String STANDARD = "-standard";

    private FailureTitles() {}

    /** Returns the title of a row. A fault of the user's file keeps its id. */
    static String of(String failure) {
        return switch (failure.endsWith(STANDARD)
                ? failure.substring(0, failure.length() - STANDARD.length())
                : failure) {
            case "instance" -> "Server lost";
            case "restart" -> "Server restarts";
            case "slow" -> "Server slow";
            case "zone" -> "Zone lost";
            case "partition" -> "Region cut off";
            case "region" -> "Region lost";
            case "failback" -> "Region lost and back";
            case "endpoint" -> "Database unreachable";
            case "surge" -> "Traffic surge";
            case "migration" -> "Schema change";
            case "mistake" -> "Data corrupted";
            case "maintenance" -> "Maintenance";
            default -> failure;
        };
    }

    /** Returns the title within a result. A fault of the file that has the name of a standard row is marked as the user's own. */
    static String of(AssessmentResult result, String failure) {
        return result.cells().stream().anyMatch(each -> each.failure().equals(failure + STANDARD))
                ? failure + " (own)"
                : of(failure);
    }

    static String listed(AssessmentResult result, List<String> failures) {
        return failures.stream().map(each -> of(result, each)).collect(Collectors.joining(", "));
    }

    /** Returns the failures that an objective covers, as the object of a sentence. */
    static String ofObjective(String disruption) {
        return switch (disruption) {
            case "infrastructure" -> "server failures";
            case "zone" -> "zone failures";
            case "region" -> "regional failures";
            default -> "mistakes, changes and surges";
        };
    }
}
