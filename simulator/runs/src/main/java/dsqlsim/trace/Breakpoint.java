package dsqlsim.trace;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Something in a run at which one wants to stop, in words. */
public enum Breakpoint {
    WRITE("a write transaction starts", false),
    FAULT("a fault begins", false),
    LOST_MESSAGE("a message is blocked or lost", false),
    WAIT("a transaction has waited for a second", false),
    ABORT("a transaction is aborted", false),
    FAILURE("a client gives up", false),
    EVICTION("a region is about to be evicted", true),
    LEADER("a new leader is elected", false),
    HEALED("a fault ends", false),
    SPLIT("a shard or partition has split", false);

    private final String words;
    private final boolean before;

    Breakpoint(String words, boolean before) {
        this.words = words;
        this.before = before;
    }

    /** The name by which it is asked for: {@code lost-message}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String words() {
        return words;
    }

    /** Whether one wants to stop just before it happens. */
    public boolean before() {
        return before;
    }

    public static Optional<Breakpoint> find(String label) {
        return Arrays.stream(values())
                .filter(each -> each.label().equals(label))
                .findFirst();
    }
}
