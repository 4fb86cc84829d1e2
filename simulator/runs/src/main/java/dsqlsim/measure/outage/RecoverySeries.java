package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.collect.LongMap;
import dsqlsim.collect.TimedList;
import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.Latency.Histogram;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.counts.Phases;
import dsqlsim.measure.outage.RequestJudge.Lapse;
import dsqlsim.measure.outage.RequestJudge.SearchRules;
import dsqlsim.measure.outage.SeriesId.SeriesSource;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.measure.plan.MeasurePlan.FaultEntry;
import dsqlsim.report.FaultResult.Slower;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One series of requests, such as the writes of a workload, while the run lasts. Before the first fault it keeps the requests of the
 * last seconds. Afterwards it keeps those that are still to be judged.
 */
final class RecoverySeries {
    /** Before the first fault, at least this many requests are kept. */
    private static final int KEPT_LEAST = 32;

    /** The state for one definition of "served". Faults with equal definitions share a measurement. */
    private record Measurement(FaultEntry rules, RequestJudge outages, TimesDuringFaults times) {}

    final SeriesId id;
    final WaitLog waits = new WaitLog();
    /** It receives only the attempts of clients. */
    final StallFinder stalls;

    private final OperationLog log = new OperationLog();
    private final Baseline before = new Baseline();
    /** The later requests of the kinds that {@link #before} lacks. In the run without faults, they give the usual latency. */
    private final Baseline unseen = new Baseline();

    private final QueueTrend trend = new QueueTrend();
    private final long marginNanos;
    private final List<Measurement> measurements = new ArrayList<>();
    /** By the time of an injection, the time of the first request after it. */
    private final LongMap firstRequests = new LongMap();
    /** The times of the injections after which no request was sent yet. */
    private final List<Long> untested = new ArrayList<>();

    private FaultWindows windows;
    /** The open requests that {@linkplain #testsThroughout test the database throughout}. */
    private long open;
    /** For the reads or writes of a closed loop, the series of its other operation. */
    private @Nullable RecoverySeries sibling;

    /** {@code marginNanos} is the smallest latency margin of the run. */
    RecoverySeries(SeriesId id, long marginNanos) {
        this.id = id;
        this.marginNanos = marginNanos;
        this.stalls = new StallFinder(marginNanos);
    }

    /** Links the reads and the writes of a closed loop. A client that waits in one of them sends neither. */
    void shareClientsWith(RecoverySeries other) {
        sibling = other;
        other.sibling = this;
    }

    /** Links the series of a transaction type to that of its whole workload, which knows more about their common queue. */
    void isPartOf(RecoverySeries workload) {
        before.workload = workload.before;
    }

    /** True if it can be judged. Transactions always can; other requests need a baseline. */
    boolean known() {
        return !measurements.isEmpty() && log.next() > 0;
    }

    /** Starts a request and returns its number, or -1 if it is ignored. {@code measured} is true after warm-up. */
    long begin(int kind, long workNanos, long now, boolean measured) {
        open += testsThroughout(workNanos) ? 1 : 0;
        if (windows == null) {
            if (measured) {
                before.started(now);
            }
            while (log.next() - log.first() > KEPT_LEAST && log.start(log.first()) < now - RULES.lastingNanos()) {
                log.drop(log.first() + 1);
            }
        } else if (measurements.isEmpty()) {
            return -1;
        } else {
            for (int i = 0; i < measurements.size(); i++) {
                measurements.get(i).outages.limits.expect(kind);
            }
            requested(now);
            advance(now);
        }
        return log.begin(kind, workNanos, now);
    }

