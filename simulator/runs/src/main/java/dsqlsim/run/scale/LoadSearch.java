package dsqlsim.run.scale;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.FaultTrait;
import dsqlsim.kernel.LoadScale;
import dsqlsim.kernel.LoadScale.TypeScale;
import dsqlsim.kernel.LoadScale.WorkloadScale;
import dsqlsim.report.Limit;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Verb;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Script.RowReference;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Finds a {@link SmallerLoad} that keeps the contention of a scenario. It first folds every written table, and checks that guess with a
 * second sample. A table whose contention changed stays as it is, and the types that use it keep their rate.
 */
final class LoadSearch {
    /** A rare type keeps this many transactions per second, or all that it has. */
    private static final double MIN_TYPE_RATE = 0.2;

    /** In a watch, it keeps this many, unless the load then grows by more than {@link #MAX_WATCH_GROWTH}. */
    private static final double WATCHED_TYPE_RATE = 1;

    private static final double MAX_WATCH_GROWTH = 3;

    /** A type also keeps this many transactions within the shortest RTO, so that an outage of that length meets some. */
    private static final double MIN_PER_RTO = 10;

    /** A workload keeps this many transactions per second or clients, so that its outages can be measured. */
    private static final double MIN_WORKLOAD_RATE = 10;

    private static final int MIN_CLIENTS = 20;

    /** A token bucket keeps this many tokens. */
    private static final double MIN_TOKENS = 5;

    /** An upper estimate of the time for which an attempt on DSQL is exposed to conflicts after a failure. */
    private static final double OPTIMISTIC_SECONDS = 0.2;

    /** The same for architectures that hold locks during a stall, or that overwrite updates during a partition. */
    private static final double STALLED_SECONDS = 10;

    /** Contention is negligible if it can fail only this part of the tolerated share. */
    private static final double NEGLIGIBLE = 0.1;

    /** The upper estimate of an abort rate from which a report shows it. */
    private static final double VISIBLE_ABORTS = 0.005;

    /** The copy may have this much less and this much more contention, beyond the error of the samples. */
    private static final double LESS = 0.95;

    private static final double MORE = 1.3;

    private static final double ERROR_DEVIATIONS = 2.33;

    /** A smaller gain is not worth an approximation. */
    private static final double MIN_FACTOR = 1.5;

    /** Connections that live less than this arrive with the requests. A copy cannot test their quota, which it scales with the pools. */
    private static final long SHORT_LIVED_NANOS = 1_000_000_000L;

    private final Scenario scenario;
    private final List<WorkloadSpec> workloads;
    private final boolean optimistic;
    private final boolean keepsAborts;
    private final double tolerated;
    private final double minTypeRate;
    private final RowContention real;

    /** With {@code keepsAborts}, contention also matters if retries hide it. */
    LoadSearch(Scenario scenario, boolean keepsAborts) {
        this.keepsAborts = keepsAborts;
        this.scenario = scenario;
        workloads = scenario.workloads();
        optimistic = scenario.topology().design().family() == Family.DSQL;
        double served = scenario.settings().number("measure.served-share");
        double rtoSeconds = DoubleStream.concat(
                        scenario.failureObjectives().stream()
                                .filter(each -> each.rtoNanos() >= 0)
                                .mapToDouble(each -> each.rtoNanos() / 1e9),
                        scenario.expectations().stream()
                                .filter(Limit::limitsDowntime)
                                .mapToDouble(Limit::bound))
                .map(each -> Math.max(1, each))
                .min()
                .orElse(Double.POSITIVE_INFINITY);
        for (Scenario.Objective each : scenario.objectives()) {
            served = Math.max(served, each.servedShare());
            if (each.rtoNanos() >= 0) {
                rtoSeconds = Math.min(rtoSeconds, Math.max(1, each.rtoNanos() / 1e9));
            }
        }
        minTypeRate = Math.max(MIN_TYPE_RATE, MIN_PER_RTO / rtoSeconds);
        tolerated = 1 - served;
        real = contention(workloads);
    }

    private LoadSearch(LoadSearch other, double minTypeRate) {
        scenario = other.scenario;
        workloads = other.workloads;
        optimistic = other.optimistic;
        keepsAborts = other.keepsAborts;
        tolerated = other.tolerated;
        real = other.real;
        this.minTypeRate = minTypeRate;
    }

