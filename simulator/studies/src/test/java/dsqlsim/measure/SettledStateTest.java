package dsqlsim.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.report.SettledState.StateChange;
import dsqlsim.report.SettledState.StateFigures;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorkloadPeriod;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SettledStateTest {
    private static Dsqlsim regionLoss(int seconds, String load, String timing) {
        return Dsqlsim.yaml(regionLossText(seconds, load, timing));
    }

    private static SettledState stateOfSeed(long seed, String text) {
        return state(Dsqlsim.yaml(Campaign.input("scenario.yaml", text + "seed: " + seed + "\n"))
                .run()
                .result());
    }

    private static String regionLossText(int seconds, String load, String timing) {
        return OneSeed.scenario("""
                dsqlsim: 1
                duration: %ds
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1}
                workload: [{name: orders, region: us-east-1, transactions: {reads: 2, writes: 2}, %s}]
                faults: [{id: dark, region-outage: us-east-2, %s}]
                objectives: {region: {rto: 30s, served: 70%%}}
                expect: ['aborted.occ >= 0 during settled dark']
                """.formatted(seconds, load, timing));
    }

    private static SettledState state(RunResult result) {
        return result.faults().get(0).findings().settled();
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.VERDICTS)
    void theAbortRateFollowsFirstCommitterWinsAtAnyLength() {
        for (int number : Campaign.seeds(1)) {
            long seed = 1L + number;
            SplittableRandom random = new SplittableRandom(seed);
            int rate = random.nextInt(60, 160);
            int rows = rate * random.nextInt(3, 9);
            String load = "arrivals: " + rate + "/s, keys: {space: " + rows + "}, retry: {attempts: 1}";
            SettledState shorter = stateOfSeed(seed, regionLossText(38, load, "at: 20s"));
            SettledState longer = stateOfSeed(seed, regionLossText(80, load, "at: 20s"));
            assertThat(shorter.from()).isCloseTo(longer.from(), within(1.5));
            for (SettledState each : List.of(shorter, longer)) {
                assertThat(each.status()).isEqualTo(SettledStatus.SETTLED);
                StateChange change = each.workloads().get(0);
                assertThat(change.after().commitP50())
                        .isGreaterThan(2 * change.before().commitP50());
                assertTheory(change.before(), change.commitMean().before(), rate, rows);
                assertTheory(change.after(), change.commitMean().after(), rate, rows);
            }
        }
    }

    /** Each winner occupies two rows for about one mean commit, and an attempt needs two free rows. Thus p = x (1 - p). */
    private static void assertTheory(StateFigures found, double commitSeconds, int rate, int rows) {
        double x = 2 * 2 * rate * commitSeconds / rows;
        double expected = x / (1 + x);
        double noise = Math.sqrt(expected / found.attempts());
        assertThat(found.abortRate()).isCloseTo(expected, within(0.1 * expected + 3 * noise));
        assertThat(found.connections() / (rate * commitSeconds)).isBetween(0.85, 1.25);
    }

    @Test
    @Tag("long")
    void expectationsSeeTheSameStateAsTheReport() {
        Dsqlsim scenario = regionLoss(20, "arrivals: 100/s, keys: {space: 1000}", "at: 5s");
        List<String> lines = List.of(
                "abort-rate < 5%",
                "latency.commit.p50 > 60ms",
                "latency.transaction.p90 < 200ms",
                "throughput > 90/s",
                "availability-time > 99%",
                "quorum-wait.p50 > 60ms",
                "aborts-on(main) > 0",
                "events(eviction-decided) == 0");
        String expect = lines.stream()
                .map(each -> each + " during settled dark")
                .toList()
                .toString();
        RunResult result =
                scenario.set("expect", expect).run().meetsExpectations().result();
        StateFigures after = state(result).workloads().get(0).after();
        assertThat(result.expectations())
                .extracting(ExpectationResult::value)
                .startsWith(after.abortRate(), after.commitP50());
        assertThat(result.phases()).extracting(RunResult.PhaseResult::name).containsExactly("before", "dark");
        assertThat(state(scenario.set("expect", "[]").run().result())).isEqualTo(state(result));
    }

    /** A transaction takes 300 ms, so about 15 are in flight at each fault, at each repair and at the end. */
    private static List<WorkloadPeriod> periodsWith(String faults) {
        return Dsqlsim.yaml("""
                dsqlsim: 1
                duration: 12s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{name: app, arrivals: 50/s, transactions: {inserts: 1, work: 300ms}, retry: none, timeout: 60s}]
                faults: %s
                """.formatted(faults))
                .run()
                .result()
                .workloads()
                .get(0)
                .periods();
    }

    @Test
    void aRequestInFlightIsNoFailure() {
        assertThat(periodsWith("[{at: 6s, for: 3s, crash: {role: adjudicator-leader}}]"))
                .hasSize(3)
                .allSatisfy(each -> assertThat(each.figures().served()).isEqualTo(1));
    }

    @Test
    @Tag("long")
    void aLateRequestAtTheEndIsNotServedAndAFaultDoesNotSpoilTheEarlierPeriod() {
        assertThat(periodsWith("[{at: 6s, region-outage: us-east-1}]"))
                .extracting(each -> each.figures().served())
                .containsExactly(1.0, 0.0);
    }

    @Test
    @Tag("slow")
    void aGrowingQueueIsNoSettledState() {
        RunResult result = unsettled(
                regionLoss(30, "arrivals: 50/s, connections: {pool: 3}", "at: 5s"), SettledStatus.QUEUE_GROWS);
        StateChange change = state(result).workloads().get(0);
        assertThat(change.pool()).isEqualTo(3);
        assertThat(change.before().connections()).isLessThan(2);
        assertThat(change.after().connections()).isGreaterThan(3);
    }

    /** A transaction holds its connection for about 74 ms, so by Little's law each connection serves 13.5 per second. */
    @Test
    @Tag("long")
    @Searched(SearchArea.VERDICTS)
    void aPoolSettlesOnlyBelowItsCapacity() {
        for (int number : Campaign.seeds(2)) {
            long seed = 1L + number;
            int pool = 1 + (int) (seed % 4);
            assertThat(settles(seed, pool, 9))
                    .as("seed %d below the capacity", seed)
                    .isTrue();
            assertThat(settles(seed, pool, 17))
                    .as("seed %d above the capacity", seed)
                    .isFalse();
            // In a fifth of the runs with one connection, the random arrivals stay below the capacity.
            Rate.atMost(0.2, "pools that settle at 4 % above their capacity", settles(seed, pool, 14) ? 1 : 0, 1);
        }
    }

    private static boolean settles(long seed, int pool, int rateOfEach) {
        String load = "arrivals: " + rateOfEach * pool + "/s, connections: {pool: " + pool + "}";
        String text = regionLossText(45, load, "at: 5s").replace("served: 70%", "served: 70%, within: 20s");
        return stateOfSeed(seed, text).status().isSteady();
    }

    @Test
    @Tag("long")
    void aPoolJustAboveItsCapacityDoesNotSettle() {
        assertThat(List.of(settles(1, 2, 14), settles(2, 3, 14))).containsOnly(false);
    }

    @Test
    @Tag("long")
    void theTimeBeforeADrainIsNoSettledState() {
        Dsqlsim scenario = regionLoss(15, "arrivals: 20/s", "at: 5s")
                .set("faults", "[{id: dark, at: 5s, impair: {isolate: [us-east-2], loss: 8%}}]")
                .set("health.harm-share", "0%")
                .set("objectives.region.within", "20s");
        unsettled(scenario, SettledStatus.TOO_SHORT);
        assertThat(state(scenario.set("duration", "25s").run().result()).status())
                .isEqualTo(SettledStatus.SETTLED);
    }

    @Test
    @Tag("slow")
    void aRunThatEndsTooEarlyPassesNothing() {
        Dsqlsim scenario = regionLoss(13, "arrivals: 50/s", "at: 5s");
        unsettled(scenario, SettledStatus.TOO_SHORT);
        assertThatThrownBy(() -> scenario.run().meets("gave-up == 0 during settled dark"))
                .hasMessageContaining("too little time");
    }

    @Test
    @Tag("slow")
    void aFaultThatIsRepairedEarlyShowsTheStateAfterIt() {
        SettledState state =
                state(unsettled(regionLoss(20, "arrivals: 50/s", "at: 5s, for: 1s"), SettledStatus.REPAIRED));
        assertThat(state.from()).isGreaterThan(6);
    }

    @Test
    @Tag("long")
    void thePhaseEndsAtTheRepairOrTheNextFault() {
        Dsqlsim repaired = regionLoss(24, "arrivals: 50/s", "at: 5s, for: 15s");
        assertThat(state(repaired.run().result()).to()).isEqualTo(20);
        SettledState cut = state(regionLoss(24, "arrivals: 50/s", "at: 5s}, {at: 18s, region-outage: us-west-2")
                .run()
                .result());
        assertThat(cut.status()).isEqualTo(SettledStatus.SETTLED);
        assertThat(cut.to()).isEqualTo(18);
    }

    private static RunResult unsettled(Dsqlsim scenario, SettledStatus status) {
        RunResult result = scenario.run().result();
        assertThat(state(result).status()).isEqualTo(status);
        assertThat(result.expectations().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.expectations().get(0).found()).endsWith(status.reason());
        return result;
    }
}
