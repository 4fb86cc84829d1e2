package dsqlsim.measure;

import static dsqlsim.measure.OutageRules.RULES;

import dsqlsim.kernel.LongMap;
import dsqlsim.measure.Baseline.LatencyLimits;
import dsqlsim.measure.Latency.Histogram;
import dsqlsim.measure.MeasurePlan.FaultEntry;
import dsqlsim.measure.RequestJudge.SearchRules;
import dsqlsim.report.FaultResult.Slower;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One series of requests, such as the writes of a workload, and its outages. Before the first fault it keeps the requests of the
 * last seconds. Afterwards it keeps those that are still to be judged.
 */
final class RecoverySeries {
    /** Before the first fault, at least this many requests are kept. */
    private static final int KEPT_LEAST = 32;

    /** The requests that a series consists of. */
    enum SeriesSource {
        /** The transactions or connection attempts of a region's clients. */
        REGION,
        /** A subset of the transactions of a region: one workload, or one transaction of its mix. */
        SUBSET,
        /** The attempts at an endpoint. */
        ENDPOINT
    }

    /** The outages by one definition of "served". Faults with equal definitions share a measurement. */
    private static final class Measurement {
        final FaultEntry rules;
        final RequestJudge outages;
        final TimesDuringFaults times;
        /** Set when the run is over. */
        OutageFinder result;

        Measurement(FaultEntry rules, RequestJudge outages, TimesDuringFaults times) {
            this.rules = rules;
            this.outages = outages;
            this.times = times;
        }
    }

    /** The position among all series of a run. It is the same in a control run. */
    int id;

    final SeriesSource source;
    final int place;
    final String operation;
    /** The index of the workload; -1 if the series covers several. */
    final int workload;
    /** The name of the transaction; null if the series covers a whole mix. */
    final String transaction;
    /** The number of closed-loop clients; 0 for open loops and for several workloads. */
    final int clients;

    private final OperationLog log = new OperationLog();
    private final Baseline before = new Baseline();
    private final List<Measurement> measurements = new ArrayList<>();
    private final FirstRequests firstRequests = new FirstRequests();
    private FaultWindows windows;

    /** Null until a client's attempt ends. */
    private StallFinder stalls;

    private long open;
    /** Null until a request is unserved. */
    private WaitLog waits;

    RecoverySeries(SeriesSource source, int place, String operation, int workload, String transaction, int clients) {
        this.source = source;
        this.place = place;
        this.operation = operation;
        this.workload = workload;
        this.transaction = transaction;
        this.clients = clients;
    }

    /** A series that belongs to no single workload. */
    RecoverySeries(SeriesSource source, int place, String operation) {
        this(source, place, operation, -1, null, 0);
    }

    /** True if its requests are the transactions of clients. */
    boolean carriesTransactions() {
        return (source == SeriesSource.REGION || source == SeriesSource.SUBSET) && !carriesConnections();
    }

    private boolean carriesConnections() {
        return operation.equals("connect");
    }

    /** True if it can be judged. Transactions always can; other requests need a baseline. */
    boolean known() {
        return !measurements.isEmpty() && log.next() > 0;
    }

    WaitLog waits() {
        if (waits == null) {
            waits = new WaitLog();
        }
        return waits;
    }

    // ---- during the run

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
            firstRequests.request(now);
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

    /** Returns the finder that receives the attempts of the series. {@code marginNanos} is the smallest latency margin of the run. */
    StallFinder stalls(long marginNanos) {
        if (stalls == null) {
            stalls = new StallFinder(marginNanos);
        }
        return stalls;
    }

    /** The request that started at a time spent most of its time in a backlog for a connection. */
    void queued(long start) {
        log.markQueued(start);
    }

    /** Starts judging requests at the first fault. {@code listener} receives each lapse when it ends. */
    void follow(MeasurePlan plan, FaultWindows faults, Phases phases, Consumer<ServiceOutage> listener) {
        windows = faults;
        before.close();
        if (!before.known() && !carriesTransactions()) {
            return;
        }
        for (FaultEntry fault : plan.faults()) {
            if (measurement(fault) == null) {
                RequestJudge outages = outages(plan, fault, listener);
                measurements.add(new Measurement(
                        fault,
                        outages,
                        new TimesDuringFaults(
                                log, outages, phases, plan.faults().size())));
            }
        }
    }

    private RequestJudge outages(MeasurePlan plan, FaultEntry fault, Consumer<ServiceOutage> listener) {
        // A transaction type that hardly ran before the fault has no usual latency.
        boolean lenient = transaction != null && !before.known() && fault.slowIsServed();
        long margin = lenient ? Math.max(fault.withinNanos(), RULES.lastingNanos()) : fault.withinNanos();
        LatencyLimits limits = new LatencyLimits(fault.withinNanos(), margin, before, plan.kinds());
        // A longer window would hide the few failures of a rare workload.
        long window =
                carriesTransactions() ? Math.min(before.windowNanos(), RULES.lastingNanos()) : before.windowNanos();
        double share = Math.min(RULES.windowShare(), fault.servedShare());
        SlowPeriods slow = new SlowPeriods(
                log, limits, windows, before.windowNanos(), fault.slowIsServed() ? plan.timeouts() : null);
        long origin = log.first() < log.next() ? Math.min(log.start(log.first()), windows.next(0)) : windows.next(0);
        ServiceGrid grid = new ServiceGrid(origin, clients, before.rate());
        SearchRules rules =
                new SearchRules(limits, window, share, source == SeriesSource.SUBSET, !carriesTransactions());
        return new RequestJudge(log, before.sample(limits), windows, rules, slow, grid, listener);
    }

