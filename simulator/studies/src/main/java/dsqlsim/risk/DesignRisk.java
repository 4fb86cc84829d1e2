package dsqlsim.risk;

import dsqlsim.evidence.CaseRunner;
import dsqlsim.parallel.Parallel;
import dsqlsim.random.Randomness;
import dsqlsim.risk.EpisodeKind.EpisodeFigures;
import dsqlsim.risk.EpisodeOutcome.AwayTime;
import dsqlsim.risk.EpisodeOutcome.LastingOutage;
import dsqlsim.risk.Episodes.Hazard;
import dsqlsim.risk.StratifiedSums.Stratum;
import dsqlsim.significance.Significance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import org.apache.commons.math3.util.FastMath;

/**
 * The risk of one system. Its times of trouble are put into strata by what fails in them; how often each occurs is computed, and
 * what it does to users is measured in runs, most of them where most time and most failures stand behind one.
 *
 * <p>What lasts for longer than it takes until nothing changes any more for users is run for no longer than that; see {@link
 * EpisodeOutcome#in}.
 */
public final class DesignRisk {
    private static final double CLOSE_SECONDS = 1;
    private static final double PATIENCE_SECONDS = 30;
    private static final double WATCHED_LEAST = 20;
    /** A kind with less than this share of all minutes is not run again to see what a change saves. */
    private static final double WORTH_A_RUN = 0.1;
    /** A smaller share of the minutes is not told. */
    private static final double WORTH_A_WORD = 1e-3;
    /** A saving is tested after each of these numbers of paired runs. */
    private static final List<Integer> SAVING_PAIRS = List.of(4, 8, 16);
    /** The one-sided level of each of those tests. */
    private static final double SAVING_LEVEL = 0.01;

    /** A system to which something happens. */
    @FunctionalInterface
    public interface FailingSystem {
        /** The outcome of an episode, with the seconds after the last repair; {@code key} keys all that is left to chance. */
        EpisodeOutcome suffer(Episode episode, double watched, long key);

        /** Returns the outcome of a run that keeps its full load while any failure lasts. */
        default EpisodeOutcome sufferAtFullLoad(Episode episode, double watched, long key) {
            return suffer(episode, watched, key);
        }

        /** Repeats a run that had a lasting outage, and returns that outage after replays have tested its cause. */
        default LastingOutage testCause(EpisodeRun run) {
            return run.on(this).lasting();
        }
    }

    /**
     * The size of the study.
     *
     * @param runs at least one for each source of failures, whatever this says
     * @param settledSeconds so long a stretch without changes is run at most
     * @param watchedSeconds so long users may be away after the last repair
     * @param onsetSeconds by hazard, the time by which a timer that its failure starts can stop service
     */
    public record Effort(int runs, double settledSeconds, double watchedSeconds, Map<Integer, Double> onsetSeconds) {}

    /**
     * The figures of a year.
     *
     * @param minutesAway for which users of any region were away
     * @param anyLost the probability that any acknowledged commit is lost
     * @param longer the probability of a time away that is longer, for each of the times that were asked for
     */
    public record Year(Estimate minutesAway, Estimate commitsLost, Estimate anyLost, List<Estimate> longer) {}

    private record PlannedRun(EpisodeKind kind, Episode episode, long key) {}

    private final List<Hazard> hazards;
    private final LengthLaw[] lengths;
    /** The test of a saving asks for many runs again. */
    private final CaseRunner<EpisodeRun, EpisodeOutcome> runner;

    private final FailingSystem system;
    private final Function<EpisodeRun, LastingOutage> causeTest;
    private final long seed;
    private final Effort effort;
    /** The samples of annual downtime with which every changed system is compared. */
    private final List<Double> unchangedMinutes = new ArrayList<>();

    private final Episodes usual;
    private List<EpisodeKind> kinds;
    /** The hazards whose first run was long, and had an outage that only the repair ended. */
    private final Set<Integer> lasting = new LinkedHashSet<>();

    /** The keys of the first runs. Looked up, never iterated. */
    private final Set<Long> pilotKeys = new LinkedHashSet<>();

    /** By hazard, the one run that outlasts its {@link Effort#onsetSeconds}. Looked up, never iterated. */
    private final Map<Integer, EpisodeOutcome> pastOnset = new HashMap<>(); // Looked up, never iterated.

    private double settled;
    private double watched;

