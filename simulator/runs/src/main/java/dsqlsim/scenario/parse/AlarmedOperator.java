package dsqlsim.scenario.parse;

import dsqlsim.fault.Fault;
import dsqlsim.fault.Operate;
import dsqlsim.fault.ResponseRule;
import dsqlsim.fault.ResponseRule.PossibleCause;
import dsqlsim.fault.Restore;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.Surroundings;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order;
import dsqlsim.text.Durations;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the operator of a self-managed database from acting before the file's alarm or timed order. The operator's time would otherwise
 * count from the failure, and the file's own response would have no effect.
 */
public final class AlarmedOperator {
    private static final String DETECT = "self-managed.detect";
    private static final String DECISION_TIME = "compare.decision-time";
    private static final List<String> RECOVERIES = List.of(Restore.NAME, "failover");

    private AlarmedOperator() {}

    /** Returns the settings, with the usual time from a failure to the file's first recovery step as the default detection time. */
    static Settings fit(Settings settings, Surroundings around, List<Fault> faults) {
        if (statesOwnTimes(settings)) {
            return settings;
        }
        boolean stated = settings.overridden(DECISION_TIME);
        // A response that is due before the operator even notices the failure needs no protection.
        long earliest = stated
                ? settings.nanos(DECISION_TIME)
                : settings.remembering().distribution(DETECT).median();
        if (earliest == 0 && !stated) {
            return settings;
        }
        Stream<Long> alarms = around.monitors().stream()
                .filter(each -> each.order() != null)
                .flatMap(each ->
                        recoveries(around, each.name(), each.order()).map(delay -> delay + reactionNanos(each)));
        Stream<Long> slowestOrder =
                orderDelays(around, faults).filter(nanos -> nanos > earliest).max(Long::compare).stream();
        return Stream.concat(alarms, slowestOrder)
                .min(Long::compare)
                .filter(nanos -> stated || nanos > earliest)
                .map(nanos -> settings.withDefault(DETECT, Durations.format(Math.ceil(nanos / 1e9) * 1e9)))
                .orElse(settings);
    }

    /** Returns the settings of a scenario for other faults than its own, to which its timed orders do not respond. */
    public static Settings withoutTimedOrders(Scenario scenario) {
        Settings settings = scenario.settings();
        if (statesOwnTimes(settings) || settings.hasLedgerDefault(DETECT)) {
            return settings;
        }
        String usual = settings.overridden(DECISION_TIME)
                ? "0ms"
                : Ledger.find(DETECT).orElseThrow().standard(scenario.preset(), false);
        return fit(settings.withDefault(DETECT, usual), scenario.around(), List.of());
    }

    private static boolean statesOwnTimes(Settings settings) {
        return settings.overridden(DETECT) || settings.overridden("self-managed.decide");
    }

    /** Returns the delay of each timed recovery step after the outage to which it responds. */
    private static Stream<Long> orderDelays(Surroundings around, List<Fault> faults) {
        List<PossibleCause> causes = IntStream.range(0, faults.size())
                .filter(i -> !ResponseRule.ACTIONS.contains(faults.get(i).kind()))
                .mapToObj(i -> PossibleCause.of(i, faults.get(i)))
                .toList();
        Stream<Long> ofOperations = around.operations().stream()
                .filter(each -> each.after() == null)
                .flatMap(each -> recoveries(around, each.id(), each.order()).map(delay -> delay + each.atNanos()));
        Stream<Long> ofFaults = faults.stream()
                .filter(each -> RECOVERIES.contains(each.kind()))
                .map(each -> each.atNanos()
                        + switch (each.action()) {
                            case Operate order -> order.decisionNanos();
                            case Restore order -> order.decisionNanos();
                            default -> 0L;
                        });
        return Stream.concat(ofOperations, ofFaults)
                .flatMap(at -> new ResponseRule(Restore.NAME, at, true)
                                .cause(causes, -1, _ -> false)
                                .filter(PossibleCause::strikesComponents)
                                .map(cause -> at - cause.atNanos())
                                .stream());
    }

    /** Returns the delays from an order to the recovery steps among it and its successors. */
    private static Stream<Long> recoveries(Surroundings around, String id, Order order) {
        return RECOVERIES.contains(order.action())
                ? Stream.of(0L)
                : around.operations().stream()
                        .filter(each -> id != null && id.equals(each.after()))
                        .flatMap(each ->
                                recoveries(around, each.id(), each.order()).map(delay -> delay + each.delayNanos()));
    }

    private static long reactionNanos(MonitorSpec monitor) {
        return monitor.everyNanos()
                + monitor.alarm().breaching() * monitor.alarm().periodNanos()
                + monitor.alarm().delayNanos()
                + monitor.notification().median()
                + monitor.reaction().median();
    }
}
