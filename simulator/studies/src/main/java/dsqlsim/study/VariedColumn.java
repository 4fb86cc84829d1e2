package dsqlsim.study;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * A path that varies in a study, as a column beside its runs: numbers in base units where all its values are quantities of one kind, else the
 * texts themselves.
 */
record VariedColumn(
        String path, Optional<Function<String, OptionalDouble>> reader, IntFunction<Map<String, String>> points) {
    static List<VariedColumn> of(Map<String, List<String>> vary, IntFunction<Map<String, String>> points) {
        return vary.entrySet().stream()
                .map(each -> new VariedColumn(each.getKey(), BaseUnits.of(each.getValue()), points))
                .toList();
    }

    boolean isNumber() {
        return reader.isPresent();
    }

    Object at(int point) {
        String text = points.apply(point).get(path);
        return reader.isPresent() ? (Object) reader.get().apply(text.strip()).orElseThrow() : text;
    }
}
