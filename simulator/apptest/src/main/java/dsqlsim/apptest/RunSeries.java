package dsqlsim.apptest;

import java.lang.reflect.Method;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The runs of one test method, and the situations that they covered. */
final class RunSeries {
    private static final ThreadLocal<RunSeries> CURRENT = new ThreadLocal<>();

    /** The test in the form of Maven's {@code -Dtest}. */
    final String test;

    private final MustCover required;
    private final Map<Situation, Integer> covered = new EnumMap<>(Situation.class);
    private SimulatedApp latest;
    private int runs;
    private long commits;
    private long statements;

    RunSeries(Class<?> type, Method method) {
        test = type.getName().substring(type.getName().lastIndexOf('.') + 1) + "#" + method.getName();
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
    static RunSeries current() {
        return CURRENT.get();
    }

    void began(SimulatedApp app) {
        latest = app;
    }

    void count(RunMonitor run) {
        runs++;
        commits += run.commits();
        statements += run.statements();
        run.situations.forEach(each -> covered.merge(each, 1, Integer::sum));
    }

    int meanCommits() {
        return mean(commits);
    }

    int meanStatements() {
        return mean(statements);
    }

    private int mean(long total) {
        return runs == 0 ? 1 : (int) Math.max(1, (total + runs - 1) / runs);
    }

    /** Closes the latest app, if there is one. It returns the failure of its run, or null. */
    AppFailure endRun(Throwable thrown) {
        SimulatedApp app = latest;
        latest = null;
        return app == null ? null : app.conclude(thrown);
    }

    /** Fails if the runs did not test what they should. A replay is exempt. */
    void verifyCoverage() {
        if (FaultPlan.replayed() != null) {
            return;
        }
        if (runs > 0 && statements == 0) {
            throw new AssertionError("No actor sent SQL to the simulated cluster in any run, so nothing was tested."
                    + " Give the application app.dataSource(...), and call it inside app.actor(...).");
        }
        List<Situation> missing = required == null
                ? List.of()
                : Stream.of(required.value())
                        .filter(each -> !covered.containsKey(each))
                        .toList();
        if (!missing.isEmpty()) {
            throw new AssertionError("The test must cover " + missing + ", but none of its " + runs
                    + " runs did. Add runs, actors or fault types. Runs by situation: " + covered);
        }
    }
}
