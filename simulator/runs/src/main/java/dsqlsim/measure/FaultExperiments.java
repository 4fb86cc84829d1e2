package dsqlsim.measure;

import static dsqlsim.measure.counts.FaultWindows.NEVER;
import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.downtime.Attribution;
import dsqlsim.measure.downtime.Attribution.Charge;
import dsqlsim.measure.downtime.ContinuedCharges;
import dsqlsim.measure.downtime.Contributions;
import dsqlsim.measure.downtime.Contributions.Contribution;
import dsqlsim.measure.downtime.FaultRecovery;
import dsqlsim.measure.downtime.ObservedCharges;
import dsqlsim.measure.downtime.SuspectedOutage;
import dsqlsim.measure.loss.DurabilityAudit;
import dsqlsim.measure.outage.MeasuredSeries;
import dsqlsim.measure.outage.PlanQueries;
import dsqlsim.measure.outage.RunOutages;
import dsqlsim.measure.outage.Sample;
import dsqlsim.measure.outage.ServiceOutage;
import dsqlsim.measure.outage.WaitLog.WaitState;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.measure.plan.MeasurePlan.FaultEntry;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Charges outages to faults by experiment. A control run has the same seed and lacks some faults, so it is identical up to the first of
 * them. None is made for an outage that only one fault can have caused.
 *
 * <ol>
 *   <li>A fault whose outage overlaps a later fault is measured in the run without the later faults.
 *   <li>Its occurrences after a later fault also count as they were, because that fault can have changed the system.
 *   <li>A fault is not charged with an outage that the run without it has too.
 *   <li>A fault that begins during the outage of another is also run alone, because that outage hides its effect.
 *   <li>A fault that takes an outage beyond the objectives of all faults involved is charged with the whole outage.
 *   <li>A fault that continues equal slowness, and takes the sum of its outages beyond the objective, is charged with that sum.
 *   <li>No fault is charged with more downtime than the run as written had.
 * </ol>
 */
public final class FaultExperiments {

    /** By fault: the outages of the run as written, by that fault's rules. */
    private final List<RunOutages> main;

    /** By fault; null until it is measured. */
    private final FaultRecovery[] results;

    /** By fault: the result of {@link #observed}; null until it is needed. */
    private final FaultRecovery[] observed;

    private final Contributions contributions = new Contributions();

    /** By run and latency margin. */
    private final Map<RunOutages, Map<Long, Attribution>> attributions = new LinkedHashMap<>();

    private final MeasurePlan plan;
    /** Null if the run cannot be repeated. Timing then decides, and leaves shared outages uncertain. */
    private final ControlRunner runner;
    /** The control runs by the faults that they lack; null for one that is impossible. */
    private final Map<BitSet, Recorder> controls = new HashMap<>(); // Looked up, never iterated.
    /** By fault: its first injection; {@code FaultWindows.NEVER} for a response and for a fault that was not injected. */
    private final long[] firstAt;

    /** The number of injected faults by the time of their first injection. */
    private final NavigableMap<Long, Integer> starts = new TreeMap<>();

    /** True once every injected fault has been measured. */
    private boolean measuredAll;

    FaultExperiments(List<RunOutages> main, ControlRunner runner) {
        this.main = main;
        this.plan = outages().plan();
        this.results = new FaultRecovery[plan.faults().size()];
        this.observed = new FaultRecovery[results.length];
        this.runner = runner;
        this.firstAt = new long[plan.faults().size()];
        for (int fault = 0; fault < firstAt.length; fault++) {
            List<Injection> own = outages().injectionsOf(fault);
            firstAt[fault] = own.isEmpty() ? NEVER : own.get(0).at();
            if (!own.isEmpty()) {
                starts.merge(firstAt[fault], 1, Integer::sum);
            }
        }
    }

    /** The outages of the run as written, by the rules of its first fault. */
    RunOutages outages() {
        return main.get(0);
    }

    /** The downtime of a fault. The first call can make control runs. */
    public FaultRecovery of(int fault) {
        if (results[fault] == null) {
            results[fault] = withEarlierParts(fault, measure(fault));
        }
        return results[fault];
    }

