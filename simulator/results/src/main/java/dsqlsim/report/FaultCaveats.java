package dsqlsim.report;

import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.vocabulary.MetricName;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules that follow from the facts of one fault. They are the same for its objective and for each expectation that covers it.
 * Rules that need the whole run are in {@code RunCaveatRules}.
 *
 * @param failureIntended true if the scenario expects an operation to fail, so that a rejection is what it tests
 */
public record FaultCaveats(FaultResult fault, RunRole role, boolean failureIntended) {

    /** Returns the evidence on one half of the fault's objective, without the doubts of the run. */
    public LimitEvidence ofObjective(Limit half) {
        FaultEvidence evidence = fault.findings().evidence();
        boolean rto = half.limitsDowntime();
        MeasuredRange range = rto ? evidence.rto() : evidence.rpo();
        double figure = rto ? range.most() : fault.dataLoss().seconds();
        return LimitEvidence.of(half, figure, range).with(on(half));
    }

    /** Returns the caveats of a limit whose period covers the fault. */
    public List<Caveat> on(Limit limit) {
        return switch (limit.kind()) {
            case DOWNTIME -> onDowntime(limit);
            case DATA_LOSS -> onLoss(limit);
            case RECOVERY_STEP,
                    AVAILABILITY,
                    UNCERTAIN_COMMITS,
                    THROUGHPUT,
                    LATENCY,
                    INTERNAL_WAIT,
                    ABORTS,
                    ANOMALIES,
                    CLUSTER_SIZE,
                    EVENTS,
                    COST,
                    SAFETY -> List.of();
        };
    }

    /** A load that fails without any fault verifies no downtime. Neither does a run after which service can still stop. */
    private List<Caveat> onDowntime(Limit limit) {
        FaultDetail facts = fault.findings();
        List<Caveat> caveats = new ArrayList<>();
        if (has(limit, EvidenceGap.ESTIMATED_RTO)) {
            caveats.add(Caveat.noVerdict(null));
        }
        if (verifiesNothing(limit)
                || facts.failingLoad() != null
                || has(limit, EvidenceGap.WAITED_FOR_REPAIR)
                || (isLastRun(limit) && facts.questions().threat().isPresent())) {
            caveats.add(Caveat.noPass(facts.whyUnverifiedBriefly()));
        }
        return caveats;
    }

    private List<Caveat> onLoss(Limit limit) {
        FaultDetail facts = fault.findings();
        List<Caveat> caveats = new ArrayList<>();
        if (has(limit, EvidenceGap.ESTIMATED_RPO)) {
            caveats.add(Caveat.noVerdict(null));
        }
        if (limit.name() == MetricName.DATA_AT_RISK) {
            addExposure(limit, caveats);
        }
        if (verifiesNothing(limit)) {
            caveats.add(Caveat.noPass(facts.whyUnverifiedBriefly()));
        }
        if (isLastRun(limit) && facts.questions().whyLossCanGrow() != null) {
            caveats.add(Caveat.noPass(facts.questions().whyLossCanGrow()));
        }
        boolean ofTimeSpan = limit.name() == MetricName.DATA_AT_RISK || limit.name() == MetricName.RPO;
        if (ofTimeSpan && limit.limitsHarm() && hasLoss(ExtentKind.AT_LEAST)) {
            caveats.add(Caveat.noPass("the loss can still grow; raise 'duration'"));
        }
        return caveats;
    }

    /** The data at risk includes the commits that the fault could have lost at another moment. */
    private void addExposure(Limit limit, List<Caveat> caveats) {
        FaultDetail facts = fault.findings();
        if ((facts.exposure() != null && !limit.holds(facts.exposure().seconds()))
                || hasLoss(ExtentKind.UNTIL_REPAIR)) {
            caveats.add(Caveat.miss(null));
        } else if (Double.isInfinite(facts.evidence().rpo().least())
                && facts.questions().awaitsRestore()) {
            // Without a working copy, only the end of the restore shows how much of the data returns.
            caveats.add(Caveat.noVerdict(null));
        }
    }

    private boolean hasLoss(ExtentKind kind) {
        return fault.findings().dataLoss() != null && fault.dataLoss().is(kind);
    }

    /** An expectation can cover several faults, so {@code UntestedFaults} decides whether one without effect matters to it. */
    private boolean verifiesNothing(Limit limit) {
        return (!limit.isExpectation() && isUntested())
                || (fault.findings().notCompleted() != null && !failureIntended)
                || has(limit, EvidenceGap.SHORT_WATCH)
                || has(limit, EvidenceGap.TRUNCATED_BACKLOG);
    }

    boolean isUntested() {
        return role == RunRole.ALONE
                && fault.noEffect() != null
                && !fault.findings().evidence().has(EvidenceGap.SPARED_SEED);
    }

    /** A study can judge an objective in a longer run, but it judges an expectation in the run as written. */
    private boolean isLastRun(Limit limit) {
        return role != RunRole.TRY_OF_STUDY || limit.isExpectation();
    }

    /** A fault stores the gaps of its objective. */
    private boolean has(Limit limit, EvidenceGap gap) {
        return !limit.isExpectation() && fault.findings().evidence().has(gap);
    }
}
