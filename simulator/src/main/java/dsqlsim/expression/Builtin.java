package dsqlsim.expression;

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
    ADD("+", 5),
    SUBTRACT("-", 5),
    MULTIPLY("*", 6),
    /** Rounds towards zero. */
    DIVIDE("/", 6),
    /** Has the sign of the dividend. */
    REMAINDER("%", 6),
    NEGATE("-", 7),
    ABS("abs", 1, 1),
    LEAST("least", 1, Integer.MAX_VALUE),
    GREATEST("greatest", 1, Integer.MAX_VALUE),
    RANDOM("random", 2, 2),
    RANDOM_ZIPFIAN("random_zipfian", 3, 3),
    RANDOM_GAUSSIAN("random_gaussian", 3, 3),
    RANDOM_EXPONENTIAL("random_exponential", 3, 3);

    /** The precedence of functions, numbers and variables: above that of every operator. */
    static final int PRIMARY = 8;

    private final String symbol;
    final int precedence;
    final int fewestArguments;
    final int mostArguments;

    Builtin(String operator, int precedence) {
        this.symbol = operator;
        this.precedence = precedence;
        this.fewestArguments = precedence == 3 || precedence == 7 ? 1 : 2;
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
        return compareTo(RANDOM) >= 0;
    }

    boolean isFunction() {
        return precedence == PRIMARY;
    }

    boolean isComparison() {
        return precedence == EQUAL.precedence;
    }

    /** The value of a deterministic builtin. Unary ones ignore {@code b}; a divisor must not be 0. */
    long apply(long a, long b) {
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
            default -> throw new IllegalStateException(symbol + " is random");
        };
    }
}
