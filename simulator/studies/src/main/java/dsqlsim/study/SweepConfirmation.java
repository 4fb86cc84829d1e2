package dsqlsim.study;

import dsqlsim.compare.StruckScenario;
import dsqlsim.confirm.ConfirmedRun;
import dsqlsim.confirm.SeedProgress;
import dsqlsim.confirm.SeedTest;
import dsqlsim.confirm.SharedBudget;
import dsqlsim.parallel.Tasks;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.WorstSeed;
import dsqlsim.report.ConfirmedVerdicts;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunAccount.RunEffect;
import dsqlsim.report.StudyPlan;
import dsqlsim.report.StudySummary;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.run.conclude.RunLimits;
import dsqlsim.scenario.Scenario;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Confirms the passing points of a sweep within one budget.
 *
 * @param budget the events that all further runs may use
 * @param progress receives the finished share of the points; may be null
 */
public record SweepConfirmation(
        long budget, Tasks tasks, @Nullable DoubleConsumer progress) {

    /** Makes no further run, so that the doubts about chance decide. */
    public static final SweepConfirmation NONE = new SweepConfirmation(0, Tasks.IN_TURN, null);

    /**
     * The confirmation of one point.
     *
     * @param listed false if no further run was allowed or wanted, so that the result does not list it
     * @param worst the account of the worst seed; null without one
     */
    record ConfirmedPoint(
            Confirmation confirmation,
            boolean listed,
            @Nullable RunAccount worst) {

        /** Returns a point's summary with the confirmed status, and with the cause and the command of the worst seed. */
        StudySummary in(StudySummary stated) {
            StudySummary judged = new ConfirmedVerdicts(confirmation).in(stated);
            if (worst == null || stated.worst() == null) {
                return judged;
            }
            RunEffect own = stated.worst().effect();
            RunEffect other = worst.effect();
            RunEffect explained = new RunEffect(
                    judged.status(),
                    own.rto(),
                    own.close(),
                    other.cause(),
                    own.phase(),
                    other.setting(),
                    other.value(),
                    other.assumed(),
                    other.misses());
            return judged.withWorst(stated.worst().withEffect(explained).withCommand(worst.command()));
        }
    }

    /** Returns true if the points of a plan have too few runs to show the effect of chance. A sampled design judges no single point. */
    static boolean appliesTo(StudyPlan plan) {
        return plan.design() == null && plan.precision().isEmpty() && plan.repeat() < Confirmation.ENOUGH_RUNS;
    }

    /** Returns the confirmations by point. A study of another version or model keeps its verdicts. */
    SortedMap<Integer, ConfirmedPoint> of(Study study, StudyRuns runs) throws IOException, InterruptedException {
        SortedMap<Integer, ConfirmedPoint> found = new TreeMap<>();
        if (!appliesTo(study.plan()) || !Study.isCurrent(study.plan())) {
            return found;
        }
        SortedMap<Integer, List<RunLimits>> passing = new TreeMap<>();
        for (int point = 0; point < study.points(); point++) {
            List<RunLimits> limits = runs.limits(point);
            if (limits.size() < study.plan().repeat() || SeedTest.isCertain(limits)) {
                continue;
            }
            if (budget > 0 && runs.summary(point).severity() == 0) {
                passing.put(point, limits);
            }
        }
        SharedBudget shared = new SharedBudget(budget, passing.size(), tasks, progress);
        for (int point : passing.keySet()) {
            Confirmation confirmation = shared.run(test(study, point, passing.get(point)));
            boolean explained = confirmation.worst() != null && point < StudySummary.POINTS_SHOWN;
            found.put(
                    point,
                    new ConfirmedPoint(
                            confirmation, true, explained ? account(study, point, confirmation.worst()) : null));
        }
        return found;
    }

    private static SeedTest test(Study study, int point, List<RunLimits> limits) {
        return new SeedTest(study.scenario(point), study.plan().seed(), limits, _ -> true);
    }

    private RunAccount account(Study study, int point, WorstSeed run) {
        Scenario scenario = study.scenario(point);
        var port = study.portedTo(point);
        ConfirmedRun again = new ConfirmedRun(
                scenario,
                written -> port.isEmpty() ? Optional.of(written) : StruckScenario.on(written, port.get()),
                tasks,
                SeedProgress.NONE);
        return Summarizer.accountOf(again.worstRun(study.plan().seed(), run))
                .withCommand(Reproduction.once(scenario, run.seed())
                        + run.durationOption()
                        + port.map(each -> " --as " + each.name()).orElse(""));
    }
}