    /** Of a system that these sources of failures strike; {@code seed} governs every draw. */
    public DesignRisk(List<Hazard> hazards, FailingSystem system, long seed, Effort effort) {
        this.hazards = List.copyOf(hazards);
        Map<String, LengthLaw> laws = new LinkedHashMap<>(); // Most places fail for as long as others.
        this.lengths = hazards.stream()
                .map(each -> laws.computeIfAbsent(each.lasts().toString(), text -> LengthLaw.of(each.lasts())))
                .toArray(LengthLaw[]::new);
        this.runner = new CaseRunner<>(run -> run.on(system));
        this.system = (episode, seconds, key) -> runner.run(new EpisodeRun(episode, seconds, key, false));
        this.causeTest = system::testCause;
        this.seed = Randomness.key(seed, "risk");
        this.effort = effort;
        this.usual = new Episodes(hazards, lengths, 1);
        this.settled = effort.settledSeconds;
        this.watched = effort.watchedSeconds;
        this.kinds = kinds();
    }

    private List<EpisodeKind> kinds() {
        List<EpisodeKind> all = new ArrayList<>();
        for (int one = 0; one < hazards.size(); one++) {
            all.add(EpisodeKind.alone(one, true, seed));
            all.add(EpisodeKind.alone(one, false, seed));
            for (int other = one; other < hazards.size(); other++) {
                all.add(EpisodeKind.meeting(one, other, seed));
            }
        }
        return all;
    }

    // ---- runs

    /** Runs it on so many threads, which never shows in what comes of it. */
    public DesignRisk run(int threads, DoubleConsumer progress) throws InterruptedException {
        int runs = Math.max(effort.runs, hazards.size());
        List<PlannedRun> first = new ArrayList<>();
        Set<String> begun = new LinkedHashSet<>();
        for (int i = 0; i < hazards.size(); i++) {
            if (begun.add(hazards.get(i).kind())) {
                first.add(task(most(i), 0));
            }
        }
        List<Observed> seen = run(first, threads, progress, 0, runs);
        first.forEach(each -> pilotKeys.add(each.key));
        noteLasting(seen);
        watched = Math.min(effort.watchedSeconds, 2 * lastAfterRepair(seen) + WATCHED_LEAST);
        settled = settledAfter(seen);
        kinds = kinds();
        for (Observed each : seen) {
            boolean lasting = each.episode().length() > settled;
            kindOf(each.episode().failures().get(0).hazard(), lasting).observed.add(each);
        }
        List<PlannedRun> others = planned(runs - first.size());
        int unseen = hazards.size() - first.size(); // The plan begins with one run of each remaining hazard.
        noteLasting(observe(others.subList(0, unseen), threads, progress, first.size(), runs));
        observe(others.subList(unseen, others.size()), threads, progress, hazards.size(), runs);
        return this;
    }

    private List<Observed> observe(List<PlannedRun> tasks, int threads, DoubleConsumer progress, int done, int all)
            throws InterruptedException {
        List<Observed> found = run(tasks, threads, progress, done, all);
        for (int i = 0; i < tasks.size(); i++) {
            tasks.get(i).kind.observed.add(found.get(i));
        }
        return found;
    }

    private void noteLasting(List<Observed> firstRuns) {
        for (Observed each : firstRuns) {
            if (each.unrepaired() == null && each.outcome().goesOnIn(each.episode())) {
                lasting.add(each.episode().failures().get(0).hazard());
            }
        }
    }

    /** Of the episodes in which a source alone fails the short ones or the long ones, whichever weighs more. */
    private EpisodeKind most(int hazard) {
        return kinds.stream()
                .filter(each -> each.single() && each.one == hazard)
                .max(Comparator.comparingDouble(this::stake))
                .orElseThrow();
    }

    private static double lastAfterRepair(List<Observed> seen) {
        return seen.stream()
                .flatMapToDouble(each -> each.outcome().away().stream()
                        .mapToDouble(away ->
                                Math.max(0, away.to() - each.outcome().run().length())))
                .max()
                .orElse(0);
    }

    private EpisodeKind kindOf(int hazard, boolean lasting) {
        List<EpisodeKind> both = kinds.stream()
                .filter(each -> each.single() && each.one == hazard)
                .toList();
        return both.get(lasting ? 0 : 1);
    }

    private List<Observed> run(List<PlannedRun> tasks, int threads, DoubleConsumer progress, int done, int all)
            throws InterruptedException {
        DoubleConsumer share =
                progress == null ? null : part -> progress.accept((done + part * tasks.size()) / Math.max(1, all));
        return Parallel.map(tasks.size(), threads, i -> observed(tasks.get(i), done == 0), share);
    }

