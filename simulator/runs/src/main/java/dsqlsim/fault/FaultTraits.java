package dsqlsim.fault;

import static dsqlsim.fault.FaultTrait.AFFECTS_CLIENT_LINKS;
import static dsqlsim.fault.FaultTrait.AFFECTS_CLOCKS;
import static dsqlsim.fault.FaultTrait.AFFECTS_LINKS;
import static dsqlsim.fault.FaultTrait.ALLOWS_SPARSE_HEARTBEATS;
import static dsqlsim.fault.FaultTrait.BLOCKS_CONNECTING;
import static dsqlsim.fault.FaultTrait.BREAKS_CONNECTIONS;
import static dsqlsim.fault.FaultTrait.CONFINED_TO_PLACES;
import static dsqlsim.fault.FaultTrait.DATA_RECOVERY;
import static dsqlsim.fault.FaultTrait.DEGRADES_NODES;
import static dsqlsim.fault.FaultTrait.ENDS_BY_ITSELF;
import static dsqlsim.fault.FaultTrait.FITS_EVERY_COPY;
import static dsqlsim.fault.FaultTrait.HAS_STEPS;
import static dsqlsim.fault.FaultTrait.HINDERS_CONNECTING;
import static dsqlsim.fault.FaultTrait.INJECTS_SLOWNESS;
import static dsqlsim.fault.FaultTrait.MILD;
import static dsqlsim.fault.FaultTrait.NEEDS_SCENARIO;
import static dsqlsim.fault.FaultTrait.NEEDS_SPARE_CONNECTIONS;
import static dsqlsim.fault.FaultTrait.ORDER;
import static dsqlsim.fault.FaultTrait.STOPS_NODES;
import static dsqlsim.fault.FaultTrait.SURGE;
import static dsqlsim.fault.FaultTrait.TRUSTED_AT_SMALLER_LOAD;

import dsqlsim.fault.Impair.Impairment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * The traits of each kind of fault, and the values that several kinds share. An action without a row has no trait. The
 * injections of random faults and of a rolling restart have the traits of their own kinds.
 */
public final class FaultTraits {
    /** Up to these limits, a degradation is far from the latency margin of 1 s. */
    private static final double MILD_FACTOR = 2;

    private static final double MILD_DELAY_NANOS = 10e6;
    private static final double MILD_LOSS = 0.001;

    /** The largest slowdown on which sparse heartbeats are shown to agree. A slower server may fall behind the real ones. */
    private static final double AGREEING_SLOWDOWN = 20;

    /** The kinds of random fault that can generate an action with {@link FaultTrait#INJECTS_SLOWNESS}. */
    private static final List<String> SLOWING_RANDOM_KINDS = List.of("slow", "impair", "disk", "clock");

