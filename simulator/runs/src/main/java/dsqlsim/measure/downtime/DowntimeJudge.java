package dsqlsim.measure.downtime;

import static dsqlsim.measure.counts.FaultWindows.NEVER;
import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.invariant.Invariant;
import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.downtime.Attribution.Charge;
import dsqlsim.measure.downtime.DowntimeDoubt.DoubtKind;
import dsqlsim.measure.outage.Sample;
import dsqlsim.measure.outage.SeriesId;
import dsqlsim.measure.outage.ServiceOutage;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.measure.plan.MeasurePlan.FaultEntry;
import dsqlsim.report.MeasuredRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/** Weighs the evidence for the downtime that one fault caused in one series. {@link #judge} is a pure function. */
final class DowntimeJudge {
    /** If outages come at random, the next one follows within this multiple of the wait for the last one in 95 % of the runs. */
    private static final int CHANCE_WAITS = 19;

    /** One injection, with the time from it to the next request of the series, and of any client. */
    record Exposure(Injection injection, long ownSilenceNanos, long allSilenceNanos) {}

    /**
     * The evidence of a run about a series, apart from the outages that the fault is charged with.
     *
     * @param exposures one for each injection of the fault, in order; at least one
     * @param pauseNanos the time from an injection, or the end of an outage, until a paused load resumed; 0 for other times
     * @param overloaded true if the failures of normal operation can hide most outages
     * @param anyRecovered true if an outage of any client region ended after the first injection
     * @param downAtEnd true if the last outage left no service, and not a degraded one, when the run ended
     * @param endedByChance true if the last outage of a lasting fault ended without a recovery step
     * @param locksReleased true if the last outage waited for the locks of a dead client, which have been released since
     */
    record Observation(
            List<Exposure> exposures,
            LongUnaryOperator pauseNanos,
            long runEnd,
            boolean overloaded,
            boolean anyRecovered,
            boolean downAtEnd,
            boolean endedByChance,
            boolean locksReleased) {}

    /**
     * The judged downtime of a series.
     *
     * @param counted the charged outages, without a last one that the run showed too briefly
     * @param provenNanos the longest downtime of one occurrence that the requests prove for this fault alone
     * @param doubts the reasons why the run may not decide the objective; those about a measured outage come first
     * @param unfinished the outage in progress when the run ended, counted or not; null without one
     * @param endedEarly true if the run ended before a recovery could be expected
     * @param met false if the series carries transactions, and sent none during any injection
     * @param mayResume true if the last outage ended, but a longer run could add downtime
     * @param soFar the outages up to the end of a run that was too short for the objective; otherwise null
     * @param leastNanos the greater of {@code provenNanos} and the proven length of an open outage, however brief that is
     */
    record SeriesDowntime(
            SeriesCharges counted,
            long provenNanos,
            List<DowntimeDoubt> doubts,
            ServiceOutage unfinished,
            boolean endedEarly,
            boolean met,
            boolean mayResume,
            SeriesCharges soFar,
            long leastNanos) {
        /** The range of the downtime. It is infinite for an outage that outlasted both the objective and the run. */
        MeasuredRange range() {
            return doubts.isEmpty()
                    ? MeasuredRange.exactly(Period.seconds(counted.nanos()))
                    : MeasuredRange.atLeast(provenNanos / 1e9);
        }

        /** Takes over the periods of a slightly longer downtime, so that the reported length is the judged one. */
        SeriesDowntime asLongAs(SeriesDowntime other) {
            Sample own = counted.longest().outage().sample();
            List<Charge> charges = other.counted.charges().stream()
                    .map(each -> new Charge(each.outage().withSample(own), each.causes(), each.certainUntil()))
                    .toList();
            SeriesCharges same =
                    other.counted.nanos() > counted.nanos() ? new SeriesCharges(series(), charges) : counted;
            return new SeriesDowntime(
                    same, provenNanos, doubts, unfinished, endedEarly, met, mayResume, soFar, leastNanos);
        }

        SeriesDowntime withoutSilences() {
            List<DowntimeDoubt> others =
                    doubts.stream().filter(each -> !each.isSilence()).toList();
            return new SeriesDowntime(
                    counted, provenNanos, others, unfinished, endedEarly, met, mayResume, soFar, leastNanos);
        }

        /** Returns what the run showed, even if that was too brief for the objective. */
        SeriesDowntime observed() {
            return soFar == null
                    ? this
                    : new SeriesDowntime(
                            soFar, provenNanos, List.of(), unfinished, endedEarly, met, mayResume, null, leastNanos);
        }

        SeriesId series() {
            return counted.series();
        }

        boolean hasOutage() {
            return !counted.charges().isEmpty();
        }

        /** Returns an open outage that follows the counted ones; null without one. */
        ServiceOutage later() {
            return hasOutage() && counted.unfinished() == null ? unfinished : null;
        }

        /** False if the run gives no figure at all for the series. */
        boolean known() {
            return hasOutage() || doubts.isEmpty();
        }
    }

