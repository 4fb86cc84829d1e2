package dsqlsim.compare;

import dsqlsim.compare.DesignRun.Task;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.kernel.LoadScale;
import dsqlsim.refit.InputLines;
import dsqlsim.refit.Port;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunAccount.RunEffect;
import dsqlsim.report.RunAccount.WorkloadEffect;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioInputs;
import dsqlsim.sensitivity.CauseReplay;
import dsqlsim.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Makes the accounts of a comparison's runs. These runs can be shortened or scaled, which each account must state. */
final class ComparedRun {

    private ComparedRun() {}

    static RunAccount account(Task task, FailureOutcome outcome) {
        Scenario real = task.strike().scenario();
        RunResult result = outcome.result();
        ScenarioSource source = result.scenario();
        RunAccount own = Summarizer.accountOf(
                result.toBuilder()
                        .scenario(new ScenarioSource(
                                source.name(),
                                source.question(),
                                source.sha256(),
                                source.path(),
                                ScenarioInputs.of(real, source.inputs().assumptions())))
                        .build(),
                realValues(task));
        LoadScale scale = sized(task, real).settings().scale();
        boolean reduced = Double.isFinite(outcome.last().reducedFromSeconds());
        List<WorkloadEffect> workloads = new ArrayList<>();
        for (WorkloadEffect each : own.workloads()) {
            int weight = reduced ? 0 : weight(scale, workloads.size());
            workloads.add(new WorkloadEffect(
                    each.name(),
                    each.downtime(),
                    times(each.failed(), weight),
                    times(each.late(), weight),
                    times(each.unfinished(), weight)));
        }
        List<String> notes = new ArrayList<>();
        if (workloads.stream().anyMatch(each -> each.failed() == null)) {
            workloads.replaceAll(each -> new WorkloadEffect(each.name(), each.downtime(), null, null, null));
            notes.add(
                    "The worst run used a reduced load, so its row has no counts of requests. The row's command gives them.");
        } else if (!task.request().isFullSize()) {
            notes.add(
                    "The worst run used a scale model, so its figures are approximate. The row's command gives exact ones.");
        }
        long nanos = outcome.extended() ? (long) Math.ceil(outcome.seconds()) * 1_000_000_000L : real.durationNanos();
        return new RunAccount(
                own.seed(),
                own.database(),
                command(task, own.seed(), nanos),
                own.inputs(),
                own.assumed(),
                own.effect(),
                workloads,
                own.states(),
                notes);
    }

    /** Returns the effect of a run after replays of the same size have tested its cause. */
    static RunEffect testedEffect(Task task, RunResult result) {
        Scenario real = task.strike().scenario();
        String region = real.serviceRegions().size() == 1 ? null : task.strike().region();
        RunResult tested = CauseReplay.testShortened(
                result,
                real,
                written -> Optional.of(Port.to(written, task.fit().architecture()))
                        .filter(Port::fits)
                        .flatMap(fit -> StruckScenario.failing(fit, region))
                        .map(each -> sized(task, each)));
        return Summarizer.accountOf(tested, realValues(task)).effect();
    }

    private static Scenario sized(Task task, Scenario real) {
        return task.request().model().apply(real, task.request().fidelity());
    }

    /** A scale model has smaller pools and connection limits than the file. */
    private static Function<DecidingWait, String> realValues(Task task) {
        Scenario real = task.strike().scenario();
        return sized(task, real).settings().scale().isReal()
                ? DecidingWait::value
                : wait -> InputLines.realValue(real, wait.setting(), wait.value());
    }

    /** Returns the real requests that a simulated one stands for; 0 if that differs between the types of the workload. */
    private static int weight(LoadScale scale, int workload) {
        int first = scale.weight(workload, 0);
        return scale.isReal()
                        || scale.workloads().get(workload).types().stream().allMatch(each -> each.weight() == first)
                ? first
                : 0;
    }

    private static Long times(Long count, int weight) {
        return count == null || weight == 0 ? null : (Long) (count * weight);
    }

    private static String command(Task task, long seed, long nanos) {
        Scenario fitted = task.fit().scenario();
        String run = fitted.source().path().equals(DecisionFile.PATH)
                ? Reproduction.piped(fitted, seed) + " --repeat 1"
                : Reproduction.once(fitted, seed);
        return run + (nanos == fitted.durationNanos() ? "" : " --set duration=" + Durations.format((double) nanos))
                + " --as " + task.fit().architecture().name()
                + (task.strike().region() == null ? "" : ":" + task.strike().region());
    }

    /** Returns the account of a row's run. Only an exact run has exact steady periods. */
    static RunAccount ofRow(Double costMonth, DesignRun worst, List<DesignRun> replications) {
        RunAccount own = worst.account().costing(costMonth);
        DesignRun first = replications.stream()
                .filter(each ->
                        each.task().strike().failsSameRegion(worst.task().strike()))
                .findFirst()
                .orElseThrow();
        if (worst.task().request().isFullSize() || !first.task().request().isFullSize()) {
            return own;
        }
        List<String> notes = new ArrayList<>(own.notes());
        notes.add("The steady periods are those of run 1.");
        return new RunAccount(
                own.seed(),
                own.database(),
                own.command(),
                own.inputs(),
                own.assumed(),
                own.effect(),
                own.workloads(),
                first.account().states(),
                notes);
    }
}
