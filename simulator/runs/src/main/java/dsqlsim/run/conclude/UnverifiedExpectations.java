package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.FaultDetail;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.Scenario.Expectation;
import dsqlsim.text.Figures;
import dsqlsim.txn.Deadline;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.LimitKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the expectations that a finished run cannot verify, although their values may comply. */
final class UnverifiedExpectations {
    private static final List<String> DOWNTIME_METRICS = List.of("rto", "endpoint-rto");

    /** A scenario that expects one of these events tests the failure of an operation on purpose. */
    private static final List<String> FAILURE_EVENTS = List.of(
            EventTypes.OPERATION_REFUSED,
            EventTypes.SWITCHOVER_ABANDONED,
            EventTypes.UPGRADE_ROLLED_BACK,
            EventTypes.BLUE_GREEN_ROLLED_BACK);

    private final FinishedRun run;
    private final @Nullable CostEstimate cost;

    UnverifiedExpectations(FinishedRun run, @Nullable CostEstimate cost) {
        this.run = run;
        this.cost = cost;
    }

    /**
     * Withholds the verdict of each expectation on downtime or loss that covers a fault which verifies nothing. In a run that stands
     * alone, it does the same for every expectation that rests only on faults which were not tested.
     */
    List<ExpectationResult> withhold(List<ExpectationResult> measured, List<FaultResult> faults, boolean standsAlone) {
        List<Expectation> stated = run.scenario().expectations();
        boolean intended = false;
        for (int i = 0; i < stated.size(); i++) {
            Double count = measured.get(i).value();
            intended |= count != null
                    && count > 0
                    && stated.get(i).arguments().stream().anyMatch(FAILURE_EVENTS::contains);
        }
        UntestedFaults untested = new UntestedFaults(run, faults, intended);
        List<ExpectationResult> judged = new ArrayList<>();
        for (int i = 0; i < stated.size(); i++) {
            if (!run.isDriven()
                    && isReversible(stated.get(i), measured.get(i))
                    && new UnfinishedOperations(run, faults, standsAlone).canChangeLoss()) {
                judged.add(VerdictRules.undecided(measured.get(i), "the recovery is unfinished", null));
                continue;
            }
            if (dependsOnSize(stated.get(i))) {
                judged.add(VerdictRules.undecided(
                        measured.get(i),
                        cost.leastSize() + " would carry the load for " + Figures.value(cost.leastTotal(), "USD")
                                + ". State your size as engine.capacity",
                        null));
                continue;
            }
            String reason = whyUnverified(stated.get(i), faults, intended);
            ExpectationDoubt doubt = reason == null ? ExpectationDoubt.UNTESTED_FAULT : null;
            if (reason == null && standsAlone) {
                reason = untested.whyUnverified(stated.get(i).phase()).orElse(null);
            }
            judged.add(reason == null ? measured.get(i) : VerdictRules.unverified(measured.get(i), reason, doubt));
        }
        return judged;
    }

    /** Returns true for a limit on the cost that one size of the instances meets, and another misses. */
    private boolean dependsOnSize(Expectation limit) {
        return "cost".equals(limit.metric())
                && cost != null
                && cost.leastTotal() != null
                && limit.comparator().holds(cost.leastTotal(), limit.value())
                        != limit.comparator().holds(cost.total(), limit.value());
    }

    /** Returns true for a missed limit on loss that the end of a recovery can meet: data returns, or the loss grows to a lower limit. */
    private static boolean isReversible(Expectation limit, ExpectationResult result) {
        if (result.verdict() != Verdict.MISSED || LimitKind.ofMetric(limit.metric()) != LimitKind.DATA_LOSS) {
            return false;
        }
        return result.value() == null
                || (result.value() <= limit.value()
                        && (limit.comparator().holds(limit.value(), limit.value())
                                || limit.comparator().holds(Double.POSITIVE_INFINITY, limit.value())));
    }

    private static boolean covers(Expectation expectation, FaultResult fault) {
        return expectation.phase().equals(Expectation.WHOLE)
                || expectation.phase().equals(fault.id());
    }

    private String whyUnverified(Expectation expectation, List<FaultResult> faults, boolean failureIntended) {
        if (faults.isEmpty()
                && expectation.metric().startsWith("availability")
                && run.architecture().family() == Family.DSQL) {
            return new ConnectionWarnings(run)
                    .draining().stream().map(Deadline::clause).findFirst().orElse(null);
        }
        boolean downtime = DOWNTIME_METRICS.contains(expectation.metric());
        boolean loss = LimitKind.ofMetric(expectation.metric()) == LimitKind.DATA_LOSS;
        for (FaultResult fault : faults) {
            // The fault that an operation responds to shows what its failure cost.
            boolean response = fault.rto().isEmpty() && fault.rtoUnknown() == null;
            FaultDetail detail = fault.findings();
            boolean failed = detail.notCompleted() != null && !failureIntended && (downtime || loss);
            if (covers(expectation, fault)
                    && !response
                    && (failed
                            || (downtime
                                    && (detail.failingLoad() != null
                                            || detail.questions().threat().isPresent())))) {
                return detail.whyUnverifiedBriefly();
            }
            if (loss && covers(expectation, fault) && detail.questions().whyLossCanGrow() != null) {
                return detail.questions().whyLossCanGrow();
            }
        }
        return null;
    }
}
