package dsqlsim.apptest;

import com.google.common.base.Throwables;
import dsqlsim.apptest.control.Actor;
import dsqlsim.apptest.control.ActorScheduler;
import dsqlsim.serve.protocol.SqlError;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Checks the invariants, conditions and exceptions of one run, and keeps its first problem. */
final class RunChecks {
    /** A reason for a run to fail. Problems with the same cause have the same kind. */
    record FirstProblem(String kind, String text, @Nullable Throwable cause) {}

    private record SqlInvariant(String name, String sql, boolean mustBeTrue) {}

    /** A query that must return true at the end. It is evaluated again only after a commit. */
    private final class SqlCondition implements BooleanSupplier {
        private final SqlInvariant query;
        private long evaluatedAt = -1;
        private boolean held;

        SqlCondition(SqlInvariant query) {
            this.query = query;
        }

        @Override
        public boolean getAsBoolean() {
            if (evaluatedAt != commits) {
                evaluatedAt = commits;
                held = holds(query, rows(query));
            }
            return held;
        }
    }

    final List<String> toleratedStates = new ArrayList<>();

    private final RunMonitor monitor;
    private final ActorScheduler scheduler;
    private final List<SqlInvariant> invariants = new ArrayList<>();
    private final Map<String, BooleanSupplier> conditions = new LinkedHashMap<>();
    private @Nullable FirstProblem problem;
    private long commits;

    RunChecks(RunMonitor monitor) {
        this.monitor = monitor;
        scheduler = monitor.scheduler;
        monitor.afterCommit = () -> {
            commits++;
            checkInvariants();
            if (!conditions.isEmpty()) {
                scheduler.interrupt();
            }
        };
        scheduler.onUncaught(this::threadFailed);
        scheduler.onTaskFailure(this::taskFailed);
    }

    @Nullable
    FirstProblem problem() {
        return problem;
    }

    boolean isSound() {
        return problem == null && scheduler.escape() == null;
    }

    void fail(String kind, String text, @Nullable Throwable cause) {
        if (problem == null) {
            problem = new FirstProblem(kind, text, cause);
        }
        scheduler.interrupt();
    }

    // ---- invariants and conditions

    void addInvariant(String name, String sql, boolean mustBeTrue) {
        invariants.add(new SqlInvariant(name, sql, mustBeTrue));
    }

    /** Returns false if the name is taken. */
    boolean addCondition(String name, BooleanSupplier condition) {
        return conditions.putIfAbsent(name, condition) == null;
    }

    BooleanSupplier sqlCondition(String name, String sql) {
        return new SqlCondition(new SqlInvariant(name, sql, true));
    }

    void checkInvariants() {
        for (int i = 0; i < invariants.size() && problem == null; i++) {
            SqlInvariant invariant = invariants.get(i);
            List<List<String>> rows = rows(invariant);
            if (problem == null && !holds(invariant, rows)) {
                monitor.history.add(RunHistory.CLUSTER, "violates '" + invariant.name + "'");
                fail(
                        invariant.name,
                        "The invariant '" + invariant.name + "' is violated. Its query returned "
                                + (rows.isEmpty() ? "no rows" : ReplySummary.describe(rows)) + ".",
                        null);
            }
        }
    }

    private List<List<String>> rows(SqlInvariant invariant) {
        try {
            return Actor.inRealTime(() -> scheduler.cluster().queryCommitted(invariant.sql));
        } catch (SqlError e) {
            fail(invariant.name, "The query of the invariant '" + invariant.name + "' failed: " + e.getMessage(), null);
            return List.of();
        }
    }

    private static boolean holds(SqlInvariant invariant, List<List<String>> rows) {
        return invariant.mustBeTrue ? !rows.isEmpty() && rows.stream().allMatch(List.of("t")::equals) : rows.isEmpty();
    }

    boolean hasConditions() {
        return !conditions.isEmpty();
    }

    /** The name of the first condition of {@link SimulatedApp#eventually} that does not hold, or null. */
    @Nullable
    String unmetCondition() {
        return conditions.keySet().stream()
                .filter(name -> !conditions.get(name).getAsBoolean())
                .findFirst()
                .orElse(null);
    }

    // ---- exceptions

    /** The SQLSTATEs in an exception and its causes. */
    static List<String> states(Throwable thrown) {
        return Throwables.getCausalChain(thrown).stream()
                .filter(each -> each instanceof SQLException error && error.getSQLState() != null)
                .map(each -> ((SQLException) each).getSQLState())
                .toList();
    }

    void actorEnded(String name, @Nullable Throwable thrown) {
        monitor.history.add(name, thrown == null ? "finishes" : "throws " + RunHistory.describe(thrown));
        if (thrown == null) {
            return;
        }
        List<String> states = states(thrown);
        if (states.stream().noneMatch(state -> toleratedStates.stream().anyMatch(state::startsWith))) {
            fail(
                    thrown.getClass().getName() + states,
                    "Actor '" + name + "' threw " + RunHistory.describe(thrown) + advice(thrown),
                    thrown);
        }
    }

    /** Returns a line that says how a test can accept an exception, or the empty string. */
    static String advice(Throwable thrown) {
        for (Throwable each : Throwables.getCausalChain(thrown)) {
            String rule = each instanceof SQLException ? ReplySummary.ruleIn(String.valueOf(each.getMessage())) : null;
            if (rule != null) {
                return "\nThe rule '" + rule
                        + "' refuses this statement, as DSQL would. To accept it in this test, call" + " app.allow(\""
                        + rule + "\").";
            }
            if (each instanceof InstanceCrashedException) {
                return "\nCatch this exception, as a client would handle a broken connection, or inject no crashes.";
            }
        }
        List<String> states = states(thrown);
        return states.isEmpty()
                ? ""
                : "\nThe SQLSTATE is " + states.get(0) + ". If the application may give up on it, call app.tolerate(\""
                        + states.get(0) + "\") or inject fewer fault types.";
    }

    /** Applications survive the death of a pool thread, so only an error, such as a failed assertion, fails the run. */
    private void threadFailed(Actor actor, Throwable thrown) {
        monitor.history.add(actor.name(), "ends with an uncaught " + RunHistory.describe(thrown));
        Arrays.stream(thrown.getStackTrace())
                .filter(frame -> !frame.getClassName().matches("(java|jdk|org\\.postgresql)\\..*"))
                .findFirst()
                .ifPresent(frame -> monitor.history.add(actor.name(), "-> thrown at " + frame));
        monitor.remarks.add("'" + actor.role() + "' ended with an uncaught "
                + thrown.getClass().getName());
        failOnError(actor, thrown);
    }

    /** The application may never read a task's future, so its exception is treated as an uncaught one. */
    private void taskFailed(Actor actor, Throwable thrown) {
        monitor.history.add(actor.name(), "fails a task with " + RunHistory.describe(thrown));
        monitor.remarks.add("a task of '" + actor.role() + "' failed with "
                + thrown.getClass().getName());
        failOnError(actor, thrown);
    }

    private void failOnError(Actor actor, Throwable thrown) {
        if (thrown instanceof Error) {
            fail(thrown.getClass().getName(), "The thread '" + actor.name() + "' threw " + thrown, thrown);
        }
    }
}
