package dsqlsim.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.testing.FullCheck;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants a marker in each input and in its folder's name, and searches the outputs for it. */
@Tag("slow")
class PrivateTextTest {
    private static final Pattern MARKER = Pattern.compile("(?i).{0,80}(hushhush|4111111111).{0,40}");

    /** A command that repeats a run keeps its path as it was typed. */
    private static final Pattern COMMAND = Pattern.compile("dsqlsim (run|assess|replay|decide) [^\"<\n]*");

    private static final String SCENARIO = OneSeed.scenario("""
            # hushhush-head
            dsqlsim: 1
            name: tiny # hushhush-note
            question: "Is # kept?"
            duration: 5s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            objectives: {rto: 5s, rpo: 0s}
            settings:
              # hushhush-above
              aurora.dns-update: 40s # imported from hushhush-resource
              aurora-global.repoint: 1m # hushhush-unused
            workload:
              - name: orders # hushhush-workload
                arrivals: 5/s
                timeout: 60s # hushhush-timeout
                transactions: {writes: 1}
            risk:
              - {zone-outage: us-east-1a, per-year: 2, for: 10s} # hushhush-risk
            expect:
              - lost == 0 # hushhush-expectation
            """) + "# hushhush-foot\n";

    private static final String SCHEMA = """
            -- hushhush-comment
            create table account (id bigint primary key, email text unique, token text default 'hushhush-default');
            create role app login password 'hushhush-role';
            insert into account values (4111111111, 'hushhush@example.com', E'hushhush\\'s');
            create subscription s connection 'host=hushhush password=hushhush' publication p;
            create function f() returns text language sql as $$ select 'hushhush-body' $$;
            create table 'hushhush-name' (id int);
            \\set password hushhush
            \\!hushhush
            \\connect postgres://app:hushhush@db/app
            """;

    private static final String SCRIPT = """
            \\set id random(1, 100)
            \\set token 'hushhush-variable'
            \\shell curl https://hushhush.example.com
            \\sleep hushhush
            \\set sum 4111111111 +
            \\set word hushhush
            \\if 'hushhush-condition'
            \\endif
            CALL('hushhush call');
            UPDATE account SET token = 'hushhush-token' /* hushhush */ WHERE id = :id AND token <> '4111111111';
            UPDATE account SET token = 4111111111 WHERE id = length('hushhush-key');
            SELECT * FROM account WHERE id = md5('hushhush-hash' || :id);
            SELECT token FROM account WHERE email = 'hushhush@example.com';
            UPDATE account SET token = 1 'hushhush-syntax' 'hushhush-syntax';
            UPDATE 'hushhush-table' 'hushhush-syntax';
            SET application_name = 'hushhush-setting';
            COMMIT 'hushhush-commit';
            SELECT 'hushhush-unclosed
            """;

    @TempDir
    private Path folder;

    private Path in;
    private Path out;

    @BeforeEach
    void plant() throws IOException {
        in = Files.createDirectory(folder.resolve("hushhush-inputs"));
        out = Files.createDirectory(folder.resolve("hushhush-outputs"));
        Files.writeString(in.resolve("s.yaml"), SCENARIO);
        Files.writeString(in.resolve("t.yaml"), SCENARIO);
        Files.writeString(in.resolve("schema.sql"), SCHEMA);
        Files.writeString(in.resolve("script.sql"), SCRIPT);
    }

    private void execute(String line) {
        CommandAnswer.ofArguments(Stream.of(line.split(" ", -1))
                .map(each -> each.replace("IN/", in + "/").replace("OUT/", out + "/"))
                .toList());
    }

    private List<String> leaks(boolean inScenarios) throws IOException {
        List<String> leaks = new ArrayList<>();
        try (Stream<Path> all = Files.walk(out)) {
            List<Path> files = all.filter(Files::isRegularFile).toList();
            assertThat(files).isNotEmpty();
            for (Path file : files) {
                if (inScenarios || !file.toString().endsWith(".yaml")) {
                    String text = COMMAND.matcher(Files.readString(file, ISO_8859_1))
                            .replaceAll(command -> command.group().contains("/hushhush-") ? "" : "$0");
                    text.lines()
                            .filter(line -> line.contains("ushhush") || line.contains("4111111111"))
                            .flatMap(line -> MARKER.matcher(line).results())
                            .forEach(found -> leaks.add(out.relativize(file) + ": " + found.group()));
                }
            }
        }
        return leaks;
    }

