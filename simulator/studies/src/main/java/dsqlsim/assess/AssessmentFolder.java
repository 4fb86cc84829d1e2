package dsqlsim.assess;

import com.google.common.hash.Hashing;
import dsqlsim.architecture.Architecture;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.evidence.FolderPlan;
import dsqlsim.evidence.RunFolder;
import dsqlsim.files.FileOutput;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.ResultJson;
import dsqlsim.run.ModelOrigin;
import dsqlsim.run.conclude.ModelId;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.parse.Library;
import dsqlsim.text.Durations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The folder of {@code assess --out}. {@code plan.json} identifies the assessment, and {@code runs} has one file for each finished run.
 * Every file is written beside its target and then moved, so an interruption leaves no partial file.
 */
public final class AssessmentFolder {
    private static final String PLAN = "plan.json";
    private static final String RUNS = "runs";

    /**
     * The last finished stage with its scenarios. It spares a repeated command the replay of the search. Only scenario files may hold
     * comments, so it gives the name of a {@link #COPY} for each scenario. Up to 0.12.0, it held their texts.
     */
    private static final String FINISHED = RUNS + "/finished.json";

    /** The name of the unedited copy of a scenario, which contains the digest of its text. */
    private static final Pattern COPY = Pattern.compile(RUNS + "/[0-9a-f]{64}\\.yaml");

    /** The files and folders that an assessment writes beside {@link #PLAN}. */
    private static final List<String> CONTENT = List.of(RUNS, "cells", "remedies", "margins", AssessmentFiles.REMEDIED);

    /** The form in which a plan stores its version and its model. */
    private static final Pattern ORIGIN = Pattern.compile("dsqlsim (\\S+) with model (\\S+)");

    private final RunFolder folder;

    /**
     * The inputs on which the runs depend. The path of the scenario may differ between machines.
     *
     * @param bundled the name of a bundled scenario; empty for any other file
     */
    record AssessmentPlan(
            String model,
            String scenario,
            List<String> set,
            long seed,
            List<String> alternatives,
            long rto,
            long rpo,
            String bundled) {

        static AssessmentPlan of(AssessmentRequest request) {
            return new AssessmentPlan(
                    ModelOrigin.current().describe(),
                    request.scenario().source().sha256(),
                    request.scenario().source().overrides(),
                    request.seed(),
                    request.alternatives().stream().map(Architecture::name).toList(),
                    request.rtoNanos(),
                    request.rpoNanos(),
                    Reproduction.bundledName(request.scenario()).orElse(""));
        }

        private FolderPlan inputs(boolean withScenario) {
            Matcher origin = ORIGIN.matcher(String.valueOf(model));
            return new FolderPlan(
                            "assessment",
                            origin.matches()
                                    ? new ModelOrigin(origin.group(1), origin.group(2))
                                    : new ModelOrigin(null, model),
                            withScenario ? scenario : null)
                    .with("--set", set)
                    .with("seed", seed)
                    .with("--architectures", alternatives)
                    .with("--rto", rto < 0 ? "unset" : Durations.format((double) rto))
                    .with("--rpo", rpo < 0 ? "unset" : Durations.format((double) rpo));
        }
    }

    private AssessmentFolder(Path folder) {
        this.folder = new RunFolder(folder, PLAN, RUNS);
    }

