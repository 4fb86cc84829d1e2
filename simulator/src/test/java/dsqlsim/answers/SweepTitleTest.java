package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The title of a sweep gives the verdict, and then the figure that differs most. */
@Tag("slow")
class SweepTitleTest {
    private static final String MEAN_LATENCY = "Mean commit latency of";

    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
            workload: [{name: east, arrivals: 10/s, transactions: {writes: 1}}]
            faults: [{at: 8s, region-outage: us-east-2}]
            """;

    private static String sweep(String values) throws IOException {
        return CommandAnswer.of(SYSTEM, "sweep", "--vary", values).text().replaceAll("\\s+", " ");
    }

    @Test
    void aWitnessChangesTheLatencyAfterTheLoss() throws IOException {
        assertThat(sweep("topology.witness=us-west-2,ca-central-1"))
                .containsSubsequence(
                        MEAN_LATENCY + " east (us-east-2 down)", "(at ca-central-1) to", "(at us-west-2).", "RTO");
    }

    @Test
    void aDetectionTimeChangesTheDowntime() throws IOException {
        assertThat(sweep("membership.detect=2s,6s")).contains("Shortest RTO").doesNotContain(MEAN_LATENCY);
    }
}
