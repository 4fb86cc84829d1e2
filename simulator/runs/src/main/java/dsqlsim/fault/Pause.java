package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.fault.Targets.Nodes;
import dsqlsim.yaml.Cursor;
import java.util.List;
import java.util.function.UnaryOperator;

/** Nodes freeze and resume with what they had: stale leaders, late timers. */
public record Pause(List<Target> targets) implements Action {
    static final FaultKind KIND = FaultKind.of(
                    "pause",
                    "Nodes freeze, then resume with their old state: stale leaders and late timers.",
                    "pause: {role: adjudicator-leader, shard: 0}",
                    Pause::parse)
            .dsql(
                    "Other nodes treat it as a crash. It is drained after `health.sustain` only if another node reports missing answers. Journals and crossbars are never drained alone. A resumed adjudicator has been replaced and is fenced. A resumed storage replica answers late, but never with stale data.")
            .aurora("Writer: the cluster fails over, and storage fences the old writer when it resumes.")
            .selfManaged(
                    "Primary: clients wait until it resumes or they time out. With automatic failover, the standby takes over when the lease expires.")
            .lww("Replica: its clients wait and new clients connect elsewhere. Its neighbours forward its log.");

    static Action parse(Cursor yaml, FaultScope scope) {
        return new Pause(Targets.parse(yaml, scope));
    }

    @Override
    public Healing begin(RunningSystem system) {
        return system.each(
                targets,
                node -> {
                    system.world().pause(node);
                    system.deployment().noteLostLeaders();
                },
                system.world()::resume);
    }

    @Override
    public Action moved(UnaryOperator<Target> places) {
        return new Pause(Target.moved(targets, places));
    }

    @Override
    public Disruption disruption() {
        return Nodes.disruption(targets);
    }
}
