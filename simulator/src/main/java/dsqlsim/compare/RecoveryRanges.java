package dsqlsim.compare;

import dsqlsim.architecture.Architecture;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.ComparisonSummary;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.RunResult;
import dsqlsim.report.Story;
import dsqlsim.run.Options;
import dsqlsim.run.Parallel;
import dsqlsim.run.ShortRun;
import dsqlsim.run.Shortening;
import dsqlsim.run.Tasks;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * Computes the range of RTOs that depend on unpublished parameters. Each parameter is set to both ends of its plausible range, with the
 * same seed. Parameters that cap each other are varied together.
 */
public final class RecoveryRanges {
    /** A parameter is varied only if its phase is at least this share of an RTO, and reported only if it moves the RTO that much. */
    private static final double WORTH_A_RUN = 0.1;

    /**
     * Parameters that hide each other's effect when varied alone. A region is replaced when the first of its two timers fires. A new
     * leader must wait for both the election timeout and the old lease.
     */
    private static final List<List<String>> COUPLED = List.of(
            List.of("membership.detect", "adjudicator.takeover-timeout"),
            List.of("adjudicator.lease", "adjudicator.election-timeout"));

    private RecoveryRanges() {}

    /** Returns the parameters that must be varied together with one, itself included. The first is the main one. */
    public static List<String> coupled(String id) {
        return COUPLED.stream().filter(group -> group.contains(id)).findFirst().orElse(List.of(id));
    }

    /** One parameter, or a coupled group, at one end of its range. */
    record Extreme(List<String> ids, Scenario scenario) {
        /** Runs the scenario for its recovery times. A recovery that outlasts the scenario is followed to its end. */
        RunResult run(Architecture architecture, long seed, boolean shorten) {
            Shortening shortening = shorten ? Shortening.SETTLED : Shortening.NONE;
            ShortRun run = ShortRun.of(scenario, architecture, seed, Options.STANDARD.withoutChecks(), shortening);
            boolean extend = run.recovering() && ShortRun.canExtend(scenario);
            return (extend ? ShortRun.untilRecovered(scenario, architecture, seed) : run)
                    .trial()
                    .result();
        }
    }

    /** Returns a result with the range of each recovery time. {@code seed} is the seed of its first replication. */
    public static RunResult add(RunResult result, Scenario scenario, long seed, int threads)
            throws InterruptedException {
        return add(result, scenario, seed, Parallel.on(threads), null);
    }

    /** Adds the ranges on the given executor. {@code progress} receives the completed share, and may be null. */
    public static RunResult add(RunResult result, Scenario scenario, long seed, Tasks by, DoubleConsumer progress)
            throws InterruptedException {
        Architecture architecture = scenario.topology().design();
        List<Map<String, Double>> parts = result.faults().stream()
                .flatMap(fault -> fault.rto().stream())
                .map(RecoveryTime::parts)
                .filter(each -> !each.isEmpty())
                .toList();
        List<Extreme> ends = ends(scenario, parts, firedTimers(result));
        List<RunResult> runs = by.map(ends.size(), i -> ends.get(i).run(architecture, seed, false), progress);
        return result.with(
                result.faults().stream().map(each -> ranged(each, ends, runs)).toList());
    }

    private static FaultResult ranged(FaultResult fault, List<Extreme> ends, List<RunResult> runs) {
        return fault.with(fault.rto().stream()
                .map(time -> time.seconds() == null || time.parts().isEmpty()
                        ? time
                        : time.ranging(of(time.seconds(), ends, runs, run -> outage(run, fault.id(), time))))
                .toList());
    }

    /** Returns the same recovery time in another run; infinite if service did not recover or the run cannot tell. */
    private static double outage(RunResult run, String faultId, RecoveryTime like) {
        for (FaultResult fault : run.faults()) {
            if (fault.id().equals(faultId) && Story.wasRejected(fault)) {
                return like.seconds(); // Earlier maintenance took so long that this one did not start.
            } else if (fault.id().equals(faultId)) {
                return fault.rto().stream()
                        .filter(each -> each.region().equals(like.region())
                                && each.operation().equals(like.operation()))
                        .mapToDouble(each -> each.seconds() == null ? Double.POSITIVE_INFINITY : each.seconds())
                        .findFirst()
                        .orElse(fault.rtoUnknown() == null ? 0 : Double.POSITIVE_INFINITY);
            }
        }
        return 0;
    }

