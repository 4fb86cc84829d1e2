package dsqlsim.pgbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dsqlsim.pgbench.PgbenchImport.SqlFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes invented sessions in each log format. Transactions begin every 10 ms, on a random one of 50 sessions that is idle. */
public final class SampleLog {
    static final String RDS = "%m:10.0.0.1(5000):app@shop:[%p]:";
    static final String SCHEMA = """
            create table account (id int primary key, email text unique, balance int, data jsonb, nick citext unique);
            create table "Item" ("sku" text primary key, stock int);
            create table line (id uuid primary key, sku text references "Item", amount int);
            create table doc (tenant int, id int, body text, primary key (tenant, id));
            """;

    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss.SSS 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** A statement that takes no time. {@code error} is null if it succeeds. */
    private record Line(
            long millis, int pid, int transaction, int number, String sql, List<String> values, String error) {}

    private final List<Line> lines = new ArrayList<>();
    private final long[] busyUntil = new long[50];
    private final Random random = new Random(1);
    private int transactions;
    private int pid;
    private long millis;

    /** Moves to the next arrival, on an idle session. */
    public SampleLog next() {
        int session = random.nextInt(busyUntil.length);
        for (int i = 0; i < busyUntil.length && busyUntil[session] >= 10L * transactions; i++) {
            session = (session + 1) % busyUntil.length;
        }
        return next(session);
    }

    public SampleLog next(int session) {
        pid = session;
        millis = Math.max(busyUntil[pid] + 1, 10L * transactions++);
        return this;
    }

    /** Moves to an arrival at a given time, on a session that is idle then. Call it in the order of time. */
    SampleLog at(long time) {
        transactions++;
        pid = random.nextInt(busyUntil.length);
        for (int i = 0; i < busyUntil.length && busyUntil[pid] >= time; i++) {
            pid = (pid + 1) % busyUntil.length;
        }
        millis = time;
        return this;
    }

    /** Moves to an arrival at a given time on a given session. */
    SampleLog at(long time, int session) {
        at(time);
        pid = session;
        return this;
    }

    public SampleLog begin() {
        return next().run("BEGIN");
    }

    public SampleLog pause(long length) {
        millis += length;
        return this;
    }

    public SampleLog run(String sql, Object... values) {
        return fail(null, sql, values);
    }

    public SampleLog conflict(String sql, Object... values) {
        return fail("could not serialize access due to concurrent update", sql, values);
    }

    public SampleLog fail(String error, String sql, Object... values) {
        List<String> texts = List.of(values).stream().map(Object::toString).toList();
        lines.add(new Line(START_MILLIS + millis, 1000 + pid, transactions, lines.size(), sql, texts, error));
        busyUntil[pid] = millis;
        return this;
    }

    private List<Line> ordered() {
        return lines.stream().sorted(Comparator.comparingLong(Line::millis)).toList();
    }

    /** A message with its severity, text, detail and statement. */
    private record Message(Line line, String severity, String text, String detail, String statement) {}

    private List<Message> messages(boolean durations, boolean prepared) {
        List<Message> messages = new ArrayList<>();
        for (Line line : ordered()) {
            String sql = prepared ? line.sql : inlined(line);
            String detail = !prepared || line.values.isEmpty()
                    ? ""
                    : IntStream.range(0, line.values.size())
                            .mapToObj(i -> "$" + (i + 1) + " = " + literal(line.values.get(i)))
                            .collect(Collectors.joining(", ", "parameters: ", ""));
            String timed = durations ? "duration: 0.000 ms  " : "";
            if (prepared && durations) {
                messages.add(new Message(line, "LOG", timed + "parse S_1: " + sql, "", ""));
                messages.add(new Message(line, "LOG", timed + "bind S_1: " + sql, detail, ""));
            }
            if (line.error == null || !durations) {
                messages.add(new Message(
                        line, "LOG", timed + (prepared ? "execute S_1: " : "statement: ") + sql, detail, ""));
            }
            if (line.error != null) {
                messages.add(new Message(line, "ERROR", line.error, "", sql));
            }
        }
        return messages;
    }

