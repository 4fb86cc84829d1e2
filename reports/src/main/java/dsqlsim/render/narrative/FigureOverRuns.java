package dsqlsim.render.narrative;

import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Outages;
import dsqlsim.report.Replications;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.RunResult;
import dsqlsim.report.WorkloadResult;
import dsqlsim.text.Figures;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** A figure of a run with replications. Reports show the worst run, because one failing run fails the result. */
public final class FigureOverRuns {
    private FigureOverRuns() {}

    /** The label of the statistic: {@code worst of 20 runs}; empty for a single run. */
    public static String statistic(RunResult result) {
        return isRepeated(result)
                ? "worst of " + Figures.count(result.replications().count()) + " runs"
                : "";
    }

    /** The label of details that only the first replication has: {@code " (run 1 of 20)"}; empty for a single run. */
    public static String firstRun(RunResult result) {
        return isRepeated(result)
                ? " (run 1 of " + Figures.count(result.replications().count()) + ")"
                : "";
    }

    /** The first replication as a result of its own. */
    public static RunResult first(RunResult result) {
        return result.replications().equals(Replications.ONE) && result.decidingRun() == null
                ? result
                : result.toBuilder()
                        .replications(Replications.ONE)
                        .decidingRun(null)
                        .build();
    }

    public static boolean isRepeated(RunResult result) {
        return !result.replications().scalars().isEmpty();
    }

    /** The highest value of a metric over all runs; {@code single} if there is one run or no such metric. */
    public static Double highest(RunResult result, String scalar, Double single) {
        return find(result, scalar).map(Scalar::max).orElse(single);
    }

    /** The lowest value of a metric over all runs; {@code single} if there is one run or no such metric. */
    public static Double lowest(RunResult result, String scalar, Double single) {
        return find(result, scalar).map(Scalar::min).orElse(single);
    }

    /** The worst RTO over all runs, as text. */
    public static String of(RunResult result, FaultResult fault, RecoveryTime time) {
        Optional<Scalar> found = find(result, name(result, fault, time));
        if (found.isEmpty() || found.get().count() + found.get().never() == 0) {
            Extent extent = extent(fault, time);
            return extent.equals(Extent.of(0, false)) && !WorstOutage.isUnknown(fault)
                    ? Story.rto(time)
                    : extent.text();
        }
        return found.get().never() > 0
                ? FaultWords.unrecovered(time) + " in " + found.get().never() + " of "
                        + result.replications().count() + " runs"
                : Figures.duration(found.get().max());
    }

    /** Returns one recovery time of a single run with its kind. An open one, and the longest, have the kind of their fault. */
    public static Extent extent(FaultResult fault, RecoveryTime time) {
        Extent worst = fault.downtime();
        if (time.seconds() != null) {
            boolean longest =
                    (fault.rtoUnknown() == null || Outages.later(fault, time).isPresent())
                            && fault.rto().stream().allMatch(RecoveryTime::recovered)
                            && time.seconds() > 0
                            && time.seconds() >= worst.seconds();
            return longest ? new Extent(worst.kind(), time.seconds()) : Extent.of(time.seconds(), true);
        }
        Extent open = Extent.of(
                time.downtime() == null
                        ? 0
                        : Math.min(worst.seconds(), time.downtime().total()),
                false);
        return worst.is(ExtentKind.UNTIL_REPAIR) ? open.untilRepair() : open;
    }

    /** The worst RTO over all runs, in seconds; infinite if any run did not recover. */
    public static double seconds(RunResult result, FaultResult fault, RecoveryTime time) {
        Optional<Scalar> found = find(result, name(result, fault, time));
        if (found.isEmpty() || found.get().count() + found.get().never() == 0) {
            return time.seconds() == null ? Double.POSITIVE_INFINITY : time.seconds();
        }
        return found.get().never() > 0 ? Double.POSITIVE_INFINITY : found.get().max();
    }

    /** The name of a metric for one fault. With several faults each has metrics of its own. */
    public static String during(RunResult result, FaultResult fault, String scalar) {
        return result.faults().size() == 1 ? scalar : scalar + " during " + fault.id();
    }

    public static String name(RunResult result, FaultResult fault, RecoveryTime time) {
        return during(result, fault, "rto(" + time.region() + ", " + time.operation() + ")");
    }

    public static Optional<Scalar> find(RunResult result, String scalar) {
        return result.replications().scalars().stream()
                .filter(each -> each.name().equals(scalar))
                .findFirst();
    }

    /** A count over all workloads. */
    public static long sum(RunResult result, ToLongFunction<WorkloadResult> count) {
        return result.workloads().stream().mapToLong(count).sum();
    }
}
