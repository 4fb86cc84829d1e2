package dsqlsim.scenario;

import dsqlsim.fault.Fault;
import dsqlsim.fault.Load;
import dsqlsim.fault.RandomFaults;
import dsqlsim.fault.RollingRestart;
import dsqlsim.kernel.Durations;
import dsqlsim.kernel.Numeral;
import dsqlsim.kernel.WrittenDuration;
import dsqlsim.ledger.SettingBounds;
import dsqlsim.ledger.Settings;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import dsqlsim.yaml.UserText;
import java.math.BigDecimal;
import java.util.Optional;

/** The limits on the total work of one run, and settings that only a combination of values would clamp. See docs/reference/limits.md. */
final class ScenarioLimits {
    static final long DURATION_MAX_NANOS = 366 * 86_400_000_000_000L;
    static final long TRANSACTIONS_MAX = 2_000_000_000L;
    static final long TIMER_TICKS_MAX = 20_000_000_000L;
    static final int INJECTIONS_PER_FAULT_MAX = 100_000;
    static final int INJECTIONS_MAX = 1_000_000;
    static final int SWEEP_VALUES_MAX = 10_000;

    /** The duration of a run that no count ends. */
    static final Shape<Long> RUN_LENGTH = new Shape<>(
            Shape.TIME_SPAN.expected(), ScenarioLimits::runLength, Scenario.UNBOUNDED, Shape.TIME_SPAN.schema());

    /** The latency that the estimate for closed-loop clients assumes. */
    private static final double ASSUMED_LATENCY_NANOS = 10e6;

    private final Scenario scenario;
    private final boolean timed;

    ScenarioLimits(Scenario scenario) {
        this.scenario = scenario;
        this.timed = scenario.stopAttempts() == 0;
    }

    /** Reports each exceeded limit at the section that can fix it. */
    void check(Cursor workloads, Cursor faults, Cursor settings) {
        load(workloads);
        double injections = 0;
        for (Fault fault : scenario.faults()) {
            injections += injections(fault);
        }
        if (timed && injections > INJECTIONS_MAX) {
            faults.reject(
                    "expected at most " + INJECTIONS_MAX + " injections in total, not about " + (long) injections);
        }
        timers(settings);
        clamped(settings);
    }

    private static Optional<Long> runLength(String text) {
        WrittenDuration written = WrittenDuration.at(Numeral.ascii(text), 0);
        if (written != null && written.exactNanos().compareTo(BigDecimal.valueOf(DURATION_MAX_NANOS)) > 0) {
            throw new IllegalArgumentException("expected a duration of at most "
                    + Durations.format((double) DURATION_MAX_NANOS) + ", not " + UserText.quoted(text));
        }
        return Shape.TIME_SPAN.read().apply(text);
    }

    private void load(Cursor yaml) {
        double peak = 0;
        double total = 0;
        double warmup = 0;
        for (WorkloadSpec workload : scenario.workloads()) {
            double rate = perSecond(workload.arrivals());
            double factor = 1;
            double nanos = (double) scenario.durationNanos();
            for (Fault fault : scenario.faults()) {
                if (fault.action() instanceof Load surge
                        && (surge.workload() == null || surge.workload().equals(workload.name()))) {
                    factor = Math.max(factor, surge.factor());
                    nanos += Math.max(0, surge.factor() - 1) * activeNanos(fault);
                }
            }
            peak += workload.arrivals() instanceof ArrivalsSpec.OpenLoop ? rate * factor : 0;
            total += rate * nanos / 1e9;
            warmup += rate * (scenario.warmupNanos() / 1e9);
        }
        double offered = timed ? total : Math.min(total, warmup + scenario.stopAttempts());
        if (peak > Shape.RATE_MAX) {
            yaml.reject("expected at most " + Shape.RATE_MAX
                    + " arrivals per second over all workloads and load faults, not " + (long) peak);
        } else if (offered > TRANSACTIONS_MAX) {
            yaml.reject("the run would offer about " + (long) offered + " transactions, and the limit is "
                    + TRANSACTIONS_MAX + "; lower the load, 'duration' or 'stop'");
        }
    }

    private static double perSecond(ArrivalsSpec arrivals) {
        if (arrivals instanceof ArrivalsSpec.Closed closed) {
            return closed.count() * 1e9 / (closed.think().mean() + ASSUMED_LATENCY_NANOS);
        }
        return arrivals instanceof ArrivalsSpec.OpenLoop open ? open.ratePerSecond() : 0;
    }

    /** The total time for which a fault is injected. */
    private double activeNanos(Fault fault) {
        double rest = (double) (scenario.durationNanos() - fault.atNanos());
        return fault.lasts() ? rest : Math.min(rest, (double) fault.forNanos() * fault.count());
    }

    private double injections(Fault fault) {
        if (fault.action() instanceof RandomFaults random) {
            return activeNanos(fault) / random.mtbfNanos();
        }
        boolean repeats = fault.everyNanos() > 0;
        double rest = (double) (scenario.durationNanos() - fault.atNanos());
        double count = repeats ? Math.min(fault.count(), Math.ceil(rest / fault.everyNanos())) : 1;
        return fault.action() instanceof RollingRestart restart ? count * restart.nodes() : count;
    }

    private void timers(Cursor yaml) {
        for (Settings.Setting setting : scenario.settings().all()) {
            long period = setting.overridden() ? SettingBounds.periodNanos(setting) : 0;
            if (timed && period > 0 && scenario.durationNanos() / period > TIMER_TICKS_MAX) {
                yaml.reject(setting.assumption().id() + " of " + setting.text() + " would fire more than "
                        + TIMER_TICKS_MAX + " times; lengthen it or shorten 'duration'");
            }
        }
    }

    private void clamped(Cursor yaml) {
        Settings settings = scenario.settings();
        if (settings.overridden("monitoring.breaching")
                && settings.number("monitoring.breaching") > settings.number("monitoring.periods")) {
            yaml.reject("monitoring.breaching must not exceed monitoring.periods, which is "
                    + settings.text("monitoring.periods"));
        }

        new RegionalQuorums(scenario).problems().forEach(yaml::reject);
    }
}
