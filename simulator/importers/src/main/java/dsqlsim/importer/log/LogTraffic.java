package dsqlsim.importer.log;

import dsqlsim.importer.log.LoggedSession.LoggedQuery;
import dsqlsim.importer.log.StatementTemplate.TemplateRole;
import dsqlsim.importer.logformat.LoggedEvent;
import dsqlsim.importer.logformat.LoggedEvent.EntryKind;
import dsqlsim.importer.logformat.LoggedEvent.FailureCause;
import dsqlsim.importer.replay.CommitReplay;
import dsqlsim.importer.replay.ReplayTally;
import dsqlsim.importer.replay.ReplayedTransaction;
import dsqlsim.importer.schema.SqlSchema;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Takes the entries of a log, joins those that describe one query, and passes each query to its session. Its memory is bounded. */
public final class LogTraffic {
    /** The session that has been idle longest is closed when there are more. PostgreSQL seldom has more connections. */
    private static final int SESSIONS_MAX = 10_000;

    private static final int RELEASES_MAX = 50_000;
    private static final int DATABASES_MAX = 100;
    /** A session that appears this soon after the start of the log may be inside a transaction. */
    private static final long CUT_MICROS = 300_000_000;
    /** The database in which RDS does its own work. */
    private static final String MAINTENANCE_DATABASE = "rdsadmin";

    private static final Pattern END = Pattern.compile("(?i)\\s*(commit|end|rollback|abort)\\b");

    /** A session with the entries that later ones may complete. */
    private static final class SessionEntries {
        final LoggedSession session;
        /** A statement that has begun, and whose duration or failure may follow. */
        @Nullable
        LoggedEvent started;
        /** The latest Bind. It has the parameters of a statement that fails. */
        @Nullable
        LoggedEvent prepared;

        long localTransaction;

        /** The number of the latest statement that pgaudit recorded. */
        long auditedStatement;
        /** The entries since the latest local transaction number, each of which may have used one. */
        long unnumbered;
        /** True if one of those entries ended a transaction block. */
        boolean endedBlock;

        SessionEntries(LoggedSession session) {
            this.session = session;
        }
    }

    final SqlSchema schema;
    public final StatementTemplates templates;
    public final AttemptShapes shapes;
    public final CommitReplay replay;
    final RefusedSql refusals = new RefusedSql();
    public final LoggedLoad load = new LoggedLoad();
    public final LoggedIsolation isolation = new LoggedIsolation();
    public final LogGaps gaps = new LogGaps();
    /** The databases that have statements, whether or not they were imported. */
    public final Set<String> databases = new LinkedHashSet<>();

    public long latestMicros = Long.MIN_VALUE;

    private final @Nullable String database;
    private final Map<String, SessionEntries> sessions = new LinkedHashMap<>(16, 0.75f, true);
    /** The time at which a row was last unlocked. Without durations, this shows how long a statement waited. */
    private final Map<Long, Long> releases = new LinkedHashMap<>();

    private long cutUntilMicros = Long.MIN_VALUE;
    private long sessionCount;

    /** {@code database} is null to import all databases. */
    public LogTraffic(SqlSchema schema, @Nullable String database, BooleanSupplier wholeSeconds) {
        this.schema = schema;
        this.database = database;
        templates = new StatementTemplates(schema);
        Settings dsql = Settings.of(Preset.AWS, false, Map.of());
        shapes = new AttemptShapes(dsql);
        replay = new CommitReplay(dsql, () -> load.clients(wholeSeconds.getAsBoolean()));
    }

    public void accept(LoggedEvent entry) {
        gaps.samplingWasSet |= entry.kind == EntryKind.SAMPLING;
        if (!isWanted(entry)) {
            return;
        }
        latestMicros = Math.max(latestMicros, entry.micros);
        if (entry.kind == EntryKind.SESSION_BOUNDARY) {
            close(sessions.remove(entry.session));
            return;
        }
        SessionEntries entries = entries(entry);
        if (isDuplicate(entries, entry)) {
            return;
        }
        followNumbers(entries, entry);
        switch (entry.kind) {
            case STARTED -> start(entries, entry);
            case COMPLETED -> complete(entries, entry);
            case DURATION -> flush(entries, entry.durationMicros);
            case PREPARED -> {
                if (!isAuditOf(entries.started, entry)) { // pgaudit records a query during its Bind.
                    flush(entries, 0);
                }
                entries.prepared = entry;
            }
            case FAILED -> fail(entries, entry);
            case REDUNDANT_CONTROL -> gaps.unmatchedControls--;
            case FRAGMENT -> gaps.cutOff++;
            default -> {}
        }
    }

