package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dsqlsim.report.ResultJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Tag("slow")
class AssessCommandTest {
    private static final String MARKUP = "<script>alert(1)</script> | *why*";

    /** One machine without a standby. Its question is markup, which must stay text. */
    private static final String MACHINE = """
        dsqlsim: 1
        question: <script>alert(1)</script> | *why*
        duration: 1m
        topology: {architecture: self-managed, regions: [us-east-1]}
        workload:
          - {name: api, arrivals: 2/s, transactions: {writes: 1}, timeout: 2s, application: external}
        settings: {self-managed.provision: 1m, self-managed.validate: 0s, self-managed.data-size: 1GB,
                   compare.decision-time: 1m, self-managed.repoint: 10s, self-managed.restore-bandwidth: 100MB,
                   self-managed.restart-time: 10s, measure.pass-share: 75%}
        objectives:
          zone: {rpo: 1m}
        """;

    @TempDir
    private Path folder;

    private String scenario;
    private String printed;
    private String errors;

    @BeforeEach
    void writeScenario() throws IOException {
        scenario = Files.writeString(folder.resolve("machine.yaml"), MACHINE).toString();
    }

    private int assess(String... options) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        String[] arguments =
                Stream.concat(Stream.of("assess", scenario), Stream.of(options)).toArray(String[]::new);
        int status =
                Main.commandLine(new PrintWriter(out), new PrintWriter(err)).execute(arguments);
        printed = out.toString();
        errors = err.toString();
        return status;
    }

    private static Map<String, String> files(Path root) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                files.put(root.relativize(each).toString(), Files.readString(each));
            }
        }
        return files;
    }

    @Test
    @Tag("long")
    void aFolderIsTheSameForAnyThreadsAndAfterAnInterruption() throws IOException {
        Path one = folder.resolve("one");
        Path several = folder.resolve("several");
        assertThat(assess("--out", one.toString(), "--threads", "1")).as(errors).isEqualTo(1);
        String first = printed;
        Map<String, String> expected = files(one);
        assertThat(assess("--out", folder.resolve("fresh").toString(), "--threads", "3"))
                .isEqualTo(1);
        assertThat(files(folder.resolve("fresh"))).isEqualTo(expected);

        // An interrupted folder has its plan, half of the runs, and one run that was cut off.
        Files.createDirectories(several.resolve("runs"));
        int number = 0;
        for (String each : expected.keySet()) {
            boolean run = each.matches("runs.[0-9a-f]{32}\\.json");
            if (run && number++ == 0) {
                Files.writeString(several.resolve(each), "{\"run\": ");
            } else if (run ? number % 2 == 1 : each.equals("plan.json")) {
                Files.copy(one.resolve(each), several.resolve(each));
            }
        }
        assertThat(assess("--out", several.toString(), "--threads", "3")).isEqualTo(1);
        assertThat(errors).contains("resuming");
        assertThat(printed.replace(several.toString(), one.toString())).isEqualTo(first);
        assertThat(files(several)).isEqualTo(expected);

        assertThat(assess("--out", one.toString())).isEqualTo(1);
        assertThat(printed).isEqualTo(first);
        assertThat(files(one)).isEqualTo(expected);

        assertThat(assess("--out", one.toString(), "--seed", "2")).isEqualTo(2);
        assertThat(errors).contains("holds a different assessment: its seed is 1");
        scenario = one.resolve("remedied.yaml").toString();
        assertThat(assess("--out", one.toString())).isEqualTo(2);
        assertThat(files(one)).isEqualTo(expected);
        assertThat(assess("--quiet")).isZero();
        assertThat(printed).isEmpty();
    }

    @Test
    @Tag("long")
    void everyFormatHasTheFindingAndKeepsTextAsText() throws Exception {
        Path out = folder.resolve("out");
        assertThat(assess("--out", out.toString(), "--architectures", "multi-az", "--owner", MARKUP))
                .as(errors)
                .isEqualTo(1);
        Map<String, String> files = files(out);

        JsonNode json = new ObjectMapper().readTree(files.get("assessment.json"));
        assertThat(SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(ResultJson.schema("assessment"))
                        .validate(json))
                .isEmpty();
        assertThat(json.findValues("scenario"))
                .map(each -> each.asString(""))
                .filteredOn(each -> !each.isEmpty())
                .hasSizeGreaterThan(22)
                .allMatch(each -> Files.exists(out.resolve(each)));

        String title = "A restore goes back too far, because no recent log is archived";
        assertThat(printed)
                .containsSubsequence("Design review of", "\n  Server lost ", "What differs", title, "Advice for");
        assertThat(files.get("assessment.html")).contains(title).doesNotContain("<script>");
        assertThat(files.get("assessment.md")).contains(title, "\\| \\*why\\*").doesNotContain("<script>");
        var junit = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(out.resolve("junit.xml").toFile());
        assertThat(junit.getElementsByTagName("testcase").getLength()).isEqualTo(22);
        assertThat(junit.getElementsByTagName("failure").getLength()).isEqualTo(1);
        assertThat(junit.getElementsByTagName("failure").item(0).getTextContent())
                .contains(title);
    }

    @Test
    void badInputIsRefusedBeforeAnythingIsWritten() throws IOException {
        assertThat(assess("--rto", "soon")).isEqualTo(2);
        assertThat(errors).contains("--rto: expected");
        assertThat(assess("--architectures", "dsql-multi-region", "--set", "adjudicator.lease=60ms"))
                .isEqualTo(2);
        assertThat(errors).contains("dsql-multi-region does not fit");
        assertThat(assess("--html", scenario)).isEqualTo(2);

        Files.writeString(folder.resolve("remedied.yaml"), "mine");
        assertThat(assess("--out", folder.toString())).isEqualTo(2);
        assertThat(files(folder)).isEqualTo(Map.of("machine.yaml", MACHINE, "remedied.yaml", "mine"));
    }
}
