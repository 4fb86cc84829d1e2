package dsqlsim.workload;

import dsqlsim.kernel.RequestMemory;
import dsqlsim.kernel.RequestMemory.QueueTooLongError;
import dsqlsim.kernel.TimerLane;
import dsqlsim.kernel.TokenBucket;
import dsqlsim.random.Randomness;
import dsqlsim.text.Durations;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Plan;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.Arrivals.ClosedArrivals;
import dsqlsim.workload.Arrivals.OpenArrivals;
import dsqlsim.workload.Arrivals.ScheduledArrivals;
import dsqlsim.workload.Hosting.Admission;
import dsqlsim.workload.Hosting.RequestRoute;
import dsqlsim.workload.Keyspace.KeyTable;
import dsqlsim.workload.LockExposure.FutureLoad;
import dsqlsim.workload.Plans.DrawnPlans;
import dsqlsim.workload.Plans.ScheduledPlans;
import dsqlsim.workload.PoolSlots.Chain;
import dsqlsim.workload.RowDraws.HotKeyFaults;
import dsqlsim.workload.RowDraws.Ranks;
import dsqlsim.workload.WorkloadSpec.KeysSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** A workload that runs: its arrivals, its plans, its pool, and what it remembers across transactions. */
final class Workload {
    private final ClientSide at;
    private final Plans plans;
    private final ScriptPlans scripts;
    /** Null if every transaction has steps, or the workload has a schedule. */
    private final RowDraws rows;

    private final IntUnaryOperator tableOfRow;
    private final Arrivals arrivals;
    private final RegionalPools pool;
    private final ConnectionDemand demand;

    /** Null for external clients. */
    private final Hosting hosting;

    /** Null without a standby. It is empty until its first request. */
    private final RegionalPools standbyPool;

    /** The pools of the region that took the latest request. */
    private RegionalPools current;

    private final Backoff backoff;
    private final RetryBudget budget;
    private final long retryKey;
    private final TimerLane timeouts;
    private final TimerLane waits;
    private final LoadFactor load = new LoadFactor();
    private final HotKeyFaults hotKeys;
    private final RequestMemory memory;
    private final Runnable onAttemptEnded;
    private final Chain<Transaction> free = new Chain<>();
    /** Every transaction object, whether it is free or in use. */
    final List<Transaction> transactions = new ArrayList<>();

    private long offered;
    private long finished;
    private long fingerprint;
    private boolean stopped;

    Workload(
            ClientSide at,
            Keyspace keyspace,
            Function<KeysSpec, Ranks> laws,
            Function<ClientSide, Router> routers,
            Hosting hosting,
            IntUnaryOperator shardOfRow,
            RequestMemory memory,
            Runnable onAttemptEnded) {
        WorkloadSpec spec = at.spec();
        this.at = at;
        this.hotKeys = new HotKeyFaults(spec.keys().space());
        this.scripts = new ScriptPlans(at.workload(), spec, keyspace);
        this.tableOfRow = keyspace::baseTableOf;
        KeyTable table = spec.usesKeys() ? keyspace.table(spec.keys().table()) : null;
        this.rows = table == null || spec.arrivals() instanceof ArrivalsSpec.Schedule
                ? null
                : new RowDraws(table, spec, laws.apply(spec.keys()), hotKeys, shardOfRow);
        this.plans = spec.arrivals() instanceof ArrivalsSpec.Schedule schedule
                ? new ScheduledPlans(at.workload(), at.key(), table, schedule, scripts)
                : new DrawnPlans(at.workload(), at.key(), spec.transactions(), rows, scripts);
        this.arrivals = arrivals(spec.arrivals());
        this.demand = new ConnectionDemand(at);
        this.pool = new RegionalPools(at, routers, demand);
        this.current = pool;
        this.hosting = hosting;
        ClientSide standby = hosting == null || hosting.fleets().size() < 2
                ? null
                : at.on(hosting.fleets().get(1));
        this.standbyPool = standby == null ? null : new RegionalPools(standby, routers, demand);
        this.backoff = new Backoff(spec.retry().backoff());
        this.budget = new RetryBudget(spec.retry().bucket());
        this.retryKey = Randomness.key(at.key(), "retry");
        this.timeouts = at.lane(spec.timeoutNanos());
        this.waits = at.lane(spec.connections().waitNanos());
        this.memory = memory;
        this.onAttemptEnded = onAttemptEnded;
    }

