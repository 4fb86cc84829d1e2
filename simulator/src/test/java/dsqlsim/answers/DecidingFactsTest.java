package dsqlsim.answers;

import static dsqlsim.vocabulary.WarningKind.LATENCY_ERROR;
import static dsqlsim.vocabulary.WarningKind.OMITTED_BEHAVIOUR;
import static dsqlsim.vocabulary.WarningKind.OPEN_FINDING;
import static dsqlsim.vocabulary.WarningKind.PARTIAL_IMPORT;
import static dsqlsim.vocabulary.WarningKind.PAUSED_INSTANCE;
import static dsqlsim.vocabulary.WarningKind.UNCOVERED_CLOCK_ERROR;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunDoubt.DoubtRange;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.scenario.UnstatedTime;
import dsqlsim.testing.OneSeed;
import dsqlsim.vocabulary.WarningKind;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A doubt about the model gives its range, and ends once its value is stated. The simulation then gives a PASS or a FAIL. */
class DecidingFactsTest {
    private static final String LOST_STANDBY = """
            duration: 60s
            topology: {architecture: rds-multi-az}
            workload: [{name: app, arrivals: 10/s, timeout: 5s, transactions: {writes: 1}}]
            faults: [{at: 10s, zone-outage: us-east-1b}]
            objectives: {rto: 15s}
            """;
    private static final String LOST_NODE = """
            duration: 80s
            topology: {architecture: aurora-multi-az}
            settings: {application.health-check: 5s}
            workload: [{name: app, arrivals: 10/s, timeout: 2s, transactions: {writes: 1}, application: {standby: none}}]
            faults: [{at: 10s, zone-outage: us-east-1c}]
            objectives: {rto: 30s}
            """;
    private static final String STORM = """
            duration: 45s
            topology: {architecture: dsql-single-region}
            workload: [{name: app, arrivals: 10/s, transactions: {reads: 1}, retry: none, connections: {max-age: 0s, pool: 400}}]
            faults: [{at: 10s, for: 2s, load: {factor: x100}}]
            objectives: {rto: 10s}
            """;
    private static final String DSQL = """
            duration: 20s
            topology: {architecture: dsql-single-region, shards: 1}
            workload: [{name: app, arrivals: 20/s, timeout: 2s, transactions: {reads: 2, writes: 1}}]
            """;
    private static final String AURORA = """
            duration: 30s
            topology: {architecture: aurora-multi-az}
            workload: [{name: app, arrivals: 10/s, timeout: 2s, transactions: {writes: 1}}]
            """;
    private static final String LOST_POWER = """
            duration: 90s
            topology: {architecture: aurora-multi-az}
            workload: [{name: app, arrivals: 3/s, timeout: 2s, transactions: {writes: 1}, application: {standby: none}}]
            faults: [{at: 10s, for: 10s, region-outage: us-east-1}]
            objectives: {rto: 45s}
            """;
    private static final String BLOCKED_TABLE = """
            duration: 40s
            topology: {architecture: aurora-multi-az}
            settings: {engine.max-connections: 60}
            tables: {main: {key: [1..100000]}, other: {key: [1..100000]}}
            workload:
              - {name: order, arrivals: 5/s, timeout: 1s, retry: none, keys: {table: main}, transactions: {writes: 1}}
              - {name: browse, arrivals: 20/s, timeout: 1s, retry: none, keys: {table: other}, transactions: {reads: 1},
                 connections: {pool: 10, max-age: 5s}}
            faults: [{at: 10s, for: 20s, schema-change: {table: main, lock-timeout: 60s}}]
            expect: [availability > 80%]
            """;
    private static final String MISSED_LATENCY = ";expect=[latency.transaction.p50 < 0.1ms]";

    /**
     * A system with one doubt. Some steps remove a behaviour and state no figure, so their failing case also tightens the limit.
     *
     * @param key the key that the doubt's step names
     * @param passing its value for a PASS
     * @param failing its value for a FAIL, and any further overrides after semicolons
     */
    record Asked(WarningKind kind, String key, String passing, String failing, String system) {
        @Override
        public String toString() {
            return key;
        }
    }

