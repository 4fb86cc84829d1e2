package dsqlsim.measure.outage;

import dsqlsim.collect.LongMap;
import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.counts.OutageRules;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.counts.Phases;
import dsqlsim.measure.outage.SeriesId.SeriesSource;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.measure.plan.MeasurePlan.MeasuredWorkload;
import dsqlsim.measure.plan.ScenarioTraits;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Operation;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;

/**
 * Sorts requests into series by client region, workload, transaction and endpoint, separately for reads, writes and connections.
 *
 * <p>For clients, a request is a transaction with all its retries. For an endpoint it is one attempt, and an abort counts as served.
 * {@link #finish} returns the outages as values.
 */
public final class RequestRouter {
    public static final int READ = 0;
    public static final int WRITE = 1;
    private static final int CONNECT = 2;
    private static final int SERIES = 3;
    /** The events that end a stall behind a schema change. */
    private static final List<String> UNLOCKS =
            List.of(EventTypes.TABLE_LOCK_RELEASED, EventTypes.TABLE_LOCK_TIMED_OUT);

    private final MeasurePlan plan;
    private final Phases phases;
    private final FaultWindows windows;
    private final IntConsumer firstWrite;
    private final RecoverySeries[] origins;
    private final RecoverySeries[] endpoints;

    /**
     * By kind of transaction and by operation: the series of its workload and of its type. They show outages that the traffic of a
     * whole region hides. A workload that is alone in its region, and a mix that is judged as a whole, need none.
     */
    private final RecoverySeries[][][] subsets;

    /** Every series by its index: those of regions, of their subsets and of endpoints. */
    private final List<RecoverySeries> all = new ArrayList<>();

    public final WaitRecorder waits;
    private final long marginNanos;
    private final List<WorkloadProgress> progress;
    /** By workload, the first of its kinds of transaction. The connections of all workloads come before them. */
    private final int[] firstKind;
    /** The time of the last successful transaction, by client region and by endpoint. */
    private final long[] lastSuccessFrom;

    private final long[] lastSuccessAt;
    private final boolean[] writesRecovered;
    /** The numbers of open connections in their series, at endpoints and at their origin. */
    private final LongMap connections = new LongMap();

    private final LongMap connects = new LongMap();
    /** The numbers of open transactions in their first and second subset. */
    private final LongMap[] inSubset = {new LongMap(), new LongMap()};

    private LongerPaths paths;
    private boolean injected;
    /** The time of the latest repair or recovery step. */
    private long recoveredAt;

    /** {@code firstWrite} receives a fault when the writes of a region first recover from it. */
    public RequestRouter(MeasurePlan plan, Phases phases, FaultWindows windows, IntConsumer firstWrite) {
        this.plan = plan;
        this.phases = phases;
        this.windows = windows;
        this.firstWrite = firstWrite;
        this.marginNanos = plan.faults().stream()
                .mapToLong(
                        each -> each.withinNanos() / (PlanQueries.hasSubSecondRto(each) ? StallFinder.FINE_STEPS : 1))
                .min()
                .orElse(0);
        this.progress = plan.workloads().stream()
                .map(each -> new WorkloadProgress(marginNanos))
                .toList();
        this.waits = new WaitRecorder(marginNanos);
        this.lastSuccessFrom = new long[plan.regions().size()];
        this.lastSuccessAt = new long[plan.regions().size()];
        this.writesRecovered = new boolean[plan.faults().size()];
        this.firstKind = new int[plan.workloads().size()];
        this.origins = byPlace(SeriesSource.REGION);
        this.subsets = new RecoverySeries[PlanQueries.requestKinds(plan)][][];
        int kinds = firstKind.length;
        for (int w = 0; w < firstKind.length; w++) {
            firstKind[w] = kinds;
            kinds += plan.workloads().get(w).kinds();
            if (!idle()) {
                addSubsets(w);
            }
        }
        this.endpoints = byPlace(SeriesSource.ENDPOINT);
        describeWith(ScenarioTraits.UNKNOWN);
    }

