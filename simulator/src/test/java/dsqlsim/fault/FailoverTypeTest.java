package dsqlsim.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.run.Experiment;
import dsqlsim.run.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioReader;
import dsqlsim.scenario.internal.OrderTypes;
import dsqlsim.testing.Campaign;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

    /** Each generated step is a failover within the primary's region, or a switchover to the other region. */
    @Test
    @Tag("slow")
    @Tag("campaign")
    void eachStepOfARunbookHasItsOwnTypeAndOutage() throws InvalidScenario {
        // The bits of a number choose the steps. The first runbook has a local failover, two switchovers and the same
        // failover.
        for (int number = 0; number < Campaign.size(1, 32); number++) {
            int moves = number ^ 0b0110;
            boolean chained = number < 16;
            List<String> steps = new ArrayList<>();
            List<String> types = new ArrayList<>();
            int primary = 1;
            for (int step = 0; step < 4; step++) {
                // The second region has no reader to fail over to.
                boolean moving = (moves >> step & 1) == 1 || primary == 2;
                primary = moving ? 3 - primary : primary;
                types.add(moving || types.contains("region") ? "region" : "infrastructure");
                String time = chained && step > 0
                        ? "after: s" + (step - 1) + ", delay: 60s"
                        : "at: " + (20 + 80 * step) + "s";
                steps.add("{id: s%d, %s, %s: {to: us-east-%d}}"
                        .formatted(step, time, moving ? "switchover" : "failover", primary));
            }
            Campaign.running(steps.toString());
            Scenario scenario = read(
                    "duration=400s",
                    "faults=[]",
                    "operations=" + steps,
                    "workload.0.timeout=2s",
                    "aurora-global.switchover-time=10s",
                    "objectives={infrastructure: {rto: 1s}, region: {rto: 30s}}");

            Map<Double, String> found = new TreeMap<>();
            for (FaultResult each : Experiment.run(scenario, scenario.topology().design(), 1, Options.STANDARD)
                    .faults()) {
                found.put(each.at(), each.disruption());
                each.windows().forEach(window -> found.put(window.at(), each.disruption()));
                assertThat(each.objective().rtoVerdict())
                        .as("%s in %s", each.id(), steps)
                        .isEqualTo(each.disruption().equals("region") ? Verdict.MET : Verdict.MISSED);
            }
            assertThat(found.values()).as("the types of %s", steps).containsExactlyElementsOf(types);
        }
    }

    @Test
    void anOrderThatNoRegionCanTakeMovesNoPrimary() throws InvalidScenario {
        assertThat(type(andFault("{at: 5s, failover: {to: us-east-2}}"), "topology.architecture=aurora-multi-az"))
                .isEqualTo(Disruption.INFRASTRUCTURE);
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
                .extracting(each -> new OrderTypes(scenario).of(each))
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
