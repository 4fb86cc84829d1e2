package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dsqlsim.cli.CommandSession.Outcome;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.ResultJson;
import dsqlsim.run.ModelId;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Commands, flags, settings, JSON keys, files and programs of every release still work. The build checks the Java API with sigtest. */
class CompatibilityTest {
    private static final String SWEEP = "sweep scenario.yaml --vary membership.detect=2s,3s --repeat 10 --out ";

    private static Release first;
    private static Release latest;

    @BeforeAll
    static void unpack(@TempDir Path folder) throws IOException {
        first = new Release(Release.FIRST, folder);
        latest = new Release(Release.LATEST, folder);
    }

    @AfterAll
    static void stop() throws IOException {
        first.close();
        latest.close();
    }

    static List<Release> releases() {
        return List.of(first, latest);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("releases")
    void commandsFlagsAndSettingsExist(Release release) throws IOException {
        PrintWriter ignored = new PrintWriter(Writer.nullWriter());
        Map<String, CommandLine> commands = Main.commandLine(ignored, ignored).getSubcommands();
        for (String line : release.lines("commands.txt")) {
            List<String> words = List.of(line.split(" "));
            assertThat(commands).containsKey(words.get(0));
            assertThat(commands.get(words.get(0)).getCommandSpec().optionsMap().keySet())
                    .as(words.get(0))
                    .containsAll(words.subList(1, words.size()));
        }
        assertThat(Ledger.ids()).containsAll(release.lines("settings.txt"));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("releases")
    void scenariosAndHistoriesOpen(Release release) throws IOException {
        try (Stream<Path> files = Files.walk(release.file("bundled"))) {
            String names = files.filter(Files::isRegularFile)
                    .map(each -> release.file("").relativize(each).toString())
                    .sorted()
                    .collect(Collectors.joining(" "));
            succeeds(release, "check scenario.yaml " + names);
        }
        assertThat(succeeds(release, "history history.json")).contains("ok");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("releases")
    void resultsOpenAndKeepEveryKey(Release release) throws IOException {
        Outcome baseline =
                release.run("run scenario.yaml --baseline result.json --json now.json --history now-history.json");
        assertThat(baseline.status()).as(baseline.beside()).isLessThan(2);
        assertThat(words(baseline)).contains("models differ", ModelId.current());
        assertThat(succeeds(release, "diff result.json now.json --json diff.json"))
                .contains("models differ");
        assertThat(JsonKeys.read(release.file("diff.json"))
                        .path("metrics")
                        .valueStream()
                        .filter(each -> each.path("name").asText().equals("rto")))
                .singleElement()
                .satisfies(rto -> assertThat(rto.path("a").asDouble()).isBetween(2.9, 3.5));
        assertThat(succeeds(release, "diff now.json now.json")).doesNotContain("models");
        keepsKeys(release, "result.json", "now.json");
        keepsKeys(release, "history.json", "now-history.json");
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("releases")
    void comparisonsKeepEveryKey(Release release) throws IOException {
        Outcome outcome = release.run(
                "compare scenario.yaml --architectures dsql-multi-region,aurora-global --json now-comparison.json");
        assertThat(outcome.status())
                .as("aurora-global misses the objectives: %s", outcome.beside())
                .isOne();
        keepsKeys(release, "comparison.json", "now-comparison.json");
    }

    @Test
    void referenceCommandsKeepEveryKey() throws IOException {
        for (String line : latest.lines("outputs.txt")) {
            String name = line.split(" ", 2)[0] + ".json";
            succeeds(latest, line + " --json now-" + name);
            keepsKeys(latest, "outputs/" + name, "now-" + name);
        }
    }

    @Test
    void schemasKeepEveryKey() throws IOException {
        for (String format : List.of("result", "comparison", "diff", "sweep", "study", "impact", "risk")) {
            assertThat(schema(format).keySet())
                    .as(format)
                    .containsAll(schema(latest, format).keySet());
        }
        succeeds(latest, "schema --json scenario.schema.json");
        assertThat(JsonKeys.ofSchema(JsonKeys.read(latest.file("scenario.schema.json")))
                        .keySet())
                .containsAll(schema(latest, "scenario").keySet());
    }

    /** A sample file lacks some parts of a result, so the schemas are compared too. */
    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("releases")
    void keysAddedToResultsAreOptional(Release release) throws IOException {
        SortedMap<String, Boolean> released = schema(release, "result");
        assertThat(schema("result").keySet()).containsAll(released.keySet());
        schema("result").forEach((path, required) -> {
            String parent = path.substring(0, path.lastIndexOf('.')).replace("[]", "");
            boolean parentWasReleased = parent.isEmpty()
                    || released.keySet().stream()
                            .anyMatch(each -> each.replace("[]", "").startsWith(parent + "."));
            if (required && parentWasReleased) {
                assertThat(released)
                        .as("a required key that released files may lack")
                        .containsEntry(path, true);
            }
        });
    }

    @Test
    void aFinishedStudyOfAnotherModelIsReportedAsItWas() throws IOException {
        double before = firstMean("study-finished/sweep.json");
        assertThat(succeeds(latest, SWEEP + "study-finished --json stored.json"))
                .contains("different model");
        assertThat(firstMean("stored.json")).isEqualTo(before);
        assertThat(JsonKeys.read(latest.file("stored.json")).has("model")).isFalse();
    }

    @Test
    void anUnfinishedStudyOfAnotherModelIsNotContinued() throws IOException {
        Outcome outcome = latest.run(SWEEP + "study-half");
        assertThat(outcome.status()).isEqualTo(2);
        assertThat(words(outcome)).contains("different model", ModelId.current());
        assertThat(latest.file("study-half/runs/000000.parquet")).exists();
        assertThat(latest.file("study-half/runs/000001.parquet")).doesNotExist();
    }

    @Test
    void theStateOptionOfSweepIsAccepted() throws IOException {
        byte[] state = Files.readAllBytes(first.file("sweep.state"));
        assertThat(
                        succeeds(
                                first,
                                "sweep scenario.yaml --vary membership.detect=2s,3s --repeat 2 --state sweep.state --json now-sweep.json"))
                .contains("--out");
        assertThat(first.file("sweep.state")).hasBinaryContent(state);
        keepsKeys(first, "sweep.json", "now-sweep.json");
    }

    @Test
    void programsCompileAndRun() throws IOException, InterruptedException {
        assertThat(java(first, "Chain.java")).isEqualTo("ok");
        assertThat(java(latest, "Client.java")).isEqualTo("ok");
    }

    @Test
    void callersOfTheFirstReleaseLink() {
        assertThat(dsqlsim.kit.Dsqlsim.class.getMethods())
                .anyMatch(each -> each.getName().equals("run")
                        && each.getReturnType().getName().equals("dsqlsim.kit.Outcome"));
    }

    private static String java(Release release, String source) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        source)
                .directory(release.file("").toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
        return printed.strip();
    }

    private static double firstMean(String file) throws IOException {
        return JsonKeys.read(latest.file(file))
                .at("/points/0/scalars")
                .valueStream()
                .filter(each -> each.path("name").asText().equals("rto"))
                .findFirst()
                .orElseThrow()
                .required("mean")
                .doubleValue();
    }

    private static SortedMap<String, Boolean> schema(String format) throws IOException {
        return JsonKeys.ofSchema(new JsonMapper().readTree(ResultJson.schema(format)));
    }

    private static SortedMap<String, Boolean> schema(Release release, String format) throws IOException {
        return JsonKeys.ofSchema(JsonKeys.read(release.file("schemas/" + format + ".schema.json")));
    }

    private static void keepsKeys(Release release, String released, String current) throws IOException {
        var missing = JsonKeys.ofDocument(release.file(released));
        assertThat(missing).isNotEmpty();
        missing.removeAll(JsonKeys.ofDocument(release.file(current)));
        assertThat(missing)
                .as("keys of %s that are no longer written", released)
                .isEmpty();
    }

    private static String succeeds(Release release, String line) throws IOException {
        Outcome outcome = release.run(line);
        assertThat(outcome.status()).as("%s: %s", line, outcome.beside()).isZero();
        return words(outcome);
    }

    /** Joins both output streams and undoes line wrapping. */
    private static String words(Outcome outcome) {
        return (outcome.printed() + " " + outcome.beside()).replaceAll("\\s+", " ");
    }
}
