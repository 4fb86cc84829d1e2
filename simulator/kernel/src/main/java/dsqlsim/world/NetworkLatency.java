package dsqlsim.world;

import dsqlsim.random.Distribution;

/** The time that messages travel when nothing is wrong. */
public interface NetworkLatency {
    /** One-way delay between two nodes: propagation and jitter. */
    Distribution oneWay(Node from, Node to);

    /** Gives the nodes of each of two regions the other's distances to the remaining regions. */
    default void swapRegions(int one, int other) {}

    /** The rare extra delay that a message between regions may get. */
    Distribution tail();

    /** How long a broken path is tolerated before a connection and what was in flight on it are gone, in nanoseconds. */
    long connectionTimeout();

    /** True if heartbeats and the like have a connection of their own, so that what else is sent does not wait for them. */
    default boolean heartbeatsApart() {
        return false;
    }

    /** The round trips that open a connection. */
    default int connectRoundTrips() {
        return 1;
    }

    /** The part of a client's one-way delay to a server that connection times measured within a region do not include. */
    default long distanceNanos(Node client, Node server) {
        return 0;
    }
}
