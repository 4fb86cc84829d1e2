package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import dsqlsim.measure.counts.Latency.Histogram;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The requests of a series between warm-up and the first fault: their rate, their usual latency and their success. */
final class Baseline {
    /** Fewer requests than this say nothing about normal operation. */
    private static final int FEWEST = 3;

    /** With fewer requests, most of those of a kind can be from the start of the run, before any queue. */
    private static final int ENOUGH_OF_KIND = 20;

    private final Histogram all = new Histogram();
    /** The latencies of successful requests by kind; null for a kind without any. */
    private Histogram[] kinds = {};

    /** The same, with 0 for a request whose latency the client's own work explains. */
    private Histogram[] beyondWork = {};

    private long started;
    private long firstStart;
    private long lastStart;
    private long ended;
    private long median;

    /** True if most requests took longer than their own work explains. */
    private boolean queued;

    /** For one transaction type, the baseline of its workload's reads or writes. It is closed first. */
    @Nullable
    Baseline workload;

    void started(long start) {
        if (started++ == 0) {
            firstStart = start;
        }
        lastStart = start;
    }

    void ended(int kind, long nanos, boolean succeeded, boolean withinWork) {
        ended++;
        if (succeeded) {
            if (kind >= kinds.length) {
                kinds = Arrays.copyOf(kinds, kind + 1);
                beyondWork = Arrays.copyOf(beyondWork, kind + 1);
            }
            if (kinds[kind] == null) {
                kinds[kind] = new Histogram();
                beyondWork[kind] = new Histogram();
            }
            kinds[kind].record(nanos);
            beyondWork[kind].record(withinWork ? 0 : nanos);
        }
    }

    /** Ends the baseline at the first fault. */
    void close() {
        for (Histogram kind : kinds) {
            if (kind != null) {
                all.add(kind);
            }
        }
        median = all.total() == 0 ? 0 : all.quantile(50);
        long withinWork = Arrays.stream(beyondWork)
                .filter(Objects::nonNull)
                .mapToLong(each -> each.upTo(0))
                .sum();
        queued = 2 * withinWork < all.total();
    }

    /** True if enough requests succeeded to describe normal operation. */
    boolean known() {
        return all.total() >= FEWEST;
    }

    /** Returns true if a request of a kind succeeded. */
    boolean knows(int kind) {
        return kind < kinds.length && kinds[kind] != null;
    }

    /** The median latency of a kind, or of all kinds if that kind never succeeded. */
    long medianNanos(int kind) {
        if (!knows(kind)) {
            return median;
        }
        // The few requests of a rare kind may have come before a queue formed.
        long own = kinds[kind].quantile(50);
        if (workload != null && known()) {
            // The queue of the workload explains a latency only if the type has met it.
            return Math.max(own, Math.min(workload.medianNanos(kind), kinds[kind].quantile(100)));
        }
        return kinds[kind].total() < (queued ? ENOUGH_OF_KIND : FEWEST) && median - own > RULES.windowNanos()
                ? median
                : own;
    }

    /** Returns the median latencies by kind. A kind that never succeeded has that of {@code later}, or else 0. */
    List<Long> mediansNanos(Baseline later) {
        return IntStream.range(0, Math.max(kinds.length, later.kinds.length))
                .mapToObj(kind -> knows(kind)
                        ? kinds[kind].quantile(50)
                        : later.knows(kind) ? later.kinds[kind].quantile(50) : 0L)
                .toList();
    }

    /** The median latency of all kinds; 0 without a success. */
    long medianNanos() {
        return median;
    }

    /** The 95th percentile of successful requests in seconds; null without any. */
    Double p95() {
        return all.total() == 0 ? null : (Double) (all.quantile(95) / 1e9);
    }

    /** Requests per second; 0 if there were too few to tell. */
    double rate() {
        return lastStart == firstStart ? 0 : (started - 1) * 1e9 / (lastStart - firstStart);
    }

    /** Returns ten mean gaps between requests, but at least {@code leastNanos}. */
    long windowNanos(long leastNanos) {
        return started < 2
                ? leastNanos
                : Math.max(leastNanos, RULES.windowRequests() * (lastStart - firstStart) / (started - 1));
    }

    long windowNanos() {
        return windowNanos(RULES.windowNanos());
    }

    /** The requests that ended, and those that failed or were late. Empty if there were too few. */
    Sample sample(LatencyLimits limits) {
        long served = 0;
        for (int kind = 0; kind < kinds.length; kind++) {
            served += kinds[kind] == null ? 0 : beyondWork[kind].upTo(limits.limitNanos(kind));
        }
        return ended < FEWEST ? Sample.EMPTY : new Sample(ended, ended - served);
    }
}
