package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.render.summary.Summary;
import dsqlsim.report.PassStatus;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.scenario.parse.ScenarioSearch;
import dsqlsim.testing.OneSeed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A newcomer's mistakes get messages that name their remedy, and their words find a scenario. */
class NamedRemediesTest {
    private static final String TEXT = """
            dsqlsim: 1
            duration: 25s
            topology: {regions: [eu-west-1, eu-west-2], shards: 1, partitions: 1}
            workload: [{arrivals: 2/s, timeout: 1s, transactions: {writes: 1}}]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            topology={architecture: dsql-single-region, regions: [us-east-1, us-east-2]} | 'architecture: dsql-multi-region'
            faults+={at: 1s, zone-outage: eu-west-2}                 | a valid zone is eu-west-2a
            faults+={at: 1s, zone-outage: eu-west-3}                 | a valid zone is eu-west-1a
            faults+={at: 1s, zone-outage: {role: journal}}           | a valid zone is eu-west-1a
            faults+={at: 1s, zone-outage: us-east-1a}                | eu-west-1a
            faults+={at: 1s, crash: {zone: eu-west-2}}               | a valid zone is eu-west-2a
            workload.0={region: eu-west-2, zone: eu-west-1a}         | a valid zone is eu-west-2a
            """)
    void anErrorNamesAValidValue(String override, String remedy) {
        assertThatThrownBy(() -> ScenarioReader.read("a.yaml", TEXT, List.of(override)))
                .isInstanceOf(InvalidScenario.class)
                .hasMessageContaining(remedy);
    }

    @Test
    void aLargeTopologyStillNamesAZone() {
        List<String> overrides = List.of(
                "topology.regions={eu-west-1: {zones: 9}, eu-west-2: {zones: 9}}", "faults+={at: 1s, zone-outage: b}");
        assertThatThrownBy(() -> ScenarioReader.read("a.yaml", TEXT, overrides)).hasMessageContaining("eu-west-1a");
    }

    @Test
    @Tag("slow")
    void theLineOfAMissingObjectiveGivesAVerdict() {
        String text = TEXT + "faults: [{at: 3s, zone-outage: eu-west-2c}]\nobjectives:\n  region: {rto: 10s}\n";
        String line = "zone: {rto: 30s, rpo: 0s}";

        assertThat(summary(text).headline()).contains("under 'objectives', add '" + line + "'");
        assertThat(summary(text + "  " + line).status()).isNotEqualTo(PassStatus.NO_OBJECTIVES);
    }

    @Test
    @Tag("slow")
    void aRunWithoutAFaultAlsoGetsALineThatGivesAVerdict() {
        String line = "expect: [abort-rate < 5%]";

        assertThat(summary(TEXT).headline()).contains("add '" + line + "'");
        assertThat(summary(TEXT + line).status()).isNotEqualTo(PassStatus.NO_OBJECTIVES);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"two-region zone", "two region AZ", "multi-region AZ loss"})
    void aZoneOfTwoRegionsIsFound(String query) throws InvalidScenario {
        assertThat(ScenarioSearch.find(query))
                .contains("multi-region-zone-outage")
                .doesNotContain("az-power-interruption");
    }

    private static Summary summary(String text) {
        return Summarizer.summaryOf(Dsqlsim.yaml(OneSeed.scenario(text)).run().result());
    }
}
