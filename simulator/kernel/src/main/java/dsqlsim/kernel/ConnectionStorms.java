package dsqlsim.kernel;

import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

/** The seconds of a run in which endpoints had used up their burst allowance, and those in which they were asked for connections. */
public final class ConnectionStorms {
    private record EndpointSeconds(BitSet refused, BitSet requested) {}

    /** An endpoint has an entry from its first refusal on. */
    private final Map<Integer, EndpointSeconds> byEndpoint = new TreeMap<>();

    /** Notes a request for a connection that counts towards the rate limit of an endpoint. */
    public void note(int endpoint, long nowNanos, boolean refused) {
        int second = (int) (nowNanos / 1_000_000_000L);
        if (refused) {
            byEndpoint
                    .computeIfAbsent(endpoint, _ -> new EndpointSeconds(new BitSet(), new BitSet()))
                    .refused
                    .set(second);
        }
        EndpointSeconds seconds = byEndpoint.get(endpoint);
        if (seconds != null) {
            seconds.requested.set(second);
        }
    }

    /** Returns the seconds, from {@code first} on, in which some endpoint refused a connection. */
    public BitSet refusals(int first) {
        BitSet all = new BitSet();
        byEndpoint.values().forEach(each -> all.or(each.refused));
        all.clear(0, first);
        return all;
    }

    /** Returns the seconds with a request to an endpoint at most {@code seconds} after one of its refusals from {@code first} on. */
    public BitSet requestsAfterRefusals(int first, int seconds) {
        BitSet all = new BitSet();
        for (EndpointSeconds each : byEndpoint.values()) {
            each.requested.stream()
                    .filter(at -> each.refused.previousSetBit(at) >= Math.max(first, at - seconds))
                    .forEach(all::set);
        }
        return all;
    }
}
