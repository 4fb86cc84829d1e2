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
            "md5 sha256 encode lower upper replace lpad to_char to_hex format concat concat_ws floor ceil round trunc");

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

    private static final int DEPTH_MAX = 20;

    private final SqlSchema schema;

    public NewValues(SqlSchema schema) {
        this.schema = schema;
    }

    /** Returns true if an expression is NULL or always new. Any other value may equal an existing key. */
    public boolean includes(SqlTokens expression) {
        return expression.peek().equals("null") || isNew(expression.copy(), 0);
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
        return RANDOM.contains(name) || ORDERED.contains(name) || isNewCall(name, arguments, depth);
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
            case "left", "substr", "substring" ->
                arguments.size() == (name.equals("left") ? 2 : 3)
                        && consumesNumber(arguments.getLast(), BigDecimal.valueOf(DIGITS_MIN))
                        && (arguments.getFirst().peek().equals("md5")
                                || arguments.getFirst().rest().stream().noneMatch(ORDERED::contains))
                        && isNew(arguments.getFirst(), depth + 1);
            default -> {
                List<SqlRoutine> routines = schema.routines.stream()
                        .filter(each -> each.name.name().equals(name))
                        .toList();
                yield !routines.isEmpty() && routines.stream().allMatch(each -> isNew(each.body.result(), depth + 1));
            }
        };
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
