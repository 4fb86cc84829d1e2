package dsqlsim.assess.internal.remedy;

import dsqlsim.assess.internal.matrix.Symptom;
import dsqlsim.assess.internal.matrix.SystemFile;
import dsqlsim.assess.internal.remedy.SystemChange.ChangeEffort;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.internal.YamlMap;
import java.util.ArrayList;
import java.util.List;

/** Moves users to the standby application sooner. */
final class FasterTrafficSwitch implements Remedy {
    private static final long FAST_NANOS = 10_000_000_000L;
    private static final SystemChange SHALLOW_PROBE = SystemChange.ofWorkloads(
            "Leave the database out of the application's health check (application.probe: shallow)",
            ChangeEffort.CONFIGURATION,
            FasterTrafficSwitch::hasStandby,
            workload -> workload.map("application").put("probe", "shallow"));

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        boolean matters = symptom.isUnexplained() || symptom.spentOn(RecoveryPhase.TRAFFIC_SWITCH, RecoveryPhase.DNS);
        if (!hasStandby(symptom) || !matters) {
            return List.of();
        }
        SystemChange checks = SystemChange.ofFile(
                "Check the application's health every 10 s (route53.interval)",
                ChangeEffort.CONFIGURATION,
                FasterTrafficSwitch::speedUpChecks);
        SystemChange dns = SystemChange.ofWorkloads(
                        "Switch users automatically, by DNS failover (application.switch: dns)",
                        ChangeEffort.CONFIGURATION,
                        FasterTrafficSwitch::isManual,
                        workload ->
                                workload.map("application").put("switch", "dns").remove("decision-time"))
                .withCaveat("A short disturbance can then move all users.");
        boolean manual = symptom.system().scenario().workloads().stream().anyMatch(FasterTrafficSwitch::isManual);
        boolean byName =
                RealSetting.standbys(symptom.system(), each -> each.switchKind() != SwitchKind.ACCELERATOR) > 0;
        boolean deep =
                symptom.displaced().stream().anyMatch(each -> each.application().deepProbe());
        List<SystemChange> steps = new ArrayList<>();
        if (byName) {
            steps.addAll(List.of(manual ? dns : checks, accelerator(false)));
        } else if (FasterLoadBalancer.isSlow(symptom.system())) {
            steps.add(FasterLoadBalancer.FAST_CHECKS);
        }
        if (deep) {
            steps.add(byName ? accelerator(true) : SHALLOW_PROBE);
        }
        return steps;
    }

    /** With a shallow probe, the switch and the scale-up overlap the recovery of the database. */
    private static SystemChange accelerator(boolean shallow) {
        SystemChange change = SystemChange.ofFile(
                "Switch users automatically, by an accelerator with fast health checks"
                        + (shallow
                                ? " that do not test the database (application.switch, application.probe)"
                                : " (application.switch)"),
                ChangeEffort.CONFIGURATION,
                (file, system) -> {
                    speedUpAccelerator(file, system);
                    for (YamlMap workload : SystemFile.maps(file, "workload")) {
                        if (workload.get("application") instanceof YamlMap application
                                && SystemFile.hasStandby(application)) {
                            application.put("switch", "accelerator").remove("decision-time");
                            if (shallow) {
                                application.put("probe", "shallow");
                            }
                        }
                    }
                });
        return change.withCaveat(
                "A short disturbance can then move all users. The accelerator's cost is not included.");
    }

    /** Returns true if the failure is regional, and users have a standby application to move to. */
    static boolean hasStandby(Symptom symptom) {
        return symptom.isRegional()
                && !symptom.lacksApplicationStandby()
                && symptom.system().scenario().workloads().stream().anyMatch(FasterTrafficSwitch::hasStandby);
    }

    static boolean hasStandby(WorkloadSpec workload) {
        return workload.hosted() && workload.application().standby() != null;
    }

    private static boolean isManual(WorkloadSpec workload) {
        return hasStandby(workload) && workload.application().switchKind() == SwitchKind.OPERATOR;
    }

    /** An accelerator also waits for the checks of the load balancer. */
    static void speedUpAccelerator(YamlMap file, SystemFile system) {
        if (FasterLoadBalancer.isSlow(system)) {
            file.map("settings").put(FasterLoadBalancer.ID, FasterLoadBalancer.FASTEST);
        }
    }

    /** The TTL stays, because an alias record for a load balancer has none of its own. */
    private static void speedUpChecks(YamlMap file, SystemFile system) {
        if (system.settings().nanos("route53.interval") > FAST_NANOS) {
            file.map("settings").put("route53.interval", "10s");
        }
    }
}
