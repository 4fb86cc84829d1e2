package dsqlsim.importer.replay;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/** The facts of one logged attempt that DSQL's commit rule needs: when it began, how long it would take, and which rows it claims. */
public final class ReplayedTransaction {
    /** Further rows of a transaction are ignored, which makes its abort rate a lower bound. */
    private static final int CLAIMS_MAX = 1_000;

    private static final int PATHS_MAX = 10;

    /** The ways in which a transaction can claim a row. */
    public enum ClaimMode {
        KEY_SHARE,
        UPDATE,
        /** FOR UPDATE, or DELETE. */
        EXCLUSIVE,
        INSERT,
        /** ON CONFLICT DO NOTHING, which writes nothing if its snapshot has the row. */
        INSERT_IF_ABSENT;

        /** A new row is invisible to other transactions, so it conflicts only with another insert. */
        boolean conflictsWith(ClaimMode other) {
            if (inserts() || other.inserts()) {
                return inserts() && other.inserts();
            }
            return this == EXCLUSIVE || other == EXCLUSIVE || (this == UPDATE && other == UPDATE);
        }

        private boolean inserts() {
            return this == INSERT || this == INSERT_IF_ABSENT;
        }
    }

    /** A claim on one row. */
    static final class RowClaim {
        final long code;
        final String table;
        final ClaimMode mode;

        /** True if a further condition of the statement may have excluded the row. */
        final boolean isConditional;

        /** The state of the row in the current window of the replay. */
        ReplayedRow row;

        /** Claims with the same sequence follow each other in the application, so they cannot conflict. */
        long sequence;

        /** True if the row had been unused for a long time until shortly before this claim. */
        boolean startsBurst;

        RowClaim(long code, String table, ClaimMode mode, boolean isConditional) {
            this.code = code;
            this.table = table;
            this.mode = mode;
            this.isConditional = isConditional;
        }
    }

    /** The client time from BEGIN to COMMIT, without lock waits. Rounded timestamps can make it negative. */
    public double clientMicros;

    public int reads;
    public int writes;

    /** True if it writes or locks rows that are not among its claims. */
    public boolean omitsRows;

    final long session;
    final List<RowClaim> claims = new ArrayList<>();

    /** The beginning of this attempt, and the pause of its session before it. */
    final AttemptStart own;

    /** The same for the first attempt of its transaction. */
    AttemptStart first;

    long endMicros;
    ReplayTally tally;

    /** The client times of similar complete attempts, for an attempt whose own is unknown. */
    DoubleSummaryStatistics peers;

    boolean isComplete;
    boolean wasAborted;

    /** True if the next attempt of its session is its retry. */
    boolean wasRetried;

    /** The place of this attempt within its request, from 1. */
    private int number = 1;
    /** The attempts of its request after which a retry took another path. */
    List<ReplayedTransaction> earlierPaths = List.of();

    /** The start and the duration on DSQL in the current window of the replay. */
    long startMicros;

    long durationMicros;

    /** The beginning of an attempt. {@code line} orders the attempts of one second. */
    static final class AttemptStart {
        final long micros;
        final int line;
        long pauseMicros;

        AttemptStart(long micros, int line) {
            this.micros = micros;
            this.line = line;
        }
    }

    public ReplayedTransaction(long session, long startMicros, int line) {
        this.session = session;
        own = new AttemptStart(startMicros, line);
        first = own;
    }

    /** Adds a claim. Returns false if the transaction has too many. */
    public boolean claim(long row, String table, ClaimMode mode, boolean isConditional) {
        if (claims.size() == CLAIMS_MAX) {
            omitsRows = true;
            return false;
        }
        claims.add(new RowClaim(row, table, mode, isConditional));
        return true;
    }

    /** Drops the claims of an attempt that the application rolled back, so that it never reaches the conflict check. */
    public void rollBack() {
        claims.clear();
    }

    /** Records the end of the attempt. An incomplete one did not run all its statements. */
    public void end(long micros, boolean complete, boolean aborted) {
        endMicros = micros;
        isComplete = complete;
        wasAborted = aborted;
    }

    /** Links it with the previous attempt of its session. */
    public void follow(ReplayedTransaction previous, boolean isRetry, boolean takesOtherPath) {
        own.pauseMicros = own.micros - previous.endMicros;
        if (isRetry) {
            previous.wasRetried = true;
            first = previous.first;
            number = previous.number + 1;
            earlierPaths = takesOtherPath && previous.earlierPaths.size() < PATHS_MAX
                    ? Stream.concat(previous.earlierPaths.stream(), Stream.of(previous))
                            .toList()
                    : previous.earlierPaths;
        }
    }

    /** Returns the logged attempts that stand for the paths of its request, in their order. */
    Stream<ReplayedTransaction> paths() {
        return Stream.concat(earlierPaths.stream(), Stream.of(this));
    }

    /** Returns the logged attempt whose path an attempt of its request takes. {@code attempt} counts from 1. */
    ReplayedTransaction path(int attempt) {
        for (ReplayedTransaction each : earlierPaths) {
            if (attempt <= each.number) {
                return each;
            }
        }
        return this;
    }
}
