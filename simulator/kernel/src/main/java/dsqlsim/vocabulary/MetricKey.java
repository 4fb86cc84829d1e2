package dsqlsim.vocabulary;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parsed name of one figure, such as {@code latency.commit.p99(shop) during settled cut}. Only this class reads such a text.
 *
 * @param statistic null unless the metric is a series of times
 * @param arguments the region or workload and the operation, or else an event, a table or a check
 */
public record MetricKey(
        MetricName name, @Nullable TimeStatistic statistic, List<String> arguments, MetricPeriod period) {
    private static final Pattern TEXT = Pattern.compile("([^( ]+)(?:\\((.+)\\))?(?: during (.+))?");

    private static final Map<String, MetricKey> BY_LABEL = new HashMap<>(); // Looked up, never iterated.

    static {
        for (MetricName name : MetricName.values()) {
            if (name.hasStatistics()) {
                for (TimeStatistic each : TimeStatistic.values()) {
                    BY_LABEL.put(of(name, each).label(), of(name, each));
                }
            } else {
                BY_LABEL.put(name.label(), of(name));
            }
        }
    }

    public MetricKey {
        arguments = List.copyOf(arguments);
    }

    /** Returns the key of a metric for all clients and the whole run. */
    public static MetricKey of(MetricName name) {
        return of(name, null);
    }

    public static MetricKey of(MetricName name, @Nullable TimeStatistic statistic) {
        return new MetricKey(name, statistic, List.of(), MetricPeriod.WHOLE);
    }

    /** Reads a name as results write it. The result is empty for a metric that this version does not have. */
    public static Optional<MetricKey> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return Optional.ofNullable(parts.matches() ? BY_LABEL.get(parts.group(1)) : null)
                .map(key -> parts.group(2) == null
                        ? key
                        : key.about(List.of(parts.group(2).split(", *"))))
                .map(key -> parts.group(3) == null ? key : key.in(MetricPeriod.parse(parts.group(3))));
    }

    /** Returns true if a text names a metric of a kind. */
    public static boolean hasKind(String text, MetricKind kind) {
        return parse(text).filter(each -> each.kind() == kind).isPresent();
    }

    /** Returns true if a text names a metric, with any statistic, arguments and period. */
    public static boolean hasName(String text, MetricName name) {
        return parse(text).filter(each -> each.name() == name).isPresent();
    }

    public MetricKind kind() {
        return name.kind();
    }

    public MetricKey about(List<String> others) {
        return new MetricKey(name, statistic, others, period);
    }

    public MetricKey in(MetricPeriod other) {
        return new MetricKey(name, statistic, arguments, other);
    }

    /** Returns another metric with the arguments and the period of this one. */
    public MetricKey named(MetricName other, @Nullable TimeStatistic ofOther) {
        return new MetricKey(other, ofOther, arguments, period);
    }

    /** Returns the name with its statistic, such as {@code latency.commit.p99}. */
    public String label() {
        return statistic == null ? name.label() : name.label() + "." + statistic.label();
    }

    /** Returns the text that {@link #parse} reads. */
    public String text() {
        return label()
                + (arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")")
                + (period.isWhole() ? "" : " during " + period.text());
    }
}