    private static final List<TraitRow<?>> ROWS = List.of(
            row(Crash.class, BREAKS_CONNECTIONS, STOPS_NODES, ALLOWS_SPARSE_HEARTBEATS, TRUSTED_AT_SMALLER_LOAD),
            row(Pause.class, BREAKS_CONNECTIONS, STOPS_NODES, FITS_EVERY_COPY, TRUSTED_AT_SMALLER_LOAD),
            row(Slow.class, DEGRADES_NODES, INJECTS_SLOWNESS, NEEDS_SPARE_CONNECTIONS, HINDERS_CONNECTING)
                    .slowsBy(Slow::factor)
                    .when(slow -> slow.factor() <= MILD_FACTOR, MILD)
                    .when(
                            slow -> slow.factor() <= AGREEING_SLOWDOWN,
                            ALLOWS_SPARSE_HEARTBEATS,
                            TRUSTED_AT_SMALLER_LOAD),
            row(
                    Outage.class,
                    BREAKS_CONNECTIONS,
                    STOPS_NODES,
                    CONFINED_TO_PLACES,
                    ALLOWS_SPARSE_HEARTBEATS,
                    TRUSTED_AT_SMALLER_LOAD),
            row(ClockFault.class, DEGRADES_NODES, AFFECTS_CLOCKS, NEEDS_SPARE_CONNECTIONS)
                    .when(
                            clock -> clock.wrong() instanceof ClockFault.LoseSync,
                            INJECTS_SLOWNESS,
                            FITS_EVERY_COPY,
                            TRUSTED_AT_SMALLER_LOAD),
            row(HeldClockBound.class, DEGRADES_NODES, INJECTS_SLOWNESS, AFFECTS_CLOCKS, NEEDS_SPARE_CONNECTIONS),
            row(DiskFault.class, DEGRADES_NODES, NEEDS_SPARE_CONNECTIONS, FITS_EVERY_COPY, TRUSTED_AT_SMALLER_LOAD)
                    .when(disk -> disk.wrong() != DiskFault.DiskTrouble.LOSE, INJECTS_SLOWNESS)
                    .when(disk -> disk.wrong() == DiskFault.DiskTrouble.SLOW && disk.factor() <= MILD_FACTOR, MILD),
            row(
                            Partition.class,
                            BREAKS_CONNECTIONS,
                            AFFECTS_LINKS,
                            CONFINED_TO_PLACES,
                            FITS_EVERY_COPY,
                            TRUSTED_AT_SMALLER_LOAD)
                    .isolates(cut -> cut.other() == null ? cut.side() : List.of())
                    .when(Partition::clients, AFFECTS_CLIENT_LINKS, HINDERS_CONNECTING)
                    .when(Partition::clientsOnly, ALLOWS_SPARSE_HEARTBEATS)
                    .when(FaultTraits::isolatesRegion, ALLOWS_SPARSE_HEARTBEATS),
            row(Impair.class)
                    .impairs(Impair::impairment)
                    .isolates(links -> links.other() == null ? links.side() : List.of()),
            row(
                    ConnectionFailure.class,
                    BREAKS_CONNECTIONS,
                    BLOCKS_CONNECTING,
                    HINDERS_CONNECTING,
                    ALLOWS_SPARSE_HEARTBEATS,
                    TRUSTED_AT_SMALLER_LOAD),
            row(Load.class, SURGE, MILD, NEEDS_SCENARIO, ALLOWS_SPARSE_HEARTBEATS, TRUSTED_AT_SMALLER_LOAD),
            row(HotKeys.class, SURGE, MILD, NEEDS_SPARE_CONNECTIONS, NEEDS_SCENARIO),
            row(
                    Conflict.class,
                    INJECTS_SLOWNESS,
                    NEEDS_SPARE_CONNECTIONS,
                    ALLOWS_SPARSE_HEARTBEATS,
                    TRUSTED_AT_SMALLER_LOAD),
            row(SchemaChange.class, ALLOWS_SPARSE_HEARTBEATS, TRUSTED_AT_SMALLER_LOAD),
            row(
                    Mistake.class,
                    DATA_RECOVERY,
                    HAS_STEPS,
                    ENDS_BY_ITSELF,
                    NEEDS_SCENARIO,
                    ALLOWS_SPARSE_HEARTBEATS,
                    TRUSTED_AT_SMALLER_LOAD),
            row(
                            Restore.class,
                            DATA_RECOVERY,
                            ENDS_BY_ITSELF,
                            NEEDS_SCENARIO,
                            ALLOWS_SPARSE_HEARTBEATS,
                            TRUSTED_AT_SMALLER_LOAD)
                    .orderedAfter(Restore::decisionNanos),
            row(RollingRestart.class, ALLOWS_SPARSE_HEARTBEATS, TRUSTED_AT_SMALLER_LOAD),
            row(Reboot.class, BREAKS_CONNECTIONS, ALLOWS_SPARSE_HEARTBEATS, TRUSTED_AT_SMALLER_LOAD),
            row(
                    Upgrade.class,
                    HAS_STEPS,
                    ENDS_BY_ITSELF,
                    NEEDS_SCENARIO,
                    ALLOWS_SPARSE_HEARTBEATS,
                    TRUSTED_AT_SMALLER_LOAD),
            row(
                    BlueGreen.class,
                    HAS_STEPS,
                    ENDS_BY_ITSELF,
                    NEEDS_SCENARIO,
                    ALLOWS_SPARSE_HEARTBEATS,
                    TRUSTED_AT_SMALLER_LOAD),
            row(Operate.class, NEEDS_SCENARIO, ALLOWS_SPARSE_HEARTBEATS, TRUSTED_AT_SMALLER_LOAD)
                    .orderedAfter(Operate::decisionNanos),
            row(
                    Dns.class,
                    BLOCKS_CONNECTING,
                    HINDERS_CONNECTING,
                    NEEDS_SCENARIO,
                    ALLOWS_SPARSE_HEARTBEATS,
                    TRUSTED_AT_SMALLER_LOAD),
            row(RandomFaults.class, AFFECTS_CLOCKS, NEEDS_SPARE_CONNECTIONS)
                    .when(random -> random.kinds().stream().anyMatch(SLOWING_RANDOM_KINDS::contains), INJECTS_SLOWNESS)
                    .isolates(random -> random.kinds().contains("partition")
                                    || random.kinds().contains("impair")
                            ? random.units()
                            : List.of()));

