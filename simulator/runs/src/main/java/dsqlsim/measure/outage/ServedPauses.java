package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.collect.TimedList;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.outage.RequestJudge.Lapse;
import dsqlsim.measure.outage.ServiceOutage.Detector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.commons.math3.util.FastMath;

/**
 * Divides an outage at the pauses in which requests were served. A steady share of failures also has pauses, but only by chance. An
 * outage is therefore divided only if its unserved requests come in significant groups.
 */
final class ServedPauses {
    /** Fewer clients of a closed loop can all hang at once by chance, which looks like a stall. */
    private static final int FEWEST_CLIENTS = 3;

    private final ServiceProfile profile;
    private final TimedList<Lapse> lapses;
    private final TimedList<Period> stalls;
    /** The periods of slow service. Their late requests count as served, but show no recovery. */
    private final List<Period> slow;

    ServedPauses(ServiceProfile profile, List<Lapse> lapses, List<Period> stalls, List<Period> slow) {
        this.profile = profile;
        this.slow = slow;
        this.lapses = new TimedList<>(
                lapses, each -> each.outage().from(), each -> each.outage().to());
        this.stalls = new TimedList<>(stalls, Period::from, Period::to);
    }

    /** Returns the parts of an outage that are downtime, in order. */
    List<ServiceOutage> divided(ServiceOutage outage) {
        List<Lapse> ownLapses = lapses.touching(outage.from(), outage.to());
        ownLapses.removeIf(each -> !each.outage().period().overlaps(outage.period()));
        List<Period> ownStalls = stalls.touching(outage.from(), outage.to());
        ownStalls.removeIf(each -> !each.overlaps(outage.period()));

        // A lapse includes the backlog after its stall, so its edges take precedence.
        TimedList<Period> exact = new TimedList<>(betweenLapses(ownLapses), Period::from, Period::to);
        List<Period> pauses = new ArrayList<>(exact);
        betweenStalls(ownStalls).stream()
                .filter(each -> exact.firstIndex(each.from(), each.to(), each::overlaps) < 0)
                .forEach(pauses::add);
        pauses.removeIf(each -> slow.stream().anyMatch(each::overlaps));
        if (pauses.isEmpty()) {
            return List.of(outage);
        }
        pauses.sort(Comparator.comparingLong(Period::from));

        List<Period> bad = new ArrayList<>(ownStalls);
        ownLapses.forEach(each -> bad.add(each.outage().period()));
        Period whole = withoutServedEnds(outage, bad);
        List<ServiceOutage> parts = new ArrayList<>();
        long from = whole.from();
        for (Period pause : pauses) {
            parts.add(part(outage, new Period(from, pause.from())));
            from = pause.to();
        }
        parts.add(part(outage, new Period(from, whole.to())));
        return parts;
    }

    /** {@link LastingShares} extends a period to its fault and to the end of the run, because it takes every gap for chance. */
    private Period withoutServedEnds(ServiceOutage outage, List<Period> bad) {
        long first = bad.stream().mapToLong(Period::from).min().orElseThrow();
        long last = bad.stream().mapToLong(Period::to).max().orElseThrow();
        if (!outage.detectors().contains(Detector.LASTING_SHARE)) {
            return outage.period();
        }
        boolean servedBefore = isAllServed(profile.grid().inside(new Period(outage.from(), first)));
        return new Period(
                servedBefore ? first : outage.from(),
                outage.lastEvidence() <= last ? Math.min(last, outage.to()) : outage.to());
    }

    private ServiceOutage part(ServiceOutage outage, Period period) {
        return lapses.first(
                        period.from(),
                        period.to(),
                        each -> each.outage().period().equals(period))
                .map(Lapse::outage)
                .orElseGet(() -> profile.part(outage, period.from(), period.to()));
    }

