package dsqlsim.measure;

import static dsqlsim.measure.FaultWindows.NEVER;
import static dsqlsim.measure.OutageRules.RULES;

import dsqlsim.measure.Attribution.Charge;
import dsqlsim.measure.FaultWindows.Injection;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Figures;
import dsqlsim.report.ServiceReturn;
import java.util.ArrayList;
import java.util.List;

/** The recovery times of one fault, and the reasons why some of them are unknown. It is computed when the run is over. */
final class FaultRecovery {
    /** Selects the outages of a series that the fault is charged with. */
    interface Charges {
        /** {@code decisive} is true for outages that an objective judges. Only they are worth a control run. */
        List<Charge> of(RecoverySeries series, List<ServiceOutage> outages, boolean decisive);
    }

    /**
     * The result for one series.
     *
     * @param known false if the run gives no recovery time for the series
     * @param cutShortFrom the start of an outage that began too late in the run to be judged; -1 without one
     */
    private record SeriesResult(SeriesCharges found, boolean known, long cutShortFrom) {
        RecoverySeries series() {
            return found.series();
        }

        boolean hasOutage() {
            return !found.charges().isEmpty();
        }
    }

    /** Per client region and operation. */
    final List<RecoveryTime> ofRegions = new ArrayList<>();

    final List<RecoveryTime> ofWorkloads = new ArrayList<>();
    final List<RecoveryTime> ofEndpoints = new ArrayList<>();
    final List<RecoveryTime> degraded = new ArrayList<>();

    /** The series of client regions whose recovery time is unknown for at least one workload. */
    final List<RecoverySeries> undetermined = new ArrayList<>();

    /** The entries of {@link #ofRegions} whose outage began too late in the run to be judged. No metric counts them. */
    final List<RecoveryTime> cutShort = new ArrayList<>();
    /** The transaction types that sent no request during the fault, as {@code workload/transaction}. */
    final List<String> untestedTypes = new ArrayList<>();

    private final RecoveryTimes all;
    private final MeasurePlan plan;
    private final Charges charges;
    private final OutageDetails details;
    private final MeasurePlan.FaultEntry entry;
    private final List<Injection> injections;
    private final long runEnd;
    /** For each outage of clients, the faults that are charged with it. */
    private final List<List<Injection>> outageCauses = new ArrayList<>();

    /** The outages that the fault is charged with, for each series of clients. */
    private final List<SeriesCharges> charged = new ArrayList<>();

    private String unknown;
    private boolean endedEarly;
    private boolean writesDown;
    private Double failingBefore;
    /** The longest downtime that the requests prove. */
    private long provenNanos;

    FaultRecovery(RecoveryTimes all, int fault, Charges charges, OutageDetails details) {
        this.all = all;
        this.plan = all.plan();
        this.charges = charges;
        this.details = details;
        this.entry = plan.faults().get(fault);
        this.injections = all.injectionsOf(fault);
        this.runEnd = all.runEnd();
        if (!injections.isEmpty()) {
            clients();
            all.origins().stream()
                    .filter(RecoverySeries::known)
                    .forEach(each -> all.workloadsOf(each).forEach(this::addDegraded));
            for (RecoverySeries series : all.endpoints()) {
                SeriesResult result = series.known() ? find(series, false) : null;
                if (result != null && result.known) {
                    ofEndpoints.add(details.time(result.found, null, details.service(result.found, List.of())));
                }
            }
            if (!undetermined.isEmpty()) {
                ofRegions.removeIf(each -> each.operation().equals("connect") && isHarmless(each));
                ofEndpoints.removeIf(this::isHarmless);
            }
        }
    }

    /** Without evidence from transactions, a short recovery time of connections or endpoints would be false comfort. */
    private boolean isHarmless(RecoveryTime time) {
        return time.recovered() && time.seconds() * 1e9 <= Math.min(RULES.lastingNanos(), entry.rtoNanos());
    }

    /** The reason why the run does not determine the RTO; null if it does. */
    String unknown() {
        return unknown;
    }

    /** True if the run ended before a recovery could be expected. */
    boolean endedEarly() {
        return endedEarly;
    }

    Double failingBefore() {
        return failingBefore;
    }

    double provenSeconds() {
        return provenNanos == NEVER ? Double.POSITIVE_INFINITY : provenNanos / 1e9;
    }

    List<List<Injection>> outageCauses() {
        return outageCauses;
    }

    /** True if the RTO is known and no objective forbids it. */
    boolean isWithinObjective() {
        return unknown == null && provenNanos <= entry.rtoNanos();
    }

