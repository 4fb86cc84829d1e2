package dsqlsim.assess.internal;

import java.util.List;

/** The catalogue of remedies. It holds only what a user controls, and never an unpublished parameter of a service. */
final class Remedies {
    /** If two remedies of one effort both work, the earlier one is recommended. */
    static final List<Remedy> ALL = List.of(
            new FailoverEndpoint(),
            new ReadOnlyReconnect(),
            new AttemptTimeout(),
            new DeadConnectionLimit(),
            new ConnectionLifetime(),
            new TopologyAwareDriver(),
            new MoreRetries(),
            new ShorterBackoff(),
            new LargerPool(),
            new ShorterPoolWait(),
            new ClientSideFailover(),
            new FasterDns(),
            new AuroraReader(),
            new SecondaryInstance(),
            new PointInTimeRecovery(),
            new BackupInterval(),
            new BackupCopy(),
            new ReplicationLagLimit(),
            new StandbyServer(),
            new AutomaticPromotion(),
            new FasterHealthCheck(),
            new LargerInstance(),
            new NearerWitness(),
            new WorkingAlarm(),
            new BlueGreenUpgrade(),
            new FasterOperator(),
            new FasterRepointing(),
            new SpreadHotRow(),
            new SecondRegion(),
            new ThirdPeer(),
            new MoveToDsql());

    private Remedies() {}
}
