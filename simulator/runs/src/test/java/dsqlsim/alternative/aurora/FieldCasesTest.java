package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.Verdict;
import dsqlsim.report.WorkloadResult.ErrorCount;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Public bug reports, restated as scenarios. Each {@code expect} line holds the reported range. */
class FieldCasesTest {
    private static final String MULTI_AZ = "topology: {architecture: aurora-multi-az, regions: [us-east-1]}\n";

    /** PostHog pull request 86792. */
    private static final String DEMOTED = MULTI_AZ + """
            duration: 5m
            workload:
              - {name: app, arrivals: 10/s, transactions: {writes: 1}, retry: none, connections: {pool: 10, max-age: 30m}}
            faults: [{id: swap, at: 20s, failover: {to: us-east-1, decision-time: 0s}}]
            expect: [availability <= 55% during swap]
            """;

    private static final String KEEP = "workload.app.connections.on-read-only=keep";

    /** HikariCP issue 514. */
    private static final String SILENT = MULTI_AZ + """
            duration: 20m
            workload:
              - {name: app, arrivals: 2/s, transactions: {writes: 1}, retry: none, connections: {pool: 1, wait: 5s}}
            faults: [{id: dark, at: 20s, zone-outage: us-east-1a}]
            expect:
              - rto(us-east-1, write) >= 11m
              - rto(us-east-1, write) <= 19m
            """;

