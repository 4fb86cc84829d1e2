package dsqlsim.report;

import org.jspecify.annotations.Nullable;

/**
 * The finding of one rule that a figure proves less, or more, than it seems to. {@link VerdictRules#judge} weighs all of them.
 *
 * @param reason a clause that follows the figure and "but"; null if the figure or its fault already gives the reason
 * @param doubt the kind of that reason; null if it has none
 */
public record Caveat(
        CaveatEffect effect,
        @Nullable String reason,
        @Nullable ExpectationDoubt doubt) {

    /** The effects of a caveat, the strongest first. */
    public enum CaveatEffect {
        /** The verdict is unknown, because a later event or the exact run can reverse it. */
        NO_VERDICT,
        /** The limit is missed, although its figure does not show that. */
        MISS,
        /** A pass becomes unknown, and a miss stays. */
        NO_PASS
    }

    public static Caveat noVerdict(@Nullable String reason) {
        return new Caveat(CaveatEffect.NO_VERDICT, reason, null);
    }

    public static Caveat miss(@Nullable String reason) {
        return new Caveat(CaveatEffect.MISS, reason, null);
    }

    public static Caveat noPass(@Nullable String reason) {
        return new Caveat(CaveatEffect.NO_PASS, reason, null);
    }
}
