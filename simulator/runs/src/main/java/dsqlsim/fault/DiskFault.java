package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Disks of journal or storage replicas stall, slow down or are lost.
 *
 * @param factor of a slow disk; 0 for the others
 */
public record DiskFault(List<Target> targets, DiskTrouble wrong, double factor) implements Action {
    static final FaultKind KIND = FaultKind.of(
                    "disk",
                    "Journal or storage disks fail: `stall`, `slow` or `lose`.",
                    "disk: {role: journal, shard: 0, zone: us-east-1a, stall: true}",
                    DiskFault::parse)
            .dsql(
                    "Journal: its acknowledgements stop or slow down, and the other replicas form the quorums. After disk loss it does not vote until it has copied the whole log. Storage: after disk loss it is rebuilt from a snapshot. It does not sync to disk, so a slow or stalled disk counts as not tested.")
            .aurora(
                    "Storage copy: the other copies form the quorums and repair it. Instances have no disk in the model, also on RDS.")
            .selfManaged(
                    "Database: commits wait. After disk loss the standby takes over, or operators restore the last readable backup. Standby: it is rebuilt. Backup store: the backups are lost.")
            .lww(
                    "Replica: its commits wait. After disk loss it is out of service until it has copied another replica.");

    /** The ways in which a disk goes wrong. */
    public enum DiskTrouble {
        STALL,
        SLOW,
        LOSE
    }

    private record Way(DiskTrouble wrong, double factor) {}

    static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.record(fields -> {
            List<Target> targets = Targets.among(fields, scope);
            Way way = fields.exactlyOne("kind of disk fault", ways());
            return new DiskFault(targets, way.wrong, way.factor);
        });
    }

    private static Map<String, Cursor.Alternative<Way>> ways() {
        Map<String, Cursor.Alternative<Way>> ways = new LinkedHashMap<>();
        ways.put("stall", flag("Blocks writes until the fault ends.", DiskTrouble.STALL));
        ways.put(
                "slow",
                new Cursor.Alternative<>(
                        "Multiplier for the duration of a write.",
                        yaml -> new Way(DiskTrouble.SLOW, yaml.value(Shape.FACTOR))));
        ways.put("lose", flag("Erases the disk. The replica must copy all data again.", DiskTrouble.LOSE));
        return ways;
    }

    private static Cursor.Alternative<Way> flag(String meaning, DiskTrouble wrong) {
        return new Cursor.Alternative<>(meaning, yaml -> {
            if (!yaml.value(Shape.SWITCH)) {
                yaml.reject("expected 'true'");
            }
            return new Way(wrong, 0);
        });
    }

    @Override
    public Healing begin(RunningSystem system) {
        return switch (wrong) {
            case STALL -> system.each(targets, system.world()::stallDisk, system.world()::unstallDisk);
            case SLOW -> system.slow(targets, factor, true);
            case LOSE -> system.once(targets, system.deployment()::loseDisk);
        };
    }

    @Override
    public Optional<String> whyDurationIsIgnored() {
        return wrong == DiskTrouble.LOSE
                ? Optional.of("a lost disk does not return. For a disk that does, use 'stall'")
                : Optional.empty();
    }

    @Override
    public Action moved(UnaryOperator<Target> places) {
        return new DiskFault(Target.moved(targets, places), wrong, factor);
    }

    @Override
    public Disruption disruption() {
        return Disruption.INFRASTRUCTURE;
    }

    @Override
    public String describe() {
        String what = switch (wrong) {
            case STALL -> "disk stalls";
            case SLOW -> "disk " + factor + " times slower";
            case LOSE -> "disk lost";
        };
        return Target.list(targets) + ": " + what;
    }

    @Override
    public FaultEffect effect() {
        return FaultEffect.BACKLOG;
    }
}
