package dsqlsim.measure;

import dsqlsim.event.EventTypes;
import dsqlsim.kernel.LongMap;
import dsqlsim.kernel.internal.LoadScale;
import dsqlsim.measure.FaultWindows.Injection;
import dsqlsim.measure.MeasurePlan.FaultEntry;
import dsqlsim.measure.RecoverySeries.SeriesSource;
import dsqlsim.measure.internal.BlockerLog;
import dsqlsim.measure.internal.BlockerLog.BlockedPeriod;
import dsqlsim.measure.internal.ControlRunner;
import dsqlsim.measure.internal.ScenarioTraits;
import dsqlsim.measure.internal.ScenarioTraits.ClientTraits;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Operation;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/**
 * Sorts requests into series by client region, workload, transaction and endpoint, separately for reads, writes and connections.
 *
 * <p>For clients, a request is a transaction with all its retries. For an endpoint it is one attempt, and an abort counts as served.
 */
final class RecoveryTimes {
    static final int READ = 0;
    static final int WRITE = 1;
    private static final int CONNECT = 2;
    private static final int SERIES = 3;

    LoadScale scale = LoadScale.REAL;

    private final MeasurePlan plan;
    private final Phases phases;
    private final FaultWindows windows;
    private final NotedEvents marks;
    private final IntConsumer firstWrite;
    private final RecoverySeries[] origins;
    private final RecoverySeries[] endpoints;
    private final WorkloadSeries subsets;
    /** Every series by its id: those of regions, of their subsets and of endpoints. */
    private final List<RecoverySeries> all = new ArrayList<>();

    private final WaitRecorder waits;
    private final long marginNanos;
    private final List<WorkloadProgress> progress;
    /** By workload, the first of its kinds of transaction. The connections of all workloads come before them. */
    private final int[] firstKind;
    /** The time of the last successful transaction, by client region and by endpoint. */
    private final long[] lastSuccessFrom;

    private final long[] lastSuccessAt;
    private final boolean[] writesRecovered;
    /** The numbers of open requests in their series: of attempts and connections at endpoints, and of connections at their origin. */
    private final LongMap attempts = new LongMap();

    private final LongMap connections = new LongMap();
    private final LongMap connects = new LongMap();
    private final FaultRecovery[] results;

    private ScenarioTraits traits = ScenarioTraits.UNKNOWN;
    BlockerLog blockers = new BlockerLog(() -> null);
    private ControlRunner runner;
    private ClientCounts counts;
    private FaultExperiments experiments;
    private long runEnd;
    private boolean injected;
    private IntUnaryOperator regionOfNode = node -> -1;

    /** {@code firstWrite} is told of a fault when the writes of a region first recover from it. */
    RecoveryTimes(MeasurePlan plan, Phases phases, FaultWindows windows, NotedEvents marks, IntConsumer firstWrite) {
        this.plan = plan;
        this.phases = phases;
        this.windows = windows;
        this.marks = marks;
        this.firstWrite = firstWrite;
        this.origins = series(SeriesSource.REGION);
        this.endpoints = series(SeriesSource.ENDPOINT);
        this.subsets = new WorkloadSeries(plan);
        all.addAll(origins());
        all.addAll(subsets.all());
        all.addAll(endpoints());
        for (int id = 0; id < all.size(); id++) {
            all.get(id).id = id;
        }
        this.marginNanos =
                plan.faults().stream().mapToLong(FaultEntry::withinNanos).min().orElse(0);
        this.progress = plan.workloads().stream()
                .map(each -> new WorkloadProgress(marginNanos))
                .toList();
        this.waits = new WaitRecorder(marginNanos);
        this.results = new FaultRecovery[plan.faults().size()];
        this.lastSuccessFrom = new long[plan.regions().size()];
        this.lastSuccessAt = new long[plan.regions().size()];
        this.writesRecovered = new boolean[plan.faults().size()];
        this.firstKind = new int[plan.workloads().size()];
        int kinds = firstKind.length;
        for (int w = 0; w < firstKind.length; w++) {
            firstKind[w] = kinds;
            kinds += plan.workloads().get(w).kinds();
        }
    }

