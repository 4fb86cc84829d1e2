package dsqlsim.compare;

import dsqlsim.compare.DesignComparison.Depth;
import dsqlsim.compare.DesignRun.Task;
import dsqlsim.evidence.RunRequest;
import dsqlsim.refit.Port;
import dsqlsim.run.estimate.ShortCopy;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Decides which runs of one architecture a comparison needs, and which of them may end early. */
final class RunPlanner {
    private final Port fit;
    private final List<StruckScenario> strikes;
    private final Depth depth;
    private final ScaleModel model;

    /** The strikes whose faults can affect the architecture. */
    private final List<StruckScenario> effective;

    RunPlanner(Port fit, List<StruckScenario> strikes, Depth depth, ScaleModel model) {
        this.model = model;
        this.fit = fit;
        this.strikes = strikes;
        this.depth = depth;

        this.effective = depth == Depth.FULL
                ? strikes
                : strikes.stream().filter(this::canAffect).toList();
    }

    Port fit() {
        return fit;
    }

    /** Returns the first replication of every strike. */
    List<Task> first() {
        return strikes.stream().map(each -> task(each)).toList();
    }

    /** Returns a later replication of the strikes whose headline figures depend on the seed. */
    List<Task> later(int replication, List<DesignRun> first) {
        List<Task> tasks = new ArrayList<>();
        for (DesignRun run : own(first)) {
            StruckScenario strike = run.task().strike();
            boolean harmless = !effective.isEmpty() && !isEffective(strike);
            if (!harmless && !(depth == Depth.HEADLINE && isFinal(run))) {
                RunRequest request = run.task().request().numbered(replication);
                tasks.add(new Task(fit, strike, run.failed() ? request : request.after(run.sample())));
            }
        }
        return tasks;
    }

    /** Returns the shortened runs of the worst strike. The table of all metrics shows them, so they must run again in full. */
    List<DesignRun> toComplete(List<DesignRun> all) {
        List<DesignRun> runs = own(all);
        if (depth != Depth.WORST_IN_FULL || runs.isEmpty() || runs.stream().anyMatch(DesignRun::failed)) {
            return List.of();
        }
        String struck = WorstRow.struck(runs);
        String region = struck == null ? strikes.get(0).region() : struck;
        return runs.stream()
                .filter(each ->
                        each.shortened() && Objects.equals(each.task().strike().region(), region))
                .toList();
    }

    List<DesignRun> own(List<DesignRun> all) {
        return all.stream().filter(each -> each.task().isOf(fit)).toList();
    }

    /** Returns the first run of each strike that an objective judges. Its random faults may occur only with other seeds. */
    List<DesignRun> judged(List<DesignRun> all) {
        List<DesignRun> runs = own(all);
        if (runs.stream().anyMatch(DesignRun::failed)) {
            return List.of();
        }
        return runs.stream()
                .filter(each -> each.task().replication() == 0
                        && (each.detail().affected()
                                || each.task().lacksFault(each.detail().faults()))
                        && (each.sample().verdict() != null
                                || !each.task()
                                        .strike()
                                        .scenario()
                                        .stateLimits()
                                        .isEmpty()))
                .toList();
    }

    private Task task(StruckScenario strike) {
        // A strike that is the only one, or that needs an operator, is expected to be the worst.
        boolean shown = strikes.size() == 1
                || effective.size() == 1 && isEffective(strike)
                || !strike.notes().isEmpty();
        boolean shorten = depth != Depth.FULL
                && !(depth == Depth.WORST_IN_FULL && shown)
                && strike.scenario().expectations().stream().allMatch(ShortCopy::keeps);
        RunRequest request = RunRequest.report(model);
        return new Task(fit, strike, shorten ? request : request.whole());
    }

    private boolean isEffective(StruckScenario strike) {
        return effective.stream().anyMatch(strike::failsSameRegion);
    }

    private boolean canAffect(StruckScenario strike) {
        Scenario scenario = strike.scenario();
        try {
            return scenario.faults().isEmpty()
                    || !scenario.around().operations().isEmpty()
                    || !scenario.faults().stream()
                            .allMatch(each -> ShortRun.cannotAffect(each, scenario, fit.architecture()));
        } catch (RuntimeException e) {
            return true; // The run fails in the same way, and reports it.
        }
    }

    /** True if the architecture lost its only region for good and has no recovery procedure. No seed changes that. */
    private boolean isFinal(DesignRun run) {
        return !run.failed()
                && !fit.architecture().span().several()
                && !run.detail().extended()
                && run.harm().commits().allUnavailable()
                && run.task().strike().scenario().faults().stream().allMatch(each -> each.lasts());
    }
}
