package dsqlsim.run.conclude;

import dsqlsim.report.ExpectationResult;
import dsqlsim.report.FaultEvidence;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.scenario.Scenario.Expectation;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.LimitKind;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Attaches each doubt of a run to the limits that it could change. {@link VerdictRules} then withholds their passes. */
final class DoubtedLimits {
    private final List<Doubt> doubts;
    private final long offered;

    /** Selects the doubts that withhold a pass. */
    private final Predicate<Doubt> applied;
    /** The texts of the doubts that withheld a pass. One text can have several doubts, each about other limits. */
    private final Set<String> withheld = new HashSet<>(); // Looked up, never iterated.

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
        RunDoubt rto = first(aboutRto(fault));
        RunDoubt rpo = first(aboutRpo(fault));
        return rto == null && rpo == null
                ? fault
                : fault.withDetail(
                        each -> each.evidence(fault.findings().evidence().withDoubts(rto, rpo)));
    }

    /** Returns the first doubt that would withhold a pass of a fault's RTO; null without one. */
    RunDoubt firstAboutRto(FaultResult fault) {
        return withholding(aboutRto(fault));
    }

    RunDoubt firstAboutRpo(FaultResult fault) {
        return withholding(aboutRpo(fault));
    }

    RunDoubt firstAbout(Expectation limit, Double value) {
        return withholding(matching(each -> couldChange(each, limit, value)));
    }

    private static RunDoubt withholding(List<Doubt> found) {
        return found.isEmpty() ? null : RunDoubt.of(found.getFirst(), true);
    }

    private List<Doubt> aboutRto(FaultResult fault) {
        return !isWithinRto(fault)
                ? List.of()
                : matching(each -> covers(each, fault, LimitKind.DOWNTIME)
                        && fault.findings().evidence().rto().most() + each.error()
                                > fault.objective().rto());
    }

    private List<Doubt> aboutRpo(FaultResult fault) {
        return !isWithinRpo(fault)
                ? List.of()
                : matching(each -> covers(each, fault, LimitKind.DATA_LOSS)
                        && fault.dataLoss().seconds() + each.error()
                                > fault.objective().rpo());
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
            List<Doubt> found = result.verdict() == Verdict.MET
                    ? matching(each -> couldChange(each, limit, result.value()))
                    : List.of();
            markWithheld(found);
            judged.add(
                    found.isEmpty()
                            ? result
                            : VerdictRules.unverified(result, first(found).clause(), null));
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
        double worse = limit.metric().startsWith("availability")
                ? Math.max(0, value - doubt.error() / Math.max(1, offered))
                : value + doubt.error();
        return !limit.comparator().holds(worse, limit.value());
    }

    /** A fault has the phases {@code ID}, {@code recovery ID} and {@code settled ID}. */
    private static boolean coversPhase(Doubt doubt, String phase) {
        return doubt.fault() == null
                || phase.equals(Expectation.WHOLE)
                || phase.substring(phase.indexOf(' ') + 1).equals(doubt.fault());
    }

    private List<Doubt> matching(Predicate<Doubt> applies) {
        return doubts.stream().filter(applied.and(applies)).toList();
    }

    private static RunDoubt first(List<Doubt> found) {
        return found.isEmpty() ? null : RunDoubt.of(found.get(0), false);
    }

    private void markWithheld(List<Doubt> found) {
        found.forEach(each -> withheld.add(each.text()));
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
                .map(each -> RunDoubt.of(each, withheld.contains(each.text())))
                .distinct()
                .toList();
    }
}
