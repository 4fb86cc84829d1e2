package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.base.Splitter;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import dsqlsim.serve.postgres.ScratchDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The folder of {@code --data}. The databases run elsewhere, and a clean stop archives them here. A save writes a new archive and then
 * replaces the manifest, so a kill at any moment leaves a consistent state. Any thread may call these methods.
 */
final class DataFolder implements AutoCloseable {
    /** A reason why the folder cannot be used. Its message continues a sentence whose subject is the folder. */
    static final class Unusable extends IOException {
        private static final long serialVersionUID = 1;

        Unusable(String message) {
            super(message);
        }
    }

    interface ArchiveWriter {
        void writeTo(Path file) throws IOException;
    }

    /** A running process holds a lock on this file. The file is empty after a clean stop. */
    private static final String LOCK = "dsqlsim.lock";
    /** Ends the name of a file that is being written. */
    private static final String PARTIAL = ".dsqlsim-partial";
    /** Ends the name of a file with three lines: the archive that a cluster has changed, the number of changes, and its name. */
    private static final String UNSAVED = ".unsaved";

    private static final String NO_ARCHIVE = "none";
    /** Entries that do not make a folder foreign. A new volume has the last one. */
    private static final Set<String> HARMLESS = Set.of(LOCK, ".DS_Store", ".gitignore", ".gitkeep", "lost+found");

    private static final class UnsavedChanges {
        final FileChannel file;
        long count;

        UnsavedChanges(FileChannel file) {
            this.file = file;
        }
    }

    private final Path folder;
    private final FileChannel lock;
    private final Map<String, UnsavedChanges> unsaved = new LinkedHashMap<>();
    private DataManifest manifest;

    private DataFolder(Path folder, FileChannel lock, DataManifest manifest) {
        this.folder = folder;
        this.lock = lock;
        this.manifest = manifest;
    }

