package dsqlsim.run.conclude;

import dsqlsim.report.ExpectationResult;
import dsqlsim.report.FaultEvidence;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunDoubt.DoubtRange;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.scenario.Scenario.Expectation;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.LimitKind;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Attaches each doubt of a run to the limits that it could change. {@link VerdictRules} then withholds their passes. */
final class DoubtedLimits {
    private final List<Doubt> doubts;
    private final long offered;

    /** Selects the doubts that withhold a pass. */
    private final Predicate<Doubt> applied;
    /** The texts of the doubts that withheld a pass. One text can have several doubts, each about other limits. */
    private final Set<String> withheld = new HashSet<>(); // Looked up, never iterated.

    /** By the text of a doubt about the model, its range for the first limit that lies inside. */
    private final Map<String, DoubtRange> ranges = new HashMap<>(); // Looked up, never iterated.

    /** A doubt that could change one limit. {@code range} is null unless it is a doubt about the model. */
    private record Applied(Doubt doubt, @Nullable DoubtRange range) {
        static Applied of(Doubt doubt, @Nullable Double simulated, double worst, double limit, @Nullable String unit) {
            return new Applied(
                    doubt,
                    simulated == null || !doubt.kind().isAboutModel()
                            ? null
                            : new DoubtRange(
                                    simulated, Double.isFinite(doubt.error()) ? (Double) worst : null, limit, unit));
        }
    }

    /** {@code offered} is the number of requests of the run, by which failed requests become a share. */
    DoubtedLimits(List<Doubt> doubts, long offered, Predicate<Doubt> applied) {
        this.applied = applied;
        this.doubts = doubts;
        this.offered = offered;
    }

    /** Returns true if a fault has an RTO objective, and its longest possible downtime lies within it. */
    static boolean isWithinRto(FaultResult fault) {
        return fault.objective() != null
                && fault.objective().rto() != null
                && fault.findings().evidence().rto().most() <= fault.objective().rto();
    }

    private static boolean isWithinRpo(FaultResult fault) {
        return fault.objective() != null
                && fault.objective().rpo() != null
                && fault.findings().evidence().rpo().most() <= fault.objective().rpo();
    }

    /** Returns a fault with the first doubt about each half of its objective as a further fact. */
    FaultResult addTo(FaultResult fault) {
        RunDoubt rto = first(noted(aboutRto(fault)), false);
        RunDoubt rpo = first(noted(aboutRpo(fault)), false);
        return rto == null && rpo == null
                ? fault
                : fault.withDetail(
                        each -> each.evidence(fault.findings().evidence().withDoubts(rto, rpo)));
    }

    /** Returns the first doubt that would withhold a pass of a fault's RTO; null without one. */
    RunDoubt firstAboutRto(FaultResult fault) {
        return first(aboutRto(fault), true);
    }

    RunDoubt firstAboutRpo(FaultResult fault) {
        return first(aboutRpo(fault), true);
    }

    RunDoubt firstAbout(Expectation limit, Double value) {
        return first(about(limit, value, null), true);
    }

    private List<Applied> aboutRto(FaultResult fault) {
        return !isWithinRto(fault)
                ? List.of()
                : about(
                        fault,
                        LimitKind.DOWNTIME,
                        fault.findings().evidence().rto().most(),
                        fault.objective().rto());
    }

    private List<Applied> aboutRpo(FaultResult fault) {
        return !isWithinRpo(fault)
                ? List.of()
                : about(
                        fault,
                        LimitKind.DATA_LOSS,
                        fault.dataLoss().seconds(),
                        fault.objective().rpo());
    }

    private List<Applied> about(FaultResult fault, LimitKind kind, double seconds, double limit) {
        return matching(each -> covers(each, fault, kind) && seconds + each.error() > limit)
                .map(each -> Applied.of(each, seconds, seconds + each.error(), limit, "s"))
                .toList();
    }

    private List<Applied> about(Expectation limit, @Nullable Double value, @Nullable String unit) {
        return matching(each -> couldChange(each, limit, value))
                .map(each ->
                        Applied.of(each, value, value == null ? 0 : worse(each, limit, value), limit.value(), unit))
                .toList();
    }