    /** Repeats a run with the longest stretches if an outage lasted to the end of a shorter one, unless the first long run showed the same. */
    private Observed observed(PlannedRun task, boolean pilot) {
        Episode held = task.episode.held(settled);
        EpisodeOutcome outcome = runner.run(new EpisodeRun(held, watched, task.key, pilot));
        boolean standsForLonger = pilot || task.episode.length() > settled;
        if (task.kind.single()
                && standsForLonger
                && outcome.lasting() == null
                && effort.onsetSeconds.containsKey(task.kind.one)
                && pastOnset(task.kind.one).lasting() != null) {
            return new Observed(task.episode, pastOnset(task.kind.one), null, false);
        }
        boolean usual = task.episode.failures().stream().allMatch(each -> lasting.contains(each.hazard()));
        boolean followed = task.kind.single() && !outcome.interrupted().isEmpty();
        if (settled < effort.settledSeconds && !usual && !followed && outcome.goesOnIn(task.episode)) {
            outcome = system.suffer(task.episode.held(effort.settledSeconds), effort.watchedSeconds, task.key);
        }
        Observed observed = Observed.followed(system, task.episode, outcome, standsForLonger, watched, task.key);
        Episode longer = task.episode.held(effort.settledSeconds);
        if (observed.unrepaired() != null
                && task.episode.length() < observed.recoverySeconds()
                && outcome.run().length() < longer.length()) {
            // The repair falls into the recovery. The longer run shows whether an ordered recovery continues after it.
            outcome = system.suffer(longer, effort.watchedSeconds, task.key);
            return new Observed(task.episode, outcome, observed.unrepaired(), false);
        }
        return observed;
    }

    /** Returns a run in which a failure outlasts the timer that it starts. All episodes share this expensive run. */
    private synchronized EpisodeOutcome pastOnset(int hazard) {
        Episode episode = Episode.of(hazard, effort.onsetSeconds.get(hazard) + effort.watchedSeconds);
        return pastOnset.computeIfAbsent(
                hazard, _ -> system.suffer(episode, effort.watchedSeconds, Randomness.key(seed, hazard)));
    }

    /** Twice the time after which nothing changed any more for users while something was failed, and half a minute. */
    private double settledAfter(List<Observed> seen) {
        double latest = 0;
        for (Observed each : seen) {
            if (each.unrepaired() != null && lastAfterRepair(List.of(each)) > PATIENCE_SECONDS) {
                return effort.settledSeconds; // A recovery outlasts the repair once it has been ordered.
            }
            if (each.outcome().diverges()) {
                return effort.settledSeconds; // Conflicts grow faster than a partition, so they must be measured.
            }
            double end = each.outcome().run().length() - CLOSE_SECONDS;
            for (AwayTime away : each.outcome().away()) {
                latest = Math.max(latest, away.from() < end ? away.from() : 0);
                latest = Math.max(latest, away.to() < end ? away.to() : 0);
            }
        }
        return Math.min(effort.settledSeconds, 2 * latest + PATIENCE_SECONDS);
    }

    /**
     * Gives so many runs to the kinds of which each stands for most. What the runs so far showed plays no part: who runs again what went wrong and
     * leaves what went well finds too little. Failures that meet get the square root of their share, for they are of another kind, and few.
     */
    private List<PlannedRun> planned(int runs) {
        double[] stakes = kinds.stream().mapToDouble(this::stake).toArray();
        double all = Arrays.stream(stakes).sum();
        double meeting = kinds.stream()
                .filter(each -> !each.single())
                .mapToDouble(this::stake)
                .sum();
        for (int i = 0; i < stakes.length; i++) {
            stakes[i] *= kinds.get(i).single() ? 1 : Math.sqrt(all / meeting);
        }
        int[] counts = kinds.stream().mapToInt(each -> each.observed.size()).toArray();
        List<PlannedRun> tasks = new ArrayList<>();
        for (int i = 0; i < hazards.size(); i++) {
            int hazard = i;
            boolean unseen = kinds.stream().allMatch(each -> each.observed.isEmpty() || each.one != hazard);
            int kind = kinds.indexOf(most(i));
            if (unseen) {
                tasks.add(task(kinds.get(kind), counts[kind]++));
            }
        }
        while (tasks.size() < runs) {
            int most = 0;
            for (int i = 1; i < stakes.length; i++) {
                most = stakes[i] / (counts[i] + 0.5) > stakes[most] / (counts[most] + 0.5) ? i : most;
            }
            tasks.add(task(kinds.get(most), counts[most]++));
        }
        return tasks;
    }

