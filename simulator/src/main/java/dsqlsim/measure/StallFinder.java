package dsqlsim.measure;

import java.util.ArrayList;
import dsqlsim.txn.Attempt;
import java.util.List;
import dsqlsim.txn.Outcome;
import static dsqlsim.measure.OutageRules.RULES;

/**
 * Finds the stalls of a series: times in which attempts waited or failed, and none succeeded. {@link RequestJudge} compares latencies with
 * the usual ones, so a queue before or after a stall can hide the stall from it. This class looks only at the gaps between successes.
 */
final class StallFinder {
    /** The time between two successes. */
    private static final class SuccessGap {
        long startNanos;
        long endNanos = FaultWindows.NEVER;

        /** The time for which the preceding success used its connection, without the client's work. */
        long serviceNanos;

        /** The successes per second up to the gap. */
 double rate;

/** The span of the waits and failures in the gap. */
        long from = FaultWindows.NEVER;

        long to;

        void include(long waitFrom, long waitTo) {
            from = Math.min(from, Math.max(startNanos, waitFrom));
            to = Math.max(to, waitTo);
        }

        long nanos() {
            return Math.max(0, Math.min(to, endNanos) - from);
        }
    }

    private final long marginNanos;

    /** The gaps with a stall, and the latest long gap. The oldest attempt of that gap may not have ended yet. */
    private final List<SuccessGap> gaps = new ArrayList<>();

    private SuccessGap current = new SuccessGap();
private long successes;

    /** {@code marginNanos} is the smallest latency margin of any objective. */
    StallFinder(long marginNanos) {
        this.marginNanos = marginNanos;
    }

    /** Records an attempt. An abort is neither a success nor a failure, because conflicts also occur in normal operation. */
    void ended(Attempt attempt) {
        if (attempt.outcome.aborted()) {
            return;
        }
        long now = attempt.endedAt;
        long workNanos = attempt.plan.workNanos;
        for (int statement = 0; statement < attempt.plan.statements; statement++) {
            workNanos += attempt.plan.pauseBefore(statement);
        }
        long due = Math.min(now, attempt.startedAt + workNanos);
        boolean succeeded = attempt.outcome == Outcome.COMMITTED && !attempt.wrongData;
        long began = Math.max(attempt.startedAt, attempt.beganAt);
        if (!succeeded || now - due > marginNanos) {
            // An attempt that hangs while others succeed says nothing about the later gaps.
            long overdue = began + workNanos + marginNanos;
            for (int i = gaps.size(); i >= 0 && gap(i).endNanos > due; i--) {
                if (gap(i).startNanos <= overdue) {
                    gap(i).include(due, now);
                }
            }
        }
        if (succeeded) {
            long serviceNanos = now - began - workNanos;
            // A prompt transaction shows that the database has served since it began.
            close(serviceNanos <= marginNanos ? began : now);
            current.startNanos = now;
 successes++;
current.rate = successes * 1e9 / Math.max(1, now);
            current.serviceNanos = serviceNanos;
        }
    }

    private SuccessGap gap(int index) {
return index == gaps.size() ? current : gaps.get(index);
}

private void close(long endNanos) {
        if (endNanos - current.startNanos > marginNanos) {
            if (!gaps.isEmpty() && gaps.get(gaps.size() - 1).nanos() <= marginNanos) {
                gaps.remove(gaps.size() - 1);
            }
            current.endNanos = endNanos;
            gaps.add(current);
            current = new SuccessGap();
        }
        current.from = FaultWindows.NEVER;
    }

    /** Returns the stalls after the first fault that ended, and that exceed those of normal operation by more than a margin. */
    List<Period> stalls(FaultWindows windows, long withinNanos, SlowPeriods slow) {
        long normalNanos = 0;
        List<Period> stalls = new ArrayList<>();
        for (SuccessGap gap : gaps) {
            long to = Math.min(gap.to, gap.endNanos);
            if (to <= windows.next(0)) {
                // The first gap includes the opening of the pool.
                normalNanos = gap.startNanos == 0 ? 0 : Math.max(normalNanos, gap.nanos());
            } else if (gap.nanos() > withinNanos + Math.min(withinNanos, gap.serviceNanos) + 2 * normalNanos && !(slow.overlaps(new Period(gap.from, to)) && isUsualWhenSlow(gap))) {
                long injected = windows.last(gap.from);
                boolean sinceFault = injected >= gap.startNanos - withinNanos && gap.from - injected < RULES.lastingNanos();
                stalls.add(new Period(sinceFault ? injected : gap.from, to));
            }
        }
        return stalls;
    }

    /** Slow service has gaps too: as long as a transaction if clients run in step, and by chance if requests are rare. */
    private static boolean isUsualWhenSlow(SuccessGap gap) {
        return gap.nanos() <= RULES.latencySpread() * gap.serviceNanos || gap.rate * gap.nanos() / 1e9 <= RULES.significance();
    }
}
