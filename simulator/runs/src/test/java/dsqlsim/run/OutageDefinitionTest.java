package dsqlsim.run;

import static dsqlsim.run.VerdictCases.REGION_OBJECTIVE;
import static dsqlsim.run.VerdictCases.fault;
import static dsqlsim.run.VerdictCases.oneRegion;
import static dsqlsim.run.VerdictCases.rto;
import static dsqlsim.run.VerdictCases.twoRegions;
import static dsqlsim.run.VerdictCases.workload;
import static dsqlsim.run.VerdictCases.writer;
import static dsqlsim.run.VerdictCases.writes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunStatus;
import dsqlsim.report.Timeline.Series;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorkloadResult.ErrorCount;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Outages are found per workload, for partial failures and for closed loops. Slow service is no outage. */
class OutageDefinitionTest {
    private static final String INGEST =
            workload("ingest", "us-east-1", "arrivals: 40/s, transactions: {writes: 1, blind: true}");
    private static final String EIGHT_PERCENT =
            "faults=[{id: f, at: 5s, for: 30s, disruption: region, conflict: {share: 8%, code: OC001}}]";
    private static final String CLOSED =
            "workload=[{name: orders, region: us-east-1, transactions: {reads: 1, writes: 1}, clients: {count: 12, think: 500ms}}]";
    private static final String MULTI_AZ = "{architecture: aurora-multi-az, regions: [us-east-1]}";

    @Test
    void aSmallWorkloadIsNotHiddenByALargeOne() {
        RunResult result = oneRegion(
                "workload=[" + INGEST + ", " + writer("payments", "us-east-1", "2/s") + "]",
                "faults=[{id: f, at: 8s, for: 20s, disruption: region, crash: {role: storage}}]",
                "storage.replace-after=never",
                REGION_OBJECTIVE);
        RecoveryTime time = writes(result, "f");
        assertThat(time.workload()).isEqualTo("payments");
        assertThat(time.seconds()).isCloseTo(20, within(1.5));
        assertThat(time.downtime().partial()).isFalse();
        assertThat(time.goodWithin()).isCloseTo(1.01, within(0.01));
        assertThat(RunStatus.of(result)).isEqualTo(RunStatus.FAIL);
    }

    @Test
    void aLastingPartialFailureIsReportedAsShareAndLength() {
        RunResult result = oneRegion(
                "workload.orders.arrivals=50/s", "workload.orders.retry=none", EIGHT_PERCENT, REGION_OBJECTIVE);
        RecoveryTime time = writes(result, "f");
        assertThat(time.seconds()).isCloseTo(30, within(1.5));
        assertThat(time.downtime().failed()).isCloseTo(0.08, within(0.02));
        assertThat(time.downtime().count()).isOne();
        assertThat(RunStatus.of(result)).isEqualTo(RunStatus.FAIL);
        long failed = result.workloads().get(0).transactions().gaveUp();
        assertThat(result.workloads().get(0).errors())
                .containsExactly(new ErrorCount("occ-catalog", "40001", "OC001", failed, failed));
    }

    @Test
    void anObjectiveCanTolerateAPartialFailure() {
        RunResult result = oneRegion(
                "workload.orders.arrivals=50/s",
                "workload.orders.retry=none",
                EIGHT_PERCENT,
                "objectives={region: {rto: 10s, served: 90%}}");
        assertThat(writes(result, "f").seconds()).isZero();
        assertThat(fault(result, "f").degraded())
                .singleElement()
                .satisfies(each -> assertThat(each.seconds()).isCloseTo(30, within(1.5)));
        assertThat(RunStatus.of(result)).isEqualTo(RunStatus.PASS);
    }

