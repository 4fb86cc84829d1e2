package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * Findings that qualify the headline figures of an architecture in a comparison. Each is the worst over all its runs.
 *
 * @param exposure the data that a fault could have cost; null (and left out) if commits are safe when they are acknowledged
 * @param service the time until service returned, and the degradation that remained; null (and left out) without a degradation
 * @param share the runs behind the verdict, for the failed region that decides it; null (and left out) if the worst run decides
 * @param downtime the worst downtime with its kind; null in older files
 * @param dataLoss the most data at risk with its kind; null in older files
 * @param settled the state before and after the fault; null (and left out) without a fault
 * @param run the run that the report shows; null up to 0.9.0.
 * @param missed the worst figure of each limit on aborts or latency that is missed, by the failed region. That key is empty if the
 *     faults name no region. Left out without a miss.
 */
public record CaseFindings(
        @JsonInclude(JsonInclude.Include.NON_NULL) RpoExposure exposure,
        @JsonInclude(JsonInclude.Include.NON_NULL) ServiceReturn service,
        @JsonInclude(JsonInclude.Include.NON_NULL) RunShare share,
        @JsonInclude(JsonInclude.Include.NON_NULL) Extent downtime,

        @JsonProperty("data-loss") @JsonInclude(JsonInclude.Include.NON_NULL)
        Extent dataLoss,

        @JsonInclude(JsonInclude.Include.NON_NULL) SettledState settled,

        @JsonProperty("worst-run") @JsonInclude(JsonInclude.Include.NON_NULL)
        RunAccount run,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<MissedLimit>> missed) {

    public CaseFindings {
        missed = Frozen.map(missed);
    }

    /** The findings of an architecture that has none. */
    public static final CaseFindings NONE = new CaseFindings(null, null, null, null, null, null, null, null);
}
