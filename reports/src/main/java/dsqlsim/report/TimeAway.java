package dsqlsim.report;

import dsqlsim.report.FaultResult.RecoveryTime;
import java.util.Comparator;
import java.util.Optional;

/**
 * The time for which a fault kept users from good service: the longest of their outages.
 *
 * @param from seconds of simulated time
 * @param to the same; the end of the run when they never recovered
 * @param label what to write beside it
 */
record TimeAway(double from, double to, String label) {

    /** Empty when nobody was kept from it, or nobody knows when it was. */
    static Optional<TimeAway> of(FaultResult fault, double end) {
        Optional<Double> never = fault.rto().stream()
                .filter(time -> time.seconds() == null)
                .flatMap(time -> begun(fault, time).stream())
                .min(Comparator.naturalOrder());
        return never.map(from -> new TimeAway(
                        from, Math.max(from, end), WorstOutage.isUnknown(fault) ? "RTO unknown" : "not recovered"))
                .or(() -> fault.rto().stream()
                        .filter(time -> time.seconds() != null && time.seconds() > 0)
                        .max(Comparator.comparing(RecoveryTime::seconds))
                        .flatMap(time -> begun(fault, time)
                                .map(from -> new TimeAway(
                                        from, from + time.seconds(), "RTO " + Figures.duration(time.seconds())))));
    }

    /**
     * When an outage began. Older files don't say so: there it counts from the injection, if there was just the one.
     */
    private static Optional<Double> begun(FaultResult fault, RecoveryTime time) {
        return time.from() != null || fault.windows().size() > 1
                ? Optional.ofNullable(time.from())
                : Optional.of(fault.at());
    }
}
