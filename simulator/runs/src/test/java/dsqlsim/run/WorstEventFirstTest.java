package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.measure.StateColumn;
import dsqlsim.render.narrative.ServiceScope;
import dsqlsim.render.page.RunReport;
import dsqlsim.render.summary.Gist;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadInterval.IntervalService;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.words.Words;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A report begins with the worst event of its run, and shows each period of a degradation. */
@Tag("slow")
class WorstEventFirstTest {
    private static final String SALE = """
            dsqlsim: 1
            duration: 50s
            topology: {architecture: dsql-single-region, regions: [us-west-2]}
            tables: {seat: {key: [1..1]}}
            workload:
              - name: buy
                arrivals: 10/s
                retry: {attempts: 2}
                timeout: 3s
                transactions: [{name: purchase, steps: [{update: seat(1)}, {work: 15ms}]}]
              - {name: browse, arrivals: 10/s, transactions: {reads: 1, writes: 0}}
            faults:
              - {id: sale, at: 10s, for: 24s, load: {workload: buy, factor: x8}}
              - {id: clocks, at: 18s, for: 8s, clock: {region: us-west-2, bound: 25ms}}
            """;

    private static final String STANDBY = """
            dsqlsim: 1
            duration: 90s
            settings: {route53.interval: 10s, routing.dns-ttl: 20s}
            topology: {architecture: dsql-multi-region, regions: [eu-west-1, eu-west-2], witness: eu-west-3}
            workload:
              - {name: pay, arrivals: 5/s, timeout: 5s, application: {standby: eu-west-2, switch: dns}, transactions: {reads: 1, writes: 1}}
              - {name: view, arrivals: 5/s, timeout: 5s, application: {standby: eu-west-2, switch: dns}, transactions: {reads: 1, writes: 0}}
            faults: [{at: 20s, region-outage: eu-west-1}]
            """;

    private static final String CONFLICTS = """
            dsqlsim: 1
            duration: 50s
            topology: {architecture: dsql-single-region}
            workload: [{name: app, arrivals: 15/s, timeout: 2s, retry: none, transactions: {writes: 1}}]
            faults:
              - {id: conflicts, at: 5s, for: 35s, conflict: {share: 30%}}
              - {id: stop, at: 20s, for: 4s, pause: {role: adjudicator, share: 100%}}
            """;

    private static RunResult run(String text, String... overrides) throws InvalidScenario {
        return run(text, 1, overrides);
    }

