package dsqlsim.assess.remedy;

import dsqlsim.assess.matrix.FailureTarget;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.TargetWriter;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;

/** Ends the users' connections sooner, so that they leave an application that answers with errors. */
final class ShorterKeepAlive implements Remedy {
    static final String ID = "application.keep-alive";

    /** The shortest duration that an Application Load Balancer accepts. */
    static final long SECONDS = 60;

    static final SystemChange CHANGE = SystemChange.ofSetting(
            "Let the load balancer end the users' connections sooner", ChangeEffort.CONFIGURATION, ID, SECONDS + "s");

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        boolean matters = symptom.isRegional() ? leavesAnsweringRegion(symptom) : followsZonalShift(symptom);
        return matters && isLong(symptom) ? List.of(CHANGE) : List.of();
    }

    static boolean isLong(Symptom symptom) {
        return symptom.system().settings().nanos(ID) > SECONDS * TargetWriter.SECOND;
    }

    private static boolean leavesAnsweringRegion(Symptom symptom) {
        FailureTarget target = symptom.trial().target();
        return (symptom.spentOn(RecoveryPhase.TRAFFIC_SWITCH) || symptom.isUnexplained() || symptom.isUnverified())
                && symptom.system().scenario().workloads().stream()
                        .filter(FasterTrafficSwitch::hasStandby)
                        .anyMatch(each -> !symptom.displaced().contains(each)
                                || target.stopsApplication(each.region())
                                || target.style() == FailureTarget.RunStyle.FAILBACK);
    }

    /** A run omits the connections that outlast a zonal shift, so they can only keep it from passing. */
    private static boolean followsZonalShift(Symptom symptom) {
        return symptom.isUnverified()
                && symptom.system().settings().nanos(ZonalShift.ID) != Long.MAX_VALUE
                && symptom.system().scenario().workloads().stream().anyMatch(WorkloadSpec::hosted);
    }
}
