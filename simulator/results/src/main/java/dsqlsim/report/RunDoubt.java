package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.WarningKind;

/**
 * A reason why a pass may be wrong, as a result stores it.
 *
 * @param kind a stable name, such as {@code random-timers}. Later versions can add kinds.
 * @param reason the reason as a clause
 * @param step the one step that decides, as a lower-case imperative
 * @param withheld true if it turned a pass into unknown; false if no limit would pass without it
 * @param range the figures that a doubt about the model leaves possible, for the first limit among them; left out if no limit is
 */
@JsonPropertyOrder({"kind", "reason", "step", "withheld", "range"})
public record RunDoubt(
        @JsonProperty(required = true) String kind,
        @JsonProperty(required = true) String reason,
        @JsonProperty(required = true) String step,
        @JsonProperty(required = true) boolean withheld,
        @JsonInclude(JsonInclude.Include.NON_NULL) DoubtRange range) {

    /**
     * The range from a simulated figure to the worst real one, and a limit that lies inside it.
     *
     * @param simulated the figure of the run
     * @param worst the worst figure that the real system can have; left out if no bound is known
     * @param limit the limit of the objective or expectation
     * @param unit the unit of the three figures, such as {@code s} or {@code share}; left out of a count
     */
    @JsonPropertyOrder({"simulated", "worst", "limit", "unit"})
    public record DoubtRange(
            @JsonProperty(required = true) double simulated,
            @JsonInclude(JsonInclude.Include.NON_NULL) Double worst,
            @JsonProperty(required = true) double limit,
            @JsonInclude(JsonInclude.Include.NON_NULL) String unit) {

        /** Returns the range in words: {@code 34 ms simulated, up to 64 ms possible, limit 60 ms}. */
        public String text() {
            String bound = worst == null
                    ? "no known bound"
                    : (worst < simulated ? "down to " : "up to ") + Figures.value(worst, unit) + " possible";
            return Figures.value(simulated, unit) + " simulated, " + bound + ", limit " + Figures.value(limit, unit);
        }
    }

    public static RunDoubt of(Doubt doubt, boolean withheld, DoubtRange range) {
        return new RunDoubt(doubt.kind().id(), doubt.reason(), doubt.step(), withheld, range);
    }

    /** Returns true if there is a doubt, and it turned a pass into unknown. */
    public static boolean withheldPass(RunDoubt doubt) {
        return doubt != null && doubt.withheld;
    }

    /** Returns a doubt with the judge's finding on whether it withheld a pass; null for null. */
    static RunDoubt judged(RunDoubt doubt, boolean withheld) {
        return doubt == null ? null : new RunDoubt(doubt.kind, doubt.reason, doubt.step, withheld, doubt.range);
    }

    public boolean hasKind(WarningKind other) {
        return kind.equals(other.id());
    }

    /** Returns true for an open finding or a partial workload. Only the user can remove such a doubt, and no change of the system. */
    public boolean concernsImport() {
        return isImportKind(kind);
    }

    public static boolean isImportKind(String kind) {
        return kind.equals(WarningKind.OPEN_FINDING.id()) || kind.equals(WarningKind.PARTIAL_IMPORT.id());
    }

    /** Returns the reason and the step as one clause. */
    public String clause() {
        return rangedReason() + "; " + step;
    }

    /** Returns the entry that this doubt has among the warnings of its result. */
    public String text() {
        return Doubt.text(rangedReason(), step);
    }

    private String rangedReason() {
        return range == null ? reason : reason + " (" + range.text() + ")";
    }

    /** Returns true if this doubt keeps a limit from passing, alone or together with another reason. */
    public boolean blocksPass() {
        return withheld || range != null || hasKind(WarningKind.IMPOSSIBLE_SYSTEM);
    }
}
