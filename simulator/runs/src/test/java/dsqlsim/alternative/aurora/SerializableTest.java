package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.SafetyResult.SafetyVerdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL's serializable level: reads block no writer, and write skew is prevented by aborts. */
class SerializableTest {
    private static final String TEXT = """
            duration: 6s
            warmup: 1s
            isolation: serializable
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload:
              - {name: app, clients: 8, retry: none, keys: {space: 20}, transactions: {reads: 2, writes: 1, statements: 3}}
            """;

    @Test
    @Tag("slow")
    void writeSkewIsPreventedWithoutDeadlocks() {
        Ran repeatable = Ran.of(TEXT, "isolation=snapshot", "settings.engine.isolation=repeatable-read");
        assertThat(repeatable.safety("snapshot-isolation").toString()).contains("write-skew");

        Ran ran = Ran.of(TEXT);
        assertThat(ran.safety("snapshot-isolation").verdict()).isEqualTo(SafetyVerdict.OK);
        assertThat(ran.safety("snapshot-isolation").toString()).doesNotContain("write-skew");
        assertThat(ran.safety("invariants").anomalies()).isEmpty();
        assertThat(ran.workload("app").attempts().aborted().deadlock()).isZero();
        assertThat(ran.workload("app").throughput())
                .isGreaterThan(5
                        * Ran.of(TEXT, "settings.engine.serializable=shared-locks")
                                .workload("app")
                                .throughput());
    }

    @Test
    void aSlowReaderNeitherBlocksNorAbortsAWriter() {
        Ran ran = Ran.of("""
                duration: 5s
                isolation: serializable
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload:
                  - {name: report, clients: 1, retry: none, keys: {space: 1}, transactions: {reads: 1, work: 1s}}
                  - {name: app, clients: 1, retry: none, keys: {space: 1}, transactions: {writes: 1}}
                """);
        assertThat(ran.workload("app").throughput()).isGreaterThan(100);
        assertThat(ran.workload("app").attempts().aborted().occData()).isZero();
        assertThat(ran.workload("report").attempts().aborted().occData()).isZero();
    }
}
