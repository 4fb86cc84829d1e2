package dsqlsim.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.compare.DesignComparison;
import dsqlsim.refit.Port;
import dsqlsim.render.study.ComparisonSummary;
import dsqlsim.report.Comparison;
import dsqlsim.report.PassStatus;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreVerdictTest {
    /** The run ends 20 s after the mistake, and the RTO objective is 60 s. */
    @ParameterizedTest
    @CsvSource({"20s, PASS", "100s, FAIL"})
    @Tag("slow")
    void aRestoreThatOutlastsTheScenarioDecidesTheComparison(String restoreTime, PassStatus status) throws Exception {
        Scenario scenario = RestoreRuns.scenario(
                "aurora-multi-az",
                "{at: 20s, drop-table: orders}, {at: 30s, restore: point-in-time}",
                "duration=40s",
                "backup.restore-time=" + restoreTime);
        List<Port> own = List.of(Port.to(scenario, scenario.topology().design()));

        Comparison comparison = new DesignComparison(scenario, own, 1, 1, false, Options.STANDARD).run(1, done -> {});

        assertThat(PassStatus.of(comparison.results().get(0))).isEqualTo(PassStatus.UNKNOWN);
        assertThat(PassStatus.of(comparison)).isEqualTo(status);
        assertThat(new ComparisonSummary(comparison, false).primaryMisses()).isEqualTo(status == PassStatus.FAIL);
    }
}
