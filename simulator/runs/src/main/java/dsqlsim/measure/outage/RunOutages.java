package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.collect.TimedList;
import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.outage.SeriesId.SeriesSource;
import dsqlsim.measure.plan.BlockerLog.BlockedPeriod;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The outages of a finished run, by one definition of "served". Attribution, judgement and explanation read only this immutable object. */
public final class RunOutages {
    private final MeasurePlan plan;
    private final long runEnd;
    private final List<MeasuredSeries> series;
    private final TimedList<Injection> injections;
    private final MeasuredRun evidence;

    private final Map<Integer, List<Injection>> injectionsByFault; // Looked up, never iterated.
    private final Map<Integer, List<MeasuredSeries>> typesByWorkload; // Looked up, never iterated.
    private final List<TimedList<ServiceOutage>> outages = new ArrayList<>();
    private final TimedList<BlockedPeriod> blocked;
    private final List<MeasuredSeries> origins;
    private final List<MeasuredSeries> endpoints;

    RunOutages(
            MeasurePlan plan,
            long runEnd,
            List<MeasuredSeries> series,
            List<Injection> injections,
            MeasuredRun evidence) {
        this.plan = plan;
        this.runEnd = runEnd;
        this.series = List.copyOf(series);
        this.injections = new TimedList<>(injections, Injection::at, Injection::healed);
        this.evidence = evidence;
        injectionsByFault = injections.stream().collect(Collectors.groupingBy(Injection::fault));
        typesByWorkload = known(each -> each.transaction() != null).stream()
                .collect(Collectors.groupingBy(each -> each.id().workload()));
        series.forEach(each -> outages.add(new TimedList<>(each.outages(), ServiceOutage::from, ServiceOutage::to)));
        origins = known(each -> each.source() == SeriesSource.REGION);
        endpoints = known(each -> !each.ofClients());
        blocked = new TimedList<>(evidence.blocked(), BlockedPeriod::fromNanos, BlockedPeriod::toNanos);
        for (Injection each : injections) {
            if (plan.faults().get(each.fault()).kind().equals("dns")) {
                blocked.add(new BlockedPeriod(RecoveryPhase.DNS_FAILURE, each.at(), each.healed()));
            }
        }
    }

    public MeasurePlan plan() {
        return plan;
    }

    public long runEnd() {
        return runEnd;
    }

    public MeasuredRun evidence() {
        return evidence;
    }

    /** In the order of time, without operators' responses. */
    public TimedList<Injection> injections() {
        return injections;
    }

    /** The periods in which a condition or a fault of DNS blocked recoveries. */
    public TimedList<BlockedPeriod> blocked() {
        return blocked;
    }

    /** Returns the outages of a series that touch a period. */
    public List<ServiceOutage> outagesTouching(SeriesId id, long from, long to) {
        return outages.get(id.index()).touching(from, to);
    }

    /** Returns true if an outage of any client region ended after a time. */
    public boolean anyRecoveredAfter(long time) {
        return origins.stream()
                .anyMatch(each ->
                        outages.get(each.id().index()).firstIndex(time + 1, Long.MAX_VALUE, ServiceOutage::ended) >= 0);
    }

    /** By {@link SeriesId#index}: the series of regions, of their subsets and of endpoints. A run without faults has none. */
    public List<MeasuredSeries> series() {
        return series;
    }

    /** Returns this run's series for an identity, which may come from another run of the plan. */
    public MeasuredSeries series(SeriesId id) {
        return series.get(id.index());
    }

    /** The series of client regions, in the order of regions and operations. */
    public List<MeasuredSeries> origins() {
        return origins;
    }

    public List<MeasuredSeries> endpoints() {
        return endpoints;
    }

    /** The series of client regions, workloads and transaction types. */
    public List<MeasuredSeries> ofClients() {
        return known(SeriesId::ofClients);
    }

    /** The series of the workloads that make up the series of a region. That series itself stands for a sole workload. */
    public List<MeasuredSeries> workloadsOf(SeriesId region) {
        return known(each -> each.carriesMix()
                && each.workload() >= 0
                && each.place() == region.place()
                && each.operation().equals(region.operation()));
    }

    /** The series of the transaction types that make up the series of a workload; none if there is only one. */
    public List<MeasuredSeries> transactionsOf(SeriesId workload) {
        List<MeasuredSeries> found = typesByWorkload.getOrDefault(workload.workload(), List.of()).stream()
                .filter(each -> each.id().operation().equals(workload.operation()))
                .toList();
        return found.size() > 1 ? found : List.of();
    }

