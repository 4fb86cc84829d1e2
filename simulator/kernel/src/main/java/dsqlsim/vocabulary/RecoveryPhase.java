package dsqlsim.vocabulary;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The phases into which an outage is divided, each with the model parameters that can set its length. Ranges and
 * margins vary those. A summary names the waits that its run logged. Results store a phase by its {@link #id}, which never changes.
 */
public enum RecoveryPhase {
    DETECT(
            "detect",
            "detection",
            "membership.detect",
            "adjudicator.takeover-timeout",
            "adjudicator.lease",
            "adjudicator.election-timeout",
            "aurora.failover-detect",
            "aurora.driver-detect",
            "aurora.restart-grace",
            "active-active-lww.takeover-timeout",
            "self-managed.check-every",
            "self-managed.failover-after",
            "self-managed.loop-wait",
            "self-managed.detect",
            "monitoring.metric-delay"),
    SUSPECT("suspect", "detection of a degraded part", "health.sustain", "health.window"),
    EVICT("evict", "region eviction", "membership.vote-time"),
    DECIDE(
            "decide",
            "operator decision",
            "compare.decision-time",
            "self-managed.decide",
            "monitoring.reaction",
            "monitoring.notification"),
    ELECT(
            "elect",
            "failover",
            "adjudicator.lease",
            "adjudicator.election-timeout",
            "adjudicator.election-time",
            "aurora-global.failover-time",
            "aurora-global.switchover-time",
            "aurora.promotion-time",
            "rds.promotion-time",
            "self-managed.promote-time",
            "self-managed.election-time",
            "self-managed.agent-promote-time"),
    REBUILD(
            "rebuild",
            "restart or restore",
            "aurora.restart-time",
            "aurora.reboot-time",
            "aurora.demotion-time",
            "aurora.recreation-time",
            "aurora.segment-repair",
            "aurora.instance-creation",
            "storage.replacement-time",
            "storage.snapshot-age",
            "storage.replace-after",
            "active-active-lww.rebuild-time",
            "self-managed.restart-time",
            "self-managed.agent-restart-time",
            "self-managed.provision",
            "self-managed.restore-bandwidth",
            "self-managed.validate"),
    RESTORE(
            "restore",
            "restore",
            "backup.restore-time",
            "backup.dsql-restore-time",
            "backup.restore-bandwidth",
            "backup.copy-time",
            "aurora.instance-creation",
            "self-managed.provision",
            "self-managed.restore-bandwidth",
            "self-managed.validate"),
    REPOINT("repoint", "repointing clients", "backup.repoint", "self-managed.repoint", "aurora-global.repoint"),
    UPGRADE(
            "upgrade",
            "in-place upgrade",
            "aurora.major-upgrade-time",
            "aurora.minor-upgrade-time",
            "rds.minor-upgrade-time"),
    GREEN_CATCH_UP("green-catch-up", "waiting for green to catch up", "aurora.green-apply-rate"),
    PROXY("proxy", "proxy health checks", "self-managed.proxy-interval"),
    SWITCHOVER(
            "switchover",
            "switchover",
            "aurora.blue-green-time",
            "aurora-global.blue-green-time",
            "self-managed.shutdown-time"),
    REROUTE("reroute", "client rerouting"),
    DNS(
            "dns",
            "DNS update",
            "aurora.dns-update",
            "aurora.planned-dns-update",
            "aurora.old-blue-time",
            "rds.dns-update",
            "aurora-global.dns-update",
            "self-managed.repoint",
            "route53.propagation"),
    FAULT("fault", "waiting for the fault to end"),
    NO_QUORUM("no-quorum", "no quorum"),
    LAG_LIMIT("lag-limit", "commits blocked by db-rpo"),
    SYNC_STANDBY(
            "sync-standby",
            "waiting for the synchronous standby",
            "self-managed.loop-wait",
            "self-managed.failover-after",
            "self-managed.sender-timeout",
            "self-managed.follow-time"),
    CONTROL_PLANE("control-plane", "waiting for the control plane"),
    SLOW("slow", "slow answers"),
    READMIT("readmit", "region readmission", "membership.stable-time", "journal.catch-up-rate"),
    DEAD_CONNECTION("dead-connection", "waiting on dead connections", "network.connection-timeout"),
    READ_ONLY_CONNECTION("read-only-connection", "writing to a read-only instance"),
    BROKEN_CONNECTION("broken-connection", "using broken connections"),
    RETRY("retry", "client retry"),
    SCALE("scale", "cluster growth", "scaling.sustain", "storage.split-restore-time", "aurora.acu-doubling-time"),
    TRAFFIC_SWITCH(
            "traffic-switch",
            "traffic switch",
            "application.health-check",
            "application.accelerator-delay",
            "route53.propagation",
            "application.keep-alive",
            "aurora-global.completion-time"),
    SCALE_UP("scale-up", "scale-up of the standby"),
    TABLE_LOCK("table-lock", "waiting for a table lock"),
    RESUME("resume", "resuming service"),
    CATCH_UP("catch-up", "backlog catch-up"),
    CONTENTION("contention", "contention"),
    SATURATION("saturation", "saturation"),
    SCHEMA_CHANGE("schema-change", "schema errors (OC001)"),
    MISSING_TABLE("missing-table", "missing table"),
    WRONG_DATA("wrong-data", "wrong data"),
    DNS_FAILURE("dns-failure", "DNS failure"),
    IDLE("idle", "waiting for the next request"),
    CONNECT("connect", "waiting for new connections"),
    REPLAY("replay", "journal replay"),
    RESTORE_POINT("restore-point", "waiting for a restorable point"),
    CONNECTION_STORM("connection-storm", "connection storm"),
    ORPHANED_LOCK("orphaned-lock", "waiting for a dead client's lock"),
    READ_ONLY_RETURN("read-only-return", "return to a read-only region"),
    UNEXPLAINED("unexplained", "unexplained");

    /** The waits of clients and users that begin with the fault, and run beside the steps of the database. */
    public static final List<RecoveryPhase> OF_CLIENTS = List.of(REROUTE, DEAD_CONNECTION, TRAFFIC_SWITCH);

    private final String id;
    private final String label;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<String> parameters;

    RecoveryPhase(String id, String label, String... parameters) {
        this.id = id;
        this.label = label;
        this.parameters = List.of(parameters);
    }

    /** Returns the phase with an id; empty for null, and for an id that a later release wrote. */
    public static Optional<RecoveryPhase> of(String id) {
        for (RecoveryPhase phase : values()) {
            if (phase.is(id)) {
                return Optional.of(phase);
            }
        }
        return Optional.empty();
    }

    /** Returns the id of the last phase that lists a parameter; empty if none does. */
    public static String setBy(String parameter) {
        String found = "";
        for (RecoveryPhase phase : values()) {
            if (phase.parameters().contains(parameter)) {
                found = phase.id;
            }
        }
        return found;
    }

    /** Returns the label of the phase with an id, or the id itself if it is not known. */
    public static String labelOf(String id) {
        return of(id).map(RecoveryPhase::label).orElse(id);
    }

    /** Returns the name of this phase in results. */
    public String id() {
        return id;
    }

    /** Returns the name of this phase in reports. */
    public String label() {
        return label;
    }

    /**
     * Returns the ids of the parameters behind this phase, in any architecture. No source gives their exact values. Settings that only the
     * user knows, such as a TTL or a data size, are not listed.
     */
    public List<String> parameters() {
        return parameters;
    }

    /** Returns true if the timer of a setting can run in this phase. That includes settings that no range varies. */
    public boolean isTimedBy(String setting) {
        return switch (setting) {
            case "aurora-global.rebuild-time" -> this == REBUILD || this == RESTORE || this == LAG_LIMIT;
            case "rds.promotion-time" -> this == ELECT || this == REBUILD;
            case "application.start-time" -> this == REBUILD;
            case "lifecycle.peer-time" -> this == RESTORE;
            case "journal.catch-up-rate" -> this == REBUILD || this == REPLAY;
            case "aurora.failover-detect" -> this == DETECT || this == SYNC_STANDBY;
            case "application.decision-time", "application.lost-node-time" -> this == TRAFFIC_SWITCH;
            default -> parameters.contains(setting);
        };
    }

    /** Returns the main phase of an outage: the longest one. The steps in the shadow of a client's wait count towards that wait. */
    public static RecoveryPhase longest(Map<String, Double> parts) {
        return weights(parts).entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(UNEXPLAINED);
    }

    public static Map<RecoveryPhase, Double> weights(Map<String, Double> parts) {
        Map<RecoveryPhase, Double> weights = new LinkedHashMap<>();
        // A DNS update starts only after the failover, so shorter retries do not get the time of its steps.
        boolean merges = parallelWait(parts).isPresent() || RETRY.secondsIn(parts) > DNS.secondsIn(parts);
        parts.forEach((id, seconds) -> {
            RecoveryPhase phase = of(id).orElse(UNEXPLAINED);
            weights.merge(
                    merges && phase.isShadowed(parts) ? parallelWait(parts).orElse(RETRY) : phase,
                    seconds,
                    Double::sum);
        });
        return weights;
    }

    /** Returns true if {@code id}, which may be null, names this phase. */
    public boolean is(String id) {
        return this.id.equals(id);
    }

    /** Returns true if {@code id}, which may be null, names a phase that only the end of a fault can end. */
    public static boolean lastsWithFault(String id) {
        return List.of(FAULT, NO_QUORUM, LAG_LIMIT, SYNC_STANDBY, CONTROL_PLANE, SLOW).stream()
                .anyMatch(each -> each.is(id));
    }

    /** Returns true if an outage with these phases has this one. */
    public boolean isIn(Map<String, ?> parts) {
        return parts.containsKey(id);
    }

    /** Returns the length of this phase in an outage; 0 if it has none. */
    public double secondsIn(Map<String, Double> parts) {
        return parts.getOrDefault(id, 0.0);
    }

    /** Returns the wait that began with the fault, and clearly outlasted the database's failover. */
    public static Optional<RecoveryPhase> parallelWait(Map<String, Double> parts) {
        double tenth = parts.values().stream().mapToDouble(each -> each).sum() / 10;
        // A successor serves only after the old leader's lease, which has run since the fault.
        boolean leased =
                ELECT.isIn(parts) && !EVICT.isIn(parts) && !DNS.isIn(parts) && RESUME.secondsIn(parts) > 2 * tenth;
        return OF_CLIENTS.stream()
                .filter(each -> each.secondsIn(parts) >= Math.max(1, tenth) && !DECIDE.isIn(parts))
                .max(Comparator.comparingDouble(each -> each.secondsIn(parts)))
                .or(() -> leased ? Optional.of(RESUME) : Optional.empty());
    }

    /** Returns the seconds by which a longer wait outlasted this step; 0 if none did. */
    public double slackIn(Map<String, Double> parts) {
        return isShadowed(parts) ? parallelWait(parts).orElse(RETRY).secondsIn(parts) : 0;
    }

    /** Returns true for a step of the database that ran during a longer wait. A faster step need not shorten the outage. */
    public boolean isShadowed(Map<String, Double> parts) {
        return List.of(DETECT, EVICT, ELECT).contains(this)
                && (parallelWait(parts).isPresent() || RETRY.secondsIn(parts) > Math.max(1, secondsIn(parts)));
    }
}
