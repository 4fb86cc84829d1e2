package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dsqlsim.cli.CommandSession.Outcome;
import dsqlsim.ledger.Ledger;
import dsqlsim.measure.MetricCatalog;
import dsqlsim.report.ResultJson;
import dsqlsim.run.ModelId;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.FullOnly;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Commands, flags, settings, JSON keys, files and programs of every release still work. The build checks the Java API with sigtest. */
@Tag("slow")
class CompatibilityTest {
    private static final String SWEEP = "sweep scenario.yaml --vary membership.detect=2s,3s --repeat 10 --out ";

    private static Release first;
    private static Release second;
    private static Release third;
    /** All commands run in this release's folder. Every release has the same {@code scenario.yaml}. */
    private static Release latest;

    @BeforeAll
    static void unpack(@TempDir Path folder) throws IOException {
        first = new Release(Release.FIRST, folder);
        second = new Release(Release.SECOND, folder);
        third = new Release(Release.THIRD, folder);
        latest = new Release(Release.LATEST, folder);
        for (Release each : releases()) {
            assertThat(each.file("scenario.yaml")).hasSameBinaryContentAs(latest.file("scenario.yaml"));
        }
    }

    @AfterAll
    static void stop() throws IOException {
        latest.close();
    }

    static List<Release> releases() {
        return List.of(first, second, third, latest);
    }

    /** The releases that had study folders, links, and a schema for every format. */
    static List<Release> laterReleases() {
        return List.of(second, third, latest);
    }

