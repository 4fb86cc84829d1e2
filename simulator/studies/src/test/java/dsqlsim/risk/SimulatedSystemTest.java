package dsqlsim.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.refit.Port;
import dsqlsim.risk.EpisodeOutcome.TimesAway;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class SimulatedSystemTest {
    private static final String TEXT = """
        dsqlsim: 1
        duration: 1m
        topology: {regions: [us-east-1, us-east-2]}
        workload:
          - {name: v, region: us-east-1, arrivals: 20/s, transactions: {writes: 1}, timeout: 2s, routing: {home: us-east-1, failover: [us-east-2]}}
        risk: [{region-outage: us-east-1, per-year: 1, for: 1h}]
        """;

    /** Users are either back before long, or away until the region is back: a run of a minute says what one of five does, but for when they try again. */
    @ParameterizedTest
    @CsvSource({"dsql-multi-region, 10", "aurora-multi-az, 300", "self-managed, 300"})
    void aLongOutageIsLikeOneThatIsCutShort(String design, double away) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("a.yaml", TEXT, List.of());
        Port fit = Port.to(scenario, Architectures.find(design).orElseThrow());
        SimulatedSystem system = new SimulatedSystem(fit, scenario.failures(), true);
        Episode whole = Episode.of(0, 300);
        TimesAway full = system.suffer(whole, 60, 7).in(whole);
        TimesAway held = system.suffer(whole.held(60), 60, 7).in(whole);
        assertThat(held.all()).isCloseTo(full.all(), within(5.0));
        assertThat(held.longest()).isCloseTo(full.longest(), within(5.0));
        assertThat(full.longest()).isCloseTo(away, within(Math.max(10, 0.4 * away)));
    }
}
