package dsqlsim.txn;

/**
 * One committed version of a row: when it was committed and by which attempt. Versions of a row form a chain, newest
 * first; replicas that applied the same writes share it.
 */
public class Version {
    /** Commit timestamp in nanoseconds. */
    public final long timestamp;
    /** {@link Attempt#id} of the writer. */
    public final long writer;
    /** The version that this one replaced; null for the row's initial state or once it has been collected. */
    public Version previous;

    public Version(long timestamp, long writer, Version previous) {
        this.timestamp = timestamp;
        this.writer = writer;
        this.previous = previous;
    }

    /** A version written in {@link RowMode#EXCLUSIVE} mode: by an insert, a delete, or an update after FOR UPDATE. */
    public static Version exclusive(long timestamp, long writer, Version previous) {
        return new ExclusiveVersion(timestamp, writer, previous);
    }

    /** The mode in which it was written. Only architectures with row locks record it. */
    public final RowMode mode() {
        return this instanceof ExclusiveVersion ? RowMode.EXCLUSIVE : RowMode.UPDATE;
    }

    /** A subclass instead of a field, which would make every version a quarter larger. */
    private static final class ExclusiveVersion extends Version {
        ExclusiveVersion(long timestamp, long writer, Version previous) {
            super(timestamp, writer, previous);
        }
    }
}
