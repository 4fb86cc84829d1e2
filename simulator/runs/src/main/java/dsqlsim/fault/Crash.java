package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.fault.Targets.Nodes;
import dsqlsim.yaml.Cursor;
import java.util.List;
import java.util.function.UnaryOperator;

/** Nodes lose their volatile state and restart when it heals. */
public record Crash(List<Target> targets) implements Action {
    static final FaultKind KIND = FaultKind.of(
                    "crash",
                    "Nodes crash and lose volatile state. They restart when the fault ends.",
                    "crash: {role: adjudicator-leader, shard: 0}",
                    Crash::parse)
            .dsql(
                    "Query processor: its connections break and open transactions fail. Adjudicator: a standby is elected and query processors resend their commits. Journal, crossbar or storage replica: the other replicas continue, and it catches up after restarting. A storage replica is replaced after `storage.replace-after`, unless the target is its whole zone or region. Control plane: its region is not evicted while the journals communicate.")
            .aurora(
                    "Writer: a reader is promoted, or the writer is re-created. Reader: its sessions break. Storage copy: the other copies form the quorums.")
            .selfManaged(
                    "Database: unavailable until it restarts from its disk or is replaced. Synchronous standby: commits wait. Backup store: no backup is stored or restored. Lease store: the primary steps down and no standby is promoted, so only standbys serve reads.")
            .lww(
                    "Replica: its clients reconnect to another replica, its neighbours forward its log, and it catches up after restarting. Router: the region accepts no new connections.");

    static Action parse(Cursor yaml, FaultScope scope) {
        return new Crash(Targets.parse(yaml, scope));
    }

    @Override
    public Healing begin(RunningSystem system) {
        return system.crash(targets);
    }

    @Override
    public Action moved(UnaryOperator<Target> places) {
        return new Crash(Target.moved(targets, places));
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