    /** pgaudit can record a statement once for each table, and PostgreSQL can log it too. PostgreSQL's entry is kept. */
    private boolean isDuplicate(SessionEntries entries, LoggedEvent entry) {
        LoggedEvent started = entries.started;
        if (entry.auditedStatement > 0) {
            boolean repeats = entry.auditedStatement == entries.auditedStatement;
            entries.auditedStatement = entry.auditedStatement;
            return repeats || (started != null && started.auditedStatement == 0 && isAuditOf(entry, started));
        }
        if ((entry.kind == EntryKind.STARTED || entry.kind == EntryKind.COMPLETED) && isAuditOf(started, entry)) {
            entries.started = null;
            gaps.statements--;
        }
        return false;
    }

    private static boolean isAuditOf(@Nullable LoggedEvent audit, LoggedEvent entry) {
        return audit != null && audit.auditedStatement > 0 && entry.sql.contains(audit.sql);
    }

    private boolean isWanted(LoggedEvent entry) {
        if (database == null && entry.database.equals(MAINTENANCE_DATABASE)) {
            return false;
        }
        if (!entry.sql.isEmpty() && !entry.database.isEmpty() && databases.size() < DATABASES_MAX) {
            databases.add(entry.database);
        }
        return database == null || database.equals(entry.database);
    }

    private SessionEntries entries(LoggedEvent entry) {
        SessionEntries entries = sessions.get(entry.session);
        if (entries == null) {
            if (sessions.isEmpty() && cutUntilMicros == Long.MIN_VALUE) {
                cutUntilMicros = entry.micros + CUT_MICROS;
            }
            boolean mayBeCut = entry.micros <= cutUntilMicros && sessions.size() < SESSIONS_MAX / 5;
            entries = new SessionEntries(new LoggedSession(this, sessionCount++, mayBeCut));
            sessions.put(entry.session, entries);
            if (sessions.size() > SESSIONS_MAX) {
                close(sessions.remove(sessions.keySet().iterator().next()));
            }
        }
        return entries;
    }

    /** A backend numbers its transactions, so a gap shows transactions that the log omits. */
    private void followNumbers(SessionEntries entries, LoggedEvent entry) {
        if (entry.localTransaction == 0) {
            entries.unnumbered++;
        } else if (entry.localTransaction != entries.localTransaction) {
            if (entries.localTransaction > 0) {
                long skipped = entry.localTransaction - entries.localTransaction - 1;
                gaps.numbered++;
                // The entry of a COMMIT has no number and uses none.
                gaps.skippedNumbers += Math.max(0, skipped - entries.unnumbered + (entries.endedBlock ? 1 : 0));
            }
            entries.localTransaction = entry.localTransaction;
            entries.unnumbered = 0;
            entries.endedBlock = false;
        }
    }

    private void start(SessionEntries entries, LoggedEvent entry) {
        flush(entries, 0);
        gaps.statements++;
        entries.started = entry;
        if (END.matcher(entry.sql).lookingAt()) {
            release(entries.session.lockedRows, entry.micros);
        }
    }

    private void complete(SessionEntries entries, LoggedEvent entry) {
        flush(entries, 0);
        gaps.statements++;
        gaps.timedStatements++;
        gaps.shortestMicros = Math.min(gaps.shortestMicros, entry.durationMicros);
        entries.prepared = null;
        boolean wasInBlock = entries.session.isInTransaction();
        entries.session.run(new LoggedQuery(entry, entry.micros - entry.durationMicros, entry.micros, true, null));
        entries.endedBlock |= wasInBlock && !entries.session.isInTransaction() && entry.localTransaction == 0;
    }

    /** Runs the statement that has begun, because no failure follows. */
    private static void flush(SessionEntries entries, long durationMicros) {
        LoggedEvent started = entries.started;
        if (started != null) {
            entries.started = null;
            entries.session.run(new LoggedQuery(started, started.micros, started.micros + durationMicros, true, null));
        }
    }