    /** Returns a light load with more requests of its rare types. The other arguments are those that gave the light load. */
    SmallerLoad forWatching(SmallerLoad light, double perSecond, int minPool) {
        boolean sparse = light.scale().workloads().stream()
                .flatMap(each -> each.types().stream())
                .anyMatch(each -> each.weight() > 1 && each.rate() / each.weight() < WATCHED_TYPE_RATE / MIN_FACTOR);
        SmallerLoad denser = sparse
                ? new LoadSearch(this, Math.max(minTypeRate, WATCHED_TYPE_RATE)).near(perSecond, minPool, false)
                : light;
        return MAX_WATCH_GROWTH * denser.factor() >= light.factor() ? denser : light;
    }

    private RowContention contention(List<WorkloadSpec> load) {
        return new RowContention(load, scenario.isolation() == Scenario.Isolation.SERIALIZABLE);
    }

    private boolean matters(int w, int t, double claimsPerSecond) {
        WorkloadSpec workload = workloads.get(w);
        double exposed = (optimistic ? OPTIMISTIC_SECONDS : STALLED_SECONDS)
                + workload.transactions().get(t).work().mean() / 1e9;
        double failing = 1;
        for (int i = 0;
                i
                        < (optimistic
                                ? Math.min(
                                        LoadEstimate.TIMELY_ATTEMPTS,
                                        workload.retry().attempts())
                                : 1);
                i++) {
            failing *= claimsPerSecond * exposed;
        }
        return failing > NEGLIGIBLE * tolerated || (keepsAborts && claimsPerSecond * exposed > VISIBLE_ABORTS);
    }

    /**
     * Returns the smallest load near a rate; the real one if none is much smaller.
     *
     * @param minPool a pool keeps this many connections, or all that it has
     * @param keepsPoolUse true to keep the utilization of pools and servers, and to thin a workload only as far as its pool can follow
     */
    SmallerLoad near(double perSecond, int minPool, boolean keepsPoolUse) {
        if (optimistic && workloads.stream().anyMatch(each -> each.connections().maxAgeNanos() < SHORT_LIVED_NANOS)) {
            return SmallerLoad.REAL;
        }
        double most = LoadEstimate.rate(scenario) / perSecond;
        for (WorkloadSpec each : workloads) {
            // One weight for all busy workloads lets them share folded tables.
            if (keepsPoolUse && LoadEstimate.rate(each) > perSecond) {
                most = Math.min(most, (double) each.connections().pool() / minPool);
            }
        }
        SmallerLoad best = SmallerLoad.REAL;
        for (int weight = (int) Math.min(most, Integer.MAX_VALUE);
                weight >= 2 && weight > MIN_FACTOR * best.factor();
                weight /= 2) {
            SmallerLoad tried = checked(weight, minPool, keepsPoolUse);
            if (tried.factor() >= MIN_FACTOR * best.factor()) {
                best = tried;
            }
        }
        return best;
    }

    private SmallerLoad checked(int weight, int minPool, boolean keepsPoolUse) {
        Set<String> exact = deadlockingTables();
        while (true) {
            SmallerLoad load = thinned(weight, exact, minPool, keepsPoolUse);
            if (load.factor() < MIN_FACTOR || !exact.addAll(changedTables(load))) {
                return load;
            }
        }
    }

    /**
     * Returns the tables in which a transaction holds one busy row while it waits for another. Folding would make a cycle of such waits more
     * likely, and would break a fixed lock order.
     */
    private Set<String> deadlockingTables() {
        Set<String> tables = new TreeSet<>();
        boolean locks = !optimistic && scenario.topology().design().family() != Family.ACTIVE_ACTIVE;
        for (int w = 0; locks && w < workloads.size(); w++) {
            WorkloadSpec workload = workloads.get(w);
            for (int t = 0; t < workload.transactions().size(); t++) {
                TransactionSpec type = workload.transactions().get(t);
                RowContention.TypeContention contention = real.types.get(w).get(t);

                double waiting = contention.claimsPerSecond
                        * (OPTIMISTIC_SECONDS + type.work().mean() / 1e9);
                if (locksSeveralRows(type) && waiting * waiting > NEGLIGIBLE * tolerated) {
                    tables.addAll(contention.tables);
                }
            }
        }
        return tables;
    }

    /** Rows that are inserted into a table without a key do not count, because no other transaction waits for them. */
    private static boolean locksSeveralRows(TransactionSpec type) {
        if (type.script() == null) {
            return type.writes() + type.forUpdate() > 1;
        }
        List<RowReference> claims = SmallerLoad.references(type)
                .filter(each -> each.verb() != Verb.READ)
                .toList();
        long keyed = claims.stream().filter(each -> each.table().hasKey()).count();
        return keyed > 1 || (keyed == 1 && type.writes() + type.forUpdate() > claims.size());
    }

