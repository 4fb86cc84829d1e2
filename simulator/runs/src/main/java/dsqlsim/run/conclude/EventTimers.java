package dsqlsim.run.conclude;

import dsqlsim.collect.TimedList;
import dsqlsim.diagnosis.EventPhrases;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultSchedule.Occurrence;
import dsqlsim.fault.FaultTraits;
import dsqlsim.kernel.TimerLog;
import dsqlsim.kernel.TimerLog.StartedTimer;
import dsqlsim.kernel.TimerLog.StepWait;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.DnsCache;
import dsqlsim.ledger.Ledger;
import dsqlsim.random.Distribution;
import dsqlsim.random.Randomness;
import dsqlsim.report.FaultResult;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.Outages;
import dsqlsim.report.RecoverySteps;
import dsqlsim.report.RecoverySteps.AwaitedTimer;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.Timeline;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.MonitorSpec;
import dsqlsim.text.Durations;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.FiredTimers;
import dsqlsim.workload.PoolPolicy;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Completes the events of a finished run with the settings that they waited for, and lists the steps that were still pending. */
final class EventTimers {
    /** A timer that an outage waited for can cause its event by a message between regions. Any other must expire with its event. */
    private static final long MESSAGE_NANOS = 250_000_000L;

    /** A vote or an election can follow a logged wait by this long. */
    private static final long VOTE_NANOS = 1_500_000_000L;

    /** A wait is named from this share of the time since the faults last changed. */
    private static final double SHARE_MIN = 0.1;

    /** These rank a timer to within about one percentile. */
    private static final int RANK_SAMPLES = 10_000;

    private static final String REACTION = "monitoring.reaction";

    /** Other kinds of deadline run after every fault, whether or not anything is left to do. */
    private static final List<DeadlineKind> STEPS = List.of(
            DeadlineKind.READMISSION,
            DeadlineKind.DRAIN,
            DeadlineKind.RECOVERY_STEP,
            DeadlineKind.REBUILD,
            DeadlineKind.RESTORE,
            DeadlineKind.TRAFFIC_SWITCH);

    /** These events end a chain of steps, so a timer of an outage can expire well before them. */
    private static final List<String> CHAINED = List.of(
            EventTypes.OPERATOR_DECIDED,
            EventTypes.WRITER_PROMOTED,
            EventTypes.STANDBY_PROMOTED,
            EventTypes.CLUSTER_RESTORED,
            EventTypes.BLUE_GREEN_DONE);

    private final FinishedRun run;
    private final Scenario scenario;
    private final TimerLog log;
    private final Map<String, AwaitedTimer> timers = new LinkedHashMap<>();

    /** By setting, the timer of the first event that names it. */
    private final Map<String, StartedTimer> draws = new LinkedHashMap<>();

    /** The expiries of DNS caches that an outage waited for. */
    private final Set<SystemEvent> awaitedExpiries = new LinkedHashSet<>();

    /** The settings of the event at hand. */
    private final Set<String> named = new LinkedHashSet<>();

    /** The time at which a fault last began or ended before that event. */
    private long changedAtNanos;

    /** The monitor with an action whose alarm was raised last before that event; null without one. */
    private MonitorSpec alarmed;

    EventTimers(FinishedRun run) {
        this.run = run;
        this.scenario = run.stated();
        this.log = run.system().timers();
    }

