package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A reason why the figure of an expectation is not final, or verifies nothing. Later versions can add kinds. */
public enum ExpectationDoubt {
    /** The figure is a lower bound of an outage whose end the run does not show. */
    @JsonProperty("no-recovery")
    NO_RECOVERY,
    /** The figure is a lower bound of a duration, because some waits had not ended. */
    @JsonProperty("open-waits")
    OPEN_WAITS,
    /** The figure is a range of shares, because some requests had no outcome. */
    @JsonProperty("open-requests")
    OPEN_REQUESTS,
    /** The figure is a lower bound of a count or a rate. */
    @JsonProperty("open-count")
    OPEN_COUNT,
    /** The run ended too soon to give an RTO. */
    @JsonProperty("too-short")
    TOO_SHORT,
    /** There is no RTO, because a lasting fault still caused outages at the end. */
    @JsonProperty("recurring")
    RECURRING,
    /** There is no RTO, because chance can explain the share of requests that were not served. */
    @JsonProperty("undecided-share")
    UNDECIDED_SHARE,
    /** The expectation rests only on faults that tested nothing. */
    @JsonProperty("untested-fault")
    UNTESTED_FAULT,
    /** The figure is final, but one of the result's {@code doubts} withholds its pass. */
    @JsonProperty("run-doubt")
    RUN_DOUBT;

    /** Returns true if a result with this doubt states a figure of its own run, even without a value. */
    boolean hasFigure() {
        return this != TOO_SHORT && this != RECURRING && this != UNTESTED_FAULT;
    }
}
