package dsqlsim.explore;

import dsqlsim.explore.KeptFailure.UnfitFailure;
import dsqlsim.scenario.Scenario;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.TextInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The counterexamples that a gate must try for one system. They are beside the source of its file. A system without
 * such a source keeps them in the working folder, and also has those beside its file in a jar or in a build's output.
 */
public final class KeptCounterexamples {
    private final Scenario system;
    private final Path working;
    private final KeptFolder folder;
    private final List<KeptFailure> failures = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<Path> visited = new HashSet<>(); // Looked up, never iterated.

    /** Reads them. {@code resource} is the address of a scenario on the class path, and otherwise null. */
    public static KeptCounterexamples of(Scenario system, @Nullable URL resource) {
        return new KeptCounterexamples(system, resource, Path.of(""));
    }

    KeptCounterexamples(Scenario system, @Nullable URL resource, Path working) {
        this.system = system;
        this.working = working;
        Path loaded = Path.of(system.source().path());
        boolean packed = resource != null && !resource.getProtocol().equals("file");
        boolean hasFile = resource == null ? isFileOf(system, loaded) : !packed;
        boolean copied = resource != null || BuildOutput.contains(loaded, working);
        Optional<Path> source = BuildOutput.sourceOf(loaded)
                .or(() -> copied ? Optional.empty() : Optional.of(loaded))
                .filter(_ -> hasFile);
        KeptFolder named = KeptFolder.named(working, system.name());
        folder = source.map(KeptFolder::beside).orElse(named);
        if (packed) {
            readJar(resource);
        } else if (hasFile) {
            // A build keeps the copies of deleted files, so a source replaces its copy.
            readBeside(source.orElse(loaded), "");
        }
        // One build can load the same resource from a jar, and another from a folder.
        if (copied || !hasFile) {
            read(named, "");
        }
        findOrphans(working, "");
    }

    /** YAML text and bundled scenarios have a path too, and a file of that name can hold another system. */
    private static boolean isFileOf(Scenario system, Path file) {
        try {
            return Files.isRegularFile(file)
                    && TextInput.read(file, Document.LENGTH_MAX)
                            .equals(system.source().text());
        } catch (TextInput.UnreadableText e) {
            return false;
        }
    }

    /** Returns the folder for a new counterexample. */
    public KeptFolder folder() {
        return folder;
    }

    public List<KeptFailure> failures() {
        return List.copyOf(failures);
    }

    /** Returns a reason for each file or folder that cannot be tried. Each one fails the gate. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    /** Returns a text for each folder in the working folder that may belong to another system. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    private void readJar(URL resource) {
        try {
            if (!(resource.openConnection() instanceof JarURLConnection entry)
                    || !entry.getJarFileURL().getProtocol().equals("file")) {
                throw new IOException("it is neither in a folder nor in a plain jar");
            }
            Path jar = Path.of(entry.getJarFileURL().toURI());
            try (FileSystem files = FileSystems.newFileSystem(jar)) {
                readBeside(files.getPath("/", entry.getEntryName()), jar.getFileName() + "!");
            }
        } catch (IOException | URISyntaxException e) {
            errors.add("The counterexamples beside " + resource + " cannot be listed: " + e.getMessage());
        }
    }

    /** {@code jar} precedes each path in messages. It is empty for ordinary files. */
    private void readBeside(Path file, String jar) {
        read(KeptFolder.beside(file), jar);
        findOrphans(file.resolveSibling(""), jar);
    }

    private void read(KeptFolder kept, String jar) {
        for (Path file : isNew(kept.path()) ? kept.files() : List.<Path>of()) {
            try {
                failures.add(KeptFailure.read(system, file, jar + file));
            } catch (UnfitFailure e) {
                errors.add(e.getMessage());
            }
        }
    }

    private void findOrphans(Path parent, String jar) {
        try {
            boolean shared = Files.isSameFile(parent, working);
            for (Path each : KeptFolder.withoutScenarioIn(parent)) {
                if (isNew(each)) {
                    (shared ? warnings : errors)
                            .add("The folder " + jar + each + " belongs to no scenario file, so "
                                    + (shared ? "this gate skips" : "no gate tries") + " its counterexamples. "
                                    + "If its scenario was renamed, rename the folder too");
                }
            }
        } catch (IOException | UncheckedIOException e) {
            warnings.add("The folder " + parent.toAbsolutePath() + " cannot be searched for other counterexamples");
        }
    }

    private boolean isNew(Path kept) {
        return visited.add(kept.toAbsolutePath().normalize());
    }
}
