package dsqlsim.measure;

import dsqlsim.kernel.internal.LoadScale;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import java.util.Arrays;

/** The usage of the real load behind a scale model. Each attempt counts with its weight. */
final class RealUsage {
    private final LoadScale scale;
    private final Phases phases;
    private final PhaseUsage[] byPhase;

    private static final class PhaseUsage {
        final TransactionSizes sizes = new TransactionSizes();
        long reading;
        long writing;
        long rowsWritten;
        long fruitless;
        long statements;
    }

    RealUsage(LoadScale scale, Phases phases) {
        this.scale = scale;
        this.phases = phases;
        byPhase = new PhaseUsage[Phases.BEFORE + 1];
        Arrays.setAll(byPhase, phase -> new PhaseUsage());
    }

    /** Only the whole run and the time before the first fault are billed. */
    void ended(int phase, Attempt attempt) {
        if (phase >= byPhase.length) {
            return;
        }
        PhaseUsage usage = byPhase[phase];
        Plan plan = attempt.plan;
        long weight = scale.weight(plan.workload, plan.kind);
        usage.sizes.add(attempt, weight);
        usage.statements += attempt.answered == 0 ? 0 : weight * (plan.statementOf(attempt.answered - 1) + 1);
        if (attempt.outcome == Outcome.COMMITTED && plan.readOnly()) {
            usage.reading += weight;
        } else if (attempt.outcome == Outcome.COMMITTED) {
            usage.writing += weight;
            usage.rowsWritten += weight * plan.writes();
        } else if (attempt.outcome.aborted() || attempt.outcome == Outcome.UNKNOWN) {
            usage.fruitless += weight;
        }
    }

    Usage of(int phase, long endNanos) {
        PhaseUsage usage = byPhase[phase];
        return new Usage(
                phases.name(phase),
                phases.lengthNanos(phase, endNanos) / 1e9,
                usage.reading,
                usage.writing,
                usage.rowsWritten,
                usage.fruitless,
                usage.statements,
                usage.sizes.all());
    }
}
