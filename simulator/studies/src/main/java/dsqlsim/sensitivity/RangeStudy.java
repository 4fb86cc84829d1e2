package dsqlsim.sensitivity;

import dsqlsim.evidence.CaseRunner;
import dsqlsim.parallel.RunScheduler;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.conclude.Variation;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.util.FastMath;

/**
 * Computes the range of an RTO over the seeds and the unpublished parameters. The median RTO stays inside it while any one parameter moves
 * within its plausible range.
 *
 * <p>Two runs for each parameter would be too expensive, so one run sets all parameters to an end. No run of the study is below the fast
 * end. All parameters at their slow ends give a uselessly wide range, so if several phases moved much, a second run sets only the
 * parameters of the phase that moved most. The first run also finds parameters that the outage did not show, such as a lease that was too
 * short to notice.
 *
 * <p>Phases only suggest a cause. A parameter is named only if two runs that differ in nothing else have different outages.
 *
 * <p>The study reads its runs in a fixed order. Steps that are certain and independent make their runs in advance, in parallel.
 */
public final class RangeStudy {
    /** A smaller share of an outage is not worth a run or a mention. It also limits the allowance for the seeds at each end. */
    private static final double MINOR_SHARE = 0.15;

    /** The least allowance at an end. Seeds that all had no outage show no spread, but a longer outage has one. */
    private static final double LEAST_ALLOWANCE = 0.03;

    /** An outage below this many times {@code measure.served-within} may go unnoticed. */
    private static final double UNNOTICED_LIMITS = 1.5;

    /** The seeds of a range beside a verdict. They are doubled if they, and not the parameters, make most of the range, or if none had an outage. */
    private static final int BRIEF_SEEDS = 6;

    /** The seeds of a range that a user has asked for. So many show an outcome of one run in seven 95 times in 100. */
    public static final int THOROUGH_SEEDS = 20;

    /** The spread of n seeds is widened by this many n-ths at each end. For a uniform distribution, one n-th is missing on average. */
    private static final double SEED_GAPS = 5;

    /** Once a parameter has been named, no more than this many are tried alone. */
    private static final int BRIEF_SUSPECTS = 2;

    private static final int THOROUGH_SUSPECTS = 6;

    /** If the slowest seed takes this many times as long as the fastest, one seed says little about an end. */
    private static final double WIDE_SPREAD = 2;

    /** The seeds with which each end then runs. The most extreme of five lies beyond the median 97 times in 100. */
    private static final int BRIEF_END_SEEDS = 3;

    private static final int THOROUGH_END_SEEDS = 5;

    /** A writer that returns as a reader can end an outage or prolong it. Unless the outage waited for it, this is varied apart. */
    private static final String DEMOTION = "aurora.demotion-time";

    /** The fast end also shortens this time. That stands for the seed with which a cached DNS answer expires just after the update. */
    private static final String DNS_CACHE = "aurora.dns-ttl";

    private static final String PLANNED_DNS = "aurora.planned-dns-update";

    /** Runs the failure of a study again. */
    public interface Rerun {
        /** Returns the outage with other parameter values and the seed of a replication. The run must follow a long recovery to its end. */
        MeasuredOutage run(Variation variation, int replication);
    }

    private final Scenario scenario;
    private final MeasuredOutage typical;
    private final Rerun rerun;
    private final Tasks tasks;
    private final List<Double> seeds;
    private final Set<String> varied = new LinkedHashSet<>();
    private final Set<String> named = new LinkedHashSet<>();
    private final List<SuspectParameter> suspects = new ArrayList<>();
    private final Map<RangeRun, MeasuredOutage> runs = new LinkedHashMap<>();
    private double low = Double.POSITIVE_INFINITY;
    private double high;

    record RangeRun(Variation variation, int replication) {}

    /** A parameter of a run whose outage moved. {@code weight} grows with the movement of its phase. */
    private record SuspectParameter(String id, boolean slow, int replication, double weight) {}

    private RangeStudy(Scenario scenario, MeasuredOutage typical, List<Double> seeds, Rerun rerun, Tasks tasks) {
        this.scenario = scenario;
        this.typical = typical;
        this.seeds = new ArrayList<>(seeds);
        this.rerun = rerun;
        this.tasks = tasks;
    }

