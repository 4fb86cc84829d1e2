package dsqlsim.run.conclude;

import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.FaultTraits;
import dsqlsim.measure.ResultBuilder;
import dsqlsim.measure.counts.Period;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.FaultDetail.OperationOutcome;
import dsqlsim.report.FaultEvidence;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.FaultWindow;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.MistakeResult;
import dsqlsim.report.RpoExposure;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.drive.OperationProblem;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.EventTypes;
import java.util.Optional;

/** Adds the facts of a finished run that limit what the measurements of a fault prove. {@link VerdictRules#faults} weighs them. */
final class FaultFacts {
    private static final double SAME_MOMENT_SECONDS = 1e-6;

    /** Service must work for this long before a repair that it does not wait for. */
    private static final long BACK_BEFORE_REPAIR_NANOS = 5_000_000_000L;

    /** The repair can disturb the requests of this last period before it. */
    private static final long DISTURBED_NANOS = 1_000_000_000L;

    private final FinishedRun run;
    private final Scenario scenario;
    private final ResultBuilder builder;

    FaultFacts(FinishedRun run, ResultBuilder builder) {
        this.run = run;
        this.scenario = run.scenario();
        this.builder = builder;
        run.faults().exposures.finish(run.endNanos());
    }

    /** Returns an injected fault with its exposure, the state of its mistake, and the reason if it did not act or complete. */
    FaultResult addTo(FaultResult measured) {
        int index = run.faults().indexOf(measured.id());
        FaultResult fault = withIdleness(
                index,
                run.system().restores() == null
                        ? measured
                        : measured.withMistake(run.system().restores().result(measured.id())));
        FailingLoad failing =
                new PoolFindings(run, builder).advised(fault.findings().failingLoad());
        FaultResult whole = withExtents(withProblem(fault, problem(index, fault))
                .withDetail(detail -> detail.exposure(exposure(index, fault))
                        .failingLoad(failing)
                        .plannedEnd(plannedEnd(index, fault))));
        if (index < 0) {
            return whole;
        }
        Fault stated = scenario.faults().get(index);
        boolean spared = whole.noEffect() != null && UntestedFaults.isTestedByOtherRuns(run, stated, true, true);
        return withRepair(stated, spared ? whole.withGap(EvidenceGap.SPARED_SEED) : whole);
    }

    /** Applies the key {@code recover} of a fault's objective. */
    private FaultResult withRepair(Fault stated, FaultResult fault) {
        long repairNanos = Math.round(fault.at() * 1e9) + stated.forNanos();
        return scenario.recoverOf(stated)
                .map(recover -> switch (recover) {
                    case AFTER_REPAIR -> countedFrom(repairNanos, fault);
                    case BEFORE_REPAIR -> withWaitFor(repairNanos, fault);
                })
                .orElse(fault);
    }

    /** Leaves out the downtime before the repair. A run that ends before the repair proves none. */
    private FaultResult countedFrom(long repairNanos, FaultResult fault) {
        double after = builder.downtimeWithin(fault.id(), new Period(repairNanos, run.endNanos()));
        boolean ended = fault.healed() != null && fault.downtime().is(ExtentKind.MEASURED);
        Extent downtime = fault.downtime().is(ExtentKind.UNTIL_REPAIR)
                ? fault.downtime()
                : Extent.of(Math.min(after, fault.downtime().seconds()), ended);
        FaultResult counted =
                fault.withDetail(detail -> detail.downtime(downtime).rtoFrom(repairNanos / 1e9));
        FaultEvidence evidence = fault.findings().evidence();
        if (evidence == null || downtime.is(ExtentKind.UNTIL_REPAIR)) {
            return counted;
        }
        double least = Math.min(after, evidence.rto().least());
        MeasuredRange range = ended && Double.isFinite(evidence.rto().most())
                ? MeasuredRange.exactly(least)
                : MeasuredRange.atLeast(least);
        return counted.withDetail(detail -> detail.evidence(evidence.withRto(range)));
    }

    /** The scenario chose the time of the repair, so an outage that the repair ended does not show how long a recovery takes. */
    private FaultResult withWaitFor(long repairNanos, FaultResult fault) {
        long from = repairNanos - BACK_BEFORE_REPAIR_NANOS;
        // A shorter fault leaves no time to show a recovery, so any outage may have waited for its repair.
        Period last = new Period(from, from <= fault.at() * 1e9 ? run.endNanos() : repairNanos - DISTURBED_NANOS);
        if (fault.healed() == null || builder.downtimeWithin(fault.id(), last) == 0) {
            return fault;
        }
        Extent downtime = fault.downtime();
        return fault.withGap(EvidenceGap.WAITED_FOR_REPAIR)
                .withExtents(downtime.is(ExtentKind.MEASURED) ? downtime.untilRepair() : downtime, fault.dataLoss());
    }

    /** Returns an operation that was rejected at once. */
    FaultResult addToRejected(FaultResult operation) {
        OperationProblem unlisted = new OperationProblem(
                operation.kind(),
                operation.at(),
                OperationOutcome.REJECTED,
                "the truncated event list lacks the reason");
        return neverStarted(
                operation, failedOrder(operation.kind(), operation.at()).orElse(unlisted));
    }

