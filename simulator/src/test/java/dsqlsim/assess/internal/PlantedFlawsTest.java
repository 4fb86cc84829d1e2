package dsqlsim.assess.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.internal.RemedyCombination.ChangeSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A flaw that is planted in a system is its only finding, and the advice changes nothing else. */
@Tag("slow")
class PlantedFlawsTest {
    @Test
    void aServerWithoutBackupsNeedsThemBeforeALogArchive() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                topology: {architecture: self-managed, regions: [us-east-1]}
                workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}}]
                settings: {backup.every: never}
                objectives: {zone: {rpo: 26h}}
                """, Assessments.FEW_RUNS);
        Trials trials = Assessments.trials();
        List<SymptomGroup> findings = Assessments.findings(trials, system);

        assertThat(findings).extracting(each -> each.cause().kind()).containsExactly("no-backup");
        assertThat(RemedyTrial.text(
                        Assessments.lightChanges(trials, system, findings).changes()))
                .startsWith("Back up");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            active-active-lww | 2 | region | 5m | {standby: us-east-2, capacity: 30%} | '' | scale-up | application.capacity
            active-active-lww | 2 | region | 5m | {standby: us-east-2} | routing.dns-ttl: 15m | routing.dns-ttl | routing.dns-ttl
            active-active-lww | 2 | region | 4m | {standby: us-east-2} | route53.failure-threshold: 10 | route53.failure-threshold | threshold
            aurora-global | 2 | region | 10m | external | aurora-global.endpoint: regional | aurora-global.endpoint | global
            aurora-global | 2 | region | 10m | {standby: us-east-2} | aurora-global.db-rpo: 20s | lag-limit | db-rpo:
            aurora-multi-az | 1 | instance | 1m | external | aurora.dns-ttl: 30m | aurora.dns-ttl | aurora.driver
            aurora-multi-az | 1 | mistake | 90m | external | operator.decision-time: 90m | restore-decision | decision
            aurora-multi-az | 1 | region | 4h | {standby: none} | '' | single-region | copy-to pilot
            self-managed | 1 | zone | 5m | external | operator.decision-time: 10m | rebuild | async automatic
            self-managed | 1 | instance | 1m | external | self-managed.standby: async, self-managed.failover: automatic, \
            self-managed.failover-after: 2m | self-managed.failover-after | failover-after
            self-managed | 1 | mistake | 2h | external | self-managed.provision: 3h | restore-time | provision
            """)
    void isNamedAndRemoved(
            String architecture,
            int regions,
            String row,
            String rto,
            String application,
            String settings,
            String kind,
            String advice) {
        String text = """
                dsqlsim: 1
                topology: {architecture: %s, regions: %s}
                workload: [{arrivals: 3/s, timeout: 2s, transactions: {writes: 1}, application: %s}]
                settings: {%s}
                objectives: {failures: {%s: {rto: %s}}}
                """.formatted(
                architecture, List.of("us-east-1", "us-east-2").subList(0, regions), application, settings, row, rto);
        SystemFile system = Assessments.system(text, Assessments.FEW_RUNS);
        Trials trials = Assessments.trials();
        List<Symptom> symptoms =
                Symptom.ofColumn(List.of(RowTrial.plain(trials, system, Assessments.row(system, row))));

        List<SymptomGroup> findings = CauseExperiment.findings(trials, symptoms);
        ChangeSet changes = Assessments.lightChanges(trials.screening(symptoms), system, findings);

        assertThat(findings).extracting(each -> each.cause().kind()).containsExactly(kind);
        assertThat(changes.remaining()).isEmpty();
        assertThat(RemedyTrial.text(changes.changes())).contains(advice.split(" ", -1));
        assertThat(changes.changes()).hasSameSizeAs(advice.split(" ", -1));
    }
}