    /**
     * Returns the range of an outage. It usually takes two to ten runs, and more if the caller has too few seeds.
     *
     * @param typical the outage of any replication that recovered
     * @param seeds the outage in seconds of the replications from 0 that have run; infinite for one that did not recover
     * @param tasks executes the independent runs, and its calls nest. It changes neither the runs nor the range.
     */
    public static RecoveryRange of(
            Scenario scenario, MeasuredOutage typical, List<Double> seeds, Rerun rerun, Tasks tasks) {
        return new RangeStudy(scenario, typical, seeds, once(rerun), tasks)
                .range(BRIEF_SEEDS, BRIEF_END_SEEDS, BRIEF_SUSPECTS);
    }

    private static Rerun once(Rerun rerun) {
        CaseRunner<RangeRun, MeasuredOutage> runs =
                new CaseRunner<>(each -> rerun.run(each.variation(), each.replication()));
        return (variation, replication) -> runs.run(new RangeRun(variation, replication));
    }

    /** Returns the range with more seeds than {@link #of}, and names more parameters. */
    public static RecoveryRange thorough(Scenario scenario, MeasuredOutage typical, List<Double> seeds, Rerun rerun) {
        return new RangeStudy(scenario, typical, seeds, once(rerun), Tasks.IN_TURN)
                .range(THOROUGH_SEEDS, THOROUGH_END_SEEDS, THOROUGH_SUSPECTS);
    }

    private RecoveryRange range(int minSeeds, int endSeeds, int maxSuspects) {
        addSeeds(minSeeds);
        for (RecoveryPhase phase : RecoveryPhase.values()) {
            varied.addAll(Variation.behind(phase, scenario));
        }
        varied.removeIf(id -> Variation.isStated(id, scenario));
        if (!RecoveryPhase.SUSPECT.isIn(typical.parts())) {
            varied.remove(
                    "health.window"); // A long window is costly to simulate, and health.sustain delays a drain further.
        }
        boolean demotionApart = !RecoveryPhase.REBUILD.isIn(typical.parts()) && varied.remove(DEMOTION);
        if (!varied.isEmpty()) {
            coverParameters(endSeeds);
            nameSuspects(maxSuspects);
        }
        if (demotionApart
                && Stream.of(RecoveryPhase.ELECT, RecoveryPhase.DNS).anyMatch(each -> each.isIn(typical.parts()))) {
            coverDemotion(endSeeds);
        }
        boolean noOutage = high == 0 && Collections.max(seeds) == 0;
        // The length of a backlog varies with the seed, and no parameter covers it.
        boolean backlog = RecoveryPhase.CATCH_UP.secondsIn(typical.parts()) > 2 * MINOR_SHARE * typical.seconds();
        // If no parameter moved the outage, the range so far is only the allowance for the seeds.
        boolean bySeeds = named.isEmpty() || 2 * (Collections.max(seeds) - Collections.min(seeds)) > high - low;
        if (noOutage || backlog || (seedsDiffer() && bySeeds)) {
            addSeeds(2 * BRIEF_SEEDS);
        }
        double stated = statedSeconds();
        double byParameters = high;
        coverSeeds(stated);
        low = runs.values().stream().map(MeasuredOutage::seconds).reduce(Math.max(low, stated), Math::min);
        double margin = marginSeconds();
        boolean orLess = low < margin && margin < high && Collections.min(seeds) > 0;
        return new RecoveryRange(
                orLess ? margin : low,
                Double.isFinite(high) ? (Double) high : null,
                List.copyOf(named),
                List.copyOf(varied),
                seeds.size(),
                null,
                orLess,
                differ(byParameters, high) ? Map.of() : slowEnd(stated));
    }

    /** Returns the time of the stated waits that every run of this study had. */
    private double statedSeconds() {
        List<MeasuredOutage> ended = new ArrayList<>(runs.values());
        ended.removeIf(each -> Double.isInfinite(each.seconds()));
        ended.add(typical);
        return new StatedWaits(scenario, ended)
                .seconds(ended.stream().map(MeasuredOutage::seconds).reduce(Collections.min(seeds), Math::min));
    }

    /** Returns the latency margin. A run with a shorter stall reports no outage, although service did stop. */
    private double marginSeconds() {
        return scenario.faults().stream()
                        .flatMap(each -> scenario.objectiveOf(each).stream())
                        .mapToLong(each -> LatencyMargin.nanos(each, scenario.settings()))
                        .min()
                        .orElse(LatencyMargin.strictestNanos(scenario))
                / 1e9;
    }

