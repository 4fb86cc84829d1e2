package dsqlsim.cli;

import dsqlsim.scenario.parse.Library;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs commands in a folder of their own, so that relative paths work as they do for users. All sessions share one JVM and its folder,
 * because a cold JVM costs more than a short command. A new session waits until the previous one is closed.
 */
final class CommandSession implements AutoCloseable {
    private static final String BETWEEN = "\u001f";

    private static final Semaphore OPEN_SESSION = new Semaphore(1);

    /** The working folder. A new session empties it, and removes its siblings. */
    static final Path FOLDER = Path.of(
                    "target", "commands-" + ProcessHandle.current().pid(), "work")
            .toAbsolutePath();

    /** Null before the first command. The process ends when this JVM closes its input. */
    private static Process process;

    /** What a command printed as its result and beside it, and its exit status. */
    record Outcome(int status, String printed, String beside) {}

    CommandSession() throws IOException {
        OPEN_SESSION.acquireUninterruptibly();
        try {
            resetFolder();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private static void resetFolder() throws IOException {
        try (Stream<Path> files = Files.walk(Files.createDirectories(FOLDER).getParent())) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!FOLDER.startsWith(file)) {
                    Files.delete(file);
                }
            }
        }
        Files.createDirectory(FOLDER.resolve("scenarios"));
        for (String each : Library.NAMES) {
            Files.writeString(FOLDER.resolve("scenarios/" + each + ".yaml"), Library.bundled(each));
        }
        for (String folder : List.of("docs/import-sample", "docs/review", "docs/witness")) {
            Path copy = Files.createDirectories(FOLDER.resolve(folder));
            try (Stream<Path> files = Files.list(Path.of("..", folder))) {
                for (Path each : files.toList()) {
                    Files.copy(each, copy.resolve(each.getFileName()));
                }
            }
        }
        Files.copy(Path.of("../docs/quickstart.yaml"), FOLDER.resolve("docs/quickstart.yaml"));
    }

    private static Process start() throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        Boolean.getBoolean("dsqlsim.full") ? "-XX:MaxInlineLevel=6" : "-XX:TieredStopAtLevel=1",
                        "-Xmx1g",
                        "-Ddsqlsim.command=./dsqlsim",
                        "-Ddsqlsim.terminals=",
                        "-cp",
                        classPath(),
                        CommandSession.class.getName())
                .directory(FOLDER.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** A page speaks of {@code mine.yaml}, which it makes, or which is the reader's. */
    void begin(DocumentedPage page) throws IOException {
        Files.deleteIfExists(FOLDER.resolve("mine.yaml"));
        if (page.commands.stream().noneMatch(each -> each.name().equals("init"))) {
            Files.writeString(FOLDER.resolve("mine.yaml"), Library.bundled("region-loss"));
        }
    }

    /** The reader writes what the page says into it. */
    void write(DocumentedPage page) throws IOException {
        if (!page.scenario.isEmpty()) {
            Files.writeString(FOLDER.resolve("mine.yaml"), page.scenario);
        }
    }

    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(each -> Path.of(each).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    Outcome run(List<String> arguments) throws IOException {
        if (process == null || !process.isAlive()) {
            process = start();
        }
        DataInputStream answers = new DataInputStream(process.getInputStream());
        process.getOutputStream().write((String.join(BETWEEN, arguments) + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        int status = answers.readInt();
        return new Outcome(status, text(answers), text(answers));
    }

    private static String text(DataInputStream answers) throws IOException {
        return new String(answers.readNBytes(answers.readInt()), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        OPEN_SESSION.release();
    }

    /** The process: a line is a command. */
    public static void main(String[] none) throws IOException {
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        DataOutputStream answers = new DataOutputStream(System.out);
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            StringWriter printed = new StringWriter();
            StringWriter beside = new StringWriter();
            answers.writeInt(Main.commandLine(new PrintWriter(printed), new PrintWriter(beside))
                    .execute(line.split(BETWEEN, -1)));
            for (StringWriter each : List.of(printed, beside)) {
                byte[] text = each.toString().getBytes(StandardCharsets.UTF_8);
                answers.writeInt(text.length);
                answers.write(text);
            }
            answers.flush();
        }
    }
}
