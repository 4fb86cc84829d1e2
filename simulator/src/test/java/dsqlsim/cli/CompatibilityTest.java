package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dsqlsim.cli.CommandSession.Outcome;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.ResultJson;
import dsqlsim.run.ModelId;
import dsqlsim.testing.Campaign;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Commands, flags, settings, JSON keys, files and programs of every release still work. The build checks the Java API with sigtest. */
@Tag("slow")
class CompatibilityTest {
    private static final String SWEEP = "sweep scenario.yaml --vary membership.detect=2s,3s --repeat 10 --out ";

    private static final String RISK = "risk risk.yaml --runs 8 --architectures aurora-multi-az --out ";

    private static Release first;
    private static Release second;
    private static Release latest;

    @BeforeAll
    static void unpack(@TempDir Path folder) throws IOException {
        first = new Release(Release.FIRST, folder);
        second = new Release(Release.SECOND, folder);
        latest = new Release(Release.LATEST, folder);
    }

    @AfterAll
    static void stop() throws IOException {
        first.close();
        second.close();
        latest.close();
    }

    static List<Release> releases() {
        return List.of(first, second, latest);
    }

    /** The releases that had study folders, links, and a schema for every format. */
    static List<Release> laterReleases() {
        return List.of(second, latest);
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
        String difference = succeeds(release, "diff result.json now.json --json diff.json");
        if (JsonKeys.read(release.file("result.json")).at("/run/model").asText().equals(ModelId.current())) {
            assertThat(words(baseline) + difference).doesNotContain("models differ");
        } else {
            assertThat(words(baseline)).contains("models differ", ModelId.current());
            assertThat(difference).contains("models differ");
        }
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

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("laterReleases")
    void referenceCommandsKeepEveryKey(Release release) throws IOException {
        for (String line : release.lines("outputs.txt")) {
            String name = line.split(" ", 2)[0] + ".json";
            succeeds(release, line + " --json now-" + name);
            keepsKeys(release, "outputs/" + name, "now-" + name);
        }
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("laterReleases")
    void schemasKeepEveryKey(Release release) throws IOException {
        for (String format : List.of("result", "comparison", "diff", "sweep", "study", "impact", "risk")) {
            assertThat(schema(format).keySet())
                    .as(format)
                    .containsAll(schema(release, format).keySet());
        }
        succeeds(release, "schema --json scenario.schema.json");
        assertThat(JsonKeys.ofSchema(JsonKeys.read(release.file("scenario.schema.json")))
                        .keySet())
                .containsAll(schema(release, "scenario").keySet());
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

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("laterReleases")
    void aFinishedStudyOfAnotherModelIsReportedAsItWas(Release release) throws IOException {
        double before = firstMean(release, "study-finished/sweep.json");
        assertThat(succeeds(release, SWEEP + "study-finished --json stored.json"))
                .contains("different model");
        assertThat(firstMean(release, "stored.json")).isEqualTo(before);
        assertThat(JsonKeys.read(release.file("stored.json")).path("model"))
                .isEqualTo(
                        JsonKeys.read(release.file("study-finished/study.json")).path("model"));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("laterReleases")
    void anUnfinishedStudyOfAnotherModelIsNotContinued(Release release) throws IOException {
        Outcome outcome = release.run(SWEEP + "study-half");
        assertThat(outcome.status()).isEqualTo(2);
        assertThat(words(outcome)).contains("different model", ModelId.current());
        assertThat(release.file("study-half/runs/000000.parquet")).exists();
        assertThat(release.file("study-half/runs/000001.parquet")).doesNotExist();
    }

    @Test
    void aFinishedRiskFolderOfAnotherModelIsReportedAsItWas() throws IOException {
        byte[] stored = Files.readAllBytes(latest.file("risk-finished/risk.json"));
        assertThat(succeeds(latest, RISK + "risk-finished --json stored-risk.json --html stored-risk.html"))
                .contains("different model", ModelId.current());
        keepsKeys(latest, "risk-finished/risk.json", "stored-risk.json");
        assertThat(JsonKeys.read(latest.file("stored-risk.json")).path("designs"))
                .isEqualTo(new JsonMapper().readTree(stored).path("designs"));
        assertThat(latest.file("risk-finished/risk.json")).hasBinaryContent(stored);
        assertThat(latest.run(RISK + "risk-finished --longer-than 77s").status())
                .isEqualTo(2);
        assertThat(latest.run(RISK + "risk-finished --seed 2").status()).isEqualTo(2);
    }

    @Test
    void anUnfinishedRiskFolderOfAnotherModelIsNotContinued() throws IOException {
        Outcome outcome = latest.run(RISK + "risk-half");
        assertThat(outcome.status()).isEqualTo(2);
        assertThat(words(outcome)).contains("cannot mix two models");
        assertThat(latest.file("risk-half/risk.json")).doesNotExist();
    }

    @Test
    void tablesAndImportsKeepEveryKey() throws IOException {
        succeeds(latest, "run tables.yaml --json now-tables.json");
        keepsKeys(latest, "tables-result.json", "now-tables.json");
        succeeds(latest, "diff tables-result.json now-tables.json");
        succeeds(latest, "run imported.yaml");
        succeeds(
                latest,
                "import pgbench -f pay.sql --schema schema.sql -c 4 -T 2 --out now.yaml --report now-import.json");
        keepsKeys(latest, "import-report.json", "now-import.json");
    }

    @Test
    void newTimelineColumnsFollowTheReleasedOnes() throws IOException {
        succeeds(latest, "run scenario.yaml --out now");
        assertThat(latest.lines("now/timeline.csv").get(0))
                .startsWith(latest.lines("timeline-header.csv").get(0));
    }

    @Test
    void aQuorumThatOnlyASmallRegionLacksRunsWithAWarning() throws IOException {
        Files.writeString(latest.file("quorum.yaml"), """
                dsqlsim: 1
                duration: 2s
                topology: {architecture: active-active-lww, regions: {us-east-1: {zones: 3}, us-east-2: {zones: 1}}}
                settings: {active-active-lww.write-quorum: 2}
                workload: [{name: small, region: us-east-2, arrivals: 10/s, transactions: {writes: 1}}]
                expect: [availability == 100%]
                """);
        assertThat(succeeds(latest, "run quorum.yaml")).contains("the smallest region has only 1 replica");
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
    @Tag("campaign")
    void programsCompileAndRun() throws IOException, InterruptedException {
        assertThat(java(latest, "Client.java")).isEqualTo("ok");
        if (Campaign.isFull()) {
            assertThat(java(first, "Chain.java")).isEqualTo("ok");
            assertThat(java(second, "Client.java")).isEqualTo("ok");
        }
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

    private static double firstMean(Release release, String file) throws IOException {
        return JsonKeys.read(release.file(file))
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
