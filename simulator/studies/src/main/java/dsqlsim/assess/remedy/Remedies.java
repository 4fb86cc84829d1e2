package dsqlsim.assess.remedy;

import dsqlsim.assess.matrix.Symptom;
import java.util.List;
import java.util.stream.Stream;

/** The catalogue of remedies. It holds only what a user controls, and never an unpublished parameter of a service. */
public final class Remedies {
    /** If two remedies of one effort both work, the earlier one is recommended. */
    static final List<Remedy> ALL = List.of(
            new FailoverEndpoint(),
            new ReplaceBroken(),
            new ReadOnlyReconnect(),
            new AttemptTimeout(),
            new DeadConnectionLimit(),
            new ConnectionLifetime(),
            new TopologyAwareDriver(),
            new MoreRetries(),
            new ShorterBackoff(),
            new RetryLimit(),
            new LargerPool(),
            new SmallerPool(),
            new ShorterPoolWait(),
            new ClientSideFailover(),
            new FasterDns(),
            new FasterLoadBalancer(),
            new ZonalShift(),
            new FasterTrafficSwitch(),
            new ShorterKeepAlive(),
            new DeepProbe(),
            new LargerStandby(),
            new AuroraReader(),
            new SecondaryInstance(),
            new PointInTimeRecovery(),
            new BackupInterval(),
            new BackupCopy(),
            new ReplicationLagLimit(),
            new StandbyServer(),
            StandbyServer::withoutStrictMode,
            new AutomaticPromotion(),
            new FasterHealthCheck(),
            new LargerInstance(),
            new HigherCapacityRange(),
            WorkingAlarm.REGION,
            WorkingAlarm.METRIC,
            WorkingAlarm.PROBE,
            WorkingAlarm.PERIOD,
            WorkingAlarm.THIRD_REGION,
            new SlowWriterAlarm(),
            new BlueGreenUpgrade(),
            new StopWrites(),
            new FasterOperator(),
            new FasterRepointing(),
            new AutomatedRebuild(),
            new MigrationLockTimeout(),
            new ApplicationStandby(),
            new SpreadHotRow());

    private Remedies() {}

    /** Returns the remedies that a symptom may need. Only a standby answers the question where the application runs. */
    public static List<Remedy> of(Symptom symptom) {
        if (symptom.awaitsImportCheck()) {
            return List.of();
        }
        return switch (symptom.part()) {
            case PLACEMENT -> List.of(new ApplicationStandby());
            case DUPLICATES -> List.of(_ -> List.of(UnknownCommits.STOP));
            case ABORTS -> List.of(new SpreadHotRow());
            case LATENCY -> List.of(new ShorterBackoff(), new LargerPool(), new LargerInstance(), new SpreadHotRow());
            case RTO, RPO ->
                Stream.concat(UsualSetting.ALL.stream(), ALL.stream()).toList();
        };
    }
}