    /** Returns the values of the run that reached the slow end with the fewest changes; empty if a seed alone came as far. */
    private Map<String, String> slowEnd(double stated) {
        double slowest = runs.values().stream()
                .map(MeasuredOutage::seconds)
                .filter(each -> each <= high)
                .reduce(0.0, Math::max);
        double bySeeds = Math.max(typical.seconds(), Collections.max(seeds));
        return runs.entrySet().stream()
                .filter(each -> each.getValue().seconds() > bySeeds + LEAST_ALLOWANCE * (bySeeds - stated)
                        && !differ(each.getValue().seconds() - stated, slowest - stated))
                .min(Comparator.comparingInt((Map.Entry<RangeRun, MeasuredOutage> each) ->
                                each.getKey().variation.values().size())
                        .thenComparingDouble(each -> -each.getValue().seconds()))
                .map(each -> effectiveValues(each.getKey().variation, each.getValue()))
                .orElse(Map.of());
    }

    /** Returns the values that a run changed. Of several independent parameters, it keeps those whose phases moved much. */
    private Map<String, String> effectiveValues(Variation variation, MeasuredOutage outage) {
        Map<String, String> values = new LinkedHashMap<>(variation.values());
        values.entrySet()
                .removeIf(each -> each.getValue().equals(scenario.settings().text(each.getKey())));
        if (values.keySet().stream().map(Variation::coupled).distinct().count() > 1) {
            double most = values.keySet().stream().map(id -> weight(id, outage)).reduce(0.0, Math::max);
            values.keySet()
                    .removeIf(id -> Double.isInfinite(outage.seconds())
                            || Variation.coupled(id).stream()
                                    .allMatch(each -> weight(each, outage) <= MINOR_SHARE * most));
        }
        return values;
    }

    /** Makes the runs of some steps in advance. Each step works on a copy of this study, so a run counts only once this study reads it. */
    private <T> void prepare(List<T> steps, BiFunction<RangeStudy, T, ?> step) {
        RunScheduler.each(tasks, steps.size(), i -> {
            RangeStudy copy = new RangeStudy(scenario, typical, seeds, rerun, tasks);
            copy.varied.addAll(varied);
            return step.apply(copy, steps.get(i));
        });
    }

    private void addSeeds(int count) {
        prepare(
                IntStream.range(seeds.size(), count).boxed().toList(),
                (copy, seed) -> copy.outage(Variation.NONE, seed));
        while (seeds.size() < count) {
            seeds.add(outage(Variation.NONE, seeds.size()).seconds());
        }
    }

    private void cover(double seconds) {
        low = Math.min(low, seconds);
        high = Math.max(high, seconds);
    }

    /** Covers the seeds that were not run too. The low end is widened by a factor, so that it stays above the stated waits. */
    private void coverSeeds(double stated) {
        seeds.forEach(this::cover);
        double least = Math.min(typical.seconds(), Collections.min(seeds));
        // The typical outage can be the worst of hundreds of runs. It then says nothing about the gap below the fastest
        // of a few seeds.
        double slowestSeed = seeds.stream().filter(Double::isFinite).reduce(least, Math::max);
        double most = Math.max(typical.seconds(), slowestSeed);
        double widening = SEED_GAPS / seeds.size();
        // An outage that is shorter than its fault began late. With another seed, it can begin later still.
        double rest = variable(least) == 0 ? least - stated : Math.min(variable(least), least - stated);
        double spread = slowestSeed - least;
        if (differ(low, least)) {
            // The fast parameters already reach below the seeds. A long tail of slow seeds must not lower that end
            // further.
            double median = seeds.stream().sorted().toList().get(seeds.size() / 2);
            spread = Math.min(spread, median - least);
        }
        double factor = rest == 0 ? 1 : Math.min(1 - LEAST_ALLOWANCE, FastMath.pow(rest / (spread + rest), widening));
        cover(least - rest + rest * factor);
        cover(most + Math.max(LEAST_ALLOWANCE * variable(most), widening * (most - least)));
    }

    /** Returns an outage without the stated length of its fault, which gets no allowance. */
    private double variable(double seconds) {
        double stated = typical.statedSeconds(scenario);
        return differ(seconds, stated) && seconds < stated ? seconds : Math.max(0, seconds - stated);
    }

