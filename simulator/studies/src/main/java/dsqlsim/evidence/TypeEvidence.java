package dsqlsim.evidence;

import dsqlsim.fault.Action.FaultEffect;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.kernel.LoadScale;
import dsqlsim.measure.downtime.UsersAway;
import dsqlsim.run.scale.JudgedFaults;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.Plan;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Counts the requests of each transaction type after a failure, which can leave transactions slower than they were. A run settles
 * after seconds, whatever its load. That is too short to show that a rare type fails, or that a few percent of a type fail. The evidence
 * that a type needs depends only on its own requests, so other load cannot hide it.
 *
 * <p>After a lasting failure that is regional or strikes requests by chance, every type is watched. After any other, only the types that a scale model thins are watched.
 */
final class TypeEvidence implements Observer {
    private static final long SECOND = 1_000_000_000L;

    /** Conflicts come in bursts, so retries fail together up to this many times more often than independent attempts would. */
    private static final double CORRELATION = 10;

    /** A type without a sign of trouble needs this many requests. */
    private static final int MIN_REQUESTS = 5;

    /** A type with such a sign is watched until its tolerated share amounts to this many requests, if all are served. */
    private static final double MIN_TOLERATED = 10;

    /** Each unserved request raises that number by this much, up to {@link #MAX_TOLERATED}. */
    private static final double TOLERATED_PER_FAILURE = 4;

    private static final double MAX_TOLERATED = 30;

    /** After n requests without a failure, the share of failures is below 3/n with 95 % confidence. */
    private static final double RULE_OF_THREE = 3;

    /** The runs of a verdict watch the recovered system for about this long in all. */
    private static final double VERDICT_SECONDS = 300;

    /** Requests right after a recovery still queue behind its backlog. */
    private static final long BACKLOG_SECONDS = 2;

    /** At the real load, this many failures of a type come close to those that an outage needs. */
    private static final int NEAR_OUTAGE_FAILURES = 3;

    /** From this many requests on, a type's measured rate is more precise than its estimate. */
    private static final int MEASURABLE_REQUESTS = 30;

    /**
     * A type of which a run has seen too little.
     *
     * @param seconds the time for which the recovered system must be watched
     * @param suspicious true if the type has aborted or failed; false if it is only rare
     */
    record Shortfall(String type, double seconds, boolean suspicious) {
        String reason() {
            return "too few requests of " + type + " to verify that it is served; that needs a run of "
                    + Figures.duration(seconds);
        }
    }

    private static final class Counts {
        long requests;
        long unserved;
        long attempts;
        long aborted;

        /** In a sum over seconds: the requests after the last second with an unserved one. */
        long servedInARow;

        double unservedShare() {
            return requests == 0 ? 0 : (double) unserved / requests;
        }

        /** Estimates the probability that several independent attempts all abort. One added abort allows for a small sample. */
        double chanceOfAborts(int tries) {
            double chance = aborted == 0 ? 0 : 1;
            for (int i = 0; i < tries; i++) {
                chance *= (aborted + 1.0) / (attempts + 1);
            }
            return chance;
        }
    }

    private static final class TypeHistory {
        final WorkloadSpec workload;
        final TransactionSpec spec;

        /** The real requests that one simulated request stands for. */
        final int weight;

        /** True if the run whose verdict is wanted has fewer of these requests than the real load. */
        final boolean thinned;

        final Counts before = new Counts();

        /** The counts after the failure, by the second in which the requests were offered. */
        final Map<Long, Counts> bySecond = new TreeMap<>();

        /** The entry of {@link #bySecond} that was used last. */
        long latestSecond = -1;

        Counts latest;

        /** The highest latency before the failure; negative without a sample. */
        long usualNanos = -1;

        TypeHistory(WorkloadSpec workload, TransactionSpec spec, int weight, boolean thinned) {
            this.weight = weight;
            this.thinned = thinned;
            this.workload = workload;
            this.spec = spec;
        }

        Counts sum(LongPredicate seconds) {
            Counts sum = new Counts();
            bySecond.forEach((second, each) -> {
                if (seconds.test(second)) {
                    sum.requests += each.requests;
                    sum.unserved += each.unserved;
                    sum.attempts += each.attempts;
                    sum.aborted += each.aborted;
                    sum.servedInARow = each.unserved > 0 ? 0 : sum.servedInARow + each.requests;
                }
            });
            return sum;
        }
    }

    private final long failureNanos;
    private final long lateNanos;
    private final double tolerated;
    private final StateChanges changes;
    private final boolean lasting;
    private final boolean everyType;

