package dsqlsim.kit;

import dsqlsim.explore.internal.GeneratedFailure.SystemFailures;
import java.util.Collections;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.Assume;
import net.jqwik.api.JqwikException;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsCollector;

/** Gives jqwik the failures of {@code explore --objectives}, with the same reductions. */
final class FailureSequence implements RandomGenerator<Dsqlsim> {
    private final SystemFailures failures;
    private Random source;
    private long seed;
    private int number;

    FailureSequence(SystemFailures failures) {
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
        return new ShrinkableFailure(this, failures.generate(seed, number++), null);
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
    void count(String target, String remark, boolean tested) {
        Assume.that(tested);
        try {
            StatisticsCollector report = Statistics.label("failures tried").collect(target + remark);
            Store<Map<String, Boolean>> store = Store.getOrCreate(report, Lifespan.PROPERTY, TreeMap::new);
            Map<String, Boolean> tried = store.get();
            if (tried.isEmpty()) {
                // jqwik calls this once, after the property has passed.
                report.coverage(unused -> System.out.println(share(tried)));
            }
            failures.targets().forEach(each -> tried.putIfAbsent(each, false));
            tried.replace(target, true);
        } catch (JqwikException e) {
            // Outside a property, there is no report.
        }
    }

    private static String share(Map<String, Boolean> targets) {
        int tried = Collections.frequency(targets.values(), true);
        return "dsqlsim: the property tried " + tried + " of the system's " + targets.size() + " targets ("
                + 100 * tried / targets.size() + " %)."
                + (tried < targets.size() ? " The pass says nothing about the others." : "");
    }
}
