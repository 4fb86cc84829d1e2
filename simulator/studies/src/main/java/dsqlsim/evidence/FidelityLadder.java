package dsqlsim.evidence;

import static dsqlsim.run.scale.RunFidelity.FULL;
import static dsqlsim.run.scale.RunFidelity.LIGHT;
import static dsqlsim.run.scale.RunFidelity.SCALED;

import dsqlsim.evidence.RunRequest.RunProof;
import dsqlsim.evidence.ShareTest.CauseKind;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.evidence.ShareTest.ShareVerdict;
import dsqlsim.invariant.Invariant;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.Verdict;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Chooses the runs of one failure. Every run of a {@link ShareTest} has the real utilizations. A close call of the {@link ScaleModel} is
 * repeated at full size. If that disagrees, the whole test moves up. {@link #next} holds all rules, and is a pure function of the runs so far.
 *
 * @param first the run from which all others derive. A test has at least its form, and a screening must pass in it.
 * @param required the share of runs that must meet the objective
 * @param minRuns the number of runs that the command reports anyway, all of which count
 */
public record FidelityLadder(LadderPurpose purpose, RunRequest first, double required, int minRuns) {
    /** A miss is close if it exceeds its limit by less than this factor. */
    private static final double CLOSE_MISS = 1.5;

    /** The seeds of a screening that comes close to a limit. */
    private static final int CLOSE_SCREENING_RUNS = 4;

    /** The questions that a command can ask. */
    public enum LadderPurpose {
        /** A verdict that is reported. */
        VERDICT,
        /** The verdict on a system that is dropped if it misses. A close miss is not confirmed. */
        CANDIDATE,
        /** The confirmation of a margin. It stays in its form, and no run may miss. */
        MARGIN,
        /** One seed, to find a miss early. Its pass is no verdict. */
        FIRST_LOOK,
        /** The same, with a few more seeds if it passes close to a limit. */
        SCREENING
    }

    /** The reasons for a step. */
    enum StepReason {
        /** The share test needs more seeds. */
        SEEDS,
        /** The light form has spare capacity, so a screening can need the real utilizations too. */
        UTILIZATION,
        /** The deciding run is close to a limit. */
        CLOSE,
        /** A queue caused the miss, and the model has queues too soon. */
        QUEUE,
        /** A thinned transaction type failed outside the outages, or the pass depends on the limits or the server queues of the copy. */
        STRAY_FAILURES,
        /** No further run is needed. */
        DECIDED
    }

    /** The runs that the test in a form needs next; none if it is decided. */
    record LadderStep(StepReason reason, RunFidelity form, List<RunRequest> requests) {}

    /** A finished run, with the step that asked for it. Its request has the form that was simulated. */
    record LadderRun(LadderStep step, RunRequest request, RunSample sample) {
        boolean hasFormOfTest() {
            return request.fidelity() == step.form;
        }
    }

    /** Makes runs until the question is answered. {@link CaseRunner#test} describes the arguments. */
    <T> ShareVerdict<T> run(
            Tasks tasks,
            Function<RunRequest, T> execute,
            Function<T, RunSample> sampleOf,
            UnaryOperator<RunRequest> raise) {
        List<LadderRun> runs = new ArrayList<>();
        Map<Integer, T> results = new TreeMap<>();
        for (LadderStep step = next(runs); step.reason != StepReason.DECIDED; step = next(runs)) {
            List<RunRequest> requests = step.requests.stream().map(raise).toList();
            List<T> made = ShareTest.each(tasks, 0, requests.size(), i -> execute.apply(requests.get(i)));
            for (int i = 0; i < made.size(); i++) {
                runs.add(new LadderRun(step, requests.get(i), sampleOf.apply(made.get(i))));
                results.put(requests.get(i).number(), made.get(i));
            }
        }
        if (screens()) {
            return ShareTest.screened(required, List.copyOf(results.values()), sampleOf);
        }
        ShareVerdict<T> tested = count(current(runs)).result(List.copyOf(results.values()), sampleOf);
        if (tested.verdict() == Verdict.MET) {
            assertEvidence(runs);
        }
        return tested;
    }

    /** Checks the evidence for a pass, independently of the rules that gathered it. */
    void assertEvidence(List<LadderRun> runs) {
        List<LadderRun> met = latest(current(runs)).stream()
                .filter(each -> each.sample.passes())
                .toList();
        Invariant.check(met.size() >= ShareTest.runsOfClearPass(required), "a pass has too few runs");
        Invariant.check(met.stream().noneMatch(each -> each.request.fidelity() == LIGHT), "a pass counts a light run");
        if (purpose == LadderPurpose.MARGIN) {
            return; // The verdict on the unchanged system has the other evidence.
        }
        Invariant.check(watched(current(runs), SCALED), "a pass has no watch of its transaction types");
        Invariant.check(!hasStrayFailures(runs) || watched(runs, FULL), "a pass has unconfirmed stray failures");
    }

    /** Returns the step that follows some runs. */
    LadderStep next(List<LadderRun> runs) {
        if (runs.isEmpty()) {
            return begin(screens() ? LIGHT : first.isFullSize() ? FULL : SCALED);
        }
        if (screens()) {
            return screen(runs);
        }
        RunFidelity form = last(runs).step.form;
        List<LadderRun> seeds = current(runs);
        int repeated = repeats(runs).isEmpty()
                ? seeds.size()
                : seeds.indexOf(repeats(runs).get(0));
        ShareTest test = count(seeds.subList(0, repeated));
        if (!test.isDecided() || form == FULL) {
            return seeds(test, runs);
        }
        List<LadderRun> examined = seeds.subList(0, test.runs());
        LadderStep step = test.verdict() == Verdict.MET ? afterPass(examined, runs) : afterMiss(test, examined, runs);
        if (step.reason != StepReason.DECIDED) {
            return step;
        }
        // The repeated runs replace their originals, and the verdict must hold with them too.
        ShareTest confirmed = count(seeds);
        return confirmed.isDecided() && confirmed.verdict() != test.verdict() ? moveUp(runs) : seeds(confirmed, runs);
    }

    private boolean screens() {
        return purpose == LadderPurpose.FIRST_LOOK || purpose == LadderPurpose.SCREENING;
    }

    private LadderStep screen(List<LadderRun> runs) {
        LadderRun last = last(runs);
        RunFidelity form = last.request.fidelity();
        if (last.sample.passes() && form.compareTo(first.fidelity()) < 0) {
            return new LadderStep(StepReason.UTILIZATION, form, List.of(first));
        }
        // The small pool of the light form can have a queue by chance.
        if (!last.sample.passes() && last.sample.queued() && form == LIGHT) {
            return new LadderStep(StepReason.QUEUE, form, List.of(last.request.loaded()));
        }
        List<LadderRun> seeds = latest(runs);
        boolean close =
                purpose == LadderPurpose.SCREENING && seeds.get(0).sample.close();
        if (close && last.sample.passes() && seeds.size() < CLOSE_SCREENING_RUNS) {
            // These seeds show the spread of the recovery. The first has watched the transaction types.
            RunRequest further = last.request.unwatched().numbered(first.number() + seeds.size());
            return new LadderStep(StepReason.CLOSE, form, List.of(further));
        }
        return decided(runs);
    }

    private LadderStep afterPass(List<LadderRun> examined, List<LadderRun> runs) {
        List<LadderRun> repeats = repeats(runs);
        List<LadderRun> met =
                examined.stream().filter(each -> each.sample.passes()).toList();
        // A reused run already has a higher form, so repeating it cannot show the error of the test's form.
        LadderRun worst = met.stream()
                .reduce(BinaryOperator.maxBy(
                        Comparator.comparing(LadderRun::hasFormOfTest).thenComparingDouble(each -> each.sample.used())))
                .orElseThrow();
        if (met.stream().anyMatch(each -> !each.hasFormOfTest() && isTooOptimistic(worst.sample, each.sample))) {
            return moveUp(runs);
        }
        LadderRun last = repeats.isEmpty() ? worst : last(repeats);
        if (!last.sample.passes() || isTooOptimistic(worst.sample, last.sample)) {
            return moveUp(runs);
        }
        boolean full = last.request.isFullSize();
        if (hasStrayFailures(runs) && !(purpose == LadderPurpose.MARGIN ? full : watched(repeats, FULL))) {
            return repeat(StepReason.STRAY_FAILURES, worst, runs);
        }
        if (!full && isClose(last.sample)) {
            return repeat(StepReason.CLOSE, worst, runs);
        }
        return failsAtFullSize(runs) ? moveUp(runs) : decided(runs);
    }

    /**
     * Returns true if other seeds have no room for the error of the lower form. The length of an outage from conflicts is chance, so a
     * difference there is no error of the form.
     */
    private static boolean isTooOptimistic(RunSample lower, RunSample higher) {
        double error = higher.cause() == CauseKind.CONFLICTS ? 0 : Math.max(0, higher.used() - lower.used());
        return higher.used() + error > 1;
    }

    private boolean isClose(RunSample pass) {
        return scalesLoad()
                ? pass.close()
                : pass.used() > 1 / ScaleModel.CLOSE_AT_REAL_LOAD && pass.cause() != CauseKind.CONFLICTS;
    }

    /** If even the mildest miss remains at full size, the others would too. */
    private LadderStep afterMiss(ShareTest test, List<LadderRun> examined, List<LadderRun> runs) {
        if (purpose == LadderPurpose.MARGIN
                || test.verdict() == null
                || (test.share().marginal() && !scalesLoad())) {
            return decided(runs);
        }
        if (!repeats(runs).isEmpty()) {
            return last(repeats(runs)).sample.passes() ? moveUp(runs) : decided(runs);
        }
        LadderRun mildest = examined.stream()
                .filter(each -> !each.sample.passes())
                .reduce((one, other) -> other.sample.used() < one.sample.used() ? other : one)
                .orElseThrow();
        RunSample miss = mildest.sample;
        if ((miss.queued() || miss.needsFullSize()) && scalesLoad()) {
            return repeat(StepReason.QUEUE, mildest, runs);
        }
        if (purpose == LadderPurpose.CANDIDATE || miss.cause() == CauseKind.CONFLICTS || miss.decisive()) {
            return decided(runs);
        }
        boolean close = miss.used() < (scalesLoad() ? CLOSE_MISS : ScaleModel.CLOSE_AT_REAL_LOAD);
        return close ? repeat(StepReason.CLOSE, mildest, runs) : decided(runs);
    }

    private LadderStep begin(RunFidelity form) {
        return new LadderStep(StepReason.SEEDS, first.model().effective(form), List.of(first.in(form)));
    }

    private LadderStep moveUp(List<LadderRun> runs) {
        return purpose == LadderPurpose.MARGIN ? decided(runs) : begin(FULL);
    }

    private LadderStep seeds(ShareTest test, List<LadderRun> runs) {
        if (test.isDecided()) {
            return decided(runs);
        }
        // After a miss by conflicts, one clear watch says nothing about the other seeds.
        boolean verified = current(runs).stream().anyMatch(each -> each.sample.typesVerified())
                && runs.stream().noneMatch(each -> !each.sample.passes() && each.sample.cause() == CauseKind.CONFLICTS);
        RunRequest request = (verified ? first.unwatched() : first).in(last(runs).step.form);
        int from = first.number() + test.runs();
        List<RunRequest> batch = IntStream.range(from, from + test.nextBatch())
                .mapToObj(request::numbered)
                .toList();
        return new LadderStep(StepReason.SEEDS, request.fidelity(), batch);
    }

    /** Transaction types had their real rate of conflicts in the lower form. They are watched again only if a thinned one failed. */
    private LadderStep repeat(StepReason reason, LadderRun run, List<LadderRun> runs) {
        RunRequest request = first.numbered(run.request.number()).atFullSize();
        return new LadderStep(reason, run.step.form, List.of(hasStrayFailures(runs) ? request : request.unwatched()));
    }

    private static LadderStep decided(List<LadderRun> runs) {
        return new LadderStep(StepReason.DECIDED, last(runs).step.form, List.of());
    }

    private ShareTest count(List<LadderRun> counted) {
        List<RunSample> samples = new ArrayList<>();
        for (LadderRun each : latest(counted)) {
            samples.add(purpose == LadderPurpose.MARGIN ? each.sample.asDecisive() : each.sample);
        }
        return new ShareTest(required, minRuns, samples);
    }

    private boolean scalesLoad() {
        return first.model().scalesLoad();
    }

    /** Stray failures show only in some runs, so they count in all later forms. */
    private static boolean hasStrayFailures(List<LadderRun> runs) {
        return runs.stream().anyMatch(each -> each.sample.needsFullSize());
    }

    /** Returns true if the real load confirmed stray failures. Chance decides whether they form an outage, so one run is too few. */
    private static boolean failsAtFullSize(List<LadderRun> runs) {
        return watched(
                repeats(runs).stream()
                        .filter(each -> !each.sample.passes() || each.sample.needsFullSize())
                        .toList(),
                FULL);
    }

    private static boolean watched(List<LadderRun> runs, RunFidelity lowest) {
        return runs.stream()
                .map(LadderRun::request)
                .anyMatch(each ->
                        each.proof() == RunProof.ALL_TYPES && each.fidelity().compareTo(lowest) >= 0);
    }

    /** Returns the runs since the test last moved up. */
    private static List<LadderRun> current(List<LadderRun> runs) {
        return runs.stream()
                .filter(each -> each.step.form == last(runs).step.form)
                .toList();
    }

    /** Returns those of them that repeat a seed in a higher form. */
    private static List<LadderRun> repeats(List<LadderRun> runs) {
        return current(runs).stream()
                .filter(each -> each.step.reason != StepReason.SEEDS)
                .toList();
    }

    /** Returns the last run of each seed. */
    private static List<LadderRun> latest(List<LadderRun> runs) {
        Map<Integer, LadderRun> byNumber = new TreeMap<>();
        runs.forEach(each -> byNumber.put(each.request.number(), each));
        return List.copyOf(byNumber.values());
    }

    private static LadderRun last(List<LadderRun> runs) {
        return runs.get(runs.size() - 1);
    }
}
