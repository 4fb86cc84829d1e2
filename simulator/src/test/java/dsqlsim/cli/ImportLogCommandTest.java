package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.pgbench.LogReport.LoggedType;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.Library;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class ImportLogCommandTest {
    private static final String SCHEMA = "../docs/import-sample/schema.sql";
    private static final String LOG = "../docs/import-sample/postgresql.csv.gz";

    private final StringWriter printed = new StringWriter();

    @TempDir
    private Path folder;

    private int run(Object... arguments) {
        printed.getBuffer().setLength(0);
        PrintWriter writer = new PrintWriter(printed, true);
        return Main.commandLine(writer, writer)
                .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void anAbortRateThatTheSimulationMissesGetsAWarning() {
        List<LoggedType> types = List.of(
                new LoggedType("missed", 300, 1, 0.1),
                new LoggedType("close", 300, 1, 0.3),
                new LoggedType("rare", 5, 1, 0.2),
                new LoggedType("audited", 300, 1, null));
        assertThat(LogSummary.mismatches(types, Map.of("missed", 0.0, "close", 0.35, "rare", 0.0, "audited", 0.5)))
                .singleElement()
                .asString()
                .startsWith("warning: missed aborts 10 % in the log but 0 %");
    }

    @Test
    void aLevelThatTheLogDoesNotStateIsMarkedAndNoOtherSettingIsWritten() throws IOException {
        Path out = folder.resolve("out.yaml");
        StringBuilder lines = new StringBuilder();
        for (int i = 10; i < 40; i++) {
            lines.append("2026-01-05 10:00:" + i + ".000 UTC [101] LOG:  statement: UPDATE t SET v = 1 WHERE id = " + i
                    + "\n");
        }
        Path schema = write("schema.sql", "CREATE TABLE t (id int PRIMARY KEY, v int);");
        assertThat(run("import", "log", write("postgresql.log", lines.toString()), "--schema", schema, "--save", out))
                .as(printed.toString())
                .isZero();
        assertThat(Files.readString(out).lines().filter(each -> each.matches(" +[a-z-]+[.][a-z-]+: .*")))
                .containsExactly("  engine.isolation: assumed read-committed");
    }

    @Test
    @Tag("long")
    void theCommandsOfTheManualLeadToAnAssessment() throws IOException {
        List<String> page = Files.readAllLines(Path.of("../docs/import-sql.md"));
        List<String> commands = page.stream()
                .takeWhile(each -> !each.equals("## Importing pgbench scripts"))
                .filter(each -> each.startsWith("./dsqlsim "))
                .toList();
        assertThat(commands).hasSize(4);
        Path report = folder.resolve("report.json");
        for (String command : commands) {
            List<String> arguments = new ArrayList<>();
            for (String each :
                    DocumentedCommand.all("import-sql.md", command).get(0).arguments()) {
                arguments.add(
                        each.startsWith("docs/")
                                ? "../" + each
                                : each.contains(".") ? folder.resolve(each).toString() : each);
            }
            if (arguments.contains("log")) {
                arguments.addAll(List.of("--report", report.toString()));
            }
            if (arguments.contains("assess")) {
                arguments.addAll(List.of("--set", "workload.app.arrivals=2/s", "--set", "measure.pass-share=75%"));
            }
            int status = run(arguments.toArray());
            assertThat(status).as("%s", printed).isLessThan(arguments.contains("assess") ? 2 : 1);
        }
        assertThat(folder.resolve("system.yaml"))
                .content()
                .contains("update-product-purchase", "us-east-2")
                .doesNotContain("sku-");
        assertThat(folder.resolve("system.html")).exists();

        // pgbench, which wrote the log, counted 424 checkouts and 36 retries.
        JsonNode json = JsonKeys.read(report);
        JsonNode checkout = json.at("/log/types/0");
        assertThat(checkout.get("attempts").asInt()).isEqualTo(424 + 36);
        assertThat(checkout.get("abort-rate").asDouble()).isEqualTo(36.0 / 460);
        assertThat(json.at("/simulated-abort-rates/self-managed/update-product-purchase")
                        .asDouble())
                .isCloseTo(36.0 / 460, within(0.03));
    }

    @Test
    void aSchemaAloneIsChecked() throws IOException {
        Path schema = write(
                "schema.sql",
                "SET statement_timeout = 0;\nCREATE TABLE t (id serial PRIMARY KEY);\nCREATE INDEX ON t (id);");
        assertThat(run("import", "log", "--schema", schema)).isZero();
        assertThat(printed.toString())
                .contains("serial (1), synchronous-index (1)")
                .doesNotContain("statement_timeout");
        assertThat(run("import", "log", "--schema", schema, "--save", folder.resolve("out.yaml")))
                .isEqualTo(2);
    }

    @Test
    void aMostlyUnsupportedLogNeedsPartialAndStillShowsItsRefusals() throws IOException {
        String line = "2027-01-15 08:00:00.000 UTC [7] LOG:  statement: %s\n";
        Path log = write(
                "app.log",
                line.formatted("SELECT pg_advisory_lock(1)").repeat(3)
                        + line.formatted("DELETE FROM customer WHERE id = 1"));
        assertThat(run("import", "log", log, "--schema", SCHEMA, "--no-simulation"))
                .isEqualTo(2);
        assertThat(printed.toString()).contains("75 %  advisory-locks", "only 25 % of the traffic; --partial");
        assertThat(run("import", "log", log, "--schema", SCHEMA, "--no-simulation", "--partial"))
                .isZero();
        assertThat(printed.toString()).contains("modelled: 25%", "too little for a PASS");
    }

    @Test
    @Tag("long")
    void intoKeepsTheLoadUnlessItIsReplaced() throws IOException, InvalidScenario {
        Path base = write("base.yaml", """
                dsqlsim: 1
                duration: 5s
                workload:
                  - {name: east, arrivals: 3/s, timeout: 2s, transactions: {writes: 1}}
                  - {name: west, region: us-east-2, arrivals: 1/s, transactions: {writes: 1}}
                """);
        Path out = folder.resolve("out.yaml");
        assertThat(run("import", "log", LOG, "--schema", SCHEMA, "--into", base, "--out", out, "--no-simulation"))
                .isZero();
        assertThat(Library.load(out.toString(), List.of()).workloads())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields(
                        "transactions", "tables", "keys", "autocommit")
                .isEqualTo(Library.load(base.toString(), List.of()).workloads());
        assertThat(out).content().contains("duration: 5s", "update-product-purchase");

        assertThat(run("import", "log", LOG, "--schema", SCHEMA, "--into", base, "--replace-load", "--no-simulation"))
                .isZero();
        assertThat(printed.toString()).contains("arrivals: 28.", "arrivals: 9.", "timeout: 2s");
    }

    @Test
    void filesAreReadInTheOrderOfTime() throws IOException {
        String line = "2027-01-15 08:00:0%d.000 UTC [7] app@%s LOG:  statement: %s\n";
        Path first = write(
                "b.log",
                line.formatted(1, "shop", "BEGIN") + line.formatted(2, "shop", "DELETE FROM customer WHERE id = 1"));
        Path second = write(
                "a.log",
                line.formatted(3, "shop", "COMMIT")
                        + line.formatted(4, "other", "DELETE FROM product WHERE sku = 'a'"));
        assertThat(run("import", "log", second, first, "--schema", SCHEMA, "--no-simulation"))
                .isZero();
        assertThat(printed.toString())
                .contains("delete-customer", "delete-product", "work: 1000ms", "select one with --database");

        assertThat(run("import", "log", second, first, "--schema", SCHEMA, "--no-simulation", "--database", "shop"))
                .isZero();
        assertThat(printed.toString()).contains("delete-customer").doesNotContain("delete-product");
    }

    @Test
    void anUnusableLogIsRefusedWithTheSettingsToChange() throws IOException {
        Path out = folder.resolve("out.yaml");
        String slow =
                "2027-01-15 08:00:00 UTC [7] LOG:  duration: 120.5 ms  statement: DELETE FROM customer WHERE id = 1\n";
        for (String text : List.of(
                "",
                "secret\n",
                "2027-01-15 08:00:00 UTC [7] LOG:  checkpoint starting: time\n",
                "LOG:  statement: SELECT 'secret'\n",
                slow.repeat(30))) {
            assertThat(run("import", "log", write("app.log", text), "--schema", SCHEMA, "--out", out))
                    .isEqualTo(2);
            assertThat(printed.toString())
                    .contains("Nothing was written", "log_min_duration_statement = 0")
                    .doesNotContain("secret");
            assertThat(out).doesNotExist();
        }
        Path log = folder.resolve("app.log");
        assertThat(run("import", "log", log, "--schema", SCHEMA, "--out", out, "--partial", "--no-simulation"))
                .isZero();
        assertThat(out).content().contains("the log is incomplete");

        assertThat(run("import", "log", log, log, "--schema", SCHEMA)).isEqualTo(2);
        assertThat(run("import", "log", folder.resolve("none.log"), "--schema", SCHEMA))
                .isEqualTo(2);
        assertThat(printed.toString()).contains("none.log", "no such file");
        assertThat(run("import", "log", log, "--schema", SCHEMA, "--out", log, "--force", "--partial"))
                .isEqualTo(2);
        assertThat(log).hasContent(slow.repeat(30));
    }

    @Test
    void migrationsShowChangesOfDesignFirstWithTheirTables() throws IOException {
        Path first = write("1_init.sql", """
                -- +goose Up
                create table run (shard serial, id bytea, rate numeric, tags jsonb, primary key (shard, id));
                create table task (id bytea primary key);
                -- +goose Down
                drop table run;
                """);
        Path second =
                write("2_search.sql", "create index on run using btree (rate); create index on run using gin (tags)");
        assertThat(run("import", "log", "--schema", first, second)).isZero();
        String byGlob = printed.toString();
        assertThat(run("import", "log", "--schema", folder)).isZero();
        assertThat(printed.toString())
                .isEqualTo(byGlob)
                .containsSubsequence(
                        "key-types", "2 tables: run, task", "index-methods", "search service", "Mechanical")
                .contains("synchronous-index (2), serial (1), index-methods (1)", "numeric(18,6)", "run.rate")
                .containsPattern("release notes up to 20\\d\\d-")
                .containsPattern("1 table: run\n +DSQL has only ordered indexes\\..*search service\\.\n +Mechanical");
    }

    @Test
    void theWorstWritingTransactionLeadsWhatUsersSee() {
        assertThat(run("import", "log", LOG, "--schema", SCHEMA, "--no-simulation", "--save", folder.resolve("a.yaml")))
                .isZero();
        assertThat(printed.toString())
                .containsPattern(
                        "What users will see\\s+The worst writing transaction is update-product-purchase: [1-9]")
                .contains("1 read-only type");
    }
}
