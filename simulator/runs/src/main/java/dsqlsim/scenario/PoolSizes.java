package dsqlsim.scenario;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Topology;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTraits;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Rules.LeaseRule;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.PoolOrigin;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Sizes each pool that neither the scenario nor a client library states. A closed loop gets a connection for each client. An open loop
 * gets the connections that are busy after a failover, and spare ones for retries and for the backlog of the outage.
 */
public final class PoolSizes {
    /**
     * The connections of one workload.
     *
     * @param needed those without which its queue grows
     * @param wanted the size of its pool if the database has no limit
     */
    private record PoolDemand(WorkloadSpec workload, List<String> endpoints, double needed, double wanted) {
        double essential() {
            return Math.min(needed, wanted);
        }
    }

    private static final int LEAST = ConnectionsSpec.DEFAULT.pool();

    private final Topology topology;
    private final Settings settings;
    private final boolean dsql;
    private final List<PoolDemand> demands = new ArrayList<>();
    private final Map<List<String>, List<PoolDemand>> demandsByEndpoints = new LinkedHashMap<>();

    /** {@code surge} gives the largest factor by which faults raise a workload's load. */
    PoolSizes(
            Topology topology,
            List<WorkloadSpec> workloads,
            Settings settings,
            LeaseRule delays,
            List<Fault> faults,
            ToDoubleFunction<WorkloadSpec> surge) {
        this.topology = topology;
        this.settings = settings;
        dsql = topology.design().family() == Family.DSQL;
        for (int i = 0; i < workloads.size(); i++) {
            WorkloadSpec workload = workloads.get(i);
            FailoverLatency latency = new FailoverLatency(topology, workloads, i, settings, delays);
            double needed = 0;
            double wanted = 0;
            switch (workload.arrivals()) {
                case ArrivalsSpec.Closed closed -> {
                    needed = Math.ceil(closed.count() * surge.applyAsDouble(workload));
                    wanted = needed;
                }
                case ArrivalsSpec.OpenLoop open -> {
                    double perNano = open.ratePerSecond() * surge.applyAsDouble(workload) / 1e9;
                    needed = bounded(perNano * latency.meanNanos());
                    wanted = Math.max(LEAST, withSpare(needed));
                    for (Fault fault : faults) {
                        double impaired = FaultTraits.impairment(fault.action())
                                .map(latency::meanNanos)
                                .orElse(0.0);
                        wanted = Math.max(wanted, 2 * bounded(perNano * impaired));
                    }
                    wanted = 10 * Math.ceil(bounded(wanted) / 10);
                }
                case ArrivalsSpec.Schedule _ -> {}
            }
            if (!isFitted(workload)) {
                int pool = workload.connections().pool();
                wanted = workload.connections().policy().keptFull() ? pool : Math.min(wanted, pool);
            }
            demands.add(new PoolDemand(workload, latency.endpoints(), needed, wanted));
        }
    }

    /** Returns a scenario whose pools fit its architecture and its surges. */
    public static Scenario fit(Scenario scenario) {
        LeaseRule delays =
                new LeaseRule(scenario.topology(), scenario.settings(), scenario.network(), scenario.clocks());
        PoolSizes sizes = new PoolSizes(
                scenario.topology(),
                scenario.workloads(),
                scenario.settings(),
                delays,
                scenario.faults(),
                each -> new OfferedLoad(scenario, each).peakFactor);
        return scenario.toBuilder()
                .workloads(sizes.dsql ? sizes.within(new BurstShare(scenario)) : sizes.workloads())
                .build();
    }

