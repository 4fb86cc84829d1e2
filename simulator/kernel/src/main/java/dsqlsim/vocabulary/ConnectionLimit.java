package dsqlsim.vocabulary;

import java.util.Optional;
import java.util.stream.Stream;

/** A limit at which a working database refuses a new connection. */
public enum ConnectionLimit {
    RATE("connection-rate", "connection rate limit", "53400"),
    NUMBER("connection-limit", EventSubjects.CONNECTION_LIMIT, "53300");

    /** The setting with the time for which the rate limit still refuses connections after a storm. */
    public static final String RECOVERY = "router.connect-recovery";

    /** Its name among the errors of a workload. */
    public final String cause;
    /** Its name as the saturated resource of an outage. */
    public final String subject;

    public final String sqlState;

    ConnectionLimit(String cause, String subject, String sqlState) {
        this.cause = cause;
        this.subject = subject;
        this.sqlState = sqlState;
    }

    /** Returns the limit that a saturated resource stands for. The subject may be null. */
    public static Optional<ConnectionLimit> ofSubject(String subject) {
        return Stream.of(values()).filter(each -> each.subject.equals(subject)).findFirst();
    }

    /** Returns the model parameter that sets this limit. */
    public String setting(boolean dsql) {
        return this == RATE ? "router.connect-rate" : dsql ? "router.max-connections" : "engine.max-connections";
    }
}