    /** The length of the fault's longest outage that overlaps a period of a series; 0 without one. The series may be of another run. */
    long chargedNanos(RecoverySeries series, Period period) {
        return charged.stream()
                .filter(each -> each.series().id == series.id)
                .flatMap(each -> each.charges().stream())
                .filter(each -> each.outage().period().overlaps(period))
                .mapToLong(each -> each.outage().nanos())
                .max()
                .orElse(0);
    }

    /** True if the fault is charged with a write outage that did not end. */
    boolean leavesWritesDown() {
        return writesDown;
    }

    /** True if the fault caused more downtime here than in another run. */
    boolean isWorseThan(FaultRecovery other) {
        return provenNanos - entry.withinNanos() > other.provenNanos || (unknown != null && other.provenNanos == 0);
    }

    // ---- choosing the worst series

    private void clients() {
        all.origins().stream().filter(RecoverySeries::known).forEach(this::region);
        // A pool's successful connections do not show that transactions would have been served.
        boolean untested = ofRegions.stream()
                .allMatch(each -> each.operation().equals("connect") && each.seconds() != null && each.seconds() == 0);
        if (untested && unknown == null) {
            unknown = "no request was sent";
        }
    }

    private void region(RecoverySeries region) {
        SeriesResult pooled = find(region, true);
        SeriesResult worst = pooled;
        SeriesResult worstWorkload = null;
        boolean known = pooled.known;
        List<ServiceReturn> services = new ArrayList<>();
        for (RecoverySeries workload : all.workloadsOf(region)) {
            SeriesResult mix = workload == region ? pooled : find(workload, true);
            SeriesResult own = mix;
            List<SeriesCharges> types = new ArrayList<>();
            for (RecoverySeries type : all.transactionsOf(workload)) {
                SeriesResult result = find(type, true);
                types.add(result.found);
                own = worse(own, result);
            }
            known &= own.known;
            if (own.known) {
                ServiceReturn service = details.service(mix.found, types);
                if (own.hasOutage()) {
                    services.add(service);
                }
                ofWorkloads.add(details.time(own.found, name(workload), service));
                worst = worse(worst, own);
                worstWorkload = worstWorkload == null ? own : worse(worstWorkload, own);
            }
        }
        if (!known && region.carriesTransactions()) {
            undetermined.add(region);
        }
        if (worst.hasOutage()) {
            SeriesResult named = worst.series().workload >= 0 ? worst : worstWorkload;
            ServiceReturn service =
                    services.isEmpty() ? details.service(pooled.found, List.of()) : ServiceReturn.worst(services);
            ofRegions.add(details.time(
                    worst.found, named == null || !named.hasOutage() ? null : name(named.series()), service));
        } else if (known && metFault(region)) {
            ofRegions.add(details.time(worst.found, null, null));
        } else if (pooled.cutShortFrom >= 0) {
            cutShort.add(details.cutShort(region, pooled.cutShortFrom));
            ofRegions.add(cutShort.get(cutShort.size() - 1));
        }
    }

    /** A narrower series is reported instead of a wider one if it lasted longer, or about as long and was hit harder. */
    private SeriesResult worse(SeriesResult wide, SeriesResult narrow) {
        if (!wide.hasOutage() || !narrow.hasOutage()) {
            return narrow.hasOutage() || (!wide.hasOutage() && !narrow.known) ? narrow : wide;
        }
        if (isHarder(narrow.found, wide.found) || isHarder(wide.found, narrow.found)) {
            return isHarder(narrow.found, wide.found) ? narrow : wide;
        }
        return narrow.found.nanos() > wide.found.nanos() ? narrow : wide;
    }

    private boolean isHarder(SeriesCharges one, SeriesCharges other) {
        ServiceOutage outage = one.longest().outage();
        boolean sameVerdict = one.nanos() > entry.rtoNanos() == other.nanos() > entry.rtoNanos();
        boolean moreTelling = outage.unserved()
                        >= RULES.harderRatio() * other.longest().outage().unserved()
                || (one.series().finder(entry).grid().hungClients(outage.period()) > 0
                        && other.series().clients == 0
                        && other.series().workload < 0);
        return sameVerdict && moreTelling && one.nanos() >= other.nanos() - entry.withinNanos();
    }

    private void addDegraded(RecoverySeries series) {
        SeriesCharges found = new SeriesCharges(all, series, charges.of(series, series.tolerated(entry), false));
        if (!found.charges().isEmpty()) {
            degraded.add(details.time(found, name(series), details.service(found, List.of())));
        }
    }

    // ---- one series

