package dsqlsim.kit;

import dsqlsim.explore.internal.GeneratedFailure;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import net.jqwik.api.Assume;
import net.jqwik.api.JqwikException;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.ShrinkingDistance;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.statistics.Statistics;

/** Gives jqwik the failures of {@code explore --objectives}, with the same reductions. */
final class FailureSequence implements RandomGenerator<Dsqlsim> {
    private final BiFunction<Long, Integer, GeneratedFailure> failures;
    private Random source;
    private long seed;
    private int number;

    FailureSequence(BiFunction<Long, Integer, GeneratedFailure> failures) {
        this.failures = failures;
    }

    /**
     * jqwik repeats a property with a new source of randomness, which therefore restarts the sequence. {@code flatMap} does so for every
     * value, so each further sequence of a property starts at a random place.
     */
    @Override
    public synchronized Shrinkable<Dsqlsim> next(Random random) {
        if (!random.equals(source)) {
            source = random;
            seed = random.nextLong();
            number = isFirst(seed) ? 0 : random.nextInt(random.nextBoolean() ? 50 : 1_000);
        }
        return new ShrinkableFailure(failures.apply(seed, number++));
    }

    private static boolean isFirst(long seed) {
        try {
            return Store.getOrCreate(FailureSequence.class, Lifespan.PROPERTY, () -> seed)
                            .get()
                    == seed;
        } catch (JqwikException e) {
            return true; // Outside a property, there is no store.
        }
    }

    /** Counts a try in the property's report. A try that tested nothing is discarded, because it neither passes nor fails. */
    static void count(String label, boolean tested) {
        Assume.that(tested);
        try {
            Statistics.label("failures tried").collect(label);
        } catch (JqwikException e) {
            // Outside a property, there is no report.
        }
    }

    private record ShrinkableFailure(GeneratedFailure failure) implements Shrinkable<Dsqlsim> {
        @Override
        public Dsqlsim value() {
            return Dsqlsim.of(failure);
        }

        @Override
        public Stream<Shrinkable<Dsqlsim>> shrink() {
            return failure.smaller().stream().map(ShrinkableFailure::new);
        }

        @Override
        public ShrinkingDistance distance() {
            return ShrinkingDistance.of(failure.smaller().size());
        }
    }
}