    /** Ends a request, whose client waited until {@code waitEnd}. {@code measured} is true if it started after warm-up. */
    void end(
            long number,
            int kind,
            long workNanos,
            long start,
            long now,
            long waitEnd,
            boolean succeeded,
            boolean measured) {
        open -= testsThroughout(workNanos) ? 1 : 0;
        if (windows == null && measured) {
            before.ended(kind, now - start, succeeded, now - start <= LatencyLimits.limitOf(workNanos, marginNanos));
        } else if (windows != null && !before.knows(kind)) {
            unseen.ended(kind, now - start, succeeded, /* withinWork= */ false);
        }
        if (!id.carriesConnections()) {
            trend.ended(Math.max(0, now - start - workNanos), now);
        }
        log.end(number, now, waitEnd, succeeded);
        for (Measurement measurement : measurements) {
            measurement.outages.ended(number, start, waitEnd, succeeded);
            if (succeeded) {
                measurement.times.succeeded(number, start, now);
            }
        }
    }

    /** The request that started at a time spent most of its time in a backlog for a connection. */
    void queued(long start) {
        log.markQueued(start);
    }

    /** Notes that a longer path explains the latency of the request that started at a time. */
    void distant(long start) {
        log.markDistant(start);
    }

    /**
     * Starts judging requests at the first fault.
     *
     * @param listener receives each lapse when it ends
     */
    void follow(
            MeasurePlan plan,
            FaultWindows faults,
            Phases phases,
            ReferenceRuns references,
            Consumer<ServiceOutage> listener) {
        windows = faults;
        before.close();
        if (!before.known() && !id.carriesTransactions()) {
            return;
        }
        for (FaultEntry fault : plan.faults()) {
            if (measurement(fault) == null) {
                RequestJudge outages = outages(plan, fault, references, listener);
                TimesDuringFaults times = new TimesDuringFaults(
                        log, outages, phases, plan.faults().size());
                measurements.add(new Measurement(fault, outages, times));
            }
        }
    }

    /** Returns true if a request is late under the strictest objective. None is late before the first fault. */
    boolean isLate(int kind, long workNanos, long nanos) {
        for (int i = 0; i < measurements.size(); i++) {
            if (measurements.get(i).outages.limits.isLate(kind, workNanos, nanos)) {
                return true;
            }
        }
        return false;
    }

    private RequestJudge outages(
            MeasurePlan plan, FaultEntry fault, ReferenceRuns references, Consumer<ServiceOutage> listener) {
        // A transaction type that hardly ran before the fault has no usual latency.
        boolean lenient = id.transaction() != null && !before.known() && fault.slowIsServed();
        long margin = lenient ? Math.max(fault.withinNanos(), RULES.lastingNanos()) : fault.withinNanos();
        if (PlanQueries.hasSubSecondRto(fault) && id.carriesConnections()) {
            // The time to connect usually varies by more than a fine margin. A transaction that waits for it is still
            // late.
            margin = Math.max(margin, RULES.windowNanos());
        }
        LatencyLimits limits = new LatencyLimits(
                fault.withinNanos(),
                margin,
                references.leastLimitNanos(fault, id),
                before,
                PlanQueries.requestKinds(plan),
                kind -> id.carriesTransactions() && !before.knows(kind) ? references.usualNanos(fault, id, kind) : 0);
        for (long number = log.first(); number < log.next(); number++) {
            if (log.open(number)) {
                limits.expect(log.kind(number));
            }
        }
        // A longer window would hide the few failures of a rare workload.
        long window = id.carriesTransactions()
                ? Math.min(
                        before.windowNanos(
                                PlanQueries.hasSubSecondRto(fault) ? fault.withinNanos() : RULES.windowNanos()),
                        RULES.lastingNanos())
                : before.windowNanos();
        double share = Math.min(RULES.windowShare(), fault.servedShare());
        InjectedSlowness injected = new InjectedSlowness(
                log, windows, (time, knownAt) -> references.limitWithoutSlowness(fault, id, time, knownAt));
        SlowPeriods slow = new SlowPeriods(
                log,
                limits,
                windows,
                injected,
                before.windowNanos(),
                fault.slowIsServed() ? PlanQueries.timeouts(plan) : null);
        long origin = log.first() < log.next() ? Math.min(log.start(log.first()), windows.next(0)) : windows.next(0);
        ServiceGrid grid = new ServiceGrid(origin, id.clients(), before.rate());
        SearchRules rules =
                new SearchRules(limits, window, share, id.source() == SeriesSource.SUBSET, !id.carriesTransactions());
        return new RequestJudge(log, before.sample(limits), windows, rules, slow, grid, listener);
    }

