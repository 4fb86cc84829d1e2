package dsqlsim.risk;

/** A figure, and bounds that hold the truth with 95 % confidence, what was not seen included. */
public record Estimate(double mean, double low, double high) {
    /** The same of another figure that only grows with this one. */
    Estimate map(java.util.function.DoubleUnaryOperator growing) {
        return new Estimate(growing.applyAsDouble(mean), growing.applyAsDouble(low), growing.applyAsDouble(high));
    }
}
