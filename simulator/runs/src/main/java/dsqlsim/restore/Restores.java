package dsqlsim.restore;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Deployment;
import dsqlsim.architecture.Gateway;
import dsqlsim.architecture.Outlook.BackupAge;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.Mistake;
import dsqlsim.fault.Restore;
import dsqlsim.fault.RunningSystem;
import dsqlsim.fault.Target;
import dsqlsim.ledger.Settings;
import dsqlsim.report.MistakeResult;
import dsqlsim.report.MistakeResult.RestoreResult;
import dsqlsim.report.RpoExposure;
import dsqlsim.restore.ClusterCopy.CommittedMistake;
import dsqlsim.txn.RestoredCluster;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.Keyspace;
import dsqlsim.workload.TableSpec;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;

/** The mistakes of a run and the restores that respond to them, for any architecture. */
public final class Restores implements RunningSystem.DataRecovery, RestoredCluster {
    /** An error takes at least this long, so that a closed loop without think time cannot stop the clock. */
    private static final long MIN_ERROR_NANOS = 100_000;

    private final World world;
    private final BackupPolicy policy;
    private final RestoreGate gate;
    private final boolean stopsWrites;
    private final List<Fault> faults;
    private final List<String> faultIds;
    private final List<String> tables;
    private final RestoreRegions regions;

    /** The restore that takes or took the database to the region of its backup copies; null without one. */
    private RestoreJob move;

    /** The last restore that replaces a volume in a lost zone; null without one. */
    private RestoreJob replacement;
    /** In order; only the last one can be incomplete. */
    private final List<RestoreJob> jobs = new ArrayList<>();
    /** The time of the order of each fault {@code restore} that has begun and not ended, by its index. */
    private final Map<Integer, Long> openRestores = new TreeMap<>();

    private BooleanSupplier planned = () -> false;
    private String lastRejection;
    private long lastRejectionNanos = -1;

    /** {@code database} is the gateway that clients would use without restores. */
    public Restores(
            World world,
            Settings settings,
            Architecture architecture,
            Deployment deployment,
            Gateway database,
            Keyspace keyspace,
            List<Fault> faults) {
        this.world = world;
        policy = new BackupPolicy(settings, architecture, deployment, keyspace.rows());
        long errorNanos = Math.max(MIN_ERROR_NANOS, settings.nanos("lifecycle.refusal-time"));
        gate = new RestoreGate(world, database, keyspace::tableOf, errorNanos);
        stopsWrites = settings.on("backup.stop-writes");
        this.faults = List.copyOf(faults);
        faultIds = faults.stream().map(Fault::id).toList();
        tables = keyspace.specs().stream().map(TableSpec::name).toList();
        regions = new RestoreRegions(
                world,
                architecture.span().several() ? world.geography().fullRegions() : 1,
                policy,
                !architecture.selfOperated());
    }

    /** True if a database in one region has backup copies in another. */
    public static boolean hasCopies(Settings settings, Architecture architecture) {
        return !architecture.span().several() && BackupPolicy.copyRegion(settings, architecture) != null;
    }

    /** Enables backup copies, which depend on the faults of both regions. */
    public void watch(RegionalFaults regionalFaults) {
        regions.watch(regionalFaults);
    }

    /** Sets the test of whether a runbook or an alarm will still order a restore. Until then, a mistake does not count as lasting. */
    public void awaitOrders(BooleanSupplier restorePlanned) {
        planned = restorePlanned;
    }

    /** Makes backups of an idle cluster fail. The function maps a time to the start of its idle period, or to -1. */
    public void failBackupsWhileIdle(LongUnaryOperator idleSinceNanos) {
        policy.idleSinceNanos = idleSinceNanos;
    }

    /** True if an order with these parameters would restore a backup copy in another region. */
    public boolean movesRegion(Map<String, String> parameters) {
        return regions.copiesIn(regions.target(parameters.get(Restore.TO))) != null;
    }

    /** The age of a copy in a system that has been in service, if clients were moved to a restored copy. */
    public Optional<BackupAge> restoredCopyAge() {
        if (move == null && replacement != null && replacement.isDone()) {
            double age = replacementExposure(0).seconds();
            return Optional.of(new BackupAge(age, age));
        }
        return move != null && move.isDone() ? Optional.of(policy.copyAge()) : Optional.empty();
    }

    /** True if an order asks for older data even if no mistake has happened. */
    public static boolean namesData(Map<String, String> parameters) {
        return parameters.containsKey(Restore.FROM) || parameters.containsKey(Restore.POINT);
    }

    /** The gateway that clients must use. */
    public Gateway gateway() {
        return gate;
    }

    /** True if the cluster in use holds a mistake. */
    public boolean isDamaged() {
        return !active().isEmpty();
    }

    private List<CommittedMistake> active() {
        return gate.mistakes().stream().filter(gate.current()::holds).toList();
    }

