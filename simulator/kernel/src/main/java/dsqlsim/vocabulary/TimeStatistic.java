package dsqlsim.vocabulary;

import java.util.Locale;

/** The statistics of a latency or a wait. */
public enum TimeStatistic {
    P50,
    P90,
    P99,
    P99_9,
    MEAN,
    MAX;

    /** Returns the end of a metric's name, such as {@code p99.9}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '.');
    }

    /** Returns true if a few rare times decide it. */
    public boolean isExtreme() {
        return this == P99_9 || this == MAX;
    }
}
