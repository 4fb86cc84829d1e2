package dsqlsim.measure;

import dsqlsim.kernel.LongMap;
import dsqlsim.measure.internal.SampleWeights;
import dsqlsim.measure.internal.counts.ByPhase;
import dsqlsim.measure.internal.counts.FaultWindows;
import dsqlsim.measure.internal.counts.OpenTransactions;
import dsqlsim.measure.internal.counts.Period;
import dsqlsim.measure.internal.counts.Phases;
import dsqlsim.measure.internal.counts.RequestSlices;
import dsqlsim.measure.internal.counts.RequestSlices.RequestCounts;
import dsqlsim.measure.internal.counts.StateSlices;
import dsqlsim.measure.internal.counts.Tally;
import dsqlsim.measure.internal.counts.Tally.Scope;
import dsqlsim.measure.internal.outage.MeasuredSeries;
import dsqlsim.measure.internal.outage.RequestRouter;
import dsqlsim.measure.internal.outage.RequestsBeforeFaults;
import dsqlsim.measure.internal.outage.RunOutages;
import dsqlsim.measure.internal.outage.ServiceOutage;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Operation;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Transactions, attempts and latencies as clients see them, per workload in each phase that they began in. */
final class ClientCounts implements Observer {
    private static final long OVERDUE_NANOS = 1_000_000_000L;

    private final MeasurePlan plan;
    private final Phases phases;
    private final FaultWindows windows;
    private final RequestRouter router;
    private final TimelineCounts timeline;
    private final SampleWeights weights;
    /** By workload. */
    private final List<ByPhase<Tally>> tallies = new ArrayList<>();

    private final OpenTransactions open;
    private final AvailabilityByTime byTime;
    /** By workload: the search for an outage without a fault, and its result when the run is over. */
    private final RequestsBeforeFaults[] beforeFaults;

    private final ServiceOutage[] withoutFault;
    /** By workload, for its reads and its writes: true if the last one failed. */
    private final boolean[][] lastFailed;
    /** By workload, the longest successful transaction between warm-up and the first fault. */
    private final long[] longestUsualNanos;

    final Duplicates duplicates = new Duplicates();
    private long runEnd;

    final StateSlices slices;
    final RequestSlices requests;

    /** Null at the real load. */
    RealUsage realUsage;

    ClientCounts(
            MeasurePlan plan,
            Phases phases,
            FaultWindows windows,
            RequestRouter router,
            TimelineCounts timeline,
            SampleWeights weights) {
        this.weights = weights;
        this.plan = plan;
        this.phases = phases;
        this.windows = windows;
        this.router = router;
        this.timeline = timeline;
        this.open = new OpenTransactions(plan.workloads().size());
        this.byTime = new AvailabilityByTime(plan);
        this.beforeFaults = new RequestsBeforeFaults[plan.workloads().size()];
        Arrays.setAll(beforeFaults, w -> new RequestsBeforeFaults(windows, plan.warmupNanos()));
        this.withoutFault = new ServiceOutage[beforeFaults.length];
        this.lastFailed = new boolean[plan.workloads().size()][2];
        this.longestUsualNanos = new long[plan.workloads().size()];
        plan.workloads().forEach(each -> tallies.add(new ByPhase<>(phases, Tally::new, Tally::add)));
        this.requests = new RequestSlices(plan, windows);
        this.slices = new StateSlices(plan, phases, requests);
    }

    @Override
    public void offered(int workload, int region, long transaction, Plan wanted, long now) {
        slices.offered(wanted, now);
        for (int phase : phases.at(now)) {
            of(workload, phase).offered += weights.of(wanted, now);
        }
        open.add(workload, transaction, now, router.offered(region, transaction, wanted, now), weights.of(wanted));
        timeline.of(workload).offered(now, weights.of(wanted));
        beforeFaults[workload].offered(wanted);
    }

    @Override
    public void started(Attempt attempt) {
        for (int phase : phases.at(attempt.startedAt)) {
            of(attempt.plan.workload, phase).attempts += weights.of(attempt.plan, attempt.offeredAt);
        }
        duplicates.started(attempt);
    }

