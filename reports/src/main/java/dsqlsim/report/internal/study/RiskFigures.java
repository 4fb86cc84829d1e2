package dsqlsim.report.internal.study;

import dsqlsim.report.Figures;
import dsqlsim.report.RiskResult.BoundedFigure;
import dsqlsim.report.RiskResult.RiskOfDesign;

/** Formats the annual downtime, availability and data loss of an architecture. */
public final class RiskFigures {
    private static final double SECONDS = 60;
    private static final double SIX_NINES = 0.999999;
    private static final double LEAST_MINUTES = 0.001;

    private RiskFigures() {}

    /** The expected downtime for a table or chart. */
    public static String downtime(RiskOfDesign design) {
        double mean = design.minutesAway().mean();
        return mean == 0 ? "none seen" : minutes(mean);
    }

    /** An availability above six nines is finer than any failure rate is known. */
    public static String availability(RiskOfDesign design) {
        BoundedFigure share = design.availability();
        if (design.minutesAway().mean() == 0) {
            return "at least " + Figures.share(share.low());
        }
        return share.mean() > SIX_NINES ? "over " + Figures.share(SIX_NINES) : Figures.share(share.mean());
    }

    public static String lost(RiskOfDesign design) {
        double mean = design.commitsLost().mean();
        return (mean == 0 ? "none seen" : commits(mean)) + (design.overwrites() ? "*" : "");
    }

    /** Two digits say all that such a figure is worth. */
    public static double coarse(double value) {
        return value == 0
                ? 0
                : Figures.rounded(java.math.BigDecimal.valueOf(value), 2).doubleValue();
    }

    public static String commits(Double count) {
        return Figures.digits(coarse(count));
    }

    /** Formats minutes for a column, in which every cell has the same unit. */
    public static String minutes(Double minutes) {
        if (minutes > 0 && minutes < LEAST_MINUTES) {
            return "under 0.001 min";
        }
        return (minutes < 10 ? Figures.digits(coarse(minutes)) : Figures.count(Math.round(minutes))) + " min";
    }

    /** Formats minutes for a sentence. */
    static String time(Double minutes) {
        double seconds = minutes * SECONDS;
        return seconds > 0 && seconds < 1
                ? "under 1 s"
                : Figures.duration(seconds < 600 ? coarse(seconds) : SECONDS * Math.round(minutes));
    }
}