    private RecoverySeries[] series(SeriesSource source) {
        int count = plan.faults().isEmpty() ? 0 : SERIES * plan.regions().size();
        RecoverySeries[] series = new RecoverySeries[count];
        for (int i = 0; i < count; i++) {
            String operation = MetricCatalog.OPERATIONS.get(i % SERIES);
            int only = source == SeriesSource.REGION ? WorkloadSeries.onlyWorkload(plan, i / SERIES) : -1;
            int clients = only < 0 || i % SERIES == CONNECT
                    ? 0
                    : plan.workloads().get(only).clients();
            series[i] = new RecoverySeries(source, i / SERIES, operation, only, null, clients);
        }
        return series;
    }

    /** Sets the source of each node's region. */
    void places(IntUnaryOperator of) {
        regionOfNode = of;
    }

    void explainWith(ScenarioTraits facts) {
        traits = facts;
    }

    void controlWith(ControlRunner controls) {
        runner = controls;
    }

    void commitsFrom(ClientCounts clients) {
        counts = clients;
    }

    private boolean idle() {
        return origins.length == 0;
    }

    private boolean measured(long start) {
        return start >= plan.warmupNanos();
    }

    private int kind(Plan transaction) {
        return firstKind[transaction.workload] + transaction.kind;
    }

    private static int index(int place, Plan transaction) {
        return SERIES * place + (transaction.readOnly() ? READ : WRITE);
    }

    // ---- what clients see

    /** Starts a transaction and returns its number in the series of its region. */
    long offered(int region, long id, Plan transaction, long now) {
        if (idle()) {
            return -1;
        }
        subsets.begin(id, transaction, kind(transaction), now, measured(now));
        return origins[index(region, transaction)].begin(kind(transaction), now, measured(now));
    }

    void finished(int region, long id, Plan transaction, long number, long offeredAt, long now, boolean succeeded) {
        if (!idle()) {
            subsets.end(id, transaction, kind(transaction), offeredAt, now, succeeded, measured(offeredAt));
            origins[index(region, transaction)].end(
                    number, kind(transaction), offeredAt, now, succeeded, measured(offeredAt));
        }
    }

    /** A transaction ends with this attempt. */
    void finished(Attempt last, boolean succeeded) {
        if (!injected) {
            return;
        }
        if (succeeded) {
            lastSuccessFrom[last.region] = last.endedAt;
            if (last.endpoint >= 0) {
                lastSuccessAt[last.endpoint] = last.endedAt;
            }
            markIfQueued(last);
        }
        List<Attempt> unserved = waits.finished(last);
        if (!unserved.isEmpty()) {
            int own = last.plan.readOnly() ? READ : WRITE;
            int other = READ + WRITE - own;
            int region = SERIES * last.region;
            waits.log(unserved, origins[region + own].waits(), origins[region + other].waits());
            for (RecoverySeries[] pair : subsets.pairsOf(last.plan)) {
                waits.log(unserved, pair[own].waits(), pair[other].waits());
            }
        }
    }

    /** Closed-loop clients that share a pool wait for it in normal operation too. */
    private void markIfQueued(Attempt last) {
        long ownNanos = last.endedAt - last.beganAt;
        if (last.beganAt >= 0
                && last.endedAt - last.startedAt > OutageRules.RULES.latencySpread() * ownNanos
                && plan.workloads().get(last.plan.workload).clients() == 0) {
            origins[index(last.region, last.plan)].queued(last.offeredAt);
            for (RecoverySeries[] pair : subsets.pairsOf(last.plan)) {
                pair[last.plan.readOnly() ? READ : WRITE].queued(last.offeredAt);
            }
            if (last.endpoint >= 0) {
                endpoints[index(last.endpoint, last.plan)].queued(last.startedAt);
            }
        }
    }

    void connecting(int workload, int region, int endpoint, long connection, long now) {
        if (!idle()) {
            connects.put(connection, origins[SERIES * region + CONNECT].begin(workload, now, measured(now)));
            connections.put(connection, endpoints[SERIES * endpoint + CONNECT].begin(workload, now, measured(now)));
        }
    }

    void connected(int workload, int region, int endpoint, long connection, long from, long now, boolean succeeded) {
        if (!idle()) {
            end(origins[SERIES * region + CONNECT], connects.remove(connection), workload, from, now, succeeded);
            end(endpoints[SERIES * endpoint + CONNECT], connections.remove(connection), workload, from, now, succeeded);
        }
    }

    private void end(RecoverySeries series, long number, int kind, long from, long now, boolean succeeded) {
        series.end(number, kind, from, now, succeeded, measured(from));
        if (injected) {
            waits.log(from, now, succeeded, series);
        }
    }

    // ---- what the database does

