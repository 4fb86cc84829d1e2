package dsqlsim.txn;

import java.util.Locale;

/**
 * Something that a design lets happen without anybody being told, worth a count: the metrics and results of it are named after
 * its {@link #label}. One line here adds another.
 */
public enum Incident {
    /** See {@link #meaning}. */
    CONFLICTS("concurrent writes of a row in which neither writer had seen the other"),
    UNNOTICED_CONFLICTS("conflicts that the resolver treated as ordered writes, so that they cannot be reported"),
    LOST_UPDATES("acknowledged writes that were overwritten by a writer that had not seen them"),
    CAUSAL_INVERSIONS("writes that lost to an older version that their writer had already seen"),
    CACHE_STALE_READS("rows that a cache returned in a version older than an acknowledged commit"),
    CACHE_LOST_UPDATES("cache updates that had not reached the secondary when it was promoted");

    private final String meaning;

    Incident(String meaning) {
        this.meaning = meaning;
    }

    /** A line that says what is counted. */
    public String meaning() {
        return meaning;
    }

    /** The name in results and expectations, such as {@code lost-updates}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
