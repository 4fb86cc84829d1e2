package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.compare.DesignComparison;
import dsqlsim.refit.Port;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorstCase;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A comparison follows a restore to its end, whatever the architecture, the data size and the objective are. */
@Tag("long")
class RestoreLengthTest {
    @Test
    void aComparisonMeasuresTheWholeRestoreOfDsql() throws InvalidScenario, InterruptedException {
        aComparisonMeasuresTheWholeRestore("dsql-single-region", 1, 300, "rpo: 48h", Verdict.MET);
    }

    @ParameterizedTest
    @CsvSource({
        "aurora-multi-az, 1, 10000, rpo: 24h, MET",
        "aurora-multi-az, 3, 10000, rpo: 1h, MISSED",
        "self-managed, 1, 10000, rto: 2h, MISSED"
    })
    void aComparisonMeasuresTheWholeRestore(
            String architecture, int rate, int gigabytes, String objective, Verdict verdict)
            throws InvalidScenario, InterruptedException {
        Scenario scenario =
                ScenarioReader.read("archive.yaml", """
                dsqlsim: 1
                duration: 2m
                topology: {architecture: %s, regions: [us-east-1]}
                workload: [{arrivals: %d/s, transactions: {writes: 1}, timeout: 2s, application: external}]
                settings: {backup.data-size: %dGB, adjudicator.promise-interval: 100ms}
                faults: [{at: 30s, bad-write: {}}, {at: 60s, restore: {}}]
                objectives: {application: {%s}}
                """.formatted(architecture, rate, gigabytes, objective), List.of());
        List<Port> own = List.of(Port.to(scenario, scenario.topology().design()));

        WorstCase worst = new DesignComparison(scenario, own, 1, 1, false, Options.STANDARD)
                .run(1, null)
                .worst()
                .get(0);

        assertThat(worst.verdict()).isEqualTo(verdict);
        assertThat(worst.rto())
                .isGreaterThan(gigabytes * 1e9 / scenario.settings().number("backup.restore-bandwidth"));
    }
}
