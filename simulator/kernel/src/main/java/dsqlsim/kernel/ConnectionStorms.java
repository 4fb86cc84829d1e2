package dsqlsim.kernel;

import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

/** The seconds of a run in which endpoints had used up their burst allowance, and those in which they were asked for connections. */
public final class ConnectionStorms {
    private record EndpointSeconds(BitSet refused, BitSet requested) {}

    /** An endpoint has an entry from its first refusal on. */
    private final Map<Integer, EndpointSeconds> byEndpoint = new TreeMap<>();

    private long filledAtNanos;

    /** Sets the time before which only the first filling of the pools can use up an allowance. A system in service has those connections. */
    public void endFillingAt(long nanos) {
        filledAtNanos = nanos;
    }

    public boolean isFilling(long nowNanos) {
        return nowNanos < filledAtNanos;
    }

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

    /** Returns the seconds in which some endpoint refused a connection. */
    public BitSet refusals() {
        BitSet all = new BitSet();
        byEndpoint.values().forEach(each -> all.or(each.refused));
        return all;
    }

    /** Returns the seconds with a request to an endpoint at most {@code seconds} after one of its refusals. */
    public BitSet requestsAfterRefusals(int seconds) {
        BitSet all = new BitSet();
        for (EndpointSeconds each : byEndpoint.values()) {
            each.requested.stream()
                    .filter(at -> each.refused.previousSetBit(at) >= Math.max(0, at - seconds))
                    .forEach(all::set);
        }
        return all;
    }
}
