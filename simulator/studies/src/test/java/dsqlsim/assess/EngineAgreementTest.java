package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.architecture.Architecture;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.compare.DecisionFile;
import dsqlsim.compare.DesignComparison;
import dsqlsim.compare.DesignComparison.Depth;
import dsqlsim.compare.OwnWorkload;
import dsqlsim.refit.Port;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.RiskResult;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorstCase;
import dsqlsim.risk.RiskStudy;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.FullCheck;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.Random;
import org.assertj.core.data.Offset;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands give one answer to one failure, or name the reason for a difference. */
@Tag("slow")
class EngineAgreementTest {
    private static final String DEFAULT_SHARE = "measure.pass-share=95%";

    private static final String SYSTEM = """
            dsqlsim: 1
            seed: %d
            duration: 60s
            warmup: 5s
            topology: {architecture: %s, regions: [us-east-1, us-east-2]}
            workload:
              - {region: %s, arrivals: %d/s, transactions: {reads: 1, writes: 1}, timeout: 2s, application: external%s}
            settings: {%s}
            objectives: {region: {rto: %s, rpo: %s}}
            faults: [{at: 15s, region-outage: us-east-1}]
            """;

    private static WorstCase compared(Scenario scenario, Architecture architecture) throws InterruptedException {
        return new DesignComparison(
                        scenario,
                        List.of(Port.to(scenario, architecture)),
                        scenario.seed(),
                        1,
                        true,
                        Options.STANDARD.withoutChecks())
                .at(Depth.HEADLINE)
                .judgedByShare()
                .run(1, null)
                .worst()
                .get(0);
    }

    /** Returns the common verdict. */
    private static Verdict assertAgreement(String text, Architecture architecture, String passShare)
            throws InterruptedException {
        WorstCase compared = compared(Assessments.read(text, passShare), architecture);
        SystemFile own = Assessments.system(text, passShare);
        TargetTrial cell = Assessments.firstTarget(
                own.architecture().equals(architecture)
                        ? own
                        : own.on(architecture).orElseThrow(),
                "region");
        String subject = architecture.name() + " in\n" + text;

        // The commands reduce the load of a long outage at different times. A run at its limit can then go either way.
        boolean atLimit = cell.runs().stream()
                .anyMatch(each -> Math.abs(each.measured().sample().used() - 1) < 0.005);
        RunShare share = compared.findings().share();
        boolean nearRequiredShare = (share.marginal() || cell.share().marginal())
                && Math.abs(fraction(share) - fraction(cell.share())) <= 0.02;
        if ((atLimit || nearRequiredShare) && !cell.share().equals(share)) {
            // Only a marginal share can stand against a pass.
            if (cell.measured().verdict() == Verdict.MET && compared.verdict() != Verdict.MET) {
                requireMarginal(compared.verdict(), share, subject);
            } else if (compared.verdict() == Verdict.MET && cell.measured().verdict() != Verdict.MET) {
                requireMarginal(cell.measured().verdict(), cell.share(), subject);
            }
            return compared.verdict();
        }
        assertThat(cell.measured().verdict()).as(subject).isEqualTo(compared.verdict());
        assertThat(cell.share()).as(subject).isEqualTo(share);
        FailureEffect effect = cell.measured().effect();
        if (compared.rto() == null) {
            assertThat(effect.rto()).as(subject).isNull();
        } else {
            // One command reduces the load during a long outage earlier than the other, so the first request after it
            // differs.
            assertThat(shownRto(cell))
                    .as(subject)
                    .isCloseTo(compared.rto(), Offset.offset(0.05 * compared.rto() + 0.01));
        }
        if (effect.rpo() != null && compared.findings().exposure() != null) {
            assertThat(effect.rpo())
                    .as(subject)
                    .isCloseTo(
                            Math.max(
                                    compared.rpo(),
                                    compared.findings().exposure().seconds()),
                            Percentage.withPercentage(5));
        }
        return compared.verdict();
    }

    /** A passing row shows the longest downtime of its runs, even if that run missed. */
    private static Double shownRto(TargetTrial cell) {
        return cell.measured().verdict() != Verdict.MET
                ? cell.measured().effect().rto()
                : cell.runs().stream()
                        .map(each -> each.measured().outage().seconds())
                        .reduce(0.0, Math::max);
    }

    private static double fraction(RunShare share) {
        return (double) share.met() / share.runs();
    }

    private static void requireMarginal(Verdict verdict, RunShare share, String subject) {
        assertThat(verdict).as(subject).isEqualTo(Verdict.UNKNOWN);
        assertThat(share.reason()).as(subject).isEqualTo(RunShare.MARGINAL);
    }

