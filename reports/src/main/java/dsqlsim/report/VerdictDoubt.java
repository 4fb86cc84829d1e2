package dsqlsim.report;

import java.util.List;
import java.util.Objects;

/** Says whether another seed, or another value of an assumed parameter, can change the verdict on an RTO. */
final class VerdictDoubt {
    private VerdictDoubt() {}

    /** Returns a sentence if the range of an RTO lies on both sides of its objective, and an assumed parameter moves it. */
    static String sentence(RunResult result) {
        RunEstimate estimate = result.run().estimate();
        if (estimate != null && !estimate.closeCalls().isEmpty()) {
            return " Only the exact run can decide, because " + Story.listed(estimate.closeCalls()) + ".";
        }
        for (FaultResult fault : result.faults()) {
            Double limit = fault.objective() == null ? null : fault.objective().rto();
            List<FaultResult.RecoveryRange> ranges = fault.rto().stream()
                    .map(FaultResult.RecoveryTime::range)
                    .filter(Objects::nonNull)
                    .toList();
            if (limit != null && ranges.isEmpty() && missesOnlyByAssumedPhases(result, fault, limit)) {
                return " An assumed parameter may decide the verdict on the RTO: check it with --ranges, or measure '"
                        + fault.id() + "' with 'dsqlsim drill'.";
            }
            if (limit == null
                    || fault.objective().rpoVerdict() == Verdict.MISSED
                    || ranges.size() < fault.rto().size()
                    || ranges.stream().anyMatch(each -> each.low() > limit)) {
                continue;
            }
            for (FaultResult.RecoveryRange range : ranges) {
                if (!range.restsOn().isEmpty() && (range.high() == null || range.high() > limit)) {
                    return " The assumed " + range.restsOn().get(0) + " decides the verdict on the RTO. "
                            + AssumedParameters.ifMeasurable(
                                    range.restsOn().get(0),
                                    "To settle it, cause '" + fault.id()
                                            + "' on the real system while 'dsqlsim drill' measures.");
                }
            }
        }
        return "";
    }

    private static boolean missesOnlyByAssumedPhases(RunResult result, FaultResult fault, double limit) {
        return fault.objective().rtoVerdict() == Verdict.MISSED
                && fault.objective().rpoVerdict() != Verdict.MISSED
                && fault.rto().stream().anyMatch(each -> each.seconds() != null && each.seconds() > limit)
                && fault.rto().stream()
                        .allMatch(each -> each.seconds() != null
                                && each.seconds() - AssumedParameters.seconds(result, each) <= limit);
    }
}
