package dsqlsim.measure;

import static dsqlsim.measure.OutageRules.RULES;

import dsqlsim.kernel.LongMap;
import dsqlsim.measure.Baseline.LatencyLimits;
import dsqlsim.measure.Latency.Histogram;
import dsqlsim.measure.MeasurePlan.FaultEntry;
import dsqlsim.measure.RequestJudge.SearchRules;
import dsqlsim.measure.SeriesId.SeriesSource;
import dsqlsim.measure.WaitLog.WaitState;
import dsqlsim.report.FaultResult.Slower;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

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
    final Baseline before = new Baseline();
    private final List<Measurement> measurements = new ArrayList<>();
    /** By the time of an injection, the time of the first request after it. */
    private final LongMap firstRequests = new LongMap();
    /** The times of the injections after which no request was sent yet. */
    private final List<Long> untested = new ArrayList<>();

    private FaultWindows windows;
    private UsualFailures usual;
    private long open;

    /** {@code marginNanos} is the smallest latency margin of the run. */
    RecoverySeries(SeriesId id, long marginNanos) {
        this.id = id;
        this.stalls = new StallFinder(marginNanos);
    }

    /** True if it can be judged. Transactions always can; other requests need a baseline. */
    boolean known() {
        return !measurements.isEmpty() && log.next() > 0;
    }

    /** Starts a request and returns its number, or -1 if it is ignored. {@code measured} is true after warm-up. */
    long begin(int kind, long now, boolean measured) {
        open++;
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
            requested(now);
            advance(now);
        }
        return log.begin(kind, now);
    }

    /** Ends a request. {@code measured} is true if it started after warm-up. */
    void end(long number, int kind, long start, long now, boolean succeeded, boolean measured) {
        open--;
        if (windows == null && measured) {
            before.ended(kind, now - start, succeeded);
        }
        log.end(number, now, succeeded);
        for (Measurement measurement : measurements) {
            measurement.outages.ended(number, start, now, succeeded);
            if (succeeded) {
                measurement.times.succeeded(number, start, now);
            }
        }
    }

    /** Notes that a request failed with a conflict. */
    void conflicted(long start, long end, boolean measured) {
        if (windows == null && measured) {
            before.conflicted();
        }
        for (Measurement measurement : measurements) {
            measurement.outages.grid().conflicted(start, end);
        }
    }

    /** The request that started at a time spent most of its time in a backlog for a connection. */
    void queued(long start) {
        log.markQueued(start);
    }

    /** Starts judging requests at the first fault. {@code listener} receives each lapse when it ends. */
    void follow(
            MeasurePlan plan,
            FaultWindows faults,
            Phases phases,
            UsualFailures normal,
            Consumer<ServiceOutage> listener) {
        windows = faults;
        usual = normal;
        before.close();
        if (!before.known() && !id.carriesTransactions()) {
            return;
        }
        for (FaultEntry fault : plan.faults()) {
            if (measurement(fault) == null) {
                RequestJudge outages = outages(plan, fault, normal, listener);
                TimesDuringFaults times = new TimesDuringFaults(
                        log, outages, phases, plan.faults().size());
                measurements.add(new Measurement(fault, outages, times));
            }
        }
    }

    private RequestJudge outages(
            MeasurePlan plan, FaultEntry fault, UsualFailures normal, Consumer<ServiceOutage> listener) {
        // A transaction type that hardly ran before the fault has no usual latency.
        boolean lenient = id.transaction() != null && !before.known() && fault.slowIsServed();
        long margin = lenient ? Math.max(fault.withinNanos(), RULES.lastingNanos()) : fault.withinNanos();
        if (fault.isFine() && id.carriesConnections()) {
            // The time to connect usually varies by more than a fine margin. A transaction that waits for it is still
            // late.
            margin = Math.max(margin, RULES.windowNanos());
        }
        LatencyLimits limits = new LatencyLimits(fault.withinNanos(), margin, before, plan.kinds());
        // A longer window would hide the few failures of a rare workload.
        long window = id.carriesTransactions()
                ? Math.min(
                        before.windowNanos(fault.isFine() ? fault.withinNanos() : RULES.windowNanos()),
                        RULES.lastingNanos())
                : before.windowNanos();
        double share = Math.min(RULES.windowShare(), fault.servedShare());
        SlowPeriods slow = new SlowPeriods(
                log, limits, windows, before.windowNanos(), fault.slowIsServed() ? plan.timeouts() : null);
        long origin = log.first() < log.next() ? Math.min(log.start(log.first()), windows.next(0)) : windows.next(0);
        ServiceGrid grid = new ServiceGrid(origin, id.clients(), before.rate());
        SearchRules rules =
                new SearchRules(limits, window, share, id.source() == SeriesSource.SUBSET, !id.carriesTransactions());
        return new RequestJudge(
                log, normal.of(id, before.sample(limits), limits), windows, rules, slow, grid, listener);
    }

    /** Notes an injection, to measure the time until the next request. */
    void injected(long now) {
        untested.add(now);
        if (open > 0) {
            requested(now);
        }
    }

    private void requested(long now) {
        while (!untested.isEmpty()) {
            firstRequests.put(untested.remove(untested.size() - 1), now);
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
     */
    MeasuredSeries finish(FaultEntry rules, long end, long workingAt, List<SeriesOutages> transactions) {
        requested(end);
        if (!known()) {
            ServiceProfile none =
                    new ServiceProfile(new ServiceGrid(0, 0, 0), windows, Sample.EMPTY, rules, end, List.of());
            SeriesOutages found = new SeriesOutages(none, List.of(), List.of());
            return new MeasuredSeries(id, false, found, 0, List.of(), firstRequests, waits, Optional.empty());
        }
        Measurement measurement = measurement(rules);
        RequestJudge requests = measurement.outages;
        requests.finish(end, workingAt);
        measurement.times.finish();
        Sample normal = requests.normal();
        if (id.carriesTransactions() && dependsOnUsualShare(requests, rules, end)) {
            normal = usual.measured(id, normal, requests.limits);
        }
        ServiceProfile profile =
                new ServiceProfile(requests.grid(), windows, normal, rules, end, requests.badWindows(normal));
        // A pool decides when it connects, so a share of its attempts means little.
        List<ServiceOutage> shares =
                new ArrayList<>(id.carriesConnections() ? List.of() : new LastingShares(profile).find());
        Optional<ServiceProfile> others = withoutConflicts(profile, requests.limits);
        others.ifPresent(each -> shares.addAll(new LastingShares(each).findBesideConflicts(profile.grid())));
        return new MeasuredSeries(
                id,
                true,
                SeriesOutages.join(profile, shares, requests.stalls(stalls), transactions),
                requests.limitNanos(),
                measurement.times.slower(before.p95()),
                firstRequests,
                waits,
                others);
    }

    /** Returns the profile of the failures other than conflicts, if the usual variation of conflicts could hide them. */
    private Optional<ServiceProfile> withoutConflicts(ServiceProfile all, LatencyLimits limits) {
        Sample normal = all.normal();
        if (normal.mostlyUnserved() || normal.withUsualVariation().equals(normal)) {
            return Optional.empty();
        }
        Baseline source = usual.source(id, before, normal, limits);
        Sample others = source.sampleWithoutConflicts(limits);
        // The usual share counts requests. Client time is comparable with it only if few clients usually wait.
        boolean byClientTime = source.mostWaitingClients(others) < RULES.reportedShare() * id.clients();
        return others.equals(normal)
                ? Optional.empty()
                : Optional.of(new ServiceProfile(
                        all.grid().withoutConflicts(all.runEnd(), byClientTime),
                        windows,
                        others,
                        all.rules(),
                        all.runEnd(),
                        all.exact()));
    }

    /** Returns true if a period would be an outage without usual failures, and the requests before the fault are too few to decide it. */
    private boolean dependsOnUsualShare(RequestJudge requests, FaultEntry rules, long end) {
        Sample own = requests.normal();
        ServiceProfile flawless = new ServiceProfile(
                requests.grid(), windows, Sample.EMPTY, rules, end, requests.badWindows(Sample.EMPTY));
        WaitEvidence evidence = new WaitEvidence(waits, Map.of(), /* ignoresConflicts= */ false);
        List<ServiceOutage> found = new ArrayList<>(flawless.exact());
        found.addAll(new LastingShares(flawless).find());
        Period rest = new Period(found.stream().mapToLong(ServiceOutage::to).reduce(windows.next(0), Math::max), end);
        return (rest.from() < end
                        && new LastingShares(flawless)
                                .undecided(rest, /* afterRecovery= */ true)
                                .isPresent())
                || found.stream()
                        .filter(each -> each.unserved() > 1 - rules.servedShare()
                                && each.sample().unserved() >= RULES.fewestUnserved()
                                && !each.sample().differsFrom(own.withUsualVariation()))
                        .anyMatch(each -> own.unserved() > 0
                                || evidence.slices(each.from(), Math.min(each.to(), end), 1, 1)
                                                .get(0)
                                                .state()
                                        == WaitState.CONFLICT);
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
                .filter(each -> each.rules.servesAlike(fault))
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
