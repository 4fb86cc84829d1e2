package dsqlsim.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Appends the CPU seconds of each test method to the file that {@code -Ddsqlsim.cpu-log} names. JUnit loads this listener as a service.
 *
 * <p>Tests that run at the same time share the JVM's CPU time equally. That time includes the compiler, the garbage collector and ended
 * child processes.
 */
public final class CpuLog implements TestExecutionListener {
    static final String OPTION = "dsqlsim.cpu-log";

    private static final String NO_TEST = "(start-of-JVMs)";

    /** The listener of the outermost launcher. Some tests start a launcher of their own. */
    private static final AtomicReference<@Nullable CpuLog> ACTIVE = new AtomicReference<>();

    /** The CPU time that the lines of this JVM have accounted for. Surefire can start several launchers in one JVM. */
    private static final AtomicReference<Double> CHARGED_SECONDS = new AtomicReference<>(0.0);

    private final Map<TestIdentifier, String> runningNames = new LinkedHashMap<>();
    private final Map<String, Double> secondsByName = new TreeMap<>();

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (System.getProperty(OPTION) != null) {
            ACTIVE.compareAndSet(null, this);
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (ACTIVE.get() == this) {
            charge();
            switch (test.getSource().orElse(null)) {
                case MethodSource method ->
                    runningNames.put(test, method.getClassName() + "#" + method.getMethodName());
                case ClassSource type -> runningNames.put(test, type.getClassName());
                case null, default -> {}
            }
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (ACTIVE.get() == this) {
            charge();
            runningNames.remove(test);
        }
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan plan) {
        if (ACTIVE.compareAndSet(this, null)) {
            String lines = secondsByName.entrySet().stream()
                    .map(each -> String.format(Locale.ROOT, "%.2f %s\n", each.getValue(), each.getKey()))
                    .collect(Collectors.joining());
            secondsByName.clear();
            try {
                Files.writeString(
                        Path.of(System.getProperty(OPTION)),
                        lines,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Divides the CPU time since the last event between the innermost running tests. */
    private void charge() {
        double now = ProcessCpu.seconds();
        double seconds = now - CHARGED_SECONDS.getAndSet(now);
        List<String> innermost = runningNames.entrySet().stream()
                .filter(each -> runningNames.keySet().stream().noneMatch(other -> isInside(other, each.getKey())))
                .map(Map.Entry::getValue)
                .toList();
        List<String> names = innermost.isEmpty() ? List.of(NO_TEST) : innermost;
        names.forEach(name -> secondsByName.merge(name, seconds / names.size(), Double::sum));
    }

    private static boolean isInside(TestIdentifier test, TestIdentifier container) {
        return !test.equals(container) && test.getUniqueIdObject().hasPrefix(container.getUniqueIdObject());
    }
}