    /** The whole outages of the run as written to which a fault contributed. */
    public FaultRecovery observed(int fault) {
        if (observed[fault] == null) {
            if (!measuredAll) {
                asSet(injected(each -> true)).forEach(this::of);
                measuredAll = true;
            }
            RunOutages run = main.get(fault);
            boolean several = starts.size() > 1 || starts.values().stream().anyMatch(each -> each > 1);
            observed[fault] = several
                    ? FaultRecovery.of(
                            run, fault, Set.of(), new ObservedCharges(run, fault, timing(run, fault), contributions))
                    : of(fault);
        }
        return observed[fault];
    }

    /** The first fault that is charged with an outage of writes without an end, or of reads if no workload writes; else -1. */
    int unrecoveredFault() {
        boolean writes = outages().ofClients().stream()
                .anyMatch(each -> each.id().operation().equals("write"));
        for (Injection each : outages().injections()) {
            if (of(each.fault()).leavesDown(writes ? "write" : "read")) {
                return each.fault();
            }
        }
        return -1;
    }

    /**
     * Corrects the audit, which charges a lost commit to the first fault after its acknowledgement. If the control run without the
     * later faults lost nothing, the loss moves to the next fault that caused an outage.
     */
    void chargeLosses(DurabilityAudit audit) {
        List<Integer> order = new ArrayList<>(asSet(injected(each -> true)));
        order.sort(Comparator.comparingLong(each -> firstAt[each]));
        for (int fault : order) {
            boolean doubtful = audit.loss(fault).count() > 0 && overlapsLater(fault);
            Recorder control =
                    doubtful && !PlanQueries.isMistake(plan.faults().get(fault)) ? control(later(fault)) : null;
            if (control != null && control.audit.loss(fault).count() == 0) {
                order.stream()
                        .filter(each -> firstAt[each] > firstAt[fault]
                                && of(each).charges().findAny().isPresent())
                        .findFirst()
                        .ifPresent(each -> audit.loss(fault).moveLostTo(audit.loss(each)));
            }
        }
    }

    private FaultRecovery measure(int fault) {
        Recorder control = overlapsLater(fault) ? control(later(fault)) : null;
        FaultInRun inContext = control == null
                ? new FaultInRun(fault, main.get(fault), new BitSet())
                : new FaultInRun(fault, outagesIn(control, fault), later(fault));
        FaultRecovery recovery = inContext.recovery();
        inContext.contributed.forEach(contributions::add);
        FaultRecovery alone = inContext.hidden && !inContext.sufficient ? inContext.alone() : null;
        FaultRecovery worst = alone != null && alone.isWorseThan(recovery) ? alone : recovery;
        if (control != null) {
            worst = withLaterOccurrences(fault, worst);
        }
        FaultRecovery written = control == null && alone == null ? worst : withEveryOutage(fault);
        long savedNanos = worst.provenNanos() - written.provenNanos();
        return savedNanos > plan.faults().get(fault).withinNanos() ? written : worst;
    }

    /**
     * Returns the recovery from the occurrences that follow a later fault, if it is worse than a measured one. That fault can have changed
     * the system, so the run without it need not have their outages.
     */
    private FaultRecovery withLaterOccurrences(int fault, FaultRecovery measured) {
        RunOutages run = main.get(fault);
        long laterNanos = starts.higherKey(firstAt[fault]);
        if (run.injectionsOf(fault).stream().noneMatch(each -> each.at() > laterNanos)) {
            return measured;
        }
        FaultInRun written = new FaultInRun(fault, run, new BitSet());
        FaultRecovery repeated = FaultRecovery.of(run, fault, Set.of(), (series, outages, decisive) -> {
            List<Charge> charges = new ArrayList<>();
            for (SuspectedOutage each : timing(run, fault).suspecting(fault, series, outages)) {
                Injection own = each.suspect(fault);
                long from = Math.max(run.onset(series.id(), each.outage), own.at());
                if (from < each.outage.to()
                        && (each.suspects.size() == 1
                                || (decisive && own.at() > laterNanos && written.triggers(series, each)))) {
                    charges.add(new Charge(
                            series.profile().part(each.outage, from, each.outage.to()), List.of(own), NEVER));
                }
            }
            return charges;
        });
        boolean undecided = measured.isWithinObjective() && !repeated.doubts().isEmpty();
        boolean follows = repeated.charges().anyMatch(each -> each.outage().from() > laterNanos);
        long addedNanos = repeated.provenNanos() - measured.provenNanos();
        if (follows && addedNanos > 0 && addedNanos <= plan.faults().get(fault).withinNanos()) {
            // Any change of the timing can cause so small a difference, so either run can show the fault's own
            // downtime.
            return repeated.orAsShortAs(measured, later(fault).nextSetBit(0));
        }
        return follows && (undecided || repeated.isWorseThan(measured)) ? repeated : measured;
    }