    void started(Attempt attempt) {
        if (!idle()) {
            progress.get(attempt.plan.workload).started(attempt);
        }
        if (!idle() && attempt.endpoint >= 0) {
            RecoverySeries series = endpoints[index(attempt.endpoint, attempt.plan)];
            long number = series.begin(kind(attempt.plan), attempt.startedAt, measured(attempt.startedAt));
            if (number >= 0) {
                attempts.put(attempt.id, number * plan.regions().size() + attempt.endpoint);
            }
        }
    }

    /** An attempt that began at one endpoint and was answered by another was not served by the first. */
    void ended(Attempt attempt) {
        if (injected) {
            waits.ended(attempt);
        }
        if (!idle()) {
            WorkloadProgress workload = progress.get(attempt.plan.workload);
            workload.ended(attempt);
            withStallFinders(attempt, each -> each.ended(attempt, workload));
        }
        long known = idle() ? LongMap.ABSENT : attempts.remove(attempt.id);
        if (known != LongMap.ABSENT) {
            boolean answered =
                    (attempt.outcome == Outcome.COMMITTED || attempt.outcome.aborted()) && !attempt.wrongData;
            int endpoint = (int) (known % plan.regions().size());
            end(
                    endpoints[index(endpoint, attempt.plan)],
                    known / plan.regions().size(),
                    kind(attempt.plan),
                    attempt.startedAt,
                    attempt.endedAt,
                    answered && attempt.endpoint == endpoint);
        }
    }

    private void withStallFinders(Attempt attempt, Consumer<StallFinder> action) {
        action.accept(origins[index(attempt.region, attempt.plan)].stalls(marginNanos));
        for (RecoverySeries[] pair : subsets.pairsOf(attempt.plan)) {
            action.accept(pair[attempt.plan.readOnly() ? READ : WRITE].stalls(marginNanos));
        }
    }

    void happened(String type, long now) {
        if (injected) {
            waits.happened(type, now);
            blockers.happened(type, now);
        }
    }

    void queued(String queue, long from, long to) {
        if (injected) {
            waits.queued(queue, from, to);
        }
    }

    // ---- faults

    void injected(long now) {
        if (!injected) {
            injected = true;
            for (RecoverySeries each : all) {
                boolean writes = each.id < origins.length && each.id % SERIES == WRITE;
                each.follow(plan, windows, phases, writes ? this::writesAreBack : lapse -> {});
            }
        }
        origins().forEach(each -> each.injected(now));
        subsets.all().forEach(each -> each.injected(now));
    }

    private void writesAreBack(ServiceOutage lapse) {
        for (Injection each : windows.injections()) {
            long within = plan.faults().get(each.fault()).withinNanos();
            boolean current = lapse.from() < windows.next(each.at() + within + 1);
            if (!writesRecovered[each.fault()] && current && lapse.to() - each.at() > within) {
                writesRecovered[each.fault()] = true;
                firstWrite.accept(each.fault());
            }
        }
    }

    void finish(long end) {
        runEnd = end;
        for (WorkloadProgress workload : progress) {
            for (Attempt overdue : workload.overdue(end)) {
                withStallFinders(overdue, each -> each.unfinished(workload.due(overdue), end));
            }
        }
        for (int i = 0; i < origins.length; i++) {
            boolean connect = i % SERIES == CONNECT;
            origins[i].finish(end, connect ? lastSuccessFrom[i / SERIES] : -1);
            endpoints[i].finish(end, connect ? lastSuccessAt[i / SERIES] : -1);
        }
        for (RecoverySeries each : subsets.all()) { // A workload comes before its transaction types.
            each.finish(end, each.transaction != null && recoveredWithItsMix(each) ? end : -1);
        }
        for (int i = 0; i < origins.length; i += SERIES) {
            origins[i + CONNECT].endWith(List.of(origins[i + READ], origins[i + WRITE]));
        }
        experiments = new FaultExperiments(this, plan, runner);
    }

    /** True if the last request of a transaction type fell into an outage of other types too, which then ended. */
    private boolean recoveredWithItsMix(RecoverySeries type) {
        if (!type.known()) {
            return false;
        }
        FaultEntry rules = plan.faults().get(0);
        RecoverySeries region = origins[SERIES * type.place + MetricCatalog.OPERATIONS.indexOf(type.operation)];
        RecoverySeries mix = workloadsOf(region).stream()
                .filter(each -> each.workload == type.workload)
                .findFirst()
                .orElseThrow();
        Period last = new Period(type.lastStart() - rules.withinNanos(), type.lastStart() + rules.withinNanos());
        double ownShare = (double) type.count() / mix.count();
        return mix.outages(rules).stream()
                .anyMatch(each -> each.ended()
                        && each.period().overlaps(last)
                        && each.unserved() > 2 * ownShare
                        && each.sample().unserved() >= OutageRules.RULES.fewestUnserved());
    }

