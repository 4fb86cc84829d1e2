package dsqlsim.serve.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dsqlsim.serve.engine.TableShape.KeyColumn;
import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SingleTableQuery;
import dsqlsim.serve.sql.SingleTableQuery.OperandForm;
import dsqlsim.serve.sql.SingleTableQuery.QueryOperand;
import dsqlsim.serve.sql.SqlStatement;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The rows on which the result of a statement can depend. Only they must be moved to the transaction's view, which makes
 * statements that name their rows by primary key several times cheaper. In case of doubt the scope is wider.
 *
 * @param table the only table, or null if the statement may use others
 * @param keys the primary keys of the only rows, or null for all rows
 */
record RowScope(TableShape table, List<List<String>> keys) {
    static final RowScope EVERYTHING = new RowScope(null, null);

    /** The types of key columns. A value is used only if PostgreSQL would print it in the same way. */
    private enum KeyType {
        BIGINT("0|-?[1-9][0-9]{0,17}", Set.of("", "int", "int4", "integer", "int8", "bigint"), Set.of(20, 21, 23)),
        TEXT("[\\w.@:#/+=-]+", Set.of("", "text", "varchar"), Set.of(25, 1043)),
        UUID("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", Set.of("", "uuid"), Set.of(2950));

        final Pattern canonical;

        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
        final Set<String> casts;

        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
        final Set<Integer> oids;

        KeyType(String canonical, Set<String> casts, Set<Integer> oids) {
            this.canonical = Pattern.compile(canonical);
            this.casts = casts;
            this.oids = oids;
        }
    }

    /** Finds the scope of a statement that runs no routine. {@code types} and {@code binding} are the ends of its Parse and Bind messages. */
    static RowScope of(SqlStatement statement, byte[] types, byte[] binding, RelationCatalog catalog) {
        SingleTableQuery query = SingleTableQuery.of(statement);
        TableShape table = query == null ? null : catalog.shapeOf(query.table());
        // An UPDATE that keeps all keys involves no other row.
        boolean changesKeys = table != null
                && query.writes()
                && (!statement.word(0).equals("update")
                        || table.constrained().stream().anyMatch(query::mayAssign));
        if (table == null || changesKeys && table.linked()) {
            return EVERYTHING;
        }
        try {
            boolean needsAll = query.rows().isEmpty() || changesKeys && table.hasOtherKeys();
            return new RowScope(table, needsAll ? null : keys(query, table, types, binding));
        } catch (SqlError e) { // PostgreSQL reports the malformed message.
            return EVERYTHING;
        }
    }

    private static List<List<String>> keys(SingleTableQuery query, TableShape table, byte[] types, byte[] binding) {
        if (table.key().isEmpty()) {
            return query.inserts() ? List.of() : null;
        }
        List<List<String>> keys = new ArrayList<>();
        for (List<QueryOperand> row : query.rows()) {
            List<String> key = new ArrayList<>();
            boolean fresh = false;
            for (KeyColumn column : table.key()) {
                if (query.mayAssign(column.name())) {
                    return null;
                }
                QueryOperand operand = operand(query, row, column);
                fresh |= query.inserts() && isRandom(operand, column);
                key.add(operand == null ? null : value(query, operand, column, types, binding));
            }
            if (!fresh && key.contains(null)) {
                return null;
            }
            if (!fresh) {
                keys.add(key);
            }
        }
        return keys;
    }

    private static QueryOperand operand(SingleTableQuery query, List<QueryOperand> row, KeyColumn column) {
        boolean positional = query.inserts() && query.columns().isEmpty();
        int index = positional ? column.position() : query.columns().indexOf(column.name());
        return index >= 0 && index < row.size() ? row.get(index) : null;
    }

    private static boolean isRandom(QueryOperand operand, KeyColumn column) {
        return operand == null || operand.form() == OperandForm.DEFAULT
                ? column.random()
                : operand.form() == OperandForm.RANDOM_UUID && operand.cast().isEmpty();
    }

    /** The text that an operand has in a key, or null if that is not certain. */
    private static String value(
            SingleTableQuery query, QueryOperand operand, KeyColumn column, byte[] types, byte[] binding) {
        KeyType type = switch (column.type()) {
            case "bigint" -> KeyType.BIGINT;
            case "text" -> KeyType.TEXT;
            default -> KeyType.UUID;
        };
        String text = switch (operand.form()) {
            case STRING -> operand.text();
            case DIGITS -> type == KeyType.BIGINT ? operand.text() : null;
            case PARAMETER -> parameter(query, operand.text(), type, types, binding);
            default -> null;
        };
        boolean certain = text != null
                && type.casts.contains(operand.cast())
                && type.canonical.matcher(text).matches();
        return certain ? text : null;
    }

    private static String parameter(SingleTableQuery query, String number, KeyType type, byte[] types, byte[] binding) {
        if (number.length() > 2 || number.startsWith("0")) { // Long lists are not worth searching.
            return null;
        }
        int index = Integer.parseInt(number) - 1;
        BodyReader declared = PgMessage.of('P', (Object) types).reader();
        int oid = 0;
        if (index < declared.int16()) {
            declared.bytes(4 * index);
            oid = declared.int32();
        }
        BodyReader bound = PgMessage.of('B', (Object) binding).reader();
        byte[] formats = bound.bytes(2 * bound.int16());
        if (index >= bound.int16() || !(oid == 0 ? query.usesOnce(number) : type.oids.contains(oid))) {
            return null;
        }
        byte[] value = null;
        for (int i = 0; i <= index; i++) {
            value = bound.bytes(Math.max(0, bound.int32()));
        }
        boolean binary = formats.length > 0 && formats[Math.min(2 * index + 1, formats.length - 1)] != 0;
        return value.length == 0 ? null : binary ? decode(value, type) : new String(value, ISO_8859_1);
    }

    private static String decode(byte[] value, KeyType type) {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        return switch (type) {
            case BIGINT -> value.length > Long.BYTES ? null : new BigInteger(value).toString();
            case TEXT -> new String(value, ISO_8859_1);
            case UUID -> value.length == 16 ? new UUID(bytes.getLong(), bytes.getLong()).toString() : null;
        };
    }
}