    static List<String> commands() {
        return FullCheck.cases(
                1,
                List.of(
                        "run IN/s.yaml --out OUT/run --share OUT/share --trace OUT/trace.json",
                        "run IN/s.yaml --json IN/b.json; run IN/s.yaml --baseline IN/b.json --repeat 2 --out OUT/run",
                        "run IN/s.yaml --json IN/b.json; diff IN/b.json IN/s.yaml --json OUT/d.json --html OUT/d.html",
                        "diff IN/s.yaml IN/s.yaml --json OUT/d.json --html OUT/d.html",
                        "risk IN/s.yaml --architectures aurora-multi-az --runs 2 --out OUT/r",
                        "assumptions aurora.dns --impact IN/s.yaml --json OUT/a.json --html OUT/a.html",
                        "decide --workload IN/s.yaml --architectures aurora-global --json OUT/d.json --html OUT/d.html",
                        "assess IN/s.yaml IN/t.yaml --only instance --set measure.pass-share=75% --out OUT/r",
                        "check IN/s.yaml --json OUT/c.json",
                        "init region-loss OUT/s.yaml --json OUT/i.json",
                        "explore --bug no-conflict-check --no-shrink --out OUT/e --json OUT/e.json",
                        "sweep IN/s.yaml --vary aurora.dns-update=1s,2s --out OUT/s; sweep IN/s.yaml --vary aurora.dns-update=1s,2s --out OUT/s",
                        "explore IN/s.yaml --runs 1 --out OUT/e",
                        "explore IN/s.yaml --objectives --runs 2 --no-shrink --out OUT/e --json OUT/e.json --html OUT/e.html --junit OUT/e.xml",
                        "compare IN/s.yaml --architectures aurora-multi-az,dsql-single-region --repeat 1 --json OUT/c.json --html OUT/c.html"));
    }

    @ParameterizedTest
    @Tag("sampled")
    @MethodSource("commands")
    void noOutputOfAScenarioHasItsCommentsOrItsFolder(String commands) throws IOException {
        for (String each : commands.split("; ", -1)) {
            execute(each);
        }
        assertThat(leaks(false)).isEmpty();
    }

    @Test
    @Tag("long")
    void onlyTheScenarioFilesOfAnAssessmentKeepTheComments() throws IOException {
        String command = "assess IN/s.yaml --only instance --set measure.pass-share=75% --until advice --out OUT/a";
        execute(command);
        Path remedied = out.resolve("a/remedied.yaml");
        String text = Files.readString(remedied);
        assertThat(text).contains("# hushhush-head");
        Files.delete(remedied);
        execute(command);
        assertThat(remedied).hasContent(text);
        assertThat(leaks(false)).isEmpty();
    }

    @Test
    void theScenarioInAResultGivesTheSameResult() throws Exception {
        execute("run IN/s.yaml --json OUT/first.json");
        String first = Files.readString(out.resolve("first.json"));
        RunResult result = ResultJson.read(first);
        assertThat(result.scenario().inputs().yaml()).contains("Is # kept?");
        Files.writeString(in.resolve("s.yaml"), result.scenario().inputs().yaml());
        execute("run IN/s.yaml --json OUT/second.json");
        String second = Files.readString(out.resolve("second.json"));
        assertThat(second.replace(
                        ResultJson.read(second).scenario().sha256(),
                        result.scenario().sha256()))
                .isEqualTo(first);
    }

    @Test
    void anImportOfScriptsCopiesNoValue() throws IOException {
        execute(
                "import pgbench --schema IN/schema.sql -f IN/script.sql -T 1 --partial --save OUT/s.yaml --report OUT/r.json");
        assertThat(out.resolve("s.yaml")).content().contains("script.sql:10: UPDATE account SET token = :p1 WHERE");
        assertThat(leaks(true)).isEmpty();
    }

    @Test
    void anImportOfALogCopiesNoValue() throws IOException {
        StringBuilder log = new StringBuilder();
        for (int i = 10; i < 30; i++) {
            String prefix = "2026-01-01 00:00:" + i + ".000 UTC [7] LOG:  duration: 1.000 ms  statement: ";
            log.append(prefix + "UPDATE account SET token = 'hushhush' /* hushhush */ WHERE id = " + i + "\n");
            log.append(prefix + "SELECT dblink('password=hushhush', 'x') FROM account WHERE token = 'hushhush'\n");
            log.append(prefix + "ALTER ROLE app PASSWORD 'hushhush'\n");
        }
        Files.writeString(in.resolve("p.log"), log);
        execute(
                "import log IN/p.log --schema IN/schema.sql --partial --no-simulation --save OUT/s.yaml --report OUT/r.json");
        assertThat(leaks(true)).isEmpty();
    }

    @Test
    void anImportOfAPlanNamesNoFolder() throws IOException {
        Files.copy(Path.of("../docs/import-sample/plan.json"), in.resolve("plan.json"));
        execute("import terraform IN/plan.json --save OUT/s.yaml --report OUT/r.json");
        assertThat(leaks(true)).isEmpty();
    }

    @Test
    void anImportOfTemplatesNamesNoFolder() throws IOException {
        String template = "Resources: {Db: {Type: 'AWS::DSQL::Cluster'}} # hushhush\n";
        for (String each : List.of("a", "b")) {
            Files.writeString(Files.createDirectory(in.resolve(each)).resolve("t.yaml"), template);
        }
        execute("import cloudformation IN/a/t.yaml@us-east-1 IN/b/t.yaml@us-east-1 --database a/t.yaml:Db@us-east-1"
                + " --save OUT/s.yaml --report OUT/r.json");
        assertThat(leaks(true)).isEmpty();
    }
}
