package dsqlsim.scenario.internal;

import dsqlsim.architecture.Architecture;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.Operate;
import dsqlsim.fault.Restore;
import dsqlsim.fault.internal.FaultTraits;
import dsqlsim.ledger.internal.AssumedValue;
import dsqlsim.scenario.Scenario;
import dsqlsim.surroundings.Order;
import dsqlsim.surroundings.Order.ScheduledOrder;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Derives the disruption type of a failover or switchover. It is {@code infrastructure} if the order stays in the primary region, and
 * {@code region} if it can move the primary or is a failback.
 */
public final class OrderTypes {
    public static final List<String> PROMOTIONS = List.of("failover", "switchover");

    private final Scenario scenario;
    private final List<ScheduledOrder> steps;
    private final String primary;

    public OrderTypes(Scenario scenario) {
        this.scenario = scenario;
        steps = scenario.around().operations();
        primary = scenario.topology().places().fullRegionNames().get(0);
    }

    /** Returns the type that a fault has without the key {@code disruption}. */
    public Disruption of(Fault fault) {
        if (!(fault.action() instanceof Operate order)) {
            return fault.action().disruption();
        }
        long last = fault.atNanos() + (fault.count() - 1L) * fault.everyNanos() + order.decisionNanos();
        return type(isLocal(orderOf(fault)) && !canHaveMoved(last, step -> true));
    }

    /** Returns the type of a monitor's order. */
    public Disruption of(Order order) {
        return type(isLocal(order) && !canHaveMoved(Long.MAX_VALUE, step -> true));
    }

    /** Returns the type of an operation. One that waits for another can run at any later time. */
    public Disruption of(ScheduledOrder step) {
        long latest = step.after() == null ? step.atNanos() : Long.MAX_VALUE;
        return type(isLocal(step.order()) && !canHaveMoved(latest, other -> !waitsFor(other, step)));
    }

    /** Returns the scenario in which some faults have their derived type. */
    public Scenario deriving(Predicate<Fault> chosen) {
        return scenario.facing(scenario.faults().stream()
                .map(each -> chosen.test(each) ? withType(each, of(each)) : each)
                .toList());
    }

    private static Fault withType(Fault fault, Disruption type) {
        return new Fault(
                fault.id(),
                fault.kind(),
                fault.atNanos(),
                fault.forNanos(),
                fault.everyNanos(),
                fault.count(),
                type,
                fault.action(),
                fault.line());
    }

    /** A file that limits only regional disruptions means that limit for its failovers, which nothing else would judge. */
    private Disruption type(boolean stays) {
        boolean onlyRegional = isLimited(Disruption.REGION) && !isLimited(Disruption.INFRASTRUCTURE);
        return stays && !onlyRegional ? Disruption.INFRASTRUCTURE : Disruption.REGION;
    }

    private boolean isLimited(Disruption type) {
        return scenario.objectives().stream()
                .anyMatch(each -> each.disruption() == type && (each.rtoNanos() >= 0 || each.rpoNanos() >= 0));
    }

    private boolean isLocal(Order order) {
        return PROMOTIONS.contains(order.action())
                && primary.equals(order.parameters().get("to"));
    }

    /** Returns true if the primary can have left its region by a time. A monitor can act once its reaction time can have passed. */
    private boolean canHaveMoved(long nanos, Predicate<ScheduledOrder> canPrecede) {
        return scenario.around().monitors().stream()
                        .anyMatch(each -> each.order() != null
                                && each.reaction().cdf((double) nanos + 0.5) > 0
                                && moves(each.order()))
                || steps.stream()
                        .anyMatch(each -> each.atNanos() <= nanos && canPrecede.test(each) && moves(each.order()))
                || scenario.faults().stream()
                        .anyMatch(each ->
                                each.atNanos() + FaultTraits.decisionNanos(each.action()) <= nanos && moves(each));
    }

    /** The operators of a self-managed database replace a lost region without an order. */
    private boolean moves(Fault fault) {
        Order order = orderOf(fault);
        return order != null
                ? moves(order)
                : scenario.topology().design().selfOperated()
                        && hasCopies()
                        && fault.action().disruption() == Disruption.REGION;
    }

    private boolean moves(Order order) {
        String to = order.parameters().get("to");
        if (order.action().equals(Restore.NAME)) {
            return to == null ? hasCopies() : !to.equals(primary);
        }
        Architecture design = scenario.topology().design();
        return PROMOTIONS.contains(order.action())
                && !isLocal(order)
                && (design.span().several() || design.selfOperated());
    }

    /** Returns true if another region has backups. */
    private boolean hasCopies() {
        return scenario.topology().design().selfOperated()
                ? scenario.topology().places().fullRegions() > 1
                        && value("self-managed.backup-place").equals("other-region")
                : !value("backup.copy-to").equals("none");
    }

    /** Reads a parameter without listing it among those that the run uses. */
    private String value(String id) {
        return AssumedValue.bare(scenario.settings().written(id));
    }

    private boolean waitsFor(ScheduledOrder step, ScheduledOrder earlier) {
        return step.after() != null
                && (step.after().equals(earlier.id())
                        || steps.stream().anyMatch(each -> step.after().equals(each.id()) && waitsFor(each, earlier)));
    }

    /** Returns the order that a fault gives; null if it gives none. */
    private static Order orderOf(Fault fault) {
        if (fault.action() instanceof Operate order) {
            return new Order(order.what(), Map.of("to", order.to().region()));
        }
        return fault.action() instanceof Restore restore ? new Order(Restore.NAME, restore.parameters()) : null;
    }
}
