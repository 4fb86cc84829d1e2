package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.evidence.FailureRun;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An outage or a data loss that is said to last until the repair does not end in a much longer plain run. */
@Tag("slow")
class UntilRepairTest implements AnswerProperty {
    private static final int LONG_SECONDS = 1_500;

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(4));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        String text = system.withFault() + UserSystem.objectives("rto: 20m, rpo: 48h");
        String timer =
                system.choices.any("application.keep-alive", "engine.keepalive", "network.connection-timeout") + "=11m";
        List<FaultResult> faults = followed(text, timer);
        if (faults.isEmpty()) { // Random faults may draw no injection.
            assertThat(new LoggedRun(text, timer).result.faults()).isEmpty();
            return;
        }
        FaultResult claimed = faults.get(0);
        boolean down = claimed.downtime().is(ExtentKind.UNTIL_REPAIR);
        boolean loses = claimed.dataLoss().is(ExtentKind.UNTIL_REPAIR);
        if ((!down && !loses) || claimed.mistake() != null) {
            return;
        }
        // An outage can begin long after its fault, such as when connections expire.
        int seconds = LONG_SECONDS
                + (int) claimed.rto().stream()
                        .filter(each -> each.seconds() == null && each.from() != null)
                        .mapToDouble(each -> each.from() - claimed.at())
                        .max()
                        .orElse(0);
        LoggedRun run = new LoggedRun(text, timer, "duration=" + seconds + "s");
        double late = seconds - 0.2 * LONG_SECONDS;
        boolean served = run.badConnectionsAfter(late) == 0
                && run.requests().stream()
                        .allMatch(each -> each.end() < late || each.start() > seconds - 1 || each.isPrompt());

        assertThat(down && served).as("service returned with %s", timer).isFalse();
        assertThat(loses && run.result.faults().get(0).dataLoss().is(ExtentKind.MEASURED))
                .as("the loss ended with %s", timer)
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aurora-global     | timeout: 8m, connections: {pool: 2, wait: 2s}  | 1h | pause: {role: writer}
            aurora-global     | timeout: 2s, application: {standby: none}      | 1h | zone-outage: us-east-1b
            active-active-lww | timeout: 2s, application: {standby: us-east-2} | 1h | connection-failure: {target: us-east-1, share: 100%}
            aurora-multi-az   | timeout: 2s                                    | 5s | for: 10m, region-outage: us-east-1
            """)
    @Tag("long")
    void aSlowTimerIsAwaited(String architecture, String client, String rto, String fault) throws Exception {
        String text =
                """
                dsqlsim: 1
                duration: 90s
                topology: {architecture: %s, regions: [us-east-1%s]}
                settings: {application.keep-alive: 15m, engine.keepalive: 10m}
                tables: {stock: {key: [1..1]}}
                workload:
                  - {name: web, region: us-east-1, arrivals: 3/s, %s, transactions: [{name: take, steps: [update: stock(1), work: 200ms]}]}
                faults: [{at: 20s, %s}]
                """.formatted(architecture, architecture.equals("aurora-multi-az") ? "" : ", us-east-2", client, fault)
                        + UserSystem.objectives("rto: " + rto + ", within: 5s");
        FaultResult whole = followed(text).get(0);

        assertThat(whole.downtime().kind()).isEqualTo(ExtentKind.MEASURED);
        assertThat(whole.downtime().seconds()).isBetween(450.0, 1_200.0);
    }

    private static List<FaultResult> followed(String text, String... overrides) throws Exception {
        Scenario scenario = ScenarioReader.read("generated.yaml", text, List.of(overrides));
        return new FailureRun(scenario, scenario.seed(), Options.STANDARD.withoutChecks())
                .simulate()
                .result()
                .faults();
    }
}
