package dsqlsim.bench;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The rows of {@link Breadth}, and the generators of their inputs. */
final class BreadthRows {
    private static final String DSQL =
            "architecture: dsql-multi-region, regions: [eu-west-1, eu-west-2], witness: eu-west-3";
    private static final String FOUR_SHARDS = DSQL + ", shards: 4";
    private static final String AURORA = "architecture: aurora-multi-az, regions: [eu-west-1]";
    private static final String ROUTED = "region: eu-west-1, routing: {failover: [eu-west-2]}, ";
    private static final String USUAL = "transactions: {reads: 3, writes: 1}, keys: {space: 20000}";
    private static final String APP = "{name: app, " + ROUTED + "arrivals: 100/s, " + USUAL + "}";
    private static final String LIGHT = "{name: app, arrivals: 5/s, transactions: {reads: 1, writes: 1}}";
    private static final String ZONE = "{id: zone, at: 20s, for: 15s, zone-outage: eu-west-1a}";
    private static final List<String> REGIONS = List.of(
            "eu-west-1 eu-west-2 eu-west-3 eu-central-1 eu-north-1 us-east-1 us-east-2 us-west-2 ca-central-1 ap-northeast-1"
                    .split(" ", -1));
    private static final String SCHEMA = "CREATE TABLE account (id bigint PRIMARY KEY, balance bigint NOT NULL);\n";

    private static final String RUN = "run s.yaml --threads 1";
    private static final String LONGER = RUN + " --set duration=#s";
    private static final String BUSIER = " --threads 1 --set workload.app.arrivals=#/s";
    private static final String DIFF =
            RUN + " --json a.json && " + RUN + " --seed 2 --json b.json && diff a.json b.json";
    private static final String PGBENCH = " --fast --init schema.sql -- pgbench -n -f pay.sql -t #";

    /**
     * One kind of work.
     *
     * @param size the usual size, which replaces each {@code #} of the line; 0 for work that has none
     * @param target the highest ratio of the CPU times at ten times that size, and at that size
     * @param line commands, separated by {@code &&}. Only the last one is measured. {@code java} calls {@link BreadthApi},
     *     and {@code sh} a script.
     * @param inputs files by their names; they replace the usual ones
     * @param versus null, or a row whose CPU time and memory this one may at most double
     */
    record BreadthRow(
            String name,
            int size,
            String unit,
            int target,
            String line,
            IntFunction<Map<String, String>> inputs,
            String versus) {
        List<String> steps(int n) {
            return List.of(line.replace("#", String.valueOf(n)).split(" && ", -1));
        }

        Map<String, String> files(int n) {
            Map<String, String> files = new LinkedHashMap<>(scenario(60, FOUR_SHARDS, APP, ZONE));
            files.put("schema.sql", SCHEMA);
            files.put("pay.sql", payment(0));
            files.putAll(inputs.apply(n));
            return files;
        }
    }

    private final Map<String, BreadthRow> rows = new LinkedHashMap<>();

    private BreadthRows() {}

    static Map<String, BreadthRow> all() {
        BreadthRows table = new BreadthRows();
        table.runs();
        table.outputs();
        table.studies();
        table.imports();
        table.others();
        table.tests();
        return table.rows;
    }

