package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.Extent;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A row of a study that fails shows a figure beyond its limit. The test reads only the printed tables and charts. */
@Tag("slow")
class DecidingFigureTest implements AnswerProperty {
    /** A printed figure has three digits. */
    private static final double ROUNDING = 0.005;

    private static final Pattern FIGURE = Pattern.compile("([\\d.,]+) ?(us|ms|s|min|h|%)?");
    private static final Pattern EXPECTATION = Pattern.compile("\\S+ ([<>=]+) (\\S+)");

    /** The downtime varies by some seconds, and the first seed has a short one. */
    private static final String CRASH = """
            dsqlsim: 1
            duration: 40s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            settings: {aurora.dns-update: 'uniform(1s, 8s)', aurora.dns-ttl: 1s, aurora.failover-detect: 1s}
            workload: [{name: app, arrivals: 5/s, transactions: {writes: 1}, timeout: 1s}]
            faults: [{id: first, at: 3s, crash: {role: writer}}]
            """;

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    @Searched(SearchArea.ANSWERS)
    void aFailingRowShowsAFigureBeyondItsLimit() throws Exception {
        checkAll(UserSystem.sequence(2));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        String text = system.withFault();
        RunResult first = firstRun(text);
        // The first seed only just meets these limits, so further seeds often decide.
        double rto = justAbove(first);
        String expectation = system.choices.any(
                "rto <= " + number(rto) + "s",
                "latency.transaction.p99 <= " + number(1.02 * metric(first, "latency.transaction.p99")) + "s",
                "availability >= " + number(99.9 * metric(first, "availability")) + "%");
        boolean asObjective = system.choices.any("objective", "expectation").equals("objective");
        text += asObjective
                ? UserSystem.objectives("rto: " + number(rto) + "s, rpo: 0s")
                : UserSystem.objectives("rto: 1h") + "expect: ['" + expectation + "']\n";
        double limit = asObjective ? rto : 3600;
        if (system.choices.any("sweep", "sweep", "compare").equals("sweep")) {
            String repeat = system.choices.any("--set=warmup=1s", "--repeat=2");
            checkRows(limit, text, "sweep", repeat, "--vary=network.connection-timeout=3s,20s");
        } else {
            checkRows(limit, text, "compare", "--architectures=" + system.architecture);
        }
    }

    @Test
    @Tag("long")
    void furtherSeedsDecideTheFigureOfAnObjective() throws Exception {
        double rto = justAbove(firstRun(CRASH));
        String text = CRASH + "objectives: {rto: " + number(rto) + "s}\n";
        Path page = folder.resolve("sweep.html");

        List<Map<String, String>> rows =
                checkRows(rto, text, "sweep", "--vary=workload.app.timeout=1s", "--html=" + page);

        assertThat(rows).singleElement().satisfies(row -> {
            assertThat(row).containsEntry("Result", "FAIL");
            assertThat(Files.readString(page).replace('\u00a0', ' '))
                    .contains("<title>" + row.get("RTO") + " FAIL</title>", "further seeds decided", "limit: ");
        });
    }

    @Test
    @Tag("long")
    void furtherSeedsDecideTheFigureOfAnExpectation() throws Exception {
        for (String[] command : List.of(
                new String[] {"sweep", "--vary=workload.app.timeout=5s"},
                new String[] {"compare", "--architectures=aurora-global"})) {
            assertThat(checkRows(3600, ConfirmationTest.LUCKY, command[0], command[1]))
                    .singleElement()
                    .satisfies(row -> assertThat(row.get("lost == 0")).matches("[1-9]\\d* FAIL"));
        }
    }

    @Test
    void aMissIsNotHiddenByALongerOutageThatPasses() throws Exception {
        String text = CRASH.replace("40s", "70s")
                        .replace("writer}}]", "writer}}, {id: second, at: 25s, for: 25s, region-outage: us-east-1}]")
                + "objectives: {rto: 1s, region: {rto: 10m}}\n";

        Map<String, String> row = checkRows(1, text, "sweep", "--repeat=1", "--vary=workload.app.timeout=1s")
                .getFirst();

        assertThat(figure(row.get("RTO of first"))).isBetween(1.0, 20.0);
        assertThat(figure(row.get("RTO"))).isGreaterThan(20);
    }

