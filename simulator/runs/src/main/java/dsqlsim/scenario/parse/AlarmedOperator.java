package dsqlsim.scenario.parse;

import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario.Surroundings;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order;
import dsqlsim.text.Durations;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps the operator of a self-managed database from acting before the file's alarm. A stated decision time counts from that alarm. It
 * would otherwise count from the failure, and the alarm would have no effect.
 */
final class AlarmedOperator {
    private static final String DETECT = "self-managed.detect";

    private AlarmedOperator() {}

    /** Returns the settings, with the usual time from a failure to the first alarm's recovery step as the default detection time. */
    static Settings fit(Settings settings, Surroundings around) {
        if (!settings.overridden("compare.decision-time")
                || settings.overridden(DETECT)
                || settings.overridden("self-managed.decide")) {
            return settings;
        }
        return around.monitors().stream()
                .filter(each -> each.order() != null)
                .flatMap(
                        each -> recoveries(around, each.name(), each.order()).map(delay -> delay + reactionNanos(each)))
                .min(Long::compare)
                .map(nanos -> settings.withDefault(DETECT, Durations.format(Math.ceil(nanos / 1e9) * 1e9)))
                .orElse(settings);
    }

    /** Returns the delays from an order to the recovery steps among it and its successors. */
    private static Stream<Long> recoveries(Surroundings around, String id, Order order) {
        return List.of("restore", "failover").contains(order.action())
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
