package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore into another region reuses the simulated nodes, which must add no downtime. */
@Tag("long")
class RestoreElsewhereTest {
    private static final String TEXT = """
            dsqlsim: 1
            duration: 150s
            topology: {architecture: aurora-multi-az, regions: [us-east-1, us-east-2]}
            settings: {backup.copy-to: us-east-2, backup.restore-time: 5s, aurora.instance-creation: 0s, backup.repoint: 10s}
            workload: [{name: web, region: us-east-1, arrivals: 5/s, transactions: {writes: 1}, timeout: 1s}]
            faults: [{at: 20s, region-outage: us-east-1}]
            operations: [{at: 25s, restore: {to: us-east-2}}]
            """;

    @ParameterizedTest
    @ValueSource(strings = {"aurora-multi-az", "rds-multi-az", "dsql-single-region"})
    void theRestoredClusterServesWhenClientsAreRepointed(String architecture) {
        RunResult result =
                Told.run(TEXT, "topology.architecture=" + architecture, "aurora.restart-time=30s", "duration=80s");
        assertThat(20 + Told.rto(result, "us-east-1", "write"))
                .isCloseTo(Told.at(result, "clients-repointed"), within(1.0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"aurora-multi-az", "dsql-single-region"})
    void clientsInAThirdRegionGetTheDistanceToTheRestoredCluster(String architecture) {
        RunResult result = Told.run(
                TEXT,
                "topology={architecture: " + architecture + ", regions: [us-east-1, us-east-2]}",
                "network={us-west-2 - us-east-1: 10ms, us-west-2 - us-east-2: 50ms}",
                "workload.web.region=us-west-2",
                "duration=80s");

        SettledState.StateChange web =
                result.faults().getFirst().findings().settled().workloads().getFirst();
        assertThat(web.after().commitP50() - web.before().commitP50()).isCloseTo(2 * 0.04, within(0.005));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            region-outage: us-east-1          | 10s
            region-outage: us-east-1          | 45s
            region-outage: us-east-1          | 70s
            partition: {isolate: [us-east-1]} | 10s
            partition: {isolate: [us-east-1]} | 45s
            partition: {isolate: [us-east-1]} | 70s
            """)
    void aFastRestoreDoesNotDelayTheHealthChecks(String fault, String repoint) {
        String application = "workload.web.application={standby: us-east-2, probe: shallow}";
        String faults = "faults=[{at: 20s, " + fault + "}]";
        double usual = Told.at(Told.run(TEXT, application, faults, "operations=[]"), "application-unhealthy");
        assertThat(Told.at(Told.run(TEXT, application, faults, "backup.repoint=" + repoint), "application-unhealthy"))
                .isLessThan(usual + 1);
    }
}
