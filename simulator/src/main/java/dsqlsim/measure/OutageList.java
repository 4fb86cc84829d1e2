package dsqlsim.measure;

import static dsqlsim.measure.SeriesOutages.APART_NANOS;

import dsqlsim.measure.SeriesOutages.Absence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The final outages of one series, from its full and its partial outages.
 *
 * @param outages periods in which less than the required share was served, in order and without overlap
 * @param tolerated partial failures during which the required share was still served
 */
record OutageList(List<ServiceOutage> outages, List<ServiceOutage> tolerated) {
    /** Partial failures above this share are reported even if the objective tolerates them. */
    private static final double REPORTED = 0.01;

    private static final double LEAST_TOLERANCE = 1e-5;
    /** A full outage needs this many unserved requests. Fewer may be a run of bad luck inside a partial one. */
    private static final int FULL_FEWEST = 5;

    /** Combines the results of a finished series. {@code partial} is false for connection attempts, whose shares mean little. */
    static OutageList of(
            SeriesOutages series, FaultWindows windows, double requiredShare, boolean partial, long runEnd) {
        List<Absence> counted = new ArrayList<>(series.all());
        List<ServiceOutage> tolerated = new ArrayList<>();
        for (Absence each : partial ? partial(series, windows, requiredShare, runEnd) : List.<Absence>of()) {
            if (each.sample().share() - series.normal().share() > 1 - requiredShare) {
                counted.add(each);
            } else {
                tolerated.add(outage(each, series.grid()));
                counted.removeIf(other -> other.from() < each.to()
                        && other.to() > each.from()
                        && !other.sample().worseThan(each.sample()));
            }
        }
        counted.sort(Comparator.comparingLong(Absence::from));
        List<Absence> joined = new ArrayList<>();
        for (Absence each : counted) {
            Absence last = joined.isEmpty() ? null : joined.get(joined.size() - 1);
            if (last != null && continues(last, each, windows)) {
                joined.set(joined.size() - 1, join(last, each, series.grid()));
            } else {
                joined.add(each);
            }
        }
        return new OutageList(
                joined.stream().map(each -> outage(each, series.grid())).toList(), tolerated);
    }

    private static List<Absence> partial(
            SeriesOutages series, FaultWindows windows, double requiredShare, long runEnd) {
        List<Absence> full = series.all().stream()
                .filter(each -> each.sample().share() >= 0.5 && each.sample().unserved() >= FULL_FEWEST)
                .toList();
        double tolerance = Math.max(LEAST_TOLERANCE, Math.min(REPORTED, 1 - requiredShare));
        return new PartialOutages(series.grid(), windows, series.normal(), tolerance, series.withinNanos(), runEnd)
                .find(full);
    }

    private static boolean continues(Absence last, Absence next, FaultWindows windows) {
        return next.from() <= last.to()
                || (next.from() - last.to() < APART_NANOS && windows.next(last.to()) > next.from());
    }

    private static Absence join(Absence first, Absence second, ServiceGrid grid) {
        long to = Math.max(first.to(), second.to());
        Sample sample = grid.sample(grid.index(first.from()), grid.index(to));
        return new Absence(first.from(), to, sample, Math.max(first.lastEvidence(), second.lastEvidence()));
    }

    private static ServiceOutage outage(Absence period, ServiceGrid grid) {
        int first = grid.index(period.from());
        int last = grid.index(period.to());
        double unserved = period.sample().share();
        double failed = unserved * grid.failedOfUnserved(Math.max(0, first - 1), last);
        return new ServiceOutage(
                period.from(), period.to(), period.lastEvidence(), unserved, failed, grid.hungClients(first, last));
    }
}
