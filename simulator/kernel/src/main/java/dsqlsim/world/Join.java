package dsqlsim.world;

import dsqlsim.kernel.Simulation;

/**
 * A set of answers that a node waits for together. All but one may {@linkplain Simulation#ahead run ahead}, and the remaining
 * one takes the turn of the last arrival.
 *
 * @deprecated Running events ahead saves no measurable time. Count the answers in their handler.
 */
@Deprecated
public final class Join {
    private final World world;
    private int missing;
    /** Answers that arrive before this time may run ahead. */
    private long until;
    /** The turn of the last to arrive of those that did. */
    private long lastArrival;

    private long lastRank;

    public Join(World world) {
        this.world = world;
    }

    /** From now on it waits for so many answers, and does not look which have come before a timeout in nanoseconds. */
    public void expect(int answers, long timeout) {
        missing = answers;
        until = world.now() + Math.min(world.quietUntil() - world.now(), timeout);
        lastArrival = -1;
    }

    /** Lets one of the answers arrive at a time. */
    public void schedule(Message<?> answer, long arrival) {
        Simulation simulation = world.simulation();
        if (--missing > 0 && arrival < until && simulation.mayRunAhead(arrival)) {
            long rank = simulation.ahead(arrival, answer);
            if (arrival >= lastArrival) {
                lastArrival = arrival;
                lastRank = rank;
            }
            return;
        }
        until = 0; // With one in the queue, any other may be the last to arrive.
        if (arrival < lastArrival) {
            simulation.inTurnOf(lastArrival, lastRank, answer);
        } else {
            simulation.at(arrival, answer);
        }
    }
}
