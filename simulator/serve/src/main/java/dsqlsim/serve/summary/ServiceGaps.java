package dsqlsim.serve.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the outages that clients saw, at each endpoint and over all endpoints. An outage starts when a request is sent that then fails
 * or stalls, and ends with the next successful transaction. If a commit of writes failed, only such a commit ends it.
 */
public final class ServiceGaps {
    /** A request that takes this long counts as a failure even if it is answered. */
    static final long STALL_NANOS = 1_000_000_000L;

    /** A client that gives up after at least this long has timed out. */
    private static final long TIMEOUT_NANOS = 250_000_000L;

    private static final int GAPS_MAX = 1000;

    /** An outage. One that was not recovered lasts until the end of the run. */
    record ServiceGap(long fromNanos, long toNanos, boolean recovered) {
        long nanos() {
            return toNanos - fromNanos;
        }
    }

    private record ServedRequest(long sentAt, long answeredAt) {}

    private static final class GapSeries {
        final List<ServiceGap> gaps = new ArrayList<>();
        ServedRequest lastSuccess = new ServedRequest(-1, -1);
        ServedRequest lastWrite = lastSuccess;
        long failingSince = -1;
        boolean needsWrite;

        void failed(boolean write, long sentAt) {
            ServedRequest last = write ? lastWrite : lastSuccess;
            if (last.sentAt <= sentAt) { // Otherwise a later request has already been served.
                long since = Math.max(sentAt, last.answeredAt);
                failingSince = failingSince < 0 ? since : Math.min(failingSince, since);
                needsWrite |= write;
            }
        }

        void succeeded(boolean write, long sentAt, long now) {
            if (write || !needsWrite) {
                close(now, true);
            }
            lastSuccess = new ServedRequest(Math.max(sentAt, lastSuccess.sentAt), now);
            lastWrite = write ? new ServedRequest(Math.max(sentAt, lastWrite.sentAt), now) : lastWrite;
        }

        void close(long now, boolean recovered) {
            if (failingSince >= 0 && failingSince < now) {
                gaps.add(new ServiceGap(failingSince, now, recovered));
            }
            failingSince = -1;
            needsWrite = false;
            if (gaps.size() > GAPS_MAX) {
                gaps.remove(gaps.stream()
                        .min(Comparator.comparingLong(ServiceGap::nanos))
                        .orElseThrow());
            }
        }
    }

    /** One series for each region, and a last one for all together. */
    private final List<GapSeries> series = new ArrayList<>();

    ServiceGaps(int regions) {
        for (int i = 0; i <= regions; i++) {
            series.add(new GapSeries());
        }
    }

    /** A request failed because the cluster was unavailable. {@code write} is true for the COMMIT of writes. */
    public void failed(int region, boolean write, long sentAt) {
        series.get(region).failed(write, sentAt);
        series.get(series.size() - 1).failed(write, sentAt);
    }

    /** A client stopped waiting for an answer. */
    public void abandoned(int region, boolean write, long sentAt, long now) {
        if (now - sentAt >= TIMEOUT_NANOS) {
            failed(region, write, sentAt);
        }
    }

    public void answered(int region, boolean write, long sentAt, long now) {
        if (now - sentAt >= STALL_NANOS) {
            failed(region, write, sentAt);
        }
    }

    /** A COMMIT was acknowledged. */
    public void succeeded(int region, boolean write, long sentAt, long now) {
        answered(region, write, sentAt, now);
        series.get(region).succeeded(write, sentAt, now);
        series.get(series.size() - 1).succeeded(write, sentAt, now);
    }

    void end(long now) {
        series.forEach(each -> each.close(now, false));
    }

    List<ServiceGap> of(int region) {
        return series.get(region).gaps;
    }

    List<ServiceGap> overall() {
        return of(series.size() - 1);
    }
}
