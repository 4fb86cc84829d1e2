package dsqlsim.history;

import dsqlsim.files.JsonFormat;
import dsqlsim.history.History.MalformedHistoryException;
import dsqlsim.history.History.Op;
import dsqlsim.history.History.Txn;
import dsqlsim.history.History.Txn.TransactionStatus;
import dsqlsim.text.Keywords;
import dsqlsim.text.Suggestion;
import dsqlsim.text.UserText;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reads one transaction of a JSON history. */
final class JsonTransaction {
    private static final List<String> KEYS = List.of(
            "id",
            "ops",
            "status",
            "start",
            "commit",
            "session",
            "start-timestamp",
            "commit-timestamp",
            "region",
            "kind",
            "transaction",
            "offered",
            "lost",
            "invoke",
            "complete",
            "process");

    private final JsonNode node;
    private final String where;
    private final HistoryValues values;
    private final Map<String, JsonNode> fields = new LinkedHashMap<>();
    private final List<String> ignored = new ArrayList<>();

    JsonTransaction(JsonNode node, String where, HistoryValues values) {
        this.node = node;
        this.where = where;
        this.values = values;
    }

    /** A scalar as text; null for null. Numbers that are equal give the same text. */
    static String value(JsonNode value, Supplier<String> where) throws MalformedHistoryException {
        if (value.isMissingNode() || value.isNull()) {
            return null;
        }
        if (value.isDouble() && !Double.isFinite(value.doubleValue())) {
            throw new MalformedHistoryException(
                    where.get(), "expected a finite number, or null for no value, not " + value.asString(""));
        }
        if (value.isContainer()) {
            return written(value);
        }
        return value.isFloatingPointNumber() ? HistoryValues.canonical(value.asString("")) : value.asString("");
    }

    Txn read(String usualId) throws MalformedHistoryException {
        sortKeys();
        List<Op> ops = operations();
        String id = JsonFormat.text(field("id"), usualId);
        String session = value(either("session", "process"), () -> where + ".session");
        double start = time(either("start", "invoke"), "start");
        double commit = time(either("commit", "complete"), "commit");
        if (!fields.containsKey("start-timestamp")) {
            return new Txn(id, session, start, commit, status(), ops);
        }
        return new Txn(
                id,
                session,
                start,
                commit,
                status(),
                ops,
                time(field("start-timestamp"), "start-timestamp"),
                time(field("commit-timestamp"), "commit-timestamp"),
                null,
                field("lost").asBoolean(false));
    }

    /** The unknown keys that cannot affect the verdict. */
    List<String> ignoredKeys() {
        return ignored;
    }