    private List<WorkloadSpec> within(BurstShare burst) {
        List<WorkloadSpec> sized = workloads();
        List<WorkloadSpec> result = new ArrayList<>();
        Map<List<String>, BurstShare.SharedBurst> shares = new LinkedHashMap<>();
        for (WorkloadSpec own : sized) {
            BurstShare.SharedBurst share = shares.computeIfAbsent(
                    demands.get(result.size()).endpoints,
                    endpoints -> burst.share(IntStream.range(0, sized.size())
                            .filter(i -> !Collections.disjoint(demands.get(i).endpoints, endpoints))
                            .mapToObj(sized::get)
                            .toList()));
            int size = burst.size(own, share);
            PoolOrigin origin = own.client().poolOrigin();
            PoolOrigin cut = new PoolOrigin(origin.source(), size, origin.needed(), null);
            boolean kept = size == own.connections().pool() || burst.isContended(result.size(), origin.needed());
            result.add(kept ? own : own.withPool(size, cut));
        }
        return result;
    }

    List<WorkloadSpec> workloads() {
        return demands.stream().map(this::sized).toList();
    }

    /** A distribution with a heavy tail has no finite mean. */
    private static double bounded(double connections) {
        return connections < ConnectionsSpec.POOL_MAX ? connections : ConnectionsSpec.POOL_MAX;
    }

    /** A pool grows to its size during a stall. DSQL refuses growth beyond its burst allowance, so a larger pool gets fewer spares. */
    private double withSpare(double needed) {
        double wanted = needed / settings.number("connections.pool-utilization");
        return dsql ? Math.min(wanted, Math.max(2 * needed, settings.number("router.connect-burst"))) : wanted;
    }

    /** A size that a scale model or a program has replaced is kept. */
    static boolean isFitted(WorkloadSpec workload) {
        PoolOrigin origin = workload.client().poolOrigin();
        return origin.isFitted() && origin.size() == workload.connections().pool();
    }

    private WorkloadSpec sized(PoolDemand demand) {
        WorkloadSpec workload = demand.workload;
        PoolOrigin origin = workload.client().poolOrigin();
        int needed = (int) Math.ceil(demand.needed);
        if (!isFitted(workload)) {
            return workload.withPool(
                    workload.connections().pool(),
                    new PoolOrigin(origin.source(), origin.size(), needed, origin.limit()));
        }
        String limit = dsql ? "router.max-connections" : "engine.max-connections";
        List<PoolDemand> sharing = demandsByEndpoints.computeIfAbsent(
                demand.endpoints,
                endpoints -> demands.stream()
                        .filter(each -> !Collections.disjoint(each.endpoints, endpoints))
                        .toList());
        double room = share(demand, sharing, settings.number(limit));
        if (forwardsWrites(demand)) {
            double forwarded = share(
                    demand,
                    demands.stream().filter(this::forwardsWrites).toList(),
                    settings.number(limit) * settings.number("aurora-global.forwarding-share"));
            if (forwarded < room) {
                room = forwarded;
                limit = "aurora-global.forwarding-share";
            }
        }
        // Pools that fill during a stall must not lock another workload out.
        boolean divided = sharing.size() > 1 && room >= Math.max(1, needed) && room < demand.wanted;
        int size = (int) Math.max(divided ? 1 : LEAST, Math.min(room, ConnectionsSpec.POOL_MAX - 1));
        boolean limited = Math.max(room, size) < demand.wanted;
        return workload.withPool(
                size,
                new PoolOrigin(
                        origin.source(), size, needed, limited ? limit + " = " + settings.written(limit) : null));
    }

    private boolean forwardsWrites(PoolDemand demand) {
        return topology.design().family() == Family.AURORA
                && topology.design().span().several()
                && !settings.text("aurora-global.write-forwarding").equals("off")
                && !demand.workload.routing().home().equals(topology.places().regionName(0))
                && demand.workload.transactions().stream().anyMatch(each -> each.writes() > 0);
    }

    /** Divides a limit among the workloads of an endpoint. Each gets its needed connections before any gets spare ones. */
    private static double share(PoolDemand own, List<PoolDemand> all, double limit) {
        double essential = 0;
        double spare = 0;
        for (PoolDemand each : all) {
            essential += each.essential();
            spare += each.wanted - each.essential();
        }
        if (essential + spare <= limit) {
            return own.wanted;
        }
        return essential >= limit
                ? limit * (own.essential() / essential)
                : own.essential() + (limit - essential) * ((own.wanted - own.essential()) / spare);
    }
}