    /** Notes an injection, to measure the time until the next request. */
    void injected(long now) {
        firstRequests.injected(now);
        if (open > 0) {
            firstRequests.request(now);
        }
    }

    private void advance(long now) {
        long needed = log.next();
        for (Measurement measurement : measurements) {
            measurement.outages.advance(now);
            measurement.times.advance();
            needed = Math.min(needed, Math.min(measurement.outages.needs(), measurement.times.needs()));
        }
        log.drop(needed);
    }

    void finish(long end) {
        finish(end, -1);
    }

    /**
     * Ends the run. An outage may have no served request at its end, because a pool stops connecting or a transaction type is rare. It
     * is over if other requests show that service worked at a later time, {@code workingAt}.
     */
    void finish(long end, long workingAt) {
        firstRequests.request(end);
        for (Measurement measurement : measurements) {
            RequestJudge requests = measurement.outages;
            requests.finish(end, workingAt);
            measurement.times.finish();
            measurement.result =
                    new OutageFinder(requests.grid(), windows, requests.normal(), requests.withinNanos(), end);
            measurement.result.find(requests.lapses(), measurement.rules.servedShare(), !carriesConnections());
            if (stalls != null) {
                measurement.result.include(requests.stalls(stalls));
            }
        }
    }

    /** See {@link OutageFinder#endWith}. All series must be finished. */
    void endWith(List<RecoverySeries> transactions) {
        for (Measurement each : measurements) {
            each.result.endWith(transactions.stream()
                    .filter(RecoverySeries::known)
                    .map(series -> series.finder(each.rules))
                    .toList());
        }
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

    // ---- after the run

    /** The search by the rules of a fault. The series must be {@link #known}. */
    OutageFinder finder(FaultEntry fault) {
        return measurement(fault).result;
    }

    /** The outages by the rules of a fault, whichever fault caused them. */
    List<ServiceOutage> outages(FaultEntry fault) {
        return known() ? finder(fault).outages() : List.of();
    }

    /** The partial failures that the rules of a fault tolerate. */
    List<ServiceOutage> tolerated(FaultEntry fault) {
        return known() ? finder(fault).tolerated() : List.of();
    }

    /** True if an outage ended after a time. */
    boolean recoveredSince(FaultEntry fault, long time) {
        return outages(fault).stream().anyMatch(each -> each.ended() && each.to() > time);
    }

    /** The unserved share before the first fault; null unless it was more than a fault's objective tolerates. */
    Double failingBefore(FaultEntry fault) {
        Sample normal = measurement(fault).outages.normal();
        return mostlyFailingBefore(fault) || normal.exceeds(1 - fault.servedShare()) ? (Double) normal.share() : null;
    }

    /** True if most requests were unserved before the first fault, so that it could do little more harm. */
    boolean mostlyFailingBefore(FaultEntry fault) {
        return measurement(fault).outages.failingBefore();
    }

    /** The time of the first request that was open at an injection or started later; the end of the run without one. */
    long firstRequest(long injectedAt) {
        return firstRequests.after(injectedAt);
    }

    /** The latency up to which a typical request is on time. */
    long limitNanos(FaultEntry fault) {
        return measurement(fault).outages.limitNanos();
    }

    /** The latency of successful requests before the first fault and during a fault. */
    Slower slower(FaultEntry entry, int fault) {
        Double usual = before.p95();
        return new Slower(usual, usual == null ? null : measurement(entry).times.p95(fault));
    }

    private Measurement measurement(FaultEntry fault) {
        for (Measurement each : measurements) {
            if (each.rules.servesAlike(fault)) {
                return each;
            }
        }
        return null;
    }

    /** The time of the first request after each injection. */
    private static final class FirstRequests {
        private final LongMap times = new LongMap();
        private final List<Long> waiting = new ArrayList<>();

        void injected(long now) {
            waiting.add(now);
        }

        void request(long now) {
            if (!waiting.isEmpty()) {
                waiting.forEach(injectedAt -> times.put(injectedAt, now));
                waiting.clear();
            }
        }

        long after(long injectedAt) {
            return times.get(injectedAt);
        }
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

        /** All before this number will not be asked for again. */
        long needs() {
            return next;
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

        /** In seconds; null without any. */
        Double p95(int fault) {
            return times[fault] == null ? null : (Double) (times[fault].quantile(95) / 1e9);
        }
    }
}
