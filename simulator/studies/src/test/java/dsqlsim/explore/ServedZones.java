package dsqlsim.explore;

import dsqlsim.explore.generator.JudgedPeriod;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Plan;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts the requests of each workload in a judged period, those that succeeded in time, and the elections of each shard. */
class ServedZones implements Observer {
    private static final double SERVED_SHARE_MIN = 0.98;
    private static final long LATENCY_MAX_NANOS = 1_500_000_000L;

    /** By shard. */
    final Map<Integer, Integer> elections = new TreeMap<>();

    boolean keptRegion;
    boolean soughtEviction;

    private final JudgedPeriod period;
    private final List<String> regions;
    private final int[] offered;
    private final int[] served;

    /** By shard: the times at which it lost a leader. A pause of several nodes reports one loss several times. */
    private final Map<Integer, Set<Long>> leaderLosses = new HashMap<>();

    ServedZones(Scenario scenario, JudgedPeriod period) {
        this.period = period;
        regions = scenario.workloads().stream().map(WorkloadSpec::region).toList();
        offered = new int[regions.size()];
        served = new int[regions.size()];
    }

    @Override
    public void offered(int workload, int region, long transaction, Plan plan, long now) {
        if (period.contains(now)) {
            offered[workload]++;
        }
    }

    @Override
    public void finished(long transaction, Attempt last, boolean succeeded, int attempts) {
        if (succeeded && period.contains(last.offeredAt) && last.endedAt - last.offeredAt <= LATENCY_MAX_NANOS) {
            served[last.plan.workload]++;
        }
    }

    @Override
    public void noted(String type, String subject, String detail, long now) {
        keptRegion |= type.equals(EventTypes.REGION_KEPT);
        soughtEviction |= type.equals(EventTypes.REGION_DEGRADED);
    }

    @Override
    public void happened(String type, int node, int shard, long epoch, long now) {
        if (period.contains(now) && type.equals(EventTypes.ELECTED)) {
            elections.merge(shard, 1, Integer::sum);
        } else if (period.contains(now) && type.equals(EventTypes.LEADER_LOST)) {
            leaderLosses.computeIfAbsent(shard, _ -> new HashSet<>()).add(now);
        }
    }

    int lostLeaders(int shard) {
        return leaderLosses.getOrDefault(shard, Set.of()).size();
    }

    /** Returns the regions that have a workload with too few served requests. */
    List<String> unservedRegions() {
        List<String> unserved = new ArrayList<>();
        for (int i = 0; i < offered.length; i++) {
            if ((offered[i] == 0 || served[i] < SERVED_SHARE_MIN * offered[i]) && !unserved.contains(regions.get(i))) {
                unserved.add(regions.get(i));
            }
        }
        return unserved;
    }

    /** Returns true if the worst zone is so near the detector's threshold that chance decides on an eviction. */
    boolean isInBand() {
        double worst = 1;
        for (int i = 0; i < offered.length; i++) {
            worst = Math.min(worst, (double) served[i] / offered[i]);
        }
        return worst >= 0.95 && worst <= 0.995;
    }

    String counts() {
        List<String> counts = new ArrayList<>();
        for (int i = 0; i < offered.length; i++) {
            counts.add(served[i] + "/" + offered[i]);
        }
        return "served of offered, by zone: " + counts;
    }
}
