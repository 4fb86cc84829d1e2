package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.vocabulary.EventTypes;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Systems on which a long campaign found a wrong answer. Each is a {@link StoredSystem}. */
@Tag("slow")
class FoundSystemsTest {
    private static final String STALE_DNS = "stale DNS answers";

    @Test
    void aLongerRunEndsTheDoubtOfAShortOne() throws Exception {
        new LongerRunTest().checkStored("unfinished-restarts", "pending-alarm");
    }

    @Test
    void aRunThatEndsDuringSlowServiceClaimsNoLongerOutage() throws Exception {
        new LongerRunTest().checkStored("surge-of-a-closed-loop");
    }

    /** Each occurrence lasts 4 s. No client opens a connection between them. */
    @ParameterizedTest
    @ValueSource(longs = {464913713465909569L, 1, 2, 3, 4, 5})
    void aQuietTimeDividesAnOutageOfNewConnections(long seed) throws Exception {
        String text = StoredSystem.read("end-of-a-connection-outage").system().withFault();
        assertThat(new LoggedRun(text, "seed=" + seed)
                        .result
                        .faults()
                        .get(0)
                        .downtime()
                        .seconds())
                .isLessThan(6);
    }

    @Test
    @Tag("long")
    void aRangeAllowsForALateFirstRequest() throws Exception {
        new RangeCoverageTest().checkStored("range-of-a-late-start");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stall-before-the-end", "pause-since-a-fault", "pause-after-work", "work-after-a-stall"})
    @Tag("long")
    void aBriefStallHasItsFigure(String name) throws Exception {
        new MetricOraclesTest().checkStored(name);
    }

    /** Both clients wait for a connection from 45 s, and are not yet late when the run ends. A longer run measures 13.1 s. */
    @Test
    void aRunThatEndsJustAfterAStallShowsNoMoreThanALongerOne() throws Exception {
        String text = MetricOraclesTest.scenarioOf(
                StoredSystem.read("stall-before-the-end").system());
        assertThat(new LoggedRun(text).result.faults().get(0).downtime().seconds())
                .isBetween(5.0, 13.2);
    }

    @Test
    void theRtoOfTheWholeRunCanBeUnknownWhileEachFaultHasItsOwn() throws Exception {
        new HeadlineAgreesTest().checkStored("silent-writes-of-one-client");
    }

    @Test
    void eachCardAndRowHasItsReason() throws Exception {
        new OneFigurePerStateTest().checkStored("rerouted-twice", "workload-without-commits", "card-of-a-degradation");
    }

    /** After the failover, the restarts reach the new writer. Without the region's outage, they never do. */
    @Test
    void aRepeatingFaultIsChargedWithItsOutagesAfterAFailover() throws Exception {
        StoredSystem stored = StoredSystem.read("restarts-after-a-failover");
        new HeadlineAgreesTest().checkStored("restarts-after-a-failover");
        LoggedRun run = new LoggedRun(
                stored.system().withFault() + stored.draws().get(1) + "objectives: {rto: 30s}\n", "duration=200s");

        assertThat(run.result.faults().get(0).downtime().seconds()).isBetween(42.0, 50.0);
    }

    /** The crash moves the writer into the paused zone. The crash, or a harmless slowdown, still lasts at the second pause. */
    @ParameterizedTest
    @ValueSource(strings = {"80s", "30s"})
    void aRepeatingFaultIsChargedWithItsOutagesDuringALaterFault(String crashLength) throws Exception {
        String text = """
                dsqlsim: 1
                duration: 130s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{arrivals: 30/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
                faults:
                  - {at: 10s, for: 2500ms, every: 70s, count: 2, pause: us-east-1b}
                  - {at: 25s, for: %s, crash: {role: writer}}
                  - {at: 65s, slow: {role: storage, zone: us-east-1c, factor: x2}}
                """;
        LoggedRun run = new LoggedRun(text.formatted(crashLength));

        assertThat(run.result.faults().get(0).downtime().seconds()).isBetween(2.4, 3.0);
        assertThat(run.result.faults().get(2).downtime().seconds()).isZero();
    }

    /** The pool opens connections only after each pause, whether or not the storage node is down. */
    @Test
    void aHarmlessLastingFaultJoinsNoOutagesOfNewConnections() throws Exception {
        LoggedRun run = new LoggedRun("""
                dsqlsim: 1
                duration: 60s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{arrivals: 50/s, timeout: 100ms, transactions: {writes: 1}, retry: {attempts: 6, delay: 50ms}}]
                faults:
                  - {at: 8s, crash: {role: storage, pick: 0}}
                  - {at: 15s, for: 300ms, every: 5s, count: 8, pause: {role: query-processor}}
                """);

        assertThat(run.result.faults()).allMatch(each -> each.downtime().seconds() == 0);
    }

    @Test
    void theHeadlineBeginsWithTheOutageThatMissesItsObjective() throws Exception {
        LoggedRun run = new LoggedRun("""
                dsqlsim: 1
                duration: 100s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{arrivals: 30/s, transactions: {writes: 1}, timeout: 2s}]
                faults:
                  - {id: brief, at: 10s, for: 2500ms, disruption: application, pause: {role: writer}}
                  - {id: long, at: 35s, crash: {role: writer}}
                objectives: {infrastructure: {rto: 2m}, application: {rto: 1s}}
                """);

        assertThat(Gist.of(run.result))
                .matches("When the writer froze .* for 2\\.\\d+ s \\(limit 1 s\\)\\. .*When the writer crashed, .*");
    }

    @Test
    void theTimelineNamesTheTimeoutOfTheNetworkForAnUnstatedLimit() throws Exception {
        new TimelineTimersTest().checkStored("unstated-dead-after");
    }

    @Test
    void aFastDetectionReplacesNoHealthyWriter() throws Exception {
        LoggedRun run = new LoggedRun("""
                dsqlsim: 1
                duration: 40s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                settings: {aurora.failover-detect: 200ms}
                workload: [{arrivals: 10/s, transactions: {writes: 1}, timeout: 2s}]
                faults: [{at: 20s, crash: {role: writer}}]
                """);

        assertThat(run.result.events())
                .filteredOn(each -> each.type().equals(EventTypes.FAILURE_DETECTED))
                .singleElement()
                .satisfies(each -> assertThat(each.at()).isBetween(20.0, 20.4));
    }

    @Test
    void aQueueOfEndlessRequestsStaysWithinSimulatedTime() throws Exception {
        LoggedRun run = new LoggedRun("""
                dsqlsim: 1
                duration: 20s
                topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
                settings: {active-active-lww.request-time: 365d, engine.capacity: 1}
                workload: [{arrivals: 30/s, transactions: {writes: 1}, timeout: 1s}]
                """);

        assertThat(run.result.workloads().get(0).transactions().succeeded()).isZero();
    }

    @Test
    void aStudyWaitsForAPlannedRestore() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("planned-restore");
    }

