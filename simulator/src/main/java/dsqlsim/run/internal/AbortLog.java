package dsqlsim.run.internal;

import dsqlsim.txn.Outcome;
import java.util.ArrayList;
import java.util.List;

/** Counts committed and aborted attempts by the second in which they ended. Counts refer to the real load. */
public final class AbortLog {
    /** Only the seconds with an answer, in order. A run can last for weeks. */
    private final List<SecondCounts> seconds = new ArrayList<>();

    private static final class SecondCounts {
        final long second;
        long aborted;
        long answered;

        SecondCounts(long second) {
            this.second = second;
        }
    }

    /** Counts an attempt that stands for {@code weight} real ones. */
    public void add(Outcome outcome, long endedNanos, int weight) {
        if (outcome == Outcome.COMMITTED || outcome.aborted()) {
            long second = endedNanos / 1_000_000_000L;
            if (seconds.isEmpty() || seconds.get(seconds.size() - 1).second != second) {
                seconds.add(new SecondCounts(second));
            }
            SecondCounts last = seconds.get(seconds.size() - 1);
            last.answered += weight;
            last.aborted += outcome.aborted() ? weight : 0;
        }
    }

    /** Returns the abort rate of a period; null if no attempt committed or aborted in it. */
    public Double rate(double fromSeconds, double toSeconds) {
        double aborted = 0;
        double answered = 0;
        for (SecondCounts each : seconds) {
            if (each.second + 1 > fromSeconds && each.second < toSeconds) {
                aborted += each.aborted;
                answered += each.answered;
            }
        }
        return answered == 0 ? null : (Double) (aborted / answered);
    }
}