    public void describeWith(ScenarioTraits traits) {
        paths = new LongerPaths(plan, traits.roundTripNanos());
    }

    private RecoverySeries[] byPlace(SeriesSource source) {
        RecoverySeries[] series = new RecoverySeries
                [plan.faults().isEmpty() ? 0 : SERIES * plan.regions().size()];
        for (int i = 0; i < series.length; i++) {
            int only = source == SeriesSource.REGION ? onlyWorkload(i / SERIES) : -1;
            series[i] = add(source, i / SERIES, i % SERIES, only, null);
        }
        return series;
    }

    private void addSubsets(int workload) {
        MeasuredWorkload load = plan.workloads().get(workload);
        RecoverySeries[][] none = {{}, {}};
        boolean alone = onlyWorkload(load.region()) == workload;
        RecoverySeries[][] whole = alone ? none : withSubset(none, workload, null);
        IntFunction<RecoverySeries> mix = each -> alone ? origins[SERIES * load.region() + each] : whole[each][0];
        if (load.clients() > 0) {
            mix.apply(READ).shareClientsWith(mix.apply(WRITE));
        }
        for (int kind = 0; kind < load.kinds(); kind++) {
            List<String> types = load.transactions();
            RecoverySeries[][] own = types.isEmpty() ? whole : withSubset(whole, workload, types.get(kind));
            subsets[firstKind[workload] + kind] = own;
            for (int each = READ; each <= WRITE && !types.isEmpty(); each++) {
                own[each][own[each].length - 1].isPartOf(mix.apply(each));
            }
        }
    }

    /** Returns the series of reads and of writes, each with a new one at its end. */
    private RecoverySeries[][] withSubset(RecoverySeries[][] wider, int workload, String type) {
        int region = plan.workloads().get(workload).region();
        RecoverySeries[][] both = new RecoverySeries[2][];
        for (int each = READ; each <= WRITE; each++) {
            both[each] = Arrays.copyOf(wider[each], wider[each].length + 1);
            both[each][wider[each].length] = add(SeriesSource.SUBSET, region, each, workload, type);
        }
        return both;
    }

    private RecoverySeries add(SeriesSource source, int place, int operation, int workload, String type) {
        int clients = workload < 0 || operation == CONNECT
                ? 0
                : plan.workloads().get(workload).clients();
        String name = MeasurePlan.OPERATIONS.get(operation);
        SeriesId id = new SeriesId(all.size(), source, place, name, workload, type, clients);
        all.add(new RecoverySeries(id, marginNanos));
        return all.get(id.index());
    }

    /** The index of the only workload of a region; -1 if it has none or several. */
    private int onlyWorkload(int region) {
        int[] own = IntStream.range(0, firstKind.length)
                .filter(w -> plan.workloads().get(w).region() == region)
                .toArray();
        return own.length == 1 ? own[0] : -1;
    }

    public boolean hasSeenFault() {
        return injected;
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
        return SERIES * place + operation(transaction);
    }

    public static int operation(Plan transaction) {
        return transaction.readOnly() ? READ : WRITE;
    }

    private RecoverySeries[] subsetsOf(Plan transaction) {
        return subsets[kind(transaction)][operation(transaction)];
    }

    // ---- what clients see

    /** Starts a transaction and returns its number in the series of its region. */
    public long offered(int region, long id, Plan transaction, long now) {
        if (idle()) {
            return -1;
        }
        long work = WorkloadProgress.workNanos(transaction);
        RecoverySeries[] own = subsetsOf(transaction);
        for (int i = 0; i < own.length; i++) {
            inSubset[i].put(id, own[i].begin(kind(transaction), work, now, measured(now)));
        }
        return origins[index(region, transaction)].begin(kind(transaction), work, now, measured(now));
    }

    /** Ends a transaction. {@code number} is the one that {@link #offered} returned. */
    public void finished(long id, long number, Attempt last, boolean succeeded) {
        if (!idle()) {
            RecoverySeries[] own = subsetsOf(last.plan);
            for (int i = 0; i < own.length; i++) {
                end(own[i], inSubset[i].remove(id), last, succeeded);
            }
            end(origins[index(last.region, last.plan)], number, last, succeeded);
        }
    }