    /** Returns the reason why a folder cannot hold this assessment, if there is one. Writes nothing. */
    public static Optional<String> refusal(Path folder, AssessmentRequest request) {
        // Another process writes its plan before its content, so the content is looked for first.
        Optional<String> content = CONTENT.stream()
                .filter(each -> Files.exists(folder.resolve(each)))
                .findFirst();
        if (!Files.exists(folder.resolve(PLAN))) {
            return content.map(
                    each -> "has '" + each + "' but no " + PLAN + ", so it holds other work; use a new folder");
        }
        AssessmentFolder stored = new AssessmentFolder(folder);
        AssessmentPlan kept = stored.folder.plan(AssessmentPlan.class).orElse(null);
        if (kept == null) {
            return Optional.of(PLAN + " is not the plan of an assessment; use a new folder");
        }
        AssessmentPlan asked = AssessmentPlan.of(request);
        boolean hasMoreRows = stored.lastStage()
                .filter(each -> !omitted(each).containsAll(request.omitted()))
                .isPresent();
        boolean finished = hasMoreRows || stored.finished(request).isPresent();
        boolean sameText = asked.model.equals(kept.model) || !stored.isOfBundled(kept, asked.bundled);
        return asked.inputs(sameText)
                .stateOf(kept.inputs(sameText), finished)
                .refusal()
                .or(() -> Optional.of(
                                "holds a different assessment: it has rows that --only leaves out. Use a new folder")
                        .filter(_ -> hasMoreRows));
    }

    /**
     * Returns true if the finished assessment is of this bundled scenario, whose text may change between releases. A plan of 0.12.0 or
     * earlier does not name it, so the path in its result decides.
     */
    private boolean isOfBundled(AssessmentPlan kept, String name) {
        return !name.isEmpty()
                && lastStage()
                        .filter(each -> kept.bundled == null
                                ? Library.text(name)
                                        .path()
                                        .equals(each.result().scenario().path())
                                : kept.bundled.equals(name))
                        .isPresent();
    }

    /** Returns true if the last finished stage in a folder is of another model. */
    public static boolean isOfAnotherModel(Path folder) {
        return new AssessmentFolder(folder)
                .lastStage()
                .filter(each -> !ModelId.current().equals(each.result().model()))
                .isPresent();
    }

    /** Returns true if a folder without a {@link #refusal} has the result of a request. Writes nothing. */
    public static boolean isFinished(Path folder, AssessmentRequest request) {
        return new AssessmentFolder(folder).finished(request).isPresent();
    }

    /** Begins or resumes an assessment. Throws if the folder has a {@link #refusal}. */
    public static AssessmentFolder open(Path folder, AssessmentRequest request) throws IOException {
        AssessmentFolder opened = new AssessmentFolder(folder);
        opened.folder.begin(ResultJson.text(AssessmentPlan.of(request)), () -> refusal(folder, request));
        return opened;
    }

    /** Returns true if the folder was begun with another text of the scenario. Only a bundled scenario can still open it. */
    public boolean hasOtherText(AssessmentRequest request) {
        return folder.plan(AssessmentPlan.class)
                .filter(kept -> !request.scenario().source().sha256().equals(kept.scenario))
                .isPresent();
    }

    /** Returns the content of a file in an assessment's folder; empty if it is missing or damaged. */
    public static <T> Optional<T> readJson(Path folder, String file, Class<T> type) throws IOException {
        return new AssessmentFolder(folder).folder.read(file, type);
    }

    /** Returns the number of runs that are done. */
    public long storedRuns() throws IOException {
        return folder.countRuns();
    }

    /** Returns the stored result if it has the rows of a request, and its last stage or a later one. */
    public Optional<AssessmentFiles> finished(AssessmentRequest request) {
        return reached(request.until(), request.omitted());
    }

    /** Returns the result of a stage, or the stored one if that is of a later stage. */
    public AssessmentFiles latest(AssessmentFiles files) {
        return reached(files.result().stage(), omitted(files)).orElse(files);
    }

    private Optional<AssessmentFiles> reached(AssessmentStage stage, List<String> omitted) {
        return lastStage()
                .filter(each -> each.result().stage().compareTo(stage) >= 0
                        && omitted(each).equals(omitted));
    }

    private static List<String> omitted(AssessmentFiles files) {
        return files.result().partial() == null
                ? List.of()
                : files.result().partial().omitted();
    }

