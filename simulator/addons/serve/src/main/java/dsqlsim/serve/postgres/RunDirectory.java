package dsqlsim.serve.postgres;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** The temporary directory of one process. A lock shows that its owner lives, so the next start can remove what a kill left behind. */
public final class RunDirectory implements AutoCloseable {
    private static final String PREFIX = "dsqlsim-serve-";
    private static final String LOCK = "owner.lock";

    private final Path path;
    private final FileChannel lock;

    /** Creates a directory in {@code parent}, and removes the abandoned ones of the same user. */
    public RunDirectory(Path parent) throws IOException {
        String own = PREFIX + ProcessHandle.current().pid() + "-";
        path = Files.createTempDirectory(parent, own).toRealPath();
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx--x--x"));
        Path unlocked = path.resolve(LOCK + ".new");
        lock = FileChannel.open(unlocked, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        lock.lock();
        Files.move(unlocked, path.resolve(LOCK));
        try (DirectoryStream<Path> others = Files.newDirectoryStream(path.getParent(), PREFIX + "*")) {
            for (Path other : others) {
                // Closing any channel to a file releases this process's lock on it, so its own directories are skipped.
                if (!other.getFileName().toString().startsWith(own)) {
                    removeIfAbandoned(other);
                }
            }
        }
    }

    private void removeIfAbandoned(Path other) {
        try {
            if (!Files.isDirectory(other, NOFOLLOW_LINKS)
                    || !Files.getOwner(other).equals(Files.getOwner(path))) {
                return;
            }
            try (FileChannel channel = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
                if (channel.tryLock() != null) {
                    stopServers(other);
                    MoreFiles.deleteRecursively(other, RecursiveDeleteOption.ALLOW_INSECURE);
                }
            }
        } catch (IOException | NumberFormatException e) {
            // It is not a run directory, or another process is removing it.
        }
    }

    private static void stopServers(Path run) throws IOException {
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(run, "data*")) {
            for (Path data : directories) {
                stopServer(data);
            }
        }
    }

    /** Kills the server of a data directory, if the recorded process still is that server. */
    private static void stopServer(Path data) throws IOException {
        Path record = data.resolve("postmaster.pid");
        List<String> lines = Files.exists(record) ? Files.readAllLines(record) : List.of();
        if (!lines.isEmpty()) {
            ProcessHandle.of(Math.abs(Long.parseLong(lines.get(0).strip())))
                    .filter(server -> server.info().commandLine().orElse("").contains(data.toString()))
                    .ifPresent(server -> {
                        List<ProcessHandle> backends = server.children().toList();
                        server.destroyForcibly();
                        backends.forEach(ProcessHandle::destroyForcibly);
                    });
        }
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        try {
            if (Files.exists(path)) {
                stopServers(path);
                MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } finally {
            lock.close();
        }
    }
}
