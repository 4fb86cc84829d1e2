package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dsqlsim.files.OutputFormat;
import dsqlsim.render.ReportFormat;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** An output replaces only an empty file, or one that dsqlsim wrote in the same format. In a command, {@code @} is the test's folder. */
@Tag("slow")
class OutputRuleTest {
    private static final String OVERWRITTEN = "would be overwritten";
    private static final String EXISTS = "already exists";

    /** The options that name a file and only read it. Every other option that names a file must follow the rule. */
    private static final String READING = "--(baseline|merge|workload|schema|file|parameters|measured)";

    @TempDir
    private Path folder;

    private StringWriter printed;

    @BeforeEach
    void writeInputs() throws IOException {
        write("tiny.yaml", CommandFilesTest.TINY);
        write("other.yaml", CommandFilesTest.TINY);
        write("h.json", "{\"name\": \"h\", \"txns\": [{\"ops\": [[\"w\", \"x\", 1]]}]}");
        write("schema.sql", "create table t (id int primary key);");
    }

    @Test
    void everyFileOptionOfEveryCommandRefusesAForeignFile() throws IOException {
        write("mine.json", "{\"mine\": true}");
        List<String> tried = new ArrayList<>();
        tryFileOptions(
                Main.commandLine(new PrintWriter(new StringWriter()), new PrintWriter(new StringWriter())), "", tried);
        assertThat(tried)
                .contains("check --json", "run --trace", "drill --html", "import log --report", "explore --kill-table");
        assertThat(folder.resolve("mine.json")).hasContent("{\"mine\": true}");
    }

    /** The options of {@code serve} have this test in its module. Any other add-on that declares options needs one too. */
    @Test
    void onlyServeDeclaresOptionsOutsideThisModule() throws IOException {
        List<String> declaring = new ArrayList<>();
        for (String module : List.of("addons", "spark")) {
            try (Stream<Path> files = Files.walk(Path.of(module))) {
                for (Path each : files.filter(file -> file.toString().matches(".*main.java.*[.]java"))
                        .toList()) {
                    if (Files.readString(each).contains("@Option")) {
                        declaring.add(each.getFileName().toString());
                    }
                }
            }
        }
        assertThat(declaring).containsExactly("ServeFlags.java");
    }

