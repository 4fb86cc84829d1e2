package dsqlsim.report;

/** The ways in which a metric is compared with a bound. */
public enum LimitComparator {
    LESS("<"),
    AT_MOST("<="),
    EQUAL("=="),
    NOT_EQUAL("!="),
    AT_LEAST(">="),
    MORE(">");

    private final String symbol;

    LimitComparator(String symbol) {
        this.symbol = symbol;
    }

    public String symbol() {
        return symbol;
    }

    /** Returns true if a value stands in this relation to a bound. */
    public boolean holds(double value, double bound) {
        return switch (this) {
            case LESS -> value < bound;
            case AT_MOST -> value <= bound;
            case EQUAL -> value == bound;
            case NOT_EQUAL -> value != bound;
            case AT_LEAST -> value >= bound;
            case MORE -> value > bound;
        };
    }
}
