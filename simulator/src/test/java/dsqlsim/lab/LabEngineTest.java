package dsqlsim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.cli.RunCommand;
import dsqlsim.parallel.Tasks;
import dsqlsim.run.conclude.ModelId;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.FullCheck;
import dsqlsim.testing.OneSeed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A page is told what the command line tells. */
@Tag("slow")
class LabEngineTest {
    private static final String TEXT = """
            dsqlsim: 1
            question: Does it run?
            duration: 10s
            topology: {regions: [us-east-1]}
            workload: [{name: w, region: us-east-1, arrivals: 20/s, transactions: [{name: t, writes: 1}]}]
            """;

    @Test
    void theGalleryHasEveryBundledScenario() throws InvalidScenario, JacksonException {
        JsonNode all = read(LabEngine.gallery());
        assertThat(all).hasSize(Library.NAMES.size());
        for (JsonNode each : all) {
            String name = each.get("name").asString();
            assertThat(each.get("text").asString()).isEqualTo(Library.bundled(name));
            assertThat(each.get("question").asString())
                    .isEqualTo(Library.load(name, List.of()).question());
        }
    }

    @Test
    void problemsHaveTheirPlace() throws JacksonException {
        JsonNode wrong = read(LabEngine.check("a.yaml", TEXT.replace("duration", "durration"), TEXT));
        assertThat(wrong.get("ok").asBoolean()).isFalse();
        assertThat(wrong.get("problems"))
                .anySatisfy(each -> assertThat(each.toString())
                        .contains("\"file\":\"a.yaml\",\"line\":3,\"column\":1", "did you mean 'duration'?"));
        JsonNode right = read(LabEngine.check("a.yaml", TEXT, TEXT));
        assertThat(right.get("ok").asBoolean()).isTrue();
        assertThat(right.get("problems")).isEmpty();
        assertThatThrownBy(() -> LabEngine.run("a.yaml", TEXT + "x: 1\n", Tasks.IN_TURN, share -> {}))
                .isInstanceOf(InvalidScenario.class)
                .hasMessageContaining("a.yaml:6:1");
    }

