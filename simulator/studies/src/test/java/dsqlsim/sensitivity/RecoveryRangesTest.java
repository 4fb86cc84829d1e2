package dsqlsim.sensitivity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.evidence.RunRequest;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Ledger;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.conclude.Variation;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The range of an RTO covers the seeds, every parameter behind the outage, and the public reports. */
@Tag("slow")
class RecoveryRangesTest {
    private static final String AURORA = "aurora-multi-az, regions: [us-east-1]";
    private static final String GLOBAL = "aurora-global, regions: [us-east-1, us-west-2]";
    private static final String MANUAL = "failover: {to: us-east-1, decision-time: 0s}";
    private static final String PATRONI = "self-managed.standby: async, self-managed.failover: automatic";

    private record SampleFailure(String topology, String fault, String settings) {}

    private static final List<SampleFailure> FAILURES = List.of(
            new SampleFailure(AURORA, "crash: {role: writer}", ""),
            new SampleFailure(AURORA, MANUAL, ""),
            new SampleFailure(AURORA, "blue-green: {timeout: 5m}", ""),
            new SampleFailure(AURORA, "zone-outage: us-east-1a", "aurora.driver: wrapper"),
            new SampleFailure(GLOBAL, "switchover: {to: us-west-2, decision-time: 0s}", ""),
            new SampleFailure("self-managed, regions: [us-east-1]", "crash: {role: database}", PATRONI),
            new SampleFailure("dsql-single-region, regions: [us-east-1]", "crash: {role: adjudicator-leader}", ""),
            new SampleFailure("dsql-multi-region, regions: [us-east-1, us-east-2]", "region-outage: us-east-1", ""));

    @Test
    void aScenarioWithOnlyAnOperationEnds() throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("switchover.yaml", """
                dsqlsim: 1
                duration: 60s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                workload: [{arrivals: 20/s, transactions: {writes: 1}, routing: {failover: [us-east-2]}}]
                settings: {aurora-global.switchover-time: 5s}
                operations: [{at: 10s, switchover: {to: us-east-2}}]
                """, List.of());

