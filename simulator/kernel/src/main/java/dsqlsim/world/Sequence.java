package dsqlsim.world;

/**
 * Keeps the messages of one connection in order of departure. A message that departs now overtakes one that was handed over earlier
 * for a later departure.
 */
final class Sequence {
    private static final long NEVER = Long.MAX_VALUE;

    /** Latest arrival time of the messages that have departed. */
    private long lastArrival;
    /** Time of the first future departure. It is stored here because there is seldom a second one. */
    private long nextLeaves = NEVER;

    private long nextArrives;
    /** Further future departures, or null until one is needed. */
    private Departures later;

    long lastArrival() {
        return lastArrival;
    }

    /** Adds a message and returns its in-order arrival time. {@code arrival} is its arrival time on an empty connection. */
    long arrival(long now, long departAt, long arrival) {
        while (nextLeaves <= now) {
            leave();
        }
        long alone = Math.max(lastArrival, arrival);
        if (departAt <= now) {
            lastArrival = alone;
            return alone;
        }
        if (nextLeaves != NEVER) {
            return announce(departAt, alone);
        }
        nextLeaves = departAt;
        nextArrives = alone;
        return alone;
    }

    private void leave() {
        lastArrival = Math.max(lastArrival, nextArrives);
        nextLeaves = NEVER;
        if (later != null && !later.isEmpty()) {
            takeNext();
        }
    }

    private void takeNext() {
        nextLeaves = later.firstLeaves();
        nextArrives = later.removeFirst();
    }

    private long announce(long departAt, long arrival) {
        if (later == null) {
            later = new Departures();
        }
        if (departAt >= nextLeaves) {
            return later.add(departAt, Math.max(arrival, nextArrives));
        }
        later.addFirst(nextLeaves, nextArrives);
        long at = later.add(departAt, arrival);
        takeNext();
        return at;
    }
}
