package dsqlsim.render.study;

import dsqlsim.report.RiskResult.BoundedFigure;
import dsqlsim.report.RiskResult.RiskOfDesign;
import dsqlsim.text.Figures;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats the annual downtime, availability and data loss of an architecture. */
public final class RiskFigures {
    private static final double SIX_NINES = 0.999999;
    private static final List<String> UNITS = List.of("s", "min", "h");
    private static final double UNIT_RATIO = 60;
    private static final double LEAST_SHOWN = 0.001;

    /** A figure of this size takes the next unit, whatever the unit of its column. */
    private static final double MOST_SHOWN = 10_000;

    private RiskFigures() {}

    /** Returns the format of the expected downtime of these architectures, in the headline and in every table and chart. */
    public static Function<RiskOfDesign, String> downtime(List<RiskOfDesign> designs) {
        Function<Double, String> time =
                time(designs.stream().map(each -> each.minutesAway().mean()));
        return each -> each.minutesAway().mean() == 0
                ? "none seen"
                : time.apply(each.minutesAway().mean());
    }

    /** Returns the format of the upper bound of their downtime. */
    public static Function<RiskOfDesign, String> upperBound(List<RiskOfDesign> designs) {
        return time(designs.stream().map(each -> each.minutesAway().high()))
                .compose(each -> each.minutesAway().high());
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
        return mean == 0 ? "none seen" : commits(mean);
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

    /** Returns the format of a column of minutes. Its unit is the largest in which every figure above 0 is at least 1. */
    public static Function<Double, String> time(Stream<Double> column) {
        double least = column.filter(each -> each > 0).reduce(Math::min).orElse(0.0);
        return minutes -> time(minutes, least < 1 ? 0 : least < UNIT_RATIO ? 1 : 2);
    }

    private static String time(double minutes, int unit) {
        double value = unit == 0 ? minutes * UNIT_RATIO : unit == 1 ? minutes : minutes / UNIT_RATIO;
        if (value >= MOST_SHOWN && unit + 1 < UNITS.size()) {
            return time(minutes, unit + 1);
        }
        String number = value > 0 && value < LEAST_SHOWN
                ? "under " + Figures.digits(LEAST_SHOWN)
                : Figures.digits(value < 10 ? coarse(value) : Math.rint(value));
        return number + " " + UNITS.get(unit);
    }
}
