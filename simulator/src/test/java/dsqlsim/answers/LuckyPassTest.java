package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.answers.GridCell.GridSystem;
import dsqlsim.render.narrative.VerdictDoubt;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One run says how often other seeds would give the other verdict. */
@Tag("slow")
class LuckyPassTest {
    private static final String LUCKY = "lucky";
    private static final int SEEDS = 24;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GLOBAL | region-outage: eu-west-1 | [{at: 21s, failover: {to: eu-west-2}}]
            RDS    | zone-outage: eu-west-1a  | []
            """)
    @Tag("long")
    void theSpreadOfOneRunPredictsOtherSeeds(GridSystem system, String fault, String operations)
            throws InvalidScenario {
        int finished = 0;
        double missed = 0;
        double predicted = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            RunResult result = new GridCell(system, fault)
                    .run(
                            "seed=" + seed,
                            "duration=110s",
                            "operations=" + operations,
                            "objectives={zone: {rto: 45s}, region: {rto: 45s}}");
            RecoveryTime outage = Outages.longest(result.faults().get(0)).orElseThrow();
            boolean passes = outage.recovered() && outage.seconds() <= 45;
            missed += passes ? 0 : 1;
            if (outage.recovered()) {
                finished++;
                predicted += Outages.evidence(outage).spread().stream()
                                .filter(each -> each > 45)
                                .count()
                        / 20.0;
                assertThat(Gist.of(result) + VerdictDoubt.steps(result))
                        .contains(passes ? "This is no PASS" : "have been un" + LUCKY, "--repeat");
            }
        }
        assertThat(predicted / finished).isCloseTo(missed / SEEDS, within(0.25));
    }

    @ParameterizedTest
    @CsvSource({"objectives.zone.rto=10m", "objectives.zone.rto=5s", "rds.promotion-time=5s"})
    void aVerdictThatNoTimerChangesIsNotQuestioned(String override) throws InvalidScenario {
        RunResult result = new GridCell(GridSystem.RDS, "zone-outage: eu-west-1a").run("duration=200s", override);

        assertThat(Gist.of(result)).contains("unavailable for").doesNotContain(LUCKY);
    }
}