    private Arrivals arrivals(ArrivalsSpec spec) {
        return switch (spec) {
            case ArrivalsSpec.OpenLoop open -> {
                boolean bursts = at.spec().transactions().stream().anyMatch(each -> Bursts.of(each) != null);
                Arrivals.Sink sink = bursts ? new Bursts(at, plans::kind, this::offerInBurst) : this::offer;
                yield new OpenArrivals(at.simulation(), at.key(), open.ratePerSecond(), sink);
            }
            case ArrivalsSpec.Closed closed -> new ClosedArrivals(at.simulation(), at.key(), closed, this::offer);
            case ArrivalsSpec.Schedule schedule ->
                new ScheduledArrivals(at.simulation(), at.key(), schedule, this::offer);
        };
    }

    void start() {
        pool.start();
        arrivals.start();
    }

    void stop() {
        stopped = true;
        arrivals.stop();
    }

    /** Multiplies the load; what is returned takes the factor away again. */
    Runnable scale(double factor) {
        Runnable end = load.begin(factor);
        applyLoad();
        return () -> {
            end.run();
            applyLoad();
        };
    }

    void scalePools(double connections) {
        pool.scale(connections);
        if (standbyPool != null) {
            standbyPool.scale(connections);
        }
    }

    Stream<Pool> pools() {
        return Stream.concat(pool.pools.stream(), standbyPool == null ? Stream.empty() : standbyPool.pools.stream());
    }

    void throttle(double perSecond) {
        if (!stopped) {
            arrivals.throttle(perSecond);
            demand.limitPerSecond = perSecond;
        }
    }

    private void applyLoad() {
        if (!stopped) {
            arrivals.scale(load.factor());
            demand.factor = load.factor();
        }
    }

    /** Starts a hot-keys fault on a table, or with null on the table of {@code keys}; the result ends it. */
    Runnable hotKeys(String table, double share, int keys) {
        boolean ofKeys = table == null || table.equals(at.spec().keys().table());
        Runnable endForKeys = ofKeys ? hotKeys.begin(share, keys) : () -> {};
        Runnable endForSteps = table == null ? () -> {} : scripts.hotKeys(table, share, keys);
        return () -> {
            endForKeys.run();
            endForSteps.run();
        };
    }

    int kind(long serial) {
        return plans.kind(serial);
    }

    /** Returns the load of a workload without a schedule. Its new rows are numbered in {@code scratch}. */
    FutureLoad futureLoad(Keyspace scratch) {
        WorkloadSpec spec = at.spec();
        return new FutureLoad(
                spec,
                new DrawnPlans(at.workload(), at.key(), spec.transactions(), rows, scripts.copyFor(scratch)),
                load.factor());
    }

    List<Doubt> doubts() {
        List<Doubt> doubts = new ArrayList<>(pool.stale.doubts());
        doubts.addAll(pool.dnsDoubts());
        if (pool.external != null) {
            doubts.addAll(pool.external.doubts());
        }
        if (standbyPool != null) {
            doubts.addAll(standbyPool.stale.doubts());
        }
        return doubts;
    }

    List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>(Warning.all(WarningKind.SUSPECT_INPUT, scripts.warnings()));
        warnings.addAll(pool.stale.warnings());
        if (pool.handshakeTimedOut || (standbyPool != null && standbyPool.handshakeTimedOut)) {
            warnings.add(new Warning(
                    WarningKind.POOL_PROBLEM,
                    at.spec().name() + ": connections timed out during their handshake, which takes several"
                            + " round trips. Check connections.connect-timeout."));
        }