    /** The share that a kind has in all that could go wrong, by time and by number. */
    private double stake(EpisodeKind kind) {
        double seconds = 0;
        double number = 0;
        for (Hazard each : hazards) {
            seconds += each.perYear() * each.lasts().mean() / 1e9;
            number += each.perYear();
        }
        return kind.seconds(usual, settled) / seconds + kind.number(usual, settled) / number;
    }

    /** A first run can move to the kind of the long failures. Its successor needs another key, or a rare miss would count twice. */
    private PlannedRun task(EpisodeKind kind, int run) {
        long key = kind.key(run);
        return new PlannedRun(
                kind, kind.drawn(run, usual, settled), pilotKeys.contains(key) ? Randomness.key(key, "again") : key);
    }

    // ---- figures

    /** Returns the number of runs behind the annual figures. */
    public int runs() {
        return kinds.stream().mapToInt(each -> each.runs().size()).sum();
    }

    /** Returns the stratified runs, from which {@link RiskFindings} reads the worst cases and the gaps. */
    RiskFindings findings() {
        return new RiskFindings(
                hazards,
                kinds,
                usual,
                settled,
                effort.settledSeconds,
                this::testedCause,
                this::kindOf,
                (episode, key) -> observed(
                        new PlannedRun(
                                kindOf(episode.failures().get(0).hazard(), episode.length() > settled), episode, key),
                        false));
    }

    /** Returns the lasting outage of a run, after replays have tested its cause. */
    private LastingOutage testedCause(EpisodeOutcome outcome) {
        return runner.inputsOf(outcome)
                .filter(_ -> outcome.lasting().replayable())
                .map(causeTest)
                .orElse(outcome.lasting());
    }

    /** A year with {@code factor} times as many failures, and how likely times away are that are longer than these, in seconds. */
    public Year year(double factor, double[] longerThan) {
        Episodes episodes = factor == 1 ? usual : new Episodes(hazards, lengths, factor);
        Estimate[] all = new StratifiedSums(strata(episodes, longerThan).stream()
                        .filter(each -> each.weight() > 0)
                        .toList())
                .estimates(Randomness.key(seed, "bounds"));
        // No episode begins while another lasts, so that the first of a year comes a little sooner than their number
        // says.
        double sooner = 1 / episodes.idle();
        List<Estimate> longer = new ArrayList<>();
        for (int i = 0; i < longerThan.length; i++) {
            longer.add(likely(all[EpisodeFigures.LONGER + i], sooner));
        }
        return new Year(
                all[EpisodeFigures.AWAY].map(seconds -> seconds / 60),
                all[EpisodeFigures.LOST],
                likely(all[EpisodeFigures.ANY_LOST], sooner),
                longer);
    }

