package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.kit.AssessmentOutcome;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.SearchResult;
import dsqlsim.report.Verdict;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No study and no Java assertion gives a pass that depends on an open finding or on a partial import. */
@Tag("slow")
class ImportedVerdictsTest {
    private static final String OPEN = "{open: [{finding: small-standby, affects: failover}]}";
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 120s
            topology: {architecture: aurora-multi-az}
            workload: [{name: web, arrivals: 1/s, timeout: 2s, application: external, transactions: {writes: 1}}]
            settings: {measure.pass-share: 75%}
            objectives: {zone: {rto: 10m}}
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {OPEN, "{modelled: 60%}"})
    void noAssertionOfARunPasses(String imported) {
        Dsqlsim system = Dsqlsim.yaml(OneSeed.scenario(SYSTEM + "faults: [{at: 10s, zone-outage: us-east-1a}]"));
        system.run().meetsObjectives().meets("rto < 10m");
        RunOutcome run = system.set("imported", imported).run();

        assertThatThrownBy(run::meetsObjectives).hasMessageContaining("UNKNOWN");
        assertThatThrownBy(run::meetsExpectations).hasMessageContaining("UNKNOWN");
        assertThatThrownBy(() -> run.meets("rto < 10m")).hasMessageContaining("UNKNOWN");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {OPEN + "|delete its entry", "{modelled: 60%}|correct imported.modelled"})
    void anAssessmentNamesTheEntryAndProposesNoChange(String imported, String step) {
        AssessmentOutcome assessed =
                Dsqlsim.yaml(SYSTEM + "imported: " + imported).assess(AssessmentStage.ADVICE, List.of("zone"));

        assertThatThrownBy(assessed::meetsObjectives)
                .hasMessageContaining(step)
                .hasMessageMatching(
                        "the objectives are not met\nzone: The .* imported\\.(open|modelled)\\.\nagain: .*");
        assertThat(assessed.remedied()).isEmpty();
        assertThat(assessed.result().findings())
                .isNotEmpty()
                .allMatch(each -> each.remedies().isEmpty());
    }

    @Test
    void aSearchNamesTheEntry() {
        SearchResult result = Dsqlsim.yaml(SYSTEM + "imported: {open: [{finding: no-instance}]}")
                .explore(1, 1, "zone")
                .result();

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.findings())
                .singleElement()
                .matches(each -> each.cause().contains("no-instance"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"{open: []}|PASS", "{modelled: 60%}|UNKNOWN", "{open: [{finding: unknown-property}]}|UNKNOWN"})
    @Tag("long")
    void aRepairInTimePassesNoRiskStudyOfADoubtedImport(String imported, String status) throws IOException {
        Path file = Files.writeString(
                folder.resolve("risk.yaml"),
                SYSTEM.replace("aurora-multi-az", "dsql-single-region")
                                .replace("zone: {rto: 10m}", "region: {rto: 30d}")
                        + "imported: " + imported);
        StringWriter out = new StringWriter();
        Main.commandLine(new PrintWriter(out, true), new PrintWriter(new StringWriter()))
                .execute("risk", file.toString(), "--architectures=dsql-single-region", "--runs=8");

        assertThat(out.toString()).startsWith(status);
    }
}
