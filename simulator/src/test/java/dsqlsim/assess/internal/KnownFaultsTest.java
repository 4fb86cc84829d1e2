package dsqlsim.assess.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.internal.RemedyCombination.ChangeSet;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.Verdict;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.FullOnly;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Systems of every kind, each with a known fault and a known remedy. */
@Tag("slow")
class KnownFaultsTest {
    private record Known(String system, String kind, List<String> changes) {}

    private static final List<Known> SYSTEMS = List.of(
            new Known("one-server", "backup-age", List.of("standby: async")),
            new Known("read-only-pool", "no-reader", List.of("aurora.readers: 1", "on-read-only: reconnect")),
            new Known("slow-operator", "manual-recovery", List.of("decision time")),
            new Known("asynchronous", "asynchronous-replication", List.of("dsql-multi-region")),
            new Known("no-copy", "single-region", List.of("backup.copy-to", "backup.every")),
            new Known("no-endpoint", "no-failover-endpoint", List.of("routing.failover")),
            new Known("no-timeout", "dead-connection", List.of("timeout: 2s")),
            new Known("far-witness", "saturation", List.of("connections.pool")),
            new Known("single-region", "restore-point", List.of("point-in-time: on", "second region")));

    /** A normal build leaves out the search over other architectures, which {@link OptionSearchTest} covers. */
    @TestFactory
    Stream<DynamicTest> theCauseIsNamedAndLightChangesPass() {
        return SYSTEMS.stream()
                .limit(2)
                .map(each -> DynamicTest.dynamicTest(each.system, () -> checkLightChanges(each)));
    }

    @TestFactory
    @FullOnly
    @Execution(ExecutionMode.CONCURRENT)
    Stream<DynamicTest> theCauseIsNamedAndTheRemediedFilePasses() {
        return SYSTEMS.stream().map(each -> DynamicTest.dynamicTest(each.system, () -> check(each)));
    }

    /** A pool keeps read-only connections in only some failovers, so one run cannot show that fault. */
    private static String fewRuns(Known known) {
        return known.system.equals("read-only-pool") ? "measure.pass-share=90%" : Assessments.FEW_RUNS;
    }

    private static void checkLightChanges(Known known) {
        SystemFile system = Assessments.system(Assessments.resource(known.system), fewRuns(known));
        Trials trials = Assessments.trials();
        List<SymptomGroup> findings = Assessments.findings(trials, system);
        ChangeSet remedy = Assessments.lightChanges(trials, system, findings);

        assertThat(findings.get(0).cause().kind()).isEqualTo(known.kind);
        assertThat(remedy.changes()).extracting(SystemChange::text).hasSameSizeAs(known.changes);
        assertThat(RemedyTrial.text(remedy.changes())).contains(known.changes);
        assertThat(Assessments.findings(trials, remedy.system())).isEmpty();
    }

    private static void check(Known known) {
        String share = Campaign.isLarge() ? "measure.pass-share=95%" : fewRuns(known);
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
