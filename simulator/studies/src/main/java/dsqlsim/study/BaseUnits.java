package dsqlsim.study;

import dsqlsim.yaml.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;

/** Quantities of the language as plain numbers: seconds, per second, shares from 0 to 1, bytes. */
final class BaseUnits {
    private static final List<Function<String, OptionalDouble>> KINDS = List.of(
            Quantity::number,
            BaseUnits::seconds,
            Quantity::rate,
            Quantity::share,
            Quantity::factor,
            Quantity::size,
            Quantity::ppm);

    private BaseUnits() {}

    /** Reads all of these values; nothing if they are not quantities of one kind. */
    static Optional<Function<String, OptionalDouble>> of(List<String> values) {
        return KINDS.stream()
                .filter(kind -> values.stream()
                        .allMatch(each -> kind.apply(each.strip()).isPresent()))
                .findFirst();
    }

    private static OptionalDouble seconds(String text) {
        OptionalLong nanos = Quantity.duration(text);
        return nanos.isPresent() ? OptionalDouble.of(nanos.getAsLong() / 1e9) : OptionalDouble.empty();
    }
}
