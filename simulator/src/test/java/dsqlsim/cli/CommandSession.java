package dsqlsim.cli;

import dsqlsim.scenario.Library;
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
import java.util.List;
import java.util.stream.Collectors;

/**
 * A process that runs commands one after the other in a folder of its own, so that the paths in them mean what they say. One for
 * many commands: most of what a short command costs is a Java that has not warmed up.
 */
final class CommandSession implements AutoCloseable {
    private static final String BETWEEN = "\u001f";

    private final Path folder;
    private final Process process;
    private final DataInputStream answers;

    /** What a command printed as its result and beside it, and its exit status. */
    record Outcome(int status, String printed, String beside) {}

    CommandSession(Path folder) throws IOException {
        this.folder = folder;
        Files.createDirectory(folder.resolve("scenarios"));
        for (String each : Library.NAMES) {
            Files.writeString(folder.resolve("scenarios/" + each + ".yaml"), Library.bundled(each));
        }
        Path samples = Files.createDirectories(folder.resolve("docs/import-sample"));
        for (String each : List.of("schema.sql", "postgresql.csv.gz", "plan.json")) {
            Files.copy(Path.of("../docs/import-sample", each), samples.resolve(each));
        }
        Files.copy(Path.of("../docs/quickstart.yaml"), folder.resolve("docs/quickstart.yaml"));
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        Boolean.getBoolean("dsqlsim.full") ? "-XX:MaxInlineLevel=6" : "-XX:TieredStopAtLevel=1",
                        "-Xmx1g",
                        "-Ddsqlsim.command=./dsqlsim",
                        "-Ddsqlsim.terminals=",
                        "-cp",
                        classPath(),
                        CommandSession.class.getName())
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        answers = new DataInputStream(process.getInputStream());
    }

    /** A page speaks of {@code mine.yaml}, which it makes, or which is the reader's. */
    void begin(DocumentedPage page) throws IOException {
        Files.deleteIfExists(folder.resolve("mine.yaml"));
        if (page.commands.stream().noneMatch(each -> each.name().equals("init"))) {
            Files.writeString(folder.resolve("mine.yaml"), Library.bundled("region-loss"));
        }
    }

    /** The reader writes what the page says into it. */
    void write(DocumentedPage page) throws IOException {
        if (!page.scenario.isEmpty()) {
            Files.writeString(folder.resolve("mine.yaml"), page.scenario);
        }
    }

    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(each -> Path.of(each).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    Outcome run(List<String> arguments) throws IOException {
        process.getOutputStream().write((String.join(BETWEEN, arguments) + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        int status = answers.readInt();
        return new Outcome(status, text(), text());
    }

    private String text() throws IOException {
        return new String(answers.readNBytes(answers.readInt()), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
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