    /** An unknown key is an error if it looks like a known key that is absent, because ignoring it would change the verdict. */
    private void sortKeys() throws MalformedHistoryException {
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            Optional<String> known = Keywords.match(each.getKey(), KEYS);
            if (known.isEmpty()) {
                ignored.add(each.getKey());
            } else if (fields.put(known.get(), each.getValue()) != null) {
                throw new MalformedHistoryException(where, "'" + known.get() + "' is given twice");
            }
        }
        for (String key : ignored) {
            JsonNode value = node.get(key);
            Optional<String> meant = status(value.asString("")).isPresent()
                    ? Optional.of("status")
                    : value.path(0).isArray() ? Optional.of("ops") : Suggestion.nearest(key, KEYS.subList(1, 8));
            if (meant.isPresent() && !fields.containsKey(meant.get())) {
                throw new MalformedHistoryException(
                        where, "unknown key " + UserText.quoted(key) + "; did you mean '" + meant.get() + "'?");
            }
        }
    }

    private JsonNode field(String name) {
        return fields.getOrDefault(name, MissingNode.getInstance());
    }

    private JsonNode either(String name, String other) {
        return fields.containsKey(name) ? field(name) : field(other);
    }

    /** A number in any unit, or an ISO 8601 timestamp as microseconds. */
    private double time(JsonNode value, String name) throws MalformedHistoryException {
        if (value.isMissingNode() || value.isNull()) {
            return Double.NaN;
        }
        if (value.isNumber() && Double.isFinite(value.asDouble(Double.NaN))) {
            return value.asDouble();
        }
        String text = value.asString("").strip();
        if (text.matches("-?[0-9]{1,30}(\\.[0-9]+)?")) {
            return Double.parseDouble(text);
        }
        try {
            OffsetDateTime time = OffsetDateTime.parse(text.replace(' ', 'T'));
            return time.toEpochSecond() * 1e6 + time.getNano() / 1e3;
        } catch (DateTimeParseException e) {
            throw new MalformedHistoryException(
                    where + "." + name,
                    "expected a number, a timestamp with its time zone, or null, not " + shown(value));
        }
    }

    private TransactionStatus status() throws MalformedHistoryException {
        String word = JsonFormat.text(field("status"), "committed");
        return status(word)
                .orElseThrow(() -> new MalformedHistoryException(
                        where + ".status", "expected committed, aborted or unknown, not " + UserText.quoted(word)));
    }

    private static Optional<TransactionStatus> status(String word) {
        return switch (Keywords.fold(word)) {
            case "committed", "commit", "ok" -> Optional.of(TransactionStatus.COMMITTED);
            case "aborted", "abort", "fail", "failed", "rolled-back", "rollback" ->
                Optional.of(TransactionStatus.ABORTED);
            case "unknown", "info", "indeterminate" -> Optional.of(TransactionStatus.UNKNOWN);
            default -> Optional.empty();
        };
    }

    private List<Op> operations() throws MalformedHistoryException {
        if (!field("ops").isArray()) {
            throw new MalformedHistoryException(where, "expected 'ops', a list of operations");
        }
        List<Op> ops = new ArrayList<>();
        for (JsonNode each : field("ops")) {
            ops.add(operation(each, () -> where + ".ops[" + ops.size() + "]"));
        }
        return ops;
    }

    private Op operation(JsonNode op, Supplier<String> at) throws MalformedHistoryException {
        if (!op.isArray() || op.size() < 2 || op.size() > 3 || op.get(1).isNull()) {
            throw new MalformedHistoryException(
                    at.get(), "expected an operation such as [\"w\", \"x\", 1], not " + shown(op));
        }
        Op.OperationKind kind = switch (Keywords.fold(op.get(0).asString(""))) {
            case "r", "read" -> Op.OperationKind.READ;
            case "w", "write" -> Op.OperationKind.WRITE;
            case "a", "append" -> Op.OperationKind.APPEND;
            default -> throw new MalformedHistoryException(at.get(), "expected r, w or a, not " + shown(op.get(0)));
        };
        String key = value(op.get(1), at);
        boolean writes = kind != Op.OperationKind.READ;
        if (writes && (op.size() < 3 || op.get(2).isArray())) {
            throw new MalformedHistoryException(at.get(), "expected a single value to write, not " + shown(op));
        }
        if (!op.path(2).isArray()) {
            return new Op(kind, key, noted(op.path(2), writes, at), null);
        }
        List<String> list = new ArrayList<>();
        for (JsonNode element : op.get(2)) {
            if (element.isNull()) {
                throw new MalformedHistoryException(at.get(), "a list cannot contain null");
            }
            list.add(noted(element, false, at));
        }
        return new Op(kind, key, null, list);
    }

    private String noted(JsonNode value, boolean written, Supplier<String> at) throws MalformedHistoryException {
        String text = value(value, at);
        values.note(text, written, at);
        return text;
    }

    /** {@code JsonNode.toString} fails at a nesting depth that the reader accepts. */
    private static String written(JsonNode value) {
        return JsonHistories.JSON.writeValueAsString(value);
    }

    private static String shown(JsonNode value) {
        return UserText.quoted(value.isContainer() ? written(value) : JsonFormat.text(value));
    }
}
