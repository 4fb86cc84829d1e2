package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.generator.Draft;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The failure of a kept file runs as it did when it was generated, unless the system has changed. */
@Tag("slow")
class KeptScenarioTest {
    private static final String AURORA = "src/test/resources/dsqlsim/kit/mine.yaml";

    private static FailureGenerator generator(String text) throws InvalidScenario {
        return new FailureGenerator(CheckedRun.read(text), List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {AURORA, "../examples/property/src/test/resources/mine.yaml"})
    void anUnchangedSystemGetsTheGeneratedScenario(String file) throws IOException, InvalidScenario {
        FailureGenerator generator = generator(
                Files.readString(Path.of(file)).replace("objectives: {", "objectives: {application: {rto: 9h}, "));
        for (int number = 0; number < Math.min(50, generator.sources().size()); number++) {
            VariedFailure generated = generator.generate(1, number);
            VariedFailure kept = new KeptScenario(generator).rebuild(generated.text());
            Draft expected = generated.draft().copy();
            expected.remove("repeat");
            assertThat(kept.text()).isEqualTo(expected.text());
            assertThat(kept.cell().awaitsOperator()).isEqualTo(generated.cell().awaitsOperator());
        }
    }

    @Test
    void aLongerWarmUpDelaysTheFaultsAndTheOperator() throws IOException, InvalidScenario {
        String system = Files.readString(Path.of(AURORA));
        VariedFailure old = new FailureGenerator(CheckedRun.read(system), List.of("second-fault")).generate(1, 0);
        Scenario before = CheckedRun.read(old.text());
        Scenario after = CheckedRun.read(new KeptScenario(generator(system + "warmup: 35s\n"))
                .rebuild(old.text())
                .text());
        long delay = after.warmupNanos() - before.warmupNanos();
        assertThat(delay).isPositive();
        assertThat(after.faults().stream().map(each -> each.atNanos() - delay))
                .containsExactlyElementsOf(
                        before.faults().stream().map(each -> each.atNanos()).toList());
        assertThat(after.around().operations().getFirst().atNanos() - delay)
                .isEqualTo(before.around().operations().getFirst().atNanos());
    }
}
