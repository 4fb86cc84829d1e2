package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One limit of an objective or one expectation, with the figure that it limits.
 *
 * @param limit the identity of the limit
 * @param metric the name of the metric, such as {@code rto} or {@code latency.commit.p99}; {@code data-at-risk} for an RPO objective
 * @param scope the arguments of the metric, such as a workload, or a region and an operation; empty for all clients
 * @param comparison {@code <}, {@code <=}, {@code ==}, {@code !=}, {@code >=} or {@code >}
 * @param bound the number with which the metric is compared; left out for the verdict of a safety check
 * @param unit the unit of the bound, as in an expectation; left out for the verdict of a safety check
 * @param safetyVerdict the verdict with which a safety check is compared; otherwise left out
 * @param period {@code whole}, {@code before}, {@code after} or a fault's id. That id can follow {@code recovery} or {@code settled}.
 * @param verdict the verdict; left out if the objective of another fault takes its place
 * @param certain true if it is met, and no other seed can miss it; otherwise left out
 * @param objective true if an objective's {@code aborts} or {@code latency} states it; otherwise left out. The result also lists it
 *     as an expectation.
 * @param value the figure of such a limit, in the unit of the bound; of repeated runs, the worst. Left out without a sample.
 */
@JsonPropertyOrder({
    "limit",
    "metric",
    "scope",
    "comparison",
    "bound",
    "unit",
    "safety-verdict",
    "period",
    "verdict",
    "certain",
    "objective",
    "value"
})
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LimitResult(
        @JsonProperty(required = true) StatedLimit limit,
        @JsonProperty(required = true) String metric,
        @JsonProperty(required = true) List<String> scope,
        @JsonProperty(required = true) String comparison,
        @Nullable Double bound,
        @Nullable String unit,
        @JsonProperty("safety-verdict") @Nullable String safetyVerdict,
        @JsonProperty(required = true) String period,
        @Nullable Verdict verdict,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean certain,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean objective,
        @Nullable Double value) {

    public LimitResult {
        scope = Frozen.list(scope);
    }

    public static LimitResult of(Limit of, @Nullable Verdict verdict, boolean certain) {
        return new LimitResult(
                of.id(),
                of.metric().label(),
                of.metric().arguments(),
                of.comparator().symbol(),
                of.safetyVerdict() == null ? (Double) of.bound() : null,
                of.unit(),
                of.safetyVerdict(),
                of.period().text(),
                verdict,
                certain,
                of.ofState(),
                null);
    }

    public LimitResult with(@Nullable Verdict other) {
        return with(other, value);
    }

    public LimitResult with(@Nullable Verdict other, @Nullable Double figure) {
        return new LimitResult(
                limit,
                metric,
                scope,
                comparison,
                bound,
                unit,
                safetyVerdict,
                period,
                other,
                certain && other == Verdict.MET,
                objective,
                figure);
    }

    /** Returns true if a figure complies. No figure complies with a limit on a safety check. */
    public boolean holds(double figure) {
        return bound != null && LimitComparator.of(comparison).holds(figure, bound);
    }

    /** Returns this record with the verdict and the figure that its expectation or its fault shows. */
    LimitResult asIn(List<ExpectationResult> expectations, OccurredFaults faults) {
        Double figure = expectations.stream()
                .filter(each -> objective && each.text().equals(limit.subject()))
                .findFirst()
                .map(each -> each.worst() == null ? each.value() : each.worst())
                .orElse(null);
        return faults.lacks(limit) ? this : with(limit.verdictIn(expectations, faults, List.of()), figure);
    }
}
