package dsqlsim.bench;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;

/**
 * A commit path as one writes it on a page: a priority queue of lambdas, boxed maps, the usual random numbers; no faults, no checks, nothing
 * measured. Its speed says how fast the machine is today, and what the simulator's care is worth.
 *
 * <p>A client's transaction reads four rows from storage near it and writes two of them: an adjudicator looks for conflicts, two of three
 * journals have to hold it, and storage applies it. That is 30 events.
 */
final class NaiveCommits {
    private static final int CLIENTS = 2_000;
    private static final int ROWS = 100_000;
    private static final int PLACES = 3;
    private static final int PARTITIONS = 16;
    private static final int READS = 4;
    private static final int WRITES = 2;
    private static final long THINKS = 2_000_000;
    private static final long NEAR = 250_000;
    private static final long FAR = 15_000_000;
    private static final long READS_FOR = 80_000;
    private static final long DECIDES_FOR = 5_000;
    private static final long PERSISTS_FOR = 400_000;
    private static final double SPREAD = 0.35;

    private final PriorityQueue<Due> queue = new PriorityQueue<>();
    private final Random random = new Random(7);
    private final List<List<Map<Long, Long>>> storage = new ArrayList<>();
    private final Map<Long, Long> lastCommits = new HashMap<>(); // Looked up, never iterated.
    private long now;
    private long scheduled;
    private long adjudicatorFreeAt;
    private long finished;

    private record Due(long time, long order, Runnable action) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return time != other.time ? Long.compare(time, other.time) : Long.compare(order, other.order);
        }
    }

    private static final class NaiveTransaction {
        private final int place;
        private final List<Long> rows = new ArrayList<>();
        private long start;
        private int missing = READS;
        private int journals;

        private NaiveTransaction(int place) {
            this.place = place;
        }

        private List<Long> written() {
            return rows.subList(0, WRITES);
        }
    }

    private NaiveCommits() {
        for (int place = 0; place < PLACES; place++) {
            List<Map<Long, Long>> partitions = new ArrayList<>();
            for (int i = 0; i < PARTITIONS; i++) {
                partitions.add(new HashMap<>()); // Looked up, never iterated.
            }
            storage.add(partitions);
        }
        for (int client = 0; client < CLIENTS; client++) {
            think(client % PLACES);
        }
    }

    /** Prints how many transactions there were, and the processor time of the process. */
    public static void main(String[] arguments) {
        NaiveCommits commits = new NaiveCommits();
        long wanted = Long.parseLong(arguments[0]);
        while (commits.finished < wanted) {
            Due due = commits.queue.poll();
            commits.now = due.time;
            due.action.run();
        }
        MeasuredProcess.print((double) commits.finished);
    }

    private void after(long delay, Runnable action) {
        queue.add(new Due(now + delay, scheduled++, action));
    }

    private long about(long median) {
        return (long) (median * Math.exp(SPREAD * random.nextGaussian()));
    }

    private long way(int from, int to) {
        return about(from == to ? NEAR : FAR);
    }

    private void think(int place) {
        after((long) (-Math.log(1 - random.nextDouble()) * THINKS), () -> begin(new NaiveTransaction(place)));
    }

    private void begin(NaiveTransaction it) {
        for (int i = 0; i < READS; i++) {
            it.rows.add((long) random.nextInt(ROWS));
        }
        after(way(it.place, it.place), () -> {
            it.start = now;
            it.rows.forEach(row -> after(way(it.place, it.place), () -> read(it, row)));
        });
    }

    private void read(NaiveTransaction it, long row) {
        after(about(READS_FOR), () -> {
            partition(it.place, row).get(row);
            after(way(it.place, it.place), () -> {
                if (--it.missing == 0) {
                    after(way(it.place, 0), () -> queueForDecision(it));
                }
            });
        });
    }

    private void queueForDecision(NaiveTransaction it) {
        adjudicatorFreeAt = Math.max(adjudicatorFreeAt, now) + DECIDES_FOR;
        after(adjudicatorFreeAt - now, () -> decide(it));
    }

    private void decide(NaiveTransaction it) {
        boolean conflict = it.written().stream().anyMatch(row -> lastCommits.getOrDefault(row, 0L) > it.start);
        if (conflict) {
            answer(it);
            return;
        }
        long timestamp = now;
        it.written().forEach(row -> lastCommits.put(row, timestamp));
        for (int place = 0; place < PLACES; place++) {
            int journal = place;
            after(way(0, journal), () -> append(it, journal, timestamp));
        }
    }

    private void append(NaiveTransaction it, int journal, long timestamp) {
        after(about(PERSISTS_FOR), () -> {
            after(way(journal, 0), () -> {
                if (++it.journals == 2) {
                    answer(it);
                }
            });
            after(
                    way(journal, journal),
                    () -> it.written().forEach(row -> partition(journal, row).merge(row, timestamp, Math::max)));
        });
    }

    private void answer(NaiveTransaction it) {
        after(
                way(0, it.place),
                () -> after(way(it.place, it.place), () -> {
                    finished++;
                    think(it.place);
                }));
    }

    private Map<Long, Long> partition(int place, long row) {
        return storage.get(place).get((int) (row % PARTITIONS));
    }
}