    /** A doubt about one part does not matter, because the sum counts only proven downtime. */
    private FaultRecovery withEarlierParts(int fault, FaultRecovery own) {
        RunOutages run = main.get(fault);
        if (own.provenNanos() == 0 || isProvenMiss(fault, own)) {
            return own;
        }
        List<Injection> parts = ContinuedCharges.partsUpTo(
                run.injectionsOf(fault).get(0), run.origins().get(0).profile().windows());
        if (parts.size() == 1
                || parts.stream().skip(1).anyMatch(each -> isProvenMiss(each.fault(), of(each.fault())))) {
            return own;
        }
        FaultRecovery sum = FaultRecovery.of(run, fault, Set.of(), new ContinuedCharges(parts, contributions));
        return isProvenMiss(fault, sum) ? sum : own;
    }

    private boolean isProvenMiss(int fault, FaultRecovery recovery) {
        return recovery.provenNanos() > plan.faults().get(fault).rtoNanos();
    }

    /** Charges a fault with every outage of the run as written that ended after its start. Another fault may have ended one early. */
    private FaultRecovery withEveryOutage(int fault) {
        RunOutages run = main.get(fault);
        return FaultRecovery.of(run, fault, Set.of(), (series, outages, decisive) -> {
            List<Charge> charges = new ArrayList<>();
            for (ServiceOutage each : outages) {
                long from = run.onset(series.id(), each);
                run.injectionsOf(fault).stream()
                        .filter(own -> own.at() <= Math.max(from, firstAt[fault]) && own.at() < each.to())
                        .max(Comparator.comparingLong(Injection::at))
                        .ifPresent(own -> charges.add(
                                new Charge(series.profile().part(each, from, each.to()), List.of(own), NEVER)));
            }
            return charges;
        });
    }

    private static RunOutages outagesIn(Recorder control, int fault) {
        return control.recoveries().main.get(fault);
    }

    private BitSet later(int fault) {
        return injected(each -> firstAt[each] > firstAt[fault]);
    }

    private BitSet injected(IntPredicate test) {
        BitSet faults = new BitSet(firstAt.length);
        for (int fault = 0; fault < firstAt.length; fault++) {
            faults.set(fault, firstAt[fault] != NEVER && test.test(fault));
        }
        return faults;
    }

    private static Set<Integer> asSet(BitSet faults) {
        Set<Integer> set = new TreeSet<>();
        for (int fault = faults.nextSetBit(0); fault >= 0; fault = faults.nextSetBit(fault + 1)) {
            set.add(fault);
        }
        return set;
    }

    private Attribution timing(RunOutages run, int fault) {
        return attributions
                .computeIfAbsent(run, any -> new TreeMap<>())
                .computeIfAbsent(plan.faults().get(fault).withinNanos(), nanos -> new Attribution(run, nanos, firstAt));
    }

    private boolean overlapsLater(int fault) {
        if (starts.higherKey(firstAt[fault]) == null) {
            return false;
        }
        RunOutages run = main.get(fault);
        for (MeasuredSeries series : run.ofClients()) {
            for (SuspectedOutage each : timing(run, fault).suspecting(fault, series, series.outages())) {
                Long next = starts.ceilingKey(Math.max(firstAt[fault] + 1, each.outage.from()));
                if (each.latestFault > firstAt[fault] || (next != null && next <= each.outage.to())) {
                    return true;
                }
            }
        }
        return false;
    }

    private Recorder control(BitSet omitted) {
        if (!controls.containsKey(omitted) && runner != null && controls.size() < RULES.controlRunsMax()) {
            controls.put(omitted, runner.without(asSet(omitted)));
        }
        return controls.get(omitted);
    }

