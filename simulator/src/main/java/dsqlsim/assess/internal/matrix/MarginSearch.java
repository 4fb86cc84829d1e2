package dsqlsim.assess.internal.matrix;

import dsqlsim.assess.internal.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.failure.internal.RunRequest;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.AssessmentResult.ParameterMargin;
import dsqlsim.run.internal.Variation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleFunction;

/**
 * Raises one input of a passing target until its objective is missed.
 *
 * <p>The search uses the seed of the target's worst run. A limit far beyond the plausible values stays an estimate.
 * New seeds confirm any other by the rule of a verdict, and none of them may miss.
 * A limit at which just 95 % of the runs pass would be marginal when the user tries it.
 */
public final class MarginSearch {
    /** From this multiple of the plausible maximum on, the exact limit changes no decision. */
    static final double BEYOND_PLAUSIBLE = 2;

    private static final int MAX_PROBES = 10;

    /** The number of values that new seeds may reject before the search gives up its margin. */
    private static final int MAX_CONFIRMATIONS = 8;

    /** The search ends when the smallest failing value is within this factor of the largest passing one. */
    private static final double RESOLUTION = 1.06;

    /** An input has an effect if at least this share of its increase is added to the outage or the loss. */
    private static final double EFFECTIVE_SHARE = 0.05;

    /**
     * An input that adds to the outage or the data loss, roughly second for second.
     *
     * @param assumed its value in the assessment, in seconds; the median if it is random
     * @param plausible the upper end of its plausible range
     * @param ceiling the largest value that is worth a run
     * @param settings gives the settings for a value
     */
    public record MarginInput(
            String id,
            ObjectivePart part,
            double assumed,
            double plausible,
            double ceiling,
            DoubleFunction<Map<String, String>> settings) {}

    /**
     * The end of a search.
     *
     * @param limit the largest value that passed
     * @param atLimit the runs with that value
     * @param reversed true if a larger value failed
     * @param estimated true if no new seeds confirmed the limit
     */
    public record FoundMargin(
            MarginInput input, double limit, TargetTrial atLimit, boolean reversed, boolean estimated) {
        public ParameterMargin written(String path) {
            List<String> coupled = input.settings.apply(limit).keySet().stream()
                    .filter(each -> !each.equals(input.id)
                            && Variation.coupled(input.id).contains(each))
                    .toList();
            return new ParameterMargin(
                    atLimit.system().architecture().name(),
                    atLimit.row().name(),
                    input.id,
                    coupled,
                    Ledger.find(input.id).orElseThrow().note().replaceFirst("\\.( .*)?$", ""),
                    input.assumed,
                    limit,
                    reversed,
                    input.plausible,
                    path,
                    estimated);
        }
    }

    /** A value of the input, and the outage or loss that it gave; infinite if the outage outlasted the run. */
    private record MarginProbe(double value, double harm) {}

    private final Trials trials;
    private final TargetTrial trial;
    private final MarginInput input;
    private final double objective;
    private MarginProbe passed;
    private MarginProbe failed = new MarginProbe(Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY);

    /** Searches with one seed. {@link #found} completes the search. */
    MarginSearch(Trials trials, TargetTrial trial, MarginInput input) {
        this.trials = trials;
        this.trial = trial;
        this.input = input;
        this.objective = input.part == ObjectivePart.RTO
                ? trial.row().rtoSeconds()
                : trial.row().rpoSeconds();
        this.passed = new MarginProbe(input.assumed, harm(trial.measured()));
        for (int probe = 0;
                probe < MAX_PROBES && failed.value > RESOLUTION * passed.value && passed.value < input.ceiling;
                probe++) {
            double value = Math.min(input.ceiling, next());
            Optional<SystemTarget> changed = trial.place().with(input.settings.apply(value));
            if (changed.isEmpty()) {
                break;
            }
            RunRequest request = changed.get().request(trial.shown().number()).in(trial.lowestFidelity());
            CellMeasurement measured =
                    trials.run(changed.get(), request.unwatched()).measured();
            if (!measured.passes()) {
                failed = new MarginProbe(value, harm(measured));
                continue;
            }
            passed = new MarginProbe(value, harm(measured));
            if (!hasEffect()) {
                break;
            }
        }
    }

    private double harm(CellMeasurement measured) {
        return input.part == ObjectivePart.RTO ? measured.outage().seconds() : measured.harm(ObjectivePart.RPO);
    }

    /** Returns true if some value missed the objective. */
    boolean isReversed() {
        return Double.isFinite(failed.value);
    }

    /** Returns false if the input changed nothing, for example because the file replaces its default. */
    boolean hasEffect() {
        return isReversed() || passed.harm - harm(trial.measured()) > EFFECTIVE_SHARE * (passed.value - input.assumed);
    }

    /**
     * Returns a value just below the predicted limit, at a useful distance from both known values. Until a value fails, the input is taken to
     * add second for second. After that, the search interpolates.
     */
    private double next() {
        double value = (passed.value + failed.value) / 2;
        if (!isReversed()) {
            value = 0.975 * (passed.value + objective - passed.harm);
        } else if (Double.isFinite(failed.harm) && failed.harm > objective) {
            value = 0.975
                    * (passed.value
                            + (objective - passed.harm) * (failed.value - passed.value) / (failed.harm - passed.harm));
        }
        value = Math.min(Math.max(value, 1.05 * passed.value), failed.value / 1.05);
        return value >= input.ceiling ? input.ceiling : rounded(value);
    }

    private static double rounded(double seconds) {
        return Double.parseDouble(new BigDecimal(seconds, new MathContext(3)).toPlainString());
    }

    /** Returns the margin. An estimate must pass with the real utilizations, and leave room for the spread between the verdict's seeds. */
    FoundMargin found() {
        if (passed.value < BEYOND_PLAUSIBLE * input.plausible) {
            return confirmed();
        }
        List<Double> harms = trial.runs().stream()
                .map(each -> harm(each.measured()))
                .sorted()
                .toList();
        double spread = harms.get(harms.size() - 1) - harms.get(0);
        return trial.place()
                .with(input.settings.apply(passed.value))
                .map(each -> trials.repeated(each, trial))
                .filter(each -> each.databasePasses() && harm(each.measured()) + spread <= objective)
                .map(each -> new FoundMargin(input, passed.value, each, isReversed(), true))
                .orElseGet(this::confirmed);
    }

    /** Lowers the limit until new seeds pass with it. Without such a value, the limit is the assumed one. */
    private FoundMargin confirmed() {
        boolean reversed = isReversed();
        double value = passed.value;
        for (int round = 0; round < MAX_CONFIRMATIONS && value > input.assumed; round++) {
            Optional<TargetTrial> tried = trial.place()
                    .with(input.settings.apply(value))
                    .map(each -> trials.withNewSeeds(each, trial.lowestFidelity()));
            if (tried.isPresent() && tried.get().databasePasses()) {
                return new FoundMargin(input, value, tried.get(), reversed, false);
            }
            reversed = true;
            double excess = tried.map(each -> harm(each.measured()) - objective).orElse(0.0);
            // A long tail can exceed the objective by more than the whole margin, and says nothing about the limit.
            double step = Math.min(excess, (value - input.assumed) / 2);
            value = rounded(Math.min(value / RESOLUTION, value - 1.1 * step));
        }
        return new FoundMargin(input, input.assumed, trial, reversed, false);
    }
}