    private final SeriesId series;
    private final Observation seen;
    private final long rtoNanos;
    private final long withinNanos;

    private DowntimeJudge(SeriesId series, Observation seen, FaultEntry objective) {
        this.series = series;
        this.seen = seen;
        this.rtoNanos = objective.rtoNanos();
        this.withinNanos = objective.withinNanos();
    }

    /** Maps the outages that a fault is charged with, and its objective, to a range of the downtime and the doubts about it. */
    static SeriesDowntime judge(SeriesCharges charged, Observation seen, FaultEntry objective) {
        SeriesDowntime judged = new DowntimeJudge(charged.series(), seen, objective).judge(charged);
        Invariant.check(judged.provenNanos <= charged.nanos(), "the proven downtime must not exceed the outages");
        return judged;
    }

    private SeriesDowntime judge(SeriesCharges charged) {
        ServiceOutage open = charged.unfinished();
        boolean likeEarlier = open != null && isLikeEarlier(charged);
        boolean cutShort = open != null && !likeEarlier && observedNanos(open) < shortestWatchNanos();
        SeriesCharges proving = likeEarlier || cutShort ? charged.withoutLast() : charged;
        // A brief last outage can prove a miss. Under any objective, the result describes the earlier outages.
        boolean briefRelapse =
                open != null && charged.charges().size() > 1 && observedNanos(open) < RULES.lastingNanos();
        SeriesCharges counted = briefRelapse ? charged.withoutLast() : proving;

        List<DowntimeDoubt> doubts = new ArrayList<>();
        long provenNanos = 0;
        for (List<Charge> occurrence : proving.occurrences()) {
            provenNanos = Math.max(provenNanos, prove(occurrence, doubts));
        }
        // The last occurrence of a repeating fault can outlast the earlier ones, so they prove no pass.
        if (likeEarlier
                ? allows(provenNanos)
                : open != null && (cutShort || briefRelapse || allows(observedNanos(open)))) {
            doubts.add(aboutEnd(open));
        } else if (open == null && series.carriesTransactions()) {
            aboutAbsence(counted).ifPresent(doubts::add);
        }
        boolean endedEarly = cutShort || doubts.stream().anyMatch(each -> each.kind() == DoubtKind.ENDED_AFTER_FAULT);
        boolean visible = open == null
                ? seen.runEnd - seen.exposures.get(0).injection.at() >= 2 * withinNanos && !seen.overloaded
                : !briefRelapse && observedNanos(open) >= withinNanos;
        long openNanos = open == null ? 0 : prove(List.of(charged.last()), new ArrayList<>());
        return new SeriesDowntime(
                counted,
                provenNanos,
                List.copyOf(doubts),
                open,
                endedEarly,
                metFault(),
                open == null && aboutRelapse(counted).isPresent(),
                endedEarly && visible ? charged : null,
                Math.max(provenNanos, openNanos));
    }

    /** True if there is an objective, and a downtime meets it. */
    private boolean allows(long nanos) {
        return rtoNanos != MeasurePlan.NONE && nanos <= rtoNanos;
    }

    /** The time for which a run must show an outage or a fault before it says anything about it. */
    private long shortestWatchNanos() {
        return Math.min(RULES.lastingNanos(), rtoNanos);
    }

    // ---- measured outages