    private static RunResult firstRun(String text) throws Exception {
        return ResultJson.read(CommandAnswer.of(text, "run", "--set=" + OneSeed.OVERRIDE, "--json=-")
                .text());
    }

    private static double justAbove(RunResult first) {
        Extent downtime = Summarizer.studyOf(first).downtime();
        return Double.parseDouble(number(0.1 + 1.02 * (downtime == null ? 0 : downtime.seconds())));
    }

    private static double metric(RunResult run, String name) {
        Double value = run.metrics().get(name);
        return value == null ? 1 : value;
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, "%.4f", value);
    }

    /** Returns the cells of each row by their column. */
    private List<Map<String, String>> checkRows(double rto, String text, String command, String... options)
            throws Exception {
        Path markdown = Files.createTempFile("study", ".md");
        try {
            CommandAnswer answer = CommandAnswer.of(
                    text,
                    command,
                    Stream.concat(Arrays.stream(options), Stream.of("--markdown=" + markdown))
                            .toArray(String[]::new));
            List<Map<String, String>> rows = rows(Files.readString(markdown));
            assertThat(rows).as(answer.text()).isNotEmpty();
            rows.forEach(row -> checkRow(row, rto, answer.text()));
            return rows;
        } finally {
            Files.delete(markdown);
        }
    }

    private static void checkRow(Map<String, String> row, double rto, String report) {
        boolean shown = false;
        for (Map.Entry<String, String> cell : row.entrySet()) {
            Matcher limit = EXPECTATION.matcher(cell.getKey());
            if (limit.matches() && cell.getValue().endsWith("FAIL")) {
                assertThat(isBeyond(cell.getValue(), limit.group(1), figure(limit.group(2))))
                        .as("%s in %s", cell, report)
                        .isTrue();
                shown = true;
            }
        }
        // An outage that no objective covers has no limit to exceed.
        if (row.getOrDefault("Result", "").startsWith("FAIL") && !report.matches("(?s).*objective\\s+covers.*")) {
            assertThat(shown
                            || isBeyond(row.getOrDefault("RTO", "0 s"), "<=", rto)
                            || !row.getOrDefault("Data loss", "none").equals("none"))
                    .as("a figure beyond its limit in %s of %s", row, report)
                    .isTrue();
        }
    }

    /** A cell without a number names an outage without an end. */
    private static boolean isBeyond(String cell, String comparison, double bound) {
        if (!cell.matches(".*\\d.*")) {
            return cell.matches("(until the repair|not recovered|still degraded|down|no final value).*");
        }
        double figure = figure(cell);
        return comparison.startsWith(">")
                ? figure <= bound * (1 + ROUNDING)
                : figure >= bound * (1 - ROUNDING) && figure > 0;
    }

    private static double figure(String text) {
        Matcher found = FIGURE.matcher(text);
        assertThat(found.find()).as(text).isTrue();
        double unit = switch (String.valueOf(found.group(2))) {
            case "us" -> 1e-6;
            case "ms" -> 1e-3;
            case "min" -> 60;
            case "h" -> 3600;
            case "%" -> 0.01;
            default -> 1;
        };
        return unit * Double.parseDouble(found.group(1).replace(",", ""));
    }

    /** Joins the first tables, which follow each other, because a wide table is split. */
    private static List<Map<String, String>> rows(String markdown) {
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        List<String> heads = List.of();
        for (String line : markdown.lines().toList()) {
            if (!line.startsWith("|")
                    && !line.isBlank()
                    && !rows.isEmpty()
                    && !line.matches("\\W*(Expectations|Requests and longest phase)\\W*")) {
                break;
            }
            List<String> cells = Stream.of(line.split("\\|", -1))
                    .skip(1)
                    .map(each -> each.replaceAll("[*\\\\`]", "")
                            .replace("&lt;", "<")
                            .replace("&gt;", ">")
                            .strip())
                    .toList();
            if (!line.startsWith("|") || heads.isEmpty()) {
                heads = line.startsWith("|") ? cells : List.of();
            } else if (!line.matches("[-|: ]+")) {
                Map<String, String> row = rows.computeIfAbsent(cells.getFirst(), _ -> new LinkedHashMap<>());
                for (int i = 0; i < heads.size(); i++) {
                    row.put(heads.get(i), cells.get(i));
                }
            }
        }
        return new ArrayList<>(rows.values());
    }
}
