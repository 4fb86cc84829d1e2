package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Findings that qualify the headline figures of an architecture in a comparison. Each is the worst over all its runs.
 *
 * @param exposure the data that a fault could have cost; null (and left out) if commits are safe when they are acknowledged
 */
public record CaseFindings(
        @JsonInclude(JsonInclude.Include.NON_NULL) RpoExposure exposure) {
    /** The findings of an architecture that has none. */
    public static final CaseFindings NONE = new CaseFindings(null);

    CaseFindings orWorse(CaseFindings other) {
        return new CaseFindings(RpoExposure.greater(exposure, other.exposure));
    }
}
