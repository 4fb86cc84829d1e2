package dsqlsim.importer.logformat;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dsqlsim.importer.logformat.LoggedEvent.EntryKind;
import dsqlsim.importer.logformat.LoggedEvent.FailureCause;
import dsqlsim.importer.logformat.LoggedEvent.LogPosition;
import dsqlsim.sql.SqlLexer;
import dsqlsim.sql.SqlToken;
import dsqlsim.sql.SqlToken.TokenType;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.StringNode;

/** One message of a PostgreSQL server, with the fields that all its log formats have. An absent field is empty. */
final class ServerMessage {
    private static final String DURATION = "duration: ";
    private static final String PARAMETERS = "parameters: ";
    private static final String AUDIT = "AUDIT: ";
    private static final String PREPARE = "prepare: ";
    /** The last three are logged even without log_disconnections. A later session can get the same process ID. */
    private static final List<String> SESSION_BOUNDARIES = List.of(
            "connection authorized: ",
            "disconnection: ",
            "unexpected EOF on client connection",
            "could not receive data from client",
            "could not send data to client");

    private static final List<String> LOST_RACES =
            List.of("could not obtain lock on row", "canceling statement due to lock timeout", "duplicate key value");

    private static final Pattern SAMPLING = Pattern.compile(
            "parameter \"log_(transaction_sample_rate|statement_sample_rate)\" changed to \"0?\\.0*[1-9].*");

    String database = "";
    String severity = "";
    String sqlState = "";
    String text = "";
    String detail = "";
    String statement = "";
    /** The virtual transaction ID, such as {@code 3/17}. */
    String virtualTransaction = "";
    /** True if that ID was recognised only by its form. */
    boolean isNumberGuessed;

    private final LogPosition position;
    private final long micros;

    /** A format may find the session only after it has seen later messages. */
    String session;

    ServerMessage(LogPosition position, String session, long micros) {
        this.position = position;
        this.session = session;
        this.micros = micros;
    }

    /** Returns the event that the message reports, or null if that does not concern the workload. */
    @Nullable
    LoggedEvent entry() {
        return switch (severity) {
            case "LOG" -> logged();
            case "ERROR" -> failure();
            case "FATAL" -> entry(EntryKind.SESSION_BOUNDARY);
            case "WARNING" ->
                text.startsWith("there is") && text.endsWith("transaction in progress")
                        ? entry(EntryKind.REDUNDANT_CONTROL)
                        : null;
            default -> null;
        };
    }

    private LoggedEvent entry(EntryKind kind) {
        LoggedEvent entry = new LoggedEvent(kind, position, session, micros);
        entry.database = database;
        Long local = Longs.tryParse(virtualTransaction.substring(virtualTransaction.indexOf('/') + 1));
        entry.localTransaction = local == null ? 0 : local;
        entry.isNumberGuessed = isNumberGuessed;
        return entry;
    }

    private @Nullable LoggedEvent logged() {
        if (text.startsWith(DURATION)) {
            return timed();
        }
        if (text.startsWith(AUDIT)) {
            return audited();
        }
        if (SESSION_BOUNDARIES.stream().anyMatch(text::startsWith)) {
            return entry(EntryKind.SESSION_BOUNDARY);
        }
        if (text.startsWith("parameter ") && SAMPLING.matcher(text).matches()) {
            return entry(EntryKind.SAMPLING);
        }
        return isExecution(0) ? withStatement(EntryKind.STARTED, 0) : null;
    }

    /** Returns true if the message reports a statement of a client. */
    boolean isStatement() {
        return severity.equals("LOG") && (text.startsWith(DURATION) || text.startsWith(AUDIT) || isExecution(0));
    }

