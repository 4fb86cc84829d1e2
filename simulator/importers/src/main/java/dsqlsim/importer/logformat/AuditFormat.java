package dsqlsim.importer.logformat;

import com.google.common.primitives.Longs;
import dsqlsim.files.JsonFormat;
import dsqlsim.importer.logformat.LoggedEvent.EntryKind;
import dsqlsim.importer.logformat.LoggedEvent.LogPosition;
import dsqlsim.sql.SqlLexer;
import dsqlsim.sql.SqlToken;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Puts the records of DSQL's audit log in order. They arrive in any order, so a bounded buffer collects each transaction. */
final class AuditFormat {
    private static final long BUFFER_BYTES_MAX = 96 << 20;
    private static final int BYTES_PER_RECORD = 500;
    private static final Set<String> BEGINNINGS = Set.of("begin", "start");
    private static final Set<String> ENDINGS = Set.of("commit", "end", "rollback", "abort");

    /** The records of one transaction by statement ID. A statement can have several records, and one of them is kept. */
    private static final class AuditedTransaction {
        final TreeMap<Long, LoggedEvent> statements = new TreeMap<>();
        long firstMicros = Long.MAX_VALUE;
        long bytes;
        boolean hasBegin;
        boolean hasEnd;
    }

    /** The transactions that began before one that had already left the buffer. */
    long late;

    long transactions;

    private final LogClock clock;
    private final Consumer<LoggedEvent> sink;
    private final Map<List<String>, AuditedTransaction> buffer = new LinkedHashMap<>();
    private long bytes;
    private long releasedMicros = Long.MIN_VALUE;

    AuditFormat(LogClock clock, Consumer<LoggedEvent> sink) {
        this.clock = clock;
        this.sink = sink;
    }

    /** Takes one record. Returns false if it lacks a field that places it. */
    boolean accept(JsonNode record, LogPosition position) {
        long micros = micros(record.path("event_timestamp"), clock);
        Long number = Longs.tryParse(record.path("statement_id").asString(""));
        String session = record.path("session_id").asString("");
        if (micros == LogClock.NO_TIME || number == null || session.isEmpty()) {
            return false;
        }
        LoggedEvent entry = new LoggedEvent(EntryKind.STARTED, position, session, micros);
        entry.sql = record.path("statement_text").asString("");
        entry.rows = record.path("rows_affected").asLong(0);
        if (entry.sql.isEmpty()
                || entry.sql.startsWith("<")
                || record.path("substatement_id").asLong(0) > 1) {
            return true;
        }
        readParameters(record.path("parameters"), entry);
        String id = record.path("transaction_id").asString("");
        AuditedTransaction transaction = buffer.computeIfAbsent(
                List.of(session, id.isEmpty() ? "statement " + number : id), any -> new AuditedTransaction());
        if (transaction.statements.putIfAbsent(number, entry) == null) {
            SqlToken first = new SqlLexer(entry.sql).next();
            transaction.hasBegin |= first != null && BEGINNINGS.contains(first.value());
            transaction.hasEnd |= first != null && ENDINGS.contains(first.value());
            transaction.firstMicros = Math.min(transaction.firstMicros, micros);
            long size = (long) BYTES_PER_RECORD + entry.sql.length();
            for (String each : entry.parameters) {
                size += 60L + (each == null ? 0 : each.length());
            }
            transaction.bytes += size;
            bytes += size;
        }
        if (bytes > BUFFER_BYTES_MAX) {
            release(BUFFER_BYTES_MAX / 2);
        }
        return true;
    }

    /** Reads milliseconds since 1970, or a date and time. */
    static long micros(JsonNode time, LogClock clock) {
        Long millis = Longs.tryParse(time.asString(""));
        clock.hasFractions |= millis != null;
        return millis == null ? clock.find(time.asString("")) : millis * 1000;
    }

    static void readParameters(JsonNode parameters, LoggedEvent entry) {
        List<String> values = new ArrayList<>();
        if (parameters.isArray()) {
            parameters.forEach(each -> values.add(JsonFormat.text(each, null)));
        } else if (!parameters.asString("").isEmpty()) {
            values.addAll(CsvFormat.fields(parameters.asString("")));
            values.replaceAll(each -> each.isEmpty() ? null : each);
            entry.hasJoinedParameters = true;
        }
        // The log has markers such as <not logged> in place of values.
        values.replaceAll(
                each -> each != null && each.startsWith("<") && each.endsWith(">") ? LoggedEvent.UNKNOWN_VALUE : each);
        entry.parameters = values;
    }

    /** Passes on the earliest transactions, until the buffer holds no more than some size. */
    void release(long bytesKept) {
        List<Map.Entry<List<String>, AuditedTransaction>> ordered = new ArrayList<>();
        buffer.forEach((key, each) -> ordered.add(Map.entry(key, each)));
        ordered.sort(Comparator.<Map.Entry<List<String>, AuditedTransaction>>comparingLong(
                        each -> each.getValue().firstMicros)
                .thenComparing(each -> each.getKey().get(0))
                .thenComparing(each -> each.getValue().statements.firstKey()));
        long whole = buffer.values().stream()
                .filter(each -> each.hasBegin && each.hasEnd)
                .count();
        long halves = buffer.values().stream()
                .filter(each -> each.hasBegin != each.hasEnd)
                .count();
        for (int i = 0; i < ordered.size() && bytes > bytesKept; i++) {
            AuditedTransaction transaction = ordered.get(i).getValue();
            buffer.remove(ordered.get(i).getKey());
            bytes -= transaction.bytes;
            transactions++;
            if (transaction.firstMicros < releasedMicros) {
                late++;
            }
            releasedMicros = Math.max(releasedMicros, transaction.firstMicros);
            emit(transaction, whole > 0 && 10 * whole >= halves);
        }
    }

    /** {@code logsControl} is true if the log records BEGIN and COMMIT, so that a transaction without one of them is cut off. */
    private void emit(AuditedTransaction transaction, boolean logsControl) {
        LoggedEvent first = transaction.statements.firstEntry().getValue();
        LoggedEvent last = transaction.statements.lastEntry().getValue();
        if (logsControl && transaction.hasBegin != transaction.hasEnd) {
            sink.accept(new LoggedEvent(EntryKind.FRAGMENT, first.position, first.session, first.micros));
            return;
        }
        boolean isBlock = transaction.statements.size() > 1 || transaction.hasBegin || transaction.hasEnd;
        if (isBlock && !transaction.hasBegin) {
            sink.accept(control("begin", first));
        }
        transaction.statements.values().forEach(sink);
        if (isBlock && !transaction.hasEnd) {
            sink.accept(control("commit", last));
        }
    }

    private static LoggedEvent control(String sql, LoggedEvent beside) {
        LoggedEvent entry = new LoggedEvent(EntryKind.STARTED, beside.position, beside.session, beside.micros);
        entry.sql = sql;
        return entry;
    }
}
