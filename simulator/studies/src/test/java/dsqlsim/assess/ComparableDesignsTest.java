package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Ledger;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Problem;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparableDesignsTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
            settings: {backup.data-size: 100GB}
            workload:
              - {name: web, arrivals: 4/s, transactions: [{name: buy, writes: 1}, {name: look, reads: 1}]}
              - {name: jobs, clients: {count: 2, think: 1s}, transactions: {writes: 1}}
            faults: [{id: peak, at: 10s, for: 5s, load: {workload: web, factor: x3}}]
            objectives: {zone: {rto: 20s}}
            """;

    private static List<String> differences(String overrides) throws InvalidScenario {
        List<AssessmentRequest> requests = List.of(
                AssessmentRequest.of(ScenarioReader.read("today.yaml", SYSTEM, List.of())),
                AssessmentRequest.of(ScenarioReader.read("other.yaml", SYSTEM, List.of(overrides.split("; ", -1)))));
        return ComparableDesigns.differences(requests, false).stream()
                .map(Problem::message)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            preset=ideal                          | the preset is ideal, but aws in today.yaml
            cost.month=1d                         | cost.month is 1d
            network.zone=0ms                      | the setting network.zone
            network.region=1ms                    | the setting network.region
            network={us-east-1 - us-east-2: 1ms}  | the delay between us-east-1 and us-east-2 is 1ms, but the default
            workload.jobs.clients.think=100s      | the mean think time of 'clients' is 100s, but 1s
            workload.web.transactions={reads: 1}  | the share of transactions that write
            faults.peak.load.factor=x2            | the factor of the fault 'peak' is x2, but x3
            backup.data-size=1GB                  | the stated data size
            topology.architecture=self-managed; self-managed.data-size=1GB | the stated data size is 1GB
            """)
    void refusesAnotherTest(String overrides, String message) throws InvalidScenario {
        assertThat(differences(overrides)).first().asString().contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            assess.migration-lock-timeout=200ms; aurora.readers=3; network.connection-timeout=5s
            topology={architecture: dsql-single-region}; cost.row-size=1KB; backup.data-size=130GB; network.region=1ms
            workload.jobs.clients.think=exponential(1s); workload.jobs.transactions.writes=3; workload.web.timeout=1s
            workload.web.application={standby: us-east-2}; isolation=serializable; risk.zone-outages=3
            """)
    void acceptsAnotherDesign(String overrides) throws InvalidScenario {
        assertThat(differences(overrides)).isEmpty();
    }

    /** Add a new setting of a design to {@link DesignSettings}, and a new term of the test here. */
    @Test
    void everySettingIsDeclared() {
        assertThat(Ledger.all().stream().map(Assumption::id).filter(each -> !DesignSettings.mayDiffer(each)))
                .allMatch(each -> each.matches("(measure|risk)\\..*|cost\\.month"
                        + "|assess\\.(restart-after|slow-factor|failback-after|surge-factor|surge-for|long-transaction)"
                        + "|faults\\.(planted-bug|connection-failure-onset)"
                        + "|network\\.(local|zone|client-delay|region|region-spread|detour|detour-base|tail)"));
    }

    /** Add a new term of the test to {@link ComparableDesigns}, and then every new component to one of these lists. */
    @Test
    void everyPartOfAScenarioIsDeclared() {
        String terms =
                "preset settings workloads faults objectives failureObjectives network risk arrivals transactions"
                        + " application";
        String ofDesign = "topology isolation clocks around imported region zone keys tables retry timeoutNanos"
                + " deadlineNanos connections routing autocommit client";
        String withoutEffect = "format name question durationNanos warmupNanos seed expectations stopAttempts repeat"
                + " oneRun precision sweep source caveats";

        assertThat(Stream.of(Scenario.class, WorkloadSpec.class)
                        .flatMap(each -> Stream.of(each.getRecordComponents()))
                        .map(RecordComponent::getName))
                .isSubsetOf(String.join(" ", terms, ofDesign, withoutEffect).split(" ", -1));
    }
}
