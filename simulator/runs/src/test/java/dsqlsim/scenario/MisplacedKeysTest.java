package dsqlsim.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MisplacedKeysTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            operations=[{at: 1s, upgrade: major}] | unknown operation 'upgrade'; list it under 'faults'
            operations=[{at: 1s, blue-green: {}}] | unknown operation 'blue-green'; list it under 'faults'
            operations=[{at: 1s, restore: {decision-time: 1s}}] | list the restore under 'faults'
            faults=[{at: 1s, take-out: us-east-1}] | unknown fault kind 'take-out'; list it under 'operations'
            workload.app.transactions={inserts: 10, batch: 5} | unknown field 'batch'; it belongs to a step
            """)
    void theErrorNamesThePlaceOfTheKey(String override, String error) {
        assertThatThrownBy(() -> read(override)).hasMessageContaining(error);
    }

    @Test
    void aRegionWithoutDsqlIsTheOnlyError() {
        assertThatThrownBy(() -> read("topology={regions: [us-west-1, us-west-2]}"))
                .hasMessageContaining("Aurora DSQL is not available in us-west-1")
                .isInstanceOfSatisfying(
                        InvalidScenario.class,
                        error -> assertThat(error.problems()).hasSize(1));
    }

    private static void read(String override) throws InvalidScenario {
        ScenarioReader.read("case.yaml", """
                dsqlsim: 1
                duration: 10s
                workload:
                  - {name: app, arrivals: 1/s, transactions: {writes: 1}}
                """, List.of(override));
    }
}
