package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.check.Violation;
import dsqlsim.explore.generator.Budget;
import dsqlsim.explore.generator.Draft;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Outcome;
import dsqlsim.vocabulary.EventTypes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the removal and return of degraded parts, and that no part is removed in vain. {@link LivenessTest} checks the service. */
@Tag("slow")
class DegradedPartTest {
    /** The clients and the only leader are in Virginia, so a bad network in Ohio would do too little harm for an eviction. */
    private static final String PROBES_ALONE = "health.harm-share: 0%";

    private static final List<String> TOPOLOGIES = List.of(
            "architecture: dsql-single-region, regions: [us-east-1]",
            "architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2",
            "architecture: dsql-multi-region, regions: [us-east-1, us-east-2, us-west-2]");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | us-east-1b               | partition: {between: [[us-east-1a], [us-east-1b]]}
            1 | us-east-1a               | impair: {isolate: [us-east-1a], loss: 30%}
            1 | adjudicator-0.us-east-1a | slow: {role: adjudicator-leader, factor: x10000}
            1 | adjudicator-0.us-east-1a | clock: {role: adjudicator-leader, lie: -5s}
            1 | adjudicator-0.us-east-1a | clock: {role: adjudicator-leader, lie: 10m}
            1 | storage-0.us-east-1c     | pause: {role: storage, zone: us-east-1c}
            2 | us-east-2                | impair: {isolate: [us-east-2], loss: 20%}
            2 | us-east-2                | slow: {region: us-east-2, factor: x1000}
            3 | us-east-2                | impair: {isolate: [us-east-2], loss: 20%}
            """)
    @Tag("long")
    void theSmallestSuspectIsRemovedAndWritesResume(int peers, String part, String fault) throws Exception {
        Log log = run(peers, 25, PROBES_ALONE, "at: 2s, " + fault);

        assertThat(log.removed).containsExactly(part);
        assertThat(log.lastWriteSeconds)
                .hasSize(3)
                .allSatisfy((zone, at) -> assertThat(at).isGreaterThan(23));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | adjudicator.check-time: 80ms |  load: {factor: x2}
            1 | storage.read-time: 80ms, storage.capacity: 1 | load: {factor: x2}
            1 | | slow: {role: adjudicator, factor: x10000}
            1 | | slow: {region: us-east-1, factor: x1000}
            1 | | impair: {between: [[us-east-1], [us-east-1]], loss: 1%}
            1 | | impair: {between: [[us-east-1], [us-east-1]], loss: 3%}
            1 | | impair: {between: [[us-east-1], [us-east-1]], delay: 4ms}
            1 | | impair: {isolate: [{role: adjudicator}], loss: 1%}
            1 | | impair: {isolate: [us-east-1a], loss: 1%}
            1 | | impair: {isolate: [{role: control-plane}], loss: 30%}
            1 | | rolling-restart: {role: query-processor, down: 2s, gap: 100ms}
            1 | health.detector: off | impair: {isolate: [us-east-1a], loss: 30%}
            2 | | impair: {isolate: [us-west-2], loss: 30%}
            2 | | slow: {region: us-east-2, factor: x12}
            2 | | impair: {between: [us-east-1, us-east-2], delay: 60ms}
            2 | | impair: {isolate: [us-east-2], loss: 2%}
            3 | | impair: {between: [[us-east-1, us-east-2, us-west-2], [us-east-1, us-east-2, us-west-2]], loss: 5%}
            """)
    @Tag("long")
    void nothingIsRemovedInVain(int peers, String settings, String fault) throws Exception {
        assertThat(run(peers, 25, settings == null ? "" : settings, "at: 2s, " + fault).removed)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "mildly-lossy-peer, 0",
        "two-brief-drops, 0",
        "slow-zone-and-hosts, 3",
        "uniform-delay, 0",
        "lightly-lossy-leader, 0",
        "dead-storage, 0"
    })
    @Tag("long")
    void aRegionThatWorksIsKept(String name, int drains) throws Exception {
        String text = Files.readString(Path.of("src/test/resources/dsqlsim/mechanisms", name + ".yaml"));
        Log log = new Log();

        assertThat(CheckedRun.run(CheckedRun.read(text), Budget.ANY, log).violations())
                .allMatch(each -> each.check().equals(Violation.STUCK));
        assertThat(log.removed).hasSize(drains).doesNotContain("us-east-1", "us-east-2");
    }

    @Test
    @Tag("long")
    void uniformTroubleDoesNotDrainAPartThatHasJustReturned() throws Exception {
        String text =
                Files.readString(Path.of("src/test/resources/dsqlsim/mechanisms/returned-during-uniform-trouble.yaml"));
        assertThat(CheckedRun.run(text, Budget.ANY).violations())
                .allMatch(each -> each.check().equals(Violation.STUCK));
    }

    @Test
    void aZoneThatTheQuorumNeedsIsNotDrained() throws Exception {
        Log log = run(
                1,
                25,
                "",
                "at: 1s, crash: {role: journal, zone: us-east-1c}",
                "at: 2s, impair: {isolate: [us-east-1b], delay: 8ms}");

        assertThat(log.removed).isEmpty();
    }

    @Test
    void aDrainedZoneReturnsWhenAnotherFails() throws Exception {
        Log log = run(
                1,
                25,
                "",
                "at: 2s, for: 12s, impair: {isolate: [us-east-1a], loss: 30%}",
                "at: 18s, zone-outage: us-east-1b");

        assertThat(log.removed).containsExactly("us-east-1a");
        assertThat(log.returnedSeconds)
                .singleElement()
                .satisfies(at -> assertThat(at).isBetween(18.0, 20.0));
        assertThat(log.lastWriteSeconds)
                .hasSize(3)
                .allSatisfy((zone, at) -> assertThat(at).isGreaterThan(23));
    }

    @Test
    void aDeadZoneDoesNotProtectADegradedPeer() throws Exception {
        Log log = run(
                2,
                25,
                PROBES_ALONE,
                "at: 1s, zone-outage: us-east-1c",
                "at: 3s, impair: {isolate: [us-east-2], loss: 20%}");

        assertThat(log.removed).contains("us-east-2");
    }

    @Test
    void aLateZoneStaysIfTheRestWouldBeOverloaded() throws Exception {
        String text = """
                dsqlsim: 1
                duration: 30s
                topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
                workload: [{name: a, region: us-east-1, arrivals: 108/s, timeout: 2s, transactions: {reads: 10}}]
                settings: {storage.capacity: 1, storage.read-time: 2ms, adjudicator.promise-interval: 5ms}
                faults: [{at: 1s, impair: {isolate: [us-east-1c], delay: 8ms}}]
                """;
        Log log = new Log();

        CheckedRun.run(CheckedRun.read(text), Budget.ANY, log);

        assertThat(log.returnedSeconds).hasSameSizeAs(log.removed);
        assertThat(log.lastPromptSeconds).isGreaterThan(29);
    }

    @Test
    void aPartDoesNotReturnWithoutProbes() throws Exception {
        Log log = run(
                1,
                30,
                "membership.stable-time: 8s",
                "at: 1s, slow: {zone: us-east-1a, factor: x1000}",
                "at: 14s, for: 10s, pause: {role: control-plane}");

        assertThat(log.removed).containsExactly("us-east-1a");
        assertThat(log.returnedSeconds).isEmpty();
    }

    @Test
    void anOutageLongAfterAReturnIsNoRelapse() throws Exception {
        Log log = run(
                2,
                45,
                "membership.stable-time: 8s, storage.replacement-time: 1s",
                "at: 1s, for: 5s, every: 26s, count: 2, region-outage: us-east-2");

        assertThat(log.returnedSeconds).hasSize(2);
        assertThat(log.returnedSeconds.get(1)).isBetween(32 + 8.0, 32 + 10.0);
    }

    /** Each fault of 13 s begins soon after the return from the one before. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | slow: {zone: us-east-1a, factor: x1000}
            2 | slow: {region: us-east-2, factor: x1000}
            """)
    @Tag("long")
    void aFlappingPartReturnsEverMoreSlowly(int peers, String fault) throws Exception {
        String lasts = ", for: 13s, " + fault;

        Log log = run(peers, 112, "membership.stable-time: 8s", "at: 2s" + lasts, "at: 26s" + lasts, "at: 60s" + lasts);

        assertThat(log.returnedSeconds).hasSize(3);
        assertThat(log.returnedSeconds.get(0)).isBetween(15 + 7.0, 15 + 10.0);
        assertThat(log.returnedSeconds.get(1)).isBetween(39 + 15.0, 39 + 18.0);
        assertThat(log.returnedSeconds.get(2)).isBetween(73 + 31.0, 73 + 34.0);
    }

    @Test
    void nothingCommitsWithoutAConnectedQuorum() throws Exception {
        Log log = run(
                1, 25, "", "at: 2s, partition: {isolate: [us-east-1a]}", "at: 2s, partition: {isolate: [us-east-1b]}");

        assertThat(log.removed).isEmpty();
        assertThat(log.lastWriteSeconds)
                .hasSize(3)
                .allSatisfy((zone, at) -> assertThat(at).isLessThan(2.1));
    }

    @Test
    void aStandbyThatCannotWinDeposesNoLeader() throws Exception {
        String fault = "at: 1s, impair: {isolate: [us-east-1b], loss: 20%}";

        assertThat(run(1, 10, "", fault).elections).isZero();
        assertThat(run(1, 10, "adjudicator.pre-vote: off", fault).elections).isPositive();
    }

    @Test
    void aRegionIsReadmittedWithoutAJournalReplicaThatIsDown() throws Exception {
        Log log = run(
                2,
                20,
                "membership.stable-time: 2s",
                "at: 2s, for: 6s, region-outage: us-east-2",
                "at: 3s, crash: {role: journal, region: us-east-2}");

        assertThat(log.returnedSeconds).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"100, true", "unlimited, false"})
    void resentReadsCauseNoLastingOverload(String reserve, boolean recovers) throws Exception {
        String text = """
                dsqlsim: 1
                duration: 8s
                topology: {architecture: dsql-single-region, regions: [us-east-1], partitions: 1}
                workload: [{name: a, region: us-east-1, arrivals: 375/s, timeout: 2s, transactions: {reads: 10}}]
                settings: {storage.capacity: 1, query-processor.resend-reserve: %s}
                faults: [{at: 1s, for: 1s, pause: {role: storage, zone: us-east-1a}}]
                """.formatted(reserve);
        Log log = new Log();

        CheckedRun.run(CheckedRun.read(text), Budget.ANY, log);

        assertThat(log.lastPromptSeconds > 7).isEqualTo(recovers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            health.window: 1s | health.window must be 8 to 600 times health.interval
            health.interval: 0s | at least 10ms
            health.bad-share: 0% | above 0%
            health.slow-factor: x1 | above x1
            health.detector: off, health.false-suspicions-until: 5s | needs the detector
            health.sustian: 5s | health.sustain
            """)
    void aContradictorySettingIsRefused(String settings, String message) {
        assertThatThrownBy(() -> run(1, 5, settings, "at: 1s, zone-outage: us-east-1a"))
                .isInstanceOfSatisfying(
                        InvalidScenario.class,
                        refusal -> assertThat(refusal.problems().toString()).contains(message));
    }

    /** Generated scenarios, in which healthy parts are also removed at random. Their service is not judged. */
    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void falseSuspicionsAreSafe() throws Exception {
        Log log = new Log();
        for (int number : Campaign.seeds(4)) {
            Draft draft = Draft.of(Exploration.drawn(1, number, Budget.ANY));
            draft.block("settings").putAll(Map.of("health.detector", "on", "health.false-suspicions-until", "1m"));
            String text = Campaign.input("scenario.yaml", draft.text());

            CheckedRun.Result result = CheckedRun.run(CheckedRun.read(text), Budget.ANY, log);

            assertThat(result.violations())
                    .as(text)
                    .allMatch(each -> each.check().equals(Violation.STUCK));
        }
        if (!Campaign.isSearch()) {
            assertThat(log.removed).hasSizeGreaterThan(20);
        }
    }

    private static Log run(int peers, int seconds, String settings, String... faults) throws InvalidScenario {
        String text = """
                dsqlsim: 1
                duration: %ds
                topology: {%s, shards: 1, partitions: 1}
                x-clients: &clients {region: us-east-1, arrivals: 5/s, timeout: 2s, transactions: {reads: 2, writes: 2}}
                workload:
                  - {<<: *clients, name: a, zone: us-east-1a}
                  - {<<: *clients, name: b, zone: us-east-1b}
                  - {<<: *clients, name: c, zone: us-east-1c}
                settings: {adjudicator.promise-interval: 5ms, %s}
                faults: [{%s}]
                """.formatted(seconds, TOPOLOGIES.get(peers - 1), settings, String.join("}, {", faults));
        Log log = new Log();
        CheckedRun.Result result =
                CheckedRun.run(CheckedRun.read(text), text.contains("lie:") ? Budget.LIES : Budget.ANY, log);
        assertThat(result.violations()).allMatch(each -> each.check().equals(Violation.STUCK));
        return log;
    }

    private static final class Log implements Observer {
        final List<String> removed = new ArrayList<>();
        final List<Double> returnedSeconds = new ArrayList<>();

        /** By workload. */
        final Map<Integer, Double> lastWriteSeconds = new TreeMap<>();

        /** The time of the last transaction that succeeded within 100 ms. */
        double lastPromptSeconds;

        int elections;
        private long membershipEpoch;

        @Override
        public void noted(String type, String subject, String detail, long now) {
            if (type.equals(EventTypes.PART_DRAINED)) {
                removed.add(subject);
            } else if (type.equals(EventTypes.PART_RETURNED)) {
                returnedSeconds.add(now / 1e9);
            }
        }

        @Override
        public void members(long epoch, int evicted, long servesUntil, long now) {
            if (epoch > membershipEpoch && evicted >= 0) {
                removed.add(List.of("us-east-1", "us-east-2", "us-west-2").get(evicted));
            } else if (epoch > membershipEpoch) {
                returnedSeconds.add(now / 1e9);
            }
            membershipEpoch = Math.max(membershipEpoch, epoch);
        }

        @Override
        public void happened(String type, int node, int shard, long epoch, long now) {
            if (type.equals(EventTypes.ELECTED)) {
                elections++;
            }
        }

        @Override
        public void ended(Attempt attempt) {
            if (attempt.outcome == Outcome.COMMITTED && !attempt.plan.readOnly()) {
                lastWriteSeconds.put(attempt.plan.workload, attempt.endedAt / 1e9);
            }
            if (attempt.outcome == Outcome.COMMITTED && attempt.endedAt - attempt.offeredAt < 100_000_000) {
                lastPromptSeconds = attempt.endedAt / 1e9;
            }
        }
    }
}
