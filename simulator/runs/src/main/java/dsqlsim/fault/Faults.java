package dsqlsim.fault;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Every kind of fault, in the order of the reference. */
public final class Faults {
    private static final List<FaultKind> ALL = List.of(
            Crash.KIND,
            Pause.KIND,
            Slow.KIND,
            Outage.ZONE,
            Outage.REGION,
            ClockFault.KIND,
            DiskFault.KIND,
            Partition.KIND,
            Impair.KIND,
            ConnectionFailure.KIND,
            Load.KIND,
            HotKeys.KIND,
            Conflict.KIND,
            SchemaChange.KIND,
            Mistake.BAD_WRITE,
            Mistake.DROP_TABLE,
            Restore.KIND,
            RollingRestart.KIND,
            Reboot.KIND,
            Upgrade.KIND,
            BlueGreen.KIND,
            Operate.FAILOVER,
            Operate.SWITCHOVER,
            Dns.KIND,
            RandomFaults.KIND);

    private Faults() {}

    /** All kinds, in order. */
    public static Collection<FaultKind> all() {
        return ALL;
    }

    /** The kind of a name, or nothing. */
    public static Optional<FaultKind> find(String name) {
        return ALL.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
