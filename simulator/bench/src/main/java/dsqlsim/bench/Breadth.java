package dsqlsim.bench;

import dsqlsim.bench.BreadthRows.BreadthRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures how the cost of each kind of work grows with its size. */
@Command(
        name = "Breadth",
        description = "Measure each row at its usual size and at ten times that size. Needs GNU time and timeout, and"
                + " pgbench for the rows of serve.",
        footer = "Exit status: 0 all targets met; 1 a target missed or a job failed; 2 invalid arguments.")
public final class Breadth implements Callable<Integer> {
    private static final int GROWTH = 10;
    private static final double MEGABYTES_MAX = 1000;
    private static final double VERSUS_MAX = 2;
    private static final int TIMED_OUT = 124;

    @Parameters(paramLabel = "ROW", description = "Rows to measure. Default: all. An unknown name lists them.")
    private List<String> selected = new ArrayList<>();

    @Option(names = "--command", paramLabel = "F", description = "The launcher to measure. Default: ./dsqlsim.")
    private Path launcher = Path.of("dsqlsim");

    @Option(
            names = "--jar",
            paramLabel = "F",
            description = "The jar for the Java API's rows. Default: simulator/target/dsqlsim.jar beside the launcher.")
    private Path jar;

    @Option(names = "--limit", paramLabel = "SECONDS", description = "The wall time of one job. Default: 300.")
    private int limitSeconds = 300;

    @Option(names = "--help", usageHelp = true, description = "Print this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads it.
    private boolean help;

    private final Map<String, BreadthRow> rows = BreadthRows.all();
    private final Map<String, JobCost> measured = new LinkedHashMap<>();

    /** The CPU time of a job and its children, and the peak memory of the largest. Status 1 is a verdict, and no failure. */
    private record JobCost(double seconds, double megabytes, int status) {
        boolean isComplete() {
            return status <= 1;
        }

        String text() {
            return isComplete() || status == TIMED_OUT ? (isComplete() ? "" : ">") + figure(seconds) : "failed";
        }
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Breadth()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!Files.isExecutable(launcher) || !rows.keySet().containsAll(selected) || limitSeconds < 1) {
            System.err.println("Expected a launcher, a positive limit, and rows among " + rows.keySet() + ".");
            return CommandLine.ExitCode.USAGE;
        }
        // Neither the build nor the class cache may count.
        ProcessBuilder prepare = new ProcessBuilder(launcher.toAbsolutePath().toString(), "--version").inheritIO();
        prepare.environment().put("DSQLSIM_PREPARE", "1");
        prepare.start().waitFor();
        System.out.println("\n| Row | Usual size | CPU s | Ten times | Ratio | Target | Peak MB | Met |\n"
                + "|---|---|--:|--:|--:|--:|--:|---|");
        boolean allMet = true;
        for (String name : selected.isEmpty() ? rows.keySet() : selected) {
            allMet &= report(rows.get(name));
        }
        return allMet ? 0 : 1;
    }

    private boolean report(BreadthRow row) throws IOException, InterruptedException {
        JobCost usual = cost(row, 1);
        boolean grows = row.size() > 0 && usual.isComplete();
        JobCost large = grows ? cost(row, GROWTH) : usual;
        double ratio = large.seconds / usual.seconds;
        boolean met = large.isComplete() && ratio <= row.target() && large.megabytes <= MEGABYTES_MAX;
        print(
                met,
                row.name(),
                row.size() > 0 ? row.size() + " " + row.unit() : "",
                usual.text(),
                grows ? large.text() : "",
                grows ? figure(ratio) : "",
                grows ? row.target() : "",
                Math.round(large.megabytes));
        if (row.versus() == null) {
            return met;
        }
        JobCost other = cost(rows.get(row.versus()), GROWTH);
        double time = large.seconds / other.seconds;
        double memory = large.megabytes / other.megabytes;
        boolean close = large.isComplete() && other.isComplete() && Math.max(time, memory) <= VERSUS_MAX;
        print(close, row.name(), "against " + row.versus(), "", "", figure(time), VERSUS_MAX, figure(memory) + " x");
        return met && close;
    }

    private JobCost cost(BreadthRow row, int factor) throws IOException, InterruptedException {
        String key = row.name() + factor;
        if (!measured.containsKey(key)) {
            Path directory = Files.createTempDirectory("dsqlsim-breadth");
            try {
                measured.put(key, measure(row, factor * row.size(), directory));
            } finally {
                SpeedTargets.delete(directory);
            }
        }
        return measured.get(key);
    }

    private JobCost measure(BreadthRow row, int size, Path directory) throws IOException, InterruptedException {
        for (Map.Entry<String, String> file : row.files(size).entrySet()) {
            Files.createDirectories(directory.resolve(file.getKey()).getParent());
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        JobCost cost = null;
        for (String step : row.steps(size)) {
            cost = run(step, directory);
            if (!cost.isComplete()) {
                String output = Files.readString(directory.resolve("output"));
                System.err.println(row.name() + ": '" + step + "' ended with status " + cost.status + ": "
                        + output.substring(Math.max(0, output.length() - 1000)));
                break;
            }
        }
        return cost;
    }

    private JobCost run(String step, Path directory) throws IOException, InterruptedException {
        Path absolute = launcher.toAbsolutePath();
        Path library = jar != null ? jar.toAbsolutePath() : absolute.resolveSibling("simulator/target/dsqlsim.jar");
        List<String> java = MeasuredProcess.java(MeasuredProcess.QUICK);
        java.addAll(List.of("-cp", "$JAVA_PATH", BreadthApi.class.getName()));
        String line = step.startsWith("java ")
                ? "\"" + String.join("\" \"", java) + "\"" + step.substring("java".length())
                : step.startsWith("sh ") ? step : "\"$DSQLSIM\" " + step;
        ProcessBuilder job = new ProcessBuilder(
                        "time",
                        "-q",
                        "-o",
                        "cost",
                        "-f",
                        "%U %S %M",
                        "timeout",
                        "-k",
                        "10",
                        "" + limitSeconds,
                        "sh",
                        "-c",
                        "exec " + line)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        job.environment().put("DSQLSIM", absolute.toString());
        job.environment().put("JAVA_PATH", new MeasuredCommand(library, List.of(), List.of()).classPath());
        int status = job.start().waitFor();
        String[] words = Files.readString(directory.resolve("cost")).strip().split(" ", -1);
        double seconds = Double.parseDouble(words[0]) + Double.parseDouble(words[1]);
        return new JobCost(seconds, Double.parseDouble(words[2]) / 1024, status);
    }

    private static void print(boolean met, Object... cells) {
        for (Object each : cells) {
            System.out.print("| " + each + " ");
        }
        System.out.println(met ? "| yes |" : "| no |");
    }

    private static String figure(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }
}
