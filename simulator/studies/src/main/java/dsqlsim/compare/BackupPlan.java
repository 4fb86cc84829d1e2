package dsqlsim.compare;

import dsqlsim.yaml.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The backup plan that {@code decide} gives the single-region architectures if a restore in another region could meet the objectives. */
final class BackupPlan {
    private static final long MINUTE = 60_000_000_000L;

    /** No restore is faster, with the operator's decision and the repointing of clients. */
    private static final long MIN_RTO_NANOS = 5 * MINUTE;

    /** An allowance for making and copying a backup. */
    private static final long ARRIVAL_NANOS = 20 * MINUTE;

    /** Intervals in hours, the cheapest first. AWS Backup runs a plan at most hourly, and a job can start an hour late. */
    private static final List<Integer> INTERVALS = List.of(24, 12, 6, 3, 2, 1);

    private BackupPlan() {}

    /** Returns the settings of the cheapest plan; none without an objective, or if no plan can meet them. Either objective may be null. */
    static Map<String, String> settings(List<String> regions, String rto, String rpo) {
        Map<String, String> settings = new LinkedHashMap<>();
        if (regions.size() < 2 || (rto == null && rpo == null) || nanos(rto) < MIN_RTO_NANOS) {
            return settings;
        }
        for (int hours : INTERVALS) {
            if ((hours + 1) * 60L * MINUTE + ARRIVAL_NANOS <= nanos(rpo)) {
                settings.put("backup.copy-to", regions.get(1));
                settings.put("backup.every", (hours + 1) + "h");
                settings.put("backup.start-window", "1h");
                settings.put("backup.retention", "7d");
                break;
            }
        }
        return settings;
    }

    private static long nanos(String limit) {
        return limit == null
                ? Long.MAX_VALUE
                : Shape.DURATION.read().apply(limit).orElse(0L);
    }
}
