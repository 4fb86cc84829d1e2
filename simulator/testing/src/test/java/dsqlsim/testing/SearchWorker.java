package dsqlsim.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * The JVM that runs the search's cases of one module. Its arguments are test classes, and {@link WorkerProcess} is its other end.
 *
 * <p>It first lists the properties of these classes. It then reads one case from each line of its input, as {@code CLASS#METHOD SEED
 * FOLDER}. Its messages share a stream with the output of the tests, so each begins with {@link #MARK}.
 */
public final class SearchWorker {
    static final String MARK = "@dsqlsim-search ";
    static final String PROPERTY = "property";
    static final String READY = "ready";
    static final String RATE = "rate";
    static final String PASSED = "passed";
    static final String FAILED = "failed";

    private static final int STACK_FRAMES = 25;

    private final Launcher launcher = LauncherFactory.create();
    private final Map<String, DiscoverySelector> selectorsByName = new LinkedHashMap<>();

    private SearchWorker() {}

    public static void main(String[] classNames) throws IOException, ReflectiveOperationException {
        SearchWorker worker = new SearchWorker();
        for (String className : classNames) {
            worker.listProperties(className);
        }
        send(READY, "");
        BufferedReader cases = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = cases.readLine(); line != null; line = cases.readLine()) {
            String[] words = line.split(" ", 3);
            worker.run(words[0], words[1], Path.of(words[2]));
        }
        System.exit(0);
    }

    private void listProperties(String className) throws ReflectiveOperationException {
        TestPlan plan = launcher.discover(request(DiscoverySelectors.selectClass(className)));
        List<TestIdentifier> tests = plan.getRoots().stream()
                .flatMap(root -> plan.getDescendants(root).stream())
                .toList();
        for (TestIdentifier test : tests) {
            if (test.getSource().orElse(null) instanceof MethodSource source) {
                Optional<SearchArea> area = areaOf(source.getJavaMethod());
                if (area.isPresent()) {
                    selectorsByName.put(
                            className + "#" + source.getMethodName(),
                            DiscoverySelectors.selectUniqueId(test.getUniqueIdObject()));
                    send(PROPERTY, area.get() + " " + className + " " + source.getMethodName());
                }
            }
        }
    }

    /** A property of jqwik with a stated seed would only repeat itself. Some modules lack jqwik, so its annotation is read by name. */
    private static Optional<SearchArea> areaOf(Method method) throws ReflectiveOperationException {
        for (Annotation each : method.getAnnotations()) {
            if (each instanceof Searched searched) {
                return Optional.of(searched.value());
            }
            Class<?> type = each.annotationType();
            if (type.getName().equals("net.jqwik.api.Property")
                    && type.getMethod("seed").invoke(each).equals("")) {
                return Optional.of(SearchArea.SAFETY);
            }
        }
        return Optional.empty();
    }

    private void run(String name, String seed, Path folder) {
        System.setProperty(Campaign.SEED_OPTION, seed);
        CaseRecord.open(folder);
        double before = ProcessCpu.seconds();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        launcher.execute(request(selectorsByName.get(name)), listener, new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                    CaseRecord.fail();
                }
            }
        });
        double seconds = ProcessCpu.seconds() - before;
        CaseRecord.close().forEach(rate -> send(RATE, rate.format()));
        TestExecutionSummary summary = listener.getSummary();
        if (summary.getTotalFailureCount() > 0) {
            summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8), STACK_FRAMES);
            String failure = String.valueOf(summary.getFailures().getFirst().getException());
            send(FAILED, seconds + " " + failure.replaceAll("\\s+", " "));
        } else if (summary.getTestsSucceededCount() == 0) {
            send(FAILED, seconds + " The property ran no test.");
        } else {
            send(PASSED, Double.toString(seconds));
        }
    }

    private static LauncherDiscoveryRequest request(DiscoverySelector selector) {
        return LauncherDiscoveryRequestBuilder.request().selectors(selector).build();
    }

    /** The message starts a new line, because a test's output can end without one. */
    private static void send(String kind, String content) {
        BuildConsole.println("\n" + MARK + kind + " " + content);
    }
}
