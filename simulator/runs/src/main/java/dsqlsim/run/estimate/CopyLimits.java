package dsqlsim.run.estimate;

import dsqlsim.fault.FaultTraits;
import dsqlsim.kernel.QuotaUse;
import dsqlsim.ledger.Settings;
import dsqlsim.measure.counts.OutageRules;
import dsqlsim.measure.downtime.UsersAway;
import dsqlsim.report.FaultResult;
import dsqlsim.report.PoolSize;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.conclude.RefusedConnections;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.scale.SmallerLoad;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Tests whether a verdict of a smaller copy depends on its pools and quotas. Chance fills small limits sooner or later than the real ones.
 * A pass must therefore also hold with tighter limits, and a miss with looser ones. A run at the real load needs no test.
 *
 * @param copy the scenario of the run
 */
public record CopyLimits(Scenario copy, RunResult result, QuotaUse quotas, List<UsersAway> outages) {
    private static final double FACTOR = 2;

    /** A pool is almost full from this utilization on. */
    private static final double ALMOST_FULL = 0.87;

    /** Stray failures cannot join outages that are further apart. */
    private static final double APART_SECONDS = 60;

    private static final List<String> NUMBERS = List.of("router.max-connections", "engine.max-connections");
    private static final String BURST = "router.connect-burst";
    private static final String RATE = "router.connect-rate";

    public CopyLimits(Scenario copy, Trial trial) {
        this(copy, trial.result(), trial.quotas(), trial.away());
    }

    boolean sparesOpenConnections(FaultResult fault) {
        return copy.faults().stream()
                .anyMatch(each -> each.id().equals(fault.id()) && RefusedConnections.sparesOpen(copy, each));
    }

    /**
     * Returns true if replacing all connections at the rate limit would exceed a limit. A copy has so few connections that a fault can
     * spare them, or that their refusals form no outage. So this holds even without downtime, unless the allowance was always ample.
     */
    boolean mayRefillTooSlowly(FaultResult fault, double limit) {
        return quotas.burstWithStartUp() >= 1 / FACTOR
                && fault.downtime().seconds()
                                + quotas.connections() / copy.settings().number(RATE)
                        > limit;
    }

    /**
     * Returns true if a server's queue could take half of the time that an average attempt leaves of its timeout. A queue that takes all of
     * it sustains itself, because the server then works for clients that have already retried. A copy has shorter waits, so it can escape
     * such a storm.
     */
    boolean isNearRetryStorm() {
        return result.faults().stream()
                        .anyMatch(each -> !copy.downtimeLimits(each).isEmpty())
                && IntStream.range(0, copy.workloads().size()).anyMatch(this::queuesNearItsTimeout);
    }

    private boolean queuesNearItsTimeout(int workload) {
        WorkloadSpec spec = copy.workloads().get(workload);
        // The first row precedes the fault. Its latency includes round trips and the client's own work.
        double usualSeconds = result.workloads().get(workload).intervals().stream()
                .limit(1)
                .flatMap(row -> row.latency().values().stream())
                .map(LatencyStats::mean)
                .filter(Objects::nonNull)
                .reduce(0.0, Math::max);
        return FACTOR * quotas.backlogNanos() * meanStatements(spec) + 1e9 * usualSeconds
                >= (double) spec.timeoutNanos();
    }

    private static double meanStatements(WorkloadSpec workload) {
        return workload.transactions().stream()
                        .mapToDouble(each -> each.weight() * Math.max(1, each.statements()))
                        .sum()
                / workload.transactions().stream()
                        .mapToDouble(TransactionSpec::weight)
                        .sum();
    }

    /** Without a burst allowance, refusals continue until the pools are full. Chance decides whether they prolong the outage. */
    boolean exhaustsBurst(FaultResult fault, double limit) {
        double pools = copy.workloads().stream()
                .mapToDouble(each -> each.connections().pool())
                .sum();
        double seconds = fault.downtime().seconds();
        return quotas.burst() >= 1
                && seconds > 0
                && seconds + pools / copy.settings().number(RATE) > limit;
    }

