package dsqlsim.testing;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the tests that {@code .ci/test} names. Each argument is a qualified class name, with an optional {@code #METHOD}. */
public final class NamedTests {
    static final int FAILED = 1;
    static final int NO_TEST_RAN = 3;
    private static final int STACK_FRAMES = 8;
    private static final int MESSAGE_LINES = 12;

    private NamedTests() {}

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), new PrintWriter(System.out, true, StandardCharsets.UTF_8)));
    }

    /** Returns the exit status. */
    static int run(List<String> arguments, PrintWriter out) {
        List<Selection> selections = arguments.stream().map(Selection::parse).toList();
        PostDiscoveryFilter named =
                test -> FilterResult.includedIf(selections.stream().anyMatch(each -> each.has(test)));
        LauncherDiscoveryRequestBuilder request =
                LauncherDiscoveryRequestBuilder.request().filters(named);
        selections.forEach(each -> request.selectors(DiscoverySelectors.selectClass(each.className())));
        listed("engines").ifPresent(names -> request.filters(EngineFilter.includeEngines(names)));
        listed("groups").ifPresent(tags -> request.filters(TagFilter.includeTags(tags)));
        listed("excludedGroups").ifPresent(tags -> request.filters(TagFilter.excludeTags(tags)));

        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener, new FailureNotice(out));
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(out, STACK_FRAMES);
        out.printf(
                "Tests: %d passed, %d failed, %d skipped, in %.1f s%n",
                summary.getTestsSucceededCount(),
                summary.getTotalFailureCount(),
                summary.getTestsSkippedCount() + summary.getTestsAbortedCount(),
                (summary.getTimeFinished() - summary.getTimeStarted()) / 1e3);
        if (summary.getTotalFailureCount() > 0) {
            return FAILED;
        }
        return summary.getTestsSucceededCount() == 0 ? NO_TEST_RAN : 0;
    }

    private static Optional<List<String>> listed(String property) {
        return Optional.ofNullable(System.getProperty(property))
                .filter(value -> !value.isBlank())
                .map(value -> List.of(value.split(",", -1)));
    }

    /** Names each failure at once, because the summary of a long run comes late. */
    private record FailureNotice(PrintWriter out) implements TestExecutionListener {
        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                String name = test.getSource().orElse(null) instanceof MethodSource source
                        ? source.getClassName() + "#" + source.getMethodName()
                        : test.getDisplayName();
                String cause = result.getThrowable().map(Throwable::toString).orElse("");
                out.println("FAILED " + name + ": "
                        + cause.strip().lines().limit(MESSAGE_LINES).collect(Collectors.joining("\n  ")));
            }
        }
    }

    private record Selection(String className, Pattern method) {
        static Selection parse(String argument) {
            String[] parts = argument.split("#", 2);
            String method = parts.length == 1 ? "*" : parts[1];
            return new Selection(
                    parts[0],
                    Pattern.compile(Arrays.stream(method.split("\\*", -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(".*"))));
        }

        /** A test without a method, such as a rule of ArchUnit, is selected by its display name. */
        boolean has(TestDescriptor test) {
            String name = test.getSource().orElse(null) instanceof MethodSource source
                    ? source.getMethodName()
                    : test.getDisplayName();
            return method.matcher(name).matches() && isInClass(test);
        }

        private boolean isInClass(TestDescriptor test) {
            return (test.getSource().orElse(null) instanceof ClassSource source
                            && source.getClassName().equals(className))
                    || test.getParent().filter(this::isInClass).isPresent();
        }
    }
}
