package dsqlsim.importer.schema;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;

/** Recognizes the expressions that never give the same value twice: sequences, random values, and forms that keep them distinct. */
public final class NewValues {
    /** Functions whose every digit is random. */
    private static final Set<String> RANDOM = SqlParser.words("gen_random_uuid uuid_generate_v4 uuidv4");

    /** Functions whose values differ only as a whole. */
    private static final Set<String> ORDERED =
            SqlParser.words("nextval uuidv7 uuid_generate_v1 uuid_generate_v1mc uuid_generate_v7");

    /** Functions that keep different arguments different. */
    private static final Set<String> DISTINGUISHING = SqlParser.words(
            "md5 sha256 encode lower upper replace to_hex format concat concat_ws floor ceil round trunc");

    private static final List<String> WIDE_TYPES = List.of(
            "text",
            "citext",
            "varchar",
            "character varying",
            "uuid",
            "bytea",
            "int",
            "int4",
            "integer",
            "int8",
            "bigint",
            "numeric");

    /** A random value with fewer possibilities than this repeats in an ordinary table. */
    private static final BigDecimal POSSIBILITIES_MIN = new BigDecimal("1e9");
    /** The hexadecimal digits and the bytes that have at least that many possibilities. */
    private static final int DIGITS_MIN = 8;

    private static final int BYTES_MIN = 4;
    /** A text of this length holds all digits of a UUID. */
    private static final BigDecimal LENGTH_MIN = BigDecimal.valueOf(32);

    /** From this position on, too few of 32 digits remain. */
    private static final BigDecimal LATE_START = BigDecimal.valueOf(26);

    private static final int DEPTH_MAX = 20;

    private final SqlSchema schema;

    public NewValues(SqlSchema schema) {
        this.schema = schema;
    }

    /** Returns true if an expression is NULL or always new. Any other value may equal an existing key. */
    public boolean includes(SqlTokens expression) {
        return expression.peek().equals("null") || isNew(expression.copy(), 0);
    }

    /** The same for a column without a default, which is a serial, an identity or NULL unless it is generated from others. */
    public boolean includesImplicit(SqlTable table, String column) {
        return !table.generatedColumns.contains(column)
                && !schema.cyclingSequences.contains(SqlSchema.sequenceOf(table, column));
    }

    private boolean isNew(SqlTokens sql, int depth) {
        if (depth > DEPTH_MAX || sql.atEnd()) {
            return false;
        }
        List<SqlTokens> parts = sql.copy().split("|");
        if (parts.size() > 1) {
            return sql.contains("| |") && anyIsNew(parts, depth);
        }
        if (!consumesNewOperand(sql, depth)) {
            return false;
        }
        while (!sql.atEnd()) {
            boolean keepsDistinct = sql.accept("::")
                    ? consumesWideType(sql)
                    : sql.acceptAny(List.of("+", "-", "*")) && consumesNumber(sql, BigDecimal.ONE);
            if (!keepsDistinct) {
                return false;
            }
        }
        return true;
    }

    private boolean anyIsNew(List<SqlTokens> expressions, int depth) {
        return expressions.stream().anyMatch(each -> isNew(each.copy(), depth + 1));
    }

    private boolean consumesNewOperand(SqlTokens sql, int depth) {
        if (sql.peek().equals("(")) {
            List<SqlTokens> inner = sql.group();
            return isFraction(inner) ? sql.accept(":: text") : anyIsNew(inner, depth);
        }
        if (!sql.peek().matches("[a-z_\"].*")) {
            return false;
        }
        String name = sql.qualifiedName().name();
        if (!sql.peek().equals("(")) {
            return false;
        }
        List<SqlTokens> arguments = sql.group();
        if (arguments.isEmpty() && name.equals("random")) {
            return sql.acceptAny(List.of("* (", "*")) ? consumesFactor(sql) : sql.atEnd() || sql.accept(":: text");
        }
        if (name.equals("nextval")) {
            return arguments.stream().noneMatch(this::mayCycle);
        }
        return RANDOM.contains(name) || ORDERED.contains(name) || isNewCall(name, arguments, depth);
    }

