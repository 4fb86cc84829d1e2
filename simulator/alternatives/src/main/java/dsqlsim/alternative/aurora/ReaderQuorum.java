package dsqlsim.alternative.aurora;

import dsqlsim.alternative.locking.Redo;
import dsqlsim.txn.Deadline;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.world.Timer;
import java.util.ArrayDeque;
import java.util.List;

/** Holds the commits of an RDS writer: while no reader of a cluster can acknowledge them, or until an instance has dropped its lost standby. */
final class ReaderQuorum {
    private static final long CHECK_NANOS = 100_000_000L;

    private final DbInstance writer;
    private final Timer check;
    private final Timer dropStandby;

    /** The commits that are durable and wait for a reader, in the order of the log. */
    private final ArrayDeque<Redo> held = new ArrayDeque<>();

    /** True if the standby of an RDS instance acknowledged the last commit. */
    private boolean hadStandby;

    /** The time at which an RDS instance stops waiting for its lost standby; 0 if it is not waiting. */
    private long stallEndNanos;

    ReaderQuorum(DbInstance writer) {
        this.writer = writer;
        check = new Timer(writer, AuroraKinds.TIMER, this::check);
        dropStandby = new Timer(writer, AuroraKinds.TIMER, this::dropStandby);
    }

    /** Returns true if commits need a reader, and none is running and connected to the writer. A variant without readers needs none. */
    boolean isMissing() {
        boolean needed = writer.aurora().deployment == RdsDeployment.CLUSTER
                ? writer.aurora().readers > 0
                : writer.world().now() < stallEndNanos;
        return needed && writer.cluster.instances.stream().noneMatch(this::acknowledges);
    }

    private boolean acknowledges(DbInstance reader) {
        return reader.state() == DbInstance.InstanceState.READER
                && reader.up()
                && !reader.paused()
                && reader.bootsAtNanos() == Long.MAX_VALUE
                && writer.world().connects(writer, reader);
    }

    /** Returns true if a durable commit must wait. It is then released later. */
    boolean holds(Redo redo) {
        if (writer.aurora().deployment == RdsDeployment.MULTI_AZ) {
            watchStandby();
        }
        if (held.isEmpty() && !isMissing()) {
            return false;
        }
        held.add(redo);
        check.ensure(CHECK_NANOS);
        return true;
    }

    /** Notes the loss of an instance's standby, and starts the stall. A standby that is promoted, or that maintenance stops, leaves by plan. */
    void watchStandby() {
        boolean hasStandby = writer.cluster.instances.stream().anyMatch(this::acknowledges);
        if (hadStandby
                && !hasStandby
                && !writer.cluster.maintenance.running()
                && writer.cluster.instances.stream()
                        .anyMatch(each -> each.state() == DbInstance.InstanceState.READER)) {
            writer.cluster.standbyLossesNanos.add(writer.world().now());
            stall(writer.aurora().standbyStallNanos);
        }
        hadStandby = hasStandby;
    }

    private void stall(long nanos) {
        if (nanos > 0) {
            writer.world().timers().start(AuroraConfig.DETECTION, nanos);
            stallEndNanos = writer.world().now() + nanos;
            dropStandby.set(nanos);
        }
    }

    private void dropStandby() {
        stallEndNanos = 0;
        if (writer.cluster.instances.stream().noneMatch(this::acknowledges)) {
            writer.world()
                    .observer()
                    .happened(
                            EventTypes.SYNC_STANDBY_CHANGED,
                            writer.id,
                            0,
                            writer.epoch(),
                            writer.world().now());
        }
        check();
    }

    void addDeadline(List<Deadline> all) {
        if (stallEndNanos > 0 && isMissing()) {
            Deadline.addStep(all, "RDS drops the lost standby", AuroraConfig.DETECTION, stallEndNanos);
        }
    }

    /** Forgets the held commits of a writer that has stopped. The next writer finds them in the log. */
    void clear() {
        held.clear();
        hadStandby = false;
        stallEndNanos = 0;
        dropStandby.cancel();
    }

    private void check() {
        while (!held.isEmpty() && !isMissing()) {
            Redo redo = held.poll();
            if (redo.lsn > writer.cluster.volume.installed()) { // Otherwise a successor has installed it.
                writer.release(redo);
            }
        }
        if (!held.isEmpty()) {
            check.set(CHECK_NANOS);
        }
    }
}
