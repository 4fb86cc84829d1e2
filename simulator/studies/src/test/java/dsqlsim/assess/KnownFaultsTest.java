package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Systems with known faults, through all stages. {@code PlantedFlawsTest} has those that one setting removes. */
@Tag("long")
class KnownFaultsTest {
    private record Known(String system, String kind, List<String> changes) {}

    private static final List<Known> SYSTEMS = List.of(
            new Known("one-server", "rebuild", List.of("standby: async")),
            new Known("read-only-pool", "no-reader", List.of("aurora.readers: 1", "on-read-only: reconnect")),
            new Known("slow-operator", "manual-recovery", List.of("decision time")),
            new Known("asynchronous", "asynchronous-replication", List.of("dsql-multi-region")),
            new Known("no-copy", "single-region", List.of("backup.copy-to", "backup.every")),
            new Known("single-region", "restore-point", List.of("point-in-time: on", "second region")));

    @TestFactory
    @Execution(ExecutionMode.CONCURRENT)
    Stream<DynamicTest> theCauseIsNamedAndTheRemediedFilePasses() {
        return SYSTEMS.stream().map(each -> DynamicTest.dynamicTest(each.system, () -> check(each)));
    }

    /** A pool keeps read-only connections in only some failovers, so one run cannot show that fault. */
    private static String fewRuns(Known known) {
        return known.system.equals("read-only-pool") ? "measure.pass-share=90%" : Assessments.FEW_RUNS;
    }

    private static void check(Known known) {
        String share = fewRuns(known);
        AssessmentFiles files = Assessments.assess(Assessments.resource(known.system), share);
        AssessmentResult result = files.result();
        assertThat(result.findings().get(0).kind()).isEqualTo(known.kind);
        assertThat(result.recommendation().changes()).hasSameSizeAs(known.changes);
        assertThat(String.join("\n", result.recommendation().changes())).contains(known.changes);

        AssessmentResult remedied = Assessments.assess(files.scenarios().get(AssessmentFiles.REMEDIED), share)
                .result();
        assertThat(remedied.own().verdict()).isEqualTo(Verdict.MET);
        assertThat(remedied.findings()).isEmpty();
    }
}
