package dsqlsim.importer.logformat;

import dsqlsim.files.JsonFormat;
import dsqlsim.importer.logformat.LoggedEvent.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Reads the files of one log. The first recognizable line of each file decides its format. No message quotes the log. */
public final class LogReader {
    private static final ObjectMapper JSON = JsonFormat.mapper().build();
    /** The first and the last record of a file may be cut off. */
    private static final int CUT_LINES_MAX = 2;

    /** Concurrent sessions also write a few entries out of order. */
    private static final int STEPS_BACK_MIN = 3;

    private static final Pattern READ = Pattern.compile("(?is)\\s*(/\\*.*?\\*/\\s*)?(select|table)\\b");
    private static final Pattern BEGIN = Pattern.compile("(?i)\\s*(begin|start)\\b");

    private enum LineFormat {
        UNKNOWN,
        STDERR,
        CSV,
        JSON_LINES
    }

    private final Consumer<LoggedEvent> sink;
    private final LogClock clock = new LogClock();
    private final StderrFormat stderr;
    private final AuditFormat audit;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> obstacles = new ArrayList<>();
    private boolean isAudit;

    private boolean hasPgaudit;
    private boolean hasRead;
    private boolean hasBegin;

    /** The steps in time between the consecutive entries of the current file. */
    private long stepsForward;

    private long stepsBack;
    private long previousMicros;
    private long messages;
    private long firstMicros = Long.MAX_VALUE;

    public LogReader(Consumer<LoggedEvent> sink) {
        this.sink = sink;
        stderr = new StderrFormat(clock, this::accept);
        audit = new AuditFormat(clock, this::pass);
    }

    /** Returns the time of a file's first entry, by which several files are put in order. */
    public static long firstMicros(InputStream file) throws IOException {
        LogReader reader = new LogReader(entry -> {});
        reader.read("", file, () -> reader.firstMicros != Long.MAX_VALUE);
        return reader.firstMicros;
    }

    /** Reads one file to its end. */
    public void read(String name, InputStream file) throws IOException {
        read(name, file, () -> false);
    }

    private void read(String name, InputStream file, BooleanSupplier done) throws IOException {
        LogLines lines = new LogLines(file);
        Optional<ForeignFormat> foreign = ForeignFormat.of(lines.beginning);
        if (foreign.isPresent() && foreign.get() != ForeignFormat.SYSLOG) {
            obstacles.add(name + ": " + foreign.get().advice());
            return;
        }
        long messagesBefore = messages;
        stepsForward = 0;
        stepsBack = 0;
        previousMicros = Long.MIN_VALUE;
        LineFormat format = LineFormat.UNKNOWN;
        int skipped = 0;
        int firstSkipped = 0;
        for (String line = lines.next(); line != null && !done.getAsBoolean(); line = lines.next()) {
            LogPosition position = new LogPosition(name, lines.number);
            LineFormat found = line(line, format, lines, position);
            if (found != LineFormat.UNKNOWN) {
                format = found;
            } else if (format != LineFormat.UNKNOWN && !line.isBlank() && skipped++ == 0) {
                firstSkipped = position.line();
            }
        }
        stderr.finish();
        if (stepsBack >= STEPS_BACK_MIN && stepsBack > stepsForward) {
            obstacles.add(name + ": the log is in reverse order, with its newest entry first; export it in ascending"
                    + " order of time, or reverse its lines with tac");
        }
        if (lines.hasDamagedJson()) {
            warnings.add(name + ":" + lines.number + ": the JSON is cut off, invalid or has a text above 20 MB;"
                    + " the part before this line was read");
        }
        if (foreign.isPresent()) { // Syslog with a timestamp can be read, unless it has split or escaped lines.
            (messages == messagesBefore || lines.beginning.contains("#012") ? obstacles : warnings)
                    .add(name + ": " + foreign.get().advice());
        } else if (format == LineFormat.UNKNOWN && lines.number > 0) {
            warnings.add(name + ": the file is not a log in a known format, and was skipped");
        }
        if (skipped > CUT_LINES_MAX) {
            warnings.add(name + ":" + firstSkipped + ": this line and " + (skipped - 1)
                    + " later ones are not log records, and were skipped");
        }
        if (lines.truncated) {
            warnings.add(name + ": the gzip file is cut off; the part before the cut was read");
        }
    }

