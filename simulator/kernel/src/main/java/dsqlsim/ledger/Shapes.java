package dsqlsim.ledger;

import dsqlsim.random.Distribution;
import dsqlsim.random.DistributionParser;
import dsqlsim.text.UserText;
import dsqlsim.yaml.Shape;
import dsqlsim.yaml.ShapeKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Values of the language that need more than {@code yaml} knows. */
public final class Shapes {
    /** A duration or a distribution of durations. */
    public static final Shape<Distribution> DISTRIBUTION = Shape.of(
                    Kind.DISTRIBUTION.expected(), Shapes::distribution, Distribution.ZERO)
            .as(ShapeKind.DURATION);

    private Shapes() {}

    /** One of the scenario's regions. The error for a location such as {@code Ohio} suggests its region. */
    public static Shape<String> region(List<String> names) {
        Shape<String> known = Shape.known(names);
        return new Shape<>(
                known.kind(),
                known.expected(),
                text -> {
                    Optional<String> name = known.read().apply(text);
                    Optional<AwsRegion> located = name.isPresent() ? Optional.empty() : AwsRegion.at(text);
                    if (located.isPresent() && names.contains(located.get().name())) {
                        throw new IllegalArgumentException("unknown region " + UserText.quoted(text)
                                + "; did you mean '" + located.get().name() + "'?");
                    }
                    return name;
                },
                known.fallback(),
                known.schema(),
                known.words());
    }

    /** One of some names, or any region of AWS. */
    public static Shape<String> anyRegion(List<String> names) {
        Shape<String> any =
                region(Stream.concat(names.stream(), AwsRegion.all().stream().map(AwsRegion::name))
                        .distinct()
                        .toList());
        String expected = Shape.known(names).expected() + " or another region that 'dsqlsim regions' lists";
        return new Shape<>(any.kind(), expected, any.read(), any.fallback(), any.schema(), any.words());
    }

    private static Optional<Distribution> distribution(String text) {
        try {
            return Optional.of(DistributionParser.parse(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Kind.DISTRIBUTION.problem(text, ""), e);
        }
    }
}
