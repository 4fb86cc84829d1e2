package dsqlsim.measure;

import dsqlsim.kernel.LongMap;
import dsqlsim.measure.Baseline.LatencyLimits;
import dsqlsim.measure.Latency.Histogram;
import dsqlsim.measure.MeasurePlan.FaultEntry;
import dsqlsim.measure.SeriesOutages.Absence;
import dsqlsim.measure.SeriesOutages.SearchRules;
import dsqlsim.report.FaultResult.Slower;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One series of requests, such as the writes of a workload, and its outages. Before the first fault it keeps the requests of the
 * last seconds. Afterwards it keeps those that are still to be judged.
 */
final class RecoverySeries {
    private static final long KEPT_NANOS = 10_000_000_000L;
    private static final int KEPT_LEAST = 32;
    /** The longest window of client transactions. A longer one would hide the few failures of a rare workload. */
    private static final long WINDOW_MAX_NANOS = 10_000_000_000L;
    /** A window is good if this share of the usual is served. {@link PartialOutages} applies stricter requirements. */
    private static final double MOST = 0.9;
    /** An endpoint is back when half of the usual is served. The remaining requests hang on dead connections. */
    private static final double HALF = 0.5;

    /** The requests that a series consists of. */
    enum SeriesSource {
        /** The transactions or connection attempts of a region's clients. */
        REGION,
        /** A subset of the transactions of a region: one workload, or one transaction of its mix. */
        SUBSET,
        /** The attempts at an endpoint. */
        ENDPOINT,
        /** The attempts of one region's clients at one endpoint. Used only to divide an outage into phases. */
        ROUTE
    }

    /** The outages by one definition of "served". Faults with equal definitions share a judge. */
    private static final class Judge {
        final FaultEntry rules;
        final SeriesOutages outages;
        final TimesDuringFaults times;
        /** Set when the run is over. */
        OutageList result;

