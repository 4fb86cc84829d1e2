package dsqlsim.confirm;

import dsqlsim.metric.MetricCatalog;
import dsqlsim.report.Confirmation;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.BriefScenario;
import dsqlsim.run.Runs;
import dsqlsim.run.conclude.RunLimits;
import dsqlsim.run.conclude.RunLimits.LimitReading;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.SeedSeries;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One run of a confirmation. It differs from the first run only in its seed.
 *
 * @param longerSeconds the duration at which its objectives were judged; null unless an outage was open at the scenario's own end
 */
record FurtherRun(RunLimits limits, @Nullable Long longerSeconds) {
    /** After an outage, a run needs up to this long to show that service is stable. */
    private static final long SETTLING_SECONDS = 60;

    static FurtherRun of(Scenario scenario, long firstSeed, int replication) {
        Scenario brief = BriefScenario.of(scenario);
        long seed = Experiment.seedOf(firstSeed, replication);
        // Only a limit on what the safety checks count needs them.
        boolean checks = scenario.expectations().stream()
                .anyMatch(
                        each -> MetricCatalog.of(each.metric()).isCountedByChecks());
        RunLimits limits = simulate(brief, firstSeed, seed, checks).limits();
        double longestRto = limits.readings().stream()
                .filter(each -> each.limit().kind() == LimitForm.RTO
                        && each.verdict() == Verdict.UNKNOWN
                        && each.figure().open())
                .mapToDouble(each -> each.figure().allowed())
                .max()
                .orElse(-1);
        if (longestRto < 0 || !canLastLonger(scenario)) {
            return new FurtherRun(limits, null);
        }
        // A long objective must not make a short scenario expensive, so the run at most doubles.
        long seconds = (long) Math.ceil(limits.seconds() + Math.min(longestRto, limits.seconds())) + SETTLING_SECONDS;
        RunLimits longer = simulate(brief.lasting(seconds * 1_000_000_000L), firstSeed, seed, false)
                .limits();
        List<LimitReading> readings = new ArrayList<>(limits.readings());
        readings.replaceAll(
                each -> each.verdict() == Verdict.UNKNOWN && each.limit().kind() != LimitForm.EXPECTATION
                        ? longer.of(each.limit()).orElse(each)
                        : each);
        return new FurtherRun(new RunLimits(limits.events() + longer.events(), limits.seconds(), readings), seconds);
    }

    /** A run without a stated duration follows its recovery by itself. A repeating or random fault would be another fault in a longer run. */
    private static boolean canLastLonger(Scenario scenario) {
        return !scenario.hasDefaultDuration()
                && scenario.stopAttempts() == 0
                && scenario.faults().stream()
                        .allMatch(each -> each.count() == 1 && !each.kind().equals("random"));
    }

    static Trial simulate(Scenario scenario, long firstSeed, long seed, boolean checks) {
        Options options = (checks ? Options.STANDARD : Options.STANDARD.withoutChecks())
                .among(SeedSeries.repeated(firstSeed, Confirmation.ENOUGH_RUNS).confirming());
        return Runs.trial(scenario, scenario.topology().design(), seed, options);
    }

    /** Returns a run's reading of a limit. The objective of an operation that the first run did not have counts as coverage. */
    static LimitReading reading(RunLimits run, StatedLimit limit, RunLimits first) {
        if (!limit.equals(StatedLimit.COVERAGE)) {
            return run.of(limit).orElse(new LimitReading(limit, null, null, false, null, null));
        }
        Verdict verdict = VerdictRules.worst(run.readings().stream()
                .filter(each ->
                        each.limit().equals(limit) || first.of(each.limit()).isEmpty())
                .map(LimitReading::verdict)
                .toList());
        return new LimitReading(
                limit, verdict, null, run.of(limit).filter(LimitReading::clear).isPresent(), null, null);
    }
}
