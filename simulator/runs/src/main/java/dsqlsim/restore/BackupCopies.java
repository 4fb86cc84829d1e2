package dsqlsim.restore;

import java.util.ArrayList;
import java.util.List;

/** The copies of a database's backups in another region. A backup arrives only if nothing interrupts it or its copy. */
final class BackupCopies {
    /** A period in which one of the two regions was down or cut off. */
    private record CopyGap(long fromNanos, long untilNanos) {}

    private static final long OPEN = Long.MAX_VALUE;

    private final BackupPolicy policy;
    private final List<CopyGap> gaps = new ArrayList<>();

    BackupCopies(BackupPolicy policy) {
        this.policy = policy;
    }

    /** Records whether backups can be made and copied from now on. */
    void works(boolean works, long now) {
        int last = gaps.size() - 1;
        boolean worked = last < 0 || gaps.get(last).untilNanos != OPEN;
        if (worked && !works) {
            gaps.add(new CopyGap(now, OPEN));
        } else if (!worked && works) {
            gaps.set(last, new CopyGap(gaps.get(last).fromNanos, now));
        }
    }

    /** Returns the start of the newest backup that has arrived and is not newer than a limit, or {@link BackupPolicy#NO_BACKUP}. */
    long newest(long limitNanos, long now) {
        long arrivalNanos = policy.copyArrivalNanos();
        // A backup at the start of the run stands for one that had arrived by then.
        long start = policy.newestCopied(Math.min(limitNanos, Math.max(0, now - arrivalNanos)), now);
        for (int i = gaps.size() - 1; i >= 0 && start > 0; i--) {
            CopyGap gap = gaps.get(i);
            // A log catches up after an interruption, but a failed copy is not repeated.
            boolean caughtUp = policy.replicatesLog && gap.untilNanos <= now - arrivalNanos;
            if (!caughtUp && start < gap.untilNanos && start + arrivalNanos > gap.fromNanos) {
                start = policy.newestCopied(Math.max(0, gap.fromNanos - arrivalNanos), now);
            }
        }
        return start;
    }
}