    /**
     * Returns the longest downtime of a fault if neighbouring outages were measured as one; 0 if there are none.
     * At the real load, a few more failures can join outages that a copy counts separately.
     */
    double joinedSeconds(FaultResult fault) {
        double longest = 0;
        double chain = 0;
        double end = Double.NEGATIVE_INFINITY;
        boolean several = false;
        for (UsersAway each : outages) {
            double gap = each.from() - end;
            boolean joins = gap <= APART_SECONDS;

            if (!joins && fault.healed() != null && each.from() > fault.healed() + APART_SECONDS) {
                break;
            }
            several = joins && (several || gap > 0);
            chain = each.to()
                    - each.from()
                    + (joins ? chain + Math.min(gap, OutageRules.RULES.lastingNanos() / 1e9) : 0);
            end = each.to();
            longest = several && end > fault.at() ? Math.max(longest, chain) : longest;
        }
        return fault.downtime().seconds() == 0 ? 0 : longest;
    }

    /** Returns the time for which a fault dropped packets in a smaller copy. Its few connections can escape an outage of that length. */
    double lossySeconds(FaultResult fault) {
        boolean lossy = copy.faults().stream()
                .anyMatch(each -> each.id().equals(fault.id())
                        && FaultTraits.impairment(each.action())
                                .filter(links -> links.loss() > 0)
                                .isPresent());
        return lossy ? Objects.requireNonNullElse(fault.healed(), result.run().simulated()) - fault.at() : 0;
    }

    /** Returns the copy with half of each quota that was at least half used; empty if none was. */
    public Optional<Scenario> tighter() {
        boolean number = quotas.number() >= 1 / FACTOR;
        boolean burst = quotas.burst() >= 1 / FACTOR;
        return isReal() || !(number || burst)
                ? Optional.empty()
                : Optional.of(withQuotas(number ? 1 / FACTOR : 1, burst ? 1 / FACTOR : 1));
    }

    /** Returns the copy with twice its pools and quotas; empty if none of them can have caused a miss. */
    public Optional<Scenario> looser() {
        boolean limited = Math.max(quotas.number(), quotas.burst()) >= 1
                || hasAlmostFullPool()
                || copy.measuredLimits().stream()
                        .anyMatch(each -> !each.limitsDowntime() && result.verdictOn(each.id()) == Verdict.MISSED)
                || result.faults().stream()
                        .map(each -> LongestOutage.of(result, each))
                        .anyMatch(each -> each.isQueue()
                                || (each.longest() != null
                                        && MeasuredOutage.of(each.longest()).dependsOnLoad()));
        if (isReal() || !limited) {
            return Optional.empty();
        }
        List<WorkloadSpec> workloads = new ArrayList<>();
        for (WorkloadSpec each : copy.workloads()) {
            int pool = (int) Math.min(
                    ConnectionsSpec.POOL_MAX, FACTOR * each.connections().pool());
            workloads.add(each.withLoad(
                    each.arrivals(),
                    each.transactions(),
                    each.keys(),
                    each.retry(),
                    each.connections().sized(pool)));
        }
        return Optional.of(
                withQuotas(FACTOR, FACTOR).toBuilder().workloads(workloads).build());
    }

    private Scenario withQuotas(double number, double burst) {
        Settings settings = SmallerLoad.limited(copy.settings(), RATE, old -> SmallerLoad.rate(burst * old));
        settings = SmallerLoad.limited(settings, BURST, old -> Long.toString(Math.round(burst * old)));
        if (burst < 1 && !settings.stated(ConnectionLimit.RECOVERY)) {
            // Only the real allowance can raise the doubt about a storm. So short a recovery refuses nothing.
            settings = settings.with(ConnectionLimit.RECOVERY, "1ms");
        }
        for (String id : NUMBERS) {
            settings = SmallerLoad.limited(settings, id, old -> Long.toString(Math.round(number * old)));
        }
        return copy.toBuilder().settings(settings).build();
    }

    boolean isReal() {
        return copy.settings().scale().isReal();
    }

    boolean hasAlmostFullPool() {
        return poolUse() > ALMOST_FULL;
    }

    /** Returns the highest share of its pool that an open loop needs. */
    double poolUse() {
        double most = 0;
        for (int i = 0; i < copy.workloads().size(); i++) {
            PoolSize pool = result.workloads().get(i).pool();
            boolean open = copy.workloads().get(i).arrivals() instanceof ArrivalsSpec.OpenLoop;
            if (open && pool != null && pool.needed() != null) {
                most = Math.max(most, (double) pool.needed() / pool.size());
            }
        }
        return most;
    }
}
