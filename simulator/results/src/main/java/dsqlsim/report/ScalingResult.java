package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;

/**
 * The size of a DSQL cluster over a run, and the periods in which that size was too small. Times are in seconds.
 *
 * @param autoShards true if the controller may split shards; false for a stated number
 * @param autoPartitions true if the controller may split partitions and add replicas; false for a stated number
 * @param sizes the size at the start, and after each change
 * @param overloads the periods of overload, in the order of their start; at most 200
 * @param surges the response to each injection of a {@code load} fault; at most 200
 */
@JsonPropertyOrder({"auto-shards", "auto-partitions", "sizes", "overloads", "surges"})
public record ScalingResult(
        @JsonProperty(value = "auto-shards", required = true)
        boolean autoShards,

        @JsonProperty(value = "auto-partitions", required = true)
        boolean autoPartitions,

        @JsonProperty(required = true) List<ClusterSize> sizes,
        @JsonProperty(required = true) List<OverloadPeriod> overloads,
        @JsonProperty(required = true) List<SurgeResponse> surges) {

    public ScalingResult {
        sizes = Frozen.list(sizes);
        overloads = Frozen.list(overloads);
        surges = Frozen.list(surges);
    }

    /**
     * The size from a moment on.
     *
     * @param at the second from which the size holds
     * @param shards the number of shards
     * @param partitions the number of storage partitions
     * @param addedReplicas storage replicas beyond the one that each partition has in each zone
     * @param throughput commits per second until the next change, warm-up included; null (and left out) if that took less than a second
     */
    @JsonPropertyOrder({"at", "shards", "partitions", "added-replicas", "throughput"})
    public record ClusterSize(
            @JsonProperty(required = true) double at,
            @JsonProperty(required = true) int shards,
            @JsonProperty(required = true) int partitions,

            @JsonProperty(value = "added-replicas", required = true)
            int addedReplicas,

            @JsonInclude(JsonInclude.Include.NON_NULL) Double throughput) {}

    /**
     * A period in which a server was saturated, or clients still worked off the queue that it had caused.
     *
     * @param resource {@code storage reads}, {@code conflict checks}, {@code bulk writes} or {@code bulk writes to one key range}
     * @param from the start of the period in seconds
     * @param to its end; null if it lasted until the run ended
     * @param hotRow the row that caused most of the load; null (and left out) if no single row did
     */
    @JsonPropertyOrder({"resource", "from", "to", "hot-row"})
    public record OverloadPeriod(
            @JsonProperty(required = true) String resource,
            @JsonProperty(required = true) double from,
            @JsonProperty(required = true) Double to,

            @JsonProperty("hot-row") @JsonInclude(JsonInclude.Include.NON_NULL)
            String hotRow) {}

    /**
     * The response of the cluster to one surge.
     *
     * @param fault the id of the {@code load} fault
     * @param at the start of the surge in seconds
     * @param catchUp the time from its start to the end of its last overload; 0 without an overload, and null if the surge or the run
     *     ended first
     */
    @JsonPropertyOrder({"fault", "at", "catch-up"})
    public record SurgeResponse(
            @JsonProperty(required = true) String fault,
            @JsonProperty(required = true) double at,

            @JsonProperty(value = "catch-up", required = true)
            Double catchUp) {}
}
