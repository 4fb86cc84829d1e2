package dsqlsim.scenario.parse;

import static dsqlsim.scenario.Scenarios.PAGE;
import static dsqlsim.scenario.Scenarios.SHORT;
import static dsqlsim.scenario.Scenarios.problems;
import static dsqlsim.scenario.Scenarios.read;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.InvalidScenario;
import dsqlsim.text.Durations;
import java.util.List;
import org.junit.jupiter.api.Test;

class RiskParserTest {
    private static List<String> failures(String text, String... overrides) throws InvalidScenario {
        return read(text, overrides).failures().stream()
                .map(each -> each.text() + " " + each.perYear() + " "
                        + Durations.format((double) each.lasts().median()))
                .toList();
    }

    @Test
    void anyPlaceFailsForItself() throws InvalidScenario {
        assertThat(read(PAGE).failures().get(0).lasts()).hasToString("exponential(90m)");
        assertThat(failures(PAGE))
                .contains("zone-outage us-east-1a 2.0 45m", "zone-outage us-east-2c 2.0 45m")
                .hasSize(8);
    }

    @Test
    void placesInOneEntryFailTogether() throws InvalidScenario {
        String together = SHORT + "risk: [{zone-outage: [us-east-1a, us-east-1b], per-year: 1, for: 1h}]\n";
        assertThat(failures(together)).containsExactly("zone-outage us-east-1a, us-east-1b 1.0 1h");
    }

    @Test
    void aCommaWithinRoundBracketsNeedsNoQuotes() throws InvalidScenario {
        String braces = SHORT + "risk: [{zone-outage: us-east-1a, for: uniform(1h, 3h), per-year: 1}]\n";
        assertThat(failures(braces)).containsExactly("zone-outage us-east-1a 1.0 2h");
        assertThat(problems(braces.replace(" 3h)", " 3h"))).isNotEmpty();
    }

    @Test
    void whatAScenarioDoesNotSayTheLedgerDoes() throws InvalidScenario {
        String time = " 0.01 6h";
        assertThat(failures(SHORT))
                .contains("zone-outage us-east-1a" + time, "region-outage us-east-1 0.03 4h")
                .hasSize(4);
        assertThat(failures(SHORT + "risk: [{zone-outage: us-east-1a}]\n"))
                .containsExactly("zone-outage us-east-1a" + time);
        assertThat(failures(SHORT, "risk.zone-outages=0", "risk.region-outages=4"))
                .containsExactly("region-outage us-east-1 4.0 4h");
        assertThat(failures(SHORT.replace("[us-east-1]", "[us-east-1, us-east-2]") + "risk: [{partition: any}]\n"))
                .containsExactly("partition us-east-1 cut off from us-east-2 0.02 30m");
    }

    @Test
    void aFailureIsAssumedUnlessItsRateAndDurationAreStated() throws InvalidScenario {
        String zone = SHORT + "risk: [{zone-outage: any%s}]\n";
        assertThat(isAssumed(SHORT)).isTrue();
        assertThat(isAssumed(zone.formatted(""))).isTrue();
        assertThat(isAssumed(zone.formatted(", per-year: 1"))).isTrue();
        assertThat(isAssumed(zone.formatted(", per-year: 1, for: 1h"))).isFalse();
        assertThat(isAssumed(zone.formatted(", for: 1h"), "risk.zone-outages=1"))
                .isFalse();
        assertThat(isAssumed(SHORT, "risk.zone-outages=1", "risk.zone-outage-time=1h"))
                .isFalse();
    }

    private static boolean isAssumed(String text, String... overrides) throws InvalidScenario {
        return read(text, overrides).failures().get(0).assumed();
    }

    @Test
    void mistakesAreTold() {
        assertThat(problems(SHORT + "risk: [{zone-outage: us-east-1x, per-year: 1}]\n"))
                .singleElement()
                .asString()
                .contains("unknown region or zone 'us-east-1x'");
        assertThat(problems(SHORT + "risk: [{crash: {role: storage}, per-year: 1}]\n"))
                .singleElement()
                .asString()
                .contains("expected 'per-year' and 'for'");
        assertThat(problems(SHORT + "risk: [{zone-outage: any, for: 'pareto(0.9, 1m)'}]\n"))
                .singleElement()
                .asString()
                .contains("with a finite mean");
        assertThat(problems(SHORT + "risk: [{zone-outage: any, at: 3s}]\n"))
                .singleElement()
                .asString()
                .contains("'at'");
    }
}
