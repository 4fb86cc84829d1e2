package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.report.PassStatus;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A random fault that the first seed does not inject gets the same verdict in every form of its limit, and from every command. */
@Tag("slow")
class AbsentFaultTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            seed: 4839258623572717684
            duration: 70s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 3/s, transactions: {writes: 1}, timeout: 2s}]
            faults: [{id: random, at: 5s, for: 20s, random: {kinds: [zone-outage], mtbf: %s, mttr: 2s}}]
            """;

    @ParameterizedTest
    @CsvSource({"24h, 70s, UNKNOWN", "20s, 70s, PASS", "20s, 2s, FAIL"})
    void allFormsAgree(String mtbf, String rto, PassStatus status, @TempDir Path folder) throws Exception {
        String objective = SYSTEM.formatted(mtbf) + "objectives: {rto: " + rto + "}\n";
        CommandAnswer run = CommandAnswer.of(objective, "run", "--repeat", "8");
        // The first screen has a run with the fault, if any run has one.
        assertThat(run.text())
                .contains(status == PassStatus.UNKNOWN ? "No fault was injected" : "When random faults struck");
        assertThat(run.badge()).as(run.text()).isEqualTo(status);
        assertThat(run.junit()).contains("RTO of random");
        CommandAnswer stored = CommandAnswer.of(objective, "run", "--repeat", "8", "--out", folder.toString());
        assertThat(stored.badge()).as(stored.text()).isEqualTo(status);
        String expectations = SYSTEM.formatted(mtbf) + "expect: [rto <= %s, rto <= %<s during random]\n".formatted(rto);
        CommandAnswer expected = CommandAnswer.of(expectations, "run", "--repeat", "8");
        assertThat(expected.badge()).as(expected.text()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"24h, 70s, UNKNOWN", "20s, 70s, PASS", "20s, 2s, FAIL"})
    @Tag("long")
    void aComparisonTriesFurtherSeeds(String mtbf, String rto, PassStatus status) throws Exception {
        String objective = SYSTEM.formatted(mtbf) + "objectives: {rto: " + rto + "}\n";
        CommandAnswer compared = CommandAnswer.of(objective, "compare", "--architectures", "aurora-multi-az");
        assertThat(compared.badge()).as(compared.text()).isEqualTo(status);
        assertThat(compared.text()).contains(status == PassStatus.UNKNOWN ? "no fault occurred" : "Fault: random");
    }

    @Test
    void anotherFaultDoesNotStandForItInAComparison() throws Exception {
        String text =
                SYSTEM.formatted("24h").replace("faults: [", "faults: [{at: 2s, for: 1s, pause: {role: writer}}, ");
        CommandAnswer compared =
                CommandAnswer.of(text + "objectives: {rto: 70s}", "compare", "--architectures", "aurora-multi-az");
        assertThat(compared.badge()).as(compared.text()).isEqualTo(PassStatus.UNKNOWN);
        assertThat(compared.text()).contains("fault random did not occur");
    }

    @Test
    void theAssertionsCountItsObjective() {
        String rest = "objectives: {rto: 70s}\nrepeat: 8\n";
        Dsqlsim.yaml(SYSTEM.formatted("20s") + rest).run().meetsObjectives().meetsExpectations();
        RunOutcome never = Dsqlsim.yaml(SYSTEM.formatted("24h") + rest).run();
        assertThatThrownBy(never::meetsObjectives).hasMessageContaining("UNKNOWN");
        assertThatThrownBy(never::meetsExpectations).hasMessageContaining("UNKNOWN");
    }
}
