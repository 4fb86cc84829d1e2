package dsqlsim.run.scale;

import dsqlsim.fault.Fault;
import dsqlsim.ledger.Settings;
import dsqlsim.report.Limit;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.vocabulary.MetricKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The extra latency up to which a request counts as served. A shorter pause is no outage. */
public final class LatencyMargin {
    private static final String SETTING = "measure.served-within";

    private LatencyMargin() {}

    /** Returns the margin of an objective. It is at most an RTO below a second, which could otherwise never be missed. */
    public static long nanos(Objective objective, Settings settings) {
        long stated = objective.withinNanos() >= 0 ? objective.withinNanos() : settings.nanos(SETTING);
        return isFine(objective.rtoNanos()) ? Math.min(stated, objective.rtoNanos()) : stated;
    }

    /** Returns the lowest positive limit that an expectation sets on the downtime of a fault; {@code Long.MAX_VALUE} without one. */
    public static long expectedNanos(Scenario scenario, String fault) {
        return lowestLimit(
                scenario.expectations().stream().filter(each -> each.period().covers(fault)));
    }

    private static long lowestLimit(Stream<Limit> expectations) {
        return expectations
                .filter(each -> each.kind() == MetricKind.DOWNTIME && each.bound() > 0 && each.isUpperBound())
                .mapToLong(each -> Math.round(each.bound() * 1e9))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    /** Returns true if an objective or an expectation limits the downtime of a fault to less than a second. */
    public static boolean isFine(Scenario scenario, Fault fault) {
        return scenario.objectiveOf(fault)
                        .filter(each -> isFine(each.rtoNanos()))
                        .isPresent()
                || isFine(expectedNanos(scenario, fault.id()));
    }

    /** Returns true for an RTO below a second. An RTO of 0 means "no outage", and keeps the usual margin. */
    public static boolean isFine(long rtoNanos) {
        return rtoNanos > 0 && rtoNanos < 1_000_000_000L;
    }

    /** Returns the smallest margin of a scenario. */
    public static long strictestNanos(Scenario scenario) {
        List<Objective> all = new ArrayList<>(scenario.objectives());
        scenario.faults().forEach(each -> scenario.objectiveOf(each).ifPresent(all::add));
        return all.stream()
                .mapToLong(each -> nanos(each, scenario.settings()))
                .reduce(
                        Math.min(scenario.settings().nanos(SETTING), lowestLimit(scenario.expectations().stream())),
                        Math::min);
    }
}
