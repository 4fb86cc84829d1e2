package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.advice.RemedyCombination;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.remedy.ArchitectureMoves;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.report.AssessmentStage;
import dsqlsim.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Results with less evidence than a verdict must not hide a problem. */
@Tag("slow")
class ScreeningTest {
    /** The writer saturates when it slows down, but not in the light form. */
    private static final String BUSY = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            settings: {engine.capacity: 4, engine.statement-time: 8ms}
            workload:
              - {arrivals: 100/s, transactions: {reads: 1, writes: 1}, timeout: 2s, application: external}
            """;

    @ParameterizedTest
    @CsvSource({"1000000, 60s, true", "1, 60s, false", "1000000, 5s, false"})
    @Tag("long")
    void onlyEqualLeadersShareTheirSeeds(int rows, String rto, boolean shared) {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                duration: 30s
                topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2}
                settings: {measure.pass-share: 90%%}
                tables: {stock: {key: [1..%d]}}
                workload: [{arrivals: 10/s, timeout: 2s, transactions: {steps: [{update: "stock(random(1, %d))"}]}}]
                objectives: {infrastructure: {rto: %s}}
                """.formatted(rows, rows, rto));
        FailureRow row = Assessments.row(system, "instance");

        TargetTrial second =
                Assessments.trials().target(system, row, row.targets().get(1));

        assertThat(second.passes()).isTrue();
        assertThat(second.runs().size() == 1).isEqualTo(shared);
    }

    @Test
    void aResultThatOmitsNoRowHasEveryRowOfItsOptions() {
        Scenario scenario = Assessments.read(BUSY + "objectives: {region: {rto: 5m}}");
        AssessmentRequest whole = AssessmentRequest.of(scenario);
        AssessmentRequest named = new AssessmentRequest(
                scenario, scenario.seed(), List.of(), -1, -1, AssessmentStage.END, rows(SystemFile.of(whole)));
        SystemFile own = SystemFile.of(named);

        SystemFile moved =
                ArchitectureMoves.of(own).get("aurora-global").edit().apply(own).orElseThrow();

        assertThat(named.omitted()).isEmpty();
        assertThat(named.command(AssessmentStage.END)).isEqualTo(whole.command(AssessmentStage.END));
        assertThat(rows(own)).doesNotContain("failback");
        assertThat(rows(moved)).contains("failback");
    }

    @Test
    @Tag("long")
    void aFailoverEndpointComesWithThePoolThatItNeeds() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                workload:
                  - {arrivals: 80/s, transactions: {writes: 4, statements: 4}, timeout: 2s, connections: {pool: 9}, application: external}
                objectives: {region: {rto: 20s}}
                """, Assessments.FEW_RUNS);
        Trials trials = Assessments.trials();
        Symptom lost = Symptom.of(Assessments.firstTarget(system, "region")).get(0);

        assertThat(RemedyCombination.against(trials.screening(List.of(lost)), lost, List.of()))
                .extracting(SystemChange::text)
                .anyMatch(each -> each.contains("failover endpoint"))
                .anyMatch(each -> each.contains("Enlarge the pool"));
    }

    @Test
    @Tag("long")
    void aSecondaryThatGrowsTooSlowlyGetsAHigherMinimum() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                settings: {aurora.acu-range: 0.5..128, engine.statement-time: 400ms, aurora-global.failover-time: 10s, compare.decision-time: 0s}
                workload: [{region: us-east-2, arrivals: 20/s, transactions: {writes: 1}, application: external}]
                objectives: {region: {rto: 90s}}
                """, Assessments.FEW_RUNS);
        Symptom slow = Symptom.of(Assessments.firstTarget(system, "region")).get(0);

        assertThat(RemedyCombination.against(Assessments.trials().screening(List.of(slow)), slow, List.of()))
                .extracting(SystemChange::text)
                .singleElement()
                .asString()
                .startsWith("Raise the minimum capacity");
    }

    private static List<String> rows(SystemFile system) {
        return system.failures().stream().map(FailureRow::name).toList();
    }

    @ParameterizedTest
    @CsvSource({"45s, false", "30m, true"})
    void onlyAWideMarginIsAnEstimate(String rto, boolean estimated) {
        SystemFile system = Assessments.system(
                BUSY.replace("100/s", "3/s") + "objectives: {zone: {rto: " + rto + "}}", Assessments.FEW_RUNS);

        MarginSearch.FoundMargin margin = TimerMargins.of(
                        Assessments.trials(), List.of(Assessments.firstTarget(system, "zone")))
                .get(0);

        assertThat(margin.written("").estimated()).isEqualTo(estimated);
        assertThat(margin.limit() >= 2 * margin.input().plausible()).isEqualTo(estimated);
    }

    @ParameterizedTest
    @CsvSource({"15m, false", "10m, true"})
    void aFixedDecisionTimeDoesNotMakeARunClose(String rto, boolean close) {
        SystemFile system = Assessments.system(
                Assessments.resource("slow-operator"), "compare.decision-time=9m", "objectives.region.rto=" + rto);
        FailureRow row = Assessments.row(system, "region");

        TargetTrial trial = Assessments.trials()
                .screened(new SystemTarget(system, row, row.targets().get(0)));

        assertThat(trial.passes()).isTrue();
        assertThat(trial.measured().outage().seconds()).isGreaterThan(540);
        assertThat(trial.measured().sample().close()).isEqualTo(close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "objectives: {infrastructure: {rto: 30s}}"})
    void theUnchangedSystemKeepsItsProblem(String objectives) {
        SystemFile system = Assessments.system(BUSY + objectives);
        FailureRow row = Assessments.row(system, "slow");
        Trials trials = Assessments.trials();
        Symptom symptom = new Symptom(trials.target(system, row, row.targets().get(0)), ObjectivePart.RTO);
        SystemTarget place = symptom.trial().place();

        assertThat(symptom.harm()).isGreaterThan(3_600);
        assertThat(trials.screened(place).measured().harm(ObjectivePart.RTO)).isLessThan(30);
        assertThat(trials.screening(List.of(symptom)).screened(place).measured().harm(ObjectivePart.RTO))
                .isGreaterThan(3_600);
    }
}
