package dsqlsim.run.scale;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.expression.Expression.Literal;
import dsqlsim.fault.FaultTraits;
import dsqlsim.fault.Impair.Impairment;
import dsqlsim.ledger.AcuRange;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.random.Distribution;
import dsqlsim.scenario.FailoverLatency;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.workload.Script.StepSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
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

    /** The light form can lack a type that it sends less often than this many times per second. */
    private static final double RARE_RATE = 0.2;

    /** A parameter whose default is at least this long is no step of a request. */
    private static final double SHORTEST_TIMER_NANOS = 100e6;

    private static final Settings DEFAULTS = Settings.of(Preset.AWS, false, Map.of());

    /** An upper estimate of the samples that one request takes from a delay of the network or of a server. */
    private static final double SAMPLES_PER_REQUEST = 100;

    /** Requests can queue after the loss of one connection or processor if at most this many are spare. */
    private static final double FEW_CONNECTIONS = 5;

    /** Long requests can overlap by chance, so the use of a pool peaks this many standard deviations above its mean. */
    private static final double PEAK_DEVIATIONS = 4;

    private final Scenario scenario;
    private final Settings settings;
    private final boolean dsql;
    private final List<TimedLoad> loads;
    private final double rate;
    private final double marginNanos;

    /** The share of the requests that are longer than the longest one that counts. */
    private final double tailShare;

    private RareDelay(Scenario scenario) {
        this.scenario = scenario;
        settings = scenario.settings().remembering(); // On a copy, no setting counts as used.
        dsql = scenario.topology().design().family() == Family.DSQL;
        marginNanos = (double) LatencyMargin.strictestNanos(scenario);
        loads = IntStream.range(0, scenario.workloads().size())
                .mapToObj(TimedLoad::new)
                .toList();
        rate = LoadEstimate.rate(scenario);
        tailShare = SHARE_OF_RUNS / Math.max(1, rate * scenario.durationNanos() / 1e9);
    }

    public static boolean isIn(Scenario scenario) {
        RareDelay rule = new RareDelay(scenario);
        return rule.isInDatabase() || rule.isInTransactions();
    }

    /** All requests share the links and servers. */
    private boolean isInDatabase() {
        List<Distribution> delays = new ArrayList<>();
        scenario.settings().overriddenDistributions().forEach((id, delay) -> {
            if (canBlock(id)) {
                delays.add(delay);
            }
        });
        scenario.network().forEach(each -> delays.add(each.delay()));
        impairments().forEach(each -> delays.addAll(List.of(each.delay(), each.jitter())));
        return delays.stream()
                .anyMatch(each -> longestNanos(each, SAMPLES_PER_REQUEST)
                        > Math.max(marginNanos, UNUSUAL_FACTOR * (double) each.median()));
    }

    /** Returns false for the delays that hold up no other request, and for the timers of a recovery. */
    private boolean canBlock(String id) {
        if (id.endsWith(".connect-time")) {
            return loads.stream().anyMatch(each -> each.spareConnections() <= FEW_CONNECTIONS);
        }
        if (id.endsWith("lag")) {
            return !settings.text("aurora-global.write-forwarding").equals("off")
                    || settings.overridden("aurora-global.db-rpo");
        }
        return id.startsWith("network.") || DEFAULTS.distribution(id).median() < SHORTEST_TIMER_NANOS;
    }

    /** A transaction delays other requests only through its connection, its processor and its locks. DSQL takes no locks. */
    private boolean isInTransactions() {
        double usualNanos = loads.stream()
                .flatMapToDouble(load -> load.spec.transactions().stream().mapToDouble(load::usualNanos))
                .min()
                .orElse(0);
        double lockedNanos = 0;
        for (TimedLoad load : loads) {
            for (TransactionSpec type : load.spec.transactions()) {
                if (load.occupiesProcessors(type)) {
                    return true;
                }
                double nanos = load.blockingNanos(type);
                if (nanos <= usualNanos + marginNanos) {
                    continue;
                }
                if (load.spareConnections() <= FEW_CONNECTIONS * burstSize(type)) {
                    return true;
                }
                if (RowContention.claims(type) || readsLock()) {
                    lockedNanos = Math.max(lockedNanos, nanos);
                }
            }
        }
        return lockedNanos > 0 && !dsql && RowContention.peakClaimsPerSecond(scenario) * lockedNanos / 1e9 >= 1;
    }

    private boolean readsLock() {
        return scenario.isolation() == Scenario.Isolation.SERIALIZABLE
                && settings.text("engine.serializable").equals("shared-locks");
    }

    private double longestNanos(Distribution delay, double samplesPerRequest) {
        return (double) delay.quantile(1 - Math.max(1e-12, tailShare / samplesPerRequest));
    }

    private Stream<Impairment> impairments() {
        return scenario.faults().stream().flatMap(each -> FaultTraits.impairment(each.action()).stream());
    }

    /** Returns the statements that always run. For a type with steps, {@code statements} is only an upper bound. */
    private static int usualStatements(TransactionSpec type) {
        return type.script() == null
                ? type.statements()
                : type.script().steps().stream()
                        .filter(each -> each.work() == null && each.when() == null)
                        .mapToInt(each -> each.times() instanceof Literal times ? (int) times.value() : 1)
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

    /** Estimates the times of one workload's transactions. */
    private final class TimedLoad {
        final WorkloadSpec spec;
        private final FailoverLatency latency;
        private final double roundTripNanos;
        private final double ratePerWeight;

        TimedLoad(int index) {
            spec = scenario.workloads().get(index);
            latency = FailoverLatency.of(scenario, index);
            roundTripNanos = (double) scenario.clientRoundTripNanos(spec);
            ratePerWeight = LoadEstimate.rate(spec)
                    / spec.transactions().stream()
                            .mapToDouble(TransactionSpec::weight)
                            .sum();
        }

        double usualNanos(TransactionSpec type) {
            return usualDatabaseNanos(type)
                    + work(type, each -> each.when() == null)
                            .mapToDouble(each -> (double) each.median())
                            .sum();
        }

        private double usualDatabaseNanos(TransactionSpec type) {
            int statements = usualStatements(type);
            return latency.databaseNanos(statements, Math.min(statements, type.writes()), roundTripNanos);
        }

        /** Returns the longest time for which a transaction, or a burst of them, keeps its connections and its rows. */
        double blockingNanos(TransactionSpec type) {
            double database = isRare(type)
                    ? databaseNanosUnderFaults(type)
                    : latency.databaseNanos(type.statements(), type.writes(), roundTripNanos);
            double concurrent =
                    RowContention.claims(type) ? 1 : spec.connections().pool();
            return (longestNanos(type.work(), 1) + database) * Math.ceil(burstSize(type) / concurrent);
        }

        /** Returns true if a transaction, or a burst of them, keeps a large part of a server's processors for long. */
        boolean occupiesProcessors(TransactionSpec type) {
            double processors = !dsql && AcuRange.of(settings).isPresent()
                    ? 1
                    : settings.number(dsql ? "query-processor.capacity" : "engine.capacity");
            double nanos = latency.databaseNanos(type.statements(), type.writes(), 0);
            return processors <= FEW_CONNECTIONS * burstSize(type)
                    && nanos * Math.ceil(burstSize(type) / processors) > marginNanos;
        }

        /** Returns true if a copy can lack the type or most of its steps. It then cannot show how a fault lengthens them. */
        private boolean isRare(TransactionSpec type) {
            return type.weight() * ratePerWeight < RARE_RATE * Math.max(1, rate / ScaleModel.LIGHT_RATE)
                    || type.statements() > UNUSUAL_FACTOR * usualStatements(type);
        }

        private double databaseNanosUnderFaults(TransactionSpec type) {
            double slowdown = scenario.faults().stream()
                    .mapToDouble(each -> FaultTraits.slowdown(each.action()))
                    .reduce(1, Math::max);
            double addedNanos = impairments()
                    .mapToDouble(
                            each -> 2 * (each.delay().mean() + each.jitter().mean()))
                    .reduce(0, Math::max);
            double farthestNanos = roundTripNanos + latency.roundTripNanos() + addedNanos;
            return latency.databaseNanos(type.statements(), type.writes(), farthestNanos)
                    + (slowdown - 1) * latency.databaseNanos(type.statements(), type.writes(), 0);
        }

        /** Each client of a closed loop waits for its own request, so their number limits the connections too. */
        double spareConnections() {
            int clients = spec.arrivals().clients();
            double pool = Math.min(spec.connections().pool(), settings.number(ConnectionLimit.NUMBER.setting(dsql)));
            if (clients > 0 && clients <= pool) {
                return clients;
            }
            double busy = 0;
            for (TransactionSpec type : spec.transactions()) {
                double workNanos =
                        work(type, _ -> true).mapToDouble(Distribution::mean).sum();
                busy += type.weight() * ratePerWeight * (usualDatabaseNanos(type) + workNanos) / 1e9;
            }
            return pool - busy - PEAK_DEVIATIONS * Math.sqrt(busy);
        }
    }
}
