package dsqlsim.explore;

import dsqlsim.architecture.Architecture;
import dsqlsim.explore.LongerTwin.CalmerTwin;
import dsqlsim.kernel.Simulation.EventListener;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.run.Experiment;
import dsqlsim.run.Experiment.EarlyEnd;
import dsqlsim.run.Experiment.SafetyRun;
import dsqlsim.run.Observers;
import dsqlsim.run.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioReader;
import dsqlsim.txn.Observer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** An explored scenario that has been run once, with all checks. */
final class Checked {
    /** More events than any short scenario needs; and so many in a second more than a long one does. */
    private static final long EVENTS_MAX = 4_000_000;

    private static final long EVENTS_PER_SECOND_MAX = 20_000;

    /** Without a true bound reads may miss what was acknowledged, and it is reported that bounds lied. */
    private static final Set<String> LIES_MAY_BREAK = Set.of("linearizable-reads", "clock-bound");

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(?:[.,]\\d+)*");

    /**
     * The result of its run.
     *
     * @param result null when the simulator failed
     * @param watch what happened meanwhile
     */
    record Result(List<Violation> violations, SafetyRun result, LivenessWatch watch) {
        Result {
            violations = List.copyOf(violations);
        }

        /** How many events it took. */
        long events() {
            return result == null ? EVENTS_MAX : result.events();
        }

        /** The same, with what looked like a standstill known to be something else: counted as that, and no violation. */
        Result knownFor(String what) {
            watch.events().merge(what, 1L, Long::sum);
            List<Violation> others = violations.stream()
                    .filter(each -> !each.check().equals(Violation.STUCK))
                    .toList();
            return new Result(others, result, watch);
        }
    }

    private static final class TooManyEvents extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private Checked() {}

    /** Reads and runs a scenario that must be a right one. */
    static Result run(String text, Budget budget) throws InvalidScenario {
        Scenario scenario = read(text);
        return known(text, scenario, budget, run(scenario, budget));
    }

    /** The same for one that was drawn: it ends when it has settled. */
    static Result runUntilSettled(String text, Budget budget) throws InvalidScenario {
        Scenario scenario = read(text);
        Settling settling = new Settling(scenario);
        return known(text, scenario, budget, run(scenario, budget, settling, settling));
    }

    /** A result in which what only looks like a standstill is known for what it is: twins of the run tell. */
    static Result known(String text, Scenario scenario, Budget budget, Result result) throws InvalidScenario {
        boolean stuck =
                result.violations().stream().anyMatch(each -> each.check().equals(Violation.STUCK));
        if (stuck && LongerTwin.comesBack(text, scenario, budget)) {
            return result.knownFor("slow");
        }
        return stuck && CalmerTwin.comesBack(text, scenario, budget) ? result.knownFor("overloaded") : result;
    }

    static Scenario read(String text) throws InvalidScenario {
        return ScenarioReader.read("explored.yaml", text, List.of());
    }

    static Result run(Scenario scenario, Budget budget) {
        return run(scenario, budget, null);
    }

    /** {@code also} is told what happens; null for nobody. */
    static Result run(Scenario scenario, Budget budget, Observer also) {
        return run(scenario, budget, also, EarlyEnd.NEVER);
    }

    private static Result run(Scenario scenario, Budget budget, Observer also, EarlyEnd end) {
        Architecture architecture = scenario.topology().design();
        LivenessWatch watch = new LivenessWatch(scenario);
        long most = Math.max(EVENTS_MAX, scenario.durationNanos() / 1_000_000_000L * EVENTS_PER_SECOND_MAX);
        Options options = Options.STANDARD
                .observing(also == null ? watch : new Observers(watch, also))
                .listening(new EventLimit(most));
        try {
            SafetyRun result = Experiment.check(scenario, architecture, scenario.seed(), options, end);
            return new Result(judge(result, watch, budget), result, watch);
        } catch (TooManyEvents e) {
            String evidence = "more than " + most + " events; the last at " + watch.lastAt() / 1e9 + " s";
            return new Result(List.of(new Violation(Violation.HANG, "hang", List.of(evidence))), null, watch);
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            return new Result(List.of(failure(e)), null, watch);
        }
    }

    private static List<Violation> judge(SafetyRun result, LivenessWatch watch, Budget budget) {
        List<Violation> violations = new ArrayList<>();
        for (SafetyResult each : result.safety()) {
            boolean allowed = budget == Budget.LIES && LIES_MAY_BREAK.contains(each.check());
            if (each.verdict() == SafetyVerdict.VIOLATED && !allowed) {
                each.anomalies().keySet().stream()
                        .limit(each.check().equals(Violation.RULES) ? Integer.MAX_VALUE : 1)
                        .forEach(anomaly -> violations.add(new Violation(each.check(), anomaly, each.evidence())));
            }
        }
        watch.unnoticed().ifPresent(violations::add);
        if (budget != Budget.LIES) {
            Optional<Violation> stuck = result.endedEarly() ? Optional.empty() : watch.stuck(result.waiting());
            if (budget == Budget.SURVIVABLE || watch.hasOneFault()) {
                watch.unserved().ifPresent(violations::add);
            }
            if (budget == Budget.SURVIVABLE || result.waiting().possible()) {
                stuck.ifPresent(violations::add);
            } else if (stuck.isPresent()) {
                watch.events().merge("quorum-lost", 1L, Long::sum);
            }
        }
        return violations;
    }

    /** The violation that is a mistake of the simulator itself: told apart by the rule that was broken, or by the place. */
    static Violation failure(Throwable thrown) {
        List<String> evidence = new ArrayList<>();
        Throwable failure = thrown.getCause() == null ? thrown : thrown.getCause();
        evidence.add(thrown.toString());
        StackTraceElement[] trace = failure.getStackTrace();
        for (int i = 0; i < Math.min(8, trace.length); i++) {
            evidence.add("at " + trace[i]);
        }
        if (failure instanceof AssertionError && failure.getMessage() != null) {
            return new Violation(Violation.CRASH, rule(failure.getMessage()), evidence);
        }
        String where = trace.length == 0 ? "" : " in " + trace[0].getClassName() + "." + trace[0].getMethodName();
        return new Violation(Violation.CRASH, failure.getClass().getSimpleName() + where, evidence);
    }

    /** An invariant's message without its numbers: the same rule, whatever it is broken with. */
    private static String rule(String message) {
        return NUMBER.matcher(message).replaceAll("n");
    }

    /** Ends a run after so many events. */
    private record EventLimit(long after) implements EventListener {
        @Override
        public void fired(long number, long timeNanos, int kind, int node) {
            throw new TooManyEvents();
        }
    }
}
