package dsqlsim.run.conclude;

import dsqlsim.application.ApplicationTier;
import dsqlsim.diagnosis.FaultCategory;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.OpenQuestions;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.run.drive.ServiceThreats;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.txn.Deadline.Threat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds the pending changes of a finished run to the faults that they concern. */
record FaultDeadlines(FinishedRun run, List<Deadline> pending) {
    /** A sufficient run continues for this long after a deadline and the RTO objective. */
    private static final long CONFIRMATION_SECONDS = 60;

    List<FaultResult> addTo(List<FaultResult> faults) {
        List<FaultResult> all = new ArrayList<>();
        for (FaultResult fault : faults) {
            boolean open = UnfinishedOperations.isOpen(fault);
            List<Deadline> own = pending.stream()
                    .filter(each -> open
                            ? isInformative(each, fault)
                            : (each.threatens() && answersFor(fault, each, faults))
                                    || (fault.downtime().kind() != ExtentKind.MEASURED && isUnderWay(each)))
                    .map(each -> open ? each.threatening(Threat.NONE) : each)
                    .toList();
            Set<PendingChange> changes = new LinkedHashSet<>();
            own.forEach(each -> changes.add(change(each, fault)));
            if (open) {
                plannedRestore(fault).ifPresent(each -> changes.add(change(each, fault)));
            }
            OpenQuestions questions = fault.findings().questions().awaiting(List.copyOf(changes));
            all.add(fault.withDetail(detail -> detail.open(questions)));
        }
        return all;
    }

    /** Returns the next step of a response that leads to a restore. A self-managed database without a working copy needs no order. */
    private Optional<Deadline> plannedRestore(FaultResult fault) {
        boolean ordered = run.system().pending().plannedActions(true).contains("restore");
        boolean rebuilds = run.architecture().selfOperated() && fault.rpo().allUnavailable();
        return pending.stream()
                .filter(each -> switch (each.kind()) {
                    case OPERATION, ALARM_ACTION -> ordered;
                    case RECOVERY_STEP -> rebuilds;
                    default -> false;
                })
                .min(Comparator.comparingLong(Deadline::dueNanos))
                .map(each -> Deadline.at(DeadlineKind.RESTORE, "", null, each.dueNanos()));
    }

    /** Returns true for a gradual step, during which some requests succeed although the recovery is not complete. */
    private boolean isUnderWay(Deadline step) {
        return step.kind() == DeadlineKind.RECOVERY_STEP && step.dueNanos() == run.endNanos();
    }

    /** Returns true for a change that can end an open outage. Some timers run after every fault, and say nothing about it. */
    private boolean isInformative(Deadline deadline, FaultResult fault) {
        ApplicationTier application = run.system().application();
        return switch (deadline.kind()) {
            case CLIENT_TIMEOUT, CONNECTION_LIFETIME, ROUTING, ALARM -> false;
            case ALARM_ACTION -> deadline.setting() != null;
            case APPLICATION -> application.hasStandby() || !application.isDown();
            case RECOVERY ->
                deadline.dueNanos() > run.endNanos()
                        || run.system().pending().changedRecently()
                        || FaultCategory.isMaintenance(fault);
            default -> !deadline.threatens();
        };
    }

    /** A threat that outlives every fault belongs to the latest one. An operator's response has no downtime of its own. */
    private boolean answersFor(FaultResult fault, Deadline threat, List<FaultResult> faults) {
        if (threat.kind() == DeadlineKind.RESTORE
                && (fault.leavesDamage() || !fault.downtime().is(ExtentKind.MEASURED))) {
            return false; // This fault waits for the restore, so it passes nothing yet.
        }
        List<FaultResult> causes = faults.stream()
                .filter(each -> each.noEffect() == null && !each.rto().isEmpty())
                .toList();
        List<FaultResult> active = causes.stream()
                .filter(each -> run.faults().active().stream()
                        .anyMatch(one ->
                                one.fault == run.faults().indexOf(each.id()) && ServiceThreats.answersFor(one, threat)))
                .toList();
        boolean outlives = threat.threat() == Threat.DESPITE_REPAIR
                || (threat.kind() == DeadlineKind.CONNECTION_BURST
                        && run.faults().active().isEmpty());
        return active.isEmpty() && outlives
                ? causes.stream()
                        .max(Comparator.comparingDouble(FaultResult::at))
                        .filter(fault::equals)
                        .isPresent()
                : active.contains(fault);
    }

    private PendingChange change(Deadline deadline, FaultResult fault) {
        double due = deadline.dueNanos() / 1e9;
        double rto = run.scenario().downtimeLimits(fault).stream()
                .mapToDouble(Limit::bound)
                .reduce(0, Math::max);
        return new PendingChange(
                deadline.kind().id(),
                deadline.clause(),
                deadline.setting(),
                deadline.threatens() || deadline.dueNanos() > run.endNanos() ? (Double) due : null,
                deadline.threatens() ? (Long) (10 * (long) Math.ceil((due + rto) / 10) + CONFIRMATION_SECONDS) : null);
    }
}
