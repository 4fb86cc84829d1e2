package dsqlsim.serve.session;

import dsqlsim.serve.engine.Evaluation;
import dsqlsim.serve.engine.RelationCatalog;
import dsqlsim.serve.engine.RelationCatalog.Relation;
import dsqlsim.serve.engine.RowImage;
import dsqlsim.serve.engine.RowSlot;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.engine.SqlEngine.ClientBackend;
import dsqlsim.serve.engine.TextArrays;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.session.DdlDraft.DraftStep;
import dsqlsim.serve.session.DdlDraft.FilledTable;
import dsqlsim.serve.session.DdlDraft.JournalEntry;
import dsqlsim.serve.session.DdlDraft.StepKind;
import dsqlsim.serve.sql.SqlKind;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.serve.sql.SqlStatement;
import dsqlsim.txn.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Runs a transaction from its first DDL statement on. Its statements run in a {@link DdlDraft} and take effect when its commit is
 * durable. Rows that it writes after DDL are unknown to the adjudicators, so it claims their whole tables.
 *
 * <p>The commit replays the DDL. Tables that the DDL only reads then show the transaction's snapshot. Values that the DDL has
 * computed are copied from the draft once a later statement may have read them.
 */
final class Definitions {
    private static final long POLL_NANOS = 2_000_000;
    private static final String FOLLOW_CLOCK = "select dsqlsim.follow_clock()";
    private static final Pattern CLOCK_KEYWORD = Pattern.compile("(?i)current_(date|time)|localtime");

    /** The first words of DDL that cannot add an object that the census counts. Neither can DDL on roles and routines. */
    private static final Set<String> HARMLESS = Set.of("drop", "grant", "revoke", "comment", "aws");

    /** Limits a query to the columns, indexes and constraints of the relations that the draft has created or locked exclusively. */
    private static final String OWN_RELATIONS = "with own as materialized (select array(select relation from pg_locks"
            + " where pid = pg_backend_pid() and mode = 'AccessExclusiveLock') as ids),"
            + " pg_attribute as materialized (select a.* from own, pg_catalog.pg_attribute a where attrelid = any (ids)),"
            + " pg_index as materialized (select i.* from own, pg_catalog.pg_index i where indrelid = any (ids)),"
            + " pg_constraint as materialized (select k.* from own, pg_catalog.pg_constraint k where conrelid = any (ids)) ";

    /** Tells whether a statement with the names $1 can read a table without naming it. */
    private static final String INDIRECT = "select exists (select from dsqlsim.client_routines())"
            + " or exists (select from pg_class where relname = any ($1::name[]) and (relkind = 'v' or relhassubclass))";

    private final ServedCluster cluster;
    private final RuleEnforcer enforcer;
    private final ClusterLink link;
    private final ClientBackend backend;
    private final DdlDraft draft;

    Definitions(ServedCluster cluster, RuleEnforcer enforcer, ClusterLink link, ClientBackend backend) {
        this.cluster = cluster;
        this.enforcer = enforcer;
        this.link = link;
        this.backend = backend;
        draft = new DdlDraft(cluster, link, backend);
    }

    /** Returns true if the session's transaction has DDL. */
    boolean areOpen() {
        return link.transaction() != null && !link.transaction().definitions.isEmpty();
    }

    /** Sends messages that touch no table rows. They see the transaction's DDL, if it has any. */
    Evaluation runDirect(List<PgMessage> messages) {
        if (!areOpen()) {
            return cluster.engine.runDirect(backend, messages);
        }
        if (cluster.schema.isOutdated(link.transaction())) {
            throw ClusterErrors.catalogConflict();
        }
        return draft.inside(() -> cluster.engine.runDirect(backend, messages));
    }

    /** Has PostgreSQL parse a text with the transaction's DDL, and returns its error. */
    Optional<SqlError> parseError(String sql) {
        PgMessage error = runDirect(List.of(
                        PgMessage.of('C', 'S', SqlBackend.OWN_STATEMENT),
                        PgMessage.parse(SqlBackend.OWN_STATEMENT, sql)))
                .error;
        if (error != null && areOpen()) { // The error has aborted the draft.
            cluster.drafts.rollBack();
        }
        return Optional.ofNullable(error).map(SqlError::new);
    }

    /** The value of a setting in the draft. It is lost when the draft closes. */
    String settingInDraft(String name) {
        return draft.inside(() ->
                backend.sql.query("select current_setting($1)", name).get(0).get(0));
    }

    /** The text of a statement for reports. */
    static String description(SqlStatement statement) {
        return statement.text().strip().replaceFirst(";$", "");
    }