    private void tryFileOptions(CommandLine command, String words, List<String> tried) {
        command.getSubcommands().forEach((name, each) -> tryFileOptions(each, words + name + " ", tried));
        CommandSpec spec = command.getCommandSpec();
        String required = (spec.name().equals("import") ? " pgbench -S" : "")
                + spec.args().stream()
                        .filter(each -> each.required())
                        .map(each ->
                                (each instanceof OptionSpec option ? " " + option.longestName() : "") + " @tiny.yaml")
                        .collect(Collectors.joining());
        for (OptionSpec option : spec.options()) {
            String name = option.longestName();
            boolean isPath = List.of(option.auxiliaryTypes()).contains(Path.class);
            if (name.matches(READING) || !(isPath || option.paramLabel().matches("(F|FILE|DIR)\\b.*"))) {
                continue;
            }
            if (option.paramLabel().equals("DIR")) {
                assertThat(name.equals("--share")
                                || (name.equals("--out") && FolderLayout.BY_COMMAND.containsKey(spec.name())))
                        .as("%s%s has a layout", words, name)
                        .isTrue();
            } else {
                assertThat(run(words + name + " @mine.json" + required))
                        .as(words + name)
                        .isEqualTo(2);
                assertThat(printed.toString())
                        .as(words + name)
                        .containsPattern("mine.json (" + OVERWRITTEN + "|" + EXISTS + ")");
                tried.add(words + name);
            }
        }
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(
            strings = {
                "run @tiny.yaml --out @o --share @s --history @h.edn --trace @t --shiviz @v --sequence @q --transaction-log @l",
                "run @tiny.yaml --repeat 2 --json @j --html @p --markdown @m --junit @x",
                "run @tiny.yaml --history @own.json",
                "compare @tiny.yaml --architectures aurora-multi-az --repeat 1 --json @j --html @p --markdown @m --share @s",
                "assess @tiny.yaml @other.yaml --only instance --out @o --json @j --html @p --markdown @m --junit @x",
                "diff @tiny.yaml @tiny.yaml --json @j --html @p --markdown @m",
                "sweep @tiny.yaml --vary journal.persist=1ms,2ms --out @o --csv @c --json @j",
                "assumptions journal.persist --impact @tiny.yaml --json @j --html @p --markdown @m",
                "assumptions --json @j",
                "explore --runs 1 --out @o --json @j",
                "check @tiny.yaml @missing.yaml --json @j",
                "list --json @j",
                "list no-such-word --json @j",
                "show @tiny.yaml --json @j",
                "init region-loss @mine.yaml --json @j",
                "faults --json @j",
                "metrics --json @j",
                "regions --json @j",
                "schema --json @j",
                "schema result --json @j",
                "history @h.json --json @j",
                "sample exponential(1) --json @j",
                "validate A1 --json @j --html @p --markdown @m",
                "import pgbench -S --save @s.yaml --report @j",
                "import pgbench -S --into @tiny.yaml --save @s.yaml",
                "import pgbench -S --into @tiny.yaml --save @tiny.yaml --force --report @j",
                "import terraform ../docs/import-sample/plan.json --into shop --save @s.yaml --report @j",
                "import log --schema @schema.sql --report @j"
            })
    void aCommandReplacesItsOwnOutputs(String command) throws IOException {
        int inputs = snapshot().size();
        int status = run(command);
        Map<Path, String> first = snapshot();
        assertThat(first).as("%s", printed).hasSizeGreaterThan(inputs);
        assertThat(run(command)).as("%s", printed).isEqualTo(status);
        assertThat(printed.toString()).doesNotContain(OVERWRITTEN, EXISTS);
        assertThat(snapshot()).containsOnlyKeys(first.keySet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            run @tiny.yaml --out @                         | summary.md   | ## Notes;;seed 1, dsqlsim 0.12.0;
            run @tiny.yaml --out @                         | summary.md   | ## Notes;;    dsqlsim run tiny.yaml --seed 1;
            run @tiny.yaml --out @                         | report.html  | <!doctype html><title>dsqlsim</title>
            run @tiny.yaml --out @                         | junit.xml    | <?xml version="1.0"?><testsuites><testsuite name="app"/>
            run @tiny.yaml --out @                         | result.json  | {"result": {"dsqlsim-result": 1}}
            run @tiny.yaml --out @                         | timeline.csv | seconds,rate;1,2;
            run @tiny.yaml --out @                         | timeline.csv | seconds,requests of web [1/s];1,2;
            init region-loss @new.yaml --json @f           | f            | {"scenario": "mine", "schema": "v1"}
            run @tiny.yaml region-loss --out @             | index.html   | mine
            run @tiny.yaml --share @                       | answer.png   | mine
            run @tiny.yaml --json @f                       | f            | {"dsqlsim-sweep": 1}
            drill @tiny.yaml --url none --out @            | summary.md   | mine
            assess @tiny.yaml @other.yaml --out @          | review.md    | ## Design review of mine;
            assess @tiny.yaml @other.yaml --out @          | plan.json    | {}
            assess @tiny.yaml @other.yaml --json @f        | f            | {"dsqlsim-assessment": 1}
            assess @tiny.yaml --json @f                    | f            | {"dsqlsim-review": 1}
            sweep @tiny.yaml --vary membership.detect=2s,3s --out @ | sweep.csv    | a,b;
            history @h.json --json @f                      | f            | {"histories": [{"name": "h", "init": {}}]}
            init region-loss @new.yaml                     | dsqlsim.schema.json | {"$schema": "mine"}
            import log --schema @schema.sql --report @f    | f            | 2026-01-01 00:00:00 UTC,app;
            import pgbench -S --report @r --save @f        | f            | # Written by dsqlsim import pgbench.;# Edited;
            import pgbench -S --save @f                    | f            | dsqlsim: 1;
            decide --save @f                               | f            | mine
            """)
    void aRefusalNamesTheFileAndChangesNothing(String command, String file, String lines) throws IOException {
        write(file, lines.replace(';', '\n'));
        assertRefused(command, file);
    }

    @Test
    void nothingReplacesTheResultOfADrill() throws IOException {
        write(
                "d/result.json",
                "{\"dsqlsim-result\": 1, \"scenario\": {\"text\": \"" + "x".repeat(1 << 20)
                        + "\"}, \"run\": {\"seed\": 1, \"measured\": {}}}");
        for (String each : List.of(
                "run @tiny.yaml --out @d",
                "run @tiny.yaml --baseline @d/result.json --json @d/result.json",
                "drill @tiny.yaml --url none --json @d/result.json",
                "import pgbench -S --save @d/result.json --force",
                "init region-loss @d/result.json --force")) {
            assertRefused(each, "result.json is the result of a drill");
        }
    }

    @Test
    void everyReportOfADrillIsKeptAndItsDiffIsReplaced() throws Exception {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/dsqlsim/released/b5046f22.zip"))) {
            RunResult drill = ResultJson.read(Files.readString(zip.getPath("drill.json")));
            for (ReportFormat each : ReportFormat.values()) {
                Files.write(folder.resolve(each.fileName()), each.bytes(drill));
            }
        }
        for (ReportFormat each : ReportFormat.values()) {
            assertThat(OutputFormat.isMeasured(folder.resolve(each.fileName())))
                    .as("%s", each)
                    .isTrue();
        }
        for (int i = 0; i < 2; i++) {
            assertThat(run("diff @result.json @result.json --json @j --html @p --markdown @m"))
                    .as("%s", printed)
                    .isZero();
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void anEmptyFileAndADeviceAreWrittenAndPermissionsStay() throws IOException {
        Path file = write("private.json", "");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThat(run("run @tiny.yaml --json @private.json --html /dev/null")).isZero();
        assertThat(OutputFormat.RESULT.matches(file)).isTrue();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aLinkStaysAlsoIfItsFileIsNew() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("latest.json"), Path.of("first.json"));
        for (int i = 0; i < 2; i++) {
            assertThat(run("run @tiny.yaml --json @latest.json")).isZero();
            assertThat(link).isSymbolicLink();
            assertThat(OutputFormat.RESULT.matches(folder.resolve("first.json")))
                    .isTrue();
        }
    }

    @Test
    void aFileThatNoArrayCanHoldIsRefused() throws IOException {
        try (RandomAccessFile sparse =
                new RandomAccessFile(write("huge", "{\"a\": \"").toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }
        assertThat(run("run @tiny.yaml --json @huge")).isEqualTo(2);
        assertThat(printed.toString()).contains("huge " + OVERWRITTEN);
    }

    @Test
    void theOutputsOfEveryReleaseAreRecognised() throws IOException {
        String outputs =
                "(.*\\.(md|html|xml)|(sweep|timeline)\\.csv|(.*-)?(result|report)\\.json|(assessment|review|risk|sweep|comparison|diff|search|history)\\.json)";
        int checked = 0;
        try (Stream<Path> archives = Files.list(Path.of("src/test/resources/dsqlsim/released"))) {
            for (Path archive :
                    archives.filter(each -> each.toString().endsWith(".zip")).toList()) {
                try (FileSystem zip = FileSystems.newFileSystem(archive);
                        Stream<Path> files = Files.walk(zip.getPath("/"))) {
                    for (Path each : files.filter(Files::isRegularFile).toList()) {
                        if (each.getFileName().toString().matches(outputs) && !each.endsWith("README.md")) {
                            Path copy = Files.write(folder.resolve("stored"), Files.readAllBytes(each));
                            assertThat(OutputFormat.values())
                                    .as("%s in %s", each, archive)
                                    .filteredOn(format -> format.matches(copy))
                                    .hasSize(1);
                            checked++;
                        }
                    }
                }
            }
        }
        assertThat(checked).isGreaterThan(50);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run @tiny.yaml",
                "assess @tiny.yaml",
                "assess @tiny.yaml @other.yaml",
                "risk @tiny.yaml",
                "sweep @tiny.yaml --vary membership.detect=2s,3s",
                "drill @tiny.yaml --url none"
            })
    void aFolderRefusesAnotherCommand(String command) throws IOException {
        assertThat(run("explore --runs 1 --out @o")).isZero();
        assertRefused(command + " --out @o", "holds an exploration");
    }

    @ParameterizedTest
    @ValueSource(strings = {"explore --runs 2", "sweep @tiny.yaml --vary journal.persist=1ms,2ms"})
    void ofTwoPlansThatStartAtOnceOneIsRefused(String command) {
        assertThat(atOnce(command + " --out @o --seed 1", command + " --out @o --seed 2"))
                .containsExactlyInAnyOrder(0, 2);
    }

    @Test
    void thePartsOfAStudyShareAFolder() {
        String command = "sweep @tiny.yaml --vary journal.persist=1ms,2ms --out @o --batches ";
        assertThat(atOnce(command + "0/2", command + "1/2")).containsOnly(0);
    }

    @Test
    void tooManyVariedValuesAreRefused() throws IOException {
        String values =
                IntStream.rangeClosed(1, 10_001).mapToObj(each -> each + "us").collect(Collectors.joining(","));
        assertRefused(
                "sweep @tiny.yaml --vary journal.persist=" + values, "at most 10000 values in a sweep, not 10001");
    }

    private void assertRefused(String command, String message) throws IOException {
        Map<Path, String> before = snapshot();
        assertThat(run(command)).as("%s", printed).isEqualTo(2);
        assertThat(printed.toString()).contains(message);
        assertThat(snapshot()).isEqualTo(before);
    }

    private List<Integer> atOnce(String first, String second) {
        CompletableFuture<Integer> other =
                CompletableFuture.supplyAsync(() -> run(first), task -> new Thread(task).start());
        return List.of(run(second), other.join());
    }

    /** Returns the size and the modification time of each file. */
    private Map<Path, String> snapshot() throws IOException {
        Map<Path, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                all.put(each, Files.size(each) + " bytes at " + Files.getLastModifiedTime(each));
            }
        }
        return all;
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private int run(String command) {
        printed = new StringWriter();
        PrintWriter writer = new PrintWriter(printed, true);
        return Main.commandLine(writer, writer)
                .execute(Splitter.on(' ')
                        .splitToStream(command)
                        .map(each -> each.replace("@", folder + "/"))
                        .toArray(String[]::new));
    }
}
