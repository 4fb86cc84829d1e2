package dsqlsim.apptest;

import java.lang.reflect.Method;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The runs of one test method, and the situations and statements that they covered. */
final class RunSeries {
    private static final ThreadLocal<RunSeries> CURRENT = new ThreadLocal<>();
    private static final int SITES_SHOWN = 20;
    /** With fewer runs, chance or inputs could explain why only the first run had some thread. */
    private static final int RUNS_WITHOUT_THREAD = 5;

    /** The executions of one site that faults have struck in any run. */
    private static final class SiteCoverage {
        final BitSet struck = new BitSet();
        /** The number of executions in the first run without faults. */
        int executions;
        /** True if it is a BEGIN that shares the faults of the next statement. */
        boolean preamble;
    }

    /** The test in the form of Maven's {@code -Dtest}. */
    final String test;

    final ReplayAdvice advice;

    /** True if the runs repeat a given plan, so that a failure shows its whole history. */
    boolean replaying = FaultPlan.replayed() != null;

    private final @Nullable MustCover required;
    private final Map<Situation, Integer> covered = new EnumMap<>(Situation.class);
    private final Map<FaultSite, SiteCoverage> sites = new LinkedHashMap<>();
    private final Set<FaultType> plannedTypes = EnumSet.noneOf(FaultType.class);
    /** The number of runs with each remark. */
    private final Map<String, Integer> remarks = new LinkedHashMap<>();

    /** The threads that were still at work when the first run ended, and that no later run has started. */
    private final Set<String> firstRunThreads = new LinkedHashSet<>();

    private @Nullable SimulatedApp latest;
    private boolean hadInstance;
    private boolean hadCalmRun;
    private int runs;
    private int mostCommits;
    private int mostStatements;

    RunSeries(Class<?> type, Method method) {
        advice = new ReplayAdvice(type, method);
        test = advice.test();
        required = method.getAnnotation(MustCover.class);
    }

    /** Makes the apps that the calling thread creates part of this series. */
    void bindToThisThread() {
        CURRENT.set(this);
    }

    static void unbind() {
        CURRENT.remove();
    }

    /** The series of the calling thread, or null. */
    static @Nullable RunSeries current() {
        return CURRENT.get();
    }

    void began(SimulatedApp app) {
        latest = app;
    }

    void count(RunMonitor run) {
        FaultTargets targets = run.targets;
        runs++;
        if (runs == 1) {
            firstRunThreads.addAll(run.scheduler.standingRoles());
        } else {
            firstRunThreads.removeAll(run.scheduler.adoptedRoles());
        }
        hadInstance |= !run.instances.isEmpty();
        run.remarks.forEach(each -> remarks.merge(each, 1, Integer::sum));
        mostCommits = Math.max(mostCommits, targets.commits());
        mostStatements = Math.max(mostStatements, targets.statements());
        run.situations.forEach(each -> covered.merge(each, 1, Integer::sum));
        targets.plan().faults().forEach(each -> plannedTypes.add(each.type()));
        for (FaultSite site : targets.executions.keySet()) {
            sites.computeIfAbsent(site, key -> new SiteCoverage()).preamble |= targets.isPreamble(site);
        }
        targets.hits.forEach(hit -> sites.get(hit.site()).struck.set(hit.execution()));
        if (targets.hits.isEmpty() && !hadCalmRun) {
            hadCalmRun = true;
            targets.executions.forEach((site, count) -> sites.get(site).executions = count);
        }
    }

    int runs() {
        return runs;
    }

    boolean hadInstance() {
        return hadInstance;
    }

    /** The highest position that a fault of this type could have struck in any run so far. */
    int reach(FaultType type) {
        return type.strikesCommits() ? mostCommits : mostStatements;
    }

    /** The fault types that some run's plan contained. */
    Set<FaultType> plannedTypes() {
        return plannedTypes;
    }

    /** Closes the latest app, if there is one. It returns the failure of its run, or null. */
    @Nullable
    AppFailure endRun(@Nullable Throwable thrown) {
        SimulatedApp app = latest;
        latest = null;
        return app == null ? null : app.conclude(thrown);
    }

    /** The required situations that no run has covered. */
    List<Situation> missing() {
        return required == null
                ? List.of()
                : Stream.of(required.value())
                        .filter(each -> !covered.containsKey(each))
                        .toList();
    }

    /** Fails if the runs did not test what they should. */
    void verifyCoverage() {
        if (runs > 0 && sites.keySet().stream().allMatch(FaultSite::isIncidental)) {
            throw new AssertionError("No actor sent SQL to the simulated cluster in any run, so nothing was tested."
                    + " Give the application app.dataSource(...), and call it inside app.actor(...).");
        }
        if (runs >= RUNS_WITHOUT_THREAD && !firstRunThreads.isEmpty()) {
            throw new AssertionError(
                    "Only the first run started the threads " + firstRunThreads + ". They ended with that run,"
                            + " so later runs did not test their work. Start them inside the test method, and not through a static field."
                            + " If a library's threads never affect the application, list its package in -Ddsqlsim.real-threads.");
        }
        if (!missing().isEmpty()) {
            throw new AssertionError("The test must cover " + missing() + ", but none of its " + runs
                    + " runs did. Add runs, actors or fault types. Runs by situation: " + covered);
        }
    }

    /** Describes the situations that occurred, and the statements that faults of the given types could have struck but did not. */
    String coverage(Collection<FaultType> types) {
        StringBuilder text = new StringBuilder("Runs by situation: " + (covered.isEmpty() ? "none" : covered));
        List<FaultSite> missed = sites.keySet().stream()
                .filter(site -> !site.sender().equals(FaultSite.CRASHED)
                        && types.stream().anyMatch(site::admits))
                .filter(site -> !sites.get(site).preamble)
                .filter(site -> sites.get(site).struck.isEmpty() || unstruck(site) > 0)
                .toList();
        if (!missed.isEmpty()) {
            text.append("\nNo fault struck:");
        }
        for (FaultSite site : missed.subList(0, Math.min(SITES_SHOWN, missed.size()))) {
            text.append("\n  ").append(site);
            if (!sites.get(site).struck.isEmpty()) {
                text.append(" (" + unstruck(site) + " of " + sites.get(site).executions + " executions)");
            }
        }
        if (missed.size() > SITES_SHOWN) {
            text.append("\n  and " + (missed.size() - SITES_SHOWN) + " more");
        }
        remarks.keySet().stream()
                .limit(SITES_SHOWN)
                .forEach(each -> text.append("\nIn " + remarks.get(each) + " of " + runs + " runs, " + each + "."));
        return text.toString();
    }

    private int unstruck(FaultSite site) {
        SiteCoverage coverage = sites.get(site);
        return coverage.executions
                - coverage.struck.get(0, coverage.executions + 1).cardinality();
    }
}