    private void runs() {
        row("duration", 60, "s", LONGER);
        row("rate", 100, "a second", "run s.yaml" + BUSIER);
        row("estimate", 720, "s", LONGER + " --estimate --set workload.app.arrivals=2000/s");
        row("aurora", 1000, "s", 10, LONGER, n -> aurora(100));
        row(
                "outage",
                60,
                "s",
                10,
                RUN,
                n -> scenario(n + 60, FOUR_SHARDS, APP, "{at: 20s, for: " + n + "s, region-outage: eu-west-1}"));
        row("causes", 100, "a second", 10, RUN, n -> aurora(n));
        row("workloads", 50, "workloads", 7, RUN, BreadthRows::workloads);
        row(
                "types",
                30,
                "types",
                10,
                RUN,
                n -> app("keys: {space: 20000}, transactions: [" + each(n, "{name: t#, reads: 3, writes: 1}") + "]"));
        row(
                "rows",
                100,
                "reads",
                10,
                RUN,
                n -> app("keys: {space: 20000}, transactions: {reads: " + n + ", writes: 1}"));
        row("faults", 50, "faults", 7, RUN, BreadthRows::faults);
        row("outages", 50, "faults", 7, RUN, BreadthRows::outages);
        row(
                "repetitions",
                100,
                "times",
                10,
                RUN,
                n -> scenario(
                        20 * n + 20,
                        AURORA,
                        LIGHT,
                        harmlessFault(0).replace("for:", "every: 20s, count: " + n + ", for:")));
        row("shards", 6, "shards", RUN + " --set topology.shards=#");
        row("partitions", 16, "partitions", 4, RUN + " --set topology.partitions=#", n -> Map.of());
        row("data", 200, "million rows", 4, RUN + " --set cost.row-size=4KiB", BreadthRows::bigTable);
        row(
                "keys",
                10,
                "million keys",
                10,
                RUN,
                n -> app("transactions: {reads: 3, writes: 1}, keys: {distribution: zipf, skew: 1.0, space: " + n
                        + "000000}"));
        row("connections", 1000, "connections", RUN + " --set workload.app.connections.pool=#");
        row(
                "regions",
                1,
                "secondary",
                10,
                RUN,
                n -> scenario(
                        60,
                        "architecture: aurora-global, regions: " + REGIONS.subList(0, Math.min(n + 1, REGIONS.size())),
                        APP,
                        ZONE));
    }

    private void outputs() {
        row("out", 60, "s", LONGER + " --out out --share share");
        row("workloads-out", 50, "workloads", 7, RUN + " --out out", BreadthRows::workloads);
        row("faults-out", 50, "faults", 7, RUN + " --out out", BreadthRows::faults);
        row("outages-out", 50, "faults", 7, RUN + " --out out", BreadthRows::outages);
        row("transaction-log", 60, "s", LONGER + " --transaction-log log.csv");
        row("trace", 60, "s", LONGER + " --trace trace.json");
        row("shiviz", 60, "s", LONGER + " --shiviz log.txt --sequence one.mmd");
        row("verify", 60, "s", LONGER + " --verify");
        IntFunction<Map<String, String>> hot = n -> scenario(
                n,
                FOUR_SHARDS,
                "{name: app, " + ROUTED
                        + "arrivals: 100/s, transactions: {reads: 2, writes: 1}, keys: {space: 200, distribution: zipf, skew: 1.0}}",
                "");
        for (String format : List.of("json", "edn")) {
            for (String verb : List.of("write", "read")) {
                String line = RUN + " --history h." + format + (verb.equals("read") ? " && history h." + format : "");
                String versus = format.equals("edn") ? verb + "-json" : null;
                rows.put(
                        verb + "-" + format,
                        new BreadthRow(verb + "-" + format, 60, "s of hot keys", 10, line, hot, versus));
            }
        }
    }

    private void studies() {
        row("diff-same", 10, "workloads", 4, RUN + " --json a.json && diff a.json a.json", BreadthRows::workloads);
        row("diff", 10, "workloads", 4, DIFF, BreadthRows::workloads);
        row("diff-faults", 20, "faults", 4, DIFF, BreadthRows::outages);
        row(
                "baseline",
                10,
                "workloads",
                7,
                RUN + " --json a.json && " + RUN + " --seed 2 --repeat 1 --baseline a.json",
                BreadthRows::workloads);
        row("without", 60, "s", "diff s.yaml --without zone --threads 1 --set duration=#s");
        row("repeat", 10, "runs", RUN + " --repeat #");
        row(
                "sweep",
                100,
                "points",
                10,
                "sweep s.yaml --threads 1 --latin-hypercube # --vary membership.detect=2s,5s",
                n -> scenario(5, DSQL, LIGHT, ""));
        row("ranges", 20, "a second", "run s.yaml --ranges" + BUSIER);
        row("explore", 10, "runs", "explore --seed 1 --threads 1 --runs #");
        row(
                "search",
                5,
                "runs",
                10,
                "explore s.yaml --objectives --no-shrink --seed 1 --threads 1 --runs #",
                n -> aurora(10));
        row("replay", 60, "s", "replay s.yaml --set duration=#s");
        row("risk", 10, "a second", 10, "risk s.yaml --architectures aurora-multi-az" + BUSIER, n -> aurora(n));
        row("compare", 10, "a second", "compare s.yaml" + BUSIER);
        row("impact", 10, "a second", "assumptions --impact s.yaml" + BUSIER);
        row("decide", 50, "a second", "decide --threads 1 --rto 5m --rpo 5s --load #/s");
        row("assess", 10, "a second", 10, "assess s.yaml --html a.html" + BUSIER, n -> aurora(n));
        row(
                "assess-files",
                2,
                "files",
                10,
                "assess systems/*.yaml --only zone --until matrix --threads 1 --html a.html",
                n -> files(
                        n,
                        "systems/s#.yaml",
                        i -> aurora(10).get("s.yaml") + "settings: {aurora.dns-ttl: " + (i + 1) + "s}\n"));
    }

