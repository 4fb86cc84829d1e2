package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.advice.AttainableObjectives;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.remedy.FileEdits;
import dsqlsim.report.AssessmentAdvice.AttainableObjective;
import dsqlsim.run.play.Experiment;
import dsqlsim.yaml.YamlMap;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AdviceTest {
    @Test
    void anAddedElementIsOneEditAndARemovedValueIsNamed() {
        YamlMap web = new YamlMap().put("name", "web").put("timeout", "2s");
        YamlMap before = new YamlMap().put("workload", List.of(web)).put("settings", Map.of("backup.every", "1h"));
        YamlMap after = new YamlMap()
                .put("workload", List.of(Map.of("name", "batch"), web.copy().put("timeout", "1s")))
                .put("settings", new YamlMap());

        assertThat(FileEdits.between(before, after))
                .containsExactly(
                        "workload.batch: {name: batch}",
                        "workload.web.timeout: 1s (was 2s)",
                        "settings.backup.every: removed (was 1h)");
    }

    @Test
    @Tag("slow")
    void anAttainableObjectiveHoldsForEveryTargetOfItsRow() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                name: system
                duration: 20s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{name: web, arrivals: 2/s, timeout: 2s, transactions: {reads: 1, writes: 1}}]
                objectives: {zone: {rto: 1s, rpo: 0s}}
                """, Assessments.FEW_RUNS);
        Trials trials = Assessments.trials();
        List<Symptom> symptoms = trials.row(system, Assessments.row(system, "zone")).stream()
                .flatMap(each -> Symptom.of(each).stream())
                .toList();
        // The mildest miss alone must lead to a limit that the other targets meet too.
        Symptom mildest =
                symptoms.stream().min(Comparator.comparingDouble(Symptom::harm)).orElseThrow();

        AttainableObjective found =
                AttainableObjectives.of(trials, List.of(mildest)).get(0);

        SystemFile relaxed = system.edited(file -> file.map("objectives")
                        .map("zone")
                        .put("rto", found.rto().longValue() + "s"))
                .orElseThrow();
        assertThat(found.rpo()).isZero();
        assertThat(trials.row(relaxed, Assessments.row(relaxed, "zone")))
                .hasSizeGreaterThan(1)
                .allMatch(TargetTrial::databasePasses);
    }

    @Test
    void aSystemThatNeverRecoversGetsNoUntestedLimit() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                duration: 20s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{name: web, arrivals: 2/s, application: external, transactions: {reads: 1, writes: 1}}]
                objectives: {region: {rto: 60s, rpo: 1h}}
                """, Assessments.FEW_RUNS);
        Trials trials = Assessments.trials();
        TargetTrial trial = Assessments.firstTarget(system, "region");
        List<Symptom> downtime = List.of(new Symptom(trial, ObjectivePart.RTO));
        assertThat(AttainableObjectives.of(trials, downtime))
                .containsExactly(new AttainableObjective("region", null, null, List.of("rto")));
        assertThat(trials.runs()).isZero();
    }

    @Test
    void theScenarioOfARunHasTheSeedOfItsReplication() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                seed: 7
                duration: 20s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{name: web, arrivals: 2/s, timeout: 2s, transactions: {reads: 1, writes: 1}}]
                objectives: {zone: {rto: 60s}}
                """);
        FailureRow row = Assessments.row(system, "zone");
        SystemTarget target = new SystemTarget(system, row, row.targets().get(0));
        CellRun third = target.run(target.request(2).atFullSize().unwatched());
        CellMeasurement measured = third.simulate();
        assertThat(Assessments.read(third.textOf(measured, "Why?")).seed()).isEqualTo(Experiment.seedOf(7, 2));
        assertThat(measured.effect().rto())
                .isNotEqualTo(target.run(target.request(0).atFullSize().unwatched())
                        .simulate()
                        .effect()
                        .rto());
    }
}