    /** A sequence that no literal names can be any of them. */
    private boolean mayCycle(SqlTokens sequence) {
        return !schema.cyclingSequences.isEmpty()
                && (!SqlTokens.isString(sequence.peek())
                        || SqlTokens.of(SqlTokens.content(sequence.peek())).rest().stream()
                                .map(SqlTokens::identifier)
                                .anyMatch(schema.cyclingSequences::contains));
    }

    /** Returns true for a plain {@code random()}, which rounding turns into 0 or 1. */
    private static boolean isFraction(List<SqlTokens> arguments) {
        return !arguments.isEmpty() && arguments.getFirst().rest().equals(List.of("random", "(", ")"));
    }

    /** Consumes the factor of {@code random()}. pg_dump writes it as {@code ('10000000000'::bigint)::double precision}. */
    private static boolean consumesFactor(SqlTokens sql) {
        boolean isLarge = consumesNumber(sql, POSSIBILITIES_MIN);
        sql.acceptAny(List.of(":: bigint", ":: numeric"));
        sql.accept(") :: double precision");
        return isLarge;
    }

    private boolean isNewCall(String name, List<SqlTokens> arguments, int depth) {
        if (DISTINGUISHING.contains(name)) {
            return !isFraction(arguments) && anyIsNew(arguments, depth);
        }
        return switch (arguments.isEmpty() ? "" : name) {
            case "cast" -> {
                SqlTokens type = arguments.getFirst();
                String value = String.join(" ", type.until("as").rest());
                yield isNew(SqlTokens.of(value + " :: " + String.join(" ", type.rest())), depth + 1);
            }
            case "gen_random_bytes" -> consumesNumber(arguments.getFirst(), BigDecimal.valueOf(BYTES_MIN));
            // Both functions lose a number that has more digits than they allow.
            case "lpad" ->
                arguments.size() > 1
                        && consumesNumber(arguments.get(1), BigDecimal.valueOf(DIGITS_MIN))
                        && arguments.getFirst().rest().stream()
                                .filter(ORDERED::contains)
                                .allMatch("nextval"::equals)
                        && isNew(arguments.getFirst(), depth + 1);
            case "to_char" ->
                SqlTokens.isString(arguments.getLast().peek())
                        && arguments.getLast().peek().replaceAll("[^09]", "").length() >= DIGITS_MIN
                        && !isFraction(arguments)
                        && isNew(arguments.getFirst(), depth + 1);
            case "left" -> arguments.size() == 2 && isNewPart(arguments.getFirst(), arguments.getLast(), depth);
            case "substr", "substring" -> {
                if (arguments.size() == 1) {
                    SqlTokens length = arguments.getFirst();
                    SqlTokens start = length.until("for");
                    SqlTokens text = start.until("from");
                    yield !consumesNumber(start, LATE_START) && isNewPart(text, length, depth);
                }
                yield arguments.size() == 3
                        && !consumesNumber(arguments.get(1), LATE_START)
                        && isNewPart(arguments.getFirst(), arguments.getLast(), depth);
            }
            default -> {
                List<SqlRoutine> routines = schema.routines.stream()
                        .filter(each -> each.name.name().equals(name))
                        .toList();
                yield !routines.isEmpty() && routines.stream().allMatch(each -> isNew(each.body.result(), depth + 1));
            }
        };
    }

    /** A part of a text is new if it is long, and all its digits are random. */
    private boolean isNewPart(SqlTokens text, SqlTokens length, int depth) {
        return consumesNumber(length, BigDecimal.valueOf(DIGITS_MIN))
                && (text.peek().equals("md5") || text.rest().stream().noneMatch(ORDERED::contains))
                && isNew(text, depth + 1);
    }

    /** Consumes a type. A small length could cut the value short. */
    private static boolean consumesWideType(SqlTokens sql) {
        return sql.acceptAny(WIDE_TYPES) && (!sql.accept("(") || (consumesNumber(sql, LENGTH_MIN) && sql.accept(")")));
    }

    private static boolean consumesNumber(SqlTokens sql, BigDecimal least) {
        String number = sql.atEnd() ? "" : sql.next().replace("'", "");
        return number.matches("\\d{1,30}(\\.\\d{0,30})?(e\\d{1,2})?") && new BigDecimal(number).compareTo(least) >= 0;
    }
}
