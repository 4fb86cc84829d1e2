package dsqlsim.run;

import static dsqlsim.run.VerdictCases.REGION_OBJECTIVE;
import static dsqlsim.run.VerdictCases.fault;
import static dsqlsim.run.VerdictCases.globalDatabase;
import static dsqlsim.run.VerdictCases.oneRegion;
import static dsqlsim.run.VerdictCases.rto;
import static dsqlsim.run.VerdictCases.twoRegions;
import static dsqlsim.run.VerdictCases.writer;
import static dsqlsim.run.VerdictCases.writes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.RunStatus;
import dsqlsim.report.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run passes only with evidence, and each outage and loss is charged to its cause. */
class VerdictEvidenceTest {
    private static final String LOAD = "load: {workload: orders, factor: x1.1}";

    @Test
    void anOutageThatNoObjectiveCoversFailsTheRun() {
        RunResult result = oneRegion(
                "duration=20s",
                "faults=[{id: f, at: 5s, zone-outage: [us-east-1a, us-east-1b, us-east-1c]}]",
                REGION_OBJECTIVE);
        assertThat(result.verdict()).isEqualTo(RunVerdict.MISSED);
        assertThat(RunStatus.of(result)).isEqualTo(RunStatus.FAIL);
        assertThat(fault(result, "f").unjudged()).contains("'zone'", "disruption: region");
    }

    @Test
    @Tag("slow")
    void aRunWithoutExpectationsDoesNotPass() {
        RunResult result = twoRegions(
                "duration=25s",
                "faults=[{id: witness, at: 5s, region-outage: us-west-2}, {id: f, at: 10s, region-outage: us-east-2}]");
        assertThat(writes(result, "f").recovered()).isFalse();
        assertThat(result.verdict()).isEqualTo(RunVerdict.MET);
        assertThat(RunStatus.of(result)).isEqualTo(RunStatus.NOTHING_EXPECTED);
    }

    @Test
    @Tag("slow")
    void aLastingFaultAnswersForAnOutageThatStartsAfterALaterOne() {
        RunResult result = oneRegion(
                "duration=60s",
                "workload.orders.connections={pool: 20, max-age: 20s}",
                "faults=[{id: name, at: 5s, for: 45s, disruption: region, dns: {what: empty, target: us-east-1}}, {id: busy, at: 7s, for: 2s, "
                        + LOAD + "}]",
                REGION_OBJECTIVE);
        assertThat(writes(result, "name").seconds()).isGreaterThan(20);
        assertThat(fault(result, "name").objective().verdict()).isEqualTo(Verdict.MISSED);
        assertThat(fault(result, "busy").rto()).isNotEmpty().allMatch(each -> each.seconds() == 0);
    }

    @Test
    @Tag("long")
    void aFaultThatDoesNotProlongAnOutageIsNotChargedWithIt() {
        RunResult result = twoRegions(
                "duration=55s",
                "settings={adjudicator.election-timeout: 2s..2.5s, membership.stable-time: 25s}",
                "faults=[{id: dark, at: 5s, for: 15s, region-outage: us-east-2}, {id: leaders, at: 19.8s, for: 8s, crash: {role: adjudicator-leader}}]");
        RecoveryTime evicted = rto(fault(result, "dark"), "us-east-2", "write");
        assertThat(evicted.parts().get("fault")).isCloseTo(15, within(0.1));
        assertThat(evicted.downtime().sharedWith()).isEmpty();
        assertThat(rto(fault(result, "leaders"), "us-east-2", "write").seconds())
                .isZero();
        assertThat(writes(result, "leaders").seconds()).isBetween(2.0, 4.0);
    }

    @Test
    void aHarmlessFaultDuringAnOutageIsClearedByControlRuns() {
        RunResult result = globalDatabase(
                "duration=90s",
                "faults=[{id: dark, at: 5s, region-outage: us-east-1}, {id: busy, at: 15s, " + LOAD + "}]",
                "operations=[{at: 10s, failover: {to: us-east-2}}]",
                "objectives={region: {rto: 80s}, application: {rto: 5s}}");
        assertThat(result.faults()).extracting(FaultResult::id).containsExactly("dark", "busy");
        assertThat(writes(result, "dark").downtime().evidence().without()).containsExactly("busy");
        assertThat(fault(result, "busy").objective().verdict()).isEqualTo(Verdict.MET);
        assertThat(writes(result, "busy").seconds()).isZero();
    }

    @Test
    @Tag("slow")
    void connectionsThatFailDuringAnOutageBelongToItsCause() {
        RunResult result = duringZoneOutage("for: 2s, " + LOAD, "seed=1");
        assertThat(rto(fault(result, "zone"), "us-east-1", "connect").seconds()).isGreaterThan(10);
        assertThat(RunStatus.of(result)).isEqualTo(RunStatus.PASS);
    }

