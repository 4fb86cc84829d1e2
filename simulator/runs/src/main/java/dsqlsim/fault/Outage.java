package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.fault.Targets.Nodes;
import dsqlsim.yaml.Cursor;
import java.util.List;
import java.util.function.UnaryOperator;

/** Power: every node of a place crashes and its links are dead. */
public record Outage(List<Target> targets) implements Action {
    static final FaultKind ZONE = FaultKind.of(
                    "zone-outage",
                    "A zone loses power: all its nodes crash and its links go down.",
                    "zone-outage: us-east-1a",
                    Outage::zone)
            .dsql(
                    "Clients reconnect in other zones, and leaders in the zone are replaced. Journals continue with two of three replicas. Reads move to storage in other zones, until the zone's replicas have been rebuilt.")
            .aurora("Storage keeps its write quorum. The writer fails over if it was in the zone.")
            .selfManaged(
                    "If the database was in the zone, it is unavailable until the zone recovers or the standby takes over, or operators restore a backup.")
            .lww("The zone's replica crashes. The region continues with two of three replicas.");

    static final FaultKind REGION = FaultKind.of(
                    "region-outage",
                    "A region loses power: all its nodes crash and its links go down.",
                    "region-outage: us-east-2",
                    Outage::region)
            .dsql(
                    "Unavailable until the region recovers and its storage has been rebuilt.",
                    "Reads and commits can stall in every region until the failed region is evicted. The other two regions then continue. Losing a witness evicts no peer. If it was near a peer, commits can become slower in one region and faster in the other (`journal.peer-confirmation`, inferred).")
            .aurora(
                    "Unavailable until the region recovers.",
                    "Primary region: unavailable until an operator fails over, and unreplicated commits are lost. Secondary region: the primary is unaffected.")
            .selfManaged(
                    "As for a zone outage. A restore in another region needs backups there; otherwise the database is down until the region recovers.")
            .lww("The other regions continue. Unreplicated commits are unavailable.");

    static Action zone(Cursor yaml, FaultScope scope) {
        return new Outage(places(yaml, scope, true));
    }

    static Action region(Cursor yaml, FaultScope scope) {
        return new Outage(places(yaml, scope, false));
    }

    private static List<Target> places(Cursor yaml, FaultScope scope, boolean zones) {
        List<Target> places = Targets.parse(yaml, scope);
        for (Target each : places) {
            boolean right = each.isPlace() && (each.zone() != null) == zones;
            if (!right && (!each.isPlace() || Targets.exists(each, scope))) {
                yaml.reject("expected a " + (zones ? "zone" : "region") + ", not '" + each + "'"
                        + (zones ? Targets.exampleZone(each, scope) : ""));
            }
            each.nodeKeys()
                    .forEach(key -> scope.notes()
                            .ignored(
                                    key,
                                    "on an outage, which takes the whole " + (zones ? "zone" : "region")
                                            + " down. To stop some nodes, use 'crash'."));
        }
        return places.stream()
                .map(each -> Target.zone(each.region(), each.zone()))
                .toList();
    }

    @Override
    public Healing begin(RunningSystem system) {
        List<Healing> dark = targets.stream().map(system::outage).toList();
        return () -> dark.forEach(Healing::heal);
    }

    @Override
    public Action moved(UnaryOperator<Target> places) {
        return new Outage(Target.moved(targets, places));
    }

    @Override
    public Disruption disruption() {
        return Nodes.disruption(targets);
    }

    @Override
    public FaultEffect effect() {
        return FaultEffect.CONSTANT;
    }
}
