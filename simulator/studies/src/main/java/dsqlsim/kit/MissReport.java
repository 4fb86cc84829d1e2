package dsqlsim.kit;

import java.util.function.Supplier;

/**
 * The explanation of a generated failure's miss. jqwik and Maven print an error's message three times, but its cause only once, so this is
 * the cause. Its text takes further runs. It is built on demand, because shrinking discards most errors unread.
 */
final class MissReport extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Supplier<String> explanation;
    private String message;

    private MissReport(Supplier<String> explanation) {
        super(null, null, false, false);
        this.explanation = explanation;
    }

    /** Returns the error of a failed assertion, whose message is one line. */
    static AssertionError error(String headline, Supplier<String> explanation) {
        return new AssertionError(headline.strip().replaceAll("\\R", " "), new MissReport(explanation));
    }

    @Override
    public synchronized String getMessage() {
        if (message == null && explanation != null) {
            message = "\n" + explanation.get();
        }
        return message;
    }
}
