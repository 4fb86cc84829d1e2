package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.MarginSearch.FoundMargin;
import dsqlsim.evidence.RunRequest;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.Verdict;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.FullCheck;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pass needs enough runs and enough requests of every type, and names the facts that it assumes. */
@Tag("slow")
class PassEvidenceTest {
    /** DNS caching groups the RTOs of this system, so a few runs can show almost no spread. */
    private static final String AURORA = """
            dsqlsim: 1
            seed: %d
            duration: 30s
            topology: {architecture: aurora-multi-az, regions: [eu-north-1]}
            workload: [{arrivals: 3/s, transactions: {reads: 1, writes: 1}, timeout: 2s, application: external}]
            objectives: {zone: {rto: %sms}, application: {rto: 1h}}
            """;

    private static final String RARE_TYPE = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
            tables: {product: {key: [1..20000]}, voucher: {key: [1..1]}}
            workload:
              - {name: browse, arrivals: %d/s, timeout: 2s, application: external, routing: {failover: [us-east-2]}, transactions: {steps: [{read: "product(random(1, 20000))"}]}}
              - name: pay
                arrivals: %s
                application: external
                timeout: 2s
                retry: {attempts: 3, base: 100ms, cap: 1s}
                routing: {failover: [us-east-2]}
                transactions: [{name: redeem, steps: [{update: voucher(1)}]}]
            objectives: {region: {rto: 60s}}
            """;

    private static SystemFile aurora(int seed, double rtoSeconds, String... overrides) {
        Campaign.running("seed " + seed);
        return Assessments.system(AURORA.formatted(seed, Math.round(1e3 * rtoSeconds)), overrides);
    }

    private static long passes(double rtoSeconds, int seeds, String... overrides) {
        return IntStream.rangeClosed(1, seeds)
                .filter(seed -> Assessments.firstTarget(aurora(seed, rtoSeconds, overrides), "zone")
                        .passes())
                .count();
    }

    /** In another region, 4 % of the rare type time out. */
    private static final String SLOW_TAIL = """
                dsqlsim: 1
                duration: 30s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                tables: {product: {key: [1..20000]}}
                workload:
                  - name: web
                    arrivals: 1500/s
                    timeout: 2s
                    retry: {attempts: 4, base: 100ms, cap: 1s}
                    routing: {failover: [us-east-2]}
                    connections: {pool: 400}
                    application: external
                    transactions:
                      - {name: browse, weight: 1490, steps: [{read: "product(random(1, 20000))"}]}
                      - name: history
                        weight: 10
                        steps:
                          - read: product(random(1, 20000))
                          - {when: "random(1, 100) <= 4", times: 200, read: "product(random(1, 20000))"}
                objectives: {region: {rto: 60s}}
                """;

    @Test
    @Tag("sampled")
    void theVerdictFollowsTheShareOfFailuresThatMiss() {
        SystemFile system = aurora(1_000, 60);
        FailureRow row = Assessments.row(system, "zone");
        SystemTarget target = new SystemTarget(system, row, row.targets().get(0));
        List<Double> rto = IntStream.range(0, FullCheck.size(20, 600))
                .peek(each -> Campaign.running("replication " + each))
                .mapToObj(each -> target.run(RunRequest.verdict(ScaleModel.NONE).numbered(each))
                        .simulate()
                        .effect()
                        .rto())
                .sorted()
                .toList();

        int seeds = FullCheck.size(1, 50);
        assertThat(passes(rto.get(rto.size() * FullCheck.size(60, 80) / 100), seeds))
                .isLessThanOrEqualTo(seeds / 50);
        if (FullCheck.isRunning()) {
            assertThat(passes(rto.get(rto.size() * 99 / 100) + 0.001, 20)).isGreaterThanOrEqualTo(19);
        }
    }

    @Test
    @Tag("long")
    void theLimitOfAMarginPassesWithNewSeeds() {
        TargetTrial trial = Assessments.firstTarget(aurora(4, 35), "zone");
        FoundMargin margin =
                TimerMargins.of(Assessments.trials(), List.of(trial)).get(0);
        String[] atLimit = margin.input().settings().apply(margin.limit()).entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .toArray(String[]::new);

        assertThat(margin.reversed()).isTrue();
        assertThat(margin.limit()).isGreaterThan(margin.input().assumed());
        int seeds = 12;
        assertThat(4 * passes(35, seeds, atLimit)).isGreaterThanOrEqualTo(3L * seeds);
    }

    @Test
    @Tag("sampled")
    void unrelatedLoadDoesNotHideAHotRow() {
        for (int unrelated : FullCheck.cases(1, List.of(30, 1, 300, 1_200))) {
            TargetTrial trial =
                    Assessments.firstTarget(Assessments.system(RARE_TYPE.formatted(unrelated, "4/s")), "region");
            assertThat(trial.measured().verdict())
                    .as("with %d unrelated requests per second", unrelated)
                    .isEqualTo(Verdict.MISSED);
        }
    }

    @Test
    @Tag("long")
    void unrelatedLoadDoesNotHideATypeThatSometimesTimesOut() {
        SystemFile system = Assessments.system(SLOW_TAIL);
        TargetTrial trial = Assessments.firstTarget(system, "region");
        assertThat(trial.measured().verdict()).isEqualTo(Verdict.MISSED);
        // A longer try must not end in a quiet period between two timeouts.
        for (int replication = 0; replication < 2; replication++) {
            assertThat(trial.place()
                            .run(RunRequest.verdict(ScaleModel.NONE).numbered(replication))
                            .simulate()
                            .verdict())
                    .isEqualTo(Verdict.MISSED);
        }
    }

    @Test
    @Tag("long")
    void aFailureThatEndsDoesNotHideATypeThatSometimesTimesOut() {
        String temporary = SLOW_TAIL + "faults: [{id: own, at: 15s, region-outage: us-east-1, for: 150s}]\n";
        assertThat(Assessments.firstTarget(Assessments.system(temporary), "own")
                        .measured()
                        .verdict())
                .isEqualTo(Verdict.MISSED);

        TargetTrial healthy = Assessments.firstTarget(Assessments.system(temporary.replace("<= 4", "<= 0")), "own");
        assertThat(healthy.measured().verdict()).isEqualTo(Verdict.MET);
        assertThat(healthy.shown().run().request().fidelity()).isEqualTo(RunFidelity.SCALED);
    }

    @Test
    void aTypeThatNoRunCanAffordToSeeIsNotVerified() {
        TargetTrial trial = Assessments.firstTarget(Assessments.system(RARE_TYPE.formatted(3, "0.00001/s")), "region");

        assertThat(trial.measured().verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(trial.share().reason()).contains("too few requests of redeem");
    }

    @Test
    @Tag("long")
    void aPassNamesTheAssumedFactsThatItNeeds() {
        SystemFile system = aurora(1, 90, Assessments.FEW_RUNS);
        RowTrial zone = RowTrial.of(Assessments.trials(), system, Assessments.row(system, "zone"))
                .ranged(Assessments.trials());
        RowTrial mistake = RowTrial.of(Assessments.trials(), system, Assessments.row(system, "mistake"));

        assertThat(zone.needs()).anyMatch(each -> each.contains("missed in a run with no reader"));
        assertThat(zone.range().low())
                .isLessThan(zone.worst().measured().effect().rto());
        assertThat(zone.range().high())
                .isGreaterThan(zone.worst().measured().effect().rto());
        assertThat(mistake.needs())
                .satisfiesExactly(
                        each -> assertThat(each).matches("operator's time \\(60 s\\): passes up to .* min.*"),
                        each -> assertThat(each).matches("data size .*: passes up to [0-9]+GB"));
    }

    @Test
    void aStatedFactIsListedAndNotTested() {
        SystemFile system = aurora(1, 90, Assessments.FEW_RUNS, "aurora.readers=1");
        RowTrial zone = RowTrial.of(Assessments.trials(), system, Assessments.row(system, "zone"));

        assertThat(zone.needs()).noneMatch(each -> each.contains("reader"));
        assertThat(RowTrial.facts(List.of(zone)))
                .contains(new DecidingFact(
                        "readers", true, "1 reader", List.of("zone"), false, null, false, false, "aurora.readers"));
    }
}
