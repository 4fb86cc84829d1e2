package dsqlsim.ledger;

import dsqlsim.text.Durations;
import dsqlsim.yaml.Shape;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The valid ranges of settings that the model cannot honour for every value of their kind. A value outside its range is refused,
 * where it would otherwise be clamped, rounded or exhaust memory.
 */
public final class SettingBounds {
    /** The shortest period of a heartbeat, poll or retry timer. */
    public static final long PERIOD_MIN_NANOS = 100_000;

    private static final Map<String, ValidRange> BOUNDS = new LinkedHashMap<>();

    private record ValidRange(String expected, boolean periodic, Predicate<Object> holds) {}

    static {
        whole(0, 15, "aurora.readers");
        whole(1, 16, "aurora.acu-per-processor");
        add(
                new ValidRange("a duration of at most 1h", false, value -> nanos(value) <= 3_600_000_000_000L),
                "aurora.acu-doubling-time");
        whole(1, 2, "self-managed.standbys");
        whole(0, 1_000, "route53.checkers", "monitoring.extra-periods", "monitoring.extra-short-periods");
        whole(1, 9, "journal.replicas", "journal.quorum");
        whole(1, 9, "active-active-lww.write-quorum", "active-active-lww.read-quorum");
        whole(1, 999, "monitoring.breaching", "monitoring.periods");
        whole(
                1,
                1_000,
                "query-processor.hosts",
                "adjudicator.promise-relay",
                "monitoring.tries",
                "route53.checker-regions");
        whole(1, 1_000_000, "query-processor.capacity", "adjudicator.capacity", "storage.capacity", "engine.capacity");
        whole(1, 1_000_000, "self-managed.backups-kept", "routing.failures");
        whole(0, 1_000, "self-managed.proxy-retries");
        whole(1, 100, "network.connect-round-trips");
        whole(1, 1_000, "self-managed.proxy-rise", "self-managed.proxy-fall");
        whole(1, 1_000_000, "route53.failure-threshold", "lifecycle.waiter-tries");
        add(new ValidRange("a number from 0 to 5", false, value -> (Double) value <= 5), "network.region-spread");
        add(
                new ValidRange("a size above 0", false, value -> (Double) value > 0),
                "aurora-global.bandwidth",
                "active-active-lww.bandwidth",
                "backup.restore-bandwidth",
                "backup.copy-bandwidth",
                "scaling.partition-size",
                "self-managed.restore-bandwidth");
        add(
                new ValidRange("a share above 0%", false, value -> (Double) value > 0),
                "aurora.acu-utilization",
                "health.bad-share",
                "scaling.threshold",
                "scaling.initial-utilization",
                "scaling.hot-share",
                "connections.pool-utilization");
        add(atLeast(1_000_000L, false), "backup.every");
        add(atLeast(1_000_000L, true), "scaling.interval");
        add(
                new ValidRange("a duration of at most 35d", false, value -> nanos(value) <= 35 * 86_400_000_000_000L),
                "backup.point-in-time-window");
        add(atLeast(1, false), "connections.wait", "assess.restart-after", "assess.surge-for");
        add(
                new ValidRange(
                        "a factor of at most x" + Shape.FACTOR_MAX, false, value -> (Double) value <= Shape.FACTOR_MAX),
                "assess.slow-factor",
                "assess.surge-factor");
        add(atLeast(60_000_000_000L, false), "monitoring.every");
        add(atLeast(10_000_000L, false), "health.interval");
        add(atLeast(1_000_000L, false), "health.late", "health.region-late", "health.harm-latency");
        add(
                new ValidRange("a factor above x1", false, value -> (Double) value > 1),
                "health.slow-factor",
                "health.region-slow-factor");
        add(atLeast(1_000_000_000L, false), "cost.month");
        add(
                atLeast(PERIOD_MIN_NANOS, true),
                "clock.sync-interval",
                "query-processor.read-timeout",
                "query-processor.commit-timeout",
                "adjudicator.lease-renewal",
                "adjudicator.keepalive-interval",
                "adjudicator.election-timeout",
                "membership.heartbeat",
                "membership.detect",
                "engine.keepalive",
                "self-managed.keepalive",
                "self-managed.resend-after",
                "self-managed.log-every",
                "self-managed.check-every",
                "self-managed.loop-wait",
                "self-managed.proxy-interval",
                "active-active-lww.read-timeout",
                "active-active-lww.resend-after",
                "active-active-lww.heartbeat",
                "aurora.storage-resend",
                "aurora.heartbeat",
                "aurora-global.resend",
                "routing.retry-home-after",
                "route53.interval",
                "application.accelerator-delay",
                "lifecycle.waiter-every",
                "monitoring.period",
                "monitoring.evaluation-every",
                "monitoring.fast-evaluation-every");
        add(atLeast(PERIOD_MIN_NANOS, false), "self-managed.backup-every"); // The number of backups has its own limit.
        ValidRange period = atLeast(PERIOD_MIN_NANOS, true);
        add(
                new ValidRange("0 or " + period.expected, true, value -> nanos(value) == 0 || period.holds.test(value)),
                "adjudicator.promise-interval",
                "adjudicator.poll-interval",
                "aurora-global.apply-interval");
    }

    private SettingBounds() {}

    /** The valid range of each bounded setting, in words. */
    public static Map<String, String> all() {
        Map<String, String> all = new LinkedHashMap<>();
        BOUNDS.forEach((id, bound) -> all.put(id, bound.expected));
        return all;
    }

    /** The period of a setting that drives a repeating timer, in nanoseconds; 0 for any other setting. */
    public static long periodNanos(Settings.Setting setting) {
        ValidRange bound = BOUNDS.get(setting.assumption().id());
        return bound != null && bound.periodic
                ? nanos(setting.assumption().value(setting.text()).orElseThrow())
                : 0;
    }

    /** The valid range of a setting in words, if a value is outside it. */
    static Optional<String> violated(String id, Object value) {
        ValidRange bound = BOUNDS.get(id);
        return bound == null || bound.holds.test(value) ? Optional.empty() : Optional.of(bound.expected);
    }

    private static void whole(long least, long most, String... ids) {
        Predicate<Object> holds = value -> {
            double number = (Double) value;
            return Double.isInfinite(number) || (number == Math.rint(number) && number >= least && number <= most);
        };
        add(new ValidRange("a whole number from " + least + " to " + most, false, holds), ids);
    }

    private static ValidRange atLeast(long least, boolean periodic) {
        return new ValidRange(
                "a duration of at least " + Durations.format((double) least), periodic, value -> nanos(value) >= least);
    }

    /** A duration, or the lower end of a range. */
    private static long nanos(Object value) {
        return value instanceof long[] range ? range[0] : (Long) value;
    }

    private static void add(ValidRange bound, String... ids) {
        for (String id : ids) {
            BOUNDS.put(id, bound);
        }
    }
}
