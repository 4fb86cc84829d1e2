package dsqlsim.testing;

import java.util.stream.IntStream;

/**
 * The generated cases of a {@link Searched} property. The gate and {@code .ci/full} use the seed 0, and {@code .ci/search} draws others.
 *
 * <p>A property takes all its randomness from {@link #seeds} or {@link #firstSeed}, and has no seed option of its own.
 */
public final class Campaign {
    /** The option with which the search sets a seed, and with which a finding is repeated. */
    public static final String SEED_OPTION = "dsqlsim.campaign-seed";

    private Campaign() {}

    /** Returns the seed of the first case. It is below two billion, so a property can add its own offsets. */
    public static int firstSeed() {
        return Integer.parseInt(System.getProperty(SEED_OPTION, "0"));
    }

    /** Returns consecutive seeds from {@link #firstSeed}, and records each as {@link #running} when a loop takes it. */
    public static Iterable<Integer> seeds(int count) {
        int first = firstSeed();
        return () -> IntStream.range(first, first + count)
                .peek(seed -> running("seed " + seed))
                .iterator();
    }

    /** Returns whether the seed is a drawn one. A property then omits what holds only for the sample of the seed 0. */
    public static boolean isSearch() {
        return firstSeed() != 0;
    }

    /** Records what this thread is running, such as "seed 7". It is printed if the test fails or reaches its time limit. */
    public static void running(String seed) {
        TestWatchdog.recordSeed(seed);
    }

    /**
     * Records the text of the case that is checked next. If the property fails, the search saves the last text of each name.
     *
     * @param fileName the name of the saved file, such as "scenario.yaml"
     * @return the text
     */
    public static String input(String fileName, String text) {
        CaseRecord.saveInput(fileName, text);
        return text;
    }
}
