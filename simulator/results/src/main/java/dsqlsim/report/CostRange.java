package dsqlsim.report;

import dsqlsim.text.Figures;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * A monthly cost in US dollars. The two ends differ only if the scenario states no size of its instances.
 *
 * @param least the cost with the cheapest size that carries the load
 * @param most the cost with the simulated size
 */
public record CostRange(double least, double most) {
    private static final CostRange UNKNOWN = new CostRange(Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY);

    /** Returns the range of two stored figures, each of which can be null. A missing cost ranks last. */
    public static CostRange of(Double least, Double most) {
        return most == null ? UNKNOWN : new CostRange(least == null ? most : Math.min(least, most), most);
    }

    /** Returns the design with the lowest simulated cost, followed by each other one that can cost less than that. */
    public static <T> List<T> contenders(List<T> designs, Function<T, CostRange> cost) {
        List<T> sorted = designs.stream()
                .sorted(Comparator.comparingDouble(each -> cost.apply(each).most))
                .toList();
        return sorted.stream()
                .filter(each -> each.equals(sorted.get(0)) || cost.apply(each).least < cost.apply(sorted.get(0)).most)
                .toList();
    }

    /** Returns a text such as {@code $138 to $3,047}, or one amount. */
    public String text() {
        String low = Figures.value(least, "USD");
        String high = Figures.value(most, "USD");
        return equals(UNKNOWN) ? Figures.NONE : low.equals(high) ? high : low + " to " + high;
    }
}
