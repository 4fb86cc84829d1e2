package dsqlsim.apptest;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.providers.ArbitraryProvider;
import net.jqwik.api.providers.TypeUsage;

/** jqwik arbitraries for fault plans. They shrink to fewer, earlier and milder faults. */
public final class AnyFaultPlan {
    static final int FAULTS_MAX = 3;

    /** Supplies {@link #all()} for {@code @ForAll FaultPlan}. jqwik finds this class by itself. */
    public static final class DefaultPlans implements ArbitraryProvider {
        @Override
        public boolean canProvideFor(TypeUsage type) {
            return type.isOfType(FaultPlan.class);
        }

        @Override
        public Set<Arbitrary<?>> provideFor(TypeUsage type, SubtypeProvider subtypes) {
            return Set.of(all());
        }
    }

    private AnyFaultPlan() {}

    /** Generates plans with up to three faults of any type. */
    public static Arbitrary<FaultPlan> all() {
        return of(FaultType.values());
    }

    /** Generates plans with up to three faults of the given types. Without types, only the timing varies. */
    public static Arbitrary<FaultPlan> of(FaultType... types) {
        return of(FAULTS_MAX, types);
    }

    /** Generates plans with up to {@code maxFaults} faults of the given types. */
    public static Arbitrary<FaultPlan> of(int maxFaults, FaultType... types) {
        checkArgument(maxFaults >= 0, "maxFaults must not be negative, but it is %s", maxFaults);
        FaultPlan replayed = FaultPlan.replayed();
        if (replayed != null) {
            return Arbitraries.just(replayed);
        }
        // A different seed is not a simpler one, so it is not shrunk.
        Arbitrary<Long> seeds = Arbitraries.randomValue(random -> (long) random.nextInt(1_000_000));
        if (types.length == 0 || maxFaults == 0) {
            return seeds.map(seed -> new FaultPlan(seed, List.of()));
        }
        return Combinators.combine(
                        seeds,
                        fault(types).list().ofMaxSize(maxFaults).withSizeDistribution(RandomDistribution.uniform()))
                .as(AnyFaultPlan::plan)
                .withoutEdgeCases();
    }

    /** Generates a fault whose target counts from the fault before it. Most are close, so that they strike retries too. */
    private static Arbitrary<AimedFault> fault(FaultType... types) {
        Arbitrary<Integer> distance = Arbitraries.frequencyOf(
                Tuple.of(5, Arbitraries.just(1)), Tuple.of(3, between(2, 4)), Tuple.of(2, between(5, 16)));
        return Combinators.combine(Arbitraries.of(types), distance, between(0, 100))
                .as((type, target, percent) -> new AimedFault(type, target, type.millisMax * percent / 100));
    }

    private static Arbitrary<Integer> between(int least, int most) {
        return Arbitraries.integers().between(least, most).withDistribution(RandomDistribution.uniform());
    }

    private static FaultPlan plan(long seed, List<AimedFault> relative) {
        List<AimedFault> faults = new ArrayList<>();
        int commit = 0;
        int statement = 0;
        for (AimedFault each : relative) {
            boolean atStatement = each.type() == FaultType.DROP_CONNECTION;
            statement += atStatement ? each.target() : 0;
            commit += atStatement ? 0 : each.target();
            faults.add(new AimedFault(each.type(), atStatement ? statement : commit, each.millis()));
        }
        return new FaultPlan(seed, faults);
    }
}