    /** With the first seed, ten connection attempts reach the old address just before service returns. */
    @Test
    @Tag("long")
    void theSeedDoesNotMakeAHarmlessFaultProlongAnOutage() {
        List<Long> seeds = new ArrayList<>(List.of(5765646870572033188L));
        LongStream.range(0, 10).forEach(seeds::add);
        for (long seed : seeds) {
            RunResult result = duringZoneOutage("for: 2s, " + LOAD, "seed=" + seed);
            assertThat(RunStatus.of(result)).as("seed " + seed).isEqualTo(RunStatus.PASS);
        }
    }

    @Test
    void failingConnectionsDoNotExcuseAHarmfulFault() {
        RunResult result = duringZoneOutage("for: 30s, disruption: application, pause: {role: storage}", "seed=1");
        assertThat(fault(result, "busy").objective().verdict()).isEqualTo(Verdict.MISSED);
    }

    private static RunResult duringZoneOutage(String fault, String seed) {
        return VerdictCases.run(
                "{architecture: aurora-multi-az, regions: [us-east-1]}",
                "{name: orders, region: us-east-1, transactions: {writes: 1}, clients: {count: 20, think: 1s}}",
                "duration=60s",
                seed,
                "faults=[{id: zone, at: 10s, zone-outage: us-east-1a}, {id: busy, at: 13s, " + fault + "}]",
                "objectives={zone: {rto: 1m}, application: {rto: 5s}}");
    }

    @Test
    void aRareClientThatSucceedsAfterOneTimeoutHasRecovered() {
        RunResult result = VerdictCases.run(
                "{regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1}",
                writer("busy", "us-east-1", "10/s") + ", "
                        + VerdictCases.workload(
                                "rare", "us-east-2", "schedule: [{at: 1s, writes: [1]}, {at: 25s, writes: [2]}]"),
                "duration=50s",
                "workload.rare.routing={home: us-east-2, failover: [us-east-1]}",
                "settings={routing.failures: 1}",
                "faults=[{id: f, at: 4s, region-outage: us-east-2}]",
                REGION_OBJECTIVE);
        assertThat(rto(fault(result, "f"), "us-east-2", "write").seconds()).isBetween(1.0, 7.0);
    }

    @Test
    void aSwitchoverIsNotChargedToAnEarlierFault() {
        RunResult result = globalDatabase(
                "duration=100s",
                "faults=[{id: zone, at: 5s, for: 5s, zone-outage: us-east-2c}]",
                "operations=[{at: 30s, switchover: {to: us-east-2}}]",
                "objectives={zone: {rto: 10s}, region: {rto: 1m}}");
        assertThat(writes(result, "zone").seconds()).isZero();
        assertThat(writes(result, "switchover").seconds()).isGreaterThan(15);
        assertThat(RunStatus.of(result)).isEqualTo(RunStatus.PASS);
    }

    @Test
    void aFailoverIsJudgedLikeAFault() {
        RunResult result = globalDatabase(
                "duration=70s",
                "aurora-global.lag=500ms",
                "aurora-global.fence-time=0s",
                "aurora-global.fence-wait=0s",
                "operations=[{at: 10s, failover: {to: us-east-2}}]",
                REGION_OBJECTIVE);
        FaultResult failover = fault(result, "failover");
        assertThat(failover.rpo().lost()).isPositive();
        assertThat(failover.objective().rtoVerdict()).isEqualTo(Verdict.MISSED);
        assertThat(failover.objective().rpoVerdict()).isEqualTo(Verdict.MISSED);
        assertThat(result.phases().get(0).to())
                .as("the end of normal operation")
                .isEqualTo(10);
    }

    @Test
    void aRejectedOperationIsNoFault() {
        RunResult result = oneRegion("duration=5s", "operations=[{at: 2s, failover: {to: us-east-1}}]");
        assertThat(result.faults()).isEmpty();
        assertThat(result.phases())
                .singleElement()
                .satisfies(each -> assertThat(each.to()).isEqualTo(5));
    }

