package dsqlsim.world;

/**
 * A factor by which a fault makes the work of a node take longer, until a time.
 *
 * @param factor how many times as long work takes
 * @param diskOnly whether that is true of its disk alone
 * @param endsAt when it heals, in nanoseconds: what is left of a piece of work then goes faster
 */
public record Slowdown(double factor, boolean diskOnly, long endsAt) {}
