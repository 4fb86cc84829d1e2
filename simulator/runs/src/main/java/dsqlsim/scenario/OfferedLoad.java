package dsqlsim.scenario;

import dsqlsim.fault.Fault;
import dsqlsim.fault.Load;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An estimate, before a run, of the load that one workload offers under the {@code load} faults. It ignores factors below 1. */
public final class OfferedLoad {
    /** The latency that the estimate of closed-loop clients' rate assumes. */
    private static final double ASSUMED_LATENCY_NANOS = 10e6;

    /** The most transactions that one connection serves per second. It is optimistic, so that only a certain overload is refused. */
    private static final double CONNECTION_PER_SECOND = 1_000;

    /** The start or the end of a surge. */
    private record FactorChange(double nanos, double factor, boolean starts, Fault fault) {}

    /** The rate without faults. */
    public final double perSecond;

    /** The largest product of overlapping factors. */
    public final double peakFactor;

    public final double transactions;

    /** The most requests that wait at one time. */
    public final double queued;

    /** The latest surge that began before the longest queue; null if there is none. */
    public final @Nullable Fault cause;

    private final WorkloadSpec workload;

    public OfferedLoad(Scenario scenario, WorkloadSpec workload) {
        this.workload = workload;
        perSecond = perSecond(workload.arrivals());
        double factor = 1;
        double nanos = 0;
        double queue = 0;
        Fault latest = null;
        double peak = 1;
        double offered = 0;
        double longestQueue = 0;
        Fault beforeLongest = null;
        for (FactorChange change : changes(scenario)) {
            double seconds = (change.nanos - nanos) / 1e9;
            if (seconds > 0) {
                peak = Math.max(peak, factor);
                offered += perSecond * factor * seconds;
                queue = queueAfter(queue, factor, scenario.stopAttempts() == 0 ? seconds : 0);
                if (queue > longestQueue) {
                    longestQueue = queue;
                    beforeLongest = latest;
                }
            }
            nanos = change.nanos;
            factor = change.starts ? factor * change.factor : factor / change.factor;
            if (change.starts) {
                latest = change.fault;
            }
        }
        peakFactor = peak;
        transactions = offered;
        queued = longestQueue;
        cause = beforeLongest;
    }

    /** Returns the length of the queue after some time at a constant load. */
    private double queueAfter(double queue, double factor, double seconds) {
        return switch (workload.arrivals()) {
            case ArrivalsSpec.OpenLoop _ -> openQueueAfter(queue, factor, seconds);
            case ArrivalsSpec.Closed closed -> closed.count() * factor;
            case ArrivalsSpec.Schedule schedule -> schedule.transactions().size() * factor;
        };
    }

    private double openQueueAfter(double queue, double factor, double seconds) {
        // A fitted pool grows with any load, so it cannot show that the database keeps up.
        int pool = (workload.client().poolOrigin().isFitted()
                        ? WorkloadSpec.ConnectionsSpec.DEFAULT
                        : workload.connections())
                .pool();
        double excess = perSecond * factor - pool * CONNECTION_PER_SECOND;
        double patienceNanos = Math.min(
                (double) workload.deadlineNanos(),
                (double) workload.connections().waitNanos() * workload.retry().attempts());
        return Math.min(Math.max(0, queue + excess * seconds), perSecond * factor * patienceNanos / 1e9);
    }

    /** Returns the changes in their order, until the end of the run. The repetitions of a surge count with their mean factor. */
    private List<FactorChange> changes(Scenario scenario) {
        double end = (double) scenario.durationNanos();
        List<FactorChange> changes = new ArrayList<>();
        for (Fault fault : scenario.faults()) {
            if (fault.action() instanceof Load surge
                    && surge.factor() > 1
                    && (surge.workload() == null || surge.workload().equals(workload.name()))) {
                double at = (double) fault.atNanos();
                changes.add(new FactorChange(at, surge.factor(), true, fault));
                if (!fault.lasts()) {
                    changes.add(new FactorChange(at + fault.forNanos(), surge.factor(), false, fault));
                }
                if (!fault.lasts() && fault.everyNanos() > 0) {
                    double every = (double) fault.everyNanos();
                    double mean = 1 + (surge.factor() - 1) * Math.min(1, fault.forNanos() / every);
                    changes.add(new FactorChange(at + every, mean, true, fault));
                    changes.add(new FactorChange(at + every * fault.count(), mean, false, fault));
                }
            }
        }
        changes.removeIf(each -> each.nanos >= end);
        changes.sort(Comparator.comparingDouble(FactorChange::nanos));
        changes.add(new FactorChange(end, 1, false, null));
        return changes;
    }

    public static double perSecond(ArrivalsSpec arrivals) {
        return arrivals.perSecond(ASSUMED_LATENCY_NANOS);
    }
}
