package dsqlsim.run.estimate;

import dsqlsim.metric.Measures;
import dsqlsim.report.Limit;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.run.conclude.ResultOfRun;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.play.ClientWatch;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.SettleDetector;
import dsqlsim.run.play.Shortening;
import dsqlsim.run.scale.LatencyMargin;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import java.util.List;

/**
 * Runs a scenario in a scale model until service has settled. The rules of an estimate judge it, so a close call is unknown.
 *
 * @param model {@link ScaleModel#NONE} for a run that is only shortened
 */
public record ShortCopy(Scenario real, ScaleModel model) {
    /** Limits on these metrics have the same verdict in a shortened run. */
    private static final List<MetricName> SETTLED_METRICS =
            List.of(MetricName.RTO, MetricName.RPO, MetricName.DATA_AT_RISK, MetricName.LOST, MetricName.VIOLATIONS);

    /**
     * One run of the copy.
     *
     * @param doubted true if no verdict of the run can be trusted
     */
    public record CopyTrial(Trial trial, boolean doubted) {}

    private record PlayedCopy(Trial trial, Measures measures, boolean lacksBacklog, long events) {}

    /** Returns true if a shortened run has the verdict of the whole run on a limit. */
    public static boolean keeps(Limit limit) {
        return SETTLED_METRICS.contains(limit.name()) || limit.period().is(PeriodType.BEFORE);
    }

    /** Returns true if its figures differ from those of the real system. */
    public boolean isApproximate() {
        return model.effective(RunFidelity.SCALED) != RunFidelity.FULL;
    }

    public CopyTrial trial(long seed, Options options) {
        Scenario copy = model.apply(real, RunFidelity.SCALED);
        PlayedCopy run = play(copy, seed, options);
        Trial trial = run.trial;
        long[] events = {run.events};
        boolean doubted = run.lacksBacklog;
        if (isApproximate()) {
            double factor = model.factor(RunFidelity.SCALED);
            CopyLimits limits = new CopyLimits(copy, trial);
            CloseCalls calls = new CloseCalls(limits, run.measures, factor, SampleGaps.NONE, other -> {
                PlayedCopy test = play(other, seed, options);
                events[0] += test.events;
                return test.trial.judged();
            });
            doubted |= trial.verdict() == RunVerdict.MET
                    && !CopyDoubt.ofOnlyRun(limits, factor).isEmpty();
            trial = trial.with(trial.scalars()::get, calls.judged(trial.evidence()));
        }
        return new CopyTrial(trial.alsoCosting(events[0] - trial.limits().events()), doubted);
    }

    private PlayedCopy play(Scenario copy, long seed, Options options) {
        ClientWatch watch = new ClientWatch(copy, LatencyMargin.strictestNanos(copy));
        Experiment run = Experiment.of(copy, real.topology().design(), seed, options.observing(watch));
        SettleDetector detector = new SettleDetector(run, watch, copy, Shortening.WAITS, SettleDetector.QUIET_NANOS);
        run.play(detector);
        ResultOfRun result = new ResultOfRun(run.finished(ShortRun::result));
        Trial trial = result.trial();
        boolean lacksBacklog = detector.backlog.isTruncated(trial.faults(), trial::result)
                || detector.backlog.understates(trial.faults(), trial::result);
        return new PlayedCopy(trial, result.measures(), lacksBacklog, run.simulation.fired() + run.controlEvents());
    }
}
