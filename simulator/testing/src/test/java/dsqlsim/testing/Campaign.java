package dsqlsim.testing;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The size and progress of a broad search.
 *
 * <p>A normal build runs a small sample. {@code .ci/full} sets {@code -Ddsqlsim.full}, and {@code .ci/full --large} adds
 * {@code -Ddsqlsim.large}. Both run only the tests with the tag {@code campaign}.
 *
 * <p>A campaign draws its cases from {@link #seeds}, {@link #firstSeed} or {@link #seed}, and has no seed option of its own.
 */
public final class Campaign {
    /** One light bundled scenario for each architecture. */
    public static final List<String> SCENARIO_SAMPLE = List.of(
            "hub-region-isolation",
            "hub-zone-recovery",
            "rds-proxy-failover",
            "pilot-light",
            "lww-clock-skew",
            "nightly-backup-loss");

    /** The option that {@code .ci/full --seed} sets. */
    public static final String SEED_OPTION = "dsqlsim.campaign-seed";

    private static final int CASES_PER_SEED = 1_000_000;

    private Campaign() {}

    /** Returns the seed that selects every sample. It is 0 in a normal build. */
    public static int seed() {
        return Integer.parseInt(System.getProperty(SEED_OPTION, "0"));
    }

    /** Returns the seed of a sample's first case. The samples of two values of {@link #seed} do not overlap. */
    public static int firstSeed() {
        return Math.multiplyExact(CASES_PER_SEED, seed());
    }

    public static boolean isFull() {
        return isLarge() || Boolean.getBoolean("dsqlsim.full");
    }

    public static boolean isLarge() {
        TestWatchdog.requireCampaignTag();
        return Boolean.getBoolean("dsqlsim.large");
    }

    public static int size(int sample, int full) {
        return size(sample, full, full);
    }

    public static int size(int sample, int full, int large) {
        if (isLarge()) {
            return large;
        }
        return isFull() ? full : sample;
    }

    /** Returns whether to run a fixed case. A normal build runs the sample, a full one the other cases, and a large one all. */
    public static boolean includes(boolean inSample) {
        return isLarge() || isFull() != inSample;
    }

    /** Returns the cases that this build {@link #includes}, if the first ones are the sample. */
    public static <T> List<T> cases(int sample, List<T> all) {
        return all.subList(size(0, sample, 0), size(sample, all.size()));
    }

    /** Records what this thread is running, such as "seed 7". It is printed if the test fails or reaches its time limit. */
    public static void running(String seed) {
        TestWatchdog.recordSeed(seed);
    }

    /** Returns consecutive seeds from {@link #firstSeed}, and records each as {@link #running} when a loop takes it. */
    public static Iterable<Integer> seeds(int count) {
        return () -> IntStream.range(firstSeed(), firstSeed() + count)
                .peek(seed -> running("seed " + seed))
                .iterator();
    }
}
