package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Aurora in one region: what facts 3.2 and G-02 say of its failures. */
class MultiAzTest {
    private static final String TEXT = """
            duration: 80s
            warmup: 5s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload:
              - name: orders
                region: us-east-1
                arrivals: 50/s
                transactions: {name: order, reads: 1, writes: 2, statements: 2}
                keys: {space: 10000}
                retry: {attempts: 6, base: 50ms, cap: 2s, jitter: full}
                timeout: 2s
            """;

    private static final String WRITER_CRASH =
            TEXT + "faults: [{id: crash, at: 10s, for: 60s, crash: {role: writer}}]\n";

    @Test
    void withDnsClientsAreBackWithinAMinute() {
        Ran ran = Ran.of(WRITER_CRASH);
        assertThat(ran.rto("crash", "us-east-1", "write")).isBetween(10.0, 60.0);
        assertThat(ran.lost()).isZero();
        assertThat(ran.safety("durability").examined()).isPositive();
        assertThat(ran.found("durability")).isZero();
    }

    @Test
    void withATopologyAwareDriverInAboutSixSeconds() {
        Ran ran = Ran.of(WRITER_CRASH, "settings.aurora.driver=wrapper");
        assertThat(ran.rto("crash", "us-east-1", "write")).isBetween(4.0, 9.0);
        assertThat(ran.lost()).isZero();
    }

    @Test
    @Tag("long")
    void withoutAReaderTheWriterIsCreatedAnew() {
        Ran ran = Ran.of(WRITER_CRASH, "duration=1100s", "faults.crash.for=1000s", "settings.aurora.readers=0");
        assertThat(ran.rto("crash", "us-east-1", "write")).isBetween(600.0, 930.0);
        assertThat(ran.lost()).isZero();
        assertThat(ran.at("instance-created")).isBetween(610.0, 915.0);
    }

    @Test
    void aWriterThatIsBackInTimeGoesOnByItself() {
        Ran ran = Ran.of(WRITER_CRASH, "faults.crash.for=1s", "settings.aurora.restart-time=1s");
        assertThat(ran.at("failover-started")).isEqualTo(-1);
        assertThat(ran.rto("crash", "us-east-1", "write")).isLessThan(6.0);
        assertThat(ran.lost()).isZero();
    }

    @Test
    @Tag("slow")
    void ofSeveralReadersTheLowestTierIsPromotedAndOfEqualsTheLargest() {
        List<String> three = List.of("settings.aurora.readers=3", "settings.aurora.reader-sizes=rising");
        assertThat(Ran.of(WRITER_CRASH, three.toArray(String[]::new)).node("writer-promoted"))
                .startsWith("instance-1.");
        assertThat(Ran.of(WRITER_CRASH, three.get(0), three.get(1), "settings.aurora.reader-tiers=equal")
                        .node("writer-promoted"))
                .startsWith("instance-3.");
        assertThat(Ran.of(WRITER_CRASH, three.get(0), "settings.aurora.reader-tiers=falling")
                        .node("writer-promoted"))
                .startsWith("instance-3.");
    }

    @Test
    void aWriterThatWasPausedIsFencedByStorage() {
        Ran ran = Ran.of(TEXT + "faults: [{id: pause, at: 10s, for: 20s, pause: {role: writer}}]\n");
        assertThat(ran.at("writer-promoted")).isBetween(13.0, 20.0);
        assertThat(ran.at("writer-stepped-down")).isBetween(30.0, 35.0);
        assertThat(ran.lost()).isZero();
        assertThat(ran.found("atomicity")).isZero();
        assertThat(ran.found("convergence")).isZero();
    }

    /** It has records under way when it falls asleep; its successor finds them, and goes on. */
    @Test
    @Tag("long")
    void aWriterThatSleptDoesNotInstallWhatItsSuccessorFound() {
        Ran ran = Ran.of(TEXT + """
                faults:
                  - {id: slow, at: 9s, for: 6s, slow: {role: storage, factor: x100}}
                  - {id: pause, at: 10s, for: 20s, pause: {role: writer}}
                """, "workload.orders.arrivals=300/s");
        assertThat(ran.at("writer-stepped-down")).isBetween(30.0, 35.0);
        assertThat(ran.found("linearizable-reads")).isZero();
        assertThat(ran.lost()).isZero();
    }

    @Test
    @Tag("slow")
    void aSecondFaultDelaysAFailover() {
        double alone = Ran.of(WRITER_CRASH).at("writer-promoted");
        Ran both = Ran.of(WRITER_CRASH.replace(
                "]\n", ", {id: again, at: 15s, for: 20s, crash: {role: writer, zone: us-east-1b}}]\n"));
        assertThat(alone).isBetween(13.0, 25.0);
        assertThat(both.at("writer-promoted")).isGreaterThan(30.0);
        assertThat(both.lost()).isZero();
    }

