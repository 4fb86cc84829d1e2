package dsqlsim.render.narrative;

import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FailureHarm.CommitToll;
import dsqlsim.report.RpoExposure;
import dsqlsim.text.Figures;
import java.util.Optional;

/** Words the downtime and the data loss in the cells and findings of a study, so that all studies read alike. */
public final class HarmText {
    public static final String ALL_UNAVAILABLE = "all data unavailable";

    private HarmText() {}

    /** Returns the label of an outage without an end. A partial failure must not read like a database that is down. */
    public static String unrecovered(boolean partlyServed) {
        return partlyServed ? "still degraded" : "not recovered";
    }

    /** Returns the downtime as a label: {@code RTO 4.2 s}. */
    public static String downtime(FailureHarm harm) {
        return switch (harm.end()) {
            case MEASURED -> "RTO " + Figures.duration(harm.rto());
            case UNKNOWN -> "RTO unknown";
            case OPEN -> unrecovered(harm.service().after() != null);
        };
    }

    /** Returns the label of a loss that no figure describes. */
    public static Optional<String> unboundedLoss(CommitToll commits) {
        if (commits.allUnavailable()) {
            return Optional.of(ALL_UNAVAILABLE);
        }
        return commits.damaged() ? Optional.of("data not restored") : Optional.empty();
    }

    /** Returns the gravest part of the data loss as a label: {@code 3 commits lost, 400 ms}. */
    public static String loss(FailureHarm harm) {
        CommitToll commits = harm.commits();
        if (commits.lost() > 0) {
            return Figures.counted(commits.lost(), "commit") + " lost, " + Figures.duration(harm.lostSeconds());
        } else if (unboundedLoss(commits).isPresent()) {
            return unboundedLoss(commits).get();
        } else if (commits.unavailable() > 0) {
            return Figures.counted(commits.unavailable(), "commit") + " unavailable";
        } else if (commits.overwritten() > 0) {
            return Figures.counted(commits.overwritten(), "write") + " overwritten";
        }
        return "no acknowledged commit lost"
                + (harm.exposure() == null ? "" : "; " + harm.exposure().label());
    }

    /**
     * Returns the data at risk in a sentence.
     *
     * @param span the most seconds at risk in any run; null if all data is unavailable or damaged
     * @param afterMistake true if a restore mostly discards writes that followed the mistake
     */
    public static String dataAtRisk(FailureHarm harm, Double span, boolean afterMistake) {
        if (span == null) {
            return harm.commits().damaged()
                    ? "The data is still damaged."
                    : "All data is unavailable: no working copy is left.";
        } else if (afterMistake) {
            return "The restore discards up to " + Figures.duration(span) + " of writes that followed the mistake,"
                    + " because the application keeps writing to the damaged database.";
        } else if (harm.dataAtRisk().is(ExtentKind.UNTIL_REPAIR)) {
            return "The data loss grows until the repair.";
        } else if (harm.dataAtRisk().is(ExtentKind.AT_LEAST)) {
            return "The data loss is " + harm.dataAtRisk().text() + ", and was still growing.";
        } else if (harm.exposure() != null) {
            return new RpoExposure(
                            span, harm.exposure().cause(), harm.exposure().setting())
                    .sentence();
        }
        return span == 0 ? "No data was lost." : "Up to " + Figures.duration(span) + " of commits can be lost.";
    }
}