    /** Whole transactions are timed in {@link #finished}, not here. */
    @Override
    public void answered(Attempt attempt, Operation operation, long from, long now) {
        int workload = attempt.plan.workload;
        if (operation == Operation.TRANSACTION) {
            return;
        }
        beforeFaults[workload].answered(open.oldest(workload), now);
        boolean readOnlyCommit = operation == Operation.COMMIT && !attempt.plan.claimsRows();
        long weight = weights.of(attempt.plan, attempt.offeredAt);
        for (int phase : phases.timedAt(from)) {
            if (readOnlyCommit) {
                of(workload, phase).readOnlyCommits().record(now - from, weight);
            } else {
                of(workload, phase).record(operation, now - from, weight);
            }
        }
        if (operation == Operation.COMMIT && !readOnlyCommit) {
            timeline.of(workload).commitAnswered(attempt, now - from, now);
            slices.commitAnswered(workload, from, now);
            requests.at(countedAt(workload, from, now), workload, now).commits.record(now - from, weight);
        }
    }

    @Override
    public void ended(Attempt attempt) {
        int workload = attempt.plan.workload;
        long weight = weights.of(attempt.plan, attempt.offeredAt);
        for (int phase : phases.at(attempt.startedAt)) {
            of(workload, phase).ended(attempt.outcome, attempt.plan.writes(), weight);
            of(workload, phase).sizes.add(attempt, weight);
            of(workload, phase).aborts.add(attempt, weight);
            if (realUsage != null) {
                realUsage.ended(phase, attempt);
            }
            of(workload, phase).errors.count(attempt, weight, 0);
        }
        timeline.of(workload).ended(attempt);
        if (attempt.outcome == Outcome.COMMITTED && !attempt.plan.readOnly()) {
            weights.committed(attempt.offeredAt);
        }
        duplicates.ended(attempt);
        slices.ended(attempt);
        long countedAt = countedAt(workload, attempt.startedAt, attempt.endedAt);
        requests.at(countedAt, workload, attempt.endedAt).aborts.add(attempt, weight);
        if (attempt.outcome.aborted()) {
            beforeFaults[workload].answered(open.oldest(workload), attempt.endedAt);
        }
    }

    @Override
    public void finished(long transaction, Attempt last, boolean succeeded, int attempts) {
        boolean served = succeeded && !last.wrongData;
        long weight = weights.of(last.plan, last.offeredAt);
        router.finished(last, served);
        slices.released(last);
        if (!succeeded) {
            for (int phase : phases.at(last.offeredAt)) {
                of(last.plan.workload, phase).errors.count(last, 0, weight);
            }
        }
        lastFailed[last.plan.workload][RequestRouter.operation(last.plan)] = !succeeded && !last.outcome.aborted();
        beforeFaults[last.plan.workload].finished(last.offeredAt, last.endedAt, succeeded || last.outcome.aborted());
        finish(transaction, last.plan, last.region, last.offeredAt, last.endedAt, succeeded, served);
        if (duplicates.finished(last, succeeded) > 0) {
            for (int phase : phases.at(last.offeredAt)) {
                of(last.plan.workload, phase).duplicates += weight;
            }
        }
    }

    @Override
    public void finishedWithoutAttempt(
            long transaction, int workload, int region, Plan wanted, long offeredAt, long now) {
        beforeFaults[workload].finished(offeredAt, now, false);
        finish(transaction, wanted, region, offeredAt, now, false, false);
    }

    @Override
    public void abandoned(long attempt, int workload, long now) {
        for (int phase : phases.at(now)) {
            of(workload, phase).abandoned += weights.at(now);
        }
    }

    /** The run is over: what is open is overdue, or left out of availability. */
    void finish(RunOutages outages) {
        long now = outages.runEnd();
        for (int w = 0; w < plan.workloads().size(); w++) {
            int workload = w;
            of(w, Phases.WHOLE).addTimes(of(w, Phases.BEFORE));
            open.each(w, (offeredAt, weight) -> settle(workload, offeredAt, now, weight));
            withoutFault[w] = beforeFaults[w].finish(open.oldest(w), now);
        }
        runEnd = now;
        byTime.finish(now, workload -> outagesOf(workload, outages));
    }

    /** The longest outage of a workload before the first fault; null without one. Its last evidence is its end. */
    ServiceOutage outageWithoutFault(int workload) {
        return withoutFault[workload];
    }

