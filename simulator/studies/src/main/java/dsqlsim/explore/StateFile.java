package dsqlsim.explore;

import dsqlsim.evidence.FolderPlan;
import dsqlsim.evidence.RunFolder;
import dsqlsim.explore.Totals.Finding;
import dsqlsim.explore.check.Coverage;
import dsqlsim.explore.generator.Request;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.files.JsonFormat;
import dsqlsim.run.ModelOrigin;
import dsqlsim.run.conclude.ModelId;
import dsqlsim.run.conclude.ProgramVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.json.JsonMapper;

/** The plan of an exploration's {@link RunFolder}. It also holds the sums over the finished runs, so that the same command resumes. */
public final class StateFile {
    private static final JsonMapper MAPPER = JsonFormat.mapper().build();

    /** The inputs in {@code identity}. Only the searches of 0.4.0 name their version and model there. */
    private static final Pattern INPUTS = Pattern.compile(
            "seed=(?<seed>\\d+) budget=(?<budget>\\S+) bug=(?<bug>\\S+)(?: architecture=(?<architecture>\\S+))?"
                    + "(?: objectives=(?<kinds>\\[.*?]))?(?: version=(?<version>\\S+)/(?<model>\\S+))?"
                    + " base=(?<scenario>none|\\p{XDigit}{64})(?<set>.*)",
            Pattern.DOTALL);

    /** The content of the file. {@code version} and {@code model} are null before 0.5.0. */
    private record SavedExploration(
            String identity,
            String version,
            String model,
            int runs,
            long fired,
            int violated,
            Map<String, Long> events,
            Map<String, long[]> coverage,
            Map<String, Map<String, Long>> states,
            Map<String, Integer> kinds,
            List<Finding> findings) {}

    private final Path path;
    private final RunFolder folder;
    private final Request request;
    private String version = ProgramVersion.NUMBER;
    private String model = ModelId.current();

    public StateFile(Path path, Request request) {
        this.path = path;
        this.request = request;
        folder = new RunFolder(path.resolveSibling(""), path.getFileName().toString(), "");
    }

    /**
     * Returns the stored progress, or empty totals if there is no file.
     *
     * @throws IOException if the file is damaged, holds another exploration, or holds an unfinished one of another model
     */
    public Totals read() throws IOException {
        if (!folder.isBegun()) {
            return new Totals();
        }
        SavedExploration state = folder.plan(SavedExploration.class).orElseThrow(this::damaged);
        Matcher kept = inputs(state.identity);
        Totals totals = totals(state);
        version = state.version == null ? kept.group("version") : state.version;
        model = state.model == null ? kept.group("model") : state.model;
        boolean finished = totals.runs() >= request.runs() || (request.untilFound() && totals.violated() > 0);
        FolderPlan asked = plan(inputs(identity()), ModelOrigin.current());
        FolderPlan stored = plan(kept, new ModelOrigin(version, model));
        Optional<String> refusal = asked.stateOf(stored, finished).refusal();
        if (refusal.isPresent()) {
            boolean readable = asked.stateOf(stored, true).refusal().isEmpty();
            throw new IOException(path + " " + refusal.get()
                    + (readable ? ", or open these results with --runs " + totals.runs() : ""));
        }
        return totals;
    }

    /** Returns the version that made the runs that {@link #read} returned; null if the file names none. */
    public String version() {
        return version;
    }

    /** Returns the model identifier of those runs; null if the file names none. */
    public String model() {
        return model;
    }

    /** Returns a warning if those runs are of another version or model. They must then be reported without new runs. */
    public Optional<String> otherModel() {
        return new ModelOrigin(version, model).warning();
    }

    /** Claims the folder for this exploration before its first run, and returns what {@link #read} returns. */
    public Totals begin() throws IOException {
        if (!folder.isBegun()) {
            // Reading compares the plan, also if another process has just created it.
            folder.begin(MAPPER.writeValueAsString(saved(new Totals())), Optional::empty);
        }
        return read();
    }

    private SavedExploration saved(Totals totals) {
        return new SavedExploration(
                identity(),
                version,
                model,
                totals.runs(),
                totals.fired(),
                totals.violated(),
                totals.events(),
                totals.cells(),
                totals.states(),
                totals.kinds(),
                totals.findings());
    }

    /** Replaces the stored progress. */
    public void write(Totals totals) throws UnwritableOutputException {
        try {
            folder.write(folder.planFile(), MAPPER.writeValueAsBytes(saved(totals)));
        } catch (IOException e) {
            throw UnwritableOutputException.of(path, e);
        }
    }

    /** Returns a text that is equal for two requests that differ only in their length. */
    private String identity() {
        boolean generated = request.base() == null;
        return "seed=" + request.seed() + " budget=" + request.budget().label() + " bug="
                + request.bug().label()
                + (generated && request.architecture() != null ? " architecture=" + request.architecture() : "")
                + (request.failureKinds() == null ? "" : " objectives=" + request.failureKinds()) + " base="
                + (generated
                        ? "none"
                        : request.base().source().sha256()
                                + request.base().source().overrides());
    }

    private Matcher inputs(String identity) throws IOException {
        Matcher inputs = INPUTS.matcher(Objects.toString(identity, ""));
        if (!inputs.matches()) {
            throw damaged();
        }
        return inputs;
    }

    private static FolderPlan plan(Matcher inputs, ModelOrigin origin) {
        FolderPlan plan = new FolderPlan("exploration", origin, inputs.group("scenario"))
                .with("use of --objectives", inputs.group("kinds") != null)
                .with("choice of --kinds and --exclude", Objects.toString(inputs.group("kinds"), "[]"))
                .with("--set", inputs.group("set").isEmpty() ? "[]" : inputs.group("set"));
        for (String each : List.of("seed", "budget", "bug", "architecture")) {
            plan = plan.with("--" + each, Objects.toString(inputs.group(each), "the default"));
        }
        return plan;
    }

    private Totals totals(SavedExploration state) throws IOException {
        if (state.runs < 0) {
            throw damaged();
        }
        Totals totals = new Totals();
        try {
            totals.restore(
                    state.runs,
                    state.fired,
                    state.violated,
                    Map.copyOf(state.events),
                    Coverage.of(state.coverage, state.states),
                    Map.copyOf(state.kinds),
                    List.copyOf(state.findings));
        } catch (RuntimeException missingOrMalformedPart) {
            throw damaged();
        }
        return totals;
    }

    private IOException damaged() {
        return new IOException(path + " is damaged, or is not a file of 'explore'. Use a new folder");
    }
}