    @ParameterizedTest
    @CsvSource({"50s, UNKNOWN", "200s, MISSED"})
    void anOpenOutageWithAnUnfinishedRestorePassesNoRpo(String duration, Verdict expected) throws Exception {
        String text = """
                dsqlsim: 1
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                settings: {aurora.readers: 0, backup.restore-time: 1m, backup.repoint: 1s, backup.data-size: 1MB, aurora.instance-creation: 5s}
                workload: [{arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
                faults: [{at: 10s, crash: {role: writer}}, {at: 20s, restore: {from: backup}}]
                objectives: {rpo: 0s}
                """;
        LoggedRun run = new LoggedRun(text, "duration=" + duration);

        assertThat(run.result.faults().get(0).objective().rpoVerdict()).isEqualTo(expected);
    }

    /** Each run ends before its restore discards the commits. Without a restore, the same limits pass. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true | operations: [{at: 20s, ACTION}]",
                "false | operations: [{at: 20s, ACTION}]",
                "true | operations: [{id: a, at: 20s, add-instance: {to: us-east-1}}, {after: a, ACTION}]",
                "false | operations: [{id: a, at: 20s, add-instance: {to: us-east-1}}, {id: b, after: a, add-instance: {to: us-east-1}}, {after: b, ACTION}]",
                "true | monitoring: [{region: us-east-1, watches: us-east-1, probe: read, every: 1m, alarm: {period: 1m, breaching: 1 of 1}, reaction: 5m, action: {ACTION}}]"
            })
    void noLimitOnLossPassesBeforeAPlannedRestore(boolean outageLasts, String response) throws Exception {
        String text = """
                dsqlsim: 1
                duration: 50s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                settings: {aurora.readers: %d, backup.restore-time: 1m, aurora.instance-creation: 10m}
                workload: [{arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
                faults: [{at: 10s, crash: {role: writer}}]
                objectives: {rpo: 0s}
                expect: [rpo == 0s, lost == 0]
                """.formatted(outageLasts ? 0 : 1);

        RunResult planned = new LoggedRun(text + response.replace("ACTION", "restore: {from: backup}")).result;
        RunResult without = new LoggedRun(text).result;

        assertThat(VerdictRules.worst(planned.faults(), VerdictRules::rpoVerdict))
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(planned.expectations()).allSatisfy(each -> {
            assertThat(each.verdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(each.found()).contains("can still discard commits");
        });
        assertThat(without.faults().get(0).objective().rpoVerdict()).isEqualTo(Verdict.MET);
        assertThat(without.expectations()).allMatch(each -> each.verdict() == Verdict.MET);
    }

    /** The operator decides until 30 s, and the restore takes a further minute. */
    @ParameterizedTest
    @CsvSource({"faults, 25s, UNKNOWN", "faults, 50s, UNKNOWN", "faults, 130s, MISSED", "operations, 50s, UNKNOWN"})
    void anUnfinishedRestorePassesNoRpo(String section, String duration, Verdict expected) throws Exception {
        String text = """
                dsqlsim: 1
                duration: %s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                settings: {operator.decision-time: 20s, backup.restore-time: 1m, backup.repoint: 1s, backup.data-size: 1MB}
                workload: [{arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
                %s: [{at: 10s, restore: {from: backup}}]
                objectives: {rpo: 0s}
                """;
        LoggedRun run = new LoggedRun(text.formatted(duration, section));

        assertThat(run.result.faults().get(0).objective().rpoVerdict()).isEqualTo(expected);
    }

