package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Disks of journal or storage replicas stall, slow down or are lost.
 *
 * @param factor of a slow disk; 0 for the others
 */
public record DiskFault(List<Target> targets, DiskTrouble wrong, double factor) implements Action {
    static final FaultKind KIND = FaultKind.of(
                    "disk",
                    "journal or storage disk: `stall`, `slow`, `lose`",
                    "disk: {role: journal, shard: 0, zone: us-east-1a, stall: true}",
                    DiskFault::parse)
            .dsql("journal: its acknowledgements stop or slow down, quorums go to the others; lost: it is a learner"
                    + " until it has the whole log again; storage: applies slowly, or is replaced from a snapshot")
            .aurora("storage copy: quorums of the others; repaired from them")
            .selfManaged(
                    "database: commits wait; lost: restored from the last backup that can be read, or the standby takes over; standby:"
                            + " a new one is made; backup: no backups any more")
            .lww("replica: its commits wait; lost: out of service until it has copied another");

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
        ways.put("stall", flag("writes do not end while it lasts", DiskTrouble.STALL));
        ways.put(
                "slow",
                new Cursor.Alternative<>(
                        "what the time of a write is multiplied with",
                        yaml -> new Way(DiskTrouble.SLOW, yaml.value(Shape.FACTOR))));
        ways.put("lose", flag("what was durable is gone; the replica must be given all of it anew", DiskTrouble.LOSE));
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
            case LOSE -> system.each(targets, system.deployment()::loseDisk, node -> {});
        };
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
            case SLOW -> "disk slower x" + factor;
            case LOSE -> "disk lost";
        };
        return Target.list(targets) + ": " + what;
    }
}
