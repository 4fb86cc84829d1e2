package dsqlsim.dsql.adjudicator;

import dsqlsim.collect.LongMap;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.cluster.RowClaims;

/**
 * Restores the heartbeats that a scale model may not omit. A voter reserves the rows of a commit across shards until every leader has
 * closed its timestamp. With sparse heartbeats alone, a hot row would stay reserved many times too long, and its writers would queue and
 * abort. Leaders therefore send the real heartbeat that follows such a commit, if a rival is likely to wait for it.
 */
public final class ContendedCommits {
    /** After a request has met a reservation, this many commits get their heartbeat. At most one in as many then meets a late one. */
    private static final int COMMITS_PER_MEETING = 200;

    private final Layout layout;

    /** The rows on which a request has met a reservation. Commits of these always get their heartbeat. Only the keys are used. */
    private final LongMap hotRows = new LongMap();

    private int commitsLeft;

    public ContendedCommits(Layout layout) {
        this.layout = layout;
    }

    /** Notes that a request has met the reservation of one of its rows. */
    void onMeeting(int row, Reservation reservation) {
        if (layout.config.sparseHeartbeats) {
            hotRows.put(row, 0);
            commitsLeft = COMMITS_PER_MEETING;
            if (reservation.committedAt >= 0) {
                layout.known.promiseReaching(reservation.committedAt);
            }
        }
    }

    /** Notes that a coordinator has appended a commit across shards. */
    void onCommit(RowClaims claims, long timestamp) {
        if (layout.config.sparseHeartbeats && (commitsLeft > 0 || claims.any(hotRows::contains))) {
            commitsLeft = Math.max(0, commitsLeft - 1);
            layout.known.promiseReaching(timestamp);
        }
    }
}
