package dsqlsim.apptest;

import com.google.common.base.Throwables;
import dsqlsim.apptest.control.Actor;
import dsqlsim.apptest.control.ActorScheduler;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SqlRule;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Checks the invariants, conditions and exceptions of one run, and keeps its first problem. */
final class RunChecks {
    /** A reason for a run to fail. Problems with the same cause have the same kind. */
    record FirstProblem(String kind, String text, @Nullable Throwable cause) {
        boolean isRefusal() {
            return kind.startsWith(REFUSAL);
        }
    }

    private static final String REFUSAL = "refusal ";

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

    /** The invariants that the initial state violates. They apply once the instances have started. */
    private final List<SqlInvariant> postponed = new ArrayList<>();

    private @Nullable FirstProblem problem;

    /** The first refusal that the application received. It becomes the problem unless an actor throws it. */
    private @Nullable FirstProblem refusal;

    /** The exception with which a report starts: the first that ended a thread, or else the last that ended a task. */
    private @Nullable FirstProblem uncaught;

    private boolean threadDied;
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
        monitor.afterError = this::errorSent;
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
            boolean explains = uncaught != null
                    && (cause == null || !Throwables.getCausalChain(cause).contains(uncaught.cause));
            problem = explains
                    ? new FirstProblem(kind, uncaught.text + "\n" + text, cause == null ? uncaught.cause : cause)
                    : new FirstProblem(kind, text, cause);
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

    /** Postpones the invariants that the start code must establish, for example by inserting rows. */
    void beginStartUp() {
        for (SqlInvariant invariant : invariants) {
            try {
                if (!holds(invariant, query(invariant))) {
                    postponed.add(invariant);
                }
            } catch (SqlError e) {
                postponed.add(invariant);
            }
        }
    }

    void endStartUp() {
        postponed.clear();
    }

    void checkInvariants() {
        for (int i = 0; i < invariants.size() && problem == null; i++) {
            SqlInvariant invariant = invariants.get(i);
            if (postponed.contains(invariant)) {
                continue;
            }
            List<List<String>> rows = rows(invariant);
            if (problem == null && !holds(invariant, rows)) {
                monitor.history.add(RunHistory.CLUSTER, "violates '" + invariant.name + "'");
                fail(
                        invariant.name,
                        "The invariant '" + invariant.name + "' is violated. Its query returned "
                                + (rows.isEmpty() ? "no rows" : ReplySummary.describe(rows)) + ".\nQuery: "
                                + invariant.sql.strip(),
                        null);
            }
        }
    }

    private List<List<String>> query(SqlInvariant invariant) {
        return Actor.inRealTime(() -> scheduler.cluster().queryCommitted(invariant.sql));
    }

    private List<List<String>> rows(SqlInvariant invariant) {
        try {
            return query(invariant);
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

    // ---- refusals

    private void errorSent(Actor actor, SqlError error) {
        String hint = error.response().field('H');
        String rule = ReplySummary.ruleIn(hint);
        String state = error.state();
        // A duplicate key is an answer about the data, even if a rule reports it.
        boolean refused = rule != null ? !state.startsWith("23") : state.startsWith("54") || state.equals("0A000");
        if (!refused) {
            return;
        }
        String description = state + " " + error.getMessage() + (rule == null ? "" : " (rule '" + rule + "')");
        if (isTolerated(state)) {
            monitor.remarks.add("a refusal was tolerated: " + description);
        } else if (refusal == null) {
            refusal = new FirstProblem(
                    REFUSAL + (rule == null ? state : rule),
                    "A statement of '" + actor.name() + "' was refused, and the application swallowed the error: "
                            + description + "\n"
                            + (hint.equals(SqlRule.LIMIT_HINT) ? hint : "DSQL would refuse it too.")
                            + (rule == null ? "" : " To accept it in this test, call app.allow(\"" + rule + "\").")
                            + " If the application expects the error, call app.tolerate(\"" + state + "\").",
                    null);
        }
    }

    /** Fails the run if the application has continued after a refusal. */
    void checkRefusals() {
        if (refusal != null && isSound()) {
            fail(refusal.kind, refusal.text, null);
        }
    }

    private boolean isTolerated(String state) {
        return toleratedStates.stream().anyMatch(state::startsWith);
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
        if (states.stream().noneMatch(this::isTolerated)) {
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
        origin(thrown).ifPresent(frame -> monitor.history.add(actor.name(), "-> thrown at " + frame));
        noteUncaught("The thread '" + actor.name() + "' ended with an uncaught ", thrown);
        threadDied = true;
        monitor.remarks.add("'" + actor.role() + "' ended with an uncaught "
                + thrown.getClass().getName());
        failOnError(actor, thrown);
    }

    /** The application may never read a task's future, so its exception is treated as an uncaught one. */
    private void taskFailed(Actor actor, Throwable thrown) {
        monitor.history.add(actor.name(), "fails a task with " + RunHistory.describe(thrown));
        noteUncaught("A task of '" + actor.name() + "' failed with ", thrown);
        monitor.remarks.add("a task of '" + actor.role() + "' failed with "
                + thrown.getClass().getName());
        failOnError(actor, thrown);
    }

    private static Optional<StackTraceElement> origin(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(frame -> !frame.getClassName().matches("(java|jdk|org\\.postgresql)\\..*"))
                .findFirst();
    }

    private void noteUncaught(String subject, Throwable thrown) {
        if (!threadDied) {
            String place = origin(thrown).map(frame -> "\n  at " + frame).orElse("");
            uncaught = new FirstProblem(
                    thrown.getClass().getName(), subject + RunHistory.describe(thrown) + place, thrown);
        }
    }

    private void failOnError(Actor actor, Throwable thrown) {
        if (thrown instanceof Error) {
            fail(thrown.getClass().getName(), "The thread '" + actor.name() + "' threw " + thrown, thrown);
        }
    }
}
