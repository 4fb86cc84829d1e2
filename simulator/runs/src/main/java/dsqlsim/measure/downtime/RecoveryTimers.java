package dsqlsim.measure.downtime;

import dsqlsim.kernel.TimerLog;
import dsqlsim.kernel.TimerLog.StartedTimer;
import dsqlsim.kernel.TimerLog.StepWait;
import dsqlsim.measure.counts.OutageMarks;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.random.Randomness;
import dsqlsim.report.ParameterWait;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the timers that ran during an outage. Steps log their timers and waits. For other timeouts, the events show which one fired. */
record RecoveryTimers(RecoveryParts outage, OutageMarks marks, TimerLog log, MeasurePlan.Engine engine) {
    private static final long NONE = OutageMarks.NONE;
    private static final int SAMPLES = 1_000;

    /** A wait ends a phase if their ends are this close. Requests are counted by their start, and notice a step late. */
    private static final long NEAR_NANOS = 1_500_000_000L;

    /** Returns the id of each phase's longest timer, the longest phase first. Phases without a timer are left out. */
    Map<String, String> byPhase() {
        Map<String, Double> parts = outage.parts();
        List<String> phases = new ArrayList<>(parts.keySet());
        phases.sort((one, other) -> Double.compare(parts.get(other), parts.get(one)));
        Map<String, String> found = new LinkedHashMap<>();
        for (String phase : phases) {
            String id = timer(RecoveryPhase.of(phase).orElseThrow());
            if (id != null) {
                found.put(phase, id);
            }
        }
        return found;
    }

    /**
     * Returns the percentiles of a downtime in steps of 5, if its timers are sampled again; empty if none is random. The database's steps
     * follow each other. Clients and the application wait beside them, and the later of the two ends the outage.
     */
    List<Double> spread(double seconds) {
        List<StartedTimer> beside = ranIn(RecoveryPhase.TRAFFIC_SWITCH);
        List<StartedTimer> steps = new ArrayList<>();
        for (RecoveryPhase phase : RecoveryPhase.values()) {
            ranIn(phase).stream()
                    .filter(each -> !beside.contains(each) && !steps.contains(each))
                    .forEach(steps::add);
        }
        if (Stream.concat(steps.stream(), beside.stream())
                .allMatch(each -> each.setting().length().isConstant())) {
            return List.of();
        }
        double slack = RecoveryPhase.OF_CLIENTS.stream()
                .mapToDouble(each -> each.secondsIn(outage.parts()))
                .sum();
        double[] lengths = new double[SAMPLES];
        Arrays.setAll(
                lengths,
                i -> Math.max(seconds - slack + change(steps, i), slack > 0 ? seconds + change(beside, i) : 0));
        Arrays.sort(lengths);
        return IntStream.range(1, 20)
                .mapToObj(i -> Math.round(1e3 * lengths[i * SAMPLES / 20]) / 1e3)
                .toList();
    }

    /** Returns the seconds that another sample of some timers adds to them. */
    private static double change(List<StartedTimer> timers, int sample) {
        double nanos = 0;
        for (int i = 0; i < timers.size(); i++) {
            nanos += timers.get(i).setting().length().sample(Randomness.key(Randomness.mix(sample + 1L), i))
                    - timers.get(i).nanos();
        }
        return nanos / 1e9;
    }

    /** Returns the waits of the outage. A step that ended during a longer wait, such as that for a repair, has slack. */
    List<ParameterWait> waits() {
        Map<String, ParameterWait> waits = new LinkedHashMap<>();
        outage.parts().forEach((id, seconds) -> {
            RecoveryPhase phase = RecoveryPhase.of(id).orElseThrow();
            long end = outage.span(phase).to();
            long start = end > outage.repairedNanos()
                    ? outage.repairedNanos()
                    : outage.span(phase).from();
            double slack = Math.max(0, outage.repairedNanos() - end) / 1e9 + phase.slackIn(outage.parts());
            Map<String, ParameterWait> own = new LinkedHashMap<>();
            for (StepWait each : ended(phase)) {
                own.putIfAbsent(
                        each.setting(),
                        new ParameterWait(id, each.step(), each.setting(), each.secondsIn(start, end), slack));
            }
            if (ranIn(phase).size() > 1) {
                ranIn(phase)
                        .forEach(each -> own.putIfAbsent(
                                each.setting().id(),
                                new ParameterWait(
                                        id,
                                        "its part of the " + phase.label(),
                                        each.setting().id(),
                                        Math.min(seconds, each.nanos() / 1e9),
                                        slack)));
            }
            own.computeIfAbsent(timer(phase), timer -> new ParameterWait(id, phase.label(), timer, seconds, slack));
            // Shards and requests wait side by side, so only the longest wait for a setting counts.
            own.forEach((setting, wait) -> waits.merge(
                    setting == null ? id : setting,
                    wait,
                    (one, other) -> one.seconds() >= other.seconds() ? one : other));
        });
        return List.copyOf(waits.values());
    }

