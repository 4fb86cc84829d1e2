package dsqlsim.report;

import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Decides PASS, FAIL and UNKNOWN. Other code collects facts, and passes them to these pure methods. Start at {@link #faults}.
 *
 * <p>There are four levels: a measurement against a limit, a fault, a run, and a choice between architectures. Each level combines the
 * verdicts below it with {@link #worst}. A null verdict means that there is nothing to judge.
 */
public final class VerdictRules {
    private static final List<Verdict> WORST_FIRST = List.of(Verdict.MISSED, Verdict.UNKNOWN, Verdict.MET);

    private VerdictRules() {}

    /** Combines verdicts: missed if any is, else unknown if any is, else met. Nulls are ignored, and the result is null if all are. */
    public static Verdict worst(Collection<Verdict> verdicts) {
        for (Verdict each : WORST_FIRST) {
            if (verdicts.contains(each)) {
                return each;
            }
        }
        return null;
    }

    /** Combines two verdicts, either of which may be null. */
    public static Verdict worst(Verdict one, Verdict other) {
        return worst(Arrays.asList(one, other));
    }

    // ---- measurements

    /** Judges a duration against a limit in seconds. It is unknown if the limit lies within the range, and null without a limit. */
    public static Verdict limit(Double allowed, MeasuredRange measured) {
        if (allowed == null) {
            return null;
        }
        if (measured.least() > allowed) {
            return Verdict.MISSED;
        }
        return measured.most() <= allowed ? Verdict.MET : Verdict.UNKNOWN;
    }

    /** Compares the bounds of a measurement with an objective. {@link #faults} also considers the other facts about a fault. */
    public static ObjectiveResult bounds(StatedObjective stated, FaultEvidence evidence) {
        return withVerdicts(
                ObjectiveResult.stated(stated.rto(), stated.rpo(), null, null),
                limit(stated.rto(), evidence.rto()),
                limit(stated.rpo(), evidence.rpo()));
    }

    static ObjectiveResult withVerdicts(ObjectiveResult of, Verdict rto, Verdict rpo) {
        Verdict both = Objects.requireNonNullElse(worst(rto, rpo), Verdict.MET);
        return new ObjectiveResult(of.rto(), of.rpo(), of.within(), both, rto, rpo, of.served());
    }

    /** Returns the verdict on the RTO alone; null if none is stated. Older files have only the verdict on both halves. */
    public static Verdict rtoVerdict(ObjectiveResult objective) {
        return objective.rto() != null && objective.rtoVerdict() == null ? objective.verdict() : objective.rtoVerdict();
    }

    /** Returns the verdict on the RPO alone; null if none is stated. */
    public static Verdict rpoVerdict(ObjectiveResult objective) {
        return objective.rpo() != null && objective.rpoVerdict() == null ? objective.verdict() : objective.rpoVerdict();
    }

    // ---- faults

    /**
     * Judges all faults of a run by their facts. It reads no earlier verdict, so the order in which the facts were added has no effect.
     * A study or an estimate that learns a further fact adds it, and calls this method again.
     */
    public static List<FaultResult> faults(List<FaultResult> faults, RunRole role) {
        List<FaultResult> judged = new ArrayList<>();
        for (FaultResult fault : faults) {
            ObjectiveResult stated = fault.objective();
            if (stated == null || (isUntested(fault, role) && isTestedByAnother(fault, faults))) {
                judged.add(fault.judged(null));
            } else {
                judged.add(withDoubts(
                        fault,
                        stated.rto() == null ? null : rto(fault, role),
                        stated.rpo() == null ? null : rpo(fault, role)));
            }
        }
        return List.copyOf(judged);
    }

    /** Applies the doubts of a fault to the verdicts on its RTO and RPO. Each doubt records whether it withheld a pass. */
    private static FaultResult withDoubts(FaultResult fault, Verdict rto, Verdict rpo) {
        FaultEvidence evidence = fault.findings().evidence();
        if (evidence == null || (evidence.rtoDoubt() == null && evidence.rpoDoubt() == null)) {
            return fault.judged(withVerdicts(fault.objective(), rto, rpo));
        }
        FaultEvidence judged = evidence.withDoubts(
                RunDoubt.judged(evidence.rtoDoubt(), rto == Verdict.MET),
                RunDoubt.judged(evidence.rpoDoubt(), rpo == Verdict.MET));
        return fault.withDetail(each -> each.evidence(judged))
                .judged(withVerdicts(
                        fault.objective(),
                        evidence.rtoDoubt() == null ? rto : withoutPass(rto),
                        evidence.rpoDoubt() == null ? rpo : withoutPass(rpo)));
    }

    /** A load that fails without any fault verifies no RTO. */
    private static Verdict rto(FaultResult fault, RunRole role) {
        FaultDetail facts = fault.findings();
        if (facts.evidence().has(EvidenceGap.ESTIMATED_RTO)) {
            return Verdict.UNKNOWN;
        }
        Verdict measured = limit(fault.objective().rto(), facts.evidence().rto());
        boolean doubted = verifiesNothing(fault, role)
                || facts.failingLoad() != null
                || facts.evidence().has(EvidenceGap.WAITED_FOR_REPAIR)
                || canStillStop(fault, role);
        return doubted ? withoutPass(measured) : measured;
    }

    /** The limit must also cover the commits that the fault could have lost at another moment. A loss that still grows meets no limit. */
    private static Verdict rpo(FaultResult fault, RunRole role) {
        FaultDetail facts = fault.findings();
        if (facts.evidence().has(EvidenceGap.ESTIMATED_RPO)) {
            return Verdict.UNKNOWN;
        }
        double allowed = fault.objective().rpo();
        Extent loss = facts.dataLoss();
        if ((facts.exposure() != null && facts.exposure().seconds() > allowed)
                || (loss != null && loss.is(ExtentKind.UNTIL_REPAIR))) {
            return Verdict.MISSED;
        }
        // Without a working copy, only the end of the restore shows how much of the data returns.
        if (Double.isInfinite(facts.evidence().rpo().least())
                && facts.questions().awaitsRestore()) {
            return Verdict.UNKNOWN;
        }
        Verdict measured = limit(allowed, facts.evidence().rpo());
        boolean doubted = verifiesNothing(fault, role)
                || (loss != null && loss.is(ExtentKind.AT_LEAST))
                || (role != RunRole.TRY_OF_STUDY && facts.questions().whyLossCanGrow() != null);
        return doubted ? withoutPass(measured) : measured;
    }

    /** A doubt turns a pass into unknown. A miss stays a miss. */
    private static Verdict withoutPass(Verdict verdict) {
        return verdict == Verdict.MET ? Verdict.UNKNOWN : verdict;
    }

    private static boolean verifiesNothing(FaultResult fault, RunRole role) {
        FaultDetail facts = fault.findings();
        return isUntested(fault, role)
                || facts.notCompleted() != null
                || facts.evidence().has(EvidenceGap.SHORT_WATCH)
                || facts.evidence().has(EvidenceGap.TRUNCATED_BACKLOG);
    }

    private static boolean isUntested(FaultResult fault, RunRole role) {
        return role == RunRole.ALONE && fault.noEffect() != null;
    }

    /** A fault without effect needs no verdict if a fault with an effect tests the same objective. */
    private static boolean isTestedByAnother(FaultResult fault, List<FaultResult> faults) {
        return faults.stream()
                .anyMatch(each -> each.noEffect() == null
                        && each.objective() != null
                        && Objects.equals(
                                each.objective().rto(), fault.objective().rto())
                        && Objects.equals(
                                each.objective().rpo(), fault.objective().rpo())
                        && each.disruption().equals(fault.disruption()));
    }

    /** Returns true if a pending change can stop service after the end of the run, and no longer run follows. */
    private static boolean canStillStop(FaultResult fault, RunRole role) {
        return role != RunRole.TRY_OF_STUDY
                && fault.findings().questions().threat().isPresent();
    }

    // ---- expectations

    /**
     * Returns an expectation that the run cannot verify, although its value may comply.
     *
     * @param reason a clause
     * @param doubt the kind of that reason; null if it has none
     */
    public static ExpectationResult unverified(ExpectationResult expectation, String reason, ExpectationDoubt doubt) {
        return expectation.verdict() == Verdict.MET ? undecided(expectation, reason, doubt) : expectation;
    }

    /** Returns an expectation as unknown, whatever its verdict, because a later event can reverse that verdict. */
    public static ExpectationResult undecided(ExpectationResult expectation, String reason, ExpectationDoubt doubt) {
        boolean quoted = expectation.value() == null && expectation.found() != null;
        String found = quoted ? expectation.found() : Figures.value(expectation.value(), expectation.unit());
        return new ExpectationResult(
                        expectation.text(),
                        expectation.value(),
                        Verdict.UNKNOWN,
                        expectation.line(),
                        expectation.unit(),
                        found + ", but " + reason)
                .withDoubt(doubt == null && quoted ? expectation.doubt() : doubt);
    }

    /** Returns an expectation of an estimate that only the exact run can judge. */
    public static ExpectationResult closeCall(ExpectationResult of) {
        String found = Objects.requireNonNullElse(of.found(), Figures.value(of.value(), of.unit()))
                + ", but only the exact run can decide";
        return new ExpectationResult(of.text(), of.value(), Verdict.UNKNOWN, of.line(), of.unit(), found)
                .withDoubt(of.doubt());
    }

    // ---- runs

    /** Combines one half of the objectives of some faults, such as {@link #rtoVerdict}. */
    public static Verdict worst(List<FaultResult> faults, Function<ObjectiveResult, Verdict> half) {
        Verdict verdict = null;
        for (FaultResult each : faults) {
            if (each.objective() != null) {
                verdict = worst(verdict, half.apply(each.objective()));
            }
        }
        return verdict;
    }

    /** Judges all objectives of a run. If the scenario has objectives, an outage or a data loss that none covers is a miss. */
    public static Verdict objectives(List<FaultResult> faults, List<WorkloadResult> workloads) {
        return hasUncoveredHarm(faults, workloads)
                ? Verdict.MISSED
                : worst(worst(faults, VerdictRules::rtoVerdict), worst(faults, VerdictRules::rpoVerdict));
    }

    static boolean hasUncoveredHarm(List<FaultResult> faults, List<WorkloadResult> workloads) {
        return faults.stream().anyMatch(each -> each.unjudged() != null)
                || workloads.stream()
                        .map(WorkloadResult::outageWithoutFault)
                        .anyMatch(each -> each != null && each.unjudged() != null);
    }

    private static Verdict expectations(List<ExpectationResult> expectations) {
        return worst(expectations.stream().map(ExpectationResult::verdict).toList());
    }

    /** Returns the verdict that the result file of one execution stores. */
    public static RunVerdict run(
            List<SafetyResult> safety,
            List<ExpectationResult> expectations,
            List<FaultResult> faults,
            List<WorkloadResult> workloads) {
        return runVerdict(
                safety.stream().anyMatch(VerdictRules::isFailure),
                worst(expectations(expectations), objectives(faults, workloads)));
    }

    static RunVerdict runVerdict(boolean violated, Verdict verdict) {
        if (violated) {
            return RunVerdict.VIOLATED;
        }
        return verdict == null || verdict == Verdict.MET ? RunVerdict.MET : RunVerdict.MISSED;
    }

    /** Combines the verdicts of replications. */
    public static RunVerdict replications(List<RunVerdict> verdicts) {
        return runVerdict(
                verdicts.contains(RunVerdict.VIOLATED), verdicts.contains(RunVerdict.MISSED) ? Verdict.MISSED : null);
    }

    /** The stored verdict has the last word, because it also covers findings of later replications that the result does not list. */
    public static Verdict verdict(RunResult result) {
        Verdict listed = worst(expectations(result.expectations()), objectives(result.faults(), result.workloads()));
        if (result.confirmation() != null && result.confirmation().verdict() != Verdict.MET) {
            listed = worst(listed, result.confirmation().verdict());
        }
        return switch (result.verdict()) {
            case MET -> listed == null ? null : Verdict.MET;
            case MISSED -> listed == Verdict.UNKNOWN ? Verdict.UNKNOWN : Verdict.MISSED;
            case VIOLATED -> Verdict.MISSED;
        };
    }

    /** Judges a run together with the requirements of the command line, without reasons. */
    public static Ruling ruling(RunResult result, List<Requirement> requirements) {
        Verdict verdict = verdict(result);
        for (Requirement each : requirements) {
            if (!each.isMet()) {
                verdict = Verdict.MISSED;
            } else if (each.judgesSystem()) {
                verdict = worst(verdict, Verdict.MET);
            }
        }
        return new Ruling(result.run().architecture(), PassStatus.of(verdict), isViolated(result), List.of());
    }

    public static boolean isViolated(RunResult result) {
        return result.verdict() == RunVerdict.VIOLATED;
    }

    // ---- choices between architectures

    /** Returns an architecture's verdict in a study. Unless a fault hit it in some run, meeting an objective proves nothing. */
    public static Verdict ifTested(Verdict verdict, boolean tested) {
        return tested ? verdict : withoutPass(verdict);
    }

    /**
     * Judges one architecture of a comparison.
     *
     * @param objectives the verdict on its objectives, over all runs
     * @param own true for the scenario's own architecture. The expectations were written for it, so they judge no other.
     */
    public static Verdict architecture(Verdict objectives, List<RunResult> runs, boolean own) {
        Verdict verdict = objectives;
        for (RunResult each : runs) {
            verdict = worst(verdict, isViolated(each) ? Verdict.MISSED : null);
            verdict = worst(verdict, own ? expectations(each.expectations()) : null);
        }
        return verdict;
    }

    /**
     * Returns the architecture whose verdict is the badge of a choice: the scenario's own if it is a candidate, else the first with the
     * best verdict. Null if there is neither.
     *
     * @param verdicts the verdict of each candidate, in order of preference
     * @param own the scenario's own architecture; null if the user named none
     */
    public static String subject(Map<String, Verdict> verdicts, String own) {
        if (own != null && verdicts.containsKey(own)) {
            return own;
        }
        String best = null;
        int bestRank = -1;
        for (Map.Entry<String, Verdict> each : verdicts.entrySet()) {
            int rank = each.getValue() == null ? -1 : WORST_FIRST.indexOf(each.getValue());
            if (rank > bestRank) {
                best = each.getKey();
                bestRank = rank;
            }
        }
        return best;
    }

    /** Returns the architectures that may be recommended, the cheapest first. Only a verdict of met qualifies. One that can
     * silently overwrite the load's updates comes last, whatever it costs. */
    static List<WorstCase> passing(Comparison comparison) {
        return comparison.worst().stream()
                .filter(each -> verdict(comparison, each) == Verdict.MET)
                .sorted(Comparator.comparing((WorstCase each) -> SilentOverwrites.arePossible(comparison, each))
                        .thenComparingDouble(each -> each.costMonth() == null ? Double.MAX_VALUE : each.costMonth()))
                .toList();
    }

    /** Returns the verdict in an architecture's row; null if no objective applies. Older files store the objectives' verdict alone. */
    public static Verdict verdict(Comparison comparison, WorstCase design) {
        return design.verdict() == null ? null : withRuns(comparison, design);
    }

    private static Verdict withRuns(Comparison comparison, WorstCase design) {
        return architecture(
                design.verdict(),
                comparison.runsOf(design),
                design.architecture().equals(comparison.primary()));
    }

    /** True if a safety check is a failure of the run. */
    public static boolean isFailure(SafetyResult check) {
        return check.verdict() == SafetyVerdict.VIOLATED && !check.expected();
    }

    /** Judges a risk study by its {@link #subject}, without reasons. */
    public static Ruling ruling(RiskResult risk) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        risk.ran().forEach(each -> verdicts.put(each.architecture(), each.verdict()));
        String subject = subject(verdicts, risk.primary());
        return new Ruling(subject, PassStatus.of(verdicts.get(subject)), false, List.of());
    }

    /** Judges a comparison by its {@link #subject}, without reasons. A safety violation of any architecture fails it. */
    public static Ruling ruling(Comparison comparison) {
        Map<String, Verdict> verdicts = new LinkedHashMap<>();
        passing(comparison).forEach(each -> verdicts.put(each.architecture(), Verdict.MET));
        comparison.worst().forEach(each -> verdicts.put(each.architecture(), withRuns(comparison, each)));
        String subject = subject(verdicts, comparison.primary());
        boolean violated = comparison.results().stream().anyMatch(VerdictRules::isViolated);
        Verdict verdict = violated ? Verdict.MISSED : verdicts.get(subject);
        return new Ruling(subject, PassStatus.of(verdict), violated, List.of());
    }
}
