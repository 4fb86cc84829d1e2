package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.AdviceChecks;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.compare.DesignComparison;
import dsqlsim.compare.DesignComparison.Depth;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.FailureRun;
import dsqlsim.evidence.RunRequest;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.refit.Port;
import dsqlsim.report.Comparison;
import dsqlsim.report.RiskResult;
import dsqlsim.report.Verdict;
import dsqlsim.risk.RiskStudy;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A miss that a short run, a default or another architecture hides must not become an unqualified pass. */
class HiddenMissesTest {
    private static final String GLOBAL = """
            dsqlsim: 1
            duration: 60s
            topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
            """;

    private static final String LOAD =
            "workload: [{arrivals: 1/s, transactions: {reads: 1, writes: 1}, timeout: 2s%s}]\n";

    private static final String SCOPE = "cover only the database";

    private static RiskResult risk(String text) throws InterruptedException {
        Scenario scenario = Assessments.read(text, Assessments.FEW_RUNS);
        return new RiskStudy(scenario, 1, 8, List.of()).run(Port.all(scenario).subList(0, 1), "", 1, null);
    }

    private static List<String> assumedFacts(String text, String failure) {
        return UserFact.behind(Assessments.firstTarget(Assessments.system(text, Assessments.FEW_RUNS), failure))
                .stream()
                .filter(each -> !each.stated())
                .map(UserFact::name)
                .toList();
    }

    @Test
    void anotherArchitectureKeepsTheSlowOperatorOfTheFile() {
        Scenario scenario = Assessments.read(GLOBAL + LOAD.formatted("") + """
                settings: {backup.copy-to: us-west-2}
                faults: [{at: 20s, region-outage: us-east-1}, {at: 20s, failover: {to: us-west-2, decision-time: 3h}}]
                """, "duration=4h");
        Port fit = Port.to(scenario, Architectures.find("aurora-multi-az").orElseThrow());

        assertThat(OperatorPolicy.in(fit.scenario(), fit.architecture())
                        .scenario()
                        .around()
                        .operations())
                .singleElement()
                .satisfies(each -> assertThat(each.atNanos() / 1e9).isEqualTo(20 + 3 * 3600));
    }

    @ParameterizedTest
    @CsvSource({"5m, UNKNOWN", "never, MET"})
    void aRunThatCannotBeExtendedDoesNotPassBeforeTheLagLimit(String limit, Verdict expected) {
        Scenario scenario = Assessments.read(GLOBAL + LOAD.formatted("") + """
                stop: {attempts: 1000}
                settings: {aurora-global.db-rpo: %s}
                faults: [{at: 20s, region-outage: us-west-2}]
                objectives: {region: {rto: 60s}}
                """.formatted(limit));
        FailureOutcome outcome = new FailureRun(
                        scenario,
                        1,
                        Options.STANDARD,
                        RunRequest.report(ScaleModel.NONE).whole())
                .simulate();

        assertThat(outcome.verdict()).isEqualTo(expected);
    }

    @Test
    @Tag("slow")
    void riskWaitsForTheLagLimit() throws InterruptedException {
        RiskResult risk = risk(GLOBAL + LOAD.formatted("") + """
                settings: {aurora-global.db-rpo: 10m}
                risk: [{region-outage: us-west-2, per-year: 1, for: 5h}]
                objectives: {region: {rto: 10m}}
                """);

        assertThat(risk.designs().get(0).objectives().get(0).verdict()).isEqualTo(Verdict.MISSED);
        assertThat(risk.designs().get(0).minutesAway().mean()).isGreaterThan(240);
        assertThat(risk.warnings()).anyMatch(each -> each.contains(SCOPE));
    }

    @Test
    @Tag("slow")
    void riskWaitsForARareTypeThatFailsAfterTheFailover() throws InterruptedException {
        // Across regions, the statements of a report take longer than the timeout.
        RiskResult risk = risk(GLOBAL + """
                tables: {orders: {}, stock: {key: [1..100]}}
                workload:
                  - arrivals: 1/s
                    transactions:
                      - {name: order, weight: 2000, steps: [{insert: orders}]}
                      - {name: report, weight: 1, steps: [{read: stock(1), times: 60}, {insert: orders}]}
                    timeout: 2s
                risk: [{region-outage: us-east-1, per-year: 1, for: 24h}]
                objectives: {region: {rto: 20m}}
                """);

        assertThat(risk.designs().get(0).objectives().get(0).verdict()).isNotEqualTo(Verdict.MET);
    }

    @Test
    @Tag("slow")
    void anOperatorWhoseTimeIsHalfStatedIsAssumed() {
        List<String> assumed = assumedFacts("""
                dsqlsim: 1
                duration: 60s
                topology: {architecture: self-managed, regions: [us-east-1]}
                settings: {self-managed.standby: async, self-managed.detect: 30s}
                objectives: {zone: {rto: 24h}}
                """ + LOAD.formatted(""), "zone");

        assertThat(assumed).contains("operator's time to decide");
    }

    @Test
    @Tag("long")
    void theTimeOfAManualTrafficSwitchIsAFactAndPartOfTheRange() throws InterruptedException {
        String text = GLOBAL + LOAD.formatted(", application: {standby: us-west-2, switch: operator}") + """
                settings: {compare.decision-time: 30s}
                faults: [{at: 20s, region-outage: us-east-1}]
                objectives: {region: {rto: 2h}}
                """;
        List<String> assumed = assumedFacts(text, "region");
        Scenario scenario = Assessments.read(text);
        DesignComparison comparison = new DesignComparison(
                        scenario, Port.all(scenario).subList(0, 1), 1, 1, true, Options.STANDARD)
                .at(Depth.HEADLINE);
        Comparison compared = comparison.ranged(comparison.run(1, null), 1);

        assertThat(assumed).contains(AdviceChecks.SWITCH_TIME);
        assertThat(compared.worst().get(0).range().high()).isGreaterThan(3600);
        assertThat(compared.warnings()).noneMatch(each -> each.contains(SCOPE));
    }
}
