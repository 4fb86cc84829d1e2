package dsqlsim.measure;

import dsqlsim.measure.FaultWindows.Injection;
import java.util.List;
import java.util.function.LongPredicate;

/** Decides whether an operation, such as a failover, responds to a fault or is a disruption of its own. */
final class OperatorActions {
    /** Clients may not have noticed a fault that is younger than this. */
    private static final long UNNOTICED_NANOS = 10_000_000_000L;

    private final MeasurePlan plan;
    private final FaultWindows windows;
    private final LongPredicate clientsAreFailing;

    OperatorActions(MeasurePlan plan, FaultWindows windows, LongPredicate clientsAreFailing) {
        this.plan = plan;
        this.windows = windows;
        this.clientsAreFailing = clientsAreFailing;
    }

    /** The index of the plan's entry under which an order is measured; -1 if it is harmless or responds to a fault. */
    int disruption(String order, long now) {
        for (int i = 0; i < plan.faults().size(); i++) {
            MeasurePlan.FaultEntry entry = plan.faults().get(i);
            if (order.equals(entry.order())) {
                return responds(entry, now) ? -1 : i;
            }
        }
        return -1;
    }

    private boolean responds(MeasurePlan.FaultEntry entry, long now) {
        List<Injection> lasting = windows.lasting();
        boolean planned = entry.kind().equals("switchover");
        return (windows.last(now) >= 0 && clientsAreFailing.test(now))
                || lasting.stream()
                        .anyMatch(each -> now - each.at() < UNNOTICED_NANOS
                                || (!planned && plan.faults().get(each.fault()).regional()));
    }
}
