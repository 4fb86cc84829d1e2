package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A run that ends before a restore or a takeover never contradicts a run that includes it. The inputs are in the folder {@code unfinished}. */
@Tag("slow")
class UnfinishedOperationsTest {
    private static final int COMPLETE_SECONDS = 600;

    /** Returns each input with its verdict after all operations. */
    static Stream<Arguments> systems() {
        return Stream.of(
                Arguments.of("second-restore", Verdict.MISSED),
                Arguments.of("steps-without-a-fault", Verdict.MISSED),
                Arguments.of("step-after-an-alarm", Verdict.MISSED),
                Arguments.of("self-managed-restore", Verdict.MISSED),
                Arguments.of("self-managed-promotion", Verdict.MISSED),
                Arguments.of("planned-failover", Verdict.MISSED),
                Arguments.of("failover-without-an-outage", Verdict.MISSED),
                Arguments.of("uncovered-restore", Verdict.MISSED),
                Arguments.of("dropped-table", Verdict.MET),
                Arguments.of("copy-in-another-region", Verdict.MET),
                Arguments.of("self-managed-region", Verdict.MET),
                Arguments.of("mistake-with-a-runbook", Verdict.MET),
                Arguments.of("lower-limit-of-a-failover", Verdict.MET),
                Arguments.of("lower-limit", Verdict.MET));
    }

    @ParameterizedTest
    @MethodSource("systems")
    void aShortRunIsUnknown(String name) throws IOException {
        assertThat(verdict(scenario(name))).isEqualTo(Verdict.UNKNOWN);
    }

    @ParameterizedTest
    @MethodSource("systems")
    @Tag("long")
    void noDurationContradictsTheCompleteRun(String name, Verdict complete) throws IOException {
        assertThat(verdict(scenario(name).set("duration", COMPLETE_SECONDS + "s")))
                .isEqualTo(complete);
        for (int seconds = 61; seconds < COMPLETE_SECONDS; seconds += seconds / 8) {
            assertThat(verdict(scenario(name).set("duration", seconds + "s")))
                    .as("after %d s", seconds)
                    .isIn(complete, Verdict.UNKNOWN);
        }
    }

    /** The age of the backup already misses the first limit. The other changes leave nothing that can discard a commit. */
    @ParameterizedTest
    @CsvSource({
        "copy-in-another-region, objectives.rpo, 1m, MISSED",
        "self-managed-promotion, self-managed.standby, sync, MET",
        "steps-without-a-fault, operations, '[{at: 20s, add-instance: {to: us-east-1}}]', MET",
        "step-after-an-alarm, operations, '[]', MET"
    })
    void aShortRunKeepsAVerdictThatCannotChange(String name, String path, String value, Verdict expected)
            throws IOException {
        assertThat(verdict(scenario(name).set(path, value))).isEqualTo(expected);
    }

    @Test
    void anAlarmThatCannotBeRaisedLeavesNoDoubt() throws IOException {
        Dsqlsim blind = scenario("lower-limit-of-a-failover")
                .set("monitoring.0.region", "us-east-1")
                .set("duration", COMPLETE_SECONDS + "s");

        assertThat(verdict(blind.set("expect", "[lost == 0]"))).isEqualTo(Verdict.MET);
    }

    @Test
    void anExpectationNeedsNoObjective() throws IOException {
        assertThat(verdict(scenario("self-managed-region").set("objectives", "{}")))
                .isEqualTo(Verdict.UNKNOWN);
    }

    private static Verdict verdict(Dsqlsim scenario) {
        return VerdictRules.verdict(scenario.run().result());
    }

    private static Dsqlsim scenario(String name) throws IOException {
        Path file = Path.of("src/test/resources/dsqlsim/unfinished", name + ".yaml");
        return Dsqlsim.yaml(OneSeed.scenario(Files.readString(file)));
    }
}
