package dsqlsim.measure;

import dsqlsim.measure.MeasurePlan.FaultEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/** Merges the outages of all clients into periods without overlap. A period without service and a degraded one stay separate. */
final class AwayPeriods {
    /** A part of an outage, with the unserved share of its workload's operation. */
    private record WeightedPart(Period period, double share, boolean down) {}

    private final RecoveryTimes run;
    private final List<WeightedPart> parts = new ArrayList<>();

    private AwayPeriods(RecoveryTimes run) {
        this.run = run;
    }

    static List<UsersAway> of(RecoveryTimes run) {
        AwayPeriods periods = new AwayPeriods(run);
        for (RecoverySeries region : run.origins()) {
            if (region.known()) {
                periods.add(region, List.of());
                run.workloadsOf(region).forEach(each -> periods.add(each, run.transactionsOf(each)));
            }
        }
        return periods.merged();
    }

    private void add(RecoverySeries series, List<RecoverySeries> types) {
        FaultEntry rules = run.plan().faults().get(0);
        OutageFinder finder = series.finder(rules);
        for (ServiceOutage outage : series.outages(rules)) {
            long from = outage.from();
            for (Period down : finder.down(outage)) {
                add(finder, outage, new Period(from, down.from()), false);
                add(finder, outage, down, true);
                from = down.to();
            }
            add(finder, outage, new Period(from, outage.to()), false);
        }
        List<Period> own =
                series.outages(rules).stream().map(ServiceOutage::period).toList();
        for (RecoverySeries type : types) {
            for (ServiceOutage outage : type.outages(rules)) {
                for (ServiceOutage part : OutageDetails.outside(type.finder(rules), outage, own)) {
                    parts.add(new WeightedPart(
                            part.period(), finder.grid().sample(part.period()).share(), false));
                }
            }
        }
    }

    private void add(OutageFinder finder, ServiceOutage outage, Period period, boolean down) {
        if (period.to() > period.from()) {
            parts.add(new WeightedPart(
                    period, finder.part(outage, period.from(), period.to()).unserved(), down));
        }
    }

    /** Where parts overlap, the highest share counts. */
    private List<UsersAway> merged() {
        TreeSet<Long> edges = new TreeSet<>();
        for (WeightedPart each : parts) {
            edges.add(each.period.from());
            edges.add(each.period.to());
        }
        List<Long> times = new ArrayList<>(edges);
        double[] shares = new double[times.size()];
        boolean[] covered = new boolean[times.size()];
        boolean[] down = new boolean[times.size()];
        for (WeightedPart each : parts) {
            for (int i = Collections.binarySearch(times, each.period.from()); times.get(i) < each.period.to(); i++) {
                shares[i] = Math.max(shares[i], each.share);
                covered[i] = true;
                down[i] |= each.down;
            }
        }
        List<UsersAway> away = new ArrayList<>();
        int next = 0;
        while (next < times.size() - 1) {
            int first = next;
            double lostNanos = 0;
            for (; next < times.size() - 1 && covered[next] == covered[first] && down[next] == down[first]; next++) {
                lostNanos += shares[next] * (observed(times.get(next + 1)) - observed(times.get(next)));
            }
            long from = times.get(first);
            long to = times.get(next);
            if (covered[first] && from < run.runEnd()) {
                double end = to == FaultWindows.NEVER ? Double.POSITIVE_INFINITY : to / 1e9;
                away.add(new UsersAway(from / 1e9, end, Math.min(1, lostNanos / (observed(to) - from))));
            }
        }
        return away;
    }

    private long observed(long time) {
        return Math.min(time, run.runEnd());
    }
}
