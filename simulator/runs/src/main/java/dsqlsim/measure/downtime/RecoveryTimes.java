package dsqlsim.measure.downtime;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.measure.downtime.DowntimeJudge.SeriesDowntime;
import dsqlsim.measure.outage.MeasuredSeries;
import dsqlsim.measure.outage.RunOutages;
import dsqlsim.measure.outage.SeriesId;
import dsqlsim.measure.outage.SeriesId.SeriesSource;
import dsqlsim.measure.outage.ServiceOutage;
import dsqlsim.measure.plan.MeasurePlan.FaultEntry;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.ServiceReturn;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The recovery times that a fault's result lists. Each region and workload is represented by its worst series. No verdict reads them. */
public final class RecoveryTimes {
    /** Per client region and operation. */
    public final List<RecoveryTime> ofRegions = new ArrayList<>();

    public final List<RecoveryTime> ofWorkloads = new ArrayList<>();
    public final List<RecoveryTime> ofEndpoints = new ArrayList<>();
    public final List<RecoveryTime> degraded = new ArrayList<>();

    /** The series of client regions whose recovery time is unknown for at least one workload. */
    public final List<SeriesId> undetermined = new ArrayList<>();

    /** The entries of {@link #ofRegions} whose outage began too late in the run to be judged. No metric counts them. */
    public final List<RecoveryTime> cutShort = new ArrayList<>();

    /** The series of clients and endpoints whose measured downtime is only a lower bound. */
    public final List<SeriesId> unconfirmed = new ArrayList<>();

    private final RunOutages run;
    private final FaultEntry entry;
    private final OutageDetails details;

    /** By {@link SeriesId#index}; null for a series that was not judged. */
    private final SeriesDowntime[] judged;

    /** {@code tolerated} holds the partial failures of each workload that are charged to the fault. */
    RecoveryTimes(
            RunOutages run,
            int fault,
            Set<Integer> omitted,
            List<SeriesDowntime> clients,
            List<SeriesCharges> tolerated,
            List<SeriesDowntime> endpoints) {
        this.run = run;
        this.entry = run.plan().faults().get(fault);
        this.details = new OutageDetails(run, fault, omitted);
        this.judged = new SeriesDowntime[run.series().size()];
        Stream.concat(clients.stream(), endpoints.stream())
                .forEach(each -> judged[each.series().index()] = each);
        clients.stream()
                .filter(each -> each.series().source() == SeriesSource.REGION)
                .forEach(this::addRegion);
        for (SeriesCharges each : tolerated) {
            if (!each.charges().isEmpty()) {
                degraded.add(details.time(each, false, name(each.series()), details.service(each, List.of())));
            }
        }
        for (SeriesDowntime each : endpoints) {
            if (each.known()) {
                ofEndpoints.add(details.time(
                        each.counted(), each.mayResume(), null, details.service(each.counted(), List.of())));
            }
        }
        clients.stream().filter(RecoveryTimes::isUnconfirmed).forEach(each -> unconfirmed.add(each.series()));
        // An endpoint has no test of a relapse, so it takes that of the clients.
        boolean mayResume = clients.stream().anyMatch(SeriesDowntime::mayResume);
        endpoints.stream()
                .filter(each -> isUnconfirmed(each) || (mayResume && each.hasOutage()))
                .forEach(each -> unconfirmed.add(each.series()));
        if (!undetermined.isEmpty()) {
            ofRegions.removeIf(each -> each.operation().equals("connect") && isHarmless(each));
            ofEndpoints.removeIf(this::isHarmless);
        }
    }

    /** Returns the longest downtime in seconds that the requests of some series prove. It includes open outages. */
    public double leastSeconds(Predicate<SeriesId> asked) {
        return Stream.of(judged)
                        .filter(each -> each != null && asked.test(each.series()))
                        .mapToLong(SeriesDowntime::leastNanos)
                        .reduce(0, Math::max)
                / 1e9;
    }

    /** A pool's last attempt to connect can be under way when the run ends, so that alone leaves no doubt. */
    private static boolean isUnconfirmed(SeriesDowntime series) {
        return series.hasOutage()
                ? series.mayResume()
                        || series.unfinished() != null
                        || !series.doubts().isEmpty()
                : series.unfinished() != null && !series.series().operation().equals("connect");
    }

    /** Without evidence from transactions, a short recovery time of connections or endpoints would be false comfort. */
    private boolean isHarmless(RecoveryTime time) {
        return time.recovered() && time.seconds() * 1e9 <= Math.min(RULES.lastingNanos(), entry.rtoNanos());
    }

