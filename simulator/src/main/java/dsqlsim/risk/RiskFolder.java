package dsqlsim.risk;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dsqlsim.report.ResultJson;
import dsqlsim.report.ResultJson.UnreadableResultException;
import dsqlsim.report.RiskResult;
import dsqlsim.risk.DesignRisk.FailingSystem;
import dsqlsim.run.ModelId;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The folder of {@code risk --out}. It holds the plan and one file per finished run, named by a hash of the run's inputs. A study is
 * deterministic, so a second start asks for the same runs and finds them. Files are moved into place, so a kill leaves no partial run.
 */
public final class RiskFolder {
    private static final String PLAN = "risk-plan.json";
    private static final String RESULT = "risk.json";
    private static final String RUNS = "episodes";
    private static final String STUDY_PLAN = "study.json";
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Path runs;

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
            boolean full) {}

    private RiskFolder(Path folder) {
        this.runs = folder.resolve(RUNS);
    }

    /** Returns the reason why a folder cannot hold this study; empty if it can. Writes nothing. */
    public static Optional<String> refusal(Path folder, RiskPlan plan) {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            return Optional.of("is a file, not a folder");
        }
        if (Files.exists(folder.resolve(STUDY_PLAN))) {
            return Optional.of("holds a study of 'sweep' or 'run'; use a new folder");
        }
        if (!Files.exists(folder.resolve(PLAN))) {
            return Files.exists(folder.resolve(RUNS))
                    ? Optional.of("has an '" + RUNS + "' folder but no " + PLAN
                            + ", so its runs are unknown; use a new folder")
                    : Optional.empty();
        }
        try {
            RiskPlan kept = JSON.readValue(Files.readAllBytes(folder.resolve(PLAN)), RiskPlan.class);
            return kept == null ? Optional.of(PLAN + " is not a risk plan; use a new folder") : difference(kept, plan);
        } catch (JsonProcessingException e) {
            return Optional.of(PLAN + " is not a risk plan; use a new folder");
        } catch (IOException e) {
            return Optional.of(PLAN + " cannot be read: " + e.getMessage());
        }
    }

    /**
     * Returns the stored result if another version or model finished this study in the folder. The result starts with a warning that
     * says so. Writes nothing.
     */
    public static Optional<RiskResult> finishedByAnotherModel(Path folder, RiskPlan plan) {
        try {
            RiskPlan kept = JSON.readValue(Files.readAllBytes(folder.resolve(PLAN)), RiskPlan.class);
            if (kept == null
                    || isSameModel(kept, plan)
                    || !differentInputs(kept, plan).isEmpty()) {
                return Optional.empty();
            }
            RiskResult stored = ResultJson.readRisk(Files.readString(folder.resolve(RESULT)));
            List<String> warnings = new ArrayList<>();
            warnings.add("These stored results are from a different model: " + models(kept, plan)
                    + ". Use a new folder for current results");
            warnings.addAll(stored.warnings());
            return Optional.of(stored.withWarnings(warnings));
        } catch (IOException | UnreadableResultException e) {
            return Optional.empty(); // The study is unfinished, or refusal() names the damaged file.
        }
    }

    private static boolean isSameModel(RiskPlan kept, RiskPlan plan) {
        return plan.model.equals(kept.model) && plan.version.equals(kept.version);
    }

    private static String models(RiskPlan kept, RiskPlan plan) {
        return "dsqlsim " + kept.version + " with " + ModelId.describe(kept.model) + ", but this is " + plan.version
                + " with " + ModelId.describe(plan.model);
    }

    private static Optional<String> difference(RiskPlan kept, RiskPlan plan) {
        List<String> inputs = differentInputs(kept, plan);
        if (!inputs.isEmpty()) {
            return Optional.of("holds a different risk study: " + String.join("; ", inputs) + ". Use a new folder");
        }
        return isSameModel(kept, plan)
                ? Optional.empty()
                : Optional.of("holds no readable " + RESULT + ", and its runs are of " + models(kept, plan)
                        + ". A study cannot mix two models; use a new folder");
    }

    private static List<String> differentInputs(RiskPlan kept, RiskPlan plan) {
        List<String> all = new ArrayList<>();
        if (!plan.scenario.equals(kept.scenario)) {
            all.add("its scenario text differs");
        }
        differ(all, "--set", kept.set, plan.set);
        differ(all, "--seed", kept.seed, plan.seed);
        differ(all, "--runs", kept.runs, plan.runs);
        differ(all, "--architectures", kept.architectures, plan.architectures);
        differ(all, "--full", kept.full, plan.full);
        return all;
    }

    private static void differ(List<String> all, String what, Object kept, Object asked) {
        if (!Objects.equals(kept, asked)) {
            all.add("its " + what + " is " + kept + ", not " + asked);
        }
    }

    /** Opens or creates the folder of a study. Throws if the folder holds a different one. */
    public static RiskFolder open(Path folder, RiskPlan plan) throws IOException {
        Optional<String> refusal = refusal(folder, plan);
        if (refusal.isPresent()) {
            throw new IOException(folder + " " + refusal.get());
        }
        Files.createDirectories(folder);
        if (!Files.exists(folder.resolve(PLAN))) {
            write(folder.resolve(PLAN), JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(plan));
        }
        Files.createDirectories(folder.resolve(RUNS));
        return new RiskFolder(folder);
    }

    /** Returns the number of stored runs. */
    public long storedRuns() throws IOException {
        try (Stream<Path> files = Files.list(runs)) {
            return files.filter(each -> each.toString().endsWith(".json")).count();
        }
    }

    /** Returns a system that reads finished runs from the folder and stores new ones. {@code name} must identify the system. */
    FailingSystem storing(String name, FailingSystem system) {
        return new FailingSystem() {
            @Override
            public EpisodeOutcome suffer(Episode episode, double watched, long key) {
                return stored(file(name, episode, watched, key), () -> system.suffer(episode, watched, key));
            }

            @Override
            public EpisodeOutcome sufferAtFullLoad(Episode episode, double watched, long key) {
                return stored(
                        file(name + " at full load", episode, watched, key),
                        () -> system.sufferAtFullLoad(episode, watched, key));
            }
        };
    }

    /** Uses the bits of each time, because JDKs print doubles differently. */
    private Path file(String name, Episode episode, double watched, long key) {
        Hasher hasher = Hashing.sha256()
                .newHasher()
                .putString(name, StandardCharsets.UTF_8)
                .putDouble(watched)
                .putLong(key);
        episode.failures()
                .forEach(each ->
                        hasher.putInt(each.hazard()).putDouble(each.from()).putDouble(each.to()));
        return runs.resolve(hasher.hash().toString().substring(0, 32) + ".json");
    }

    private static EpisodeOutcome stored(Path file, Supplier<EpisodeOutcome> run) {
        try {
            EpisodeOutcome outcome = read(file);
            if (outcome == null) {
                outcome = run.get();
                write(file, JSON.writeValueAsBytes(outcome));
            }
            return outcome;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns null if the file is missing or damaged, so that the run is repeated. */
    private static EpisodeOutcome read(Path file) throws IOException {
        try {
            return Files.exists(file) ? JSON.readValue(Files.readAllBytes(file), EpisodeOutcome.class) : null;
        } catch (JsonProcessingException | CharConversionException e) {
            return null;
        }
    }

    private static void write(Path target, byte[] content) throws IOException {
        Path part = target.resolveSibling("." + UUID.randomUUID() + ".part");
        try {
            Files.write(part, content);
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