    /** The series of a region, followed by those of its workloads. Each is followed by those of its transaction types. */
    public List<MeasuredSeries> withSubsets(MeasuredSeries region) {
        List<MeasuredSeries> all = new ArrayList<>(List.of(region));
        for (MeasuredSeries workload : workloadsOf(region.id())) {
            if (workload.id().source() == SeriesSource.SUBSET) {
                all.add(workload);
            }
            all.addAll(transactionsOf(workload.id()));
        }
        return all;
    }

    /** The time of the first transaction of any client at or after an injection. */
    public long firstRequest(long injectedAt) {
        return transactionsOfRegions().stream()
                .mapToLong(each -> each.firstRequest(injectedAt))
                .min()
                .orElse(runEnd);
    }

    /** The number of transactions of all clients in a period. */
    public Sample transactionsIn(Period period) {
        return transactionsOfRegions().stream()
                .map(each -> each.grid().sample(period))
                .reduce(Sample.EMPTY, Sample::plus);
    }

    /** The injections of a fault; none for a response to another fault. */
    public List<Injection> injectionsOf(int fault) {
        return injectionsByFault.getOrDefault(fault, List.of());
    }

    /**
     * The period by which an outage is attributed. A pool connects only on demand, so a connection outage that starts during an
     * outage of the region's transactions counts from the start of that one.
     */
    public Period incident(SeriesId id, ServiceOutage outage) {
        long from = outagesBeside(id, outage).stream()
                .filter(each -> each.to() > outage.from())
                .mapToLong(ServiceOutage::from)
                .reduce(outage.from(), Math::min);
        return new Period(from, outage.to());
    }

    /**
     * The start of an outage. A pool that needs no connection shows nothing, so a connection outage that only an outage of transactions
     * revealed starts with that one.
     */
    public long onset(SeriesId id, ServiceOutage outage) {
        long onset = outagesBeside(id, outage).stream()
                .filter(each -> each.period().overlaps(outage.period()))
                .mapToLong(ServiceOutage::from)
                .min()
                .orElse(outage.from());
        long withinNanos = series(id).profile().withinNanos();
        if (onset > outage.from()) {
            // A request with long client work is overdue only some seconds after it has asked for a connection.
            long asked = series(id).grid().firstUnservedFrom(outage.from());
            onset = asked < onset - withinNanos && onset - asked <= RULES.lastingNanos() ? asked : onset;
        }
        Period before = new Period(outage.from(), onset - withinNanos);
        boolean revealed = id.ofClients()
                && before.nanos() > withinNanos
                && series(id).grid().sample(before).unserved() == 0;
        return revealed ? onset : outage.from();
    }

    /** The latest end of a finished outage. If a new connection ended it while almost all others failed, it could have lasted as long as they did. */
    public long latestEnd(SeriesId id, ServiceOutage outage) {
        long withinNanos = series(id).profile().withinNanos();
        Period end = new Period(outage.to() - withinNanos, outage.to() + withinNanos);
        return known(each -> each.ofClients() && each.carriesConnections() && each.place() == id.place()).stream()
                .filter(each -> id.ofClients())
                .filter(each -> each.grid().sample(end).requests()
                        > each.grid().sample(end).unserved())
                .filter(each -> each.grid().sample(end).unserved() >= RULES.fewestUnserved())
                // A reported outage of connections ends with that of the transactions. The detected period does not.
                .flatMap(each -> each.profile().exact().stream())
                .filter(each -> !each.endsInSilence(runEnd))
                .filter(each -> each.from() < end.from() && each.ended() && each.unserved() >= RULES.downShare())
                .mapToLong(ServiceOutage::to)
                .reduce(outage.to(), Math::max);
    }

    /** For a series of connections, the outages of its region's transactions that touch one of its own; otherwise none. */
    private List<ServiceOutage> outagesBeside(SeriesId id, ServiceOutage outage) {
        if (!id.carriesConnections()) {
            return List.of();
        }
        return transactionsOfRegions().stream()
                .filter(each -> each.id().place() == id.place())
                .flatMap(each -> outagesTouching(each.id(), outage.from(), outage.to()).stream())
                .toList();
    }

    private List<MeasuredSeries> transactionsOfRegions() {
        return origins.stream().filter(each -> each.id().carriesTransactions()).toList();
    }

    /** Every selection leaves out the series that are not {@linkplain MeasuredSeries#known known}. */
    private List<MeasuredSeries> known(Predicate<SeriesId> selected) {
        return series.stream()
                .filter(each -> each.known() && selected.test(each.id()))
                .toList();
    }
}
