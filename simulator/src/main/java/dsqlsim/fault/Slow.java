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
                    "service times times `factor`",
                    "slow: {role: storage, zone: us-east-1a, factor: x10}",
                    Slow::parse)
            .dsql("adjudicator: decisions, hence commits of its shard; storage replica: reads there, which other"
                    + " replicas take over after the read timeout; query processor: statements; crossbar and journal:"
                    + " visibility and quorums")
            .aurora("writer: every statement; storage copies: quorums go to the faster ones")
            .selfManaged("primary: every statement")
            .lww("replica: what is asked of it; quorums go to the faster ones");

    static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.record(fields -> new Slow(
                Targets.among(fields, scope),
                fields.field("factor", "what service times are multiplied with").value(Shape.FACTOR)));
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
}
