package dsqlsim.measure;

import dsqlsim.kernel.internal.LoadScale;
import dsqlsim.measure.internal.counts.Tally;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Plan;

/** The usage of the real load behind a scale model. Each attempt counts with its weight. */
final class RealUsage {
    private final LoadScale scale;
    /** By phase. */
    private final Tally[] tallies = {new Tally(), new Tally()};

    private final long[] statements = new long[tallies.length];

    RealUsage(LoadScale scale) {
        this.scale = scale;
    }

    /** Only the whole run and the time before the first fault are billed. */
    void ended(int phase, Attempt attempt) {
        if (phase >= tallies.length) {
            return;
        }
        Plan plan = attempt.plan;
        long weight = scale.weight(plan.workload, plan.kind);
        tallies[phase].ended(attempt.outcome, plan.writes(), weight);
        tallies[phase].sizes.add(attempt, weight);
        statements[phase] += attempt.answered == 0 ? 0 : weight * (plan.statementOf(attempt.answered - 1) + 1);
    }

    Usage of(Recorder recorder, int phase) {
        return Usage.of(recorder, phase, tallies[phase], statements[phase]);
    }
}