    /** Long work after a client's last long wait is no downtime. Work before a recovery is, because its commit could not have been earlier. */
    private void end(RecoverySeries series, long number, Attempt last, boolean succeeded) {
        long work = WorkloadProgress.workNanos(last.plan);
        boolean worked = succeeded && work > marginNanos && last.waitEndAt > 0;
        series.end(
                number,
                kind(last.plan),
                work,
                last.offeredAt,
                last.endedAt,
                worked ? Math.max(last.waitEndAt, recoveredAt) : last.endedAt,
                succeeded,
                measured(last.offeredAt));
    }

    /** Returns true if a transaction is late after it has taken some time. None is late before the first fault. */
    public boolean isLate(Plan transaction, long nanos) {
        int region = plan.workloads().get(transaction.workload).region();
        return injected
                && !idle()
                && origins[index(region, transaction)].isLate(
                        kind(transaction), WorkloadProgress.workNanos(transaction), nanos);
    }

    /** A transaction ends with this attempt. */
    public void finished(Attempt last, boolean succeeded) {
        if (!injected) {
            if (succeeded && !idle()) {
                paths.succeededBeforeFaults(last);
            }
            return;
        }
        if (succeeded) {
            lastSuccessFrom[last.region] = last.endedAt;
            if (last.endpoint >= 0) {
                lastSuccessAt[last.endpoint] = last.endedAt;
            }
            if (waitedInBacklog(last)) {
                mark(last, RecoverySeries::queued);
            } else if (isLate(last.plan, last.endedAt - last.offeredAt) && paths.explains(last)) {
                mark(last, RecoverySeries::distant);
            }
        }
        logWaits(last, waits.finished(last), last.endedAt);
    }

    private void logWaits(Attempt last, List<Attempt> unserved, long now) {
        if (!unserved.isEmpty()) {
            int own = operation(last.plan);
            int other = READ + WRITE - own;
            int region = SERIES * last.region;
            waits.log(unserved, now, origins[region + own].waits, origins[region + other].waits);
            RecoverySeries[][] both = subsets[kind(last.plan)];
            for (int i = 0; i < both[own].length; i++) {
                waits.log(unserved, now, both[own][i].waits, both[other][i].waits);
            }
        }
    }

    /** Closed-loop clients that share a pool wait for it in normal operation too. */
    private boolean waitedInBacklog(Attempt last) {
        long ownNanos = last.endedAt - last.beganAt;
        return last.beganAt >= 0
                && last.endedAt - last.startedAt > OutageRules.RULES.latencySpread() * ownNanos
                && plan.workloads().get(last.plan.workload).clients() == 0;
    }

    /** Passes each series of a transaction to an action, with the start of its request in that series. */
    private void mark(Attempt last, ObjLongConsumer<RecoverySeries> action) {
        action.accept(origins[index(last.region, last.plan)], last.offeredAt);
        for (RecoverySeries each : subsetsOf(last.plan)) {
            action.accept(each, last.offeredAt);
        }
        if (last.endpoint >= 0) {
            action.accept(endpoints[index(last.endpoint, last.plan)], last.startedAt);
        }
    }

    public void connecting(int workload, int region, int endpoint, long connection, long now) {
        if (!idle()) {
            connects.put(connection, origins[SERIES * region + CONNECT].begin(workload, 0, now, measured(now)));
            connections.put(connection, endpoints[SERIES * endpoint + CONNECT].begin(workload, 0, now, measured(now)));
        }
    }

    public void connected(
            int workload, int region, int endpoint, long connection, long from, long now, boolean succeeded) {
        if (!idle()) {
            end(origins[SERIES * region + CONNECT], connects.remove(connection), workload, 0, from, now, succeeded);
            end(
                    endpoints[SERIES * endpoint + CONNECT],
                    connections.remove(connection),
                    workload,
                    0,
                    from,
                    now,
                    succeeded);
        }
    }

