package dsqlsim.report;

import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.Confirmation.LimitBasis;
import dsqlsim.report.Confirmation.PooledShare;
import dsqlsim.text.Figures;
import java.util.List;

/** Words the verdict of further seeds on one limit, for every output. */
public final class ConfirmationText {
    private ConfirmationText() {}

    /** Returns the name of a limit as the object of a sentence. */
    public static String name(StatedLimit limit) {
        return switch (limit.kind()) {
            case RTO -> "the RTO objective of " + limit.subject();
            case RPO -> "the RPO objective of " + limit.subject();
            case EXPECTATION -> "'" + limit.subject() + "'";
            case COVERAGE -> "the rule that an objective covers every outage and data loss";
        };
    }

    /** Returns the figures over the seeds, such as {@code 3.1 s to 4.4 s in 20 runs}; empty if there was only one run. */
    public static String range(ConfirmedLimit of) {
        if (of.runs() == 1 || of.least() == null) {
            return "";
        }
        return range(of.least(), of.most(), of.unit(), of.runs()) + (of.estimated() ? ", estimated" : "");
    }

    public static String range(double least, double most, String unit, int runs) {
        String low = Figures.value(least, unit);
        String high = Figures.value(most, unit);
        return (low.equals(high) ? low + " in all " : low + " to " + high + " in ") + Figures.counted(runs, "run");
    }

    /** Returns the range, and the misses beside the share that may miss. {@code required} is the share of runs that must pass. */
    public static String seeds(ConfirmedLimit of, double required) {
        String range = of.runs() > 1 && of.least() == null ? Figures.counted(of.runs(), "run") : range(of);
        PooledShare pool = of.pooled();
        if (pool != null && (of.missed() > 0 || of.verdict() != Verdict.MET)) {
            return range + "; pooled, " + counted(pool) + ", and " + Figures.share(pool.allowed()) + " may";
        }
        return of.missed() == 0
                ? range
                : range + misses(of.missed()) + "; up to " + Figures.share(1 - required) + " may miss";
    }

    /** Returns the clause that follows a count of runs; empty without a miss. */
    public static String misses(int runs) {
        return runs == 0 ? "" : ", of which " + runs + (runs == 1 ? " misses" : " miss");
    }

    /** Returns a clause that names a limit, and says why it did not pass. */
    public static String reason(ConfirmedLimit of) {
        return reason(of, name(of.limit())) + (of.pooled() == null ? "" : ": " + pooled(of, of.pooled()));
    }

    /** Returns a shorter clause, for a line that already names the limit. */
    public static String briefReason(ConfirmedLimit of) {
        return reason(of, "it");
    }

    private static String reason(ConfirmedLimit of, String name) {
        if (of.doubt() != null) {
            return of.doubt().clause();
        }
        if (of.pooled() != null) {
            return "the requests of " + Figures.counted(of.runs(), "run")
                    + (of.verdict() == Verdict.MISSED ? " together miss " : " cannot verify ") + name;
        }
        String missed = of.missed() + " of " + of.runs() + " seeds " + (of.missed() == 1 ? "misses " : "miss ") + name;
        if (of.verdict() == Verdict.MISSED) {
            return missed;
        }
        if (of.unknown() > of.missed()) {
            return of.unknown() + " of " + of.runs() + " seeds cannot verify " + name;
        }
        if (of.basis() != LimitBasis.BUDGET) {
            return missed + ", which is too close to the tolerated share; give the limit more room";
        }
        if (of.decidingBudget() == null && of.missed() == 0) {
            return "no stored confirmation covers " + name + "; to decide, repeat the command with a new folder";
        }
        String step = of.decidingBudget() == null
                ? "raise measure.confirm-budget"
                : "to decide, set measure.confirm-budget to " + of.decidingBudget();
        return of.missed() > 0
                ? missed + ", and the budget allows no further run; " + step
                : "the budget allows only " + Figures.counted(of.runs(), "run") + ", which cannot confirm " + name
                        + "; " + step;
    }

    private static String counted(PooledShare pool) {
        String samples = switch (pool.kind()) {
            case FAILED_REQUESTS -> " requests failed";
            case ABORTS -> " attempts aborted";
            case LONG_TIMES -> " times exceeded the limit";
        };
        return Figures.share(pool.share(), pool.samples()) + " of " + Figures.count(pool.samples()) + samples;
    }

    private static String pooled(ConfirmedLimit of, PooledShare pool) {
        return counted(pool)
                + " (95 % interval: " + AbortSample.text(List.of(pool.low(), pool.high())) + "), and "
                + Figures.share(pool.allowed()) + " may"
                + (of.verdict() == Verdict.MISSED
                        ? ""
                        : "; to decide, set 'duration: " + pool.decidingDuration()
                                + "s', and raise measure.confirm-budget if it ends the runs");
    }
}
