package dsqlsim.kit;

import dsqlsim.explore.GeneratedFailure;
import dsqlsim.explore.GeneratedFailure.FailureTry;
import dsqlsim.explore.GeneratedFailure.SystemFailures;
import dsqlsim.explore.KeptCounterexamples;
import dsqlsim.explore.KeptFailure;
import dsqlsim.explore.KeptFolder;
import dsqlsim.explore.PassEvidence;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.Limit;
import dsqlsim.report.SearchResult.KeptTries;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import net.jqwik.api.Assume;
import net.jqwik.api.JqwikException;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsCollector;

/** Gives jqwik the kept counterexamples, and then the failures of {@code explore --objectives}, with the same reductions. */
final class FailureSequence implements RandomGenerator<Dsqlsim> {
    private static final double SLOW_SECONDS = 120;

    /** The key of the evidence under which the tries with a duplicate transaction are counted. */
    private static final String DUPLICATES = "duplicates";

    /** The part of the first try that loads and compiles classes. */
    private static final double WARM_UP_SECONDS = 2;

    private final Scenario system;
    private final SystemFailures failures;
    private final List<KeptFailure> kept;
    private final KeptFolder keptFolder;

    /** The lines of {@code expect} that the property's assertions have judged. */
    private final Set<String> judged = new ConcurrentSkipListSet<>();

    private final int tries;
    private int timedTries;
    private double spentSeconds;
    private double exactSeconds;
    private boolean warned;
    private Random source;
    private long seed;

    /** The number of the next failure. The kept ones have negative numbers. */
    private int number;

    FailureSequence(Scenario system, SystemFailures failures, KeptCounterexamples kept, int tries) {
        this.system = system;
        this.kept = kept.failures();
        this.keptFolder = kept.folder();
        this.tries = tries;
        this.failures = failures;
    }

    /**
     * jqwik repeats a property with a new source of randomness, which therefore restarts the sequence. {@code flatMap} does so for every
     * value, so each further sequence of a property starts at the next kept failure, or at a random place.
     */
    @Override
    public synchronized Shrinkable<Dsqlsim> next(Random random) {
        if (!random.equals(source)) {
            source = random;
            seed = random.nextLong();
            int place = placeOf(seed);
            number = place <= kept.size() ? place - kept.size() : random.nextInt(random.nextBoolean() ? 50 : 1_000);
        }
        GeneratedFailure next = number < 0 ? kept.get(kept.size() + number) : failures.generate(seed, number);
        number++;
        return new ShrinkableFailure(this, next, null);
    }

    Scenario system() {
        return system;
    }

    KeptFolder keptFolder() {
        return keptFolder;
    }

    void noteJudged(String line) {
        judged.add(line);
    }

    /** Returns the number of sequences with these kept failures that the property began before the one with this seed. */
    private int placeOf(long seed) {
        String labels = kept.stream().map(KeptFailure::label).toList().toString();
        Map<Long, Integer> places = KeptTriesHook.current().places.computeIfAbsent(labels, _ -> new TreeMap<>());
        places.putIfAbsent(seed, places.size());
        return places.get(seed);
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
        } else if (!system.isEstimate()) {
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
            if (DuplicateCommits.in(made.result().workloads()) > 0) {
                evidence.merge(DUPLICATES, 1L, Long::sum);
            }
            Map<String, Boolean> keptTried = KeptTriesHook.current().tried;
            keptTried.replace(target, true);
            if (tried.isEmpty()) {
                // jqwik calls this once, after the property has passed.
                report.coverage(_ -> reportPass(tried, keptTried, evidence));
            }
            failures.targets().forEach(each -> tried.putIfAbsent(each, false));
            tried.replace(target, true);
        } catch (JqwikException e) {
            // Outside a property, there is no report.
        }
    }

    private void reportPass(Map<String, Boolean> targets, Map<String, Boolean> keptTried, Map<String, Long> evidence) {
        if (keptTried.containsValue(false)) {
            throw new AssertionError("The property tried only " + Collections.frequency(keptTried.values(), true)
                    + " of " + Figures.counted(keptTried.size(), "kept counterexample") + ". Raise 'tries'.");
        }
        List<String> lines = new ArrayList<>(List.of(share(targets)));
        if (!keptTried.isEmpty()) {
            lines.add(new KeptTries(keptTried.size(), 0).sentence());
        }
        lines.addAll(PassEvidence.downtime(evidence));
        lines.add(PassEvidence.screening(evidence));
        if (evidence.containsKey(DUPLICATES)) {
            lines.add(DuplicateCommits.occurred("in " + Figures.counted(evidence.get(DUPLICATES), "generated failure"))
                    .strip());
        }
        List<String> unjudged = system.expectations().stream()
                .map(Limit::text)
                .filter(each -> !judged.contains(each))
                .toList();
        if (!unjudged.isEmpty()) {
            lines.add("These lines of 'expect' were not judged: " + String.join("; ", unjudged)
                    + ". To judge them in an exact run of each try, call meetsExpectations().");
        }
        lines.removeIf(String::isEmpty);
        System.out.println(String.join("\n  ", lines));
    }

    private static String share(Map<String, Boolean> targets) {
        int tried = Collections.frequency(targets.values(), true);
        return "dsqlsim: the property tried " + tried + " of the system's " + targets.size() + " targets ("
                + 100 * tried / targets.size() + " %)."
                + (tried < targets.size() ? " The pass says nothing about the others." : "");
    }
}
