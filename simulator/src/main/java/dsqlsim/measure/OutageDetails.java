package dsqlsim.measure;

import static dsqlsim.measure.OutageRules.RULES;

import dsqlsim.event.EventTypes;
import dsqlsim.kernel.internal.LoadScale.WorkloadScale;
import dsqlsim.measure.Attribution.Charge;
import dsqlsim.measure.FaultWindows.Injection;
import dsqlsim.measure.MeasurePlan.Engine;
import dsqlsim.measure.MeasurePlan.FaultEntry;
import dsqlsim.measure.internal.ScenarioTraits.ClientTraits;
import dsqlsim.report.Degradation;
import dsqlsim.report.Degradation.DegradationCause;
import dsqlsim.report.Degradation.UnservedShares;
import dsqlsim.report.Downtime;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.internal.RecoveryPhase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Describes the outages that are charged to one fault: their two figures, their phases and the remedies that are left. */
final class OutageDetails {
    private record DegradedPart(RecoverySeries series, Charge charge, ServiceOutage part) {}

    private final RecoveryTimes run;
    private final MeasurePlan plan;
    private final int fault;
    private final FaultEntry entry;
    private final List<String> without;

    /** {@code omitted} holds the faults that the run lacks. */
    OutageDetails(RecoveryTimes run, int fault, Set<Integer> omitted) {
        this.run = run;
        this.plan = run.plan();
        this.fault = fault;
        this.entry = plan.faults().get(fault);
        this.without = omitted.stream().map(this::id).toList();
    }

    /** The recovery time of a series. {@code workload} is null unless one workload was hit worst. */
    RecoveryTime time(SeriesCharges found, String workload, ServiceReturn service) {
        RecoverySeries series = found.series();
        Charge longest = found.longest();
        if (longest == null) {
            return time(series, null, 0.0, Map.of(), workload, null);
        }
        ServiceOutage outage = longest.outage();
        OutageMarks marks = run.marks(series, outage.period(), longest.causes());
        RecoveryParts phases = run.parts(series, outage, marks);
        Map<String, Double> parts = new LinkedHashMap<>();
        Map<String, String> timers = new LinkedHashMap<>();
        if (outage.ended()) {
            timers.putAll(RecoveryTimers.of(phases.parts(), marks, plan.engine()));
            for (Charge each : found.worst()) {
                OutageMarks events = run.marks(series, each.outage().period(), each.causes());
                Map<String, Double> own =
                        (each.equals(longest) ? phases : run.parts(series, each.outage(), events)).parts();
                own.forEach((phase, seconds) -> parts.merge(phase, seconds, Double::sum));
                RecoveryTimers.of(own, events, plan.engine()).forEach(timers::putIfAbsent);
            }
        }
        ServiceGrid grid = series.finder(entry).grid();
        Downtime downtime = new Downtime(
                series.transaction,
                found.charges().size(),
                found.charges().stream()
                                .mapToLong(each -> each.outage().nanosUntil(run.runEnd()))
                                .sum()
                        / 1e9,
                found.charges().get(0).outage().from() / 1e9,
                outage.unserved(),
                outage.unserved() * grid.failedOfUnserved(outage.period()),
                grid.hungClients(outage.period()),
                series.clients,
                longest.causes().stream().skip(1).map(each -> id(each.fault())).toList(),
                timers,
                service,
                new OutageEvidence(
                        phases.subjects(),
                        remedies(series, longest, phases.parts(), marks),
                        without,
                        outage.ended() ? null : phases.longest()),
                outage.ended() && found.worst().size() > 1 ? (Double) (outage.nanos() / 1e9) : null);
        Double seconds = outage.ended() ? (Double) (found.nanos() / 1e9) : null;
        return time(series, outage.from() / 1e9, seconds, parts, workload, downtime);
    }

    /** The recovery time of a series whose outage began just before the run ended. */
    RecoveryTime cutShort(RecoverySeries series, long from) {
        return time(series, from / 1e9, null, Map.of(), null, null);
    }

