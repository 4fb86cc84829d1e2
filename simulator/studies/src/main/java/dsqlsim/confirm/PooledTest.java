package dsqlsim.confirm;

import dsqlsim.metric.BadSamples;
import dsqlsim.report.AbortSample;
import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.PooledShare;
import dsqlsim.report.Verdict;
import dsqlsim.run.conclude.RunLimits.LimitReading;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Judges a steady share or percentile on the requests of all runs. Such a figure describes the system, so one short run may miss it.
 *
 * @param readings the readings so far, which the caller extends. Each must have a steady sample.
 */
record PooledTest(List<LimitReading> readings) {
    /** Each look at the interval is a chance of an error, so the test looks only when the runs have doubled. Fewer runs show little variance. */
    private static final int FIRST_LOOK = 10;

    private static final int LAST_LOOK = 320;

    /** A figure that is closer to its limit than this part of the limit is taken to be that far away, to keep a duration finite. */
    private static final double LEAST_DISTANCE = 0.02;

    /** The deciding duration has this much room, because the distance from the limit is itself an estimate. */
    private static final double DURATION_ROOM = 2;

    /** Returns the number of runs at the next look. */
    int nextLook() {
        int look = FIRST_LOOK;
        while (look <= readings.size()) {
            look *= 2;
        }
        return look;
    }

    /** Returns null while further runs are needed. */
    @Nullable
    Verdict verdict() {
        if (readings.size() >= LAST_LOOK) {
            return finalVerdict();
        }
        boolean looks = readings.size() >= FIRST_LOOK && 2 * readings.size() == nextLook();
        Verdict verdict = looks ? byInterval() : Verdict.UNKNOWN;
        // A rare event can harm many requests of one run, so a pass needs as many runs as any other.
        boolean early = verdict == Verdict.MET && readings.size() < Confirmation.ENOUGH_RUNS;
        return verdict == Verdict.UNKNOWN || early ? null : verdict;
    }

    /** Returns the verdict if no run follows. Enough runs without any bad sample pass, as they would pass a limit of zero. */
    Verdict finalVerdict() {
        return readings.size() >= Confirmation.ENOUGH_RUNS && pooled().rate() == 0 ? Verdict.MET : byInterval();
    }

    private Verdict byInterval() {
        List<Double> interval = pooled().interval();
        if (interval.getFirst() > allowed()) {
            return Verdict.MISSED;
        }
        return interval.getLast() <= allowed() ? Verdict.MET : Verdict.UNKNOWN;
    }

    PooledShare result(double runSeconds) {
        AbortSample all = pooled();
        List<Double> interval = all.interval();
        Long duration = null;
        if (finalVerdict() == Verdict.UNKNOWN) {
            // The width of the interval falls with the square root of the samples.
            double error = all.rate() > allowed() ? all.rate() - interval.getFirst() : interval.getLast() - all.rate();
            double factor = error / Math.max(Math.abs(all.rate() - allowed()), LEAST_DISTANCE * allowed());
            duration = (long) Math.ceil(DURATION_ROOM * Math.max(1, factor * factor)) * (long) Math.ceil(runSeconds);
        }
        return new PooledShare(
                readings.getFirst().steady().kind(),
                all.attempts(),
                all.rate(),
                interval.getFirst(),
                interval.getLast(),
                allowed(),
                duration);
    }

    private double allowed() {
        return readings.getFirst().steady().allowed();
    }

    private AbortSample pooled() {
        return AbortSample.pooled(readings.stream()
                .map(LimitReading::steady)
                .map(BadSamples::sample)
                .toList());
    }
}
