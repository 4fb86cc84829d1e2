package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.report.RunResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.run.play.Options;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Outcome;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The effects of storage splits and added replicas that users see. */
class StorageSplitTest {
    private static final String ONE_REGION = "architecture: dsql-single-region, regions: [us-east-1]";
    private static final String TWO_REGIONS =
            "architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2";
    private static final String LIGHT_LOAD = "arrivals: 40/s, transactions: {reads: 2, writes: 1}, keys: {space: 500}";

    /** Each replica serves 100 reads a second, and the clients keep all of them busy. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {at: 2s, split: {partition: 0}} | 2
        {at: 2s, split: {partition: 0}}, {at: 2s, split: {partition: 0}}, {at: 2s, split: {partition: 1}} | 4
        {at: 2s, add-replica: {partition: 0, zone: us-east-1a}}, {at: 2s, add-replica: {partition: 0, zone: us-east-1b}}, {at: 2s, add-replica: {partition: 0, zone: us-east-1c}} | 2
        """)
    void readCapacityGrows(String operations, int factor) {
        RunLog log = run(
                5,
                ONE_REGION,
                "clients: 180, connections: {pool: 180}, transactions: {reads: 1}, keys: {space: 50}",
                "operations: [" + operations + "]",
                "storage.capacity: 1, storage.read-time: 10ms, query-processor.read-timeout: 5s");

        assertThat(log.commits(1, 2)).isCloseTo(300, withinPercentage(5));
        assertThat(log.commits(4, 5)).isCloseTo(300L * factor, withinPercentage(15));
    }

    @Test
    void bulkLoadSpeedsUpWhenItsLargestPartitionIsHalved() {
        RunLog log = run(
                8,
                ONE_REGION,
                "clients: 10, transactions: {inserts: 50}",
                "operations: [{at: 1500ms, split: {partition: 0}}, {at: 3500ms, split: {partition: 0}}, {at: 5500ms, split: {partition: 1}}]",
                "storage.write-rate: 2000/s");

        assertThat(log.commits(0.5, 1.5)).isCloseTo(40, withinPercentage(5));
        assertThat(log.commits(2.5, 3.5)).isCloseTo(80, withinPercentage(5));
        assertThat(log.commits(4.5, 5.5)).isCloseTo(80, withinPercentage(5));
        assertThat(log.commits(6.5, 7.5)).isCloseTo(160, withinPercentage(5));
    }

    @Test
    void newOwnerServesSnapshotsFromBeforeTheSplit() {
        String readers =
                "arrivals: 20/s, connections: {pool: 100}, transactions: {steps: [{read: t(1)}, {work: 2s}, {read: t(2)}, {read: t(3)}]}";
        String writers = "arrivals: 20/s, transactions: {steps: [{update: [t(2), t(3)]}]}";
        RunLog log = run(
                5,
                ONE_REGION,
                readers + "}, {name: writers, " + writers,
                "tables: {t: {key: [1..4]}}\noperations: [{at: 2s, split: {partition: 0}}]",
                "");

        long done = (long) (log.splitsDone.get(0) * 1e9);
        assertThat(log.attempts)
                .filteredOn(each -> each.plan.workload == 0 && each.startedAt < 2_000_000_000L && each.endedAt > done)
                .hasSizeGreaterThan(20)
                .allMatch(each -> each.outcome == Outcome.COMMITTED);
    }

    @Test
    void splitEndsWhileAZoneStaysDown() {
        RunLog log = run(4, ONE_REGION, LIGHT_LOAD, """
                operations: [{at: 2s, split: {partition: 0}}]
                faults: [{at: 1s, zone-outage: us-east-1b}]""", "");

        assertThat(log.splitsDone)
                .singleElement()
                .satisfies(at -> assertThat(at).isLessThan(2.5));
        assertThat(log.commits(3, 4)).isGreaterThan(25);
    }

    @Test
    void evictedRegionDoesNotHoldUpSplitsAndRepeatsThemOnItsReturn() {
        RunLog log = run(10, TWO_REGIONS, "region: us-east-2, " + LIGHT_LOAD, """
                operations: [{at: 1100ms, split: {partition: 0}}, {at: 3s, split: {partition: 1}}]
                faults: [{at: 1s, for: 3s, region-outage: us-east-2}]""", """
                membership.heartbeat: 100ms, membership.detect: 500ms, membership.stable-time: 500ms, \
                membership.vote-time: 50ms, adjudicator.promise-interval: 20ms, storage.replacement-time: 500ms""");

        assertThat(log.splitsDone).hasSize(2).allMatch(at -> at < 4);
        assertThat(log.result.timeline().topology().parts())
                .anyMatch(each -> each.name().equals("storage-2.us-east-2a"));
        assertThat(log.commits(9, 10)).isGreaterThan(25);
    }

    @Test
    @Tag("long")
    void faultOfTheNewPartitionStopsOnlyItsRows() {
        RunLog log = run(
                4,
                ONE_REGION,
                "arrivals: 100/s, connections: {pool: 400}, transactions: {reads: 1}, keys: {space: 2}, retry: none",
                """
                operations: [{at: 1s, split: {partition: 0}}]
                faults: [{at: 2s, crash: {role: storage, partition: 1}}]""",
                "");

        assertThat(log.attempts)
                .filteredOn(each -> each.startedAt > 2_000_000_000L && each.outcome == Outcome.COMMITTED)
                .hasSizeGreaterThan(70)
                .allMatch(each -> each.plan.rows[0] == 0);
    }

    private static RunLog run(int seconds, String topology, String workload, String rest, String settings) {
        RunLog log = new RunLog();
        log.result =
                Told.run(Options.STANDARD.observing(log), """
                dsqlsim: 1
                duration: %ds
                topology: {%s, shards: 1, partitions: 1}
                workload: [{name: load, %s}]
                %s
                settings: {storage.split-restore-time: 100ms, storage.split-snapshot-age: 200ms, %s}
                """.formatted(seconds, topology, workload, rest, settings));
        assertThat(log.result.safety()).noneMatch(each -> each.verdict() == SafetyVerdict.VIOLATED);
        return log;
    }

    /** The ended attempts of a run, and the times in seconds at which its splits ended. */
    private static final class RunLog implements Observer {
        final List<Attempt> attempts = new ArrayList<>();
        final List<Double> splitsDone = new ArrayList<>();
        RunResult result;

        @Override
        public void ended(Attempt attempt) {
            attempts.add(attempt);
        }

        @Override
        public void noted(String type, String subject, String detail, long now) {
            if (type.equals(EventTypes.SPLIT_DONE)) {
                splitsDone.add(now / 1e9);
            }
        }

        long commits(double fromSeconds, double toSeconds) {
            return attempts.stream()
                    .filter(each -> each.outcome == Outcome.COMMITTED)
                    .filter(each -> each.endedAt >= fromSeconds * 1e9 && each.endedAt < toSeconds * 1e9)
                    .count();
        }
    }
}
