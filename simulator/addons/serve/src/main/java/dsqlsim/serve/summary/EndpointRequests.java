package dsqlsim.serve.summary;

import java.util.ArrayList;
import java.util.List;

/** The requests of one kind at one endpoint, in bounded memory. A long session keeps an even sample, and its stalls apart from that. */
final class EndpointRequests {
    /** A request that takes this long has blocked its client. */
    static final long STALL_NANOS = 1_000_000_000L;

    private static final int KEPT_MAX = 50_000;
    private static final long PROBE_NANOS = 100_000_000L;
    private static final int PROBES_MAX = 100;
    /** The probes of all stalls together stay near this number. */
    private static final int ALL_PROBES_MAX = 200_000;

    /**
     * A request that has ended.
     *
     * @param answered false if it failed or its client gave up
     * @param blockedSince for a probe, the time at which the stalled request was sent; otherwise {@code sentAt}
     * @param login true for a connection request and its probes
     */
    record TimedRequest(long sentAt, long endedAt, boolean answered, long blockedSince, boolean login) {
        TimedRequest(long sentAt, long endedAt, boolean answered) {
            this(sentAt, endedAt, answered, sentAt, false);
        }

        boolean stalled() {
            return endedAt - sentAt >= STALL_NANOS;
        }

        /** Returns true for a stall on an open connection, and for its probes. */
        boolean blocksSession() {
            return !login && endedAt - blockedSince >= STALL_NANOS;
        }

        boolean served() {
            return answered && !stalled();
        }
    }

    /** Keeps every n-th request, and doubles n whenever it is full. */
    private static final class EvenSample {
        final List<TimedRequest> kept = new ArrayList<>();
        long offered;
        long stride = 1;

        void add(TimedRequest request) {
            if (offered++ % stride == 0) {
                kept.add(request);
            }
            if (kept.size() == KEPT_MAX) {
                for (int i = 0; i < KEPT_MAX / 2; i++) {
                    kept.set(i, kept.get(2 * i));
                }
                kept.subList(KEPT_MAX / 2, KEPT_MAX).clear();
                stride *= 2;
            }
        }
    }

    private final EvenSample prompt = new EvenSample();
    private final EvenSample stalls = new EvenSample();

    void add(TimedRequest request) {
        (request.stalled() ? stalls : prompt).add(request);
    }

    /**
     * Returns the requests. A blocked client sends nothing, so each stall also stands for probes: requests that would have waited with it.
     * This corrects for coordinated omission.
     */
    List<TimedRequest> all() {
        List<TimedRequest> all = new ArrayList<>(prompt.kept);
        int probes = Math.min(PROBES_MAX, ALL_PROBES_MAX / Math.max(1, stalls.kept.size()));
        for (TimedRequest stall : stalls.kept) {
            long step = Math.max(PROBE_NANOS, (stall.endedAt - stall.sentAt) / probes);
            for (long at = stall.sentAt; at < stall.endedAt; at += step) {
                all.add(new TimedRequest(at, stall.endedAt, stall.answered, stall.sentAt, stall.login));
            }
        }
        return all;
    }
}
