package dsqlsim.evidence;

import com.google.common.collect.ImmutableMap;
import dsqlsim.files.AtomicFile;
import dsqlsim.files.FileOutput;
import dsqlsim.files.JsonFormat;
import dsqlsim.files.OutputFormat;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/**
 * A folder of finished runs. A plan file says which work it holds, and the same command resumes that work. Several processes may share the
 * folder, because every file is written beside its place and then moved. Each command supplies its file names and its type of plan.
 *
 * @param planFile the name of the plan
 * @param runsFolder the name of the folder with one file for each run or batch
 */
public record RunFolder(Path path, String planFile, String runsFolder) {
    private static final ObjectMapper JSON = JsonFormat.mapper().build();

    /** The plans of all commands, by file name. */
    private static final Map<String, OutputFormat> PLANS = ImmutableMap.of(
            "plan.json", OutputFormat.ASSESSMENT_PLAN,
            "study.json", OutputFormat.STUDY_PLAN,
            "risk-plan.json", OutputFormat.RISK_PLAN,
            "exploration.json", OutputFormat.EXPLORATION_PLAN);

    /** A temporary file of this age was left by a process that was killed. */
    private static final long ABANDONED_MILLIS = Duration.ofMinutes(10).toMillis();

    /** Returns true if the folder has a plan. */
    public boolean isBegun() {
        return Files.exists(path.resolve(planFile));
    }

    /** Returns the content of a JSON file in the folder; empty if it is missing or damaged.  */
    public <T> Optional<T> read(String file, Class<T> type) throws IOException {
        try {
            return Files.exists(path.resolve(file))
                    ? Optional.ofNullable(JSON.readValue(Files.readAllBytes(path.resolve(file)), type))
                    : Optional.empty();
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    /** Returns the stored plan; empty if there is none, or if it cannot be read. */
    public <P> Optional<P> plan(Class<P> type) {
        try {
            return read(planFile, type);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns a refusal if a folder has the plan of a command whose plan is not called {@code ownPlan}. */
    public static Optional<String> otherWork(Path folder, String ownPlan) {
        return PLANS.entrySet().stream()
                .filter(each ->
                        !each.getKey().equals(ownPlan) && each.getValue().matches(folder.resolve(each.getKey())))
                .findFirst()
                .map(each -> "holds " + each.getValue().description() + " (" + each.getKey() + "); use a new folder");
    }

    /**
     * Creates the plan unless the folder has one, and prepares the folder for runs. If commands with different plans start at once, at most
     * one of them succeeds.
     *
     * @param refusal compares the stored plan with the requested one, and gives the reason why the folder cannot hold the work
     */
    public void begin(String planText, Supplier<Optional<String>> refusal) throws IOException {
        require(refusal.get());
        FileOutput.makeFolder(path);
        if (!isBegun() && AtomicFile.create(path.resolve(planFile), planText.getBytes(StandardCharsets.UTF_8))) {
            Optional<String> other = otherWork(path, planFile);
            if (other.isPresent()) {
                Files.deleteIfExists(path.resolve(planFile));
            }
            require(other);
        } else {
            require(refusal.get());
        }
        FileOutput.makeFolder(path.resolve(runsFolder));
        try (DirectoryStream<Path> parts = Files.newDirectoryStream(path.resolve(runsFolder), ".*" + AtomicFile.PART)) {
            for (Path each : parts) {
                File part = each.toFile();
                if (System.currentTimeMillis() - part.lastModified() > ABANDONED_MILLIS) {
                    Files.deleteIfExists(each);
                }
            }
        }
    }

    private void require(Optional<String> refusal) throws IOException {
        if (refusal.isPresent()) {
            throw new IOException("it " + refusal.get());
        }
    }

    /** Writes one file of the folder, whole or not at all. */
    public void write(String file, byte[] content) throws IOException {
        AtomicFile.write(path.resolve(file), content);
    }

    /** Returns the number of runs that a {@link CaseStore} has written. */
    public long countRuns() throws IOException {
        try (Stream<Path> files = Files.list(path.resolve(runsFolder))) {
            return files.filter(each -> each.getFileName().toString().matches("[0-9a-f]{32}[.]json"))
                    .count();
        }
    }
}