    private SeriesResult find(RecoverySeries series, boolean ofClients) {
        List<Charge> own = charges.of(series, series.outages(entry), ofClients);
        if (entry.isMistake() && series.carriesTransactions()) {
            injections.forEach(each -> spanMistake(series, own, each));
        }
        SeriesCharges found = new SeriesCharges(all, series, own);
        boolean requests = ofClients && series.carriesTransactions();
        Double failing = requests && series.transaction == null ? series.failingBefore(entry) : null;
        if (failing != null) {
            failingBefore = failingBefore == null ? failing : Math.max(failing, failingBefore);
        }
        Charge last = own.isEmpty() ? null : own.get(own.size() - 1);
        String doubt = null;
        long cutShortFrom = -1;
        if (last != null && !last.outage().ended()) {
            writesDown |= requests && series.transaction == null && series.operation.equals("write");
            long observed = observedNanos(last);
            List<List<Charge>> occurrences = found.occurrences();
            long earlier = new SeriesCharges(
                            all,
                            series,
                            own.subList(
                                    0,
                                    own.size()
                                            - occurrences
                                                    .get(occurrences.size() - 1)
                                                    .size()))
                    .nanos();
            boolean brief = observed < Math.min(RULES.lastingNanos(), entry.rtoNanos());
            boolean likeEarlier = own.size() > 1 && injections.size() > 1 && observed <= earlier;
            if (brief || likeEarlier) {
                own.remove(own.size() - 1);
            }
            if (!likeEarlier && (brief || (observed <= entry.rtoNanos() && entry.rtoNanos() != MeasurePlan.NONE))) {
                doubt = isStale(last)
                        ? silence(series, runEnd - last.outage().lastEvidence()) + " before the run ended"
                        : endedDuring(series, last);
                endedEarly |= ofClients && brief;
                cutShortFrom = last.outage().from();
            }
        } else if (last == null && requests) {
            doubt = withoutEvidence(series);
        } else if (requests && found.nanos() <= entry.rtoNanos() && entry.rtoNanos() != MeasurePlan.NONE) {
            doubt = isRecurring(found) ? "outages were still recurring when the run ended" : withoutRequests(series);
        }
        if (ofClients) {
            charged.add(found);
            found.occurrences().forEach(each -> prove(series, each));
            unknown = unknown == null ? doubt : unknown;
        }
        return new SeriesResult(found, !own.isEmpty() || doubt == null, cutShortFrom);
    }

    /**
     * Joins the outages that a mistake started into one that covers its whole duration. The data is damaged between requests too,
     * however rare they are.
     */
    private void spanMistake(RecoverySeries series, List<Charge> own, Injection mistake) {
        List<Charge> started = own.stream()
                .filter(each -> each.causes().get(0).equals(mistake) && each.certainUntil() > mistake.at())
                .toList();
        if (started.isEmpty()) {
            return;
        }
        Charge longest = new SeriesCharges(all, series, started).longest();
        long to = Math.max(
                mistake.healed(), started.get(started.size() - 1).outage().to());
        Sample sample =
                series.finder(entry).part(longest.outage(), mistake.at(), to).sample();
        ServiceOutage whole = new ServiceOutage(mistake.at(), to, Math.min(to, runEnd), sample);
        own.set(own.indexOf(started.get(0)), new Charge(whole, longest.causes(), longest.certainUntil()));
        started.subList(1, started.size()).forEach(own::remove);
    }

    // ---- evidence

    /** True if a lasting fault keeps causing outages, so that a longer run would add downtime. */
    private boolean isRecurring(SeriesCharges found) {
        List<List<Charge>> occurrences = found.occurrences();
        List<Charge> last = occurrences.get(occurrences.size() - 1);
        long pause = 0;
        for (int i = 1; i < last.size(); i++) {
            pause = Math.max(
                    pause,
                    last.get(i).outage().from() - last.get(i - 1).outage().to());
        }
        return last.size() > 2
                && last.get(0).causes().get(0).healed() == NEVER
                && runEnd - last.get(last.size() - 1).outage().to() <= pause + 2 * entry.withinNanos();
    }

    /** Records how much downtime the outages of one occurrence prove. A long silence before the end of an outage proves none. */
    private void prove(RecoverySeries series, List<Charge> occurrence) {
        long proven = 0;
        long certain = 0;
        long silence = 0;
        String other = null;
        for (Charge each : occurrence) {
            ServiceOutage outage = each.outage();
            outageCauses.add(each.causes());
            long idle = outage.ended() && outage.to() - outage.lastEvidence() > RULES.lastingNanos()
                    ? outage.to() - outage.lastEvidence()
                    : 0;
            long own = outage.ended() ? outage.nanos() - idle : observedNanos(each);
            long alone = Math.max(0, Math.min(own, each.certainUntil() - outage.from()));
            if (alone < own) {
                other = plan.faults().get(each.causes().get(1).fault()).id();
            }
            proven += own;
            certain += alone;
            silence += idle;
        }
        provenNanos = Math.max(provenNanos, certain);
        if (unknown == null && certain <= entry.rtoNanos() && proven > entry.rtoNanos()) {
            unknown = "the outage is shared with '" + other + "', and this fault may not have prolonged it";
        }
        if (unknown == null && proven <= entry.rtoNanos() && proven + silence > entry.rtoNanos()) {
            unknown = silence(series, silence) + " after the last failure";
        }
        ServiceOutage outage = occurrence.get(0).outage();
        long injected = occurrence.get(0).causes().get(0).at();
        boolean unobserved = series.carriesTransactions()
                && series.transaction == null
                && outage.from() > injected
                && outage.from() <= series.firstRequest(injected);
        if (unknown == null
                && unobserved
                && outage.nanos() <= entry.rtoNanos()
                && Math.min(outage.to(), runEnd) - injected > entry.rtoNanos()) {
            unknown = silence(series, outage.from() - injected)
                    + " after the fault began, and the first one was not served";
        }
    }

