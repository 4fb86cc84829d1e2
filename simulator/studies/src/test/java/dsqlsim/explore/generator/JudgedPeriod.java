package dsqlsim.explore.generator;

import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import java.util.Map;

/**
 * The period in which a DSQL cluster with default timers must serve its clients despite a lasting fault.
 *
 * <p>No detector can act before the fault has been active for {@code health.sustain} in total. The cluster then gets twice that time, plus
 * three times {@code health.window}. The period lasts two stable times, so it includes a part that returns too early.
 */
public record JudgedPeriod(long fromNanos, long toNanos) {
    private static final Settings DEFAULTS = Settings.of(Preset.AWS, false, Map.of());

    /** Returns the period for a fault with episodes of {@code forNanos}. A steady fault has an {@code everyNanos} of 0. */
    public static JudgedPeriod of(long atNanos, long forNanos, long everyNanos) {
        long sustain = DEFAULTS.nanos("health.sustain");
        long gaps = everyNanos == 0 ? 0 : (Math.ceilDiv(sustain, forNanos) - 1) * (everyNanos - forNanos);
        long sustainedAt = atNanos + sustain + gaps;
        long from = sustainedAt + 2 * sustain + 3 * DEFAULTS.nanos("health.window");
        return new JudgedPeriod(from, from + 2 * DEFAULTS.nanos("membership.stable-time"));
    }

    public boolean contains(long nanos) {
        return nanos >= fromNanos && nanos < toNanos;
    }
}
