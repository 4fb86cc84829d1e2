package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.report.StatedLimit.LimitForm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One limit over several runs.
 *
 * @param limit the limit, with its worst verdict and without a value
 * @param extent the worst downtime of an RTO's fault, or the most data at risk of an RPO's fault; left out for other limits, and if the
 *     fault never began
 */
public record JudgedLimit(
        @JsonProperty(required = true) LimitResult limit,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Extent extent) {

    /** Returns a limit of one run. */
    static JudgedLimit of(LimitResult limit, OccurredFaults faults) {
        LimitForm kind = limit.limit().kind();
        return new JudgedLimit(
                limit.with(limit.verdict(), null),
                faults.judgedBy(limit.limit()).stream()
                        .map(FailureHarm::of)
                        .map(kind == LimitForm.RTO ? FailureHarm::downtime : FailureHarm::dataAtRisk)
                        .reduce(Extent::max)
                        .orElse(null));
    }

    /** Returns each limit of two groups of runs with its worst verdict and figure. */
    static List<JudgedLimit> merged(List<JudgedLimit> first, List<JudgedLimit> later) {
        Map<StatedLimit, JudgedLimit> all = new LinkedHashMap<>();
        Stream.concat(first.stream(), later.stream()).forEach(each -> all.merge(each.id(), each, JudgedLimit::and));
        return List.copyOf(all.values());
    }

    private JudgedLimit and(JudgedLimit other) {
        return new JudgedLimit(
                limit.with(VerdictRules.worst(limit.verdict(), other.limit.verdict())),
                StudySummary.max(extent, other.extent));
    }

    public StatedLimit id() {
        return limit.limit();
    }
}
