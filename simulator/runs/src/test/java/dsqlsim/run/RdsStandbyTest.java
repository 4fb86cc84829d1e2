package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.RunResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The standby of an RDS Multi-AZ instance serves nothing, and neither does a replaced writer. */
class RdsStandbyTest {
    private static final String INSTANCE = """
            dsqlsim: 1
            duration: 150s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            settings: {aurora.standby-reads: off, aurora.promotion-time: 60s}
            workload:
              - {name: reads, arrivals: 5/s, transactions: {reads: 1}, retry: none, timeout: 2s}
              - {name: writes, arrivals: 5/s, transactions: {inserts: 1}, retry: none, timeout: 2s}
            """;

    @ParameterizedTest
    @CsvSource({
        "'failover: {to: us-east-1, decision-time: 0s}', writer, dns",
        "'failover: {to: us-east-1, decision-time: 0s}', reader, proxy",
        "'crash: {role: writer}', reader, dns",
        "'for: 30s, zone-outage: us-east-1a', reader, wrapper"
    })
    @Tag("slow")
    void readsAreDownAsLongAsWrites(String fault, String reads, String driver) {
        RunResult result = Told.run(
                INSTANCE,
                "faults=[{at: 20s, " + fault + "}]",
                "workload.reads.routing={reads: " + reads + "}",
                "aurora.driver=" + driver);
        assertThat(Told.rto(result, "us-east-1", "read"))
                .isGreaterThan(58)
                .isCloseTo(Told.rto(result, "us-east-1", "write"), within(5.0));
    }
}
