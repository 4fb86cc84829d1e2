package dsqlsim.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.testing.OneSeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workload key {@code begin}, for clients whose round trip takes 60 ms. */
@Tag("slow")
class BeginWithStatementTest {
    private static final String DSQL = "dsql-multi-region, witness: us-west-2";

    private static double median(String architecture, String metric, String keys, String settings) {
        return Dsqlsim.yaml(OneSeed.scenario("""
                dsqlsim: 1
                duration: 4s
                warmup: 1s
                topology: {regions: [us-east-1, us-east-2], architecture: %s}
                network: {us-east-1 - us-east-2: 30ms}
                settings: {%s}
                tables: {t: {key: [1..100000]}}
                workload: [{region: us-east-2, routing: {home: us-east-1}, arrivals: 10/s, %s}]
                expect: [latency.%s.p50 >= 0s]
                """.formatted(architecture, settings, keys, metric)))
                .run()
                .meetsExpectations()
                .result()
                .expectations()
                .get(0)
                .value();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                DSQL + " | ''",
                "aurora-global | ''",
                "aurora-global | aurora.driver: proxy",
                "active-active-lww | ''"
            })
    void pgJdbcSavesOneRoundTrip(String architecture, String settings) {
        String keys = "client: hikaricp, connections: {validation-timeout: never}, transactions: {reads: 1, writes: 1}";
        assertThat(median(architecture, "transaction", keys + ", begin: separate", settings)
                        - median(architecture, "transaction", keys, settings))
                .isCloseTo(0.06, within(0.008));
    }

    @Test
    void theFirstStatementHasTheWholeRoundTripButNotTheWorkBeforeIt() {
        String keys = "begin: with-statement, transactions: [{steps: [{work: 200ms}, {read: t(1)}]}]";
        assertThat(median(DSQL, "read", keys, "")).isBetween(0.06, 0.07);
        assertThat(median(DSQL, "transaction", keys, "")).isBetween(0.32, 0.34);
    }

    @Test
    void autocommitIsUnchanged() {
        String keys = "autocommit: true, transactions: {inserts: 1}, begin: ";
        assertThat(median(DSQL, "transaction", keys + "with-statement", ""))
                .isEqualTo(median(DSQL, "transaction", keys + "separate", ""));
    }
}
