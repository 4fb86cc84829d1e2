package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.FaultResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commits that a lost region holds count towards the RPO of that loss. */
@Tag("slow")
class UnavailableCommitsTest {
    private static final String TEXT = """
            dsqlsim: 1
            duration: 50s
            topology: {architecture: active-active-lww, regions: [us-east-1, ap-southeast-2]}
            workload: [{region: us-east-1, arrivals: 20/s, timeout: 2s, transactions: {writes: 1}, routing: {failover: [ap-southeast-2]}}]
            faults: [{at: 10s, region-outage: us-east-1}%s]
            """;

    @ParameterizedTest
    @ValueSource(strings = {"stall: true", "slow: x2"})
    void aLaterFaultDoesNotTakeThemOver(String disk) {
        FaultResult alone = Told.run(TEXT.formatted("")).faults().get(0);
        List<FaultResult> both = Told.run(
                        TEXT.formatted(", {at: 44s, disk: {role: replica, region: ap-southeast-2, " + disk + "}}"))
                .faults();

        assertThat(alone.rpo().seconds()).isPositive();
        assertThat(both.get(0).rpo()).isEqualTo(alone.rpo());
        assertThat(both.get(1).rpo().seconds()).isZero();
    }
}
