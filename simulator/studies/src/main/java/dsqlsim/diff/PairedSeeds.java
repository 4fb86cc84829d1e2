package dsqlsim.diff;

import dsqlsim.confirm.SeedTest;
import dsqlsim.diff.ComparisonBasis.PairedRuns;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.Confirmation;
import dsqlsim.report.PairedSample;
import dsqlsim.report.RunResult;
import dsqlsim.run.Repetition;
import dsqlsim.run.Runs;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.SeedSeries;
import dsqlsim.scenario.Scenario;
import dsqlsim.significance.SummedDowntime;
import dsqlsim.yaml.FileValue;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Runs two scenarios with the same 20 seeds, within one budget of events. The number of threads has no effect. */
public final class PairedSeeds {
    /** The number of seeds that a comparison needs to find no regression. */
    public static final int PAIRS = Confirmation.ENOUGH_RUNS;

    /** The keys and settings that do not change what a run with a given seed does. */
    private static final Set<String> NEUTRAL_KEYS =
            Set.of("name", "question", "seed", "repeat", "precision", SeedTest.BUDGET);

    /** The budget that an unknown answer names has this much room, because other seeds can take more events. */
    private static final double BUDGET_MARGIN = 1.5;

    private final IntFunction<Scenario> first;
    private final IntFunction<Scenario> second;
    private final SeedSeries seeds;
    private final long budgetEvents;
    private final Options options;
    private final List<PairedRun> runsA = new ArrayList<>();
    private final List<PairedRun> runsB = new ArrayList<>();
    private long spentEvents;

    private record PairedRun(Repetition.Kept kept, Optional<SummedDowntime> downtime, long events) {
        static PairedRun of(int pair, Trial trial) {
            return new PairedRun(
                    Repetition.Kept.of(pair, trial),
                    SummedDowntime.of(trial.faults(), trial.limits().seconds()),
                    trial.limits().events());
        }
    }

    /** Each function returns the scenario of a pair, by its number. The other seeds derive from {@code seed}. */
    public PairedSeeds(
            IntFunction<Scenario> first, IntFunction<Scenario> second, long seed, long budgetEvents, Options options) {
        this.first = first;
        this.second = second;
        this.seeds = SeedSeries.repeated(seed, PAIRS).confirming();
        this.budgetEvents = budgetEvents;
        this.options = options;
    }

    /** Returns true if two scenario files state the same system, load, faults and limits, after their overrides. */
    public static boolean areEqual(Scenario a, Scenario b) {
        List<FileValue> values = decisive(a.source().stated());
        return !values.isEmpty() && values.equals(decisive(b.source().stated()));
    }

    private static List<FileValue> decisive(FileValue file) {
        List<FileValue> values = new ArrayList<>(file.children());
        values.remove(file.get("settings"));
        values.addAll(file.get("settings").children());
        values.removeIf(each -> NEUTRAL_KEYS.contains(each.key()));
        return values;
    }

    /** Makes one run of a pair. No other method of this class simulates. */
    Trial simulate(Scenario scenario, int pair, Options how) {
        return Runs.trial(scenario, scenario.topology().design(), seeds.seed(pair), how.among(seeds));
    }

    /** Takes the first pair from a caller that has made it. The budget does not cover it. */
    void start(Trial a, Trial b) {
        runsA.add(PairedRun.of(0, a));
        runsB.add(PairedRun.of(0, b));
    }

    /**
     * Adds pairs until there are 20, or until the budget ends.
     *
     * @param statedA an earlier result of the first scenario, which predicts the events of its runs
     * @param progress receives the finished share of the 20 pairs
     */
    public PairedRuns run(RunResult statedA, RunResult statedB, Tasks tasks, @Nullable DoubleConsumer progress)
            throws InterruptedException {
        int given = runsA.size();
        long statedEvents = statedA.run().events() + statedB.run().events();
        for (int batch = nextBatch(statedEvents); batch > 0; batch = nextBatch(statedEvents)) {
            add(batch, tasks, progress);
        }
        int pairs = runsA.size();
        Long deciding =
                pairs == PAIRS ? null : roundedUp(BUDGET_MARGIN * (PAIRS - given) * eventsPerPair(statedEvents));
        List<Integer> listed = IntStream.range(0, pairs)
                .filter(i -> runsA.get(i).downtime.isPresent()
                        && runsB.get(i).downtime.isPresent())
                .boxed()
                .toList();
        return new PairedRuns(
                pairs == 0 ? statedA : Repetition.merged(keptA()),
                pairs == 0 ? statedB : Repetition.merged(keptB()),
                listed.stream().map(i -> runsA.get(i).downtime.orElseThrow()).toList(),
                listed.stream().map(i -> runsB.get(i).downtime.orElseThrow()).toList(),
                new PairedSample(pairs, deciding));
    }

    /** A batch at most doubles the pairs, because their events are known only after they have run. */
    private int nextBatch(long statedEvents) {
        int wanted = Math.min(PAIRS - runsA.size(), Math.max(1, runsA.size()));
        return Math.clamp((budgetEvents - spentEvents) / eventsPerPair(statedEvents), 0, wanted);
    }

    private long eventsPerPair(long statedEvents) {
        long events = 0;
        for (int i = 0; i < runsA.size(); i++) {
            events += runsA.get(i).events + runsB.get(i).events;
        }
        return Math.max(1, runsA.isEmpty() ? statedEvents : events / runsA.size());
    }

    private void add(int pairs, Tasks tasks, @Nullable DoubleConsumer progress) throws InterruptedException {
        int from = runsA.size();
        List<PairedRun> made = tasks.map(
                2 * pairs,
                i -> {
                    int pair = from + i / 2;
                    Scenario scenario = (i % 2 == 0 ? first : second).apply(pair);
                    return PairedRun.of(pair, simulate(scenario, pair, options));
                },
                progress == null ? null : done -> progress.accept((from + done * pairs) / PAIRS));
        for (int i = 0; i < made.size(); i++) {
            (i % 2 == 0 ? runsA : runsB).add(made.get(i));
            spentEvents += made.get(i).events;
        }
    }

    private static long roundedUp(double events) {
        return new BigDecimal(events, new MathContext(2, RoundingMode.UP)).longValue();
    }

    List<Repetition.Kept> keptA() {
        return runsA.stream().map(PairedRun::kept).toList();
    }

    List<Repetition.Kept> keptB() {
        return runsB.stream().map(PairedRun::kept).toList();
    }
}