    private Optional<AssessmentFiles> lastStage() {
        try {
            Optional<AssessmentFiles> stored = folder.read(FINISHED, AssessmentFiles.class)
                    .filter(each -> each.result() != null && each.result().stage() != null && hasOnlyOwnPaths(each));
            return stored.isEmpty() ? stored : Optional.of(withTexts(stored.get()));
        } catch (IOException e) {
            return Optional.empty(); // The stored runs give the same result again.
        }
    }

    private AssessmentFiles withTexts(AssessmentFiles stored) throws IOException {
        Map<String, String> texts = new LinkedHashMap<>(stored.scenarios());
        for (Map.Entry<String, String> each : texts.entrySet()) {
            String name = each.getValue();
            if (name != null && COPY.matcher(name).matches()) {
                each.setValue(Files.readString(folder.path().resolve(name)));
                if (!copyOf(each.getValue()).equals(name)) {
                    throw new IOException(name + " was changed");
                }
            }
        }
        return new AssessmentFiles(stored.result(), texts);
    }

    private static String copyOf(String scenario) {
        return RUNS + "/" + Hashing.sha256().hashString(scenario, StandardCharsets.UTF_8) + ".yaml";
    }

    /** Writes {@link #FINISHED} after its copies, and then removes the copies that only the stage before had. */
    private void store(AssessmentFiles files, Map<String, String> before) throws IOException {
        Map<String, String> copies = new LinkedHashMap<>();
        for (Map.Entry<String, String> each : files.scenarios().entrySet()) {
            String copy = copyOf(each.getValue());
            if (!holds(Map.entry(copy, each.getValue()))) {
                write(copy, each.getValue());
            }
            copies.put(each.getKey(), copy);
        }
        write(FINISHED, ResultJson.text(new AssessmentFiles(files.result(), copies)));
        for (String each : before.values()) {
            if (!copies.containsValue(copyOf(each))) {
                Files.deleteIfExists(folder.path().resolve(copyOf(each)));
            }
        }
    }

    /** A folder may come from elsewhere, so the paths in it are checked before anything is written to them. */
    private static boolean hasOnlyOwnPaths(AssessmentFiles files) {
        return files.scenarios().keySet().stream()
                .allMatch(each -> each.equals(AssessmentFiles.REMEDIED)
                        || each.matches("(cells|cells/targets|designs|remedies|margins)/[a-z0-9_-]+\\.yaml"));
    }

    /**
     * Writes the scenarios of a stage, and removes those of the stage before. A file that the user has edited is kept. If its scenario has
     * changed, the new text is written beside it.
     *
     * @return a warning for each such file
     */
    public List<String> finish(AssessmentFiles files) throws IOException {
        Map<String, String> before = lastStage().map(AssessmentFiles::scenarios).orElse(Map.of());
        for (Map.Entry<String, String> each : before.entrySet()) {
            if (!each.getValue().equals(files.scenarios().get(each.getKey())) && holds(each)) {
                Files.deleteIfExists(folder.path().resolve(each.getKey()));
            }
        }
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<String, String> each : files.scenarios().entrySet()) {
            Path file = folder.path().resolve(each.getKey());
            if (!Files.exists(file)) {
                write(each.getKey(), each.getValue());
            } else if (!each.getValue().equals(before.get(each.getKey())) && !holds(each)) {
                write(each.getKey() + ".new", each.getValue());
                warnings.add(file + " was edited, so it is kept. The document describes " + file + ".new.");
            }
        }
        store(files, before);
        return warnings;
    }

    private boolean holds(Map.Entry<String, String> scenario) throws IOException {
        Path file = folder.path().resolve(scenario.getKey());
        return Files.isRegularFile(file)
                && Arrays.equals(Files.readAllBytes(file), scenario.getValue().getBytes(StandardCharsets.UTF_8));
    }

    private void write(String path, String text) throws IOException {
        FileOutput.makeFolder(folder.path().resolve(path).getParent());
        folder.write(path, text.getBytes(StandardCharsets.UTF_8));
    }

    RunFolder runs() {
        return folder;
    }
}
