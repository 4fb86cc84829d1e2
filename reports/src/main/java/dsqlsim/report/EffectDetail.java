package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

/**
 * Further figures of a failure's effect. Each is left out of the file if it does not apply.
 *
 * @param permanent true if the outage has no end, because no timer or operation is left that could end it
 * @param application the downtime of the service beside that of its database
 * @param failback the longest downtime after a lost region has returned, in seconds
 * @param transactions the effect in transactions at the real load; only in cells
 * @param scale the run was a scale model with one in so many transactions
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EffectDetail(
        boolean permanent, ServiceRecovery application, Double failback, TransactionToll transactions, Long scale) {
    /** The reason why the loss of a workload's own region is unknown although the database passes. */
    public static final String UNPLACED = "the file does not say where the application runs";

    /** The detail of an older result. */
    public static final EffectDetail NONE = new EffectDetail(false, null, null, null, null);

    /** Returns this detail with the figures that only a cell has. */
    public EffectDetail ofCell(ServiceRecovery both, TransactionToll toll) {
        return new EffectDetail(permanent, both, failback, toll, scale);
    }

    /**
     * The transactions that one failure costs.
     *
     * @param failed those that end with an error or use wrong data; null if the outage has no end
     * @param lost the most acknowledged commits that can be lost; null if all data is unavailable
     * @param inDoubt those whose clients never learn whether they committed
     */
    @JsonPropertyOrder({"failed", "lost", "in-doubt"})
    public record TransactionToll(
            Long failed,
            Long lost,
            @JsonProperty("in-doubt") long inDoubt) {}
}