    /** The outages of one fault in one run. */
    private final class FaultInRun implements FaultRecovery.Charges {
        private final int fault;
        private final FaultEntry entry;
        private final RunOutages run;
        private final BitSet omitted;
        private final Attribution timing;
        private final List<Contribution> contributed = new ArrayList<>();
        /** True if the fault began during an outage of clients that it was not charged with. */
        private boolean hidden;
        /** True if the fault alone would have caused such an outage too. */
        private boolean sufficient;

        FaultInRun(int fault, RunOutages run, BitSet omitted) {
            this.fault = fault;
            this.entry = plan.faults().get(fault);
            this.run = run;
            this.omitted = omitted;
            this.timing = timing(run, fault);
        }

        FaultRecovery recovery() {
            return FaultRecovery.of(run, fault, asSet(omitted), this);
        }

        /** Returns true if only this fault was injected during an outage, and the run with all other faults lacks that outage. */
        boolean triggers(MeasuredSeries series, SuspectedOutage suspected) {
            if (suspected.suspects.stream()
                    .anyMatch(each -> timing.meets(each, suspected.incident) != (each.fault() == fault))) {
                return false;
            }
            Recorder control = control(injected(each -> each == fault));
            if (control == null) {
                return false;
            }
            MeasuredSeries without = outagesIn(control, fault).series(series.id());
            return counterpart(without, suspected.outage, true) == null && !isChance(series, without, suspected.outage);
        }

        /** The recovery in the run without any other fault; null if there is no such run. */
        FaultRecovery alone() {
            BitSet others = injected(each -> each != fault);
            Recorder control = control(others);
            return control == null ? null : new FaultInRun(fault, outagesIn(control, fault), others).recovery();
        }

        @Override
        public List<Charge> of(MeasuredSeries series, List<ServiceOutage> outages, boolean decisive) {
            List<Charge> charges = new ArrayList<>();
            for (SuspectedOutage suspected : timing.suspecting(fault, series, outages)) {
                ServiceOutage outage = suspected.outage;
                Injection own = suspected.suspect(fault);
                if (outage.to() <= own.at()) {
                    continue;
                }
                Charge charge = null;
                // If a later fault is a suspect too, only timing can charge this one.
                if (suspected.latestFault <= firstAt[fault] || suspected.isLikely(own)) {
                    ServiceOutage since = series.profile()
                            .part(outage, Math.max(run.onset(series.id(), outage), own.at()), outage.to());
                    charge = suspected.suspects.size() == 1
                            ? new Charge(since, List.of(own), NEVER)
                            : contested(series, since, suspected, own, decisive);
                    if (charge != null) {
                        contributed.add(new Contribution(fault, series.id(), since.period(), decisive));
                    }
                }
                Charge joint = decisive ? joint(series, suspected, own, charge != null) : null;
                if (joint != null || charge != null) {
                    charges.add(joint != null ? joint : charge);
                }
            }
            return charges;
        }

        /**
         * The whole outage if no objective involved allows its length, although each earlier fault meets its own; else null. Earlier
         * faults are measured without this one, so this one took the outage beyond the limit, however little it added.
         *
         * @param prolonged true if the fault is known to have prolonged the outage
         */
        private Charge joint(MeasuredSeries series, SuspectedOutage suspected, Injection own, boolean prolonged) {
            ServiceOutage outage = suspected.outage;
            List<Injection> suspects = suspected.suspects;
            List<Injection> causes = new ArrayList<>(List.of(own));
            long allowedNanos = entry.rtoNanos() == MeasurePlan.NONE ? 0 : entry.rtoNanos();
            for (Injection each : notAcquitted(series, suspected)) {
                long first = firstAt[each.fault()];
                if (first == firstAt[fault] && each.fault() != fault && !prolonged) {
                    return null; // A simultaneous fault explains the added time.
                }
                if (first < firstAt[fault]
                        && FaultExperiments.this.of(each.fault()).chargedNanos(series.id(), outage.period()) > 0) {
                    if (!FaultExperiments.this.of(each.fault()).isWithinObjective()) {
                        return null;
                    }
                    causes.add(each);
                    allowedNanos = Math.max(
                            allowedNanos, plan.faults().get(each.fault()).rtoNanos());
                }
            }
            if (causes.size() == 1 && !prolonged) {
                return null;
            }
            long from = run.onset(series.id(), outage);
            if (causes.size() == 1 && from < own.at() - entry.withinNanos()) {
                // Alone, the first part of a partial outage can be too brief to count, so no earlier fault is charged.
                for (Injection each : suspects) {
                    if (firstAt[each.fault()] < firstAt[fault] && each.healed() > from) {
                        causes.add(each);
                        allowedNanos = Math.max(
                                allowedNanos, plan.faults().get(each.fault()).rtoNanos());
                    }
                }
            }
            if (causes.size() == 1) {
                return null;
            }
            long to = Math.min(outage.to(), run.runEnd());
            return to - from > allowedNanos && (prolonged || to - actualStart(series, outage, from) > allowedNanos)
                    ? new Charge(series.profile().part(outage, from, outage.to()), causes, NEVER)
                    : null;
        }