        Judge(FaultEntry rules, SeriesOutages outages, TimesDuringFaults times) {
            this.rules = rules;
            this.outages = outages;
            this.times = times;
        }
    }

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
    private final List<Judge> judges = new ArrayList<>();
    private final FirstRequests firstRequests = new FirstRequests();
    private FaultWindows windows;
    private long open;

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
        return !judges.isEmpty() && log.next() > 0;
    }

    /** The number of requests before the first fault. */
    long usual() {
        return before.count();
    }

    // ---- during the run

    /** Starts a request and returns its number, or -1 if it is ignored. {@code measured} is true after warm-up. */
    long begin(int kind, long now, boolean measured) {
        open++;
        if (windows == null) {
            if (measured) {
                before.started(now);
            }
            while (log.next() - log.first() > KEPT_LEAST && log.start(log.first()) < now - KEPT_NANOS) {
                log.drop(log.first() + 1);
            }
        } else if (judges.isEmpty()) {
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
        for (Judge judge : judges) {
            judge.outages.ended(number, start, now, succeeded);
            if (succeeded) {
                judge.times.succeeded(number, start, now);
            }
        }
    }

    /** Starts judging requests at the first fault. {@code listener} receives each outage when it ends. */
    void follow(MeasurePlan plan, FaultWindows faults, Phases phases, Consumer<Absence> listener) {
        windows = faults;
        before.close();
        if (!before.known() && !carriesTransactions()) {
            return;
        }
        for (FaultEntry fault : plan.faults()) {
            if (judges.isEmpty() || (source != SeriesSource.ROUTE && judge(fault) == null)) {
                SeriesOutages outages = outages(plan, fault, listener);
                judges.add(new Judge(
                        fault,
                        outages,
                        new TimesDuringFaults(
                                log, outages, phases, plan.faults().size())));
            }
        }
    }

    private SeriesOutages outages(MeasurePlan plan, FaultEntry fault, Consumer<Absence> listener) {
        LatencyLimits limits = new LatencyLimits(fault.withinNanos(), before, plan.kinds());
        long window = carriesTransactions() ? Math.min(before.windowNanos(), WINDOW_MAX_NANOS) : before.windowNanos();
        double share = source == SeriesSource.ROUTE ? HALF : Math.min(MOST, fault.servedShare());
        SlowPeriods slow = new SlowPeriods(
                log, limits, windows, before.windowNanos(), fault.slowIsServed() ? plan.timeouts() : null);
        long origin = log.first() < log.next() ? Math.min(log.start(log.first()), windows.next(0)) : windows.next(0);
        ServiceGrid grid = source == SeriesSource.ROUTE ? null : new ServiceGrid(origin, clients, before.rate());
        SearchRules rules = new SearchRules(limits, window, share, source == SeriesSource.SUBSET);
        return new SeriesOutages(log, before.sample(limits), windows, rules, slow, grid, listener);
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
        for (Judge judge : judges) {
            judge.outages.advance(now);
            judge.times.advance();
            needed = Math.min(needed, Math.min(judge.outages.needs(), judge.times.needs()));
        }
        log.drop(needed);
    }

    void finish(long end) {
        finish(end, -1);
    }

    /**
     * Ends the run. A pool stops connecting when it has enough connections, so an outage of connections may have no served request
     * at its end. A transaction that succeeded later, at {@code lastSuccess}, shows that it is over.
     */
    void finish(long end, long lastSuccess) {
        firstRequests.request(end);
        for (Judge judge : judges) {
            judge.outages.finish(end, carriesConnections() ? lastSuccess : -1);
            judge.times.finish();
            if (source != SeriesSource.ROUTE) {
                judge.result =
                        OutageList.of(judge.outages, windows, judge.rules.servedShare(), !carriesConnections(), end);
            }
        }
    }

    /** The number of requests that are kept in memory. */
    long kept() {
        return log.next() - log.first();
    }

    // ---- after the run

    /** The outages by the rules of the first fault. */
    OutageList outages() {
        return known() ? judges.get(0).result : new OutageList(List.of(), List.of());
    }

    /** The outages by the rules of a fault, whichever fault caused them. */
    OutageList outages(FaultEntry fault) {
        return judge(fault).result;
    }

    /** The outages that the windows alone show, by the rules of the first fault. */
    List<Absence> windowOutages() {
        return judges.get(0).outages.all();
    }

    /** True if an outage ended after a time. */
    boolean recoveredSince(FaultEntry fault, long time) {
        return outages(fault).outages().stream().anyMatch(each -> each.ended() && each.to() > time);
    }

    /** The unserved share before the first fault; null unless most requests were unserved. */
    Double failingBefore(FaultEntry fault) {
        SeriesOutages outages = judge(fault).outages;
        return outages.failingBefore() ? (Double) outages.normal().share() : null;
    }

    /** The time of the first request that was open at an injection or started later; the end of the run without one. */
    long firstRequest(long injectedAt) {
        return firstRequests.after(injectedAt);
    }

    /** The latency up to which a typical request is on time. */
    long limitNanos(FaultEntry fault) {
        return judge(fault).outages.limitNanos();
    }

    /** The last outage that overlaps an interval; null without one. */
    Absence lastWithin(long from, long to) {
        return known() ? judges.get(0).outages.lastWithin(from, to) : null;
    }

    /** The end of the silence that holds a time within an outage; that time if there is none. */
    long silentUntil(long time) {
        return known() ? judges.get(0).outages.silentUntil(time) : time;
    }

    /** The latency of successful requests before the first fault and during a fault. */
    Slower slower(FaultEntry entry, int fault) {
        Double usual = before.p95();
        return new Slower(usual, usual == null ? null : judge(entry).times.p95(fault));
    }

    private Judge judge(FaultEntry fault) {
        for (Judge each : judges) {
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
        private final SeriesOutages outages;
        private final Phases phases;
        private final Histogram[] times;
        /** Operations before this number are counted, or were open when their turn came. */
        private long next;

        TimesDuringFaults(OperationLog log, SeriesOutages outages, Phases phases, int faults) {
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
