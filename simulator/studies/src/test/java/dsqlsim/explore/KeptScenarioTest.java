package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.FailureCell;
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

    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 60m
            topology: {architecture: aurora-global, regions: [eu-west-1, eu-central-1]}
            settings: {operator.decision-time: 1m}
            workload: [{arrivals: 2/s, timeout: 2s, application: external, transactions: {writes: 1}}]
            objectives: {rto: 9h, application: {rto: 9h}}
            """;

    private static final String SHARED_IDS = SYSTEM + """
            faults:
              - {id: region, at: 30s, region-outage: eu-west-1}
              - {at: 5m, failover: {to: eu-central-1}}
              - {id: migration, at: 10m, for: 30s, load: {factor: x2}}
              - {id: failback, at: 15m, switchover: {to: eu-west-1}}
              - {id: mistake, at: 50m, bad-write: {}}
            """;

    private static FailureGenerator generator(String text) throws InvalidScenario {
        return new FailureGenerator(CheckedRun.read(text), List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {AURORA, "../examples/property/src/test/resources/mine.yaml"})
    @Tag("long")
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
    void aFaultOfTheScenarioCanHaveTheIdOfAStandardFailure() throws InvalidScenario {
        FailureGenerator generator = generator(SHARED_IDS);
        for (FailureCell cell : generator.standard()) {
            if (cell.isJudged() && SHARED_IDS.contains("id: " + cell.fault().id())) {
                Draft saved = Draft.of(cell.text()).put("seed", "5");
                VariedFailure kept = new KeptScenario(generator).rebuild(saved.text());
                assertThat(kept.cell().kind()).isEqualTo(cell.kind());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{id: maintenance, at: 40s, zone-outage: eu-west-1a}",
                "{id: migration, at: 30s, schema-change: {}}, {at: 40s, zone-outage: eu-west-1a}"
            })
    void aProcedureReplacesNoOtherFailure(String faults) throws InvalidScenario {
        assertThat(new KeptScenario(generator(SYSTEM))
                        .rebuild("{seed: 1, faults: [" + faults + "]}")
                        .text())
                .contains("zone-outage: eu-west-1a");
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
