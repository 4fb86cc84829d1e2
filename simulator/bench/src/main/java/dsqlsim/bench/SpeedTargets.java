package dsqlsim.bench;

import dsqlsim.bench.MeasuredCommand.CommandCost;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Measures this build against its speed targets, side by side with a baseline build. */
@Command(
        name = "SpeedTargets",
        description = "Compare the CPU time of whole processes with a baseline build.",
        footer = "Exit status: 0 all targets met; 1 a target missed or a command failed; 2 invalid arguments.")
public final class SpeedTargets implements Callable<Integer> {
    private static final String DECIDE = "decide --regions us-east-1,us-east-2 --rto 60s --rpo 0s --load ";
    private static final String SLOW_DECIDE = "decide --regions us-east-1,us-east-2 --rto 5m --rpo 5s --load ";
    private static final List<String> SCENARIOS = List.of(
            "plain",
            "speed",
            "plain-steps",
            "inserts",
            "corrected-shop",
            "distant-probe",
            "ledger",
            "slow-alarm",
            "quickstart",
            "bookings",
            "payments",
            "production",
            "two-hours",
            "zipf-hours",
            "witness-lost",
            "one-day",
            "hundred-thousand",
            "time-sync-lost",
            "long-assessed",
            "telemetry",
            "twenty-thousand");

    /** The highest ratio to the baseline's CPU time. The margin allows for the noise of a measurement. */
    private static final double SLOWDOWN_MAX = 1.05;

    @Parameters(index = "0", paramLabel = "JAR", description = "The dsqlsim.jar of the baseline build.")
    private Path baseline;

    @Parameters(
            index = "1..*",
            paramLabel = "ROW",
            description =
                    "Rows to measure: decide, first-table, decide-5000, compare, risk, risk-bounds, plain, speed, steps, "
                            + "inserts, passing, assess, large, search, phold, estimate, property, light, page, verdicts, "
                            + "two-threads, catch-up. Default: all.")
    private List<String> selected = new ArrayList<>();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Measurements per figure; the median counts. Default: 1.")
    private int rounds = 1;

