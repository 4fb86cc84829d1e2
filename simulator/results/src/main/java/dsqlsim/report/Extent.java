package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.text.Figures;
import java.util.Comparator;

/**
 * A downtime or a data loss, with the kind of evidence for its length.
 *
 * @param kind {@code measured} if the run shows the start and the end, {@code at-least} for a lower bound, and {@code until-repair}
 *     if nothing is pending that could end it
 * @param seconds the length if it is measured, and otherwise the part of it that the run proves
 */
@JsonPropertyOrder({"kind", "seconds"})
public record Extent(
        @JsonProperty(required = true) ExtentKind kind,
        @JsonProperty(required = true) double seconds) {

    /** Orders extents by what they prove. One that lasts until the repair is the longest. */
    public static final Comparator<Extent> ORDER = Comparator.comparing(
                    (Extent each) -> each.is(ExtentKind.UNTIL_REPAIR))
            .thenComparingDouble(Extent::seconds);

    /** The meaning of an extent's seconds, from the most certain to the least. */
    public enum ExtentKind {
        /** The run shows the start and the end. */
        @JsonProperty("measured")
        MEASURED,
        /** The run does not show the end, so the seconds are a lower bound. */
        @JsonProperty("at-least")
        AT_LEAST,
        /** Only the repair of the failure ends it. */
        @JsonProperty("until-repair")
        UNTIL_REPAIR
    }

    /** Returns a measured length if {@code complete}, and otherwise a lower bound. */
    public static Extent of(double seconds, boolean complete) {
        return new Extent(complete ? ExtentKind.MEASURED : ExtentKind.AT_LEAST, seconds);
    }

    /** Returns this extent as one that lasts until the repair. */
    public Extent untilRepair() {
        return new Extent(ExtentKind.UNTIL_REPAIR, seconds);
    }

    public boolean is(ExtentKind other) {
        return kind == other;
    }

    /** Returns the worst case of both: the larger seconds, with the less certain kind. A shorter lower bound can hide a longer extent. */
    public Extent max(Extent other) {
        return new Extent(kind.compareTo(other.kind) >= 0 ? kind : other.kind, Math.max(seconds, other.seconds));
    }

    /** Returns {@code 80.3 s}, {@code at least 65 s} or {@code until the repair}. A lower bound of 0 is {@code unknown}. */
    public String text() {
        return switch (kind) {
            case MEASURED -> Figures.duration(seconds);
            case AT_LEAST -> seconds == 0 ? "unknown" : "at least " + Figures.duration(seconds);
            case UNTIL_REPAIR -> "until the repair";
        };
    }
}
