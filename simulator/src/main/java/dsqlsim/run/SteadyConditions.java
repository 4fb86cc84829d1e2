package dsqlsim.run;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Outlook;
import dsqlsim.fault.ClockFault;
import dsqlsim.fault.ConnectionFailure;
import dsqlsim.fault.RandomFaults;
import dsqlsim.ledger.Settings;
import dsqlsim.run.internal.ScenarioTimers;
import dsqlsim.scenario.Scenario;
import dsqlsim.surroundings.Clusters;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.WorkloadSpec;

/** The conditions that a scenario must meet before a quiet run may end early or reduce its load. */
final class SteadyConditions {

    private final Scenario scenario;

    private final long returnHomeNanos;
    private final boolean canSettle;

    SteadyConditions(Scenario scenario) {
        this.scenario = scenario;
        returnHomeNanos = scenario.workloads().stream()
                .filter(each -> !each.routing().failover().isEmpty())
                .mapToLong(each -> each.routing().retryHomeAfterNanos())
                .max()
                .orElse(0);
        canSettle = hasNoSlowProcess();
    }

    /** False if the scenario has a process whose end cannot be predicted, so that it must run in full. */
    boolean canSettle() {
        return canSettle;
    }

    /** True once every client that failed over has tried its home endpoint again. */
    boolean clientsTriedHome(long now, long lastFaultChangeNanos) {
        return Outlook.whileRunning(now, lastFaultChangeNanos, returnHomeNanos) == Outlook.NONE;
    }

    /** True if a fault begins after this time. */
    boolean faultBeginsAfter(long now) {
        return scenario.faults().stream().anyMatch(each -> each.atNanos() > now || each.count() > 1);
    }

    /** Returns true if no active fault can have an effect that a quiet period hides. */
    boolean activeFaultsAreConstant(long now) {
        return scenario.faults().stream()
                .filter(each -> each.lasts()
                        || each.atNanos() + (each.count() - 1L) * each.everyNanos() + each.forNanos() > now)
                .noneMatch(each -> each.action().effect().canBeHidden());
    }

    private boolean hasNoSlowProcess() {
        Settings settings = scenario.settings();
        return scenario.stopAttempts() == 0
                && scenario.around().monitors().isEmpty()
                && scenario.around().cache() == null
                && scenario.around().operations().stream()
                        .noneMatch(
                                each -> Clusters.ACTIONS.contains(each.order().action()))
                && scenario.clocks().isEmpty()
                && !settings.overridden("lifecycle.idle-after")
                && !settings.overridden("lifecycle.inactive-after")
                && !settings.overridden("router.connection-max-age")
                && !settings.overridden("faults.planted-bug")
                && scenario.faults().stream()
                        .noneMatch(each -> each.action() instanceof ClockFault || each.action() instanceof RandomFaults)
                && scenario.workloads().stream().allMatch(this::isSteady);
    }

    /** False for a schedule, for a pool that replaces its connections during the run, and for client work that can time out by chance. */
    private boolean isSteady(WorkloadSpec workload) {
        double firstExpiry = workload.connections().maxAgeNanos()
                * (1 - workload.connections().maxAgeJitter());
        return !(workload.arrivals() instanceof ArrivalsSpec.Schedule)
                && firstExpiry > scenario.durationNanos()
                && workload.transactions().stream()
                        .allMatch(each -> each.work().quantile(ScenarioTimers.BOUND) < workload.timeoutNanos());
    }

    /** Returns the time in which the clients' backlog reaches its steady size during an outage. It is twice the life of a request, and at least a minute. */
    double backlogBuildsNanos() {
        double longest = 0;
        for (WorkloadSpec each : scenario.workloads()) {
            double pause = each.retry().backoff() instanceof RetrySpec.ExponentialBackoff backoff
                    ? 2.0 * backoff.capNanos()
                    : ((RetrySpec.Delay) each.retry().backoff()).delay().quantile(ScenarioTimers.BOUND);
            longest = Math.max(
                    longest,
                    Math.min(
                            (double) each.deadlineNanos(),
                            each.retry().attempts() * ((double) each.timeoutNanos() + pause)));
        }
        return Math.max(60e9, 2 * longest);
    }

    /** True if a lasting fault drops every connection to an endpoint of Aurora. Only a recovery step gives its clients another writer. */
    boolean blocksEndpoint(long now) {
        return scenario.topology().design().family() == Family.AURORA
                && scenario.faults().stream()
                        .anyMatch(each -> each.lasts()
                                && each.atNanos() <= now
                                && each.action() instanceof ConnectionFailure failure
                                && !failure.effect().canBeHidden());
    }
}