    private static String inlined(Line line) {
        return Pattern.compile("\\$(\\d+)").matcher(line.sql).replaceAll(each -> {
            String value = line.values.get(Integer.parseInt(each.group(1)) - 1);
            return Matcher.quoteReplacement(value.matches("-?\\d+") ? value : literal(value));
        });
    }

    private static String literal(String value) {
        return "'" + value.replace("'", "''") + "'";
    }

    private static String time(Line line) {
        return TIME.format(Instant.ofEpochMilli(line.millis));
    }

    public String stderr() {
        return stderr(RDS, true, true);
    }

    String stderr(String prefix, boolean durations, boolean prepared) {
        StringBuilder log = new StringBuilder();
        for (Message each : messages(durations, prepared)) {
            String time = time(each.line);
            String start = prefix.replace("%m", time)
                    .replace("%t", time.substring(0, 19) + " UTC")
                    .replace("%n", each.line.millis / 1000 + time.substring(19, 23))
                    .replace("%p", String.valueOf(each.line.pid))
                    .replace("%c", "6b49d200." + Integer.toHexString(each.line.pid))
                    .replace("%l", String.valueOf(each.line.number));
            List<String> labels = List.of(each.severity, "DETAIL", "STATEMENT");
            List<String> texts = List.of(each.text, each.detail, each.statement);
            for (int i = 0; i < labels.size(); i++) {
                if (!texts.get(i).isEmpty()) {
                    log.append(start + labels.get(i) + ":  " + texts.get(i).replace("\n", "\n\t") + "\n");
                }
            }
        }
        return log.toString();
    }

    String csv() {
        StringBuilder log = new StringBuilder();
        for (Message each : messages(true, true)) {
            log.append(time(each.line) + ",\"app\",\"shop\"," + each.line.pid + ",\"[local]\",6b49d200."
                    + Integer.toHexString(each.line.pid) + ",1,\"idle\"," + time(each.line) + ",,0," + each.severity
                    + ",00000,"
                    + quoted(each.text) + "," + quoted(each.detail) + ",,,,," + quoted(each.statement)
                    + ",,,\"app\",\"client backend\",,0\n");
        }
        return log.toString();
    }

    private static String quoted(String field) {
        return field.isEmpty() ? "" : '"' + field.replace("\"", "\"\"") + '"';
    }

    String json() {
        StringBuilder log = new StringBuilder();
        for (Message each : messages(true, true)) {
            ObjectNode record = JsonNodeFactory.instance
                    .objectNode()
                    .put("timestamp", time(each.line))
                    .put("dbname", "shop")
                    .put("session_id", "6b49d200." + each.line.pid)
                    .put("error_severity", each.severity)
                    .put("message", each.text)
                    .put("detail", each.detail)
                    .put("statement", each.statement);
            log.append(record).append('\n');
        }
        return log.toString();
    }

    /** Returns DSQL's audit log, with its records shuffled. */
    String audit() {
        List<String> records = new ArrayList<>();
        for (Line line : lines) {
            records.add(JsonNodeFactory.instance
                    .objectNode()
                    .put("event_timestamp", line.millis)
                    .put("session_id", "s" + line.pid)
                    .put("transaction_id", "t" + line.transaction)
                    .put("statement_id", line.number)
                    .put("statement_text", line.sql)
                    .put("parameters", String.join(",", line.values))
                    .toString());
        }
        Collections.shuffle(records, new Random(2));
        return String.join("\n", records);
    }

    public static LogImport imported(String log) {
        return imported(log.getBytes(UTF_8));
    }

    static LogImport imported(byte[] log) {
        return fitted(log).withoutSimulation();
    }

    /** Returns an import whose scenario is fitted by simulations. */
    static LogImport fitted(byte[] log) {
        LogImport imported = new LogImport(List.of(new SqlFile("schema.sql", SCHEMA, 1)), null);
        try {
            imported.read("app.log", new ByteArrayInputStream(log));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return imported;
    }
}
