package dsqlsim.serve.postgres;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Copies, archives and removes the data directories of stopped servers. */
final class DataFiles {
    private DataFiles() {}

    /** Lists a directory and its contents, with each directory before its entries. */
    private static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.toList();
        }
    }

    static void copy(Path from, Path to) throws IOException {
        for (Path file : tree(from)) {
            Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    static void delete(Path data) throws IOException {
        if (Files.exists(data)) {
            MoreFiles.deleteRecursively(data, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    static void archive(Path data, Path archive) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(archive)))) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (Path file : tree(data)) {
                if (!Files.isDirectory(file)) {
                    zip.putNextEntry(new ZipEntry(data.relativize(file).toString()));
                    Files.copy(file, zip);
                } else if (!file.equals(data)) {
                    zip.putNextEntry(new ZipEntry(data.relativize(file) + "/"));
                }
            }
        }
    }

    static void extract(Path archive, Path data, PostgresPrograms programs) throws IOException {
        programs.createDirectory(data);
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                Path file = data.resolve(entry.getName()).normalize();
                if (!file.startsWith(data)) {
                    throw new IOException(archive + " is damaged");
                }
                if (entry.isDirectory()) {
                    programs.createDirectory(file);
                    continue;
                }
                try (InputStream content = zip.getInputStream(entry)) {
                    Files.copy(content, file);
                }
                programs.own(file);
            }
        }
    }
}
