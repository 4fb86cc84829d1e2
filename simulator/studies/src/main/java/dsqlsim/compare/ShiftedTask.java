package dsqlsim.compare;

import dsqlsim.compare.DesignRun.Task;
import dsqlsim.evidence.FaultDelay;
import dsqlsim.fault.Fault;
import dsqlsim.run.conclude.Variation;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.Source;
import dsqlsim.service.Order.ScheduledOrder;
import java.util.ArrayList;
import java.util.List;

/** Applies the {@link FaultDelay} of a replication. The new times are also overrides, so that commands and replays repeat the run. */
final class ShiftedTask {
    private final long firstFaultNanos;
    private final long delayNanos;

    private ShiftedTask(long firstFaultNanos, long delayNanos) {
        this.firstFaultNanos = firstFaultNanos;
        this.delayNanos = delayNanos;
    }

    /** Returns the task itself if no fault strikes a node, if one acts from the start, or if one would begin after the end. */
    static Task of(Task task) {
        Scenario fitted = task.fit().scenario();
        long delay = FaultDelay.nanos(fitted, task.fit().architecture(), task.replication());
        long first = fitted.faults().stream().mapToLong(Fault::atNanos).min().orElse(0);
        boolean late = fitted.faults().stream()
                .anyMatch(each ->
                        each.atNanos() + (each.count() - 1L) * each.everyNanos() + delay >= fitted.durationNanos());
        boolean strikes = fitted.faults().stream()
                .anyMatch(each -> !each.action().targets().isEmpty());
        if (delay == 0 || !strikes || first == 0 || late) {
            return task;
        }
        ShiftedTask delayed = new ShiftedTask(first, delay);
        Source source;
        try {
            source = delayed.withOverrides(fitted.source(), Variation.NONE.reread(fitted));
            Variation.NONE.reread(fitted.toBuilder().source(source).build());
        } catch (InvalidScenario e) {
            return task; // An operation would begin after the end.
        }
        StruckScenario strike = task.strike();
        return new Task(
                task.fit().with(delayed.apply(fitted, source)),
                new StruckScenario(strike.region(), delayed.apply(strike.scenario(), source), strike.notes()),
                task.request());
    }

    private Source withOverrides(Source source, Scenario written) {
        List<String> overrides = new ArrayList<>(source.overrides());
        for (int i = 0; i < written.faults().size(); i++) {
            overrides.add(override("faults", i, written.faults().get(i).atNanos()));
        }
        List<ScheduledOrder> steps = written.around().operations();
        for (int i = 0; i < steps.size(); i++) {
            if (follows(steps.get(i))) {
                overrides.add(override("operations", i, steps.get(i).atNanos()));
            }
        }
        return new Source(
                source.path(),
                source.text(),
                source.sha256(),
                overrides,
                source.defaultDurationNanos(),
                source.stated());
    }

    private String override(String key, int index, long atNanos) {
        return key + "." + index + ".at=" + (atNanos + delayNanos) / 1_000_000 + "ms";
    }

    /** Returns true for a step at a fixed time that can be a response to a fault. */
    private boolean follows(ScheduledOrder step) {
        return step.after() == null && step.atNanos() >= firstFaultNanos;
    }

    private Scenario apply(Scenario scenario, Source source) {
        return scenario
                .facing(scenario.faults().stream()
                        .map(each -> each.delayed(delayNanos))
                        .toList())
                .answered(scenario.around().operations().stream()
                        .map(each -> follows(each) ? each.delayed(delayNanos) : each)
                        .toList())
                .toBuilder()
                .source(source)
                .build();
    }
}
