package dsqlsim.study;

import dsqlsim.yaml.Quantity;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The range of a path in a study that draws its points: all between two quantities, or one of several values. */
final class ValueRange {
    private static final Pattern QUANTITY = Pattern.compile("(x ?)?(-?\\d+(?:\\.\\d+)?)( ?\\D*)");
    private static final MathContext DIGITS = new MathContext(4);

    private final List<String> values;
    private final MatchResult low;
    private final MatchResult high;
    private final boolean continuous;

    ValueRange(List<String> values) {
        this.values = values.size() == 2 ? inOneUnit(values) : values;
        Matcher first = QUANTITY.matcher(this.values.get(0).strip());
        Matcher last = QUANTITY.matcher(this.values.get(this.values.size() - 1).strip());
        continuous = values.size() == 2
                && first.matches()
                && last.matches()
                && first.group(3).equals(last.group(3))
                && BaseUnits.of(this.values).isPresent();
        low = first.toMatchResult(); // Several threads ask at once; a matcher would change under them.
        high = last.toMatchResult();
    }

    /** Both ends of a range in plain digits and one unit, however they were spelled. */
    private static List<String> inOneUnit(List<String> ends) {
        boolean numbers = ends.stream().allMatch(each -> Quantity.number(each).isPresent());
        if (!numbers && seconds(ends.get(0)) != null && seconds(ends.get(1)) != null) {
            return ends.stream().map(ValueRange::seconds).toList();
        }
        Matcher first = QUANTITY.matcher(ends.get(0).strip());
        Matcher last = QUANTITY.matcher(ends.get(1).strip());
        if (first.matches()
                && last.matches()
                && first.group(3).equals(last.group(3))
                && (!numbers || first.group(3).isEmpty())) {
            return ends;
        }
        return respelled(ends, Quantity::number, "", "")
                .or(() -> respelled(ends, Quantity::rate, "", "/s"))
                .or(() -> respelled(ends, ValueRange::percent, "", "%"))
                .or(() -> respelled(ends, Quantity::factor, "x", ""))
                .or(() -> respelled(ends, Quantity::size, "", "B"))
                .or(() -> respelled(ends, Quantity::ppm, "", "ppm"))
                .orElse(ends);
    }

    private static Optional<List<String>> respelled(
            List<String> ends, Function<String, OptionalDouble> kind, String before, String unit) {
        List<String> respelled = ends.stream()
                .flatMap(each -> kind.apply(each).stream().boxed())
                .map(value -> new BigDecimal(value).round(MathContext.DECIMAL64))
                .map(value -> before + value.stripTrailingZeros().toPlainString() + unit)
                .toList();
        return respelled.size() == ends.size() ? Optional.of(respelled) : Optional.empty();
    }

    private static OptionalDouble percent(String text) {
        return Quantity.share(text).stream().map(share -> 100 * share).findFirst();
    }

    /** A duration in seconds, so that both ends have one unit; null for anything else. */
    private static String seconds(String text) {
        OptionalLong nanos = Quantity.duration(text.strip());
        return nanos.isEmpty()
                ? null
                : BigDecimal.valueOf(nanos.getAsLong(), 9).stripTrailingZeros().toPlainString() + "s";
    }

    /** The value at a place from 0 to 1; whole numbers stay whole. */
    String at(double place) {
        if (!continuous) {
            return values.get((int) (place * values.size()));
        }
        BigDecimal from = new BigDecimal(low.group(2));
        BigDecimal span = new BigDecimal(high.group(2)).subtract(from);
        String before = low.group(1) == null ? "" : low.group(1);
        if (low.group(3).isEmpty() && before.isEmpty() && from.scale() <= 0 && span.scale() <= 0) {
            long steps = span.longValueExact();
            long taken = (long) (place * (Math.abs(steps) + 1));
            return Long.toString(from.longValueExact() + taken * Long.signum(steps));
        }
        BigDecimal value = from.add(span.multiply(BigDecimal.valueOf(place)));
        return before + value.round(DIGITS).stripTrailingZeros().toPlainString() + low.group(3);
    }
}
