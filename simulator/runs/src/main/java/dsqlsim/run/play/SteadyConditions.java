package dsqlsim.run.play;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Outlook;
import dsqlsim.fault.Action;
import dsqlsim.fault.ClockFault;
import dsqlsim.fault.ConnectionFailure;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.ledger.AcuRange;
import dsqlsim.ledger.Settings;
import dsqlsim.run.drive.ScenarioTimers;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.run.scale.RareDelay;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.Clusters;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The conditions that a scenario must meet before a quiet run may end early or reduce its load. */
public final class SteadyConditions {

    /** The share of its connections that a pool can lose per second without a queue. */
    private static final double EXPIRING_SHARE = 0.1;

    /** The connections per second that a pool surely opens if it opens one at a time. */
    private static final double REFILL_RATE = 10;

    /** The rates of the samples of a period add up to this many transactions per second. */
    private static final double SAMPLED_RATE = 2_400;

    private static final int MAX_SAMPLES = 12;

    private final Scenario scenario;
    private final boolean followsLoad;
    private final long rampNanos;

    private final long returnHomeNanos;
    private final boolean canSettle;
    private final @Nullable String slowProcess;

    public SteadyConditions(Scenario scenario) {
        this.scenario = scenario;
        returnHomeNanos = scenario.workloads().stream()
                .filter(each -> !each.routing().failover().isEmpty())
                .mapToLong(each -> each.routing().retryHomeAfterNanos())
                .max()
                .orElse(0);
        slowProcess = slowProcess();
        canSettle = slowProcess == null && scenario.faults().stream().noneMatch(SteadyConditions::losesSync);
        Family family = scenario.topology().design().family();
        followsLoad = family == Family.ACTIVE_ACTIVE
                || (family == Family.AURORA && AcuRange.of(scenario.settings()).isPresent());
        double workNanos = scenario.workloads().stream()
                .flatMap(each -> each.transactions().stream())
                .mapToDouble(each -> each.work().quantile(ScenarioTimers.BOUND))
                .reduce(0, Math::max);
        rampNanos = (long) Math.min(2e9 + 3 * workNanos, (double) ScenarioTimers.MAX_RECOVERY_NANOS);
    }

    /** Returns the reason why samples cannot stand for the period after a time, as a clause; null if they can. */
    public @Nullable String whyUnsampled(long now) {
        if (slowProcess != null) {
            return slowProcess;
        }
        if (followsLoad) {
            return "serverless capacity and diverged writes depend on all the load";
        }
        if (FaultTrait.DATA_RECOVERY.holdsForAny(scenario.faults())) {
            return "a restore depends on all commits";
        }
        if (scenario.workloads().stream().noneMatch(each -> each.arrivals() instanceof ArrivalsSpec.OpenLoop)) {
            return "the load of a closed loop depends on its latency";
        }
        return now < scenario.warmupNanos() ? "the warm-up is simulated in full" : null;
    }

    /** Returns the reason why the active faults need the full load while clients are served; null if they do not. */
    public @Nullable String whyUnsteady(long now) {
        if (!activeFaultsAreConstant(now)) {
            return "the effect of a fault can change while it lasts";
        }
        return faultBeginsAfter(now) && active(now).findAny().isPresent()
                ? "the backlog of one fault can affect the next"
                : null;
    }

    /** Returns the number of samples of a steady period. A light load needs more of them, and so does a growing clock error. */
    public int samples(long now) {
        return clockErrorGrows(now)
                ? MAX_SAMPLES
                : (int) Math.max(2, Math.min(MAX_SAMPLES, SAMPLED_RATE / LoadEstimate.rate(scenario)));
    }

    boolean clockErrorGrows(long now) {
        return active(now).anyMatch(SteadyConditions::losesSync);
    }

    public Stream<Fault> active(long now) {
        return scenario.faults().stream()
                .filter(each -> each.atNanos() <= now)
                .filter(each -> each.lasts()
                        || each.atNanos() + (each.count() - 1L) * each.everyNanos() + each.forNanos() > now);
    }

    private static boolean losesSync(Fault fault) {
        return fault.action() instanceof ClockFault clock && clock.wrong() instanceof ClockFault.LoseSync;
    }

