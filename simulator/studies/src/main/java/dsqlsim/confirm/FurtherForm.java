package dsqlsim.confirm;

import dsqlsim.metric.Metric;
import dsqlsim.metric.MetricCatalog;
import dsqlsim.report.Confirmation;
import dsqlsim.report.Limit;
import dsqlsim.report.StatedLimit;
import dsqlsim.run.BriefScenario;
import dsqlsim.run.conclude.RunLimits;
import dsqlsim.run.estimate.CopyDoubt;
import dsqlsim.run.estimate.ShortCopy;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.RareDelay;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * One way to make the further runs of a scenario. {@link #all} lists the ways that the existing rules of copies trust.
 *
 * @param copy true if one close or doubted run discards all runs of this form
 * @param approximate true if its figures are estimates
 * @param mostEvents the events that one run is expected to take at most
 * @param run makes the run with a seed
 */
record FurtherForm(boolean copy, boolean approximate, long mostEvents, LongFunction<FurtherRun> run) {
    private static final String ESTIMATE_BUDGET = "measure.estimate-budget";

    /** An estimate of this many events has the smallest load that its rules allow. */
    private static final long SMALL_ESTIMATE_EVENTS = 250_000;

    /** A large estimate gets this part of the budget. That leaves room for the runs that were discarded before it. */
    private static final int ESTIMATE_SHARES = Confirmation.ENOUGH_RUNS + 2;

    /**
     * Returns the forms in the order in which they are tried. Exactly one of them is no copy.
     *
     * @param tested the limits that need further seeds
     * @param stated the first stated run
     */
    static List<FurtherForm> all(
            Scenario scenario, long firstSeed, List<StatedLimit> tested, RunLimits stated, long budget) {
        // Every form can judge an RTO and an RPO, so only the other limits restrict the choice.
        List<Limit> expected = scenario.measuredLimits().stream()
                .filter(each -> tested.contains(each.id()))
                .toList();
        boolean checks = expected.stream()
                .anyMatch(each -> MetricCatalog.of(each.metric()).isCountedByChecks());
        Options options = FurtherRun.options(firstSeed, checks);
        Scenario brief = BriefScenario.of(scenario);
        boolean calm = !RareDelay.isIn(scenario);
        boolean shortens = calm
                && !checks
                && !scenario.faults().isEmpty()
                && expected.stream().allMatch(ShortCopy::keeps);
        boolean scales = calm
                && scenario.settings().on(ScaleModel.SETTING)
                && expected.stream().allMatch(FurtherForm::isReproduced);
        // A run that followed its recovery shows how long the others must be allowed to last.
        Scenario bounded =
                brief.exact().lasting(Math.max(scenario.durationNanos(), Math.round(stated.seconds() * 1e9)));

        List<FurtherForm> forms = new ArrayList<>();
        if (scales
                && shortens
                && expected.stream().noneMatch(each -> each.period().is(PeriodType.BEFORE))) {
            ScaleModel model = ScaleModel.of(bounded).forFaultsOf(bounded);
            ShortCopy scaled = new ShortCopy(bounded, model);
            if (scaled.isApproximate()
                    && (!model.scalesLoad() || CopyDoubt.before(bounded).isEmpty())) {
                forms.add(shortened(scaled, stated, options));
            }
        } else if (scales && stated.events() > 2 * SMALL_ESTIMATE_EVENTS) {
            forms.add(estimated(brief, SMALL_ESTIMATE_EVENTS, options));
        }
        if (shortens && !scenario.isEstimate()) {
            forms.add(shortened(new ShortCopy(bounded, ScaleModel.NONE), stated, options));
        }
        forms.add(new FurtherForm(false, false, stated.events(), seed -> FurtherRun.of(brief, seed, options)));
        if (scales && budget / ESTIMATE_SHARES > SMALL_ESTIMATE_EVENTS) {
            forms.add(estimated(brief, budget / ESTIMATE_SHARES, options));
        }
        return forms;
    }

    /** A smaller load keeps times, shares and rates. It does not keep counts, events, anomalies or the extremes of a series. */
    private static boolean isReproduced(Limit limit) {
        boolean count = MetricCatalog.of(limit.metric()).unit() == Metric.Unit.COUNT;
        return switch (limit.kind()) {
            case DOWNTIME, DATA_LOSS, AVAILABILITY, ABORTS, THROUGHPUT -> !count;
            case LATENCY, INTERNAL_WAIT -> !limit.metric().statistic().isExtreme();
            case RECOVERY_STEP, UNCERTAIN_COMMITS, ANOMALIES, CLUSTER_SIZE, EVENTS, COST, SAFETY -> false;
        };
    }

    private static FurtherForm shortened(ShortCopy copy, RunLimits stated, Options options) {
        long events = Math.round(stated.events() / copy.model().factor(RunFidelity.SCALED));
        return new FurtherForm(true, copy.isApproximate(), events, seed -> {
            ShortCopy.CopyTrial run = copy.trial(seed, options);
            return FurtherRun.of(run.trial().limits(), run.doubted());
        });
    }

    private static FurtherForm estimated(Scenario brief, long events, Options options) {
        Scenario estimate = brief.assuming(Scenario.ESTIMATE, "on").assuming(ESTIMATE_BUDGET, Long.toString(events));
        return new FurtherForm(
                true,
                true,
                events,
                seed -> FurtherRun.of(
                        FurtherRun.simulate(estimate, seed, options).limits(), false));
    }
}