    private static Ran meets(String text, String... overrides) {
        Ran ran = Ran.of(text, overrides);
        assertThat(ran.result().expectations())
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.verdict()).as("%s", each).isEqualTo(Verdict.MET));
        return ran;
    }

    private static ErrorCount error(Ran ran, String workload, String sqlstate) {
        return ran.workload(workload).errors().stream()
                .filter(each -> sqlstate.equals(each.sqlstate()))
                .findFirst()
                .orElseThrow();
    }

    private static final String OLD_ADDRESS = """
            topology: {architecture: aurora-global, regions: [us-west-2, us-east-1]}
            duration: 4m
            settings: {aurora-global.failover-time: 20s}
            workload:
              - {name: app, clients: {count: 1, think: 1s}, transactions: {inserts: 1}, retry: none,
                 connections: {pool: 1, max-age: 0s, connect-timeout: 127s}}
            faults: [{id: drill, at: 20s, failover: {to: us-east-1, decision-time: 0s}}]
            """;

    private static double oldAddressRto(String... overrides) {
        return Ran.of(OLD_ADDRESS, overrides).rto("drill", "us-west-2", "write");
    }

    @Test
    @Tag("slow")
    void aFencedGlobalPrimaryIgnoresConnectionsUntilItIsRebuilt() {
        assertThat(oldAddressRto()).isBetween(127.0, 130.0);
        assertThat(Ran.of(OLD_ADDRESS)
                        .result()
                        .faults()
                        .get(0)
                        .rto()
                        .get(0)
                        .parts()
                        .get("connect"))
                .isGreaterThan(80);
        assertThat(oldAddressRto("aurora-global.old-primary=refuses")).isLessThan(30);
        assertThat(oldAddressRto("aurora-global.rebuild-time=40s")).isBetween(40.0, 70.0);
    }

    @Test
    void onlyTheFenceOfAFailoverSilencesAGlobalPrimary() {
        for (String faults : List.of(
                "faults=[{id: drill, at: 20s, switchover: {to: us-east-1, decision-time: 0s}}]",
                "faults=[{id: cut, at: 10s, for: 60s, partition: {between: [[us-west-2], [us-east-1]]}},"
                        + " {id: drill, at: 20s, failover: {to: us-east-1, decision-time: 0s}}]")) {
            assertThat(Ran.of(OLD_ADDRESS, faults).result().workloads())
                    .isEqualTo(Ran.of(OLD_ADDRESS, faults, "aurora-global.old-primary=refuses")
                            .result()
                            .workloads());
        }
    }

    @Test
    void aPoolThatKeepsReadOnlyConnectionsFailsWritesWith25006() {
        Ran ran = meets(DEMOTED, KEEP);
        ErrorCount readOnly = error(ran, "app", "25006");
        assertThat(readOnly.cause()).isEqualTo("read-only");
        assertThat(readOnly.transactions()).isGreaterThan(1_000);
        assertThat(ran.workload("app").errors()).noneMatch(each -> "57P03".equals(each.sqlstate()));
        assertThat(ran.workload("app").attempts().failed().unavailable()).isEqualTo(readOnly.attempts());
        assertThat(ran.workload("app").errors().stream()
                        .mapToLong(ErrorCount::attempts)
                        .sum())
                .isEqualTo(ran.workload("app").attempts().failed().total());
        meets(DEMOTED, "workload.app.client=hikaricp", "aurora.planned-dns-update=18s");
    }

    /** aws-mysql-jdbc issue 214: HikariCP's connections are read-only after some failovers only. Java's default DNS cache outlasts the backoff, so this needs a shorter one. */
    @Test
    @Tag("slow")
    void aPoolThatBacksOffReachesTheOldWriterInSomeFailovers() {
        long readOnly = LongStream.rangeClosed(1, 32)
                .mapToObj(seed ->
                        Ran.of(seed, DEMOTED, "workload.app.client=hikaricp", "aurora.dns-ttl=5s", "duration=50s"))
                .filter(ran -> ran.workload("app").errors().stream().anyMatch(each -> "25006".equals(each.sqlstate())))
                .count();
        assertThat(readOnly).isBetween(1L, 31L);
    }

    /** The connections that were opened before the DNS change are read-only. Only a pool that grows afterwards gets others. */
    @Test
    void theShareOfFailedWritesFollowsFromWhenThePoolOpenedItsConnections() {
        String text = MULTI_AZ + """
                duration: 70s
                settings: {aurora.planned-dns-update: 18s}
                workload:
                  - name: app
                    retry: none
                    connections: {pool: 10, on-read-only: keep}
                    schedule: [%s]
                faults: [{id: swap, at: 5s, failover: {to: us-east-1, decision-time: 0s}}]
                """;
        for (int early : new int[] {3, 6}) {
            String burst = "{at: %ds, steps: [{work: 500ms}, {update: t(%d)}]}";
            List<String> schedule = LongStream.range(0, early + 10)
                    .mapToObj(row -> burst.formatted(row < early ? 18 : 60, row))
                    .toList();
            Ran ran = Ran.of("tables: {t: {key: [0..20]}}\n" + text.formatted(String.join(", ", schedule)));
            assertThat(error(ran, "app", "25006").attempts()).isEqualTo(2L * early);
            assertThat(ran.result().warnings())
                    .anyMatch(each -> each.contains("used " + early + " of its 10 connections"));
        }
    }

    @Test
    @Tag("slow")
    void anIdleTimeoutRemovesReadOnlyConnectionsOnlyFromAQuietPool() {
        String idle = "workload.app.connections.idle-timeout=10s";
        assertThat(Ran.of(DEMOTED, KEEP, idle).rto("swap", "us-east-1", "write"))
                .isNull();
        String quiet = MULTI_AZ + """
                duration: 70s
                settings: {aurora.planned-dns-update: 18s}
                workload: [{name: app, retry: none, schedule: [{at: 18s, writes: [0]}, {at: 60s, writes: [0]}]}]
                faults: [{at: 5s, failover: {to: us-east-1, decision-time: 0s}}]
                """;
        assertThat(error(Ran.of(quiet, KEEP), "app", "25006").attempts()).isEqualTo(2);
        assertThat(error(Ran.of(quiet, KEEP, idle), "app", "25006").attempts()).isEqualTo(1);
    }

    @Test
    void theDefaultClientNamesTheAssumptionThatShortenedTheOutage() {
        Ran demoted = Ran.of(DEMOTED, "duration=1m");
        assertThat(demoted.result().warnings())
                .singleElement()
                .asString()
                .contains("assumes", "connections.on-read-only");
        assertThat(error(demoted, "app", "25006").attempts()).isPositive();
        assertThat(Ran.of(SILENT, "duration=1m").result().warnings())
                .singleElement()
                .asString()
                .contains("assumes", "connections.dead-after");

        for (String stated :
                List.of("workload.app.connections.on-read-only=reconnect", "settings.aurora.driver=wrapper")) {
            assertThat(Ran.of(DEMOTED, "duration=1m", stated).result().warnings())
                    .isEmpty();
        }
        for (String stated : List.of("workload.app.connections.dead-after=15s", "workload.app.timeout=12s")) {
            assertThat(Ran.of(SILENT, "duration=1m", stated).result().warnings())
                    .isEmpty();
        }
    }

    @Test
    void aSilentConnectionIsBlamedWhicheverKeySetsTheWait() {
        for (String key :
                List.of("workload.app.connections.dead-after=tcp", "settings.network.connection-timeout=15m")) {
            Ran ran = meets(SILENT, key);
            assertThat(ran.fault("dark").rto().get(0).parts())
                    .doesNotContainKey("fault")
                    .hasEntrySatisfying(
                            "dead-connection", seconds -> assertThat(seconds).isGreaterThan(800));
            assertThat(ran.result().warnings()).singleElement().asString().contains("dead connections");
        }
    }

    @Test
    void aFailedValidationTakesAnotherConnection() {
        Ran ran = Ran.of(MULTI_AZ + """
                duration: 130s
                workload: [{name: app, client: hikaricp, connections: {pool: 3}, schedule: [{at: 100s, writes: [0]}]}]
                faults: [{at: 10s, zone-outage: us-east-1a}]
                """);
        assertThat(ran.workload("app").errors()).isEmpty();
        assertThat(ran.workload("app").latency().get("transaction").mean()).isBetween(5.0, 15.5);
    }

    @Test
    void anAutocommitClientCannotTellWhetherABrokenConnectionCommitted() {
        String text = MULTI_AZ + """
                duration: 30s
                workload: [{name: app, retry: none, schedule: [{at: 6s, writes: [0]}]}]
                faults: [{at: 5s, zone-outage: us-east-1a}]
                """;
        assertThat(error(Ran.of(text), "app", "08006").attempts()).isEqualTo(1);
        assertThat(error(Ran.of(text, "workload.app.autocommit=true"), "app", "08007")
                        .attempts())
                .isEqualTo(1);
    }

    /** Met while restating aws-advanced-jdbc-wrapper issue 1075. */
    @Test
    void aReaderIsPromotedBeforeTheFirstWrite() {
        meets(MULTI_AZ + """
                duration: 2m
                workload: [{name: app, arrivals: 5/s, transactions: {reads: 1}}]
                faults: [{id: down, at: 20s, crash: {role: writer}}]
                expect:
                  - rto(us-east-1, read) < 60s
                  - events(writer-promoted) == 1
                """);
    }

    /** aws-advanced-jdbc-wrapper issue 1075. */
    @Test
    void readsStopWhileTheirReaderIsPromoted() {
        meets(MULTI_AZ + """
                duration: 90s
                settings: {aurora.driver: wrapper, aurora.readers: 1}
                workload:
                  - {name: app, arrivals: 10/s, transactions: {reads: 1}, routing: {reads: reader}}
                  - {name: once, schedule: [{at: 1s, writes: [0]}]}
                faults: [{id: swap, at: 20s, failover: {to: us-east-1, decision-time: 0s}}]
                expect:
                  - rto(us-east-1, read) >= 3s
                  - rto(us-east-1, read) <= 25s
                """);
    }

    /** roboco-io/dsql-experiments, E008. */
    @Test
    void aTransactionAboveTheRowLimitIsRefusedAndTheLimitIsNamed() {
        Ran ran = meets("""
                duration: 5s
                topology: {architecture: dsql-single-region, regions: [us-west-2]}
                workload: [{name: bulk, arrivals: 2/s, transactions: {writes: 5000}, keys: {space: 1000000}}]
                expect: [abort-rate == 100%]
                """);
        assertThat(error(ran, "bulk", "54000").cause()).isEqualTo("limit");
        assertThat(ran.result().warnings()).anyMatch(each -> each.contains("3000") && each.contains("54000"));
    }
}
