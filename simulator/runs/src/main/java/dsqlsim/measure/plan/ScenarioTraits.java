package dsqlsim.measure.plan;

import dsqlsim.kernel.TimerLog;
import dsqlsim.txn.Attempt;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.ToLongFunction;

/**
 * The facts of a scenario that explain an outage and decide which remedies are left.
 *
 * @param clients by workload; empty if they are unknown
 * @param faultRegions by fault, the index of the only region that it affects, or -1
 * @param rowNames the name of a row, such as {@code promotion(1)}
 * @param singleRegion true if the architecture runs in one region, however many the scenario lists
 * @param faultPeriods by fault, the nanoseconds between its occurrences, or 0 if it does not repeat
 * @param mildFaults true for the index of a load or a slight degradation
 * @param fluctuatingFaults true for the index of a fault whose outage can pause without a recovery
 * @param slowingFaults true for the index of a fault that injects slowness
 * @param surges true for the index of a fault that raises or concentrates the load
 * @param roundTripNanos the round trip between the regions of a successful attempt's client and server; 0 within one region
 * @param timers the recovery timers that the run starts
 */
public record ScenarioTraits(
        List<ClientTraits> clients,
        List<Integer> faultRegions,
        IntFunction<String> rowNames,
        boolean singleRegion,
        List<Long> faultPeriods,
        IntPredicate mildFaults,
        IntPredicate fluctuatingFaults,
        IntPredicate slowingFaults,
        IntPredicate surges,
        ToLongFunction<Attempt> roundTripNanos,
        TimerLog timers) {
    public static final ScenarioTraits UNKNOWN = new ScenarioTraits(
            List.of(),
            List.of(),
            row -> "row " + row,
            false,
            List.of(),
            fault -> false,
            fault -> false,
            fault -> false,
            fault -> false,
            attempt -> 0,
            new TimerLog(() -> 0));

    /**
     * The behaviour of a workload's clients.
     *
     * @param home the index of the region whose endpoint they use in normal operation
     * @param needsPrimaryAtHome true if their writes fail there while another region has the primary
     */
    public record ClientTraits(
            int home, boolean failsOver, boolean retries, boolean keepsReadOnly, boolean needsPrimaryAtHome) {}
}
