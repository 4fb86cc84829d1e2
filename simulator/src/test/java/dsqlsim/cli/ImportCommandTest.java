package dsqlsim.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.Library;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportCommandTest {
    private final StringWriter printed = new StringWriter();
    private Path script;
    private Path out;

    @BeforeEach
    void writeScript(@TempDir Path folder) throws IOException {
        script = Files.writeString(
                folder.resolve("pay.sql"),
                "BEGIN;\nUPDATE pgbench_branches SET bbalance = 0 WHERE bid = 1;\nCALL audit();\nEND;\n");
        out = folder.resolve("out.yaml");
    }

    private int run(Object... arguments) {
        PrintWriter writer = new PrintWriter(printed, true);
        return Main.commandLine(writer, writer)
                .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    }

    @Test
    void anUnsupportedStatementStopsTheImportUnlessItIsPartial() throws IOException {
        Path report = out.resolveSibling("report.json");
        assertThat(run("import", "pgbench", "-f", script, "--out", out, "--report", report))
                .isEqualTo(2);
        assertThat(printed.toString()).contains(script + ":3: CALL");
        assertThat(out).doesNotExist();
        assertThat(JsonKeys.read(report).findValuesAsString("fate"))
                .containsExactly("exact", "exact", "unsupported", "exact");

        assertThat(run("import", "pgbench", "-f", script + "@2", "--out", out, "--partial"))
                .isZero();
        assertThat(out).content().contains("caveats:", "pay.sql:3: CALL", "weight: 2");
        assertThat(run("check", out)).isZero();
    }

    @Test
    void existingFilesAreKept() throws IOException {
        assertThat(run("import", "pgbench", "-b", "tpcb-like", "--out", out)).isZero();
        assertThat(run("import", "pgbench", "-b", "select-only", "--out", out)).isEqualTo(2);
        assertThat(out).content().contains("tpcb-like").doesNotContain("settings:");
        assertThat(run("import", "pgbench", "-b", "select-only", "--out", out, "--force"))
                .isZero();

        String before = Files.readString(script);
        assertThat(run("import", "pgbench", "-f", script + "@2", "--out", script, "--force", "--partial"))
                .isEqualTo(2);
        assertThat(run("import", "pgbench", "-f", script, "--report", script)).isEqualTo(2);
        assertThat(script).hasContent(before);
    }

    @Test
    void aPgbenchCommandLineAndALatin1DumpAreAccepted() throws IOException {
        Path dump = Files.writeString(
                out.resolveSibling("dump.sql"), "SET client_encoding = 'LATIN1';\n-- Größe\n", ISO_8859_1);
        assertThat(run(
                        "import",
                        "pgbench",
                        "-nS",
                        "-j",
                        4,
                        "-M",
                        "prepared",
                        "-P5",
                        "-h",
                        "db",
                        "-t",
                        9,
                        "--schema",
                        dump,
                        "--out",
                        out,
                        "shop"))
                .isZero();
        assertThat(out).content().contains("select-only");
        assertThat(printed.toString()).contains("-t was ignored");
    }

    @Test
    void intoKeepsRegionsClientsAndRouting() throws IOException, InvalidScenario {
        Path base = Files.writeString(out.resolveSibling("base.yaml"), """
                dsqlsim: 1
                duration: 5s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                workload:
                  - &east
                    name: east  # Our main site.
                    clients: 2
                    timeout: 2s
                    routing: {home: us-east-1, failover: [us-east-2]}
                    transactions: {name: old, writes: 1}
                    keys: {space: 9}
                  - {<<: *east, name: west, region: us-east-2, clients: 6}
                expect: [abort-rate(east/old) < 5%, violations == 0]
                """);
        Files.writeString(script, "UPDATE pgbench_branches SET bbalance = 0 WHERE bid = :client_id;");
        assertThat(run("import", "pgbench", "-f", script, "--into", base, "--out", out))
                .isZero();
        assertThat(Library.load(out.toString(), List.of()).workloads())
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields(
                        "transactions", "tables", "keys", "autocommit")
                .isEqualTo(Library.load(base.toString(), List.of()).workloads());
        assertThat(out)
                .content()
                .contains(
                        "# Our main site.",
                        "key: [0..7]",
                        "(client_id + 2)",
                        "Disabled: abort-rate",
                        "[violations == 0]");

        assertThat(run("import", "pgbench", "-S", "-R", 40, "--into", base, "--out", out, "--force"))
                .isZero();
        assertThat(out).content().contains("arrivals: 10/s", "arrivals: 30/s", "timeout: 2s");
    }

    @Test
    void aPartialImportOfNothingFails() throws IOException {
        Files.writeString(script, "CALL audit();\n");
        assertThat(run("import", "pgbench", "-f", script, "--out", out, "--partial"))
                .isEqualTo(2);
        assertThat(out).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "-S -C -c 4 -j 1, 0, '{pool: 1, wait: never, max-age: 0s}'",
        "-S -C -c 4 -j 2, 0, pool: 2",
        "-S -C -c 4, 0, pool: 4",
        "-N -C -c 4, 0, pool: 4",
        "-N -C -c 4, 0, with -C and no -j",
        "-N -C -c 4 -j 8, 0, pool: 4",
        "-N -c 4 -j 1 -j 2, 0, pool: 4",
        "-N -C -c 4 -j 2, 2, use -j 4",
        "-S -C -j 0, 2, -j must be",
        "-S -C -c 4 -j 1 --into serverless-secondary, 2, use -j 4",
        "-N -C -c 4 --into serverless-secondary, 0, with -C and no -j",
        "-N -C --into serverless-secondary, 0, max-age: 0s"
    })
    void aThreadOpensOneConnectionAtATime(String options, int status, String expected) {
        assertThat(run((Object[]) ("import pgbench " + options).split(" ", -1))).isEqualTo(status);
        assertThat(printed.toString()).contains(expected);
    }

    @Test
    void aScriptConnectsOnceOrSaysThatItDoesNot() throws IOException {
        String read = "SELECT 1 FROM pgbench_branches WHERE bid = 1";
        Files.writeString(script, (read + ";\n").repeat(3));
        assertThat(run("import", "pgbench", "-f", script, "-C", "-R", 50, "--out", out))
                .isZero();
        assertThat(out).content().contains("arrivals: 50/s", ":3: SELECT").doesNotContain("autocommit");
        Files.writeString(script, read + ";\n" + read + " FOR UPDATE;");
        assertThat(run("import", "pgbench", "-f", script, "-C")).isZero();
        assertThat(printed.toString()).containsIgnoringWhitespaces(":2: with -C, pgbench connects once");
    }
}