    static List<Release> releasesWithRisk() {
        return List.of(third, latest);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("releases")
    void commandsFlagsAndSettingsExist(Release release) throws IOException {
        PrintWriter ignored = new PrintWriter(Writer.nullWriter());
        CommandLine root = Main.commandLine(ignored, ignored);
        for (String line : release.lines("commands.txt")) {
            CommandLine command = root;
            for (String word : line.split(" ", -1)) {
                if (word.startsWith("-")) {
                    assertThat(command.getCommandSpec().optionsMap()).as(line).containsKey(word);
                } else if (!word.equals("pgbench")) { // This is a parameter of 'import'.
                    assertThat(command.getSubcommands()).containsKey(word);
                    command = command.getSubcommands().get(word);
                }
            }
        }
        assertThat(Ledger.ids()).containsAll(release.lines("settings.txt"));
    }

    @Test
    void metricsExist() throws IOException {
        assertThat(MetricCatalog.names()).containsAll(latest.lines("metrics.txt"));
    }

    /** Most scenarios are the same in several releases, and each text is checked once. */
    @Test
    void scenariosAndHistoriesOpen() throws IOException {
        Map<String, String> pathByText = new LinkedHashMap<>();
        for (Release release : releases()) {
            try (Stream<Path> files = Files.walk(release.file(""))) {
                for (Path file : files.sorted().toList()) {
                    String name = release.file("").relativize(file).toString();
                    if (name.matches("(bundled|assess-finished)/.*\\.yaml")) {
                        pathByText.putIfAbsent(Files.readString(file), release.path(name));
                    }
                }
            }
            assertThat(succeeds("history " + release.path("history.json"))).contains("ok");
        }
        succeeds("check " + String.join(" ", pathByText.values()));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("releases")
    void resultsOpenAndKeepEveryKey(Release release) throws IOException {
        String result = release.path("result.json");
        Outcome baseline =
                latest.run("run scenario.yaml --baseline " + result + " --json now.json --history now-history.json");
        assertThat(baseline.status()).as(baseline.beside()).isLessThan(2);
        String difference = succeeds("diff " + result + " now.json --json diff.json");
        if (JsonKeys.read(release.file("result.json")).at("/run/model").asText().equals(ModelId.current())) {
            assertThat(words(baseline) + difference).doesNotContain("models differ");
        } else {
            assertThat(words(baseline)).contains("models differ", ModelId.current());
            assertThat(difference).contains("models differ");
        }
        assertThat(JsonKeys.read(latest.file("diff.json"))
                        .path("metrics")
                        .valueStream()
                        .filter(each -> each.path("name").asText().equals("rto")))
                .singleElement()
                .satisfies(rto -> assertThat(rto.path("a").asDouble()).isBetween(2.9, 3.5));
        assertThat(succeeds("diff now.json now.json")).doesNotContain("models");
        keepsKeys(release, "result.json", "now.json");
        keepsKeys(release, "history.json", "now-history.json");
    }

    @Test
    void comparisonsKeepEveryKey() throws IOException {
        Outcome outcome = latest.run(
                "compare scenario.yaml --architectures dsql-multi-region,aurora-global --json now-comparison.json"
                        + " --set measure.pass-share=75%");
        assertThat(outcome.status())
                .as("aurora-global misses the objectives: %s", outcome.beside())
                .isOne();
        for (Release each : releases()) {
            keepsKeys(each, "comparison.json", "now-comparison.json");
        }
    }

    @Test
    void referenceCommandsKeepEveryKey() throws IOException {
        for (String line : latest.lines("outputs.txt")) {
            String name = line.split(" ", 2)[0] + ".json";
            succeeds(line + " --json now-" + name);
            for (Release each : laterReleases()) {
                keepsKeys(each, "outputs/" + name, "now-" + name);
            }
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
        succeeds("schema --json scenario.schema.json");
        assertThat(JsonKeys.ofSchema(JsonKeys.read(latest.file("scenario.schema.json")))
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
        assertThat(succeeds(SWEEP + release.path("study-finished") + " --json stored.json"))
                .contains("different model");
        assertThat(firstMean(latest, "stored.json")).isEqualTo(before);
        assertThat(JsonKeys.read(latest.file("stored.json")).path("model"))
                .isEqualTo(
                        JsonKeys.read(release.file("study-finished/study.json")).path("model"));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("laterReleases")
    void anUnfinishedStudyOfAnotherModelIsNotContinued(Release release) throws IOException {
        Outcome outcome = latest.run(SWEEP + release.path("study-half"));
        assertThat(outcome.status()).isEqualTo(2);
        assertThat(words(outcome)).contains("different model", ModelId.current());
        assertThat(release.file("study-half/runs/000000.parquet")).exists();
        assertThat(release.file("study-half/runs/000001.parquet")).doesNotExist();
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("releasesWithRisk")
    void aFinishedRiskFolderOfAnotherModelIsReportedAsItWas(Release release) throws IOException {
        byte[] stored = Files.readAllBytes(release.file("risk-finished/risk.json"));
        String risk = risk(release, "risk-finished");
        String output = succeeds(risk + " --json stored-risk.json --html stored-risk.html");
        keepsKeys(release, "risk-finished/risk.json", "stored-risk.json");
        assertThat(JsonKeys.read(latest.file("stored-risk.json")).path("designs"))
                .isEqualTo(new JsonMapper().readTree(stored).path("designs"));
        assertThat(output).contains("different model", ModelId.current());
        assertThat(release.file("risk-finished/risk.json")).hasBinaryContent(stored);
        assertThat(latest.run(risk + " --longer-than 77s").status()).isEqualTo(2);
        assertThat(latest.run(risk + " --seed 2").status()).isEqualTo(2);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("releasesWithRisk")
    void anUnfinishedRiskFolderOfAnotherModelIsNotContinued(Release release) throws IOException {
        Outcome outcome = latest.run(risk(release, "risk-half"));
        assertThat(outcome.status()).isEqualTo(2);
        assertThat(words(outcome)).contains("cannot mix two models");
        assertThat(release.file("risk-half/risk.json")).doesNotExist();
    }

    private static String risk(Release release, String folder) {
        return "risk " + release.path("risk.yaml") + " --runs 8 --architectures aurora-multi-az --out "
                + release.path(folder);
    }

    @Test
    void theSchemaOfAssessmentsKeepsEveryKey() throws IOException {
        assertThat(schema("assessment").keySet())
                .containsAll(schema(latest, "assessment").keySet());
    }

    @Test
    void aFinishedAssessmentIsReportedAsItWas() throws IOException {
        JsonNode stored = JsonKeys.read(latest.file("assess-finished/assessment.json"));
        List<String> cases = junitCases("assess-finished/junit.xml");
        Outcome outcome = latest.run("assess assess.yaml --out assess-finished --json stored.json --junit stored.xml");
        assertThat(outcome.status()).as(outcome.beside()).isOne();
        assertThat(words(outcome)).contains("model");
        assertThat(JsonKeys.read(latest.file("stored.json")).findValues("verdict"))
                .containsExactlyElementsOf(stored.findValues("verdict"));
        assertThat(junitCases("stored.xml")).isNotEmpty().isEqualTo(cases);
    }

    private static List<String> junitCases(String file) throws IOException {
        return Pattern.compile("<testcase[^>]* name=\"([^\"]*)")
                .matcher(Files.readString(latest.file(file)))
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    @Test
    void anUnfinishedAssessmentOfAnotherModelIsNotContinued() throws IOException {
        Outcome outcome = latest.run("assess assess.yaml --out assess-half");
        assertThat(outcome.status()).isEqualTo(2);
        assertThat(words(outcome)).contains("0.2.0");
        assertThat(latest.file("assess-half/assessment.json")).doesNotExist();
    }

    @Test
    @Tag("campaign")
    @FullOnly
    void aNewAssessmentKeepsEveryKeyAndTheReleasedRemedyPasses() throws IOException {
        assertThat(latest.run("assess assess.yaml --architectures self-managed --risk --json now-assessment.json")
                        .status())
                .isOne();
        keepsKeys(latest, "assessment-with-risk.json", "now-assessment.json");
        succeeds("assess assess-finished/remedied.yaml");
    }

    @ParameterizedTest
    @CsvSource({"2c9497bf, tables", "0433ecb0, scaling", "0433ecb0, runbook", "0433ecb0, backup-copy"})
    void resultsOfOtherFeaturesOpenAndKeepEveryKey(String commit, String name) throws IOException {
        Release release = commit.equals(Release.THIRD) ? third : latest;
        succeeds("run " + release.path(name + ".yaml") + " --json now-feature.json");
        keepsKeys(release, name + "-result.json", "now-feature.json");
        succeeds("diff " + release.path(name + "-result.json") + " now-feature.json");
    }

    @Test
    void importsKeepEveryKey() throws IOException {
        String outputs = " --force --out now.yaml --report now-import.json";
        succeeds("import pgbench -f " + third.path("pay.sql") + " --schema " + third.path("schema.sql") + " -c 4 -T 2"
                + outputs);
        keepsKeys(third, "import-report.json", "now-import.json");
        succeeds("import log log.csv.gz --schema log-schema.sql" + outputs);
        keepsKeys(latest, "import-log-report.json", "now-import.json");
        succeeds("import log audit.log.gz --schema log-schema.sql --no-simulation" + outputs);
        succeeds("import cloudformation stack.yaml@us-east-1 --parameter Days=7" + outputs);
        keepsKeys(latest, "import-cloudformation-report.json", "now-import.json");
        succeeds("import terraform plan.json --into imported-log.yaml" + outputs);
        keepsKeys(latest, "import-terraform-report.json", "now-import.json");
    }

    @Test
    void importedScenariosRun() throws IOException {
        succeeds("run " + third.path("imported.yaml"));
        succeeds((Campaign.isFull() ? "run" : "check")
                + " imported-log.yaml imported-audit.yaml imported-terraform.yaml imported-cloudformation.yaml");
    }

    @Test
    void newTimelineColumnsFollowTheReleasedOnes() throws IOException {
        succeeds("run scenario.yaml --out now");
        for (Release each : List.of(third, latest)) {
            assertThat(latest.lines("now/timeline.csv").get(0))
                    .startsWith(each.lines("timeline-header.csv").get(0));
        }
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
        assertThat(succeeds("run quorum.yaml")).contains("the smallest region has only 1 replica");
    }

    @Test
    void theStateOptionOfSweepIsAccepted() throws IOException {
        byte[] state = Files.readAllBytes(first.file("sweep.state"));
        assertThat(succeeds(
                        "sweep scenario.yaml --vary membership.detect=2s,3s --repeat 2 --json now-sweep.json --state "
                                + first.path("sweep.state")))
                .contains("--out");
        assertThat(first.file("sweep.state")).hasBinaryContent(state);
        keepsKeys(first, "sweep.json", "now-sweep.json");
    }

    @Test
    @Tag("campaign")
    void programsCompileAndRun() throws IOException, InterruptedException {
        assertThat(java(third, "Client.java")).isEqualTo("ok");
        if (Campaign.isFull()) {
            assertThat(java(latest, "Client.java")).isEqualTo("ok");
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
        missing.removeAll(JsonKeys.ofDocument(latest.file(current)));
        assertThat(missing)
                .as("keys of %s that are no longer written", released)
                .isEmpty();
    }

    private static String succeeds(String line) throws IOException {
        Outcome outcome = latest.run(line);
        assertThat(outcome.status()).as("%s: %s", line, outcome.beside()).isZero();
        return words(outcome);
    }

    /** Joins both output streams and undoes line wrapping. */
    private static String words(Outcome outcome) {
        return (outcome.printed() + " " + outcome.beside()).replaceAll("\\s+", " ");
    }
}
