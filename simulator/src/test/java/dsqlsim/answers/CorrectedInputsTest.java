package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.CauseOracle.Grade;
import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.report.FaultResult;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.Outages;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.testing.OneSeed;
import dsqlsim.vocabulary.RecoveryPhase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The inputs of former known faults, in the folder {@code corrected}. */
@Tag("slow")
class CorrectedInputsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 60})
    @Tag("long")
    void aHarmlessFaultPassesWhileAQueueFills(int atSeconds) throws IOException {
        assertThat(answer("baseline-of-one-second", "run", "--no-checks", "--set", "faults.0.at=" + atSeconds + "s"))
                .startsWith("PASS")
                .containsIgnoringCase("There was no outage (limit 5 s).");
    }

    @ParameterizedTest
    @CsvSource({"0.5, UNKNOWN", "1.5, MET", "-0.5, MISSED"})
    void aLimitBetweenTheFiguresOfTwoRunsIsUnknown(double part, Verdict verdict) throws Exception {
        String text = text("objective-between-two-figures");
        FaultResult lax = new LoggedRun(text + UserSystem.objectives("rto: 1h"))
                .result
                .faults()
                .getFirst();
        MeasuredRange range = lax.findings().evidence().rto();
        long millis = Math.round(1000 * (range.least() + part * (range.most() - range.least())));
        FaultResult strict = new LoggedRun(text + UserSystem.objectives("rto: " + millis + "ms"))
                .result
                .faults()
                .getFirst();
        RunResult expected = new LoggedRun(text + "expect: [rto <= " + millis + "ms during first]").result;

        assertThat(range.most() - range.least()).isBetween(0.01, 1.0);
        assertThat(strict.rto()).isEqualTo(lax.rto());
        // This system has a doubt of its own, so only the range can show a pass.
        assertThat(VerdictRules.limit(millis / 1e3, strict.findings().evidence().rto()))
                .isEqualTo(verdict);
        assertThat(expected.expectations().getFirst().verdict())
                .isEqualTo(strict.objective().rtoVerdict());
    }

    @Test
    void anOutageFailsWhileAQueueFills() throws IOException {
        assertThat(answer(
                        "baseline-of-one-second",
                        "run",
                        "--no-checks",
                        "--set",
                        "faults=[{at: 1s, for: 8s, region-outage: us-east-1}]"))
                .startsWith("FAIL");
    }

    @Test
    void aReplayExplainsAnOutageThatNoEventDoes() throws IOException {
        assertThat(answer("full-pool-of-one-zone", "run"))
                .containsIgnoringWhitespaces("With workload.app1.timeout = 2.5s, this downtime is 2.54 s.");
    }

    @Test
    void singleAzSurvivesTheLossOfBothOtherZones() throws IOException {
        assertThat(answer("single-az-loses-other-zones", "run"))
                .startsWith("PASS")
                .contains("No fault caused an outage.");
    }

    /** The former zone returns, and fails again. Then the new volume fails. */
    @Test
    void aRestoredSingleAzInstanceDependsOnlyOnItsNewVolume() throws Exception {
        LoggedRun run = new LoggedRun(
                text("single-az-loses-other-zones"),
                "duration=130s",
                "aurora.instance-creation=10s",
                "backup.restore-time=10s",
                "backup.repoint=1s",
                "faults=[{at: 8s, for: 60s, zone-outage: us-east-1a}, {at: 80s, zone-outage: us-east-1a},"
                        + " {at: 100s, for: 5s, crash: {role: storage, zone: us-east-1b}}]",
                "operations=[{at: 15s, restore: {point: latest}}]");

        assertThat(run.result.faults())
                .extracting(each -> each.downtime().seconds() > 4)
                .containsExactly(true, false, true);
        assertThat(run.requests())
                .filteredOn(each -> each.start() > 55 && each.start() < 99)
                .isNotEmpty()
                .allMatch(LoggedRequest::isPrompt);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[{at: 8s, for: 5s, %1$s}, {at: 13s, for: 5s, %1$s}]",
                "faults=[{at: 8s, for: 5s, every: 5s, count: 2, %s}]"
            })
    @Tag("long")
    void aDividedPacketLossHasTheOutageOfTheWhole(String faults) throws IOException {
        String loss = "impair: {between: [us-east-1, us-east-1], loss: 9%}";
        String outage = "failed or were slow for 7.91 s";
        assertThat(answer("pause-of-a-packet-loss", "run", "--no-checks"))
                .startsWith("FAIL")
                .contains(outage);
        assertThat(answer("pause-of-a-packet-loss", "run", "--no-checks", "--set", faults.formatted(loss)))
                .startsWith("FAIL")
                .contains(outage);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[{at: 10s, for: 12s, %1$s}, {at: 22s, for: 12s, %1$s}]",
                "faults=[{at: 10s, for: 6s, every: 6s, count: 4, %s}]"
            })
    void theDistantOutagesOfADividedPacketLossAddUp(String faults) throws IOException {
        String loss = "impair: {between: [us-east-1, us-east-1], loss: 7.5%}";
        assertThat(answer(
                        "outages-of-a-packet-loss",
                        "run",
                        "--no-checks",
                        // This seed has an outage of under 2 s in each half. The detector's probes would change the
                        // draws.
                        "--seed=55",
                        "--set=health.detector=off",
                        "--set",
                        faults.replace("[{", "[{id: f10, ").formatted(loss)))
                .startsWith("FAIL")
                .contains("2.61 s");
    }

    @Test
    void aDividedSlowDiskDoesNotFinishItsWritesBetweenTheParts() throws IOException {
        assertThat(answer(
                        "outages-of-a-packet-loss",
                        "run",
                        "--no-checks",
                        "--set",
                        "topology={architecture: self-managed, regions: [us-east-1]}",
                        "--set",
                        "faults=[{at: 10s, for: 1s, every: 1s, count: 30, disk: {role: database, slow: x3000}}]"))
                .startsWith("FAIL")
                .contains(" 30 s");
    }

    /** No transaction reaches its commit in the first second of the pause, and each works for 8 s. */
    @Test
    void theWorkOfClientsAfterAPauseIsNoSecondStall() throws IOException {
        assertThat(answer("pause-after-a-lull", "run", "--no-checks")).contains("unavailable for 9 s");
    }

    /** The clients time out every 2 s, and the time of their own work (0.3 s) is no downtime. */
    @ParameterizedTest
    @ValueSource(doubles = {2.5, 4.6, 5, 6.9})
    void aStallLastsUntilTheRetriesSucceed(double seconds) throws Exception {
        LoggedRun run =
                new LoggedRun(text("end-of-a-stall-with-retries"), "faults.0.schema-change.holds=" + seconds + "s");
        assertThat(run.result.faults().get(0).downtime().seconds()).isBetween(seconds - 0.4, seconds);
    }

    @Test
    @Tag("long")
    void aMissIsFollowedToALaterOutage() throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("corrected/later-outage-of-a-miss");
    }

    @Test
    void riskFollowsUsersUntilTheirConnectionsEnd(@TempDir Path folder) throws IOException {
        Path json = folder.resolve("risk.json");

        assertThat(answer(
                        "risk-of-kept-connections",
                        "risk",
                        "--runs=2",
                        "--set=application.keep-alive=11m",
                        "--set=measure.pass-share=75%",
                        "--json=" + json))
                .startsWith("PASS")
                .containsPattern("infrastructure 1[123] min");
        assertThat(json).content().doesNotContain("\"unrecovered\"");
    }

    @Test
    @Tag("long")
    void aRangeStartsAtTheStatedElectionTime() throws Exception {
        new RangeEndsTest().checkStored("corrected/range-below-an-election");
    }

    static IntStream timeouts() {
        return IntStream.rangeClosed(1, 8);
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    @Tag("long")
    void clientsLeaveTheirLostRegionAfterTheirOwnTimeout(int number) throws Exception {
        CauseOracle oracle =
                CauseOracle.of(text("own-region-and-a-timeout-" + number)).orElseThrow();
        assertThat(oracle.inferred().setting()).endsWith("timeout");
        assertThat(oracle.grade(oracle.inferred())).isIn(Grade.RIGHT, Grade.NO_GAIN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "repair-of-an-isolated-zone",
                "repair-of-a-cut-link",
                "repair-of-a-lost-zone",
                "repair-of-a-dead-connection"
            })
    @Tag("long")
    void aRepairIsTheCauseOnlyIfItEndsTheOutage(String name) throws Exception {
        CauseOracle oracle = CauseOracle.of(text(name)).orElseThrow();
        assertThat(oracle.inferred().phase().equals("fault")).isEqualTo(!name.contains("isolated"));
        assertThat(oracle.grade(oracle.inferred())).isEqualTo(Grade.RIGHT);
    }

    @Test
    void aLuckyReplayConfirmsNoTtl() throws Exception {
        assertThat(CauseOracle.of(text("lucky-dns-answers")).orElseThrow().gradePrinted())
                .isNotEqualTo(Grade.WRONG);
    }

    /** The grader changes only times, so it does not score a factor. */
    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            requests-outlast-a-drain       | slow    | faults.0.slow.factor
            drain-beside-a-dead-connection | suspect | health.sustain
            drain-beside-a-repair          | suspect | health.sustain
            repair-between-retransmissions | dead-connection | workload.app.timeout
            """)
    void furtherReplaysFindTheCauseOnDsql(String name, String phase, String setting) throws Exception {
        furtherReplaysFindTheCause(name, phase, setting);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            planned-update-before-a-lookup | dns   | aurora.planned-dns-update
            update-before-a-java-lookup    | dns   | aurora.dns-update
            crash-during-a-restart         | fault |
            """)
    @Tag("long")
    void furtherReplaysFindTheCause(String name, String phase, String setting) throws Exception {
        CauseOracle oracle = CauseOracle.of(text(name)).orElseThrow();
        DecidingWait cause = oracle.tested();

        assertThat(cause.phase()).isEqualTo(phase);
        assertThat(cause.setting()).isEqualTo(setting);
        assertThat(oracle.grade(cause)).isNotIn(Grade.WRONG, Grade.WITHHELD);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"writes-behind-reads", "cause-of-a-lasting-miss", "slow-writer-of-a-crowd"})
    void theObjectiveDoesNotChangeTheCauseOfASlowServer(String name) throws Exception {
        new ObjectiveOnlyJudgesRowTest().checkStored("corrected/" + name);
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 70, 120, 263, 600})
    void aSlowServerIsSaturatedWheneverTheRunEnds(int seconds) throws Exception {
        LoggedRun run = new LoggedRun(text("cause-of-a-lasting-miss"), "duration=" + seconds + "s");

        assertThat(Outages.longest(run.result.faults()).map(Outages::phase)).contains(RecoveryPhase.SATURATION);
    }

    @Test
    void aMonitoredConnectionWaitsForTheLimitOfItsDriver() throws Exception {
        new RecordedFactsTest().checkStored("corrected/unseen-timer");
        LoggedRun run = new LoggedRun(text("unseen-timer"), "faults=[{at: 20s, zone-outage: us-east-1a}]");

        assertThat(run.result.faults().get(0).rto())
                .filteredOn(each ->
                        each.operation().equals("connect") && each.region().equals("us-east-1"))
                .extracting(each -> Outages.evidence(each).waitedFor().setting())
                .containsExactly("aurora.driver-detect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"general-rpo", "short-pause"})
    void everyStatedLimitApplies(String name) throws IOException {
        CommandAnswer answer = CommandAnswer.of(text(name), "run");

        assertThat(answer.badge()).isEqualTo(PassStatus.FAIL);
        assertThat(answer.status()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"'2s,5s', 0", "'200ms,5s', 1"})
    void aSweepFailsIfAnyPointFails(String limits, int status) throws IOException {
        CommandAnswer answer = CommandAnswer.of(
                OneSeed.scenario(text("short-pause")), "sweep", "--set=expect=[]", "--vary=objectives.rto=" + limits);

        assertThat(answer.status()).isEqualTo(status);
    }

    @Test
    @Tag("long")
    void aBriefTimerIsNotTheCauseOfALongPhase() throws IOException {
        assertThat(answer("election-after-a-drain", "run", "--no-checks"))
                .contains("Longest phase: detection of a degraded part")
                .doesNotContain("(adjudicator.election-timeout");
    }

    @Test
    void theEndOfARunMakesAnOpenOutageNeitherBetterNorWorse(@TempDir Path folder) throws IOException {
        String shorter = OneSeed.scenario(text("longer-open-outage"));
        Path longer =
                Files.writeString(folder.resolve("longer.yaml"), shorter.replace("duration: 200s", "duration: 260s"));
        assertThat(CommandAnswer.of(shorter, "diff", longer.toString()).text().replaceAll("\\s+", " "))
                .contains("differ in length")
                .containsPattern("\\(b\\) Neither run is shown to be better by more than 10 %\\."
                        + " RTO \\(downtime\\): at least [\\d.]+ s in a, at least [\\d.]+ s in b\\. Result a b ");
    }

    @Test
    @Tag("long")
    void theTotalDowntimeIncludesABriefOpenOutage() throws IOException {
        assertThat(answer("short-open-second-outage", "diff", "--without", "region-outage-2"))
                .containsPattern("[Tt]otal downtime at least 2\\d");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bursts-at-a-full-pool", "connections-of-bursts"})
    @Tag("long")
    void theConnectionsNeededAreWithinOneBurst(String name) throws Exception {
        new RecordedFacts(new LoggedRun(text(name)), new TreeMap<>()).check();
    }

    @Test
    @Tag("long")
    void theConnectionsNeededAreWithinOneBurstAfterAnEviction() throws Exception {
        new RecordedFactsTest().checkStored("corrected/bursts-after-an-eviction");
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 150})
    @Tag("long")
    void aSlowTypeThatFirstOccursDuringAHarmlessFaultIsNotLate(int weightOfOthers) throws IOException {
        assertThat(answer(
                        "rare-slow-type", "run", "--set", "workload.app.transactions.lookup.weight=" + weightOfOthers))
                .startsWith("PASS")
                .contains("none failed and none was late");
    }

    @Test
    void anOutageOfARareSlowTypeStillFails() throws IOException {
        assertThat(answer("rare-slow-type", "run", "--set", "faults=[{at: 1s, for: 10s, region-outage: us-east-1}]"))
                .startsWith("FAIL");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hot-keys: {workload: app, table: orders, share: 50%, keys: 1}}",
                "hot-keys: {workload: app, table: orders, share: 50%, keys: 1}}, {at: 25s, dns: {what: empty, target: us-east-1}}"
            })
    void aFaultThatCannotDelayReplicationOverwritesNothing(String faults) throws Exception {
        LoggedRun run =
                new LoggedRun(text("chance-lag-of-hot-keys"), "duration=255s", "faults=[{at: 20s, " + faults + "]");

        assertThat(run.result.faults()).allMatch(each -> each.rpo().overwritten() == 0);
    }

    @Test
    void aBriefPartitionOfConnectingClientsIsNoStall() throws IOException {
        assertThat(answer("stall-of-a-connect-timeout", "replay", "--budget", "survivable"))
                .contains("no violation");
    }

    /** Thirteen such outages add up to a miss within 50 minutes. */
    @Test
    void oneLateOutageOfALastingFaultCanRecur() throws IOException {
        assertThat(answer("rare-recurrence", "run", "--set=objectives.rto=11s", "--set=objectives.within=1.8s"))
                .startsWith("UNKNOWN")
                .contains("too soon to show that the recovery lasts");
    }

    /** The last failure comes after 142 s, but users move for 150 s. */
    @Test
    void theLastUsersOfASwitchNeedNotSendARequest() throws IOException {
        assertThat(answer("sparse-switch", "run", "--no-checks", "--set=objectives.rto=151s"))
                .startsWith("UNKNOWN")
                .contains("--repeat 20");
        assertThat(answer("sparse-switch", "run", "--no-checks", "--set=objectives.rto=160s"))
                .startsWith("PASS");
    }

    @Test
    @Tag("long")
    void aSampleDoesNotBlameASlowStandbyForASurge() throws IOException {
        assertThat(answer("surge-after-slowness", "run", "--estimate"))
                .startsWith("UNKNOWN")
                .contains("cannot separate the slowness of a surge");
    }

    /** The region's outage ends 0.65 s after the zone fails, as it does without that fault. */
    @Test
    @Tag("long")
    void aHarmlessFaultIsNotChargedWithTheLastMomentsOfAnOutage() throws IOException {
        assertThat(answer("zone-in-a-lost-region", "run", "--no-checks"))
                .contains("(us-east-2a) from 6 s to 14 s; RTO 0 s");
    }

    private static String answer(String name, String command, String... options) throws IOException {
        String text = command.equals("run") ? OneSeed.scenario(text(name)) : text(name);
        return CommandAnswer.of(text, command, options).text().replaceAll("\\s+", " ");
    }

    private static String text(String name) throws IOException {
        return Files.readString(StoredSystem.FOLDER.resolve("corrected/" + name + ".yaml"));
    }
}
