package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dsqlsim.metric.MetricCatalog;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.LimitResult;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunStatus;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.StudySummary;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.TimeStatistic;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A result lists each limit with what it limits, and each limit gets the doubts of its kind. */
@Tag("slow")
class LimitsOfResultTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 60s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 5/s, transactions: {writes: 1}}]
            """;

    @Test
    void eachLimitSaysWhatItLimits() throws Exception {
        RunResult result = ResultJson.read(ResultJson.write(run("""
                faults: [{id: stall, at: 10s, for: 2s, pause: {role: writer}}]
                objectives: {infrastructure: {rto: 50s, rpo: 0s}, region: {rto: 1h}}
                expect: [latency.commit.p99(app) < 1ms during before, safety(durability) == ok]
                """)));
        assertThat(result.limits())
                .extracting(
                        LimitResult::metric,
                        LimitResult::scope,
                        LimitResult::comparison,
                        LimitResult::bound,
                        LimitResult::period,
                        LimitResult::verdict)
                .containsExactly(
                        tuple("rto", List.of(), "<=", 50.0, "stall", Verdict.MET),
                        tuple("data-at-risk", List.of(), "<=", 0.0, "stall", Verdict.MET),
                        tuple("latency.commit.p99", List.of("app"), "<", 0.001, "before", Verdict.MISSED),
                        tuple("safety", List.of("durability"), "==", null, "whole", Verdict.MET));
    }

    @Test
    void theObjectiveOfARandomFaultThatDidNotOccurIsUnknown() throws Exception {
        RunResult result = run("""
                faults: [{id: random, at: 10s, random: {kinds: [crash], mtbf: 24h, mttr: 2s}}]
                objectives: {rto: 30s}
                """);
        assertThat(result.faults()).isEmpty();
        assertThat(result.verdictOn(new StatedLimit(LimitForm.RTO, "random"))).isEqualTo(Verdict.UNKNOWN);
        assertThat(VerdictRules.verdict(result)).isEqualTo(Verdict.UNKNOWN);
        assertThat(StudySummary.of(result, List.of(), null, null, null).status())
                .isEqualTo(RunStatus.UNKNOWN);
    }

    @Test
    void anObjectiveWithoutAFaultIsNoLimit() throws Exception {
        RunResult result = run("objectives: {rto: 30s}");
        assertThat(result.limits()).isEmpty();
        assertThat(VerdictRules.verdict(result)).isNull();
    }

    @Test
    void aFaultAtTheStartVerifiesNoEffectOfBrokenConnections() throws Exception {
        RunResult result = run("""
                faults: [{at: 0s, crash: {role: writer}}]
                expect: [gave-up <= 2000, unknown == 0, duplicates == 0, abort-rate < 50%]
                """);
        assertThat(result.expectations())
                .extracting(ExpectationResult::verdict)
                .containsExactly(Verdict.UNKNOWN, Verdict.UNKNOWN, Verdict.UNKNOWN, Verdict.MET);
    }

    @Test
    void everyMetricHasOneKeyThatPrintsBack() throws Exception {
        RunResult result = run("faults: [{at: 10s, for: 2s, pause: {role: writer}}, {at: 30s, crash: {role: writer}}]");
        assertThat(result.metrics().keySet())
                .allSatisfy(name ->
                        assertThat(MetricKey.parse(name).map(MetricKey::text)).contains(name));
        assertThat(MetricName.values())
                .allSatisfy(name -> assertThat(
                                MetricCatalog.of(MetricKey.of(name, name.hasStatistics() ? TimeStatistic.P99 : null)))
                        .as(name.label())
                        .isNotNull());
        assertThat(MetricKey.parse("rows-of-a-later-version(app) during cut")).isEmpty();
    }

    private static RunResult run(String rest) throws Exception {
        Scenario scenario = ScenarioReader.read("limits.yaml", SYSTEM + rest + "\n", List.of());
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
    }
}
