package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.Map;

/**
 * The drill that confirms one row of an assessment on the file's own architecture. Times are seconds.
 *
 * @param failure the row that the drill confirms
 * @param method how to cause the failure, or why no drill can
 * @param template the path of an AWS FIS experiment template; left out where FIS has no action for the fault
 * @param low the shortest predicted RTO; null if service is not predicted to recover
 * @param high the longest predicted RTO; null if it has no bound
 * @param measured the result of the drill; left out without {@code --measured}
 */
@JsonPropertyOrder({"failure", "method", "template", "low", "high", "measured"})
public record CellDrill(
        @JsonProperty(required = true) String failure,
        @JsonProperty(required = true) String method,
        @JsonInclude(JsonInclude.Include.NON_NULL) String template,
        Double low,
        Double high,
        @JsonInclude(JsonInclude.Include.NON_NULL) DrillOutcome measured) {

    /** Returns true if the measurement missed the row's objective. */
    public boolean missed() {
        return measured != null && measured.verdict == Verdict.MISSED;
    }

    /**
     * The worst figures of a drill's faults.
     *
     * @param rto the measured RTO in seconds; null if service did not return, or if the RTO is unknown
     * @param rpo the measured RPO in seconds; null if it is unknown
     * @param lost the number of acknowledged commits that were lost; 0 also if the writes could not be read back
     * @param verdict the verdict by the assessment's objective; null without one
     * @param unverified the reason why the drill verifies nothing or not all, as a clause; null if there is none
     * @param outside true if the RTO or the RPO lies outside the prediction
     * @param settings values with which the simulation reproduces the measured RTO. They are sought if that RTO is outside the range, or if
     *     the drill passes a row whose miss rests on an assumed fact; empty if none was sought or found
     * @param notes a sentence for each fact that qualifies the comparison, such as a reduced load
     */
    @JsonPropertyOrder({"rto", "rpo", "lost", "verdict", "unverified", "outside", "settings", "notes"})
    public record DrillOutcome(
            Double rto,
            Double rpo,
            long lost,
            Verdict verdict,
            String unverified,
            boolean outside,
            Map<String, String> settings,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> notes) {
        public DrillOutcome {
            settings = Frozen.map(settings);
            notes = Frozen.list(notes);
        }
    }
}
