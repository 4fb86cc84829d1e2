package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.generator.Budget;
import dsqlsim.explore.generator.ShardSplitTrial;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.txn.Observer;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Aims faults at each step of a shard split. A control run gives the times of the steps. A run with a fault is identical up to the
 * fault, so the fault meets the step. Every run must be safe and finish its splits, and every new shard must commit.
 */
@Tag("long")
class ShardSplitCampaignTest {
    private static final List<String> STEPS = List.of("elect", "drain", "record", "done");

    @ParameterizedTest(name = "{0} peers")
    @ValueSource(ints = {1, 2, 3})
    @Searched(SearchArea.SAFETY)
    void everySplitIsSafeAndFinishes(int peers) throws Exception {
        for (int seed : Campaign.seeds(1)) {
            ShardSplitTrial trial = new ShardSplitTrial(10L * seed + peers, peers);
            SplitLog control = check(trial.cluster(trial.undisturbedMillis()));
            assertThat(control.names).startsWith(STEPS.toArray(String[]::new)).hasSize(12);

            for (int step = 0; step < control.times.size(); step++) {
                if (step % 3 == (seed + peers - 1) % 3) {
                    String faults = trial.faults(step, step / STEPS.size(), control.times.get(step));
                    String text = trial.cluster(trial.disturbedMillis()) + faults;
                    SplitLog log = check(text);
                    assertThat(log.newShardsThatCommitted).as(text).isEqualTo(log.newShards);
                }
            }
        }
    }

    private static SplitLog check(String text) throws Exception {
        Campaign.input("scenario.yaml", text);
        SplitLog log = new SplitLog();

        CheckedRun.Result result = CheckedRun.run(CheckedRun.read(text), Budget.ANY, log);

        assertThat(result.violations()).as(text).isEmpty();
        assertThat(log.names).as(text).filteredOn("done"::equals).hasSize(ShardSplitTrial.SPLITS);

        return log;
    }

    /** The steps of all splits, in order. */
    static final class SplitLog implements Observer {
        final List<String> names = new ArrayList<>();
        final List<Long> times = new ArrayList<>();
        long newShards;
        long newShardsThatCommitted;

        @Override
        public void noted(String type, String subject, String detail, long now) {
            if (type.equals(EventTypes.SPLIT_STEP) || type.equals(EventTypes.SPLIT_DONE)) {
                names.add(type.equals(EventTypes.SPLIT_DONE) ? "done" : detail);
                times.add(now);
            }
        }

        @Override
        public void journal(int shard, int members, int quorum) {
            if (!names.isEmpty()) {
                newShards |= 1L << shard;
            }
        }

        @Override
        public void appended(int shard, long epoch, long sequence, long timestamp, long attempt, int[] rows, long now) {
            if (attempt >= 0) {
                newShardsThatCommitted |= newShards & (1L << shard);
            }
        }
    }
}
