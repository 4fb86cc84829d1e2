package dsqlsim.kit;

import dsqlsim.explore.GeneratedFailure.FailureTry;
import dsqlsim.explore.GeneratedFailure.SystemFailures;
import dsqlsim.explore.PassEvidence;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Scenario.Expectation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final double SLOW_SECONDS = 120;

    /** The part of the first try that loads and compiles classes. */
    private static final double WARM_UP_SECONDS = 2;

    private final SystemFailures failures;

    /** The system's {@code expect} list, which the text of a generated failure omits. */
    private final List<Expectation> expectations;

    private final int tries;
    private final boolean estimated;
    private int timedTries;
    private double spentSeconds;
    private double exactSeconds;
    private boolean warned;
    private Random source;
    private long seed;
    private int number;

    FailureSequence(SystemFailures failures, List<Expectation> expectations, int tries, boolean estimated) {
        this.expectations = expectations;
        this.tries = tries;
        this.estimated = estimated;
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

    List<Expectation> expectations() {
        return expectations;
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

    /** Records the time of a try, or of its exact repetition. Returns a warning the first time that all tries would take over two minutes. */
    synchronized Optional<String> slownessWarning(double seconds, boolean screened, boolean repeated) {
        spentSeconds += seconds;
        exactSeconds += screened ? 0 : seconds;
        timedTries += repeated ? 0 : 1;
        double total = (spentSeconds - WARM_UP_SECONDS) / timedTries * tries;
        if (warned || total <= SLOW_SECONDS || timedTries >= tries) {
            return Optional.empty();
        }
        warned = true;
        return Optional.of("dsqlsim: at this speed, " + tries + " tries take about " + Math.round(total / 60) + " min. "
                + advice(repeated));
    }

    private String advice(boolean repeated) {
        if (repeated) {
            return "To save the exact runs, call only hasNoViolation() and meetsObjectives().";
        } else if (!estimated) {
            return "To screen them in the scale model, call estimated() on the scenario.";
        }
        return exactSeconds > spentSeconds / 2
                ? "Even with estimated(), a try runs exactly unless it passes clearly. Lower 'tries', or omit slow kinds with failuresExcept()."
                : "Screened tries take most of that time. Lower 'tries', or use all cores with Dsqlsim.explore().";
    }

    /** Counts a try in the property's report. A try that tested nothing is discarded, because it neither passes nor fails. */
    void count(String target, String remark, FailureTry made) {
        Assume.that(made.verdict() != null);
        try {
            StatisticsCollector report = Statistics.label("failures tried").collect(target + remark);
            Store<Map<String, Boolean>> store = Store.getOrCreate(report, Lifespan.PROPERTY, TreeMap::new);
            Map<String, Boolean> tried = store.get();
            Map<String, Long> evidence = Store.<Map<String, Long>>getOrCreate(
                            PassEvidence.class, Lifespan.PROPERTY, TreeMap::new)
                    .get();
            if (made.verdict() == Verdict.MET) {
                PassEvidence.add(evidence, PassEvidence.of(made));
            }
            if (tried.isEmpty()) {
                // jqwik calls this once, after the property has passed.
                report.coverage(unused -> {
                    List<String> lines = new ArrayList<>(List.of(share(tried)));
                    lines.addAll(PassEvidence.downtime(evidence));
                    lines.add(PassEvidence.screening(evidence));
                    lines.removeIf(String::isEmpty);
                    System.out.println(String.join("\n  ", lines).strip());
                });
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
