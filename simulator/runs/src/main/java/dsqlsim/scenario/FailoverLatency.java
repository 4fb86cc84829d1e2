package dsqlsim.scenario;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Topology;
import dsqlsim.fault.Impair.Impairment;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Rules.LeaseRule;
import dsqlsim.txn.Plan;
import dsqlsim.workload.Clients;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates how long an attempt holds its connection after a failover, without queues and lock waits. The client then uses its farthest
 * endpoint, and a synchronous commit waits for the farthest region.
 */
public final class FailoverLatency {
    /** Steps can be conditional or repeated, so their length is sampled. The types of a workload share these limits. */
    private static final int SAMPLED_TRANSACTIONS = 1_000;

    private static final int SAMPLED_ROWS = 20_000;

    private final Topology topology;
    private final List<WorkloadSpec> workloads;
    private final int index;
    private final WorkloadSpec workload;
    private final Settings settings;
    private final LeaseRule delays;
    private final Family family;

    FailoverLatency(Topology topology, List<WorkloadSpec> workloads, int index, Settings settings, LeaseRule delays) {
        this.topology = topology;
        this.workloads = workloads;
        this.index = index;
        this.settings = settings;
        this.delays = delays;
        workload = workloads.get(index);
        family = topology.design().family();
    }

    /** Returns the estimates for one workload of a scenario. This is not meant for users. */
    public static FailoverLatency of(Scenario scenario, int workload) {
        Settings settings = scenario.settings().remembering(); // On a copy, no setting counts as used.
        LeaseRule delays = new LeaseRule(scenario.topology(), settings, scenario.network(), scenario.clocks());
        return new FailoverLatency(scenario.topology(), scenario.workloads(), workload, settings, delays);
    }

    /** Returns the regions that can serve the workload. Clients follow a single writer, and a restored backup. */
    List<String> endpoints() {
        List<String> all = topology.places().fullRegionNames();
        if (!topology.design().span().several()) {
            String copy = settings.text("backup.copy-to");
            return all.contains(copy) ? List.of(all.get(0), copy) : all.subList(0, 1);
        }
        if (family != Family.DSQL && family != Family.ACTIVE_ACTIVE) {
            return all;
        }
        List<String> regions = new ArrayList<>(workload.routing().failover());
        regions.add(workload.routing().home());
        return regions;
    }

    /** Returns the mean latency if an impairment delays every commit, and every statement if it includes clients. */
    double meanNanos(Impairment impairment) {
        double added = 2 * (impairment.delay().mean() + impairment.jitter().mean());
        return added + meanNanos(roundTripNanos() + (impairment.clients() ? added : 0));
    }

    double meanNanos() {
        return meanNanos(roundTripNanos());
    }

    private double meanNanos(double roundTrip) {
        double weights = 0;
        double sum = 0;
        for (int kind = 0; kind < workload.transactions().size(); kind++) {
            double weight = workload.transactions().get(kind).weight();
            weights += weight;
            sum += weight * typeNanos(kind, roundTrip);
        }
        // A connection that is being opened also occupies its place in the pool.
        double opening = connectNanos(roundTrip);
        double attempt = sum / weights;
        return attempt
                + opening
                        * Math.min(
                                1, attempt / Math.max(1, workload.connections().maxAgeNanos()));
    }

    /** Returns the mean time to open a connection, given the round trip in nanoseconds. */
    public double connectNanos(double roundTrip) {
        return mean(family == Family.DSQL ? "router.connect-time" : "engine.connect-time")
                + settings.number("network.connect-round-trips") * roundTrip;
    }

    private double typeNanos(int kind, double roundTrip) {
        TransactionSpec type = workload.transactions().get(kind);
        if (type.script() == null) {
            return type.work().mean() + databaseNanos(type.statements(), type.writes(), roundTrip);
        }
        int types = workload.transactions().size();
        List<Plan> sample =
                Clients.samplePlans(workloads, index, kind, 1 + SAMPLED_TRANSACTIONS / types, 1 + SAMPLED_ROWS / types);
        double sum = 0;
        for (Plan plan : sample) {
            sum += (double) plan.workNanos + databaseNanos(plan.statements, plan.writes(), roundTrip);
            for (int statement = 0; statement < plan.statements; statement++) {
                sum += (double) plan.pauseBefore(statement);
            }
        }
        return sum / sample.size();
    }

    /** Returns the time of an attempt without its client's work, given the round trip of each request in nanoseconds. */
    public double databaseNanos(int statements, int writes, double roundTrip) {
        boolean dsql = family == Family.DSQL;
        String server = dsql ? "query-processor." : "engine.";
        int requests = workload.autocommit() && statements == 1 ? 1 : statements + 2;
        boolean savesRoundTrip = requests > 2 && workload.client().beginsWithStatement();
        double nanos = requests * (roundTrip + mean(server + "statement-time"))
                - (savesRoundTrip ? roundTrip : 0)
                + (workload.client().describesStatements() ? statements * roundTrip : 0)
                + Math.min(statements, writes) * mean(server + "write-time")
                + writes * mean(server + "row-time");
        if (dsql) {
            nanos += statements * mean("storage.read-time") + 2.0 * delays.bound();
        }
        if (writes == 0) {
            return nanos;
        }
        boolean acrossRegions = topology.design().span().several() && (dsql || family == Family.SELF_MANAGED);
        return nanos
                + mean(family == Family.SELF_MANAGED ? "self-managed.persist" : "journal.persist")
                + 2.0 * (acrossRegions ? delays.farthestOneWay() : delays.withinRegion());
    }

    /** Returns the round trip to the farthest endpoint. */
    public double roundTripNanos() {
        long oneWay = 0;
        for (String endpoint : endpoints()) {
            oneWay = Math.max(oneWay, delays.oneWay(workload.region(), endpoint));
            if (workload.hosted() && workload.application().standby() != null) {
                oneWay = Math.max(oneWay, delays.oneWay(workload.application().standby(), endpoint));
            }
        }
        double path = family == Family.DSQL && mean("network.clients") == 0 ? mean("router.path-delay") : 0;
        return 2 * (oneWay + path + mean("network.client-delay"));
    }

    private double mean(String duration) {
        return settings.distribution(duration).mean();
    }
}
