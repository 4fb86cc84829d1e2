package dsqlsim.explore.generator;

import dsqlsim.scenario.Scenario;
import java.util.List;

/**
 * The length of a drawn scenario, and the time at which all that heals has healed: the rest shows whether the system comes back.
 * Short ones are the rule, since every second costs as much to simulate as the next.
 */
public record RunLength(int seconds, int healedMs) {
    private static final int LONG_SECONDS = 600;

    /** True if a scenario is so long that what is kept for minutes is outlived. */
    public static boolean isLong(Scenario scenario) {
        return scenario.durationNanos() >= LONG_SECONDS * 1_000_000_000L;
    }

    /** The time that a system needs for coming back after the last fault: a region may first be evicted, and then be voted in again. */
    public static int comeBackMs(boolean multi, boolean afterMinutes) {
        return afterMinutes ? 300_000 : multi ? 5_500 : 2_000;
    }

    /** In the last part of a run somebody must be served. */
    public static int servedMs(boolean multi, boolean afterMinutes) {
        return afterMinutes ? 30_000 : multi ? 2_500 : 1_500;
    }

    /** Returns the shortest run in which the system can come back from faults that have healed at a time. */
    static RunLength after(int healedMs, boolean multi) {
        return new RunLength(
                Math.ceilDiv(healedMs + comeBackMs(multi, false) + servedMs(multi, false), 1_000), healedMs);
    }

    static RunLength drawn(KeyedRandom random, boolean multi, Bias bias) {
        boolean minutes = bias == Bias.MINUTES;
        List<Integer> choices =
                minutes ? List.of(900, 1_200, 1_800) : multi ? List.of(12, 14, 16, 20) : List.of(6, 8, 12);
        boolean longest = bias.elects() || bias == Bias.LOSS || bias.follows() && bias != Bias.LEARNERS;
        int seconds = longest ? choices.get(choices.size() - 1) : random.pick("duration", choices);
        return new RunLength(seconds, seconds * 1_000 - comeBackMs(multi, minutes) - servedMs(multi, minutes));
    }
}