    /** The length that an outage without an end is known to have. */
    private long observedNanos(Charge charge) {
        return (isStale(charge) ? charge.outage().lastEvidence() : runEnd)
                - charge.outage().from();
    }

    /** True if no request has tested the service for a long time before the end of the run. */
    private boolean isStale(Charge charge) {
        return runEnd - charge.outage().lastEvidence() > RULES.lastingNanos();
    }

    private String endedDuring(RecoverySeries series, Charge charge) {
        boolean down = series.transaction == null
                && series.finder(entry).down(charge.outage()).stream().anyMatch(each -> each.to() == NEVER);
        long injected = injections.get(injections.size() - 1).at();
        return injected <= charge.outage().from() && charge.outage().from() - injected <= entry.withinNanos()
                ? endedAfter(injected) + (down ? ", before service recovered" : ", while some requests still failed")
                : "the run ended " + Figures.duration((runEnd - charge.outage().from()) / 1e9) + " into the outage";
    }

    private String endedAfter(long injected) {
        return "the run ended " + Figures.duration((runEnd - injected) / 1e9) + " after the fault";
    }

    /** The reason why the absence of an outage in a series proves nothing; null if it does. */
    private String withoutEvidence(RecoverySeries series) {
        Injection first = injections.get(0);
        long needed = entry.rtoNanos() == MeasurePlan.NONE ? 0 : Math.min(RULES.lastingNanos(), entry.rtoNanos());
        long watched = runEnd - first.at();
        boolean undisturbed =
                all.origins().stream().noneMatch(each -> each.known() && each.recoveredSince(entry, first.at()));
        if (watched < 2 * entry.withinNanos() || (watched < needed && first.healed() == NEVER && undisturbed)) {
            endedEarly = true;
            return endedAfter(first.at());
        }
        if (series.mostlyFailingBefore(entry)) {
            return "the system was failing before the fault: " + Figures.value(series.failingBefore(entry), "share")
                    + " of " + subject(series) + " were not served";
        }
        return withoutRequests(series);
    }

    /** The reason why a silence after an injection may hide an outage; null if there is no such silence. */
    private String withoutRequests(RecoverySeries series) {
        for (Injection each : injections) {
            long anyone = all.firstRequest(each.at()) - each.at();
            long own = series.firstRequest(each.at()) - each.at();
            long allowed = Math.max(entry.rtoNanos(), entry.withinNanos());
            if (anyone > allowed || missesFault(each, anyone)) {
                return "no request was sent for " + Figures.duration(anyone / 1e9) + " after the fault began";
            }
            if (series.transaction != null && missesFault(each, own) && !metFault(series)) {
                untestedTypes.add(name(series) + "/" + series.transaction);
                return null; // The other types of its workload tested the fault.
            }
            if (series.transaction == null && own > allowed && missesFault(each, own)) {
                return silence(series, own) + " after the fault began";
            }
        }
        return null;
    }

    /** False if a series of transactions sent nothing during any occurrence of the fault. */
    private boolean metFault(RecoverySeries series) {
        return !series.carriesTransactions()
                || injections.stream().anyMatch(each -> !missesFault(each, series.firstRequest(each.at()) - each.at()));
    }

    private boolean missesFault(Injection injection, long silenceNanos) {
        return silenceNanos > RULES.lastingNanos()
                && injection.at() + silenceNanos >= Math.min(injection.healed(), runEnd);
    }

    private String silence(RecoverySeries series, long nanos) {
        return "no " + subject(series) + " were sent for " + Figures.duration(nanos / 1e9);
    }

    /** Such as {@code writes of orders}. */
    private String subject(RecoverySeries series) {
        String requests = series.carriesTransactions() ? series.operation + "s" : "connection attempts";
        return series.workload < 0
                ? requests + " from " + plan.regions().get(series.place)
                : requests + " of " + name(series) + (series.transaction == null ? "" : "/" + series.transaction);
    }

    private String name(RecoverySeries series) {
        return plan.workloads().get(series.workload).name();
    }
}
