package dsqlsim.run.play;

import dsqlsim.application.ApplicationTier;
import dsqlsim.architecture.Deployment.Footprint;
import dsqlsim.kernel.QuotaUse;
import dsqlsim.kernel.TimerLog;
import dsqlsim.measure.ResultBuilder.Names;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.report.ReplicaCount;
import dsqlsim.report.Timeline.SystemMap;
import dsqlsim.restore.Restores;
import dsqlsim.run.drive.Obstacles;
import dsqlsim.run.drive.PendingChanges;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineSource;
import dsqlsim.txn.OrphanedLocks;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A view of the simulated system at the end of a run. Each answer is computed on demand, because most replications need few of them. */
public final class FinishedSystem implements Names {
    private final Experiment run;

    FinishedSystem(Experiment run) {
        this.run = run;
    }

    // ---- the world

    @Override
    public String node(int node) {
        return node < 0 || node >= run.world.nodes().size() ? null : run.world.node(node).name;
    }

    @Override
    public String key(int row) {
        return run.keyspace.label(row);
    }

    public int rows() {
        return run.keyspace.rows();
    }

    public Geography geography() {
        return run.world.geography();
    }

    /** Returns the map of the nodes. RDS shares Aurora's model of storage, but has no storage copies to show. */
    public SystemMap topology() {
        return run.places.topology(run.blockers.counts().stream()
                .filter(each -> run.plan.engine() != MeasurePlan.Engine.RDS
                        || !each.role().equals(ReplicaCount.STORAGE))
                .toList());
    }

    public TimerLog timers() {
        return run.world.timers();
    }

    public QuotaUse quotas() {
        return run.world.quotas();
    }

    public boolean hadLoadRise() {
        return run.world.loadRises() != 0;
    }

    public long events() {
        return run.simulation.fired();
    }

    public long messages() {
        return run.world.messages();
    }

    public String fingerprint() {
        return Experiment.hex(run.listeners.fingerprint.value());
    }

    // ---- the database

    public Footprint footprint() {
        return run.deployment.footprint();
    }

    /** Returns true if a failover at the end of the run could lose acknowledged commits. */
    public boolean hasUnsafeCommits() {
        return run.deployment.unsafeCommits().isPresent();
    }

    public boolean isDatabaseDown() {
        return run.deployment.outlook(0).down();
    }

    public List<Long> standbyLossesNanos() {
        return run.deployment.standbyLossesNanos();
    }

    /** Returns the parameter that will end the session of an unreachable client, if one still holds locks. */
    public Optional<String> orphanTimeout() {
        return run.world.nodes().stream()
                .flatMap(each -> each.orphanedLocks().stream())
                .filter(each -> each.timeoutNanos() != Long.MAX_VALUE)
                .map(OrphanedLocks::setting)
                .findFirst();
    }

    /** Returns a new list of the deadlines that the database itself reports. */
    public List<Deadline> databaseDeadlines() {
        List<Deadline> deadlines = new ArrayList<>();
        if (run.deployment instanceof DeadlineSource database) {
            database.addDeadlines(deadlines);
        }
        return deadlines;
    }

    // ---- around the database

    public ApplicationTier application() {
        return run.surroundings.application;
    }

    /** Returns null unless the scenario has a mistake or restores older data. */
    public @Nullable Restores restores() {
        return run.restores;
    }

    public PendingChanges pending() {
        return run.pending;
    }

    public Obstacles obstacles() {
        return run.obstacles;
    }

    // ---- warnings

    /** Returns the warnings of the pictures and of the database. */
    public List<Warning> warnings() {
        List<Warning> warnings = new ArrayList<>();
        run.places
                .omission()
                .map(each -> new Warning(WarningKind.TRUNCATED_RESULT, each))
                .ifPresent(warnings::add);
        warnings.addAll(Warning.all(WarningKind.NO_RECOVERY, run.deployment.stoppedForGood()));
        return warnings;
    }

    public List<Doubt> doubts() {
        return run.deployment.doubts();
    }

    public Optional<Doubt> rehearsalDoubt() {
        return run.rehearsal.doubt(run);
    }

    /** Returns the findings of DNS and the monitors, and then the operations that were rejected. */
    public List<Warning> operationWarnings() {
        List<Warning> warnings = new ArrayList<>(run.surroundings.findings());
        warnings.addAll(Warning.all(WarningKind.FAILED_OPERATION, run.operators.refused()));
        return warnings;
    }
}
