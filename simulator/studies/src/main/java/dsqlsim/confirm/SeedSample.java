package dsqlsim.confirm;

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
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The stated runs of a scenario, and its further runs in one form. The number of threads has no effect. */
final class SeedSample {
    /** A named budget has this much room, because later runs can take more events than the first ones. */
    private static final double BUDGET_ROOM = 1.25;

    /** A named budget covers at least this many runs, because runs that come close to a limit need more than the usual number. */
    private static final int BUDGETED_RUNS = 2 * Confirmation.ENOUGH_RUNS;

    private final FurtherForm form;
    private final long firstSeed;
    private final double required;
    private final int statedRuns;
    private final List<FurtherRun> runs = new ArrayList<>();
    private final List<LimitTest> tests;
    private long spentEvents;
    private int madeRuns;
    private boolean discarded;

    /** {@code tests} have the readings of the stated runs. */
    SeedSample(FurtherForm form, long firstSeed, double required, List<RunLimits> stated, List<LimitTest> tests) {
        this.form = form;
        this.firstSeed = firstSeed;
        this.required = required;
        this.statedRuns = stated.size();
        this.tests = tests;
        stated.forEach(each -> runs.add(FurtherRun.of(each, false)));
    }

    FurtherForm form() {
        return form;
    }

    Map<Long, RunLimits> runsBySeed() {
        Map<Long, RunLimits> all = new LinkedHashMap<>();
        runs.forEach(each -> all.put(Experiment.seedOf(firstSeed, all.size()), each.limits()));
        return all;
    }

    long spentEvents() {
        return spentEvents;
    }

    /** Returns true if a copy was close or doubted. Repeating only its seed would give that seed a second chance. */
    boolean isDiscarded() {
        return discarded;
    }

    /** Returns true if a further run did not meet a limit. */
    boolean hasFurtherMiss() {
        return runs.stream().skip(statedRuns).anyMatch(run -> has(run, Verdict.MISSED) || has(run, Verdict.UNKNOWN));
    }

    private boolean has(FurtherRun run, Verdict verdict) {
        return tests.stream().anyMatch(each -> reading(run, each.limit()).verdict() == verdict);
    }

    private LimitReading reading(FurtherRun run, StatedLimit limit) {
        return FurtherRun.reading(run.limits(), limit, runs.getFirst().limits());
    }

    private List<LimitTest> tested() {
        return tests.stream().filter(LimitTest::needsEvidence).toList();
    }

    /** Returns the further runs after which the test can next end with a pass; 0 if it has ended. */
    private int neededRuns() {
        return tested().stream()
                .filter(each -> each.verdict() == null)
                .mapToInt(each -> Math.max(1, each.runsToNextPass()))
                .max()
                .orElse(0);
    }

    private long eventsPerRun() {
        return Math.max(1, madeRuns == 0 ? form.mostEvents() : spentEvents / madeRuns);
    }

    /** Returns the events that a pass is still expected to take. */
    long neededEvents() {
        return neededRuns() * eventsPerRun();
    }

    /** Makes at most {@code mostRuns} runs within some events. It stops once each limit is decided, or the sample is discarded. */
    void extend(int mostRuns, long events, Tasks tasks, SeedProgress progress) throws InterruptedException {
        long eventsAtEnd = spentEvents + events;
        int left = mostRuns;
        while (!discarded) {
            int from = runs.size();
            int planned = from + neededRuns();
            long affordable = Math.max(0, eventsAtEnd - spentEvents) / eventsPerRun();
            // A miss can end the test at any run, so a batch at most doubles the work so far.
            int batch = (int) Math.min(Math.min(affordable, left), Math.min(planned - from, Math.max(2, from)));
            if (batch == 0) {
                return;
            }
            left -= batch;
            progress.accept(from, planned);
            tasks.map(
                            batch,
                            i -> form.run().apply(Experiment.seedOf(firstSeed, from + i)),
                            done -> progress.accept(from + (int) Math.round(done * batch), planned))
                    .forEach(this::add);
        }
    }

    private void add(FurtherRun run) {
        spentEvents += run.limits().events();
        madeRuns++;
        if (discarded || neededRuns() == 0) {
            return;
        }
        discarded = form.copy() && (run.doubted() || has(run, Verdict.UNKNOWN));
        runs.add(run);
        tests.forEach(each -> each.add(reading(run, each.limit())));
    }

    /** Returns the verdicts. {@code allSpent} includes the events of other samples. */
    Confirmation confirmation(long allSpent) {
        double runSeconds = runs.getFirst().limits().seconds();
        // A later copy can still be discarded, so the budget also has room for the runs of full size.
        long ofFullSize = form.copy()
                ? BUDGETED_RUNS * runs.getFirst().limits().events()
                : (BUDGETED_RUNS - runs.size()) * eventsPerRun();
        long decidingBudget = roundedUp(allSpent + BUDGET_ROOM * Math.max(neededEvents(), ofFullSize));
        boolean estimated = form.approximate() && runs.size() > statedRuns;
        List<ConfirmedLimit> limits = tested().stream()
                .map(each -> each.result(runSeconds, decidingBudget, estimated))
                .toList();
        Verdict verdict = VerdictRules.worst(
                Verdict.MET,
                VerdictRules.worst(limits.stream().map(ConfirmedLimit::verdict).toList()));
        long missed = runs.stream().filter(run -> has(run, Verdict.MISSED)).count();
        return new Confirmation(verdict, runs.size(), (int) missed, required, limits, null);
    }

    private static long roundedUp(double events) {
        return BigDecimal.valueOf(events)
                .round(new MathContext(2, RoundingMode.UP))
                .longValue();
    }

    /** Returns the runs that explain why a limit did not pass, the worst first. A steady figure that is undecided has none. */
    List<WorstSeed> worstSeeds(ConfirmedLimit limit) {
        if (limit.missed() + limit.unknown() == 0 || (limit.pooled() != null && limit.verdict() == Verdict.UNKNOWN)) {
            return List.of();
        }
        return tests.stream()
                .filter(each -> each.limit().equals(limit.limit()))
                .flatMap(each ->
                        each.worstRuns(limit.unknown() > limit.missed() ? Verdict.UNKNOWN : Verdict.MISSED).stream())
                .map(run -> new WorstSeed(
                        Experiment.seedOf(firstSeed, run), runs.get(run).longerSecondsOf(limit.limit()), null, null))
                .toList();
    }
}
