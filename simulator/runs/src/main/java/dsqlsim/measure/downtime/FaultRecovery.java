package dsqlsim.measure.downtime;

import dsqlsim.collect.Lazy;
import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.counts.OutageRules;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.downtime.Attribution.Charge;
import dsqlsim.measure.downtime.DowntimeDoubt.DoubtKind;
import dsqlsim.measure.downtime.DowntimeJudge.Exposure;
import dsqlsim.measure.downtime.DowntimeJudge.Observation;
import dsqlsim.measure.downtime.DowntimeJudge.SeriesDowntime;
import dsqlsim.measure.loss.Loss;
import dsqlsim.measure.outage.MeasuredSeries;
import dsqlsim.measure.outage.PlanQueries;
import dsqlsim.measure.outage.RunOutages;
import dsqlsim.measure.outage.SeriesId;
import dsqlsim.measure.outage.ServiceOutage;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.measure.plan.MeasurePlan.FaultEntry;
import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.OpenQuestions;
import dsqlsim.report.OutageEvidence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The judged downtime of one fault in one run, which may be a control run.
 *
 * @param clients the series of clients: each region, followed by its workloads, each followed by its transaction types
 * @param unproven see {@link UnprovenOutages}
 * @param examined the outages of each series of clients and of endpoints, before any limit was applied to them
 * @param shorter another reading of the downtime, which the run does not rule out; null without one
 */
