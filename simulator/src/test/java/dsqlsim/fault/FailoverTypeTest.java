package dsqlsim.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.run.Experiment;
import dsqlsim.run.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioReader;
import dsqlsim.scenario.internal.OrderTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failover or switchover that stays in its region is judged as a failure of infrastructure. */
class FailoverTypeTest {
    private static final String GLOBAL = """
            dsqlsim: 1
            duration: 60s
            topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
            workload: [{name: app, region: us-east-1, arrivals: 5/s, transactions: {writes: 1}}]
            faults: [{id: drill, at: 20s, failover: {to: us-east-1}}]
            """;

    private static Scenario read(String... overrides) throws InvalidScenario {
        return ScenarioReader.read("test.yaml", GLOBAL, List.of(overrides));
    }

    private static Disruption type(String... overrides) throws InvalidScenario {
        return read(overrides).faults().get(0).disruption();
    }

    private static String andFault(String fault) {
        return "faults=[{at: 20s, failover: {to: us-east-1}}, " + fault + "]";
    }

    @Test
    void theObjectiveForInfrastructureJudgesItAsAFaultAndAsAnOperation() throws InvalidScenario {
        String objectives = "objectives={infrastructure: {rto: 1s}, region: {rto: 1h}}";
        for (Scenario scenario : List.of(
                read(objectives), read(objectives, "faults=[]", "operations=[{at: 20s, failover: {to: us-east-1}}]"))) {
            RunResult result = Experiment.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
            FaultResult failover = result.faults().get(0);
            assertThat(failover.disruption()).isEqualTo("infrastructure");
            assertThat(failover.objective().rtoVerdict()).isEqualTo(Verdict.MISSED);
        }
    }

    @Test
    void onlyAnEarlierMoveOfThePrimaryMakesItAFailback() throws InvalidScenario {
        assertThat(type(andFault("{at: 5s, switchover: {to: us-east-2}}"))).isEqualTo(Disruption.REGION);
        assertThat(type("operations=[{at: 5s, failover: {to: us-east-2}}]")).isEqualTo(Disruption.REGION);
        assertThat(
                        type(
                                "monitoring=[{name: page, region: us-east-2, watches: us-east-1, action: {failover: {to: us-east-2}}}]"))
                .isEqualTo(Disruption.REGION);

        assertThat(type(andFault("{at: 30s, switchover: {to: us-east-2}}"))).isEqualTo(Disruption.INFRASTRUCTURE);
        assertThat(type(andFault("{at: 5s, switchover: {to: us-east-2, decision-time: 30s}}")))
                .isEqualTo(Disruption.INFRASTRUCTURE);
        assertThat(type(andFault("{at: 5s, failover: {to: us-east-1}}"))).isEqualTo(Disruption.INFRASTRUCTURE);
        assertThat(type(andFault("{at: 5s, region-outage: us-east-2}"))).isEqualTo(Disruption.INFRASTRUCTURE);
    }

    /** Each input could move the primary, but has not done so when the failover of 20 s begins. */
    @Test
    @Tag("slow")
    void aFailoverThatStayedInItsRegionMissesItsObjectiveOrGetsAWarning() throws InvalidScenario {
        String monitor = "monitoring=[{region: us-east-2, watches: us-east-1, %saction: {failover: {to: us-east-2}}}]";
        assertThat(type(monitor.formatted("reaction: 5m, "))).isEqualTo(Disruption.INFRASTRUCTURE);
        assertThat(type(monitor.formatted("reaction: 20s, "))).isEqualTo(Disruption.REGION);

        assertThat(warnsOfItsType(monitor.formatted(""))).isTrue();

        assertThat(warnsOfItsType("faults.drill.disruption=region")).isFalse();
        assertThat(warnsOfItsType(
                        "duration=240s",
                        "faults=[{at: 5s, switchover: {to: us-east-2}}, {at: 130s, switchover: {to: us-east-1}}]"))
                .isFalse();
    }

    @Test
    @Tag("slow")
    void anEqualFailbackDoesNotHideItAmongTheOperations() throws InvalidScenario {
        String local = "failover: {to: us-east-1}}";
        String away = "switchover: {to: us-east-2}}";
        for (String operations : List.of(
                "{at: 20s, " + local + ", {at: 90s, " + away + ", {at: 200s, " + local,
                "{id: a, at: 20s, " + local + ", {id: b, after: a, delay: 60s, " + away + ", {after: b, delay: 100s, "
                        + local)) {
            Scenario scenario = read(
                    "duration=320s",
                    "faults=[]",
                    "operations=[" + operations + "]",
                    "objectives={infrastructure: {rto: 1s}, region: {rto: 1h}}");
            List<FaultResult> measured = Experiment.run(
                            scenario, scenario.topology().design(), 1, Options.STANDARD)
                    .faults();

            assertThat(measured)
                    .extracting(
                            FaultResult::id,
                            FaultResult::disruption,
                            each -> each.objective().rtoVerdict())
                    .containsExactly(
                            tuple("failover", "infrastructure", Verdict.MISSED),
                            tuple("switchover", "region", Verdict.MET),
                            tuple("failover-2", "region", Verdict.MET));
        }
    }

    private static boolean warnsOfItsType(String... overrides) throws InvalidScenario {
        List<String> all = new ArrayList<>(List.of(overrides));
        all.add("objectives={infrastructure: {rto: 1s}, region: {rto: 1h}}");
        Scenario scenario = read(all.toArray(String[]::new));
        return Experiment.run(scenario, scenario.topology().design(), 1, Options.STANDARD).warnings().stream()
                .anyMatch(each -> each.contains("can be a failback"));
    }

    @Test
    void itsDescriptionNamesNoZone() throws InvalidScenario {
        assertThat(read("faults.drill.failover.to=us-east-1c")
                        .faults()
                        .get(0)
                        .action()
                        .describe())
                .isEqualTo("us-east-1");
    }

    @Test
    void aLooserObjectiveOfAHarmlessFaultDoesNotHideIt() throws InvalidScenario {
        Scenario scenario = read(
                andFault("{id: spare, at: 15s, zone-outage: us-east-2c}"),
                "objectives={infrastructure: {rto: 1s}, zone: {rto: 10m}}");
        assertThat(Experiment.run(scenario, scenario.topology().design(), 1, Options.STANDARD)
                        .warnings())
                .anyMatch(each -> each.contains("'spare' began only after"));
    }

    @Test
    void aStepThatWaitsForTheFailoverDoesNotPrecedeIt() throws InvalidScenario {
        Scenario scenario = read(
                "faults=[]",
                "operations=[{id: first, at: 5s, failover: {to: us-east-1}}, {id: away, after: first, switchover: {to: us-east-2}},"
                        + " {after: away, switchover: {to: us-east-1}}]");
        assertThat(scenario.around().operations())
                .extracting(each -> new OrderTypes(scenario).of(each.order()))
                .containsExactly(Disruption.INFRASTRUCTURE, Disruption.REGION, Disruption.REGION);
    }

    @Test
    void aStatedTypeStaysAndSoDoesTheOnlyObjective() throws InvalidScenario {
        assertThat(type("faults.drill.disruption=region")).isEqualTo(Disruption.REGION);
        assertThat(type("objectives={region: {rto: 1m}, zone: {rto: 1s}}")).isEqualTo(Disruption.REGION);
        assertThat(type("objectives={rto: 1s, region: {rto: 1m}}")).isEqualTo(Disruption.INFRASTRUCTURE);
        assertThat(type("objectives={zone: {rto: 1s}}")).isEqualTo(Disruption.INFRASTRUCTURE);
    }
}
