package dsqlsim.render.narrative;

import dsqlsim.diagnosis.AssumedWaits;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Outages;
import dsqlsim.report.ParameterWait;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunEstimate;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorstCase;
import dsqlsim.words.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says whether another seed, or another value of an assumed parameter, can reverse the miss of an RTO. */
public final class VerdictDoubt {
    /** A spread divides the runs into this many equal groups. As many real runs make it unnecessary. */
    private static final int RUNS = 20;

    private VerdictDoubt() {}

    /** A doubt and the step that tests it, each after a space. */
    private record MissDoubt(String fact, String step) {}

    /** Returns the doubts with their steps as sentences, each after a space; empty without one. */
    public static String sentence(RunResult result) {
        return all(result).stream().map(each -> each.fact + each.step).collect(Collectors.joining());
    }

    /** Returns the same without the steps. */
    public static String facts(RunResult result) {
        return all(result).stream().map(MissDoubt::fact).collect(Collectors.joining());
    }

    /** Returns the steps alone. */
    public static String steps(RunResult result) {
        return all(result).stream().map(MissDoubt::step).collect(Collectors.joining());
    }

    private static List<MissDoubt> all(RunResult result) {
        RunEstimate estimate = result.run().estimate();
        if (estimate != null && !estimate.closeCalls().isEmpty()) {
            return PassStatus.of(result) == PassStatus.FAIL
                    ? List.of()
                    : List.of(new MissDoubt(
                            " Only the exact run can decide, because " + Words.listed(estimate.closeCalls()) + ".",
                            ""));
        }
        Optional<MissDoubt> luck =
                result.replications().count() < RUNS && result.confirmation() == null && result.decidingRun() == null
                        ? luck(result)
                        : Optional.empty();
        return Stream.concat(luck.stream(), assumed(result.shownRun()).stream()).toList();
    }

    /** Returns a sentence if the timers that ran pass in more than one run of twenty, or if a few requests decide it. */
    private static Optional<MissDoubt> luck(RunResult result) {
        List<FaultResult> missed = result.faults().stream()
                .filter(each -> each.objective() != null && each.objective().verdict() == Verdict.MISSED)
                .toList();
        boolean certain = missed.stream()
                .anyMatch(each -> each.objective().rpoVerdict() == Verdict.MISSED
                        || (otherVerdicts(each) == 0 && !MarginalShare.decides(result, each)));
        for (FaultResult fault : missed) {
            boolean timers = otherVerdicts(fault) > 0;
            if ((timers || MarginalShare.decides(result, fault)) && !certain) {
                return Optional.of(new MissDoubt(
                        " This run may have been unlucky"
                                + (timers
                                        ? ": its recovery timers are random, and their spread includes the RTO objective"
                                        : ": a few unserved requests more or fewer can change the verdict on the RTO")
                                + (result.faults().stream()
                                                        .filter(each -> each.objective() != null)
                                                        .count()
                                                > 1
                                        ? " of " + fault.id()
                                        : "")
                                + ".",
                        " Check with --repeat " + RUNS + "."));
            }
        }
        return Optional.empty();
    }

    /** Returns the number of runs in twenty whose longest outage meets an objective that this run missed. */
    private static long otherVerdicts(FaultResult fault) {
        if (fault.objective() == null || fault.objective().rto() == null) {
            return 0;
        }
        double limit = fault.objective().rto();
        long above = 0;
        boolean exceeded = false;
        for (FaultResult.RecoveryTime time : fault.rto()) {
            List<Double> spread = Outages.evidence(time).spread();
            boolean late = WorstCase.outage(time) > limit;
            exceeded |= late;
            above = Math.max(
                    above,
                    late && spread.isEmpty()
                            ? RUNS - 1
                            : spread.stream().filter(each -> each > limit).count());
        }
        return exceeded && fault.objective().rtoVerdict() == Verdict.MISSED ? RUNS - 1 - above : 0;
    }

    /** Returns a sentence if an RTO without a range misses its objective by less than its assumed waits. */
    private static Optional<MissDoubt> assumed(RunResult result) {
        for (FaultResult fault : result.faults()) {
            Double limit = fault.objective() == null ? null : fault.objective().rto();
            boolean ranged = fault.rto().stream().anyMatch(each -> each.range() != null);
            if (limit != null && limit > 0 && !ranged && missesOnlyByAssumedPhases(result, fault, limit)) {
                // Users cannot make a part of DSQL fail.
                boolean drillable = !result.run().architecture().startsWith("dsql");
                return Optional.of(new MissDoubt(
                        " The RTO misses by less than its assumed waits, so the real system may meet it.",
                        " Vary the assumed waits with --ranges"
                                + (drillable ? ", or measure '" + fault.id() + "' with 'dsqlsim drill'." : ".")));
            }
        }
        return Optional.empty();
    }

    private static boolean missesOnlyByAssumedPhases(RunResult result, FaultResult fault, double limit) {
        return fault.objective().rtoVerdict() == Verdict.MISSED
                && fault.objective().rpoVerdict() != Verdict.MISSED
                && fault.rto().stream().anyMatch(each -> each.seconds() != null && each.seconds() > limit)
                && fault.rto().stream()
                        .allMatch(each -> !Outages.isOpen(fault, each)
                                && each.seconds()
                                                - AssumedWaits.of(result, each).waits().stream()
                                                        .filter(wait -> wait.slack() == 0)
                                                        .mapToDouble(ParameterWait::seconds)
                                                        .sum()
                                        <= limit);
    }
}
