package dsqlsim.answers;

import static dsqlsim.report.Verdict.MET;
import static dsqlsim.report.Verdict.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Verdict;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A limit is unknown if the waits that hang at the end of a run could break it. {@link MetricOraclesTest} has the property. */
@Tag("slow")
class OpenWaitsTest {
    private static final String LONG_READS = """
            dsqlsim: 1
            duration: 36s
            warmup: 0s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{arrivals: 8/s, transactions: {reads: 2, work: 2s}, timeout: 5s, deadline: 34s}]
            """;

    private static final String GLOBAL = """
            dsqlsim: 1
            duration: 60s
            topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
            settings: {aurora-global.lag: 2s}
            workload: [{region: us-east-1, arrivals: 20/s, transactions: {writes: 1}}]
            """;

    /** Returns the verdicts on a generous limit, from p50 to the maximum. */
    private static List<Verdict> verdicts(String scenario, String series) throws Exception {
        String limits = ClientOracles.STATISTICS.stream()
                .map(each -> series + "." + each + " < 30s")
                .collect(Collectors.joining(", ", "repeat: 20\nexpect: [", "]\n"));
        return new LoggedRun(scenario + limits)
                .result.expectations().stream().map(ExpectationResult::verdict).toList();
    }

    @Test
    void mostRequestsStillWait() throws Exception {
        assertThat(verdicts(LONG_READS + "faults: [{at: 13s, region-outage: us-east-1}]\n", "latency.transaction"))
                .containsOnly(UNKNOWN);
    }

    @Test
    void aFewHangingWaitsLeaveOnlyTheTailAndTheMeanOpen() throws Exception {
        assertThat(verdicts(
                        GLOBAL + "faults: [{at: 52s, partition: {between: [[us-east-1], [us-east-2]]}}]\n",
                        "replication-lag"))
                .containsExactly(MET, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN);
    }

    @Test
    void ordinaryWaitsAtTheEndLeaveNothingOpen() throws Exception {
        assertThat(verdicts(LONG_READS, "latency.transaction")).containsOnly(MET);
        assertThat(verdicts(GLOBAL, "replication-lag")).containsOnly(MET);
    }
}
