package dsqlsim.risk;

import dsqlsim.evidence.FolderPlan;
import dsqlsim.evidence.FolderPlan.FolderState.FinishedByAnotherModel;
import dsqlsim.evidence.RunFolder;
import dsqlsim.report.ResultJson;
import dsqlsim.report.ResultJson.UnreadableResultException;
import dsqlsim.report.RiskResult;
import dsqlsim.run.ModelOrigin;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The folder of {@code risk --out}. It holds the plan and one file per finished run, named by a hash of the run's inputs. A study is
 * deterministic, so a second start asks for the same runs and finds them. Files are moved into place, so a kill leaves no partial run.
 */
public final class RiskFolder {
    private static final String PLAN = "risk-plan.json";
    private static final String RESULT = "risk.json";
    private static final String RUNS = "episodes";

    private final RunFolder folder;

    /**
     * The inputs that determine the runs of a risk study.
     *
     * @param scenario the SHA-256 of the scenario text
     * @param set the overrides from the command line
     * @param full true if runs are not shortened
     */
    public record RiskPlan(
            String version,
            String model,
            String scenario,
            List<String> set,
            long seed,
            int runs,
            List<String> architectures,
            boolean full) {
        private FolderPlan inputs() {
            return new FolderPlan("risk study", new ModelOrigin(version, model), scenario)
                    .with("--set", set)
                    .with("--seed", seed)
                    .with("--runs", runs)
                    .with("--architectures", architectures)
                    .with("--full", full);
        }
    }

    private RiskFolder(Path folder) {
        this.folder = new RunFolder(folder, PLAN, RUNS);
    }

    /** Returns the reason why a folder cannot hold this study; empty if it can. Writes nothing. */
    public static Optional<String> refusal(Path folder, RiskPlan plan) {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            return Optional.of("is a file, not a folder");
        }
        boolean hasRuns = Files.exists(folder.resolve(RUNS)); // Another process writes its plan first.
        if (!Files.exists(folder.resolve(PLAN))) {
            return hasRuns
                    ? Optional.of("has an '" + RUNS + "' folder but no " + PLAN
                            + ", so its runs are unknown; use a new folder")
                    : Optional.empty();
        }
        return keptPlan(folder)
                .map(kept -> plan.inputs().stateOf(kept.inputs(), false).refusal())
                .orElse(Optional.of(PLAN + " is not a risk plan; use a new folder"));
    }

    /**
     * Returns the stored result if another version or model finished this study in the folder. The result starts with a warning that
     * says so. Writes nothing.
     */
    public static Optional<RiskResult> finishedByAnotherModel(Path folder, RiskPlan plan) {
        try {
            RiskPlan kept = keptPlan(folder).orElse(null);
            if (kept == null || !(plan.inputs().stateOf(kept.inputs(), true) instanceof FinishedByAnotherModel)) {
                return Optional.empty();
            }
            RiskResult stored = ResultJson.readRisk(Files.readString(folder.resolve(RESULT)));
            return Optional.of(kept.inputs()
                    .origin()
                    .warning()
                    .map(each -> stored.withFirstWarning(new Warning(WarningKind.UNEQUAL_RUNS, each)))
                    .orElse(stored));
        } catch (IOException | UnreadableResultException e) {
            return Optional.empty(); // The study is unfinished, or refusal() names the damaged file.
        }
    }

    private static Optional<RiskPlan> keptPlan(Path folder) {
        return new RiskFolder(folder).folder.plan(RiskPlan.class);
    }

    /** Returns the version and model of the study in a folder, which must have a plan. */
    public static ModelOrigin origin(Path folder) {
        return keptPlan(folder).orElseThrow().inputs().origin();
    }

    /** Opens or creates the folder of a study. Throws if the folder holds a different one. */
    public static RiskFolder open(Path folder, RiskPlan plan) throws IOException {
        RiskFolder opened = new RiskFolder(folder);
        opened.folder.begin(ResultJson.text(plan), () -> refusal(folder, plan));
        return opened;
    }

    /** Returns the number of stored runs. */
    public long storedRuns() throws IOException {
        return folder.countRuns();
    }

    RunFolder runs() {
        return folder;
    }
}