    private void imports() {
        row("import-log", 40_000, "lines", 10, "import log log.csv --schema schema.sql", BreadthRows::log);
        row("migrations", 200, "files", 4, "import log --schema migrations", BreadthRows::migrations);
        row(
                "import-pgbench",
                10,
                "scripts",
                10,
                "import pgbench --schema schema.sql $(printf -- '-f %s ' scripts/*)",
                n -> files(n, "scripts/s#.sql", BreadthRows::payment));
        row("terraform", 2000, "resources", 4, "import terraform plan.json", BreadthRows::plan);
        row(
                "cloudformation",
                500,
                "resources",
                10,
                "import cloudformation stack.yaml --region eu-west-1",
                n -> Map.of(
                        "stack.yaml",
                        "Resources: {Db: {Type: 'AWS::DSQL::Cluster'}, " + each(n, "Q#: {Type: 'AWS::SQS::Queue'}")
                                + "}"));
    }

    private void others() {
        row("serve", 1000, "commits", "serve" + PGBENCH);
        row("serve-data", 1000, "commits", "serve --data data" + PGBENCH);
        row(
                "serve-reopen",
                1000,
                "commits",
                "serve --data data" + PGBENCH + " && serve --data data --init schema.sql -- true");
        row("serve-init", 50, "files", 10, "serve --init migrations -- true", BreadthRows::migrations);
        row(
                "drill",
                6,
                "s",
                10,
                "serve -- sh -c '\"$DSQLSIM\" drill s.yaml --url \"$DATABASE_URL\" --yes --rows 1000 --duration #s'",
                n -> scenario(60, "architecture: dsql-single-region, regions: [eu-west-1]", LIGHT, ""));
        row("api-run", 3, "runs", "java run #");
        row("api-with", 50, "faults", 7, "java with #", n -> scenario(20 * n + 20, AURORA, LIGHT, ""));
        row("api-assess", 10, "a second", 10, "java assess #", n -> aurora(n));
        row("api-explore", 5, "runs", 10, "java explore #", n -> aurora(10));
        row("api-result", 10, "workloads", 10, RUN + " --json a.json && java result #", BreadthRows::workloads);
        row("api-log", 40_000, "lines", 10, "java log #", BreadthRows::log);
        row("lab", 60, "s", 10, "java lab #", n -> scenario(n, FOUR_SHARDS, APP, ZONE));
        row("lab-workloads", 50, "workloads", 7, "java lab #", BreadthRows::workloads);
        row("check", 50, "workloads", 7, "check s.yaml", BreadthRows::workloads);
        row("sample", 100_000, "samples", "sample 'exponential(10ms)' --n #");
        for (String line : List.of(
                "list",
                "init region-loss",
                "show region-loss",
                "faults",
                "metrics",
                "regions",
                "assumptions",
                "schema",
                "completion",
                "help",
                "validate C1a")) {
            row("just-" + line.split(" ", 2)[0], 0, "", line);
        }
    }

