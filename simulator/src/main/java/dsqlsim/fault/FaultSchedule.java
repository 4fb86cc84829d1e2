package dsqlsim.fault;

import dsqlsim.architecture.Topology;
import dsqlsim.fault.Action.Healing;
import dsqlsim.kernel.Randomness;
import dsqlsim.ledger.Settings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/** Every injection of a run, worked out before it begins. */
public final class FaultSchedule {
    private FaultSchedule() {}

    /**
     * The injections of all faults in order of time; faults of one instant in the scenario's order. What is random is a
     * function of the seed and the fault's id.
     *
     * @param durationNanos end of the run; nothing is injected at or after it
     */
    public static List<Occurrence> of(
            List<Fault> faults, Topology topology, Settings settings, long seed, long durationNanos) {
        List<Occurrence> occurrences = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            repeat(i, faults.get(i), topology, settings, seed, durationNanos, occurrences);
        }
        occurrences.sort(Comparator.comparingLong(each -> each.at));
        return occurrences;
    }

    private static void repeat(
            int index,
            Fault fault,
            Topology topology,
            Settings settings,
            long seed,
            long end,
            List<Occurrence> occurrences) {
        long key = Randomness.key(Randomness.key(seed, "fault"), fault.id());
        for (int n = 0; n < fault.count(); n++) {
            long at = fault.atNanos() + n * fault.everyNanos();
            if (at >= end) {
                return;
            }
            long lasts = fault.lasts() ? Long.MAX_VALUE - end : fault.forNanos();
            for (Action.InjectionStep step :
                    fault.action().steps(topology, settings, Randomness.key(key, n), Math.min(lasts, end - at))) {
                boolean whole = step.action() == fault.action();
                long begin = at + step.afterNanos();
                long until =
                        whole ? (fault.lasts() ? Occurrence.NEVER : at + fault.forNanos()) : begin + step.lastsNanos();
                if (begin < end) {
                    occurrences.add(new Occurrence(
                            index, step.action().sampled(settings, Randomness.key(key, begin)), begin, until));
                }
            }
        }
    }

    /** One injection of a fault in one run, and its healing. */
    public static final class Occurrence {
        /** {@link #until} of an injection that is never healed. */
        public static final long NEVER = Long.MAX_VALUE;

        /** Index of the fault in the scenario. */
        public final int fault;
        /** The action that is injected. */
        public final Action action;
        /** Simulated time of the injection in nanoseconds. */
        public final long at;
        /** Simulated time of the healing in nanoseconds, or {@link #NEVER}. */
        public final long until;

        private Healing healing;

        Occurrence(int fault, Action action, long at, long until) {
            this.fault = fault;
            this.action = action;
            this.at = at;
            this.until = until;
        }

        /** Injects it. To be called once, at {@link #at}. */
        public void begin(RunningSystem system) {
            healing = action.begin(system);
        }

        /** Injects it at other places. */
        public void begin(RunningSystem system, UnaryOperator<Target> places) {
            healing = action.moved(places).begin(system);
        }

        /** Heals it. To be called once, at {@link #until}. */
        public void end() {
            healing.heal();
            healing = Healing.NOTHING;
        }
    }
}