    /** Returns {@link SlowPeriods#limitAt} by the rules of a fault. */
    long slowLimitAt(FaultEntry rules, long time) {
        Measurement measurement = measurement(rules);
        return measurement == null ? 0 : measurement.outages.slow.limitAt(time);
    }

    /** Notes an injection, to measure the time until the next request. */
    void injected(long now) {
        untested.add(now);
        if (open > 0) {
            requested(now);
        }
    }

    /** A client with long work tests the database only while it waits for an answer. An endpoint does not report those waits. */
    private boolean testsThroughout(long workNanos) {
        return workNanos <= marginNanos || !id.ofClients();
    }

    /** Notes that a client has just sent a request, or has waited for an answer since a time. */
    void requested(long since) {
        while (!untested.isEmpty()) {
            long injected = untested.removeLast();
            firstRequests.put(injected, Math.max(injected, since));
        }
    }

    private void advance(long now) {
        long needed = log.next();
        for (Measurement measurement : measurements) {
            measurement.outages.advance(now);
            measurement.times.advance();
            needed = Math.min(needed, Math.min(measurement.outages.needs(), measurement.times.next));
        }
        log.drop(needed);
    }

    /**
     * Ends the run for one definition of "served", runs the detectors and joins their periods.
     *
     * @param workingAt a time at which other requests show that service worked, or -1. An outage may have no served request at its
     *     end, because a pool stops connecting or a transaction type is rare. It is over if this time is later.
     * @param transactions see {@link SeriesOutages#join}
     * @param read the service in the run without faults; null to take it from the time before the first fault
     */
    MeasuredSeries finish(
            FaultEntry rules,
            long end,
            long workingAt,
            List<SeriesOutages> transactions,
            NormalService read,
            MeasuredRun evidence) {
        requested(end);
        if (!known()) {
            ServiceProfile none =
                    new ServiceProfile(new ServiceGrid(0, 0, 0), windows, Sample.EMPTY, rules, end, List.of());
            SeriesOutages found = SeriesOutages.join(none, List.of(), List.of(), List.of(), List.of(), List.of());
            NormalService idle = NormalService.before(Sample.EMPTY, Sample.EMPTY, 0);
            return new MeasuredSeries(
                    id, false, found, 0, List.of(), List.of(), firstRequests, waits, idle, trend, List.of());
        }
        Measurement measurement = measurement(rules);
        RequestJudge requests = measurement.outages;
        requests.finish(end, workingAt);
        measurement.times.finish();
        List<Stall> found = withMissed(requests.stalls(stalls), stalls.behindLocks.stream());
        if (sibling != null && sibling.known()) {
            RequestJudge other = sibling.measurement(rules).outages;
            other.finish(end, workingAt);
            requests.grid().shareClientsWith(other.grid());
            Stream<Stall> whileSilent = other.stalls(sibling.stalls).stream()
                    .filter(each -> requests.grid().inside(each.period()).requests() == 0);
            found = withMissed(found, whileSilent);
        }
        Period latest = new Period(windows.next(0) / 2, windows.next(0) - rules.withinNanos());
        NormalService normal = read != null
                ? read
                : NormalService.before(requests.normal(), requests.grid().sample(latest), 1 - rules.servedShare());
        Predicate<ServiceOutage> needsFault = each -> {
            if (read == null) {
                return true;
            }
            WaitLog.WaitState state =
                    evidence.mainWait(waits, each.period().until(end)).state();
            boolean late = each.from() - windows.last(each.from()) > rules.withinNanos();
            return !read.explains(each.sample(), state) && !(late && read.hasBursts(state));
        };
        List<Lapse> lapses = requests.provenLapses(normal.sample(), needsFault);
        ServiceProfile profile = new ServiceProfile(
                requests.grid(),
                windows,
                normal.sample(),
                rules,
                end,
                SeriesOutages.bridged(lapses.stream().map(Lapse::outage).toList(), requests.grid(), windows));
        // A pool decides when it connects, so a share of its attempts means little.
        List<ServiceOutage> shares = id.carriesConnections()
                ? List.of()
                : new LastingShares(profile).find().stream().filter(needsFault).toList();
        return new MeasuredSeries(
                id,
                true,
                SeriesOutages.join(profile, lapses, shares, found, requests.slow.history(), transactions),
                requests.limits.limitOf(before.medianNanos()),
                before.mediansNanos(unseen),
                measurement.times.slower(before.p95()),
                firstRequests,
                waits,
                normal,
                trend,
                stalls.failures(rules.withinNanos()));
    }

