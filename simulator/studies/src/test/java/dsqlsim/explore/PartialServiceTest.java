package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.generator.Budget;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A protocol that stays safe but serves only some clients during a survivable fault is a liveness violation. */
@Tag("slow")
class PartialServiceTest {
    private static final String SCENARIO = """
            dsqlsim: 1
            duration: 12s
            topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
            workload:
              - {name: shop, region: us-east-1, arrivals: 30/s, transactions: {reads: 1, writes: 1}, timeout: %s}
            faults:
              - {id: f1, at: 1500ms, for: 7s, crash: {role: storage, zone: us-east-1a}}
            settings:
              adjudicator.promise-interval: 20ms
              storage.replacement-time: 100ms
              storage.replace-after: never
              query-processor.read-timeout: %s
            """;

    private static CheckedRun.Result run(String clientTimeout, String readTimeout) throws InvalidScenario {
        return CheckedRun.run(SCENARIO.formatted(clientTimeout, readTimeout), Budget.SURVIVABLE);
    }

    /** Without a read timeout, the query processors of one zone never try another zone's storage replica. */
    @Test
    void reportsClientsThatAreNeverFailedOver() throws InvalidScenario {
        assertThat(run("500ms", "never").violations()).singleElement().satisfies(each -> {
            assertThat(each.kind()).isEqualTo("liveness/partial-service");
            assertThat(each.evidence().get(0)).contains("write attempts of workload", "fault f1 is survivable");
        });
    }

    @Test
    void acceptsAProtocolThatFailsReadsOver() throws InvalidScenario {
        assertThat(run("500ms", "10ms").violations()).isEmpty();
    }

    @Test
    void ignoresClientsWhoseTimeoutIsTooShortForAHealthyDatabase() throws InvalidScenario {
        assertThat(run("2ms", "10ms").violations()).isEmpty();
    }

    @Test
    @Tag("long")
    void ignoresAPoolThatIsTooSmallForADistantRegion() throws InvalidScenario {
        String scenario = """
                dsqlsim: 1
                duration: 20s
                topology: {regions: [us-east-1, ap-northeast-1], witness: us-west-2}
                workload:
                  - name: shop
                    region: us-east-1
                    arrivals: 25/s
                    transactions: {reads: 1, writes: 2, statements: 3}
                    timeout: 3s
                    connections: {pool: 3}
                    routing: {home: us-east-1, failover: [ap-northeast-1]}
                faults:
                  - {id: f1, at: 1500ms, for: 10500ms, partition: {isolate: [us-east-1]}}
                settings: {adjudicator.promise-interval: 50ms, membership.detect: 1s, membership.stable-time: 500ms}
                """;
        CheckedRun.Result result = CheckedRun.run(scenario, Budget.SURVIVABLE);
        assertThat(result.violations()).isEmpty();
        assertThat(result.watch().events()).containsKey("partial-transient");
    }

    @Test
    @Tag("long")
    void ignoresACommitDeadlineThatIsTooShortForDistantRegions() throws InvalidScenario, IOException {
        String scenario = Files.readString(Path.of("src/test/resources/dsqlsim/mechanisms/short-commit-deadline.yaml"));
        CheckedRun.Result result = CheckedRun.run(scenario, Budget.SURVIVABLE);
        assertThat(result.violations()).isEmpty();
        assertThat(result.watch().events()).containsKeys("partial-transient", "unknown-outcome");
    }

    @Test
    void ignoresATimeoutThatIsTooShortAfterAFailoverToADistantRegion() throws InvalidScenario {
        String scenario = """
                dsqlsim: 1
                duration: 20s
                topology: {regions: [us-east-1, ap-southeast-1], witness: eu-west-1, shards: 1, partitions: 1}
                workload:
                  - name: shop
                    region: us-east-1
                    arrivals: 25/s
                    transactions: {reads: 3, writes: 3, statements: 6}
                    timeout: 1400ms
                    routing: {home: us-east-1, failover: [ap-southeast-1]}
                  - {name: far, region: ap-southeast-1, arrivals: 5/s, transactions: {writes: 1}, timeout: 4s}
                faults:
                  - {id: f1, at: 1500ms, for: 10500ms, pause: {role: query-processor, region: us-east-1}}
                settings: {adjudicator.promise-interval: 50ms, network.connection-timeout: 1s}
                """;
        assertThat(CheckedRun.run(scenario, Budget.SURVIVABLE).violations()).isEmpty();
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void raisesNoFalseAlarmOnGeneratedScenarios() throws InvalidScenario {
        for (int number : Campaign.seeds(5)) {
            ExplorationTest.assertNoViolation(30L + Campaign.firstSeed(), number, Budget.SURVIVABLE, null);
        }
    }
}
