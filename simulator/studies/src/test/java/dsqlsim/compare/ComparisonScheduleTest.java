package dsqlsim.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.compare.DesignComparison.Depth;
import dsqlsim.parallel.StageStatus;
import dsqlsim.parallel.Tasks;
import dsqlsim.refit.Port;
import dsqlsim.report.Comparison;
import dsqlsim.report.ResultJson;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorstCase;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Observer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A comparison has the same runs in every order, and a reported row is final. */
@Tag("slow")
class ComparisonScheduleTest {
    private static final String LWW = "active-active-lww";

    private static final Scenario SCENARIO = Tiny.read("""
            dsqlsim: 1
            duration: 40s
            topology: {architecture: aurora-multi-az, regions: [us-east-1, us-east-2]}
            workload: [{region: us-east-1, arrivals: 1/s, transactions: {writes: 1}, timeout: 2s, routing: {home: us-east-1, failover: [us-east-2]}}]
            settings: {measure.pass-share: 75%}
            faults: [{at: 10s, for: 15s, region-outage: us-east-1}]
            objectives: {rto: 12s}
            """);

    private static final class RecordedRows implements ComparisonListener {
        final List<StageStatus> statuses = new ArrayList<>();
        final Map<String, WorstCase> rows = new TreeMap<>();

        @Override
        public void status(StageStatus status) {
            statuses.add(status);
        }

        @Override
        public void verdict(String architecture, Comparison alone) {
            assertThat(rows).doesNotContainKey(architecture);
            assertThat(last().stage()).isEqualTo("verdicts");
            assertThat(last().finishedRows()).isEqualTo(rows.size());
            rows.put(architecture, alone == null ? null : alone.worst().get(0));
        }

        StageStatus last() {
            return statuses.get(statuses.size() - 1);
        }
    }

    private static DesignComparison designs() {
        return Tiny.designs(SCENARIO, 2, "aurora-multi-az", LWW)
                .at(Depth.WORST_IN_FULL)
                .judgedByShare();
    }

    @Test
    @Tag("long")
    void threadsChangeNeitherTheResultNorTheNumberOfRuns() throws InterruptedException {
        List<Double> shares = new ArrayList<>();
        Comparison judged = designs().run(Tasks.IN_TURN, shares::add, null);
        Comparison expected = designs().ranged(judged, Tasks.IN_TURN);
        assertThat(shares).isSorted().endsWith(1.0);
        assertThat(expected.worst()).extracting(WorstCase::verdict).containsExactly(Verdict.MISSED, Verdict.MET);
        assertThat(expected.worst()).allMatch(each -> each.range() != null);

        List<StageStatus> ends = new ArrayList<>();
        for (int threads : List.of(1, 8)) {
            RecordedRows listener = new RecordedRows();
            Comparison comparison = designs().runWithRanges(threads, listener, null);

            assertThat(ResultJson.text(comparison)).isEqualTo(ResultJson.text(expected));
            assertThat(listener.rows.values()).containsExactlyInAnyOrderElementsOf(judged.worst());
            assertThat(listener.statuses.stream().map(StageStatus::runs)).isSorted();
            ends.add(listener.last());
        }
        assertThat(ends)
                .containsOnly(new StageStatus("ranges", 2, 2, ends.get(0).runs()));
    }

    @Test
    void aFailedArchitectureIsARowWithoutAResult() throws InterruptedException {
        Options broken = Options.STANDARD.observing(new Observer() {
            @Override
            public void promised(int place, int shard, long floor, long now) {
                throw new IllegalStateException("broken for a test"); // Only DSQL makes this call.
            }
        });
        List<Port> fits = List.of(Tiny.fit(SCENARIO, "dsql-single-region"), Tiny.fit(SCENARIO, LWW));
        RecordedRows listener = new RecordedRows();

        Comparison comparison =
                new DesignComparison(SCENARIO, fits, 1, 1, false, broken).runWithRanges(2, listener, null);

        assertThat(listener.rows).hasSize(2).containsEntry("dsql-single-region", null);
        assertThat(comparison.worst().get(0).error()).contains("broken for a test");
        assertThat(comparison.worst().get(1).range()).isNotNull();
    }

    @Test
    void anInterruptedRunIsNoFailureOfItsArchitecture() {
        Options interrupting = Options.STANDARD.observing(new Observer() {
            @Override
            public void happened(String type, int node, int shard, long epoch, long now) {
                Thread.currentThread().interrupt();
            }
        });
        DesignComparison designs = new DesignComparison(
                Tiny.scenario(), List.of(Tiny.fit(Tiny.scenario(), "dsql-multi-region")), 1, 1, true, interrupting);

        assertThatThrownBy(() -> designs.run(1, null)).isInstanceOf(InterruptedException.class);
    }
}
