package dsqlsim.assess.advice;

import dsqlsim.assess.AssessmentFiles;
import dsqlsim.assess.AssessmentListener;
import dsqlsim.assess.Assessor;
import dsqlsim.assess.advice.RemedyCombination.ChangeSet;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.assess.matrix.CellRun;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.FindingCause;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.Judge;
import dsqlsim.report.PassStatus;
import dsqlsim.report.Verdict;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Scenarios and assessments for the tests of this package. */
public final class Assessments {
    /** The override with which one clear run passes. Tests of other things than the verdict use it to save time. */
    public static final String FEW_RUNS = "measure.pass-share=75%";

    private Assessments() {}

    public static Scenario read(String text, String... overrides) {
        try {
            return ScenarioReader.read("system.yaml", text, List.of(overrides));
        } catch (InvalidScenario e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    public static String resource(String name) {
        try (InputStream stream = Assessments.class.getResourceAsStream("/dsqlsim/assess/" + name + ".yaml")) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static SystemFile system(String text, String... overrides) {
        return SystemFile.of(AssessmentRequest.of(read(text, overrides)));
    }

    public static AssessmentFiles assess(String text) {
        return assess(text, FEW_RUNS);
    }

    public static AssessmentFiles assess(String text, String share) {
        return new Assessor(
                        AssessmentRequest.of(read(text, share)),
                        CellRun::simulate,
                        Tasks.IN_TURN,
                        new AssessmentListener() {})
                .run();
    }

    public static FailureRow row(SystemFile system, String failure) {
        return system.failures().stream()
                .filter(each -> each.name().equals(failure))
                .findFirst()
                .orElseThrow();
    }

    public static Trials trials() {
        return new Trials(CellRun::simulate, Tasks.IN_TURN, () -> {});
    }

    /** Returns the status of one row, with an override of the required share. */
    public static PassStatus statusOfRow(String text, String failure, String share) {
        SystemFile system = system(text, share);
        return PassStatus.of(CaseEvidence.worst(trials().row(system, row(system, failure)))
                .measured()
                .verdict());
    }

    /** Returns the figures of a row as the matrix would show them if its first seed were the worst. */
    public static CellMeasurement firstSeedOfRow(String text, String failure) {
        TargetTrial trial = firstTarget(system(text, FEW_RUNS), failure);
        TargetTrial.TargetRun first = trial.runs().get(0);
        return trials().followed(new TargetTrial(
                        trial.system(),
                        trial.row(),
                        trial.target(),
                        List.of(first),
                        first,
                        first.measured(),
                        trial.share()))
                .measured();
    }

    /** Runs the first target of a row until its verdict is settled. */
    public static TargetTrial firstTarget(SystemFile system, String failure) {
        FailureRow row = row(system, failure);
        return trials().target(system, row, row.targets().get(0));
    }

    /** Returns the findings of a system, the most harmful first, without the ranges, margins and options of an assessment. */
    public static List<SymptomGroup> findings(Trials trials, SystemFile system) {
        return SymptomGroup.by(
                FindingCause::ofRun,
                system.judgedFailures().stream()
                        .flatMap(row -> trials.row(system, row).stream())
                        .flatMap(each -> Symptom.of(each).stream())
                        .toList());
    }

    /** Returns the changes that the search finds for some findings, if the architecture stays. */
    public static ChangeSet lightChanges(Trials trials, SystemFile system, List<SymptomGroup> findings) {
        List<Symptom> symptoms =
                findings.stream().flatMap(each -> each.symptoms().stream()).toList();
        return new RemedyCombination(trials, system, symptoms, List.of()).search(key -> true);
    }

    /** Returns the verdict of a full run, as the command {@code run} gives it. */
    public static Verdict verdictOfRun(String text, String... overrides) {
        Scenario scenario = read(text, overrides);
        return Judge.of(Runs.run(scenario, scenario.topology().design(), scenario.seed(), Options.STANDARD))
                .verdict();
    }
}
