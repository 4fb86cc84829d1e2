package dsqlsim.render.narrative;

import dsqlsim.report.Degradation;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.RunResult;
import dsqlsim.report.ServiceReturn;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A band in a chart: the longest time for which a fault stopped service, or degraded it.
 *
 * @param from seconds of simulated time
 * @param to the same; the end of the run if it did not end
 * @param label the text beside the band
 */
public record TimeAway(double from, double to, String label) {

    /** Returns the longest time without service; empty if there was none, or if its start is unknown. */
    public static Optional<TimeAway> of(FaultResult fault, double end) {
        List<TimeAway> all = new ArrayList<>();
        for (RecoveryTime time : fault.rto()) {
            Double down = ServiceReturn.of(time).after();
            if (time.from() != null && (down == null || down > 0)) {
                all.add(down(fault, time, time.from(), end));
            }
        }
        return all.stream()
                .max(Comparator.comparing((TimeAway each) -> each.to >= end)
                        .thenComparingDouble(each -> each.to - each.from));
    }

    private static TimeAway down(FaultResult fault, RecoveryTime time, double begun, double end) {
        if (time.downtime() != null && time.downtime().longest() != null) {
            return new TimeAway(
                    begun, begun + time.downtime().longest(), "RTO " + Figures.duration(time.seconds()) + " in total");
        }
        ServiceReturn service = ServiceReturn.of(time);
        Degradation degradation = service.degradation();
        double from = begun;
        if (degradation != null) {
            // The longest period may be a mere degradation. Service stopped in the first one, or else after the
            // degradation.
            double first = time.downtime().first();
            from = degradation.ended() && degradation.from() <= first
                    ? degradation.from() + degradation.seconds()
                    : first;
        }
        if (service.after() == null) {
            return new TimeAway(
                    from,
                    Math.max(from, end),
                    time.downtime() == null && !WorstOutage.isUnknown(fault)
                            ? "not recovered"
                            : "RTO " + FigureOverRuns.extent(fault, time).text());
        }
        boolean whole = ServiceReturn.of(fault).degradation() == null;
        return new TimeAway(
                from, from + service.after(), (whole ? "RTO " : "down ") + Figures.duration(service.after()));
    }

    /** Returns the worst period of partial service; empty without one. */
    public static Optional<TimeAway> degraded(FaultResult fault) {
        return Optional.ofNullable(ServiceReturn.of(fault).degradation())
                .map(each -> new TimeAway(
                        each.from(), each.from() + each.seconds(), "degraded: " + DegradationLabel.of(each)));
    }

    /** Returns true if any fault of a run stopped service. */
    public static boolean hasOutage(RunResult result) {
        return ObservedOutages.of(result.faults()).stream()
                .anyMatch(each -> of(each, result.run().simulated()).isPresent());
    }

    /** True if any fault of a run has a period of partial service. */
    public static boolean hasDegradation(RunResult result) {
        return ObservedOutages.of(result.faults()).stream()
                .anyMatch(each -> degraded(each).isPresent());
    }
}
