package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.report.StudySummary;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A file without typed reasons, as releases up to 0.12.0 wrote it, gives the same result as one that has them. */
@Tag("slow")
class OlderReasonsTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 40s
            topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
            """;
    private static final String LOAD =
            "workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}, timeout: 1s, retry: none}]\n";

    @Test
    void anOpenOutageKeepsItsDoubts() throws Exception {
        RunResult result = run(LOAD + """
                faults: [{id: one, at: 30s, region-outage: us-east-1}]
                objectives: {rto: 5m}
                expect: [rto < 5m, violations == 0]
                """);
        StudySummary summary = StudySummary.of(result, List.of(), null, null, null);

        assertThat(result.expectations())
                .extracting(ExpectationResult::doubt)
                .containsExactly(ExpectationDoubt.NO_RECOVERY, null);
        assertThat(summary.doubt()).isEqualTo(ExpectationDoubt.TOO_SHORT);
        readsAlike(result, "doubt");
        assertThat(ResultJson.readLine(without(summary, "doubt"), StudySummary.class))
                .isEqualTo(summary);
    }

    @Test
    void openRequestsKeepTheirDoubts() throws Exception {
        RunResult result = run("""
                workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}, deadline: 30s}]
                faults: [{id: one, at: 30s, region-outage: us-east-1}]
                expect: [latency.transaction.max < 5m, availability > 1%]
                """);

        assertThat(result.expectations())
                .extracting(ExpectationResult::doubt)
                .containsExactly(ExpectationDoubt.OPEN_WAITS, ExpectationDoubt.OPEN_REQUESTS);
        readsAlike(result, "doubt");
    }

    @Test
    void recurringOutagesKeepTheirDoubt() throws Exception {

        ObjectNode file = (ObjectNode) new ObjectMapper()
                .readTree(ResultJson.write(run(LOAD + "faults: [{at: 10s, for: 5s, region-outage: us-east-1}]")));
        file.withObject("/faults/0").put("rto-unknown", "outages were still recurring when the run ended");

        assertThat(ResultJson.read(file.toString())
                        .faults()
                        .get(0)
                        .findings()
                        .questions()
                        .recurring())
                .isTrue();
    }

    @Test
    void anUntestedFaultKeepsItsDoubt() throws Exception {
        RunResult result = run(LOAD + """
                faults: [{id: rare, at: 10s, random: {mtbf: 300d}}]
                expect: [availability > 1%]
                """);

        assertThat(result.expectations().get(0).doubt()).isEqualTo(ExpectationDoubt.UNTESTED_FAULT);
        readsAlike(result, "doubt");
    }

    @Test
    void aClosedLoopAndAnAssumedPriceAreRecognized() throws Exception {
        RunResult result = runFile("""
                dsqlsim: 1
                duration: 3s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload:
                  - {name: loop, clients: {count: 1, think: 100ms}, transactions: {writes: 1}}
                  - {name: open, arrivals: 5/s, transactions: {writes: 1}}
                settings: {backup.every: 24h}
                """);

        assertThat(result.scenario().inputs().workloads())
                .extracting(each -> each.closedLoop())
                .containsExactly(true, false);
        assertThat(result.cost().assumedAmount()).isPositive();
        readsAlike(result, "closed-loop");
        readsAlike(result, "assumed");
    }

    @Test
    void aStoredDoubtOverridesTheWordsAndAnUnknownKindIsIgnored() throws Exception {
        String line = """
                {"text": "rto < 5m", "value": null, "verdict": "unknown", "line": 1,
                 "found": "at least 9 s, without a confirmed recovery", "doubt": "%s"}""";

        assertThat(ResultJson.readLine(line.formatted("open-waits"), ExpectationResult.class)
                        .doubt())
                .isEqualTo(ExpectationDoubt.OPEN_WAITS);
        assertThat(ResultJson.readLine(line.formatted("of-a-later-version"), ExpectationResult.class)
                        .doubt())
                .isNull();
    }

    private static void readsAlike(RunResult result, String key) throws Exception {
        assertThat(ResultJson.write(ResultJson.read(without(result, key)))).isEqualTo(ResultJson.write(result));
    }

    private static String without(Object content, String key) throws Exception {
        JsonNode tree = new ObjectMapper().readTree(ResultJson.text(content));
        assertThat(tree.findParents(key)).isNotEmpty();
        tree.findParents(key).forEach(each -> ((ObjectNode) each).remove(key));
        assertThat(tree.findParents(key)).isEmpty();
        return tree.toString();
    }

    private static RunResult run(String text) throws Exception {
        return runFile(SYSTEM + text);
    }

    private static RunResult runFile(String text) throws Exception {
        Scenario scenario = ScenarioReader.read("older.yaml", text, List.of());
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
    }
}
