package dsqlsim.failure.internal;

import dsqlsim.failure.internal.ShareTest.CauseKind;
import dsqlsim.failure.internal.ShareTest.RunSample;
import dsqlsim.failure.internal.ShareTest.RunSource;
import dsqlsim.failure.internal.ShareTest.ShareVerdict;
import dsqlsim.report.Verdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Reaches a verdict with the cheapest form of a {@link ScaleModel} that can give it. The {@link ShareTest} begins with the light form. Its
 * deciding run is then repeated in the next form. If that disagrees, the whole test moves up.
 *
 * <ul>
 *   <li>The light form can only pass, and only if its worst run passes with the real utilizations too.
 *   <li>The scaled form is confirmed at full size if its worst run is close to a limit, or if a queue caused a miss.
 *   <li>A pass is also confirmed at full size if a thinned transaction type failed outside the outages of any run.
 * </ul>
 */
public final class FidelityLadder<T> {
    /** A miss is close if it exceeds its limit by less than this factor. */
    private static final double CLOSE_MISS = 1.5;

    /** Sparse heartbeats alone move an outage by a fraction of a second, so only a run within this factor of its limit is confirmed. */
    private static final double CLOSE_AT_REAL_LOAD = 1.1;

    /** If a queue makes only the scaled form miss, the system is near saturation. This many runs must then pass at full size. */
    private static final int NEAR_SATURATION_RUNS = 3;

    /** One such run is enough if it uses at most this part of its limit. */
    private static final double UNTROUBLED = 0.1;

    /** The source of the runs of one failure in each form. */
    @FunctionalInterface
    public interface FidelitySource<T> {
        /** See {@link RunSource#run}. */
        List<T> run(int from, int to, boolean typesVerified, RunFidelity fidelity);
    }

    private final ScaleModel model;
    private final double required;
    private final int minRuns;
    private final FidelitySource<T> source;
    private final Function<T, RunSample> sampleOf;

    /** The runs of the current test by their number. A confirmation replaces the run that it repeats. */
    private final Map<Integer, T> runs = new TreeMap<>();

    /** Conflicts have their real rate in every form, so such a miss in the light form counts as the first of two. */
    private boolean lightMissedByConflicts;

    /** A few failures of a thinned type show only in some runs, so this holds for all later forms. */
    private boolean needsFullSize;

    /** True if the real load confirmed such failures. One run then cannot decide, because chance decides whether they form an outage. */
    private boolean failsAtFullSize;

    private boolean confirmsCloseMiss = true;

    /** Prepares a test. See {@link ShareTest#of(double, int, RunSource, Function)}. */
    public FidelityLadder(
            ScaleModel model, double required, int minRuns, FidelitySource<T> source, Function<T, RunSample> sampleOf) {
        this.model = model;
        this.required = required;
        this.minRuns = minRuns;
        this.source = source;
        this.sampleOf = sampleOf;
    }

    /** Confirms a scaled miss only if a queue caused it. Use this in a search, where a wrong miss costs a candidate and never gives a wrong pass. */
    public FidelityLadder<T> forSearch() {
        confirmsCloseMiss = false;
        return this;
    }

    /** Runs the test, beginning with a form. */
    public ShareVerdict<T> from(RunFidelity lowest) {
        RunFidelity fidelity = model.effective(lowest);
        while (true) {
            runs.clear();
            ShareVerdict<T> tested = test(fidelity);
            if (fidelity == RunFidelity.FULL) {
                return tested;
            }
            if (holds(tested, fidelity) && !(failsAtFullSize && tested.verdict() == Verdict.MET)) {
                ShareVerdict<T> confirmed = test(fidelity);
                if (confirmed.verdict() == tested.verdict()) {
                    return confirmed;
                }
            }
            // The scaled form thins the failing type too.
            fidelity = failsAtFullSize ? RunFidelity.FULL : above(fidelity);
        }
    }

    /** Runs the test in one form, and confirms only a pass. A miss may be the form's own, so use this where a miss errs on the safe side. */
    public ShareVerdict<T> onlyIn(RunFidelity form) {
        RunFidelity fidelity = model.effective(form);
        ShareVerdict<T> tested = test(fidelity);
        if (tested.verdict() != Verdict.MET) {
            return tested;
        }
        passHolds(tested, fidelity);
        return test(fidelity);
    }

    private RunFidelity above(RunFidelity fidelity) {
        return model.effective(fidelity == RunFidelity.LIGHT ? RunFidelity.SCALED : RunFidelity.FULL);
    }

