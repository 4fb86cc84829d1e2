package dsqlsim.importer.log;

import dsqlsim.importer.log.RefusedSql.RuleUse;
import dsqlsim.importer.logformat.LoggedEvent.FailureCause;
import dsqlsim.importer.replay.ReplayedTransaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One attempt of a transaction in a log. It counts all its statements, and keeps the keys and times of the first ones. */
public final class LoggedAttempt {
    /** This many executions of one template are kept. */
    static final int OCCURRENCES_KEPT = 16;

    private static final int EXECUTIONS_KEPT = 300;
    private static final int TEMPLATES_MAX = 200;
    private static final int BYTES_PER_OBJECT = 64;

    /** The ways in which an attempt ends. */
    public enum AttemptEnding {
        COMMITTED,
        /** A serialization failure or a deadlock. */
        CONFLICT,
        OTHER_ERROR,
        /** The application rolled back its writes without an error. */
        ROLLED_BACK
    }

    /** The execution of a template within an attempt. {@code occurrence} counts from 1. */
    record StatementPlace(StatementTemplate template, int occurrence) {}

    /**
     * One executed statement.
     *
     * @param elements the length of its list of keys, of which {@code codes} has the first ones
     * @param pauseMicros the client time before it; NaN if the log does not show it
     */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared, and a sample holds many.
    record LoggedExecution(StatementPlace place, int elements, long[] codes, float pauseMicros) {}

    final long session;
    final boolean hasBegin;
    final long startMicros;
    final List<LoggedExecution> executions = new ArrayList<>();
    /** The number of executions of each template, in the order of first use. */
    final Map<StatementTemplate, Integer> counts = new LinkedHashMap<>();

    long endMicros;
    /** The client time before COMMIT; NaN if the log does not show it. */
    float commitPauseMicros = Float.NaN;

    AttemptEnding ending = AttemptEnding.COMMITTED;
    /** The cause of its latest conflict; null if it had none. */
    @Nullable
    FailureCause conflict;
    /** The isolation level that it or its session stated. */
    String isolation = LoggedIsolation.UNSTATED;
    /** True if it ran all its statements. It may still have failed at COMMIT. */
    boolean isComplete;
    /** True if it tries the request of the session's previous attempt again, which a conflict aborted. */
    boolean isRetry;
    /** True for a retry whose later statements or keys differ from those of the previous attempt. */
    boolean takesOtherPath;
    /** True if it rolled back to a savepoint after a conflict, as nested transactions do before they roll back all. */
    boolean undidConflict;
    /** True if it has more templates than are kept. */
    boolean overflows;

    long writtenRows;
    long writtenBytes;

    /** The rules of DSQL that its statements break. */
    final Set<RuleUse> brokenRules = new LinkedHashSet<>(0);

    /** Its rows and times for DSQL's commit rule. Null once the replay has it, because a sample does not need them. */
    @Nullable
    ReplayedTransaction replayed;

    LoggedAttempt(long session, boolean hasBegin, long startMicros, int line) {
        replayed = new ReplayedTransaction(session, startMicros, line);
        this.session = session;
        this.hasBegin = hasBegin;
        this.startMicros = startMicros;
    }

    void add(StatementTemplate template, int elements, long[] codes, float pauseMicros) {
        if (counts.size() == TEMPLATES_MAX && !counts.containsKey(template)) {
            overflows = true;
            return;
        }
        int occurrence = counts.merge(template, 1, Integer::sum);
        if (occurrence == 1 || (occurrence <= OCCURRENCES_KEPT && executions.size() < EXECUTIONS_KEPT)) {
            executions.add(new LoggedExecution(new StatementPlace(template, occurrence), elements, codes, pauseMicros));
        }
    }

    /** Returns true if this attempt begins with the statements and keys of another one. A retry may insert other keys. */
    boolean repeats(LoggedAttempt earlier) {
        if (earlier.executions.size() > executions.size() && isComplete) {
            return false;
        }
        for (int i = 0; i < Math.min(executions.size(), earlier.executions.size()); i++) {
            LoggedExecution now = executions.get(i);
            LoggedExecution then = earlier.executions.get(i);
            if (!now.place().equals(then.place())) {
                return false;
            }
            for (StatementTemplate.KeyedRows access : now.place().template().accesses) {
                long key = access.key(now.codes(), 0);
                long old = access.key(then.codes(), 0);
                if (key != old && LoggedValues.isKnown(key) && LoggedValues.isKnown(old) && !access.inserts()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns the first statement that uses a table. */
    LoggedExecution firstStep() {
        return executions.stream()
                .filter(each -> each.place().template().role == StatementTemplate.TemplateRole.STEP)
                .findFirst()
                .orElseThrow();
    }

    /** Returns true if its first statement and the keys of that statement are those of another attempt. */
    boolean beginsLike(LoggedAttempt earlier) {
        LoggedExecution now = firstStep();
        LoggedExecution then = earlier.firstStep();
        return now.place().equals(then.place()) && Arrays.equals(now.codes(), then.codes());
    }

    /** Returns true if the log shows a key of its first statement. */
    boolean beginsWithKey() {
        LoggedExecution first = firstStep();
        return first.place().template().accesses.stream()
                .anyMatch(each -> LoggedValues.isKnown(each.key(first.codes(), 0)));
    }

    /** Returns an estimate of the memory that it takes. */
    long bytes() {
        long bytes = BYTES_PER_OBJECT * (5L + counts.size());
        for (LoggedExecution each : executions) {
            bytes += 2 * BYTES_PER_OBJECT + (long) Long.BYTES * each.codes().length;
        }
        return bytes;
    }
}