    private List<ServiceOutage> outagesOf(int workload, RunOutages outages) {
        List<ServiceOutage> all = new ArrayList<>();
        for (MeasuredSeries each : outages.ofClients()) {
            if (each.id().carriesMix() && each.id().workload() == workload) {
                all.addAll(each.outages());
                all.addAll(each.tolerated());
            }
        }
        ServiceOutage own = withoutFault[workload];
        if (own != null) {
            all.add(own.endingAt(own.lastEvidence()));
        }
        return all;
    }

    Tally of(int workload, int phase) {
        return tallies.get(workload).get(phase);
    }

    /** The sum over all workloads of a scope. */
    Tally of(Scope scope, int phase) {
        Tally sum = new Tally();
        for (int w = 0; w < tallies.size(); w++) {
            if (scope.contains(w, plan.workloads().get(w).region())) {
                sum.add(of(w, phase));
            }
        }
        return sum;
    }

    /** True if the last read or write of a workload failed, or if a transaction has been open a second longer than any usual one. */
    boolean areFailing(long now) {
        for (int w = 0; w < lastFailed.length; w++) {
            if (lastFailed[w][RequestRouter.READ]
                    || lastFailed[w][RequestRouter.WRITE]
                    || open.oldest(w) < now - longestUsualNanos[w] - OVERDUE_NANOS) {
                return true;
            }
        }
        return false;
    }

    /** The share of a phase for which some clients were served; null if they neither sent a request nor had an outage in it. */
    Double availabilityByTime(Scope scope, int phase) {
        double downtime = 0;
        for (Period period : phases.periods(phase, runEnd)) {
            downtime += byTime.downtime(scope, period.from(), period.to());
        }
        long offered = 0;
        for (int w = 0; w < tallies.size(); w++) {
            offered += scope.contains(w, plan.workloads().get(w).region()) ? of(w, phase).offered : 0;
        }
        long length = phases.lengthNanos(phase, runEnd);
        return length == 0 || (offered == 0 && downtime == 0)
                ? null
                : (Double) AvailabilityByTime.share(downtime, length);
    }

    /** The same for one workload and an interval. */
    double availabilityByTime(int workload, long from, long to) {
        return AvailabilityByTime.share(byTime.downtime(Scope.workload(workload), from, to), to - from);
    }

    /** A transaction that succeeds with wrong data is not {@code served}. */
    private void finish(
            long transaction, Plan wanted, int region, long offeredAt, long now, boolean succeeded, boolean served) {
        int workload = wanted.workload;
        long nanos = now - offeredAt;
        long weight = weights.of(wanted, offeredAt);
        if (succeeded && !router.hasSeenFault() && offeredAt >= plan.warmupNanos()) {
            longestUsualNanos[workload] = Math.max(longestUsualNanos[workload], nanos);
        }
        boolean inTime = succeeded && nanos <= plan.workloads().get(workload).deadlineNanos();
        boolean late = succeeded && nanos > router.limitNanos(region, wanted);
        for (int phase : phases.at(offeredAt)) {
            of(workload, phase).finished(succeeded, inTime, weight);
            of(workload, phase).late += late ? weight : 0;
        }
        router.finished(region, transaction, wanted, open.remove(workload, transaction), offeredAt, now, served);
        byTime.finished(workload, offeredAt, inTime && served, weights.of(wanted), weights.copies(offeredAt));
        slices.finished(wanted, offeredAt, now, inTime && served);
        if (!(inTime && served) && !isOvertaken(workload, offeredAt, now)) {
            slices.unserved(workload, offeredAt, weights.of(wanted));
        }
        timeline.of(workload).finished(offeredAt, inTime, weights.of(wanted));
        RequestCounts counts = count(workload, offeredAt, now, weights.of(wanted), !succeeded, late);
        if (succeeded) {
            (wanted.readOnly() ? counts.reads : counts.writes).record(nanos, weight);
            for (int phase : phases.timedAt(offeredAt)) {
                of(workload, phase).record(Operation.TRANSACTION, nanos, weight);
            }
            timeline.of(workload).succeeded(nanos, now, weights.of(wanted));
        }
    }

