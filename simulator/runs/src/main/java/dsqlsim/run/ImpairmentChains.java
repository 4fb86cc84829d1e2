package dsqlsim.run;

import dsqlsim.fault.FaultSchedule.Occurrence;
import dsqlsim.fault.Impair;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the equal impairments of links that follow each other without a break. Such a chain acts as one longer fault: it keeps its
 * flows and its random samples, and a retransmission can be lost until the chain ends.
 */
final class ImpairmentChains {
    /** One or more injections. The fault and the number of the first one select the random samples. */
    static final class Chain {
        final int fault;
        final long injection;
        long untilNanos;

        private Chain(int fault, long injection, long untilNanos) {
            this.fault = fault;
            this.injection = injection;
            this.untilNanos = untilNanos;
        }
    }

    private record ChainEnd(String impairment, long atNanos) {}

    private final Map<Occurrence, Chain> chains = new IdentityHashMap<>(); // Looked up, never iterated.

    /** The injections must be in the order of time. */
    ImpairmentChains(List<Occurrence> injections) {
        Map<ChainEnd, Chain> ends = new HashMap<>();
        Map<Integer, Long> counts = new HashMap<>();
        for (Occurrence each : injections) {
            long number = counts.merge(each.fault, 1L, Long::sum) - 1;
            if (each.action instanceof Impair) {
                Chain continued = ends.remove(new ChainEnd(each.action.describe(), each.at));
                Chain chain = continued == null ? new Chain(each.fault, number, each.until) : continued;
                chain.untilNanos = each.until;
                ends.put(new ChainEnd(each.action.describe(), each.until), chain);
                chains.put(each, chain);
            }
        }
    }

    /** Returns the chain of an injection with a given number. An injection of another kind is a chain of its own. */
    Chain of(Occurrence injection, long number) {
        return chains.getOrDefault(injection, new Chain(injection.fault, number, injection.until));
    }
}
