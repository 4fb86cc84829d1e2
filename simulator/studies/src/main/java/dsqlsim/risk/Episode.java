package dsqlsim.risk;

import java.io.Serializable;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A time without a break in which something is failed: it begins when all was whole, and ends when all is whole again. */
public record Episode(List<Failure> failures) implements Serializable {
    /**
     * A failure in an episode.
     *
     * @param hazard the number of its source
     * @param from seconds since the episode began
     * @param to the time of the repair; infinite if there is none
     */
    public record Failure(int hazard, double from, double to) implements Serializable {}

    public Episode {
        failures = List.copyOf(failures);
    }

    static Episode of(int hazard, double seconds) {
        return new Episode(List.of(new Failure(hazard, 0, seconds)));
    }

    /** In seconds. */
    public double length() {
        return failures.stream().mapToDouble(Failure::to).max().orElse(0);
    }

    /** Every time at which something fails or is repaired, in order. */
    double[] changes() {
        return failures.stream()
                .flatMapToDouble(each -> Arrays.stream(new double[] {each.from, each.to}))
                .sorted()
                .toArray();
    }

    /** The same with no more than so many seconds between a change and the next. */
    Episode held(double most) {
        double[] limits = new double[2 * failures.size() - 1];
        Arrays.fill(limits, most);
        return held(limits);
    }

    /** Returns the episode with a separate limit for each stretch between two changes. */
    Episode held(double[] limits) {
        double[] real = changes();
        double[] held = new double[real.length];
        for (int i = 1; i < real.length; i++) {
            held[i] = held[i - 1] + Math.min(limits[i - 1], real[i] - real[i - 1]);
        }
        return new Episode(failures.stream()
                .map(each -> new Failure(each.hazard, at(held, real, each.from), at(held, real, each.to)))
                .toList());
    }

    /** Returns the episode up to the start of a stretch. The failures that are active then are never repaired. */
    Episode frozenAt(int stretch) {
        double start = changes()[stretch];
        return new Episode(failures.stream()
                .filter(each -> each.from <= start)
                .map(each -> each.to > start ? new Failure(each.hazard, each.from, Double.POSITIVE_INFINITY) : each)
                .toList());
    }

    /** Returns the episode with every failure repaired by a time. */
    Episode until(double seconds) {
        return new Episode(failures.stream()
                .map(each -> new Failure(each.hazard, each.from, Math.min(each.to, seconds)))
                .toList());
    }

    private static double at(double[] held, double[] real, double time) {
        return held[Arrays.binarySearch(real, time)];
    }

    /** What fails and is repaired in which order, whenever that is. */
    String order() {
        return IntStream.range(0, 2 * failures.size())
                .boxed()
                .sorted(Comparator.comparingDouble(this::time))
                .map(i -> (i % 2 == 0 ? "+" : "-") + failures.get(i / 2).hazard)
                .collect(Collectors.joining());
    }

    private double time(int change) {
        Failure failure = failures.get(change / 2);
        return change % 2 == 0 ? failure.from : failure.to;
    }
}
