package dsqlsim.serve.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import org.tukaani.xz.XZInputStream;

/** Unpacks the PostgreSQL build from the class path into the user's cache, once. */
final class PostgresBinaries {
    private static final int BLOCK = 512;

    private PostgresBinaries() {}

    /** Returns the directory that holds {@code bin/postgres}. It is in {@code temporary} if the user has no cache. */
    static Path locate(boolean root, Path temporary) throws IOException {
        String system = System.getProperty("os.name");
        String processor = System.getProperty("os.arch");
        URL archive = builds(system, processor).stream()
                .map(build -> PostgresBinaries.class.getResource("/postgres-" + build + ".txz"))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow(() -> new IOException("this build has no PostgreSQL for " + system + " on " + processor));
        // The size tells the builds apart.
        Path home = cache(root, temporary)
                .resolve("postgres-" + machine(processor) + "-"
                        + archive.openConnection().getContentLengthLong());
        if (!Files.isDirectory(home)) {
            install(archive, home);
        }
        return home;
    }

    /** The builds that run on a platform. Both builds for macOS hold the same universal binaries. */
    static List<String> builds(String system, String processor) {
        if (system.startsWith("Mac")) {
            return List.of("darwin-arm_64", "darwin-x86_64");
        }
        return system.equals("Linux") ? List.of("linux-" + machine(processor)) : List.of();
    }

    private static String machine(String processor) {
        return switch (processor) {
            case "aarch64", "arm64" -> "arm_64";
            case "amd64" -> "x86_64";
            default -> processor;
        };
    }

    /** PostgreSQL does not run as root, so root's copy must be where other users can read it. */
    private static Path cache(boolean root, Path temporary) throws IOException {
        String chosen = System.getenv("DSQLSIM_CACHE");
        if (chosen != null && !chosen.isEmpty()) {
            try {
                return Files.createDirectories(Path.of(chosen).toAbsolutePath());
            } catch (IOException e) {
                throw new IOException("cannot create the directory " + chosen + " that DSQLSIM_CACHE names", e);
            }
        }
        if (root && Files.isWritable(Path.of("/var/cache"))) {
            return permit(Files.createDirectories(Path.of("/var/cache/dsqlsim")), true);
        }
        if (root) {
            return temporary;
        }
        String caches = System.getenv("XDG_CACHE_HOME");
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        Path cache =
                (caches == null || caches.isEmpty() ? Path.of(home, ".cache") : Path.of(caches)).resolve("dsqlsim");
        try {
            Path created = Files.createDirectories(cache.toAbsolutePath());
            return Files.isWritable(created) ? created : temporary;
        } catch (IOException e) { // Containers often have no writable home.
            return temporary;
        }
    }

    private static void install(URL archive, Path home) throws IOException {
        Path partial = permit(Files.createTempDirectory(home.getParent(), "partial-"), true);
        try (InputStream tar = new XZInputStream(new BufferedInputStream(archive.openStream(), 1 << 16))) {
            untar(tar, partial);
            Files.move(partial, home);
        } catch (IOException e) {
            MoreFiles.deleteRecursively(partial, RecursiveDeleteOption.ALLOW_INSECURE);
            if (!Files.isDirectory(home)) { // Otherwise another process was faster.
                throw e;
            }
        }
    }

    private static void untar(InputStream tar, Path into) throws IOException {
        String longName = null;
        for (byte[] header = tar.readNBytes(BLOCK);
                header.length == BLOCK && header[0] != 0;
                header = tar.readNBytes(BLOCK)) {
            int size = Integer.parseInt(text(header, 124, 12).strip(), 8);
            byte[] content = tar.readNBytes(size);
            tar.skipNBytes(Math.floorMod(-size, BLOCK));
            String prefix = header[262] == 0 ? text(header, 345, 155) : ""; // Only the POSIX format has a prefix.
            Path file = into.resolve(prefix)
                    .resolve(longName != null ? longName : text(header, 0, 100))
                    .normalize();
            longName = header[156] == 'L' ? text(content, 0, size) : null;
            if (!file.startsWith(into)) {
                throw new IOException("the archive of PostgreSQL is damaged");
            }
            switch (header[156]) {
                case '5' -> permit(Files.createDirectories(file), true);
                case '2' -> Files.createSymbolicLink(inParent(file), Path.of(text(header, 157, 100)));
                case '1' -> Files.copy(into.resolve(text(header, 157, 100)), inParent(file));
                case '0', 0 ->
                    permit(
                            Files.write(inParent(file), content),
                            (Integer.parseInt(text(header, 100, 8).strip(), 8) & 0100) != 0);
                default -> {}
            }
        }
    }

    private static Path inParent(Path file) throws IOException {
        permit(Files.createDirectories(file.getParent()), true);
        return file;
    }

    private static Path permit(Path file, boolean executable) throws IOException {
        return Files.setPosixFilePermissions(
                file, PosixFilePermissions.fromString(executable ? "rwxr-xr-x" : "rw-r--r--"));
    }

    private static String text(byte[] bytes, int from, int lengthMax) {
        int length = 0;
        while (length < lengthMax && bytes[from + length] != 0) {
            length++;
        }
        return new String(bytes, from, length, UTF_8);
    }
}