    @Option(
            names = "--pin",
            paramLabel = "CORE",
            description = "Run both sides at once on one core, with taskset. Other load then affects both equally.")
    private Integer core;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            description = "Simulated time of plain, speed and steps. Default: 5m.")
    private String duration = "5m";

    @Option(
            names = "--load",
            paramLabel = "RATE",
            description = "The load of decide in verdicts and two-threads. Default: 500/s.")
    private String load = "500/s";

    @Option(names = "--large", paramLabel = "FILE", description = "A system for the row large. Repeatable.")
    private List<Path> large = new ArrayList<>();

    @Option(
            names = "--passing",
            paramLabel = "FILE",
            description = "A system without findings, for the row passing. Repeatable.")
    private List<Path> passing = new ArrayList<>();

    @Option(names = "--help", usageHelp = true, description = "Print this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads it.
    private boolean help;

    private Path directory;
    private boolean allMet = true;

    private interface TargetRow {
        void measure() throws IOException, InterruptedException;
    }

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SpeedTargets()).execute(arguments));
    }

    private Map<String, TargetRow> rows() {
        Map<String, TargetRow> rows = new LinkedHashMap<>();
        rows.put("decide", () -> againstBaseline("`decide` at 500/s", DECIDE + "500/s"));
        rows.put("first-table", this::firstTable);
        rows.put("decide-5000", () -> againstBaseline("`decide` at 5,000/s", DECIDE + "5000/s"));
        rows.put("compare", () -> againstBaseline("`compare region-loss`", "compare region-loss"));
        rows.put("risk", () -> againstBaseline("`risk region-loss`", "risk region-loss"));
        rows.put("risk-bounds", this::riskBounds);
        rows.put("plain", () -> againstBaseline("`plain`", run("plain")));
        rows.put("speed", () -> againstBaseline("`speed`", run("speed")));
        rows.put("steps", this::steps);
        rows.put("inserts", this::inserts);
        rows.put("passing", () -> assess(passing));
        rows.put("assess", () -> inOneGigabyte("assess shop"));
        rows.put("large", () -> assess(large));
        rows.put(
                "search",
                () -> againstBaseline("`explore --objectives`", "explore corrected-shop.yaml --objectives --runs 50"));
        rows.put("phold", this::phold);
        rows.put("estimate", this::estimates);
        rows.put("property", this::screenedTries);
        rows.put("light", this::lightRuns);
        rows.put("page", this::pages);
        rows.put("verdicts", this::verdicts);
        rows.put("two-threads", this::twoThreads);
        rows.put("catch-up", () -> againstBaseline("`telemetry --estimate`", "run telemetry.yaml --estimate"));
        return rows;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, TargetRow> rows = rows();
        if (!Files.isRegularFile(baseline) || !rows.keySet().containsAll(selected) || rounds < 1) {
            System.err.println("Expected an existing jar, at least one round, and rows among " + rows.keySet() + ".");
            return CommandLine.ExitCode.USAGE;
        }
        directory = Files.createTempDirectory("dsqlsim-bench");
        try {
            for (String name : SCENARIOS) {
                try (InputStream scenario = SpeedTargets.class.getResourceAsStream(name + ".yaml")) {
                    Files.copy(scenario, directory.resolve(name + ".yaml"));
                }
            }
            System.out.println(
                    "| Benchmark | Reference | This build | Ratio | Target | Met |\n|---|---|---|---|---|---|");
            for (String name : selected.isEmpty() ? rows.keySet() : selected) {
                measure(name, rows.get(name));
            }
        } finally {
            delete(directory);
        }
        return allMet ? 0 : 1;
    }

    static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        }
    }

    private void measure(String name, TargetRow row) throws IOException, InterruptedException {
        try {
            row.measure();
        } catch (IllegalStateException e) {
            System.err.println(e.getMessage());
            print(name, "", "failed", "", "", false);
        }
    }

    // ---- rows

    private void againstBaseline(String label, String line) throws IOException, InterruptedException {
        double[] seconds = sideBySide(command(baseline, line), command(null, line));
        printRatio(label, seconds[0], seconds[1], "s", SLOWDOWN_MAX);
    }

    private void firstTable() throws IOException, InterruptedException {
        List<String> arguments = words(DECIDE + "500/s --threads 2");
        MeasuredCommand command = new MeasuredCommand(null, MeasuredProcess.OPTIMISING, arguments);
        double[] seconds = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            seconds[round] = command.run(directory, List.of()).firstTableSeconds();
        }
        double median = median(seconds);
        print("`decide`: wall time to the first table, two threads", "", figure(median, "s"), "", "5 s", median <= 5);
    }

    /** Reports the architecture whose bounds on annual downtime widen most. The figures are deterministic. */
    private void riskBounds() throws IOException, InterruptedException {
        JsonNode full = riskByArchitecture(" --full");
        JsonNode shortened = riskByArchitecture("");
        int worst = 0;
        for (int i = 1; i < full.size(); i++) {
            if (width(shortened, i) / width(full, i) > width(shortened, worst) / width(full, worst)) {
                worst = i;
            }
        }
        printRatio(
                "`risk`: width of the downtime bounds, against `--full`",
                width(full, worst),
                width(shortened, worst),
                "min",
                1);
    }

    private JsonNode riskByArchitecture(String options) throws IOException, InterruptedException {
        command(null, "risk region-loss --json risk.json" + options).run(directory, List.of());
        return new ObjectMapper()
                .readTree(directory.resolve("risk.json").toFile())
                .required("designs");
    }

    private static double width(JsonNode architectures, int index) {
        JsonNode minutes = architectures.required(index).required("minutes-away");
        return minutes.required("high").asDouble() - minutes.required("low").asDouble();
    }

    private void steps() throws IOException, InterruptedException {
        double[] seconds = sideBySide(command(null, run("plain")), command(null, run("plain-steps")));
        printRatio("`plain` written as `steps`, against this build's `plain`", seconds[0], seconds[1], "s", 1.25);
    }

    private void inserts() throws IOException, InterruptedException {
        double seconds = alone(command(null, "run inserts.yaml", "-Xmx512m"));
        print("An hour of inserts at 1,000/s", "", figure(seconds, "s"), "", "runs in 512 MB", true);
    }

    private void assess(List<Path> systems) throws IOException, InterruptedException {
        for (Path file : systems) {
            Path copy = Files.createTempDirectory(directory, "system").resolve("system.yaml");
            Files.copy(file, copy);
            inOneGigabyte("`assess " + file.getFileName() + "`", "assess " + directory.relativize(copy));
        }
    }

    private void pages() throws IOException, InterruptedException {
        withPage("The README's run", "run quickstart.yaml");
        withPage(
                "The same at 2,000/s on 1,000,000 keys",
                "run quickstart.yaml --set workload.orders.arrivals=2000/s --set workload.orders.keys.space=1000000");
    }

    /** Both builds have the launcher's options for short commands, but no class cache. */
    private void withPage(String label, String line) throws IOException, InterruptedException {
        double[] seconds = sideBySide(
                new MeasuredCommand(baseline, MeasuredProcess.QUICK, words(line + " --html baseline.html")),
                new MeasuredCommand(null, MeasuredProcess.QUICK, words(line + " --html report.html")));
        printRatio(label, seconds[0], seconds[1], "s", SLOWDOWN_MAX);
    }

    private void lightRuns() throws IOException, InterruptedException {
        inOneGigabyte("run distant-probe.yaml --ranges");
        inOneGigabyte("explore ledger.yaml --objectives --runs 60 --exclude lossy-link,slow-link --no-shrink");
        inOneGigabyte("assess slow-alarm.yaml --only partition,region --set measure.pass-share=75%");
    }

    private void verdicts() throws IOException, InterruptedException {
        inOneGigabyte("assess shop --until advice");
        inOneGigabyte("assess production.yaml --until matrix");
        againstBaseline("`decide` with an RTO of 5 min", SLOW_DECIDE + load);
    }

    /** This row needs two idle cores, so the builds run in turn and are never pinned. */
    private void twoThreads() throws IOException, InterruptedException {
        List<String> arguments = words(SLOW_DECIDE + load + " --threads 2");
        double[] busyCores = new double[rounds];
        double[][] megabytes = new double[2][rounds];
        for (int round = 0; round < rounds; round++) {
            CommandCost own =
                    new MeasuredCommand(null, MeasuredProcess.OPTIMISING, arguments).run(directory, List.of());
            CommandCost other =
                    new MeasuredCommand(baseline, MeasuredProcess.OPTIMISING, arguments).run(directory, List.of());
            busyCores[round] = own.cpuSeconds() / own.wallSeconds();
            megabytes[0][round] = other.peakMegabytes();
            megabytes[1][round] = own.peakMegabytes();
        }
        double busy = median(busyCores);
        String ratio = String.format(Locale.ROOT, "%.2f", busy);
        print("`decide`, two threads: CPU time divided by wall time", "", "", ratio, "at least 1.80", busy >= 1.8);
        printRatio("`decide`, two threads: peak memory", median(megabytes[0]), median(megabytes[1]), "MB", 1.3);
    }

    private void inOneGigabyte(String line) throws IOException, InterruptedException {
        inOneGigabyte("`" + line + "`", line);
    }

    /** Each command is measured once and gets a new folder, because it would resume from an earlier one. */
    private void inOneGigabyte(String label, String line) throws IOException, InterruptedException {
        double[] seconds = new double[2];
        for (int side = 0; side < seconds.length; side++) {
            Path out = Files.createTempDirectory(directory, "light").getFileName();
            seconds[side] = command(side == 0 ? baseline : null, line + " --out " + out, "-Xmx1g")
                    .run(directory, pinned())
                    .cpuSeconds();
        }
        printRatio(label, seconds[0], seconds[1], "s", SLOWDOWN_MAX);
    }

    /** The unit is this build's run of the README's scenario. */
    private void estimates() throws IOException, InterruptedException {
        inQuickstarts(8, "run two-hours.yaml --estimate");
        inQuickstarts(6, "run zipf-hours.yaml --estimate");
        inQuickstarts(6, "run witness-lost.yaml --estimate");
        inQuickstarts(10, "run production-outage");
        for (String name : List.of("twenty-thousand", "one-day", "hundred-thousand", "time-sync-lost")) {
            inQuickstarts(12, "run " + name + ".yaml --estimate");
        }
        inQuickstarts(15, "assess long-assessed.yaml --only outage --until matrix");
    }

    private void inQuickstarts(double target, String line) throws IOException, InterruptedException {
        double[] seconds = sideBySide(
                command(null, "run quickstart.yaml --html report.html", "-Xmx1g"), command(null, line, "-Xmx1g"));
        printRatio("`" + line + "`, against the README's run", seconds[0], seconds[1], "s", target);
    }

    /** {@code explore} makes the tries of a property, here with the JVM options of the guide. */
    private void screenedTries() throws IOException, InterruptedException {
        for (String system : List.of("bookings.yaml", "payments.yaml --exclude slow-link,lossy-link")) {
            String line = "explore " + system + " --objectives --estimate --runs 50 --threads 1";
            double[] seconds = sideBySide(
                    new MeasuredCommand(null, MeasuredProcess.QUICK, words("run quickstart.yaml --html report.html")),
                    new MeasuredCommand(null, MeasuredProcess.QUICK, words(line)));
            printRatio(
                    "`" + line + "`, against the README's run",
                    seconds[0],
                    seconds[1],
                    "s",
                    system.startsWith("bookings") ? 7 : 15);
        }
    }

    private void phold() throws IOException, InterruptedException {
        for (int pending : PholdProcess.SIZES) {
            Map<String, double[]> nanos = new LinkedHashMap<>();
            for (int round = 0; round < rounds; round++) {
                for (String queue : PholdProcess.QUEUES) {
                    nanos.computeIfAbsent(queue, each -> new double[rounds])[round] =
                            PholdProcess.nanosPerEvent(queue, pending);
                }
            }
            double kernel = median(nanos.remove(PholdProcess.KERNEL));
            double ssj = nanos.values().stream()
                    .mapToDouble(SpeedTargets::median)
                    .min()
                    .orElseThrow();
            String label = String.format(Locale.ROOT, "PHOLD, %,d pending, against SSJ's fastest list", pending);
            printRatio(label, ssj, kernel, "ns", 0.5);
        }
    }

    // ---- measuring

    private String run(String scenario) {
        return "run " + scenario + ".yaml --set duration=" + duration;
    }

    /** Returns a command on one thread, with the optimising compiler. */
    private static MeasuredCommand command(Path jar, String line, String... jvmOptions) {
        List<String> options = new ArrayList<>(MeasuredProcess.OPTIMISING);
        options.addAll(List.of(jvmOptions));
        return new MeasuredCommand(jar, options, words(line.startsWith("run") ? line : line + " --threads 1"));
    }

    private static List<String> words(String line) {
        return List.of(line.split(" "));
    }

    private double alone(MeasuredCommand command) throws IOException, InterruptedException {
        double[] seconds = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            seconds[round] = command.run(directory, pinned()).cpuSeconds();
        }
        return median(seconds);
    }

    /** The median CPU seconds of two commands. Without {@code --pin} they take turns in going first. */
    private double[] sideBySide(MeasuredCommand... commands) throws IOException, InterruptedException {
        double[][] seconds = new double[2][rounds];
        for (int round = 0; round < rounds; round++) {
            int first = round % 2;
            FutureTask<CommandCost> other = new FutureTask<>(() -> commands[first].run(directory, pinned()));
            if (core == null) {
                other.run();
            } else {
                new Thread(other).start();
            }
            seconds[1 - first][round] =
                    commands[1 - first].run(directory, pinned()).cpuSeconds();
            try {
                seconds[first][round] = other.get().cpuSeconds();
            } catch (ExecutionException e) {
                throw new IllegalStateException(e.getCause().getMessage(), e);
            }
        }
        return new double[] {median(seconds[0]), median(seconds[1])};
    }

    private List<String> pinned() {
        return core == null ? List.of() : List.of("taskset", "-c", String.valueOf(core));
    }

    private static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    // ---- printing

    private void printRatio(String label, double reference, double measured, String unit, double target) {
        String ratio = String.format(Locale.ROOT, "%.2f", measured / reference);
        String limit = String.format(Locale.ROOT, "%.2f", target);
        print(label, figure(reference, unit), figure(measured, unit), ratio, limit, measured <= target * reference);
    }

    private static String figure(double value, String unit) {
        return String.format(Locale.ROOT, "%.1f %s", value, unit);
    }

    private void print(String label, String reference, String measured, String ratio, String target, boolean met) {
        allMet &= met;
        System.out.println(
                "| " + String.join(" | ", label, reference, measured, ratio, target, met ? "yes" : "no") + " |");
    }
}