    /** Returns the logged waits that ended a phase, the longest first. Each belongs to the phase whose end is nearest. */
    private List<StepWait> ended(RecoveryPhase phase) {
        Period span = outage.span(phase);
        if (RecoveryPhase.lastsWithFault(phase.id())) {
            return List.of();
        }
        return log.waitsIn(span.from(), span.to()).stream()
                .filter(each -> distance(each, phase) <= NEAR_NANOS)
                // The regions vote without a leader, so no shard delays an eviction.
                .filter(each -> phase != RecoveryPhase.EVICT || each.shard() == TimerLog.CLUSTER)
                .filter(each -> Stream.of(RecoveryPhase.values())
                        .allMatch(other -> distance(each, other) >= distance(each, phase)))
                .toList();
    }

    /** Returns the time between the ends of a wait and a phase; the maximum if the wait cannot belong to the phase. */
    private long distance(StepWait wait, RecoveryPhase phase) {
        Period span = outage.span(phase);
        boolean ofClients = RecoveryPhase.OF_CLIENTS.contains(phase) || phase == RecoveryPhase.RETRY;
        if (span == null
                || ofClients != (wait.shard() == TimerLog.REQUEST)
                || wait.toNanos() <= span.from()
                || wait.fromNanos() >= span.to()) {
            return Long.MAX_VALUE;
        }
        return outage.isOpen() && phase == outage.current() && wait.toNanos() > span.to()
                ? 0
                : Math.abs(span.to() - wait.toNanos());
    }

    private List<StartedTimer> ranIn(RecoveryPhase phase) {
        Period span = outage.span(phase);
        return span == null ? List.of() : log.dueIn(span.from(), span.to(), phase::isTimedBy);
    }

    private String timer(RecoveryPhase phase) {
        if ((phase == RecoveryPhase.DETECT || phase == RecoveryPhase.DECIDE)
                && !marks.restoreSteps(outage.isOpen()).isEmpty()) {
            return null; // The scenario states these times.
        }
        if (phase == RecoveryPhase.TRAFFIC_SWITCH) {
            String checks = marks.byAccelerator() ? "application.accelerator-delay" : "route53.interval";
            long shifted = marks.applicationStep(EventTypes.ZONAL_SHIFT);
            String ofZone = shifted != NONE && shifted >= marks.applicationStep(EventTypes.ZONE_REMOVED)
                    ? "application.zonal-shift"
                    : ranIn(phase).stream()
                            .map(each -> each.setting().id())
                            .filter("application.lost-node-time"::equals)
                            .findFirst()
                            .orElse("application.health-check");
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
                && !RecoveryPhase.EVICT.isIn(outage.parts())
                && (byHealthCheck || marks.first(EventTypes.ENDPOINT_UNHEALTHY) > marks.elected())) {
            return "route53.interval";
        }
        if (phase == RecoveryPhase.CONNECTION_STORM || phase == RecoveryPhase.REPLAY) {
            return phase == RecoveryPhase.REPLAY ? "journal.catch-up-rate" : "engine.connect-cpu";
        }
        for (StepWait each : ended(phase)) {
            // A wait that fills less than a tenth of its phase did not decide it. A brief phase keeps its timer.
            long nanos = each.toNanos() - each.fromNanos();
            long phaseNanos = outage.span(phase).nanos();
            if (10 * nanos > phaseNanos || (nanos > 0 && phaseNanos <= NEAR_NANOS)) {
                return each.setting();
            }
        }
        List<StartedTimer> ran = ranIn(phase);
        if (!ran.isEmpty()) {
            return ran.get(0).setting().id();
        }
        return switch (engine) {
            case AURORA, RDS -> aurora(phase);
            case SELF_MANAGED -> phase == RecoveryPhase.PROXY ? "self-managed.proxy-interval" : agents(phase);
            case DSQL, DSQL_LEASE_ELECTIONS, OTHER -> null;
        };
    }

    private String aurora(RecoveryPhase phase) {
        return switch (phase) {
            case DETECT ->
                saw(EventTypes.FAILURE_DETECTED) || saw(EventTypes.READER_MISSED) ? "aurora.failover-detect" : null;
            case GREEN_CATCH_UP -> "aurora.green-apply-rate";
            case SCALE -> "aurora.acu-doubling-time";
            default -> null;
        };
    }

    private String agents(RecoveryPhase phase) {
        boolean restarted = saw(EventTypes.RESTART_BEGUN);
        if (phase != RecoveryPhase.DETECT) {
            return null;
        } else if (saw(EventTypes.LEASE_RELEASED)) {
            return restarted ? "self-managed.start-timeout" : "self-managed.loop-wait";
        }
        return saw(EventTypes.AGENT_PROMOTED) || saw(EventTypes.FAILURE_DETECTED)
                ? "self-managed.failover-after"
                : restarted ? "self-managed.loop-wait" : null;
    }

    private boolean saw(String type) {
        return marks.first(type) != NONE;
    }
}
