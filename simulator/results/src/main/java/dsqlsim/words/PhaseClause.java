package dsqlsim.words;

import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.vocabulary.RecoveryPhase;

/** Says in a clause why requests were blocked during a phase of an outage. */
public final class PhaseClause {
    private PhaseClause() {}

    /** {@code subject} is the row or resource that the phase waited for, or null. */
    public static String of(RecoveryPhase phase, String subject) {
        return switch (phase) {
            case NO_QUORUM -> "there is no quorum, because too few replicas can reach each other";
            case CONNECT -> "clients wait for connections to an endpoint that does not answer";
            case REPLAY -> "the quorum needs a journal replica that must first replay the entries that it missed";
            case RESTORE_POINT -> "the restore waits until its point in time is restorable";
            case CONNECTION_STORM -> "new connections take most of the database's CPU time";
            case LAG_LIMIT -> "the lag limit db-rpo blocks commits while no secondary is up to date";
            case SYNC_STANDBY -> "commits wait for the synchronous standby";
            case CONTROL_PLANE -> "the recovery waits for the control plane, which is down";
            case SLOW -> "requests succeed, but too slowly";
            case DNS_FAILURE -> "a DNS fault keeps clients from a working endpoint";
            case DNS -> "clients follow stale DNS answers";
            case DEAD_CONNECTION -> "clients wait on dead connections";
            case BROKEN_CONNECTION -> "the pool keeps broken connections";
            case READ_ONLY_CONNECTION -> "the pool keeps connections to a read-only instance";
            case READ_ONLY_RETURN ->
                "users have returned to a region that passes its health checks but only reads,"
                        + " which 'take-out' or the global endpoint prevents";
            case RETRY, REROUTE -> "client timeouts and backoff delay the recovery";
            case CONTENTION -> "transactions conflict" + (subject == null ? "" : " on " + subject);
            case SATURATION ->
                "the " + (subject == null ? "database" : subject)
                        + ConnectionLimit.ofSubject(subject)
                                .map(limit -> " refuses connections with SQLSTATE " + limit.sqlState)
                                .orElse(" is saturated");
            case SCALE ->
                subject == null
                        ? "the recovery waits for the " + phase.label()
                        : "the " + subject + " needs time to grow";
            case CATCH_UP -> "a backlog" + (subject == null ? "" : " in the " + subject) + " delays the recovery";
            case SCHEMA_CHANGE -> "connections have an outdated schema (OC001)";
            case TABLE_LOCK -> "requests wait for a table lock";
            case ORPHANED_LOCK -> "requests wait for a lock that the session of a dead client still holds";
            case MISSING_TABLE -> "a table is missing";
            case WRONG_DATA -> "requests use wrong data";
            case DECIDE -> "the recovery waits for an operator";
            case UPGRADE -> "an in-place upgrade takes the database offline";
            case FAULT -> "service does not recover by itself";
            case UNEXPLAINED -> "no recorded event explains it";
            case RESUME -> "the recovery waits for the first answer of the database";
            case TRAFFIC_SWITCH -> "users still reach the failed application";
            case DETECT -> "the recovery waits until the failure is detected";
            case IDLE -> "no request tested the recovery sooner";
            case GREEN_CATCH_UP -> "the switchover waits for green to catch up";
            case REPOINT -> "the recovery waits until clients are repointed";
            default -> "the recovery waits for the " + phase.label();
        };
    }
}
