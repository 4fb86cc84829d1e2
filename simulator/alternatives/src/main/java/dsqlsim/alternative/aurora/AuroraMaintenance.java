package dsqlsim.alternative.aurora;

import dsqlsim.alternative.locking.Redo;
import dsqlsim.architecture.Maintenance;
import dsqlsim.kernel.Event;
import dsqlsim.kernel.TimerSetting;
import dsqlsim.text.Durations;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs the upgrades and blue/green deployments of an Aurora database. It checks the guardrails, polls the current task, and brings the
 * clusters back online when the task ends. A rollback needs no control plane: each cluster is assumed to enforce the timeout itself.
 */
final class AuroraMaintenance implements Maintenance {
    private static final long POLL_NANOS = 100_000_000L;

    /** Commits of a timeline that green lacked when it took over: those above {@code afterLsn}, up to {@code lastLsn}. */
    private record Gap(int timeline, long afterLsn, long lastLsn) {}

    private final World world;
    private final MaintenanceConfig config;
    private final Endpoints endpoints;
    private final GlobalDatabase global;
    private final Event poll = new Event.Deferred(AuroraKinds.TIMER, this::poll);
    private final List<Gap> gaps = new ArrayList<>();
    private List<AuroraCluster> clusters = List.of();
    private long polledAtNanos;

    /** Switchovers that have been prepared and not yet requested. */
    private int pendingSwitchovers;
    /** Null unless a switchover is pending or running. */
    private GreenReplica green;
    /** Null unless maintenance is running. */
    private MaintenanceTask task;

    private Listener listener;
    private Runnable switchedOver = () -> {};

    /** {@code global} is null for a database in one region. */
    AuroraMaintenance(World world, MaintenanceConfig config, Endpoints endpoints, GlobalDatabase global) {
        this.world = world;
        this.config = config;
        this.endpoints = endpoints;
        this.global = global;
    }

    void begin(List<AuroraCluster> all) {
        clusters = all;
    }

    /** Sets the action that follows each completed blue/green switchover. */
    void onSwitchover(Runnable action) {
        switchedOver = action;
    }

    boolean running() {
        return task != null;
    }

    /** True while maintenance can end without help. An upgrade has no timeout, and waits for a writer indefinitely. */
    boolean canEnd() {
        return task instanceof GreenSwitchover || (task != null && primary().hasWorkingWriter());
    }

    /** Passes a durable commit on to green. */
    void committed(AuroraCluster cluster, Redo redo) {
        if (green != null) {
            green.committed(cluster, redo);
        }
    }