    /** Returns true if transactions may deadlock. Whether deadlocks pile up depends on the real number of connections. */
    boolean mayDeadlock() {
        return !deadlockingTables().isEmpty();
    }

    /** Returns the tables of the types whose contention matters, and differs in a copy. */
    private Set<String> changedTables(SmallerLoad load) {
        RowContention copy = contention(load.workloads(workloads));
        Set<String> uneven = load.unevenTables(workloads);
        Set<String> changed = new TreeSet<>();
        for (int w = 0; w < workloads.size(); w++) {
            for (int t = 0; t < real.types.get(w).size(); t++) {
                RowContention.TypeContention was = real.types.get(w).get(t);
                RowContention.TypeContention is = copy.types.get(w).get(t);
                double meetings = (double) (is.meetings == 0 ? was.meetings : Math.min(was.meetings, is.meetings));
                double error = samplingError(Math.max(1, meetings));
                boolean less = was.meetings > 0 && is.claimsPerSecond * error < LESS * was.claimsPerSecond;
                boolean more = was.meetings > 0 && is.claimsPerSecond > MORE * error * was.claimsPerSecond;
                boolean rounded = was.tables.stream().anyMatch(uneven::contains);
                if ((less || more || rounded) && matters(w, t, Math.max(was.claimsPerSecond, is.claimsPerSecond))) {
                    changed.addAll(was.tables);
                    changed.addAll(more ? is.tables : Set.of());
                }
            }
        }
        return changed;
    }

    /**
     * Returns the factor by which chance can move a count. A single meeting says almost nothing about a rate, so small counts use the
     * Wilson-Hilferty approximation of the Poisson lower bound.
     */
    private static double samplingError(double count) {
        double root = 1 - 1 / (9 * count) - ERROR_DEVIATIONS / (3 * Math.sqrt(count));
        return Math.max(1 + 4 / Math.sqrt(count), 1 / (root * root * root));
    }

    private SmallerLoad thinned(int weight, Set<String> exact, int minPool, boolean keepsPoolUse) {
        List<WorkloadScale> scales = new ArrayList<>();
        Map<String, Integer> folds = new TreeMap<>();
        // The simulated and the real rows of each stream. Only last-writer-wins has a stream from each region.
        Map<String, double[]> streams = new TreeMap<>();
        boolean perRegion = scenario.topology().design().family() == Family.ACTIVE_ACTIVE;
        for (WorkloadSpec workload : workloads) {
            List<TypeScale> types =
                    types(workload, Math.min(weight, mostWeight(workload, keepsPoolUse ? minPool : 0)), exact);
            double[] rowsWritten = streams.computeIfAbsent(perRegion ? workload.region() : "", each -> new double[2]);
            for (int t = 0; t < types.size(); t++) {
                TypeScale type = types.get(t);
                double rows = type.rate() * real.types.get(scales.size()).get(t).meanRowsWritten;
                rowsWritten[0] += rows / type.weight();
                rowsWritten[1] += rows;
                claimedTables(workload, workload.transactions().get(t))
                        .filter(each -> !exact.contains(each))
                        .forEach(each -> folds.merge(each, type.weight(), Math::max));
            }
            scales.add(new WorkloadScale(
                    types,
                    connections(workload, types, minPool, SmallerLoad.room(keepsPoolUse)),
                    workload.arrivals().clients()));
        }
        return new SmallerLoad(
                new LoadScale(scales, 0, keepsPoolUse, false),
                folds,
                streams.values().stream()
                        .mapToDouble(each -> each[1] == 0 ? 1 : each[0] / each[1])
                        .min()
                        .orElse(1),
                optimistic
                        ? Math.max(
                                scenario.topology().shards(),
                                scenario.topology().partitions())
                        : 1);
    }

    private static int mostWeight(WorkloadSpec workload, int minPool) {
        if (workload.connections().policy().keepsBroken()) {
            return 1; // A smaller load opens fewer connections, so a fault could miss all of them.
        }
        double most = workload.arrivals() instanceof ArrivalsSpec.Closed closed
                ? (double) closed.count() / MIN_CLIENTS
                : LoadEstimate.rate(workload) / MIN_WORKLOAD_RATE;
        if (minPool > 0) {
            most = Math.min(most, (double) workload.connections().pool() / minPool);
        }
        if (workload.retry().bucket() != null) {
            most = Math.min(most, workload.retry().bucket().capacity() / MIN_TOKENS);
        }
        return (int) Math.max(1, most);
    }

