package dsqlsim.measure.counts;

import dsqlsim.measure.counts.Latency.OpenWait;
import dsqlsim.measure.plan.SampleWeights;
import dsqlsim.txn.WaitKind;
import java.util.ArrayList;
import java.util.List;

/** Waits inside the database, per phase and, where they have one, region. */
public final class DatabaseWaits {

    private final Phases phases;
    private final SampleWeights weights;
    private final int regions;
    /** By kind and region. */
    private final List<ByPhase<Latency>> waits = new ArrayList<>();

    public DatabaseWaits(Phases phases, int regions, SampleWeights weights) {
        this.weights = weights;
        this.phases = phases;
        this.regions = Math.max(1, regions);
        for (int i = 0; i < WaitKind.values().length * this.regions; i++) {
            waits.add(new ByPhase<>(phases, Latency::new, Latency::add));
        }
    }

    public void record(WaitKind kind, int region, long nanos, long now) {
        for (int phase : phases.timedAt(Math.max(0, now - nanos))) {
            latency(phase, kind, region).record(nanos, weights.at(now - nanos));
        }
    }

    /** Records a wait that is unfinished at the end of the run, in the phases of {@code countedAt}. */
    public void recordOpen(WaitKind kind, int region, long since, long countedAt, long now) {
        int place = kind.regional ? region : 0;
        long marginNanos = OutageRules.RULES.windowNanos();
        long nanos = now - since;
        OpenWait state = nanos > latency(Phases.BEFORE, kind, place).maxNanos() + marginNanos
                ? OpenWait.HANGING
                : nanos > marginNanos ? OpenWait.LONG : OpenWait.ORDINARY;
        for (int phase : phases.timedAt(countedAt)) {
            latency(phase, kind, place).recordOpen(nanos, weights.at(since), state);
        }
    }

    /** The run is over. */
    public void finish() {
        waits.forEach(each -> each.add(Phases.WHOLE, Phases.BEFORE));
    }

    /** Of one region, or of all when it is -1. */
    public Latency get(int phase, WaitKind kind, int region) {
        if (region >= 0) {
            return latency(phase, kind, region);
        }
        Latency sum = new Latency();
        for (int r = 0; r < regions; r++) {
            sum.add(latency(phase, kind, r));
        }
        return sum;
    }

    private Latency latency(int phase, WaitKind kind, int region) {
        return waits.get(kind.ordinal() * regions + region).get(phase);
    }
}