    /** The strata that occur. */
    private List<Stratum> strata(Episodes episodes, double[] longerThan) {
        double longer = longer(episodes);
        List<Stratum> all = kinds.stream()
                .map(each -> each.stratum(episodes, settled, effort.watchedSeconds, longer, longerThan))
                .toList();
        List<Stratum> guessed = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Stratum each = all.get(i);
            boolean known = each.weight() == 0 || !each.samples().isEmpty();
            guessed.add(known ? each : new Stratum(each.weight(), List.of(), each.worst(), guess(i, all)));
        }
        return guessed;
    }

    /** How long something is failed is known, so that drawn episodes of several failures can be held against that. */
    private double longer(Episodes episodes) {
        double left = Episodes.YEAR_SECONDS * (1 - episodes.idle());
        double sampled = 0;
        for (EpisodeKind each : kinds) {
            left -= each.single() ? each.seconds(episodes, settled) : 0;
            sampled += each.sampledSeconds(episodes);
        }
        return Math.max(0.5, Math.min(2, left / sampled));
    }

    /** What was not run is taken to be as others of its kind: as the same failure if it is a single one, else as the others that meet. */
    private double[] guess(int which, List<Stratum> all) {
        double[] guess = new double[all.get(which).worst().length];
        double weight = 0;
        for (int i = 0; i < all.size(); i++) {
            Stratum like = all.get(i);
            boolean alike = kinds.get(which).single()
                    ? kinds.get(i).single() && kinds.get(i).one == kinds.get(which).one
                    : !kinds.get(i).single();
            if (alike && !like.samples().isEmpty()) {
                weight += like.weight();
                for (int f = 0; f < guess.length; f++) {
                    guess[f] += like.weight() * like.mean()[f];
                }
            }
        }
        for (int f = 0; f < guess.length; f++) {
            guess[f] = weight == 0 ? 0 : Math.min(all.get(which).worst()[f], guess[f] / weight);
        }
        return guess;
    }

    /** The probability that something occurs in a year, given how often it does. */
    private static Estimate likely(Estimate yearly, double sooner) {
        return new Estimate(yearly.mean(), yearly.low(), yearly.high() * sooner).map(each -> -FastMath.expm1(-each));
    }

    /**
     * Returns the minutes a year that another system saves, or 0 if chance can explain them. Both systems repeat the kinds of failures that
     * cause most downtime, with common random numbers.
     */
    public double saved(FailingSystem other, int threads) throws InterruptedException {
        List<Stratum> strata = strata(usual, new double[0]);
        double all = strata.stream().mapToDouble(DesignRisk::seconds).sum();
        List<EpisodeKind> most = new ArrayList<>();
        for (int i = 0; i < strata.size(); i++) {
            if (!kinds.get(i).observed.isEmpty() && seconds(strata.get(i)) > WORTH_A_RUN * all) {
                most.add(kinds.get(i));
            }
        }
        List<Double> changed = new ArrayList<>();
        for (int pairs : SAVING_PAIRS) {
            extend(unchangedMinutes, pairs, system, most, threads);
            extend(changed, pairs, other, most, threads);
            List<Double> savings = Significance.differences(changed, unchangedMinutes);
            double chance = Significance.pValue(savings);
            if (chance < SAVING_LEVEL) {
                return Significance.statistics(savings).getMean();
            } else if (chance > 1.0 / pairs) {
                break; // Further pairs are unlikely to show a saving.
            }
        }
        return 0;
    }

    /** Extends a list to {@code count} samples of the annual downtime that some kinds of failures cause. */
    private void extend(List<Double> minutes, int count, FailingSystem of, List<EpisodeKind> causes, int threads)
            throws InterruptedException {
        int done = minutes.size();
        minutes.addAll(Parallel.map(
                Math.max(0, count - done),
                threads,
                i -> causes.stream()
                                .mapToDouble(kind -> annualSeconds(of, kind, done + i))
                                .sum()
                        / 60,
                null));
    }

    private double annualSeconds(FailingSystem of, EpisodeKind kind, int run) {
        Observed seen = kind.observed.get(run % kind.observed.size());
        EpisodeOutcome outcome = of.suffer(seen.outcome().run(), watched, kind.key(run));
        boolean isLong = seen.episode().length() > settled;
        return seconds(
                alone(kind.showing(Observed.followed(of, seen.episode(), outcome, isLong, watched, kind.key(run)))));
    }

    private Stratum alone(EpisodeKind kind) {
        return kind.stratum(usual, settled, effort.watchedSeconds, 1, new double[0]);
    }

    private static double seconds(Stratum stratum) {
        return stratum.weight() == 0 ? 0 : stratum.weight() * stratum.mean()[EpisodeFigures.AWAY];
    }

    /** Minutes a year by what fails, the largest first; failures that meet by chance are told apart. */
    public Map<String, Double> causes() {
        return minutes((kind, stratum) -> Map.of(
                kind.single() ? hazards.get(kind.one).name() : "overlapping failures",
                stratum.mean()[EpisodeFigures.AWAY]));
    }

    /** Minutes a year by what the times away are spent on, the largest first. */
    public Map<String, Double> parts() {
        return minutes((kind, stratum) -> {
            Map<String, Double> seconds = new LinkedHashMap<>();
            List<Observed> runs = kind.runs();
            for (int i = 0; i < stratum.samples().size(); i++) {
                double away = stratum.samples().get(i)[EpisodeFigures.AWAY]
                        / stratum.samples().size();
                if (away > 0) {
                    runs.get(i)
                            .recovery()
                            .shares(away * stratum.samples().size())
                            .forEach((part, share) -> seconds.merge(part, share * away, Double::sum));
                }
            }
            return seconds;
        });
    }

    private Map<String, Double> minutes(java.util.function.BiFunction<EpisodeKind, Stratum, Map<String, Double>> of) {
        Map<String, Double> minutes = new LinkedHashMap<>();
        List<Stratum> strata = strata(usual, new double[0]);
        for (EpisodeKind kind : kinds) {
            Stratum stratum = strata.get(kinds.indexOf(kind));
            if (stratum.weight() > 0) {
                of.apply(kind, stratum)
                        .forEach((name, seconds) -> minutes.merge(name, seconds * stratum.weight() / 60, Double::sum));
            }
        }
        double all = minutes.values().stream().mapToDouble(Double::doubleValue).sum();
        Map<String, Double> sorted = new LinkedHashMap<>();
        minutes.entrySet().stream()
                .filter(each -> each.getValue() > WORTH_A_WORD * all)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .forEach(each -> sorted.put(each.getKey(), each.getValue()));
        return sorted;
    }
}
