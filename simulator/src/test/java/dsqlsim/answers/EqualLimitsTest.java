package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.ExpectationResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An RTO objective and the equal expectation get the same verdict, and the expectation changes no figure. */
@Tag("slow")
class EqualLimitsTest implements AnswerProperty {
    private static final String LATE = """
            dsqlsim: 1
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 10/s, transactions: {writes: 1, work: 500ms}, connections: {pool: 12}}]
            faults: [{at: 20s, disruption: application, load: {factor: x2.5}}]
            """;

    private static final List<String> ESTIMATE =
            List.of("settings.measure.estimate=on", "settings.measure.estimate-budget=100000");

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(2));
    }

    @Test
    void aLastingFaultNearTheEndOfItsRunPassesNeitherForm() throws Exception {
        checkStored("corrected/expectation-soon-after-a-fault");
    }

    @ParameterizedTest
    @CsvSource({
        "25s, rto <= 30s, UNKNOWN",
        "25s, 'rto(us-east-1, write) < 30s', UNKNOWN",
        "25s, endpoint-rto <= 30s, UNKNOWN",
        "25s, 'rto(us-east-1, connect) <= 30s', UNKNOWN",
        "90s, 'rto(us-east-1, connect) <= 30s', MET",
        "90s, rto <= 30s, MISSED"
    })
    void aRunThatEndsSoonAfterItsFaultPassesNoLimitOnDowntime(String duration, String line, Verdict verdict)
            throws Exception {
        RunResult result = run(LATE + "expect: ['" + line + "']", List.of("duration=" + duration));
        assertThat(result.expectations().getFirst().verdict()).isEqualTo(verdict);
    }

    @Test
    void aHarmlessFaultPassesALimitOnEndpoints() throws Exception {
        RunResult result =
                run(LATE + "expect: [endpoint-rto == 0s]", List.of("duration=40s", "faults.0.load.factor=x1.1"));
        assertThat(result.expectations().getFirst().verdict()).isEqualTo(Verdict.MET);
    }

    @Test
    void anUndecidedObjectiveChangesNoExpectation() throws Exception {
        String sparse = """
                dsqlsim: 1
                duration: 200s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{name: app, arrivals: 1/5s, transactions: {writes: 1}, timeout: 2s}]
                faults: [{at: 10s, crash: {role: writer}}]
                expect: [rto <= 25s, rto <= 30s]
                """;
        RunResult both = run(sparse, List.of("objectives.rto=25s"));
        assertThat(VerdictRules.worst(both.faults(), VerdictRules::rtoVerdict)).isEqualTo(Verdict.UNKNOWN);
        assertThat(both.expectations()).isEqualTo(run(sparse, List.of()).expectations());
    }

    @Override
    public void check(UserSystem system) throws Exception {
        // Half of the runs end soon after their fault, where most doubts apply.
        boolean brief = system.choices.between(0, 1) == 0;
        String text = system.withFault();
        List<String> overrides = new ArrayList<>();
        if (brief && canEnd(text, UserSystem.FAULT_AT + 2)) {
            overrides.add("duration=" + (UserSystem.FAULT_AT + system.choices.between(2, 25)) + "s");
        }
        RunResult plain = run(text, overrides);
        double measured = plain.faults().isEmpty()
                ? 0
                : plain.faults().getFirst().downtime().seconds();
        long millis = switch (system.choices.between(0, 3)) {
            case 0 -> 1000L * system.choices.between(0, 40);
            case 1 -> Math.max(1000, (long) (1000 * measured) - system.choices.between(0, 500));
            case 2 -> Math.max(1000, (long) (1000 * measured) + system.choices.between(1, 2000));
            default -> 1000 * (long) (2 * measured + 5);
        };
        assertThat(requireSameVerdict(text, millis, overrides).metrics())
                .as("figures with a limit")
                .isEqualTo(plain.metrics());
        overrides.addAll(ESTIMATE);
        requireSameVerdict(text, millis, overrides);
    }

    /** Returns false if the scenario has a fault or an operation after a time. */
    private static boolean canEnd(String text, int seconds) {
        try {
            ScenarioReader.read("generated.yaml", text, List.of("duration=" + seconds + "s"));
            return true;
        } catch (InvalidScenario _) {
            return false;
        }
    }

    /** Returns the result of the expectation. */
    private static RunResult requireSameVerdict(String text, long millis, List<String> overrides)
            throws InvalidScenario {
        RunResult objective = run(text + UserSystem.objectives("rto: " + millis + "ms"), overrides);
        RunResult expectation =
                run(text + "expect: [rto <= %dms, endpoint-rto <= %<dms]\n".formatted(millis), overrides);
        ExpectationResult endpoint = expectation.expectations().getLast();
        if (expectation.expectations().getFirst().verdict() == Verdict.MET
                && Double.valueOf(0).equals(endpoint.value())
                && expectation.run().estimate() == null) {
            assertThat(endpoint.verdict())
                    .as("%s without an outage, beside a pass of the clients: %s", endpoint.text(), endpoint.found())
                    .isEqualTo(Verdict.MET);
        }
        // An objective judges each of several faults on its own, and the expectation their whole outage.
        if (objective.faults().stream().filter(each -> each.objective() != null).count() <= 1) {
            Verdict stated = objective.faults().isEmpty()
                    ? VerdictRules.verdict(objective)
                    : VerdictRules.worst(objective.faults(), VerdictRules::rtoVerdict);
            ExpectationResult line = expectation.expectations().getFirst();
            assertThat(line.verdict())
                    .as("%s with %s: %s", line.text(), overrides, line.found())
                    .isEqualTo(stated);
        }
        return expectation;
    }

    private static RunResult run(String text, List<String> overrides) throws InvalidScenario {
        Campaign.input("last-run.yaml", "# " + overrides + "\n" + text);
        Scenario scenario = ScenarioReader.read("generated.yaml", text, overrides);
        return Runs.run(scenario, scenario.topology().design(), scenario.seed(), Options.STANDARD.withoutChecks());
    }
}
