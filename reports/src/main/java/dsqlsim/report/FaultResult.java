package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The effects of one fault, as users saw them.
 *
 * @param description what it was in a few words, such as {@code us-east-2 isolated}
 * @param disruption {@code application}, {@code infrastructure}, {@code zone} or {@code region}
 * @param at seconds of the (first) injection
 * @param healed seconds of the (last) healing, null when it lasts
 * @param windows every injection of a fault that repeats; empty when there is just the one
 * @param rto per region of origin and operation
 * @param endpointRto per regional endpoint and operation
 * @param objective null when the scenario states none for this disruption
 */
@JsonPropertyOrder({
    "id",
    "kind",
    "description",
    "disruption",
    "at",
    "healed",
    "windows",
    "rto",
    "endpoint-rto",
    "rpo",
    "objective"
})
public record FaultResult(
        @JsonProperty(required = true) String id,
        @JsonProperty(required = true) String kind,
        @JsonInclude(JsonInclude.Include.NON_NULL) String description,
        @JsonProperty(required = true) String disruption,
        @JsonProperty(required = true) double at,
        @JsonProperty(required = true) Double healed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FaultWindow> windows,
        @JsonProperty(required = true) List<RecoveryTime> rto,
        @JsonProperty("endpoint-rto") List<RecoveryTime> endpointRto,
        @JsonProperty(required = true) RecoveryPoint rpo,
        @JsonProperty(required = true) ObjectiveResult objective) {

    public FaultResult {
        windows = Frozen.list(windows);
        rto = Frozen.list(rto);
        endpointRto = Frozen.list(endpointRto);
    }

    /** The same with other recovery times for users. */
    public FaultResult with(List<RecoveryTime> times) {
        return new FaultResult(
                id, kind, description, disruption, at, healed, windows, times, endpointRto, rpo, objective);
    }

    /** The same, judged otherwise. */
    public FaultResult judged(ObjectiveResult other) {
        return new FaultResult(id, kind, description, disruption, at, healed, windows, rto, endpointRto, rpo, other);
    }

    /**
     * One injection of a fault.
     *
     * @param at seconds
     * @param healed seconds, null when it lasts to the end
     */
    public record FaultWindow(
            @JsonProperty(required = true) double at,
            @JsonProperty(required = true) Double healed) {}

    /**
     * A fault held against the objective for its type of disruption.
     *
     * @param rto seconds allowed, null when not stated
     * @param rpo seconds allowed, null when not stated
     * @param within an operation that takes so many seconds longer than usual still counts as served
     * @param verdict on both
     * @param rtoVerdict on the RTO alone, null when not stated
     * @param rpoVerdict on the RPO alone, null when not stated
     */
    @JsonPropertyOrder({"rto", "rpo", "within", "verdict", "rto-verdict", "rpo-verdict"})
    public record ObjectiveResult(
            @JsonProperty(required = true) Double rto,
            @JsonProperty(required = true) Double rpo,
            Double within,
            @JsonProperty(required = true) Verdict verdict,
            @JsonProperty("rto-verdict") Verdict rtoVerdict,
            @JsonProperty("rpo-verdict") Verdict rpoVerdict) {

        /** One objective over all replications, which breach it if any does. */
        public static ObjectiveResult over(List<ObjectiveResult> runs) {
            ObjectiveResult first = runs.get(0);
            return new ObjectiveResult(
                    first.rto,
                    first.rpo,
                    first.within,
                    worst(runs, ObjectiveResult::verdict),
                    worst(runs, ObjectiveResult::rtoVerdict),
                    worst(runs, ObjectiveResult::rpoVerdict));
        }

        private static Verdict worst(List<ObjectiveResult> runs, Function<ObjectiveResult, Verdict> part) {
            return part.apply(runs.get(0)) == null
                    ? null
                    : Verdict.worst(runs.stream().map(part));
        }
    }

    /**
     * The recovery point (RPO) of a fault: an audit of every acknowledged commit against what can still be produced.
     *
     * @param lost how many are missing
     * @param unavailable how many come back only with the part that failed
     * @param seconds how far back the losses reach; 0 when nothing is lost
     * @param allUnavailable whether nothing that was acknowledged could be read anywhere when the run ended
     * @param transactions the first 100 that are lost
     */
    @JsonPropertyOrder({"lost", "unavailable", "seconds", "all-unavailable", "transactions"})
    public record RecoveryPoint(
            @JsonProperty(required = true) long lost,
            @JsonProperty(required = true) long unavailable,
            @JsonProperty(required = true) Double seconds,

            @JsonProperty("all-unavailable") boolean allUnavailable,

            @JsonProperty(required = true) List<LostTransaction> transactions) {

        public RecoveryPoint {
            transactions = Frozen.list(transactions);
        }
    }

    /**
     * An acknowledged commit that cannot be found any more.
     *
     * @param id as in the exported history
     * @param acknowledged seconds at which its client was told that it had committed
     */
    public record LostTransaction(
            @JsonProperty(required = true) String id,
            @JsonProperty(required = true) String workload,
            @JsonProperty(required = true) double acknowledged,
            @JsonProperty(required = true) List<String> keys) {

        public LostTransaction {
            keys = Frozen.list(keys);
        }
    }

    /**
     * The recovery time (RTO) after a fault for one region and one kind of operation: the longest time for which users were away.
     *
     * @param region of origin, or the endpoint
     * @param operation {@code read}, {@code write} or {@code connect}
     * @param from seconds of simulated time at which users began to be away, which may be long after the injection; left out when they never
     *     were, and in files that are older
     * @param seconds 0 when they never were; null when they still were at the end of the run
     * @param recovered whether service was back before the run ended
     * @param parts what the time was spent on, in order: {@code detect}, {@code evict}, {@code elect}...; they sum to it
     * @param slower how long operations took that were served
     * @param range of the seconds, where they rest on constants that nobody has published; left out if that was not asked for
     */
    @JsonPropertyOrder({"region", "operation", "from", "seconds", "recovered", "parts", "slower", "range"})
    public record RecoveryTime(
            @JsonProperty(required = true) String region,
            @JsonProperty(required = true) String operation,
            @JsonInclude(JsonInclude.Include.NON_NULL) Double from,
            @JsonProperty(required = true) Double seconds,
            @JsonProperty(required = true) boolean recovered,
            @JsonProperty(required = true) Map<String, Double> parts,
            Slower slower,
            @JsonInclude(JsonInclude.Include.NON_NULL) RecoveryRange range) {

        public RecoveryTime {
            slower = slower == null ? new Slower(null, null) : slower; // Missing in the first release's files.
            parts = Frozen.map(parts);
        }

        /** One whose range was not asked for. */
        public RecoveryTime(
                String region,
                String operation,
                Double from,
                Double seconds,
                boolean recovered,
                Map<String, Double> parts,
                Slower slower) {
            this(region, operation, from, seconds, recovered, parts, slower, null);
        }

        /** The same with its range. */
        public RecoveryTime ranging(RecoveryRange other) {
            return new RecoveryTime(region, operation, from, seconds, recovered, parts, slower, other);
        }
    }

    /**
     * The least and the greatest recovery time when one constant that nobody has published, and then the next, stands at either end of its
     * plausible range.
     *
     * @param low seconds
     * @param high seconds; null if service does not come back at one of the ends
     * @param restsOn the ids of the constants that moved it, the strongest first
     */
    @JsonPropertyOrder({"low", "high", "rests-on"})
    public record RecoveryRange(
            @JsonProperty(required = true) Double low,
            @JsonProperty(required = true) Double high,

            @JsonProperty(value = "rests-on", required = true)
            List<String> restsOn) {

        public RecoveryRange {
            restsOn = Frozen.list(restsOn);
        }

        /** {@code 0 s to 5.3 s}. */
        public String text() {
            return Figures.duration(low) + " to " + (high == null ? "never in this run" : Figures.duration(high));
        }
    }

    /**
     * The slowdown of operations that succeeded while a fault lasted: the 95th percentile of their time, in seconds.
     *
     * @param before before the first fault
     * @param since from injection to healing, outside outages; null when none began then
     */
    public record Slower(
            @JsonProperty(required = true) Double before,
            @JsonProperty(required = true) Double since) {}
}
