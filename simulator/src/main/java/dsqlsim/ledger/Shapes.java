package dsqlsim.ledger;

import dsqlsim.kernel.Distribution;
import dsqlsim.kernel.DistributionParser;
import dsqlsim.yaml.Shape;
import java.util.Optional;

/** Values of the language that need more than {@code yaml} knows. */
public final class Shapes {
    /** A duration or a distribution of durations. */
    public static final Shape<Distribution> DISTRIBUTION =
            Shape.of(Kind.DISTRIBUTION.expected(), Shapes::distribution, Distribution.ZERO);

    private Shapes() {}

    private static Optional<Distribution> distribution(String text) {
        try {
            return Optional.of(DistributionParser.parse(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Kind.DISTRIBUTION.problem(text, ""), e);
        }
    }
}