    /** Reads a line in a file's format, or in any format at the start of the file. Returns the format that fitted. */
    private LineFormat line(String line, LineFormat format, LogLines lines, LogPosition position) throws IOException {
        boolean any = format == LineFormat.UNKNOWN;
        if ((any || format == LineFormat.JSON_LINES) && line.stripLeading().startsWith("{")) {
            return json(line, position) ? LineFormat.JSON_LINES : LineFormat.UNKNOWN;
        }
        if ((any || format == LineFormat.CSV) && CsvFormat.beginsRecord(line)) {
            accept(CsvFormat.read(line, lines, position, clock));
            return LineFormat.CSV;
        }
        if (format == LineFormat.STDERR || (any && stderr.beginsMessage(line))) {
            stderr.accept(line, position);
            return LineFormat.STDERR;
        }
        return LineFormat.UNKNOWN;
    }

    private boolean json(String line, LogPosition position) {
        JsonNode record;
        try {
            record = JSON.readTree(line);
        } catch (JacksonException e) {
            return false; // The exception quotes the line.
        }
        if (record.has("event_timestamp")) {
            isAudit = true;
            long micros = AuditFormat.micros(record.get("event_timestamp"), clock);
            firstMicros = Math.min(firstMicros, micros);
            return audit.accept(record, position);
        }
        long micros = clock.find(record.path("timestamp").asString(""));
        if (micros == LogClock.NO_TIME || !record.has("error_severity")) {
            return false;
        }
        String session = JsonFormat.text(record.path(record.has("session_id") ? "session_id" : "pid"));
        ServerMessage message = new ServerMessage(position, session, micros);
        message.database = record.path("dbname").asString("");
        message.virtualTransaction = record.path("vxid").asString("");
        message.severity = record.path("error_severity").asString("");
        message.sqlState = record.path("state_code").asString("");
        message.text = record.path("message").asString("").stripTrailing();
        message.detail = record.path("detail").asString("");
        message.statement = record.path("statement").asString("").stripTrailing();
        accept(message);
        return true;
    }

    private void accept(@Nullable ServerMessage message) {
        messages++;
        LoggedEvent entry = message == null ? null : message.entry();
        if (entry != null) {
            firstMicros = Math.min(firstMicros, entry.micros);
            if (entry.micros < previousMicros) {
                stepsBack++;
            } else if (entry.micros > previousMicros) {
                stepsForward++;
            }
            previousMicros = entry.micros;
            pass(entry);
        }
    }

    private void pass(LoggedEvent entry) {
        hasPgaudit |= entry.auditedStatement > 0;
        hasRead = hasRead || READ.matcher(entry.sql).lookingAt();
        hasBegin = hasBegin || BEGIN.matcher(entry.sql).lookingAt();
        sink.accept(entry);
    }

    private boolean lacksReads() {
        return (isAudit || hasPgaudit) && !hasRead;
    }

    /** Returns true for an audit log that may omit whole classes of statements. */
    public boolean mayOmitClasses() {
        return lacksReads() || (hasPgaudit && !hasBegin);
    }

    /** Returns the reasons why files cannot be imported at all, each with its remedy. */
    public List<String> obstacles() {
        return obstacles;
    }

    /** Passes on the entries that are still buffered, and returns the problems of all files. */
    public List<String> finish() {
        audit.release(0);
        if (lacksReads()) {
            warnings.add("the audit log has no reads. If " + (isAudit ? "dsql_audit.log" : "pgaudit.log")
                    + " omits them, it lacks locks and client time, and too few aborts are predicted; set it to 'all'");
        }
        if (hasPgaudit && !hasBegin) {
            warnings.add("the audit log has no BEGIN. If pgaudit.log omits the class misc, each statement counts as a"
                    + " transaction, and too few aborts are predicted; set it to 'all'");
        }
        if (100 * audit.late > audit.transactions) {
            warnings.add(audit.late + " transactions of the audit log are too far out of order, so they may be split;"
                    + " import fewer files at once");
        }
        if (stderr.unattributed > Math.max(CUT_LINES_MAX, messages / 10)
                || (stderr.unattributed > 0 && messages == 0)) {
            warnings.add(stderr.unattributed + " messages were skipped, because their prefix has no time or no process"
                    + " ID; put %m and [%p] into log_line_prefix");
        }
        return warnings;
    }

    /** Returns true if the log is DSQL's audit log, which does not show whether a transaction committed. */
    public boolean isAudit() {
        return isAudit;
    }

    /** Returns true if the timestamps have whole seconds only. */
    public boolean hasWholeSeconds() {
        return !clock.hasFractions;
    }
}
