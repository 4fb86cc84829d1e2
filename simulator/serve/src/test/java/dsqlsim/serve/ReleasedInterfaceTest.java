package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dsqlsim.testing.ExternalTool;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The flags, rule names, SQL functions and report keys of each release of {@code serve} still work. */
@Timeout(180)
@Tag("slow")
class ReleasedInterfaceTest {
    private static final Path RELEASE = Path.of("src/test/resources/released/2c9497bf");
    private static final Path LATEST =
            Path.of("src/test/resources/released/0.2.0").toAbsolutePath();

    @TempDir
    private Path folder;

    @Test
    void flagsExist() throws Exception {
        assertThat(new CommandLine(new ServeFlags())
                        .getCommandSpec()
                        .optionsMap()
                        .keySet())
                .containsAll(Files.readAllLines(RELEASE.resolve("flags.txt")))
                .containsAll(Files.readAllLines(LATEST.resolve("flags.txt")));
    }

    @Test
    void ruleNamesExist() throws Exception {
        StringWriter rules = new StringWriter();
        PrintWriter writer = new PrintWriter(rules);
        assertThat(new ServeMain(writer, writer).run("--list-rules")).isZero();
        assertThat(rules.toString().lines().map(line -> line.strip().replaceFirst("[\\s:].*", "")))
                .containsAll(Files.readAllLines(RELEASE.resolve("rules.txt")))
                .containsAll(Files.readAllLines(LATEST.resolve("rules.txt")));
    }

    @Test
    @Tag("external")
    void sqlFunctionsWorkAndTheReportKeepsEveryKey() throws Exception {
        Path report = folder.resolve("report.json");
        try (ServeProcess server = ServeProcess.light(
                folder, "--init", RELEASE.resolve("schema.sql").toString(), "--json", report.toString())) {
            String output = ServeProcess.client(
                    Map.of(),
                    "psql",
                    "-X",
                    "-v",
                    "VERBOSITY=sqlstate",
                    "-f",
                    RELEASE.resolve("session.sql").toString(),
                    server.urls.get(0));
            assertThat(output.lines()
                            .filter(line -> line.contains("ERROR"))
                            .map(line -> line.substring(line.length() - 5)))
                    .as(output)
                    .containsExactly("40001", "XX000");
            assertThat(output).contains("completed").containsPattern("balance [14]");
            causeAConflict(server);
            assertThat(server.stop()).as(server::output).isZero();
        }
        assertThat(keys(report)).containsAll(keys(RELEASE.resolve("report.json")));
    }

    @Test
    @Tag("external")
    void aClientCommandKeepsItsVariablesFunctionsAndFiles() throws Exception {
        ExternalTool.PSQL.require(ExternalTool.find("psql").isPresent());
        List<String> command = new ArrayList<>(ServeProcess.launcher());
        command.addAll(List.of("--fast", "--init", LATEST.resolve("schema.sql").toString()));
        command.addAll(List.of("--ready-file", "ready.json", "--json", "serve.json"));
        command.addAll(List.of("--", "sh", LATEST.resolve("serve-command.sh").toString()));
        Process serve = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(serve.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(serve.waitFor()).as(output).isEqualTo(7);
        assertThat(output.lines().filter(line -> line.contains("ERROR")))
                .singleElement()
                .asString()
                .endsWith("0A000");
        assertThat(output).contains("balance 5");
        assertThat(Files.readAllLines(folder.resolve("environment.txt")))
                .containsAll(Files.readAllLines(LATEST.resolve("serve-environment.txt")));
        assertThat(keys(folder.resolve("ready-copy.json"))).containsAll(keys(LATEST.resolve("serve-ready.json")));
        assertThat(keys(folder.resolve("serve.json"))).containsAll(keys(LATEST.resolve("serve-report.json")));
    }

    /** The report lists contended rows only after a real conflict. */
    private static void causeAConflict(ServeProcess server) throws Exception {
        String update = "update account set balance = balance + 1 where id = 1";
        String url = server.urls.get(0);
        List<String> command = new ArrayList<>(List.of("psql", "-X", url));
        for (String step :
                List.of("begin", update, "\\! psql -X '" + url + "' -c '" + update + "'", "commit", "select 1")) {
            command.addAll(List.of("-c", step));
        }
        assertThat(ServeProcess.client(Map.of(), command.toArray(String[]::new)))
                .contains("OC000");
    }

    private static SortedSet<String> keys(Path file) throws Exception {
        SortedSet<String> paths = new TreeSet<>();
        addKeys(new JsonMapper().readTree(file.toFile()), "", paths);
        return paths;
    }

    private static void addKeys(JsonNode node, String path, SortedSet<String> paths) {
        if (node.isArray()) {
            node.forEach(each -> addKeys(each, path + "[]", paths));
        }
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            paths.add(path + "." + each.getKey());
            addKeys(each.getValue(), path + "." + each.getKey(), paths);
        }
    }
}
