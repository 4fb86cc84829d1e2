package dsqlsim.world;

/** A ring buffer of the future departures of a {@link Sequence}, sorted by departure time. Arrival times are in the same order. */
final class Departures {
    private long[] departAt = new long[4];
    /** No message arrives before one that leaves sooner. */
    private long[] arrival = new long[4];

    private int head;
    private int size;

    /**
     * Adds a departure and returns its in-order arrival time. Later departures are delayed to stay behind it.
     *
     * <p>A message that waits for an earlier one adds no delay, so it is not stored. This keeps the buffer short when a replica answers
     * a whole backlog at once.
     */
    long add(long departs, long arrives) {
        int place = size;
        while (place > 0 && departAt[index(place - 1)] > departs) {
            place--;
        }
        if (place > 0 && arrival[index(place - 1)] >= arrives) {
            return arrival[index(place - 1)];
        }
        if (size == departAt.length) {
            grow();
        }
        for (int i = size++; i > place; i--) {
            departAt[index(i)] = departAt[index(i - 1)];
            arrival[index(i)] = Math.max(arrives, arrival[index(i - 1)]);
        }
        departAt[index(place)] = departs;
        arrival[index(place)] = arrives;
        return arrives;
    }

    boolean isEmpty() {
        return size == 0;
    }

    void addFirst(long departs, long arrives) {
        if (size == departAt.length) {
            grow();
        }
        head = index(-1);
        size++;
        departAt[head] = departs;
        arrival[head] = arrives;
    }

    long firstLeaves() {
        return departAt[head];
    }

    /** Removes the first departure and returns its arrival time. */
    long removeFirst() {
        long arrives = arrival[head];
        head = index(1);
        size--;
        return arrives;
    }

    private int index(int place) {
        return (head + place) & (departAt.length - 1);
    }

    private void grow() {
        long[] moreDepartures = new long[departAt.length * 2];
        long[] moreArrivals = new long[departAt.length * 2];
        for (int i = 0; i < size; i++) {
            moreDepartures[i] = departAt[index(i)];
            moreArrivals[i] = arrival[index(i)];
        }
        departAt = moreDepartures;
        arrival = moreArrivals;
        head = 0;
    }
}
