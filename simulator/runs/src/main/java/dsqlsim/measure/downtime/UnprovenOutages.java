package dsqlsim.measure.downtime;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.counts.NotedEvents.Mark;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.downtime.DowntimeDoubt.DoubtKind;
import dsqlsim.measure.downtime.DowntimeJudge.SeriesDowntime;
import dsqlsim.measure.outage.LastingShares;
import dsqlsim.measure.outage.MeasuredSeries;
import dsqlsim.measure.outage.PlanQueries;
import dsqlsim.measure.outage.RunOutages;
import dsqlsim.measure.outage.ServiceOutage;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.measure.plan.MeasurePlan.FaultEntry;
import dsqlsim.vocabulary.EventTypes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the evidence of a miss that is too weak for an outage. It leaves an RTO objective in doubt. */
record UnprovenOutages(RunOutages run, int fault, FaultEntry entry) {
    /** Returns the first such doubt about a fault whose measured downtime meets its objective. */
    Optional<DowntimeDoubt> find(List<SeriesDowntime> clients) {

        if (entry.rtoNanos() == MeasurePlan.NONE
                || clients.stream().anyMatch(each -> each.provenNanos() > entry.rtoNanos())) {
            return Optional.empty();
        }
        Optional<DowntimeDoubt> found = Optional.empty();
        for (Injection part : run.injectionsOf(fault)) {
            Injection injection = sinceFirstPart(part);
            for (SeriesDowntime series : clients) {
                found = found.or(() -> undecidedShare(series, injection, entry.rtoNanos(), each -> true))
                        .or(() -> undecidedShare(series, injection, entry.rtoNanos(), UnprovenOutages::isDistinct));
            }
            if (PlanQueries.hasSubSecondRto(entry)
                    && clients.stream()
                            .anyMatch(each -> each.series().operation().equals("write"))) {
                found = found.or(() -> unseenPause(injection, entry.rtoNanos()));
            }
        }
        return found;
    }

    /** Slowness that continues without a break is tested from the start of its first part. */
    private Injection sinceFirstPart(Injection part) {
        boolean continues = run.origins().stream()
                .anyMatch(each ->
                        each.profile().windows().continuedBy(fault, part.at()).isPresent());
        return continues ? new Injection(fault, part.occurrence(), part.healed(), part.occurrence()) : part;
    }

    /** Returns false for a few failures in a short time. At a low rate, a lasting share of failures makes such clusters by chance. */
    private static boolean isDistinct(ServiceOutage outage) {
        return outage.sample().unserved() >= RULES.fewestUnserved()
                || outage.to() - outage.from() >= RULES.lastingNanos();
    }

    /** Tests the time from the last outage that counts to the repair. Without a repair, a lasting excess misses any objective. */
    private Optional<DowntimeDoubt> undecidedShare(
            SeriesDowntime judged, Injection injection, long rtoNanos, Predicate<ServiceOutage> counts) {
        MeasuredSeries series = run.series(judged.series());
        long to = Math.min(injection.healed(), run.runEnd());
        List<ServiceOutage> outages = run.outagesTouching(series.id(), injection.at(), to);
        // Stalls that each ended with a recovery are no chance clusters, however few requests they have.
        boolean recovered = outages.stream().allMatch(series::endedByRecovery);
        long from = outages.stream()
                .filter(each -> each.from() < to && (counts.test(each) || (recovered && each.to() < to)))
                .mapToLong(ServiceOutage::to)
                .reduce(injection.at(), Math::max);
        boolean decisive =
                from < to && (injection.healed() == FaultWindows.NEVER || to - from + judged.provenNanos() > rtoNanos);
        boolean reacted =
                run.evidence().marks().all().firstIndex(injection.at() + 1, Long.MAX_VALUE, each -> true) >= 0;
        return decisive && series.id().carriesTransactions() && !series.normal().fails()
                ? new LastingShares(series.profile())
                        .undecided(new Period(from, to), reacted)
                        .map(each -> new DowntimeDoubt(DoubtKind.UNDECIDED_SHARE, series.id(), each.share()))
                : Optional.empty();
    }

    /** Rare or slow transactions can miss a short pause. The election of a successor to a leader that the fault stopped still proves it. */
    private Optional<DowntimeDoubt> unseenPause(Injection injection, long rtoNanos) {
        Set<Integer> leaderless = new TreeSet<>();
        long nanos = 0;
        List<Mark> marks = run.evidence().marks().all();
        int first = run.evidence().marks().all().firstIndex(injection.at(), injection.at(), each -> true);
        for (Mark mark : marks.subList(first < 0 ? marks.size() : first, marks.size())) {
            if (mark.at() > injection.at() && leaderless.isEmpty()) {
                break;
            }
            if (mark.at() == injection.at() && mark.type().startsWith(EventTypes.LEADER_LOST)) {
                leaderless.add(mark.shard());
            } else if (mark.type().equals(EventTypes.LEADER_ELECTED) && leaderless.remove(mark.shard())) {
                nanos = Math.min(mark.at(), injection.healed()) - injection.at();
            }
        }
        return nanos > rtoNanos
                ? Optional.of(new DowntimeDoubt(DoubtKind.UNSEEN_PAUSE, null, (double) nanos))
                : Optional.empty();
    }
}