    private void tests() {
        test("property", 3, "tries", """
                @Provide Arbitrary<Dsqlsim> failures() { return AnyScenario.failuresOf(Dsqlsim.scenario("s.yaml"), "zone"); }

                @Property(tries = #, seed = "1")
                void isSafe(@ForAll("failures") Dsqlsim failure) { failure.run().hasNoViolation(); }
                """);
        test("application-test", 20, "runs", """
                @DsqlTest(runs = #)
                void pays(SimulatedApp app) {
                    app.schema("create table payment (id int primary key)");
                    javax.sql.DataSource source = app.dataSource("us-east-1");
                    app.actor("payer", () -> {
                        try (java.sql.Connection connection = source.getConnection()) {
                            connection.createStatement().execute("insert into payment values (1)");
                        } catch (java.sql.SQLException injected) {}
                    });
                    app.run();
                }
                """);
    }

    /** Adds a row that runs a user's test. It takes the libraries from the checkout of the launcher. */
    private void test(String name, int size, String unit, String members) {
        String source = """
                import dsqlsim.apptest.*;
                import dsqlsim.kit.*;
                import net.jqwik.api.*;
                import org.junit.platform.engine.discovery.DiscoverySelectors;
                import org.junit.platform.launcher.core.*;
                import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

                public class UserTest {
                    %s
                    public static void main(String[] arguments) {
                        var tests = LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(UserTest.class));
                        var results = new SummaryGeneratingListener();
                        LauncherFactory.create().execute(tests.build(), results);
                        results.getSummary().printFailuresTo(new java.io.PrintWriter(System.out));
                        System.exit(results.getSummary().getTestsSucceededCount() == 1 ? 0 : 70);
                    }
                }
                """.formatted(members);
        String compile = """
                "${DSQLSIM%/*}/.ci/test" --class-path simulator/addons/apptest > path || exit 70
                javac -proc:none -cp "$(cat path)" UserTest.java || exit 70
                """;
        String run = "exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp \".:$(cat path)\" UserTest";
        row(
                name,
                size,
                unit,
                10,
                "sh compile && sh run",
                n -> Map.of(
                        "s.yaml",
                        aurora(10).get("s.yaml"),
                        "UserTest.java",
                        source.replace("#", String.valueOf(n)),
                        "compile",
                        compile,
                        "run",
                        run));
    }

    private void row(String name, int size, String unit, String line) {
        row(name, size, unit, 10, line, n -> Map.of());
    }

    private void row(
            String name, int size, String unit, int target, String line, IntFunction<Map<String, String>> inputs) {
        rows.put(name, new BreadthRow(name, size, unit, target, line, inputs, null));
    }

    // ---- inputs

    /** Returns a list of {@code n} copies of a text, in which {@code #} is the copy's number. */
    private static String each(int n, String text) {
        return joined(n, ", ", i -> text.replace("#", String.valueOf(i)));
    }

    private static String joined(int n, String separator, IntFunction<String> item) {
        return IntStream.range(0, n).mapToObj(item).collect(Collectors.joining(separator));
    }

    private static Map<String, String> files(int n, String name, IntFunction<String> text) {
        return IntStream.range(0, n)
                .boxed()
                .collect(Collectors.toMap(i -> name.replace("#", "" + (i + 1)), text::apply));
    }

    private static Map<String, String> scenario(int seconds, String topology, String workloads, String faults) {
        return Map.of("s.yaml", """
                dsqlsim: 1
                duration: %ss
                topology: {%s}
                workload: [%s]
                faults: [%s]
                objectives: {rto: 30s, rpo: 0s}
                """.formatted(seconds, topology, workloads, faults));
    }

    private static Map<String, String> app(String keys) {
        return scenario(60, FOUR_SHARDS, "{name: app, " + ROUTED + "arrivals: 100/s, " + keys + "}", ZONE);
    }

    /** The writer crashes. Its outage has a cause that a replay must test. */
    private static Map<String, String> aurora(int rate) {
        String load = "{name: app, arrivals: " + rate + "/s, " + USUAL + "}";
        return scenario(90, AURORA, load, "{at: 20s, for: 15s, crash: {role: writer}}");
    }

