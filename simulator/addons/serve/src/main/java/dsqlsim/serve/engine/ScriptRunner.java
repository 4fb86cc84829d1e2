package dsqlsim.serve.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.AllowedSettings;
import dsqlsim.serve.sql.DumpStatement;
import dsqlsim.serve.sql.SqlKind;
import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.serve.sql.SqlStatement;
import dsqlsim.sql.ScriptReader.ScriptPiece;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements of one initial script. An error is fatal, except where a script refers to the server that it was written for: its
 * roles, its databases and, in a dump, objects that no table needs.
 */
final class ScriptRunner {
    private static final Pattern DUMP_MARK = Pattern.compile(
            "(?m)^(-- PostgreSQL database (cluster )?dump|\\\\restrict |SELECT pg_catalog\\.set_config\\('search_path', '')");
    private static final int DUMP_MARK_CHARACTERS_MAX = 8192;
    private static final Pattern CONNECT = Pattern.compile("\\\\(c|connect)\\b");
    private static final Pattern COPY = Pattern.compile("(?i)\\\\copy\\b");
    private static final Pattern IDLE_COMMAND =
            Pattern.compile("\\\\((un)?restrict|encoding|q?echo|warn|timing|pset|(un)?set [A-Z_]+)\\b");

    private static final String UNDEFINED_OBJECT = "42704";
    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String DUPLICATE_SCHEMA = "42P06";
    private static final String QUERY_CANCELED = "57014";
    private static final String SYNTAX_ERROR = "42601";
    private static final String UNDEFINED_FUNCTION = "42883";

    /** The statements that drop and add each foreign key of a table. */
    private static final String FOREIGN_KEYS =
            "select format('alter table %s drop constraint %I', dsqlsim.qualified(conrelid), conname),"
                    + " format('alter table %s add constraint %I %s', dsqlsim.qualified(conrelid), conname, pg_get_constraintdef(oid))"
                    + " from pg_constraint where conrelid = to_regclass($1) and contype = 'f' and conparentid = 0 order by oid";

    private final SqlBackend backend;
    private final SqlRules rules;
    private final InitFindings findings;
    private final CatalogWatch catalog;
    private final String file;
    private final boolean dump;
    /** The statements that add the foreign keys which were dropped to load data in any order. */
    private final List<String> suspendedKeys = new ArrayList<>();

    private boolean inTransaction;

    ScriptRunner(
            SqlBackend backend, SqlRules rules, InitFindings findings, CatalogWatch catalog, String file, String text) {
        this.backend = backend;
        this.rules = rules;
        this.findings = findings;
        this.catalog = catalog;
        this.file = file;
        dump = DUMP_MARK
                .matcher(text)
                .region(0, Math.min(text.length(), DUMP_MARK_CHARACTERS_MAX))
                .find();
    }

    /** Runs one piece, or throws its {@link SqlError}. */
    void run(ScriptPiece piece, String location) {
        if (piece.text().indexOf('\0') >= 0) {
            throw new SqlError(SYNTAX_ERROR, "the statement contains a NUL character");
        }
        if (piece.isPsqlCommand()) {
            if (COPY.matcher(piece.text()).lookingAt()) {
                throw new SqlError(
                        SYNTAX_ERROR,
                        "\\copy works only with 'from stdin' here. Put the rows after it, and end them with \\.");
            }
            boolean isIdle = piece.isJoin()
                    || CONNECT.matcher(piece.text()).lookingAt()
                    || IDLE_COMMAND.matcher(piece.text()).lookingAt();
            // Only pgbench continues a command on the next line.
            if (!isIdle || piece.text().contains("\n")) {
                throw new SqlError(
                        SYNTAX_ERROR, "commands of psql are not supported here. Give each file its own --init");
            }
            return;
        }
        DumpStatement known = new DumpStatement(piece.text());
        Optional<String> omission = known.omission();
        if (omission.isPresent()) {
            findings.skipped(location, omission.get(), "");
            return;
        }
        if (known.isIdle()) {
            return;
        }
        if (dump && known.tableWithoutTriggers().isPresent()) {
            suspendForeignKeys(known.tableWithoutTriggers().get());
        }
        SqlStatement statement = SqlStatement.split(piece.text()).get(0);
        boolean cleansUp = dump && known.isCleanUp();
        boolean watched = !cleansUp && statement.canRemoveOffenders();
        if (watched) {
            catalog.check(backend, file, null);
        }
        boolean ran = true;
        if (statement.kind() == SqlKind.DDL || known.setsPrivileges() || known.isCleanUp()) {
            ran = define(piece.text(), known, location);
        } else {
            execute(statement, piece.data());
        }
        if (ran && !known.isPreamble() && !cleansUp) {
            report(statement, location);
        }
        if (watched) {
            catalog.check(backend, location, statement);
        }
    }

    /** Commits an unfinished transaction, and checks the foreign keys that were suspended. */
    void finish() {
        backend.script("commit");
        suspendedKeys.forEach(backend::script);
    }

