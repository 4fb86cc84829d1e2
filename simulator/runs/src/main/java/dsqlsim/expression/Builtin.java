package dsqlsim.expression;

import org.apache.commons.math3.util.FastMath;

/** The operators and functions of expressions. Comparisons and logical operators yield 1 or 0; any value but 0 is true. */
public enum Builtin {
    OR("or", 1),
    AND("and", 2),
    NOT("not", 3),
    EQUAL("=", 4),
    NOT_EQUAL("<>", 4),
    LESS("<", 4),
    AT_MOST("<=", 4),
    GREATER(">", 4),
    AT_LEAST(">=", 4),
    ADD("+", 6),
    SUBTRACT("-", 6),
    MULTIPLY("*", 7),
    /** Rounds towards zero. */
    DIVIDE("/", 7),
    /** Has the sign of the dividend. */
    REMAINDER("%", 7),
    NEGATE("-", 8),
    ABS("abs", 1, 1),
    LEAST("least", 1, Integer.MAX_VALUE),
    GREATEST("greatest", 1, Integer.MAX_VALUE),
    RANDOM("random", 2, 2),
    RANDOM_ZIPFIAN("random_zipfian", 3, 3),
    RANDOM_GAUSSIAN("random_gaussian", 3, 3),
    RANDOM_EXPONENTIAL("random_exponential", 3, 3),
    BIT_AND("&", 5),
    BIT_OR("|", 5),
    /** A function, because pgbench's operator {@code #} starts a comment in YAML. */
    BIT_XOR("xor", 2, 2),
    SHIFT_LEFT("<<", 5),
    SHIFT_RIGHT(">>", 5),
    /** A condition, the value if it holds, and the value otherwise. Only the chosen value is evaluated. */
    CASE("case", 3, 3),
    /** MurmurHash2 of a value, with an optional seed. */
    HASH("hash", 1, 2),
    HASH_FNV1A("hash_fnv1a", 1, 2),
    /** A value, a size and an optional seed. */
    PERMUTE("permute", 2, 3),
    /** Rounds to the nearest integer, and a tie to the even one. */
    INT("int", 1, 1),
    DOUBLE("double", 1, 1),
    EXP("exp", 1, 1),
    LN("ln", 1, 1),
    SQRT("sqrt", 1, 1),
    POW("pow", 2, 2),
    PI("pi", 0, 0);

    /** The precedence of functions, numbers and variables: above that of every operator. */
    static final int PRIMARY = 9;

    private final String symbol;
    final int precedence;
    final int fewestArguments;
    final int mostArguments;

    Builtin(String operator, int precedence) {
        this.symbol = operator;
        this.precedence = precedence;
        this.fewestArguments = precedence == 3 || precedence == 8 ? 1 : 2;
        this.mostArguments = fewestArguments;
    }

    Builtin(String function, int fewestArguments, int mostArguments) {
        this.symbol = function;
        this.precedence = PRIMARY;
        this.fewestArguments = fewestArguments;
        this.mostArguments = mostArguments;
    }

    /** The operator or the name of the function, as written. */
    public String symbol() {
        return symbol;
    }

    public boolean isRandom() {
        return compareTo(RANDOM) >= 0 && compareTo(RANDOM_EXPONENTIAL) <= 0;
    }

    /** Returns true if the argument at an index may be a decimal. */
    public boolean acceptsDecimal(int index) {
        if (this == CASE || isRandom()) {
            return index >= (this == CASE ? 1 : 2);
        }
        return this == INT || isComparison() || keepsType() || yieldsDecimal();
    }

    boolean yieldsDecimal() {
        return compareTo(DOUBLE) >= 0;
    }

    /** Returns true if the result is a decimal whenever an argument is one. */
    boolean keepsType() {
        return switch (this) {
            case ADD, SUBTRACT, MULTIPLY, DIVIDE, NEGATE, ABS, LEAST, GREATEST, CASE -> true;
            default -> false;
        };
    }

    /** Returns true if the last argument is an optional seed. */
    boolean takesSeed() {
        return this == HASH || this == HASH_FNV1A || this == PERMUTE;
    }

    boolean isFunction() {
        return precedence == PRIMARY;
    }

    boolean isComparison() {
        return precedence == EQUAL.precedence;
    }

    /** The value of a deterministic builtin. Unary ones ignore {@code b}; a divisor must not be 0. */
    public long apply(long a, long b) {
        return switch (this) {
            case OR -> a != 0 || b != 0 ? 1 : 0;
            case AND -> a != 0 && b != 0 ? 1 : 0;
            case NOT -> a == 0 ? 1 : 0;
            case EQUAL -> a == b ? 1 : 0;
            case NOT_EQUAL -> a != b ? 1 : 0;
            case LESS -> a < b ? 1 : 0;
            case AT_MOST -> a <= b ? 1 : 0;
            case GREATER -> a > b ? 1 : 0;
            case AT_LEAST -> a >= b ? 1 : 0;
            case ADD -> a + b;
            case SUBTRACT -> a - b;
            case MULTIPLY -> a * b;
            case DIVIDE -> a / b;
            case REMAINDER -> a % b;
            case NEGATE -> -a;
            case ABS -> Math.abs(a);
            case LEAST -> Math.min(a, b);
            case GREATEST -> Math.max(a, b);
            case BIT_AND -> a & b;
            case BIT_OR -> a | b;
            case BIT_XOR -> a ^ b;
            case SHIFT_LEFT -> a << b;
            case SHIFT_RIGHT -> a >> b;
            case HASH -> Hashes.murmur2(a, b);
            case HASH_FNV1A -> Hashes.fnv1a(a, b);
            case INT -> a;
            default -> throw new IllegalStateException(symbol + " is not a function of two integers");
        };
    }

    /** The value for decimal arguments. Unary builtins ignore {@code b}. */
    double apply(double a, double b) {
        return switch (this) {
            case ADD -> a + b;
            case SUBTRACT -> a - b;
            case MULTIPLY -> a * b;
            case DIVIDE -> a / b;
            case NEGATE -> -a;
            case ABS -> Math.abs(a);
            case LEAST -> Math.min(a, b);
            case GREATEST -> Math.max(a, b);
            case INT -> FastMath.rint(a);
            case DOUBLE -> a;
            case EXP -> FastMath.exp(a);
            case LN -> FastMath.log(a);
            case SQRT -> Math.sqrt(a);
            case POW -> FastMath.pow(a, b);
            default -> throw new IllegalStateException(symbol + " is not a function of two decimals");
        };
    }

    /** The value of a comparison of decimals. */
    long compare(double a, double b) {
        return apply(a < b ? -1L : a > b ? 1L : 0L, 0L);
    }
}
