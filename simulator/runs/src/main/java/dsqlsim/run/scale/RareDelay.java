package dsqlsim.run.scale;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.expression.Expression.Literal;
import dsqlsim.fault.FaultTraits;
import dsqlsim.random.Distribution;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Script.StepSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Stream;

/**
 * Finds a rare, long delay or transaction that can make other requests late. A copy with fewer requests can lack it,
 * so such a scenario needs its whole duration and its real load.
 */
public final class RareDelay {
    /** The reason why such a scenario has no cheaper copy, as a clause. */
    public static final String CLAUSE = "a rare, long delay can make other requests late";

    /** A delay counts if at least this share of the whole runs has it. A pass tolerates rarer misses. */
    private static final double SHARE_OF_RUNS = 0.05;

    /** A short run shows the effect of a delay of at most this many times the usual one. */
    private static final double UNUSUAL_FACTOR = 10;

    /** An upper estimate of the samples that one request takes from a delay of the network or of a server. */
    private static final double SAMPLES_PER_REQUEST = 100;

    /** Requests can queue after the loss of one connection if at most this many are spare. */
    private static final double FEW_CONNECTIONS = 5;

    /** Long requests can overlap by chance, so the use of a pool peaks this many standard deviations above its mean. */
    private static final double PEAK_DEVIATIONS = 4;

    private final Scenario scenario;
    private final double marginNanos;

    /** The share of the requests that are longer than the longest one that counts. */
    private final double tailShare;

    private RareDelay(Scenario scenario) {
        this.scenario = scenario;
        marginNanos = (double) LatencyMargin.strictestNanos(scenario);
        tailShare = SHARE_OF_RUNS / Math.max(1, LoadEstimate.rate(scenario) * scenario.durationNanos() / 1e9);
    }

    public static boolean isIn(Scenario scenario) {
        RareDelay rule = new RareDelay(scenario);
        return rule.isInDatabase()
                || rule.isInTransactions(
                        (_, type) -> usualWorkNanos(type), (_, type) -> rule.longestNanos(type.work(), 1))
                || rule.isInTransactions(
                        (load, type) -> usualStatements(type) * rule.statementNanos(load),
                        (load, type) -> type.statements() * rule.statementNanos(load));
    }

    /** All requests share the links and servers. A delay that is usually long is a timer, which every copy samples. */
    private boolean isInDatabase() {
        List<Distribution> delays = new ArrayList<>(scenario.settings().overriddenDistributions());
        scenario.network().forEach(each -> delays.add(each.delay()));
        scenario.faults().stream()
                .flatMap(each -> FaultTraits.impairment(each.action()).stream())
                .forEach(each -> delays.addAll(List.of(each.delay(), each.jitter())));
        return delays.stream()
                .anyMatch(each -> each.median() < marginNanos
                        && isLong(longestNanos(each, SAMPLES_PER_REQUEST), (double) each.median()));
    }

    /** A transaction delays other requests only through its connection and its locks. DSQL takes no locks. */
    private boolean isInTransactions(
            ToDoubleBiFunction<WorkloadSpec, TransactionSpec> usual,
            ToDoubleBiFunction<WorkloadSpec, TransactionSpec> longest) {
        double usualNanos = scenario.workloads().stream()
                .flatMapToDouble(
                        load -> load.transactions().stream().mapToDouble(type -> usual.applyAsDouble(load, type)))
                .min()
                .orElse(0);
        double lockedNanos = 0;
        for (WorkloadSpec workload : scenario.workloads()) {
            for (TransactionSpec type : workload.transactions()) {
                double nanos = longest.applyAsDouble(workload, type);
                if (!isLong(nanos, usualNanos)) {
                    continue;
                }
                if (spareConnections(workload) <= FEW_CONNECTIONS * burstSize(type)) {
                    return true;
                }
                if (RowContention.claims(type)) {
                    lockedNanos = Math.max(lockedNanos, nanos);
                }
            }
        }
        return lockedNanos > 0
                && scenario.topology().design().family() != Family.DSQL
                && RowContention.mostClaimsPerSecond(scenario) * lockedNanos / 1e9 >= 1;
    }

    private double longestNanos(Distribution delay, double samplesPerRequest) {
        return (double) delay.quantile(1 - Math.max(1e-12, tailShare / samplesPerRequest));
    }

    private boolean isLong(double nanos, double usualNanos) {
        return nanos > Math.max(marginNanos, UNUSUAL_FACTOR * usualNanos);
    }

    private static double usualWorkNanos(TransactionSpec type) {
        return work(type, each -> each.when() == null)
                .mapToDouble(each -> (double) each.median())
                .sum();
    }

    private double statementNanos(WorkloadSpec workload) {
        return Math.max(LoadEstimate.ROUND_TRIP_SECONDS * 1e9, (double) scenario.clientRoundTripNanos(workload));
    }

    /** Returns the statements that always run. For a type with steps, {@code statements} is only an upper bound. */
    private static double usualStatements(TransactionSpec type) {
        return type.script() == null
                ? type.statements()
                : type.script().steps().stream()
                        .filter(each -> each.work() == null && each.when() == null)
                        .mapToLong(each -> each.times() instanceof Literal times ? times.value() : 1)
                        .sum();
    }

    /** Returns the work of some steps, because the {@code work} of a type with steps is only an upper bound. */
    private static Stream<Distribution> work(TransactionSpec type, Predicate<StepSpec> steps) {
        return type.script() == null
                ? Stream.of(type.work())
                : type.script().steps().stream()
                        .filter(steps)
                        .map(StepSpec::work)
                        .filter(Objects::nonNull);
    }

    private static double burstSize(TransactionSpec type) {
        return type.script() == null || type.script().burst() == null
                ? 1
                : type.script().burst().size();
    }

    /** Each client of a closed loop waits for its own request, so their number limits the connections too. */
    private static double spareConnections(WorkloadSpec workload) {
        double busy = 0;
        for (TransactionSpec type : workload.transactions()) {
            double workNanos =
                    work(type, _ -> true).mapToDouble(Distribution::mean).sum();
            busy += LoadEstimate.rate(workload, type) * (LoadEstimate.ASSUMED_LATENCY_SECONDS + workNanos / 1e9);
        }
        double spare = workload.connections().pool() - busy - PEAK_DEVIATIONS * Math.sqrt(busy);
        return workload.arrivals() instanceof ArrivalsSpec.Closed closed ? Math.min(closed.count(), spare) : spare;
    }
}
