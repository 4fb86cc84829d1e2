package dsqlsim.measure;

/** An interval of simulated time in nanoseconds. {@code to} is {@link FaultWindows#NEVER} if it outlasts the run. */
record Period(long from, long to) {
    /** The length; {@link FaultWindows#NEVER} if it did not end. */
    long nanos() {
        return to == FaultWindows.NEVER ? FaultWindows.NEVER : to - from;
    }

    boolean overlaps(Period other) {
        return from < other.to && other.from < to;
    }
}
