package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.scenario.InvalidScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers and operators recover no faster, and lose no less, than the real ones. */
@Tag("slow")
class ServerRecoveryTest {
    /** The standby is promoted at about 40 s. */
    private static final String TWO_CRASHES = """
            duration: 150s
            topology: {architecture: self-managed, regions: [us-west-2]}
            settings: {self-managed.standby: async, self-managed.failover: automatic}
            workload: [{name: app, arrivals: 10/s, timeout: 3s, transactions: {reads: 2, writes: 1}}]
            faults:
              - {id: first, at: 10s, for: 65s, crash: {role: database}}
              - {id: second, at: 70s, for: 60s, crash: {role: database, zone: us-west-2b}}
            objectives: {rto: 5m, rpo: 5s}
            """;

    /** In this drill, the real Patroni lost 251 commits of 27 s. */
    @Test
    void patroniPromotesAFormerPrimaryAndLosesAllCommitsSinceTheFailover() throws InvalidScenario {
        LoggedRun run = run(TWO_CRASHES);
        FaultResult second = run.result.faults().get(1);
        long sinceFailover = run.requests().stream()
                .filter(each -> each.succeeded() && each.end() > 11 && each.end() < 71)
                .count();

        assertThat(second.rpo().lost()).isCloseTo(sinceFailover, within(1L)).isCloseTo(251, withinPercentage(15));
        assertThat(second.rpo().seconds()).isCloseTo(27, within(3.0));
        assertThat(second.findings().exposure().seconds())
                .isBetween(second.rpo().seconds(), 35.0);
        assertThat(LoggedRun.rto(second.rto())).isLessThan(40);
        assertThat(run.result.verdict()).isNotEqualTo(RunVerdict.MET);
    }

    @ParameterizedTest
    @CsvSource({
        "self-managed.max-lag=10KiB", // The former primary lags too far.
        "self-managed.standby=sync", // It is not the synchronous standby.
        "faults.first.for=200s", // It stays down.
        "faults.first.for=35s" // It has rejoined as a standby.
    })
    void noCommitIsLostIfNoStaleMachineCanLead(String change) throws InvalidScenario {
        assertThat(run(TWO_CRASHES, change).result.faults())
                .allMatch(each -> each.rpo().lost() == 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash: {role: reader, share: 100%} | true
            pause: {role: reader, share: 100%} | true
            crash: {role: reader, pick: 0}     | false
            """)
    void anRdsClusterCommitsOnlyWithAReader(String fault, boolean blocks) throws InvalidScenario {
        LoggedRun run = run("""
                duration: 60s
                topology: {architecture: aurora-multi-az}
                settings: {rds.deployment: cluster}
                workload: [{name: app, arrivals: 20/s, timeout: 2s, transactions: {writes: 1}}]
                faults: [{at: 10s, for: 30s, %s}]
                """.formatted(fault));

        assertThat(run.requests().stream().noneMatch(each -> each.succeeded() && each.end() > 11 && each.end() < 40))
                .isEqualTo(blocks);
        assertThat(LoggedRun.rto(run.result.faults().get(0).rto())).isCloseTo(blocks ? 32 : 0, within(3.0));
    }

    @Test
    void aRestartedStandbyDoesNotShortenATakeover() throws InvalidScenario {
        String scenario = """
                duration: 25s
                topology: {architecture: dsql-multi-region, shards: 2}
                workload: [{name: app, arrivals: 20/s, timeout: 5s, transactions: {writes: 1}}]
                faults: [{at: 10s, for: 30s, crash: {role: adjudicator, region: us-east-2}}]
                """;
        String restart = "faults+={at: 10s, for: 100ms, crash: {role: adjudicator-standby, region: us-east-1}}";

        assertThat(longestRto(run(scenario, restart).result))
                .isGreaterThan(5)
                .isCloseTo(longestRto(run(scenario).result), within(0.5));
    }

    @Test
    @Tag("long")
    void storageIsRebuiltAfterAPowerLossButNotAfterACrash() throws InvalidScenario {
        String scenario = """
                duration: 90s
                topology: {architecture: dsql-single-region}
                workload: [{name: app, arrivals: 10/s, timeout: 2s, transactions: {reads: 1, writes: 1}}]
                faults: [{at: 10s, for: 30s, region-outage: us-east-1}]
                """;
        double withLostDisks = longestRto(run(scenario, "faults+={at: 10s, disk: {role: storage, lose: true}}").result);

        assertThat(longestRto(run(scenario).result)).isGreaterThan(35).isCloseTo(withLostDisks, within(0.5));
        assertThat(longestRto(run(scenario, "faults=[{at: 10s, for: 4s, crash: {role: storage, share: 100%}}]").result))
                .isCloseTo(4, within(1.0));
    }

    @Test
    void aClusterThatIsRestoredInAnotherRegionNeedsNoRebuild() throws InvalidScenario {
        RunResult result = run("""
                duration: 90s
                topology: {architecture: dsql-single-region, regions: [us-east-1, us-east-2]}
                settings: {backup.copy-to: us-east-2, backup.every: 1h, backup.restore-time: 10s, backup.repoint: 10s}
                workload: [{name: app, region: us-east-2, arrivals: 10/s, timeout: 2s, transactions: {reads: 1, writes: 1}}]
                faults: [{at: 10s, region-outage: us-east-1}]
                operations: [{at: 20s, restore: {to: us-east-2}}]
                """).result;

        assertThat(longestRto(result)).isCloseTo(31, within(1.5));
        assertThat(result.events()).noneMatch(each -> each.type().equals("replica-replaced"));
    }

    /** Each order is due at 20 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults     | failover: {to: us-east-2}                    | operator.decision-time | 50
            faults     | failover: {to: us-east-2, decision-time: 0s} | operator.decision-time | 20
            faults     | failover: {to: us-east-2, decision-time: 5s} | operator.decision-time | 25
            faults     | failover: {to: us-east-2}                    | aurora.restart-time    | 20
            faults     | switchover: {to: us-east-2}                  | operator.decision-time | 20
            faults     | restore: backup                              | operator.decision-time | 50
            faults     | restore: {from: backup}                      | operator.decision-time | 50
            faults     | restore: {from: backup, decision-time: 0s}   | operator.decision-time | 20
            operations | failover: {to: us-east-2}                    | operator.decision-time | 20
            operations | restore: {from: backup}                      | operator.decision-time | 20
            """)
    void anOrderUnderFaultsWaitsForTheStatedOperator(String section, String order, String setting, double atSeconds)
            throws InvalidScenario {
        RunResult result = run("""
                duration: 60s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                settings: {%s: 30s}
                workload: [{name: app, arrivals: 2/s, timeout: 2s, transactions: {writes: 1}}]
                %s: [{at: 20s, %s}]
                """.formatted(setting, section, order)).result;

        assertThat(result.events())
                .filteredOn(each -> each.type().matches("(failover|switchover|restore)-(ordered|started|begun)"))
                .extracting(SystemEvent::at)
                .first()
                .isEqualTo(atSeconds);
    }

    private static double longestRto(RunResult result) {
        return LoggedRun.rto(
                result.faults().stream().flatMap(each -> each.rto().stream()).toList());
    }

    private static LoggedRun run(String scenario, String... overrides) throws InvalidScenario {
        LoggedRun run = new LoggedRun("dsqlsim: 1\n" + scenario, overrides);
        assertThat(run.violated).isEmpty();
        return run;
    }
}