    private ShareVerdict<T> test(RunFidelity fidelity) {
        RunSource<T> remembering = (from, to, verified) -> {
            int first = from;
            while (first < to && runs.containsKey(first)) {
                first++;
            }
            for (T run : first < to ? source.run(first, to, verified, fidelity) : List.<T>of()) {
                runs.put(first++, run);
            }
            return IntStream.range(from, to).mapToObj(runs::get).toList();
        };
        return ShareTest.of(required, minRuns, remembering, run -> {
            RunSample sample = sampleOf.apply(run);
            needsFullSize |= sample.needsFullSize();
            if (sample.passes()) {
                return sample;
            }
            boolean conflicts = sample.cause() == CauseKind.CONFLICTS;
            lightMissedByConflicts |= fidelity == RunFidelity.LIGHT && conflicts;
            return fidelity == RunFidelity.LIGHT || (conflicts && lightMissedByConflicts)
                    ? sample.asDecisive()
                    : sample;
        });
    }

    /** Returns true if the verdict of a form stands, after any confirmation that it needs. */
    private boolean holds(ShareVerdict<T> tested, RunFidelity fidelity) {
        if (tested.verdict() == Verdict.MET) {
            return passHolds(tested, fidelity);
        }
        return fidelity == RunFidelity.SCALED
                && (tested.verdict() == null
                        || (tested.share().marginal() && !model.scalesLoad())
                        || missHolds(tested));
    }

    private boolean passHolds(ShareVerdict<T> tested, RunFidelity fidelity) {
        int worst = -1;
        for (int i = 0; i < tested.runs().size(); i++) {
            if (sample(i).passes()
                    && (worst < 0 || sample(i).used() > sample(worst).used())) {
                worst = i;
            }
        }
        for (RunFidelity form = fidelity;
                form == RunFidelity.LIGHT
                        || (form == RunFidelity.SCALED && (needsFullSize || isClosePass(sample(worst))));
                form = above(form)) {
            double before = sample(worst).used();
            RunSample after = repeat(worst, above(form));
            if (!after.passes()
                    && after.cause() != CauseKind.CONFLICTS
                    && above(form) == RunFidelity.SCALED
                    && model.scalesLoad()) {
                return passesNearSaturation(worst);
            }
            // If the lower form was too quick, other seeds must have room for that error too. The length of an
            // outage from conflicts is chance, so a difference there is no error of the form.
            double error = after.cause() == CauseKind.CONFLICTS ? 0 : Math.max(0, after.used() - before);
            if (!after.passes() || after.used() + error > 1) {
                return false;
            }
        }
        return true;
    }

    private boolean passesNearSaturation(int worst) {
        RunSample first = repeat(worst, RunFidelity.FULL);
        if (!first.passes() || first.used() <= UNTROUBLED) {
            return first.passes();
        }
        return !first.close()
                && runs.keySet().stream()
                        .filter(each -> each != worst)
                        .limit(NEAR_SATURATION_RUNS - 1)
                        .toList()
                        .stream()
                        .map(each -> repeat(each, RunFidelity.FULL))
                        .allMatch(each -> each.passes() && !each.close());
    }

    /** If even the mildest miss remains at full size, the others would too. */
    private boolean missHolds(ShareVerdict<T> tested) {
        int mildest = -1;
        for (int i = 0; i < tested.runs().size(); i++) {
            if (!sample(i).passes()
                    && (mildest < 0 || sample(i).used() < sample(mildest).used())) {
                mildest = i;
            }
        }
        RunSample miss = sample(mildest);
        boolean close = miss.used() < (model.scalesLoad() ? CLOSE_MISS : CLOSE_AT_REAL_LOAD)
                && miss.cause() != CauseKind.CONFLICTS
                && !miss.decisive();
        boolean doubtful = (close && confirmsCloseMiss) || (miss.queued() && model.scalesLoad());
        return !doubtful || !repeat(mildest, RunFidelity.FULL).passes();
    }

    private boolean isClosePass(RunSample run) {
        return model.scalesLoad()
                ? run.close()
                : run.used() > 1 / CLOSE_AT_REAL_LOAD && run.cause() != CauseKind.CONFLICTS;
    }

    private RunSample sample(int number) {
        return sampleOf.apply(runs.get(number));
    }

    /** Transaction types had their real rate of conflicts in the lower form. They are watched again only if a thinned one failed. */
    private RunSample repeat(int number, RunFidelity fidelity) {
        boolean typesVerified = !needsFullSize || fidelity != RunFidelity.FULL;
        runs.put(number, source.run(number, number + 1, typesVerified, fidelity).get(0));
        needsFullSize |= sample(number).needsFullSize();
        failsAtFullSize |=
                !typesVerified && (!sample(number).passes() || sample(number).needsFullSize());
        return sample(number);
    }
}
