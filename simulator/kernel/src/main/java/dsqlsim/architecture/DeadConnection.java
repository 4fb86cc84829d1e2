package dsqlsim.architecture;

import dsqlsim.kernel.Event;
import dsqlsim.world.Node;
import dsqlsim.world.World;

/**
 * A client's wait on a connection whose server has gone silent. TCP retransmits at growing intervals until the client's time limit
 * passes, or until the host can be reached again and answers with a reset.
 */
public final class DeadConnection extends Event {
    /** Linux's TCP_RTO_MIN and TCP_RTO_MAX. */
    private static final long FIRST_INTERVAL_NANOS = 200_000_000L;

    private static final long LONGEST_INTERVAL_NANOS = 120_000_000_000L;
    private static final int KIND = 107;

    private final World world;
    private final Node client;
    private final Node host;
    private final Event broken;
    private long remainingNanos;
    private long intervalNanos;

    /** A wait of at most {@code limitNanos}, of which {@code waitedNanos} have passed. It ends with the event {@code broken}. */
    private DeadConnection(World world, Node client, Node host, long limitNanos, long waitedNanos, Event broken) {
        this.world = world;
        this.client = client;
        this.host = host;
        this.broken = broken;
        this.remainingNanos = limitNanos - waitedNanos;
        this.intervalNanos = Math.max(FIRST_INTERVAL_NANOS, waitedNanos);
    }

    /** Schedules the event by which a client notices that its host has just lost power. */
    public static void afterPowerLoss(World world, Node client, Node host, long limitNanos, Event broken) {
        if (limitNanos <= world.connectionTimeout()) {
            world.simulation().after(limitNanos, broken);
        } else {
            new DeadConnection(world, client, host, limitNanos, 0, broken).retransmit();
        }
    }

    /** Schedules the event by which a client notices a partition that has already lasted for the network's connection timeout. */
    public static void afterPartition(World world, Node client, Node host, long limitNanos, Event broken) {
        if (limitNanos <= world.connectionTimeout()) {
            world.simulation().after(0, broken);
        } else {
            new DeadConnection(world, client, host, limitNanos, world.connectionTimeout(), broken).retransmit();
        }
    }

    /** Returns true if a host would answer a retransmission now. */
    public static boolean answers(World world, Node client, Node host) {
        return !host.isSilent() && world.reachable(client, host) && world.reachable(host, client);
    }

    private void retransmit() {
        long pause = Math.min(remainingNanos, Math.min(intervalNanos, LONGEST_INTERVAL_NANOS));
        remainingNanos -= pause;
        intervalNanos = 2 * pause;
        world.simulation().after(pause, this);
    }

    @Override
    protected void fire() {
        if (remainingNanos == 0 || answers(world, client, host)) {
            world.simulation().after(0, broken);
        } else {
            retransmit();
        }
    }

    @Override
    protected int kind() {
        return KIND;
    }

    @Override
    protected int node() {
        return client.id;
    }
}
