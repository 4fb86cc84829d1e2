package dsqlsim.run.drive;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.Fault;
import dsqlsim.fault.RandomFaults;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.MonitorSpec;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;

/** The upper bounds of a scenario's slow timers. Commands plan their runs with them, and a run derives its deadlines from them. */
public final class ScenarioTimers {
    /** The upper limit for a run that continues until it has recovered: 60 days. */
    public static final long MAX_RECOVERY_NANOS = 60 * 86_400_000_000_000L;

    /** The quantile of a random duration that counts as its upper bound. */
    public static final double BOUND = 0.9999;

    /** The time in which an operator's action usually takes effect. */
    public static final long OUTCOME_NANOS = 180_000_000_000L;

    /** The health checks that DNS waits for beyond the failure threshold. */
    private static final int EXTRA_PROBES = 4;

    /** Later connections replace others, and do not fill a pool for the first time. */
    private static final long START_UP_NANOS = 60_000_000_000L;

    private ScenarioTimers() {}

    /** Returns the end of the start-up, in which the pools fill and nothing is judged. An expectation can judge any period. */
    public static long startUpNanos(Scenario scenario) {
        return scenario.measuredLimits().equals(scenario.duplicateBans()) ? untilFirstChangeNanos(scenario) : 0;
    }

    /** Returns the time before which every new connection fills a pool for the first time. */
    public static long fillingNanos(Scenario scenario) {
        boolean steady = scenario.workloads().stream()
                .allMatch(each -> each.connections().maxAgeNanos() >= START_UP_NANOS
                        && !(each.arrivals() instanceof ArrivalsSpec.Schedule));
        return steady ? untilFirstChangeNanos(scenario) : 0;
    }

    /** Returns the part of {@link #START_UP_NANOS} before the first fault or operation. */
    private static long untilFirstChangeNanos(Scenario scenario) {
        long end = START_UP_NANOS;
        for (Fault each : scenario.faults()) {
            end = Math.min(end, each.atNanos());
        }
        return scenario.around().operations().stream()
                .filter(each -> each.after() == null)
                .mapToLong(each -> each.atNanos())
                .reduce(end, Math::min);
    }

    /** Returns the time after which a lagging secondary region blocks commits; 0 if it never does. */
    public static long lagLimitNanos(Scenario scenario) {
        Architecture architecture = scenario.topology().design();
        long limit = scenario.settings().nanos("aurora-global.db-rpo");
        boolean applies =
                architecture.family() == Family.AURORA && architecture.span().several();
        return applies && limit != Long.MAX_VALUE ? limit : 0;
    }

    /** Returns the time after a failure by which the action of every alarm has usually taken effect, in whole seconds; 0 without one. */
    public static long reactionNanos(Scenario scenario) {
        double nanos = scenario.around().monitors().stream()
                .filter(each -> each.order() != null)
                .mapToDouble(each -> actionNanos(each) + OUTCOME_NANOS)
                .max()
                .orElse(0);
        return (long) Math.ceil(nanos / 1e9) * 1_000_000_000L;
    }

    /** Returns the longest time from a failure to an alarm. */
    public static double alarmNanos(MonitorSpec monitor) {
        return (double) monitor.everyNanos() * (1 + monitor.alarm().of())
                + monitor.lateness().quantile(BOUND)
                + (double) monitor.alarm().periodNanos() * (1 + monitor.alarm().range())
                + monitor.alarm().delayNanos()
                + monitor.alarm().evaluationNanos();
    }

    /** Returns the longest time from a failure to the action of an alarm. */
    public static double actionNanos(MonitorSpec monitor) {
        return alarmNanos(monitor)
                + monitor.notification().quantile(BOUND)
                + monitor.reaction().quantile(BOUND);
    }

    /** Returns the longest time from a change of health until a workload has the new DNS answer. */
    public static double dnsNanos(Settings settings, WorkloadSpec workload) {
        return (settings.number("route53.failure-threshold") + EXTRA_PROBES) * settings.nanos("route53.interval")
                + settings.distribution("route53.propagation").quantile(BOUND)
                + workload.routing().dnsTtlNanos();
    }

    /** True if a run of {@link #MAX_RECOVERY_NANOS} has the same faults as the scenario. Random and repeating faults depend on its duration. */
    public static boolean canExtend(Scenario scenario) {
        return scenario.stopAttempts() == 0
                && scenario.faults().stream()
                        .noneMatch(each -> each.everyNanos() > 0 || each.action() instanceof RandomFaults);
    }
}
