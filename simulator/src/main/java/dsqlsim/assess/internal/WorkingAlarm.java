package dsqlsim.assess.internal;

import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.surroundings.MonitorSpec;
import dsqlsim.yaml.internal.YamlMap;
import java.util.List;

/** Rebuilds a monitor so that it survives the region that it watches, and raises its alarm within about two minutes. */
final class WorkingAlarm implements Remedy {
    private static final long MINUTE = 60_000_000_000L;

    static boolean isMissing(Symptom symptom) {
        return symptom.isRegional()
                && symptom.system().scenario().around().monitors().stream()
                        .anyMatch(each -> isWeak(each, symptom.system()));
    }

    static boolean failsWithItsRegion(Symptom symptom) {
        return symptom.system().scenario().around().monitors().stream()
                .anyMatch(each -> each.order() != null && each.region().equals(each.watches()));
    }

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        if (!isMissing(symptom) || !(symptom.spentOn(RecoveryPhase.DETECT) || symptom.isUnexplained())) {
            return List.of();
        }
        SystemChange change = SystemChange.ofFile(
                "Probe the database every minute from another region, and alarm after one failed period (monitoring)",
                ChangeEffort.CONFIGURATION,
                WorkingAlarm::rebuild);
        return List.of(change.withCaveat("A short disturbance can then raise the alarm."));
    }

    private static boolean isWeak(MonitorSpec monitor, SystemFile system) {
        return monitor.order() != null
                && (!monitor.alarmSeesMetric()
                        || monitor.region().equals(monitor.watches())
                                && system.regions().size() > 1
                        || monitor.probe() == MonitorSpec.Probe.CONTROL_PLANE
                        || monitor.everyNanos() > MINUTE
                        || monitor.alarm().periodNanos() * monitor.alarm().breaching() > MINUTE);
    }

    private static void rebuild(YamlMap file, SystemFile system) {
        List<MonitorSpec> monitors = system.scenario().around().monitors();
        for (int i = 0; i < monitors.size(); i++) {
            MonitorSpec monitor = monitors.get(i);
            if (!isWeak(monitor, system)) {
                continue;
            }
            YamlMap written = SystemFile.maps(file, "monitoring").get(i);
            if (monitor.region().equals(monitor.watches())) {
                system.regions().stream()
                        .filter(each -> !each.equals(monitor.watches()))
                        .findFirst()
                        .ifPresent(other -> written.put("region", other).put("watches", monitor.watches()));
            }
            written.put("probe", "read").put("every", "1m");
            SystemFile.section(written, "alarm")
                    .put("period", "1m")
                    .put("breaching", "1 of 1")
                    .remove("dimensions");
        }
    }
}