    /** Only a superuser can turn off the triggers of foreign keys, as {@code pg_dump --disable-triggers} does. */
    private void suspendForeignKeys(String table) {
        for (List<String> key : backend.query(FOREIGN_KEYS, table)) {
            backend.script(key.get(0));
            suspendedKeys.add(key.get(1));
        }
    }

    /** Runs a definition in the first form that works. Returns false if it was left out as meaningless here. */
    private boolean define(String text, DumpStatement known, String location) {
        String older = known.forOlderServer();
        SqlError error = attempt(known.withOrdinaryTriggers());
        String form = text;
        if (error != null
                && !older.equals(text)
                && Set.of(SYNTAX_ERROR, UNDEFINED_FUNCTION).contains(error.state())) {
            form = older;
            error = attempt(form);
            findings.changed(
                    location,
                    "from PostgreSQL 18",
                    "virtual columns are stored, NOT NULL constraints of tables are checks, and uuidv7() is random");
        }
        if (error != null
                && error.state().equals(UNDEFINED_OBJECT)
                && error.getMessage().startsWith("collation ")) {
            findings.changed(location, "to use the collation C", error.getMessage());
            error = attempt(new DumpStatement(form).withoutCollations());
        }
        return error == null || tolerate(error, known, location);
    }

    /** Throws an error unless the script can do without its statement. Returns true if DSQL's rules still concern the statement. */
    private boolean tolerate(SqlError error, DumpStatement known, String location) {
        boolean foreignRole = error.state().equals(INSUFFICIENT_PRIVILEGE)
                || error.getMessage().matches("(?s)role \".*\" does not exist");
        if (known.setsPrivileges() && (dump || foreignRole)) {
            findings.skipped(location, "owners and privileges", error.getMessage());
            return false;
        }
        if (dump
                && (known.isCleanUp() || (known.createsSchema() && error.state().equals(DUPLICATE_SCHEMA)))) {
            return false;
        }
        if (dump && known.isAccessory()) {
            findings.skipped(location, known.subject() + " that cannot be loaded here", error.getMessage());
            return true;
        }
        throw error;
    }

    /** Runs a statement, and returns its error instead of failing the script's transaction. */
    private @Nullable SqlError attempt(String text) {
        if (inTransaction) {
            backend.script("savepoint dsqlsim_init");
        }
        SqlError error = null;
        try {
            execute(SqlStatement.split(text).get(0), null);
        } catch (SqlError e) {
            if (e.isFatal() || e.state().equals(QUERY_CANCELED)) {
                throw e;
            }
            error = e;
        }
        if (inTransaction) {
            backend.script((error == null ? "" : "rollback to dsqlsim_init; ") + "release dsqlsim_init");
        }
        return error;
    }

    private void report(SqlStatement statement, String location) {
        Set<String> seen = new LinkedHashSet<>();
        for (SqlRule rule : rules.brokenBy(statement)) {
            if (!rule.fixed() && rules.isEnforced(rule) && seen.add(rule.id())) {
                findings.refused(location, rule, rule.messageFor(statement), "statement", 1);
            }
        }
    }

    private void execute(SqlStatement statement, @Nullable String data) {
        for (SqlRule rule : rules.brokenBy(statement)) {
            if (rule.fixed()) {
                throw rule.refusal(statement);
            }
        }
        SqlStatement adapted = rules.adapt(statement);
        if (adapted.kind() == SqlKind.CONTROL) {
            throw new SqlError("0A000", "the functions in the schema dsqlsim need a running cluster");
        }
        if (adapted.kind() == SqlKind.COPY_IN) {
            copy(adapted, data);
        } else if (!AllowedSettings.isIgnored(adapted)
                && !(adapted.kind() == SqlKind.IGNORED && adapted.word(0).equals("alter"))) {
            AllowedSettings.requireForRole(adapted);
            backend.script(adapted.executable());
        }
        if (adapted.kind() == SqlKind.BEGIN) {
            inTransaction = true;
        } else if (adapted.kind() == SqlKind.COMMIT || adapted.kind() == SqlKind.ROLLBACK) {
            inTransaction = adapted.has("and chain");
        }
    }

    private void copy(SqlStatement statement, @Nullable String data) {
        if (data == null) {
            throw new SqlError(SYNTAX_ERROR, "COPY FROM STDIN needs a semicolon, and its data in the lines after it");
        }
        List<PgMessage> messages = List.of(
                PgMessage.of('Q', statement.executable()),
                PgMessage.of('d', (Object) data.getBytes(UTF_8)),
                PgMessage.of('c'));
        for (PgMessage reply : backend.exchange(messages)) {
            if (reply.type() == 'E') {
                String row = reply.field('W').isEmpty() ? "" : ", in " + reply.field('W');
                throw new SqlError(reply.field('C'), reply.field('M') + row);
            }
        }
    }
}
