package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.architecture.Architecture;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.SmallSystems;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.yaml.YamlMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fault that {@code assess} generates has the type of its row when a user writes it without {@code disruption}. */
@Tag("slow")
class GeneratedFaultTypesTest {
    /** The rows that differ, with the type of the user's fault and the reason. */
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "endpoint: connection-failure is application",
            "The row stands for the loss of a regional endpoint. A user's fault mostly fails a share of connections, as in a drill.",
            "slow: slow is zone",
            "One row judges the slow servers of every architecture. Its second target on DSQL is a whole zone.");

    @Test
    @Tag("long")
    void eachRowHasTheTypeOfItsFaultOrIsListed() throws InvalidScenario {
        Set<String> different = new TreeSet<>();
        for (Architecture design : Architectures.all()) {
            SystemFile system = Assessments.system(SmallSystems.text(design) + "objectives: {rto: 1m}\n");
            for (FailureRow row : system.allFailures()) {
                for (FailureTarget target : row.targets()) {
                    Fault written = SmallSystems.read(
                                    design,
                                    "duration=1000h",
                                    "faults="
                                            + target.faults().stream()
                                                    .map(each -> each.copy()
                                                            .remove("disruption")
                                                            .flow())
                                                    .toList(),
                                    "operations=" + target.operations())
                            .faults()
                            .get(0);
                    if (written.disruption() != row.disruption()) {
                        different.add(row.name() + ": " + written.kind() + " is "
                                + written.disruption().label());
                    }
                }
            }
        }
        assertThat(different).containsExactlyInAnyOrderElementsOf(EXCEPTIONS.keySet());
    }

    @Test
    void aFailbackOfTheFileKeepsItsTypeWhenItRunsAlone() {
        SystemFile system = Assessments.system(
                SmallSystems.text(Architectures.of(Architecture.Family.AURORA, true))
                                .replace("9s", "20m") + """
                objectives: {rto: 1m}
                faults:
                  - {id: away, at: 1m, switchover: {to: us-east-2}}
                  - {id: back, at: 10m, failover: {to: us-east-1}}
                """);
        FailureRow row = system.allFailures().stream()
                .filter(each -> each.name().equals("back"))
                .findFirst()
                .orElseThrow();
        List<YamlMap> faults = row.targets().get(0).faults();
        assertThat(row.disruption()).isEqualTo(Disruption.REGION);
        assertThat(faults.get(0).text("disruption")).isEqualTo("region");
    }
}
