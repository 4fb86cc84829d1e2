package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The limits that a scenario sets after one type of disruption, or after one failure.
 *
 * @param disruption {@code application}, {@code infrastructure}, {@code zone} or {@code region}
 * @param rto the allowed downtime in seconds; null if not stated
 * @param rpo the allowed data loss in seconds; null if not stated
 * @param failure the only failure that this objective covers; null if it covers the whole type of disruption. The
 *     objective of a failure has all its limits, including those that it inherits from the type.
 * @param aborts the allowed abort rate of each workload in the settled state; left out if not stated
 * @param latency the allowed p99 of each workload's transactions in that state, in seconds; left out if not stated
 */
@JsonPropertyOrder({"disruption", "failure", "rto", "rpo", "aborts", "latency"})
public record StatedObjective(
        @JsonProperty(required = true) String disruption,
        @JsonProperty(required = true) Double rto,
        @JsonProperty(required = true) Double rpo,
        @JsonInclude(JsonInclude.Include.NON_NULL) String failure,
        @JsonInclude(JsonInclude.Include.NON_NULL) Double aborts,
        @JsonInclude(JsonInclude.Include.NON_NULL) Double latency) {

    /** Creates an objective that limits only downtime and data loss. */
    public StatedObjective(String disruption, Double rto, Double rpo, String failure) {
        this(disruption, rto, rpo, failure, null, null);
    }

    /** Creates the objective of a whole type of disruption. */
    public StatedObjective(String disruption, Double rto, Double rpo) {
        this(disruption, rto, rpo, null);
    }

    /** Returns its limits, such as {@code RTO 60 s, aborts 5 %}; empty without any. */
    public String text() {
        return Stream.of(
                        Words.limits(rto, rpo),
                        aborts == null ? "" : "aborts " + Figures.share(aborts),
                        latency == null ? "" : "p99 " + Figures.duration(latency))
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(", "));
    }

    /** Returns the objective that judges a failure: its own, or else that of its type of disruption. */
    public static Optional<StatedObjective> covering(List<StatedObjective> all, String disruption, String failure) {
        return all.stream()
                .filter(each ->
                        each.failure == null ? each.disruption.equals(disruption) : each.failure.equals(failure))
                .reduce((first, next) -> next.failure == null ? first : next);
    }
}