    private RecoveryTime time(
            RecoverySeries series,
            Double from,
            Double seconds,
            Map<String, Double> parts,
            String workload,
            Downtime downtime) {
        return new RecoveryTime(
                plan.regions().get(series.place),
                series.operation,
                from,
                seconds,
                seconds != null,
                parts,
                series.slower(entry, fault),
                null,
                series.limitNanos(entry) / 1e9,
                workload,
                downtime);
    }

    private String id(int index) {
        return plan.faults().get(index).id();
    }

    // ---- the two figures

    /** The two figures of a series and its transaction types. Service is down only if the series as a whole is. */
    ServiceReturn service(SeriesCharges whole, List<SeriesCharges> types) {
        List<Period> down = new ArrayList<>();
        long after = 0;
        for (List<Charge> occurrence : whole.occurrences()) {
            List<Period> own = new ArrayList<>();
            occurrence.forEach(each -> own.addAll(whole.series().finder(entry).down(each.outage())));
            after = Math.max(after, own.stream().mapToLong(Period::nanos).reduce(0, SeriesCharges::sum));
            down.addAll(own);
        }
        DegradedPart mix = longestDegraded(whole, down);
        DegradedPart worst = null;
        for (SeriesCharges type : types) {
            DegradedPart own = longestDegraded(type, down);
            if (own != null && standsOut(own, mix) && (worst == null || weight(own) > weight(worst))) {
                worst = own;
            }
        }
        worst = worst == null ? mix : worst;
        return new ServiceReturn(
                after == FaultWindows.NEVER ? null : (Double) (after / 1e9),
                worst == null ? null : degradation(worst, whole.series()));
    }

    /** True if a transaction type tells more than its mix: it failed for longer, or about as long and more often. */
    private boolean standsOut(DegradedPart type, DegradedPart mix) {
        if (mix == null) {
            return true;
        }
        double own = type.part.nanosUntil(run.runEnd());
        double all = mix.part.nanosUntil(run.runEnd());
        return all < RULES.sameLength() * own
                || (own >= all / RULES.harderRatio() && type.part.sample().isHarderThan(mix.part.sample()));
    }

    private double weight(DegradedPart degraded) {
        return degraded.part.unserved() * degraded.part.nanosUntil(run.runEnd());
    }

    /** The longest part of the outages of a series in which service was not down; null without one. */
    private DegradedPart longestDegraded(SeriesCharges found, List<Period> down) {
        DegradedPart longest = null;
        for (Charge charge : found.charges()) {
            for (ServiceOutage part : outside(found.series().finder(entry), charge.outage(), down)) {
                if (longest == null || part.nanos() > longest.part.nanos()) {
                    longest = new DegradedPart(found.series(), charge, part);
                }
            }
        }
        return longest;
    }

    /** The whole outage if it overlaps none of some ordered periods, and otherwise its lasting parts between them. */
    static List<ServiceOutage> outside(OutageFinder finder, ServiceOutage outage, List<Period> down) {
        List<Period> rest = new ArrayList<>();
        long from = outage.from();
        for (Period each : down) {
            if (each.overlaps(outage.period())) {
                rest.add(new Period(from, each.from()));
                from = each.to();
            }
        }
        if (rest.isEmpty()) {
            return List.of(outage);
        }
        rest.add(new Period(from, outage.to()));
        return rest.stream()
                .filter(finder::isLastingFailure)
                .map(each -> finder.part(outage, each.from(), each.to()))
                .toList();
    }

