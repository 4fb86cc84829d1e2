package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.collect.TimedList;
import dsqlsim.measure.counts.Period;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Gives the unserved share of a series over time. A stall counts fully, and the rest of an outage counts with its requests at that time. */
public final class UnservedTime {
    /** A period in which a share of the service was unavailable. */
    public record DownPeriod(long from, long to, double share) {}

    private final ServiceProfile profile;
    private final TimedList<Period> stalls;

    UnservedTime(ServiceProfile profile, List<Period> stalls) {
        this.profile = profile;
        this.stalls = new TimedList<>(stalls, Period::from, Period::to);
    }

    /** Returns the periods of a workload's reads and writes. They can overlap, and none begins before the first fault. */
    public static List<DownPeriod> of(RunOutages run, int workload) {
        List<MeasuredSeries> own = run.ofClients().stream()
                .filter(each -> each.id().carriesMix() && each.id().workload() == workload)
                .toList();
        List<DownPeriod> all = new ArrayList<>();
        for (MeasuredSeries series : own) {
            UnservedTime time =
                    new UnservedTime(series.profile(), series.found().stalls());
            series.outages().forEach(each -> all.addAll(time.periods(each)));
            series.tolerated().forEach(each -> all.addAll(time.periods(each)));
            Stream.concat(time.stalls.stream(), series.failures().stream())
                    .map(time::observed)
                    .forEach(each -> all.add(new DownPeriod(each.from(), each.to(), 1)));
        }
        all.removeIf(each -> each.from >= each.to);
        return all;
    }

    /** Returns an outage whose share is at least its mean over time. A count of requests understates it if waiting clients send none. */
    ServiceOutage weighted(ServiceOutage outage) {
        double lostNanos = 0;
        for (DownPeriod each : periods(outage)) {
            lostNanos += each.share * (each.to - each.from);
        }
        double share =
                Math.min(1, lostNanos / Math.max(1, observed(outage.period()).nanos()));
        double unserved = outage.sample().unserved();
        return share > outage.unserved() && unserved > 0
                ? outage.withSample(new Sample(unserved / share, unserved))
                : outage;
    }

    private Period observed(Period period) {
        return new Period(Math.max(period.from(), profile.windows().next(0)), period.to()).until(profile.runEnd());
    }

    /** Divides an outage at its stalls, and where a fault begins or ends. */
    private List<DownPeriod> periods(ServiceOutage outage) {
        Period whole = observed(outage.period());
        if (whole.nanos() <= 0) {
            return List.of();
        }
        if (outage.unserved() == 1) {
            return List.of(new DownPeriod(whole.from(), whole.to(), 1));
        }
        TreeSet<Long> edges = new TreeSet<>(List.of(whole.to()));
        profile.windows()
                .injections()
                .touching(whole.from(), whole.to())
                .forEach(each -> Collections.addAll(edges, each.at(), each.healed()));
        stalls.touching(whole.from(), whole.to()).forEach(each -> Collections.addAll(edges, each.from(), each.to()));
        List<DownPeriod> all = new ArrayList<>();
        for (long from = whole.from(); from < whole.to(); from = edges.higher(from)) {
            Period part = new Period(from, edges.higher(from));
            if (stalls.firstIndex(part.from(), part.to(), part::overlaps) >= 0) {
                all.add(new DownPeriod(from, part.to(), 1));
            } else {
                addLevels(part, outage, all);
            }
        }
        return all;
    }

    /** Pools neighbouring cells whose shares differ only by chance. Otherwise, the worse of two noisy operations would overstate the share. */
    private void addLevels(Period part, ServiceOutage outage, List<DownPeriod> all) {
        ServiceGrid grid = profile.grid();
        long from = part.from();
        Sample level = Sample.EMPTY;
        for (int cell = grid.index(from); cell <= grid.index(part.to() - 1); cell++) {
            Sample next = sample(cell, part, outage);
            boolean lasted = grid.from(cell) - from >= RULES.lastingNanos();
            if (level.requests() > 0
                    && next.requests() > 0
                    && (lasted || next.differsFrom(level) || level.differsFrom(next))) {
                all.add(new DownPeriod(from, grid.from(cell), level.share()));
                from = grid.from(cell);
                level = Sample.EMPTY;
            }
            level = level.plus(next);
        }
        all.add(new DownPeriod(from, part.to(), level.requests() > 0 ? level.share() : outage.unserved()));
    }

    /** Returns the requests of a cell that fall into a part of an outage. At an edge of the outage, the unserved ones lie inside it. */
    private Sample sample(int index, Period part, ServiceOutage outage) {
        Period cell = new Period(profile.grid().from(index), profile.grid().from(index + 1));
        Sample counted = profile.grid().sample(index);
        double share = counted.share() * cell.nanos() / Math.max(1, cell.commonNanos(outage.period()));
        double requests = counted.requests() * cell.commonNanos(part) / cell.nanos();
        return new Sample(requests, requests * Math.min(1, share));
    }
}
