package dsqlsim.serve.engine;

import dsqlsim.serve.protocol.PgMessage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The result of one exchange with PostgreSQL, sorted by who needs it. */
public final class Evaluation {
    /** A call of a function in engine.sql that the session must carry out. */
    public record FunctionRequest(String what, String argument, String extra) {}

    /** The replies to the client's messages, without the error. */
    public final List<PgMessage> replies = new ArrayList<>();

    public final List<FunctionRequest> requests = new ArrayList<>();
    /** The rows and unique keys that the statement has locked in any mode but FOR KEY SHARE. */
    public final List<RowSlot> locked = new ArrayList<>();
    /** The rows and unique keys that it has locked FOR KEY SHARE. */
    public final List<RowSlot> referenced = new ArrayList<>();

    public final List<RowChange> changes = new ArrayList<>();

    /** The ErrorResponse, or null. After an error PostgreSQL has undone the whole exchange, unless only its result was dropped. */
    public PgMessage error;

    boolean resultDropped;

    /** The rows of the engine's own statements before the client's. */
    final List<List<String>> rowsBefore = new ArrayList<>();

    /** The rows of the engine's own statements after the client's. */
    public final List<List<String>> rowsAfter = new ArrayList<>();

    final List<CapturedChange> captured = new ArrayList<>();
    final List<PgMessage> lockNotices = new ArrayList<>();
    /** True if an EXCEPTION block may have undone some of {@link #captured}. */
    boolean partlyUndone;

    private long budget = Long.MAX_VALUE;

    /** Sorts the replies to {@code statementsBefore} statements of the engine, at most one of the client, and any after it. */
    Evaluation(List<PgMessage> all, int statementsBefore) {
        int completed = 0;
        for (PgMessage reply : all) {
            char type = reply.type();
            String state = type == 'N' ? reply.field('C') : "";
            if (type == 'E') {
                resultDropped = reply.field('C').equals(SqlBackend.RESULT_DROPPED);
                error = resultDropped ? reply.withField('C', "53200") : reply;
            } else if (state.equals("DS001")) {
                capture(reply);
            } else if (state.equals("DS002")) {
                requests.add(new FunctionRequest(reply.field('M'), reply.field('D'), reply.field('H')));
            } else if (completed == statementsBefore || type == 'S') {
                replies.add(reply);
            } else if (type == 'D') {
                (completed < statementsBefore ? rowsBefore : rowsAfter).add(reply.columns());
            }
            completed += type == 'C' || type == 'I' ? 1 : 0;
        }
    }

    /** Sorts a notice of capture.sql. Its message is "L" and a table for a lock, "table budget" for a change, or " budget" at the end. */
    private void capture(PgMessage notice) {
        String message = notice.field('M');
        if (message.startsWith("L")) {
            lockNotices.add(notice);
            return;
        }
        int left = Integer.parseInt(message, message.indexOf(' ') + 1, message.length(), 10);
        partlyUndone |= left >= budget;
        budget = left;
        if (!message.startsWith(" ")) {
            captured.add(CapturedChange.of(notice));
        }
    }

    boolean isUndone() {
        return error != null && !resultDropped;
    }

    /** The tables in which the capture triggers saw a change. */
    public Set<Long> writtenTables() {
        Set<Long> tables = new LinkedHashSet<>();
        captured.forEach(change -> tables.add(change.table()));
        return tables;
    }

    /** An evaluation that needed no exchange. */
    public static Evaluation of(List<PgMessage> replies) {
        return new Evaluation(replies, 0);
    }
}