    /** Tries a statement that runs DDL, and adds it to the transaction if it succeeds. */
    Evaluation add(SqlStatement statement, List<PgMessage> messages) {
        SqlRules rules = enforcer.rules();
        boolean routine = statement.kind() != SqlKind.DDL;
        // Other forms of CREATE put no values into tables.
        boolean mayFill = routine || !statement.word(0).equals("create") || statement.has("as");
        return draft.inside(() -> {
            if (routine || statement.has("as") || statement.has("rename") || statement.has("schema")) {
                settleBefore(statement);
            }
            String files = mayFill ? draft.tableFiles() : null;
            boolean inspected = routine || !HARMLESS.contains(statement.word(0)) && !definesRoleOrRoutine(statement);
            List<String> before = inspected ? census(statement, rules) : List.of();
            Evaluation result = draft.execute(messages, true, routine);
            RoutineDdl nested = new RoutineDdl(result);
            return ClusterErrors.checked(result, () -> {
                List<String> after = inspected ? census(statement, rules) : List.of();
                if (inspected) {
                    enforcer.enforce(rules.brokenBy(statement, before, after), statement);
                }
                if (routine) {
                    nested.check(enforcer, before, after);
                }
                List<JournalEntry> journal = routine ? draft.drainJournal() : List.of();
                journal.forEach(this::claim);
                recordDdl(statement, routine, mayFill ? draft.filledSince(files) : List.of());
                if (routine) {
                    fixEffects(journal);
                }
                noteRedefined(statement);
                link.transaction().step("ddl");
            });
        });
    }

    private static boolean definesRoleOrRoutine(SqlStatement statement) {
        return Set.of("role", "user", "function", "procedure")
                .contains(statement.word(statement.word(1).equals("or") ? 3 : 1));
    }

    /** Counts the objects that break rules. CREATE TABLE changes no other table, so its cost need not grow with the schema. */
    private List<String> census(SqlStatement statement, SqlRules rules) {
        boolean isolated = statement.word(0).equals("create")
                && statement.word(1).equals("table")
                && !statement.has("partition of")
                && !statement.has("select");
        return (isolated
                        ? backend.queryPrepared("dsqlsim census", OWN_RELATIONS + rules.census())
                        : backend.queryPrepared("dsqlsim full census", rules.census()))
                .get(0);
    }

    private void recordDdl(SqlStatement statement, boolean routine, List<FilledTable> filled) {
        boolean creates = statement.word(0).equals("create");
        boolean tableDdl = (creates || statement.word(0).equals("alter"))
                        && statement.word(1).equals("table")
                || creates
                        && (statement.word(1).equals("index")
                                || statement.word(1).equals("unique"));
        draft.recordDdl(
                statement.executable(),
                description(statement),
                tableDdl ? StepKind.TABLE_DDL : StepKind.OTHER_DDL,
                filled);
        if (routine || CLOCK_KEYWORD.matcher(statement.text()).find()) {
            backend.sql.run(FOLLOW_CLOCK);
            draft.record(FOLLOW_CLOCK, null, 0, 0);
        }
        if (!creates) {
            link.transaction().altersSequence |=
                    value("select dsqlsim.alters_sequence()").equals("t");
        }
    }

    /** A routine can take other branches and compute other values when it runs again. The replay must undo or detect that. */
    private void fixEffects(List<JournalEntry> journal) {
        draft.record("select dsqlsim.require_schema('" + value("select dsqlsim.schema_digest()") + "')", null, 0, 0);
        draft.settle(journal.stream()
                        .filter(entry -> entry.rows() > 0)
                        .map(JournalEntry::relation)
                        .toList())
                .forEach(this::claim);
    }

    /** Fixes the values that earlier DDL has computed, if a statement may read them. */
    private void settleBefore(SqlStatement statement) {
        List<FilledTable> unsettled = draft.unsettled();
        if (unsettled.isEmpty()) {
            return;
        }
        Set<String> names = statement.names();
        if (unsettled.stream().anyMatch(table -> names.contains(table.name()))
                || names.contains("do")
                || names.contains("execute")
                || value(INDIRECT, TextArrays.write(names)).equals("t")) {
            draft.settle(List.of()).forEach(this::claim);
        }
    }

    private String value(String query, String... parameters) {
        return backend.sql.query(query, parameters).get(0).get(0);
    }

    private void noteRedefined(SqlStatement statement) {
        RelationCatalog current = cluster.engine.catalog();
        // A changed type can invalidate the remembered rows of any table.
        boolean changesType = statement.word(0).equals("alter")
                && (statement.word(1).equals("type") || statement.word(1).equals("domain"));
        List<Relation> changed = changesType ? current.all() : current.differences(catalogInDraft());
        for (Relation each : changed) {
            if (current.contains(each.oid())) {
                link.transaction().redefined.add(each.oid());
            }
        }
    }

