package dsqlsim.drill;

import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The times at which the database accepted a write while logins waited for sessions whose end the drill could not confirm. From such a
 * time on, an outage can be the drill's own.
 */
final class OwnWaits {
    /** The longest time from the recovery of a database to the next probe: an unanswered census, and the pauses around it. */
    private static final double PROBE_DELAY_SECONDS = 1.5;

    private final DrillSql sql;
    private final DrillClock schedule;
    private final SecureRandom keys = new SecureRandom();
    private final NavigableSet<Double> acceptedAtSeconds = new ConcurrentSkipListSet<>();

    OwnWaits(DrillSql sql, DrillClock schedule) {
        this.sql = sql;
        this.schedule = schedule;
    }

    /**
     * Commits a mark that belongs to no attempt. A read would not do, because it can succeed while commits stall. The probe has no
     * timeout, because its session would outlive it. Until it is answered it counts as accepted, since the network may have lost it too.
     */
    void probe(Connection connection) {
        double sentAt = schedule.now() / 1e9;
        acceptedAtSeconds.add(sentAt);
        try {
            connection.setNetworkTimeout(Runnable::run, 0);
            sql.batch().mark(keys.nextLong()).execute(connection);
            acceptedAtSeconds.add(schedule.now() / 1e9);
        } catch (SQLException e) {
            // The database itself does not serve.
        } finally {
            acceptedAtSeconds.remove(sentAt);
        }
    }

    /** Returns the earliest time in each outage from which the drill can have caused it. */
    List<Double> within(List<FaultResult> faults, double endSeconds) {
        NavigableSet<Double> starts = new TreeSet<>();
        for (FaultResult fault : faults) {
            for (RecoveryTime outage : fault.rto()) {
                double from = Objects.requireNonNullElse(outage.from(), fault.at());
                Double acceptedAt = acceptedAtSeconds.ceiling(from);
                if (acceptedAt != null && acceptedAt < (outage.recovered() ? from + outage.seconds() : endSeconds)) {
                    starts.add(Math.max(from, acceptedAt - PROBE_DELAY_SECONDS));
                }
            }
        }
        return List.copyOf(starts);
    }
}
