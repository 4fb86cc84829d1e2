package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The handling of broken and refused connections by each library. */
@Tag("slow")
class LibraryPoolsTest {
    private static final String CRASH = "for: 5s, crash: {role: query-processor, zone: us-east-1a}";

    private static Ran run(String client, String fault, String... overrides) {
        return Ran.of("""
                duration: 90s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}, client: %s}]
                faults: [{id: f, at: 10s, %s}]
                objectives: {rto: 40s}
                """.formatted(client, fault), overrides);
    }

    private static Double rto(Ran ran) {
        return ran.rto("f", "us-east-1", "write");
    }

    @Test
    @Tag("long")
    void rubyFailsUntilItsConnectionsExpire() {
        assertThat(run("dsql-ruby-pg, zone: us-east-1a", CRASH).cause("f")).contains("keeps broken connections");
        assertThat(rto(run("dsql-ruby-pg, zone: us-east-1a, connections: {max-age: 40s}", CRASH)))
                .isBetween(29.0, 40.0);
        assertThat(rto(run("dsql-ruby-pg, connections: {on-broken: replace}", CRASH)))
                .isLessThan(1);
    }

    @Test
    void aKeptConnectionIsAThreatEvenIfRetriesHideIt() {
        Ran ran = run(
                "dsql-ruby-pg, retry: {errors: all, attempts: 9, base: 1ms}, connections: {reuse: fifo}",
                CRASH,
                "duration=60s");
        assertThat(ran.fault("f").findings().questions().threat().orElseThrow().due())
                .isBetween(3300.0, 3310.0);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"dsql-python, 4", "dsql-sqlx, 0", "'dsql-python, connections: {validation-timeout: 1s}', 0"})
    void eachUntestedConnectionFailsOneRequest(String client, int failures) {
        assertThat(Math.round(900
                        * (1
                                - run(client + ", zone: us-east-1a", CRASH)
                                        .workload("app")
                                        .availability())))
                .isEqualTo(failures);
    }

    @Test
    void pythonReconnectsAfterItsDoublingBackoff() {
        Ran ran = run("dsql-python", "for: 35s, crash: {role: query-processor}");
        assertThat(rto(ran)).isBetween(62.0, 67.0);
        assertThat(ran.result().warnings()).anyMatch(each -> each.contains("paused for up to 32 s"));
    }

    @Test
    @Tag("long")
    void sqlxOutlastsRefusalsAndDropsSilentConnections() {
        assertThat(run("dsql-sqlx", "for: 5s, crash: {role: query-processor}")
                        .workload("app")
                        .availability())
                .isGreaterThan(0.99);
        String silent = "zone-outage: us-east-1a";
        assertThat(rto(run("dsql-sqlx, connections: {pool: 1}", silent))).isBetween(29.0, 40.0);
        assertThat(rto(run("dsql-sqlx, connections: {pool: 1, validate-after: 5s}", silent)))
                .isNull();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"dsql-jdbc, has no pool", "dsql-npgsql, broke while idle", "dsql-node-postgres, ends the process"})
    void aDifferenceIsReportedOnlyWhereItApplies(String client, String caveat) {
        assertThat(run(client, CRASH).result().warnings()).anyMatch(each -> each.contains(caveat));
        assertThat(run(client, "load: {factor: x2}").result().warnings()).noneMatch(each -> each.contains(caveat));
    }
}
