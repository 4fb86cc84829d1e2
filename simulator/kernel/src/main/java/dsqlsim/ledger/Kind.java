package dsqlsim.ledger;

import dsqlsim.random.DistributionParser;
import dsqlsim.text.Keywords;
import dsqlsim.text.UserText;
import dsqlsim.yaml.Diagnosis;
import dsqlsim.yaml.Quantity;
import dsqlsim.yaml.ShapeKind;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** The kinds of values that an assumption may have, each with its way of being written and read. */
public enum Kind {
    /** A {@code Long} of nanoseconds, at least 0. */
    DURATION(ShapeKind.DURATION, "a duration such as '20ms'"),
    /** A {@code Long} of nanoseconds of either sign. */
    OFFSET(ShapeKind.DURATION, "a duration such as '-10ms'"),
    /** A {@code Distribution} of durations. */
    DISTRIBUTION(ShapeKind.DURATION, "a duration such as '20ms' or a distribution such as 'exponential(50ms)'"),
    /** A {@code long[]} of the least and the most nanoseconds. */
    RANGE(ShapeKind.DURATION, "a range of durations such as '30ms..60ms'"),
    /** A {@code Double} without a unit, at least 0. */
    NUMBER(ShapeKind.NUMBER, "a number such as '3'"),
    /** A {@code Double} from 0 to 1. */
    SHARE(ShapeKind.SHARE, "a share such as '2%'"),
    /** A {@code Double} multiplier above 0. */
    FACTOR(ShapeKind.FACTOR, "a factor such as 'x5'"),
    /** A {@code Double} per second, above 0. */
    RATE(ShapeKind.RATE, "a rate such as '300/s'"),
    /** A {@code Double} of bytes. */
    SIZE(ShapeKind.SIZE, "a size such as '10MiB'"),
    /** A {@code Double} of parts per million. */
    PPM(ShapeKind.OTHER, "a drift such as '50ppm'"),
    /** The name of a region. */
    REGION(ShapeKind.OTHER, "a region such as 'us-east-1'"),
    /** The names of regions, separated by spaces. */
    REGIONS(ShapeKind.OTHER, "regions such as 'us-east-1 us-west-2'"),
    /** One of the assumption's words. */
    CHOICE(ShapeKind.KEYWORD, "one of the listed values"),
    /** The minimum and the maximum capacity of a serverless instance. */
    CAPACITY(ShapeKind.OTHER, "a range of ACU from a minimum up to a maximum of at most 256, such as '0.5..64'");

    private final ShapeKind shape;
    private final String expected;
    private final String label;

    Kind(ShapeKind shape, String expected) {
        this.shape = shape;
        this.expected = expected;
        this.label = name().toLowerCase(Locale.ROOT);
    }

    /** The form of a value of this kind, for messages. */
    public String expected() {
        return expected;
    }

    /** The name in references. */
    public String label() {
        return label;
    }

    /** The unit of the numbers that results show; empty where there are none. */
    String unit() {
        return switch (this) {
            case DURATION, OFFSET, DISTRIBUTION, RANGE -> "s";
            case RATE -> "1/s";
            case SIZE -> "bytes";
            case PPM -> "ppm";
            case NUMBER, SHARE, FACTOR -> "1";
            case REGION, REGIONS, CHOICE, CAPACITY -> "";
        };
    }

    /** The problem with a text that is no value of this kind. */
    String problem(String text, String orElse) {
        if (this == DISTRIBUTION) {
            try {
                DistributionParser.parse(text);
            } catch (IllegalArgumentException e) {
                return e.getMessage() + Diagnosis.of(shape, text);
            }
        }
        return "expected " + expected + orElse + ", not " + UserText.quoted(text) + Diagnosis.of(shape, text);
    }

    /** The value that a text stands for, or nothing if it is none of this kind. */
    Optional<Object> parse(String text) {
        return switch (this) {
            case DURATION -> box(Quantity.duration(text)).filter(nanos -> (Long) nanos >= 0);
            case OFFSET -> box(Quantity.duration(text));
            case DISTRIBUTION -> distribution(text);
            case RANGE -> Quantity.range(text).map(Object.class::cast);
            case NUMBER -> box(Quantity.number(text)).filter(Kind::notNegative);
            case SHARE -> box(Quantity.share(text));
            case FACTOR -> box(Quantity.factor(text)).filter(Kind::positive);
            case RATE -> box(Quantity.rate(text)).filter(Kind::positive);
            case SIZE -> box(Quantity.size(text)).filter(Kind::notNegative);
            case PPM -> box(Quantity.ppm(text)).filter(Kind::notNegative);
            case REGION ->
                Optional.<Object>of(Keywords.fold(text))
                        .filter(name -> ((String) name).matches("[a-z][a-z0-9-]{0,40}"));
            case REGIONS -> Optional.<Object>of(text).filter(names -> text.matches("[a-z][a-z0-9 -]{0,400}"));
            case CHOICE -> Optional.empty();
            case CAPACITY -> AcuRange.parse(text).map(Object.class::cast);
        };
    }

    private static Optional<Object> distribution(String text) {
        try {
            return Optional.of(DistributionParser.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // What is wrong with it, problem(text) says.
        }
    }

    private static Optional<Object> box(OptionalLong value) {
        return value.isPresent() ? Optional.of(value.getAsLong()) : Optional.empty();
    }

    private static Optional<Object> box(OptionalDouble value) {
        return value.isPresent() ? Optional.of(value.getAsDouble()) : Optional.empty();
    }

    private static boolean notNegative(Object value) {
        return (Double) value >= 0;
    }

    private static boolean positive(Object value) {
        return (Double) value > 0;
    }
}
