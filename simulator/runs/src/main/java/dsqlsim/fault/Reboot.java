package dsqlsim.fault;

import dsqlsim.architecture.Topology;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.ledger.Settings;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Instances shut down in order, and start again by themselves. */
public record Reboot(List<Target> targets) implements Action {
    /** The process ends at once. The instance adds the time of the shutdown to its start. */
    private static final long STOP_NANOS = 1_000L;

    static final FaultKind KIND = FaultKind.of(
                    "reboot",
                    "An operator reboots instances of Aurora or RDS. The reboot ends by itself.",
                    "reboot: {role: writer}",
                    Reboot::parse)
            .aurora(
                    "Each instance drops its connections, and serves again after aurora.reboot-time. There is no failover.");

    static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.record(fields -> {
            String role = fields.field("role", "Role of the instances.").value(Shape.word(List.of("writer", "reader")));
            Target in = fields.optional("region", "Reboots only the instances of this region. Default: all regions.")
                    .or(new Target(null, null, null, -1, -1, 1), each -> Targets.place(each, scope));
            long pick = fields.optional("pick", "Selects one of the matching instances by its index, from 0.")
                    .or(-1L, Shape.integer(0, 1_000));
            return new Reboot(List.of(new Target(in.region(), in.zone(), role, -1, (int) pick, 1)));
        });
    }

    @Override
    public List<InjectionStep> steps(Topology topology, Settings settings, long key, long lastsNanos) {
        return List.of(new InjectionStep(0, STOP_NANOS, new Reboot(targets)));
    }

    @Override
    public Healing begin(RunningSystem system) {
        return system.each(
                targets,
                node -> {
                    system.deployment().announceReboot(node);
                    system.world().crash(node);
                },
                system.world()::restart);
    }

    @Override
    public Optional<String> withoutDuration() {
        return Optional.of("a reboot ends by itself; set aurora.reboot-time instead");
    }

    @Override
    public Action moved(UnaryOperator<Target> places) {
        return new Reboot(Target.moved(targets, places));
    }

    @Override
    public Disruption disruption() {
        return Disruption.INFRASTRUCTURE;
    }

    @Override
    public FaultEffect effect() {
        return FaultEffect.CONSTANT;
    }
}
