package dsqlsim.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.evidence.RunRequest;
import dsqlsim.parallel.Tasks;
import dsqlsim.random.DistributionParser;
import dsqlsim.refit.Port;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FailureHarm.OutageEnd;
import dsqlsim.report.RiskResult.JudgedObjective;
import dsqlsim.report.RiskResult.RiskOfDesign;
import dsqlsim.report.RiskResult.UnrecoveredFailure;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.Verdict;
import dsqlsim.risk.DesignRisk.Effort;
import dsqlsim.risk.DesignRisk.FailingSystem;
import dsqlsim.risk.DesignRisk.Year;
import dsqlsim.risk.EpisodeOutcome.AwayTime;
import dsqlsim.risk.EpisodeOutcome.LastingOutage;
import dsqlsim.risk.Episodes.Hazard;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runs that judge an objective count towards the annual figures, so that both agree. */
class JudgedRunsTest {
    private static final StatedObjective OBJECTIVE = new StatedObjective("region", 60.0, null);
    private static final double HOUR = 3600;

    /** A failure occurs once a year. Its episodes have an outage of 10 s, and another of 20 s after the repair. */
    private static DesignRisk study(String length) throws InterruptedException {
        FailingSystem system = (episode, _, _) -> new EpisodeOutcome(
                episode,
                List.of(new AwayTime(0, 10, 1), new AwayTime(episode.length() + 5, episode.length() + 25, 1)),
                0,
                1000,
                Map.of());
        return study(length, system);
    }

    private static DesignRisk study(String length, FailingSystem system) throws InterruptedException {
        List<Hazard> hazards = List.of(new Hazard("part", "part", 1, DistributionParser.parse(length)));
        return new DesignRisk(hazards, system, 1, new Effort(1, 300, 120, Map.of())).run(1, null);
    }

    private static JudgedObjective judge(DesignRisk risk, Function<RunRequest, JudgedFailure> run) {
        return risk.findings()
                .judge(
                        OBJECTIVE,
                        _ -> true,
                        (_, _, request) -> run.apply(request),
                        ScaleModel.NONE,
                        0.95,
                        Tasks.IN_TURN);
    }

    /** Returns a run that was followed for 2,000 s. Its verdict was known after 120 s. */
    private static JudgedFailure run(double downtime, long lost, @Nullable LastingOutage lasting) {
        EpisodeOutcome course = new EpisodeOutcome(
                Episode.of(0, 2000),
                List.of(new AwayTime(0, downtime, 1)),
                lost,
                1000,
                Map.of(),
                0,
                0,
                false,
                false,
                List.of(),
                lasting,
                false,
                false);
        JudgedFailure seen = JudgedFailure.of(OBJECTIVE, Math.min(120, downtime), 0, false, false);
        FailureHarm harm = downtime > 120 ? seen.harm().ending(OutageEnd.OPEN) : seen.harm();
        return new JudgedFailure(seen.sample(), seen.rtoVerdict(), null, harm, RunFidelity.FULL, null, false, course);
    }

    private static Year year(DesignRisk risk) {
        return risk.year(1, new double[] {HOUR / 2});
    }

    @Test
    void anOutageUntilTheRepairIsCountedAndExplained() throws InterruptedException {
        DesignRisk risk = study("1h");
        LastingOutage stuck = new LastingOutage(EpisodeOutcome.FAULT, "stuck", false);

        JudgedObjective row = judge(risk, each -> each.number() % 2 == 0 ? run(10, 0, null) : run(2000, 0, stuck));

        int runs = 1 + row.share().runs();
        double share = (double) (row.share().runs() - row.share().met()) / runs;
        assertThat(row.rto()).isEqualTo(HOUR);
        assertThat(List.of(row.failure(), row.phase())).containsExactly("part", EpisodeOutcome.FAULT);
        assertThat(risk.runs()).isEqualTo(runs);
        assertThat(60 * year(risk).minutesAway().mean())
                .isCloseTo(share * HOUR + (1 - share) * 10 + 20, withinPercentage(1));
        assertThat(year(risk).longer().getFirst().mean()).isCloseTo(1 - Math.exp(-share), withinPercentage(1));
        assertThat(risk.findings().unrecovered()).containsExactly(new UnrecoveredFailure("part", "stuck"));
    }

