package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        assertThat(JsonKeys.read(report).findValuesAsText("fate"))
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
        assertThat(out).content().contains("tpcb-like");
        assertThat(run("import", "pgbench", "-b", "select-only", "--out", out, "--force"))
                .isZero();

        String before = Files.readString(script);
        assertThat(run("import", "pgbench", "-f", script + "@2", "--out", script, "--force", "--partial"))
                .isEqualTo(2);
        assertThat(run("import", "pgbench", "-f", script, "--report", script)).isEqualTo(2);
        assertThat(script).hasContent(before);
    }

    @Test
    void aPartialImportOfNothingFails() throws IOException {
        Files.writeString(script, "CALL audit();\n");
        assertThat(run("import", "pgbench", "-f", script, "--out", out, "--partial"))
                .isEqualTo(2);
        assertThat(out).doesNotExist();
    }
}
