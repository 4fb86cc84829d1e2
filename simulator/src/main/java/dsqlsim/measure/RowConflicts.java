package dsqlsim.measure;

import dsqlsim.kernel.RowTable;
import dsqlsim.report.RunResult.HotKey;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/** Commits and blamed aborts per row. Commits are counted for a limited number of rows, because hot rows appear early. */
final class RowConflicts {
    private static final int SHOWN = 20;
    /** Eight neighbouring rows count as one. */
    private static final int GROUP_BITS = 3;

    private static final int GROUPS_MAX = 1 << 17;

    /** By row: how often it was committed or in conflict, and how often only the latter. */
    private final RowTable counts = new RowTable(2);

    private int groups;
    /** Rows that are not counted yet, those in conflict as their complement: many are fetched from memory in the time of a few. */
    private final int[] uncounted = new int[64];

    private int size;
    private List<long[]> hottest;
    /** Keeps the compiler from leaving that out. */
    long prefetched;

    void ended(Attempt attempt) {
        if (attempt.outcome == Outcome.COMMITTED) {
            for (int i = attempt.plan.reads; i < attempt.plan.newFrom; i++) {
                add(attempt.plan.rows[i]);
            }
        } else if (ContentionCounts.blamedRow(attempt) >= 0) {
            add(~ContentionCounts.blamedRow(attempt));
        }
    }

    /** The rows with most aborts, then most commits. */
    List<HotKey> hottest(IntFunction<String> names) {
        return hottest().stream()
                .map(row -> new HotKey(names.apply((int) row[0]), row[1], row[2]))
                .toList();
    }

    /** Passes each of the hottest rows that has aborts, with their number. */
    void forEachBlamed(BiConsumer<Integer, Long> action) {
        hottest().stream().filter(row -> row[2] > 0).forEach(row -> action.accept((int) row[0], row[2]));
    }

    /** Row, commits and aborts of the hottest rows, once the run is over. */
    private List<long[]> hottest() {
        if (hottest != null) {
            return hottest;
        }
        countAll();
        PriorityQueue<long[]> top = new PriorityQueue<>((a, b) -> compare(a, b));
        long[] counted = new long[3];
        for (int row = counts.next(0); row >= 0; row = counts.next(row + 1)) {
            int place = counts.find(row);
            long conflicts = counts.at(place, 1);
            counted[0] = row;
            counted[1] = counts.at(place) - conflicts;
            counted[2] = conflicts;
            if (top.size() < SHOWN || compare(counted, top.peek()) > 0) {
                top.add(counted.clone());
            }
            if (top.size() > SHOWN) {
                top.remove();
            }
        }
        hottest = new ArrayList<>();
        while (!top.isEmpty()) {
            hottest.add(0, top.remove());
        }
        return hottest;
    }

    private void add(int rowOrComplement) {
        uncounted[size++] = rowOrComplement;
        if (size == uncounted.length) {
            countAll();
        }
    }

    private void countAll() {
        for (int i = 0; i < size; i++) {
            prefetched += counts.get(Math.max(uncounted[i], ~uncounted[i]));
        }
        for (int i = 0; i < size; i++) {
            int row = Math.max(uncounted[i], ~uncounted[i]);
            if (uncounted[i] < 0 || isCounted(row)) {
                int place = counts.reach(row);
                counts.set(place, counts.at(place) + 1);
                counts.set(place, 1, counts.at(place, 1) + (uncounted[i] < 0 ? 1 : 0));
            }
        }
        size = 0;
    }

    private boolean isCounted(int row) {
        if (counts.get(row) != 0) {
            return true;
        }
        if (groups == GROUPS_MAX) {
            return false;
        }
        int group = row >>> GROUP_BITS << GROUP_BITS;
        long neighbours = 0;
        for (int i = 0; i < 1 << GROUP_BITS; i++) {
            neighbours |= counts.get(group + i);
        }
        groups += neighbours == 0 ? 1 : 0;
        return true;
    }

    /** Colder first; of equals the higher row. */
    private static int compare(long[] a, long[] b) {
        if (a[2] != b[2]) {
            return Long.compare(a[2], b[2]);
        }
        return a[1] != b[1] ? Long.compare(a[1], b[1]) : Long.compare(b[0], a[0]);
    }
}