    /** Returns the downtime that the outages of one occurrence prove. Adds a doubt for each unproven part that decides the verdict. */
    private long prove(List<Charge> occurrence, List<DowntimeDoubt> doubts) {
        long shownNanos = 0;
        long certainNanos = 0;
        long silenceNanos = 0;
        long unresolvedNanos = 0;
        int otherFault = -1;
        for (Charge each : occurrence) {
            ServiceOutage outage = each.outage();
            long shown = observedNanos(outage);
            long certain = Math.max(0, Math.min(shown, each.certainUntil() - outage.from()));
            if (certain < shown) {
                otherFault = each.causes().get(1).fault();
            }
            if (outage.ended()) {
                silenceNanos += outage.nanos() - shown;
                silenceNanos += pauseNanos(outage.to());
                unresolvedNanos += Math.max(0, certain - outage.nanosUntil(outage.lastEvidence()));
            }
            unresolvedNanos += outage.undecidedNanosUntil(outage.from() + certain);
            shownNanos += shown;
            certainNanos += certain;
        }
        if (otherFault >= 0 && allows(certainNanos) && !allows(shownNanos)) {
            doubts.add(doubt(DoubtKind.SHARED, otherFault));
        }
        if (allows(shownNanos) && !allows(shownNanos + silenceNanos)) {
            doubts.add(doubt(DoubtKind.SILENT_AFTER_OUTAGE, silenceNanos));
        }
        ServiceOutage first = occurrence.get(0).outage();
        Injection injection = occurrence.get(0).causes().get(0);
        long delayNanos = first.from() - injection.at();
        boolean decisive = allows(first.nanos()) && !allows(first.to() - injection.at());
        if (decisive && series.carriesMix() && followsSilence(delayNanos, injection)) {
            doubts.add(doubt(DoubtKind.SILENT_BEFORE_OUTAGE, delayNanos));
        }
        if (!allows(certainNanos) && allows(certainNanos - unresolvedNanos)) {
            doubts.add(doubt(DoubtKind.UNRESOLVED_END, unresolvedNanos));
            return certainNanos - unresolvedNanos;
        }
        return certainNanos;
    }

    /** The length that an outage is known to have. A long silence before its end proves nothing. An open outage may already be over if it is partial, or its fault has healed. */
    private long observedNanos(ServiceOutage outage) {
        boolean healed = seen.exposures.get(seen.exposures.size() - 1).injection.healed() < seen.runEnd;
        boolean uncertainEnd = outage.endsInSilence(seen.runEnd) || (!outage.ended() && (healed || !seen.downAtEnd));
        return outage.nanosUntil(uncertainEnd ? Math.min(outage.lastEvidence(), seen.runEnd) : seen.runEnd);
    }

    // ---- an outage that the run ended in

    /** True if a repeating fault's last outage is not yet longer than the downtime of an earlier occurrence. */
    private boolean isLikeEarlier(SeriesCharges charged) {
        return charged.charges().size() > 1
                && seen.exposures.size() > 1
                && observedNanos(charged.unfinished())
                        <= charged.withoutLastOccurrence().nanos();
    }

    private DowntimeDoubt aboutEnd(ServiceOutage open) {
        if (open.endsInSilence(seen.runEnd)) {
            return doubt(DoubtKind.SILENT_AT_END, seen.runEnd - open.lastEvidence());
        }
        long injected = seen.exposures.get(seen.exposures.size() - 1).injection.at();
        if (!new Period(injected, injected + withinNanos).holds(open.from())) {
            return doubt(DoubtKind.ENDED_IN_OUTAGE, seen.runEnd - open.from());
        }
        boolean down = series.transaction() == null && seen.downAtEnd;
        return doubt(down ? DoubtKind.ENDED_WHILE_DOWN : DoubtKind.ENDED_WHILE_DEGRADED, seen.runEnd - injected);
    }

    // ---- outages that the run may have missed

    private Optional<DowntimeDoubt> aboutAbsence(SeriesCharges counted) {
        if (!counted.charges().isEmpty()) {
            if (!allows(counted.nanos())) {
                return Optional.empty();
            }
            long to = counted.last().outage().to();
            if (to < seen.runEnd && to + pauseNanos(to) >= seen.runEnd) {
                return Optional.of(doubt(DoubtKind.SILENT_AT_END, seen.runEnd - to));
            }
            Optional<DowntimeDoubt> relapse = aboutRelapse(counted);
            return relapse.isPresent() ? relapse : aboutSilence();
        }
        Injection first = seen.exposures.get(0).injection;
        long watchedNanos = seen.runEnd - first.at();
        boolean pending = rtoNanos != MeasurePlan.NONE && first.healed() == NEVER && !seen.anyRecovered;
        if (watchedNanos < 2 * withinNanos || (pending && watchedNanos < shortestWatchNanos())) {
            return Optional.of(doubt(DoubtKind.ENDED_AFTER_FAULT, watchedNanos));
        }
        if (seen.overloaded) {
            return Optional.of(doubt(DoubtKind.FAILING_BEFORE, 0));
        }
        return aboutSilence();
    }