    /** Reads a record of pgaudit: type, statement ID, substatement ID, class, command, object type and name, statement, parameters. */
    private @Nullable LoggedEvent audited() {
        List<String> fields = CsvFormat.fields(text.substring(AUDIT.length()));
        Long number = fields.size() < 8 ? null : Longs.tryParse(fields.get(1));
        if (number == null || !fields.get(2).equals("1") || fields.get(7).startsWith("<")) {
            return null;
        }
        LoggedEvent entry = entry(EntryKind.STARTED);
        entry.auditedStatement = number;
        entry.sql = fields.get(7).stripTrailing();
        if (fields.size() > 8 && !fields.get(8).equals("<none>")) {
            AuditFormat.readParameters(StringNode.valueOf(fields.get(8)), entry);
            entry.isExtended = true;
        }
        Long rows = fields.size() > 9 ? Longs.tryParse(fields.get(9)) : null;
        entry.rows = rows == null ? 0 : rows;
        return entry;
    }

    private @Nullable LoggedEvent timed() {
        int unit = text.indexOf(" ms");
        Double millis = unit < DURATION.length() ? null : Doubles.tryParse(text.substring(DURATION.length(), unit));
        if (millis == null || !(millis >= 0 && millis < 1e12)) {
            return null;
        }
        int rest = unit + " ms".length();
        while (text.startsWith(" ", rest)) {
            rest++;
        }
        LoggedEvent entry = null;
        if (rest == text.length()) {
            entry = entry(EntryKind.DURATION);
        } else if (isExecution(rest)) {
            entry = withStatement(EntryKind.COMPLETED, rest);
        } else if (text.startsWith("parse ", rest) || text.startsWith("bind ", rest)) {
            entry = withStatement(EntryKind.PREPARED, rest);
        }
        if (entry != null) {
            entry.durationMicros = Math.round(millis * 1000);
        }
        return entry;
    }

    /** A fetch continues a statement that has been logged already. */
    private boolean isExecution(int at) {
        return text.startsWith("statement:", at)
                || (text.startsWith("execute ", at) && !text.startsWith("execute fetch from ", at));
    }

    private LoggedEvent withStatement(EntryKind kind, int at) {
        LoggedEvent entry = entry(kind);
        entry.isExtended = !text.startsWith("statement:", at);
        int colon = text.indexOf(": ", at);
        entry.sql = colon < 0 ? "" : text.substring(colon + 2);
        if (detail.regionMatches(true, 0, PARAMETERS, 0, PARAMETERS.length())) {
            entry.parameters = parameters();
        } else if (detail.startsWith(PREPARE)) {
            entry.prepare = detail.substring(PREPARE.length());
        }
        return entry;
    }

    /** Reads {@code $1 = 'a', $2 = NULL} as far as it is intact. */
    private List<String> parameters() {
        List<String> values = new ArrayList<>();
        SqlLexer lexer = new SqlLexer(detail);
        lexer.skipTo(PARAMETERS.length());
        while (lexer.next() != null) { // The dollar sign.
            SqlToken number = lexer.next();
            lexer.next();
            SqlToken value = lexer.next();
            if (value == null
                    || lexer.isUnclosed()
                    || !Integer.valueOf(values.size() + 1).equals(Ints.tryParse(number.value()))) {
                break;
            }
            if (value.is("null")) {
                values.add(null);
            } else {
                // log_parameter_max_length marks a shortened value with three dots.
                boolean whole =
                        value.type() == TokenType.STRING && !value.value().endsWith("...");
                values.add(whole ? value.value() : LoggedEvent.UNKNOWN_VALUE);
            }
            lexer.next(); // The comma.
        }
        return values;
    }

    private LoggedEvent failure() {
        LoggedEvent entry = entry(EntryKind.FAILED);
        entry.sql = statement;
        entry.mayHaveLostRace = LOST_RACES.stream().anyMatch(text::startsWith);
        if (text.startsWith("could not serialize access due to read/write")) {
            entry.cause = FailureCause.READ_WRITE_DEPENDENCY;
        } else if (text.startsWith("could not serialize access")
                || (sqlState.equals("40001") && !text.endsWith("conflict with recovery"))) {
            entry.cause = FailureCause.CONCURRENT_UPDATE;
        } else if (text.startsWith("deadlock detected") || sqlState.equals("40P01")) {
            entry.cause = FailureCause.DEADLOCK;
        }
        return entry;
    }
}
