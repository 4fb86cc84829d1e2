package dsqlsim.explore.internal.check;

import dsqlsim.explore.Budget;
import dsqlsim.explore.internal.generator.Draft;
import dsqlsim.fault.Fault;
import dsqlsim.fault.Load;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;

/**
 * Tells what is slow from what stands still: a twin of the run goes on for three times as long, with the same draws. What comes
 * back in it was on its way: a storage replica that replays, a client that waits for its connection's time-out. Only what would
 * never end is a finding.
 */
final class LongerTwin {
    private static final int TIMES = 3;

    private LongerTwin() {}

    static boolean comesBack(String text, Scenario scenario, Budget budget, ControlRuns controls)
            throws InvalidScenario {
        return comesBack(Draft.of(text).put("duration", durationMs(scenario) + "ms"), budget, controls);
    }

    /** How long a twin is. */
    static long durationMs(Scenario scenario) {
        return TIMES * scenario.durationNanos() / 1_000_000;
    }

    /** True if everybody is served at the end of a twin, and nothing else is wrong with it. */
    static boolean comesBack(Draft twin, Budget budget, ControlRuns controls) throws InvalidScenario {
        return controls.run(Checked.read(twin.text()), budget, null)
                .violations()
                .isEmpty();
    }

    /**
     * Tells overload from a protocol that stands still: a twin that is as long as that of {@link LongerTwin} has a fifth of the
     * arrivals once the last fault has healed. What comes back then was only drowning in its clients' retries.
     */
    static final class CalmerTwin {
        private static final String ID = "calm";
        private static final String FACTOR = "x0.2";

        /** So much longer it takes until as many transactions have come. */
        static final int FEWER = 5;

        private CalmerTwin() {}

        /** True if a fault is that calm. */
        static boolean isOne(Fault fault) {
            return fault.id().equals(ID) && fault.action() instanceof Load;
        }

        static boolean comesBack(String text, Scenario scenario, Budget budget, ControlRuns controls)
                throws InvalidScenario {
            long durationMs = LongerTwin.durationMs(scenario);
            Draft twin = Draft.of(text).put("duration", durationMs + "ms");
            calm(twin, LivenessWatch.lastChange(scenario) / 1_000_000, durationMs);
            return LongerTwin.comesBack(twin, budget, controls);
        }

        /** Reduces the load to a fifth for an interval. */
        static void calm(Draft draft, long fromMs, long toMs) {
            Object load = Draft.entries("factor", FACTOR);
            draft.list("faults")
                    .add(Draft.entries("id", ID, "at", fromMs + "ms", "for", toMs - fromMs + "ms", "load", load));
        }
    }
}