    private void coverParameters(int endSeeds) {
        List<Double> sorted = seeds.stream().sorted().toList();
        double least = Math.min(typical.seconds(), sorted.get(0));
        double median = sorted.get(sorted.size() / 2);
        double most = Math.max(typical.seconds(), sorted.get(sorted.size() - 1));
        boolean wide = Double.isFinite(most) && most > WIDE_SPREAD * least;
        int fastest = seedsDiffer() ? seeds.indexOf(sorted.get(0)) : 0;
        BiFunction<RangeStudy, Boolean, Double> end = (study, toSlow) -> study.end(
                toSlow,
                wide ? study.extremeSeed(List.copyOf(varied), toSlow, endSeeds) : toSlow ? middleSeed() : fastest);
        prepare(least == 0 ? List.of(true) : List.of(true, false), end);
        double slow = end.apply(this, true);
        double fast = least == 0 ? 0 : end.apply(this, false);
        List.of(least, most, slow, fast).forEach(this::cover);
        coverSlowEnd(slow);
        if (Double.isFinite(fast)) {
            cover(fast - Math.min(median - least, fastAllowance(fast)));
        }
        // A stall near the limit for a served request is no outage with most seeds.
        if (fast < UNNOTICED_LIMITS * scenario.settings().nanos("measure.served-within") / 1e9) {
            cover(0);
        }
    }

    /** Covers a run with slow parameters, and an allowance for the seeds that it did not have. */
    private void coverSlowEnd(double seconds) {
        double spread = Math.max(typical.seconds(), Collections.max(seeds))
                - Math.min(typical.seconds(), Collections.min(seeds));
        if (Double.isFinite(spread)) {
            cover(seconds
                    + Math.max(LEAST_ALLOWANCE * variable(seconds), Math.min(spread, MINOR_SHARE * variable(seconds))));
        }
    }

    /** Reads resume with the DNS update or with the return of the old writer, whichever is first. Each hides the other's slow end. */
    private void coverDemotion(int endSeeds) {
        varied.add(DEMOTION);
        List<String> dns = parameters(RecoveryPhase.DNS);
        List<String> ids = Stream.concat(dns.stream(), Stream.of(DEMOTION)).toList();
        double both = run(ids, true, middleSeed()).seconds();
        if (both > high && differ(both, run(dns, true, middleSeed()).seconds())) {
            named.add(DEMOTION);
            both = Math.max(
                    both, run(ids, true, extremeSeed(ids, true, endSeeds)).seconds());
        }
        cover(both + MINOR_SHARE * variable(both));
    }

    private int middleSeed() {
        return seedsDiffer() ? seeds.indexOf(seeds.stream().sorted().toList().get(seeds.size() / 2)) : 0;
    }

    /** Runs an end with several seeds, and returns the one that takes it furthest. The slow end tries those around the median. */
    private int extremeSeed(List<String> ids, boolean slow, int count) {
        Comparator<Integer> byEnd =
                Comparator.comparingDouble(each -> run(ids, slow, each).seconds());
        List<Integer> ranked = IntStream.range(0, seeds.size())
                .boxed()
                .sorted(Comparator.comparing(seeds::get))
                .toList();
        int from = slow ? (ranked.size() - count + 1) / 2 : 0;
        List<Integer> candidates = ranked.subList(from, from + count);
        prepare(candidates, (copy, each) -> copy.run(ids, slow, each));
        return Collections.max(candidates, slow ? byEnd : byEnd.reversed());
    }

    private static boolean differ(double one, double other) {
        return (1 + MINOR_SHARE) * Math.min(one, other) < Math.max(one, other);
    }

    private boolean seedsDiffer() {
        return differ(Collections.min(seeds), Collections.max(seeds));
    }

    /** Returns the outage with all parameters at their fast end, or with those of the phase that moves it most at their slow end. */
    private double end(boolean slow, int replication) {
        MeasuredOutage joint = run(List.copyOf(varied), slow, replication);
        if (differ(joint.seconds(), seeds.get(replication))
                && differ(joint.seconds(), outage(Variation.NONE, replication).seconds())) {
            varied.forEach(id -> suspects.add(new SuspectParameter(id, slow, replication, weight(id, joint))));
        }
        RecoveryPhase main = Collections.max(
                List.of(RecoveryPhase.values()), Comparator.comparingDouble(each -> movement(each, joint)));
        double byMain = movement(main, joint);
        double byOthers = joint.seconds() - typical.seconds() - byMain;
        if (!slow || parameters(main).isEmpty() || byOthers <= MINOR_SHARE * joint.seconds()) {
            return joint.seconds();
        }
        double alone = run(parameters(main), slow, replication).seconds();
        // If the phase hardly moves alone, it appeared only because of another parameter.
        return alone - typical.seconds() >= byMain / 2 ? alone : joint.seconds();
    }

