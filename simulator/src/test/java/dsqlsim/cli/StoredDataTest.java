package dsqlsim.cli;

import static dsqlsim.cli.CommandSession.FOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import dsqlsim.cli.CommandSession.Outcome;
import dsqlsim.ledger.Ledger;
import dsqlsim.metric.MetricCatalog;
import dsqlsim.report.BaselineAnswer;
import dsqlsim.report.BaselineAnswer.BaselineVerdict;
import dsqlsim.report.ResultJson;
import dsqlsim.report.SearchResult;
import dsqlsim.run.conclude.ModelId;
import dsqlsim.run.conclude.ProgramVersion;
import dsqlsim.scenario.RetiredSettings;
import dsqlsim.testing.FullCheck;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The files that each release stored still open. {@code stored-data.txt} has the table of cases, and explains its columns. */
@Tag("slow")
class StoredDataTest {
    private static final Path TABLE = Path.of("src/test/resources/dsqlsim/stored-data.txt");

    /** Together these archives have the latest released schema of each format. */
    private static final List<String> SCHEMA_SAMPLE = List.of("54d799df", "875074b6");

    private static final Pattern SIMULATION =
            Pattern.compile("(run|assess|compare|decide|import log) (?!.*--out [\\w-]+( |$)).*");
    private static final Pattern SEEDS = Pattern.compile("--repeat|\\b(repeat|precision)[:=]");
    private static final Pattern ARGUMENT = Pattern.compile("'([^']*)'|\\S+");

    /** The folder of a search does not store these parts of its report. */
    private static final String SEARCH_EXPLANATIONS =
            "\\.omitted\\[].*|\\.findings\\[]\\.(assumptions\\[].*|faults\\[].*|other-seeds-scaled)";

    private CommandSession session;

    @BeforeEach
    void start() throws IOException {
        session = new CommandSession();
    }

    @AfterEach
    void stop() {
        session.close();
    }

    /** The gate opens every stored folder and file. {@code .ci/full} has the rows that simulate. */
    static Stream<Arguments> rows() throws IOException {
        return Files.readAllLines(TABLE).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> Splitter.on('|').trimResults().splitToList(line))
                .filter(cells ->
                        FullCheck.includes(!SIMULATION.matcher(cells.get(1)).matches()))
                .map(cells -> Arguments.of(cells.toArray()));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @Tag("sampled")
    @MethodSource("rows")
    void opens(String commit, String command, String status, String figures, String document) throws IOException {
        unpack(commit);
        List<String> arguments = arguments(command);
        Path folder = FOLDER.resolve(arguments.contains("--out") ? arguments.get(arguments.indexOf("--out") + 1) : "-");
        Map<Path, String> before = contents(folder);
        boolean sameModel = String.join("\n", before.values()).contains(ModelId.current());
        List<String> kept = arguments(document);
        // A command can rewrite the reports in its folder.
        Path stored = kept.isEmpty() ? null : Files.copy(FOLDER.resolve(kept.get(0)), FOLDER.resolve("stored.json"));

        boolean refused = status.equals("2");
        String output = exitsWith(status, command + (stored == null ? "" : " --json now.json"));

        if (refused || (!before.isEmpty() && arguments.get(0).equals("run"))) {
            assertThat(contents(folder).equals(before))
                    .as("whether the folder is unchanged")
                    .isTrue();
        }
        if (!before.isEmpty() && !refused) {
            assertThat(output.contains("different model"))
                    .as("whether a different model is reported: %s", output)
                    .isEqualTo(!sameModel);
        }
        if (stored != null) {
            keepsValues(kept.subList(1, kept.size()));
            if (before.isEmpty()) {
                output += difference(kept.get(0));
            } else {
                keepsKeys(arguments.get(0));
            }
        }
        assertThat(output).contains(Splitter.on("; ").split(figures));
    }

    /** Returns the output of {@code diff} for a stored result and the new one. A drill measures a real database, and needs no model. */
    private String difference(String result) throws IOException {
        String output = exitsWith("0", "diff stored.json now.json");
        boolean sameModel = read(result).at("/run/model").asString().equals(ModelId.current());
        assertThat(output.contains("models differ"))
                .as("whether diff reports a different model: %s", output)
                .isEqualTo(!sameModel && !result.equals("drill.json"));
        return output;
    }

