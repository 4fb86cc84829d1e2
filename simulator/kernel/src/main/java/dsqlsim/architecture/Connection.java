package dsqlsim.architecture;

import dsqlsim.txn.Attempt;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntToDoubleFunction;

/** One connection of a client's pool to the endpoint of a region. The client owns it; the design keeps its end in {@link #server}. */
public final class Connection {
    /** Unique in a run and independent of scheduling: a function of workload, pool slot and how often the slot was reopened. */
    public final long id;

    public final int workload;
    /** Index of the client's region. */
    public final int clientRegion;
    /** Index of the client's zone within its region. */
    public final int clientZone;
    /** Index of the region whose endpoint this connection goes to. */
    public final int endpoint;

    /** True if read-only transactions over this connection ask for a reader, where the design has any. */
    public final boolean readers;

    public final Client client;
    /** True time when the connection was opened; -1 before. */
    public long openedAt = -1;
    /** The age at which the server closes this connection; {@code Long.MAX_VALUE} if it has no limit. */
    public long serverMaxAgeNanos = Long.MAX_VALUE;
    /** The region from which its messages travel. It differs from {@link #clientRegion} after a restore into another region. */
    public int siteRegion;

    /** The region whose endpoint faults apply. It differs from {@link #endpoint} if that leads to an instance in another region. */
    public int servingRegion;

    /** The application instance that opened it; null for an external client. */
    public ClientSites.ClientSite instance;

    /** Until this time, its sessions stand for those that a system in service already has, and cost no CPU time to open. */
    public long initialUntilNanos;
    /** The time at which the client stops waiting for it to open; {@code Long.MAX_VALUE} if that is unknown. */
    public long abandonedAtNanos = Long.MAX_VALUE;
    /** True if its pool replaces connections so rarely that the DNS cache is usually empty. */
    public boolean longLived;
    /** True if it stands for a connection from before the run. It does not count towards the connection rate. */
    public boolean established;
    /** Gives the rate per second of such connections to an endpoint, or NaN while it is unknown. Null if no stated load sets it. */
    public IntToDoubleFunction offeredRate;
    /** The time that the round trips after the first add to its opening; 0 until a server has accepted it. */
    public long handshakeNanos;
    /** True if a proxy next to the database opened it, so that its handshake does not travel to the client. */
    public boolean ofProxy;

    /** The attempt that is using this connection, or null. */
    public Attempt attempt;
    /** Something kept of this connection by a service in front of the design. */
    public Object front;
    /** The design's own end of the connection. */
    public Object server;

    /** The time that the client waits for a silent server; 0 for the network's connection timeout. */
    public long deadAfterNanos;
    /** The result of {@link #silenceLimit}, which includes the network's timeout; 0 until a server has asked for it. */
    public long appliedDeadAfterNanos;
    /** True if a driver's or proxy's own monitoring set {@link #appliedDeadAfterNanos}. */
    public boolean monitored;
    /** The regions to whose endpoints the client moves by itself if this one fails. */
    public List<String> failoverRegions = List.of();

    /** True if the client runs on Java, which has a DNS cache of its own. */
    public boolean usesJava;

    /** True if the client keeps the connection after a read-only error. */
    public boolean keptWhenReadOnly;
    /** True if the application has replaced the pool of this connection, as after a restore. */
    public boolean retired;
    /** True once the server has gone silent. The client cannot know this, so none of its decisions may use it. */
    public boolean silent;
    /** True if the server has refused the running attempt because it is read-only (SQLSTATE 25006). */
    public boolean refusedWrite;

    /** True if the limit on the connection rate refused it, and not the limit on open connections. */
    public boolean exceededRate;

    /** Tests whether a retransmission of its request would reach the same host now; null if the host is unknown. */
    public BooleanSupplier reachesHost;

    /** True if the client itself repeats a lost connection request. Otherwise the link holds the request in a partition. */
    public boolean repeatsRequest;
    /** True if the connection request, or the answer to it, has been lost. */
    public boolean requestLost;
    /** True while a proxy that has accepted the connection request waits to pass it on. */
    public boolean heldByProxy;

    /** The time since which a partition has held its messages; -1 once a retransmission or an answer has arrived. */
    long stalledSinceNanos = -1;
    /** Starts the waits for servers that went silent while it was idle; null if there are none. */
    private Runnable atNextRequest;

    public Connection(long id, int workload, int clientRegion, int clientZone, int endpoint, Client client) {
        this(id, workload, clientRegion, clientZone, endpoint, false, client);
    }

    public Connection(
            long id, int workload, int clientRegion, int clientZone, int endpoint, boolean readers, Client client) {
        this.id = id;
        this.workload = workload;
        this.clientRegion = clientRegion;
        this.siteRegion = clientRegion;
        this.clientZone = clientZone;
        this.endpoint = endpoint;
        this.servingRegion = endpoint;
        this.readers = readers;
        this.client = client;
    }

    /** Records and returns the time that the client waits for a silent server, given the time that applies without a setting. */
    public long silenceLimit(long usualNanos) {
        monitored = false;
        appliedDeadAfterNanos = deadAfterNanos == 0 ? usualNanos : deadAfterNanos;
        return appliedDeadAfterNanos;
    }

    /** Does the same for a server that is monitored. Only a shorter stated limit ends the wait before the monitor does. */
    public long monitoredSilenceLimit(long detectNanos) {
        monitored = deadAfterNanos == 0 || deadAfterNanos > detectNanos;
        appliedDeadAfterNanos = monitored ? detectNanos : deadAfterNanos;
        return appliedDeadAfterNanos;
    }

    /** Returns true if a time limit is the stated one, which starts with a request. Other limits also cover an idle connection. */
    boolean timesRequests(long limitNanos) {
        return deadAfterNanos != 0 && limitNanos == deadAfterNanos;
    }

    /** Returns true if a partition holds its messages, or if they wait for a retransmission after one. */
    boolean isStalled() {
        return stalledSinceNanos >= 0;
    }

    /** Returns true if its server is silent or cut off. The client cannot know this, so none of its decisions may use it. */
    public boolean isUnanswered() {
        return silent || isStalled();
    }

    void atNextRequest(Runnable action) {
        Runnable earlier = atNextRequest;
        atNextRequest = earlier == null
                ? action
                : () -> {
                    earlier.run();
                    action.run();
                };
    }

    /** Notes that the client sends a request. */
    public void onRequest() {
        if (atNextRequest != null) {
            Runnable action = atNextRequest;
            atNextRequest = null;
            action.run();
        }
    }
}
