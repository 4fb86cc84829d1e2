package dsqlsim.run.conclude;

import dsqlsim.diagnosis.AssumedWaits;
import dsqlsim.kernel.TimerLog;
import dsqlsim.kernel.TimerLog.StepWait;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.ParameterWait;
import dsqlsim.report.RunResult.FailoverGap;
import dsqlsim.scenario.Scenario;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Adds the plausible range of its parameter to each wait of an outage or pause. */
final class WaitRanges {
    /** A wait that is this many times as long as its parameter repeats it, and so grows in proportion. */
    private static final double REPEATED = 2;

    private WaitRanges() {}

    /** Returns one wait for each setting, the longest first. */
    static List<ParameterWait> of(Collection<ParameterWait> waits, Scenario scenario) {
        Map<String, ParameterWait> sums = new LinkedHashMap<>();
        for (ParameterWait each : waits) {
            sums.merge(
                    each.setting(),
                    each,
                    (one, other) -> new ParameterWait(
                            one.phase(),
                            one.step(),
                            one.setting(),
                            one.seconds() + other.seconds(),
                            one.slack() + other.slack()));
        }
        return sums.values().stream()
                .filter(each -> each.setting() != null)
                .map(each -> ranged(each, scenario))
                .sorted(Comparator.comparingDouble(each -> -each.seconds()))
                .toList();
    }

    /** Returns the leader changes of a run with their whole pauses, and with the waits of the longest failover after each fault. */
    static List<FailoverGap> addTo(List<FailoverGap> gaps, TimerLog log, Scenario scenario) {
        List<FailoverGap> all = gaps.stream().map(each -> withWaits(each, log)).toList();
        List<FailoverGap> longest = all.stream()
                .collect(Collectors.groupingBy(
                        gap -> scenario.faults().stream()
                                .filter(each -> each.atNanos() / 1e9 <= gap.at())
                                .count(),
                        TreeMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .flatMap(each -> AssumedWaits.longestFailover(each).stream())
                .toList();
        return all.stream()
                .map(each -> with(each, each.pause(), longest.contains(each) ? of(each.waits(), scenario) : List.of()))
                .toList();
    }

    private static FailoverGap withWaits(FailoverGap gap, TimerLog log) {
        if (gap.gap() == null || gap.pause() == null) {
            return with(gap, null, List.of());
        }
        long from = (long) (gap.at() * 1e9);
        long serving = from + (long) (gap.pause() * 1e9);
        long acknowledged = from + (long) (gap.gap() * 1e9);
        long ready = serving;
        Map<String, ParameterWait> waits = new LinkedHashMap<>();
        for (StepWait each : log.waitsIn(from, serving)) {
            if (each.shard() == gap.shard() || (each.shard() == TimerLog.CLUSTER && each.toNanos() <= serving)) {
                waits.putIfAbsent(
                        each.setting(),
                        new ParameterWait(null, each.step(), each.setting(), each.secondsIn(from, acknowledged), 0));
                ready = Math.max(ready, Math.min(acknowledged, each.toNanos()));
            }
        }
        return with(gap, waits.isEmpty() ? null : (Double) ((ready - from) / 1e9), List.copyOf(waits.values()));
    }

    private static FailoverGap with(FailoverGap gap, Double pause, List<ParameterWait> waits) {
        return new FailoverGap(gap.shard(), gap.at(), gap.gap(), gap.leaderGap(), gap.cause(), pause, waits);
    }

    private static ParameterWait ranged(ParameterWait wait, Scenario scenario) {
        Assumption parameter = Ledger.find(wait.setting())
                .filter(each -> !each.high().isEmpty())
                .orElse(null);
        if (parameter == null) {
            return wait;
        }
        String high = Variation.high(parameter, scenario);
        double value = Variation.amount(parameter, scenario, WaitSettings.textOf(scenario, wait.setting()));
        double longest = wait.seconds() * value / Variation.amount(parameter, scenario, parameter.low());
        if (Variation.isTime(parameter)) {
            double slow = Variation.amount(parameter, scenario, high);
            longest = value > 0 && wait.seconds() > REPEATED * value
                    ? wait.seconds() * slow / value
                    : slow + Math.max(0, wait.seconds() - value);
        }
        return new ParameterWait(
                wait.phase(),
                wait.step(),
                wait.setting(),
                wait.seconds(),
                wait.slack(),
                parameter.low() + " to " + high,
                Double.isFinite(longest) ? (Double) longest : null);
    }
}
