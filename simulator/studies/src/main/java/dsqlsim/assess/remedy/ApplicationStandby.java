package dsqlsim.assess.remedy;

import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.YamlMap;
import java.util.List;
import java.util.Optional;

/** Runs a standby of the application in another region. Each step is one of AWS's recovery strategies, the cheapest first. */
public final class ApplicationStandby implements Remedy {
    private static final String CAVEAT = "The cost of the application's standby is not included.";

    /** A strategy with example values. The user must replace them by measured ones. */
    private record StandbyPlan(String words, String capacity, String scaleUp, boolean fast) {}

    private static final List<StandbyPlan> PLANS = List.of(
            new StandbyPlan(
                    "a pilot light of the application in another region, which starts in 15 min", "0%", "15m", false),
            new StandbyPlan(
                    "a warm standby of the application in another region, with a quarter of its capacity that grows in 4 min",
                    "25%",
                    "4m",
                    false),
            new StandbyPlan(
                    "a full standby of the application in another region, behind DNS failover", "100%", null, false),
            new StandbyPlan(
                    "a full standby of the application in another region, behind an accelerator", "100%", null, true));

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        if (symptom.part() != ObjectivePart.PLACEMENT && !symptom.lacksApplicationStandby()) {
            return List.of();
        }
        return PLANS.stream().map(ApplicationStandby::change).toList();
    }

    private static SystemChange change(StandbyPlan plan) {
        SystemChange standby = new SystemChange(
                "Run " + plan.words + " (application)",
                ChangeEffort.PROCESS,
                plan.scaleUp == null ? CAVEAT : CAVEAT + " Its time to scale up is assumed, so measure it.",
                system -> system.scenario().topology().places().hostRegions() == 1
                        ? Optional.empty()
                        : system.edited(file -> write(file, system, plan)));
        return plan.fast
                ? SystemChange.bundle(
                        "Run " + plan.words + " with fast health checks (application)",
                        List.of(standby, FasterLoadBalancer.FAST_CHECKS))
                : standby;
    }

    private static void write(YamlMap file, SystemFile system, StandbyPlan plan) {
        List<WorkloadSpec> workloads = system.scenario().workloads();
        for (int i = 0; i < workloads.size(); i++) {
            WorkloadSpec workload = workloads.get(i);
            if (workload.application() == null
                    || (workload.hosted() && workload.application().standby() == null)) {
                String other = system.scenario().topology().places().hostRegionNames().stream()
                        .filter(each -> !each.equals(workload.region()))
                        .findFirst()
                        .orElseThrow();
                // A shallow probe lets the standby start while the database is still recovering.
                YamlMap application = new YamlMap()
                        .flow()
                        .put("standby", other)
                        .put("capacity", plan.capacity)
                        .put("scale-up", plan.scaleUp)
                        .put("switch", plan.fast ? "accelerator" : "dns")
                        .put("probe", plan.scaleUp == null ? null : "shallow");
                SystemFile.maps(file, "workload").get(i).put("application", application);
            }
        }
    }
}
