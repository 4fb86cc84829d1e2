package dsqlsim.diagnosis;

import dsqlsim.report.DrillFacts;
import dsqlsim.report.FaultEvidence;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.OlderReasons;
import dsqlsim.report.Verdict;

/**
 * The ranges that a drill proves for the RTO and the RPO of one fault. {@code drill} and {@code assess --measured} both judge these.
 * Times are seconds.
 *
 * @param seconds the measured downtime, up to the end of the drill if service did not return
 * @param error the most by which the drill's own delays can have changed it
 * @param least the downtime that is certain
 * @param heldBack true if the drill's own limit on sessions may have caused the downtime beyond {@code least}
 * @param doubt the reason why the figures are only lower bounds, as a clause; null if there is none
 * @param applicationFails true if a real fault of this type would also stop the application, which the drill does not measure
 * @param lossDoubt the reason why the data loss is only a lower bound; null if there is none
 */
public record DrillReading(
        double seconds,
        double error,
        double least,
        boolean heldBack,
        boolean recovered,
        String doubt,
        boolean applicationFails,
        double loss,
        String lossDoubt) {
    public static final String DATABASE_ONLY =
            "the drill measured only the database: this type of fault also stops the application";

    public static final String HELD_BACK =
            "the drill's own limit on sessions held its logins back, which can have caused the downtime";

    private static final String NO_WRITES = "no write committed, so the drill cannot verify an RPO";
    private static final String UNREAD = "the writes could not be read back";
    private static final String WITHIN_ERROR = "the RTO objective lies within the error of the measurement";

    /** Reads a fault of a drill that ended at {@code end}. {@code hosted} is true if the scenario has an application that can fail. */
    public static DrillReading of(FaultResult fault, DrillFacts facts, double end, boolean hosted) {
        double seconds = 0;
        double certain = 0;
        boolean recovered = true;
        for (RecoveryTime each : fault.rto()) {
            recovered &= each.recovered();
            double from = each.from() == null ? fault.at() : each.from();
            double total = each.downtime() == null ? 0 : each.downtime().total();
            double length = each.recovered() ? each.seconds() : Math.max(total, end - from);
            seconds = Math.max(seconds, length);
            double untilHeldBack = facts.heldBackAt().stream()
                    .filter(at -> at >= from)
                    .mapToDouble(at -> at - from)
                    .min()
                    .orElse(length);
            certain = Math.max(certain, Math.min(length, untilHeldBack));
        }
        double error = error(facts, seconds);
        double least = Math.max(0, certain - error);
        ObjectiveResult stored = fault.objective();
        if (fault.rtoUnknown() != null
                && stored != null
                && stored.rto() != null
                && stored.rtoVerdict() == Verdict.UNKNOWN) {
            least = Math.min(least, stored.rto()); // The requests were too few to prove more.
        }
        String doubt = fault.findings().whyUnverified();
        // A stored result also holds the reason that whyUnknown derived. That reason does not question the measurement.
        FaultEvidence evidence = fault.findings().evidence();
        if (doubt == null
                || (evidence == null
                        ? OlderReasons.concernsDrillBounds(doubt, seconds > error)
                        : evidence.gaps().contains(EvidenceGap.DRILL_BOUNDS))) {
            doubt = recovered ? fault.rtoUnknown() : null;
        }
        double loss = fault.rpo().seconds() == null ? 0 : fault.rpo().seconds();
        return new DrillReading(
                seconds,
                error,
                least,
                certain < seconds,
                recovered,
                doubt,
                hosted && stopsApplications(fault.disruption()),
                loss,
                whyLossUnknown(facts));
    }

    /** Returns the error bound of a measured RTO. A drill that kept its schedule cannot have overlooked a whole outage. */
    public static double error(DrillFacts facts, double seconds) {
        if (seconds == 0 && facts.onSchedule()) {
            return 0;
        }
        return facts.rtoError() == null ? 2 * facts.longestDelay() : facts.rtoError();
    }

    public static boolean stopsApplications(String disruption) {
        return disruption.equals("zone") || disruption.equals("region");
    }

    /** Returns the reason why a drill cannot pass an RPO, as a clause; null if it can. */
    public static String whyLossUnknown(DrillFacts facts) {
        if (facts.audit() == null) {
            return UNREAD;
        }
        return facts.audit().acknowledged() == 0 ? NO_WRITES : null;
    }

    /** Returns true if the drill saw the whole outage of the database. */
    public boolean isComplete() {
        return recovered && doubt == null;
    }

    /** Returns the bounds of the downtime and the data loss. */
    public FaultEvidence evidence() {
        double most = isComplete() && !applicationFails ? seconds + error : Double.POSITIVE_INFINITY;
        MeasuredRange rpo =
                isComplete() && lossDoubt == null ? MeasuredRange.exactly(loss) : MeasuredRange.atLeast(loss);
        return FaultEvidence.of(new MeasuredRange(least, most), rpo);
    }

    /** Returns the reason why the bounds leave a verdict unknown, as a clause; null if they do not, or if there is another doubt. */
    public String whyUnknown(ObjectiveResult judged) {
        if (judged.rtoVerdict() == Verdict.UNKNOWN && heldBack && doubt == null && seconds > judged.rto()) {
            return HELD_BACK;
        }
        if (!isComplete()) {
            return null;
        }
        if (judged.rtoVerdict() == Verdict.UNKNOWN) {
            return applicationFails ? DATABASE_ONLY : WITHIN_ERROR;
        }
        return judged.rpoVerdict() == Verdict.UNKNOWN ? lossDoubt : null;
    }
}
