package dsqlsim.render.summary;

import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.MistakeStory;
import dsqlsim.report.Downtime;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.Outages;
import dsqlsim.report.RunAccount.WorkloadEffect;
import dsqlsim.report.RunResult;
import dsqlsim.report.StateRank;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadResult;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.text.Figures;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The downtime and the failed and late requests of each workload. */
public final class WorkloadFigures {
    private WorkloadFigures() {}

    static List<WorkloadEffect> effects(RunResult result) {
        List<FaultResult> faults = tested(result);
        boolean known = faults.stream().anyMatch(each -> !each.workloadRto().isEmpty());
        return result.workloads().stream()
                .map(each -> new WorkloadEffect(
                        each.name(),
                        known ? downtime(each, faults, Double.MAX_VALUE) : null,
                        each.transactions().gaveUp(),
                        faults.stream().anyMatch(MistakeStory::servesWrongData)
                                ? null
                                : each.transactions().late(),
                        RunFigures.hasBacklog(result)
                                ? (Long) each.transactions().open()
                                : null))
                .toList();
    }

    private static List<FaultResult> tested(RunResult result) {
        return ObservedOutages.of(result.faults()).stream()
                .filter(each -> !FaultWords.isResponse(each) && each.noEffect() == null)
                .toList();
    }

    /** Returns the downtime in one fault. An open outage counts only as far as the requests prove it, as in the fault's RTO. */
    static String downtime(WorkloadResult workload, FaultResult fault) {
        return downtime(
                workload,
                List.of(fault),
                fault.downtime().seconds() > 0 ? fault.downtime().seconds() : Double.MAX_VALUE);
    }

    /** Returns the summed outages of the worst fault and operation. An outage that faults share counts whole. */
    private static String downtime(WorkloadResult workload, List<FaultResult> faults, double openSecondsMax) {
        Extent worst = Extent.of(0, true);
        String detail = "";
        boolean complete = true;
        for (FaultResult fault : faults) {
            List<RecoveryTime> times = fault.workloadRto().stream()
                    .filter(each -> workload.name().equals(each.workload()))
                    .toList();
            // A fault omits the operations whose recovery time it could not determine.
            complete &= fault.downtime().is(ExtentKind.MEASURED)
                    || times.size() >= Math.max(1, operations(workload).size());
            for (RecoveryTime time : times) {
                Extent all = total(fault, time);
                Extent own =
                        time.seconds() == null ? new Extent(all.kind(), Math.min(all.seconds(), openSecondsMax)) : all;
                complete &= own.is(ExtentKind.MEASURED);
                if (Extent.ORDER.compare(own, worst) > 0) {
                    worst = own;
                    detail = detail(time.downtime());
                }
            }
        }
        return (worst.is(ExtentKind.UNTIL_REPAIR) ? worst : Extent.of(worst.seconds(), complete)).text() + detail;
    }

    /** An open outage counts up to the end of the run, as on the timeline. */
    private static Extent total(FaultResult fault, RecoveryTime time) {
        Extent own = FigureOverRuns.extent(fault, time);
        if (time.downtime() == null) {
            return own;
        }
        // The doubts of a fault depend on its objective. They count only up to 0.9.0, whose records list no outages.
        boolean open = time.downtime().outages().isEmpty() ? Outages.isOpen(fault, time) : Outages.isOpen(time);
        Extent total = Extent.of(time.downtime().total(), !open);
        return own.is(ExtentKind.UNTIL_REPAIR) ? total.untilRepair() : total;
    }

    private static String detail(Downtime downtime) {
        if (downtime == null) {
            return "";
        }
        Double stopped = downtime.service() == null ? null : downtime.service().after();
        String extent = stopped == null || stopped == 0 ? "partial" : "down for " + Figures.duration(stopped);
        return (downtime.count() > 1 ? " in " + downtime.count() + " outages" : "")
                + (downtime.partial() ? " (" + extent + ")" : "");
    }

    /** Returns the longest time of a late request. It is a lower bound if that request is still open. */
    static Optional<Extent> slowest(List<WorkloadResult> workloads) {
        return workloads.stream()
                .filter(each -> each.transactions().slowest() != null)
                .map(each -> {
                    Double finished = each.latency()
                            .getOrDefault("transaction", LatencyStats.NONE)
                            .max();
                    double seconds = each.transactions().slowest();
                    return Extent.of(seconds, seconds <= StateRank.orZero(finished));
                })
                .max(Extent.ORDER);
    }

    /** Returns true if a workload completed only reads and had no abort, so that its abort rate says nothing. */
    static boolean onlyReads(WorkloadResult workload) {
        return workload.attempts().aborted().total() == 0
                && operations(workload).equals(List.of(WorkloadInterval.READ));
    }

    private static List<String> operations(WorkloadResult workload) {
        return Stream.of(WorkloadInterval.READ, WorkloadInterval.WRITE)
                .filter(key -> workload.intervals().stream()
                        .anyMatch(each -> each.latency().containsKey(key)))
                .toList();
    }
}