    private static String passShare() {
        return FullCheck.isRunning() ? DEFAULT_SHARE : Assessments.FEW_RUNS;
    }

    private static Architecture named(String name) {
        return Architectures.find(name).orElseThrow();
    }

    @Test
    @Tag("sampled")
    void clientsOfASingleRegionGetTheSameEndpointsOnAnotherArchitecture() throws InterruptedException {
        String text =
                SYSTEM.formatted(1, "dsql-single-region", "us-east-2", 3, "", "backup.copy-to: us-east-2", "30s", "0s");
        assertThat(assertAgreement(text, named("dsql-multi-region"), passShare()))
                .isEqualTo(Verdict.MET);
    }

    @Test
    @Tag("sampled")
    void everyCommandFollowsARestoreToItsEnd() throws InterruptedException {
        String text = SYSTEM.formatted(
                1,
                "self-managed",
                "us-east-2",
                3,
                "",
                "self-managed.data-size: 5GB, self-managed.provision: 5m",
                "7d",
                "7d");
        assertThat(assertAgreement(text, named("self-managed"), passShare())).isEqualTo(Verdict.MET);
    }

    @Test
    void decideSaysThatItReplacesTheRoutingOfAWorkloadWithoutAnApplication() throws InterruptedException {
        Scenario scenario =
                Assessments.read(SYSTEM.formatted(1, "dsql-multi-region", "us-east-1", 3, "", "", "30s", "0s")
                        .replace(", application: external", ""));
        assertThat(compared(scenario, named("dsql-multi-region")).verdict()).isEqualTo(Verdict.MISSED);
        String decision = new DecisionFile(List.of("us-east-1", "us-east-2"), 3, "30s", "0s", List.of())
                .text(new OwnWorkload(scenario, null));
        assertThat(Assessments.read(decision).caveats())
                .anyMatch(each -> each.contains("routing") && each.contains("another verdict"));
    }

    @ParameterizedTest
    @CsvSource({"'', MISSED", "', compare.decision-time: 30s', MET"})
    @Tag("long")
    void assessAndRiskHaveOneOperator(String setting, Verdict expected) throws InterruptedException {
        String text = """
                dsqlsim: 1
                duration: 30s
                topology: {architecture: self-managed, regions: [us-east-1]}
                workload: [{arrivals: 2/s, transactions: {reads: 2, writes: 1}, timeout: 5s, application: external}]
                settings: {self-managed.standby: async, self-managed.failover: manual%s}
                objectives: {zone: {rto: 10m, rpo: 1m}}
                """.formatted(setting);
        Scenario scenario = Assessments.read(text, DEFAULT_SHARE);
        RiskResult risk = new RiskStudy(scenario, 1, 8, List.of())
                .run(List.of(Port.to(scenario, named("self-managed"))), "", 1, null);

        assertThat(Assessments.firstTarget(Assessments.system(text, DEFAULT_SHARE), "zone")
                        .measured()
                        .verdict())
                .isEqualTo(expected);
        assertThat(risk.designs().get(0).objectives()).singleElement().satisfies(each -> {
            assertThat(each.verdict()).isEqualTo(expected);
            assertThat(each.share().runs()).isGreaterThan(1);
        });
    }

    @Test
    @Searched(SearchArea.VERDICTS)
    void compareAndAssessAgreeOnGeneratedSystems() throws InterruptedException {
        List<Architecture> all = Architectures.all();
        Random random = new Random(54L + Campaign.firstSeed());
        String passShare = Campaign.isSearch() ? DEFAULT_SHARE : Assessments.FEW_RUNS;
        for (int i : Campaign.seeds(2)) {
            String region = pick(random, "us-east-1", "us-east-2");
            String routing =
                    ", routing: {failover: [" + (region.equals("us-east-1") ? "us-east-2" : "us-east-1") + "]}";
            String text = SYSTEM.formatted(
                    i + 1,
                    pick(random, "dsql-multi-region", "aurora-global", "active-active-lww"),
                    region,
                    3 + random.nextInt(6),
                    pick(random, "", routing, routing, routing + ", client: hikaricp"),
                    pick(
                            random,
                            "",
                            "compare.decision-time: 20s",
                            "compare.decision-time: 3m",
                            "backup.copy-to: us-east-2"),
                    pick(random, "2s", "30s", "5m", "4d"),
                    pick(random, "0s", "1m", "3d"));
            assertAgreement(Campaign.input("scenario.yaml", text), all.get(i % all.size()), passShare);
        }
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
