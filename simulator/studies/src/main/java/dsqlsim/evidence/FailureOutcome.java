package dsqlsim.evidence;

import dsqlsim.evidence.ShareTest.CauseKind;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.invariant.Invariant;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.FaultResult.RecoveryPoint;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.RunRole;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.estimate.LongestOutage;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one failure with one seed.
 *
 * @param first the run for the scenario's own duration
 * @param last the run that gives the outcome; the same as {@code first} unless that was too short
 * @param result the result of {@code last}, with the verdicts that follow from its ending
 * @param shortfall the reason why a run that met its objectives proves too little, as a clause; null if there is none
 * @param seconds the duration with which a full run gives the same verdict
 * @param typesVerified true if the run was lengthened until it showed that every transaction type is served
 * @param needsFullSize see {@link RunSample#needsFullSize}
 * @param decisionSeconds the time until the first order at a fixed time, which is the same in every run; 0 without one
 */
public record FailureOutcome(
        ShortRun first,
        ShortRun last,
        RunResult result,
        @Nullable String shortfall,
        double seconds,
        boolean typesVerified,
        boolean needsFullSize,
        double decisionSeconds) {

    /** The text between two reasons for an unknown verdict. */
    public static final String ALSO = ". Also, ";
    /** Returns true if the outcome comes from a longer run than the scenario describes. */
    public boolean extended() {
        return last.trial() != first.trial();
    }

    /** Returns the result with the verdict of this outcome, or that of the first run if it violated a safety check. A longer run can omit the checks. */
    public RunResult judged() {
        RunResult checked = first.trial().result();
        if (checked.verdict() == RunVerdict.VIOLATED) {
            return checked;
        }
        boolean lowered = result.verdict() == RunVerdict.MET && verdict() != null && verdict() != Verdict.MET;
        return lowered ? result.toBuilder().verdict(RunVerdict.MISSED).build() : result;
    }

    /** Returns the verdict on all objectives; null if none applies. */
    public @Nullable Verdict verdict() {
        return VerdictRules.objectives(result.faults(), result.workloads());
    }

    /** Returns this pass as the last run of its study. No longer run can now decide a pending change or drain a truncated backlog. */
    FailureOutcome asLastRun() {
        boolean truncated = last.trial().hasTruncatedBacklog()
                && result.faults().stream()
                        .anyMatch(each ->
                                each.objective() != null && each.objective().rto() != null);
        List<FaultResult> facts = result.faults().stream()
                .map(each -> truncated ? each.withGap(EvidenceGap.TRUNCATED_BACKLOG) : each)
                .toList();
        List<FaultResult> judged = VerdictRules.faults(facts, RunRole.LAST_OF_STUDY);
        String reason = truncated ? "the backlog was too large to simulate" : null;
        return judged.equals(result.faults())
                ? this
                : new FailureOutcome(first, last, result.with(judged), reason, seconds, false, false, 0);
    }

    FailureOutcome needingFullSize() {
        return new FailureOutcome(first, last, result, shortfall, seconds, typesVerified, true, decisionSeconds);
    }

    public static boolean raisedAlarm(RunResult result) {
        return result.events().stream().anyMatch(each -> each.type().equals(EventTypes.ALARM_RAISED));
    }

    /** Returns the part of the outcome that a {@link ShareTest} counts. */
    public RunSample sample() {
        boolean violated = result.verdict() == RunVerdict.VIOLATED;
        double used = 0;
        CauseKind cause = CauseKind.OTHER;
        String unknown = null;
        for (FaultResult fault : result.faults()) {
            ObjectiveResult objective = fault.objective();
            if (objective != null) {
                Invariant.check(
                        objective.rtoVerdict() != Verdict.MET || !RunExtension.isOpen(fault),
                        "a pass has an open outage");
                used = Math.max(used, usedOfRto(fault, objective.rto()));
                boolean unbounded = fault.dataLoss().is(ExtentKind.UNTIL_REPAIR);
                used = Math.max(
                        used,
                        ShareTest.used(
                                unbounded
                                        ? Double.POSITIVE_INFINITY
                                        : FailureHarm.of(fault).secondsAtRisk(),
                                objective.rpo()));
                CauseKind own = fault.findings().failingLoad() != null
                        ? CauseKind.QUEUE
                        : kind(LongestOutage.of(result, fault));
                // A fold can break a lock order, so deadlocks need the same confirmation as a queue.
                own = own == CauseKind.CONFLICTS && hasDeadlocks() ? CauseKind.QUEUE : own;
                cause = cause == CauseKind.QUEUE || own == CauseKind.OTHER ? cause : own;
                unknown = unknown == null ? whyUnknown(fault) : unknown;
            }
        }
        return new RunSample(
                violated ? Verdict.MISSED : verdict(),
                used,
                cause,
                violated || shortfall != null,
                typesVerified,
                unknown == null ? shortfall : unknown,
                needsFullSize);
    }

    /** An operator's fixed time does not vary between seeds or forms, so a pass is compared with the rest of its limit. */
    private double usedOfRto(FaultResult fault, @Nullable Double limit) {
        double whole = LongestOutage.downtimeSeconds(fault);
        double downtime = Double.isFinite(whole) && fault.findings().rtoFrom() != null
                ? fault.downtime().seconds()
                : whole;
        if (limit == null || downtime >= limit) {
            return ShareTest.used(downtime, limit);
        }
        double waited = fault.rto().stream()
                .mapToDouble(each -> RecoveryPhase.DECIDE.secondsIn(each.parts()))
                .max()
                .orElse(0);
        double fixed = Math.min(Math.min(waited, decisionSeconds), downtime);
        return ShareTest.used(downtime - fixed, limit - fixed);
    }

    private static CauseKind kind(LongestOutage outage) {
        return outage.isQueue() ? CauseKind.QUEUE : outage.isContention() ? CauseKind.CONFLICTS : CauseKind.OTHER;
    }

    private boolean hasDeadlocks() {
        return result.workloads().stream()
                .anyMatch(each -> each.attempts().aborted().deadlock() > 0);
    }

    /** Returns every reason why the run cannot verify a fault's objective, each with its step; null if it can. */
    public @Nullable String whyUnknown(FaultResult fault) {
        if (fault.objective() == null) {
            return fault.rtoUnknown();
        }
        if (fault.objective().rtoVerdict() == Verdict.MISSED) {
            return null;
        }
        String first = firstReason(fault);
        if (first == null) {
            return null;
        }
        Stream<String> doubts =
                result.doubts().stream().filter(RunDoubt::blocksPass).map(RunDoubt::clause);
        return Stream.concat(Stream.of(first), doubts).distinct().collect(Collectors.joining(ALSO));
    }

    private @Nullable String firstReason(FaultResult fault) {
        // No longer run can verify the RTO of a load that fails without a fault.
        FailingLoad load = fault.findings().failingLoad();
        if (load != null && fault.objective().rto() != null) {
            return load.clause() + (load.remedy() == null ? "" : "; " + load.remedy());
        }
        if (shortfall != null) {
            return shortfall;
        }
        if (Permanence.lossGrows(fault) && fault.objective().rpoVerdict() == Verdict.UNKNOWN) {
            return "the data loss was still growing when the run ended";
        }
        return fault.rtoUnknown() == null ? fault.findings().whyUnverified() : fault.rtoUnknown();
    }

    /** Returns the harm of all faults to a system in service. */
    public FailureHarm harm() {
        return FailureHarm.of(ObservedOutages.of(faultsInService()));
    }

    /** Returns the downtime after a moment of the run; infinite if it had not ended. An earlier start does not count. */
    public double downtimeAfter(double moment) {
        return last.trial().away().stream()
                .mapToDouble(each -> Math.max(0, each.to() - Math.max(each.from(), moment)))
                .sum();
    }

    /** Returns the simulated transactions that took effect more than once. */
    public long duplicates() {
        return Math.max(
                DuplicateCommits.in(first.trial().result().workloads()), DuplicateCommits.in(result.workloads()));
    }

    /** Returns true if the database was restored from a backup that is older than the run. */
    public boolean fromBackup() {
        return last.backupAge().isPresent();
    }

    /** Returns the faults with the loss of a system in service, which fails just before its next backup completes. */
    public List<FaultResult> faultsInService() {
        List<FaultResult> faults = new ArrayList<>();
        for (FaultResult each : result.faults()) {
            if (fromBackup() && each.rpo().lost() > 0 && each.mistake() == null) {
                double age = last.backupAge().orElseThrow().maxSeconds();
                long lost = Math.max(each.rpo().lost(), Math.round(last.writesPerSecond() * age));
                double seconds = Math.max(age, each.rpo().seconds());
                faults.add(each.toBuilder()
                        .rpo(new RecoveryPoint(lost, 0, seconds, false, List.of(), 0, 0, seconds, 0))
                        .build()
                        .withExtents(each.downtime(), Extent.of(seconds, true)));
            } else {
                faults.add(each);
            }
        }
        return faults;
    }

    /** Returns the commits that a system in service loses on average, if it fails at a random time between two backups. */
    public long expectedLostCommits() {
        long lost =
                result.faults().stream().mapToLong(each -> each.rpo().lost()).sum();
        return lost > 0 && fromBackup()
                ? Math.round(
                        last.writesPerSecond() * last.backupAge().orElseThrow().meanSeconds())
                : lost;
    }
}