    /** Adds the stalls that no request of this series met, if the same injection stalled it at another time. */
    private List<Stall> withMissed(List<Stall> own, Stream<Stall> others) {
        TimedList<Period> periods =
                new TimedList<>(own.stream().map(Stall::period).toList(), Period::from, Period::to);
        Set<Long> injections =
                periods.stream().map(each -> windows.last(each.from())).collect(Collectors.toSet());
        Stream<Stall> missed = others.filter(each -> {
            Period stall = each.period();
            return !each.isOpen()
                    && injections.contains(windows.last(stall.from()))
                    && periods.touching(stall.from(), stall.to()).isEmpty();
        });
        return Stream.concat(own.stream(), missed)
                .sorted(Comparator.comparingLong(each -> each.period().from()))
                .toList();
    }

    /** The number of requests so far. */
    long count() {
        return log.next();
    }

    /** The start of the last request. There must be one. */
    long lastStart() {
        return log.start(log.next() - 1);
    }

    /** The number of requests that are kept in memory. */
    long kept() {
        return log.next() - log.first();
    }

    private Measurement measurement(FaultEntry fault) {
        return measurements.stream()
                .filter(each -> PlanQueries.haveSameRules(each.rules, fault))
                .findFirst()
                .orElse(null);
    }

    /** For each fault, the latencies of the requests that started while it lasted and outside outages. */
    static final class TimesDuringFaults {
        private final OperationLog log;
        private final RequestJudge outages;
        private final Phases phases;
        private final Histogram[] times;
        /** Operations before this number are counted, or were open when their turn came. */
        private long next;

        TimesDuringFaults(OperationLog log, RequestJudge outages, Phases phases, int faults) {
            this.log = log;
            this.outages = outages;
            this.phases = phases;
            this.times = new Histogram[faults];
            this.next = log.first();
        }

        /** Counts what it is certain of whether it lies in an outage. */
        void advance() {
            while (next < outages.judged()
                    && log.start(outages.judged() - 1) - log.start(next) > outages.settledNanos()) {
                count();
            }
        }

        void finish() {
            while (next < outages.judged()) {
                count();
            }
        }

        private void count() {
            if (log.succeeded(next)) {
                count(log.start(next), log.end(next));
            }
            next++;
        }

        /** An operation succeeded so late that its turn may be over. */
        void succeeded(long number, long start, long now) {
            if (number < next) {
                count(start, now);
            }
        }

        private void count(long start, long end) {
            if (outages.cover(start)) {
                return;
            }
            for (int phase : phases.at(start)) {
                int fault = phases.faultDuring(phase);
                if (fault >= 0) {
                    times[fault] = times[fault] == null ? new Histogram() : times[fault];
                    times[fault].record(end - start);
                }
            }
        }

        /** By fault, the 95th percentile in seconds beside the usual one. Without a usual one, neither is given. */
        List<Slower> slower(Double usual) {
            return Arrays.stream(times)
                    .map(each -> new Slower(
                            usual, usual == null || each == null ? null : (Double) (each.quantile(95) / 1e9)))
                    .toList();
        }
    }
}
