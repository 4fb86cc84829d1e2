package dsqlsim.report;

/**
 * The range in which a figure is known to lie. A duration is in seconds. {@link VerdictRules} compares it with a limit.
 *
 * @param least the value that the evidence proves
 * @param most the greatest value that the evidence allows; infinite if it sets no limit
 */
public record MeasuredRange(double least, double most) {
    /** Returns the range of a value that is known. It may be infinite. */
    public static MeasuredRange exactly(double seconds) {
        return new MeasuredRange(seconds, seconds);
    }

    /** Returns the range of a value of which only a lower bound is known. */
    public static MeasuredRange atLeast(double seconds) {
        return new MeasuredRange(seconds, Double.POSITIVE_INFINITY);
    }

    /** Returns the range of the greater of two figures. */
    public MeasuredRange max(MeasuredRange other) {
        return new MeasuredRange(Math.max(least, other.least), Math.max(most, other.most));
    }
}
