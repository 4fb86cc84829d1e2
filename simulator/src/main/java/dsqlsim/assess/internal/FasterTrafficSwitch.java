package dsqlsim.assess.internal;

import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.yaml.internal.YamlMap;
import java.util.List;

/** Moves users to the standby application sooner. */
final class FasterTrafficSwitch implements Remedy {
    private static final long FAST_NANOS = 10_000_000_000L;

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        if (symptom.displaced().isEmpty()
                || ApplicationStandby.isMissing(symptom)
                || !symptom.spentOn(RecoveryPhase.TRAFFIC_SWITCH, RecoveryPhase.DNS)) {
            return List.of();
        }
        SystemChange checks = SystemChange.ofFile(
                "Check the application's health and expire DNS answers every 10 s (route53.interval, routing.dns-ttl)",
                ChangeEffort.CONFIGURATION,
                (file, system) -> {
                    speedUpChecks(file, system);
                    shorten(file, system, "routing.dns-ttl");
                });
        SystemChange accelerator = SystemChange.ofFile(
                "Switch users automatically, by an accelerator with fast health checks (application.switch)",
                ChangeEffort.CONFIGURATION,
                (file, system) -> {
                    speedUpChecks(file, system);
                    for (YamlMap workload : SystemFile.maps(file, "workload")) {
                        if (workload.get("application") instanceof YamlMap application && application.has("standby")) {
                            application.put("switch", "accelerator").remove("decision-time");
                        }
                    }
                });
        return List.of(
                checks,
                accelerator.withCaveat(
                        "A short disturbance can then move all users. The accelerator's cost is not included."));
    }

    static void speedUpChecks(YamlMap file, SystemFile system) {
        shorten(file, system, "route53.interval");
    }

    private static void shorten(YamlMap file, SystemFile system, String id) {
        if (system.settings().nanos(id) > FAST_NANOS) {
            file.map("settings").put(id, "10s");
        }
    }
}