    static final List<Asked> ASKED = List.of(
            new Asked(OMITTED_BEHAVIOUR, "aurora.failover-detect", "10s", "25s", LOST_STANDBY),
            new Asked(OMITTED_BEHAVIOUR, "application.lost-node-time", "20s", "45s", LOST_NODE),
            new Asked(OMITTED_BEHAVIOUR, "application.start-time", "10s", "40s", LOST_POWER),
            new Asked(OMITTED_BEHAVIOUR, "router.connect-recovery", "3s", "20s", STORM),
            new Asked(
                    OMITTED_BEHAVIOUR,
                    "storage.snapshot-age",
                    "5s",
                    "5m",
                    DSQL.replace("duration: 20s", "duration: 50s")
                            + "faults: [{at: 10s, for: 2s, region-outage: us-east-1}]\nobjectives: {rto: 25s}"),
            new Asked(
                    OMITTED_BEHAVIOUR,
                    "engine.max-connections",
                    "500",
                    "500;expect=[availability > 95%]",
                    BLOCKED_TABLE),
            new Asked(
                    OMITTED_BEHAVIOUR,
                    "engine.lock-timeout",
                    "500ms",
                    "500ms;expect=[availability > 95%]",
                    BLOCKED_TABLE),
            new Asked(
                    OMITTED_BEHAVIOUR,
                    "workload.app.connections.max-age",
                    "2s",
                    "2s" + MISSED_LATENCY,
                    DSQL.replace("timeout: 2s", "retry: none, connections: {max-age: never}")
                            + "settings: {router.connection-max-age: 5s}\nexpect: [availability > 99.9%]"),
            new Asked(
                    OMITTED_BEHAVIOUR,
                    "workload.app.connections.on-broken",
                    "fail-once",
                    "fail-once;workload.app.retry=none",
                    DSQL.replace("timeout: 2s", "retry: {errors: all, attempts: 4}, client: dsql-npgsql")
                            + "faults: [{at: 10s, for: 2s, crash: {role: query-processor, zone: us-east-1a}}]\n"
                            + "expect: [availability > 99.9%]"),
            new Asked(
                    LATENCY_ERROR,
                    "network.clients",
                    "0.8ms",
                    "5ms",
                    DSQL + "expect: [latency.transaction.p50 < 12ms]"),
            new Asked(
                    UNCOVERED_CLOCK_ERROR,
                    "adjudicator.lead",
                    "auto",
                    "auto" + MISSED_LATENCY,
                    DSQL + "settings: {clock.bound: 5ms, adjudicator.lead: 5ms}\nexpect: [latency.commit.p50 < 1s]"),
            new Asked(
                    PAUSED_INSTANCE,
                    "aurora.acu-range",
                    "0.5..8",
                    "0.5..8" + MISSED_LATENCY,
                    AURORA.replace("10/s", "1/m").replace("30s", "20m")
                            + "settings: {aurora.acu-range: 0..8}\nexpect: [latency.transaction.p50 < 1s]"),
            new Asked(
                    PARTIAL_IMPORT,
                    "imported.modelled",
                    "100%",
                    "100%" + MISSED_LATENCY,
                    AURORA + "imported: {modelled: 60%}\nexpect: [latency.transaction.p50 < 1s]"),
            new Asked(
                    OPEN_FINDING,
                    "imported.open",
                    "[]",
                    "[]" + MISSED_LATENCY,
                    AURORA + "imported: {open: [{finding: partial-plan, affects: all, message: m}]}\n"
                            + "expect: [latency.transaction.p50 < 1s]"));

    @Test
    void everyKindOfDoubtAboutTheModelIsCovered() {
        assertThat(ASKED)
                .extracting(Asked::kind)
                .containsAll(Stream.of(WarningKind.values())
                        .filter(WarningKind::isAboutModel)
                        .toList());
        assertThat(ASKED)
                .extracting(Asked::key)
                .containsAll(Stream.of(UnstatedTime.values())
                        .map(UnstatedTime::setting)
                        .toList());
    }

    @ParameterizedTest
    @FieldSource("ASKED")
    @Tag("long")
    void oneValuePassesAnotherFailsAndTheDoubtIsGone(Asked asked) {
        RunResult open = run(asked.system, "seed=1");
        RunDoubt doubt = open.doubts().stream()
                .filter(each -> each.withheld() && each.hasKind(asked.kind))
                .findFirst()
                .orElseThrow();
        DoubtRange range = doubt.range();

        assertThat(VerdictRules.verdict(open)).isEqualTo(Verdict.UNKNOWN);
        assertThat(Gist.of(open)).containsOnlyOnce(range.text()).contains(asked.key.replace("workload.app.", ""));
        if (range.worst() != null) {
            assertThat(range.limit())
                    .isBetween(Math.min(range.simulated(), range.worst()), Math.max(range.simulated(), range.worst()));
        }
        assertDecided(run(asked.system, asked.key + "=" + asked.passing), asked.kind, Verdict.MET);
        assertDecided(run(asked.system, asked.key + "=" + asked.failing), asked.kind, Verdict.MISSED);
    }

    @Tag("slow")
    @Test
    void aStatedOutageHasItsLengthAndIsNamedAsTheCause() {
        for (Asked each : ASKED.subList(0, 2)) {
            RunResult result = run(each.system, each.key + "=" + each.failing);
            double stated = Double.parseDouble(each.failing.replace("s", ""));

            assertThat(result.faults().getFirst().downtime().seconds()).isBetween(stated - 1, stated + 2);
            assertThat(result.faults().getFirst().rto())
                    .anyMatch(time ->
                            time.downtime() != null && time.downtime().timers().containsValue(each.key));
        }
    }

    @Tag("slow")
    @Test
    void anUnknownNamesEveryReasonOnce() {
        RunResult result = run(LOST_STANDBY + "imported: {modelled: 60%}", "seed=1");

        assertThat(Gist.of(result))
                .containsOnlyOnce("(0 s simulated, up to 30 s possible, limit 15 s). Measure that stall")
                .containsOnlyOnce("(0 s simulated, no known bound, limit 15 s). Add the missing transactions");
    }

    private static void assertDecided(RunResult result, WarningKind kind, Verdict expected) {
        assertThat(VerdictRules.verdict(result)).as(Gist.of(result)).isEqualTo(expected);
        assertThat(result.doubts()).noneMatch(each -> each.hasKind(kind));
    }

    private static RunResult run(String system, String overrides) {
        Dsqlsim scenario = Dsqlsim.yaml(OneSeed.scenario("dsqlsim: 1\n" + system));
        for (String each : overrides.split(";", -1)) {
            String[] parts = each.split("=", 2);
            scenario = scenario.set(parts[0], parts[1]);
        }
        return scenario.run().result();
    }
}
