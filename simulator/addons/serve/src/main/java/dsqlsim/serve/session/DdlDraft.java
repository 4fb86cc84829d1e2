package dsqlsim.serve.session;

import dsqlsim.serve.engine.Evaluation;
import dsqlsim.serve.engine.SqlEngine.ClientBackend;
import dsqlsim.serve.engine.TextArrays;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The uncommitted state of a transaction with DDL. It is a PostgreSQL transaction that never commits, and that is rebuilt from the
 * transaction's steps whenever something else has used PostgreSQL in between.
 */
final class DdlDraft {
    /** Returns a statement that restores the settings on which DDL depends, and the files of the existing sequences. */
    private static final String CONTEXT = "select 'select ' || string_agg(format('dsqlsim_set(%L, %L, true)', name,"
            + " current_setting(name)), ', '), array(select relfilenode from pg_class where relkind = 'S')"
            + " from unnest('{search_path, timezone, datestyle, intervalstyle, check_function_bodies, role}'::text[]) name";

    /**
     * A statement that is replayed to rebuild the draft, and to commit it.
     *
     * @param settings the statement that restores the settings under which it first ran
     * @param description its text for reports, or null if it is not worth showing
     * @param filled the tables that it has filled with values
     */
    record DraftStep(
            String settings,
            String sql,
            String description,
            long rows,
            long bytes,
            StepKind kind,
            List<FilledTable> filled) {
        boolean isReplayed() {
            return kind != StepKind.UNCHANGED && kind != StepKind.REWRITE;
        }

        boolean changesTablesOnly() {
            return kind != StepKind.OTHER_DDL;
        }
    }

    /** The effects of a step. */
    enum StepKind {
        /** CREATE TABLE, CREATE INDEX or ALTER TABLE. */
        TABLE_DDL,
        OTHER_DDL,
        /** DDL that has written nothing. */
        UNCHANGED,
        /** DDL that has written the same definitions again. Only the rule {@code stale-catalog} counts it as a change. */
        REWRITE,
        /** It gives a table the rows that it had in the draft. */
        SETTLEMENT,
        /** It repeats writes, or completes or checks the step before it. */
        SUPPORT
    }

    /** A table into which a DDL statement has put values. They may differ when the statement runs again. */
    record FilledTable(String qualifiedName, String name) {}

    /** A table or sequence that a statement has used. {@code replay} repeats the effect, and is null for a row lock. */
    record JournalEntry(long relation, long rows, long bytes, String replay) {}

    private final ServedCluster cluster;
    private final ClusterLink link;
    private final ClientBackend backend;

    // The result of CONTEXT when the draft was opened. SET closes the draft, so the settings are still current.
    private String settings;
    private String sequenceFiles;

    DdlDraft(ServedCluster cluster, ClusterLink link, ClientBackend backend) {
        this.cluster = cluster;
        this.link = link;
        this.backend = backend;
    }

    /** The statements that repeat some steps in any session. Deferred checks would not survive a rebuild, so there are none. */
    static List<String> script(List<DraftStep> steps) {
        List<String> script = new ArrayList<>(List.of("set constraints all immediate"));
        String current = null;
        for (DraftStep step : steps) {
            if (!step.isReplayed()) {
                continue;
            }
            if (!step.settings.equals(current)) {
                current = step.settings;
                script.add(current);
            }
            script.add(step.sql);
        }
        return script;
    }

    /** Does work whose exchanges on the session's backend see the draft. */
    <T> T inside(Supplier<T> work) {
        boolean open = cluster.drafts.resume(backend.sql);
        try {
            if (!open) {
                open();
            }
            return work.get();
        } finally {
            cluster.drafts.suspend(backend.sql);
        }
    }

    private void open() {
        SqlTransaction transaction = link.transaction();
        List<String> context = backend.sql.query(CONTEXT).get(0);
        settings = context.get(0);
        sequenceFiles = context.get(1);
        List<String> script = script(transaction.definitions);
        script.add(0, "select dsqlsim.prepare_draft(true, false)");
        script.add(settings);
        PgMessage error = cluster.engine.begin(backend, transaction.overlay(), transaction.nowMicros(), script);
        if (error != null) {
            throw new SqlError(error);
        }
    }

    /** Runs a client's messages. The caller must be {@link #inside}. DDL fails unless {@code defines} is set. */
    Evaluation execute(List<PgMessage> messages, boolean defines, boolean writes) {
        backend.sql.run("select dsqlsim.prepare_draft($1, $2)", String.valueOf(defines), String.valueOf(writes));
        return cluster.engine.runDirect(backend, messages);
    }

    /** Returns the effects of the last statement. The caller must be {@link #inside}. */
    List<JournalEntry> drainJournal() {
        return backend.sql.query("select * from dsqlsim.drain_journal($1)", sequenceFiles).stream()
                .map(row -> new JournalEntry(
                        Long.parseLong(row.get(0)), Long.parseLong(row.get(1)), Long.parseLong(row.get(2)), row.get(3)))
                .toList();
    }

    /** Returns the files of all tables, for {@link #filledSince}. The caller must be {@link #inside}. */
    String tableFiles() {
        return backend.sql
                .query("select array(select relfilenode from pg_class where oid >= 16384 and relkind = 'r')")
                .get(0)
                .get(0);
    }

    List<FilledTable> filledSince(String tableFiles) {
        return backend.sql.query("select * from dsqlsim.filled($1)", tableFiles).stream()
                .map(row -> new FilledTable(row.get(0), row.get(1)))
                .toList();
    }

    /** The filled tables whose values no step fixes yet. */
    List<FilledTable> unsettled() {
        List<FilledTable> filled = new ArrayList<>();
        for (DraftStep step : link.transaction().definitions) {
            if (step.kind == StepKind.SETTLEMENT) {
                filled.clear();
            }
            filled.addAll(step.filled);
        }
        return filled;
    }

    /**
     * Adds steps that give the unsettled tables, and some others, the rows that they have now. It returns the OIDs of these tables.
     * The caller must be {@link #inside}.
     */
    List<Long> settle(List<Long> others) {
        List<String> tables = new ArrayList<>();
        unsettled().forEach(table -> tables.add(table.qualifiedName));
        List<Long> settled = new ArrayList<>();
        for (List<String> row : backend.sql.query(
                "select * from dsqlsim.settlement($1::text[] || array(select dsqlsim.qualified(unnest($2::oid[]))))",
                TextArrays.write(tables),
                TextArrays.write(others))) {
            settled.add(Long.parseLong(row.get(0)));
            add(new DraftStep(settings, row.get(1), null, 0, 0, StepKind.SETTLEMENT, List.of()));
        }
        return settled;
    }

    /** Adds DDL that has just run in the draft to the transaction. */
    void recordDdl(String sql, String description, StepKind kind, List<FilledTable> filled) {
        add(new DraftStep(settings, sql, description, 0, 0, kind, filled));
    }

    /** Adds another step whose effect the draft already has. */
    void record(String sql, String description, long rows, long bytes) {
        add(new DraftStep(settings, sql, description, rows, bytes, StepKind.SUPPORT, List.of()));
    }

    private void add(DraftStep step) {
        link.transaction().definitions.add(step);
    }
}
