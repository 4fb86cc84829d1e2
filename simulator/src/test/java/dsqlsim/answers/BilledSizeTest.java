package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.RunResult;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On every architecture with instances, the size that is billed also limits the throughput. */
@Tag("slow")
class BilledSizeTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 3s
            topology: {architecture: %s, regions: [%s]}
            settings: {%s: 20ms, engine.capacity: %d}
            expect: [throughput > 0/s]
            workload: [{clients: 60, transactions: {reads: 1}}]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aurora-multi-az   | us-east-1            | engine.statement-time
            aurora-global     | us-east-1, us-east-2 | engine.statement-time
            rds-multi-az      | us-east-1            | engine.statement-time
            self-managed      | us-east-1            | engine.statement-time
            active-active-lww | us-east-1, us-east-2 | active-active-lww.request-time
            """)
    void twiceTheProcessorsDoubleThePriceAndTheThroughput(String architecture, String regions, String work)
            throws InvalidScenario {
        RunResult small = run(SYSTEM.formatted(architecture, regions, work, 2));
        RunResult large = run(SYSTEM.formatted(architecture, regions, work, 4));

        assertThat(instanceCost(large) / instanceCost(small)).isCloseTo(2, within(1e-9));
        assertThat(large.expectations().get(0).value()
                        / small.expectations().get(0).value())
                .isCloseTo(2, within(0.4));
    }

    private static RunResult run(String text) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("sized", text, List.of());
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
    }

    private static double instanceCost(RunResult result) {
        return result.cost().items().stream()
                .filter(each -> each.name().equals("instance hours"))
                .findFirst()
                .orElseThrow()
                .amount();
    }
}
