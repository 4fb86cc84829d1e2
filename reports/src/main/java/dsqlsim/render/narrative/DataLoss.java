package dsqlsim.render.narrative;

import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryPoint;
import dsqlsim.report.MistakeResult;
import dsqlsim.report.RpoExposure;
import dsqlsim.report.RunResult;
import dsqlsim.report.WorstCase;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * The data that faults cost, with lost, unavailable and overwritten commits kept apart.
 *
 * @param lost acknowledged commits that no surviving component has
 * @param unavailable acknowledged commits that only a component has that is still down
 * @param overwritten acknowledged writes that conflict resolution discarded
 * @param diverged acknowledged writes that conflict resolution will discard when replication resumes
 * @param allUnavailable true if no data could be read at the end of the run
 * @param seconds the RPO
 * @param damage the effect of bad writes and dropped tables at the end of the run
 * @param exposure the data that could have been lost; null unless it exceeds the loss
 * @param unaudited true if a drill could not read its writes back
 * @param kind that of the largest loss or exposure
 */
public record DataLoss(
        long lost,
        long unavailable,
        long overwritten,
        long diverged,
        boolean allUnavailable,
        double seconds,
        MistakeDamage damage,
        RpoExposure exposure,
        boolean unaudited,
        ExtentKind kind) {

    public DataLoss {
        boolean unbounded = allUnavailable || damage == MistakeDamage.LASTING;
        exposure = exposure == null || unbounded || exposure.seconds() <= seconds ? null : exposure;
    }

    /** The states of data after a mistake, from best to worst. */
    public enum MistakeDamage {
        NONE,
        RESTORING,
        LASTING;

        public static MistakeDamage of(FaultResult fault) {
            if (!fault.leavesDamage()) {
                return NONE;
            }
            return fault.mistake().state().equals(MistakeResult.RESTORING) ? RESTORING : LASTING;
        }
    }

    /** The loss that some faults of a run caused; with replications, the worst value of each figure. */
    public static DataLoss of(RunResult result, List<FaultResult> faults) {
        boolean all = faults.size() == result.faults().size();
        double lost = 0;
        long unavailable = 0;
        long overwritten = 0;
        long diverged = 0;
        boolean unbounded = false;
        double seconds = 0;
        MistakeDamage damage = MistakeDamage.NONE;
        RpoExposure exposure = null;
        for (FaultResult fault : faults) {
            RecoveryPoint rpo = fault.rpo();
            exposure = RpoExposure.greater(exposure, fault.findings().exposure());
            lost += FigureOverRuns.highest(result, FigureOverRuns.during(result, fault, "lost"), (double) rpo.lost());
            Double own = rpo.seconds() == null ? (Double) 0.0 : rpo.seconds();
            seconds =
                    Math.max(seconds, FigureOverRuns.highest(result, FigureOverRuns.during(result, fault, "rpo"), own));
            unavailable = Math.max(unavailable, rpo.stillUnavailable());
            overwritten += rpo.overwritten();
            diverged += rpo.diverged();
            boolean unboundedInAnyRun = FigureOverRuns.find(result, FigureOverRuns.during(result, fault, "rpo"))
                    .filter(each -> each.never() > 0)
                    .isPresent();
            unbounded |= rpo.allUnavailable() || (unboundedInAnyRun && fault.mistake() == null);
            MistakeDamage first = MistakeDamage.of(fault);
            boolean inLaterRun = first == MistakeDamage.NONE && unboundedInAnyRun && fault.mistake() != null;
            MistakeDamage worst = inLaterRun ? MistakeDamage.RESTORING : first;
            damage = worst.compareTo(damage) > 0 ? worst : damage;
        }
        if (all) {
            lost = FigureOverRuns.highest(result, "lost", lost);
            unavailable = Math.round(FigureOverRuns.highest(result, "unavailable", (double) unavailable));
            long most = Math.round(FigureOverRuns.highest(result, "overwritten", (double) overwritten));
            diverged = diverged > 0 && diverged == overwritten ? most : diverged;
            overwritten = most;
        }
        return new DataLoss(
                Math.round(lost),
                unavailable,
                overwritten - diverged,
                diverged,
                unbounded,
                seconds,
                damage,
                exposure,
                isUnaudited(result),
                faults.stream()
                        .map(FaultResult::dataLoss)
                        .reduce(Extent.of(0, true), BinaryOperator.maxBy(Extent.ORDER))
                        .kind());
    }

    /** The worst loss of an architecture in a comparison. */
    public static DataLoss of(WorstCase design) {
        return new DataLoss(
                design.lost(),
                design.unavailable(),
                design.overwritten(),
                0,
                design.allUnavailable(),
                design.rpo(),
                design.leavesDamage() ? MistakeDamage.LASTING : MistakeDamage.NONE,
                design.findingsOrNone().exposure(),
                false,
                design.findingsOrNone().dataLoss() == null
                        ? ExtentKind.MEASURED
                        : design.findingsOrNone().dataLoss().kind());
    }

    static boolean isUnaudited(RunResult result) {
        return result.run().measured() != null && result.run().measured().audit() == null;
    }

    public boolean isNone() {
        return !unaudited
                && !allUnavailable
                && damage == MistakeDamage.NONE
                && lost + unavailable + overwritten + diverged == 0;
    }

    /** Returns true if acknowledged data was lost, overwritten or damaged. Data that is only unavailable is none of these. */
    public boolean destroysData() {
        return lost + overwritten + diverged > 0 || damage != MistakeDamage.NONE;
    }

    /** The RPO as text. It is unbounded while no data can be read, or if a mistake was not undone. */
    public String rpo() {
        if (allUnavailable || damage == MistakeDamage.LASTING) {
            return "unbounded";
        }
        return unaudited || damage == MistakeDamage.RESTORING
                ? "unknown"
                : new Extent(seconds == 0 ? ExtentKind.MEASURED : kind, seconds).text();
    }

    /** The counts: {@code 3 commits lost, 17 commits unavailable}. */
    public String counts() {
        if (unaudited) {
            return "the writes could not be read back";
        }
        List<String> parts = new ArrayList<>();
        if (lost > 0 || isNone()) {
            parts.add(Figures.counted(lost, "commit") + " lost");
        }
        if (damage != MistakeDamage.NONE) {
            parts.add(damage == MistakeDamage.LASTING ? "data still damaged" : "restore not complete");
        }
        if (allUnavailable) {
            parts.add(HarmText.ALL_UNAVAILABLE);
        } else if (unavailable > 0) {
            parts.add(Figures.counted(unavailable, "commit") + " unavailable");
        }
        if (overwritten > 0) {
            parts.add(Figures.counted(overwritten, "write") + " overwritten");
        }
        if (diverged > 0) {
            parts.add(Figures.counted(diverged, "write") + " to be overwritten");
        }
        return String.join(", ", parts);
    }

    /** The counts with the exposure: {@code 0 commits lost; up to 900 ms at risk}. */
    public String countsAndExposure() {
        return counts() + (exposure == null ? "" : "; " + atRisk()) + (grows() ? "; still growing" : "");
    }

    /** The label of the exposure, which must exist. */
    public String atRisk() {
        return grows() ? Extent.of(exposure.seconds(), false).text() + " at risk" : exposure.label();
    }

    /** True if the fault was still costing new commits when the run ended. */
    public boolean grows() {
        return kind != ExtentKind.MEASURED && !unaudited && !allUnavailable && damage == MistakeDamage.NONE;
    }

    public Tone tone() {
        if (unaudited) {
            return Tone.UNSURE;
        }
        if (!isNone()) {
            return Tone.BAD;
        }
        return exposure == null ? Tone.PLAIN : Tone.UNSURE;
    }

    /** Returns the same loss without the data that could have been lost. */
    public DataLoss withoutExposure() {
        return new DataLoss(
                lost, unavailable, overwritten, diverged, allUnavailable, seconds, damage, null, unaudited, kind);
    }

    /** The same in full sentences. */
    public String sentences() {
        if (unaudited) {
            return "The data loss is unknown, because the writes could not be read back.";
        }
        List<String> sentences = new ArrayList<>();
        if (lost > 0) {
            sentences.add(were(lost, "acknowledged commit") + " lost.");
        }
        if (damage != MistakeDamage.NONE) {
            sentences.add(
                    damage == MistakeDamage.LASTING
                            ? "The data is still damaged."
                            : "The restore was not complete when the run ended.");
        }
        if (allUnavailable) {
            sentences.add("All data is unavailable: no working copy is left.");
        } else if (unavailable > 0) {
            sentences.add(Figures.counted(unavailable, "acknowledged commit") + (unavailable == 1 ? " is" : " are")
                    + " unavailable until the failed component recovers.");
        }
        if (overwritten > 0) {
            sentences.add(were(overwritten, "acknowledged write") + " silently overwritten.");
        }
        if (diverged > 0) {
            sentences.add("At least " + Figures.counted(diverged, "acknowledged write")
                    + " will be silently overwritten when replication resumes.");
        }
        if (sentences.isEmpty()) {
            sentences.add(exposure == null ? "No data was lost." : "No data was lost in this run.");
        }
        if (exposure != null) {
            sentences.add(exposure.sentence(grows() ? ExtentKind.AT_LEAST : ExtentKind.MEASURED));
        }
        if (grows()) {
            sentences.add(
                    kind == ExtentKind.UNTIL_REPAIR
                            ? "The data at risk grows until the repair."
                            : "The data at risk was still growing when the run ended.");
        }
        return String.join(" ", sentences);
    }

    private static String were(long count, String noun) {
        return Figures.counted(count, noun) + (count == 1 ? " was" : " were");
    }
}