    @Test
    void aZoneAndOneMoreCopyStopWritesAndLoseNothing() {
        String zone = "faults:\n  - {id: zone, at: 10s, for: 30s, crash: {role: storage, zone: us-east-1b}}\n";
        assertThat(Ran.of(TEXT + zone).rto("zone", "us-east-1", "write")).isZero();
        Ran ran = Ran.of(TEXT + zone
                + "  - {id: one-more, at: 15s, for: 5s, crash: {role: storage, zone: us-east-1c, pick: 0}}\n");
        assertThat(ran.rto("one-more", "us-east-1", "write")).isBetween(4.5, 12.0);
        assertThat(ran.lost()).isZero();
    }

    @Test
    @Tag("long")
    void aDeadCopyIsRebuiltOnlyFromAReadQuorum() {
        String faults = """
                faults:
                  - {id: zone, at: 5s, zone-outage: us-east-1c}
                  - {id: copy, at: 10s, crash: {role: storage, zone: us-east-1b, pick: 0}}
                """;
        Ran ran = Ran.of(TEXT + faults, "aurora.segment-repair=14s");
        assertThat(ran.rto("copy", "us-east-1", "write")).isBetween(13.5, 16.0);
        assertThat(ran.waitedFor("copy")).contains("aurora.segment-repair = 14s");
        assertThat(ran.lost()).isZero();
        assertThat(Ran.of(TEXT + faults, "aurora.segment-repair=1h").waitedFor("copy"))
                .contains("aurora.segment-repair = 1h");
        assertThat(Ran.of(TEXT + faults.replace(", pick: 0", "")).at("replica-replaced"))
                .isNegative();
    }

    @Test
    void aLostCopyIsRepairedFromTheOthers() {
        Ran ran = Ran.of(TEXT + "faults: [{id: lost, at: 10s, disk: {role: storage, pick: 0, lose: true}}]\n");
        assertThat(ran.rto("lost", "us-east-1", "write")).isZero();
        assertThat(ran.at("replica-replaced")).isBetween(19.9, 20.5);
        assertThat(ran.lost()).isZero();
    }

    /** 1 - 1/e of reads miss an update of 2/s under a lag of 0.5 s; half of them when the lag at each read is exponential. */
    @Test
    @Tag("slow")
    void readsAtAReaderAreAsStaleAsTheoryHasIt() {
        String reading = """
                preset: ideal
                duration: 2000s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload:
                  - {name: updates, arrivals: 2/s, transactions: {writes: 1, blind: true}, keys: {table: t, space: 1}, retry: none}
                  - {name: looks, arrivals: 10/s, transactions: {reads: 1}, keys: {table: t, space: 1}, retry: none, routing: {reads: reader}}
                """;
        Ran constant = Ran.of(reading, "settings.aurora.reader-lag=0.5s");
        assertThat(stale(constant)).isBetween(0.632 - 0.03, 0.632 + 0.03);
        Ran exponential =
                Ran.of(reading, "settings.aurora.reader-lag=exponential(0.5s)", "settings.aurora.reader-lag-per=read");
        assertThat(stale(exponential)).isBetween(0.47, 0.53);
        assertThat(stale(Ran.of(reading))).isZero();
    }

    private static double stale(Ran ran) {
        return (double) ran.safety("linearizable-reads").anomalies().getOrDefault("stale-read", 0L)
                / ran.safety("linearizable-reads").examined();
    }

    /** A failover of 60 to 120 s once in a thousand seconds is out 9 % of the time: once in 30 days 3.47e-5. */
    @Test
    @Tag("long")
    void unavailabilityIsWhatFailoversTake() {
        String failing = """
                preset: ideal
                duration: 200000s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload:
                  - {name: looks, arrivals: 1/s, transactions: {writes: 1, blind: true}, keys: {space: 1000}, retry: none, timeout: 1s}
                faults:
                  - {id: crash, at: 500s, for: 300s, every: 1000s, count: 199, crash: {role: writer}}
                settings:
                  aurora.promotion-time: uniform(60s, 120s)
                  aurora.failover-detect: 1500ms
                  aurora.heartbeat: 1s
                """;
        double out = 1 - Ran.of(failing).workload("looks").availability();
        double perFailure = out * 200_000 / 199;
        assertThat(perFailure / (30 * 86_400)).isBetween(3.4721e-5 * 0.93, 3.4721e-5 * 1.07);
    }
}