    /** Returns the time in which a restored load regains its usual concurrency. */
    public long rampNanos() {
        return rampNanos;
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

    /** Returns true if no active fault can have an effect that a quiet period hides. Samples show a growing clock error. */
    boolean activeFaultsAreConstant(long now) {
        boolean expiring = scenario.workloads().stream().anyMatch(this::expires);
        return active(now)
                .filter(each -> !losesSync(each))
                .noneMatch(
                        each -> each.action().effect().canBeHidden() || (expiring && hindersConnecting(each.action())));
    }

    private @Nullable String slowProcess() {
        Settings settings = scenario.settings();
        if (!scenario.around().monitors().isEmpty() || scenario.around().cache() != null) {
            return "monitors and caches depend on all the load";
        }
        if (scenario.around().operations().stream()
                        .anyMatch(each -> Clusters.ACTIONS.contains(each.order().action()))
                || settings.overridden("lifecycle.idle-after")
                || settings.overridden("lifecycle.inactive-after")) {
            return "the lifecycle of a cluster can change its state";
        }
        if (!expiryIsHarmless() || settings.overridden("router.connection-max-age")) {
            return "expiring connections can cause a queue";
        }
        if (!scenario.clocks().isEmpty()
                || settings.overridden("faults.planted-bug")
                || scenario.faults().stream()
                        .anyMatch(each -> FaultTrait.AFFECTS_CLOCKS.holdsFor(each) && !losesSync(each))) {
            return "wrong clocks, random faults and planted bugs can have an effect at any time";
        }
        if (RareDelay.isIn(scenario)) {
            return RareDelay.CLAUSE;
        }
        return scenario.stopAttempts() == 0 && scenario.workloads().stream().allMatch(this::isSteady)
                ? null
                : "a schedule, 'stop' or work that can time out needs every request";
    }

    private boolean expires(WorkloadSpec workload) {
        ConnectionsSpec pool = workload.connections();
        return pool.maxAgeNanos() * (1 - pool.maxAgeJitter()) <= scenario.durationNanos();
    }

    /** True if a fault can spare open connections, but fail or delay the new ones that replace them. */
    private static boolean hindersConnecting(Action action) {
        return FaultTrait.HINDERS_CONNECTING.holdsFor(action)
                || action.targets().stream().anyMatch(each -> "router".equals(each.role()));
    }

    /** True if all pools can replace their connections without a queue, even if those were all opened at once. */
    private boolean expiryIsHarmless() {
        double perSecond = 0;
        for (int i = 0; i < scenario.workloads().size(); i++) {
            ConnectionsSpec pool = scenario.workloads().get(i).connections();
            if (expires(scenario.workloads().get(i))) {
                double wave = pool.pool() * 1e9 / (pool.maxAgeNanos() * pool.maxAgeJitter());
                double real = wave * scenario.settings().scale().connections(i);
                if (wave > EXPIRING_SHARE * pool.pool() || (pool.policy().keptFull() && real > REFILL_RATE)) {
                    return false;
                }
                perSecond += wave;
            }
        }
        return perSecond == 0 || perSecond <= scenario.settings().number("router.connect-rate") / 2;
    }

    /** False for a schedule, and for client work that can time out by chance. */
    private boolean isSteady(WorkloadSpec workload) {
        return !(workload.arrivals() instanceof ArrivalsSpec.Schedule)
                && workload.transactions().stream()
                        .allMatch(each -> each.work().quantile(ScenarioTimers.BOUND) < workload.timeoutNanos());
    }

    /** Returns the time in which the clients' backlog reaches its steady size during an outage. It is twice the life of a request, and at least a minute. */
    double backlogBuildsNanos() {
        return Math.max(60e9, 2 * requestLifeNanos(WorkloadSpec::timeoutNanos));
    }

    /** Returns the longest life of a request whose attempts all fail after a given time. */
    double requestLifeNanos(ToDoubleFunction<WorkloadSpec> attemptNanos) {
        double longest = 0;
        for (WorkloadSpec each : scenario.workloads()) {
            double pause = each.retry().backoff() instanceof RetrySpec.ExponentialBackoff backoff
                    ? 2.0 * backoff.capNanos()
                    : ((RetrySpec.Delay) each.retry().backoff()).delay().quantile(ScenarioTimers.BOUND);
            double life = each.retry().attempts() * (attemptNanos.applyAsDouble(each) + pause);
            longest = Math.max(longest, Math.min((double) each.deadlineNanos(), life));
        }
        return longest;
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