    /**
     * Returns a doubt if the outages of a lasting fault may only have paused. A long one can pause for a tenth of its length. Without a
     * recovery step, service must hold for as long as it took to return, and for much longer if the outage also began by chance.
     */
    private Optional<DowntimeDoubt> aboutRelapse(SeriesCharges counted) {
        if (counted.charges().isEmpty() || !series.carriesTransactions()) {
            return Optional.empty();
        }
        if (isRecurring(counted) && !seen.locksReleased) {
            return Optional.of(doubt(DoubtKind.RECURRING, 0));
        }
        Charge last = counted.last();
        long servedNanos = seen.runEnd - last.outage().to();
        long injected = last.causes().get(0).at();
        boolean beganLate = last.outage().from() - injected > RULES.lastingNanos();
        long requiredNanos = seen.endedByChance
                ? Math.max(
                        last.outage().to() - injected,
                        beganLate ? CHANCE_WAITS * (last.outage().from() - injected) : 0)
                : Math.min(RULES.lastingNanos(), last.outage().nanos() / 10);
        return servedNanos < requiredNanos && last.causes().get(0).healed() == NEVER
                ? Optional.of(doubt(DoubtKind.ENDED_AFTER_OUTAGE, servedNanos))
                : Optional.empty();
    }

    /** True if a lasting fault caused at least three outages, and the next one is not overdue. */
    private boolean isRecurring(SeriesCharges counted) {
        List<List<Charge>> occurrences = counted.occurrences();
        List<Charge> last = occurrences.get(occurrences.size() - 1);
        long pauseNanos = 0;
        for (int i = 1; i < last.size(); i++) {
            pauseNanos = Math.max(
                    pauseNanos,
                    last.get(i).outage().from() - last.get(i - 1).outage().to());
        }
        return last.size() > 2
                && last.get(0).causes().get(0).healed() == NEVER
                && seen.runEnd - last.get(last.size() - 1).outage().to() <= pauseNanos + 2 * withinNanos;
    }

    /** Returns a doubt if a silence after an injection may hide an outage. */
    private Optional<DowntimeDoubt> aboutSilence() {
        long allowedNanos = Math.max(rtoNanos, withinNanos);
        boolean untestedType = series.transaction() != null && !metFault();
        for (Exposure each : seen.exposures) {
            if (each.allSilenceNanos > allowedNanos || misses(each, each.allSilenceNanos)) {
                return Optional.of(doubt(DoubtKind.ALL_SILENT, each.allSilenceNanos));
            }
            if (untestedType) {
                break; // The other types of its workload tested the fault.
            }
            boolean absent = misses(each, each.ownSilenceNanos) || pauseNanos(each.injection.at()) > 0;
            if (series.carriesMix() && each.ownSilenceNanos > allowedNanos && absent) {
                return Optional.of(doubt(DoubtKind.SERIES_SILENT, each.ownSilenceNanos));
            }
        }
        return Optional.empty();
    }

    private long pauseNanos(long from) {
        return seen.pauseNanos.applyAsLong(from);
    }

    private boolean metFault() {
        return !series.carriesTransactions()
                || seen.exposures.stream().anyMatch(each -> !misses(each, each.ownSilenceNanos));
    }

    /** True if a silence is lasting, and covers the whole time for which the run shows an injection. */
    private boolean misses(Exposure exposure, long silenceNanos) {
        return silenceNanos > RULES.lastingNanos()
                && exposure.injection.at() + silenceNanos >= Math.min(exposure.injection.healed(), seen.runEnd);
    }

    /** True if an outage began with the first requests after an injection. In a partial outage, the very first may be served by luck. */
    private boolean followsSilence(long delayNanos, Injection injection) {
        long silenceNanos = seen.exposures.stream()
                .filter(each -> each.injection.at() == injection.at())
                .findFirst()
                .orElseThrow()
                .ownSilenceNanos;
        return delayNanos <= silenceNanos + (silenceNanos > withinNanos ? withinNanos : 0);
    }

    private DowntimeDoubt doubt(DoubtKind kind, long amount) {
        return new DowntimeDoubt(kind, series, (double) amount);
    }
}