    @Test
    void aConnectionBreaksDuringACacheLookup() throws Exception {
        new NoSuccessWithoutPathTest().checkStored("cache-lookup");
    }

    @Test
    void aPartitionDropsTheCloseOfAForwardedSession() throws Exception {
        new ArchitecturesHealTest().checkStored("dropped-close");
    }

    @Test
    void onlyNewConnectionsFailDuringASwitchover() throws Exception {
        new TableCoversRunTest().checkStored("only-connections-fail");
    }

    @Test
    void aReaderRestartsWhileClientsAreReconfigured() throws Exception {
        LoggedRun run = new LoggedRun(
                StoredSystem.read("only-connections-fail").system().withFault());
        assertThat(Outages.longest(run.result.faults()).orElseThrow().parts())
                .containsOnlyKeys("decide", "elect", "repoint", "idle"); // A prompt retry ends the outage.
    }

    @Test
    void theTimelineNamesAMissingTimeout() throws Exception {
        new TimelineTimersTest().checkStored("no-timeout");
    }

    @Test
    void anEarlierOutageIsNoWaitForADnsCache() throws Exception {
        new LongestPhaseTest().checkStored("repeated-dns-update");
    }

    @Test
    void aPoolThatFillsOnDemandBacksOff() throws Exception {
        new ClientPartitionEndsTest().checkStored("connect-backoff");
    }

    @Test
    void aQueueAtTheStartIsNoEffectOfALaterFault() throws Exception {
        new HarmlessFaultTest().checkStored("queue-at-start");
    }

    @Test
    void aHarmlessFaultStartsJustBeforeAnOutage() throws Exception {
        new HarmlessFaultTest().checkStored("just-before-outage");
    }

    /** The pause meets its own objective, and so does the failover. Together they exceed both. */
    @Test
    void aShortPauseStartsJustBeforeAnOutage() throws Exception {
        String scenario = StoredSystem.read("just-before-outage").system().withFault() + """
                  - {id: extra, at: 33.5s, for: 1200ms, pause: {role: writer}}
                objectives: {region: {rto: 10s}, failures: {extra: {rto: 2s}}}
                repeat: 20 # This run is one of a series, so no doubt about chance applies.
                """;
        assertThat(new LoggedRun(scenario).result.faults())
                .extracting(each -> each.objective().rtoVerdict())
                .containsExactly(Verdict.MET, Verdict.MISSED);
    }

    @Test
    void hungClientsSendNoReadsDuringAMiss() throws Exception {
        new ObjectiveOnlyJudgesTest().checkStored("hung-clients-1");
        new HeadlineAgreesTest().checkStored("hung-clients-2");
    }

