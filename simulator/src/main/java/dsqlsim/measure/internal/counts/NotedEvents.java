package dsqlsim.measure.internal.counts;

import dsqlsim.event.EventTypes;
import dsqlsim.txn.Observer;
import java.util.ArrayList;
import java.util.List;

/**
 * The events of a run that are worth a line: leaders lost and elected, regions evicted, clients moved, alarms raised, faults
 * injected and healed.
 */
public final class NotedEvents implements Observer {
    /** The first so many are kept, and the steps of restores, which come late in long runs. The rest are counted. */
    public static final int KEPT_MAX = 10_000;

    /**
     * One of them.
     *
     * @param fault index of the fault, or -1
     * @param subject what outside of the database it is about, or null
     * @param detail more of it, or null
     */
    public record Mark(
            long at, String type, int node, int shard, long epoch, int fault, String subject, String detail) {}

    private final List<Mark> marks = new ArrayList<>();
    private long dropped;

    public List<Mark> all() {
        return marks;
    }

    public long dropped() {
        return dropped;
    }

    @Override
    public void happened(String type, int node, int shard, long epoch, long now) {
        add(new Mark(now, type, node, shard, epoch, -1, null, null));
    }

    @Override
    public void noted(String type, String subject, String detail, long now) {
        add(new Mark(now, type, -1, -1, -1, -1, subject, detail));
    }

    @Override
    public void injected(int fault, long now) {
        add(new Mark(now, EventTypes.FAULT_INJECTED, -1, -1, -1, fault, null, null));
    }

    @Override
    public void healed(int fault, long now) {
        add(new Mark(now, EventTypes.FAULT_HEALED, -1, -1, -1, fault, null, null));
    }

    private void add(Mark mark) {
        if (marks.size() < KEPT_MAX || OutageMarks.RESTORE_STEPS.contains(mark.type())) {
            marks.add(mark);
        } else {
            dropped++;
        }
    }
}
