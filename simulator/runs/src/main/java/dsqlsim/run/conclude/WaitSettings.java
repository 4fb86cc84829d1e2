package dsqlsim.run.conclude;

import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTraits;
import dsqlsim.ledger.DnsCache;
import dsqlsim.ledger.Settings;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.OutageSpan;
import dsqlsim.report.Outages;
import dsqlsim.report.ParameterWait;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.run.drive.ReadOnlyReturns;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.MonitorSpec;
import dsqlsim.text.Durations;
import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.FiredTimers;
import dsqlsim.workload.JdbcClients;
import dsqlsim.workload.PoolPolicy;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.TcpSchedule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Names the setting behind the wait of an outage, with its value.
 *
 * @param events those from a second before the outage to its end
 * @param raised tests whether the alarm with a name was raised by the end of the outage
 */
record WaitSettings(
        Scenario scenario,
        WorkloadSpec workload,
        RecoveryTime time,
        List<SystemEvent> events,
        Predicate<String> raised,
        FiredTimers fired) {
    private static final String TTL = "routing.dns-ttl";

    /** {@code timer} is the parameter whose timer ended the phase or is still running; null without one. */
    DecidingWait of(RecoveryPhase phase, String condition, String timer) {
        String setting = switch (phase) {
            case REROUTE -> clientTimer(true).orElse(timer == null ? "routing.failures" : timer);
            case RETRY -> timer != null && clientTimer(true).isEmpty() ? timer : retryTimer();
            case DETECT -> timer == null ? dnsTimer(null) : timer;
            case CONNECT -> clientTimer(true).orElse(null);
            case SYNC_STANDBY -> scenario.topology().design().selfOperated() ? standbySetting() : timer;
            case DEAD_CONNECTION ->
                time.seconds() == null
                        ? runningTimer(timer)
                        : clientTimer(false).or(() -> clientTimer(true)).orElse(null);
            case RESUME -> timer == null ? clientTimer(true).orElse(null) : timer;
            case READ_ONLY_CONNECTION, BROKEN_CONNECTION -> "connections.max-age";
            case READ_ONLY_RETURN -> ReadOnlyReturns.SETTING;
            case SATURATION, CATCH_UP ->
                OutageEvidence.POOL.equals(Outages.subject(time, phase)) ? "connections.pool" : connectionLimit(phase);
            case SCALE -> scenario.settings().asked("aurora.acu-burst") ? "aurora.acu-range" : timer;
            case CONNECTION_STORM ->
                workload.connections().maxAgeNanos() == 0 ? "connections.max-age" : "connections.wait";
            case SCALE_UP -> "application.scale-up";
            case TRAFFIC_SWITCH -> trafficTimer(timer);
            case DNS -> dnsTimer(timer);
            case DECIDE -> timer == null ? operatorTimer() : timer;
            default -> timer;
        };
        return named(phase, condition, setting);
    }

    /** Returns a wait for a setting, which may be null. */
    DecidingWait named(RecoveryPhase phase, String condition, String setting) {
        if (setting == null) {
            return new DecidingWait(phase.id(), condition, null, null);
        }
        return new DecidingWait(phase.id(), condition, path(setting), value(setting));
    }

    /** Returns a wait with its setting, if it has none yet. Clients without a limit of their own wait for the network's timeout. */
    ParameterWait named(ParameterWait wait) {
        // The first answer after a recovery waits for a client's timer only if that wait dominates the outage.
        if (wait.setting() != null
                || (RecoveryPhase.RESUME.is(wait.phase()) && Outages.phase(time) != RecoveryPhase.RESUME)) {
            return wait;
        }
        String setting =
                of(RecoveryPhase.of(wait.phase()).orElseThrow(), null, null).setting();
        boolean ofNetwork = path("connections.dead-after").equals(setting)
                && workload.connections().policy().deadAfterNanos() == PoolPolicy.NETWORK;
        return new ParameterWait(
                wait.phase(),
                wait.step(),
                ofNetwork ? "network.connection-timeout" : setting,
                wait.seconds(),
                wait.slack());
    }

    /** Without strict mode, automatic failover stops waiting for a standby whose lease has expired. A shorter wait would remain. */
    private String standbySetting() {
        Settings settings = scenario.settings();
        boolean strict = settings.text("self-managed.failover").equals("automatic")
                && settings.on("self-managed.sync-strict")
                && (time.seconds() == null
                        || time.seconds()
                                > settings.distribution("self-managed.failover-after")
                                                .median()
                                        / 1e9);
        return strict ? "self-managed.sync-strict" : "self-managed.standby";
    }

    /** Returns the parameter of the connection limit that a phase saturated; null for another resource. */
    private String connectionLimit(RecoveryPhase phase) {
        Settings settings = scenario.settings().remembering();
        // A storm can resume after its recovery, and start another one.
        boolean recovers = 3 * (settings.nanos(ConnectionLimit.RECOVERY) / 1e9) > phase.secondsIn(Outages.parts(time));
        return ConnectionLimit.ofSubject(Outages.subject(time, phase))
                .map(each -> each == ConnectionLimit.RATE && recovers
                        ? ConnectionLimit.RECOVERY
                        : each.setting(scenario.settings().asked("router.max-connections")))
                .orElse(null);
    }

    /** Returns the name of a setting as {@code --set} takes it. */
    private String path(String key) {
        if (key.startsWith("monitoring.")) {
            return monitor()
                    .map(each -> "monitoring." + scenario.around().monitors().indexOf(each)
                            + (key.endsWith("period") ? ".alarm.period" : ".reaction"))
                    .orElse(key);
        }
        if (key.equals("decision-time")) {
            return slowestOrder()
                    .map(each -> "faults." + each.id() + "." + each.kind() + "." + key)
                    .orElse(key);
        }
        return ownNanos(key) >= 0 || key.equals("connections.pool") ? "workload." + workload.name() + "." + key : key;
    }

    /** Returns the monitor with an action whose alarm was raised, or else the first with an action. */
    private Optional<MonitorSpec> monitor() {
        return scenario.around().monitors().stream()
                .filter(each -> each.order() != null)
                .max(Comparator.comparing(each -> raised.test(each.name())));
    }

    private String retryTimer() {
        String backoff = workload.retry().backoff() instanceof RetrySpec.Delay ? "retry.delay" : "retry.base";
        return clientTimer(true)
                .filter(each -> limitNanos(each) >= ownNanos(backoff))
                .orElse(backoff);
    }

    /** Returns the longest time limit that fired during the outage, or while the request that ended it was waiting. */
    private Optional<String> clientTimer(boolean connects) {
        return time.downtime().outages().stream()
                .filter(each -> time.downtime().longest() != null || each.from() == time.from())
                .flatMap(each ->
                        fired.between((long) (each.from() * 1e9), (long) ((each.to() + time.goodWithin()) * 1e9)))
                .filter(each -> connects || !each.equals(FiredTimers.CONNECT_TIMEOUT))
                .max(Comparator.comparingLong(this::limitNanos));
    }

    private long limitNanos(String timer) {
        return timer.equals(FiredTimers.DRIVER_DETECT) ? scenario.settings().nanos(timer) : ownNanos(timer);
    }

    /** Returns the limit that is still running on a dead connection when the run ends. All start together, so the shortest fires. */
    private String runningTimer(String pending) {
        return FiredTimers.TIMEOUT.equals(pending)
                ? pending
                : Stream.of(FiredTimers.TIMEOUT, FiredTimers.DEADLINE, FiredTimers.DEAD_AFTER)
                        .min(Comparator.comparingLong(this::ownNanos))
                        .orElseThrow();
    }

    /** Users first wait for the switch, then for their cached answers, and then for the end of their connections. */
    private String trafficTimer(String timer) {
        double end = time.seconds() == null ? endSeconds() : time.from() + time.seconds();
        double started = times(EventTypes.TRAFFIC_SWITCH_STARTED).findFirst().orElse(end);
        SwitchKind kind = workload.hosted() ? workload.application().switchKind() : SwitchKind.DNS;
        double cached = kind == SwitchKind.ACCELERATOR ? 0 : workload.routing().dnsTtlNanos() / 1e9;
        if (time.seconds() == null && timer != null) {
            return timer;
        }
        if (end - started - cached > (end - time.from()) / 10
                && last(EventTypes.APPLICATION_DOWN).isEmpty()) {
            return "application.keep-alive";
        }
        if (Math.min(cached, end - started) > started - time.from()) {
            return TTL;
        }
        boolean regional = started < end
                || last(EventTypes.APPLICATION_DOWN).isPresent()
                || last(EventTypes.EVICTION_DECIDED).isPresent();
        if (!regional) {
            return timer;
        }
        if (kind == SwitchKind.OPERATOR && ownNanos("application.decision-time") / 1e9 > (started - time.from()) / 2) {
            return "application.decision-time";
        }
        return kind == SwitchKind.ACCELERATOR ? "application.accelerator-delay" : "route53.interval";
    }

    private String dnsTimer(String timer) {
        if (timer == null) {
            return workload.routing().by() != RoutingSpec.By.DNS
                    ? null
                    : last(EventTypes.ENDPOINT_UNHEALTHY).isPresent() ? TTL : "route53.interval";
        }
        double cached = last(EventTypes.DNS_CACHE_EXPIRED).orElse(endSeconds())
                - last(EventTypes.REROUTED).orElse(Double.MAX_VALUE);
        double update = RecoveryPhase.DNS.secondsIn(Outages.parts(time)) - Math.max(0, cached);
        double ttl = timer.endsWith("dns-update") ? dnsCacheNanos() / 1e9 : 0;
        // The cache runs during the update, so the longer of the two decides if clients waited for both.
        boolean waited = cached > (time.seconds() == null ? 0 : Math.min(1, Math.max(0, update)));
        return waited && ttl > Math.max(0, update) ? DnsCache.SETTING : timer;
    }

    /** Returns the end of the longest outage, or of the run if that outage is open. Other outages add nothing to its waits. */
    private double endSeconds() {
        return time.downtime().outages().stream()
                .filter(each -> each.from() == time.from())
                .mapToDouble(OutageSpan::to)
                .findFirst()
                .orElse(time.from() + time.downtime().total());
    }

    private long dnsCacheNanos() {
        return DnsCache.nanos(
                scenario.settings(), JdbcClients.usesJdbc(workload.client().libraries()));
    }

    private String operatorTimer() {
        return ownNanos("decision-time") / 1e9 > RecoveryPhase.DECIDE.secondsIn(Outages.parts(time)) / 2
                ? "decision-time"
                : null;
    }

    private Optional<Fault> slowestOrder() {
        return scenario.faults().stream().max(Comparator.comparingLong(WaitSettings::decisionNanos));
    }

    private static long decisionNanos(Fault fault) {
        return FaultTraits.decisionNanos(fault.action());
    }

    private Optional<Double> last(String type) {
        return times(type).max(Double::compare);
    }

    private Stream<Double> times(String type) {
        return events.stream()
                .filter(each -> each.type().equals(type) && each.at() >= time.from() - 1)
                .map(SystemEvent::at);
    }

    private String value(String setting) {
        if (setting.equals("connections.pool")) {
            return String.valueOf(workload.connections().pool());
        }
        if (setting.equals("routing.failures")) {
            return String.valueOf(workload.routing().failures());
        }
        boolean ofClient =
                setting.equals(DnsCache.SETTING) && !scenario.settings().overridden(setting);
        long nanos = ofClient ? dnsCacheNanos() : ownNanos(setting);
        if (nanos >= 0) {
            return nanos == WorkloadSpec.NONE ? "never" : Durations.format((double) nanos);
        }
        return textOf(scenario, setting);
    }

    /** Returns the value of a model parameter as a scenario states it. */
    static String textOf(Scenario scenario, String setting) {
        return scenario.settings().remembering().text(setting); // On a copy, the setting does not count as used.
    }

    /** Returns a time that the scenario states outside its settings, or -1 for a model parameter. */
    private long ownNanos(String key) {
        long deadAfter = workload.connections().policy().deadAfterNanos();

        return switch (key) {
            case "timeout" -> workload.timeoutNanos();
            case "deadline" -> workload.deadlineNanos();
            case "connections.connect-timeout" ->
                Math.min(workload.connections().connectTimeoutNanos(), TcpSchedule.CONNECT_LIMIT_NANOS);
            case "connections.dead-after" ->
                deadAfter == PoolPolicy.NETWORK ? scenario.settings().nanos("network.connection-timeout") : deadAfter;
            case FiredTimers.VALIDATION -> workload.connections().policy().validationNanos();
            case "connections.wait" -> workload.connections().waitNanos();
            case "connections.max-age" -> workload.connections().maxAgeNanos();
            case "retry.base" ->
                ((RetrySpec.ExponentialBackoff) workload.retry().backoff()).baseNanos();

            case "application.scale-up" ->
                workload.hosted() ? workload.application().scaleUpNanos() : 0;
            case "retry.delay" ->
                ((RetrySpec.Delay) workload.retry().backoff()).delay().median();
            case "application.decision-time" ->
                workload.application().decision().median();
            case "decision-time" ->
                slowestOrder().map(WaitSettings::decisionNanos).orElse(0L);
            case "monitoring.period" ->
                monitor().map(each -> each.alarm().periodNanos()).orElse(-1L);
            case "monitoring.reaction" ->
                monitor().map(each -> each.reaction().median()).orElse(-1L);
            default -> -1;
        };
    }
}