    @Test
    @Tag("slow")
    void theRtoIsUnknownIfTheRunEndsTooEarly() {
        for (String at : new String[] {"7.2s", "5s"}) {
            RunResult result = twoRegions(
                    "duration=8s",
                    "faults=[{id: f, at: " + at + ", region-outage: us-east-2}]",
                    REGION_OBJECTIVE,
                    "expect=[rto < 1m]");
            assertUnknown(result, "the run ended");
            assertThat(fault(result, "f").rto().isEmpty())
                    .as("no outage was seen yet")
                    .isEqualTo(at.equals("7.2s"));
            assertThat(result.expectations().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(result.expectations().get(0).found()).startsWith("the run ended");
        }
    }

    @Test
    void theRtoIsUnknownIfNoRequestMetTheFault() {
        RunResult result = VerdictCases.run(
                "{architecture: aurora-multi-az, regions: [us-east-1]}",
                "{name: orders, region: us-east-1, schedule: [{at: 1s, writes: [1]}, {at: 2s, writes: [2]}, {at: 3s, writes: [3]}]}",
                "faults=[{id: f, at: 5s, for: 12s, zone-outage: us-east-1c}]",
                "objectives={zone: {rto: 10m}}");
        assertUnknown(result, "no request was sent for 35 s");
    }

    @Test
    @Tag("slow")
    void aFaultIsNotBlamedForASystemThatWasFailingBefore() {
        RunResult result = oneRegion(
                "duration=25s",
                "workload.orders.retry=none",
                "workload.orders.keys={space: 1}",
                "workload.orders.transactions={writes: 1, work: 300ms}",
                "faults=[{id: f, at: 10s, for: 5s, disruption: region, " + LOAD + "}]",
                REGION_OBJECTIVE);
        assertUnknown(result, "the system was failing before the fault");
        assertThat(fault(result, "f").failingBefore()).isGreaterThan(0.7);
    }

    private static void assertUnknown(RunResult result, String reason) {
        FaultResult fault = fault(result, "f");
        assertThat(fault.rtoUnknown()).startsWith(reason);
        assertThat(fault.rto()).allMatch(each -> each.seconds() == null && !each.recovered());
        assertThat(fault.objective().rtoVerdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.metrics()).doesNotContainKey("rto");
        assertThat(result.verdict()).isEqualTo(RunVerdict.MISSED);
        assertThat(RunStatus.of(result)).isEqualTo(RunStatus.UNKNOWN);
    }

    @Test
    void onlyWritesThatTheFaultCausedToBeOverwrittenCountTowardsTheRpo() {
        RunResult cut = activeActive("partition: {between: [[us-east-1], [us-east-2]]}");
        assertThat(fault(cut, "f").rpo().overwritten()).isPositive().isLessThan(cut.overwritten());
        assertThat(fault(cut, "f").rpo().lost()).isZero();
        assertThat(fault(cut, "f").objective().rpoVerdict()).isEqualTo(Verdict.MISSED);
        RunResult harmless = activeActive("disruption: region, " + LOAD);
        assertThat(harmless.overwritten()).isPositive();
        assertThat(RunStatus.of(harmless)).isEqualTo(RunStatus.PASS);
    }

    private static RunResult activeActive(String fault) {
        return VerdictCases.run(
                "{architecture: active-active-lww, regions: [us-east-1, us-east-2]}",
                writer("orders", "us-east-1", "10/s") + ", " + writer("other", "us-east-2", "10/s"),
                "workload.orders.keys={space: 50}",
                "workload.other.keys={space: 50}",
                "faults=[{id: f, at: 10s, for: 15s, " + fault + "}]",
                REGION_OBJECTIVE);
    }

    @Test
    void objectivesAndExpectationsShareOneRpo() {
        RunResult result = globalDatabase(
                "faults=[{id: f, at: 10s, region-outage: us-east-1}]",
                REGION_OBJECTIVE,
                "expect=[rpo == 0s, lost == 0, unavailable > 0]");
        assertThat(result.expectations())
                .extracting(each -> each.verdict())
                .containsExactly(Verdict.MISSED, Verdict.MET, Verdict.MET);
        assertThat(fault(result, "f").objective().rpoVerdict()).isEqualTo(Verdict.MISSED);
        assertThat(fault(result, "f").rpo().seconds())
                .isEqualTo(result.metrics().get("rpo"))
                .isBetween(1.0, 2.5);
    }

    @Test
    @Tag("slow")
    void theTimerThatFiredIsNamed() {
        assertThat(detectionTimer("3s")).isEqualTo("membership.detect");
        assertThat(detectionTimer("20s")).isEqualTo("adjudicator.takeover-timeout");
    }

    @Test
    @Tag("slow")
    void failedCandidaciesInAnIsolatedRegionDoNotEndDetection() {
        RunResult result = twoRegions(
                "duration=16s",
                "settings={membership.detect: 20s}",
                "faults=[{id: f, at: 4s, partition: {isolate: [us-east-2]}}]");
        assertThat(writes(result, "f").parts().get("detect")).isCloseTo(5, within(0.5));
    }

    private static String detectionTimer(String detect) {
        RunResult result = twoRegions(
                "duration=16s",
                "settings={membership.detect: " + detect + "}",
                "faults=[{id: f, at: 4s, region-outage: us-east-2}]");
        return writes(result, "f").downtime().timers().get("detect");
    }
}