    private void fail(SessionEntries entries, LoggedEvent error) {
        LoggedEvent started = entries.started;
        boolean wasLogged =
                started != null && (error.sql.isEmpty() || error.sql.equals(started.sql) || isAuditOf(started, error));
        if (!wasLogged) {
            flush(entries, 0);
        }
        if (error.mayHaveLostRace) {
            gaps.lostRaces++;
        }
        if (error.cause != FailureCause.OTHER) {
            gaps.conflicts++;
            if (!wasLogged) {
                gaps.conflictsOfUnloggedStatements++;
            }
            if (!wasLogged && !entries.session.isInTransaction() && isOnlySeenInBlocks(error, entries)) {
                gaps.conflictsOutsideTransactions++;
            }
        }
        entries.started = null;
        if (wasLogged) {
            entries.session.run(new LoggedQuery(started, started.micros, error.micros, true, error.cause));
        } else {
            LoggedEvent prepared = entries.prepared;
            LoggedEvent failed =
                    prepared != null && (error.sql.isEmpty() || error.sql.equals(prepared.sql)) ? prepared : error;
            entries.session.run(new LoggedQuery(failed, error.micros, error.micros, false, error.cause));
        }
        entries.prepared = null;
    }

    /** Returns true if a failed statement has so far run only between BEGIN and COMMIT. Errors are logged even if their transaction is not. */
    private boolean isOnlySeenInBlocks(LoggedEvent error, SessionEntries entries) {
        for (LoggedSql sql : LoggedSql.of(error)) {
            if (!StatementTemplates.isQuery(sql)) {
                return sql.isEnd();
            }
            StatementTemplate template = templates.find(new StatementPattern(sql), entries.session.path());
            if (template != null && template.ranInBlock && !template.committedAlone) {
                return true;
            }
        }
        return false;
    }

    void release(Set<Long> rows, long micros) {
        if (gaps.timedStatements == gaps.statements) {
            return; // The durations show each wait.
        }
        for (Long row : rows) {
            releases.remove(row);
            releases.put(row, micros);
            if (releases.size() > RELEASES_MAX) {
                releases.remove(releases.keySet().iterator().next());
            }
        }
    }

    long releasedMicros(long row) {
        return releases.getOrDefault(row, Long.MIN_VALUE);
    }

    /** Takes an attempt that has ended. */
    void add(LoggedAttempt attempt, LoggedLoad.SessionHistory history) {
        if (attempt.hasBegin) {
            gaps.blocks++;
        }
        for (StatementTemplate each : attempt.counts.keySet()) {
            each.ranInBlock |= attempt.hasBegin;
            each.committedAlone |= !attempt.hasBegin && attempt.ending == LoggedAttempt.AttemptEnding.COMMITTED;
        }
        if (attempt.counts.keySet().stream().anyMatch(each -> each.role == TemplateRole.STEP)) {
            load.add(attempt, history);
            isolation.add(attempt);
            refusals.countTransaction(attempt.brokenRules);
            replay(attempt, shapes.add(attempt).replayed, history);
        }
        attempt.replayed = null;
    }

    private void replay(LoggedAttempt attempt, ReplayTally tally, LoggedLoad.SessionHistory history) {
        ReplayedTransaction replayed = attempt.replayed;
        boolean aborted = attempt.ending == LoggedAttempt.AttemptEnding.CONFLICT;
        replayed.end(attempt.endMicros, attempt.isComplete, aborted);
        if (!aborted && attempt.ending != LoggedAttempt.AttemptEnding.COMMITTED) {
            replayed.rollBack();
        }
        if (!Float.isNaN(attempt.commitPauseMicros) && attempt.isComplete) {
            replayed.clientMicros += attempt.commitPauseMicros;
        }
        if (attempt.isComplete) {
            tally.clientMicros.accept(replayed.clientMicros);
            attempt.counts.keySet().forEach(each -> each.attemptMicros.accept(replayed.clientMicros));
        }
        if (history.replayed != null) {
            replayed.follow(history.replayed, attempt.isRetry, attempt.takesOtherPath);
        }
        history.replayed = replayed;
        StatementTemplate last =
                attempt.executions.get(attempt.executions.size() - 1).place().template();
        replay.add(replayed, tally, attempt.isComplete ? tally.clientMicros : last.attemptMicros);
    }

    private void close(@Nullable SessionEntries entries) {
        if (entries != null) {
            flush(entries, 0);
            entries.session.close();
        }
    }

    /** Ends all sessions, at the end of the log or before a file that does not continue the previous one. */
    public void closeSessions() {
        List<SessionEntries> open = new ArrayList<>(sessions.values());
        sessions.clear();
        open.forEach(this::close);
        releases.clear();
        cutUntilMicros = Long.MIN_VALUE;
    }
}
