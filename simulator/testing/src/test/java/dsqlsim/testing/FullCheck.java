package dsqlsim.testing;

import java.util.List;

/**
 * Divides the fixed cases of a test between the gate and {@code .ci/full}, which sets {@code -Ddsqlsim.full}.
 *
 * <p>A test that calls this class needs the tag {@code sampled}. The gate runs its sample, and {@code .ci/full} runs it again for the
 * other cases.
 */
public final class FullCheck {
    /** One light bundled scenario for each architecture. */
    public static final List<String> SCENARIO_SAMPLE = List.of(
            "hub-region-isolation",
            "hub-zone-recovery",
            "rds-proxy-failover",
            "pilot-light",
            "lww-clock-skew",
            "nightly-backup-loss");

    private FullCheck() {}

    public static boolean isRunning() {
        TestWatchdog.requireSampledTag();
        return Boolean.getBoolean("dsqlsim.full");
    }

    public static int size(int sample, int full) {
        return isRunning() ? full : sample;
    }

    /** Returns whether to run a case. The gate runs the sample, and {@code .ci/full} runs the other cases. */
    public static boolean includes(boolean inSample) {
        return isRunning() != inSample;
    }

    /** Returns the cases that this check {@link #includes}, if the first ones are the sample. */
    public static <T> List<T> cases(int sample, List<T> all) {
        return isRunning() ? all.subList(sample, all.size()) : all.subList(0, sample);
    }
}