    private static void keepsKeys(String command) throws IOException {
        SortedSet<String> missing = JsonKeys.ofDocument(FOLDER.resolve("stored.json"));
        missing.removeAll(JsonKeys.ofDocument(FOLDER.resolve("now.json")));
        missing.removeIf(key -> command.equals("explore") && key.matches(SEARCH_EXPLANATIONS));
        assertThat(missing).as("stored keys that are not reported").isEmpty();
    }

    /** Each place is a JSON pointer, or a key at any depth. */
    private static void keepsValues(List<String> places) throws IOException {
        JsonNode stored = read("stored.json");
        JsonNode now = read("now.json");
        for (String place : places) {
            boolean pointer = place.startsWith("/");
            List<JsonNode> before = pointer ? List.of(stored.requiredAt(place)) : stored.findValues(place);
            List<JsonNode> after = pointer ? List.of(now.requiredAt(place)) : now.findValues(place);
            assertThat(before).as(place).isNotEmpty().hasSameSizeAs(after);
            for (int i = 0; i < before.size(); i++) {
                assertThat(includes(after.get(i), before.get(i)))
                        .as("whether %s, now %s, includes %s", place, after.get(i), before.get(i))
                        .isTrue();
            }
        }
    }

    /** An object can have gained keys, and a list can have gained entries. A confidence interval is computed again. */
    private static boolean includes(JsonNode now, JsonNode stored) {
        if (stored.isArray()) {
            return stored.valueStream().allMatch(each -> now.valueStream().anyMatch(other -> includes(other, each)));
        }
        return stored.isObject()
                ? stored.propertyStream()
                        .filter(each -> !each.getKey().equals("interval"))
                        .allMatch(each -> includes(now.path(each.getKey()), each.getValue()))
                : stored.equals(now);
    }

    /** Of the commands with the same folder, only the first simulates. */
    @Test
    @Tag("long")
    void reviewsAreBaselines() throws IOException {
        unpack("d9e2b012");
        for (String baseline : List.of("assess-finished", "review.json")) {
            exitsWith("1", "assess assess.yaml --out now --measured zone=drill.json --baseline " + baseline);
            assertThat(read("now/assessment.json").at("/baseline/version").asString())
                    .isEqualTo("0.3.0");
        }
    }

    @Test
    @Tag("long")
    void stagedAssessmentsAreBaselines() throws IOException {
        unpack("279a7f92");
        for (String baseline : List.of("assess-matrix", "assess-finished", "assessment-rows.json")) {
            exitsWith(
                    "0|1",
                    "assess assess.yaml --until matrix --out now --measured restart=drill.json --baseline " + baseline);
        }
    }