    /** Returns a result with the timers of its events, and with the steps among some deadlines. */
    RunResult addTo(List<Deadline> deadlines, RunResult result) {
        if (run.isDriven()) {
            return result;
        }
        result.faults().forEach(fault -> fault.rto().forEach(each -> addWaits(Outages.evidence(each))));
        List<FaultResult> observed = ObservedOutages.of(result.faults());
        observed.forEach(fault -> fault.rto().forEach(each -> addWaits(Outages.evidence(each))));
        TimedList<SystemEvent> all = OutageWait.timed(result.events());
        observed.forEach(fault ->
                fault.rto().forEach(each -> OutageWait.cacheExpiry(each, all).ifPresent(awaitedExpiries::add)));
        List<SystemEvent> events = timed(result.events(), List.copyOf(timers.keySet()));
        Set<PendingChange> pending = new LinkedHashSet<>();
        List<Deadline> due = new ArrayList<>(deadlines);
        due.addAll(run.system().pending().drainEnds());
        due.sort(Comparator.comparingLong(Deadline::dueNanos));
        for (Deadline each : due) {
            if (STEPS.contains(each.kind()) && !each.threatens() && each.dueNanos() > run.endNanos()) {
                pending.add(new PendingChange(
                        each.kind().id(), each.clause(), each.setting(), each.dueNanos() / 1e9, null));
                parameter(each.setting());
            }
        }
        result.failoverGaps().forEach(gap -> gap.waits().forEach(each -> parameter(each.setting())));
        for (FaultResult fault : result.faults()) {
            fault.findings().questions().pending().forEach(each -> parameter(each.setting()));
        }
        Timeline old = result.timeline();
        RecoverySteps steps = new RecoverySteps(
                timers.values().stream().map(this::withPercentile).toList(), List.copyOf(pending));
        return result.toBuilder()
                .events(SwitchEvents.addTo(events, run, observed))
                .timeline(new Timeline(old.bucket(), old.from(), old.series(), old.heatmaps(), old.topology(), steps))
                .build();
    }

    /** Ranks a random timer among samples of its distribution. One that no event names must have run exactly once. */
    private AwaitedTimer withPercentile(AwaitedTimer timer) {
        List<StartedTimer> own = log.started().stream()
                .filter(each -> each.setting().id().equals(timer.setting()))
                .toList();
        StartedTimer drawn = draws.getOrDefault(timer.setting(), own.size() == 1 ? own.get(0) : null);
        if (drawn == null || drawn.setting().length().isConstant()) {
            return timer;
        }
        long below = LongStream.rangeClosed(1, RANK_SAMPLES)
                .filter(i -> drawn.setting().length().sample(Randomness.mix(i)) < drawn.nanos())
                .count();
        return timer.drawnAt((int) Math.max(1, Math.min(99, Math.round(100.0 * below / RANK_SAMPLES))));
    }

    private void addWaits(OutageEvidence outage) {
        if (outage.waits() != null) {
            outage.waits().forEach(each -> parameter(each.setting()));
        }
        if (outage.waitedFor() != null
                && outage.waitedFor().setting() != null
                && !followsNetwork(outage.waitedFor().setting())) {
            parameter(outage.waitedFor().setting());
            stated(outage.waitedFor().setting(), outage.waitedFor().value());
        }
    }

    /** Returns true for a limit on dead connections that is not stated. The network's timeout applies then, and starts earlier. */
    private boolean followsNetwork(String setting) {
        return scenario.workloads().stream()
                .anyMatch(each -> setting.equals("workload." + each.name() + "." + FiredTimers.DEAD_AFTER)
                        && each.connections().policy().deadAfterNanos() == PoolPolicy.NETWORK);
    }

