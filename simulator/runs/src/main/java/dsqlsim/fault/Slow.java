package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.fault.Targets.Nodes;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.List;
import java.util.function.UnaryOperator;

/** Service times of nodes are multiplied. */
public record Slow(List<Target> targets, double factor) implements Action {
    static final FaultKind KIND = FaultKind.of(
                    "slow",
                    "Service times of nodes are multiplied by `factor`.",
                    "slow: {role: storage, zone: us-east-1a, factor: x10}",
                    Slow::parse)
            .dsql(
                    "Adjudicator: commits of its shard slow down. Storage replica: reads slow down, and move to other replicas after the read timeout. Query processor: statements slow down. Crossbar or journal: visibility and quorums are delayed. An adjudicator, storage replica, query processor or zone that is slowed by `health.slow-factor` or more is drained after `health.sustain`, if a node reports late work and a healthy one can replace it.")
            .aurora("Writer: every statement slows down. Storage copy: the faster copies form the quorums.")
            .selfManaged("Primary: every statement slows down.")
            .lww("Replica: its requests slow down, and the faster replicas form the quorums.");

    static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.record(fields -> new Slow(
                Targets.among(fields, scope),
                fields.field("factor", "Multiplier for service times.").value(Shape.FACTOR)));
    }

    @Override
    public Healing begin(RunningSystem system) {
        return system.slow(targets, factor, false);
    }

    @Override
    public Action moved(UnaryOperator<Target> places) {
        return new Slow(Target.moved(targets, places), factor);
    }

    @Override
    public Disruption disruption() {
        return Nodes.disruption(targets);
    }

    @Override
    public String describe() {
        return Target.list(targets) + ": x" + factor;
    }

    @Override
    public FaultEffect effect() {
        return FaultEffect.SLOWDOWN;
    }
}
