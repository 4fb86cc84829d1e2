package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No cost grows faster than its job. Each test counts the operations of a command at one size, and at four times that size. A linear
 * method then does four times the work, and a quadratic one sixteen times. {@code -Ddsqlsim.growth=5} multiplies the sizes.
 */
@Tag("long")
class GrowthTest {
    private static final int SCALE = Integer.getInteger("dsqlsim.growth", 1);
    private static final int GROWTH_MAX = 10;

    /** A method counts from this share of all operations. */
    private static final double SHARE_MIN = 0.01 / SCALE;

    /** A histogram scans its fixed number of buckets only once it has enough values. */
    private static final String BOUNDED = "Histogram.quantile";

    private static final String AURORA = "architecture: aurora-multi-az, regions: [eu-west-1]";
    private static final String DSQL = "architecture: dsql-single-region, regions: [eu-west-1]";
    private static final String LIGHT = "{arrivals: 2/s, transactions: {reads: 1, writes: 1}}";
    private static final String RUN = "run @s.yaml --threads 1";
    private static final String DIFF =
            RUN + " --json @a.json && " + RUN + " --json @b.json --set network.clients=9ms && diff @a.json @b.json";

    @TempDir
    Path root;

    @Test
    void workloads() throws Exception {
        assertLinear(8, RUN + " --out @out", GrowthTest::manyWorkloads);
    }

    @Test
    void harmlessFaults() throws Exception {
        assertLinear(
                10,
                RUN + " --out @out",
                n -> faults(n, 10, "for: 3s, partition: {isolate: [eu-west-1a], clients: true}"));
    }

    @Test
    void faultsThatEachCauseAnOutage() throws Exception {
        // The replays end with the longest outage, so it comes first at both sizes.
        String fault = "{at: %ds, for: %ds, pause: {role: writer}}";
        assertLinear(
                6,
                RUN + " --html @a.html",
                n -> scenario(45 * n + 20, AURORA, LIGHT, list(n, i -> fault.formatted(10 + 45 * i, i == 0 ? 7 : 5))));
    }

    @Test
    void faultsOfDsql() throws Exception {
        String fault = "{at: %ds, for: 2s, connection-failure: {share: 100%%}}";
        assertLinear(4, RUN, n -> scenario(15 * n + 5, DSQL, LIGHT, list(n, i -> fault.formatted(5 + 15 * i))));
    }

    @Test
    void aDiffOfManyWorkloads() throws Exception {
        assertLinear(6, DIFF, GrowthTest::manyWorkloads);
    }

    @Test
    void aDiffOfManyFaults() throws Exception {
        assertLinear(6, DIFF, n -> faults(n, 20, "for: 3s, partition: {isolate: [eu-west-1a], clients: true}"));
    }

    @Test
    void partitions() throws Exception {
        assertLinear(16, RUN, n -> scenario(3, DSQL + ", partitions: " + n, LIGHT, ""));
    }

    @Test
    void theHistoryOfAHotRow() throws Exception {
        assertLinear(
                12,
                RUN + " --history @h.edn && history @h.edn",
                n -> scenario(n, AURORA, "{arrivals: 20/s, transactions: {writes: 1}, keys: {space: 1}}", ""));
    }

    @Test
    void migrations() throws Exception {
        assertLinear(
                25,
                "import log --schema @migrations",
                n -> IntStream.range(0, n)
                        .boxed()
                        .collect(Collectors.toMap(
                                i -> "migrations/V" + (i + 1) + "__m.sql",
                                i -> "BEGIN;\nCREATE TABLE t" + i + " (" + list(30, column -> "c" + column + " text")
                                        + ");\nCOMMIT;\n")));
    }

    @Test
    void terraformResources() throws Exception {
        assertLinear(200, "import terraform @plan.json", n -> {
            String plan = "{'format_version': '1.2', 'planned_values': {'root_module': {'resources': [%s]}},"
                    + " 'resource_changes': [%s], 'configuration': {'root_module': {'resources': [%s]}}}";
            String values = "{'region': 'us-east-1'}";
            return Map.of(
                    "plan.json",
                    plan.formatted(
                                    resources(n, "'values': " + values),
                                    resources(n, "'change': {'actions': ['create'], 'after': " + values + "}"),
                                    resources(n, "'expressions': {}"))
                            .replace('\'', '"'));
        });
    }

    private static String resources(int n, String part) {
        return list(
                n,
                i -> "{'address': 'T.r#', 'mode': 'managed', 'type': 'T', 'name': 'r#', "
                                .replace("T", i == 0 ? "aws_dsql_cluster" : "aws_sqs_queue")
                                .replace("#", String.valueOf(i))
                        + part + "}");
    }

    private static Map<String, String> manyWorkloads(int n) {
        return scenario(15, AURORA, list(n, i -> LIGHT), "{at: 5s, for: 4s, pause: {role: writer}}");
    }

    private static Map<String, String> faults(int n, int apart, String fault) {
        return scenario(apart * n + 20, AURORA, LIGHT, list(n, i -> "{at: " + (10 + apart * i) + "s, " + fault + "}"));
    }

    private static Map<String, String> scenario(int seconds, String topology, String workloads, String faults) {
        return Map.of("s.yaml", OneSeed.scenario("""
                dsqlsim: 1
                duration: %ss
                topology: {%s}
                workload: [%s]
                faults: [%s]
                objectives: {rto: 60s, rpo: 0s}
                """.formatted(seconds, topology, workloads, faults)));
    }

    private static String list(int n, IntFunction<String> item) {
        return IntStream.range(0, n).mapToObj(item).collect(Collectors.joining(", "));
    }

    private void assertLinear(int size, String line, IntFunction<Map<String, String>> inputs) throws Exception {
        List<Map<String, Long>> small = count(SCALE * size, line, inputs);
        List<Map<String, Long>> large = count(4 * SCALE * size, line, inputs);
        for (int step = 0; step < large.size(); step++) {
            Map<String, Long> before = small.get(step);
            long total =
                    large.get(step).values().stream().mapToLong(each -> each).sum();
            assertThat(total).isGreaterThan(100_000);
            List<String> faster = large.get(step).entrySet().stream()
                    .filter(each -> each.getValue() > SHARE_MIN * total && before.getOrDefault(each.getKey(), 0L) > 0)
                    .filter(each -> !each.getKey().endsWith(BOUNDED))
                    .filter(each -> each.getValue() > GROWTH_MAX * before.get(each.getKey()))
                    .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                    .map(each -> each.getKey() + ": " + before.get(each.getKey()) + " to " + each.getValue())
                    .toList();
            assertThat(faster)
                    .as("command %d, of %d operations", step + 1, total)
                    .isEmpty();
        }
    }

    /** Returns the operations of each command of a line. {@code @} marks a file. */
    private List<Map<String, Long>> count(int size, String line, IntFunction<Map<String, String>> inputs)
            throws IOException, ReflectiveOperationException {
        Path folder = root.resolve("size-" + size);
        for (Map.Entry<String, String> file : inputs.apply(size).entrySet()) {
            Files.createDirectories(folder.resolve(file.getKey()).getParent());
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        List<Map<String, Long>> counts = new ArrayList<>();
        for (String command : line.split(" && ", -1)) {
            counts.add(OperationCounter.INSTANCE.count(List.of(command.split(" ", -1)).stream()
                    .map(each -> each.startsWith("@")
                            ? folder.resolve(each.substring(1)).toString()
                            : each)
                    .toArray(String[]::new)));
        }
        return counts;
    }
}
