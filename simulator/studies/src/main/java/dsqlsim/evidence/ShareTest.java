package dsqlsim.evidence;

import dsqlsim.ledger.Settings;
import dsqlsim.parallel.RunScheduler;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.Confirmation;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.commons.math3.util.FastMath;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether enough runs of a failure meet its objective.
 *
 * <p>The spread of a few runs says little about the next one. DNS caching groups recovery times, and a client can hang in one failover out
 * of five. This test therefore counts verdicts, and assumes no distribution. It examines the runs in order, and stops at the first
 * boundary. The numbers below hold for the default share of 95 %. A pass then proves 85 %, as {@link RunShare#rule} says.
 *
 * <ul>
 *   <li>If every run stays below half of the objective, 20 runs pass. A failure that misses in 20 % of its runs gets there once in 87.
 *   <li>So do 20 runs that lie close together and far from the limit, however much of it they use.
 *   <li>Otherwise Wald's sequential test separates a miss rate of 2 % from one of 10 %. It needs 36 runs, and about 20 more for each miss.
 *   <li>The failure misses as soon as a miss rate of 5 % would give so many misses less than once in 100.
 *   <li>After 200 runs without a decision, the share is marginal.
 * </ul>
 */
public final class ShareTest {
    /** The parameter that holds the required share. */
    public static final String PASS_SHARE = "measure.pass-share";

    /** The chance that clear runs pass a failure that misses four times as often as tolerated. */
    private static final double CLEAR_RISK = 0.012;

    /** The chance that close runs pass a failure that misses twice as often as tolerated. */
    private static final double CLOSE_RISK = 0.05;

    /** The miss rate that should pass, as a part of the tolerated rate. */
    private static final double GOOD_PART = 0.4;

    private static final double FAIL_RISK = 0.01;

    /** The test ends when the tolerated rate amounts to this many misses. */
    private static final double MAX_TOLERATED_MISSES = 10;

    /** A run is close if it uses more than this part of a limit. */
    private static final double CLOSE_PART = 0.5;

    /** Runs are far from a limit if the worst one stays this many times their range below it. */
    private static final double DISTANT_RANGES = 1.5;

    /** Runs that differ little must still leave more than this part of the limit. */
    private static final double LEAST_ROOM = 0.1;

    private static final double MOST_USED = 1e9;

    /** The runs that are requested together, once the first two have passed. It must not depend on the number of threads. */
    private static final int BATCH = 4;

    /**
     * The part of a run's outcome that the test needs.
     *
     * @param verdict null if no objective applies to the run
     * @param used the largest part of a limit that the downtime or the data loss used; above 1 for a miss
     * @param cause the kind of cause behind most of the outage
     * @param decisive true if this run alone gives the verdict: it violated a safety check, or it exhausted its budget
     * @param typesVerified true if the run was long enough to show that every transaction type is served
     * @param unknown the reason for an unknown verdict, or null
     * @param needsFullSize true if a transaction type that the model thins failed outside the recovery, or if the verdict
     *     depends on the limits or the server queues of the copy. Runs at the real load may measure another outage.
     */
    public record RunSample(
            @Nullable Verdict verdict,
            double used,
            CauseKind cause,
            boolean decisive,
            boolean typesVerified,
            @Nullable String unknown,
            boolean needsFullSize)
            implements Serializable {
        /** The sample of a run that no objective judges. */
        public static final RunSample UNJUDGED = new RunSample(null, 0, CauseKind.OTHER, false, false, null);

        /** Creates the sample of a run that needs no run at full size. */
        public RunSample(
                @Nullable Verdict verdict,
                double used,
                CauseKind cause,
                boolean decisive,
                boolean typesVerified,
                @Nullable String unknown) {
            this(verdict, used, cause, decisive, typesVerified, unknown, false);
        }

        public boolean passes() {
            return verdict == null || verdict == Verdict.MET;
        }

        /** Returns true if a saturated resource or a backlog caused most of the outage. */
        public boolean queued() {
            return cause == CauseKind.QUEUE;
        }

        /** Returns true if the run came close to a limit. */
        public boolean close() {
            return used > CLOSE_PART;
        }

        /** Returns this run as one that counts, even if no objective applied to it. */
        public RunSample asJudged() {
            Verdict own = VerdictRules.worst(verdict, Verdict.MET);
            return new RunSample(own, used, cause, decisive, typesVerified, unknown, needsFullSize);
        }

        /** Returns this run as one that ends the test unless it passes. */
        public RunSample asDecisive() {
            return new RunSample(verdict, used, cause, true, typesVerified, unknown, needsFullSize);
        }
    }

    /** The causes of an outage, by how well a scale model keeps them. */
    public enum CauseKind {
        /** Conflicts. The model keeps them, but they vary by chance, so one run confirms nothing. */
        CONFLICTS,

        /** A saturated resource, a backlog or deadlocks. The model has these a little too soon. */
        QUEUE,

        /** Timers, or no outage. */
        OTHER
    }

    /**
     * The end of a test.
     *
     * @param verdict null if no objective applies
     * @param runs the runs that were examined, in the order of their replications
     * @param shown those that support the verdict. A pass leaves out its few runs that missed.
     */
    public record ShareVerdict<T>(@Nullable Verdict verdict, List<T> runs, List<T> shown, RunShare share) {
        /** Compares by verdict, and then by share. */
        public boolean isWorseThan(ShareVerdict<T> other) {
            if (verdict != other.verdict) {
                return VerdictRules.worst(verdict, other.verdict) == verdict;
            }
            return (long) share.met() * other.share.runs() < (long) other.share.met() * share.runs();
        }
    }

    private final double required;
    private final double tolerated;
    private int runs;
    private int missed;
    private int unknown;
    private boolean close;
    private final DoubleSummaryStatistics used = new DoubleSummaryStatistics();
    private boolean judged;
    private @Nullable String reason;
    private @Nullable Verdict verdict;

    /** Examines runs in order, up to the first boundary. Only a decisive run ends the test before {@code minRuns}. */
    public ShareTest(double required, int minRuns, List<RunSample> samples) {
        this.required = required;
        this.tolerated = 1 - required;
        examine(minRuns, samples);
    }

    private void examine(int minRuns, List<RunSample> samples) {
        for (int i = 0; i < samples.size() && !isDecided(); i++) {
            RunSample sample = samples.get(i);
            add(sample);
            if (sample.decisive() && !sample.passes()) {
                verdict = sample.verdict();
            } else if (runs >= minRuns) {
                verdict = boundary();
                reason = verdict == null || missesTooOften() ? reason : RunShare.MARGINAL;
            }
        }
    }

    /** Returns the share of runs that must meet an objective. */
    public static double required(Settings settings) {
        return Integer.parseInt(settings.text(PASS_SHARE).replace("%", "")) / 100.0;
    }

    /** Returns the part of a limit that a figure uses. The limit may be null. The result is finite, so that JSON can hold it. */
    public static double used(double seconds, @Nullable Double limit) {
        return limit == null || seconds == 0 ? 0 : Math.min(seconds / limit, MOST_USED);
    }

    /** Returns the runs that a pass takes if none comes close to a limit. */
    public static int runsOfClearPass(double required) {
        return new ShareTest(required, 1, List.of()).runsToPass();
    }

    /** Makes the runs from {@code from} up to {@code to} as independent tasks. An interruption cancels the test. */
    public static <T> List<T> each(Tasks tasks, int from, int to, IntFunction<T> run) {
        return RunScheduler.each(tasks, to - from, i -> run.apply(from + i));
    }

    /** Repeats a failure that has only one form until its verdict is settled. */
    public static <T> ShareVerdict<T> of(
            double required, int minRuns, Tasks tasks, IntFunction<T> run, Function<T, RunSample> sampleOf) {
        List<T> made = new ArrayList<>();
        ShareTest test = new ShareTest(required, minRuns, List.of());
        while (!test.isDecided()) {
            List<T> batch = each(tasks, test.runs, test.runs + test.nextBatch(), run);
            made.addAll(batch);
            test.examine(minRuns, batch.stream().map(sampleOf).toList());
        }
        return test.result(made, sampleOf);
    }

    /** Returns the result of a screening, which ends at its first miss. */
    static <T> ShareVerdict<T> screened(double required, List<T> made, Function<T, RunSample> sampleOf) {
        RunSample last = sampleOf.apply(made.get(made.size() - 1));
        RunShare share = new RunShare(made.size(), made.size() - (last.passes() ? 0 : 1), required, last.unknown());
        return new ShareVerdict<>(last.verdict(), made, made, share);
    }

    <T> ShareVerdict<T> result(List<T> made, Function<T, RunSample> sampleOf) {
        List<T> examined = made.subList(0, runs);
        List<T> met =
                examined.stream().filter(each -> sampleOf.apply(each).passes()).toList();
        return new ShareVerdict<>(verdict, examined, verdict == Verdict.MET ? met : examined, share());
    }

    /** A failure that no objective judges is decided by one run, and has no verdict. */
    boolean isDecided() {
        return verdict != null || (runs > 0 && !judged);
    }

    /** Returns null while more runs are needed. */
    public @Nullable Verdict verdict() {
        return verdict;
    }

    int runs() {
        return runs;
    }

    private void add(RunSample sample) {
        runs++;
        judged |= sample.verdict() != null;
        used.accept(sample.used());
        close |= sample.close() || !sample.passes();
        if (sample.verdict() == Verdict.MISSED) {
            missed++;
        } else if (sample.verdict() == Verdict.UNKNOWN) {
            unknown++;
            reason = sample.unknown() == null ? "the runs could not verify the objective" : sample.unknown();
        }
    }

    /** A failure that misses often is decided within a few runs, and those can be long. They are requested one at a time. */
    int nextBatch() {
        boolean oftenMisses = BATCH * (missed + unknown) >= runs;
        return runs < 2 || oftenMisses ? 1 : Math.max(1, Math.min(BATCH, Math.min(runsToPass(), maxRuns()) - runs));
    }

    /** Returns null if more runs are needed. */
    private @Nullable Verdict boundary() {
        if (!judged) {
            return null;
        }
        if (runs >= runsToPass()) {
            return Verdict.MET;
        }
        if (missesTooOften()) {
            return missed >= unknown ? Verdict.MISSED : Verdict.UNKNOWN;
        }
        return runs >= maxRuns() ? Verdict.UNKNOWN : null;
    }

    RunShare share() {
        return new RunShare(runs, runs - missed - unknown, required, verdict == Verdict.UNKNOWN ? reason : null);
    }

    private int maxRuns() {
        return (int) Math.round(MAX_TOLERATED_MISSES / tolerated);
    }

    /** Returns the number of runs at which the test passes if no further run misses or comes close. */
    public int runsToPass() {
        int clear =
                (int) Math.max(1, Math.ceil(FastMath.log(CLEAR_RISK) / FastMath.log(Math.max(0, 1 - 4 * tolerated))));
        if (!close) {
            return clear;
        }
        // A few runs say nothing about a second outcome, so their distance counts only from the usual number on.
        return isDistant()
                ? Math.min(runsOfSequentialPass(), Math.max(clear, Confirmation.ENOUGH_RUNS))
                : runsOfSequentialPass();
    }

    private boolean isDistant() {
        double room = 1 - used.getMax();
        return missed + unknown == 0 && room > Math.max(DISTANT_RANGES * (used.getMax() - used.getMin()), LEAST_ROOM);
    }

    private int runsOfSequentialPass() {
        double good = GOOD_PART * tolerated;
        double bad = 2 * tolerated;
        double weightOfPass = FastMath.log((1 - good) / (1 - bad));
        double weightOfMiss = FastMath.log(bad / good);
        int misses = missed + unknown;
        return misses + (int) Math.ceil((misses * weightOfMiss - FastMath.log(CLOSE_RISK)) / weightOfPass);
    }

    /** Returns true if the binomial upper tail of the misses is below {@link #FAIL_RISK} at the tolerated rate. */
    private boolean missesTooOften() {
        double logTerm = runs * FastMath.log(required);
        double fewer = 0;
        for (int misses = 0; misses < missed + unknown; misses++) {
            fewer += FastMath.exp(logTerm);
            logTerm += FastMath.log((runs - misses) / (misses + 1.0) * tolerated / required);
        }
        // Two misses in two runs fail at every required share.
        return 1 - fewer <= FAIL_RISK || runs == 2 && missed + unknown == 2;
    }
}