    private void end(RecoverySeries series, long number, int kind, long work, long from, long now, boolean succeeded) {
        series.end(number, kind, work, from, now, now, succeeded, measured(from));
        if (injected) {
            waits.log(from, now, succeeded, series);
        }
    }

    // ---- what the database does

    public void started(Attempt attempt) {
        if (idle()) {
            return;
        }
        progress.get(attempt.plan.workload).started(attempt);
        if (attempt.endpoint >= 0) {
            RecoverySeries series = endpoints[index(attempt.endpoint, attempt.plan)];
            long work = WorkloadProgress.workNanos(attempt.plan);
            long number = series.begin(kind(attempt.plan), work, attempt.startedAt, measured(attempt.startedAt));
            if (number >= 0) {
                attempt.numberAtEndpoint = number * plan.regions().size() + attempt.endpoint;
            }
        }
    }

    /** Records the end of a client's wait for one answer. The end of the run also ends a wait. */
    public void awaited(Attempt attempt, Operation operation, long from, long now) {
        if (!idle()) {
            attempt.longestWaitNanos = Math.max(attempt.longestWaitNanos, now - from);
            attempt.waitEndAt =
                    now - from > marginNanos ? now : Math.max(attempt.waitEndAt, attempt.beganAt) + now - from;
            withSeries(attempt, each -> {
                each.requested(from);
                each.stalls.awaited(attempt, operation, from, now);
            });
        }
    }

    /** An attempt that began at one endpoint and was answered by another was not served by the first. */
    public void ended(Attempt attempt) {
        if (idle()) {
            return;
        }
        if (injected) {
            waits.ended(attempt);
        }
        WorkloadProgress workload = progress.get(attempt.plan.workload);
        workload.ended(attempt);
        withSeries(attempt, each -> {
            each.requested(attempt.lastOperation == null ? attempt.startedAt : attempt.lastSentAt);
            each.stalls.ended(attempt, workload);
        });
        long known = attempt.numberAtEndpoint;
        if (known >= 0) {
            boolean answered =
                    (attempt.outcome == Outcome.COMMITTED || attempt.outcome.aborted()) && !attempt.wrongData;
            int endpoint = (int) (known % plan.regions().size());
            end(
                    endpoints[index(endpoint, attempt.plan)],
                    known / plan.regions().size(),
                    kind(attempt.plan),
                    WorkloadProgress.workNanos(attempt.plan),
                    attempt.startedAt,
                    attempt.endedAt,
                    answered && attempt.endpoint == endpoint);
        }
    }

    private void withSeries(Attempt attempt, Consumer<RecoverySeries> action) {
        action.accept(origins[index(attempt.region, attempt.plan)]);
        for (RecoverySeries each : subsetsOf(attempt.plan)) {
            action.accept(each);
        }
    }

    public void queued(String queue, long from, long to) {
        if (injected) {
            waits.queued(queue, from, to);
        }
    }

    // ---- faults

    /** Notes an event after the first fault. */
    public void happened(String type, long now) {
        waits.happened(type, now);
        if (WaitRecorder.RECOVERIES.contains(type)) {
            recoveredAt = now;
            all.forEach(each -> each.stalls.recovered(now));
        } else if (UNLOCKS.contains(type)) {
            all.forEach(each -> each.stalls.unlocked(now));
        } else if (type.equals(EventTypes.TABLE_LOCK_REQUESTED)) {
            all.forEach(each -> each.stalls.locked(now));
        }
    }

    /** Notes an injection. The other parameters are those of {@link ReferenceRuns}. */
    public void injected(long now, NormalRun normal, LongFunction<RequestRouter> withoutSlowness) {
        if (!injected) {
            injected = true;
            ReferenceRuns references = new ReferenceRuns(plan, now, normal, withoutSlowness);
            for (RecoverySeries each : all) {
                boolean writes = each.id.index() < origins.length && each.id.index() % SERIES == WRITE;
                each.follow(plan, windows, phases, references, writes ? this::writesAreBack : lapse -> {});
            }
        }
        all.stream().filter(each -> each.id.carriesTransactions()).forEach(each -> each.injected(now));
    }