    /** By workload, and then by position in its mix. */
    private final List<List<TypeHistory>> types = new ArrayList<>();

    private TypeEvidence(Scenario scenario, Fault failure, LoadScale judged) {
        Optional<Scenario.Objective> objective = scenario.objectives().stream()
                .filter(each -> each.disruption() == failure.disruption())
                .findFirst();
        this.failureNanos = failure.atNanos();
        this.changes = new StateChanges(JudgedFaults.allowedNanos(scenario, failure) / SECOND);
        this.lasting = failure.lasts();
        this.everyType = lasting && needsEveryType(failure);
        this.lateNanos = objective
                .map(each -> LatencyMargin.nanos(each, scenario.settings()))
                .orElse(scenario.settings().nanos("measure.served-within"));
        this.tolerated = 1
                - objective
                        .map(Scenario.Objective::servedShare)
                        .filter(each -> each >= 0)
                        .orElse(scenario.settings().number("measure.served-share"));
        for (WorkloadSpec workload : scenario.workloads()) {
            List<TypeHistory> mix = new ArrayList<>();
            for (TransactionSpec each : workload.transactions()) {
                mix.add(new TypeHistory(
                        workload,
                        each,
                        scenario.settings().scale().weight(types.size(), mix.size()),
                        judged.weight(types.size(), mix.size()) > 1));
            }
            types.add(mix);
        }
    }

    /**
     * Returns an observer for one run; empty unless an RTO objective judges a failure, and a type needs a watch.
     *
     * @param judged the load of the run whose verdict is wanted
     * @param modelled true if a scale model thins some types of the system
     */
    static Optional<TypeEvidence> of(Scenario scenario, LoadScale judged, boolean modelled) {
        if (scenario.workloads().stream().anyMatch(each -> each.arrivals() instanceof ArrivalsSpec.Schedule)) {
            return Optional.empty();
        }
        return JudgedFaults.lastingFailures(scenario).stream()
                .filter(TypeEvidence::needsEveryType)
                .findFirst()
                .or(() -> modelled ? JudgedFaults.judgedFailures(scenario).findFirst() : Optional.empty())
                .map(each -> new TypeEvidence(scenario, each, judged));
    }

    private static boolean needsEveryType(Fault failure) {
        return failure.disruption() == Disruption.REGION || failure.action().effect() == FaultEffect.RANDOM;
    }

    private List<TypeHistory> watched() {
        return types.stream()
                .flatMap(List::stream)
                .filter(each -> everyType || each.thinned)
                .toList();
    }

    private Counts counts(Plan plan, long offeredAt) {
        TypeHistory type = types.get(plan.workload).get(plan.kind);
        if (offeredAt < failureNanos) {
            return type.before;
        }
        if (type.latestSecond != offeredAt / SECOND) {
            type.latestSecond = offeredAt / SECOND;
            type.latest = type.bySecond.computeIfAbsent(type.latestSecond, second -> new Counts());
        }
        return type.latest;
    }

    @Override
    public void injected(int fault, long now) {
        changes.faultChanged(now / SECOND);
    }

    @Override
    public void healed(int fault, long now) {
        changes.faultChanged(now / SECOND);
    }

    @Override
    public void happened(String type, int node, int shard, long epoch, long now) {
        // The standbys of an isolated region start elections without end.
        if (!type.equals(EventTypes.CANDIDACY)) {
            changes.stateChanged(now / SECOND);
        }
    }

    @Override
    public void noted(String type, String subject, String detail, long now) {
        if (type.equals(EventTypes.TRAFFIC_SWITCHED)) {
            changes.stateChanged(now / SECOND);
        }
    }

    /** Returns the counts after a recovery. A returning region causes a short stall long after its fault, which says nothing about a type. */
    private Counts since(TypeHistory type, long recoveredNanos) {
        return type.sum(
                second -> second >= recoveredNanos / SECOND + BACKLOG_SECONDS && (lasting || !changes.isNear(second)));
    }

    @Override
    public void ended(Attempt attempt) {
        if (attempt.plan.workload < types.size()
                && (attempt.outcome == Outcome.COMMITTED || attempt.outcome.aborted())) {
            Counts counts = counts(attempt.plan, attempt.offeredAt);
            counts.attempts++;
            if (attempt.outcome.aborted()) {
                counts.aborted++;
            }
        }
    }

    @Override
    public void finished(long transaction, Attempt last, boolean succeeded, int attempts) {
        count(last.plan, last.offeredAt, last.endedAt, succeeded);
    }

