package dsqlsim.txn;

import java.util.List;
import java.util.Locale;

/**
 * A change that a simulated system can still make by itself, if no further fault begins or ends.
 *
 * @param subject the region, workload, alarm or step that it concerns; empty if its kind names none
 * @param setting the parameter or scenario key that sets its time; null if no single one does
 * @param earliestNanos the time from which it can affect clients
 * @param dueNanos the time by which it has happened; the present time if that is not known
 */
public record Deadline(
        DeadlineKind kind, String subject, String setting, long earliestNanos, long dueNanos, Threat threat) {
    /** The kinds of change, each with its wording. */
    public enum DeadlineKind {
        CLOCKS("the clocks in %s lose their error bound"),
        LAG_LIMIT("the lag limit blocks commits"),
        LEASE("the primary loses its lease and steps down"),
        CONNECTION_LIFETIME("the open connections of workload %s end"),
        CONNECTION_BURST("new connections use up the burst allowance in %s"),
        ALARM("the alarm '%s' can be raised"),
        ALARM_ACTION("the alarm '%s' can trigger its action"),
        OPERATION("an operator acts"),
        REPAIR("the fault '%s' ends"),
        READMISSION("%s is readmitted"),
        DRAIN("the drain of %s ends"),
        RECOVERY("the database takes its next recovery step"),
        RECOVERY_STEP("%s"),
        REBUILD("the cluster in %s is rebuilt"),
        RESTORE("the restore takes its next step"),
        APPLICATION("the application takes its next recovery step"),
        TRAFFIC_SWITCH("the last users of workload %s follow the traffic switch"),
        READ_ONLY_RETURN("health checks return workload %s to a read-only region"),
        DNS("health checks and DNS can move workload %s"),
        ROUTING("clients can still change their route"),
        DEAD_CONNECTION("workload %s gives up its dead connections"),
        BROKEN_CONNECTION("the pool of workload %s can hand out a broken connection"),
        ORPHANED_LOCK("the row locks of a dead client can block workload %s"),
        CLIENT_TIMEOUT("a timeout of workload %s can expire");

        private final String wording;

        DeadlineKind(String wording) {
            this.wording = wording;
        }

        /** Returns the name of this kind in results. */
        public String id() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The conditions under which a change can stop service. */
    public enum Threat {
        NONE,
        /** A repair before the earliest time prevents the change. */
        UNTIL_REPAIR,
        DESPITE_REPAIR
    }

    /** A part of the model that knows its own deadlines. Asking it changes nothing. */
    public interface DeadlineSource {
        void addDeadlines(List<Deadline> all);
    }

    /** Returns a harmless change at a known time. */
    public static Deadline at(DeadlineKind kind, String subject, String setting, long nanos) {
        return new Deadline(kind, subject, setting, nanos, nanos, Threat.NONE);
    }

    /** Adds a recovery step of the database, unless its time is {@code Long.MAX_VALUE}. */
    public static void addStep(List<Deadline> all, String clause, String setting, long nanos) {
        if (nanos != Long.MAX_VALUE) {
            all.add(at(DeadlineKind.RECOVERY_STEP, clause, setting, nanos));
        }
    }

    /** Returns this change as one that can stop service. */
    public Deadline threatening(Threat condition) {
        return new Deadline(kind, subject, setting, earliestNanos, dueNanos, condition);
    }

    public boolean threatens() {
        return threat != Threat.NONE;
    }

    /** Returns the change as a clause, without its time. */
    public String clause() {
        return kind.wording.replace("%s", subject);
    }
}
