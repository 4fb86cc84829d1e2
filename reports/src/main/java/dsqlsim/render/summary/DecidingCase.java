package dsqlsim.render.summary;

import dsqlsim.render.narrative.RunAsWritten;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Requirement;
import dsqlsim.report.RunResult;
import dsqlsim.vocabulary.MetricKind;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The seed, the limit and the fault from which each part of a first screen takes its figures.
 *
 * @param result the result with the verdicts of all runs
 * @param deciding the limit that decided the verdict; null if nothing is judged
 * @param fault null without a fault
 */
record DecidingCase(
        RunResult result,
        List<LimitRow> limits,
        @Nullable LimitRow deciding,
        @Nullable FaultResult fault,
        CaseWorkloads workloads) {
    /** A title states at most this many limits that did not pass. */
    private static final int UNMET_MAX = 3;

    private static final int QUESTIONS_MAX = 2;

    /** A title also states a passing limit that did not decide, if its figure uses this share of it. */
    private static final double NOTABLE_USE = 0.25;

    static DecidingCase of(RunResult result, List<Requirement> requirements) {
        LimitRows rows = new LimitRows(result, requirements);
        LimitRow deciding = rows.deciding().orElse(null);
        FaultResult fault = rows.fault().orElse(null);
        return new DecidingCase(
                result, rows.all(), deciding, fault, new CaseWorkloads(result.shownRun(), fault, deciding));
    }

    RunResult run() {
        return result.shownRun();
    }

    /** Returns the limits that a title states, the deciding one first: those that did not pass, or else the tightest ones on other harm than downtime. */
    List<LimitRow> stated() {
        List<LimitRow> ranked = limits.stream()
                .filter(each -> each.limit() != null && each.ownStatus())
                .sorted(LimitRow.RANK.reversed())
                .toList();
        if (deciding != null && deciding.isUnmet()) {
            return ranked.stream()
                    .filter(each -> each.figure().status() == deciding.figure().status())
                    .limit(UNMET_MAX)
                    .toList();
        }
        List<LimitRow> others = ranked.stream()
                .filter(each -> each.limitsHarm() && !each.is(MetricKind.DOWNTIME) && !each.is(MetricKind.SAFETY))
                .filter(each -> each.used() > 0 || !each.is(MetricKind.DATA_LOSS))
                .toList();
        // The one or two expectations of a scenario are its question, however much room they have.
        if (run().expectations().size() <= QUESTIONS_MAX) {
            return others.stream()
                    .filter(each -> !each.is(MetricKind.DATA_LOSS) || isNotable(each))
                    .toList();
        }
        return others.stream()
                .filter(this::isNotable)
                .filter(each -> fault == null
                        || (each.isAboutFaults()
                                && (each.fault() == null || each.fault().id().equals(fault.id()))))
                .limit(1)
                .toList();
    }

    private boolean isNotable(LimitRow row) {
        return row.used() > 0 && (row.equals(deciding) || row.used() >= NOTABLE_USE);
    }

    /** Returns the figure before the faults, if it is beyond the bound of a missed limit on the time after them. */
    Optional<Double> missedBefore(LimitRow row) {
        return row.isMissed() && row.limitsHarm() && row.isAboutFaults() && fault != null
                ? workloads
                        .before(row.metric())
                        .filter(each -> each > row.limit().bound())
                : Optional.empty();
    }

    /** Returns the limit on a fault's downtime that has the least room, among those that judge all of it. */
    Optional<LimitRow> downtimeLimit(FaultResult of) {
        return limits.stream()
                .filter(each -> each.is(MetricKind.DOWNTIME) && each.limitsHarm() && each.ownStatus())
                .filter(each -> each.fault() != null && each.fault().id().equals(of.id()))
                .filter(each -> each.metric().arguments().isEmpty()
                        || (each.value() != null
                                && each.value() == of.downtime().seconds()))
                .max(LimitRow.RANK.thenComparingDouble(each -> -each.limit().bound()));
    }

    /** Returns true if a shorter outage would help the verdict. */
    boolean needsShorterOutage() {
        return limits.stream().noneMatch(each -> each.limit() != null)
                || limits.stream()
                        .anyMatch(each ->
                                each.isUnmet() && (each.is(MetricKind.DOWNTIME) || each.is(MetricKind.AVAILABILITY)));
    }

    /** Returns the outage that the cause explains: that of the case's fault, or else the longest of the run. */
    Optional<WorstOutage> outage() {
        Optional<WorstOutage> longest = WorstOutage.explained(run());
        if (fault == null
                || longest.filter(each ->
                                each.causes().stream().anyMatch(one -> one.id().equals(fault.id())))
                        .isPresent()) {
            return longest;
        }
        RunResult written = RunAsWritten.of(run());
        return WorstOutage.of(written, List.of(RunAsWritten.sameFault(written, fault)))
                .filter(each -> each.seconds() > 0)
                .or(() -> longest);
    }
}
