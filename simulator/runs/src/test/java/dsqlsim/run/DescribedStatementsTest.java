package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.scenario.InvalidScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Since 0.5.0, DSQL's pgx connector needs one more round trip for each statement. Plain pgx caches the description. */
@Tag("slow")
class DescribedStatementsTest {
    private static final double ROUND_TRIP_SECONDS = 0.02;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dsql-single-region | dsql-pgx       | transactions: {reads: 2, writes: 1, statements: 3} | 3
            dsql-single-region | dsql-pgx@0.5.0 | transactions: {writes: 1}, autocommit: true       | 1
            aurora-multi-az    | dsql-pgx@0.6.0 | transactions: {writes: 2, statements: 2}, begin: with-statement | 2
            aurora-multi-az    | pgx            | transactions: {writes: 2, statements: 2} | 0
            """)
    void eachStatementAddsARoundTrip(String architecture, String client, String keys, int trips)
            throws InvalidScenario {
        assertThat(meanSeconds(architecture, client, keys) - meanSeconds(architecture, "dsql-pgx@0.4.0", keys))
                .isCloseTo(trips * ROUND_TRIP_SECONDS, within(0.25 * ROUND_TRIP_SECONDS));
    }

    private static double meanSeconds(String architecture, String client, String keys) throws InvalidScenario {
        return Told.run("""
                dsqlsim: 1
                duration: 6s
                warmup: 1s
                topology: {architecture: %s, regions: [us-east-1]}
                settings: {network.clients: 10ms}
                workload: [{name: app, clients: 1, client: %s, %s}]
                """.formatted(architecture, client, keys)).metrics().get("latency.transaction.mean");
    }
}
