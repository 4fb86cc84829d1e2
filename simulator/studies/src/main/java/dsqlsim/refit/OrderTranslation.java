package dsqlsim.refit;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.Faults;
import dsqlsim.fault.Restore;
import dsqlsim.refit.PortedOrders.FileOrder;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.Order;
import java.util.List;
import java.util.Map;

/**
 * Chooses the step that another architecture takes in place of an order. The rule is the same wherever the file has that order.
 *
 * @param target the system on the other architecture
 * @param orders all orders of the original
 */
record OrderTranslation(Scenario original, Scenario target, List<FileOrder> orders) {
    private static final String FAILOVER = "failover";
    private static final String SWITCHOVER = "switchover";
    private static final String PROMOTE = "promote-reader";
    private static final String ADD_INSTANCE = "add-instance";
    private static final List<String> WRITER_ACTIONS = List.of(FAILOVER, SWITCHOVER, PROMOTE, ADD_INSTANCE);

    /** Returns the order on the target, or null if that has no such step. The earlier steps of its runbook must be translated first. */
    Order of(FileOrder step) {
        Order order = step.order;
        boolean movesWriter = WRITER_ACTIONS.contains(order.action());
        if (!recovers(step)) {
            boolean applies = !changesRegion()
                    && Faults.find(order.action())
                            .map(kind -> kind.meaningFor(design()) != null)
                            .orElse(isSameProduct());
            return !movesWriter || isGlobal() || applies ? order : null;
        }
        boolean regional = isRegional(step);
        if (isGlobal() && movesWriter && (changesRegion() || !order.action().equals(SWITCHOVER))) {
            return order;
        }
        if (!regional && movesWriter && isSameProduct() && !changesRegion() && !RdsInstance.isIn(target)) {
            return order;
        }
        if (isAuxiliary(step)) {
            return null;
        }
        if (regional && isGlobal()) {
            List<String> regions = target.topology().places().fullRegionNames();
            return to(FAILOVER, leavesHome(order) ? order.region() : regions.get(1));
        }
        if (regional && OperatorPolicy.restoresCopies(target, design())) {
            return !movesWriter && !original.topology().design().selfOperated()
                    ? order
                    : to(Restore.NAME, target.settings().text(OperatorPolicy.COPY_TO));
        }
        return inHomeRegion(order, movesWriter && !regional && !order.action().equals(ADD_INSTANCE));
    }

    /** Returns the step that replaces a writer without another region. With {@code healthy}, the order can also replace a running one. */
    private Order inHomeRegion(Order order, boolean healthy) {
        boolean failover = order.action().equals(FAILOVER);
        if (design().selfOperated()) {
            if (healthy && target.settings().text("self-managed.failover").equals("automatic")) {
                return failover ? order : to(SWITCHOVER, home());
            }
            return new Order(Restore.NAME, Map.of());
        }
        if (OperatorPolicy.needsInstance(target, design())) {
            return RdsInstance.isIn(target)
                    ? new Order(Restore.NAME, Map.of(Restore.POINT, Restore.LATEST))
                    : to(ADD_INSTANCE, home());
        }
        return healthy && design().family() == Family.AURORA ? to(failover ? FAILOVER : PROMOTE, home()) : null;
    }

    /** Returns true for a response that replaces a writer. A restore that undoes a mistake, or that asks for older data, is none. */
    boolean recovers(FileOrder step) {
        Order order = step.order;
        if (step.isPlanned() || !order.action().equals(Restore.NAME)) {
            return !step.isPlanned() && WRITER_ACTIONS.contains(order.action());
        }
        boolean older = order.parameters().containsKey(Restore.FROM)
                || Restore.pointNanos(order.parameters()).isPresent();
        return (step.cause == null || !step.cause.isMistake()) && (!older || leavesHome(order) || hasCopies());
    }

    /** Returns true for a recovery that can leave the first region. A restore without a region goes where the data is. */
    private boolean isRegional(FileOrder step) {
        return step.order.region() != null
                ? leavesHome(step.order)
                : (hasCopies() || original.topology().design().selfOperated())
                        && !step.seesOnlyLocalFailures(original.around().monitors());
    }

    /** Returns true for a step that prepares, repeats or reverses the order which recovers the database. */
    private boolean isAuxiliary(FileOrder step) {
        for (FileOrder earlier = step.after; earlier != null; earlier = earlier.after) {
            if (recovers(earlier) && earlier.moved != null) {
                return true;
            }
        }
        if (!leavesHome(step.order)) {
            return changesRegion() && List.of(FAILOVER, SWITCHOVER).contains(step.order.action());
        }
        return !isTakeover(step)
                && orders.stream().anyMatch(each -> recovers(each) && isRegional(each) && isTakeover(each));
    }

    private static boolean isTakeover(FileOrder step) {
        return List.of(FAILOVER, Restore.NAME).contains(step.order.action());
    }

    /** Returns true if an order moves the writer to another region. An order for the first region is then its failback. */
    private boolean changesRegion() {
        return orders.stream().anyMatch(each -> WRITER_ACTIONS.contains(each.order.action()) && leavesHome(each.order));
    }

    private boolean leavesHome(Order order) {
        return order.region() != null && !order.region().equals(home());
    }

    private boolean hasCopies() {
        return OperatorPolicy.restoresCopies(original, original.topology().design());
    }

    private boolean isGlobal() {
        return design().family() == Family.AURORA && design().span().several();
    }

    private boolean isSameProduct() {
        return design().family() == original.topology().design().family();
    }

    private Architecture design() {
        return target.topology().design();
    }

    private String home() {
        return original.topology().places().fullRegionNames().getFirst();
    }

    private static Order to(String action, String region) {
        return new Order(action, Map.of("to", region));
    }
}
