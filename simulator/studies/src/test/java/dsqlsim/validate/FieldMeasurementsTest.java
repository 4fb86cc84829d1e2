package dsqlsim.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.WorkloadResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Field measurements that no validation case can state. */
@Tag("long")
class FieldMeasurementsTest {
    /** The source of field-40 and field-41 does not say whether its two runs overlapped. */
    @Test
    void overlappingRunsHaveTheReportedAbortRates() {
        String load = "clients: 10, autocommit: true, retry: none, transactions: {writes: 1}, keys: {space: 1000}";
        List<WorkloadResult> both = Dsqlsim.yaml("dsqlsim: 1\nduration: 90s\nworkload: [{" + load + "}, {" + load
                        + ", routing: {home: us-east-2}}]")
                .run()
                .result()
                .workloads();
        assertThat(both.get(0).abortRate()).isCloseTo(0.0121, withinPercentage(25));
        assertThat(both.get(1).abortRate()).isCloseTo(0.0165, withinPercentage(25));
    }
}
