package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.report.PassStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands give one ledger the same answer. */
@Tag("slow")
class OneMeaningOfAFileTest {
    private static final String GLOBAL = """
            dsqlsim: 1
            name: ledger
            duration: 12m
            topology: {architecture: aurora-global, regions: [eu-west-1, eu-west-2]}
            settings:
              measure.pass-share: 75%
              engine.keepalive: 40s
              application.health-check: 20s
              application.keep-alive: 60s
              operator.decision-time: 2m
            workload:
              - name: transfers
                arrivals: 4/s
                client: hikaricp
                application: {standby: eu-west-2, switch: dns}
                timeout: 5s
                transactions: {writes: 1}
            objectives: {region: {rto: 10m}}
            """;

    private static final String TODAY = GLOBAL.replace("aurora-global", "aurora-multi-az")
            .replace(", eu-west-2]", "]")
            .replace("{standby: eu-west-2, switch: dns}", "external");

    private static final String RUNBOOK = """
            monitoring:
              - {name: down, region: eu-west-2, watches: eu-west-1, probe: read, every: 1m, reaction: 30s,
                 alarm: {period: 1m, breaching: 1 of 1, missing: breaching}, action: {take-out: eu-west-1}}
            operations: [{after: down, delay: 30s, failover: {to: eu-west-2}}]
            faults: [{id: dark, at: 20s, region-outage: eu-west-1}]
            """;

    @TempDir
    Path folder;

    private static PassStatus row(String text, String name) {
        return Assessments.statusOfRow(text, name, Assessments.FEW_RUNS);
    }

    private static CommandAnswer decide(String text, String... options) throws IOException {
        return CommandAnswer.of(
                text,
                "decide",
                Stream.concat(Stream.of("--rto=10m"), Stream.of(options)).toArray(String[]::new));
    }

    private static PassStatus compared(String text) throws IOException {
        return CommandAnswer.of(text, "compare", "--as-written", "--architectures=global")
                .badge();
    }

    @Test
    void decideKeepsAHeadlessSecondary() throws IOException {
        String headless = GLOBAL.replace("settings:", "settings:\n  aurora-global.headless: on");

        assertThat(row(headless, "region")).isEqualTo(PassStatus.FAIL);
        assertThat(decide(headless, "--architectures=global").badge()).isEqualTo(PassStatus.FAIL);
        assertThat(decide(GLOBAL, "--architectures=global").badge()).isEqualTo(PassStatus.PASS);
    }

    @Test
    void decideKeepsAnOpenFinding() throws IOException {
        String open = GLOBAL + "imported: {open: [{finding: small-secondary, affects: region-failover}]}\n";

        assertThat(decide(open, "--architectures=global").badge()).isEqualTo(PassStatus.UNKNOWN);
    }

    @Test
    @Tag("long")
    void decideKeepsTheRunbookAndRetriesInOtherRegions() throws IOException {
        Path saved = folder.resolve("saved.yaml");
        String text = GLOBAL.replace("client: hikaricp", "retry: {attempts: 2}") + RUNBOOK;
        decide(text, "--architectures=global", "--regions=us-east-1,us-west-2", "--save=" + saved);

        assertThat(Files.readString(saved))
                .contains("standby: us-west-2", "take-out: us-east-1", "failover: {to: us-west-2}", "attempts: 2");
    }

    @Test
    @Tag("long")
    void aRunbookRunsInEveryRow() throws IOException {
        assertThat(row(GLOBAL + RUNBOOK, "region")).isEqualTo(PassStatus.PASS);
        assertThat(row(GLOBAL + RUNBOOK, "dark")).isEqualTo(PassStatus.PASS);
        assertThat(compared(GLOBAL + RUNBOOK)).isEqualTo(PassStatus.PASS);
    }

    @Test
    void anAlarmThatOnlyMovesTrafficLeavesTheFailoverToTheOperator() throws IOException {
        assertThat(row(GLOBAL + RUNBOOK.replaceFirst("operations: .*\n", ""), "dark"))
                .isEqualTo(PassStatus.PASS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "partition: {isolate: [eu-west-1]}",
                "disruption: region, connection-failure: {target: eu-west-1, share: 100%, mode: drop}"
            })
    @Tag("long")
    void theOperatorAnswersAFaultOfTheFileAsAStandardOne(String fault) throws IOException {
        String text = GLOBAL + "faults: [{id: cut, at: 20s, " + fault + "}]\n";

        assertThat(row(text, "cut")).isEqualTo(PassStatus.PASS);
        assertThat(compared(text)).isEqualTo(PassStatus.PASS);
    }

    @Test
    @Tag("long")
    void dsqlRetriesConflictsInEveryCommand() throws IOException {
        String text = GLOBAL.replace("    transactions:", "    keys: {space: 10}\n    transactions:")
                + "faults: [{at: 20s, for: 1s, zone-outage: eu-west-2a}]\n";
        String brief = text.replace("duration: 12m", "duration: 30s")
                .replace("region: {rto: 10m}", "zone: {rto: 1m}")
                .replace("settings:", "settings:\n  application.lost-node-time: 20s\n  application.start-time: 0s");

        JsonNode column = alternative(brief, "dsql", "zone");
        assertThat(column.get("verdict").asString()).isEqualTo("met");
        assertThat(column.get("changes").toString()).contains("retry conflicts");
        assertThat(CommandAnswer.of(brief, "run", "--as=dsql").text()).containsPattern(words("retry conflicts"));
        assertThat(CommandAnswer.of(brief, "sweep", "--vary=topology.architecture=aurora-global,dsql-multi-region")
                        .text())
                .containsPattern(words("retry conflicts"));
        CommandAnswer compared = CommandAnswer.of(brief, "compare", "--as-written", "--architectures=dsql");
        assertThat(compared.badge()).isEqualTo(PassStatus.PASS);
        assertThat(compared.text()).containsPattern(words("retry conflicts"));
    }

    @Test
    @Tag("long")
    void aNamedArchitectureGetsTheNearestRegion() throws IOException {
        String text = TODAY + "faults: [{at: 20s, region-outage: eu-west-1}]\n";

        assertThat(alternative(text, "global", "region").get("changes").toString())
                .contains("adds eu-west-2");
        assertThat(CommandAnswer.of(text, "compare", "--architectures=aurora-multi-az,global")
                        .text())
                .containsPattern(words("adds eu-west-2"))
                .containsPattern("aurora-global +PASS");
        assertThat(CommandAnswer.of(text, "risk", "--architectures=aurora-multi-az,global", "--runs=10")
                        .text())
                .containsPattern(words("adds eu-west-2"));
    }

    @Test
    void aSecondRegionWithoutAStandbyApplicationNamesThatGap() throws IOException {
        String text = GLOBAL.replace("{standby: eu-west-2, switch: dns}", "{standby: none}");

        assertThat(CommandAnswer.of(text, "assess", "--only=region", "--until=matrix")
                        .text())
                .containsPattern(words("The application has no standby in another region"));
    }

    private JsonNode alternative(String text, String architecture, String row) throws IOException {
        Path json = folder.resolve("assessment.json");
        CommandAnswer.of(
                text, "assess", "--architectures=" + architecture, "--only=" + row, "--until=matrix", "--json=" + json);
        return new JsonMapper().readTree(json.toFile()).at("/architectures/1");
    }

    private static String words(String text) {
        return text.replace(" ", "\\s+");
    }
}