    /** Returns all pauses between some lapses, or none. */
    private List<Period> betweenLapses(List<Lapse> own) {
        List<Period> pauses = new ArrayList<>();
        Sample between = Sample.EMPTY;
        Sample inside = Sample.EMPTY;
        for (int i = 1; i < own.size(); i++) {
            Sample requests = own.get(i).requestsSince(own.get(i - 1));
            Period pause = withoutStalls(
                    own.get(i - 1).outage().to(), own.get(i).outage().from());
            between = between.plus(requests);
            if (pause.from() < pause.to()) {
                pauses.add(pause);
                Sample cells = profile.grid().inside(pause);
                inside = inside.plus(cells.requests() > 0 ? cells : requests);
            }
        }
        boolean served = isUsual(inside) || inside.share() <= profile.limit();
        return !pauses.isEmpty() && served && areGroups(own, between) ? pauses : List.of();
    }

    /** Shortens a pause until it holds no stall. The result can be empty. */
    private Period withoutStalls(long from, long to) {
        long start = from;
        for (Period stall : from < to ? stalls.touching(from, to) : List.<Period>of()) {
            if (stall.from() > start) {
                return new Period(start, Math.min(to, stall.from()));
            }
            start = Math.max(start, stall.to());
        }
        return new Period(start, Math.max(start, to));
    }

    /**
     * Returns true if a steady share does not explain the lapses. The search chose the start and the length of each, and those choices are
     * subtracted from the evidence. The largest lapse is left out, because it says nothing about a degradation that follows it.
     */
    private static boolean areGroups(List<Lapse> own, Sample between) {
        Sample groups = own.stream()
                .map(each -> each.outage().sample())
                .sorted(Comparator.comparingDouble(Sample::unserved).reversed())
                .skip(1)
                .reduce(Sample.EMPTY, Sample::plus);
        int count = own.size() - 1;
        double starts = 1 + FastMath.log(groups.plus(between).requests() / count);
        double lengths = FastMath.log(groups.requests() / count);
        return groups.evidenceAgainst(between) - count * (starts + lengths) > RULES.significance();
    }

    /**
     * Returns all pauses between some stalls, or none. At a low rate, a stall has too few requests for {@link #areGroups}. The evidence is
     * then the successes that are missing from the stalls, and no single stall can supply it.
     */
    private List<Period> betweenStalls(List<Period> own) {
        List<Period> pauses = new ArrayList<>();
        Sample inside = Sample.EMPTY;
        for (int i = 1; i < own.size(); i++) {
            Period pause = new Period(own.get(i - 1).to(), own.get(i).from());
            Sample cells = profile.grid().inside(pause);
            if (cells.requests() == 0 && pause.nanos() > RULES.windowNanos() / 2) {
                // A pause has at least the success that ended a stall. The last answers of that stall follow it at
                // once.
                long slack = RULES.windowNanos() / 10;
                boolean failed = profile.grid().hasUnserved(new Period(pause.from() + slack, pause.to() - slack));
                cells = new Sample(1, failed ? 1 : 0);
            }
            inside = inside.plus(cells);
            if (cells.unserved() < cells.requests()) {
                pauses.add(pause);
            }
        }
        if (pauses.isEmpty() || !isUsual(inside) || profile.grid().hasFewerClientsThan(FEWEST_CLIENTS)) {
            return List.of();
        }
        double rate = Math.max(
                profile.grid().usualRate(),
                inside.requests()
                        * 1e9
                        / pauses.stream().mapToLong(Period::nanos).sum());
        double missing = own.stream()
                .mapToDouble(
                        each -> Math.min(rate * each.until(profile.runEnd()).nanos() / 1e9, RULES.significance() / 2))
                .sum();
        return missing >= RULES.significance() ? pauses : List.of();
    }

    /** Allows twice the unserved share of normal operation, and one straggler. */
    private boolean isUsual(Sample sample) {
        return sample.unserved() <= 1 + 2 * profile.normal().share() * sample.requests();
    }

    private static boolean isAllServed(Sample sample) {
        return sample.requests() > 0 && sample.unserved() == 0;
    }
}