    private FaultTraits() {}

    /** Returns the delay and the loss that an action adds to links; empty if it adds none. */
    public static Optional<Impairment> impairment(Action action) {
        return rowOf(action).map(row -> row.impairmentOf(action));
    }

    /** Returns the time from the injection of an order to its execution; 0 for other actions. */
    public static long decisionNanos(Action action) {
        return rowOf(action).map(row -> row.decisionNanosOf(action)).orElse(0L);
    }

    /** Returns the factor by which an action multiplies all service times of its targets; 1 for other actions. */
    public static double slowdown(Action action) {
        return rowOf(action).map(row -> row.slowdownOf(action)).orElse(1.0);
    }

    /** Returns the targets whose links to everything else an action cuts or impairs. */
    public static List<Target> isolated(Action action) {
        return rowOf(action).map(row -> row.isolatedBy(action)).orElse(List.of());
    }

    static boolean has(Action action, FaultTrait trait) {
        return rowOf(action).filter(row -> row.has(action, trait)).isPresent();
    }

    static Optional<TraitRow<?>> rowOf(Action action) {
        for (TraitRow<?> row : ROWS) {
            if (row.type.isInstance(action)) {
                return Optional.of(row);
            }
        }
        return Optional.empty();
    }

    private static boolean isolatesRegion(Partition cut) {
        return cut.other() == null
                && cut.direction() == Partition.Direction.BOTH
                && cut.disruption() == Disruption.REGION;
    }

    private static boolean isMild(Impairment links) {
        return links.loss() <= MILD_LOSS
                && links.delay().mean() + links.jitter().mean() <= MILD_DELAY_NANOS;
    }

    private static <A extends Action> TraitRow<A> row(Class<A> type, FaultTrait... traits) {
        return new TraitRow<>(type).when(action -> true, traits);
    }

    /** The traits of one class of action. */
    static final class TraitRow<A extends Action> {
        private record Rule<A>(Predicate<A> condition, List<FaultTrait> traits) {}

        private final Class<A> type;
        private final List<Rule<A>> rules = new ArrayList<>();
        private Function<A, Impairment> impairment = action -> null;
        private Function<A, List<Target>> isolated = action -> List.of();
        private ToLongFunction<A> decisionNanos = action -> 0;
        private ToDoubleFunction<A> slowdown = action -> 1;

        private TraitRow(Class<A> type) {
            this.type = type;
        }

        /** Adds traits that depend on the fields of the action. */
        private TraitRow<A> when(Predicate<A> condition, FaultTrait... traits) {
            rules.add(new Rule<>(condition, List.of(traits)));
            return this;
        }

        /** States that the action delays or loses messages, and adds the traits that follow from that. */
        private TraitRow<A> impairs(Function<A, Impairment> links) {
            impairment = links;
            return when(action -> true, AFFECTS_LINKS, INJECTS_SLOWNESS, NEEDS_SPARE_CONNECTIONS, HINDERS_CONNECTING)
                    .when(action -> links.apply(action).clients(), AFFECTS_CLIENT_LINKS)
                    .when(action -> isMild(links.apply(action)), MILD)
                    .when(
                            action -> links.apply(action).loss() == 0
                                    && !links.apply(action).datagrams(),
                            FITS_EVERY_COPY,
                            TRUSTED_AT_SMALLER_LOAD);
        }

        private TraitRow<A> isolates(Function<A, List<Target>> targets) {
            isolated = targets;
            return this;
        }

        /** States that the action is an order, with its decision time. */
        private TraitRow<A> orderedAfter(ToLongFunction<A> nanos) {
            decisionNanos = nanos;
            return when(action -> true, ORDER);
        }

        private TraitRow<A> slowsBy(ToDoubleFunction<A> factor) {
            slowdown = factor;
            return this;
        }

        private boolean has(Action action, FaultTrait trait) {
            return rules.stream()
                    .anyMatch(rule -> rule.traits.contains(trait) && rule.condition.test(type.cast(action)));
        }

        private Impairment impairmentOf(Action action) {
            return impairment.apply(type.cast(action));
        }

        private List<Target> isolatedBy(Action action) {
            return isolated.apply(type.cast(action));
        }

        private double slowdownOf(Action action) {
            return slowdown.applyAsDouble(type.cast(action));
        }

        private long decisionNanosOf(Action action) {
            return decisionNanos.applyAsLong(type.cast(action));
        }
    }
}
