package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricPeriod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A limit that a failure misses.
 *
 * @param limit the limit
 * @param value the figure that misses it, at the real load; left out for an RTO and an RPO, whose figures the effect has
 */
public record MissedLimit(
        @JsonProperty(required = true) LimitResult limit,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Double value) {

    /** Returns the limits that one run can miss by itself. {@code scale} is the number of real transactions per simulated one. */
    public static List<MissedLimit> in(RunResult result, double scale) {
        return result.limits().stream()
                .filter(each -> each.verdict() == Verdict.MISSED && !each.objective())
                .map(limit -> new MissedLimit(
                        limit,
                        result.expectations().stream()
                                .filter(each ->
                                        StatedLimit.expectation(each.text()).equals(limit.limit()))
                                .filter(each -> each.value() != null)
                                .map(each ->
                                        "count".equals(each.unit()) ? Math.rint(scale * each.value()) : each.value())
                                .findFirst()
                                .orElse(null)))
                .toList();
    }

    /** Returns the worst miss of each limit. The faults of different targets share their objective. */
    public static List<MissedLimit> worst(List<MissedLimit> all) {
        Map<String, MissedLimit> worst = new LinkedHashMap<>();
        all.forEach(each -> worst.merge(
                nameOf(each.limit) + each.bound(), each, (one, other) -> other.excess() > one.excess() ? other : one));
        return List.copyOf(worst.values());
    }

    public boolean is(LimitForm kind) {
        return limit.limit().kind() == kind;
    }

    /** Returns the figure with its limit, such as {@code duplicates: 2, limit 0}. */
    public String text() {
        return nameOf(limit) + ": " + Figures.value(value, limit.unit()) + ", limit " + bound();
    }

    /** Returns the figure that a limit judges, such as {@code p99 of 'paris'}. */
    public static String nameOf(LimitResult limit) {
        if (limit.objective()) {
            return (MetricKey.hasKind(limit.metric(), MetricKind.ABORTS) ? "aborts" : "p99") + " of '"
                    + limit.scope().getFirst() + "'"
                    + (MetricPeriod.parse(limit.period()).fault() == null ? " in normal operation" : "");
        }
        return limit.metric() + (limit.scope().isEmpty() ? "" : "(" + String.join(", ", limit.scope()) + ")");
    }

    private String bound() {
        return (List.of("<=", "==").contains(limit.comparison()) ? "" : limit.comparison() + " ")
                + Figures.value(limit.bound(), limit.unit());
    }

    private double excess() {
        return value == null || limit.bound() == null ? 0 : Math.abs(value - limit.bound());
    }
}
