package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.advice.CauseSearch;
import dsqlsim.assess.advice.RemedyCombination.ChangeSet;
import dsqlsim.assess.advice.SymptomGroup;
import dsqlsim.assess.matrix.CellScenario;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.FailureTarget;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.scenario.Architectures;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An assessment tests every part of a file, or names the part that it leaves out. */
class AssessmentCoverageTest {
    private static final String GLOBAL = Assessments.resource("asynchronous");

    @Test
    void everyShardLeaderIsCrashedIfAnObjectiveJudgesIt() {
        SystemFile system = Assessments.system(
                Assessments.resource("no-endpoint"), "topology.shards=3", "objectives.infrastructure={rto: 5s}");

        assertThat(system.failures().get(0).targets())
                .extracting(FailureTarget::label)
                .startsWith("leader of shard 0 crashed", "leader of shard 1 crashed", "leader of shard 2 crashed");
    }

    @Test
    void anOperationWithoutAFaultIsListedAsNotTested() {
        SystemFile system = Assessments.system(GLOBAL + "operations: [{at: 20s, switchover: {to: us-east-2}}]");

        assertThat(AssessmentScope.notTested(system)).anyMatch(each -> each.contains("'operations'"));
        assertThat(AssessmentScope.notTested(Assessments.system(GLOBAL)))
                .noneMatch(each -> each.contains("'operations'"));
    }

    @Test
    void aMigrationNamesThePartsOfTheFileThatItDrops() {
        SystemFile before = Assessments.system(
                GLOBAL + "faults: [{at: 20s, crash: {role: writer}}]\nexpect: ['availability >= 1% during crash-1']");
        SystemFile after = before.on(Architectures.of(Family.DSQL, true)).orElseThrow();

        assertThat(String.join("; ", after.portEdits())).contains("'expect'", "leaves out the fault");
        assertThat(before.portEdits()).isEmpty();
    }

    /** Background work, such as probes, can dominate a run that lasts as long as a restore. */
    @Test
    @Tag("long")
    void aRestoreTakesFewEvents() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                duration: 60s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                workload: [{region: us-east-1, arrivals: 20/s, timeout: 2s, transactions: {reads: 2, writes: 1}}]
                settings: {backup.every: 1h}
                """);
        FailureRow mistake = system.failures().stream()
                .filter(each -> each.name().equals("mistake"))
                .findFirst()
                .orElseThrow();
        LongSummaryStatistics times = new LongSummaryStatistics();

        CellScenario.of(system, mistake, mistake.targets().get(0), 0)
                .simulate((number, nanos, kind, node) -> times.accept(nanos));

        double seconds = times.getMax() / 1e9;
        assertThat(seconds).isGreaterThan(600);
        assertThat(times.getCount() / seconds).as("events per second").isLessThan(450);
    }

    @Test
    void thinkingClientsAreNoSignThatALostDatabaseIsBack() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                duration: 60s
                topology: {architecture: aurora-multi-az, regions: [eu-central-1]}
                workload:
                  - {clients: {count: 5, think: 1s}, timeout: 3s, retry: none, transactions: {reads: 2, writes: 1}}
                """);
        FailureRow region = system.failures().stream()
                .filter(each -> each.name().equals("region"))
                .findFirst()
                .orElseThrow();

        FailureEffect effect = CellScenario.of(system, region, region.targets().get(0), 0)
                .simulate()
                .effect();

        assertThat(effect.back()).isNull();
        assertThat(effect.degradation()).isNull();
    }

    @Test
    @Tag("long")
    void aSlowChangeOfAddressIsFixedWithoutAMigration() {
        SystemFile system = Assessments.system(
                Assessments.resource("one-server"),
                Assessments.FEW_RUNS,
                "objectives.zone.rto=3m",
                "self-managed.standby=async",
                "self-managed.failover=automatic",
                "self-managed.proxy=off");
        Trials trials = Assessments.trials();
        List<SymptomGroup> findings = Assessments.findings(trials, system);
        ChangeSet remedy = Assessments.lightChanges(trials, system, findings);

        assertThat(CauseSearch.findings(trials, findings.get(0).symptoms())
                        .get(0)
                        .cause()
                        .kind())
                .isEqualTo("repoint");
        assertThat(remedy.remaining()).isEmpty();
        assertThat(remedy.changes())
                .extracting(SystemChange::text)
                .singleElement()
                .asString()
                .contains("self-managed.repoint");
    }
}
