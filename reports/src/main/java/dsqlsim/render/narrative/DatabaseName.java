package dsqlsim.render.narrative;

import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.Comparison;
import dsqlsim.report.RiskResult;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunResult;
import dsqlsim.report.SummaryLine;
import dsqlsim.report.WorstCase;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.words.ArchitectureNames;
import java.util.List;
import java.util.stream.Stream;

/** Names the database of a result in titles and prose. A scenario can select RDS by a setting, under the architecture id of Aurora. */
public final class DatabaseName {
    private DatabaseName() {}

    /** Returns the name of RDS, or else the architecture's id. */
    public static String of(RunResult result) {
        return rds(result).titleOr(result.run().architecture());
    }

    /** Returns the kind of RDS that a run simulated, or {@link RdsDeployment#NONE}. */
    public static RdsDeployment rds(RunResult result) {
        return RdsDeployment.of(
                result.run().architecture(),
                id -> result.assumptions().stream()
                        .filter(each -> each.id().equals(id))
                        .map(each -> each.value())
                        .findFirst()
                        .orElse(""));
    }

    public static String of(Comparison comparison, String architecture) {
        return comparison.results().stream()
                .filter(each -> each.run().architecture().equals(architecture))
                .map(DatabaseName::of)
                .findFirst()
                .orElse(architecture);
    }

    public static String of(WorstCase design) {
        RunAccount run = design.findingsOrNone().run();
        return run == null ? design.architecture() : run.database();
    }

    /** A risk result stores no settings, but its System line starts with the name of RDS. */
    public static String of(RiskResult result, String architecture) {
        List<SummaryLine> lines = result.inputs().getOrDefault(architecture, List.of());
        return Stream.of(RdsDeployment.values())
                .map(kind -> kind.titleOr(architecture))
                .filter(name -> lines.stream()
                        .anyMatch(each ->
                                each.label().equals("System") && each.text().startsWith(name + " in ")))
                .findFirst()
                .orElse(architecture);
    }

    public static String of(AssessmentResult result, String architecture) {
        return architecture.equals(result.own().name()) ? of(result.own()) : architecture;
    }

    public static String of(AssessedArchitecture system) {
        return Stream.of(RdsDeployment.values())
                .filter(kind ->
                        system.design().stream().anyMatch(each -> each.label().equals(kind.designLabel)))
                .findFirst()
                .orElse(RdsDeployment.NONE)
                .titleOr(system.name());
    }

    /** Returns the product's name for every architecture. */
    public static String inFull(AssessmentResult result) {
        return ArchitectureNames.of(of(result, result.own().name()));
    }
}