        /**
         * Returns the suspects that {@link #joint} must examine. Every earlier fault is a suspect of an outage that begins late, so
         * those that were measured without it are examined only once.
         */
        private List<Injection> notAcquitted(MeasuredSeries series, SuspectedOutage suspected) {
            List<Injection> suspects = suspected.suspects;
            if (starts.get(firstAt[fault]) > 1) {
                return suspects;
            }
            for (; suspected.acquitted < suspects.size(); suspected.acquitted++) {
                FaultRecovery measured =
                        results[suspects.get(suspected.acquitted).fault()];
                if (measured == null || measured.chargedNanos(series.id(), suspected.outage.period()) > 0) {
                    break;
                }
            }
            int end = suspected.acquitted;
            while (end < suspects.size() && !suspected.onlyLaterFrom(end, firstAt[fault])) {
                end++;
            }
            return suspects.subList(suspected.acquitted, end);
        }

        /**
         * Corrects a start that was moved back to this fault. The start in the run without the fault applies if the fault changed no
         * request count until then, and causes no outage alone.
         */
        private long actualStart(MeasuredSeries series, ServiceOutage outage, long from) {
            RunOutages control = from == firstAt[fault] ? withoutFault(true) : null;
            ServiceOutage same = control == null ? null : counterpart(control.series(series.id()), outage, true);
            long start = same == null ? from : control.onset(series.id(), same);
            if (start <= from) {
                return from;
            }
            Period lead = new Period(from - entry.withinNanos(), start);
            boolean unchanged = series.grid()
                    .observed(lead)
                    .equals(control.series(series.id()).grid().observed(lead));
            return unchanged && aloneNanos(series) == 0 ? start : from;
        }

        private Charge contested(
                MeasuredSeries series,
                ServiceOutage outage,
                SuspectedOutage suspected,
                Injection own,
                boolean decisive) {
            List<Injection> suspects = suspected.suspects;
            boolean ordered = suspected.latestFault <= firstAt[fault];
            RunOutages control = ordered ? withoutFault(decisive) : null;
            if (control == null) {
                return suspected.byTiming(own, outage);
            }
            MeasuredSeries without = control.series(series.id());
            ServiceOutage same = counterpart(without, outage, decisive);
            boolean meets = timing.meets(own, suspected.incident);
            if (same == null && (meets ? isChance(series, without, outage) : isUsual(series, without, outage))) {
                return null;
            }
            List<Injection> causes = new ArrayList<>(suspects);
            causes.removeIf(each -> each.fault() == fault || (same == null && each.at() != own.at()));
            causes.add(0, own);
            if (same == null) {
                return new Charge(outage, causes, NEVER);
            }
            if (same.ended() && outage.to() - control.latestEnd(series.id(), same) > slackNanos(outage)) {
                return new Charge(meets && decisive ? caused(series, outage, same) : outage, causes, NEVER);
            }
            // Simultaneous faults must not excuse each other for an outage that begins later.
            boolean earliest = suspected.earliestFault == firstAt[fault];
            if (!(meets || earliest) || !decisive || wasRejected()) {
                return null;
            }
            long aloneNanos = aloneNanos(series);
            if (aloneNanos < 0) {
                return suspected.byTiming(own, outage);
            }
            if (aloneNanos == 0 || aloneNanos < outage.nanos() - slackNanos(outage)) {
                hidden |= aloneNanos > 0;
                return null;
            }
            sufficient |= series.id().carriesTransactions();
            return new Charge(outage, causes, NEVER);
        }