    /** Marks a fault that did nothing. Maintenance can be rejected, and any other fault can have no effect. */
    private FaultResult withIdleness(int index, FaultResult fault) {
        if (index < 0 || showsHarm(fault)) {
            return fault;
        }
        Optional<OperationProblem> rejection = run.faults().maintenance.rejection(index);
        if (rejection.isPresent()) {
            return neverStarted(fault, rejection.get());
        }
        return fault.rpo().seconds() != null && fault.rpo().seconds() > 0
                ? fault
                : run.faults().idleReason(index).map(fault::withoutEffect).orElse(fault);
    }

    /**
     * Returns true if the window of a fault has lost commits, or downtime that no objective allows. Such figures stay with the fault,
     * because no other fault may report them.
     */
    private static boolean showsHarm(FaultResult fault) {
        boolean outage = fault.rto().stream().anyMatch(each -> each.seconds() == null || each.seconds() != 0);
        ObjectiveResult limits = fault.objective();
        if (limits == null || fault.rpo().lost() > 0) {
            return outage || fault.rpo().lost() > 0;
        }
        MeasuredRange rto = fault.findings().evidence().rto();
        boolean allowed = limits.rto() != null && rto.most() <= limits.rto();
        return (outage && !allowed)
                || (limits.rto() != null && rto.least() > limits.rto())
                || (limits.rpo() != null && fault.findings().evidence().rpo().least() > limits.rpo());
    }

    /** The zero downtime of an operation that never started is no RTO. */
    private static FaultResult neverStarted(FaultResult fault, OperationProblem rejection) {
        return withProblem(fault.toBuilder().rtoUnknown(rejection.clause()).build(), Optional.of(rejection))
                .withDetail(detail -> detail.downtime(Extent.of(0, false))
                        .dataLoss(fault.dataLoss())
                        .open(null)
                        .observed(null));
    }

    private static FaultResult withProblem(FaultResult fault, Optional<OperationProblem> problem) {
        return problem.map(each -> fault.withDetail(
                        detail -> detail.notCompleted(each.clause()).operation(each.outcome())))
                .orElse(fault);
    }

    /** States the downtime and the data loss with their kinds. The data loss is the greater of the RPO and the exposure. */
    private FaultResult withExtents(FaultResult fault) {
        RpoExposure exposure = fault.findings().exposure();
        boolean diverges = fault.healed() == null
                && run.faults().exposures.diverges()
                && exposure != null
                && exposure.cause().equals(RpoExposure.WRITE_CONFLICTS);
        boolean ended = fault.dataLoss().is(ExtentKind.MEASURED) && !diverges;
        Extent loss = Extent.of(fault.withExtents(null, null).dataLoss().seconds(), ended);
        boolean damaged = fault.leavesDamage() && !fault.mistake().state().equals(MistakeResult.RESTORING);
        return damaged
                ? fault.withExtents(fault.downtime().untilRepair(), loss.untilRepair())
                : fault.withExtents(fault.downtime(), loss);
    }

    /** Returns the second at which a fault that outlasted the run was to end; null if it ended, or is permanent. */
    private Double plannedEnd(int index, FaultResult measured) {
        if (index < 0
                || measured.healed() != null
                || scenario.faults().get(index).lasts()) {
            return null;
        }
        double last = measured.windows().stream().map(FaultWindow::at).reduce(measured.at(), Math::max);
        return last + scenario.faults().get(index).forNanos() / 1e9;
    }

    private RpoExposure exposure(int index, FaultResult measured) {
        if (run.recorder().audit().examined() == 0) {
            return null;
        }
        RpoExposure ofRestore = run.system().restores() == null || index < 0
                ? null
                : run.system().restores().exposure(index, measured.rpo().seconds());
        return RpoExposure.greater(run.faults().exposures.of(index, measured.kind()), ofRestore);
    }

    private Optional<OperationProblem> problem(int index, FaultResult measured) {
        if (index < 0) {
            return failedOrder(measured.kind(), measured.at());
        }
        Fault fault = scenario.faults().get(index);
        return FaultTrait.ORDER.holdsFor(fault)
                ? failedOrder(measured.kind(), measured.at() + FaultTraits.decisionNanos(fault.action()) / 1e9)
                : run.faults().maintenance.problem(index);
    }

    /** Returns the problem if the order that an operator gave at a time was rejected, or began a switchover that was abandoned. */
    private Optional<OperationProblem> failedOrder(String action, double orderedAt) {
        boolean switching = false;
        for (SystemEvent event : builder.events()) {
            boolean now = Math.abs(event.at() - orderedAt) < SAME_MOMENT_SECONDS;
            if (now
                    && event.type().equals(EventTypes.OPERATION_REFUSED)
                    && event.subject().startsWith(action)) {
                return Optional.of(new OperationProblem(action, orderedAt, OperationOutcome.REJECTED, event.detail()));
            }
            if (event.type().equals(EventTypes.SWITCHOVER_ORDERED)) {
                switching = now
                        && (action.equals("switchover") || run.architecture().selfOperated());
            } else if (switching && event.type().equals(EventTypes.SWITCHOVER_ABANDONED)) {
                String successor = run.architecture().selfOperated() ? "standby" : "secondary region";
                String cause = "the " + successor + " did not catch up in time";
                return Optional.of(new OperationProblem(action, orderedAt, OperationOutcome.ABANDONED, cause));
            }
        }
        return Optional.empty();
    }
}
