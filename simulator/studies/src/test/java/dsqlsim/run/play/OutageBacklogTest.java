package dsqlsim.run.play;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.FailureRun;
import dsqlsim.report.Verdict;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run that reduces its load during an outage has the RTO of the full run, however long its clients queue. */
@Tag("slow")
class OutageBacklogTest {
    private static final String SCENARIO = """
        dsqlsim: 1
        duration: %ss
        topology: {architecture: %s, regions: [us-east-1]}
        workload: [{arrivals: 4/s, timeout: 2s, transactions: {writes: 1, work: %sms}, connections: {pool: 5, wait: %s}}]
        faults: [{at: 20s, for: %ss, region-outage: us-east-1}]
        """;

    @Test
    @Tag("long")
    void clientsWithoutAWaitLimitQueueDuringTheWholeOutage() throws InvalidScenario {
        compare("dsql-single-region", 600, "never", 120, 1);
    }

    @Test
    @Tag("long")
    void aTruncatedBacklogWithholdsAPass() throws InvalidScenario {
        String text =
                SCENARIO.formatted(6_000, "aurora-multi-az", 1, "never", 4_000).replace("4/s", "70/s");
        Scenario scenario = ScenarioReader.read("queue.yaml", text, List.of("objectives={rto: 3h}"));
        FailureOutcome outcome = new FailureRun(scenario, 1, Options.STANDARD.withoutChecks()).simulate();
        assertThat(outcome.shortfall()).contains("backlog was too large");
        assertThat(outcome.verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    @Tag("long")
    void aBacklogOfOverAnHourIsKept() throws InvalidScenario {
        compare("aurora-multi-az", 400, "never", 6_000, 1);
    }

    @Test
    void aBusyPoolKeepsItsShortQueueAfterALongOutage() throws InvalidScenario {
        String text = SCENARIO.formatted(9_000, "aurora-multi-az", 1_180, "30s", 7_200);
        Scenario scenario = ScenarioReader.read("queue.yaml", text, List.of());

        assertThat(rto(scenario, 1, Shortening.WAITS))
                .isCloseTo(rto(scenario, 1, Shortening.SETTLED), withinPercentage(3));
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.OTHER)
    void generatedQueues() throws InvalidScenario {
        for (int seed : Campaign.seeds(2)) {
            SplittableRandom random = new SplittableRandom(seed);
            String architecture = List.of("dsql-single-region", "aurora-multi-az", "self-managed")
                    .get(seed % 3);
            String wait = List.of("5s", "30s", "2m", "never").get(seed % 4);
            compare(architecture, random.nextInt(20, 600), wait, random.nextInt(100, 3_000), seed);
        }
    }

    private static void compare(String architecture, int workMillis, String wait, int outageSeconds, long seed)
            throws InvalidScenario {
        int durationSeconds = 2 * outageSeconds + (architecture.startsWith("dsql") ? 100 : 900);
        String text = SCENARIO.formatted(durationSeconds, architecture, workMillis, wait, outageSeconds);
        Campaign.input("scenario.yaml", text + "seed: " + seed + "\n");
        Scenario scenario = ScenarioReader.read("queue.yaml", text, List.of());
        double exact = rto(scenario, seed, Shortening.SETTLED);
        for (Shortening each : List.of(Shortening.WAITS, Shortening.UNTIL_RECOVERED)) {
            assertThat(rto(scenario, seed, each)).as("%s: %s", each, text).isCloseTo(exact, withinPercentage(5));
        }
    }

    private static Double rto(Scenario scenario, long seed, Shortening shortening) {
        return ShortRun.of(scenario, scenario.topology().design(), seed, Options.STANDARD.withoutChecks(), shortening)
                .trial()
                .result()
                .metrics()
                .get("rto");
    }
}
