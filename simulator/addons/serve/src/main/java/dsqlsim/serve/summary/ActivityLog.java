package dsqlsim.serve.summary;

import dsqlsim.json.JsonArray;
import dsqlsim.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Counts the outcomes at each endpoint over time, in bounded memory. The buckets double in length whenever there are too many. */
final class ActivityLog {
    private static final int BUCKETS_MAX = 200;
    private static final long FIRST_BUCKET_NANOS = 125_000_000;
    /** Each class of latencies is this much wider than the one below. */
    private static final double LATENCY_STEP = 1.05;

    private static final class ActivityBucket {
        long committed;
        long aborted;
        long failed;
        /** The number of commits that wrote, by the class of their latency. */
        final NavigableMap<Integer, Long> latencies = new TreeMap<>();

        void add(ActivityBucket other) {
            committed += other.committed;
            aborted += other.aborted;
            failed += other.failed;
            other.latencies.forEach((latency, count) -> latencies.merge(latency, count, Long::sum));
        }

        @Nullable
        Double latencyMillis(double quantile) {
            double left = quantile
                    * (double) latencies.values().stream()
                            .mapToLong(Long::longValue)
                            .sum();
            for (Map.Entry<Integer, Long> each : latencies.entrySet()) {
                left -= (double) each.getValue();
                if (left <= 0) {
                    return (double) Math.round(Math.pow(LATENCY_STEP, each.getKey()) / 1e4) / 100;
                }
            }
            return null;
        }
    }

    private final List<List<ActivityBucket>> regions = new ArrayList<>();
    private long bucketNanos = FIRST_BUCKET_NANOS;

    ActivityLog(int regionCount) {
        for (int i = 0; i < regionCount; i++) {
            regions.add(new ArrayList<>());
        }
    }

    /** Counts a commit. {@code latencyNanos} is 0 if it did not write, or if its latency was skipped. */
    void committed(int region, long now, long latencyNanos) {
        ActivityBucket bucket = bucket(region, now);
        bucket.committed++;
        if (latencyNanos > 0) {
            bucket.latencies.merge(
                    (int) Math.round(Math.log((double) latencyNanos) / Math.log(LATENCY_STEP)), 1L, Long::sum);
        }
    }

    void aborted(int region, long now) {
        bucket(region, now).aborted++;
    }

    void failed(int region, long now) {
        bucket(region, now).failed++;
    }

    private ActivityBucket bucket(int region, long now) {
        while (now / bucketNanos >= BUCKETS_MAX) {
            bucketNanos *= 2;
            regions.replaceAll(ActivityLog::halved);
        }
        List<ActivityBucket> buckets = regions.get(region);
        while (buckets.size() <= now / bucketNanos) {
            buckets.add(new ActivityBucket());
        }
        return buckets.get((int) (now / bucketNanos));
    }

    private static List<ActivityBucket> halved(List<ActivityBucket> buckets) {
        List<ActivityBucket> halved = new ArrayList<>();
        for (int i = 0; i < buckets.size(); i++) {
            if (i % 2 == 0) {
                halved.add(buckets.get(i));
            } else {
                halved.get(i / 2).add(buckets.get(i));
            }
        }
        return halved;
    }

    /** Returns the value of the key {@code timeline}. */
    JsonObject toJson(List<String> names, long endNanos) {
        for (int region = 0; region < regions.size(); region++) {
            bucket(region, endNanos);
        }
        JsonObject json = new JsonObject().with("bucket-ms", bucketNanos / 1_000_000);
        JsonArray endpoints = json.array("endpoints");
        for (int region = 0; region < regions.size(); region++) {
            List<ActivityBucket> buckets = regions.get(region).subList(0, (int) (endNanos / bucketNanos) + 1);
            endpoints
                    .addObject()
                    .with("region", names.get(region))
                    .with("committed", values(buckets, each -> each.committed))
                    .with("aborted", values(buckets, each -> each.aborted))
                    .with("failed", values(buckets, each -> each.failed))
                    .with("commit-p50-ms", values(buckets, each -> each.latencyMillis(0.5)))
                    .with("commit-p99-ms", values(buckets, each -> each.latencyMillis(0.99)));
        }
        return json;
    }

    private static JsonArray values(List<ActivityBucket> buckets, Function<ActivityBucket, Object> value) {
        return new JsonArray(buckets.stream().map(value).toList());
    }
}
