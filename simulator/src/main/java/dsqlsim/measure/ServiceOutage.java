package dsqlsim.measure;

/**
 * A period in which too few requests of a series were served. Times are in nanoseconds.
 *
 * @param to {@link FaultWindows#NEVER} if it had not ended when the run did
 * @param lastEvidence the last time at which a request was seen to be unserved
 * @param sample the requests of the period, and those of them that failed or were late
 */
record ServiceOutage(long from, long to, long lastEvidence, Sample sample) {
    boolean ended() {
        return to != FaultWindows.NEVER;
    }

    Period period() {
        return new Period(from, to);
    }

    /** The share of requests that failed or were late. */
    double unserved() {
        return sample.share();
    }

    /** The length; {@link FaultWindows#NEVER} if it did not end. */
    long nanos() {
        return period().nanos();
    }

    /** The length up to the end of the run. */
    long nanosUntil(long runEnd) {
        return Math.min(to, runEnd) - from;
    }
}
