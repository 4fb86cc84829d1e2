package dsqlsim.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.architecture.Architecture;
import dsqlsim.random.Randomness;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fault strikes the nodes that had its roles before it began. */
@Tag("slow")
class TargetOrderTest {
    private static final Architecture DSQL = Architectures.of(Architecture.Family.DSQL, false);

    /** Returns the nodes that are down or paused at the end of a short run. */
    private static List<String> failed(Architecture design, String faults) throws InvalidScenario {
        return failed(design, "600ms", faults);
    }

    private static List<String> failed(Architecture design, String duration, String faults) throws InvalidScenario {
        TrafficHash tracer = new TrafficHash();
        Scenario scenario = SmallSystems.read(design, "duration=" + duration, "faults=[" + faults + "]");
        Experiment.check(
                scenario, design, 1, Options.STANDARD.unmeasured().tracing(List.of(tracer)), Experiment.EarlyEnd.NEVER);
        return tracer.world.nodes().stream()
                .filter(node -> !node.up() || node.paused())
                .map(node -> node.name)
                .toList();
    }

    @Test
    @Searched(SearchArea.VERDICTS)
    void reorderingTheTargetsOfAFaultLeavesTheFailedNodesTheSame() throws Exception {
        for (int seed : Campaign.seeds(40)) {
            Random random = new Random(Randomness.mix(seed));
            Architecture design = random.nextInt(3) > 0
                    ? Architectures.of(Architecture.Family.DSQL, random.nextBoolean())
                    : pick(Architectures.all(), random);
            // Half of the cases use only roles that move between nodes.
            List<String> roles = design.family() == Architecture.Family.DSQL && random.nextBoolean()
                    ? List.of("adjudicator-leader", "adjudicator-standby")
                    : design.roles();
            List<String> targets = new ArrayList<>();
            for (int i = 2 + random.nextInt(3); i > 0; i--) {
                String filter =
                        pick(List.of("", ", pick: 0", ", pick: 1", ", share: 50%", ", zone: us-east-1a"), random);
                targets.add("{role: " + pick(roles, random) + filter + "}");
            }
            String fault = "{at: 500ms, " + pick(List.of("crash", "crash", "pause"), random) + ": ";
            Campaign.input("fault.txt", design.name() + " " + fault + targets + "}");
            List<String> first = failed(design, fault + targets + "}");
            Collections.rotate(targets, 1 + random.nextInt(targets.size() - 1));
            assertThat(failed(design, fault + targets + "}"))
                    .as("%s %s%s", design.name(), fault, targets)
                    .isEqualTo(first);
        }
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Test
    void aCrashedLeaderIsNoStandbyAndACrashedStandbyKeepsItsIndex() throws Exception {
        assertThat(failed(
                        DSQL,
                        "{at: 100ms, crash: {role: adjudicator-leader}},"
                                + "{at: 101ms, crash: {role: adjudicator-standby, pick: 0}},"
                                + "{at: 102ms, crash: {role: adjudicator-standby, pick: 1}}"))
                .hasSize(3);
    }

    @Test
    void aCrashedWriterIsNoReaderUntilItRestarts() throws Exception {
        Architecture aurora = Architectures.of(Architecture.Family.AURORA, false);
        String writer = "{at: 1s, for: 60s, crash: {role: writer}}";
        List<String> former = failed(aurora, "2s", writer);
        assertThat(former).hasSize(1);
        assertThat(failed(aurora, "70s", writer + ", {at: 59s, crash: {role: reader}}"))
                .isEmpty();
        assertThat(failed(aurora, "70s", writer + ", {at: 69s, crash: {role: reader}}"))
                .isEqualTo(former);
    }

    @Test
    void aCrashedWriterThatAGlobalFailoverDemotedIsNoReader() throws Exception {
        Architecture global = Architectures.of(Architecture.Family.AURORA, true);
        String writer = "{at: 1s, for: 200s, crash: {role: writer}}";
        String failover = ", {at: 2s, failover: {to: us-east-2, decision-time: 1s}}";
        List<String> failed = failed(global, "202s", writer + failover + ", {at: 200s, crash: {role: reader}}");
        assertThat(failed).isNotEmpty().doesNotContainAnyElementsOf(failed(global, "2s", writer));
    }

    @Test
    void aRestartedLeaderIsAStandby() throws Exception {
        assertThat(failed(
                        DSQL,
                        "{at: 100ms, for: 300ms, crash: {role: adjudicator-leader}},"
                                + "{at: 401ms, crash: {role: adjudicator-standby}}"))
                .hasSize(2);
    }
}
