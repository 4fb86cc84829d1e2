package dsqlsim.measure.downtime;

import dsqlsim.measure.outage.SeriesId;
import dsqlsim.report.OpenQuestions.RtoDoubt;

/**
 * A reason why a run does not show whether a fault met its RTO objective. {@link DoubtText} words it.
 *
 * @param series the series that raised it; null if it concerns all
 * @param amount a time in nanoseconds, unless the kind states another meaning; 0 if the kind has none
 */
record DowntimeDoubt(DoubtKind kind, SeriesId series, double amount) {
    boolean isSilence() {
        return switch (kind) {
            case ALL_SILENT, SERIES_SILENT, SILENT_BEFORE_OUTAGE, SILENT_AFTER_OUTAGE, UNRESOLVED_END -> true;
            default -> false;
        };
    }

    /** Returns the kind that a result states. */
    RtoDoubt group() {
        return switch (kind) {
            case ENDED_AFTER_FAULT, ENDED_WHILE_DOWN, ENDED_WHILE_DEGRADED, ENDED_IN_OUTAGE, ENDED_AFTER_OUTAGE ->
                RtoDoubt.TOO_SHORT;
            case UNDECIDED_SHARE -> RtoDoubt.UNDECIDED_SHARE;
            default -> RtoDoubt.OTHER;
        };
    }

    enum DoubtKind {
        /** No transaction met the fault. */
        NO_REQUEST,
        /** No client sent a request for a time after an injection. */
        ALL_SILENT,
        /** The series sent no request for a time, which covers an injection. */
        SERIES_SILENT,
        /** The outage may have begun in a silence between the injection and the first request. */
        SILENT_BEFORE_OUTAGE,
        /** The outage may have ended in a silence before the next served request. */
        SILENT_AFTER_OUTAGE,
        /** The downtime exceeds the objective only by time that no request resolves: the ends of its outages, or pauses in them. */
        UNRESOLVED_END,
        /** The outage may have ended in a silence before the end of the run. */
        SILENT_AT_END,
        /** The run ended a time after the injection, too early to show an outage. */
        ENDED_AFTER_FAULT,
        /** The run ended a time after the injection, while service was down. */
        ENDED_WHILE_DOWN,
        /** The run ended a time after the injection, while some requests failed. */
        ENDED_WHILE_DEGRADED,
        /** The run ended a time into an outage that did not start with the last injection. */
        ENDED_IN_OUTAGE,
        /** The run ended a time after a long outage, which may only have paused. */
        ENDED_AFTER_OUTAGE,
        /** A lasting fault kept causing outages, so a longer run would add downtime. */
        RECURRING,
        /** The outage exceeds the objective only in a part that another fault may explain. The amount is that fault's index. */
        SHARED,
        /** More requests were unserved than the objective allows, but not significantly more than usual. The amount is their share. */
        UNDECIDED_SHARE,
        /** A shard had no leader for longer than an objective below a second, but too few requests waited for it. */
        UNSEEN_PAUSE,
        /** Most requests are unserved without any fault, or soon will be. */
        FAILING_BEFORE
    }
}
