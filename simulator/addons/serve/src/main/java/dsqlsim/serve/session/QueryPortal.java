package dsqlsim.serve.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.session.QueryPipeline.PreparedQuery;
import dsqlsim.serve.sql.SqlKind;
import dsqlsim.serve.sql.SqlStatement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/** A statement with its parameters. PostgreSQL runs it to the end, and the portal hands out its rows. */
final class QueryPortal {
    final PreparedQuery query;
    /** The part of the Bind message after the names. */
    final byte[] binding;

    /** The number of portals that the session had bound before it. */
    final long number;

    /** The rows that the client has not fetched, followed by the command tag. It is null before the first Execute. */
    private Deque<PgMessage> result;

    private final String name;
    private boolean returnsRows;
    private boolean suspended;
    private boolean completed;

    QueryPortal(String name, PreparedQuery query, byte[] binding, long number) {
        this.name = name;
        this.number = number;
        this.query = query;
        this.binding = binding;
    }

    SqlStatement sql() {
        return query.sql;
    }

    /** The parameters for people to read. Binary values are shown in hexadecimal, and SQL NULL is null. */
    List<String> parameters() {
        BodyReader body = PgMessage.of('B', (Object) binding).reader();
        int[] formats = new int[body.int16()];
        Arrays.setAll(formats, i -> body.int16());
        List<String> values = new ArrayList<>();
        for (int count = body.int16(); values.size() < count; ) {
            boolean binary = formats.length > 0 && formats[Math.min(values.size(), formats.length - 1)] != 0;
            int length = body.int32();
            byte[] bytes = body.bytes(Math.max(0, length));
            values.add(length < 0 ? null : binary ? "\\x" + HexFormat.of().formatHex(bytes) : new String(bytes, UTF_8));
        }
        return values;
    }

    /** Returns true for a SELECT without a locking clause. */
    boolean isPlainQuery() {
        return sql().kind() == SqlKind.DML && sql().word(0).equals("select") && !sql().has("for");
    }

    boolean hasRun() {
        return result != null;
    }

    void setResult(List<PgMessage> replies) {
        result = new ArrayDeque<>(replies);
        PgMessage last = result.getLast();
        returnsRows = replies.size() > 1
                || last.type() != 'C'
                || last.reader().text().startsWith("SELECT ")
                || last.reader().text().startsWith("FETCH ")
                || sql().has("returning");
    }

    /** Sends up to {@code limit} rows, or all if it is not positive. It returns the message that ends the batch. */
    PgMessage fetch(int limit, Consumer<PgMessage> client) {
        if (completed && !returnsRows) {
            throw new SqlError("55000", "portal \"" + name + "\" cannot be run");
        }
        int rows = 0;
        while (limit <= 0 || rows < limit) {
            PgMessage next = result.getFirst();
            if (result.size() == 1) {
                completed = true;
                return tag(next, rows);
            }
            client.accept(result.removeFirst());
            rows += next.type() == 'D' ? 1 : 0;
        }
        suspended = true;
        return PgMessage.of('s');
    }

    /** As in PostgreSQL, the tag counts the rows of the last batch only. */
    private PgMessage tag(PgMessage given, int rows) {
        boolean recount = suspended && given.type() == 'C';
        suspended = given.type() == 'C';
        String own = sql().tag();
        return own != null ? PgMessage.tag(own) : recount ? PgMessage.tag(recounted(given, rows)) : given;
    }

    private static String recounted(PgMessage tag, int rows) {
        return tag.reader().text().replaceFirst(" \\d+$", " " + rows);
    }
}
