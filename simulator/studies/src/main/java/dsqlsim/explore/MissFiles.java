package dsqlsim.explore;

import dsqlsim.explore.GeneratedFailure.FailureTry;
import dsqlsim.files.FileOutput;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.run.conclude.Reproduction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one file {@code miss-N.yaml} or {@code miss-ID_N.yaml} for each finding from its first miss on, so that a job that is stopped still leaves it. A file that
 * was there before is reused if it has the same content, but is never replaced or deleted.
 */
public final class MissFiles implements MissStore {
    /** Parallel tests can write to one folder. */
    private static final Object FOLDERS = new Object();

    private final Path folder;
    private final String name;
    private final String program;
    private final BiConsumer<UnwritableOutputException, String> unwritable;
    private final Map<Integer, Path> files = new TreeMap<>();
    private final Map<Integer, String> texts = new TreeMap<>();
    private final Set<Path> created = new TreeSet<>();

    /** {@code unwritable} receives the error and the text if a file that a command names cannot be written. */
    public MissFiles(
            Path folder, String name, String program, BiConsumer<UnwritableOutputException, String> unwritable) {
        this.folder = folder;
        this.name = name;
        this.program = program;
        this.unwritable = unwritable;
    }

    @Override
    public void keep(int finding, String text) {
        write(finding, text, (error, unused) -> {}); // The search continues, and the final write reports the error.
    }

    @Override
    public void discard(int finding) {
        synchronized (FOLDERS) {
            deleteIfUnused(files.remove(finding));
        }
    }

    @Override
    public String command(int finding, FailureTry tried) {
        return command(finding, tried.command(), tried.file());
    }

    @Override
    public @Nullable String keepCommand(int finding, KeptFolder kept) {
        synchronized (FOLDERS) {
            return files.containsKey(finding) ? kept.keepCommand(files.get(finding), texts.get(finding)) : null;
        }
    }

    /** Replaces the file of a finding, and returns a command for it. */
    public String command(int finding, String subcommand, String text) {
        return Reproduction.quoted(program) + " " + subcommand + " "
                + Reproduction.quoted(write(finding, text, unwritable).toString());
    }

    private Path write(int finding, String text, BiConsumer<UnwritableOutputException, String> onError) {
        synchronized (FOLDERS) {
            Path earlier = files.remove(finding);
            Path file = placeFor(text, isSpare(earlier) ? earlier : null);
            boolean isNew = !Files.exists(file);
            try {
                FileOutput.makeFolder(folder);
                FileOutput.write(file, text.getBytes(StandardCharsets.UTF_8));
                files.put(finding, file);
                texts.put(finding, text);
                if (isNew) {
                    created.add(file);
                }
                deleteIfUnused(earlier);
            } catch (UnwritableOutputException e) {
                onError.accept(e, text);
            }
            return file;
        }
    }

    /** Returns the file that already has the text. Otherwise returns the first that is free or may be replaced. */
    private Path placeFor(String text, Path replaceable) {
        Path place = null;
        for (int number = 1; ; number++) {
            Path file = folder.resolve(name + separator(name) + number + ".yaml");
            if (!Files.exists(file)) {
                return place == null ? file : place;
            } else if (hasContent(file, text)) {
                return file;
            } else if (file.equals(replaceable)) {
                place = file;
            }
        }
    }

    private static boolean hasContent(Path file, String text) {
        try {
            return Files.readString(file).equals(text);
        } catch (IOException e) {
            return false; // An unreadable file is left alone.
        }
    }

    /** Returns true if this store created a file, and no finding uses it. */
    private boolean isSpare(Path file) {
        return file != null && created.contains(file) && !files.containsValue(file);
    }

    private void deleteIfUnused(Path file) {
        try {
            if (isSpare(file)) {
                created.remove(file);
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            // The remaining file is a valid miss too.
        }
    }

    /** Released tests expect a file name with one hyphen. */
    private static String separator(String name) {
        return name.contains("-") ? "_" : "-";
    }
}
