package dsqlsim.scenario;

import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.Partition;
import dsqlsim.ledger.Settings;
import dsqlsim.txn.Plan;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Clients;
import dsqlsim.workload.WorkloadSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides DSQL's burst allowance among the fitted pools of an endpoint. Every pool fills during the stall after a region's loss, and
 * replaces its connections at each timeout. Only spare connections are cut. No limit of the scenario affects the size.
 */
final class BurstShare {
    /** The number of busy connections of a small load varies by more than a factor of two. */
    private static final int LEAST = 20;

    /** A pool keeps this multiple of its need. Its backlog then at most doubles an outage. */
    private static final double HEADROOM = 2;

    /** Above this share of conflicting transactions, retries use the spare connections. */
    private static final double CONTENDED_SHARE = 0.1;

    private final Scenario scenario;
    private final Settings settings;
    private final double stallNanos;
    private final boolean partitioned;

    private final boolean needsSpare;

    private List<List<Plan>> samples;

    /** The spare connections that some workloads would open, and the part of the allowance that is left for them. */
    record SharedBurst(double spare, double room) {}

    BurstShare(Scenario scenario) {
        this.scenario = scenario;
        settings = scenario.settings();
        stallNanos = (double) (settings.nanos("membership.detect") + settings.nanos("membership.heartbeat"))
                + settings.distribution("membership.vote-time").mean();
        partitioned = scenario.faults().stream().anyMatch(each -> each.action() instanceof Partition);
        needsSpare = FaultTrait.NEEDS_SPARE_CONNECTIONS.holdsForAny(scenario.faults());
    }

    /** Returns the size of a pool. {@code all} is the share of the workloads of its endpoints, including its own. */
    int size(WorkloadSpec own, SharedBurst all) {
        double ownSpare = filled(own) - kept(own);
        return all.spare <= all.room || ownSpare == 0
                ? own.connections().pool()
                : (int) (kept(own) + ownSpare * all.room / all.spare);
    }

    SharedBurst share(List<WorkloadSpec> sharing) {
        double essential = 0;
        double spare = 0;
        double refillNanos = 0;
        for (WorkloadSpec each : sharing) {
            essential += openings(each) * kept(each);
            spare += openings(each) * (filled(each) - kept(each));
            refillNanos = Math.max(refillNanos, timeouts(each) * (double) each.timeoutNanos());
        }
        double refill = refillNanos == 0 ? 0 : settings.number("router.connect-rate") * refillNanos / 1e9;
        return new SharedBurst(spare, Math.max(0, settings.number("router.connect-burst") + refill - essential));
    }

    /** Returns true if many transactions of a workload write a row that one of its {@code concurrent} previous ones wrote. */
    boolean isContended(int workload, int concurrent) {
        if (samples == null) {
            samples = Clients.samplePlans(scenario.workloads(), 4_000, 40_000);
        }
        List<Plan> plans = samples.get(workload);
        Map<Integer, Integer> lastWriter = new HashMap<>(); // Looked up, never iterated.
        int conflicts = 0;
        for (int i = 0; i < plans.size(); i++) {
            Plan plan = plans.get(i);
            boolean conflict = false;
            for (int write = plan.reads; write < plan.rows.length; write++) {
                Integer last = lastWriter.put(plan.rows[write], i);
                conflict |= last != null && last < i && i - last <= concurrent;
            }
            conflicts += conflict ? 1 : 0;
        }
        return conflicts > CONTENDED_SHARE * plans.size();
    }

    /** Returns the connections that a workload holds at the end of the stall. */
    private double filled(WorkloadSpec workload) {
        double busy = workload.client().poolOrigin().needed();
        switch (workload.arrivals()) {
            case ArrivalsSpec.OpenLoop open -> busy += open.ratePerSecond() * stallNanos / 1e9;
            case ArrivalsSpec.Closed closed ->
                busy /= Math.max(1, closed.think().mean() / stallNanos);
            case ArrivalsSpec.Schedule _ -> {}
        }
        return Math.min(busy, workload.connections().pool());
    }

    /** Returns how often a workload opens each of them. In a partition, clients that time out also go to the stalled peer, and come back. */
    private double openings(WorkloadSpec workload) {
        boolean moves = !workload.routing().failover().isEmpty();
        boolean alreadyOpen = !moves
                && (workload.arrivals() instanceof ArrivalsSpec.Closed
                        || workload.connections().policy().keptFull());
        return (alreadyOpen ? 0 : 1) + timeouts(workload) + (moves && partitioned && timeouts(workload) > 0 ? 2 : 0);
    }

    private double timeouts(WorkloadSpec workload) {
        return scenario.topology().design().span().several()
                ? Math.floor(stallNanos / (double) workload.timeoutNanos())
                : 0;
    }

    /** Returns the part of {@link #filled} that is not spare. */
    private double kept(WorkloadSpec workload) {
        boolean cuttable = PoolSizes.isFitted(workload)
                && workload.arrivals() instanceof ArrivalsSpec.OpenLoop
                && openings(workload) > 0
                && !needsSpare;
        double least = 10 * Math.ceil(HEADROOM * workload.client().poolOrigin().needed() / 10);
        return cuttable ? Math.min(filled(workload), Math.max(LEAST, least)) : filled(workload);
    }
}
