package dsqlsim.measure;

import dsqlsim.event.EventTypes;
import dsqlsim.report.internal.RecoveryPhase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Names the model parameter whose timer ended each phase of a recovery. The events of the outage show which timer fired. */
final class RecoveryTimers {
    private static final long NONE = OutageMarks.NONE;

    private final OutageMarks marks;
    private final MeasurePlan.Engine engine;

    private RecoveryTimers(OutageMarks marks, MeasurePlan.Engine engine) {
        this.marks = marks;
        this.engine = engine;
    }

    /** Parameter ids by phase, the longest phase first. Phases that no parameter governs are left out. */
    static Map<String, String> of(Map<String, Double> parts, OutageMarks marks, MeasurePlan.Engine engine) {
        RecoveryTimers timers = new RecoveryTimers(marks, engine);
        List<String> phases = new ArrayList<>(parts.keySet());
        phases.sort((one, other) -> Double.compare(parts.get(other), parts.get(one)));
        Map<String, String> found = new LinkedHashMap<>();
        for (String phase : phases) {
            String id = timers.timer(RecoveryPhase.of(phase).orElseThrow());
            if (id != null) {
                found.put(phase, id);
            }
        }
        return found;
    }

    private String timer(RecoveryPhase phase) {
        if ((phase == RecoveryPhase.DETECT || phase == RecoveryPhase.DECIDE)
                && !marks.restoreSteps().isEmpty()) {
            return null; // The scenario states these times.
        }
        if (phase == RecoveryPhase.TRAFFIC_SWITCH) {
            String checks = marks.byAccelerator() ? "application.accelerator-delay" : "route53.interval";
            String ofZone = marks.applicationStep(EventTypes.ZONAL_SHIFT) != NONE
                    ? "application.zonal-shift"
                    : "application.health-check";
            return saw(EventTypes.TRAFFIC_SWITCH_STARTED) ? checks : ofZone;
        }
        boolean byHealthCheck = marks.elected() == NONE && marks.unhealthyDuringFault() != NONE;
        boolean byName = marks.rerouted(true) != NONE || byHealthCheck;
        if (phase == RecoveryPhase.DNS && byName && marks.renamed() == NONE) {
            return "routing.dns-ttl";
        }
        if (phase == RecoveryPhase.DETECT && saw(EventTypes.ALARM_RAISED) && saw(EventTypes.OPERATOR_DECIDED)) {
            return "monitoring.period";
        }
        if (phase == RecoveryPhase.DECIDE && saw(EventTypes.ALARM_RAISED)) {
            return "monitoring.reaction";
        }
        if (phase == RecoveryPhase.DETECT
                && byName
                && (byHealthCheck || marks.first(EventTypes.ENDPOINT_UNHEALTHY) > marks.elected())) {
            return "route53.interval";
        }
        return switch (engine) {
            case DSQL, DSQL_LEASE_ELECTIONS -> dsql(phase);
            case AURORA -> aurora(phase);
            case RDS -> rds(phase);
            case SELF_MANAGED -> selfManaged(phase);
            case OTHER -> null;
        };
    }

    private String dsql(RecoveryPhase phase) {
        String election = engine == MeasurePlan.Engine.DSQL ? "adjudicator.election-timeout" : "adjudicator.lease";
        return switch (phase) {
            case DETECT -> {
                if (marks.tookOver()) {
                    yield "adjudicator.takeover-timeout";
                }
                yield saw(EventTypes.EVICTION_DECIDED)
                        ? "membership.detect"
                        : saw(EventTypes.CANDIDACY) ? election : null;
            }
            case SUSPECT -> "health.sustain";
            case EVICT -> "membership.vote-time";
            case ELECT -> marks.evicted() != NONE ? election : null;
            case RESUME -> marks.elected() != NONE && marks.evicted() == NONE ? "adjudicator.lease" : null;
            case READMIT -> "membership.stable-time";
            case REBUILD -> saw(EventTypes.REPLACEMENT_STARTED) ? "storage.replace-after" : null;
            default -> null;
        };
    }