    @Test
    @Tag("long")
    void aLongLogIsImported() throws IOException {
        unpack("d9e2b012");
        exitsWith("0", "import log statements.log.gz --schema log-schema.sql --out now.yaml");
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"0433ecb0", "d9e2b012"})
    void aStoredRemedyPasses(String commit) throws IOException {
        unpack(commit);
        exitsWith("0", "assess assess-finished/remedied.yaml");
    }

    @ParameterizedTest
    @Tag("sampled")
    @ValueSource(strings = {"0433ecb0", "d9e2b012", "b5046f22"})
    void importedScenariosRun(String commit) throws IOException {
        unpack(commit);
        List<String> imported = files("imported-.*\\.yaml");
        assertThat(imported).isNotEmpty();
        for (String file : imported) {
            exitsWith("0", (FullCheck.isRunning() ? "run " : "check ") + file);
        }
    }

    /** The gate omits the many bundled scenarios of a release. */
    @ParameterizedTest
    @Tag("sampled")
    @MethodSource("commits")
    void scenariosAndTheirNamesAreAccepted(String commit) throws IOException {
        unpack(commit);
        String folders = "assess-.*|search-.*|review|.*counterexamples" + (FullCheck.isRunning() ? "|bundled" : "");
        exitsWith("0", "check " + String.join(" ", files("([^/]*|(" + folders + ")/.*)(?<!stack)\\.yaml")));
        for (String file : files("settings.txt")) {
            assertThat(Files.readAllLines(FOLDER.resolve(file)))
                    .allMatch(id -> Ledger.ids().contains(id) || RetiredSettings.IDS.contains(id));
        }
        for (String file : files("metrics.txt")) {
            assertThat(MetricCatalog.names()).containsAll(Files.readAllLines(FOLDER.resolve(file)));
        }
    }

    @ParameterizedTest
    @MethodSource("commits")
    void everyResultOfARunOpens(String commit) throws Exception {
        unpack(commit);
        List<String> results = files("([^/]*-)?result\\.json|drill\\.json");
        assertThat(results).isNotEmpty();
        for (String file : results) {
            assertThat(ResultJson.read(Files.readString(FOLDER.resolve(file)))
                            .run()
                            .seed())
                    .as(file)
                    .isEqualTo(read(file).requiredAt("/run/seed").asLong());
        }
    }

    static Stream<String> sampledCommits() throws IOException {
        return commits().stream().filter(each -> FullCheck.includes(SCHEMA_SAMPLE.contains(each)));
    }

    /** A sample file lacks some parts of its format, so the schemas are compared too. */
    @ParameterizedTest
    @Tag("sampled")
    @MethodSource("sampledCommits")
    void storedKeysAreAllowedAndNewKeysAreOptional(String commit) throws IOException {
        unpack(commit);
        // The other schemas of the first commit differ from those of its successor, which was also released as 0.1.0.
        for (String file : files(commit.equals("f6b5b68") ? "schemas/result.*" : "schemas/.*")) {
            String format = file.replaceAll("schemas/|\\.schema\\.json", "");
            exitsWith("0", "schema " + format + " --json now.json");
            SortedMap<String, Boolean> released = JsonKeys.ofSchema(read(file));
            SortedMap<String, Boolean> current = JsonKeys.ofSchema(read("now.json"));
            assertThat(Sets.difference(released.keySet(), current.keySet()))
                    .as("removed keys of %s", format)
                    .isEmpty();
            assertThat(JsonKeys.listedValues(read("now.json")))
                    .as(format)
                    .containsAll(JsonKeys.listedValues(read(file)));
            List<String> flat = released.keySet().stream()
                    .map(each -> each.replace("[]", ""))
                    .toList();
            current.forEach((path, required) -> {
                String parent = path.substring(0, path.lastIndexOf('.')).replace("[]", "") + ".";
                if (required && flat.stream().anyMatch(each -> each.startsWith(parent))) {
                    assertThat(released.get(path))
                            .as("whether stored files of the format %s have the required key %s", format, path)
                            .isTrue();
                }
            });
        }
    }

    /** Earlier releases accepted this scenario. */
    @Test
    void aQuorumThatOnlyASmallRegionLacksRunsWithAWarning() throws IOException {
        Files.writeString(FOLDER.resolve("quorum.yaml"), """
                dsqlsim: 1
                duration: 2s
                topology: {architecture: active-active-lww, regions: {us-east-1: {zones: 3}, us-east-2: {zones: 1}}}
                settings: {active-active-lww.write-quorum: 2}
                workload: [{name: small, region: us-east-2, arrivals: 10/s, transactions: {writes: 1}}]
                expect: [availability == 100%]
                """);
        assertThat(exitsWith("0", "run quorum.yaml")).contains("the smallest region has only 1 replica");
    }

    static List<String> commits() throws IOException {
        return StoredArchive.commits();
    }

    @ParameterizedTest
    @CsvSource({"0433ecb0,''", "d9e2b012,''", "279a7f92,''", "b5046f22,'--only instance,region'"})
    void aFinishedAssessmentKeepsItsJunitCases(String commit, String options) throws IOException {
        unpack(commit);
        List<String> stored = junitCases("assess-finished/junit.xml");
        exitsWith("1", "assess assess.yaml --out assess-finished --junit now.xml " + options);
        assertThat(junitCases("now.xml")).isNotEmpty().isEqualTo(stored);
    }

    @ParameterizedTest
    @ValueSource(strings = {"54d799df", "875074b6"})
    void aReviewKeepsItsFilesAndJunitCases(String commit) throws IOException {
        unpack(commit);
        List<String> files = files("review/.*");
        List<String> stored = junitCases("review/junit.xml");
        exitsWith("1", "assess today.yaml dsql.yaml --only zone --out review --junit now.xml");
        assertThat(junitCases("now.xml")).isNotEmpty().isEqualTo(stored);
        assertThat(files("review/.*")).containsAll(files);
    }

    @Test
    void aReviewDrawsItsPhases() throws IOException {
        unpack("875074b6");
        exitsWith("1", "assess today.yaml dsql.yaml --only zone --out review --html now.html");
        assertThat(FOLDER.resolve("now.html"))
                .content()
                .containsPattern("class=\"part p\\d\"></i>DNS update 17\\.7\\hs");
    }

    /** The stored runs all pass. Only the folder's result records that a further seed missed. */
    @Test
    void aSweepKeepsAMissOfItsFurtherSeeds() throws IOException {
        unpack("875074b6");
        ObjectNode sweep = (ObjectNode) read("study-finished/sweep.json");
        ObjectNode point = (ObjectNode) sweep.requiredAt("/points/1");
        point.set("confirmation", read("unlucky-result.json").required("confirmation"));
        point.withObject("/summary").put("status", "FAIL");
        Files.writeString(FOLDER.resolve("study-finished/sweep.json"), sweep.toPrettyString());
        exitsWith("1", "sweep scenario.yaml --vary aurora.dns-update=5s,20s --repeat 2 --out study-finished");
        assertThat(read("study-finished/sweep.json").at("/points/1/confirmation"))
                .isEqualTo(point.get("confirmation"));
    }

    @Test
    void aSweepWithoutItsResultHasNoConfirmedPass() throws IOException {
        unpack("875074b6");
        Files.delete(FOLDER.resolve("study-finished/sweep.json"));
        for (int opened = 0; opened < 2; opened++) {
            assertThat(exitsWith(
                            "1", "sweep scenario.yaml --vary aurora.dns-update=5s,20s --repeat 2 --out study-finished"))
                    .contains("UNKNOWN at every point", "repeat the command with a new folder");
        }
    }

    /** With this build's model in the plan, only the version can refuse the runs. */
    @Test
    void anUnfinishedStudyOfAnotherVersionIsNotContinued() throws IOException {
        unpack("54d799df");
        edit("study-half/study.json", "d56bb75a45c9", ModelId.current());
        Map<Path, String> stored = contents(FOLDER.resolve("study-half"));
        assertThat(exitsWith("2", "sweep scenario.yaml --vary membership.detect=2s,3s --repeat 10 --out study-half"))
                .contains("0.13.0", "with the same model");
        assertThat(contents(FOLDER.resolve("study-half"))).isEqualTo(stored);
    }

    /** Only the confirmation of a miss has a worst run. */
    @ParameterizedTest
    @ValueSource(strings = {"result.json", "unlucky-result.json"})
    void aResultKeepsItsConfirmation(String file) throws Exception {
        unpack("875074b6");
        Files.copy(FOLDER.resolve(file), FOLDER.resolve("stored.json"));
        Files.writeString(
                FOLDER.resolve("now.json"), ResultJson.write(ResultJson.read(Files.readString(FOLDER.resolve(file)))));
        keepsValues(List.of("/verdict", "/confirmation"));
    }

    @Test
    void aNewConfirmationHasTheStoredKeys() throws IOException {
        unpack("875074b6");
        session.run(arguments("run scenario.yaml --set measure.pass-share=75% --json now.json"));
        SortedSet<String> stored = JsonKeys.ofDocument(FOLDER.resolve("result.json"));
        stored.removeIf(key -> !key.startsWith(".confirmation"));
        assertThat(JsonKeys.ofDocument(FOLDER.resolve("now.json"))).containsAll(stored);
    }

    /** The seed 3 has no duplicate, as after a correction of the model. A further seed must then find one. */
    @ParameterizedTest
    @Tag("long")
    @CsvSource({"500304, retry, 1, failed", "3, retry, 1, failed", "500304, stop, 0, passed"})
    void aKeptCounterexampleFailsUntilItsCauseIsFixed(int seed, String unknown, String status, String outcome)
            throws IOException {
        unpack("875074b6");
        edit("wallet.counterexamples/region-4eb0dbfc.yaml", "seed: 500304", "seed: " + seed);
        edit("wallet.yaml", "unknown: retry", "unknown: " + unknown);
        exitsWith(status, "explore wallet.yaml --objectives --kinds region --runs 1 --no-shrink --json now.json");
        assertThat(read("now.json").requiredAt("/kept/" + outcome).asInt()).isOne();
    }

    @Test
    void anImportedScenarioPassesWithoutItsOpenFinding() throws IOException {
        unpack("54d799df");
        Path scenario = FOLDER.resolve("imported.yaml");
        Files.writeString(scenario, Files.readString(scenario).replaceFirst("(?m)^imported:\\n( .*\\n)+", ""));
        assertThat(exitsWith("0", "run imported.yaml")).contains("PASS");
    }

    private static List<String> junitCases(String file) throws IOException {
        return Pattern.compile("<testcase[^>]* name=\"([^\"]*)")
                .matcher(Files.readString(FOLDER.resolve(file)))
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    @Test
    void anAssessmentGetsNoNewRiskAndOutlivesItsBundledScenario() throws IOException {
        unpack("0433ecb0");
        Map<Path, String> stored = contents(FOLDER.resolve("assess-finished"));
        assertThat(exitsWith("2", "assess assess.yaml --out assess-finished --risk"))
                .contains("--risk cannot add");
        assertThat(contents(FOLDER.resolve("assess-finished"))).isEqualTo(stored);
        edit("assess-finished/runs/finished.json", "\"assess.yaml\"", "\"scenarios/shop.yaml\"");
        assertThat(exitsWith("1", "assess shop --seed 1 --out assess-finished"))
                .contains("bundled scenario has changed");
    }

    /** This half folder has every second file, including the finished document with which it would open. */
    @Test
    void anAssessmentWithoutItsDocumentIsNotContinued() throws IOException {
        unpack("b5046f22");
        Files.delete(FOLDER.resolve("assess-half/runs/finished.json"));
        assertThat(exitsWith("2", "assess assess.yaml --only instance,region --out assess-half"))
                .contains("0.5.0");
        assertThat(FOLDER.resolve("assess-half/assessment.json")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2c9497bf", "0433ecb0", "d9e2b012", "279a7f92", "b5046f22"})
    void aRiskFolderIsNotRewritten(String commit) throws IOException {
        unpack(commit);
        byte[] stored = Files.readAllBytes(FOLDER.resolve("risk-finished/risk.json"));
        String risk = "risk risk.yaml --runs 8 --architectures aurora-multi-az --out risk-finished";
        exitsWith("0", risk + " --html now.html");
        exitsWith("2", risk + " --longer-than 77s");
        exitsWith("2", risk + " --seed 2");
        assertThat(FOLDER.resolve("risk-finished/risk.json")).hasBinaryContent(stored);
    }

    @ParameterizedTest
    @CsvSource({
        "279a7f92, search.yaml --runs 8",
        "b5046f22, search.yaml --runs 8",
        "5bb822ec, search.yaml --estimate --kinds zone --runs 1"
    })
    void aSearchKeepsItsCoverageAndItsFiles(String commit, String options) throws Exception {
        unpack(commit);
        Map<Path, String> before = contents(FOLDER.resolve("search-finished"));
        exitsWith("1", "explore --objectives --out search-finished --json now.json " + options);
        SearchResult stored = ResultJson.readSearch(Files.readString(FOLDER.resolve("search.json")));
        assertThat(ResultJson.readSearch(Files.readString(FOLDER.resolve("now.json")))
                        .coverage())
                .containsExactlyInAnyOrderElementsOf(stored.coverage().stream()
                        .filter(each -> each.passed() + each.failed() > 0)
                        .toList());
        before.keySet().removeIf(file -> !file.endsWith("exploration.json") && !file.endsWith("miss-1.yaml"));
        assertThat(contents(FOLDER.resolve("search-finished"))).containsAllEntriesOf(before);
    }

    @Test
    void anExplorationWithoutAModelGetsNone() throws IOException {
        unpack("279a7f92");
        exitsWith("0", "explore search.yaml --set duration=10s --out exploration --runs 4 --json now.json");
        assertThat(read("now.json").has("model")).isFalse();
    }

    /** The archive's folder lacks the {@code result.json} that a user's folder has. */
    @Test
    void repeatedRunsReportTheirResultOrElseTheirSummary() throws IOException {
        unpack("84e18d67");
        String command = "run pooled.yaml --repeat 2 --out repeated --json now.json";
        assertThat(exitsWith("0", command)).contains("different model", "0.6.0", "format of 'sweep'");
        assertThat(read("now.json").path("version").asString()).isEqualTo("0.6.0");
        Path result = Files.copy(FOLDER.resolve("pooled-result.json"), FOLDER.resolve("repeated/result.json"));
        exitsWith("0", command);
        Files.delete(result);
        exitsWith("0", command);
        assertThat(FOLDER.resolve("now.json")).hasSameBinaryContentAs(FOLDER.resolve("pooled-result.json"));
    }

    @Test
    void repeatedEstimatesReportTheirSummary() throws IOException {
        unpack("b694b56c");
        exitsWith("0", "run estimate.yaml --estimate --repeat 2 --out estimated --json now.json");
        assertThat(read("now.json").requiredAt("/points/0/summary").properties())
                .containsAll(read("estimated-result.json")
                        .requiredAt("/replications/summary")
                        .properties());
    }

    /** With this build's version and model in the plan, only the estimate setting can refuse the runs. */
    @ParameterizedTest
    @ValueSource(strings = {"estimate-finished", "estimate-half"})
    void estimatesAreNotContinuedWithExactRuns(String folder) throws IOException {
        unpack("b694b56c");
        edit(folder + "/study.json", "0.7.0", ProgramVersion.NUMBER);
        edit(folder + "/study.json", "3a9177eafc8a", ModelId.current());
        assertThat(exitsWith("2", "sweep serverless.yaml --vary aurora.dns-update=5s,20s --repeat 10 --out " + folder))
                .contains("different study", "estimate");
    }

    @Test
    void anOverviewIsReplaced() throws IOException {
        unpack("b694b56c");
        // The new page can have the same bytes, so its modification time shows the replacement.
        FileTime epoch = FileTime.fromMillis(0);
        Path index = Files.setLastModifiedTime(FOLDER.resolve("several/index.html"), epoch);
        assertThat(exitsWith("1", "run serverless.yaml refused.yaml --out several"))
                .contains("index.html");
        assertThat(Files.getLastModifiedTime(index)).isGreaterThan(epoch);
        assertThat(index).content().contains("frozen-serverless/report.html", "frozen-refused/report.html");
    }

    @Test
    void aResultKeepsItsBaselineAnswer() throws Exception {
        unpack("cec05510");
        BaselineAnswer answer = ResultJson.read(Files.readString(FOLDER.resolve("worse-result.json")))
                .baselineAnswer()
                .orElseThrow();
        assertThat(answer.change()).isEqualTo(BaselineVerdict.WORSE);
        assertThat(answer.regressions()).anyMatch(each -> each.startsWith("rto: 29.7 s before"));
        assertThat(ResultJson.read(Files.readString(FOLDER.resolve("writer-result.json")))
                        .baselineAnswer())
                .isEmpty();
    }

    @Test
    @Tag("long")
    void aRepeatedFaultIsWorseThanTheBaseline() throws IOException {
        unpack("609b8b89");
        edit("writer.yaml", "at: 8s,", "at: 8s, for: 30s, every: 45s, count: 2,");
        exitsWith("1", "run writer.yaml --baseline writer-result.json --json now.json");
        exitsWith("0", "diff writer-result.json now.json");
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"study-finished/sweep.json", "comparison.json"})
    void storedCommandsRun(String file) throws IOException {
        unpack("0dad6a92");
        List<String> commands = read(file).findValuesAsString("command");
        assertThat(commands).isNotEmpty();
        for (String command : commands) {
            exitsWith("0", command.substring("dsqlsim ".length()));
        }
    }

    private static void unpack(String commit) throws IOException {
        StoredArchive.unpack(commit, FOLDER);
    }

    /** Runs a command whose exit status must match a regular expression. Returns both output streams without line wrapping. */
    private String exitsWith(String status, String command) throws IOException {
        Outcome outcome = session.run(withOneSeed(arguments(command)));
        String output = (outcome.printed() + " " + outcome.beside()).replaceAll("\\s+", " ");
        assertThat(String.valueOf(outcome.status()))
                .as("%s: %s", command, output)
                .matches(status);
        return output;
    }

    /** Adds the override to a {@code run} whose command and scenario leave the number of seeds open. */
    private static List<String> withOneSeed(List<String> arguments) throws IOException {
        if (!arguments.getFirst().equals("run")) {
            return arguments;
        }
        String stated = String.join(" ", arguments) + Files.readString(FOLDER.resolve(arguments.get(1)));
        return SEEDS.matcher(stated).find() ? arguments : List.of(OneSeed.arguments(arguments.toArray(String[]::new)));
    }

    private static List<String> arguments(String line) {
        return ARGUMENT.matcher(line)
                .results()
                .map(each -> each.group(1) == null ? each.group() : each.group(1))
                .toList();
    }

    private static JsonNode read(String file) throws IOException {
        return JsonKeys.read(FOLDER.resolve(file));
    }

    private static void edit(String file, String from, String to) throws IOException {
        String text = Files.readString(FOLDER.resolve(file));
        assertThat(text).contains(from);
        Files.writeString(FOLDER.resolve(file), text.replace(from, to));
    }

    private static List<String> files(String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            return files.map(file -> FOLDER.relativize(file).toString().replace('\\', '/'))
                    .filter(name -> name.matches(pattern))
                    .sorted()
                    .toList();
        }
    }

    /** Maps each file below a folder to its bytes, with one character for each byte. A missing folder has no files. */
    private static Map<Path, String> contents(Path folder) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }
}
