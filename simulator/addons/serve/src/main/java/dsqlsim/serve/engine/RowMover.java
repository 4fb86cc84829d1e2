package dsqlsim.serve.engine;

import dsqlsim.serve.engine.RowStore.ViewMove;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Deletes and inserts rows in a PostgreSQL session of its own. No trigger fires there, and no client's settings, time-out or
 * cancellation apply. Each restored row is compared with its image. See moves.sql.
 */
final class RowMover {
    /** The settings under which the capture triggers print rows, and one that keeps the plans of moves. */
    private static final String SETUP = "select dsqlsim.start_moving(); set datestyle = iso; set timezone = utc;"
            + " set intervalstyle = postgres; set extra_float_digits = 3; set bytea_output = hex;"
            + " set plan_cache_mode = force_generic_plan; set search_path = \"$user\", public; deallocate all";

    /** The function of an index expression may rely on the search path of the client that wrote the row. */
    private static final String RELAX = "select dsqlsim.relax($1, current_user), dsqlsim_set('search_path', ("
            + "select string_agg(quote_ident(nspname), ', ' order by oid) from pg_namespace"
            + " where nspname !~ '^(pg_.*|dsqlsim|information_schema)$'), true)";

    private static final String FOREIGN_KEY_VIOLATION = "23503";

    /**
     * The statements that move the rows of one table.
     *
     * @param relaxed true if they need the table's constraints and privileges lifted
     */
    private record MoveStatements(String name, boolean relaxed) {}

    private final Supplier<SqlBackend> sessions;
    private final Map<Long, MoveStatements> prepared = new LinkedHashMap<>();
    /** The session, or null if it has not been needed since it last failed. */
    private SqlBackend session;

    RowMover(Supplier<SqlBackend> sessions) {
        this.sessions = sessions;
    }

    /** Commits a move in one table, and returns the places of the entering rows. A failure changes nothing and throws. */
    List<String> move(long table, ViewMove move) {
        try {
            return attempt(table, move, prepared.containsKey(table) ? prepared.get(table) : prepare(table, false));
        } catch (SqlError e) {
            session = e.isFatal() ? null : session;
            return attempt(table, move, prepare(table, true));
        }
    }

    private MoveStatements prepare(long table, boolean relaxed) {
        prepared.remove(table);
        List<String> sql = session()
                .query("select * from dsqlsim.move_sql($1, $2)", String.valueOf(table), String.valueOf(relaxed))
                .get(0);
        if (!relaxed && sql.get(2).equals("t")) {
            return prepare(table, true);
        }
        MoveStatements statements = new MoveStatements("dsqlsim " + table, relaxed);
        List<PgMessage> messages = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            messages.add(PgMessage.of('C', 'S', statements.name + " " + i));
            messages.add(PgMessage.parse(statements.name + " " + i, sql.get(i)));
        }
        exchange(List.of(table), messages, relaxed);
        prepared.put(table, statements);
        return statements;
    }

    private List<String> attempt(long table, ViewMove move, MoveStatements statements) {
        List<PgMessage> messages = new ArrayList<>();
        if (!move.leaving().isEmpty()) {
            messages.add(PgMessage.bind(
                    statements.name + " 0",
                    TextArrays.write(
                            move.leaving().stream().map(slot -> slot.place).toList())));
            messages.add(PgMessage.EXECUTE);
        }
        if (!move.entering().isEmpty()) {
            messages.add(PgMessage.bind(
                    statements.name + " 1",
                    TextArrays.write(move.entering().values().stream()
                            .map(RowImage::text)
                            .toList())));
            messages.add(PgMessage.EXECUTE);
        }
        List<List<String>> rows = exchange(List.of(table), messages, statements.relaxed);
        return move.entering().isEmpty()
                ? List.of()
                : TextArrays.read(rows.get(rows.size() - 1).get(0));
    }

    /** Runs a check of some tables whatever their privileges, and returns its rows. Its error is thrown. */
    List<List<String>> inspect(Collection<Long> tables, List<PgMessage> check) {
        try {
            return exchange(tables, check, false);
        } catch (SqlError e) {
            if (e.state().equals(FOREIGN_KEY_VIOLATION)) {
                throw e;
            }
            session = e.isFatal() ? null : session;
            return exchange(tables, check, true);
        }
    }

    /** Calls a function of the engine that selects some of a table's places. */
    List<String> select(String function, long table, Collection<String> places) {
        return TextArrays.read(session()
                .query("select dsqlsim." + function + "($1::oid, $2)", String.valueOf(table), TextArrays.write(places))
                .get(0)
                .get(0));
    }

    /** Forgets the session after its owner has closed it. */
    void forgetSession() {
        session = null;
        prepared.clear();
    }

    /** Forgets the statements after DDL. */
    void forgetStatements() {
        prepared.clear();
    }

    private List<List<String>> exchange(Collection<Long> tables, List<PgMessage> messages, boolean relaxed) {
        List<PgMessage> all = new ArrayList<>();
        if (relaxed) {
            all.addAll(SqlBackend.statement(RELAX, TextArrays.write(tables)));
        }
        all.addAll(messages);
        if (relaxed) {
            all.addAll(SqlBackend.statement("select dsqlsim.tighten()"));
        }
        all.add(PgMessage.SYNC);
        List<PgMessage> replies = session().exchange(all);
        for (PgMessage reply : replies) {
            if (reply.type() == 'E') {
                throw new SqlError(reply);
            }
        }
        List<List<String>> rows = SqlBackend.rows(replies);
        return relaxed ? rows.subList(1, rows.size() - 1) : rows;
    }

    private SqlBackend session() {
        if (session == null) {
            prepared.clear();
            SqlBackend opened = sessions.get();
            opened.script(SETUP);
            session = opened;
        }
        return session;
    }
}
