package dsqlsim.report;

import dsqlsim.report.Caveat.CaveatEffect;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.StatedLimit.LimitForm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides PASS, FAIL and UNKNOWN. Other code collects facts, and passes them to these pure methods. Start at {@link #judge}, which gives
 * each {@link Limit} its verdict. To add a rule, return a {@link Caveat} from {@link FaultCaveats} if it follows from one fault, or else
 * from {@code RunCaveatRules}.
 *
 * <p>There are four levels: a limit, a fault, a run, and a choice between architectures. Each level combines the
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

    // ---- limits

    /**
     * The verdict on one limit.
     *
     * @param decisive the caveat that gave the verdict; null if the figure did
     */
    public record LimitVerdict(Verdict verdict, @Nullable Caveat decisive) {}

    /** Judges a limit by its figure and its caveats. The order of the caveats decides only which reason is shown. */
    public static LimitVerdict judge(LimitEvidence evidence) {
        return weigh(compare(evidence.limit(), evidence.range()), evidence.caveats());
    }

    /** Applies caveats to the verdict of a figure, or to that of the stated runs. No caveat can give a pass. */
    static LimitVerdict weigh(Verdict measured, List<Caveat> caveats) {
        return caveats.stream()
                .filter(each -> each.effect() != CaveatEffect.NO_PASS || measured == Verdict.MET)
                .min(Comparator.comparing(Caveat::effect))
                .map(each ->
                        new LimitVerdict(each.effect() == CaveatEffect.MISS ? Verdict.MISSED : Verdict.UNKNOWN, each))
                .orElse(new LimitVerdict(measured, null));
    }

    /** Compares a figure with a limit. The verdict is unknown without a figure, and unless all values of its range agree. */
    public static Verdict compare(Limit limit, @Nullable MeasuredRange range) {
        return range == null ? Verdict.UNKNOWN : compare(limit.comparator(), limit.bound(), range);
    }

    private static Verdict compare(LimitComparator comparator, double bound, MeasuredRange range) {
        boolean holds = comparator.holds(range.least(), bound);
        boolean inside = range.least() < bound && bound < range.most();
        if (inside || holds != comparator.holds(range.most(), bound)) {
            return Verdict.UNKNOWN;
        }
        return holds ? Verdict.MET : Verdict.MISSED;
    }

    /** Compares a duration with an upper bound in seconds. It is unknown if the bound lies within the range, and null without a bound. */
    public static Verdict limit(Double allowed, MeasuredRange measured) {
        if (allowed == null) {
            return null;
        }
        // A drill's bounds can cross, and then the proven one counts.
        return compare(LimitComparator.AT_MOST, allowed, measured.max(MeasuredRange.exactly(measured.least())));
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
            FaultCaveats rules = new FaultCaveats(fault, role, false);
            boolean unneeded = fault.objective() == null || (rules.isUntested() && isTestedByAnother(fault, faults));
            judged.add(unneeded ? fault.judged(null) : judged(rules));
        }
        return List.copyOf(judged);
    }

    /** Judges both halves of an objective. The doubt of each half records whether it withheld a pass. */
    private static FaultResult judged(FaultCaveats rules) {
        FaultResult fault = rules.fault();
        Map<LimitForm, Verdict> verdicts = new EnumMap<>(LimitForm.class);
        for (Limit half : Limit.ofObjective(fault)) {
            LimitForm form = half.id().kind();
            LimitEvidence evidence = rules.ofObjective(half);
            FaultEvidence stored = fault.findings().evidence();
            RunDoubt doubt = form == LimitForm.RTO ? stored.rtoDoubt() : stored.rpoDoubt();
            if (doubt != null) {
                fault = fault.withDoubt(form, RunDoubt.judged(doubt, evidence.verdict() == Verdict.MET));
                evidence = evidence.with(List.of(Caveat.noPass(doubt.clause())));
            }
            verdicts.put(form, evidence.verdict());
        }
        return fault.judged(withVerdicts(fault.objective(), verdicts.get(LimitForm.RTO), verdicts.get(LimitForm.RPO)));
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

    /** Does the same for a result, together with aborts, latency and the objectives of the faults that its first run never injected. */
    public static Verdict objectives(RunResult result) {
        Verdict ofStates = worst(result.limits().stream()
                .filter(LimitResult::objective)
                .map(LimitResult::verdict)
                .toList());
        return worst(
                worst(objectives(result.faults(), result.workloads()), ofStates),
                ofAbsentFaults(result.limits(), result.faults()));
    }

    /** By the id of each fault that a run never injected, the verdicts on its objective. */
    public static Map<String, ObjectiveResult> absentObjectives(List<LimitResult> limits, List<FaultResult> faults) {
        Map<String, ObjectiveResult> all = new LinkedHashMap<>();
        for (LimitResult each : new OccurredFaults(faults).absentOf(limits)) {
            ObjectiveResult known =
                    all.getOrDefault(each.limit().subject(), ObjectiveResult.stated(null, null, null, null));
            boolean rto = each.limit().kind() == LimitForm.RTO;
            all.put(
                    each.limit().subject(),
                    withVerdicts(
                            known,
                            rto ? each.verdict() : known.rtoVerdict(),
                            rto ? known.rpoVerdict() : each.verdict()));
        }
        return all;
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
            List<WorkloadResult> workloads,
            List<LimitResult> limits) {
        return runVerdict(
                safety.stream().anyMatch(VerdictRules::isFailure), listed(expectations, faults, workloads, limits));
    }

    private static Verdict listed(
            List<ExpectationResult> expectations,
            List<FaultResult> faults,
            List<WorkloadResult> workloads,
            List<LimitResult> limits) {
        return worst(worst(expectations(expectations), objectives(faults, workloads)), ofAbsentFaults(limits, faults));
    }

    /** Combines the objectives of the faults that a run never injected. */
    static Verdict ofAbsentFaults(List<LimitResult> limits, List<FaultResult> faults) {
        return worst(new OccurredFaults(faults)
                .absentOf(limits).stream().map(LimitResult::verdict).toList());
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
        Verdict listed = listed(result.expectations(), result.faults(), result.workloads(), result.limits());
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
            if (!each.isMet() || each.judgesSystem()) {
                verdict = worst(verdict, each.verdict());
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
        return tested || verdict == null
                ? verdict
                : weigh(verdict, List.of(Caveat.noPass(null))).verdict();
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
