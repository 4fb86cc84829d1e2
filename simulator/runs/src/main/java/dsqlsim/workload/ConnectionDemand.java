package dsqlsim.workload;

import java.util.function.IntToDoubleFunction;

/** The rate at which an open loop with a connection for each request connects to an endpoint, without retries. */
final class ConnectionDemand implements IntToDoubleFunction {
    /** The rate is unknown for this long after a backlog, a request without a connection, or a change of the endpoint. */
    private static final long IRREGULAR_NANOS = 2_000_000_000L;

    /** The multiple of the stated load that is offered now. */
    double factor = 1;
    /** The rate to which a shortened run reduces the stated load. */
    double limitPerSecond = Double.POSITIVE_INFINITY;

    private final ClientSide at;
    /** It is 0 for any other kind of workload. */
    private final double statedPerSecond;

    private long unconnected;
    private int endpoint;
    private long regularFromNanos;

    ConnectionDemand(ClientSide at) {
        this.at = at;
        boolean perRequest = at.spec().connections().maxAgeNanos() == 0;
        statedPerSecond =
                perRequest && at.spec().arrivals() instanceof ArrivalsSpec.OpenLoop open ? open.ratePerSecond() : 0;
    }

    /** Notes a request. {@code open} counts the unfinished requests, including this one. */
    void arrived(long open) {
        if (unconnected >= open || unconnected > statedPerSecond * factor) {
            regularFromNanos = at.now() + IRREGULAR_NANOS;
        }
        unconnected = Math.min(unconnected + 1, open);
    }

    /** Notes a new connection, and returns true if the rate includes it. */
    boolean claim(int to) {
        if (statedPerSecond == 0 || unconnected == 0) {
            return false;
        }
        if (to != endpoint) {
            regularFromNanos = at.now() + IRREGULAR_NANOS;
        }
        endpoint = to;
        unconnected--;
        return true;
    }

    @Override
    public double applyAsDouble(int to) {
        double perSecond = to == endpoint ? Math.min(statedPerSecond, limitPerSecond) * factor : 0;
        return at.now() < regularFromNanos ? Double.NaN : perSecond;
    }
}
