package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.conclude.Variation;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.sensitivity.RangeStudy;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No range starts below a wait that its scenario states, and that all its runs had. */
@Tag("slow")
class RangeEndsTest implements AnswerProperty {
    private static final String INCLUDES_OBJECTIVE = "includes the objective";

    private static final String DRILL = """
            dsqlsim: 1
            duration: 70s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, clients: {count: 1, think: 1s}, transactions: {inserts: 1}, retry: none, connections: {max-age: 0s}}]
            faults: [{at: 10s, failover: {to: us-east-1, decision-time: 0s}}]
            """;

    private int compared;

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        try {
            checkAll(UserSystem.sequence(1));
        } finally {
            System.out.println("Ranges with a stated wait: " + compared);
        }
        if (!Campaign.isSearch()) {
            assertThat(compared).isPositive();
        }
    }

    @Override
    public void check(UserSystem system) throws Exception {
        int wait = system.choices.between(20, 60);
        List<String> edits = new ArrayList<>();
        String faults = switch (system.choices.any("repair", "operator", "timer")) {
            case "repair" -> "for: " + wait + "s, " + system.faults().total().get(system.choices.between(0, 7));
            case "operator" ->
                system.architecture.equals("aurora-global")
                        ? "region-outage: us-east-1}, {at: 20s, failover: {to: us-east-2, decision-time: " + wait + "s}"
                        : "drop-table: {}}, {at: 21s, restore: {from: backup, decision-time: " + (wait - 1) + "s}";
            default -> {
                timers(system).forEach(each -> edits.add(each + "=" + wait + "s"));
                yield system.architecture.equals("dsql-multi-region")
                        ? "region-outage: us-east-2"
                        : "zone-outage: us-east-1a";
            }
        };
        Scenario scenario = ScenarioReader.read(
                "system.yaml", system.withoutFaults() + "faults: [{at: 20s, " + faults + "}]", edits);
        List<Double> runs = new ArrayList<>();
        RangeStudy.Rerun rerun = (variation, replication) -> {
            MeasuredOutage outage = RangeCoverageTest.outage(variation.applyTo(scenario), replication);
            runs.add(outage.seconds());
            return outage;
        };
        MeasuredOutage first = rerun.run(Variation.NONE, 0);
        boolean awaited = edits.isEmpty() || !Collections.disjoint(first.timers(), timers(system));
        if (Double.isInfinite(first.seconds()) || !awaited) {
            return;
        }

        RecoveryRange range = RangeStudy.of(scenario, first, List.of(first.seconds()), rerun, Tasks.IN_TURN);

        // An outage starts with its first request, which can follow the start of the wait.
        double onset = Math.max(0, wait - Collections.min(runs));
        if (onset < 1) {
            compared++;
            assertThat(range.low())
                    .as("%s %s: %s", faults, edits, first)
                    .isBetween(wait - 2 * onset - 1e-6, Collections.min(runs));
        }
    }

    private static List<String> timers(UserSystem system) {
        return switch (system.architecture) {
            case "dsql-multi-region" -> List.of("membership.detect", "adjudicator.takeover-timeout");
            case "dsql-single-region" -> List.of("adjudicator.election-time");
            case "self-managed" -> List.of("self-managed.decide");
            case "active-active-lww" -> List.of("active-active-lww.takeover-timeout");
            default -> List.of("aurora.promotion-time", "rds.promotion-time");
        };
    }

    @Test
    @Tag("long")
    void aFailoverThatAlwaysStallsHasNoFastEndOfZero() throws Exception {
        assertThat(ranges(DRILL + "objectives: {rto: 0s}"))
                .contains("ranges from 1 s or less to")
                .doesNotContain(INCLUDES_OBJECTIVE, "decide");
    }

    @Test
    @Tag("long")
    void theSlowEndNamesItsOwnParameter() throws Exception {
        assertThat(ranges(DRILL.replace(", connections: {max-age: 0s}", "")
                        + "settings: {rds.multi-az-instance: on}\nobjectives: {rto: 20s}"))
                .contains("(the slowest run has network.connection-timeout = 925s)", "which " + INCLUDES_OBJECTIVE);
    }

    private static String ranges(String scenario) throws Exception {
        return CommandAnswer.of(scenario, "run", "--ranges").text().replaceAll("\\s+", " ");
    }
}
