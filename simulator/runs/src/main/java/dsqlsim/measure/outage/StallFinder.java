package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.Period;
import dsqlsim.txn.Attempt;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the stalls of a series: times in which attempts waited or failed, and none succeeded. {@link RequestJudge} compares latencies with
 * the usual ones, so a queue before or after a stall can hide the stall from it. This class looks only at the gaps between successes.
 */
final class StallFinder {
    /** Under an objective below a second, waits are recorded from this fraction of it. Few requests wait through the whole of such a pause. */
    static final int FINE_STEPS = 4;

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

        /** True if an attempt failed in the gap. */
        boolean hasFailure;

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

    /** True if the run ended while an attempt was overdue. */
    private boolean unfinished;

    /** {@code marginNanos} is the smallest latency margin of any objective. */
    StallFinder(long marginNanos) {
        this.marginNanos = marginNanos;
    }

    /** Records an attempt. A conflict is neither a success nor a failure, because it also occurs in normal operation. */
    void ended(Attempt attempt, WorkloadProgress workload) {
        if (attempt.outcome.aborted() && !attempt.abortInjected) {
            return;
        }
        long now = attempt.endedAt;
        long workNanos = WorkloadProgress.workNanos(attempt.plan);
        long began = Math.max(attempt.startedAt, attempt.beganAt);
        if (!WorkloadProgress.succeeded(attempt)) {
            waited(Math.min(now, attempt.startedAt + workNanos), now, began + workNanos);
            current.hasFailure |= current.to == now;
            return;
        }
        long serviceNanos = now - began - workNanos;
        if (began - attempt.startedAt > marginNanos) {
            Period stop = workload.lastStop();
            waited(Math.max(attempt.startedAt, stop.from()), Math.min(began, stop.to()), began);
        }
        if (serviceNanos > marginNanos && !waitedInEarlierStall(attempt)) {
            waited(began + workNanos, now, began + workNanos);
        }
        // A stall could fit into the client's work, so long work does not show that the database served.
        boolean prompt = Math.max(serviceNanos, workNanos) <= marginNanos;
        close(prompt ? servedSince(attempt, began, serviceNanos) : now);
        current.startNanos = now;
        successes++;
        current.rate = successes * 1e9 / Math.max(1, now);
        current.serviceNanos = serviceNanos;
    }

    /**
     * Returns the time since which a prompt attempt shows that the database has served. That is its start, unless its request was open
     * during a stall. Then its delay beyond the preceding service time is the last part of that stall.
     */
    private long servedSince(Attempt attempt, long began, long serviceNanos) {
        if (current.nanos() <= marginNanos || attempt.offeredAt >= current.to) {
            return began;
        }
        long resumed = began + Math.max(0, serviceNanos - current.serviceNanos);
        current.to = Math.max(current.to, resumed);
        return resumed;
    }

    /** A stall before the client's long work delays the success into a later gap. That gap must not count the stall again. */
    private boolean waitedInEarlierStall(Attempt attempt) {
        long resumed = attempt.endedAt - attempt.plan.workNanos;
        if (attempt.plan.workNanos <= marginNanos || attempt.endedAt - attempt.commitSentAt > marginNanos) {
            return false;
        }
        for (int i = gaps.size() - 1; i >= 0 && gap(i).endNanos + marginNanos > resumed; i--) {
            if (gap(i).nanos() > marginNanos && gap(i).startNanos <= attempt.beganAt + marginNanos) {
                return true;
            }
        }
        return false;
    }

    /** Records an attempt that has been waiting since {@code due} when the run ends. */
    void unfinished(long due, long runEnd) {
        waited(due, runEnd, due);
        unfinished = current.to == runEnd;
    }

    /** An attempt that hangs beyond {@code due} while others succeed says nothing about the later gaps. */
    private void waited(long from, long to, long due) {
        for (int i = gaps.size(); from <= to && i >= 0 && gap(i).endNanos > from; i--) {
            if (gap(i).startNanos <= Math.min(to, due + marginNanos)) {
                gap(i).include(from, to);
            }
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
        current.hasFailure = false;
    }

    /** Returns the stalls after the first fault that exceed those of normal operation, and the preceding service time, by more than a margin. */
    List<Period> stalls(FaultWindows windows, long withinNanos, SlowPeriods slow) {
        boolean fine = withinNanos < RULES.windowNanos() && marginNanos <= withinNanos / FINE_STEPS;
        long normalNanos = 0;
        List<Period> stalls = new ArrayList<>();
        // After a failure, a request can be in its backoff or in the client's work when the run ends. No attempt is
        // overdue then.
        for (int i = 0; i < gaps.size() + (unfinished || (current.hasFailure && successes > 0) ? 1 : 0); i++) {
            SuccessGap gap = gap(i);
            long to = Math.min(gap.to, gap.endNanos);
            long injected = windows.last(gap.from);
            boolean waitedSinceFault = fine
                    && injected >= gap.startNanos
                    && gap.from - injected < withinNanos
                    && gap.nanos() > marginNanos + gap.serviceNanos;
            if (to <= windows.next(0)) {
                // The first gap includes the opening of the pool.
                normalNanos = gap.startNanos == 0
                        ? 0
                        : Math.max(normalNanos, fine && gap.nanos() <= withinNanos ? 0 : gap.nanos());
            } else if ((waitedSinceFault ? to - injected : gap.nanos())
                            > withinNanos + gap.serviceNanos + 2 * normalNanos
                    && !(slow.mayExplainGap(new Period(gap.from, to)) && isUsualWhenSlow(gap))) {
                boolean sinceFault = injected >= Math.max(0, gap.startNanos - withinNanos)
                        && gap.from - injected < RULES.lastingNanos();
                stalls.add(new Period(
                        sinceFault ? injected : gap.from, i == gaps.size() && unfinished ? FaultWindows.NEVER : to));
            }
        }
        return stalls;
    }

    /** Returns the times in which attempts kept failing and none succeeded. They are unserved even if no fault is to blame. */
    List<Period> failures(long withinNanos) {
        return IntStream.rangeClosed(0, gaps.size())
                .mapToObj(this::gap)
                .filter(gap -> gap.hasFailure && gap.nanos() > withinNanos + gap.serviceNanos)
                .map(gap -> new Period(gap.from, gap.from + gap.nanos()))
                .toList();
    }

    /** Slow service has gaps too: as long as a transaction if clients run in step, and by chance if requests are rare. */
    private static boolean isUsualWhenSlow(SuccessGap gap) {
        return gap.nanos() <= RULES.latencySpread() * gap.serviceNanos
                || gap.rate * gap.nanos() / 1e9 <= RULES.significance();
    }
}