    private void count(Plan plan, long offeredAt, long endedAt, boolean succeeded) {
        if (plan.workload >= types.size()) {
            return; // A probe.
        }
        TypeHistory type = types.get(plan.workload).get(plan.kind);
        if (endedAt < failureNanos && succeeded) {
            type.usualNanos = Math.max(type.usualNanos, endedAt - offeredAt);
        }
        if (offeredAt >= failureNanos || endedAt < failureNanos) {
            Counts counts = counts(plan, offeredAt);
            counts.requests++;
            if (!succeeded || type.usualNanos >= 0 && endedAt - offeredAt > type.usualNanos + lateNanos) {
                counts.unserved++;
            }
        }
    }

    /** Returns the type that needs the longest watch; empty if the time since the recovery was long enough for all. */
    Optional<Shortfall> shortfall(long recoveredNanos, double watchedSeconds) {
        List<Shortfall> all = new ArrayList<>();
        for (TypeHistory type : watched()) {
            Counts seen = since(type, recoveredNanos);
            int tries =
                    Math.min(LoadEstimate.TIMELY_ATTEMPTS, type.workload.retry().attempts());
            // If no failure is tolerated, no number of requests can show that there is none.
            boolean suspicious = tolerated > 0
                    && (seen.unserved > 0 || (everyType && CORRELATION * seen.chanceOfAborts(tries) >= tolerated));
            double wanted = suspicious
                    ? Math.min(MAX_TOLERATED, MIN_TOLERATED + TOLERATED_PER_FAILURE * seen.unserved) / tolerated
                    : requestsWithoutSign(type);
            if (suspicious && seen.aborted == 0) {
                // A recovery tolerates stragglers. Failures without aborts have ended once enough requests in a row
                // are served.
                wanted = Math.min(wanted, seen.requests - seen.servedInARow + RULE_OF_THREE / tolerated);
            }
            double rate = seen.requests >= MEASURABLE_REQUESTS
                    ? seen.requests / watchedSeconds
                    : LoadEstimate.rate(type.workload, type.spec);
            if (seen.requests < wanted && rate > 0) {
                all.add(new Shortfall(type.spec.name(), wanted / rate, suspicious));
            }
        }
        return all.stream().max(Comparator.comparingDouble(Shortfall::seconds));
    }

    /**
     * Returns the requests that a type without a sign of trouble needs. A scale model can thin a type until a few percent of timeouts go
     * unseen. Such a type needs the requests that the real load would send, up to the number that rules those failures out.
     */
    private double requestsWithoutSign(TypeHistory type) {
        if (!type.thinned || tolerated == 0) {
            return MIN_REQUESTS;
        }
        double real = type.weight * LoadEstimate.rate(type.workload, type.spec) * VERDICT_SECONDS;
        return Math.max(MIN_REQUESTS, Math.min(real, RULE_OF_THREE / tolerated));
    }

    /** Returns true if the failure added at most half of the tolerated share to each type, so that other seeds need no long run. */
    boolean isClear(long recoveredNanos) {
        return watched().stream()
                .allMatch(each ->
                        since(each, recoveredNanos).unservedShare() <= each.before.unservedShare() + tolerated / 2);
    }

    /**
     * Returns true if a type failed too often from some time on, apart from the outages that a fault or a change of state began. A thinned
     * type has too few requests for such failures to form an outage. At its real rate, they may form one with another seed.
     *
     * @param thinning only the types that this load thins are examined
     */
    boolean failsOutside(List<UsersAway> outages, long fromNanos, LoadScale thinning) {
        LongPredicate undisturbed = changes.undisturbed(outages).and(second -> second >= fromNanos / SECOND);
        // A long watch after the last change would dilute the share.
        LongPredicate beforeLastChange = undisturbed.and(changes::hasChangeFrom);
        for (int w = 0; w < types.size(); w++) {
            for (int t = 0; t < types.get(w).size(); t++) {
                TypeHistory type = types.get(w).get(t);
                if (thinning.weight(w, t) > 1
                        && (failsTooOften(type, undisturbed) || failsTooOften(type, beforeLastChange))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean failsTooOften(TypeHistory type, LongPredicate seconds) {
        Counts seen = type.sum(seconds);
        return seen.unserved >= (type.thinned ? 1 : NEAR_OUTAGE_FAILURES)
                && seen.unservedShare() > type.before.unservedShare() + tolerated / 2;
    }

    /** Returns true if every type whose attempts did not abort was served. Otherwise the load itself may be the cause. */
    boolean hasNoFailures(long recoveredNanos) {
        return watched().stream()
                .map(each -> since(each, recoveredNanos))
                .allMatch(each -> each.unserved == 0 || each.aborted > 0);
    }
}
