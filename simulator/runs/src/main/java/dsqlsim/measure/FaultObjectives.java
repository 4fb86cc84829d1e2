package dsqlsim.measure;

import dsqlsim.measure.downtime.FaultRecovery;
import dsqlsim.measure.loss.Loss;
import dsqlsim.measure.outage.ServiceOutage;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.measure.plan.MeasurePlan.ObjectiveTarget;
import dsqlsim.report.FaultEvidence;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.OutageWithoutFault;
import dsqlsim.txn.RestoredCluster.Damage;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the objective of each fault and the evidence on it, and finds outages that no objective covers. */
record FaultObjectives(MeasurePlan plan, List<ObjectiveTarget> objectives) {

    /** Returns the objective for the fault's type of disruption, not yet judged; null if there is no such objective. */
    ObjectiveResult stated(int fault) {
        ObjectiveTarget target = target(fault);
        if (target == null) {
            return null;
        }
        MeasurePlan.FaultEntry entry = plan.faults().get(fault);
        return ObjectiveResult.stated(
                target.rtoSeconds(), target.rpoSeconds(), entry.withinNanos() / 1e9, entry.servedShare());
    }

    static FaultEvidence evidence(FaultRecovery recovery, Loss loss) {
        return FaultEvidence.of(recovery.range(loss), rpo(recovery, loss));
    }

    /** The explanation if the scenario has objectives and none of them covers the fault's outage or data loss; else null. */
    String unjudged(int fault, FaultRecovery recovery, Loss loss) {
        if (objectives.isEmpty() || target(fault) != null) {
            return null;
        }
        boolean outage = recovery.charges()
                .anyMatch(charge -> charge.causes().stream().noneMatch(each -> allows(each.fault(), recovery)));
        if (!outage && loss.rpoSeconds() == 0) {
            return null;
        }
        MeasurePlan.FaultEntry entry = plan.faults().get(fault);
        String stated = objectives.stream()
                .map(each -> "'" + each.disruption() + "'")
                .distinct()
                .collect(Collectors.joining(", "));
        String relabel = entry.order() != null
                ? ""
                : ", or set 'disruption: " + objectives.get(0).disruption() + "' on the fault";
        return "No objective covers the " + (outage ? "outage" : "data loss") + " caused by '" + entry.id()
                + "'. Its disruption type is '" + entry.disruption() + "', but the scenario has objectives only for "
                + stated + ". Add an objective for '" + entry.disruption() + "'" + relabel + ".";
    }

    /** True if a fault has an objective that allows the downtime of another fault, with which it shares an outage. */
    private boolean allows(int fault, FaultRecovery other) {
        ObjectiveTarget target = target(fault);
        return target != null && (target.rtoSeconds() == null || other.provenNanos() / 1e9 <= target.rtoSeconds());
    }

    /** The result for an outage that no fault caused; null for null. Objectives cover only faults, so none can judge it. */
    OutageWithoutFault withoutFault(int workload, ServiceOutage outage) {
        if (outage == null) {
            return null;
        }
        String unjudged = objectives.isEmpty()
                ? null
                : "No objective covers the outage of workload '"
                        + plan.workloads().get(workload).name()
                        + "', because no fault caused it. Check the load, the connection pool and the timeouts.";
        return new OutageWithoutFault(
                outage.from() / 1e9,
                (outage.lastEvidence() - outage.from()) / 1e9,
                outage.ended(),
                outage.unserved(),
                unjudged);
    }

    private ObjectiveTarget target(int fault) {
        String disruption = plan.faults().get(fault).disruption();
        return objectives.stream()
                .filter(each -> each.disruption().equals(disruption))
                .filter(each -> each.fault() == null
                        || each.fault().equals(plan.faults().get(fault).id()))
                .findFirst()
                .orElse(null);
    }

    /** Commits that are only unavailable may return, so they prove nothing if the run ended at the start of a recovery. */
    private static MeasuredRange rpo(FaultRecovery recovery, Loss loss) {
        boolean open = loss.damage() == Damage.NONE ? recovery.endedEarly() : loss.damage() == Damage.RESTORING;
        return new MeasuredRange(open ? loss.secondsGone() : loss.rpoSeconds(), loss.rpoSeconds());
    }
}
