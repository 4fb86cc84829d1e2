package dsqlsim.run.play;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs share their run without faults. A result must not depend on the runs before it. */
@Tag("long")
class RunWithoutFaultsTest {
    /** Conflicts fail some requests in normal operation, and the baseline is too short to show how many. */
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 40s
            warmup: 1s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            tables: {product: {key: [1..20000]}, promotion: {key: [1..1]}}
            workload:
              - name: web
                arrivals: 1010/s
                timeout: 2s
                retry: {attempts: 1}
                transactions:
                  - {name: browse, weight: 1000, steps: [{read: "product(random(1, 20000))"}]}
                  - {name: redeem, weight: 10, steps: [{update: promotion(1)}]}
            faults: [{at: 3s, zone-outage: us-east-1a}]
            objectives: {zone: {rto: 10s}}
            """;

    private static final String ZONE = "zone-outage: us-east-1a";

    private static Scenario scenario(RunFidelity form, String text, String... overrides) throws InvalidScenario {
        Scenario real = ScenarioReader.read("system.yaml", text, List.of(overrides));
        return ScaleModel.of(real).apply(real, form);
    }

    private static List<Object> inputs(Scenario scenario) {
        Experiment run = Experiment.of(scenario, scenario.topology().design(), scenario.seed(), Options.STANDARD);
        return new RunWithoutFaults(run, NormalScenario.of(scenario)).inputs();
    }

    @Test
    void onlyRunsThatDifferInTheFaultAloneShareIt() throws InvalidScenario {
        List<Object> shared = inputs(scenario(RunFidelity.LIGHT, SYSTEM));

        assertThat(inputs(scenario(RunFidelity.LIGHT, SYSTEM.replace("1a", "1b"))))
                .isNotNull()
                .isEqualTo(shared);
        assertThat(inputs(scenario(RunFidelity.SCALED, SYSTEM))).isNotEqualTo(shared);
        assertThat(inputs(scenario(RunFidelity.FULL, SYSTEM))).isNotNull().isNotEqualTo(shared);
        assertThat(inputs(scenario(RunFidelity.LIGHT, SYSTEM.replace(ZONE, "crash: {role: storage}"))))
                .isEqualTo(shared);
        for (String change : List.of(
                "warmup=2s",
                "topology.shards=3",
                "workload.web.timeout=1s",
                "workload.web.retry.attempts=2",
                "measure.served-within=10ms")) {
            assertThat(inputs(scenario(RunFidelity.LIGHT, SYSTEM, change)))
                    .as(change)
                    .isNotEqualTo(shared);
        }
    }
}