    @Test
    void theOutageOfARepeatingFaultOutlastsTheFirstRun() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("repeating-fault");
    }

    @Test
    @Tag("long")
    void onlyTheSeedsMoveAnOutage() throws Exception {
        new RangeCoverageTest().checkStored("range-of-seeds-alone");
    }

    @Test
    @Tag("long")
    void aFaultFallsBetweenTwoBursts() throws Exception {
        new CommandsAgreeTest().checkStored("between-bursts");
    }

    @Test
    @Tag("long")
    void aStandardFailureMeetsABurst() throws Exception {
        new StandardRowsTest().checkStored("failure-in-burst");
    }

    @Test
    @Tag("long")
    void anOverloadBecomesAnOutageAfterTwoFaults() throws Exception {
        new HarmlessFaultTest().checkStored("overload-after-two-faults");
    }

    @Test
    @Tag("long")
    void conflictsFailTwoPercentOfALightLoad() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("light-load-conflicts");
    }

    @Test
    void connectionsAreDroppedWhileOneOpens() throws Exception {
        new FaultStrikesTest().checkStored("dropped-while-opening");
    }

    @Test
    void aHarmlessFaultStartsInThePauseOfAnOutage() throws Exception {
        new HarmlessFaultTest().checkStored("fault-in-pause");
    }

    @Test
    @Tag("long")
    void aRunEndsJustAfterServiceHasReturned() throws Exception {
        new LongerRunTest().checkStored("just-recovered-1", "just-recovered-2", "just-recovered-3");
    }

    @Test
    @Tag("long")
    void aControlRunHasOnlyAnOperation() throws Exception {
        new CommandsAgreeTest().checkStored("operation-only");
    }

    @Test
    void aSlowWriterCausesManyShortOutages() throws Exception {
        CellMeasurement row =
                ObjectiveOnlyJudgesRowTest.row(StoredSystem.read("slow-writer").system(), "rto: 1m, within: 3s");

        assertThat(row.rtoVerdict()).isEqualTo(Verdict.MISSED);
        assertThat(row.evidence().outage()).startsWith("Outages recur until the repair.");
    }

    @Test
    @Tag("long")
    void aSlowWriterFillsThePool() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("slow-writer");

        CellMeasurement row =
                ObjectiveOnlyJudgesRowTest.row(StoredSystem.read("slow-writer").system(), "rto: 1m");
        assertThat(row.rtoVerdict()).isEqualTo(Verdict.MISSED);
        assertThat(row.evidence().cause()).isEqualTo("saturation");
    }

    @Test
    @Tag("long")
    void theOutageOfALastingDegradationPausesByChance() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("chance-pause-1", "chance-pause-3", "chance-pause-4");
    }

    @Test
    void aChancePauseIsNoRecovery() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("chance-pause-2");
    }

    @Test
    void anIdleStandbyRemovesAZone() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("idle-standby");
    }

    @Test
    void aDemotedWriterHasCommitsWithoutClients() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("demoted-writer");
    }

    @Test
    void aRunEndsEarlyInASecondOutage() throws Exception {
        new ObjectiveOnlyJudgesTest().checkStored("second-outage-1", "second-outage-2");
    }

    @Test
    @Tag("long")
    void theShownRunOfARowIsOpenAndAnotherIsLonger() throws Exception {
        new DocumentAgreesTest().checkStored("open-shown-run");
    }

    @Test
    @Tag("long")
    void aPoolQueuesDuringAFaultWithoutEffect() throws Exception {
        new HarmlessFaultTest().checkStored("queue-without-effect");
    }

    @Test
    void anOutageIsPartialOnlyInAControlRun() throws Exception {
        new HeadlineAgreesTest().checkStored("partial-control-run", "failover-ends-a-slow-writer");
    }

    @Test
    @Tag("long")
    void aPoolShrinksWhileConnectionsAreRefused() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("shrinking-pool");
    }

    @Test
    @Tag("long")
    void aCrowdQueuesLongAfterTheFault() throws Exception {
        new HarmlessFaultTest().checkStored("early-harmless-fault");
        new ObjectiveOnlyJudgesRowTest().checkStored("late-queue-3");
    }

    @Test
    void aQueueLongAfterTheFaultHasAWarning() throws Exception {
        LoggedRun run = new LoggedRun(
                StoredSystem.read("late-queue-1").system().withFault(),
                "seed=2",
                "duration=600s",
                "objectives.rto=10m",
                "faults=[{at: 40s, for: 3s, crash: {role: adjudicator-leader}}]");
        assertThat(run.result.warnings()).anyMatch(each -> each.contains("A busy pool also queues without a fault."));
    }

    /** Without faults, the median latency is 0.43 s and the 99th percentile is 1.9 s. Over 1 % of the reads are thus late. */
    @Test
    void aPoolThatQueuesTooOftenWithoutFaultsCannotPass() {
        CellMeasurement row = row("late-queue-2");
        assertThat(row.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(row.evidence().outage()).contains("the load fails without any fault");
    }

    @Test
    void aRequestStartsJustBeforeAFaultRecurs() throws Exception {
        LoggedRun run =
                new LoggedRun(StoredSystem.read("joined-outages").system().withFault());
        assertThat(Outages.longest(run.result.faults()).orElseThrow().seconds()).isBetween(4.0, 5.0);
    }

    @Test
    void clientsAreIdleAfterARestore() throws Exception {
        LoggedRun run = new LoggedRun(StoredSystem.read("long-repoint").system().withFault());
        assertThat(Outages.longest(run.result.faults()).orElseThrow().parts().get("repoint"))
                .isBetween(1.0, 1.5);
    }

    @Test
    void theRetriesOfAnOutageOutlastIt() throws Exception {
        new RecordedFactsTest().checkStored("few-connections");
    }

    @Test
    @Tag("long")
    void oneLuckyRunPassesOnlyALowShare() throws Exception {
        new CommandsAgreeTest().checkStored("pass-on-one-run");
    }

    @Test
    void anOutageEndsBeforeTheRepair() throws Exception {
        LoggedRun run =
                new LoggedRun(StoredSystem.read("chance-outage").system().withFault());
        assertThat(Outages.longest(run.result.faults()).orElseThrow().parts())
                .containsKey("slow")
                .doesNotContainKey("fault");
    }

    @Test
    void onlyOneWorkloadHasTheDnsCacheOfJava() throws Exception {
        new TimelineTimersTest().checkStored("two-dns-caches");
    }

    @Test
    void twoTransactionTypesHaveDifferentLimitsOfLateness() throws Exception {
        new TableCoversRunTest().checkStored("two-limits-of-lateness");
    }

    @Test
    void aDegradationEndsWithinAnotherOutage() throws Exception {
        new TimelineRecordsTest().checkStored("degradation-within-an-outage");
    }

    @Test
    void aSettlingRowHasNoNeedOfConnections() throws Exception {
        new RecordedFactsTest().checkStored("settling-row");
    }

    @Test
    @Tag("long")
    void anOutageBeginsWhenConnectionsExpire() throws Exception {
        new UntilRepairTest().checkStored("expiring-connections");
    }

    @Test
    @Tag("long")
    void aPoolIsTooSmallForItsZones() throws Exception {
        new ArchitecturesHealTest().checkStored("divided-pool");
    }

    @Test
    void anIdleMonitorHasTheActionOfAFault() throws Exception {
        new HarmlessFaultTest().checkStored("order-of-an-idle-monitor");
        assertThat(new LoggedRun(StoredSystem.read("order-of-an-idle-monitor")
                                .system()
                                .withFault())
                        .result.faults())
                .hasSize(1);
    }

    @Test
    void aRangeIncludesTheRunWithAllTimersFast() throws Exception {
        new RangeEndsTest().checkStored("all-timers-fast");
    }

    @Test
    @Tag("long")
    void aClosedLoopHasOneFigureForTheConnectionsNeeded() throws Exception {
        String scenario = Files.readString(StoredSystem.FOLDER.resolve("corrected/baseline-of-one-second.yaml"));
        assertThat(CommandAnswer.of(
                                scenario,
                                "run",
                                "--no-checks",
                                "--set",
                                "faults=[{at: 40s, slow: {role: query-processor, factor: x200}}]")
                        .text()
                        .replaceAll("\\s+", " "))
                .contains(
                        "Connections needed: about 2 of 1",
                        "connections.pool = 1). The pool serves 30 clients. Longest phase",
                        "all in use. The pool serves 30 clients. Increase connections.pool.");
    }

    @Test
    @Tag("long")
    void anAssessmentNamesTheDistributionOfARandomTimer() throws Exception {
        String scenario = """
                dsqlsim: 1
                duration: 60s
                topology: {architecture: aurora-multi-az, regions: [us-west-2]}
                settings: {rds.deployment: instance}
                workload: [{name: tills, arrivals: 10/s, transactions: {reads: 1, writes: 2}, client: hikaricp}]
                objectives: {zone: {rto: 2m, rpo: 0s}}
                """;
        assertThat(CommandAnswer.of(scenario, "assess", "--only", "zone", "--until", "advice")
                        .text()
                        .replaceAll("\\s+", " "))
                .contains("Assumed: time for failover (lognormal(p50 16s, p99 ");
    }

    @Test
    void steadyWaitsOfOneClientAreNoStop() throws Exception {
        new LogBoundsRtoTest().checkStored("steady-waits-of-one-client");
    }

    @Test
    void theWorkOfOtherClientsBesideAHangIsNoStall() throws Exception {
        new MetricOraclesTest().checkStored("work-beside-a-hang");
    }

    @Test
    void laterAttemptsCompleteTheWindowOfAConnectionOutage() throws Exception {
        new LongerRunTest().checkStored("end-of-a-connection-outage");
    }

    /** The last attempt to connect ends at 24.53 s, and an earlier one at 24.57 s. The next one comes at 166 s. */
    @ParameterizedTest
    @CsvSource({"120s, 4500ms, MISSED", "120s, 4550ms, UNKNOWN", "120s, 4600ms, MET", "200s, 4550ms, MET"})
    void aMissByLessThanTheResolutionIsUnknown(String duration, String limit, Verdict expected) throws Exception {
        // This run is one of a series, so no doubt about chance applies.
        String text = StoredSystem.read("end-of-a-connection-outage").system().withFault()
                + "objectives: {rto: %s}\nexpect: [rto <= %1$s]\nrepeat: 20\n".formatted(limit);
        RunResult result = new LoggedRun(text, "duration=" + duration).result;

        assertThat(result.faults().get(0).objective().rtoVerdict()).isEqualTo(expected);
        assertThat(result.expectations().get(0).verdict()).isEqualTo(expected);
    }

    @Test
    void aShareStaysUndecidedInALongerRun() throws Exception {
        new LongerRunTest().checkStored("undecided-share");
    }

    @Test
    void aReadMissesAVersionThatOnlyAnotherReaderHasSeen() throws Exception {
        new MetricOraclesTest().checkStored("read-before-acknowledged");
    }

    @Test
    @Tag("long")
    void theTimelineNamesTheSettingOfFailuresBeforeAReroute() throws Exception {
        new TimelineTimersTest().checkStored("failures-before-a-reroute");
    }

    @Test
    void anEventAtARepairNamesNoTimerThatExpiresThenToo() throws Exception {
        String scenario = """
                dsqlsim: 1
                duration: 60s
                topology: {architecture: self-managed, regions: [us-east-1]}
                settings: {self-managed.detect: 10s, self-managed.decide: 5s, self-managed.check-every: 1s}
                workload: [{name: app, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s, application: {standby: none}}]
                faults: [{at: 10s, for: %ds, region-outage: us-east-1}]
                """;
        for (int seconds : List.of(10, 15)) {
            assertThat(new LoggedRun(scenario.formatted(seconds)).result.events())
                    .filteredOn(each -> each.type().equals(EventTypes.APPLICATION_UP))
                    .singleElement()
                    .satisfies(each -> assertThat(each.timers()).isEmpty());
        }
    }

    @Test
    void anOpenOutageWaitsForALongDnsCache() throws Exception {
        String scenario = """
                dsqlsim: 1
                duration: 300s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                settings: {aurora.dns-ttl: 12m}
                workload: [{name: web, region: us-east-2, arrivals: 3/s, timeout: 2s, transactions: {reads: 1, writes: 1}}]
                faults: [{at: 20s, region-outage: us-east-1}, {at: 21s, failover: {to: us-east-2, decision-time: 10s}}]
                """;
        assertThat(CommandAnswer.of(scenario, "run", "--no-checks").text())
                .contains("Clients follow " + STALE_DNS + " (aurora.dns-ttl = 12m)");
        assertThat(CommandAnswer.of(
                                scenario, "run", "--no-checks", "--set", "faults+={at: 70s, region-outage: us-east-2}")
                        .text())
                .as("without a working writer")
                .contains("waiting for the fault to end")
                .doesNotContain(STALE_DNS);
    }

    private static CellMeasurement row(String name) {
        return ObjectiveOnlyJudgesRowTest.row(StoredSystem.read(name).system(), "rto: 10m");
    }
}