    /** Returns the events with their timers and targets. {@code ofOutages} lists the settings that an outage waited for. */
    private List<SystemEvent> timed(List<SystemEvent> events, List<String> ofOutages) {
        Map<String, String> targets = targets();
        List<StartedTimer> due = new ArrayList<>(log.started());
        due.sort(Comparator.comparingLong(StartedTimer::dueNanos));
        List<SystemEvent> all = new ArrayList<>();
        int next = 0;
        Set<Double> repairs = events.stream() // Looked up, never iterated.
                .filter(this::isStatedRepair)
                .map(SystemEvent::at)
                .collect(Collectors.toSet());
        for (SystemEvent event : events) {
            long at = Math.round(event.at() * 1e9);
            String detail = event.detail();
            named.clear();
            if (event.fault() != null) {
                changedAtNanos = at;
                detail = targets.get(event.type() + event.fault() + event.at());
            } else if (awaitedExpiries.contains(event)) {
                parameter(DnsCache.SETTING);
            } else if (EventPhrases.isShown(event) && !event.type().equals(EventTypes.DEAD_CONNECTION_CLOSED)) {
                // Clients log no timers, so one that expires with a client's event belongs to another event.
                // An event at the instant of a repair follows from that repair, even if a timer expires then too.
                for (;
                        !repairs.contains(event.at())
                                && next < due.size()
                                && due.get(next).dueNanos() <= at;
                        next++) {
                    StartedTimer timer = due.get(next);
                    long gapMax = !ofOutages.contains(timer.setting().id())
                            ? 0
                            : Math.max(MESSAGE_NANOS, CHAINED.contains(event.type()) ? timer.nanos() : 0);
                    if (at - timer.dueNanos() <= gapMax && matters(timer.nanos(), at)) {
                        Set<String> before = Set.copyOf(named);
                        started(timer, event);
                        named.stream()
                                .filter(each -> !before.contains(each))
                                .forEach(each -> draws.putIfAbsent(each, timer));
                    }
                }
                timeouts(event, at);
            }
            all.add(new SystemEvent(
                    event.at(),
                    event.type(),
                    event.shard(),
                    event.node(),
                    event.epoch(),
                    event.fault(),
                    event.subject(),
                    detail,
                    List.copyOf(named)));
        }
        return all;
    }

    private boolean isStatedRepair(SystemEvent event) {
        return event.type().equals(EventTypes.FAULT_HEALED)
                && run.scenario().faults().stream()
                        .anyMatch(each -> each.id().equals(event.fault()) && each.forNanos() > 0);
    }

    /** Returns the chosen targets by the type, the fault and the time of their events. */
    private Map<String, String> targets() {
        Map<String, String> targets = new HashMap<>(); // Looked up, never iterated.
        for (Occurrence each : run.faults().targeted) {
            Fault fault = run.scenario().faults().get(each.fault);
            targets.put(EventTypes.FAULT_INJECTED + fault.id() + each.at / 1e9, each.target(fault.action()));
            targets.put(EventTypes.FAULT_HEALED + fault.id() + each.until / 1e9, each.target(fault.action()));
        }
        return targets;
    }

    private boolean matters(long waitNanos, long atNanos) {
        return waitNanos > SHARE_MIN * (atNanos - changedAtNanos);
    }

    /** Names a timer that expired just before an event. An operator's time is a model parameter only if it has the default. */
    private void started(StartedTimer timer, SystemEvent event) {
        String id = timer.setting().id();
        if (!id.equals(REACTION) && !id.equals("application.decision-time")) {
            parameter(id);
            return;
        }
        Distribution length = timer.setting().length();
        Distribution usual = scenario.settings().remembering().distribution(REACTION);
        String value = length.isConstant() ? Durations.format((double) timer.nanos()) : null;
        if (length.median() == usual.median() && length.mean() == usual.mean()) {
            parameter(REACTION);
        } else if (!id.equals(REACTION)) {
            stated("workload." + event.subject() + "." + id, value);
        } else if (alarmed != null) {
            stated(pathOf(alarmed) + ".reaction", value);
        }
    }

    /** Names the timeouts and periods behind an event. These restart too often to be logged at their start. */
    private void timeouts(SystemEvent event, long at) {
        switch (event.type()) {
            case EventTypes.EVICTION_DECIDED -> waited(event, at, "membership.detect", "membership.vote-time");
            case EventTypes.READMITTED -> waited(event, at, "membership.stable-time", "journal.catch-up-rate");
            case EventTypes.REGION_DEGRADED, EventTypes.PART_DRAINED -> waited(event, at, "health.sustain");
            case EventTypes.LEADER_ELECTED ->
                waited(event, at, "adjudicator.takeover-timeout", "adjudicator.lease", "adjudicator.election-timeout");
            case EventTypes.FAILURE_DETECTED -> ifUsed("aurora.failover-detect");
            case EventTypes.REPLICA_REPLACED -> ifUsed("storage.replacement-time");
            case EventTypes.TRAFFIC_SWITCHED -> {
                if (usesDns(event) && matters(scenario.settings().remembering().nanos("routing.dns-ttl"), at)) {
                    parameter("routing.dns-ttl");
                }
            }
            case EventTypes.ENDPOINT_UNHEALTHY, EventTypes.ENDPOINT_HEALTHY -> healthChecks();
            case EventTypes.APPLICATION_UNHEALTHY -> {
                if (usesDns(event)) {
                    healthChecks();
                } else {
                    parameter("application.accelerator-delay");
                }
            }
            case EventTypes.SCALED_UP ->
                workload(event)
                        .ifPresent(each ->
                                stated("workload." + each.name() + ".application.scale-up", Durations.format((double)
                                        each.application().scaleUpNanos())));
            case EventTypes.ALARM_RAISED -> alarm(event);
            case EventTypes.OPERATOR_DECIDED, EventTypes.RESTORE_ORDERED -> decision(at);
            default -> {}
        }
    }

