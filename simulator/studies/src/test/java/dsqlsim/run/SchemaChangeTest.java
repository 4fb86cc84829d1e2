package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.RunResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** OC001 as the state of each session: https://docs.aws.amazon.com/aurora-dsql/latest/userguide/working-with-ddl.html. */
class SchemaChangeTest {
    private static final String ONE_REGION = "{architecture: dsql-single-region, regions: [us-east-1], shards: 2}";
    private static final String DDL = "{at: 1s, for: 100ms, schema-change: {}}";

    private static RunResult run(String topology, String duration, String faults, String... workloads) {
        return Dsqlsim.yaml("""
                dsqlsim: 1
                duration: %s
                topology: %s
                faults: [%s]
                workload: [%s]
                """.formatted(duration, topology, faults, String.join(", ", workloads)))
                .run()
                .hasNoViolation()
                .result();
    }

    private static String scheduled(String retry, String transactions) {
        return "{retry: " + retry + ", connections: {pool: 1}, schedule: [" + transactions + "]}";
    }

    /** By workload: the attempts that got OC001. */
    private static List<Long> refused(RunResult result) {
        return result.workloads().stream()
                .map(each -> each.attempts().aborted().occCatalog())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"conflict: {share: 100%, code: OC001}", "schema-change: {}"})
    @Tag("long")
    void writersAndReadersAreRefusedOncePerConnection(String fault) {
        RunResult result = run(
                "{architecture: dsql-single-region, regions: [ap-northeast-2]}",
                "10s",
                "{at: 3s, for: 100ms, " + fault + "}",
                "{clients: {count: 10, think: 2s}, transactions: {writes: 1}, retry: none, connections: {pool: 10}}",
                "{clients: {count: 10, think: 100ms}, transactions: {reads: 1}, retry: none, connections: {pool: 10}}");
        assertThat(refused(result)).containsExactly(10L, 10L);
        assertThat(result.workloads().get(1).errors()).singleElement().hasFieldOrPropertyWithValue("code", "OC001");
    }

    @Test
    @Tag("long")
    void anIdleSessionIsRefusedMinutesLaterAndANewOneIsNot() {
        RunResult result = run(
                ONE_REGION,
                "5m",
                DDL,
                scheduled("none", "{at: 500ms, reads: [1]}, {at: 4m, reads: [1]}, {at: 241s, reads: [1]}"),
                "{retry: none, connections: {pool: 1, max-age: 2m}, schedule: [{at: 500ms, writes: [2]}, {at: 4m, writes: [2]}]}");
        assertThat(refused(result)).containsExactly(1L, 0L);
        assertThat(result.workloads().get(0).transactions().succeeded()).isEqualTo(2);
    }

    @Test
    void anOpenTransactionIsRefusedAtCommitOnlyIfItWrites() {
        RunResult result = run(
                ONE_REGION,
                "3s",
                DDL,
                scheduled("none", "{at: 500ms, writes: [1], work: 1s}"),
                scheduled("none", "{at: 500ms, writes: [2, 3], work: 1s}"),
                scheduled("none", "{at: 500ms, reads: [4], work: 1s}"));
        assertThat(refused(result)).containsExactly(1L, 1L, 0L);
    }

    @Test
    void oneRetryCoversSeveralChanges() {
        RunResult result = run(
                ONE_REGION,
                "3s",
                "{at: 1s, for: 100ms, every: 200ms, count: 3, schema-change: {}}",
                scheduled("{attempts: 2, errors: conflicts}", "{at: 500ms, writes: [1]}, {at: 2s, writes: [1]}"));
        assertThat(refused(result)).containsExactly(1L);
        assertThat(result.workloads().get(0).transactions().succeeded()).isEqualTo(2);
    }

    /** The other nine connections are still out of date when the first client retries. */
    @ParameterizedTest
    @ValueSource(strings = {"retry: {attempts: 2}", "client: hikaricp, retry: {attempts: 2, errors: conflicts}"})
    @Tag("slow")
    void aRetryInAPoolSucceeds(String client) {
        RunResult result = run(
                ONE_REGION,
                "8s",
                DDL,
                "{clients: {count: 10, think: exponential(2s)}, transactions: {writes: 1}, " + client + "}");
        assertThat(refused(result).get(0)).isBetween(3L, 10L);
        assertThat(result.workloads().get(0).transactions().gaveUp()).isZero();
    }

    /** Changes follow each other closely, so that some fall between the votes and the append of a commit. */
    @Test
    @Tag("long")
    void bothRegionsAreRefusedAndNoCommitUsesAnOldCatalog() {
        String load = "{region: %s, clients: 5, transactions: {writes: 2, shards: 2, blind: true}, retry: none}";
        RunResult result = run(
                "{regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2}",
                "4s",
                "{at: 1s, for: 1ms, every: 203ms, count: 10, schema-change: {}}",
                load.formatted("us-east-1"),
                load.formatted("us-east-2"));
        assertThat(refused(result)).containsExactly(50L, 50L);
    }

    @Test
    @Tag("long")
    void aShareOfTheSessionsRebasesSilently() {
        RunResult result = run(
                ONE_REGION,
                "2s",
                "{at: 1s, schema-change: {share: 30%}}",
                "{clients: {count: 100, think: 0ms}, transactions: {reads: 1, work: 200ms}, retry: none}");
        assertThat(refused(result).get(0)).isBetween(15L, 45L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"share: 100%, per: commit", "share: 50%"})
    @Tag("long")
    void injectedErrorsStillHitCommitsInTheirWindow(String fields) {
        RunResult result = run(
                ONE_REGION,
                "3s",
                "{at: 1s, for: 1s, conflict: {code: OC001, " + fields + "}}",
                "{clients: 1, transactions: {writes: 1}, retry: none}",
                "{clients: 1, transactions: {reads: 1}, retry: none}");
        assertThat(refused(result).get(0)).isGreaterThan(50);
        assertThat(refused(result).get(1)).isZero();
    }

    @Test
    void anotherArchitectureSaysThatItLacksTheFault() {
        RunResult result = run(
                "{architecture: active-active-lww, regions: [us-east-1, us-east-2]}",
                "2s",
                DDL,
                "{clients: 1, transactions: {writes: 1}}");
        assertThat(refused(result)).containsExactly(0L);
        assertThat(result.warnings())
                .anyMatch(each -> each.contains("schema-change does not apply to active-active-lww"));
    }

    @Test
    void aDataConflictIsNoStateOfASession() {
        assertThatThrownBy(() -> run(
                        ONE_REGION,
                        "2s",
                        "{at: 1s, conflict: {share: 5%, per: session}}",
                        "{clients: 1, transactions: {writes: 1}}"))
                .hasMessageContaining("applies only with 'code: OC001'");
    }
}
