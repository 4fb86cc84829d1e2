package dsqlsim.run;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Gateway;
import dsqlsim.fault.Restore;
import dsqlsim.fault.internal.FaultTrait;
import dsqlsim.restore.Restores;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.internal.OrderTypes;
import dsqlsim.scenario.internal.RdsInstance;
import dsqlsim.surroundings.Order;
import java.util.Optional;

/** Connects mistakes and restores to a run. A scenario without them gets no {@link Restores} and reads none of their parameters. */
final class RestoreSetup {
    private RestoreSetup() {}

    /** Returns null if the scenario needs none. The run's deployment and operators must exist. */
    static Restores of(Experiment run, Gateway database) {
        Scenario scenario = run.scenario;
        Restores restores = isNeeded(scenario, run.architecture)
                ? new Restores(
                        run.world,
                        scenario.settings(),
                        run.architecture,
                        run.deployment,
                        database,
                        run.keyspace,
                        scenario.faults())
                : null;
        if (restores != null) {
            run.listeners.audit.watch(restores);
            restores.watch(new ActiveRegionalFaults(run));
            if (run.architecture.family() == Architecture.Family.DSQL) {
                restores.failBackupsWhileIdle(run.surroundings::idleSinceNanos);
            }
        }
        run.operators.add(Restore.NAME, order -> restore(run, restores, order));
        return restores;
    }

    private static boolean isNeeded(Scenario scenario, Architecture architecture) {
        boolean replaceable = Restores.hasCopies(scenario.settings(), architecture) || RdsInstance.isIn(scenario);
        return scenario.faults().stream()
                        .anyMatch(each -> each.action() instanceof Restore restore
                                ? replaceable || Restores.namesData(restore.parameters())
                                : FaultTrait.DATA_RECOVERY.holdsFor(each))
                || MeasuredOperations.of(scenario, new OrderTypes(scenario)).stream()
                        .anyMatch(each -> each.order().action().equals(Restore.NAME)
                                && (replaceable
                                        || Restores.namesData(each.order().parameters())));
    }

    /** Without a mistake or a source, the order is the architecture's own: self-managed PostgreSQL replaces a failed primary. */
    private static Optional<String> restore(Experiment run, Restores restores, Order order) {
        if (restores != null
                && (restores.isDamaged()
                        || run.deployment.volumeLostAtNanos().isPresent()
                        || Restores.namesData(order.parameters())
                        || restores.movesRegion(order.parameters()))) {
            return restores.order(order.parameters());
        }
        Optional<String> rejection = run.deployment.operate(order.action(), order.parameters());
        return run.architecture.selfOperated()
                ? rejection
                : rejection.map(reason -> "there is no bad write or dropped table to undo; set 'from' or 'point'"
                        + (order.parameters().containsKey(Restore.TO)
                                        && !run.architecture.span().several()
                                ? ". A restore into another region needs backup.copy-to"
                                : ""));
    }
}