    @Test
    @Tag("long")
    void aRunIsThatOfTheCommandLine(@TempDir Path folder) throws Exception {
        Path page = folder.resolve("report.html");
        String text = overridden(Library.bundled("clock-lie"), List.of("repeat=2", "duration=40s"));
        String file = Files.writeString(folder.resolve("mine.yaml"), text).toString();
        new CommandLine(new RunCommand()).execute(file, "--quiet", "--html", page.toString());
        List<Double> shares = new ArrayList<>();
        JsonNode run = read(LabEngine.run(file, text, Tasks.IN_TURN, shares::add));
        assertThat(run.get("report").asString()).isEqualTo(Files.readString(page));
        assertThat(run.get("report").asString()).contains(run.get("fingerprint").asString());
        assertThat(run.get("metrics")).isNotEmpty();
        assertThat(run.get("assumptions"))
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.get("source").asString()).isNotEmpty());
        assertThat(shares).isSorted().endsWith(1.0).hasSizeGreaterThan(20);
    }

    @Test
    void aRunWithoutAFaultHasAnEmptyListOfRecoveries() throws Exception {
        JsonNode run = read(LabEngine.run("a.yaml", TEXT, Tasks.IN_TURN, share -> {}));
        assertThat(run.get("recoveries").isArray()).isTrue();
        assertThat(run.get("recoveries")).isEmpty();
    }

    /** Seen from the first fault on, a transaction waits for what is cut off; and a run is the same however often it is stopped. */
    @Test
    @Tag("long")
    void aRunIsStoppedAndLookedAt() throws InvalidScenario, JacksonException {
        Library.Text text = Library.text("region-isolation");
        JsonNode stopped = step(text.content(), "lost-message", 0, "", false);
        JsonNode at = stopped.get("views").get(stopped.get("at").asInt());
        assertThat(at.get("seconds").asDouble()).isBetween(25.0, 25.1);
        assertThat(at.get("happened").toString()).contains("Blocked: ");
        assertThat(at.get("waits").toString()).contains("clients.us-east-1b waits for query-processor");
        assertThat(at.get("flights"))
                .anySatisfy(each -> assertThat(each.get("held").asBoolean()).isTrue());
        assertThat(stopped.get("views")
                        .get(0)
                        .at("/beliefs/leader of shard 1/us-east-2")
                        .asString())
                .isEqualTo("adjudicator-1.us-east-2a, epoch 1");

        String transaction = stopped.get("transaction").asString();
        long event = at.get("event").asLong();
        assertThat(step(text.content(), "", event, transaction, false)).isEqualTo(stopped);
        JsonNode every = step(text.content(), "", event, transaction, true);
        JsonNode same = every.get("views").get(every.get("at").asInt());
        assertThat(same.get("event")).isEqualTo(at.get("event"));
        assertThat(same.get("happened")).isEqualTo(at.get("happened"));
        assertThat(every.get("views").get(1).get("event").asLong())
                .isEqualTo(every.get("views").get(0).get("event").asLong() + 1);
        assertThat(step(text.content(), "failure", 1e12, "", false).get("found").asBoolean())
                .isFalse();
    }

    @Test
    @Tag("long")
    void anAbortHasItsReasonInWords() throws InvalidScenario, JacksonException {
        JsonNode stopped = step(Library.bundled("hot-key"), "abort", 0, "", false);
        assertThat(stopped.get("views")
                        .get(stopped.get("at").asInt())
                        .get("happened")
                        .toString())
                .containsPattern("aborted because another transaction committed main/\\d+ first");
        assertThat(stopped.get("outcome").asString()).startsWith("Outcome: ").contains("SQLSTATE 40001 (OC000)");
    }

    @Test
    @Tag("long")
    void aSplitIsShownByATransactionThatItRedirects() throws InvalidScenario, JacksonException {
        String text = """
                dsqlsim: 1
                duration: 1s
                topology: {regions: [us-east-1]}
                workload: [{arrivals: 1000/s, transactions: {writes: 2}}]
                operations: [{at: 100ms, split: {shard: 0}}]
                """;
        JsonNode stopped = step(text, "split", 0, "", false);
        assertThat(stopped.get("views").get(stopped.get("at").asInt()).toString())
                .contains("The split of shard 0 is done.");
        assertThat(stopped.get("views").toString()).contains("sends the shard map, because a split has moved rows");
    }

    /** What has happened by then stays as it was, and what comes is another story. */
    @Test
    @Tag("long")
    void aPlugIsPulledAtAnInstant() throws InvalidScenario, JacksonException {
        String text = Library.bundled("region-isolation");
        JsonNode before = step(text, "write", 0, "", false);
        int at = before.get("views").size() / 2;
        JsonNode view = before.get("views").get(at);
        String pulled = read(LabEngine.pull(
                        "a.yaml",
                        text,
                        "region-outage: us-east-2",
                        view.get("nanos").asDouble()))
                .get("text")
                .asString();
        JsonNode after = step(
                pulled,
                "",
                view.get("event").asDouble(),
                before.get("transaction").asString(),
                false);
        assertThat(after.get("at").asInt()).isEqualTo(at);
        for (int i = 0; i <= at; i++) {
            assertThat(after.get("views").get(i)).isEqualTo(before.get("views").get(i));
        }
        assertThat(after.get("views").get(at + 1).get("happened").toString()).contains("The fault unplugged-1 begins.");
    }

    @Test
    @Tag("long")
    void everyPlugIsAFaultOfItsScenario() throws InvalidScenario, JacksonException {
        for (String name : List.of("region-isolation", "hot-key", "aurora-zone-outage", "lww-clock-skew")) {
            String text = Library.bundled(name);
            for (JsonNode plug : step(text, "write", 0, "", false).get("plugs")) {
                text = read(LabEngine.pull(name, text, plug.get("fault").asString(), 12e9))
                        .get("text")
                        .asString();
            }
            assertThat(LabEngine.check(name, text, text)).as(text).contains("\"ok\":true");
            assertThat(text).contains("id: unplugged-3");
        }
        for (String faults : List.of("", "faults: []\n", "faults: [{id: a, at: 2s, pause: {role: journal}}]\n")) {
            String text = read(LabEngine.pull("a.yaml", TEXT + faults, "zone-outage: us-east-1a", 3e9))
                    .get("text")
                    .asString();
            assertThat(LabEngine.check("a.yaml", text, text)).as(text).contains("\"ok\":true");
        }
    }

    @Test
    void aFaultIsAddedOnceToEveryFormOfAFile() throws InvalidScenario, JacksonException {
        String json = """
                {"dsqlsim": 1, "duration": "10s", "faults": [{"at": "2s", "pause": {"role": "journal"}}],
                 "workload": [{"arrivals": "5/s", "transactions": {"writes": 1}}]}""";
        String nextLine = TEXT + "faults:  # mine\n  [{at: 2s,\n    pause: {role: journal}}]  # too\n";
        for (String text : List.of(json, nextLine)) {
            String added = read(LabEngine.pull("a", text, "zone-outage: us-east-1a", 3e9))
                    .get("text")
                    .asString();
            assertThat(ScenarioReader.read("a", added, List.of()).faults()).hasSize(2);
            assertThat(added.split("#", -1)).hasSameSizeAs(text.split("#", -1));
            assertThat(LabEngine.pull("a", added, "zone-outage: us-east-1a", 3e9))
                    .contains("already has it");
        }
    }

    @Test
    void aSettingEditsOnlyItsOwnLinesAndCanBeRestored() throws JacksonException {
        String original =
                TEXT + "\nsettings:\n    # measured\n    membership.detect:   4s\n    journal.persist:  2ms\n";
        String text = set(original, "membership.detect", "2s", original);
        assertThat(text).isEqualTo(original.replace("  4s", "2s"));
        JsonNode checked = read(LabEngine.check("a.yaml", text, original));
        assertThat(checked.at("/values/membership.detect").asString()).isEqualTo("2s");
        assertThat(checked.get("changed").toString()).isEqualTo("[\"membership.detect\"]");
        assertThat(set(text, "membership.detect", "", original)).contains("membership.detect: 4s");

        String standard = read(LabEngine.check("a.yaml", TEXT, TEXT))
                .at("/values/journal.persist")
                .asString();
        assertThat(set(set(TEXT, "journal.persist", "9ms", TEXT), "journal.persist", standard, TEXT))
                .isEqualTo(TEXT);
        assertThat(read(LabEngine.set("a.yaml", TEXT, "membership.detect", "soon", TEXT))
                        .get("problem")
                        .asString())
                .contains("'soon'");
    }

    @Test
    void aSettingIsNotRestoredFromAnInvalidText() {
        String text = TEXT + "settings: {journal.persist: 2ms}\n";
        assertThat(LabEngine.set("a.yaml", text, "journal.persist", "", text + "x: 1\n"))
                .startsWith("{\"problem\":");
    }

    @Test
    void anOutageIsNotBetterForItsFewerAborts() throws InvalidScenario, InterruptedException {
        String hot = TEXT.replace("writes: 1}]", "writes: 1, work: 50ms}], keys: {space: 1}, timeout: 1s");
        Scenario contended = ScenarioReader.read("a.yaml", hot, List.of());
        Scenario down = ScenarioReader.read("a.yaml", hot, List.of("faults+={at: 2s, region-outage: us-east-1}"));
        Scenario calm = ScenarioReader.read("a.yaml", hot, List.of("workload.w.keys.space=1000"));

        JsonNode outage = read(LabEngine.diff(contended, down, share -> {}));
        assertThat(outage.get("answer").asString())
                .startsWith("Run b is worse in ")
                .doesNotContain("better in");
        assertThat(outage.get("report").asString()).contains("conflict aborts").doesNotContain("aborted.occ");
        assertThat(read(LabEngine.diff(contended, calm, share -> {}))
                        .get("answer")
                        .asString())
                .startsWith("Run b is better in ");
    }

    @Test
    void aMisspelledArrivalRateIsAnUnknownField() {
        assertThat(LabEngine.check("a.yaml", TEXT.replace("arrivals", "arivals"), TEXT))
                .contains("unknown field 'arivals'; did you mean 'arrivals'?");
    }

    @Test
    void aSettingLeavesTheRestOfABundledScenarioAsItIs() throws JacksonException {
        for (String name : FullCheck.SCENARIO_SAMPLE) {
            String text = Library.bundled(name);
            String edited = set(text, "network.zone", "777us", text);
            assertThat(read(LabEngine.check(name, edited, text)).get("changed").toString())
                    .isEqualTo("[\"network.zone\"]");
            assertThat(edited.lines().filter(each -> !text.contains(each)))
                    .as(name)
                    .hasSizeLessThan(3);
        }
    }

    private static String set(String text, String id, String value, String original) throws JacksonException {
        return read(LabEngine.set("a.yaml", text, id, value, original))
                .get("text")
                .asString();
    }

    private static String overridden(String text, List<String> overrides) throws JacksonException {
        return read(LabEngine.override("a.yaml", text, overrides)).get("text").asString();
    }

    private static JsonNode step(String text, String breakpoint, double event, String transaction, boolean every)
            throws InvalidScenario, JacksonException {
        return read(LabEngine.step("a.yaml", text, breakpoint, event, transaction, every, share -> {}));
    }

    @Test
    @Tag("long")
    void designsStandSideBySide() throws InvalidScenario, InterruptedException, JacksonException {
        JsonNode found = read(LabEngine.compare("a.yaml", TEXT, Tasks.IN_TURN, share -> {}));
        assertThat(found.get("designs").get(0).asString()).isEqualTo("dsql-single-region");
        assertThat(found.get("designs").size()).isGreaterThan(2);
        assertThat(found.get("rows"))
                .isNotEmpty()
                .allSatisfy(row -> assertThat(row.get("cells"))
                        .hasSize(found.get("designs").size()));
        assertThat(found.get("changes").toString()).contains("it needs 2 regions");
        assertThat(found.get("report").asString()).startsWith("<!doctype html>");
    }

    @Test
    @Tag("long")
    void theRecoveryOfAWriterHasARange() throws InvalidScenario, InterruptedException, JacksonException {
        String text = """
                dsqlsim: 1
                duration: 2m
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}}]
                faults: [{at: 20s, crash: {role: writer}}]
                """;
        JsonNode found = read(LabEngine.ranges("a.yaml", text, Tasks.IN_TURN, share -> {}));
        assertThat(found.get("sure").asString()).contains("ranges from", "aurora.");
        assertThat(found.get("report").asString()).containsPattern("With [^=]+ = .+, the RTO is \\d");
        assertThat(found.get("recoveries"))
                .anySatisfy(
                        each -> assertThat(each.at("/parts/detect").asDouble()).isPositive());
    }

    /** That a region is gone is noticed after a time that nobody has published. */
    @Test
    @Tag("long")
    void recoveryTimesHaveRanges() throws InvalidScenario, InterruptedException, JacksonException {
        String text = Library.bundled("region-loss");
        List<String> light = List.of(
                "workload.virginia.arrivals=10/s",
                "workload.ohio.arrivals=10/s",
                "topology.shards=2",
                "topology.partitions=1",
                OneSeed.OVERRIDE);
        JsonNode found = read(LabEngine.ranges("a.yaml", overridden(text, light), Tasks.IN_TURN, share -> {}));
        assertThat(found.get("sure").asString()).contains("ranges from", "membership.detect");
        assertThat(found.get("recoveries"))
                .anySatisfy(
                        each -> assertThat(each.at("/parts/detect").asDouble()).isPositive());
    }

    @Test
    void aLinkHoldsWhatWasRun() throws InvalidScenario, DataFormatException, JacksonException {
        Library.Text bundled = Library.text("hot-key");
        Scenario known = ScenarioReader.read(bundled.path(), bundled.content(), List.of());
        assertThat(LabLink.to(LabLink.HERE, known, known.seed()))
                .isEqualTo("http://127.0.0.1:8137/#hot-key?model=" + ModelId.current());
        String text = TEXT + "# " + "\u00e9\ud83d\ude80".repeat(20_000) + "\n"; // More than one block.
        Scenario own = ScenarioReader.read("my/own.yaml", text, List.of("repeat=2"));
        String link = LabLink.to("https://lab.example/", own, 7);
        assertThat(link).startsWith("https://lab.example/#~").matches("[\\x21-\\x7e]+");
        Inflater inflater = new Inflater(true);
        inflater.setInput(Base64.getUrlDecoder().decode(link.substring(link.indexOf('~') + 1)));
        byte[] json = new byte[1 << 20];
        JsonNode held = read(new String(json, 0, inflater.inflate(json), StandardCharsets.UTF_8));
        assertThat(held.get("model").asString()).isEqualTo(ModelId.current());
        assertThat(held.get("name").asString()).isEqualTo("own");
        assertThat(held.get("text").asString()).isEqualTo(text);
        assertThat(held.get("overrides").toString()).isEqualTo("[\"repeat=2\",\"seed=7\"]");
    }

    @Test
    void theRestIsWhereItIsAskedFor() throws JacksonException {
        assertThat(read(LabEngine.schema()).get("properties").has("workload")).isTrue();
        JsonNode regions = read(LabEngine.regions());
        assertThat(regions.get("regions").findValuesAsString("name")).contains("us-east-1");
        assertThat(regions.get("sets").get(0).get("documented")).isNotEmpty();
    }

    private static JsonNode read(String text) throws JacksonException {
        return new ObjectMapper().readTree(text);
    }
}
