package dsqlsim.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.ReportFormat;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Judge;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.InvalidScenario;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios in which one sample, or one fault on its own, suggests the wrong verdict or advice. */
class MisleadingVerdictsTest {
    private static final String NEW_MACHINE = "a new machine is ready";

    private static final String BASE = """
            dsqlsim: 1
            duration: 100s
            warmup: 2s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: orders, region: us-east-1, arrivals: 3/s, timeout: 2s, transactions: {reads: 1, writes: 1}}]
            """;
    private static final String GLOBAL = "topology={architecture: aurora-global, regions: [us-east-1, us-east-2]}";
    private static final String LWW = "topology={architecture: active-active-lww, regions: [us-east-1, us-east-2]}";
    private static final String FAILS_OVER = "workload.orders.routing={failover: [us-east-2]}";
    private static final String SPLIT =
            "{id: split, at: 20s, for: 45s, partition: {between: [[us-east-1], [us-east-2]]}}";
    private static final String REGION_LOST = "{id: dark, at: 60s, region-outage: us-east-1},"
            + " {id: over, at: 60s, failover: {to: us-east-2, decision-time: 10s}}";

    // ---- overlapping faults

    @Test
    void theFaultThatTakesAnOutageBeyondEveryObjectiveMissesItsOwn() throws InvalidScenario {
        RunResult result = run(
                faults(cut("a", 15, 20, "region"), cut("b", 30, 20, "region"), cut("c", 45, 20, "zone")),
                "objectives={region: {rto: 45s}, zone: {rto: 25s}}");

        assertThat(result.faults())
                .extracting(each -> each.objective().verdict())
                .containsExactly(Verdict.MET, Verdict.MET, Verdict.MISSED);
    }

    @Test
    void aFaultThatAddsLittleCanExceedTheObjective() throws InvalidScenario {
        RunResult result =
                run(faults(cut("a", 10, 58, "region"), cut("b", 12, 60, "region")), "objectives={region: {rto: 61s}}");

        assertThat(result.faults())
                .extracting(each -> each.objective().verdict())
                .containsExactly(Verdict.MET, Verdict.MISSED);
    }

    @Test
    void aHarmlessFaultNeitherCausesNorExcusesAJointOutage() throws InvalidScenario {
        String harmless = "{id: %s, at: %ds, load: {workload: orders, factor: x1}, disruption: application}";
        RunResult result = run(
                faults(
                        harmless.formatted("early", 5),
                        cut("a", 15, 20, "region"),
                        cut("b", 30, 20, "region"),
                        harmless.formatted("late", 40)),
                "objectives={region: {rto: 30s}, application: {rto: 10m}}");

        assertThat(result.faults())
                .extracting(each -> each.objective().verdict())
                .containsExactly(Verdict.MET, Verdict.MET, Verdict.MISSED, Verdict.MET);
    }

    @Test
    void aJointOutageWithinTheLargerObjectivePassesButCountsInTheMetric() throws InvalidScenario {
        RunResult result = run(
                faults(cut("a", 15, 20, "region"), cut("b", 30, 20, "zone")),
                "objectives={region: {rto: 50s}, zone: {rto: 30s}}",
                "expect=[rto < 30s, rto < 30s during b]");

        assertThat(result.faults()).allMatch(each -> each.objective().verdict() == Verdict.MET);
        assertThat(result.expectations())
                .extracting(each -> each.verdict())
                .containsExactly(Verdict.MISSED, Verdict.MET);
        assertThat(Gist.of(result)).contains("unavailable for 35", "shared between");
    }

    @Test
    @Tag("slow")
    void aFaultWithoutAnObjectiveCannotProlongAnOutageUnnoticed() throws InvalidScenario {
        for (int at : new int[] {15, 30}) {
            RunResult result = run(
                    faults(cut("a", 15, 20, "region"), cut("b", at, 50, "zone")), "objectives={region: {rto: 30s}}");

            assertThat(fault(result, "a").objective().verdict()).isEqualTo(Verdict.MET);
            assertThat(fault(result, "b").unjudged()).contains("No objective covers the outage");
        }
    }

    @Test
    void aFailoverBelongsToTheFaultThatStoppedWrites() throws InvalidScenario {
        RunResult result = run(GLOBAL, FAILS_OVER, "duration=150s", faults(SPLIT, REGION_LOST));

        assertThat(fault(result, "split").rto()).isNotEmpty().allMatch(each -> each.seconds() == 0);
        assertThat(fault(result, "dark").rto()).anyMatch(each -> each.seconds() > 20);
    }

    @Test
    void aFailoverBelongsToTheFaultAtItsOwnTime() throws InvalidScenario {
        RunResult result = run(GLOBAL, FAILS_OVER, "duration=150s", faults(cut("cut", 50, 15, "region"), REGION_LOST));
        RunResult alone = run(GLOBAL, FAILS_OVER, "duration=150s", faults(cut("cut", 50, 15, "region")));

        assertThat(fault(result, "cut").rto().get(0).parts())
                .isEqualTo(fault(alone, "cut").rto().get(0).parts());
    }

