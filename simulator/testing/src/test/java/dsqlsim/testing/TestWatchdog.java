package dsqlsim.testing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints the seed of a failed campaign, and ends a JVM whose tests hang. JUnit loads this listener as a service.
 *
 * <p>Jupiter's default timeout fails a test method and continues. It does not cover dynamic tests, argument sources, static
 * initialisers or other engines. So if no test starts or ends for longer than that timeout, this class names the running tests and
 * halts the JVM.
 */
public final class TestWatchdog implements TestExecutionListener {
    static final String LIMIT_SECONDS = "junit.jupiter.execution.timeout.default";

    /** Time for Jupiter to report its own timeout first. */
    static final String GRACE_SECONDS = "dsqlsim.time-limit-grace";

    /** The listener of the outermost launcher. Some tests start a launcher of their own, whose listener does nothing. */
    private static final AtomicReference<TestWatchdog> ACTIVE = new AtomicReference<>();

    /** The innermost test of a thread. Threads that the test starts inherit it. */
    private static final InheritableThreadLocal<TestIdentifier> CURRENT = new InheritableThreadLocal<>();

    private final long limitSeconds = Long.getLong(LIMIT_SECONDS, 0);
    private final List<TestIdentifier> running = new ArrayList<>();
    private final Map<TestIdentifier, Map<Thread, String>> seeds = new LinkedHashMap<>();
    /** Threads of tests that timed out. Their campaigns end at the next seed. */
    private final List<Thread> abandoned = new ArrayList<>();

    private TestPlan plan;
    private Timer timer;
    private TimerTask alarm;

    static void recordSeed(String seed) {
        TestWatchdog active = ACTIVE.get();
        if (active != null) {
            synchronized (active) {
                if (active.abandoned.contains(Thread.currentThread())) {
                    throw new IllegalStateException("this campaign has reached its time limit");
                }
                active.seeds
                        .computeIfAbsent(CURRENT.get(), test -> new LinkedHashMap<>())
                        .put(Thread.currentThread(), seed);
            }
        }
    }

    /** Fails a running test that lacks the tag, because {@code .ci/full} would not run its other cases. */
    static void requireSampledTag() {
        TestWatchdog active = ACTIVE.get();
        if (active != null) {
            synchronized (active) {
                TestIdentifier test = CURRENT.get();
                if (active.running.contains(test)
                        && test.getSource().orElse(null) instanceof MethodSource
                        && !active.isSampled(test)) {
                    throw new AssertionError(active.name(test) + " uses FullCheck, so it needs the tag 'sampled'");
                }
            }
        }
    }

    @Override
    public synchronized void testPlanExecutionStarted(TestPlan started) {
        if (ACTIVE.compareAndSet(null, this)) {
            plan = started;
            timer = new Timer("test-watchdog", true);
        }
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan finished) {
        if (ACTIVE.compareAndSet(this, null)) {
            timer.cancel();
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (ACTIVE.get() == this) {
            running.add(test);
            CURRENT.set(test);
            restartAlarm();
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (!running.remove(test)) {
            return;
        }
        if (result.getStatus() == TestExecutionResult.Status.FAILED && seeds.containsKey(test)) {
            BuildConsole.println("[ERROR] " + name(test) + " failed." + lastSeeds(test));
        }
        if (result.getThrowable().orElse(null) instanceof TimeoutException) {
            seeds.getOrDefault(test, Map.of()).keySet().stream()
                    .filter(thread -> thread.getName().startsWith("junit-timeout"))
                    .forEach(abandoned::add);
            Runtime.getRuntime().addShutdownHook(new Thread(TestWatchdog::killChildProcesses));
        }
        seeds.remove(test);
        plan.getParent(test).ifPresent(CURRENT::set);
        restartAlarm();
    }

    private void restartAlarm() {
        if (alarm != null) {
            alarm.cancel();
        }
        if (limitSeconds > 0) {
            alarm = new TimerTask() {
                @Override
                public void run() {
                    halt();
                }
            };
            timer.schedule(alarm, 1_000 * (limitSeconds + Long.getLong(GRACE_SECONDS, 30)));
        }
    }

    private synchronized void halt() {
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            BuildConsole.println("Thread " + thread.getName());
            List.of(frames).stream().limit(25).forEach(frame -> BuildConsole.println("    at " + frame));
        });
        for (TestIdentifier each : running) {
            if (plan.getChildren(each).stream().noneMatch(running::contains)) {
                BuildConsole.println("[ERROR] " + name(each) + " reached the time limit of " + limitSeconds + " s."
                        + lastSeeds(each));
            }
        }
        killChildProcesses();
        Runtime.getRuntime().halt(1);
    }

    /** An abandoned test leaves its processes running, and Maven would wait for their output. */
    private static void killChildProcesses() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }

    private boolean isSampled(TestIdentifier test) {
        return test.getTags().contains(TestTag.create("sampled"))
                || plan.getParent(test).filter(this::isSampled).isPresent();
    }

    private String name(TestIdentifier test) {
        return plan.getParent(test)
                        .filter(parent -> parent.getParentId().isPresent())
                        .map(parent -> name(parent) + " > ")
                        .orElse("")
                + test.getDisplayName();
    }

    private String lastSeeds(TestIdentifier test) {
        return seeds.containsKey(test)
                ? " Last started: " + String.join("; ", seeds.get(test).values())
                : "";
    }
}