    /** Returns the longest outage of a run; infinite if service did not recover or the run cannot tell. */
    static double longestOutage(RunResult run) {
        boolean unknown = run.faults().stream().anyMatch(each -> each.rtoUnknown() != null && !Story.wasRejected(each));
        return unknown ? Double.POSITIVE_INFINITY : ComparisonSummary.longestOutage(run);
    }

    /** Returns the parameters whose timers ended a recovery phase in a run. */
    static List<String> firedTimers(RunResult result) {
        List<String> ids = new ArrayList<>();
        for (FaultResult fault : result.faults()) {
            fault.rto().stream()
                    .filter(each -> each.downtime() != null)
                    .forEach(each -> ids.addAll(each.downtime().timers().values()));
        }
        return ids;
    }

    /** Returns the scenarios to run for recoveries with these phases. Values that the other settings forbid are left out. */
    static List<Extreme> ends(Scenario scenario, List<Map<String, Double>> recoveries, List<String> fired) {
        Set<List<String>> groups = new LinkedHashSet<>();
        for (Assumption each : Ledger.all()) {
            if (recoveries.stream().anyMatch(parts -> sets(each, parts, scenario))) {
                groups.add(coupled(each.id()));
            }
        }
        List<Extreme> ends = new ArrayList<>();
        for (List<String> group : groups) {
            List<Assumption> varied = Ledger.all().stream()
                    .filter(each -> group.contains(each.id())
                            && !scenario.settings().text(each.id()).equals("never"))
                    .sorted(Comparator.comparing((Assumption each) -> !fired.contains(each.id()))
                            .thenComparing(each -> group.indexOf(each.id())))
                    .toList();
            addEnd(ends, scenario, varied, Assumption::low);
            addEnd(ends, scenario, varied, Assumption::high);
        }
        return ends;
    }

    /** Sets each parameter to one end of its range. A value that the other settings forbid keeps its current value. */
    private static void addEnd(
            List<Extreme> ends, Scenario scenario, List<Assumption> varied, Function<Assumption, String> end) {
        Scenario there = scenario;
        List<String> ids = new ArrayList<>();
        for (Assumption each : varied) {
            Scenario next = there.assuming(each.id(), end.apply(each));
            if (next.broken().isEmpty()) {
                there = next;
                ids.add(each.id());
            }
        }
        if (!ids.isEmpty()) {
            ends.add(new Extreme(ids, there));
        }
    }

    private static boolean sets(Assumption constant, Map<String, Double> parts, Scenario scenario) {
        double all = parts.values().stream().mapToDouble(Double::doubleValue).sum();
        double part = parts.getOrDefault(constant.part(), 0.0);
        return part > 0 && part >= WORTH_A_RUN * all && concerns(constant, scenario);
    }

    /** Each design has constants of its own. */
    private static boolean concerns(Assumption constant, Scenario scenario) {
        boolean dsql = scenario.topology().design().family() == Architecture.Family.DSQL;
        if (constant.id().equals("backup.dsql-restore-time") || constant.id().equals("backup.restore-time")) {
            return dsql == constant.id().equals("backup.dsql-restore-time");
        }
        String group = constant.id().substring(0, constant.id().indexOf('.'));
        return group.equals("backup") || scenario.topology().design().settings().contains(group);
    }

    /** The range of a recovery time, given what it is, endless if need be, in a run of each end. */
    static RecoveryRange of(double base, List<Extreme> ends, List<RunResult> runs, ToDoubleFunction<RunResult> outage) {
        double[] there = runs.stream().mapToDouble(outage).toArray();
        Map<String, Double> moved = new LinkedHashMap<>();
        for (int i = 0; i < there.length; i++) {
            for (String id : ends.get(i).ids()) {
                moved.merge(id, Math.abs(there[i] - base), Math::max);
            }
        }
        DoubleSummaryStatistics all = DoubleStream.concat(DoubleStream.of(base), DoubleStream.of(there))
                .summaryStatistics();
        List<String> restsOn = moved.entrySet().stream()
                .filter(each -> each.getValue() >= WORTH_A_RUN * base)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .toList();
        Double most = Double.isInfinite(all.getMax()) ? null : (Double) all.getMax();
        return new RecoveryRange(all.getMin(), most, restsOn);
    }
}
