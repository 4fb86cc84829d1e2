package dsqlsim.explore.check;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.explore.check.ExtendedControlRun.ReducedLoadControlRun;
import dsqlsim.fault.Action;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.Partition;
import dsqlsim.fault.Roles;
import dsqlsim.fault.Target;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * An interval in which one survivable fault is active and the system has had time to recover from it.
 *
 * @param fault the only active fault
 * @param fromNanos the end of the time allowed for failover
 * @param toNanos the next start or end of a fault, or the end of the run
 */
record LossSpan(Fault fault, long fromNanos, long toNanos) {
    private static final long SHORTEST_NANOS = 1_000_000_000L;

    /** All spans of a DSQL scenario. Slow and lossy links have none, because it is open which clients must be served. */
    static List<LossSpan> of(Scenario scenario, long comeBackNanos) {
        if (scenario.topology().design().family() != Family.DSQL) {
            return List.of();
        }
        List<Fault> faults = scenario.faults().stream()
                .filter(each -> !ReducedLoadControlRun.isOne(each))
                .toList();
        long[] changes = faults.stream()
                .flatMapToLong(each -> starts(each).flatMap(at -> LongStream.of(at, end(each, at))))
                .map(at -> Math.min(at, scenario.durationNanos()))
                .sorted()
                .toArray();
        boolean severalRegions = scenario.topology().multiRegion();
        List<LossSpan> spans = new ArrayList<>();
        for (int i = 1; i < changes.length; i++) {
            long from = changes[i - 1] + comeBackNanos;
            long middle = changes[i - 1] / 2 + changes[i] / 2;
            List<Fault> active =
                    faults.stream().filter(each -> isActive(each, middle)).toList();
            if (active.size() == 1 && changes[i] - from >= SHORTEST_NANOS) {
                Action action = active.get(0).action();
                if (takesOneAway(action, severalRegions)
                        || isolatesOnePlace(action, severalRegions)
                        || stopsLeaders(action)) {
                    spans.add(new LossSpan(active.get(0), from, changes[i]));
                }
            }
        }
        return spans;
    }

    /** True if an action stops nodes of one failure domain only: a region if there are several, otherwise a zone. */
    static boolean takesOneAway(Action action, boolean severalRegions) {
        return FaultTrait.STOPS_NODES.holdsFor(action) && isOneDomain(action.targets(), severalRegions);
    }

    /** True if an action stops only leaders. Every shard then keeps its standbys and its journal. */
    private static boolean stopsLeaders(Action action) {
        return FaultTrait.STOPS_NODES.holdsFor(action)
                && action.targets().stream().allMatch(each -> Roles.ADJUDICATOR_LEADER.equals(each.role()));
    }

    private static boolean isolatesOnePlace(Action action, boolean severalRegions) {
        return action instanceof Partition cut
                && cut.other() == null
                && cut.direction().label().equals("both")
                && !cut.clients()
                && cut.side().stream().allMatch(Target::isPlace)
                && isOneDomain(cut.side(), severalRegions);
    }

    private static boolean isOneDomain(List<Target> targets, boolean severalRegions) {
        List<String> domains = targets.stream()
                .map(each -> severalRegions ? each.region() : each.zone())
                .distinct()
                .toList();
        return domains.size() == 1 && domains.get(0) != null;
    }

    /** The region whose endpoint may reject clients, or null if the fault is confined to one zone and every endpoint must serve. */
    String excusedRegion() {
        List<Target> targets = fault.action().targets();
        return isOneDomain(targets, false) ? null : targets.get(0).region();
    }

    private static LongStream starts(Fault fault) {
        return LongStream.range(0, fault.count()).map(i -> fault.atNanos() + i * fault.everyNanos());
    }

    private static long end(Fault fault, long at) {
        return fault.lasts() ? Long.MAX_VALUE : at + fault.forNanos();
    }

    private static boolean isActive(Fault fault, long when) {
        return starts(fault).anyMatch(at -> at <= when && when < end(fault, at));
    }
}