    private RestoreJob running() {
        return jobs.isEmpty() || jobs.get(jobs.size() - 1).isDone() ? null : jobs.get(jobs.size() - 1);
    }

    // ---- faults and orders

    @Override
    public void damage(String fault, Mistake mistake) {
        int table = mistake.table() == null ? -1 : tables.indexOf(mistake.table());
        gate.mistakes()
                .add(new CommittedMistake(
                        faultIds.indexOf(fault), mistake, table, gate.current().number(), world.now()));
    }

    @Override
    public void noticed(String fault, Restore restore) {
        openRestores.put(faultIds.indexOf(fault), world.now() + restore.decisionNanos());
        if (isDamaged() && running() == null) {
            world.observer()
                    .noted(
                            EventTypes.MISTAKE_NOTICED,
                            faultIds.get(active().get(0).fault()),
                            null,
                            world.now());
        }
    }

    /** Orders a restore now. Returns the reason if the order is rejected. */
    public Optional<String> order(Map<String, String> parameters) {
        if (running() != null) {
            return Optional.of("a restore is already in progress");
        }
        CommittedMistake first = isDamaged() ? active().get(0) : null;
        int target = regions.target(parameters.get(Restore.TO));
        BackupCopies copies = regions.copiesIn(target);
        RestorePoint point = RestorePoint.of(
                parameters, policy, copies, first == null ? RestorePoint.NO_MISTAKE : first.atNanos(), world.now());
        List<Integer> order = regions.candidates(target);
        String rejection = order.isEmpty()
                ? "the database has no backups in " + regions.name(target) + " (backup.copy-to)"
                : point.rejection();
        if (rejection != null) {
            lastRejection = rejection;
            lastRejectionNanos = world.now();
            return Optional.of(rejection);
        }

        ClusterCopy copy = new ClusterCopy(jobs.size() + 1, inUseAt(point.nanos()), point.nanos());
        jobs.add(new RestoreJob(world, policy, point, copy, first == null ? -1 : first.fault(), order, regions, () -> {
            if (copies != null) {
                gate.moveTo(target);
                policy.deployment.onRestoredElsewhere();
                regions.moveToCopies();
            } else {
                policy.deployment.onRestored();
            }
            repoint(copy);
        }));
        if (copies != null) {
            move = running();
        } else if (policy.deployment.volumeLostAtNanos().isPresent()) {
            replacement = running();
        }
        if (stopsWrites) {
            gate.stopWrites();
        }
        running().begin();
        return Optional.empty();
    }

    /** The backups of a cluster outlive its use, so a restore can go back to the time before an earlier restore. */
    private ClusterCopy inUseAt(long nanos) {
        ClusterCopy cluster = ClusterCopy.ORIGINAL;
        for (RestoreJob each : jobs) {
            cluster = each.stepEndNanos() <= nanos ? each.copy : cluster;
        }
        return cluster;
    }

    /** A mistake ends as a fault when clients move to a cluster without it. It begins again if a restore brings it back. */
    private void repoint(ClusterCopy restored) {
        List<CommittedMistake> before = active();
        gate.repoint(restored);
        for (CommittedMistake each : gate.mistakes()) {
            if (before.contains(each) && !restored.holds(each)) {
                world.observer().healed(each.fault(), world.now());
            } else if (!before.contains(each) && restored.holds(each)) {
                world.observer().injected(each.fault(), world.now());
            }
        }
        for (int fault : new ArrayList<>(openRestores.keySet())) {
            if (openRestores.get(fault) <= world.now()) {
                openRestores.remove(fault);
                world.observer().healed(fault, world.now());
            }
        }
    }

    /** Must be called whenever a fault has begun or ended. */
    public void faultsChanged() {
        regions.faultsChanged();
        if (running() != null) {
            running().faultsChanged();
        }
    }

    /** The next time at which a restore is ordered or advances; {@code Long.MAX_VALUE} if there is none. */
    public long deadlineNanos() {
        long deadline = running() == null ? Long.MAX_VALUE : running().stepEndNanos();
        for (long order : openRestores.values()) {
            deadline = order > world.now() ? Math.min(deadline, order) : deadline;
        }
        return deadline;
    }

    // ---- results

    @Override
    public boolean holds(int cluster, long commitSentAt) {
        return gate.current().holds(cluster, commitSentAt);
    }

    @Override
    public List<Rollback> rollbacks() {
        return jobs.stream()
                .filter(RestoreJob::isDone)
                .map(each -> new Rollback(each.fault, each.point.nanos(), each.stepEndNanos()))
                .toList();
    }

    @Override
    public Damage damage(int fault) {
        CommittedMistake mistake = find(fault);
        if (mistake == null || !gate.current().holds(mistake)) {
            return Damage.NONE;
        }
        boolean deciding =
                openRestores.values().stream().anyMatch(order -> order > world.now()) || planned.getAsBoolean();
        return deciding || (running() != null && !running().copy.holds(mistake)) ? Damage.RESTORING : Damage.LASTING;
    }

