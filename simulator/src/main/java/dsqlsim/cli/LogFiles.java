package dsqlsim.cli;

import dsqlsim.importer.logformat.LogReader;
import dsqlsim.pgbench.LogImport;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.SharedText;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.zip.ZipException;

/** Streams the files of a log into an import, in the order of their first entries. */
final class LogFiles {
    /** {@code bytes} is negative for a pipe, which can be read only once. */
    private record LogFile(String name, long bytes, long firstMicros) {}

    private final DoubleConsumer progress;
    private final long totalBytes;
    private long readBytes;

    private LogFiles(DoubleConsumer progress, long totalBytes) {
        this.progress = progress;
        this.totalBytes = totalBytes;
    }

    static void read(List<String> names, LogImport log, DoubleConsumer progress) throws InvalidScenario {
        List<LogFile> files = new ArrayList<>();
        Set<Path> seen = new LinkedHashSet<>();
        for (String name : names) {
            files.add(inspect(name, names.size() > 1, seen));
        }
        boolean regular = files.stream().allMatch(each -> each.bytes() >= 0);
        if (regular) {
            files.sort(Comparator.comparingLong(LogFile::firstMicros).thenComparing(LogFile::name));
        }
        LogFiles reading = new LogFiles(
                progress, regular ? files.stream().mapToLong(LogFile::bytes).sum() : 0);
        for (LogFile file : files) {
            try (InputStream stream = reading.counted(open(file.name()))) {
                log.read(SharedText.path(file.name(), names), stream);
            } catch (IOException e) {
                throw problem(file.name(), e);
            }
        }
    }

    private static LogFile inspect(String name, boolean needsTime, Set<Path> seen) throws InvalidScenario {
        if (name.equals(InputFiles.STANDARD_STREAM)) {
            return new LogFile(name, -1, 0);
        }
        try {
            Path path = Path.of(name);
            if (Files.isDirectory(path)) {
                throw InputFiles.problem(name, "this is a folder; name the log files in it");
            }
            if (Files.exists(path) && !Files.isRegularFile(path)) {
                return new LogFile(name, -1, 0);
            }
            if (!seen.add(path.toRealPath())) {
                throw InputFiles.problem(name, "the file is given twice");
            }
            try (InputStream stream = open(name)) {
                return new LogFile(name, Files.size(path), needsTime ? LogReader.firstMicros(stream) : 0);
            }
        } catch (IOException e) {
            throw problem(name, e);
        } catch (InvalidPathException e) {
            throw InputFiles.problem(name, InputFiles.invalidName(name));
        }
    }

    private static InputStream open(String name) throws IOException {
        return name.equals(InputFiles.STANDARD_STREAM) ? System.in : Files.newInputStream(Path.of(name));
    }

    private static InvalidScenario problem(String name, IOException failure) {
        String reason = "cannot read the file: " + failure.getMessage();
        if (failure instanceof NoSuchFileException) {
            reason = "no such file";
        } else if (failure instanceof AccessDeniedException) {
            reason = "permission denied";
        } else if (failure instanceof ZipException || failure instanceof EOFException) {
            reason = "the gzip file is damaged";
        }
        return InputFiles.problem(name, reason);
    }

    private InputStream counted(InputStream stream) {
        return new FilterInputStream(stream) {
            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                int count = in.read(bytes, from, length);
                readBytes += Math.max(0, count);
                if (totalBytes > 0) {
                    progress.accept(Math.min(1, (double) readBytes / totalBytes));
                }
                return count;
            }

            // A pipe cannot tell, and gzip reads its next member only if bytes seem to be available.
            @Override
            public int available() {
                return 1;
            }
        };
    }
}