    RecoverySeries series(SeriesId id) {
        return all.get(id.index());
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

    /** Ends the run. Returns the outages by the rules of each fault, in the order of the plan; without a fault, one empty record. */
    public List<RunOutages> finish(long end, MeasuredRun evidence, NormalRun normal) {
        if (idle()) {
            return List.of(new RunOutages(plan, end, List.of(), List.of(), evidence));
        }
        for (WorkloadProgress workload : progress) {
            workload.late(end).forEach(each -> logWaits(each, waits.unfinished(each), end));
            for (Attempt overdue : workload.overdue(end)) {
                withSeries(overdue, each -> each.stalls.unfinished(workload.due(overdue), end));
            }
        }
        List<RunOutages> own = judged(end, evidence, null);
        // Faults with the same rules share their outages.
        boolean needsNormal = normal != null && own.stream().distinct().anyMatch(NormalReading::isNeeded);
        return needsNormal ? judged(end, evidence, NormalReading.of(normal, own)) : own;
    }

    /** {@code normal} is null if the time before the first fault stands for normal operation. */
    private List<RunOutages> judged(long end, MeasuredRun evidence, List<List<NormalService>> normal) {
        List<Integer> alike = IntStream.range(0, plan.faults().size())
                .mapToObj(fault -> PlanQueries.firstWithSameRules(plan, fault))
                .toList();
        Map<Integer, List<MeasuredSeries>> finished = new TreeMap<>();
        alike.forEach(fault -> finished.put(fault, new ArrayList<>()));
        for (RecoverySeries series : all) {
            long workingAt = workingAt(series, finished.get(0), end);
            finished.forEach((fault, earlier) -> {
                NormalService read = normal == null ? null : normal.get(fault).get(series.id.index());
                List<SeriesOutages> beside = transactionsBeside(series.id, earlier);
                earlier.add(series.finish(plan.faults().get(fault), end, workingAt, beside, read, evidence));
            });
        }
        Map<Integer, RunOutages> runs = new TreeMap<>();
        finished.forEach(
                (fault, series) -> runs.put(fault, new RunOutages(plan, end, series, windows.injections(), evidence)));
        return alike.stream().map(runs::get).toList();
    }

    /** For the new connections of a region, the outages of its reads and writes, which are finished earlier. Otherwise none. */
    private static List<SeriesOutages> transactionsBeside(SeriesId id, List<MeasuredSeries> earlier) {
        return id.ofClients() && id.carriesConnections()
                ? List.of(
                        earlier.get(SERIES * id.place() + READ).found(),
                        earlier.get(SERIES * id.place() + WRITE).found())
                : List.of();
    }

    /** The last time at which the requests of other series show that this one would have been served; -1 without one. */
    private long workingAt(RecoverySeries series, List<MeasuredSeries> earlier, long end) {
        if (series.id.carriesConnections()) {
            return (series.id.ofClients() ? lastSuccessFrom : lastSuccessAt)[series.id.place()];
        }
        return series.id.transaction() != null && series.known() && recoveredWithItsMix(series, earlier) ? end : -1;
    }

    /** True if the last request of a transaction type fell into an outage of other types too, which then ended. */
    private boolean recoveredWithItsMix(RecoverySeries type, List<MeasuredSeries> earlier) {
        MeasuredSeries mix = earlier.stream()
                .filter(each -> each.id().carriesMix()
                        && each.id().workload() == type.id.workload()
                        && each.id().operation().equals(type.id.operation()))
                .findFirst()
                .orElseThrow();
        long withinNanos = mix.profile().withinNanos();
        Period last = new Period(type.lastStart() - withinNanos, type.lastStart() + withinNanos);
        double ownShare = (double) type.count() / all.get(mix.id().index()).count();
        return mix.outages().stream()
                .anyMatch(each -> each.ended()
                        && each.period().overlaps(last)
                        && each.unserved() > 2 * ownShare
                        && each.sample().unserved() >= OutageRules.RULES.fewestUnserved());
    }
}