    /** The clients of a closed loop and the tokens of a bucket are shared by all types, so those get one weight. */
    private List<TypeScale> types(WorkloadSpec workload, int weight, Set<String> exact) {
        boolean shared = workload.arrivals() instanceof ArrivalsSpec.Closed
                || workload.retry().bucket() != null;
        boolean anyKept = workload.transactions().stream().anyMatch(each -> keepsRate(workload, each, exact));
        List<TypeScale> types = new ArrayList<>();
        for (TransactionSpec each : workload.transactions()) {
            double rate = LoadEstimate.rate(workload, each);
            boolean kept = shared ? anyKept : keepsRate(workload, each, exact);
            int own = shared ? weight : (int) Math.max(1, Math.min(weight, rate / minTypeRate));
            types.add(new TypeScale(kept ? 1 : own, rate, each.writes() > 0));
        }
        return types;
    }

    /** Bulk commits of DSQL take turns in a queue of their own, which is not scaled. */
    private boolean keepsRate(WorkloadSpec workload, TransactionSpec type, Set<String> exact) {
        return claimedTables(workload, type).anyMatch(exact::contains)
                || (optimistic && type.writes() > scenario.settings().number("bulk.threshold"));
    }

    private static Stream<String> claimedTables(WorkloadSpec workload, TransactionSpec type) {
        if (type.script() == null) {
            return RowContention.claims(type) ? Stream.of(workload.keys().table()) : Stream.empty();
        }
        return SmallerLoad.references(type)
                .filter(each -> each.verb() != Verb.READ && each.table().hasKey())
                .map(each -> each.table().name());
    }

    /**
     * Returns the real connections per simulated one. Reads, writes and client time hold a connection for different times, and a failure
     * changes their ratio. The pool therefore shrinks as much as the most thinned type, plus room for the least time that the others hold it.
     * Their commits across regions get room too, up to the simulated share of the load.
     */
    private double connections(WorkloadSpec workload, List<TypeScale> types, int minPool, double tightness) {
        int pool = workload.connections().pool();
        int most = types.stream().mapToInt(TypeScale::weight).max().orElseThrow();
        if (most == 1) {
            return 1;
        }
        double commitSeconds = optimistic && scenario.topology().design().span().several()
                ? scenario.farthestRoundTripNanos() / 1e9
                : 0;
        double size = tightness * pool / most;
        double committing = 0;
        double share = 0;
        for (int t = 0; t < types.size(); t++) {
            TypeScale type = types.get(t);
            double keptRate = type.rate() * (1.0 / type.weight() - 1.0 / most);
            size += keptRate * LoadEstimate.leastSeconds(workload.transactions().get(t));
            committing += type.writes() ? keptRate * commitSeconds : 0;
            share += type.rate() / type.weight() / LoadEstimate.rate(workload);
        }
        // An estimate knows its faults. If none slows the thinned types, its pool keeps the real utilization.
        if (keepsAborts && !FaultTrait.NEEDS_SPARE_CONNECTIONS.holdsForAny(scenario.faults())) {
            size = Math.max(size, tightness * pool * heldShare(workload, types, commitSeconds));
        }
        double exact = workload.arrivals() instanceof ArrivalsSpec.Closed closed && pool >= closed.count()
                ? Math.ceil((double) pool / most)
                : Math.floor(Math.max(size, Math.min(size + committing, tightness * pool * share)));
        return pool / Math.max(Math.min(pool, Math.floor(Math.min(1, tightness) * minPool)), Math.min(pool, exact));
    }

    /** Returns the simulated share of the time for which a workload holds connections. Clients that are far away add a round trip to each statement. */
    private static double heldShare(WorkloadSpec workload, List<TypeScale> types, double roundTripSeconds) {
        boolean local = workload.routing().failover().isEmpty()
                && workload.region().equals(workload.routing().home());
        double real = 0;
        double simulated = 0;
        for (int t = 0; t < types.size(); t++) {
            TransactionSpec type = workload.transactions().get(t);
            double seconds = LoadEstimate.leastSeconds(type)
                    + (type.writes() > 0 ? roundTripSeconds : 0)
                    + (type.statements() + 2) * (LoadEstimate.ROUND_TRIP_SECONDS + (local ? 0 : roundTripSeconds));
            real += types.get(t).rate() * seconds;
            simulated += types.get(t).rate() * seconds / types.get(t).weight();
        }
        return simulated / real;
    }
}