    /** Returns the seconds by which another seed can shorten a run with fast parameters. */
    private double fastAllowance(double seconds) {
        return MINOR_SHARE * Math.max(0, Math.min(variable(seconds), seconds - statedSeconds()));
    }

    private MeasuredOutage run(List<String> parameters, boolean slow, int replication) {
        List<String> ids = new ArrayList<>(parameters);
        if (!slow
                && (varied.contains(PLANNED_DNS) || varied.contains("rds.dns-update"))
                && !Variation.isStated(DNS_CACHE, scenario)) {
            ids.add(DNS_CACHE);
        }
        return outage(Variation.toEnd(scenario, ids, slow), replication);
    }

    private MeasuredOutage outage(Variation variation, int replication) {
        return runs.computeIfAbsent(new RangeRun(variation, replication), key -> rerun.run(variation, replication));
    }

    /** Returns the seconds by which a phase is longer at an end. */
    private double movement(RecoveryPhase phase, MeasuredOutage end) {
        return phase.secondsIn(end.parts()) - phase.secondsIn(typical.parts());
    }

    private List<String> parameters(RecoveryPhase phase) {
        return phase.parameters().stream().filter(varied::contains).toList();
    }

    /** Returns the largest movement of a parameter's phases. It counts for little if the timer of another parameter ended the phase. */
    private double weight(String id, MeasuredOutage end) {
        double weight = 0;
        for (RecoveryPhase phase : RecoveryPhase.values()) {
            List<String> fired = Stream.concat(typical.timers().stream(), end.timers().stream())
                    .filter(phase.parameters()::contains)
                    .toList();
            if (phase.parameters().contains(id)) {
                double share = fired.isEmpty() || fired.contains(id) ? 1 : MINOR_SHARE;
                weight = Math.max(weight, share * Math.abs(movement(phase, end)));
            }
        }
        return weight;
    }

    /** Varies the likeliest parameters alone, and names those that move the outage. */
    private void nameSuspects(int limit) {
        suspects.sort(Comparator.comparingDouble(each -> -each.weight));
        prepare(certainSuspects(limit), RangeStudy::alone);
        int tried = 0;
        for (SuspectParameter each : suspects) {
            if (!named.isEmpty() && (tried >= limit || each.weight == 0)) {
                return;
            }
            if (named.contains(each.id) || (each.weight == 0 && !unlikelySuspectsMatter(each.slow, each.replication))) {
                continue;
            }
            tried++;
            double alone = alone(each);
            cover(alone);
            if (each.slow) {
                coverSlowEnd(alone);
            }
            // The caller's own run of this seed may have had another load.
            if (differ(alone, outage(Variation.NONE, each.replication).seconds())) {
                named.addAll(coupled(each));
            }
        }
    }

    /** Returns the suspects that are tried whatever those before them show. */
    private List<SuspectParameter> certainSuspects(int limit) {
        List<SuspectParameter> certain = new ArrayList<>();
        Set<String> nameable = new LinkedHashSet<>();
        for (SuspectParameter each : suspects.subList(0, Math.min(limit, suspects.size()))) {
            if (each.weight > 0 && !nameable.contains(each.id)) {
                certain.add(each);
            }
            nameable.addAll(coupled(each));
        }
        return certain;
    }

    private List<String> coupled(SuspectParameter suspect) {
        return Variation.coupled(suspect.id).stream().filter(varied::contains).toList();
    }

    /** Returns the outage in seconds with only this parameter at its end. */
    private double alone(SuspectParameter suspect) {
        return outage(Variation.toEnd(scenario, coupled(suspect), suspect.slow), suspect.replication)
                .seconds();
    }

    /** Varies together the parameters whose phases did not move. If the outage stays, none of them needs a run of its own. */
    private boolean unlikelySuspectsMatter(boolean slow, int replication) {
        List<String> unlikely = suspects.stream()
                .filter(each -> each.slow == slow && each.weight == 0)
                .map(SuspectParameter::id)
                .toList();
        double together =
                outage(Variation.toEnd(scenario, unlikely, slow), replication).seconds();
        return differ(together, outage(Variation.NONE, replication).seconds());
    }
}