    @Test
    void aSlowRecoveryDoesNotLastUntilTheRepair() throws InterruptedException {
        DesignRisk risk = study("1h");

        JudgedObjective row = judge(risk, _ -> run(900, 0, null));

        assertThat(row.rtoVerdict()).isEqualTo(Verdict.MISSED);
        assertThat(row.rto()).isEqualTo(900);
        assertThat(60 * year(risk).minutesAway().mean()).isBetween(450.0, 920.0);
        assertThat(year(risk).longer().getFirst().mean()).isZero();
        assertThat(risk.findings().unrecovered()).isEmpty();
    }

    @Test
    void runsWithoutARepairDoNotDiluteTheOutageAfterIt() throws InterruptedException {
        for (String length : List.of("1h", "40s")) {
            DesignRisk risk = study(length);

            assertThat(judge(risk, _ -> run(10, 0, null)).rtoVerdict()).isEqualTo(Verdict.MET);

            assertThat(risk.runs()).isGreaterThan(20);
            assertThat(60 * year(risk).minutesAway().mean()).as(length).isCloseTo(30, withinPercentage(1));
        }
    }

    @Test
    void aLossCountsUnlessTheRepairPrecedesIt() throws InterruptedException {
        DesignRisk risk = study("1h");
        judge(risk, _ -> run(50, 100, null));
        assertThat(year(risk).commitsLost().mean()).isBetween(90.0, 100.0);

        DesignRisk repairedFirst = study("40s");
        judge(repairedFirst, _ -> run(50, 100, null));
        assertThat(year(repairedFirst).commitsLost().mean()).isZero();
    }

    @Test
    void theEpisodesThatTestAMissCountToo() throws InterruptedException {
        FailingSystem system =
                (episode, _, _) -> new EpisodeOutcome(episode, List.of(new AwayTime(0, 90, 1)), 0, 1000, Map.of());
        DesignRisk risk = study("1h", system);

        JudgedObjective row = judge(risk, _ -> JudgedFailure.HARMLESS);

        assertThat(risk.runs()).isEqualTo(row.share().runs()).isGreaterThan(1);
        assertThat(60 * year(risk).minutesAway().mean()).isCloseTo(90, withinPercentage(1));
    }

    /** If the application's region is evicted, its users stay on their connections to the accelerator for up to an hour. */
    @Test
    @Tag("long")
    void aPartitionThatStrandsSomeRunsDominatesTheYear() throws Exception {
        Scenario scenario = ScenarioReader.read("a.yaml", """
                dsqlsim: 1
                topology: {architecture: aurora-global, regions: [ca-central-1, ca-west-1]}
                workload:
                  - name: charges
                    region: ca-central-1
                    arrivals: 15/s
                    client: hikaricp
                    timeout: 3s
                    connections: {pool: 30}
                    application: {standby: ca-west-1, switch: accelerator}
                    transactions: {writes: 2}
                risk: [{partition: any, per-year: 1, for: 8h}]
                objectives: {region: {rto: 2m}}
                """, List.of());
        Port fit = Port.to(scenario, Architectures.find("dsql-multi-region").orElseThrow());

        RiskOfDesign risk = new RiskStudy(scenario, 1, 1, List.of())
                .run(List.of(fit), "", 1, null)
                .designs()
                .getFirst();

        JudgedObjective row = risk.objectives().getFirst();
        assertThat(row.rto()).isBetween(0.8 * HOUR, 1.2 * HOUR);
        double missed = (double) (row.share().runs() - row.share().met()) / risk.runs();
        assertThat(60 * risk.minutesAway().mean()).isGreaterThan(0.7 * missed * row.rto());
    }
}
