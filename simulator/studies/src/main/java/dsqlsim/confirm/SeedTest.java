package dsqlsim.confirm;

import dsqlsim.evidence.DuplicateBan;
import dsqlsim.evidence.ShareTest;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.Confirmation.WorstSeed;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.conclude.RunLimits;
import dsqlsim.run.conclude.RunLimits.LimitReading;
import dsqlsim.run.play.Experiment;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Adds runs to the stated runs of a scenario until each limit is decided, or a budget ends. The number of threads has no effect. */
public final class SeedTest {
    /** The parameter that holds the events that further runs may use. */
    public static final String BUDGET = "measure.confirm-budget";

    /** A lower {@code measure.pass-share} gives a study a first look. It must not let one seed pass a run. */
    private static final double LEAST_SHARE = 0.95;

    private final Scenario scenario;
    private final long seed;
    private final double required;
    private final int statedRuns;
    private final List<FurtherRun> runs = new ArrayList<>();
    private final List<LimitTest> tests = new ArrayList<>();
    private long spentEvents;

    /**
     * Prepares the test.
     *
     * @param stated the limits of the stated runs, in their order
     * @param asked selects the limits to judge
     */
    public SeedTest(Scenario scenario, long seed, List<RunLimits> stated, Predicate<StatedLimit> asked) {
        this.scenario = scenario;
        this.seed = seed;
        this.required = Math.max(LEAST_SHARE, ShareTest.required(scenario.settings()));
        this.statedRuns = stated.size();
        stated.forEach(each -> runs.add(new FurtherRun(each, null)));
        List<StatedLimit> bans = new DuplicateBan(scenario).limits();
        stated.getFirst().readings().stream()
                .map(LimitReading::limit)
                .filter(asked)
                .distinct()
                .forEach(limit -> tests.add(new LimitTest(
                        stated.stream().map(run -> reading(run, limit)).toList(), required, bans.contains(limit))));
    }

    /** Returns the events that the further runs of a command may use. */
    public static long budget(Scenario scenario) {
        return (long) scenario.settings().number(BUDGET);
    }

    private LimitReading reading(RunLimits run, StatedLimit limit) {
        return FurtherRun.reading(run, limit, runs.getFirst().limits());
    }

    /** Returns true if the stated runs meet every limit on harm clearly. */
    public static boolean isClear(List<RunLimits> stated) {
        return stated.stream()
                .flatMap(each -> each.readings().stream())
                .allMatch(each -> each.clear() && each.verdict() == Verdict.MET);
    }

    /** Returns true if a limit that is asked for needs further evidence. */
    public boolean isNeeded() {
        return !tested().isEmpty();
    }

    private List<LimitTest> tested() {
        return tests.stream().filter(LimitTest::needsEvidence).toList();
    }

    /** Returns the events of the further runs so far. */
    public long spentEvents() {
        return spentEvents;
    }

    /** Makes the further runs. {@code progress} receives the finished share of the runs that a pass needs, and may be null. */
    public Confirmation run(long budget, Tasks tasks, @Nullable DoubleConsumer progress) throws InterruptedException {
        for (int needed = neededRuns(budget); needed > 0; needed = neededRuns(budget)) {
            int from = runs.size();
            // A miss can end the test at any run, so a batch at most doubles the work so far.
            int batch = Math.min(needed, Math.max(2, from));
            double all = from + needed;
            DoubleConsumer ofBatch = progress == null ? null : done -> progress.accept((from + done * batch) / all);
            for (FurtherRun run : tasks.map(batch, i -> FurtherRun.of(scenario, seed, from + i), ofBatch)) {
                spentEvents += run.limits().events();
                if (tested().stream().anyMatch(each -> each.verdict() == null)) {
                    runs.add(run);
                    tests.forEach(each -> each.add(reading(run.limits(), each.limit())));
                }
            }
        }
        double runSeconds = runs.getFirst().limits().seconds();
        return confirmation(
                tested().stream().map(each -> each.result(runSeconds)).toList());
    }

    /** Returns the further runs after which the test can end with a pass, as far as the budget allows them. */
    private int neededRuns(long budget) {
        int needed = tested().stream()
                .filter(each -> each.verdict() == null)
                .mapToInt(each -> Math.max(1, each.runsToNextPass()))
                .max()
                .orElse(0);
        long perRun = runs.size() == statedRuns
                ? runs.getFirst().limits().events()
                : spentEvents / (runs.size() - statedRuns);
        return (int) Math.min(needed, Math.max(0, budget - spentEvents) / Math.max(1, perRun));
    }

    /** Returns the verdicts of the doubts about chance on the limits that all stated runs meet. It makes no run. */
    public Confirmation byDoubts() {
        return confirmation(tested().stream()
                .filter(each -> each.count(Verdict.MISSED) + each.count(Verdict.UNKNOWN) == 0)
                .map(LimitTest::byDoubts)
                .toList());
    }

    private Confirmation confirmation(List<ConfirmedLimit> limits) {
        Verdict verdict = VerdictRules.worst(
                Verdict.MET,
                VerdictRules.worst(limits.stream().map(ConfirmedLimit::verdict).toList()));
        long missed = runs.stream()
                .filter(run -> limits.stream()
                        .anyMatch(each -> reading(run.limits(), each.limit()).verdict() == Verdict.MISSED))
                .count();
        Confirmation all = new Confirmation(verdict, runs.size(), (int) missed, required, limits, null);
        return all.deciding().flatMap(this::worstSeed).map(all::withWorst).orElse(all);
    }

    /** A steady figure that is undecided has no run that explains it. */
    private Optional<WorstSeed> worstSeed(ConfirmedLimit limit) {
        if (limit.pooled() != null && limit.verdict() == Verdict.UNKNOWN) {
            return Optional.empty();
        }
        LimitTest test = tests.stream()
                .filter(each -> each.limit().equals(limit.limit()))
                .findFirst()
                .orElseThrow();
        boolean objective = limit.limit().kind() != StatedLimit.LimitForm.EXPECTATION;
        return test.worstRun(limit.unknown() > limit.missed() ? Verdict.UNKNOWN : Verdict.MISSED)
                .map(run -> new WorstSeed(
                        Experiment.seedOf(seed, run), objective ? runs.get(run).longerSeconds() : null, null, null));
    }
}
