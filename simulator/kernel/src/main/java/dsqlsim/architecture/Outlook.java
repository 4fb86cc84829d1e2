package dsqlsim.architecture;

/**
 * The changes that a deployment may still make by itself if no further fault begins or ends. Comparisons and risk studies use this to
 * decide whether the rest of a run can be skipped, and whether a recovery is still in progress.
 *
 * @param down true if no node can commit a write, whatever the load
 * @param busy true if background work is in progress or a backlog is growing, so that the run must continue
 * @param deadlineNanos the earliest simulated time at which a pending timeout or recovery step can affect clients; {@link #NONE} if nothing
 *     is pending
 */
public record Outlook(boolean down, boolean busy, long deadlineNanos) {
    /** The deadline of a deployment that has nothing pending. */
    public static final long NONE = Long.MAX_VALUE;

    /** The outlook of a deployment that does not report its deadlines. Its runs are never shortened. */
    public static final Outlook UNKNOWN = new Outlook(false, true, NONE);

    /** Allowance for the messages and polls that follow a timeout. */
    private static final long MARGIN_NANOS = 2_000_000_000L;

    /**
     * Returns {@code now} while any of the timeouts that began at {@code since} can still expire, and {@link #NONE} afterwards. A timeout
     * of {@code Long.MAX_VALUE} never expires.
     */
    public static long whileRunning(long now, long since, long... timeoutsNanos) {
        for (long timeout : timeoutsNanos) {
            if (timeout != Long.MAX_VALUE && now - since - MARGIN_NANOS <= timeout) {
                return now;
            }
        }
        return NONE;
    }

    /**
     * The age of the newest usable backup when a failure occurs at a random time.
     *
     * @param meanSeconds the expected age
     * @param maxSeconds the age just before the next backup completes
     */
    public record BackupAge(double meanSeconds, double maxSeconds) {}
}