    @Test
    @Tag("long")
    void oneStoragePartitionOfSixteenIsAnOutageThatItsFaultsShare() {
        String crash = "{id: %s, at: 5s, for: 25s, crash: {role: storage, zone: us-east-1%<s, pick: 3}}";
        RunResult result = oneRegion(
                "topology.partitions=16",
                "storage.replace-after=never",
                "workload.orders.arrivals=50/s",
                "workload.orders.transactions={writes: 1}",
                "faults=[" + crash.formatted("a") + ", " + crash.formatted("b") + ", " + crash.formatted("c") + "]");
        RecoveryTime time = writes(result, "a");
        assertThat(time.seconds()).isCloseTo(25, within(3.0));
        assertThat(time.downtime().unserved()).isCloseTo(1 / 16.0, within(0.025));
        assertThat(time.downtime().sharedWith()).containsExactly("b", "c");
    }

    @Test
    @Tag("long")
    void theTransactionThatIsHitWorstIsNamed() {
        RunResult result = oneRegion(
                "topology.shards=3",
                "workload.orders.arrivals=50/s",
                "workload.orders.transactions=[{name: order, weight: 85, writes: 1}, {name: transfer, weight: 15, writes: 2, shards: 2}]",
                "health.detector=off",
                "faults=[{id: f, at: 5s, for: 25s, partition: {between: [[us-east-1a], [us-east-1b]]}}]");
        RecoveryTime time = writes(result, "f");
        assertThat(time.downtime().transaction()).isEqualTo("transfer");
        assertThat(time.downtime().unserved()).isBetween(0.2, 0.6);
        assertThat(time.seconds()).isCloseTo(25, within(3.0));
    }

    @Test
    void clientsThatHangAreCounted() {
        RunResult result = oneRegion(
                CLOSED, "faults=[{id: f, at: 8s, for: 24s, pause: {role: query-processor, zone: us-east-1a}}]");
        RecoveryTime time = writes(result, "f");
        assertThat(time.seconds()).isCloseTo(24, within(1.0));
        assertThat(time.downtime().hungClients()).isEqualTo(4);
        assertThat(time.downtime().clients()).isEqualTo(12);
        assertThat(result.metrics().get("availability")).isOne();
        assertThat(result.metrics().get("availability-time")).isCloseTo(1 - 24.0 / 40 / 3, within(0.02));
    }

    @Test
    void availabilityByTimeShowsAnOutageThatRetriesHide() {
        RunResult result = VerdictCases.run(
                MULTI_AZ,
                writer("orders", "us-east-1", "5/s"),
                "duration=100s",
                "workload.orders.retry={attempts: 1000, base: 1s, cap: 1s}",
                "faults=[{id: f, at: 10s, for: 40s, region-outage: us-east-1}]");
        double down = writes(result, "f").seconds();
        assertThat(down).isGreaterThan(40);
        assertThat(result.metrics().get("availability")).isGreaterThan(0.99);
        assertThat(result.metrics().get("availability-time")).isCloseTo(1 - down / 100, within(0.01));
        List<Double> series = result.timeline().series().stream()
                .filter(each -> each.name().equals(Series.AVAILABILITY_TIME))
                .findFirst()
                .orElseThrow()
                .values();
        assertThat(series.get(series.size() / 20)).isOne();
        assertThat(series.get(series.size() / 3)).isLessThan(0.01);
    }

    @Test
    void aClosedLoopIsWeightedByTime() {
        RunResult result = VerdictCases.run(
                MULTI_AZ,
                writer("orders", "us-east-1", "5/s"),
                CLOSED,
                "duration=100s",
                "faults=[{id: f, at: 20s, for: 50s, region-outage: us-east-1}]");
        assertThat(result.metrics().get("availability")).isGreaterThan(0.95);
        assertThat(result.metrics().get("availability-time")).isLessThan(0.5);
    }

    @Test
    @Tag("long")
    void slowServiceIsNoOutageUnlessTheObjectiveLimitsLatency() {
        assertThat(farFailover("{rto: 20s}").objective().verdict()).isEqualTo(Verdict.MET);
        RecoveryTime time = rto(farFailover("{rto: 20s}"), "ap-south-1", "write");
        assertThat(time.seconds()).isBetween(3.0, 12.0);
        assertThat(time.slower().since()).isGreaterThan(1.3);
        assertThat(farFailover("{rto: 20s, within: 1s}").objective().verdict()).isEqualTo(Verdict.MISSED);
    }