    @Test
    void aStepThatAnotherFaultOutlastsIsNotTheCause() throws InvalidScenario {
        RunResult result =
                run(faults("{id: zone, at: 10s, for: 10s, zone-outage: us-east-1a}", cut("cut", 10, 70, "region")));

        assertThat(why(result, "zone")).contains("stale DNS answers");
        assertThat(why(result, "cut"))
                .contains("clients cannot reach the database")
                .doesNotContain("DNS");
    }

    // ---- thin evidence

    @Test
    void anOutageThatRareRequestsNoticeLateIsUnknownIfItMayBeTooLong() throws InvalidScenario {
        RunResult result = run(
                GLOBAL,
                "duration=260s",
                "workload=[{name: w, arrivals: 2/min, timeout: 2s, transactions: {writes: 1}, routing: {failover: [us-east-2]}}]",
                faults(REGION_LOST.replace("60s", "100s")),
                "aurora-global.failover-time=26s",
                "objectives={region: {rto: 42s}}");

        assertThat(fault(result, "dark").rtoUnknown()).contains("the first ones met an outage");
        assertThat(Judge.of(result).status()).isEqualTo(PassStatus.UNKNOWN);
    }

    @Test
    void theHeadlineDoesNotTakeOneFailingOperationForAllRequests() throws InvalidScenario {
        RunResult result = run(
                "workload.orders={name: orders, arrivals: 10/s, timeout: 1s, retry: none, transactions:"
                        + " [{name: ok, weight: 19, reads: 1}, {name: slow, weight: 1, writes: 1, work: 3s}]}",
                faults("{id: zone, at: 60s, for: 20s, zone-outage: us-east-1c}"));

        assertThat(Gist.of(result)).startsWith("The load fails without any fault: 100 % of writes of orders");
    }

    // ---- rejected operations

