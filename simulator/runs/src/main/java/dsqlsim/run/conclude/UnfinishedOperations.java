package dsqlsim.run.conclude;

import dsqlsim.report.FaultResult;
import dsqlsim.report.OpenQuestions;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the changes after the end of a run that can miss a limit, although no judged fault lists them as a threat.
 *
 * @param faults the faults with their pending changes, and without verdicts
 * @param alone false for a run of a study. A study follows each fault and operation until its objectives are known.
 */
record UnfinishedOperations(FinishedRun run, List<FaultResult> faults, boolean alone) {
    private static final String LONGER = "raise 'duration'";

    /** Returns true if the outage of a fault lasts until the end of the run. */
    static boolean isOpen(FaultResult fault) {
        return fault.rto().stream().anyMatch(each -> each.seconds() == null);
    }

    List<Doubt> doubts() {
        List<Doubt> doubts = new ArrayList<>();
        if (awaitsLossyTakeover()) {
            addLoss(doubts, "the replacement of the primary is unfinished, and can still discard commits");
        }
        if (!inOutage()
                && faults.stream().allMatch(each -> questions(each).threat().isEmpty())) {
            run.system().pending().plannedActions(false).stream()
                    .filter(each -> faults.isEmpty() || (alone && each.equals("restore")))
                    .findFirst()
                    .ifPresent(each -> doubts.add(harm("the run ended before the planned '" + each + "'")));
        }
        if (alone && !run.scenario().objectives().isEmpty()) {
            for (FaultResult fault : faults) {
                if (fault.objective() == null && questions(fault).threat().isPresent()) {
                    doubts.add(harm("no objective covers the outage that '" + fault.id() + "' can still cause"));
                }
            }
        }
        return doubts;
    }

    /** Returns true if a restore or a takeover can still discard commits, or make data available again. */
    boolean canChangeLoss() {
        return run.system().pending().awaitsRestore(inOutage()) || awaitsLossyTakeover();
    }

    private boolean inOutage() {
        return faults.stream().anyMatch(UnfinishedOperations::isOpen);
    }

    /**
     * Returns true if a server or a region that can lack commits is still to take over. Each step of a self-managed recovery can lead to
     * that. Without an outage, a planned failover is a threat of its fault.
     */
    private boolean awaitsLossyTakeover() {
        boolean planned =
                inOutage() && run.system().pending().plannedActions(true).contains("failover");
        boolean underWay = run.system().databaseDeadlines().stream()
                .filter(each -> each.kind() == DeadlineKind.RECOVERY_STEP)
                .anyMatch(each ->
                        run.architecture().selfOperated() || "aurora-global.failover-time".equals(each.setting()));
        return (planned || underWay) && run.system().hasUnsafeCommits();
    }

    /** A study judges its objectives in a longer run, but its expectations in this one. */
    private void addLoss(List<Doubt> doubts, String reason) {
        Doubt doubt = Doubt.of(WarningKind.UNFINISHED_OPERATION, reason, LONGER).about(MetricKind.DATA_LOSS);
        if (alone) {
            doubts.add(doubt);
            return;
        }
        run.scenario().expectations().stream()
                .filter(each -> each.kind() == MetricKind.DATA_LOSS && each.isUpperBound())
                .forEach(each -> doubts.add(doubt.aboutExpectation(each.text())));
    }

    private static Doubt harm(String reason) {
        return Doubt.of(WarningKind.UNFINISHED_OPERATION, reason, LONGER)
                .about(MetricKind.DOWNTIME, MetricKind.DATA_LOSS, MetricKind.AVAILABILITY);
    }

    private static OpenQuestions questions(FaultResult fault) {
        return fault.findings().questions();
    }
}
