package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.RunResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users report 80 to 92 ms for a write in Virginia and in Oregon, with the witness in Ohio. */
class DistantPeersTest {
    private static final String CLUSTER = """
            dsqlsim: 1
            duration: 5s
            warmup: 1s
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-west-2], witness: us-east-2}
            workload:
              - {name: east, region: us-east-1, arrivals: 20/s, transactions: {writes: 1}}
              - {name: west, region: us-west-2, arrivals: 20/s, transactions: {writes: 1}}
            """;

    @ParameterizedTest
    @CsvSource({"1, 1, 'us-west-2, us-east-1'", "2, auto, 'us-east-1, us-west-2'", "3, 3, 'us-west-2, us-east-1'"})
    @Tag("slow")
    void commitsHaveOneModeInBothRegions(int seed, String shards, String regions) {
        RunResult result =
                Told.run(CLUSTER, "seed=" + seed, "topology.shards=" + shards, "topology.regions=[" + regions + "]");
        for (String workload : List.of("east", "west")) {
            var latency = Told.latency(result, workload, "commit");
            assertThat(List.of(latency.mean(), latency.p50(), latency.p90()))
                    .allMatch(each -> each > 0.069 && each < 0.1);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'crash: {role: journal, region: us-west-2}', us-east-1, 2",
        "'region-outage: us-west-2', us-east-1, 2",
        "'region-outage: us-east-2', us-east-1, 0",
        "'region-outage: us-east-1', us-west-2, 2"
    })
    @Tag("slow")
    void commitsContinueWithTwoRegions(String fault, String survivor, double seconds) {
        RunResult result = Told.safe(Told.run(CLUSTER, "duration=20s", "faults=[{at: 4s, " + fault + "}]"));
        assertThat(Told.rto(result, survivor, "write")).isBetween(seconds, 3 * seconds);
    }
}