    @Test
    void aRejectedOperationVerifiesNothingWhereverItIsWritten() throws InvalidScenario {
        String objectives = "objectives={application: {rto: 60s}, infrastructure: {rto: 60s}}";
        RunResult operation = run(
                "settings={aurora.readers: 0}",
                "operations=[{at: 40s, promote-reader: {to: us-east-1}}]",
                "expect=[lost == 0]",
                objectives);
        RunResult fault = run(
                "topology={regions: [us-east-1]}",
                "duration=30s",
                "settings={adjudicator.promise-interval: 200ms}",
                faults("{id: fix, at: 10s, restore: {from: point-in-time}}"),
                objectives);

        assertThat(Judge.of(operation).status()).isEqualTo(PassStatus.UNKNOWN);
        assertThat(operation.expectations().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(Judge.of(fault).status()).isEqualTo(PassStatus.UNKNOWN);
    }

    @Test
    void aRejectedUpgradeIsNotChargedWithTheOutageOfAControlRun() throws InvalidScenario {
        RunResult result = run(
                faults("{id: dark, at: 20s, for: 40s, region-outage: us-east-1}", "{id: up, at: 30s, upgrade: minor}"));

        assertThat(fault(result, "up").rto()).allMatch(each -> each.seconds() == 0);
        assertThat(fault(result, "up").rtoUnknown()).contains("was rejected");
    }

    // ---- exposure

    @Test
    @Tag("slow")
    void aReplicationBacklogIsAtRisk() throws InvalidScenario {
        String slowLink = "{id: slow, at: 20s, impair: {between: [us-east-1, us-east-2], delay: 20s}}";

        assertThat(exposure(run(GLOBAL, faults(SPLIT, REGION_LOST)))).isBetween(40.0, 41.0);
        assertThat(exposure(run(GLOBAL, faults(slowLink, REGION_LOST)))).isBetween(20.0, 21.0);
        assertThat(exposure(run(GLOBAL, faults(SPLIT, REGION_LOST), "settings={aurora-global.db-rpo: 20s}")))
                .isEqualTo(20.0);
        assertThat(exposure(run(GLOBAL, faults(SPLIT.replace("45s", "20s"), REGION_LOST))))
                .isLessThan(1.0);
    }

    @Test
    @Tag("slow")
    void onlyWritesToOneTableCanConflictInAPartition() throws InvalidScenario {
        assertThat(partitioned("{update: 'east(1)'}")).isEqualTo(Verdict.MISSED);
        assertThat(partitioned("{update: 'west(1)'}")).isEqualTo(Verdict.MET);
        assertThat(partitioned("{read: 'east(1)'}")).isEqualTo(Verdict.MET);
    }

    @Test
    void theBacklogOfAPartitionIsNotChargedToAnOlderFault() throws InvalidScenario {
        RunResult result = new ObservedRun("""
                dsqlsim: 1
                duration: 75s
                warmup: 1s
                seed: 1205
                topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
                settings: {adjudicator.promise-interval: 200ms, membership.stable-time: 10s, aurora-global.failover-time: 10s}
                workload:
                  - {name: orders, arrivals: 8/s, transactions: {reads: 1, writes: 1}, timeout: 2s, retry: none, keys: {space: 3}, routing: {failover: [us-east-2]}}
                objectives: {application: {rto: 30s, rpo: 0s, within: 1s}, infrastructure: {rto: 30s, rpo: 0s, within: 1s}, zone: {rto: 30s, rpo: 0s, within: 1s}, region: {rto: 30s, rpo: 0s, within: 1s}}
                faults:
                  - {id: first, at: 15000ms, zone-outage: us-east-1a}
                  - {id: second, at: 37921ms, for: 15s, partition: {isolate: [us-east-1], clients: true}}
                """).trial.result();

        assertThat(fault(result, "first").rpo().overwritten()).isZero();
        assertThat(fault(result, "second").rpo().overwritten()).isPositive();
    }

    private static Verdict partitioned(String stepInOhio) throws InvalidScenario {
        String workload = "{name: %s, region: %s, arrivals: 1/s, transactions: [{name: t, steps: [%s]}]}";
        RunResult result = run(
                LWW,
                "duration=50s",
                "tables={east: {key: [1..1000]}, west: {key: [1..1000]}}",
                "workload=[" + workload.formatted("a", "us-east-1", "{update: 'east(2)'}") + ", "
                        + workload.formatted("b", "us-east-2", stepInOhio) + "]",
                faults("{id: split, at: 10s, for: 20s, partition: {isolate: [us-east-2]}}"),
                "objectives={region: {rpo: 5s}}");
        return fault(result, "split").objective().verdict();
    }

    // ---- advice

    @Test
    void aSingleRegionArchitectureIsNotToldToFailOver() throws InvalidScenario {
        RunResult result = run(
                "topology.regions=[us-east-1, us-east-2]",
                faults("{id: dark, at: 10s, for: 30s, region-outage: us-east-1}"));

        assertThat(why(result, "dark")).contains("no second region");
    }

    @Test
    @Tag("slow")
    void anUnfinishedRecoveryNamesItsNextStep() throws InvalidScenario {
        RunResult result = run(GLOBAL, "duration=200s", faults(REGION_LOST.replace("10s", "120s")));

        assertThat(new String(ReportFormat.HTML.bytes(result), StandardCharsets.UTF_8))
                .contains(
                        "pending when the run ends: the failover takes its next step (due by",
                        "[aurora-global.failover-time = ");
    }

    @Test
    @Tag("slow")
    void aRepairWithoutASpareMachinePromisesNone() throws InvalidScenario {
        String topology = "topology={architecture: self-managed, regions: [us-east-1]}";
        String timers = "settings={self-managed.detect: 5s, self-managed.decide: 5s, self-managed.provision: 5m}";
        RunResult blocked = run(topology, timers, faults("{id: dark, at: 10s, region-outage: us-east-1}"));
        RunResult rebuilding = run(topology, timers, faults("{id: lost, at: 10s, crash: {role: database}}"));

        assertThat(new String(ReportFormat.HTML.bytes(blocked), StandardCharsets.UTF_8))
                .contains("no recovery step is pending", "no second region")
                .doesNotContain(NEW_MACHINE);
        assertThat(new String(ReportFormat.HTML.bytes(rebuilding), StandardCharsets.UTF_8))
                .contains("pending when the run ends: " + NEW_MACHINE);
    }

    @Test
    @Tag("slow")
    void occasionalFailuresCallForRetries() throws InvalidScenario {
        RunResult result = run(
                "topology={regions: [us-east-1]}",
                "duration=50s",
                "settings={adjudicator.promise-interval: 200ms}",
                "workload.orders={name: orders, arrivals: 10/s, retry: none, transactions: {writes: 1}}",
                faults("{id: f, at: 10s, for: 25s, conflict: {share: 25%}}"));

        assertThat(why(result, "f")).contains("the fault rejects commits");
    }

    /** A fault that keeps all clients from the database for exactly its length. */
    private static String cut(String id, int at, int seconds, String disruption) {
        return "{id: %s, at: %ds, for: %ds, partition: {isolate: [us-east-1], clients: only}, disruption: %s}"
                .formatted(id, at, seconds, disruption);
    }

    private static String faults(String... faults) {
        return "faults=[" + String.join(", ", faults) + "]";
    }

    private static RunResult run(String... overrides) throws InvalidScenario {
        return new ObservedRun(BASE, overrides).trial.result();
    }

    private static FaultResult fault(RunResult result, String id) {
        return result.faults().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static double exposure(RunResult result) {
        return fault(result, "dark").findings().exposure().seconds();
    }

    private static String why(RunResult result, String id) {
        return Story.why(result, fault(result, id)).orElse("");
    }
}