    /**
     * Returns the data that a mistake or a lost region costs if it comes just before the next backup; null unless a backup is restored.
     *
     * @param lostSeconds the time span of the commits that this run lost
     */
    public RpoExposure exposure(int fault, double lostSeconds) {
        CommittedMistake mistake = find(fault);
        if (mistake == null) {
            return RpoExposure.greater(
                    exposureOf(move, faults.get(fault), lostSeconds),
                    exposureOf(replacement, faults.get(fault), lostSeconds));
        }
        RestoreJob job = decisive(mistake, damage(fault));
        if (job == null || (!job.point.fromBackup() && job != move) || job.copy.holds(mistake)) {
            return null;
        }
        double age = policy.greatestAgeSeconds(job.orderedNanos - mistake.atNanos());
        // The restore also discards what clients committed after the mistake.
        boolean committedSince = job.isDone() && lostSeconds > (mistake.atNanos() - job.point.nanos()) / 1e9;
        double since =
                committedSince ? ((stopsWrites ? job.orderedNanos : job.stepEndNanos()) - mistake.atNanos()) / 1e9 : 0;
        return job == move
                ? policy.copyExposure(since)
                : new RpoExposure(age + since, RpoExposure.BACKUP_AGE, policy.intervalSetting);
    }

    /** A restore in another place exposes the faults that lost commits to it, and the failures of the old place before it. */
    private RpoExposure exposureOf(RestoreJob job, Fault fault, double lostSeconds) {
        if (job == null || fault.atNanos() > job.orderedNanos) {
            return null;
        }
        boolean ofPlace = job == move
                ? fault.disruption() == Disruption.REGION
                        && fault.action().targets().contains(Target.region(regions.name(0)))
                : fault.action().disruption() == Disruption.ZONE;
        boolean ofHome = ofPlace && (fault.lasts() || fault.atNanos() + fault.forNanos() > job.orderedNanos);
        if (!ofHome && lostSeconds == 0) {
            return null;
        }
        double afterFault = Math.max(0, lostSeconds - Math.max(0, fault.atNanos() - job.point.nanos()) / 1e9);
        return job == move ? policy.copyExposure(afterFault) : replacementExposure(afterFault);
    }

    private RpoExposure replacementExposure(double laterSeconds) {
        return replacement.point.fromBackup()
                ? new RpoExposure(
                        policy.greatestAgeSeconds(0) + laterSeconds, RpoExposure.BACKUP_AGE, policy.intervalSetting)
                : new RpoExposure(policy.lagNanos / 1e9 + laterSeconds, RpoExposure.REPLICATION_LAG, policy.lagSetting);
    }

    private CommittedMistake find(int fault) {
        return gate.mistakes().stream()
                .filter(each -> each.fault() == fault)
                .findFirst()
                .orElse(null);
    }

    /** The outcome of a fault; null unless it is a mistake. */
    public MistakeResult result(String fault) {
        CommittedMistake mistake = find(faultIds.indexOf(fault));
        if (mistake == null) {
            return null;
        }
        Damage damage = damage(mistake.fault());
        RestoreJob job = decisive(mistake, damage);
        String state = switch (damage) {
            case NONE -> MistakeResult.UNDONE;
            case RESTORING -> MistakeResult.RESTORING;
            case LASTING -> job == null ? MistakeResult.NOT_RESTORED : MistakeResult.SURVIVED;
        };
        boolean rejected = damage == Damage.LASTING && lastRejectionNanos >= mistake.atNanos();
        return new MistakeResult(state, job == null ? null : result(job), rejected ? lastRejection : null);
    }

    /** The restore that undid a mistake, else the last one that was not complete when the mistake happened; null without one. */
    private RestoreJob decisive(CommittedMistake mistake, Damage damage) {
        RestoreJob found = null;
        for (RestoreJob each : jobs) {
            boolean stillUndone = found != null && !found.copy.holds(mistake) && !each.copy.holds(mistake);
            if (each.copy.number() > mistake.cluster() && !(damage == Damage.NONE && stillUndone)) {
                found = each;
            }
        }
        return damage == Damage.RESTORING && found != null && found.isDone() ? null : found;
    }

    private RestoreResult result(RestoreJob job) {
        return new RestoreResult(
                job.point.fromBackup() ? Restore.BACKUP : Restore.POINT_IN_TIME,
                job.point.nanos() / 1e9,
                job.orderedNanos / 1e9,
                job.isDone() ? (Double) (job.stepEndNanos() / 1e9) : null,
                policy.dataBytes,
                job.point.fromBackup() && policy.intervalNanos != Long.MAX_VALUE
                        ? (Double) (policy.intervalNanos / 1e9)
                        : null,
                policy.pointInTime ? null : policy.pointInTimeSetting);
    }
}