    private void settle(int workload, long offeredAt, long now, int weight) {
        long copies = weights.copies(offeredAt);
        long deadline = plan.workloads().get(workload).deadlineNanos();
        beforeFaults[workload].unfinished(offeredAt, now);
        boolean late = now - offeredAt > router.longestLimitNanos(workload);
        boolean overdue = now - offeredAt >= (deadline == MeasurePlan.NONE ? OVERDUE_NANOS : deadline);
        for (int phase : phases.at(offeredAt)) {
            of(workload, phase).open += copies * weight;
            of(workload, phase).late += late ? copies * weight : 0;
            if (overdue) {
                of(workload, phase).overdue += copies * weight;
            }
        }
        count(workload, offeredAt, now, weight, false, late);
        if (overdue) {
            byTime.finished(workload, offeredAt, false, weight);
            timeline.of(workload).finished(offeredAt, false, weight);
        }
        if (now - offeredAt > inFlightNanos(workload) && !isOvertaken(workload, offeredAt, now)) {
            slices.unserved(workload, offeredAt, weight);
        }
    }

    /** Counts a request that is over, or open at the end of the run. Returns the counts of its slice. */
    private RequestCounts count(int workload, long offeredAt, long now, int weight, boolean failed, boolean late) {
        long at = countedAt(workload, offeredAt, now);
        if (late) {
            timeline.of(workload).late(at, offeredAt, weight);
        }
        RequestCounts counts = requests.at(at, workload, now);
        counts.count((long) weight * weights.copies(offeredAt), failed, late);
        return counts;
    }

    /** A request, attempt or commit counts at its start, or at the fault that overtook it. */
    private long countedAt(int workload, long start, long now) {
        return start >= plan.warmupNanos() && isOvertaken(workload, start, now) ? windows.next(start + 1) : start;
    }

    /** Returns the age up to which an open transaction is in flight, and not late. */
    private long inFlightNanos(int workload) {
        long limit = router.longestLimitNanos(workload);
        // A run has no latency limits until its first fault.
        return Math.min(
                plan.workloads().get(workload).deadlineNanos(),
                limit == Long.MAX_VALUE ? longestUsualNanos[workload] + OVERDUE_NANOS : limit);
    }

    /** True if a fault began while a transaction was in flight. Its failure then says nothing about the earlier state. */
    private boolean isOvertaken(int workload, long offeredAt, long now) {
        long fault = windows.next(offeredAt + 1);
        return fault <= now && fault - offeredAt <= inFlightNanos(workload);
    }

    /**
     * Transactions that took effect more than once: an attempt of unknown outcome was retried and committed, and the unknown one
     * had been delivered to storage, too. Known of designs that report deliveries.
     */
    static final class Duplicates {
        private static final long NOT_DELIVERED = 0;
        private static final long DELIVERED = 1;

        /** Attempts that are open, or unknown in a transaction that is. */
        private final LongMap attempts = new LongMap();

        private final List<Attempt> unknown = new ArrayList<>();
        private long[] delivered = new long[16];

        void started(Attempt attempt) {
            if (!attempt.plan.readOnly()) {
                attempts.put(attempt.id, NOT_DELIVERED);
            }
        }

        /** Only the first place that delivers an entry is listened to. */
        void delivered(int shard, long sequence, long attempt) {
            if (shard >= delivered.length) {
                delivered = Arrays.copyOf(delivered, shard + 16);
            }
            if (sequence >= delivered[shard]) {
                delivered[shard] = sequence + 1;
                if (attempts.contains(attempt)) {
                    attempts.put(attempt, DELIVERED);
                }
            }
        }

        void ended(Attempt attempt) {
            if (attempt.outcome == Outcome.UNKNOWN) {
                unknown.add(attempt);
            } else {
                attempts.remove(attempt.id);
            }
        }

        /** A transaction is over: answers how often it took effect beyond the first time. */
        int finished(Attempt last, boolean succeeded) {
            int effects = succeeded ? 1 : 0;
            if (!unknown.isEmpty() && (last.number > 1 || last.outcome == Outcome.UNKNOWN)) {
                for (int i = unknown.size() - 1; i >= 0; i--) {
                    if (unknown.get(i).plan == last.plan) {
                        if (attempts.remove(unknown.remove(i).id) == DELIVERED) {
                            effects++;
                        }
                    }
                }
            }
            return Math.max(0, effects - 1);
        }
    }
}