        /**
         * The part of a prolonged outage that the fault answers for: the added time, and the outage that it causes alone. It answers
         * for all of it if its objective would have been met without it.
         */
        private ServiceOutage caused(MeasuredSeries series, ServiceOutage outage, ServiceOutage without) {
            if (!outage.ended() || without.nanos() <= entry.rtoNanos()) {
                return outage;
            }
            long aloneNanos = aloneNanos(series);
            boolean whole = aloneNanos < 0 || aloneNanos >= without.to() - outage.from();
            return whole ? outage : series.profile().part(outage, without.to() - aloneNanos, outage.to());
        }

        /** The outage of a control run that is in progress when this one starts, and about as severe; null if there is none. */
        private ServiceOutage counterpart(MeasuredSeries without, ServiceOutage outage, boolean decisive) {
            List<ServiceOutage> candidates = new ArrayList<>(without.outages());
            if (!decisive) {
                candidates.addAll(without.tolerated());
            }
            for (ServiceOutage each : candidates) {
                // The start of an outage is moved back to an injection shortly before it.
                boolean moved =
                        outage.from() == firstAt[fault] && Math.abs(each.to() - outage.to()) <= entry.withinNanos();
                long leadNanos = Math.max(slackNanos(outage), moved ? RULES.lastingNanos() : 0);
                if (each.period().overlaps(outage.period()) && each.from() - outage.from() <= leadNanos) {
                    Period common = new Period(Math.max(each.from(), outage.from()), Math.min(each.to(), outage.to()));
                    Sample there = severity(without, common);
                    Sample here = severity(run.series(without.id()), common);
                    if (there.requests() == 0 || !here.isHarderThan(there)) {
                        return each;
                    }
                }
            }
            return null;
        }

        /** An open loop is compared by its counted requests, because the mere time of an injection can decide whether a stall is inferred. */
        private Sample severity(MeasuredSeries series, Period period) {
            return series.id().clients() > 0
                    ? series.grid().sample(period)
                    : series.grid().observed(period);
        }

        /** True if the other faults cause such outages too, at times that any change of the run shifts. */
        private boolean isUsual(MeasuredSeries series, MeasuredSeries without, ServiceOutage outage) {
            return isChance(series, without, outage)
                    || without.outages().stream()
                            .anyMatch(each -> each.to() > firstAt[fault]
                                    && each.nanos() >= outage.nanos() - slackNanos(outage)
                                    && !outage.sample().isHarderThan(each.sample()));
        }

        /** True if the requests of an outage mostly lost to each other, and a control run has about the same unserved share. */
        private boolean isChance(MeasuredSeries series, MeasuredSeries without, ServiceOutage outage) {
            Sample there = without.grid().sample(new Period(firstAt[fault], NEVER));
            Period period = outage.period().until(run.runEnd());
            return there.unserved() > 0
                    && !outage.sample().differsFrom(there)
                    && run.evidence().mainWait(series.waits(), period).state() == WaitState.CONFLICT;
        }

        /** True if the first injection of the fault was an operation that was rejected at once. */
        private boolean wasRejected() {
            long at = run.injectionsOf(fault).get(0).at();
            return run.evidence().marks().all().touching(at, at).stream()
                    .anyMatch(each -> each.type().equals(EventTypes.OPERATION_REFUSED)
                            && each.subject().startsWith(entry.kind()));
        }

        /** The run without this fault and the later ones; null if there is no such run. */
        private RunOutages withoutFault(boolean mayRun) {
            BitSet lacking = later(fault);
            lacking.or(omitted);
            lacking.set(fault);
            Recorder control = mayRun ? control(lacking) : controls.get(lacking);
            return control == null ? null : outagesIn(control, fault);
        }

        /** The longest outage of a series since the fault's start, in the run without any other fault; -1 if there is no such run. */
        private long aloneNanos(MeasuredSeries series) {
            Recorder control = control(injected(each -> each != fault));
            if (control == null) {
                return -1;
            }
            return outagesIn(control, fault).series(series.id()).outages().stream()
                    .filter(each -> each.to() > firstAt[fault])
                    .mapToLong(ServiceOutage::nanos)
                    .max()
                    .orElse(0);
        }

        /** The difference between two runs that any change of the timing can cause. */
        private long slackNanos(ServiceOutage outage) {
            return Math.max(entry.withinNanos(), (long) ((1 - RULES.sameLength()) * outage.nanosUntil(run.runEnd())));
        }
    }
}