    private String rds(RecoveryPhase phase) {
        String timer = aurora(phase);
        return switch (phase) {
            case ELECT -> "rds.promotion-time";
            case DNS -> "rds.dns-update";
            default -> "aurora.minor-upgrade-time".equals(timer) ? "rds.minor-upgrade-time" : timer;
        };
    }

    private String aurora(RecoveryPhase phase) {
        for (MaintenancePhases.MaintenancePhase each : marks.maintenance()) {
            if (each.name() == phase) {
                return each.timer();
            }
            if (phase == RecoveryPhase.DNS && each.global()) {
                return "aurora-global.dns-update";
            }
        }
        boolean failover = saw(EventTypes.FAILOVER_DONE);
        boolean switchover = saw(EventTypes.MARKER_REACHED) || saw(EventTypes.SWITCHOVER_DONE);
        return switch (phase) {
            case DETECT ->
                saw(EventTypes.FAILURE_DETECTED) || saw(EventTypes.READER_MISSED) ? "aurora.failover-detect" : null;
            case ELECT ->
                failover
                        ? "aurora-global.failover-time"
                        : switchover ? "aurora-global.switchover-time" : "aurora.promotion-time";
            case DNS -> {
                if (failover || switchover) {
                    yield "aurora-global.dns-update";
                }
                boolean planned = !marks.maintenance().isEmpty() || saw(EventTypes.OPERATOR_DECIDED);
                yield planned && !saw(EventTypes.FAILURE_DETECTED) ? "aurora.planned-dns-update" : "aurora.dns-update";
            }
            case REBUILD -> {
                if (saw(EventTypes.INSTANCE_CREATED)) {
                    boolean ordered = saw(EventTypes.INSTANCE_ORDERED) || saw(EventTypes.OPERATOR_DECIDED);
                    yield ordered ? "aurora.instance-creation" : "aurora.recreation-time";
                }
                String restart = marks.injected("reboot") ? "aurora.reboot-time" : "aurora.restart-time";
                String repair = saw(EventTypes.REPLICA_REPLACED) ? "aurora.segment-repair" : null;
                yield saw(EventTypes.RESTARTED) || saw(EventTypes.READER_RESTARTED) ? restart : repair;
            }
            case SCALE -> "aurora.acu-doubling-time";
            default -> null;
        };
    }

    private String selfManaged(RecoveryPhase phase) {
        long detected = marks.first(EventTypes.FAILURE_DETECTED);
        boolean automatic = saw(EventTypes.AGENT_PROMOTED);
        boolean agentRestart = saw(EventTypes.RESTART_BEGUN);
        return switch (phase) {
            case DETECT -> {
                if (saw(EventTypes.LEASE_RELEASED)) {
                    yield agentRestart ? "self-managed.start-timeout" : "self-managed.loop-wait";
                }
                if (automatic || agentRestart) {
                    yield automatic ? "self-managed.failover-after" : "self-managed.loop-wait";
                }
                yield detected == NONE ? null : "self-managed.detect";
            }
            case SWITCHOVER -> "self-managed.shutdown-time";
            case DECIDE -> detected == NONE ? null : "self-managed.decide";
            case ELECT -> automatic ? "self-managed.agent-promote-time" : "self-managed.promote-time";
            case REBUILD -> {
                String restart = agentRestart ? "self-managed.agent-restart-time" : "self-managed.restart-time";
                yield saw(EventTypes.RESTORED) ? "self-managed.provision" : saw(EventTypes.RESTARTED) ? restart : null;
            }
            case PROXY -> "self-managed.proxy-interval";
            case DNS -> "self-managed.repoint";
            default -> null;
        };
    }

    private boolean saw(String type) {
        return marks.first(type) != NONE;
    }
}
