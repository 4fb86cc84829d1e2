package dsqlsim.vocabulary;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The part of a run that a metric covers.
 *
 * @param fault the id of the fault to which the period belongs; null for a period of the whole run
 */
public record MetricPeriod(PeriodType kind, @Nullable String fault) {
    /** Everything but the warm-up. */
    public static final MetricPeriod WHOLE = new MetricPeriod(PeriodType.WHOLE, null);

    /** The time before the first fault. */
    public static final MetricPeriod BEFORE = new MetricPeriod(PeriodType.BEFORE, null);

    /** The kinds of period. The last three belong to one fault. */
    public enum PeriodType {
        WHOLE,
        BEFORE,
        AFTER,
        DURING,
        RECOVERY,
        SETTLED;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static MetricPeriod during(String fault) {
        return new MetricPeriod(PeriodType.DURING, fault);
    }

    public static MetricPeriod settled(String fault) {
        return new MetricPeriod(PeriodType.SETTLED, fault);
    }

    /** Reads the words after {@code during}. Any other text is the id of a fault. */
    public static MetricPeriod parse(String text) {
        for (PeriodType kind : PeriodType.values()) {
            boolean ofFault = kind.compareTo(PeriodType.DURING) > 0;
            if (ofFault && text.startsWith(kind.label() + " ")) {
                return new MetricPeriod(kind, text.substring(kind.label().length() + 1));
            }
            if (kind.compareTo(PeriodType.DURING) < 0 && text.equals(kind.label())) {
                return new MetricPeriod(kind, null);
            }
        }
        return during(text);
    }

    public String text() {
        if (fault == null) {
            return kind.label();
        }
        return kind == PeriodType.DURING ? fault : kind.label() + " " + fault;
    }

    public boolean is(PeriodType other) {
        return kind == other;
    }

    public boolean isWhole() {
        return kind == PeriodType.WHOLE;
    }

    /** Returns true for the whole run, and for the time during a fault. */
    public boolean covers(String id) {
        return isWhole() || (kind == PeriodType.DURING && id.equals(fault));
    }
}
