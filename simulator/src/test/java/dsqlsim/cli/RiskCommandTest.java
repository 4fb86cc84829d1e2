package dsqlsim.cli;

import static dsqlsim.cli.CommandSession.FOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.RecordChecks;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.report.PassStatus;
import dsqlsim.testing.FullCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class RiskCommandTest {
    /** One machine, which is away for as long as its zone is. */
    private static final String MACHINE = """
        dsqlsim: 1
        duration: 1m
        preset: ideal
        topology: {architecture: self-managed, regions: [us-east-1]}
        workload:
          - {name: w, region: us-east-1, arrivals: 10/s, transactions: {writes: 1}, timeout: 2s}
        risk:
          - {zone-outage: us-east-1a, per-year: 2, for: 45m}
        """;

    @Test
    @Tag("slow")
    void aMachineIsAwayForAsLongAsItsZone() throws IOException {
        try (CommandSession session = new CommandSession()) {
            Files.writeString(FOLDER.resolve("machine.yaml"), MACHINE);
            CommandSession.Outcome outcome = session.run(List.of(
                    "risk",
                    "machine.yaml",
                    "--architectures",
                    "self-managed",
                    "--runs",
                    "8",
                    "--longer-than",
                    "10m,2h",
                    "--json",
                    "risk.json",
                    "--html",
                    "risk.html",
                    "--markdown",
                    "risk.md"));
            assertThat(outcome.status()).as(outcome.beside()).isZero();
            JsonNode design = new ObjectMapper()
                    .readTree(FOLDER.resolve("risk.json").toFile())
                    .path("designs")
                    .path(0);
            assertBounds(design.path("minutes-away"), 90, 0.1);
            assertBounds(longer(design, 600), 1 - StrictMath.exp(-2), 0.001);
            assertThat(longer(design, 7200).path("mean").asDouble()).isZero();
            assertThat(design.path("p-lost").path("mean").asDouble()).isZero();
            assertThat(design.path("p-lost").path("high").asDouble()).isBetween(0.1, 0.8);
            assertThat(Files.readString(FOLDER.resolve("risk.html"))).contains("1.5 h", "zone-outage us-east-1a");
            assertThat(Files.readString(FOLDER.resolve("risk.md"))).contains("self-managed");
            RecordChecks.checkInputs(
                    Assessments.read(MACHINE, "topology.architecture=self-managed"),
                    List.of(
                            Files.readString(FOLDER.resolve("risk.html")),
                            Files.readString(FOLDER.resolve("risk.md"))));
        }
    }

    @Test
    @Tag("long")
    void architecturesShareAWarning() throws Exception {
        String text = """
                dsqlsim: 1
                topology: {regions: [eu-west-1, eu-west-2]}
                workload: [{region: eu-west-1, arrivals: 2/s, transactions: {writes: 1}}]
                risk: [{zone-outage: eu-west-1a, per-year: 1, for: 10s}]
                """;
        String answer = CommandAnswer.of(
                        text, "risk", "--architectures=dsql-single-region,dsql-multi-region", "--runs=8")
                .text();
        assertThat(answer).containsOnlyOnce("journal.peer-confirmation");
    }

    static List<Arguments> verdicts() {
        return FullCheck.cases(
                1,
                List.of(
                        Arguments.of("{rto: 5s}", PassStatus.FAIL, 1),
                        Arguments.of("{rto: 2m}", PassStatus.PASS, 0),
                        Arguments.of("{rto: 2m, region: {rto: 2m}}", PassStatus.UNKNOWN, 1)));
    }

    /** The scenario has zone outages only. */
    @ParameterizedTest
    @Tag("sampled")
    @MethodSource("verdicts")
    void theExitStatusFollowsTheVerdict(String objectives, PassStatus badge, int status) throws IOException {
        String text = """
                dsqlsim: 1
                topology: {architecture: aurora-multi-az}
                settings: {measure.pass-share: 75%}
                workload: [{name: app, arrivals: 5/s, timeout: 2s, transactions: {writes: 1}}]
                risk: [{zone-outage: any, per-year: 1, for: 3m}]
                """;
        CommandAnswer answer = CommandAnswer.of(
                text, "risk", "--architectures=aurora-multi-az", "--runs=6", "--set=objectives=" + objectives);

        assertThat(answer.badge()).isEqualTo(badge);
        assertThat(answer.status()).isEqualTo(status);
    }

    private static JsonNode longer(JsonNode design, double seconds) {
        for (JsonNode each : design.path("p-longer")) {
            if (each.path("than").asDouble() == seconds) {
                return each;
            }
        }
        throw new AssertionError("no probability for " + seconds);
    }

    private static void assertBounds(JsonNode figure, double truth, double close) {
        assertThat(figure.path("mean").asDouble()).isCloseTo(truth, org.assertj.core.api.Assertions.within(close));
        assertThat(truth)
                .isBetween(figure.path("low").asDouble(), figure.path("high").asDouble());
        assertThat(figure.path("low").asDouble()).isLessThan(truth);
    }
}