    /** The pool is 88 % busy, so the waits after the pause fall too slowly to tell them from slow service by their slope. */
    @Test
    void aBacklogThatDrainsSlowlyDoesNotHideTheStallBeforeIt() {
        RunResult result = VerdictCases.run(
                MULTI_AZ.replace("aurora-multi-az", "self-managed"),
                workload("app", "us-east-1", "arrivals: 40/s, transactions: [{name: t, writes: 1, work: 220ms}]"),
                "workload.app.connections.pool=10",
                "workload.app.timeout=30s",
                "duration=120s",
                "faults=[{id: f, at: 10s, for: 6s, pause: {role: database}}]");
        assertThat(writes(result, "f").seconds()).isGreaterThan(20);
        assertThat(writes(result, "f").from()).isCloseTo(10, within(0.5));
    }

    private static FaultResult farFailover(String objective) {
        RunResult result = VerdictCases.run(
                "{regions: [ap-northeast-1, ap-south-1], witness: ap-northeast-3, shards: 1}",
                workload("far", "ap-south-1", "arrivals: 5/s, transactions: {reads: 8, writes: 2, statements: 10}"),
                "workload.far.timeout=5s",
                "workload.far.routing={home: ap-south-1, failover: [ap-northeast-1]}",
                "faults=[{id: f, at: 5s, region-outage: ap-south-1}]",
                "objectives={region: " + objective + "}");
        return fault(result, "f");
    }

    @Test
    void aFewSuccessesBeforeTheEndAreARecovery() {
        RunResult result = VerdictCases.run(
                MULTI_AZ,
                writer("orders", "us-east-1", "6/min"),
                "duration=330s",
                "faults=[{id: f, at: 3m, for: 1m, region-outage: us-east-1}]",
                "objectives={region: {rto: 2m}}");
        assertThat(writes(result, "f").seconds()).isBetween(60.0, 120.0);
        assertThat(RunStatus.of(result)).isEqualTo(RunStatus.PASS);
    }

    @Test
    void aLongerOutageOfReadsDeterminesTheRto() {
        RunResult result = oneRegion(
                "workload=[" + INGEST + ", "
                        + workload("pages", "us-east-1", "arrivals: 10/s, transactions: {reads: 2}") + "]",
                "faults=[{id: leader, at: 5s, for: 3s, crash: {role: adjudicator}}, {id: storage, at: 20s, for: 15s, crash: {role: storage}}]");
        assertThat(writes(result, "leader").seconds()).isCloseTo(3, within(0.5));
        assertThat(result.metrics().get("rto"))
                .isCloseTo(15, within(0.5))
                .isEqualTo(rto(fault(result, "storage"), "us-east-1", "read").seconds());
    }

    @Test
    void repeatedOutagesAreCountedAndSummed() {
        RunResult result = oneRegion(
                "faults=[{id: f, at: 5s, for: 4s, every: 8s, count: 4, partition: {isolate: [us-east-1], clients: true}}]");
        RecoveryTime time = writes(result, "f");
        assertThat(time.downtime().count()).isEqualTo(4);
        assertThat(time.downtime().total())
                .as("four times 4 s, plus client timeouts")
                .isBetween(16.0, 24.0);
        assertThat(time.downtime().first()).isCloseTo(5, within(0.1));
    }

    @Test
    @Tag("slow")
    void clientsWithoutABaselineAreJudged() {
        RunResult result = twoRegions(
                "workload.two.arrivals=6/min",
                "adjudicator.promise-interval=50ms",
                "faults=[{id: f, at: 2s, region-outage: us-east-2}]");
        assertThat(rto(fault(result, "f"), "us-east-2", "write").recovered()).isFalse();
    }

    @Test
    void commitLatencyCoversTransactionsThatWrite() {
        RunResult result = twoRegions(
                "duration=10s",
                "workload.one.transactions=[{name: order, weight: 1, writes: 1}, {name: look, weight: 9, reads: 2}]");
        assertThat(result.workloads().get(0).latency().get("commit").min()).isGreaterThan(0.01);
        assertThat(result.workloads().get(0).latency().get("read-only-commit").p50())
                .isLessThan(0.005);
    }
}