    // ---- results

    /** The recovery times of a fault. */
    FaultRecovery of(int fault) {
        if (results[fault] == null) {
            results[fault] = experiments.measure(fault);
        }
        return results[fault];
    }

    FaultExperiments experiments() {
        return experiments;
    }

    MeasurePlan plan() {
        return plan;
    }

    long runEnd() {
        return runEnd;
    }

    RecoverySeries series(int id) {
        return all.get(id);
    }

    /** The series of client regions, in the order of regions and operations. */
    List<RecoverySeries> origins() {
        return Arrays.asList(origins);
    }

    List<RecoverySeries> endpoints() {
        return Arrays.asList(endpoints);
    }

    /** The series of client regions, workloads and transaction types. */
    List<RecoverySeries> ofClients() {
        return all.subList(0, all.size() - endpoints.length);
    }

    /** The series of the workloads that make up the series of a region. That series itself stands for a sole workload. */
    List<RecoverySeries> workloadsOf(RecoverySeries region) {
        if (!region.carriesTransactions()) {
            return List.of();
        }
        return region.workload >= 0 ? List.of(region) : subsets.workloadsOf(region);
    }

    List<RecoverySeries> transactionsOf(RecoverySeries workload) {
        return subsets.transactionsOf(workload);
    }

    /** The outages and the tolerated partial failures of a workload, as one ordered list per series. */
    List<List<ServiceOutage>> outagesOf(int workload) {
        List<List<ServiceOutage>> found = new ArrayList<>();
        for (RecoverySeries region : origins) {
            for (RecoverySeries series : workloadsOf(region)) {
                if (series.workload == workload) {
                    found.add(series.outages(plan.faults().get(0)));
                    found.add(series.tolerated(plan.faults().get(0)));
                }
            }
        }
        return found;
    }

    /** The time of the first transaction of any client at or after an injection. */
    long firstRequest(long injectedAt) {
        return origins().stream()
                .filter(RecoverySeries::carriesTransactions)
                .mapToLong(each -> each.firstRequest(injectedAt))
                .min()
                .orElse(runEnd);
    }

    /** The number of transactions of all clients in a period. */
    double transactionsIn(Period period, FaultEntry rules) {
        return origins().stream()
                .filter(each -> each.carriesTransactions() && each.known())
                .mapToDouble(each -> each.finder(rules).grid().sample(period).requests())
                .sum();
    }

    /** The injections of a fault; none for a response to another fault. */
    List<Injection> injectionsOf(int fault) {
        return windows.injections().stream()
                .filter(each -> each.fault() == fault)
                .toList();
    }

    /** Returns a number that identifies the occurrence of an injection. One rolling restart has an injection for each node. */
    long occurrence(Injection injection) {
        int fault = injection.fault();
        if (!plan.faults().get(fault).kind().equals("rolling-restart")) {
            return injection.at();
        }
        long period =
                fault < traits.faultPeriods().size() ? traits.faultPeriods().get(fault) : 0;
        return period <= 0 ? 0 : (injection.at() - injectionsOf(fault).get(0).at()) / period;
    }

    /** True if the first injection of a fault was an operation that was rejected at once. */
    boolean wasRejected(int fault) {
        long at = injectionsOf(fault).get(0).at();
        String kind = plan.faults().get(fault).kind();
        return marks.all().stream()
                .anyMatch(each -> each.at() == at
                        && each.type().equals(EventTypes.OPERATION_REFUSED)
                        && each.subject().startsWith(kind));
    }

    /** True if no second region could take over the database. */
    boolean hasOneRegion() {
        return plan.regions().size() == 1 || traits.singleRegion();
    }

    Attribution attribution(FaultEntry rules) {
        return new Attribution(windows.injections(), rules.withinNanos());
    }

