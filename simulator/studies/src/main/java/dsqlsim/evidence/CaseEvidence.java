package dsqlsim.evidence;

import dsqlsim.evidence.ShareTest.ShareVerdict;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.scale.RunFidelity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The runs behind one verdict. It combines the tests of several targets, regions or hazards, and chooses the worst run of a failure
 * by {@link FailureHarm#ORDER}. Of equal runs, it chooses the first. Sweeps and diffs test no failure, and give that order to {@code RunRank}.
 *
 * @param tests one for each target. Runs that no share test has counted have a test without a share.
 */
public record CaseEvidence<R extends CaseRun>(List<ShareVerdict<R>> tests) {
    /** Orders runs by their verdicts, and then by their harm. A missed RPO is worse than any downtime. */
    public static final Comparator<CaseRun> BY_VERDICT = Comparator.comparingInt(
                    (CaseRun each) -> each.verdict() == Verdict.MISSED ? 2 : each.verdict() == Verdict.UNKNOWN ? 1 : 0)
            .thenComparing(each -> !each.sample().passes())
            .thenComparing(each -> each.rpoVerdict() == Verdict.MISSED)
            .thenComparing(CaseRun::harm, FailureHarm.ORDER);

    /** Orders runs by their harm. At equal harm, a miss explains more than a pass, and an exact run more than a copy. */
    private static final Comparator<CaseRun> BY_HARM = Comparator.comparing(CaseRun::harm, FailureHarm.ORDER)
            .thenComparing(each -> !each.sample().passes())
            .thenComparing(CaseRun::fidelity);

    public CaseEvidence {
        tests = List.copyOf(tests);
    }

    /** Returns the evidence of one share test. */
    public static <R extends CaseRun> CaseEvidence<R> of(ShareVerdict<R> test) {
        return new CaseEvidence<>(List.of(test));
    }

    /** Returns runs that count towards the figures, but not towards a share. Their verdict may be null. */
    public static <R extends CaseRun> CaseEvidence<R> uncounted(List<R> runs, @Nullable Verdict verdict) {
        return of(new ShareVerdict<>(verdict, runs, runs, null));
    }

    /** Returns the run with the worst verdict, and the most harmful of those. */
    public static <R extends CaseRun> R worst(List<R> runs) {
        return runs.stream().reduce(BinaryOperator.maxBy(BY_VERDICT)).orElseThrow();
    }

    /** Returns the most harmful run, whatever its verdict. */
    public static <R extends CaseRun> R longest(List<R> runs) {
        return runs.stream().reduce(BinaryOperator.maxBy(BY_HARM)).orElseThrow();
    }

    /** Returns the worst value of each figure in some runs. */
    public static FailureHarm extremes(List<? extends CaseRun> runs) {
        return runs.stream().map(CaseRun::harm).reduce(FailureHarm.NONE, FailureHarm::max);
    }

    /** Adds the tests of further targets. */
    public CaseEvidence<R> and(CaseEvidence<R> other) {
        List<ShareVerdict<R>> all = new ArrayList<>(tests);
        all.addAll(other.tests);
        return new CaseEvidence<>(all);
    }

    /** Returns the runs of a passing share test as UNKNOWN, for a reason that no single run shows. */
    public CaseEvidence<R> unverified(String reason) {
        RunShare own = Objects.requireNonNull(share());
        RunShare explained = new RunShare(own.runs(), own.met(), own.required(), reason);
        return of(new ShareVerdict<>(VerdictRules.ifTested(verdict(), false), runs(), supporting(), explained));
    }

    /** Returns the worst verdict of any target; null if no objective applies. */
    public @Nullable Verdict verdict() {
        return VerdictRules.worst(tests.stream().map(ShareVerdict::verdict).toList());
    }

    /** Returns the lowest share among the targets with the worst verdict; null without a share test. */
    public @Nullable RunShare share() {
        return tests.stream()
                .filter(each -> each.share() != null)
                .reduce((one, later) -> later.isWorseThan(one) ? later : one)
                .map(ShareVerdict::share)
                .orElse(null);
    }

    /** Returns every run. */
    public List<R> runs() {
        return all(ShareVerdict::runs);
    }

    /** Returns the runs without the misses that a passing target tolerates. */
    public List<R> supporting() {
        return all(ShareVerdict::shown);
    }

    /** Returns the runs behind the figures. They include the rare misses of a pass, but those must not hide the cause of a failure. */
    public List<R> shown() {
        List<R> shown = supporting();
        shown.addAll(rareMisses());
        return shown;
    }

    /** Returns the worst run that shows the verdict. Unless that is a pass, only the most exact runs compete. */
    public R deciding() {
        List<R> eligible = supporting();
        if (runs().stream().anyMatch(each -> each.verdict() == Verdict.MET)) {
            eligible.removeIf(each -> each.verdict() == null); // With some seeds, a random fault never occurs.
        }
        RunFidelity highest =
                Collections.max(eligible.stream().map(CaseRun::fidelity).toList());
        Predicate<R> competes = each -> verdict() == Verdict.MET || each.fidelity() == highest;
        return worst(eligible.stream().filter(competes).toList());
    }

    /** Returns the worst of the misses that a pass tolerates. */
    public Optional<R> rareMiss() {
        return Optional.of(rareMisses()).filter(each -> !each.isEmpty()).map(CaseEvidence::worst);
    }

    private List<R> rareMisses() {
        return verdict() != Verdict.MET
                ? List.of()
                : runs().stream()
                        .filter(each -> each.verdict() == Verdict.MISSED)
                        .toList();
    }

    private List<R> all(Function<ShareVerdict<R>, List<R>> part) {
        List<R> all = new ArrayList<>();
        tests.forEach(each -> all.addAll(part.apply(each)));
        return all;
    }
}
