package dsqlsim.failure.internal;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.Scenario;
import dsqlsim.surroundings.MonitorSpec;

/** The timers that can turn a harmless failure into an outage or a loss, long after the first try of a run has ended. */
public final class DelayedEffects {
    private static final String LAG_LIMIT = "aurora-global.db-rpo";

    private static final String ALARM_RAISED = "alarm-raised";

    /** The quantile of a random delay that counts as its upper bound. */
    private static final double BOUND = 0.9999;

    private DelayedEffects() {}

    /** Returns the time after which a lagging secondary region blocks commits; 0 if it never does. */
    public static long lagLimitNanos(Scenario scenario) {
        Architecture architecture = scenario.topology().design();
        long limit = scenario.settings().nanos(LAG_LIMIT);
        boolean applies =
                architecture.family() == Family.AURORA && architecture.span().several();
        return applies && limit != Long.MAX_VALUE ? limit : 0;
    }

    /** Returns true if a scenario has such a timer. */
    public static boolean arePossible(Scenario scenario) {
        return lagLimitNanos(scenario) > 0 || detectionNanos(scenario) > 0;
    }

    /** Returns the longest time from a failure to an alarm that has an action; 0 without one. */
    static long detectionNanos(Scenario scenario) {
        return scenario.around().monitors().stream()
                .filter(each -> each.order() != null)
                .mapToLong(DelayedEffects::detectionNanos)
                .max()
                .orElse(0);
    }

    /** Returns the time after a failure by which the action of every alarm has usually taken effect, in whole seconds; 0 without one. */
    public static long reactionNanos(Scenario scenario) {
        double nanos = scenario.around().monitors().stream()
                .filter(each -> each.order() != null)
                .mapToDouble(each -> (double) detectionNanos(each)
                        + each.notification().quantile(BOUND)
                        + each.reaction().quantile(BOUND)
                        + OperatorPolicy.OUTCOME_NANOS)
                .max()
                .orElse(0);
        return (long) Math.ceil(nanos / 1e9) * 1_000_000_000L;
    }

    private static long detectionNanos(MonitorSpec monitor) {
        return (long) ((double) monitor.everyNanos() * (1 + monitor.alarm().of())
                + monitor.lateness().quantile(BOUND)
                + (double) monitor.alarm().periodNanos() * (1 + monitor.alarm().range())
                + monitor.alarm().delayNanos()
                + monitor.alarm().evaluationNanos());
    }

    public static boolean raisedAlarm(RunResult result) {
        return result.events().stream().anyMatch(each -> each.type().equals(ALARM_RAISED));
    }
}
