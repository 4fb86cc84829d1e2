package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An objective's {@code aborts} and {@code latency} in a single run. */
@Tag("slow")
class StateLimitsTest {
    private static final String TEXT = """
            dsqlsim: 1
            duration: 30s
            topology: {regions: [us-east-1, us-east-2], witness: us-west-2}
            settings: {adjudicator.promise-interval: 20ms}
            workload:
              - {name: near, region: us-east-2, arrivals: 10/s, transactions: {writes: 1}, timeout: 1s}
              - {name: far, region: us-east-1, arrivals: 10/s, transactions: {writes: 1, work: 50ms}, timeout: 1s,
                 routing: {failover: [us-east-2]}}
            faults: [{id: loss, at: 5s, region-outage: us-east-1}]
            """;

    private static Scenario read(String... overrides) throws InvalidScenario {
        return ScenarioReader.read("states.yaml", TEXT, List.of(overrides));
    }

    private static RunResult run(String... overrides) throws InvalidScenario {
        Scenario scenario = read(overrides);
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD.withoutChecks());
    }

    @Test
    void generalBoundsCoverNormalOperationAndEachOmittedKey() throws InvalidScenario {
        Scenario scenario = read("objectives={latency: 80ms, region: {aborts: 2.5%}, failures: {loss: {latency: 1s}}}");

        assertThat(scenario.stateLimits().stream().map(Limit::text))
                .containsExactly(
                        "latency.transaction.p99(near) <= 80ms during before",
                        "latency.transaction.p99(far) <= 80ms during before",
                        "abort-rate(near) <= 2.5% during settled loss",
                        "latency.transaction.p99(near) <= 1s during settled loss",
                        "abort-rate(far) <= 2.5% during settled loss",
                        "latency.transaction.p99(far) <= 1s during settled loss");
        assertThat(read("objectives={zone: {latency: 80ms}}").stateLimits()).isEmpty();
        assertThatThrownBy(() -> read("objectives={region: {latency: 0s}}")).hasMessageContaining("above 0");
    }

    @Test
    void eachWorkloadGetsTheVerdictAndTheFigureOfAnEqualExpectation() throws InvalidScenario {
        RunResult stated = run("objectives={region: {rto: 30s, latency: 110ms}}");
        List<LimitResult> limits =
                stated.limits().stream().filter(LimitResult::objective).toList();
        RunResult expected = run("expect=["
                + String.join(
                        ", ",
                        limits.stream().map(each -> each.limit().subject()).toList()) + "]");

        assertThat(limits).extracting(LimitResult::scope).containsExactly(List.of("near"), List.of("far"));
        assertThat(limits).extracting(LimitResult::verdict).containsExactly(Verdict.MET, Verdict.MISSED);
        assertThat(limits.stream().map(LimitResult::value))
                .containsExactlyElementsOf(expected.expectations().stream()
                        .map(ExpectationResult::value)
                        .toList());
        assertThat(VerdictRules.verdict(stated)).isEqualTo(Verdict.MISSED);
    }

    @Test
    void aStateThatNeverSettlesVerifiesNothing() throws InvalidScenario {
        RunResult result = run("objectives={region: {latency: 5s}}", "workload.far.routing={}", "duration=15s");

        assertThat(result.expectations()).extracting(ExpectationResult::verdict).containsOnly(Verdict.UNKNOWN);
    }

    @Test
    void aBriefFaultSettlesAfterItsRepair() throws InvalidScenario {
        RunResult result = run(
                "objectives={infrastructure: {latency: 1s}}",
                "faults=[{at: 3s, for: 1s, crash: {role: adjudicator-leader}}]",
                "duration=20s");

        assertThat(result.expectations()).extracting(ExpectationResult::verdict).containsOnly(Verdict.MET);
    }

    @Test
    void aHotRowThatKeepsFailingMissesItsAbortRate() throws InvalidScenario {
        RunResult result = run(
                "objectives={region: {aborts: 20%}}",
                "workload.near.keys={space: 1}", "workload.near.retry={attempts: 1}");

        assertThat(result.expectations().getFirst().verdict()).isEqualTo(Verdict.MISSED);
    }
}