    private void waited(SystemEvent event, long at, String... settings) {
        for (String setting : settings) {
            for (StepWait wait : log.waitsFor(setting)) {
                boolean own = wait.shard() == TimerLog.CLUSTER
                        || Integer.valueOf(wait.shard()).equals(event.shard());
                if (own
                        && wait.fromNanos() < at
                        && at - wait.toNanos() <= VOTE_NANOS
                        && matters(wait.toNanos() - wait.fromNanos(), at)) {
                    parameter(setting);
                }
            }
        }
    }

    private void healthChecks() {
        parameter("route53.interval");
        parameter("route53.failure-threshold");
    }

    private void alarm(SystemEvent event) {
        for (MonitorSpec each : scenario.around().monitors()) {
            if (each.name().equals(event.subject())) {
                alarmed = each.order() == null ? alarmed : each;
                stated(pathOf(each) + ".alarm.period", Durations.format((double)
                        each.alarm().periodNanos()));
            }
        }
    }

    private void decision(long at) {
        for (Fault each : scenario.faults()) {
            long nanos = FaultTraits.decisionNanos(each.action());
            if (nanos > 0 && each.atNanos() + nanos == at) {
                stated("faults." + each.id() + "." + each.kind() + ".decision-time", Durations.format((double) nanos));
            }
        }
    }

    private String pathOf(MonitorSpec monitor) {
        return "monitoring." + scenario.around().monitors().indexOf(monitor);
    }

    private Optional<WorkloadSpec> workload(SystemEvent event) {
        return scenario.workloads().stream()
                .filter(each -> each.hosted() && each.name().equals(event.subject()))
                .findFirst();
    }

    private boolean usesDns(SystemEvent event) {
        return workload(event)
                .filter(each -> each.application().switchKind() != SwitchKind.ACCELERATOR)
                .isPresent();
    }

    private void ifUsed(String id) {
        if (run.scenario().settings().asked(id)) {
            parameter(id);
        }
    }

    /** Names a key of the scenario that is no model parameter. */
    private void stated(String path, String value) {
        named.add(path);
        timers.putIfAbsent(path, new AwaitedTimer(path, value, null, null, null, null));
    }

    /** Names a model parameter. It ignores null and any other id. */
    private void parameter(String id) {
        if (id != null && Ledger.find(id).isPresent()) {
            named.add(id);
            timers.computeIfAbsent(id, absent -> timer(Ledger.find(id).orElseThrow()));
        }
    }

    private AwaitedTimer timer(Assumption parameter) {
        String id = parameter.id();
        String high = Variation.high(parameter, scenario);
        double seconds = high.isEmpty() || !Variation.isTime(parameter)
                ? Double.NaN
                : Variation.amount(parameter, scenario, high);
        return new AwaitedTimer(
                id,
                WaitSettings.textOf(scenario, id),
                high.isEmpty() ? null : parameter.low() + " to " + high,
                Double.isFinite(seconds) ? (Double) seconds : null,
                Variation.coupled(id).stream()
                        .filter(each -> !each.equals(id))
                        .findFirst()
                        .orElse(null),
                null);
    }
}
