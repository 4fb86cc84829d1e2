package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The findings of a safety check.
 *
 * @param check its id, such as {@code durability}
 * @param verdict the verdict of the check; {@code not-promised} if the architecture does not guarantee it
 * @param meaning the guarantee that the check tests; empty in older files
 * @param effect the consequence for users, as a sentence; null unless the check is violated, and if users may not notice the violation
 * @param examined the number of transactions, reads or other items that the check examined
 * @param expected whether the scenario expected this violation, so that it is no failure
 * @param anomalies how often each kind of anomaly was found; empty when none was
 * @param evidence examples of the findings, a sentence each; empty when there is none
 * @param first the time of the first violation; null (and left out) without one, and up to 0.10.0
 */
@JsonPropertyOrder({"check", "verdict", "meaning", "effect", "examined", "expected", "anomalies", "evidence", "first"})
public record SafetyResult(
        @JsonProperty(required = true) String check,
        @JsonProperty(required = true) SafetyVerdict verdict,
        String meaning,
        @JsonInclude(JsonInclude.Include.NON_NULL) String effect,
        @JsonProperty(required = true) long examined,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean expected,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> anomalies,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> evidence,
        @JsonInclude(JsonInclude.Include.NON_NULL) FirstViolation first) {

    public SafetyResult {
        meaning = meaning == null ? "" : meaning;
        anomalies = Frozen.map(anomalies);
        evidence = Frozen.list(evidence);
    }

    /** The same, but that the scenario expected the violation. */
    public SafetyResult asExpected() {
        return new SafetyResult(check, verdict, meaning, effect, examined, true, anomalies, evidence, first);
    }

    /** The same with a sentence before its evidence, on where that was found. */
    public SafetyResult found(String where) {
        List<String> sentences =
                Stream.concat(Stream.of(where), evidence.stream()).toList();
        FirstViolation placed = first == null ? null : new FirstViolation(first.at(), where);
        return new SafetyResult(check, verdict, meaning, effect, examined, expected, anomalies, sentences, placed);
    }

    /** True if there was nothing to look at: that it is ok says nothing then. */
    public boolean idle() {
        return verdict == SafetyVerdict.OK && examined == 0;
    }

    /** The verdict of a safety check. */
    public enum SafetyVerdict {
        @JsonProperty("ok")
        OK,
        @JsonProperty("violated")
        VIOLATED,
        @JsonProperty("unknown")
        UNKNOWN,
        /** The architecture does not promise it: what was found is a number and no failure. */
        @JsonProperty("not-promised")
        NOT_PROMISED
    }
}
