package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.RunResult;
import dsqlsim.report.Story;
import dsqlsim.scenario.InvalidScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class NamedAssumptionTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 150s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            settings: {aurora.failover-detect: 1s, aurora.promotion-time: 1s, aurora.dns-update: 1s, aurora.dns-ttl: 1s}
            workload: [{name: app, arrivals: 20/s, retry: none, connections: {pool: 2}, transactions: {writes: 1}}]
            faults: [{at: 20s, zone-outage: us-east-1a}]
            """;

    @ParameterizedTest
    @CsvSource({"network, true", "8s, false", "60s, false"})
    void theNetworksTimeoutIsNamedOnlyIfClientsWaitForIt(String deadAfter, boolean named) throws InvalidScenario {
        RunResult result = new LoggedRun(SYSTEM, "workload.app.connections.dead-after=" + deadAfter).result;
        assertThat(result.faults().get(0).rto()).anyMatch(each -> each.parts().containsKey("dead-connection"));
        assertThat(Story.certainty(result).orElse("").contains("network.connection-timeout"))
                .isEqualTo(named);
    }
}
