package dsqlsim.assess.matrix;

import dsqlsim.architecture.Architecture;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.stream.Stream;

/** Gives the properties of other packages the facts of an assessment, without the cost of its searches. */
public final class AssessedFacts {
    private AssessedFacts() {}

    /** Returns the scenario of each row on an architecture. */
    public static List<Scenario> rows(Scenario scenario, Architecture architecture) {
        SystemFile system = on(scenario, architecture);
        return system.failures().stream()
                .map(row ->
                        CellScenario.of(system, row, row.targets().get(0), 0).read())
                .toList();
    }

    /** Runs some rows once, and returns the facts that they list. */
    public static List<DecidingFact> listed(Scenario scenario, Architecture architecture, String... rows) {
        SystemFile system = on(scenario, architecture);
        return Stream.of(rows)
                .flatMap(row -> UserFact.behind(Assessments.firstTarget(system, row)).stream()
                        .map(each -> new DecidingFact(
                                each.name(),
                                each.stated(),
                                each.value(),
                                List.of(row),
                                false,
                                null,
                                false,
                                false,
                                null)))
                .toList();
    }

    private static SystemFile on(Scenario scenario, Architecture architecture) {
        SystemFile own = SystemFile.of(AssessmentRequest.of(scenario));
        return architecture.equals(own.architecture())
                ? own
                : own.on(architecture).orElseThrow();
    }
}