    /** True if a switchover left a commit behind in the old blue cluster. */
    boolean lost(int timeline, long lsn) {
        for (Gap each : gaps) {
            if (each.timeline == timeline && lsn > each.afterLsn && lsn <= each.lastLsn) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Optional<String> upgrade(boolean major, long workNanos, Listener ended) {
        poll();
        if (major && global != null && primary().config.dbRpo != Long.MAX_VALUE) {
            return Optional.of(
                    "Aurora refuses a major upgrade of a global database while aurora-global.db-rpo is set; turn it off first");
        }
        Optional<String> refusal = unhealthy();
        if (refusal.isEmpty()) {
            WorkTime work = orSample(workNanos, major ? config.majorUpgradeTime : config.minorUpgradeTime);
            start(new InPlaceUpgrade(world, clusters, primary(), major, work), ended);
        }
        return refusal;
    }

    @Override
    public void createGreen() {
        pendingSwitchovers++;
        poll();
    }

    @Override
    public boolean schemaChanged() {
        boolean breaks = green != null && primary().serves() && primary().hasWorkingWriter();
        if (breaks) {
            green.degrade();
        }
        return breaks;
    }

    @Override
    public Optional<String> switchToGreen(long timeoutNanos, long workNanos, Listener ended) {
        poll();
        if (pendingSwitchovers == 0) {
            return Optional.of("there is no green environment");
        }
        pendingSwitchovers--;
        if (primary().config.deployment == RdsDeployment.CLUSTER) {
            return Optional.of("RDS has no blue/green deployment for a Multi-AZ cluster");
        }
        long timeout = timeoutNanos == DEFAULT_NANOS ? config.timeoutNanos : timeoutNanos;
        Optional<String> refusal = unhealthy().or(this::degraded).or(() -> lagging(timeout));
        if (refusal.isEmpty()) {
            WorkTime work = orSample(workNanos, config.switchTime);
            start(new GreenSwitchover(world, clusters, primary(), green, timeout, work), ended);
        }
        return refusal;
    }

    /** Rolls back the running task, if there is one. */
    void rollBack(String reason) {
        if (task != null) {
            world.observer().noted(task.rollbackEvent(), null, reason, world.now());
            end(Optional.of(reason));
        }
    }

    private Optional<String> unhealthy() {
        if (task != null) {
            return Optional.of("other maintenance is in progress");
        }
        if (global != null && global.changesPrimary()) {
            return Optional.of("a switchover or failover is in progress");
        }
        for (AuroraCluster each : clusters) {
            String region = world.geography().regionName(each.region);
            if (!each.takesOrdersFrom(primary())) {
                return Optional.of("the control plane of " + region + " is unavailable");
            }
            if (!each.serves() || (each != primary() && each.control.primary())) {
                return Optional.of("the cluster in " + region + " is being rebuilt");
            }
        }
        return primary().hasWorkingWriter() ? Optional.empty() : Optional.of("the writer is unavailable");
    }

    /** The operator then recreates green for any later switchover. */
    private Optional<String> degraded() {
        if (!green.degraded()) {
            return Optional.empty();
        }
        green = null;
        renewGreen();
        return Optional.of("a schema change broke the replication to green; recreate green after it (replicating-for)");
    }

    /** AWS derives the allowed lag from the timeout and does not say how. The model allows the timeout itself. */
    private Optional<String> lagging(long timeoutNanos) {
        long lag = green.lagNanos(world.now());
        return lag <= timeoutNanos
                ? Optional.empty()
                : Optional.of("green lags by " + GreenSwitchover.rounded(lag) + ", more than the timeout of "
                        + Durations.format((double) timeoutNanos) + "; lower the write load or raise the timeout");
    }

    private void start(MaintenanceTask started, Listener ended) {
        task = started;
        listener = ended;
        pollAgain();
    }

    private void poll() {
        long elapsedNanos = world.now() - polledAtNanos;
        polledAtNanos = world.now();
        if (green != null) {
            green.advance(elapsedNanos);
        }
        if (task != null && task.advance(elapsedNanos)) {
            succeed();
        } else if (task != null && task.overdue() != null) {
            rollBack(task.overdue());
        }
        renewGreen();
        pollAgain();
    }

    private void pollAgain() {
        world.simulation().cancel(poll);
        if (task != null || green != null) {
            world.simulation().after(POLL_NANOS, poll);
        }
    }

    private void succeed() {
        if (task instanceof GreenSwitchover) {
            Volume volume = primary().volume;
            if (green.appliedLsn() < volume.installed()) {
                gaps.add(new Gap(volume.timeline(), green.appliedLsn(), volume.installed()));
            }
            moveEndpoints();
            switchedOver.run();
        }
        green = null; // A later switchover needs a new copy of the upgraded database.
        end(Optional.empty());
    }

    private void moveEndpoints() {
        AuroraControlPlane control = primary().control;
        long delayNanos = world.timers().start(control.dnsUpdate(global != null, true), control.draw(31));
        endpoints.moveToGreen(delayNanos, config.oldBlueTime.sample(control.draw(32)));
        if (!endpoints.needsDns(endpoints.named())) {
            return;
        }
        world.simulation()
                .after(
                        delayNanos,
                        new Event.Deferred(
                                AuroraKinds.TIMER, () -> control.happened(EventTypes.REROUTED, control.writer())));
    }

    private void end(Optional<String> rollback) {
        task = null;
        clusters.forEach(each -> each.offline(false));
        listener.ended(rollback);
    }

    /** Operators delete a green environment that no switchover needs, and recreate one that has become invalid. */
    private void renewGreen() {
        if (task instanceof GreenSwitchover) {
            return;
        }
        if (pendingSwitchovers == 0) {
            green = null;
        } else if (green == null || !green.follows(primary())) {
            green = new GreenReplica(primary(), config.greenRowsPerSecond);
        }
    }

    private WorkTime orSample(long nanos, TimerSetting otherwise) {
        return nanos == DEFAULT_NANOS
                ? new WorkTime(world.timers().start(otherwise, primary().control.draw(30)), false)
                : new WorkTime(nanos, true);
    }

    private AuroraCluster primary() {
        return global == null ? clusters.get(0) : global.primary();
    }
}
