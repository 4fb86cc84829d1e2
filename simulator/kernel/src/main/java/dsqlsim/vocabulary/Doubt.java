package dsqlsim.vocabulary;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A reason why a pass may be wrong. It turns the passes of the limits that it could change into UNKNOWN. A miss stays a miss.
 *
 * @param reason a clause, without a final full stop
 * @param step the one step that decides, as a lower-case imperative
 * @param spared the kinds of metric whose limits it cannot change
 * @param fault the id of the only fault whose limits it could change; null for the whole run
 * @param expectation the text of the only expectation that it could change; null for all limits of the other kinds
 * @param error the most by which a figure can be worse than measured: failed requests for availability, else the metric's own unit
 */
public record Doubt(
        WarningKind kind,
        String reason,
        String step,
        Set<MetricKind> spared,
        @Nullable String fault,
        @Nullable String expectation,
        double error) {
    /** The kinds against which every doubt has been checked. A doubt spares only these, so a new kind gets all doubts. */
    private static final Set<MetricKind> SAFE_UNLESS_NAMED = Set.of(
            MetricKind.DOWNTIME,
            MetricKind.RECOVERY_STEP,
            MetricKind.DATA_LOSS,
            MetricKind.AVAILABILITY,
            MetricKind.UNCERTAIN_COMMITS,
            MetricKind.THROUGHPUT,
            MetricKind.LATENCY,
            MetricKind.INTERNAL_WAIT,
            MetricKind.ABORTS,
            MetricKind.ANOMALIES,
            MetricKind.CLUSTER_SIZE,
            MetricKind.EVENTS,
            MetricKind.COST,
            MetricKind.SAFETY);

    public Doubt {
        if (!kind.isDoubt()) {
            throw new IllegalArgumentException(kind + " is no doubt");
        }
        spared = Set.copyOf(spared);
    }

    /** Returns a doubt about all limits of a run. */
    public static Doubt of(WarningKind kind, String reason, String step) {
        return new Doubt(kind, reason, step, Set.of(), null, null, Double.POSITIVE_INFINITY);
    }

    /** Returns this doubt about some kinds of metric only. */
    public Doubt about(MetricKind... kinds) {
        return sparing(SAFE_UNLESS_NAMED.stream()
                .filter(each -> !List.of(kinds).contains(each))
                .toArray(MetricKind[]::new));
    }

    /** Returns this doubt about all kinds of metric but some. */
    public Doubt sparing(MetricKind... safe) {
        return new Doubt(kind, reason, step, Set.of(safe), fault, expectation, error);
    }

    /** Returns this doubt about each harm that a fault can do to clients. */
    public Doubt aboutHarmOf(String id) {
        return about(
                        MetricKind.DOWNTIME,
                        MetricKind.DATA_LOSS,
                        MetricKind.AVAILABILITY,
                        MetricKind.UNCERTAIN_COMMITS,
                        MetricKind.THROUGHPUT,
                        MetricKind.LATENCY)
                .aboutFault(id);
    }

    public boolean concerns(MetricKind metric) {
        return !spared.contains(metric);
    }

    /** Returns true if even the safety checks are in doubt. A figure can then be wrong in either direction. */
    public boolean concernsWholeModel() {
        return concerns(MetricKind.SAFETY);
    }

    /** Returns this doubt about the limits of one fault only; with null, about those of the whole run. */
    public Doubt aboutFault(@Nullable String id) {
        return new Doubt(kind, reason, step, spared, id, expectation, error);
    }

    /** Returns this doubt about one expectation only. */
    public Doubt aboutExpectation(String text) {
        return new Doubt(kind, reason, step, spared, fault, text, error);
    }

    /** Returns this doubt about only those limits that hold by less than an {@link #error}. */
    public Doubt within(double most) {
        return new Doubt(kind, reason, step, spared, fault, expectation, most);
    }

    /** Returns a doubt about a part of a fault that did not happen. The reason follows the name of the fault. */
    public static Doubt partlyTested(String fault, String reason, String step) {
        return of(WarningKind.PARTLY_TESTED_FAULT, "fault '" + fault + "': " + reason, step)
                .aboutHarmOf(fault);
    }

    /** Returns the reason and the step, as the warnings of a result list them. */
    public String text() {
        return text(reason, step);
    }

    /** Returns a reason, followed by its step as a sentence. */
    public static String text(String reason, String step) {
        return reason + ". " + Character.toUpperCase(step.charAt(0)) + step.substring(1) + ".";
    }
}
