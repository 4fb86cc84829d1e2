package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * The RTO and RPO that a scenario allows after one type of disruption.
 *
 * @param disruption {@code application}, {@code infrastructure}, {@code zone} or {@code region}
 * @param rto seconds; null if not stated
 * @param rpo seconds; null if not stated
 */
@JsonPropertyOrder({"disruption", "rto", "rpo"})
public record StatedObjective(
        @JsonProperty(required = true) String disruption,
        @JsonProperty(required = true) Double rto,
        @JsonProperty(required = true) Double rpo) {}
