package dsqlsim.explore;

import dsqlsim.assess.FailureCell;
import dsqlsim.evidence.DuplicateBan;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.explore.generator.Draft;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.Verdict;
import dsqlsim.run.estimate.CopyDoubt;
import dsqlsim.run.estimate.CopyLimits;
import dsqlsim.run.scale.JudgedFaults;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Looks for a clear pass of a generated failure in the scale model. A pass is clear if it survives an assessment's tests of limits and
 * transaction types, and an estimate would not doubt it.
 */
final class TryScreen {
    /** The transactions per second of the copies. Chance can fill the small pools of the first, so that of an assessment follows. */
    private static final List<Double> RATES = List.of(40.0, ScaleModel.SCALED_RATE);

    /** A clear pass uses at most this part of each limit, which is the margin of an estimate. Data at risk counts as lost. */
    private static final double CLEAR_PART = 2.0 / 3;

    /** A copy is assumed to show some part of a longer stall. */
    private static final double MAX_STALL_SECONDS = 10;

    private final boolean enabled;

    /** By the rate and the text of the system, which a property can change for each try. Looked up, never iterated. */
    private final Map<String, ScaleModel> models = new ConcurrentHashMap<>();

    TryScreen(boolean enabled) {
        this.enabled = enabled;
    }

    /** Returns true if a failure is screened. Its own setting overrides that of its system. */
    boolean appliesTo(Scenario failure) {
        return failure.settings().overridden(Scenario.ESTIMATE) ? failure.isEstimate() : enabled;
    }

    /** A failure in the scale model. {@code factor} is the number of real transactions per simulated one. */
    record ScaledFailure(Scenario scenario, double factor) {}

    /** The last run of a failure's copies. Unless it passes clearly, the failure needs an exact run. */
    record CopyRun(FailureOutcome outcome, boolean passesClearly) {}

    /** Returns the copies of a failure, starting with the smallest. */
    List<ScaledFailure> copies(Draft draft, Scenario failure) {
        Draft system = draft.copy();
        List.of("faults", "operations", "seed", "duration").forEach(system::remove);
        Scenario restricting = failure.facing(failure.faults().stream()
                .filter(each -> !fitsEveryCopy(each, failure))
                .toList());
        List<ScaledFailure> copies = new ArrayList<>();
        double previous = Double.POSITIVE_INFINITY;
        for (double rate : RATES) {
            ScaleModel model = models.computeIfAbsent(
                            rate + system.text(), key -> ScaleModel.near(failure.facing(List.of()), rate))
                    .forFaultsOf(restricting);
            double factor = model.factor(RunFidelity.SCALED);
            if (model.effective(RunFidelity.SCALED) == RunFidelity.FULL || factor >= previous) {
                break;
            }
            previous = factor;
            copies.add(new ScaledFailure(model.apply(failure, RunFidelity.SCALED), factor));
        }
        return copies;
    }

    /** Runs the copies of a failure until one passes clearly, or a larger one would not. Returns empty if none can pass. */
    Optional<CopyRun> run(Draft draft, Scenario failure, boolean awaitsOperator) {
        Set<CopyDoubt> certain = CopyDoubt.before(failure);
        if (certain.contains(CopyDoubt.UNTRUSTED_FAULT) || hasRtoWithinAStall(failure)) {
            return Optional.empty();
        }
        CopyRun last = null;
        for (ScaledFailure copy : copies(draft, failure)) {
            if (copy.factor > 1 && !certain.isEmpty()) {
                continue;
            }
            // This also tests the copy's limits.
            FailureOutcome outcome = FailureCell.simulate(copy.scenario, awaitsOperator);
            RunSample sample = new DuplicateBan(copy.scenario).sample(outcome, copy.factor == 1);
            boolean roomy = sample.verdict() == Verdict.MET
                    && outcome.judged().verdict() == RunVerdict.MET
                    && sample.used() <= CLEAR_PART;
            CopyLimits limits = new CopyLimits(copy.scenario, outcome.last().trial());
            if (roomy
                    && !sample.needsFullSize()
                    && CopyDoubt.ofOnlyRun(limits, copy.factor).isEmpty()) {
                return Optional.of(new CopyRun(outcome, true));
            }
            last = new CopyRun(outcome, false);
            if (!roomy && !sample.queued()) {
                break;
            }
        }
        return Optional.ofNullable(last);
    }

    /**
     * Returns true if an RTO leaves no margin beyond a client's timeout. Requests on broken connections stall for that long, and whether
     * they are enough to form an outage can differ in any copy.
     */
    private static boolean hasRtoWithinAStall(Scenario failure) {
        double stallSeconds = failure.workloads().stream()
                .mapToDouble(each -> Math.min(each.timeoutNanos() / 1e9, MAX_STALL_SECONDS))
                .reduce(0, Math::max);
        return failure.faults().stream()
                .mapToDouble(each -> JudgedFaults.rtoNanos(failure, each) / 1e9)
                .anyMatch(rto -> rto >= 0 && CLEAR_PART * rto < stallSeconds + ScaleModel.SPARSE_ERROR_SECONDS);
    }

    /**
     * Returns true for further faults whose clear pass holds with sparse heartbeats, as {@code ScreenAgreementTest} shows. Packet loss is not
     * among them, because each lost heartbeat stalls the messages behind it.
     */
    private static boolean fitsEveryCopy(Fault fault, Scenario failure) {
        if (LatencyMargin.isFine(failure, fault)) {
            return false;
        }
        // With the default parameters, a clock that loses its synchronization stays within its error bound.
        boolean changedClocks = failure.settings().all().stream()
                .anyMatch(each -> each.overridden() && each.assumption().id().startsWith("clock."));
        return FaultTrait.FITS_EVERY_COPY.holdsFor(fault)
                && !(changedClocks && FaultTrait.AFFECTS_CLOCKS.holdsFor(fault));
    }
}
