package dsqlsim.measure;

/**
 * A period in which too few requests of a series were served. Times are in nanoseconds.
 *
 * @param to {@link FaultWindows#NEVER} if it had not ended when the run did
 * @param lastEvidence the last time at which a request was seen to be unserved
 * @param unserved the share of requests that failed or were late
 * @param failed the share of requests that never succeeded
 * @param hungClients the largest number of closed-loop clients that waited at the same time
 */
record ServiceOutage(long from, long to, long lastEvidence, double unserved, double failed, int hungClients) {
    boolean ended() {
        return to != FaultWindows.NEVER;
    }

    /** The length; {@link FaultWindows#NEVER} if it did not end. */
    long nanos() {
        return ended() ? to - from : FaultWindows.NEVER;
    }

    /** The length up to the end of the run. */
    long nanosUntil(long runEnd) {
        return Math.min(to, runEnd) - from;
    }

    /** The part from a time on. */
    ServiceOutage since(long time) {
        return startingAt(Math.max(from, time));
    }

    ServiceOutage startingAt(long time) {
        return new ServiceOutage(time, to, lastEvidence, unserved, failed, hungClients);
    }
}
