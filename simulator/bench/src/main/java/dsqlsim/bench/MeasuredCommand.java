package dsqlsim.bench;

import dsqlsim.cli.Main;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One dsqlsim command in a process of its own.
 *
 * @param jar the build to run, or null for the build on this class path
 * @param jvmOptions options in addition to those that the launcher always passes
 */
record MeasuredCommand(Path jar, List<String> jvmOptions, List<String> arguments) {
    /** A row of a comparison table starts with the name of an architecture. */
    private static final Pattern TABLE_ROW = Pattern.compile("\\s*dsql-\\S+\\s.*");

    private static final int USAGE_ERROR = 2;
    private static final int INTERNAL_ERROR = 70;

    /**
     * The cost of a command.
     *
     * @param cpuSeconds CPU time of the whole process, including start-up, JIT compilation and garbage collection
     * @param wallSeconds the time from the start of the process to its end
     * @param peakMegabytes the highest resident memory, or NaN on a system other than Linux
     * @param firstTableSeconds wall time until the first row of a comparison table, or NaN if there was none
     */
    record CommandCost(double cpuSeconds, double wallSeconds, double peakMegabytes, double firstTableSeconds) {}

    /** Runs the command in a directory. {@code prefix} precedes {@code java}, for example to pin it to a core. */
    CommandCost run(Path directory, List<String> prefix) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(prefix);
        command.addAll(MeasuredProcess.java(jvmOptions));
        command.addAll(List.of("-cp", classPath(), CommandProcess.class.getName()));
        command.addAll(arguments);
        long started = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        StringBuilder output = new StringBuilder();
        double firstTable = Double.NaN;
        try (var lines = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (Double.isNaN(firstTable) && TABLE_ROW.matcher(line).matches()) {
                    firstTable = (System.nanoTime() - started) / 1e9;
                }
                output.append(line).append('\n');
            }
        }
        MeasuredProcess measured = MeasuredProcess.read(process.waitFor(), output.toString(), arguments);
        double wall = (System.nanoTime() - started) / 1e9;
        return new CommandCost(measured.seconds(), wall, measured.amount(), firstTable);
    }

    /** The jar comes first, so that it supplies every class and resource of the simulator. */
    String classPath() {
        String own = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(each -> new File(each).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        return jar == null ? own : jar.toAbsolutePath() + File.pathSeparator + own;
    }

    /** The entry point of the measured process. A missed objective is a valid answer; an error is not. */
    static final class CommandProcess {
        private CommandProcess() {}

        public static void main(String[] arguments) throws IOException {
            int status = Main.run(null, arguments);
            MeasuredProcess.print(peakMegabytes());
            System.exit(status == USAGE_ERROR || status == INTERNAL_ERROR ? status : 0);
        }

        private static double peakMegabytes() throws IOException {
            Path status = Path.of("/proc/self/status");
            if (!Files.exists(status)) {
                return Double.NaN;
            }
            return Files.readAllLines(status).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                    .findFirst()
                    .orElse(Double.NaN);
        }
    }
}
