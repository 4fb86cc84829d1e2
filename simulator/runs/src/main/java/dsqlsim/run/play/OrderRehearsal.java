package dsqlsim.run.play;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.Fault;
import dsqlsim.run.drive.Operators.GivenOrder;
import dsqlsim.scenario.OrderTypes;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out which failovers of a run stay in their region. An order's objective defines its outage, so the measures need its type
 * before they start. If the scenario leaves a type open, an unmeasured run with the same seed plays up to that order.
 * A monitor can give its order at any time, so it needs the whole duration.
 */
final class OrderRehearsal {
    /** After this many transactions, a rehearsal continues at a light load, so that it does not undo the saving of an estimate. */
    private static final long EXACT_TRANSACTIONS = 100_000;

    private static final double LIGHT_PER_SECOND = 2;

    private final List<Fault> faults;
    private final List<ScheduledOrder> steps;
    private final List<MonitorSpec> monitors;
    private final Map<Object, Boolean> stayed;

    /** The types of all orders, as far as the rehearsal has corrected them. */
    final OrderTypes types;

    /** Plays the rehearsal, if the run is {@code judged} and needs one. Another architecture than the scenario's can be a real database. */
    OrderRehearsal(Scenario scenario, Architecture architecture, long seed, boolean judged) {
        boolean applies = judged
                && architecture.equals(scenario.topology().design())
                && (architecture.family() == Family.AURORA || architecture.family() == Family.SELF_MANAGED);
        OrderTypes expected = new OrderTypes(scenario);
        faults = scenario.faults().stream()
                .filter(each -> applies && expected.dependsOnRun(each))
                .toList();
        steps = scenario.around().operations().stream()
                .filter(each -> applies && expected.dependsOnRun(each))
                .toList();
        monitors = scenario.around().monitors().stream()
                .filter(each -> applies && scenario.durationNanos() < Scenario.UNBOUNDED && expected.dependsOnRun(each))
                .toList();
        stayed = faults.isEmpty() && steps.isEmpty() && monitors.isEmpty()
                ? Map.of()
                : observe(play(scenario, architecture, seed));
        types = new OrderTypes(scenario, stayed);
    }

    /** Returns the scenario in which the faults have their observed types. */
    Scenario applyTo(Scenario scenario) {
        return stayed.isEmpty() ? scenario : types.deriving(stayed::containsKey);
    }

    /** Returns a doubt if a light load led the rehearsal to another primary than the measured run. */
    Optional<Doubt> doubt(Experiment run) {
        return stayed.entrySet().containsAll(observe(run).entrySet())
                ? Optional.empty()
                : Optional.of(Doubt.of(
                                WarningKind.UNCERTAIN_OBJECTIVE,
                                "the load decides whether a failover stays in its region, so its type may be wrong",
                                "list it under 'faults', and state its 'disruption'")
                        .about(MetricKind.DOWNTIME, MetricKind.DATA_LOSS));
    }

    private Experiment play(Scenario scenario, Architecture architecture, long seed) {
        Experiment run = Experiment.of(
                scenario, architecture, seed, Options.STANDARD.withoutChecks().unmeasured());
        run.playUntil(() -> hasGivenAll(run) || run.clients.offered() > EXACT_TRANSACTIONS, () -> {});
        run.clients.throttle(LIGHT_PER_SECOND);
        run.playUntil(() -> hasGivenAll(run), () -> {});
        return run;
    }

    private boolean hasGivenAll(Experiment run) {
        return monitors.isEmpty()
                && faults.stream().allMatch(each -> OrderTypes.lastNanos(each) < run.simulation.now())
                && run.runbook.performedAtNanos.keySet().containsAll(steps);
    }

    /** A repeating fault stays only if each of its orders does. */
    private Map<Object, Boolean> observe(Experiment run) {
        Map<Object, Boolean> found = new LinkedHashMap<>(run.runbook.responsesStayed);
        found.keySet().retainAll(monitors);
        for (Fault fault : faults) {
            for (int i = 0; i < fault.count(); i++) {
                long atNanos = OrderTypes.lastNanos(fault) - i * fault.everyNanos();
                Boolean stays = run.operators.stayed.get(new GivenOrder(OrderTypes.orderOf(fault), atNanos));
                if (stays != null) {
                    found.merge(fault, stays, Boolean::logicalAnd);
                }
            }
        }
        run.runbook.performedAtNanos.forEach((step, atNanos) -> {
            Boolean stays = run.operators.stayed.get(new GivenOrder(step.order(), atNanos));
            if (stays != null && steps.contains(step)) {
                found.put(step, stays);
            }
        });
        return found;
    }
}
