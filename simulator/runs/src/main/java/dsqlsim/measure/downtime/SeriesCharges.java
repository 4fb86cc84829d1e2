package dsqlsim.measure.downtime;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.downtime.Attribution.Charge;
import dsqlsim.measure.outage.MeasuredSeries;
import dsqlsim.measure.outage.SeriesId;
import dsqlsim.measure.outage.ServiceOutage;
import dsqlsim.measure.outage.ServiceProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The outages of one series that are charged to a fault, in the order of time. The outages of one occurrence of the fault add up. */
record SeriesCharges(SeriesId series, List<Charge> charges) {
    SeriesCharges {
        charges = List.copyOf(charges);
    }

    /** Returns the outages of each occurrence. */
    List<List<Charge>> occurrences() {
        List<List<Charge>> all = new ArrayList<>();
        for (int i = 0; i < charges.size(); i++) {
            if (i == 0 || occurrence(i) != occurrence(i - 1)) {
                all.add(new ArrayList<>());
            }
            all.get(all.size() - 1).add(charges.get(i));
        }
        return all;
    }

    private long occurrence(int charge) {
        return charges.get(charge).causes().get(0).occurrence();
    }

    /** Returns the last outage if it did not end, and otherwise null. */
    ServiceOutage unfinished() {
        return charges.isEmpty() || last().outage().ended() ? null : last().outage();
    }

    Charge last() {
        return charges.get(charges.size() - 1);
    }

    SeriesCharges withoutLast() {
        return new SeriesCharges(series, charges.subList(0, charges.size() - 1));
    }

    SeriesCharges withoutLastOccurrence() {
        List<List<Charge>> all = occurrences();
        return new SeriesCharges(
                series,
                charges.subList(0, charges.size() - all.get(all.size() - 1).size()));
    }

    /**
     * Joins the outages that a mistake or a lost region started into one that covers its whole duration. The data is damaged or
     * unavailable between requests too, however rare they are.
     */
    SeriesCharges spanning(Injection mistake, ServiceProfile profile) {
        List<Charge> started = charges.stream()
                .filter(each -> each.causes().get(0).equals(mistake) && each.certainUntil() > mistake.at())
                .toList();
        if (started.isEmpty()) {
            return this;
        }
        Charge longest = new SeriesCharges(series, started).longest();
        long to = Math.max(
                mistake.healed(), started.get(started.size() - 1).outage().to());
        ServiceOutage part = profile.part(longest.outage(), mistake.at(), to);
        ServiceOutage whole = new ServiceOutage(
                mistake.at(), to, Math.min(to, profile.runEnd()), part.sample(), part.detectors(), List.of());
        List<Charge> all = new ArrayList<>(charges);
        all.set(all.indexOf(started.get(0)), new Charge(whole, longest.causes(), longest.certainUntil()));
        started.subList(1, started.size()).forEach(all::remove);
        return new SeriesCharges(series, all);
    }

    /**
     * Joins the outages of one injection that are less than 10 s apart, unless requests were served in the pause. The detectors keep them
     * apart if another fault begins in the pause, but that fault did not end the first outage or cause the second alone.
     */
    SeriesCharges withPauses(MeasuredSeries measured) {
        ServiceProfile profile = measured.profile();
        List<Charge> all = new ArrayList<>();
        for (Charge each : charges) {
            Charge last = all.isEmpty() ? null : all.get(all.size() - 1);
            if (last != null && continues(last, each, profile.windows())) {
                List<Injection> causes = Stream.concat(last.causes().stream(), each.causes().stream())
                        .distinct()
                        .toList();
                ServiceOutage whole = profile.part(
                        each.outage(), last.outage().from(), each.outage().to());
                if (!measured.hasServedPause(whole)) {
                    all.set(all.size() - 1, new Charge(whole, causes, FaultWindows.NEVER));
                    continue;
                }
            }
            all.add(each);
        }
        return new SeriesCharges(series, all);
    }

    private static boolean continues(Charge first, Charge second, FaultWindows windows) {
        long from = first.outage().to();
        long to = second.outage().from();
        return first.causes().get(0).equals(second.causes().get(0))
                && Math.min(first.certainUntil(), second.certainUntil()) == FaultWindows.NEVER
                && to - from < RULES.lastingNanos()
                && windows.separates(from, to + RULES.windowNanos());
    }

    /** Returns the outages of the occurrence with the most downtime. */
    List<Charge> worst() {
        return occurrences().stream()
                .max(Comparator.comparingLong(SeriesCharges::nanos))
                .orElse(List.of());
    }

    /** Returns the longest outage of the worst occurrence; null without an outage. */
    Charge longest() {
        return worst().stream()
                .max(Comparator.comparingLong(each -> each.outage().nanos()))
                .orElse(null);
    }

    /** Returns the downtime of the worst occurrence; {@link FaultWindows#NEVER} if it did not end. */
    long nanos() {
        return nanos(worst());
    }

    private static long nanos(List<Charge> occurrence) {
        return occurrence.stream().mapToLong(each -> each.outage().nanos()).reduce(0, SeriesCharges::sum);
    }

    /** Adds two lengths, either of which can be {@link FaultWindows#NEVER}. */
    static long sum(long one, long other) {
        return Math.max(one, other) == FaultWindows.NEVER ? FaultWindows.NEVER : one + other;
    }
}
