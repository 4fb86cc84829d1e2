package dsqlsim.run.estimate;

import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.measure.plan.SampleWeights;
import dsqlsim.run.estimate.SampleWatch.RareType;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The effects that an estimate cannot show, however far its figures are from their limits.
 *
 * @param whyNoPass the reason why no objective and no expectation passes, as a clause; null without one
 * @param whyNoMiss the reason why no expectation fails; null without one
 * @param skippedTime true if a steady period was sampled
 * @param skippedChange true if service changed between two samples
 * @param skippedBacklog true if time was skipped while a fault held replication back
 * @param slowedSurge true if a surge met injected slowness, and no control run showed the latency of the surge alone
 */
record SampleGaps(
        @Nullable String whyNoPass,
        @Nullable String whyNoMiss,
        boolean skippedTime,
        boolean skippedChange,
        boolean skippedBacklog,
        boolean slowedSurge) {
    static final SampleGaps NONE = new SampleGaps(null, null, false, false, false, false);
    static final String SKIPPED_BACKLOG = "time was skipped while a fault held replication back";

    /** Reads the gaps of a finished run. {@code realLoadBudget} is the setting with which its load would not be scaled. */
    public static SampleGaps of(
            Scenario copy,
            SampleWatch watch,
            SampleWeights weights,
            boolean skippedChange,
            boolean sampled,
            String realLoadBudget) {
        Optional<String> untrusted = ScaleModel.untrustedFault(copy)
                .filter(each -> !copy.settings().scale().isReal())
                .map(each -> "a smaller load cannot pass the fault " + each.id() + " (--set " + realLoadBudget
                        + " would simulate the real load)");
        List<RareType> rare = watch.rareTypes(weights);
        boolean backlog = watch.skippedBacklog(weights);
        String whyNoPass = firstReason(rare);
        if (watch.fillsReplication && !weights.periods().isEmpty()) {
            whyNoPass = "time was skipped while the writes almost filled the capacity of replication";
        } else if (watch.waitsForReplication && backlog) {
            whyNoPass = SKIPPED_BACKLOG;
        }
        return new SampleGaps(
                untrusted.orElse(whyNoPass),
                firstReason(rare.stream().filter(RareType::occurred).toList()),
                !weights.periods().isEmpty(),
                skippedChange,
                backlog,
                sampled && hasSlowedSurge(copy.faults()));
    }

    private static boolean hasSlowedSurge(List<Fault> faults) {
        return faults.stream()
                .filter(each -> FaultTrait.INJECTS_SLOWNESS.holdsFor(each) && !FaultTrait.MILD.holdsFor(each))
                .anyMatch(slow -> faults.stream()
                        .anyMatch(surge -> FaultTrait.SURGE.holdsFor(surge)
                                && (slow.lasts()
                                        || slow.count() > 1
                                        || surge.atNanos() - slow.atNanos() < slow.forNanos())));
    }

    private static @Nullable String firstReason(List<RareType> rare) {
        return rare.isEmpty()
                ? null
                : "the samples have too few transactions of " + rare.get(0).name();
    }
}