    private void addRegion(SeriesDowntime pooled) {
        SeriesId region = pooled.series();
        SeriesDowntime worst = pooled;
        SeriesDowntime worstWorkload = null;
        boolean known = pooled.known();
        List<ServiceReturn> services = new ArrayList<>();
        for (MeasuredSeries workload : run.workloadsOf(region)) {
            List<SeriesDowntime> parts = Stream.concat(Stream.of(workload), run.transactionsOf(workload.id()).stream())
                    .map(each -> judged[each.id().index()])
                    .toList();
            addWorkload(parts.stream().map(SeriesDowntime::observed).toList());
            SeriesDowntime own = parts.stream().reduce(this::worse).orElseThrow();
            known &= own.known();
            if (own.known()) {
                if (own.hasOutage()) {
                    services.add(service(parts));
                }
                worst = worse(worst, own);
                worstWorkload = worstWorkload == null ? own : worse(worstWorkload, own);
            }
        }
        if (!known && region.carriesTransactions()) {
            undetermined.add(region);
        }
        if (worst.hasOutage()) {
            SeriesDowntime named = worst.series().workload() >= 0 ? worst : alike(worstWorkload, worst);
            ServiceReturn service =
                    services.isEmpty() ? details.service(pooled.counted(), List.of()) : ServiceReturn.worst(services);
            ofRegions.add(details.time(
                    worst.counted(), worst.mayResume(), named == null ? null : name(named.series()), service));
        } else if (known && pooled.met()) {
            ofRegions.add(details.time(worst.counted(), worst.mayResume(), null, null));
        } else if (pooled.unfinished() != null) {
            cutShort.add(details.cutShort(region, pooled.unfinished().from()));
            ofRegions.add(cutShort.get(cutShort.size() - 1));
        }
    }

    /** {@code parts} holds the series of a workload, followed by those of its transaction types. */
    private void addWorkload(List<SeriesDowntime> parts) {
        SeriesDowntime worst = parts.stream().reduce(this::worse).orElseThrow();
        if (worst.known()) {
            boolean open = parts.stream().anyMatch(each -> each.mayResume() || each.unfinished() != null);
            ofWorkloads.add(details.time(
                    worst.counted(), open, worst.later(), name(parts.get(0).series()), service(parts)));
        }
    }

    private ServiceReturn service(List<SeriesDowntime> parts) {
        return details.service(
                parts.get(0).counted(),
                parts.stream().skip(1).map(SeriesDowntime::counted).toList());
    }

    /** Returns a workload if its region's figures are also its own, within the precision of the measurement; otherwise null. */
    private SeriesDowntime alike(SeriesDowntime workload, SeriesDowntime region) {
        if (workload == null || !workload.hasOutage()) {
            return null;
        }
        double own = workload.counted().longest().outage().unserved();
        double pooled = region.counted().longest().outage().unserved();
        boolean asLong = region.counted().nanos() - workload.counted().nanos() <= entry.withinNanos();
        return asLong && Math.min(own, pooled) >= RULES.sameLength() * Math.max(own, pooled) ? workload : null;
    }

    /** A narrower series is reported instead of a wider one if it lasted longer, or about as long and was hit harder. */
    private SeriesDowntime worse(SeriesDowntime wide, SeriesDowntime narrow) {
        if (!wide.hasOutage() || !narrow.hasOutage()) {
            return narrow.hasOutage() || (!wide.hasOutage() && !narrow.known()) ? narrow : wide;
        }
        SeriesDowntime longer = narrow.counted().nanos() > wide.counted().nanos() ? narrow : wide;
        if (isHarder(narrow.counted(), wide.counted())) {
            return narrow.asLongAs(longer);
        }
        return isHarder(wide.counted(), narrow.counted()) ? wide.asLongAs(longer) : longer;
    }

    private boolean isHarder(SeriesCharges one, SeriesCharges other) {
        ServiceOutage outage = one.longest().outage();
        boolean together = outage.period().overlaps(other.longest().outage().period());
        boolean ofSeveral = other.series().workload() < 0;
        // A region's share is an average, so a workload that is only a little above it already tells more.
        double ratio = ofSeveral ? 1 / RULES.sameLength() : RULES.harderRatio();
        boolean moreTelling =
                outage.unserved() >= ratio * other.longest().outage().unserved()
                        || (ofSeveral && run.series(one.series()).grid().hungClients(outage.period()) > 0);
        return together && moreTelling && one.nanos() >= other.nanos() - entry.withinNanos();
    }

    private String name(SeriesId series) {
        return run.plan().workloads().get(series.workload()).name();
    }
}
