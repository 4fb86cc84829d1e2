package dsqlsim.report;

import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.internal.RecoveryPhase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the main unpublished parameter behind an outage, where no range was computed. */
final class AssumedParameters {
    /** A phase with a smaller share of the outage is not mentioned. */
    private static final double MINOR_SHARE = 0.05;

    private AssumedParameters() {}

    static Optional<String> of(RunResult result, RecoveryTime time) {
        Map<String, String> timers = timers(result, time);
        return of(result, time.parts(), timers, time.seconds(), "the RTO");
    }

    /** Returns the length of an outage's phases that an assumed parameter governs. */
    static double seconds(RunResult result, RecoveryTime time) {
        Map<String, String> timers = timers(result, time);
        double sum = 0;
        for (Map.Entry<String, Double> phase : time.parts().entrySet()) {
            if (RecoveryPhase.of(phase.getKey())
                            .filter(each -> each.isShadowed(time.parts()))
                            .isEmpty()
                    && of(result, Map.of(phase.getKey(), phase.getValue()), timers, phase.getValue(), "")
                            .isPresent()) {
                sum += phase.getValue();
            }
        }
        return sum;
    }

    /** Returns the parameters of the longest phase that has any: its fired timer, or else all. A value that the user set is no assumption. */
    static Optional<String> of(
            RunResult result, Map<String, Double> parts, Map<String, String> timers, double seconds, String subject) {
        List<RecoveryPhase> phases = new ArrayList<>(List.of(RecoveryPhase.values()));
        phases.removeIf(
                each -> !each.isIn(parts) || each.isShadowed(parts) || each.secondsIn(parts) < MINOR_SHARE * seconds);
        if (RecoveryPhase.RESTORE.isIn(parts) || RecoveryPhase.REPOINT.isIn(parts)) {
            phases.removeAll(List.of(RecoveryPhase.DETECT, RecoveryPhase.DECIDE)); // The scenario states these times.
        }
        phases.sort(Comparator.comparingDouble(each -> -each.secondsIn(parts)));
        String foreign = result.run().selfOperated() ? "backup." : "self-managed.";
        for (RecoveryPhase phase : phases) {
            List<String> ids = timers.containsKey(phase.id()) ? List.of(timers.get(phase.id())) : phase.parameters();
            List<String> assumed = result.assumptions().stream()
                    .filter(each ->
                            ids.contains(each.id()) && phase.parameters().contains(each.id()))
                    .filter(each -> (each.assumed() || (each.confidence().equals("inferred") && !each.overridden()))
                            && !each.id().startsWith(foreign))
                    .map(each -> each.id() + " = " + each.value())
                    .toList();
            if (!assumed.isEmpty()) {
                return Optional.of("Assumed, not published: " + String.join(", ", assumed) + " (" + phase.label()
                        + " is " + Math.round(100 * phase.secondsIn(parts) / seconds) + " % of " + subject + ").");
            }
        }
        return Optional.empty();
    }

    /** Returns the timer of each phase. A client's own limit on dead connections replaces the network's. */
    static Map<String, String> timers(RunResult result, RecoveryTime time) {
        if (time.downtime() == null) {
            return Map.of();
        }
        Map<String, String> timers = new LinkedHashMap<>(time.downtime().timers());
        OutageEvidence evidence = time.downtime().evidence();
        OutageEvidence.DecidingWait wait = evidence == null ? null : evidence.waitedFor();
        if (wait != null && wait.setting() != null && RecoveryPhase.DEAD_CONNECTION.is(wait.phase())) {
            boolean ofNetwork = wait.setting().endsWith(".dead-after")
                    && result.assumptions().stream()
                            .anyMatch(each ->
                                    RecoveryPhase.DEAD_CONNECTION.parameters().contains(each.id())
                                            && each.value().equals(wait.value()));
            if (!ofNetwork) {
                timers.put(wait.phase(), wait.setting());
            }
        }
        return timers;
    }

    /** Returns advice to measure a parameter, unless it times the eviction of a DSQL region. Users cannot cause an eviction. */
    static String ifMeasurable(String parameter, String advice) {
        return parameter.startsWith("membership.") ? "No drill can measure it." : advice;
    }
}