    private static RunResult run(String text, long seed, String... overrides) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("s.yaml", text, List.of(overrides));
        return Runs.run(scenario, scenario.topology().design(), seed, Options.STANDARD);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {1, 2, 3})
    void aTotalOutagePrecedesItsTail(int seed) throws InvalidScenario {
        assertThat(Words.split(Gist.of(run(STANDBY, seed))).get(0))
                .matches("When [^%]+ were (unavailable|down or degraded) for [\\d.]+ s.*");
    }

    @Test
    @Tag("long")
    void aShortStopPrecedesALongerDegradation() throws InvalidScenario {
        RunResult result = run(SALE, "faults.1={id: stop, at: 40s, for: 3s, region-outage: us-west-2}", "duration=70s");

        assertThat(Gist.of(result))
                .matches("(?s)[^.%]*(unavailable for|down or degraded for).*[Ss]ervice continued, but.*");
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(ints = {10, 17, 38})
    void aShortStopWithinADegradationComesFirst(int at) throws InvalidScenario {
        RunResult result = run(CONFLICTS, "faults.1.at=" + at + "s");

        assertThat(Gist.of(result))
                .matches(
                        "When .* were down or degraded for [\\d.]+ s\\. (Back after|Service stopped for) (3\\.[7-9]\\d?|4|4\\.[0-3]\\d?) s; .*")
                .contains(at == 38 ? "; before that, " : "; then ");
        assertThat(result.workloads().get(0).intervals())
                .filteredOn(each -> each.service() == IntervalService.OUTAGE)
                .singleElement()
                .satisfies(each -> assertThat(each.from()).isBetween(at - 1.0, (double) at));
    }

    @Test
    @Tag("long")
    void aDegradationHidesNoNarrowMiss() throws InvalidScenario {
        String cut = "{id: cut, at: 20s, for: 6s, partition: {isolate: [us-east-1], clients: only}}";
        String load = "workload.0.arrivals=30/s";
        double alone = run(CONFLICTS, load, "faults=[" + cut + "]")
                .faults()
                .get(0)
                .downtime()
                .seconds();
        String objectives = "objectives={application: {rto: 5m}, region: {rto: " + ((long) (alone * 1000) - 1) + "ms}}";

        RunResult both = run(CONFLICTS, load, "faults.0.conflict.share=40%", "faults.1=" + cut, objectives);

        assertThat(both.faults().get(1).objective().rtoVerdict()).isEqualTo(Verdict.MISSED);
    }

    @Test
    void theSlowestLateRequestIsNotOneOfASlowType() throws InvalidScenario {
        RunResult result = run(
                CONFLICTS,
                "workload=[{name: app, arrivals: 10/s, transactions: [{name: a, weight: 20, writes: 1}, {name: b, reads: 1, writes: 0, work: 8s}]}]",
                "faults=[{at: 25s, for: 2s, pause: {role: adjudicator, share: 100%}}]");

        assertThat(result.workloads().get(0).latency().get("transaction").max()).isGreaterThan(8);
        assertThat(result.workloads().get(0).transactions().slowest()).isBetween(1.0, 2.5);
    }

    @Test
    void duplicatesOfALaterRunComeFirst() throws InvalidScenario, InterruptedException {
        String text = """
                dsqlsim: 1
                duration: 25s
                topology: {architecture: dsql-multi-region, regions: [eu-west-1, eu-west-2], witness: eu-west-3}
                workload:
                  - name: transfers
                    region: eu-west-1
                    arrivals: 10/s
                    transactions: {reads: 1, writes: 2}
                    keys: {space: 200000}
                    timeout: 2s
                    retry: {attempts: 12, errors: all, unknown: retry}
                    routing: {failover: [eu-west-2]}
                    application: external
                faults: [{at: 10s, region-outage: eu-west-2}]
                """;
        Scenario scenario = ScenarioReader.read("s.yaml", text, List.of());
        RunResult result = new Repetition(
                        2, r -> Runs.trial(scenario, scenario.topology().design(), 6 + r, Options.STANDARD), null)
                .run(1);

        assertThat(result.workloads().get(0).transactions().duplicates()).isZero();
        assertThat(Words.split(Gist.of(result)).get(0)).matches(".* duplicate transactions? \\(worst of 2 runs\\)\\.");
    }

    @Test
    @Tag("long")
    void anIncidentPrecedesALoadThatFailsALittleWithoutIt() throws InvalidScenario {
        assertThat(Gist.of(run(SALE)))
                .containsSubsequence("service continued, but", "The load fails without any fault")
                .contains("must be served. Spread the writes over more rows.")
                .contains("No data was lost.");
    }

    @Test
    void aSafetyViolationComesFirst() throws InvalidScenario {
        RunResult result = run(SALE, "faults.planted-bug=no-conflict-check");

        assertThat(Gist.of(result)).startsWith("The safety checks found");
    }

    @Test
    void lostCommitsPrecedeTheOutage() throws InvalidScenario {
        RunResult result = run("""
                dsqlsim: 1
                duration: 150s
                topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
                workload: [{name: pay, arrivals: 30/s, timeout: 2s, transactions: {reads: 1, writes: 1}}]
                faults:
                  - {at: 5s, impair: {between: [us-east-1, us-west-2], delay: 900ms}}
                  - {at: 10s, region-outage: us-east-1}
                  - {at: 12s, failover: {to: us-west-2}}
                """);

        assertThat(Words.split(Gist.of(result)).get(0)).matches("\\d+ acknowledged commits? (was|were) lost\\.");
    }

    @Test
    @Tag("long")
    void aSecondFaultSplitsADegradation() throws InvalidScenario {
        RunResult result = run(SALE);

        assertThat(result.workloads().get(0).intervals())
                .filteredOn(each -> each.service() == IntervalService.DEGRADED && each.from() >= 10)
                .extracting(WorkloadInterval::from)
                .contains(18.0, 26.0);
        String screen = TerminalReport.render(RunReport.brief(result, List.of()), false, 200);
        assertThat(StateColumn.of(screen))
                .containsExactlyInAnyOrder(
                        "before the faults",
                        "with load change",
                        "load change + clock fault",
                        "degraded, with load change",
                        "degraded, load change + clock fault",
                        "settling",
                        "after the repair");
        assertThat(screen)
                .containsPattern("18 s to 26 s +degraded, load change \\+ clock fault .* [\\d.]+/s")
                .containsPattern("buy recovers after [\\d.]+ s of degraded service")
                .containsPattern("Arrows: before the faults -> (degraded|the later state)")
                .doesNotContainPattern("(?m)(^\\d.* s  +[a-z][^\\d\\n]* -\\n){3}");
    }

    @Test
    @Tag("long")
    void aStandbyBesideItsEndpointCrossesNoCut() throws InvalidScenario {
        RunResult result = run(STANDBY, "faults=[{at: 20s, partition: {isolate: [eu-west-1]}}]");

        assertThat(ServiceScope.crossesRegions(result)).isFalse();
    }
}
