package dsqlsim.scenario;

import dsqlsim.architecture.Architecture;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTraits;
import dsqlsim.fault.Operate;
import dsqlsim.fault.Restore;
import dsqlsim.ledger.AssumedValue;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order;
import dsqlsim.service.Order.ScheduledOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Derives the disruption type of a failover or switchover. It is {@code infrastructure} if the order stays in the primary's region,
 * and otherwise {@code region}. The scenario gives an expected type, for which monitors stay idle. A run replaces it where that
 * {@linkplain #dependsOnRun can be wrong}.
 */
public final class OrderTypes {
    public static final List<String> PROMOTIONS = List.of("failover", "switchover");

    /** The orders that take a missing limit from {@code region}. */
    public static final List<String> BORROWING = List.of("failover", "switchover", "promote-reader");

    private final Scenario scenario;
    private final List<ScheduledOrder> steps;
    private final String primary;

    /** By fault, step or monitor, whether a run found the order to stay in the primary's region. */
    private final Map<Object, Boolean> observed;

    public OrderTypes(Scenario scenario) {
        this(scenario, Map.of());
    }

    public OrderTypes(Scenario scenario, Map<Object, Boolean> observed) {
        this.observed = observed;
        this.scenario = scenario;
        steps = scenario.around().operations();
        primary = scenario.topology().places().fullRegionNames().get(0);
    }

    /** Returns true for a failover or switchover that states no {@code disruption}. */
    public static boolean isDerived(Fault fault) {
        return fault.action() instanceof Operate order && order.derivesType();
    }

    /**
     * Returns the objective of a type. An order with the {@code derived} type {@code infrastructure} takes each missing limit from
     * {@code region}. A borrowed RTO brings its definition of an outage along.
     */
    public static Optional<Objective> objective(List<Objective> all, Disruption type, boolean derived) {
        Optional<Objective> stated =
                all.stream().filter(each -> each.disruption() == type).findFirst();
        if (!derived || type != Disruption.INFRASTRUCTURE) {
            return stated;
        }
        Objective own = stated.orElse(new Objective(type, -1, -1, -1));
        Objective region = objective(all, Disruption.REGION, false).orElse(own);
        boolean borrowsRto = own.rtoNanos() < 0 && region.rtoNanos() >= 0;
        boolean borrowsRpo = own.rpoNanos() < 0 && region.rpoNanos() >= 0;
        if (!borrowsRto && !borrowsRpo) {
            return stated;
        }
        return Optional.of(new Objective(
                        type,
                        borrowsRto ? region.rtoNanos() : own.rtoNanos(),
                        borrowsRpo ? region.rpoNanos() : own.rpoNanos(),
                        borrowsRto && own.withinNanos() < 0 ? region.withinNanos() : own.withinNanos(),
                        borrowsRto && own.servedShare() < 0 ? region.servedShare() : own.servedShare())
                .withStates(own.settled(), own.normal()));
    }

    /** Returns the type that a fault has without the key {@code disruption}. */
    public Disruption of(Fault fault) {
        if (!(fault.action() instanceof Operate)) {
            return fault.action().disruption();
        }
        return type(observed.getOrDefault(fault, isLocal(orderOf(fault)) && !isMoved(lastNanos(fault), other -> true)));
    }

    /** Returns the type of a monitor's order. One that watches another region can undo the failover of a second monitor. */
    public Disruption of(MonitorSpec monitor) {
        boolean failsBack = !primary.equals(monitor.watches()) && alarmCanMove(Long.MAX_VALUE);
        return type(observed.getOrDefault(
                monitor, isLocal(monitor.order()) && !failsBack && !isMoved(Long.MAX_VALUE, other -> true)));
    }

    /** Returns the type of an operation. */
    public Disruption of(ScheduledOrder step) {
        return type(observed.getOrDefault(
                step, isLocal(step.order()) && !isMoved(lastNanos(step), other -> !waitsFor(other, step))));
    }

    /** Returns true if only a run can show whether the primary is in the target region of a fault's order. */
    public boolean dependsOnRun(Fault fault) {
        return isDerived(fault) && without(fault).dependsOnRun(orderOf(fault), lastNanos(fault), other -> true);
    }

    /** Returns true if only a run can show whether the primary is in the target region of an operation. */
    public boolean dependsOnRun(ScheduledOrder step) {
        return dependsOnRun(step.order(), lastNanos(step), other -> !other.equals(step) && !waitsFor(other, step));
    }

    /** Returns true if only a run can show whether a monitor's order stays in the first region, or in the one that it watches. */
    public boolean dependsOnRun(MonitorSpec monitor) {
        Order order = monitor.order();
        return order != null
                && (isLocal(order)
                        || monitor.watches().equals(order.parameters().get("to")))
                && dependsOnRun(order, Long.MAX_VALUE, other -> true);
    }

    /** Aurora has no switchover within a region. */
    private boolean dependsOnRun(Order order, long nanos, Predicate<ScheduledOrder> canPrecede) {
        boolean canStay = order.action().equals("failover")
                || scenario.topology().design().selfOperated();
        return PROMOTIONS.contains(order.action())
                && (isMoved(nanos, canPrecede) ? canStay : alarmCanMove(nanos) && (canStay || isLocal(order)));
    }

    private OrderTypes without(Fault fault) {
        return new OrderTypes(scenario.facing(
                scenario.faults().stream().filter(each -> !each.equals(fault)).toList()));
    }

    /** Returns the time at which a fault gives its last order. */
    public static long lastNanos(Fault fault) {
        return fault.atNanos() + (fault.count() - 1L) * fault.everyNanos() + FaultTraits.decisionNanos(fault.action());
    }

    /** A step that waits for another can run at any later time. */
    private static long lastNanos(ScheduledOrder step) {
        return step.after() == null ? step.atNanos() : Long.MAX_VALUE;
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
                fault.line(),
                fault.notes());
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

    /** Returns true if a monitor can have moved the primary by a time. It can act once its reaction time can have passed. */
    private boolean alarmCanMove(long nanos) {
        return scenario.around().monitors().stream()
                .anyMatch(each ->
                        each.order() != null && each.reaction().cdf((double) nanos + 0.5) > 0 && moves(each.order()));
    }

    /** Returns true if a fault or an operation is due to move the primary out of its first region by a time. */
    private boolean isMoved(long nanos, Predicate<ScheduledOrder> canPrecede) {
        return steps.stream().anyMatch(each -> each.atNanos() <= nanos && canPrecede.test(each) && moves(each.order()))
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
    public static Order orderOf(Fault fault) {
        if (fault.action() instanceof Operate order) {
            return new Order(order.what(), Map.of("to", order.to().region()));
        }
        return fault.action() instanceof Restore restore ? new Order(Restore.NAME, restore.parameters()) : null;
    }
}
