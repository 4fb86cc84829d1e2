package dsqlsim.kernel;

/** The highest shares of its connection quotas that a run has used, and its longest server queue. A share of 1 or more means that the quota was exhausted. */
public final class QuotaUse {
    private final ConnectionStorms storms = new ConnectionStorms();
    private double number;
    private double burst;
    private double burstWithStartUp;
    private double connections;
    private long backlogNanos;
    private long startUpEndNanos;
    private long omittedRefusalsNanos;

    /** Sets the time until which the pools fill for the first time. Until then, the burst allowance counts only if it is exhausted. */
    public void endStartUpAt(long nanos) {
        startUpEndNanos = nanos;
    }

    /** Notes the open connections of an endpoint or a server, including the one that is being requested. */
    public void noteConnections(double open, double limit) {
        number = Math.max(number, open / limit);
        connections = Math.max(connections, open);
    }

    /** Adds a time in which a real server could refuse connections, because abandoned sessions hold its free slots. */
    public void addOmittedRefusals(long nanos) {
        omittedRefusalsNanos += nanos;
    }

    /** Returns the total time in which a real server could refuse connections that the model accepted. */
    public long omittedRefusalsNanos() {
        return omittedRefusalsNanos;
    }

    /** Notes the rest of a burst allowance before a connection takes its part. It includes any deficit from the start-up. */
    public void noteBurst(long nowNanos, double left, double allowance) {
        double used = Double.isFinite(allowance) ? 1 - (left - 1) / allowance : 0;
        burstWithStartUp = Math.max(burstWithStartUp, used);
        if (nowNanos >= startUpEndNanos || used >= 1) {
            burst = Math.max(burst, used);
        }
    }

    /** Notes the queued work that an attempt finds at a server. */
    public void noteBacklog(long nowNanos, long queuedNanos) {
        if (queuedNanos > backlogNanos && nowNanos >= startUpEndNanos) {
            backlogNanos = queuedNanos;
        }
    }

    /** Returns the most queued work that an attempt found after the start-up. */
    public long backlogNanos() {
        return backlogNanos;
    }

    public ConnectionStorms storms() {
        return storms;
    }

    public double number() {
        return number;
    }

    /** Returns the most connections that one endpoint or server had. */
    public double connections() {
        return connections;
    }

    public double burstWithStartUp() {
        return burstWithStartUp;
    }

    public double burst() {
        return burst;
    }
}