    /**
     * The period by which an outage is attributed. A pool connects only on demand, so a connection outage that starts during an
     * outage of the region's transactions counts from the start of that one.
     */
    Period incident(RecoverySeries series, ServiceOutage outage, FaultEntry rules) {
        long from = outage.from();
        if (series.operation.equals("connect")) {
            for (int operation : new int[] {READ, WRITE}) {
                for (ServiceOutage each : origins[SERIES * series.place + operation].outages(rules)) {
                    if (each.to() > outage.from()) {
                        from = Math.min(from, each.from());
                    }
                }
            }
        }
        return new Period(from, outage.to());
    }

    /**
     * The start of an outage. A pool that needs no connection shows nothing, so a connection outage that only an outage of transactions
     * revealed starts with that one.
     */
    long onset(RecoverySeries series, ServiceOutage outage, FaultEntry rules) {
        long onset = FaultWindows.NEVER;
        if (series.source == SeriesSource.REGION && series.operation.equals("connect")) {
            for (int operation : new int[] {READ, WRITE}) {
                for (ServiceOutage each : origins[SERIES * series.place + operation].outages(rules)) {
                    if (each.period().overlaps(outage.period())) {
                        onset = Math.min(onset, each.from());
                    }
                }
            }
        }
        boolean revealed = onset != FaultWindows.NEVER
                && onset - outage.from() > 2 * rules.withinNanos()
                && series.finder(rules)
                                .grid()
                                .sample(new Period(outage.from(), onset - rules.withinNanos()))
                                .unserved()
                        == 0;
        return revealed ? onset : outage.from();
    }

    /** The first fault that is charged with a write outage without an end; -1 if there is none. */
    int unrecoveredFault() {
        for (Injection each : windows.injections()) {
            if (of(each.fault()).leavesWritesDown()) {
                return each.fault();
            }
        }
        return -1;
    }

    // ---- causes

    /** The events during a period. Injections and healings of faults that are not among the causes are left out. */
    OutageMarks marks(RecoverySeries series, Period period, List<Injection> causes) {
        List<NotedEvents.Mark> relevant = marks.all().stream()
                .filter(mark -> mark.fault() < 0 || causes.stream().anyMatch(each -> each.fault() == mark.fault()))
                .toList();
        Period observed = new Period(period.from(), Math.min(period.to(), runEnd));
        return new OutageMarks(plan, relevant, regionOfNode, series.place, observed);
    }

    /** The phases of an outage, up to the end of the run. */
    RecoveryParts parts(RecoverySeries series, ServiceOutage outage, OutageMarks events) {
        List<BlockedPeriod> blocked = new ArrayList<>(blockers.periods());
        for (Injection each : windows.injections()) {
            if (plan.faults().get(each.fault()).kind().equals("dns")) {
                blocked.add(new BlockedPeriod(RecoveryPhase.DNS_FAILURE, each.at(), each.healed()));
            }
        }
        return new RecoveryParts(
                events,
                blocked,
                new WaitEvidence(series.waits(), waits.queues()),
                traits.rowNames(),
                new Period(outage.from(), Math.min(outage.to(), runEnd)),
                outage.ended());
    }

    /** True if the requests of an outage mostly lost to each other. */
    boolean isContention(RecoverySeries series, ServiceOutage outage) {
        WaitEvidence evidence = new WaitEvidence(series.waits(), waits.queues());
        return evidence.slices(outage.from(), Math.min(outage.to(), runEnd), 1, 1)
                        .get(0)
                        .state()
                == WaitLog.WaitState.CONFLICT;
    }

    /** The median commit latency of a series' workload in a phase, in seconds; null without one. */
    Double commitLatency(RecoverySeries series, int phase) {
        return counts == null || series.workload < 0 || !series.operation.equals("write")
                ? null
                : counts.of(series.workload, phase).latency(Operation.COMMIT).quantile(50);
    }

    /** The clients that send the requests of a series; none if they are unknown. */
    List<ClientTraits> clientsOf(RecoverySeries series) {
        List<ClientTraits> found = new ArrayList<>();
        for (int w = 0; w < traits.clients().size() && series.source != SeriesSource.ENDPOINT; w++) {
            if (series.workload < 0 ? plan.workloads().get(w).region() == series.place : series.workload == w) {
                found.add(traits.clients().get(w));
            }
        }
        return found;
    }

    /** True if every fault that lasted in a period affected only one region. */
    boolean failedOnly(int region, Period period) {
        List<Integer> regions = traits.faultRegions();
        return windows.injections().stream()
                .filter(each -> period.overlaps(new Period(each.at(), each.healed())))
                .allMatch(each -> each.fault() < regions.size() && regions.get(each.fault()) == region);
    }
}
