package dsqlsim.expression;

/** An error in an expression, with its position in the text. */
public final class InvalidExpression extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final int offset;

    public InvalidExpression(String message, int offset) {
        super(message);
        this.offset = offset;
    }

    /** The position of the error in the parsed text, from 0. */
    public int offset() {
        return offset;
    }
}
