package dsqlsim.run.estimate;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.ledger.DnsCache;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;

/**
 * Bounds the effect of a DNS cache on a sample's outages. The age of a cached answer depends on when a pool opened a connection. The exact
 * run can therefore wait for none or all of its TTL.
 */
record DnsCacheMargin(Scenario scenario, RunResult sample) {
    /** Returns a range of a downtime that also covers every age of the cache. */
    MeasuredRange widened(MeasuredRange range, List<FaultResult> faults, double seconds) {
        double least = range.least();
        double most = range.most();
        for (FaultResult fault : faults) {
            for (RecoveryTime time : fault.rto()) {
                if (needsNewAddress(time)) {
                    // A backlog grows in proportion to the wait before it.
                    double growth = totalSeconds(time) / secondsBeforeBacklog(time);
                    least = Math.min(least, Math.max(0, seconds - growth * cachedSeconds(time)));
                    most = Math.max(most, Math.min(seconds, totalSeconds(time)) + growth * ttlSeconds());
                }
            }
        }
        return new MeasuredRange(least, most);
    }

    /** Returns true if the cache can change an outage by more than a share of its length without the cache. */
    boolean exceeds(FaultResult fault, double share) {
        return fault.rto().stream()
                .anyMatch(each -> needsNewAddress(each)
                        && ttlSeconds() > share * (secondsBeforeBacklog(each) - cachedSeconds(each)));
    }

    /** Returns the longest time for which some clients can use an old address while others are served. */
    double staleSeconds() {
        return ttlSeconds()
                * sample.faults().stream()
                        .filter(fault -> fault.rto().stream().anyMatch(this::needsNewAddress))
                        .count();
    }

    private double cachedSeconds(RecoveryTime time) {
        return Math.min(RecoveryPhase.DNS.secondsIn(Outages.parts(time)), ttlSeconds());
    }

    /** A sample has no DNS phase if its first lookup happened to follow the move of the endpoint. */
    private boolean needsNewAddress(RecoveryTime time) {
        return RecoveryPhase.DNS.secondsIn(Outages.parts(time)) > 0
                || (time.from() != null
                        && secondsBeforeBacklog(time) > 0
                        && sample.events().stream()
                                .anyMatch(each -> movesEndpoint(each)
                                        && each.at() >= time.from()
                                        && each.at() <= time.from() + secondsBeforeBacklog(time)));
    }

    private boolean movesEndpoint(SystemEvent event) {
        return scenario.topology().design().family() == Family.AURORA
                && event.type().equals(EventTypes.REROUTED)
                && event.node() != null;
    }

    private static double totalSeconds(RecoveryTime time) {
        return Outages.parts(time).values().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    private static double secondsBeforeBacklog(RecoveryTime time) {
        return totalSeconds(time) - MeasuredOutage.backlogSeconds(Outages.parts(time));
    }

    private double ttlSeconds() {
        return scenario.workloads().stream()
                        .map(WorkloadSpec::routing)
                        .filter(each ->
                                each.by() != RoutingSpec.By.CLIENT || each.policy() == RoutingSpec.Policy.WEIGHTED)
                        .mapToLong(RoutingSpec::dnsTtlNanos)
                        .reduce(scenario.settings().nanos(DnsCache.SETTING), Math::max)
                / 1e9;
    }
}
