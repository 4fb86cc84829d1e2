package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.report.Caveat;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.FaultCaveats;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitEvidence;
import dsqlsim.report.RunRole;
import dsqlsim.report.Verdict;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules that need the whole run to qualify an expectation. {@link FaultCaveats} has the rules of a single fault, and
 * {@link RunDoubts} collects the doubts.
 */
final class RunCaveatRules {
    /** A scenario that expects one of these events tests the failure of an operation on purpose. */
    private static final List<String> FAILURE_EVENTS = List.of(
            EventTypes.OPERATION_REFUSED,
            EventTypes.SWITCHOVER_ABANDONED,
            EventTypes.UPGRADE_ROLLED_BACK,
            EventTypes.BLUE_GREEN_ROLLED_BACK);

    private final FinishedRun run;
    private final List<FaultResult> faults;
    private final RunRole role;
    private final @Nullable CostEstimate cost;
    private final boolean failureIntended;

    /** {@code measured} has the figures of all expectations. */
    RunCaveatRules(
            FinishedRun run,
            List<FaultResult> faults,
            RunRole role,
            @Nullable CostEstimate cost,
            List<LimitEvidence> measured) {
        this.run = run;
        this.faults = faults;
        this.role = role;
        this.cost = cost;
        failureIntended = measured.stream()
                .filter(each -> each.value() != null && each.value() > 0)
                .anyMatch(each -> each.limit().metric().arguments().stream().anyMatch(FAILURE_EVENTS::contains));
    }

    /** Returns the evidence with the caveats of all rules. Their order decides only which reason is shown. */
    LimitEvidence addTo(LimitEvidence evidence) {
        Limit limit = evidence.limit();
        List<Caveat> caveats = new ArrayList<>();
        ofKind(evidence).ifPresent(caveats::add);
        for (FaultResult fault : faults) {
            // The fault that an operation responds to shows what its failure cost.
            boolean response = fault.rto().isEmpty() && fault.rtoUnknown() == null;
            if (limit.period().covers(fault.id()) && !(response && limit.kind() == MetricKind.DOWNTIME)) {
                caveats.addAll(new FaultCaveats(fault, role, failureIntended || response).on(limit));
            }
            if (limit.ofState()
                    && fault.id().equals(limit.period().fault())
                    && !fault.findings().questions().pending().isEmpty()) {
                caveats.add(Caveat.noPass("a pending change can end that state; raise 'duration'"));
            }
        }
        if (role == RunRole.ALONE) {
            boolean confirmed = limit.limitsHarm() && !new CertainLimits(run, faults).contains(limit);
            new UntestedFaults(run, faults, failureIntended, confirmed)
                    .on(limit.period())
                    .ifPresent(caveats::add);
        }
        return evidence.with(caveats);
    }

    private Optional<Caveat> ofKind(LimitEvidence evidence) {
        return switch (evidence.limit().kind()) {
            case DATA_LOSS -> unfinishedRecovery(evidence);
            case COST -> unstatedSize(evidence.limit());
            case AVAILABILITY -> drainingAllowance();
            case LATENCY ->
                evidence.limit().name() == MetricName.LATENCY_TRANSACTION
                        ? fillingPool(evidence.limit()).or(this::drainingAllowance)
                        : Optional.empty();
            case DOWNTIME,
                    RECOVERY_STEP,
                    UNCERTAIN_COMMITS,
                    THROUGHPUT,
                    INTERNAL_WAIT,
                    ABORTS,
                    ANOMALIES,
                    CLUSTER_SIZE,
                    EVENTS,
                    SAFETY -> Optional.empty();
        };
    }

    /** The end of a recovery can meet a missed limit on loss: data returns, or the loss grows to a lower bound. */
    private Optional<Caveat> unfinishedRecovery(LimitEvidence evidence) {
        Limit limit = evidence.limit();
        Double value = evidence.value();
        boolean reversible = evidence.verdict() == Verdict.MISSED
                && (value == null || (value <= limit.bound() && (limit.holds(limit.bound()) || !limit.isUpperBound())));
        return reversible
                        && !run.isDriven()
                        && new UnfinishedOperations(run, faults, role == RunRole.ALONE).canChangeLoss()
                ? Optional.of(Caveat.noVerdict("the recovery is unfinished"))
                : Optional.empty();
    }

    /** One size of the instances can meet a limit on the cost that another size misses. */
    private Optional<Caveat> unstatedSize(Limit limit) {
        if (cost == null || cost.leastTotal() == null || limit.holds(cost.leastTotal()) == limit.holds(cost.total())) {
            return Optional.empty();
        }
        return Optional.of(Caveat.noVerdict(cost.leastSize() + " would carry the load for "
                + Figures.value(cost.leastTotal(), "USD") + ". State your size as engine.capacity"));
    }

    /** Clients that outnumber their connections show their normal latency only once the pool is full. */
    private Optional<Caveat> fillingPool(Limit limit) {
        return limit.ofState()
                        && limit.period().is(PeriodType.BEFORE)
                        && run.recorder()
                                .clients
                                .endedInFirstQueue(limit.metric().arguments().getFirst())
                ? Optional.of(Caveat.noVerdict("the pool was still filling; "
                        + (faults.isEmpty() ? "raise 'duration'" : "let the first fault begin later")))
                : Optional.empty();
    }

    /** Without a fault, no pending change says that new connections are using up DSQL's burst allowance. */
    private Optional<Caveat> drainingAllowance() {
        return faults.isEmpty() && run.architecture().family() == Family.DSQL
                ? new ConnectionWarnings(run).draining().stream().findFirst().map(each -> Caveat.noPass(each.clause()))
                : Optional.empty();
    }
}