    private Degradation degradation(DegradedPart degraded, RecoverySeries whole) {
        RecoverySeries series = degraded.series;
        ServiceOutage part = degraded.part;
        Period period = part.period();
        // The steps of a restore say when the damage ends, but not what it is.
        ServiceOutage explained = entry.isMistake() && series.carriesTransactions()
                ? new ServiceOutage(part.from(), FaultWindows.NEVER, part.lastEvidence(), part.sample())
                : part;
        RecoveryParts phases = run.parts(series, explained, run.marks(series, period, degraded.charge.causes()));
        String kind = phases.longest();
        ServiceGrid grid = series.finder(entry).grid();
        // The grids count whole cells, so the totals only scale the exact share of the part.
        double requests = grid.sample(period).requests();
        double ofWhole = whole.finder(entry).grid().sample(period).requests();
        double ofAll = series.carriesTransactions() ? run.transactionsIn(period, entry) : 0;
        if (!run.scale.isReal() && series.workload >= 0 && series.carriesTransactions()) {
            WorkloadScale workload = run.scale.workloads().get(series.workload);
            double ofOperation = workload.weightOf(each -> each.writes() == series.operation.equals("write"));
            int type = series.transaction == null
                    ? -1
                    : plan.workloads().get(series.workload).transactions().indexOf(series.transaction);
            requests *= type < 0 ? ofOperation : workload.types().get(type).weight();
            ofWhole *= ofOperation;
            ofAll *= run.scale.weightOf(each -> true);
        }
        return new Degradation(
                plan.regions().get(series.place),
                series.operation,
                series.workload < 0 || !series.carriesTransactions()
                        ? null
                        : plan.workloads().get(series.workload).name(),
                series.transaction,
                part.from() / 1e9,
                part.nanosUntil(run.runEnd()) / 1e9,
                part.ended(),
                new UnservedShares(
                        part.unserved(),
                        part.unserved() * grid.failedOfUnserved(period),
                        part.unserved() * fraction(requests, ofWhole),
                        ofAll == 0 ? 0 : part.unserved() * fraction(requests, ofAll)),
                new DegradationCause(
                        kind,
                        phases.subjects().get(kind),
                        run.commitLatency(series, Phases.BEFORE),
                        run.commitLatency(
                                series, phaseOf(part, degraded.charge.causes().get(0)))));
    }

    private static double fraction(double part, double whole) {
        return part >= whole ? 1 : part / whole;
    }

    private int phaseOf(ServiceOutage part, Injection injection) {
        return part.from() < injection.healed() ? Phases.during(fault) : Phases.recovery(fault);
    }

    // ---- remedies

    private List<String> remedies(RecoverySeries series, Charge charge, Map<String, Double> parts, OutageMarks marks) {
        List<ClientTraits> clients = run.clientsOf(series);
        List<String> remedies = new ArrayList<>();
        boolean lostRegion = entry.kind().equals("region-outage");
        if (run.hasOneRegion()) {
            if (lostRegion) {
                remedies.add(OutageEvidence.SECOND_REGION);
            }
        } else if (plan.engine() == Engine.AURORA) {
            if (lostRegion
                    && !RecoveryPhase.LAG_LIMIT.isIn(parts)
                    && marks.first(EventTypes.FAILOVER_ORDERED) == OutageMarks.NONE) {
                remedies.add(OutageEvidence.REGIONAL_FAILOVER);
            }
        } else if (clients.stream().anyMatch(each -> !each.failsOver() && couldFailOver(each, series, charge, parts))) {
            remedies.add(OutageEvidence.FAILOVER_ROUTING);
        }
        if (clients.stream().anyMatch(each -> !each.retries())) {
            remedies.add(OutageEvidence.RETRY);
        }
        if (clients.stream().anyMatch(ClientTraits::keepsReadOnly)) {
            remedies.add(OutageEvidence.RECONNECT);
        }
        return remedies;
    }

    /** True if another endpoint served during an outage. If none was asked, the only failed region must be the clients' own. */
    private boolean couldFailOver(
            ClientTraits clients, RecoverySeries series, Charge charge, Map<String, Double> parts) {
        Period period = charge.outage().period();
        Sample elsewhere = Sample.EMPTY;
        for (RecoverySeries endpoint : run.endpoints()) {
            if (endpoint.place != clients.home() && endpoint.operation.equals(series.operation) && endpoint.known()) {
                elsewhere = elsewhere.plus(endpoint.finder(entry).grid().sample(period));
            }
        }
        if (elsewhere.requests() > 0) {
            return elsewhere.share() < RULES.overloadShare();
        }
        return RecoveryPhase.READMIT.isIn(parts)
                || (plan.engine() != Engine.SELF_MANAGED && run.failedOnly(clients.home(), period));
    }
}
