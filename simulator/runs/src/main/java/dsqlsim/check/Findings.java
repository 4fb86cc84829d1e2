package dsqlsim.check;

import dsqlsim.report.FirstViolation;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The findings of one checker, and how much it has looked at; the first findings are told in a sentence each. */
final class Findings {
    private static final int TOLD = 3;

    private final String check;
    private final String meaning;
    private final String effect;
    private final Map<String, Long> anomalies = new TreeMap<>();
    private final List<String> evidence = new ArrayList<>();
    /** Observations that are no failures, by name. */
    private final Map<String, Long> allowed = new TreeMap<>();

    private long examined;
    private long undecided;
    /** Null if the findings are not timed. */
    private LongSupplier clock;

    private FirstViolation first;

    /** Of a check whose violation users may not notice. */
    Findings(String check, String meaning) {
        this(check, meaning, null);
    }

    /**
     * Of a check.
     *
     * @param check its id in results, such as {@code durability}
     * @param meaning what holds when it is ok
     * @param effect what users get when it is violated, a sentence; or null
     */
    Findings(String check, String meaning, String effect) {
        this.check = check;
        this.meaning = meaning;
        this.effect = effect;
    }

    /** The id of the check in results. */
    String check() {
        return check;
    }

    /** Takes the time of the first violation from a clock in nanoseconds. */
    void timeBy(LongSupplier nanos) {
        clock = nanos;
    }

    void examined() {
        examined++;
    }

    void examined(long count) {
        examined += count;
    }

    /** Something is wrong. The sentence is formatted only while few have been told. */
    @SuppressWarnings("AnnotateFormatMethod")
    void found(String anomaly, String sentence, Object... arguments) {
        anomalies.merge(anomaly, 1L, Long::sum);
        if (first == null && clock != null) {
            first = new FirstViolation(clock.getAsLong() / 1e9, null);
        }
        if (evidence.size() < TOLD) {
            evidence.add(String.format(Locale.ROOT, sentence, arguments));
        }
    }

    /** So many more of the same kind. */
    void more(String anomaly, long count) {
        anomalies.merge(anomaly, count, Long::sum);
    }

    /** Something that has a name and is allowed: counted, no more. */
    void allowed(String anomaly) {
        allowed.merge(anomaly, 1L, Long::sum);
    }

    /** Something could not be judged: what it is to be compared with has been forgotten. */
    void undecided() {
        undecided++;
    }

    boolean violated() {
        return !anomalies.isEmpty();
    }

    Map<String, Long> anomalies() {
        return anomalies;
    }

    SafetyResult result(boolean promised) {
        SafetyVerdict decided = undecided > 0 ? SafetyVerdict.UNKNOWN : SafetyVerdict.OK;
        SafetyVerdict kept = violated() ? SafetyVerdict.VIOLATED : decided;
        SafetyVerdict verdict = promised ? kept : SafetyVerdict.NOT_PROMISED;
        Map<String, Long> all = new TreeMap<>(anomalies);
        all.putAll(allowed);
        List<String> told = new ArrayList<>(evidence);
        if (verdict == SafetyVerdict.UNKNOWN) {
            told.add(undecided + " of " + examined
                    + " could not be checked because the history that they need had been discarded");
        }
        boolean broken = verdict == SafetyVerdict.VIOLATED;
        return new SafetyResult(
                check, verdict, meaning, broken ? effect : null, examined, false, all, told, broken ? first : null);
    }

    /** A timestamp in evidence: seconds, exact to the nanosecond. Written only when it is told. */
    record Instant(long nanos) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%d.%09d s", nanos / 1_000_000_000, nanos % 1_000_000_000);
        }
    }
}
