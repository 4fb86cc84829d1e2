package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.lab.LabEngine;
import dsqlsim.parallel.Tasks;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.render.summary.Summary;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.sensitivity.CauseReplay;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The terminal, the page, the web UI and a Java assertion state the same summary. */
@Tag("slow")
class OneSummaryTest {
    private static final String REGIONS = """
            duration: 25s
            topology: {regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
            workload: [{region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 1}}]
            objectives: {region: {rto: 1s, rpo: 0s}}
            """;

    /** Each format wraps lines in its own way, and the page draws a sum of phases as a legend. */
    private static final String LAYOUT = "[\\s\\h+]";

    @TempDir
    private Path folder;

    private JsonNode web;

    @Test
    @Tag("long")
    void ofAnOutageWithASettingWithoutEffect() throws Exception {
        Summary summary = statedEverywhere(REGIONS + """
                faults: [{at: 8s, region-outage: us-east-2}]
                settings: {rds.promotion-time: 150s}
                """);
        assertThat(summary.text()).contains("membership.detect", "rds.promotion-time has no effect");
        assertThat(web.at("/deciding/0").asString()).isEqualTo("membership.detect");
    }

    @Test
    @Tag("long")
    void ofAnOpenOutage() throws Exception {
        Summary summary = statedEverywhere(REGIONS + "faults: [{at: 5s, for: 5s, partition: {isolate: [us-east-1]}}]");
        assertThat(summary.text()).contains("membership.stable-time");
        assertThat(web.at("/deciding/0").asString()).isEqualTo("membership.stable-time");
    }

    @Test
    void ofReplicationsWithoutAFault() throws Exception {
        Summary summary = statedEverywhere("""
                duration: 5s
                repeat: 2
                workload: [{arrivals: 100/s, transactions: {writes: 1}, keys: {space: 2}}]
                expect: [abort-rate < 1%]
                """);
        assertThat(summary.reasons()).isNotEmpty();
    }

    @Test
    @Tag("long")
    void ofAnEstimate() throws Exception {
        Summary summary = statedEverywhere("""
                duration: 5s
                workload: [{arrivals: 5000/s, transactions: {writes: 1}, keys: {space: 1000000}}]
                settings: {measure.estimate: on, measure.estimate-budget: 100000}
                expect: [abort-rate > 50%]
                """);
        assertThat(summary.subject()).contains("estimate");
    }

    @Test
    void aGeneralLimitIsNeverDroppedSilently() throws IOException {
        String file = Files.writeString(
                        folder.resolve("limit.yaml"),
                        OneSeed.scenario("dsqlsim: 1\n" + REGIONS + "faults: [{at: 8s, region-outage: us-east-2}]"))
                .toString();
        Path junit = folder.resolve("junit.xml");
        StringWriter err = new StringWriter();
        CommandLine run = new CommandLine(new RunCommand())
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err));
        String types = ", application: {rto: 1m}, infrastructure: {rto: 1m}, zone: {rto: 1m}, region: {rpo: 1s}}";
        assertThat(run.execute(file, "--quiet", "--set", "objectives={rto: 1m" + types))
                .isZero();
        assertThat(err.toString()).isEmpty();
        assertThat(run.execute(file, "--quiet", "--set", "objectives={rto: 1s" + types, "--junit", junit.toString()))
                .isOne();
        assertThat(Files.readString(junit)).contains("<failure");
        assertThat(run.execute(file, "--set", "objectives={rto: 1s}", "--set", "objectives.region.rpo=1s"))
                .isOne();
        assertThat(catchThrowable(() -> ScenarioReader.read(
                        file, Files.readString(Path.of(file)), List.of("objectives={rto: {zone: 1m}}"))))
                .hasMessageContaining("'zone: {rto: 1m}'");
    }

    /** Runs a failing scenario through each interface, checks their outputs, and returns the summary. */
    private Summary statedEverywhere(String yaml) throws Exception {
        String text = "dsqlsim: 1\n" + yaml;
        String file = Files.writeString(folder.resolve("mine.yaml"), text).toString();
        Path html = folder.resolve("mine.html");
        StringWriter terminal = new StringWriter();
        new CommandLine(new RunCommand()).setOut(new PrintWriter(terminal)).execute(file, "--html", html.toString());
        web = new ObjectMapper().readTree(LabEngine.run(file, text, Tasks.IN_TURN, share -> {}));
        RunOutcome outcome = Dsqlsim.scenario(file).run();
        Summary summary =
                Summarizer.summaryOf(CauseReplay.test(outcome.result(), ScenarioReader.read(file, text, List.of())));

        List<String> facts = new ArrayList<>(List.of(summary.status().text(), summary.subject(), summary.headline()));
        facts.addAll(summary.cause());
        facts.addAll(summary.warnings());
        summary.findings().forEach(each -> facts.add(each.text()));
        assertStates("the assertion", catchThrowable(outcome::meetsExpectations).getMessage(), facts);

        facts.addAll(summary.assumed());
        summary.inputs().forEach(each -> facts.add(each.text()));
        assertStates("the terminal", terminal.toString(), facts);
        String page = Files.readString(html);
        assertStates("the page", visibleText(page), facts);
        assertThat(web.get("report").asString().equals(page))
                .as("the web UI shows that page")
                .isTrue();
        assertThat(web.get("answer").asString()).isEqualTo(summary.headline());
        assertThat(web.at("/status/label").asString())
                .isEqualTo(summary.status().label());
        return summary;
    }

    private static void assertStates(String name, String output, List<String> facts) {
        for (String fact : facts) {
            assertThat(output.replaceAll(LAYOUT, ""))
                    .as(name)
                    .containsIgnoringCase(fact.replaceAll(LAYOUT + "|[.]$", ""));
        }
    }

    private static String visibleText(String page) {
        return page.substring(page.indexOf("<body"), page.indexOf("</main>"))
                .replaceAll("(?s)<details.*?</details>|<[^>]*>", "")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }
}
