package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.Map;

/**
 * The findings behind the phases of an outage, and behind its attribution to a fault.
 *
 * @param subjects by recovery phase, the contended row or the resource that requests queued for
 * @param remedies the changes that the scenario has not made and that could shorten the outage; see the constants of this class
 * @param without the ids of the faults that were left out of the control run in which the outage was measured; empty for the run itself
 * @param cause the longest phase of an outage that did not end, and so has no {@code parts}; null for other outages
 */
@JsonPropertyOrder({"subjects", "remedies", "without", "cause"})
public record OutageEvidence(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> subjects,
        @JsonProperty(required = true) List<String> remedies,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> without,
        @JsonInclude(JsonInclude.Include.NON_NULL) String cause) {

    /** The clients have no other endpoint, although another region could have served them. */
    public static final String FAILOVER_ROUTING = "failover-routing";
    /** The primary region failed, and no operator promoted the secondary. */
    public static final String REGIONAL_FAILOVER = "regional-failover";
    /** The only region of the architecture failed. */
    public static final String SECOND_REGION = "second-region";
    /** The clients do not retry. */
    public static final String RETRY = "retry";
    /** The pool keeps a connection after a read-only error. */
    public static final String RECONNECT = "reconnect";

    /** The subject of a phase in which requests queued for a connection. */
    public static final String POOL = "connection pool";

    /** The subject of a phase in which an endpoint rejected connections beyond its limit on their number or rate. */
    public static final String CONNECTION_LIMIT = "connection limit";

    public OutageEvidence {
        subjects = Frozen.map(subjects);
        remedies = Frozen.list(remedies);
        without = Frozen.list(without);
    }
}