public record FaultRecovery(
        RunOutages run,
        int fault,
        List<SeriesDowntime> clients,
        Supplier<RecoveryTimes> lazyTimes,
        Optional<DowntimeDoubt> unproven,
        List<SeriesEvidence> examined,
        @Nullable ShorterReading shorter) {

    /** The downtime in the control run without another fault. */
    record ShorterReading(long nanos, int otherFault) {}

    /** The outages that a fault is charged with in one series, with the other evidence about it. */
    record SeriesEvidence(SeriesCharges charged, Observation seen) {
        SeriesDowntime judge(FaultEntry limit) {
            return DowntimeJudge.judge(charged, seen, limit);
        }
    }

    /** Selects the outages of a series that the fault is charged with. */
    public interface Charges {
        /** {@code decisive} is true for outages that an objective judges. Only they are worth a control run. */
        List<Charge> of(MeasuredSeries series, List<ServiceOutage> outages, boolean decisive);
    }

    /** Charges and judges each series of a run. {@code omitted} holds the faults that the run lacks. */
    public static FaultRecovery of(RunOutages run, int fault, Set<Integer> omitted, Charges charges) {
        List<SeriesEvidence> examined = new ArrayList<>();
        List<SeriesCharges> tolerated = new ArrayList<>();
        if (!run.injectionsOf(fault).isEmpty()) {
            // Clients come first, because the other series use only the control runs that were made for them.
            for (MeasuredSeries region : run.origins()) {
                run.withSubsets(region).forEach(each -> examined.add(examine(run, fault, each, charges)));
            }
            for (MeasuredSeries region : run.origins()) {
                for (MeasuredSeries each : run.workloadsOf(region.id())) {
                    tolerated.add(new SeriesCharges(each.id(), charges.of(each, each.tolerated(), false)));
                }
            }
            run.endpoints().forEach(each -> examined.add(examine(run, fault, each, charges)));
        }
        FaultEntry entry = run.plan().faults().get(fault);
        List<SeriesDowntime> clients = judge(examined, SeriesId::ofClients, entry);
        List<SeriesDowntime> endpoints = examined.stream()
                .filter(each -> !each.charged.series().ofClients())
                .map(each -> each.judge(entry))
                .toList();
        Supplier<RecoveryTimes> times =
                new Lazy<>(() -> new RecoveryTimes(run, fault, omitted, clients, tolerated, endpoints));
        return new FaultRecovery(
                run, fault, clients, times, new UnprovenOutages(run, fault, entry).find(clients), examined, null);
    }

    /** Judges the same outages of some series against another limit. The series take the place of {@link #clients}. No figure changes. */
    public FaultRecovery against(long limitNanos, Predicate<SeriesId> asked) {
        FaultEntry limit = entry().withRto(limitNanos);
        List<SeriesDowntime> judged = judge(examined, asked, limit);
        Optional<DowntimeDoubt> further = hasTransactions(judged)
                ? new UnprovenOutages(run, fault, limit).find(judged)
                : doubtOfTransactions(limit, judged.stream().anyMatch(SeriesDowntime::hasOutage));
        return new FaultRecovery(run, fault, judged, lazyTimes, further, examined, null)
                .withReading(hasTransactions(judged) ? shorter : null, limitNanos);
    }

    private static boolean hasTransactions(List<SeriesDowntime> series) {
        return series.stream().anyMatch(each -> each.series().carriesTransactions());
    }

    /** Only transactions show whether a run was long enough, so a limit on endpoints or connections takes that doubt from them. */
    private Optional<DowntimeDoubt> doubtOfTransactions(FaultEntry limit, boolean hadOutage) {
        Stream<SeriesDowntime> early =
                judge(examined, SeriesId::carriesTransactions, limit).stream().filter(SeriesDowntime::endedEarly);
        // Every outage meets a limit as long as the run, so no miss of the clients hides a relapse.
        Stream<SeriesDowntime> resuming =
                judge(examined, SeriesId::carriesTransactions, limit.withRto(run.runEnd())).stream()
                        .filter(each -> hadOutage && each.mayResume());
        return Stream.concat(early, resuming)
                .flatMap(each -> each.doubts().stream())
                .findFirst();
    }

    /** Returns this recovery with a slightly shorter one as its other reading. A limit between the two is undecided. */
    public FaultRecovery orAsShortAs(FaultRecovery control, int otherFault) {
        return withReading(new ShorterReading(control.provenNanos(), otherFault), entry().rtoNanos());
    }

    private FaultRecovery withReading(@Nullable ShorterReading reading, long limitNanos) {
        boolean between = reading != null && reading.nanos <= limitNanos && limitNanos < provenNanos();
        Optional<DowntimeDoubt> doubt =
                between ? Optional.of(new DowntimeDoubt(DoubtKind.SHARED, null, reading.otherFault)) : unproven;
        return new FaultRecovery(run, fault, clients, lazyTimes, doubt, examined, reading);
    }

    private static List<SeriesDowntime> judge(
            List<SeriesEvidence> examined, Predicate<SeriesId> asked, FaultEntry limit) {
        List<SeriesDowntime> judged = examined.stream()
                .filter(each -> asked.test(each.charged.series()))
                .map(each -> each.judge(limit))
                .toList();
        // Beside a proven miss, a silence decides nothing. A lax objective would not have raised that doubt.
        return judged.stream().anyMatch(each -> each.provenNanos() > limit.rtoNanos())
                ? judged.stream().map(SeriesDowntime::withoutSilences).toList()
                : judged;
    }

    private static SeriesEvidence examine(RunOutages run, int fault, MeasuredSeries series, Charges charges) {
        FaultEntry entry = run.plan().faults().get(fault);
        SeriesId id = series.id();
        SeriesCharges charged =
                new SeriesCharges(id, charges.of(series, series.outages(), id.ofClients())).withPauses(series);
        OutageDetails details = new OutageDetails(run, fault, Set.of());
        List<Exposure> exposures = new ArrayList<>();
        for (Injection each : run.injectionsOf(fault)) {
            long at = each.at();
            exposures.add(new Exposure(each, series.firstRequest(at) - at, run.firstRequest(at) - at));
            boolean lost = charged.unfinished() != null && details.lostItsRegion(id, each);
            if ((PlanQueries.isMistake(entry) || lost) && id.carriesTransactions()) {
                charged = charged.spanning(each, series.profile());
            }
        }
        boolean anyRecovered =
                run.anyRecoveredAfter(exposures.get(0).injection().at());
        boolean downAtEnd = charged.unfinished() != null
                && !series.profile().grid().endsServed()
                && series.profile().down(charged.unfinished()).stream()
                        .anyMatch(each -> each.to() == FaultWindows.NEVER);
        boolean released = !charged.charges().isEmpty()
                && details.endedWithOrphanedLocks(series, charged.last().outage());
        boolean overloaded =
                series.normal().queueGrows() || series.normal().sample().mostlyUnserved();
        Observation seen = new Observation(
                exposures,
                time -> pauseNanos(run, fault, series, time),
                run.runEnd(),
                overloaded,
                anyRecovered,
                downAtEnd,
                details.endedByChance(charged),
                released);
        return new SeriesEvidence(charged, seen);
    }

    private static long pauseNanos(RunOutages run, int fault, MeasuredSeries series, long time) {
        boolean injected =
                run.injections().firstIndex(time, time, each -> each.fault() == fault && each.at() == time) >= 0;
        // A few served requests may be luck, so they do not show that a partial outage has ended.
        return run.outagesTouching(series.id(), time, time).stream()
                .filter(each -> each.ended() && each.to() == time)
                .mapToLong(each -> series.pause(time, OutageRules.RULES.fewestUnserved() / each.unserved())
                        .nanos())
                .reduce(Math.max(0, injected ? series.pause(time, 0).nanos() : 0), Math::max);
    }

    /** Returns the figures that the result reports. No control run needs them, so they are derived on demand. */
    public RecoveryTimes times() {
        return lazyTimes.get();
    }

    /** The reasons why the run does not determine the RTO, in the order of {@link #clients}. */
    public List<DowntimeDoubt> doubts() {

        List<DowntimeDoubt> doubts = Stream.concat(
                        clients.stream().flatMap(each -> each.doubts().stream()), unproven.stream())
                .toList();

        // A pool's successful connections do not show that transactions would have been served.
        boolean tested = clients.stream().anyMatch(SeriesDowntime::hasOutage)
                || (hasTransactions(clients) ? clients : judge(examined, SeriesId::ofClients, entry()))
                        .stream().anyMatch(each -> each.series().carriesTransactions() && each.met());
        return doubts.isEmpty() && !tested && !run.injectionsOf(fault).isEmpty()
                ? List.of(new DowntimeDoubt(DoubtKind.NO_REQUEST, null, 0))
                : doubts;
    }

    /** The first doubt as a clause; null without one. */
    public String unknown() {
        return doubts().isEmpty() ? null : DoubtText.of(withLongestOutage(doubts().get(0)), run.plan());
    }

    /** The clause names no series, so it gives the longest open outage. That of connections can begin later than that of requests. */
    private DowntimeDoubt withLongestOutage(DowntimeDoubt doubt) {
        if (doubt.kind() != DoubtKind.ENDED_IN_OUTAGE) {
            return doubt;
        }
        double nanos = clients.stream()
                .map(SeriesDowntime::unfinished)
                .filter(each -> each != null && !each.endsInSilence(run.runEnd()))
                .mapToDouble(each -> (double) (run.runEnd() - each.from()))
                .reduce(doubt.amount(), Math::max);
        return new DowntimeDoubt(doubt.kind(), doubt.series(), nanos);
    }

    /** The range of the RTO, which is the downtime of the worst series. */
    public MeasuredRange range() {
        if (!doubts().isEmpty()) {
            return MeasuredRange.atLeast(provenNanos() / 1e9);
        }
        double seconds =
                clients.stream().mapToDouble(each -> each.range().least()).reduce(0, Math::max);
        return new MeasuredRange(shorter == null ? seconds : provenNanos() / 1e9, seconds);
    }

    /** Returns the range of the RTO together with the damage of a mistake, which lasts until a restore ends. */
    public MeasuredRange range(Loss loss) {
        return switch (loss.damage()) {
            case LASTING -> MeasuredRange.exactly(Double.POSITIVE_INFINITY);
            case RESTORING -> MeasuredRange.atLeast(provenNanos() / 1e9);
            default -> range();
        };
    }

    /** True if the run shows the whole downtime. */
    public boolean isComplete() {
        return Double.isFinite(range().most())
                && clients.stream().noneMatch(each -> each.mayResume() || each.later() != null);
    }

    /** The longest downtime that the requests prove. */
    public long provenNanos() {
        long nanos = clients.stream().mapToLong(SeriesDowntime::provenNanos).reduce(0, Math::max);
        return shorter == null ? nanos : Math.min(nanos, shorter.nanos);
    }

    /** Returns the downtime of the worst series within a period, as far as the run lasted. */
    public long nanosWithin(Period period) {
        return clients.stream()
                .mapToLong(series -> series.counted().charges().stream()
                        .mapToLong(each ->
                                each.outage().period().until(run.runEnd()).commonNanos(period))
                        .sum())
                .reduce(0, Math::max);
    }

    /** True if the run ended before a recovery could be expected. */
    public boolean endedEarly() {
        return clients.stream().anyMatch(SeriesDowntime::endedEarly);
    }

    /** Returns the worst requests of a workload that fail without any fault. The finding has no remedy yet. */
    public Optional<FailingLoad> failingLoad() {
        return clients.stream()
                .map(each -> run.series(each.series()))
                .filter(each -> each.id().workload() >= 0
                        && each.id().carriesTransactions()
                        && each.normal().fails())
                .max(Comparator.comparingDouble(each -> each.normal().sample().share()))
                .map(each -> new FailingLoad(
                        each.normal().sample().share(),
                        entry().servedShare(),
                        PlanQueries.seriesName(run.plan(), each.id()),
                        each.id().operation(),
                        each.normal().queueGrows(),
                        each.normal().cause(),
                        null));
    }

    /** Returns the names of the transaction types that sent no request during the fault, or in the whole run. */
    public List<String> silentTypes() {
        MeasurePlan plan = run.plan();
        Set<String> silent = new LinkedHashSet<>();
        for (MeasurePlan.MeasuredWorkload workload : plan.workloads()) {
            if (workload.transactions().isEmpty()) {
                silent.add(workload.name());
            }
            workload.transactions().forEach(each -> silent.add(workload.name() + "/" + each));
        }
        run.ofClients().stream()
                .map(MeasuredSeries::id)
                .filter(each -> each.carriesTransactions() && each.workload() >= 0)
                .forEach(each -> silent.remove(PlanQueries.seriesName(plan, each)));
        clients.stream()
                .filter(each -> !each.met() && each.series().transaction() != null)
                .forEach(each -> silent.add(PlanQueries.seriesName(plan, each.series())));
        return List.copyOf(silent);
    }

    /** Returns what the run leaves open, apart from pending changes. */
    public OpenQuestions questions() {
        return new OpenQuestions(
                List.of(),
                doubts().isEmpty() ? null : doubts().get(0).group(),
                !doubts().isEmpty() && doubts().get(0).kind() == DoubtKind.RECURRING,
                chanceQueue().orElse(null));
    }

    /** Returns the seconds after the fault's end at which a late pool queue began that passed without any recovery step. */
    public Optional<Double> chanceQueue() {
        OutageDetails details = new OutageDetails(run, fault, Set.of());
        for (SeriesDowntime series : clients) {
            for (Charge each : series.counted().worst()) {
                long delayNanos = each.outage().from() - each.causes().get(0).healed();
                if (each.outage().ended() && delayNanos > OutageRules.RULES.lastingNanos()) {
                    RecoveryParts parts = details.parts(run.series(series.series()), each);
                    if (!parts.isExplained() && parts.subjects().containsValue(OutageEvidence.POOL)) {
                        return Optional.of(delayNanos / 1e9);
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The counted outages of all series of clients. */
    public Stream<Charge> charges() {
        return clients.stream().flatMap(each -> each.counted().charges().stream());
    }

    /** True if the RTO is known and no objective forbids it. */
    public boolean isWithinObjective() {
        return doubts().isEmpty() && provenNanos() <= entry().rtoNanos();
    }

    /** The length of the fault's longest outage that overlaps a period of a series; 0 without one. */
    public long chargedNanos(SeriesId series, Period period) {
        return clients.stream()
                .filter(each -> each.series().index() == series.index())
                .flatMap(each -> each.counted().charges().stream())
                .filter(each -> each.outage().period().overlaps(period))
                .mapToLong(each -> each.outage().nanos())
                .reduce(0, Math::max);
    }

    /** True if the fault is charged with an outage of an operation that did not end. */
    public boolean leavesDown(String operation) {
        return clients.stream()
                .filter(each -> each.unfinished() != null && each.series().carriesMix())
                .anyMatch(each -> each.series().operation().equals(operation));
    }

    /** True if the fault caused clearly more downtime here than in another run, or misses its objective only here. */
    public boolean isWorseThan(FaultRecovery other) {
        return provenNanos() - entry().withinNanos() > other.provenNanos()
                || (provenNanos() > entry().rtoNanos() && other.provenNanos() <= entry().rtoNanos())
                || (!doubts().isEmpty() && other.provenNanos() == 0);
    }

    private FaultEntry entry() {
        return run.plan().faults().get(fault);
    }
}