        if (standbyPool != null) {
            warnings.addAll(standbyPool.stale.warnings());
        }
        return warnings;
    }

    private void offer(long serial, Arrivals.User user) {
        offer(serial, plans.plan(serial).inTables(tableOfRow), user);
    }

    private void offerInBurst(long serial, long planSerial) {
        if (!stopped) {
            offer(serial, plans.plan(planSerial).inTables(tableOfRow), null);
        }
    }

    private void offer(long serial, Plan plan, Arrivals.User user) {
        offered++;
        demand.arrived(open());
        fingerprint = PlanHash.add(fingerprint, at.now(), plan);
        Transaction transaction = free.poll();
        if (transaction == null) {
            if (!memory.reserve(plan.rows.length)) {
                throw new QueueTooLongError("workload '" + at.spec().name() + "' has " + open() + " open requests at "
                        + Durations.format(Math.rint(at.now() / 1e6) * 1e6)
                        + (load.factor() > 1 ? ", during a load fault" : ""));
            }
            transaction = new Transaction(this);
            transactions.add(transaction);
        }
        RequestRoute route = hosting == null ? RequestRoute.EXTERNAL : hosting.admit(serial);
        if (route.zone() != null) {
            current.hasUsers = false;
            current = route.admission() == Admission.HOME ? pool : standbyPool;
            current.hasUsers = true;
        }
        transaction.offer(serial, plan, user, route);
    }

    /** True if a pool holds a dead or read-only connection that one of its timers will remove, or is in a long backoff. */
    boolean holdsStaleConnections() {
        return current.stale.expirePending() || current.awaitsBackoff();
    }

    // ---- what transactions need

    ClientSide at() {
        return at;
    }

    /** The pools of the region that took the latest request. */
    RegionalPools pool() {
        return current;
    }

    /** The time after which a user sees the error of a request that no instance took. */
    long errorNanos() {
        return hosting.errorNanos();
    }

    Backoff backoff() {
        return backoff;
    }

    RetryBudget budget() {
        return budget;
    }

    /** The timers of attempts, or null when attempts have no timeout. */
    TimerLane timeouts() {
        return timeouts;
    }

    /** The timers of those who wait for a connection, or null when they wait for ever. */
    TimerLane waits() {
        return waits;
    }

    long retryKey() {
        return retryKey;
    }

    /** True if the policy allows another attempt. An attempt beyond a limit would only meet it again. */
    boolean retries(Attempt attempt) {
        RetrySpec retry = at.spec().retry();
        return attempt.number < retry.attempts()
                && switch (attempt.outcome) {
                    case ABORTED_OCC_DATA, ABORTED_OCC_CATALOG -> true;
                    case ABORTED_LIMIT, FAILED_UNDEFINED_TABLE -> false;
                    case UNKNOWN -> retry.retryUnknown();
                    default -> !retry.conflictsOnly();
                };
    }

    void attemptEnded() {
        onAttemptEnded.run();
    }

    void finished(Transaction transaction, boolean succeeded) {
        finished++;
        if (succeeded) {
            budget.succeeded();
        }
        free.addLast(transaction);
    }

    // ---- what a run wants to know

    long offered() {
        return offered;
    }

    long open() {
        return offered - finished;
    }

    long fingerprint() {
        return fingerprint;
    }

    /** A hash over what was asked for, and when, in order. */
    static final class PlanHash {
        private PlanHash() {}

        static long add(long hash, long now, Plan plan) {
            long sum = Randomness.mix(hash + now);
            sum = Randomness.mix(sum + (((long) plan.kind << 32) | plan.rows.length));
            sum = Randomness.mix(sum + plan.workNanos);
            for (int row : plan.rows) {
                sum = Randomness.mix(sum + row);
            }
            return sum;
        }
    }

    /** The load faults that are active on a workload. Their factors multiply, and without any the load is exactly 1. */
    static final class LoadFactor {
        private record Surge(double factor, Object identity) {}

        private final List<Surge> active = new ArrayList<>();

        Runnable begin(double factor) {
            Surge surge = new Surge(factor, new Object());
            active.add(surge);
            return () -> active.remove(surge);
        }

        double factor() {
            double product = 1;
            for (Surge surge : active) {
                product *= surge.factor;
            }
            return product;
        }
    }

    /** The token bucket that the retries of a workload share; without a spec it never runs dry. */
    static final class RetryBudget {
        private final TokenBucket bucket;
        private final double perSuccess;

        RetryBudget(RetrySpec.RetryTokens spec) {
            this.bucket = spec == null ? null : new TokenBucket(spec.capacity(), spec.refillPerSecond());
            this.perSuccess = spec == null ? 0 : spec.refillPerSuccess();
        }

        /** Takes a token for one retry at a time in nanoseconds, if there is one. */
        boolean take(long now) {
            return bucket == null || bucket.take(now);
        }

        void succeeded() {
            if (bucket != null) {
                bucket.add(perSuccess);
            }
        }
    }
}
