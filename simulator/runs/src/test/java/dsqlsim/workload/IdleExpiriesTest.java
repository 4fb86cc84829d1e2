package dsqlsim.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.fault.SmallSystems;
import dsqlsim.report.RunResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class IdleExpiriesTest {
    private static final String IDLE = "schedule: [{at: 1s, writes: [1]}, {at: 8s, writes: [2]}]";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dsql-python | 6s | " + IDLE + " | true",
                "dsql-python | 1h | " + IDLE + " | false",
                "hikaricp | 6s | " + IDLE + " | false",
                "dsql-python | 6s | arrivals: 20/s, transactions: {writes: 1} | false"
            })
    void onlyAPythonPoolThatIdlesUntilTheServersLimitGetsTheCaveat(
            String client, String limit, String load, boolean warns) throws Exception {
        RunResult result = SmallSystems.runPlain(
                "duration=14s",
                "router.connection-max-age=" + limit,
                "workload=[{name: job, client: " + client + ", connections: {max-age: 5s}, " + load + "}]");
        assertThat(result.warnings().stream().anyMatch(each -> each.contains("renews no idle connection")))
                .isEqualTo(warns);
    }
}