    /** The total load stays at 100/s. */
    private static Map<String, String> workloads(int n) {
        return scenario(
                60,
                FOUR_SHARDS,
                each(n, "{name: app#, " + ROUTED + "arrivals: " + 6000 / n + "/min, " + USUAL + "}"),
                ZONE);
    }

    static String harmlessFault(int index) {
        return "{at: " + (10 + 20 * index) + "s, for: 3s, partition: {isolate: [eu-west-1a], clients: true}}";
    }

    private static Map<String, String> faults(int n) {
        return scenario(20 * n + 20, AURORA, LIGHT, joined(n, ", ", BreadthRows::harmlessFault));
    }

    private static Map<String, String> outages(int n) {
        return scenario(
                40 * n + 20,
                AURORA,
                LIGHT,
                joined(n, ", ", i -> "{at: " + (10 + 40 * i) + "s, for: 5s, pause: {role: writer}}"));
    }

    /** The size of the table decides the numbers of shards and partitions. */
    private static Map<String, String> bigTable(int millions) {
        String row = "'big(random(1," + millions + "000000))'";
        String load = "{" + ROUTED + "arrivals: 100/s, transactions: [{name: x, steps: [{read: " + row + "}, {update: "
                + row + "}]}]}";
        return Map.of(
                "s.yaml",
                scenario(60, DSQL, load, ZONE).get("s.yaml") + "tables: {big: {key: [1.." + millions + "000000]}}\n");
    }

    private static String payment(int index) {
        return "\\set id random(1, 1000000000)\nINSERT INTO account (id, balance) VALUES (:id, " + index
                + ") ON CONFLICT (id) DO NOTHING;\n";
    }

    private static Map<String, String> migrations(int n) {
        return files(
                n,
                "migrations/V#__m.sql",
                i -> (i % 4 == 0
                                ? "CREATE TABLE t%1$s (id bigint PRIMARY KEY, owner bigint, n integer NOT NULL, note text);\n"
                                : "ALTER TABLE t%1$s ADD COLUMN c%2$s text;\nCREATE INDEX ASYNC i%2$s ON t%1$s (c%2$s);\n")
                        .replace("%1$s", "" + i / 4)
                        .replace("%2$s", "" + i));
    }

    /** A CSV log of ten sessions, with 100 transactions a second. */
    private static Map<String, String> log(int lines) {
        DateTimeFormatter format = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);
        return Map.of("log.csv", joined(lines, "", i -> {
            String where = " WHERE id = " + i / 4 * 7919L % 20_011;
            String sql = List.of(
                            "BEGIN",
                            "SELECT balance FROM account" + where,
                            "UPDATE account SET balance = balance + 1" + where,
                            "COMMIT")
                    .get(i % 4);
            String time =
                    LocalDateTime.of(2026, 1, 1, 0, 0).plusNanos(2_500_000L * i).format(format);
            int session = 100 + i / 4 % 10;
            return time + " UTC,app,shop," + session + ",[local],6b2f9b7b." + session + "," + i
                    + ",idle,2026-01-01 00:00:00 UTC,3/4,0," + "LOG,00000,\"duration: 0.1 ms  statement: " + sql
                    + ";\",,,,,,,,,app,client backend,,0\n";
        }));
    }

    /** A plan with one cluster among unrelated resources. */
    private static Map<String, String> plan(int n) {
        String head = "{'address': 'T.r#', 'mode': 'managed', 'type': 'T', 'name': 'r#', ";
        String values = "{'name': 'r#', 'region': 'us-east-1'}";
        List<String> parts = List.of(
                        "'values': " + values,
                        "'change': {'actions': ['create'], 'after': " + values + "}",
                        "'expressions': {}")
                .stream()
                .map(part -> head + part + "}")
                .map(one -> each(1, one.replace("T", "aws_dsql_cluster")) + ", "
                        + each(n, one.replace("T", "aws_sqs_queue")))
                .toList();
        String plan = "{'format_version': '1.2', 'planned_values': {'root_module': {'resources': [" + parts.get(0)
                + "]}}, 'resource_changes': [" + parts.get(1) + "], 'configuration': {'root_module': {'resources': ["
                + parts.get(2) + "]}}}";
        return Map.of("plan.json", plan.replace('\'', '"'));
    }
}
