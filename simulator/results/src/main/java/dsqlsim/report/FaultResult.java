package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The effects of one fault, as clients saw them. An operation such as a failover that responds to no fault is listed as a fault.
 *
 * @param id the id of the fault
 * @param kind the kind of the fault, such as {@code region-outage}
 * @param description what it was in a few words, such as {@code us-east-2 isolated}
 * @param disruption {@code application}, {@code infrastructure}, {@code zone} or {@code region}
 * @param at the second of the first injection
 * @param healed the second of the last repair; null if the run ended first, and in a drill
 * @param windows every injection of a fault that repeats; empty when there is just the one
 * @param rto the recovery time of each client region and operation, for the workload that was hit worst; unknown recovery times are
 *     left out
 * @param endpointRto the recovery time of each regional endpoint and operation. Each attempt is a request, and an abort counts as
 *     served.
 * @param rpo the data loss
 * @param objective the limits and their verdicts; null if no objective covers the fault, if it responds to another fault, or if it had no
 *     effect and another fault tests the same objective
 * @param workloadRto the recovery time of each workload and operation
 * @param degraded partial failures that are no outage because the required share of requests was still served
 * @param rtoUnknown the reason why the run cannot determine the RTO, as a lower-case clause; null if it can
 * @param failingBefore the share of requests that are unserved without any fault; null unless the load fails there
 * @param unjudged a sentence that explains why no objective covers this fault's outage or data loss; null if the run does not fail
 *     for that reason
 * @param mistake the state of a bad write or dropped table at the end of the run; null for other faults
 * @param noEffect the reason why the fault did not act on the architecture, as a lower-case clause; null if it did, and in older files
 * @param detail findings that qualify the RTO and RPO; null if there are none, and in older files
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
    "objective",
    "workload-rto",
    "degraded",
    "rto-unknown",
    "failing-before",
    "unjudged",
    "mistake",
    "no-effect",
    "detail"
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
        @JsonProperty(required = true) ObjectiveResult objective,

        @JsonProperty("workload-rto") @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<RecoveryTime> workloadRto,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RecoveryTime> degraded,

        @JsonProperty("rto-unknown") @JsonInclude(JsonInclude.Include.NON_NULL)
        String rtoUnknown,

        @JsonProperty("failing-before") @JsonInclude(JsonInclude.Include.NON_NULL)
        Double failingBefore,

        @JsonInclude(JsonInclude.Include.NON_NULL) String unjudged,
        @JsonInclude(JsonInclude.Include.NON_NULL) MistakeResult mistake,

        @JsonProperty("no-effect") @JsonInclude(JsonInclude.Include.NON_NULL)
        String noEffect,

        @JsonInclude(JsonInclude.Include.NON_NULL) FaultDetail detail) {

    public FaultResult {
        windows = Frozen.list(windows);
        rto = Frozen.list(rto);
        endpointRto = Frozen.list(endpointRto);
        workloadRto = Frozen.list(workloadRto);
        degraded = Frozen.list(degraded);
        detail = FaultDetail.NONE.equals(detail) ? null : detail;
    }

    /** Returns an empty builder. */
    public static FaultResultBuilder builder() {
        return new FaultResultBuilder();
    }

    /** Returns a builder that holds every component of this record. */
    public FaultResultBuilder toBuilder() {
        return new FaultResultBuilder(this);
    }

    /** The same with other recovery times for users. */
    public FaultResult with(List<RecoveryTime> times) {
        return toBuilder().rto(times).build();
    }

    /** The same with the state of its mistake. */
    public FaultResult withMistake(MistakeResult state) {
        return toBuilder().mistake(state).build();
    }

    /** Returns this fault with a changed {@link #detail}. Its verdict stays until {@link VerdictRules#faults} judges it again. */
    public FaultResult withDetail(UnaryOperator<FaultDetailBuilder> change) {
        return toBuilder().detail(change.apply(findings().toBuilder()).build()).build();
    }

    /** Returns this fault with a further gap in its evidence. A fault without an objective has no evidence, and is unchanged. */
    public FaultResult withGap(EvidenceGap gap) {
        return objective == null
                ? this
                : withDetail(each -> each.evidence(detail.evidence().with(gap)));
    }

    /** Returns this fault with a doubt about one half of its objective, or without one for null. */
    public FaultResult withDoubt(LimitForm half, RunDoubt doubt) {
        FaultEvidence old = detail.evidence();
        return withDetail(each -> each.evidence(
                half == LimitForm.RTO ? old.withDoubts(doubt, old.rpoDoubt()) : old.withDoubts(old.rtoDoubt(), doubt)));
    }

    /** Returns this fault with the evidence that its outage never ends. It must have an objective. */
    public FaultResult withEndlessOutage() {
        return withDetail(
                each -> each.evidence(detail.evidence().withRto(MeasuredRange.exactly(Double.POSITIVE_INFINITY))));
    }

    /** The same fault if it did not act on the architecture. {@code reason} is a lower-case clause. */
    public FaultResult withoutEffect(String reason) {
        return toBuilder().noEffect(reason).build();
    }

    /** Returns the {@link #detail}, or {@link FaultDetail#NONE} if there is none. */
    public FaultDetail findings() {
        return detail == null ? FaultDetail.NONE : detail;
    }

    /** Returns the second from which the downtime counts. */
    public double rtoStart() {
        return findings().rtoFrom() == null ? at : findings().rtoFrom();
    }

    /** Returns the RTO with its kind. An older file gives only a lower bound for an outage without an end. */
    public Extent downtime() {
        if (findings().downtime() != null) {
            return findings().downtime();
        }
        double longest = 0;
        for (RecoveryTime each : rto) {
            double observed = each.downtime == null ? 0 : each.downtime.total();
            longest = Math.max(longest, each.seconds == null ? observed : each.seconds);
        }
        return Extent.of(longest, rtoUnknown == null && rto.stream().allMatch(each -> each.seconds != null));
    }

    /** Returns the span of the commits that the fault lost or could have lost, with its kind. */
    public Extent dataLoss() {
        if (findings().dataLoss() != null) {
            return findings().dataLoss();
        }
        if (rpo.seconds == null || rpo.allUnavailable || leavesDamage()) {
            return Extent.of(rpo.lostSeconds == null ? 0 : rpo.lostSeconds, false);
        }
        RpoExposure exposure = findings().exposure();
        return Extent.of(Math.max(rpo.seconds, exposure == null ? 0 : exposure.seconds()), true);
    }

    /** Returns this fault with another downtime and data loss. Null derives a value from the other figures. */
    public FaultResult withExtents(Extent downtime, Extent dataLoss) {
        return withDetail(each -> each.downtime(downtime).dataLoss(dataLoss));
    }

    /** True if the fault is a bad write or dropped table that no restore has undone. */
    public boolean leavesDamage() {
        return mistake != null && mistake.lasts();
    }

    /** The same, judged otherwise. */
    public FaultResult judged(ObjectiveResult other) {
        return toBuilder().objective(other).build();
    }

    /**
     * One injection of a fault.
     *
     * @param at the second of the injection
     * @param healed the second of the repair; null if the fault lasts to the end
     */
    public record FaultWindow(
            @JsonProperty(required = true) double at,
            @JsonProperty(required = true) Double healed) {}

    /**
     * The objective of a fault, with its verdicts.
     *
     * @param rto the allowed downtime in seconds; null if not stated
     * @param rpo the allowed data loss in seconds; null if not stated
     * @param within an operation that takes so many seconds longer than usual still counts as served
     * @param verdict the verdict on both limits
     * @param rtoVerdict the verdict on the RTO; null if no RTO is stated
     * @param rpoVerdict the verdict on the RPO; null if no RPO is stated
     * @param served the share of requests that must be served; null in older files
     */
    @JsonPropertyOrder({"rto", "rpo", "within", "served", "verdict", "rto-verdict", "rpo-verdict"})
    public record ObjectiveResult(
            @JsonProperty(required = true) Double rto,
            @JsonProperty(required = true) Double rpo,
            Double within,
            @JsonProperty(required = true) Verdict verdict,
            @JsonProperty("rto-verdict") Verdict rtoVerdict,
            @JsonProperty("rpo-verdict") Verdict rpoVerdict,
            @JsonInclude(JsonInclude.Include.NON_NULL) Double served) {

        /** Returns an objective that {@link VerdictRules#faults} has not judged yet. Its verdict is unknown until then. */
        public static ObjectiveResult stated(Double rto, Double rpo, Double within, Double served) {
            return new ObjectiveResult(rto, rpo, within, Verdict.UNKNOWN, null, null, served);
        }

        /** One objective over all replications, which breach it if any does. */
        public static ObjectiveResult over(List<ObjectiveResult> runs) {
            ObjectiveResult first = runs.get(0);
            return new ObjectiveResult(
                    first.rto,
                    first.rpo,
                    first.within,
                    worst(runs, ObjectiveResult::verdict),
                    worst(runs, ObjectiveResult::rtoVerdict),
                    worst(runs, ObjectiveResult::rpoVerdict),
                    first.served);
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
     * @param lost the acknowledged commits that no component holds
     * @param unavailable the acknowledged commits that only a failed component held, including those that came back
     * @param seconds the RPO: the time span of the commits that are lost, overwritten or still unavailable; 0 without any. It is a lower
     *     bound if {@code allUnavailable}, and null if a drill could not read its writes back
     * @param allUnavailable whether no working copy of the data existed when the run ended
     * @param transactions the first 100 lost transactions
     * @param stillUnavailable the commits that were still unavailable when the run ended
     * @param overwritten how many acknowledged writes were silently overwritten because the fault delayed replication
     * @param lostSeconds the time span of the lost commits alone
     * @param diverged how many of the overwritten writes still exist, and will be discarded when replication resumes; left out if 0
     */
    @JsonPropertyOrder({
        "lost",
        "unavailable",
        "seconds",
        "all-unavailable",
        "still-unavailable",
        "overwritten",
        "diverged",
        "lost-seconds",
        "transactions"
    })
    public record RecoveryPoint(
            @JsonProperty(required = true) long lost,
            @JsonProperty(required = true) long unavailable,
            @JsonProperty(required = true) Double seconds,

            @JsonProperty("all-unavailable") boolean allUnavailable,

            @JsonProperty(required = true) List<LostTransaction> transactions,
            @JsonProperty("still-unavailable") long stillUnavailable,
            long overwritten,
            @JsonProperty("lost-seconds") Double lostSeconds,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long diverged) {

        public RecoveryPoint {
            transactions = Frozen.list(transactions);
            lostSeconds =
                    lostSeconds == null ? seconds : lostSeconds; // In older files, seconds covers lost commits only.
        }
    }

    /**
     * An acknowledged commit that cannot be found any more.
     *
     * @param id the id of the attempt in the exported history
     * @param workload the name of its workload
     * @param acknowledged seconds at which its client was told that it had committed
     * @param keys the rows that it wrote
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
     * The recovery time (RTO) after a fault, for one region and one kind of operation.
     *
     * @param region the region of the clients, or of the endpoint
     * @param operation {@code read}, {@code write} or {@code connect}
     * @param from the second at which the longest outage began, which can be long after the injection; left out without an outage, and in
     *     older files
     * @param seconds the downtime; 0 without an outage, and null if the run ended during it
     * @param recovered whether service was back before the run ended
     * @param parts the seconds of each recovery phase in order, such as {@code detect}, {@code evict} and {@code elect}; they add up to the
     *     downtime. It is empty if the outage did not end
     * @param slower the latency of served operations before and during the fault
     * @param range the range of the downtime over the seeds and the unpublished parameters; left out unless it was requested
     * @param goodWithin a typical operation counts as served if it succeeds within this many seconds; null in some older files
     * @param workload the workload of an entry in {@code workload-rto} or {@code degraded}; in {@code rto}, the one that was hit worst. It
     *     is null for endpoints, for regions without an outage, and if the figures are only those of the whole region
     * @param downtime the details of the outage; null without one, and in older files
     */
    @JsonPropertyOrder({
        "region",
        "operation",
        "workload",
        "from",
        "seconds",
        "recovered",
        "parts",
        "good-within",
        "slower",
        "downtime",
        "range"
    })
    public record RecoveryTime(
            @JsonProperty(required = true) String region,
            @JsonProperty(required = true) String operation,
            @JsonInclude(JsonInclude.Include.NON_NULL) Double from,
            @JsonProperty(required = true) Double seconds,
            @JsonProperty(required = true) boolean recovered,
            @JsonProperty(required = true) Map<String, Double> parts,
            Slower slower,
            @JsonInclude(JsonInclude.Include.NON_NULL) RecoveryRange range,
            @JsonProperty("good-within") Double goodWithin,
            @JsonInclude(JsonInclude.Include.NON_NULL) String workload,
            @JsonInclude(JsonInclude.Include.NON_NULL) Downtime downtime) {

        public RecoveryTime {
            slower = slower == null ? new Slower(null, null) : slower; // Missing in the first release's files.
            parts = Frozen.map(parts);
        }

        /** Returns this outage with other findings. It must have a {@link #downtime}. */
        public RecoveryTime explainedBy(OutageEvidence evidence) {
            return new RecoveryTime(
                    region,
                    operation,
                    from,
                    seconds,
                    recovered,
                    parts,
                    slower,
                    range,
                    goodWithin,
                    workload,
                    downtime.with(evidence));
        }

        /** The same with its range. */
        public RecoveryTime ranging(RecoveryRange other) {
            return new RecoveryTime(
                    region, operation, from, seconds, recovered, parts, slower, other, goodWithin, workload, downtime);
        }
    }

    /**
     * The range of a recovery time over the seeds, and over the plausible values of the unpublished parameters behind each phase.
     *
     * @param low the fast end in seconds
     * @param high the slow end in seconds; null if service does not recover with some seed or value
     * @param restsOn the ids of the parameters that moved it, the strongest first
     * @param varied the ids of all parameters that were varied; empty if the range covers only the seeds, and null in older files
     * @param seeds the number of seeds that the range covers; null in older files
     * @param margin the limit of the main assumed wait; only on the longest outage of a fault that meets its RTO objective
     * @param orLess true if {@code low} is the latency margin, and stands for any shorter stall; left out if false
     * @param slowEnd the parameter values whose run gave {@code high}; left out if none did, and up to 0.9.0
     */
    @JsonPropertyOrder({"low", "or-less", "high", "slow-end", "rests-on", "varied", "seeds", "margin"})
    public record RecoveryRange(
            @JsonProperty(required = true) Double low,
            @JsonProperty(required = true) Double high,

            @JsonProperty(value = "rests-on", required = true)
            List<String> restsOn,

            @JsonInclude(JsonInclude.Include.NON_NULL) List<String> varied,
            @JsonInclude(JsonInclude.Include.NON_NULL) Integer seeds,
            @JsonInclude(JsonInclude.Include.NON_NULL) WaitMargin margin,

            @JsonProperty("or-less") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean orLess,

            @JsonProperty("slow-end") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            Map<String, String> slowEnd) {

        public RecoveryRange {
            slowEnd = Frozen.map(slowEnd);
            restsOn = Frozen.list(restsOn);
            varied = varied == null ? null : Frozen.list(varied);
        }

        /** Returns both ends: {@code 1 s or less to 5.3 s}. */
        public String text() {
            return Figures.duration(low)
                    + (orLess ? " or less to " : " to ")
                    + (high == null ? "no recovery" : Figures.duration(high));
        }

        /** Returns both ends with the parameters of the slow one, and says if they include an objective. The objective may be null. */
        public String describe(Double objectiveSeconds) {
            List<String> values = slowEnd.entrySet().stream()
                    .map(each -> Words.settingName(each.getKey()) + " = " + each.getValue())
                    .toList();
            return text()
                    + (values.isEmpty() ? "" : " (the slowest run has " + Words.listed(values) + ")")
                    + against(objectiveSeconds);
        }

        /** Returns a clause if the fast end meets an objective and the slow end misses it. The objective may be null. */
        public String against(Double objectiveSeconds) {
            boolean includes =
                    objectiveSeconds != null && low <= objectiveSeconds && (high == null || high > objectiveSeconds);
            return includes ? ", which includes the objective" : "";
        }

        /** Returns the range with what it covers, as the end of a sentence: {@code 2 s to 61 s over 3 seeds and plausible values}. */
        public String coverage() {
            String over = describe(null) + " over "
                    + (seeds == null ? "" : seeds + " seeds" + (restsOn.isEmpty() ? "" : " and "));
            if (seeds == null || !restsOn.isEmpty()) {
                return over + "plausible parameter values";
            }
            return over
                    + (varied.isEmpty()
                            ? "; no parameter was varied"
                            : "; no assumed parameter changes it much by itself");
        }
    }

    /**
     * The slowdown of operations that succeeded while a fault lasted: the 95th percentile of their time, in seconds.
     *
     * @param before the latency before the first fault
     * @param since the latency from the injection to the repair, outside outages; null if no operation began then
     */
    public record Slower(
            @JsonProperty(required = true) Double before,
            @JsonProperty(required = true) Double since) {}
}