    /** Opens and checks a folder, or creates it. A folder that is refused keeps its data. */
    static DataFolder open(Path folder) throws IOException {
        try {
            if (Files.exists(folder) && !Files.isDirectory(folder)) {
                throw new Unusable("is not a folder");
            }
            Files.createDirectories(folder);
            readManifest(folder); // A foreign or newer folder gets no lock file.
            FileChannel lock = FileChannel.open(folder.resolve(LOCK), CREATE, WRITE);
            try {
                return locked(folder, lock);
            } catch (IOException e) {
                lock.close();
                throw e;
            }
        } catch (Unusable e) {
            throw new IOException("--data: " + folder + " " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new IOException("--data: cannot use " + folder + ": " + reason(e), e);
        }
    }

    private static String reason(IOException e) {
        return e instanceof AccessDeniedException ? "permission denied for " + e.getMessage() : e.getMessage();
    }

    private static DataFolder locked(Path folder, FileChannel lock) throws IOException {
        boolean free;
        try {
            free = lock.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            free = false;
        }
        if (!free) {
            throw new Unusable("is in use by another dsqlsim serve");
        }
        DataFolder opened = new DataFolder(folder, lock, readManifest(folder));
        for (String archive : opened.manifest.archives()) {
            Path file = opened.file(archive);
            if (!Files.isRegularFile(file) || !digestOf(file).equals(archive)) {
                throw new Unusable("is damaged: " + file.getFileName()
                        + (Files.exists(file) ? " does not match its checksum" : " is missing")
                        + ". Restore the folder from a backup, or use a new one");
            }
        }
        for (Path partial : entries(folder, PARTIAL)) {
            Files.delete(partial);
        }
        if (opened.manifest.initial() == null) {
            opened.replaceManifest(opened.manifest);
        }
        return opened;
    }

    private static DataManifest readManifest(Path folder) throws IOException {
        String engine = ScratchDatabase.engineDigest();
        if (!Files.exists(folder.resolve(DataManifest.FILE))) {
            for (Path entry : entries(folder, "")) {
                String name = entry.getFileName().toString();
                if (!HARMLESS.contains(name) && !name.endsWith(PARTIAL)) {
                    throw new Unusable("is not empty and has no " + DataManifest.FILE + ". Name a new or empty folder");
                }
            }
            return DataManifest.empty(engine);
        }
        DataManifest found = DataManifest.read(folder.resolve(DataManifest.FILE));
        if (found.initial() != null && !found.engine().equals(engine) && found.isFromLaterRelease()) {
            throw new Unusable("was written by dsqlsim " + found.version()
                    + ", whose SQL engine is newer than this one. Use that version or a newer one");
        }
        return found.initial() == null ? DataManifest.empty(engine) : found;
    }

    private static List<Path> entries(Path folder, String suffix) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(each -> each.toString().endsWith(suffix)).sorted().toList();
        }
    }

    private static String digestOf(Path file) throws IOException {
        return MoreFiles.asByteSource(file).hash(Hashing.sha256()).toString();
    }

    private Path file(String archive) {
        return folder.resolve(archive + ".zip");
    }

    /** Marks the folder as in use, and returns the sentences that tell what an unclean stop has lost. */
    synchronized List<String> recover() throws IOException {
        List<String> losses = new ArrayList<>();
        List<Path> records = entries(folder, UNSAVED);
        for (Path record : records) {
            List<String> lines = Splitter.on('\n').limit(3).splitToList(new String(Files.readAllBytes(record), UTF_8));
            if (lines.size() < 3 || !lines.get(1).matches("[0-9]+")) {
                losses.add("Commits may be missing.");
            } else if (lines.get(0).equals(baseOf(lines.get(2)))) { // Otherwise the save had already finished.
                losses.add("Commits are missing: the database \"" + lines.get(2) + "\" has lost its last "
                        + (lines.get(1).equals("1") ? "commit or reset" : lines.get(1) + " commits and resets")
                        + ", and is in its state from before that run.");
            }
        }
        if (losses.isEmpty() && lock.size() > 0) {
            losses.add("No commits are missing.");
        }
        lock.write(ByteBuffer.wrap("running\n".getBytes(UTF_8)), 0);
        lock.force(true);
        for (Path record : records) {
            Files.delete(record);
        }
        return losses;
    }

    private String baseOf(String name) {
        return manifest.clusters().getOrDefault(name, NO_ARCHIVE);
    }

    synchronized @Nullable Path initialArchive() {
        return manifest.initial() == null ? null : file(manifest.initial());
    }

    synchronized @Nullable Path archiveOf(String name) {
        return manifest.clusters().containsKey(name) ? file(baseOf(name)) : null;
    }

    /** Counts a change that only a clean stop will save. The first is flushed to disk, so that it also outlives a power failure. */
    synchronized void noteChange(String name) {
        try {
            if (!unsaved.containsKey(name)) {
                unsaved.put(name, new UnsavedChanges(FileChannel.open(recordOf(name), CREATE, WRITE)));
            }
            UnsavedChanges changes = unsaved.get(name);
            changes.count++;
            changes.file.write(UTF_8.encode(baseOf(name) + "\n" + changes.count + "\n" + name), 0);
            if (changes.count == 1) {
                changes.file.force(true);
                sync(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("--data: cannot write to " + folder + ": " + reason(e), e);
        }
    }

    private Path recordOf(String name) {
        return folder.resolve(Hashing.sha256().hashString(name, UTF_8) + UNSAVED);
    }

    synchronized void saveInitial(ArchiveWriter writer) throws IOException {
        try {
            String replaced = manifest.initial();
            replaceManifest(manifest.withInitial(store(writer)));
            if (replaced != null && !manifest.archives().contains(replaced)) {
                Files.deleteIfExists(file(replaced));
            }
        } catch (IOException e) {
            throw new IOException("--data: cannot save to " + folder + ": " + reason(e), e);
        }
    }

    /** Saves the database of a name. A failure keeps its previous archive. */
    void save(String name, ArchiveWriter writer) throws IOException {
        try {
            adopt(name, store(writer));
        } catch (IOException e) {
            throw new IOException(
                    "--data: cannot save the database \"" + name + "\" to " + folder + ": " + reason(e), e);
        }
    }

    private synchronized void adopt(String name, String archive) throws IOException {
        String replaced = baseOf(name);
        replaceManifest(manifest.withCluster(name, archive));
        UnsavedChanges changes = unsaved.remove(name);
        if (changes != null) {
            changes.file.close();
            Files.deleteIfExists(recordOf(name));
        }
        if (!replaced.equals(NO_ARCHIVE) && !manifest.archives().contains(replaced)) {
            Files.deleteIfExists(file(replaced));
        }
    }

    /** Writes an archive and returns its digest. */
    private String store(ArchiveWriter writer) throws IOException {
        Path partial = Files.createTempFile(folder, "", PARTIAL);
        try {
            writer.writeTo(partial);
            String archive = digestOf(partial);
            publish(partial, file(archive));
            return archive;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private void replaceManifest(DataManifest next) throws IOException {
        Path partial = Files.writeString(folder.resolve("manifest" + PARTIAL), next.toJson() + "\n");
        publish(partial, folder.resolve(DataManifest.FILE));
        manifest = next;
    }

    private void publish(Path partial, Path target) throws IOException {
        sync(partial);
        Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
        sync(folder);
    }

    private static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, READ)) {
            channel.force(true);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        try (lock) {
            for (UnsavedChanges changes : unsaved.values()) {
                changes.file.close();
            }
            if (unsaved.isEmpty()) {
                lock.truncate(0);
            }
        }
    }
}
