package dsqlsim.serve.session;

import com.google.common.base.Splitter;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Carries prepared statements from one PostgreSQL session to the next. A statement that does not fit the new schema behaves as it
 * would after DDL: it fails when it is used, and works again once the schema fits.
 */
final class CarriedStatements {
    /** PostgreSQL 15 lacks the column result_types. */
    private static final String LIST = "select name, statement, from_sql, array_to_string(parameter_types::oid[], ' '),"
            + " to_jsonb(p) ->> 'result_types' from pg_catalog.pg_prepared_statements p where name !~ '^dsqlsim( |$)'";

    private static final String RESULT_TYPES =
            "select to_jsonb(p) ->> 'result_types' from pg_catalog.pg_prepared_statements p where name = $1";

    /** Holds the name of a statement that does not fit, so that DEALLOCATE finds it. EXECUTE fails. */
    private static final String PLACEHOLDER = "select dsqlsim.stale_statement()";

    private static final String IS_PLACEHOLDER =
            "select from pg_catalog.pg_prepared_statements where name = $1 and statement = $2";
    /** A syntax error that stands in for a message about a statement that does not fit. */
    private static final String FAILING = "dsqlsim_stale_statement";

    /**
     * A prepared statement as its client knows it.
     *
     * @param definition the messages that prepare it
     * @param resultTypes the types of its columns, or null if they are unknown
     * @param columns the names and types of its columns, or null if they are unknown
     */
    private record Carried(
            String name,
            List<PgMessage> definition,
            @Nullable String resultTypes,
            @Nullable String columns) {}

    /** The statements that the current session lacks, by name. */
    private final Map<String, Carried> missing = new LinkedHashMap<>();
    /** The last Parse message of the unnamed statement, which PostgreSQL does not list. */
    private @Nullable PgMessage unnamed;

    void clear() {
        missing.clear();
        unnamed = null;
    }

    void readFrom(SqlBackend session) {
        Map<String, Carried> older = new LinkedHashMap<>(missing);
        missing.clear();
        for (List<String> row : session.query(LIST)) {
            String name = row.get(0);
            Carried unfit = row.get(1).equals(PLACEHOLDER) ? older.get(name) : null;
            missing.put(
                    name,
                    unfit != null ? unfit : new Carried(name, definition(row), row.get(4), columns(session, name)));
        }
    }

    private static List<PgMessage> definition(List<String> row) {
        if (row.get(2).equals("t")) { // The text is a whole PREPARE statement.
            return SqlBackend.statement(row.get(1));
        }
        List<String> types = Splitter.on(' ').omitEmptyStrings().splitToList(row.get(3));
        List<Object> parts = new ArrayList<>(List.of(row.get(0), row.get(1), (short) types.size()));
        types.forEach(type -> parts.add(Integer.parseUnsignedInt(type)));
        return List.of(PgMessage.of('P', parts.toArray()));
    }

    /** Describes a statement's columns. It returns null if DDL has made the statement invalid. */
    private static @Nullable String columns(SqlBackend session, String name) {
        StringBuilder columns = new StringBuilder();
        for (PgMessage reply : session.exchange(List.of(PgMessage.of('D', 'S', name), PgMessage.SYNC))) {
            if (reply.type() == 'E') {
                return null;
            }
            if (reply.type() == 'T') {
                BodyReader body = reply.reader();
                for (int left = body.int16(); left > 0; left--) {
                    columns.append(body.text()).append('\0');
                    body.bytes(6); // The table and the column's number.
                    columns.append(body.int32()).append('\0');
                    body.bytes(8); // The type's size and modifier, and the format.
                }
            }
        }
        return columns.toString();
    }

    void prepareIn(SqlBackend session) {
        List.copyOf(missing.values()).forEach(statement -> prepare(session, statement));
        if (unnamed != null) {
            errorOf(session, List.of(unnamed));
        }
    }

    /** Prepares a missing statement. If it does not fit, this prepares the placeholder and returns the error. */
    private @Nullable PgMessage prepare(SqlBackend session, Carried statement) {
        PgMessage close = PgMessage.of('C', 'S', statement.name);
        List<PgMessage> messages = new ArrayList<>(List.of(close));
        messages.addAll(statement.definition);
        PgMessage error = errorOf(session, messages);
        if (error == null && hasOtherResult(session, statement)) {
            error = new SqlError("0A000", "cached plan must not change result type")
                    .response()
                    .withField('R', "RevalidateCachedQuery"); // Drivers then prepare the statement again.
        }
        if (error == null) {
            missing.remove(statement.name);
        } else {
            errorOf(session, List.of(close, PgMessage.parse(statement.name, PLACEHOLDER)));
        }
        return error;
    }

    private static boolean hasOtherResult(SqlBackend session, Carried statement) {
        if (statement.columns != null) {
            return !statement.columns.equals(columns(session, statement.name));
        }
        return statement.resultTypes == null
                || !statement.resultTypes.equals(
                        session.query(RESULT_TYPES, statement.name).get(0).get(0));
    }

    private static @Nullable PgMessage errorOf(SqlBackend session, List<PgMessage> messages) {
        List<PgMessage> all = new ArrayList<>(messages);
        all.add(PgMessage.SYNC);
        return session.exchange(all).stream()
                .filter(reply -> reply.type() == 'E')
                .findFirst()
                .orElse(null);
    }

    /** Sends messages, after preparing the missing statements that they use. */
    List<PgMessage> exchange(SqlBackend session, List<PgMessage> messages) {
        for (int i = 0; i < messages.size(); i++) {
            PgMessage message = messages.get(i);
            if (message.type() == 'P' && message.reader().letter() == 0) {
                unnamed = message;
            }
            Carried statement = missing.isEmpty() ? null : missing.get(statementOf(message));
            if (statement != null
                    && (message.type() == 'P'
                            || message.type() == 'C'
                            || session.query(IS_PLACEHOLDER, statement.name, PLACEHOLDER)
                                    .isEmpty())) {
                missing.remove(statement.name);
            } else if (statement != null) {
                PgMessage error = prepare(session, statement);
                if (error != null) {
                    return failAt(session, messages, i, error);
                }
            }
        }
        return session.exchange(messages);
    }

    /** The name of the prepared statement that a message is about, or null. */
    private static @Nullable String statementOf(PgMessage message) {
        BodyReader body = message.reader();
        return switch (message.type()) {
            case 'P' -> body.text();
            case 'B' -> {
                body.text(); // The portal.
                yield body.text();
            }
            case 'C', 'D' -> body.letter() == 'S' ? body.text() : null;
            default -> null;
        };
    }

    /** Sends the messages before an index, and makes the one at that index fail with an error. */
    private static List<PgMessage> failAt(SqlBackend session, List<PgMessage> messages, int index, PgMessage error) {
        List<PgMessage> sent = new ArrayList<>(messages.subList(0, index));
        sent.add(PgMessage.parse(FAILING, FAILING));
        sent.add(PgMessage.SYNC);
        List<PgMessage> replies = new ArrayList<>(session.exchange(sent));
        // Inside a draft, the attempt to prepare the statement has aborted the transaction.
        replies.replaceAll(reply -> reply.type() == 'E'
                        && (reply.field('M').contains(FAILING)
                                || reply.field('C').equals("25P02"))
                ? error
                : reply);
        return replies;
    }
}
