package dsqlsim.sensitivity;

import dsqlsim.fault.FaultTraits;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.Outages;
import dsqlsim.report.ParameterWait;
import dsqlsim.run.conclude.Variation;
import dsqlsim.text.Durations;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.workload.FiredTimers;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Lists the waits that could explain an outage in place of the inferred one. */
record SuspectedWaits(ReplayOverrides overrides, DecidingWait inferred) {
    /** Returns the wait for a repair as one for another endpoint, if the clients of the outage lack one. */
    Optional<DecidingWait> missingFailover() {
        if (!RecoveryPhase.FAULT.is(inferred.phase())
                || !evidence().remedies().contains(OutageEvidence.FAILOVER_ROUTING)) {
            return Optional.empty();
        }
        return overrides.scenario().workloads().stream()
                .filter(each ->
                        overrides.isAffected(each) && each.routing().failover().isEmpty())
                .findFirst()
                .map(each -> new DecidingWait(
                        inferred.phase(),
                        inferred.condition(),
                        "workload." + each.name() + ReplayOverrides.FAILOVER,
                        "[]"));
    }

    /** Returns the wait for a repair as one for the clients' timeout, if some of them hung while others were served. */
    Optional<DecidingWait> missingTimeout() {
        RecoveryTime time = overrides.outage().time();
        boolean hung = time.downtime().hungClients() > 0 || RecoveryPhase.DEAD_CONNECTION.isIn(Outages.parts(time));
        if (!RecoveryPhase.FAULT.is(inferred.phase()) || !time.downtime().partial() || !hung) {
            return Optional.empty();
        }
        return overrides.scenario().workloads().stream()
                .filter(each -> overrides.isAffected(each) && each.timeoutNanos() / 1e9 > overrides.seconds())
                .findFirst()
                .map(each -> new DecidingWait(
                        RecoveryPhase.DEAD_CONNECTION.id(),
                        null,
                        "workload." + each.name() + "." + FiredTimers.TIMEOUT,
                        each.timeoutNanos() == WorkloadSpec.NONE
                                ? "never"
                                : Durations.format((double) each.timeoutNanos())));
    }

    /** Returns the model parameters that the outage waited for long enough to move its RTO, the longest wait first. */
    List<DecidingWait> logged() {
        return others(evidence().waits().stream()
                .filter(each ->
                        each.setting() != null && Ledger.find(each.setting()).isPresent())
                .filter(each -> wholeSeconds(each) > CauseReplay.EFFECT_SHARE * overrides.seconds())
                .sorted(Comparator.comparingDouble(each -> -wholeSeconds(each)))
                .map(each -> parameter(each.phase(), each.setting()))
                .toList());
    }

    /** Returns the longest time for which the outage waited for the setting of a wait; 0 if it logged none. */
    double loggedSeconds(DecidingWait wait) {
        return evidence().waits().stream()
                .filter(each -> each.setting() != null && each.setting().equals(wait.setting()))
                .mapToDouble(this::wholeSeconds)
                .reduce(0, Math::max);
    }

    /** A logged wait counts only from the last repair, but the detector has watched a degraded part since before it. */
    private double wholeSeconds(ParameterWait wait) {
        return RecoveryPhase.SUSPECT.is(wait.phase())
                ? Math.max(
                        wait.seconds(),
                        RecoveryPhase.FAULT.secondsIn(
                                Outages.parts(overrides.outage().time())))
                : wait.seconds();
    }

    /** Returns the factors of the faults that slow servers. Requests on such a server can outlast every step of the recovery. */
    List<DecidingWait> slowdowns() {
        return overrides.scenario().faults().stream()
                .filter(each -> FaultTraits.slowdown(each.action()) > 1
                        && overrides.outage().causes().stream()
                                .anyMatch(cause -> cause.id().equals(each.id())))
                .map(each -> new DecidingWait(
                        RecoveryPhase.SLOW.id(),
                        null,
                        overrides.settable("faults." + each.id() + ReplayOverrides.SLOWDOWN),
                        ReplayOverrides.slowdown(FaultTraits.slowdown(each.action()))))
                .toList();
    }

    /** Returns the repair and the time limits of the clients, which run beside the steps of a recovery. */
    List<DecidingWait> unlogged() {
        List<DecidingWait> waits = new ArrayList<>();
        waits.add(new DecidingWait(RecoveryPhase.FAULT.id(), null, null, null));
        for (WorkloadSpec each : overrides.scenario().workloads()) {
            if (overrides.isAffected(each)) {
                Map<String, Long> limits = new LinkedHashMap<>();
                limits.put(FiredTimers.TIMEOUT, each.timeoutNanos());
                limits.put(FiredTimers.DEADLINE, each.deadlineNanos());
                limits.put(FiredTimers.CONNECT_TIMEOUT, each.connections().connectTimeoutNanos());
                limits.put(FiredTimers.DEAD_AFTER, each.connections().policy().deadAfterNanos());
                limits.put(FiredTimers.VALIDATION, each.connections().policy().validationNanos());
                limits.values()
                        .removeIf(nanos -> nanos <= 0 || ReplayOverrides.SHORTER * nanos / 1e9 > overrides.seconds());
                limits.forEach((key, nanos) -> waits.add(new DecidingWait(
                        RecoveryPhase.RETRY.id(), null, "workload." + each.name() + "." + key, Durations.format((double)
                                nanos))));
                if (each.hosted() && each.application().standby() != null) {
                    waits.add(parameter(RecoveryPhase.TRAFFIC_SWITCH.id(), "application.keep-alive"));
                }
            }
        }
        waits.add(parameter(RecoveryPhase.DEAD_CONNECTION.id(), "network.connection-timeout"));
        List<DecidingWait> logged = logged();
        waits.removeIf(each -> logged.stream().anyMatch(other -> isSame(each, other)));
        return others(waits);
    }

    private List<DecidingWait> others(List<DecidingWait> waits) {
        return waits.stream()
                .filter(each -> !RecoveryPhase.UNEXPLAINED.is(each.phase()) && !isSame(each, inferred))
                .distinct()
                .toList();
    }

    private static boolean isSame(DecidingWait one, DecidingWait other) {
        return one.setting() == null || other.setting() == null
                ? one.phase().equals(other.phase()) && Objects.equals(one.setting(), other.setting())
                : Variation.coupled(one.setting()).contains(other.setting());
    }

    private DecidingWait parameter(String phase, String id) {
        return new DecidingWait(phase, null, id, overrides.scenario().settings().text(id));
    }

    private OutageEvidence evidence() {
        return Outages.evidence(overrides.outage().time());
    }
}