    private static boolean covers(Doubt doubt, FaultResult fault, LimitKind limit) {
        return doubt.expectation() == null
                && doubt.limits().contains(limit)
                && (doubt.fault() == null || doubt.fault().equals(fault.id()));
    }

    /** Returns the results of the stated expectations, without the passes that a doubt could change. */
    List<ExpectationResult> withhold(List<Expectation> stated, List<ExpectationResult> measured) {
        List<ExpectationResult> judged = new ArrayList<>();
        for (int i = 0; i < stated.size(); i++) {
            Expectation limit = stated.get(i);
            ExpectationResult result = measured.get(i);
            List<Applied> found =
                    result.verdict() == Verdict.MET ? noted(about(limit, result.value(), result.unit())) : List.of();
            markWithheld(found);
            judged.add(
                    found.isEmpty()
                            ? result
                            : VerdictRules.unverified(
                                    result, first(found, false).clause(), null));
        }
        return judged;
    }

    private boolean couldChange(Doubt doubt, Expectation limit, Double value) {
        if (doubt.expectation() != null) {
            return doubt.expectation().equals(limit.text());
        }
        if (!doubt.limits().contains(LimitKind.ofMetric(limit.metric())) || !coversPhase(doubt, limit.phase())) {
            return false;
        }
        if (value == null || doubt.limits().contains(LimitKind.OTHER)) {
            return true;
        }
        // A worse figure cannot miss a limit from the other side, such as 'rto > 5s'.
        return !limit.comparator().holds(worse(doubt, limit, value), limit.value());
    }

    /** Returns the worst figure that a doubt leaves possible. */
    private double worse(Doubt doubt, Expectation limit, double value) {
        return limit.metric().startsWith("availability")
                ? Math.max(0, value - doubt.error() / Math.max(1, offered))
                : value + doubt.error();
    }

    /** A fault has the phases {@code ID}, {@code recovery ID} and {@code settled ID}. */
    private static boolean coversPhase(Doubt doubt, String phase) {
        return doubt.fault() == null
                || phase.equals(Expectation.WHOLE)
                || phase.substring(phase.indexOf(' ') + 1).equals(doubt.fault());
    }

    private Stream<Doubt> matching(Predicate<Doubt> applies) {
        return doubts.stream().filter(applied.and(applies));
    }

    private static RunDoubt first(List<Applied> found, boolean withholds) {
        return found.isEmpty() ? null : RunDoubt.of(found.getFirst().doubt, withholds, found.getFirst().range);
    }

    /** Keeps the ranges of some doubts for the result's list. */
    private List<Applied> noted(List<Applied> found) {
        found.stream()
                .filter(each -> each.range != null)
                .forEach(each -> ranges.putIfAbsent(each.doubt.text(), each.range));
        return found;
    }

    private void markWithheld(List<Applied> found) {
        found.forEach(each -> withheld.add(each.doubt.text()));
    }

    /** A doubt about a margin, a rare transaction type or a later event matters only if it withheld a pass. */
    private static boolean concernsFigures(Doubt doubt) {
        return doubt.expectation() == null
                && !List.of(
                                WarningKind.RANDOM_TIMERS,
                                WarningKind.SAMPLING_ERROR,
                                WarningKind.SILENT_TYPE,
                                WarningKind.UNFINISHED_OPERATION)
                        .contains(doubt.kind());
    }

    /** Returns the doubts that a result lists, given its judged faults. */
    List<RunDoubt> stored(List<FaultResult> faults) {
        for (FaultResult fault : faults) {
            FaultEvidence evidence = fault.findings().evidence();
            if (evidence != null && RunDoubt.withheldPass(evidence.rtoDoubt())) {
                markWithheld(aboutRto(fault));
            }
            if (evidence != null && RunDoubt.withheldPass(evidence.rpoDoubt())) {
                markWithheld(aboutRpo(fault));
            }
        }
        return doubts.stream()
                .filter(each -> withheld.contains(each.text()) || concernsFigures(each))
                .map(each -> RunDoubt.of(each, withheld.contains(each.text()), ranges.get(each.text())))
                .distinct()
                .toList();
    }
}