    private RelationCatalog catalogInDraft() {
        return link.transaction().definitions.stream().allMatch(DraftStep::changesTablesOnly)
                ? cluster.engine.catalog().updated(backend.sql.query(RelationCatalog.TOUCHED_QUERY))
                : new RelationCatalog(backend.sql.query(RelationCatalog.QUERY));
    }

    /** Runs a statement that may read and write rows after the transaction's DDL. */
    Evaluation run(SqlStatement statement, List<PgMessage> messages) {
        return draft.inside(() -> {
            settleBefore(statement);
            return runJournaled(messages);
        });
    }

    private Evaluation runJournaled(List<PgMessage> messages) {
        return ClusterErrors.checked(draft.execute(messages, false, true), () -> {
            for (JournalEntry entry : draft.drainJournal()) {
                claim(entry);
                if (entry.replay() != null) {
                    String description =
                            entry.rows() == 0 ? null : "write " + entry.rows() + (entry.rows() == 1 ? " row" : " rows");
                    draft.record(entry.replay(), description, entry.rows(), entry.bytes());
                }
            }
            link.transaction().requireRowsAtMost(cluster.rowLimit);
        });
    }

    private void claim(JournalEntry entry) {
        if (entry.rows() > 0) {
            enforcer.enforce("ddl-with-dml");
        }
        claim(entry.relation());
    }

    private void claim(long table) {
        if (cluster.engine.catalog().contains(table)) {
            link.transaction().claimedTables.add(table);
        }
    }

    /** Holds the changed tables, waits for their undecided commits, and checks the DDL against the data that is then final. */
    void prepareCommit(Runnable then) {
        SqlTransaction transaction = link.transaction();
        cluster.drafts.rollBack();
        Set<Long> held = new LinkedHashSet<>(transaction.redefined);
        held.addAll(transaction.claimedTables);
        List<String> script = DdlDraft.script(transaction.definitions);
        cluster.schema.hold(transaction, held, script);
        awaitCommits(held, () -> {
            Set<RowSlot> newer = cluster.log.asOf(transaction.attempt.start).keySet();
            if (newer.stream().anyMatch(slot -> transaction.claimedTables.contains(slot.table()))
                    || hasLostKey(transaction, newer)) {
                throw conflict(transaction);
            }
            if (!held.isEmpty() || !transaction.definitions.stream().allMatch(DraftStep::changesTablesOnly)) {
                validate(transaction, held, script, newer.stream().anyMatch(slot -> held.contains(slot.table())));
            }
            then.run();
        });
    }

    /** Returns true if one of some newer rows has a unique key of a row that the transaction wrote. */
    private boolean hasLostKey(SqlTransaction transaction, Set<RowSlot> newer) {
        Set<String> keys = new LinkedHashSet<>();
        transaction.writes.values().stream().filter(Objects::nonNull).forEach(image -> keys.addAll(image.keys()));
        return newer.stream()
                .map(cluster.engine.rows()::head)
                .filter(Objects::nonNull)
                .map(RowImage::keys)
                .flatMap(List::stream)
                .anyMatch(keys::contains);
    }

    /** Replays the transaction as its commit will, and rolls it back. */
    private void validate(SqlTransaction transaction, Set<Long> held, List<String> script, boolean onNewerRows) {
        List<String> statements = new ArrayList<>(script);
        statements.add(0, "select dsqlsim.prepare_draft(true, false)");
        Evaluation result = cluster.engine.tryOut(
                backend,
                transaction.overlayForDdl(held),
                transaction.nowMicros(),
                statements,
                SqlBackend.statement(""),
                List.of());
        SqlError error = result.error == null ? null : new SqlError(result.error);
        if (error == null && !held.containsAll(result.writtenTables())) {
            error = new SqlError("0A000", "dsqlsim cannot commit DDL that writes to other tables when it runs again");
        }
        if (error != null) {
            // If the replay differs on newer rows, a retry will see those rows from the start.
            throw onNewerRows && error.state().equals("0A000") ? conflict(transaction) : error;
        }
    }

    private SqlError conflict(SqlTransaction transaction) {
        cluster.recording.contention().aborted(transaction.name(), Outcome.ABORTED_OCC_DATA);
        return ClusterErrors.of(Outcome.ABORTED_OCC_DATA);
    }

    private void awaitCommits(Set<Long> tables, Runnable then) {
        link.requireYoung();
        if (cluster.log.hasInFlight(tables)) {
            link.sleep(POLL_NANOS, () -> awaitCommits(tables, then));
        } else {
            then.run();
        }
    }
}