        assertThat(RecoveryRanges.longest(RecoveryRanges.follow(scenario, 1, RunRequest.recovery(ScaleModel.NONE)))
                        .seconds())
                .isBetween(4.0, 40.0);
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.VERDICTS)
    void theMedianStaysInsideTheRangeWhenOneParameterMoves() throws InvalidScenario {
        Scenario scenario = scenario(FAILURES.get(Campaign.firstSeed() % FAILURES.size()));
        Campaign.input("scenario.yaml", scenario.source().text());
        RecoveryRange range = range(scenario);
        List<String> outside = new ArrayList<>();
        for (String id : range.varied()) {
            Assumption parameter = Ledger.find(id).orElseThrow();
            for (String value : List.of(parameter.low(), Variation.high(parameter, scenario))) {
                Scenario moved = Variation.of(scenario, Map.of(id, value)).applyTo(scenario);
                if (moved.broken().isEmpty() && !holds(range, median(moved))) {
                    outside.add(id + "=" + value + " gives " + median(moved) + ", not " + range.text());
                }
            }
        }
        assertThat(outside).isEmpty();
    }

    /** Downtimes that users have published, in seconds. The first is AWS's FIS template library, and the others are in the ledger's sources. */
    @ParameterizedTest
    @CsvSource({"1, 1.4", "1, 3", "1, 10.5", "1, 16", "0, 30", "2, 14.4", "2, 26", "4, 32", "5, 25", "5, 30"})
    @Tag("long")
    void theRangeHoldsAPublicReport(int failure, double reported) throws InvalidScenario {
        RecoveryRange range = range(scenario(FAILURES.get(failure)));

        assertThat(reported).isBetween(range.low(), range.high());
        assertThat(range.restsOn()).isNotEmpty();
    }

    @Test
    void timersThatHideEachOtherAreBothVaried() throws InvalidScenario {
        RecoveryRange range = range(scenario(FAILURES.get(1), "workload.app.transactions={reads: 1}"));

        assertThat(range.high()).isGreaterThan(20);
        assertThat(range.restsOn()).contains("aurora.demotion-time");
    }

    @Test
    void aDnsSwitchDoesNotRestOnTheLoadBalancer() throws InvalidScenario {
        SampleFailure loss = new SampleFailure(
                "active-active-lww, regions: [us-east-1, us-east-2]",
                "region-outage: us-east-1",
                "route53.interval: 10s");

        RecoveryRange range = range(scenario(loss, "workload.app.application={standby: us-east-2, switch: dns}"));

        assertThat(range.restsOn()).containsExactly("route53.propagation");
    }

    @Test
    void theRangeOfRdsHoldsAnIdleDrillAndTheDocumentedTime() throws InvalidScenario {
        RecoveryRange range = range(scenario(new SampleFailure(AURORA, MANUAL, "rds.multi-az-instance: on")));
        assertThat(range.low()).isLessThan(13);
        assertThat(range.high()).isGreaterThan(120);
        assertThat(range.restsOn()).startsWith("rds.promotion-time");
    }

    @Test
    void oneLuckySeedDoesNotSetTheSlowEnd() throws InvalidScenario {
        List<Double> seeds = List.of(2.0, 4.0, 6.0, 8.0, 10.0, 12.0);
        RecoveryRange range = RangeStudy.of(
                scenario(FAILURES.get(0)),
                new MeasuredOutage(8, Map.of(), List.of()),
                seeds,
                (variation, replication) -> {
                    boolean slow = "40s".equals(variation.values().get("aurora.dns-update")) && replication != 3;
                    return new MeasuredOutage(slow ? 60 : seeds.get(replication % 6), Map.of(), List.of());
                },
                Tasks.IN_TURN);
        assertThat(range.high()).isGreaterThan(60);
    }

    @Test
    void aRareSlowRunDoesNotLowerTheFastEnd() throws InvalidScenario {
        List<Double> seeds = List.of(16.0, 18.0, 20.0, 22.0, 24.0, 26.0);
        Scenario scenario = scenario(FAILURES.get(0));
        List<Double> lows = Stream.of(26.0, 260.0)
                .map(worst -> RangeStudy.of(
                                scenario,
                                new MeasuredOutage(worst, Map.of(), List.of()),
                                seeds,
                                (variation, replication) ->
                                        new MeasuredOutage(seeds.get(replication % 6), Map.of(), List.of()),
                                Tasks.IN_TURN)
                        .low())
                .toList();
        assertThat(lows.get(1)).isGreaterThan(10).isCloseTo(lows.get(0), withinPercentage(25));
    }

    @Test
    @Tag("long")
    void anIdleDatabaseHasANarrowerRange() throws InvalidScenario {
        RecoveryRange idle = range(scenario(FAILURES.get(1)));
        RecoveryRange busy = range(scenario(FAILURES.get(1), "workload.app.clients={count: 1, think: 50ms}"));
        assertThat(idle.high()).isLessThan(0.85 * busy.high());
    }

    @Test
    @Tag("long")
    void aRangeSaysSoIfNothingWasVaried() throws InvalidScenario {
        Scenario scenario = scenario(FAILURES.get(0));
        for (String id : range(scenario).varied()) {
            scenario = scenario.assuming(id, scenario.settings().text(id));
        }

        RecoveryRange range = range(scenario);

        assertThat(range.varied()).isEmpty();
        assertThat(range.coverage()).endsWith("seeds; no parameter was varied");
        assertThat(range.high()).isGreaterThan(range.low());
    }

    @Test
    void aRangeTakesAtMostTenRunsBesideTheSeeds() throws InvalidScenario {
        Scenario scenario = scenario(FAILURES.get(0));
        List<Double> seeds =
                IntStream.range(0, 7).mapToObj(i -> run(scenario, i).seconds()).toList();
        List<Variation> runs = new ArrayList<>();

        RangeStudy.of(
                scenario,
                run(scenario, 0),
                seeds,
                (variation, replication) -> {
                    runs.add(variation);
                    return run(variation.applyTo(scenario), replication);
                },
                Tasks.IN_TURN);

        assertThat(runs).hasSizeBetween(2, 10);
    }

    @Test
    void everyParameterOfAPhaseHasAPlausibleRange() {
        for (RecoveryPhase phase : RecoveryPhase.values()) {
            assertThat(phase.parameters())
                    .allSatisfy(id ->
                            assertThat(Ledger.find(id).orElseThrow().low()).isNotEmpty());
        }
    }

    private static boolean holds(RecoveryRange range, double seconds) {
        return (seconds >= range.low() || range.orLess()) && (range.high() == null || seconds <= range.high());
    }

    /** Uses other seeds than the range. */
    private static double median(Scenario scenario) {
        int runs = Campaign.isSearch() ? 7 : 3;
        int first = 100 + Campaign.firstSeed();
        return IntStream.range(first, first + runs)
                .peek(i -> Campaign.running(scenario.topology().design().name() + ", replication " + i))
                .mapToDouble(i -> run(scenario, i).seconds())
                .sorted()
                .toArray()[runs / 2];
    }

    private static RecoveryRange range(Scenario scenario) {
        MeasuredOutage first = run(scenario, 0);
        return RangeStudy.of(
                scenario,
                first,
                List.of(first.seconds()),
                (variation, replication) -> run(variation.applyTo(scenario), replication),
                Tasks.IN_TURN);
    }

    private static MeasuredOutage run(Scenario scenario, int replication) {
        return RecoveryRanges.longest(RecoveryRanges.follow(
                scenario, Experiment.seedOf(1, replication), RunRequest.recovery(ScaleModel.NONE)));
    }

    private static Scenario scenario(SampleFailure failure, String... overrides) throws InvalidScenario {
        String text = """
                dsqlsim: 1
                duration: 100s
                topology: {architecture: %s}
                settings: {%s}
                workload:
                  - {name: app, clients: {count: 1, think: 500ms}, transactions: {inserts: 1}, retry: none, connections: {pool: 1, max-age: 1ms}%s}
                faults: [{id: failure, at: 20s, %s}]
                """.formatted(
                        failure.topology,
                        failure.settings,
                        failure.topology.startsWith("dsql-multi") ? ", region: us-east-2" : "",
                        failure.fault);
        return ScenarioReader.read("range.yaml", text, List.of(overrides));
    }
}
