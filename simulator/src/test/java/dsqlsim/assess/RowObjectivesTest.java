package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.answers.UserSystem;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellScenario;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.StandardFailures;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.remedy.ArchitectureMoves;
import dsqlsim.report.FaultResult;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.Verdict;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Objectives for single failures, in a file without a duration. */
@Tag("slow")
class RowObjectivesTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 5/s, timeout: 2s, transactions: {reads: 1, writes: 1}}]
            settings: {measure.pass-share: 75%}
            """;
    private static final String CRASH = "faults: [{id: mine, at: 20s, crash: {role: writer}}]\n";

    @Test
    @Tag("long")
    @Searched(SearchArea.OTHER)
    void aRowRunsAsIfItsTypeHadItsLimitsAndOtherRowsKeepTheirs() {
        for (UserSystem generated : UserSystem.sequence(6)) {
            String text = generated.withFault() + UserSystem.objectives("rto: 1h, rpo: 5s, within: 2s");
            SystemFile strict = Assessments.system(text.replace("rto: 1h", "rto: 7s"));
            for (FailureRow expected : strict.failures()) {
                SystemFile system =
                        Assessments.system(text, "objectives.failures={" + expected.name() + ": {rto: 7s}}");
                FailureRow row = Assessments.row(system, expected.name());
                Scenario cell =
                        CellScenario.of(system, row, row.targets().get(0), 0).read();
                Scenario same = CellScenario.of(
                                strict, expected, expected.targets().get(0), 0)
                        .read();

                assertThat(cell.objectiveOf(cell.faults().get(0)))
                        .isEqualTo(same.objectiveOf(cell.faults().get(0)));
                assertThat(StandardFailures.unusedObjective(system)).isEmpty();
                assertThat(StandardFailures.objectives(system))
                        .contains(new StatedObjective(row.disruption().label(), 7.0, 5.0, row.name()));
                assertThat(system.failures())
                        .filteredOn(each -> !each.targets()
                                .get(0)
                                .fault()
                                .id()
                                .equals(row.targets().get(0).fault().id()))
                        .allMatch(each -> each.rtoSeconds() == 3_600);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"'infrastructure: {rto: 1h},', 1s, MISSED", "'infrastructure: {rto: 1s},', 4m, MET", "'', 1s, MISSED"})
    void theFileItsRowAndItsCellHaveOneVerdict(String ofType, String own, Verdict expected) {
        String text = SYSTEM + CRASH + "objectives: {" + ofType + " failures: {mine: {rto: " + own + "}}}";
        TargetTrial trial = Assessments.firstTarget(Assessments.system(text), "mine");

        assertThat(trial.measured().verdict()).isEqualTo(expected);
        assertThat(Assessments.verdictOfRun(trial.scenarioText())).isEqualTo(expected);
        assertThat(Assessments.verdictOfRun(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"'', 35s", "'', 55s", "'region: {rto: 1h},', 35s", "'region: {rto: 1s},', 55s"})
    @Tag("long")
    void overlappingFaultsAreChargedAsIfTheirTypeHadTheirLimits(String ofType, String own) {
        String text = SYSTEM.replace("aurora-multi-az", "dsql-single-region") + """
                duration: 100s
                faults:
                  - {id: a, at: 20s, for: 25s, region-outage: us-east-1}
                  - {id: b, at: 40s, for: 25s, region-outage: us-east-1}
                """;
        String single = "objectives: {%s failures: {a: {rto: %s}, b: {rto: %s}}}".formatted(ofType, own, own);

        assertThat(faults(text + single)).isEqualTo(faults(text + "objectives: {region: {rto: " + own + "}}"));
    }

    private static List<FaultResult> faults(String text) {
        Scenario scenario = Assessments.read(text);
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD)
                .faults();
    }

    @Test
    void theObjectiveOfMaintenanceCoversTheUpgradeOfTheFile() {
        String text = SYSTEM + """
                faults: [{id: mine, at: 20s, upgrade: minor}]
                objectives: {application: {rto: 4h}, failures: {maintenance: {rto: 1s}}}
                """;

        assertThat(Assessments.row(Assessments.system(text), "mine").rtoSeconds())
                .isEqualTo(1);
        assertThat(Assessments.verdictOfRun(text)).isEqualTo(Verdict.MISSED);
    }

    @Test
    void anObjectiveIsNeverIgnoredSilently() {
        Scenario scenario = Assessments.read(SYSTEM + "objectives: {failures: {failback: {rto: 1s}}}");

        assertThat(AssessmentRequest.of(scenario).refusal().orElseThrow()).contains("failback", "no such row");
        assertThat(Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD)
                        .warnings())
                .anyMatch(each -> each.contains("'failback' was not checked"));
        assertThatThrownBy(() -> Assessments.read(SYSTEM + "objectives: {failures: {upgrade: {rto: 1s}}}"))
                .hasMessageContainingAll("system.yaml:5:25", "unknown failure 'upgrade'", "maintenance");
        assertThatThrownBy(() -> Assessments.read(SYSTEM + "objectives: {failures: {surge: {}}}"))
                .hasMessageContaining("expected 'rto' or 'rpo'");
        assertThatThrownBy(() ->
                        Assessments.read(SYSTEM + CRASH + "objectives: {failures: {mine: {recover: after-repair}}}"))
                .hasMessageContainingAll("system.yaml:6:", "has 'for'");
        assertThatThrownBy(() -> Assessments.read(SYSTEM + "objectives: {surge: {rto: 1s}}"))
                .hasMessageContaining("under 'failures'");
    }

    @Test
    void anArchitectureThatLosesAFaultKeepsTheOtherObjectives() {
        SystemFile own = Assessments.system(SYSTEM + """
                faults: [{at: 20s, crash: {role: writer}}, {at: 30s, crash: {zone: us-east-1a}}]
                objectives: {failures: {crash-1: {rto: 1s}, crash-2: {rto: 2s}, surge: {rto: 3s}}}
                """);
        SystemFile moved = ArchitectureMoves.of(own)
                .get("dsql-single-region")
                .edit()
                .apply(own)
                .orElseThrow();

        assertThat(Assessments.row(moved, "crash-2").rtoSeconds()).isEqualTo(2);
        assertThat(Assessments.row(moved, "surge").rtoSeconds()).isEqualTo(3);
    }

    @Test
    void theDefaultDurationCoversEveryFault() {
        String repeating = "faults: [{at: 1h, for: 10s, every: 1m, count: 3, crash: {role: writer}}]";

        assertThat(Assessments.read(SYSTEM, "warmup=2m").durationNanos() / 1e9).isEqualTo(180);
        assertThat(Assessments.read(SYSTEM + repeating).durationNanos() / 1e9).isEqualTo(3_600 + 130 + 300);
        assertThatThrownBy(() -> Assessments.read(SYSTEM + repeating.replace("count: 3, ", "")))
                .hasMessageContaining("'duration' is missing");
    }
}
