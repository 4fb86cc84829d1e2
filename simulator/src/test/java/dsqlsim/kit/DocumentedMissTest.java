package dsqlsim.kit;

import dsqlsim.ManualOutputs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;

/** The failing property of java-api.md gives the message that the page shows. {@code .ci/renew outputs} renews it. */
@Tag("long")
class DocumentedMissTest {
    private static final String PAGE = "java-api.md";
    private static final Pattern SHOWN =
            Pattern.compile("Objective missed:|Cause:|\\d of \\d other seeds|again:|remedies:|keep:");

    @Provide
    Arbitrary<Dsqlsim> failures() throws IOException {
        String withoutRouting =
                Files.readString(Path.of("../docs/quickstart.yaml")).replaceAll(" +routing: .*\\R", "");
        Path mine = Files.createDirectories(Path.of("target/documented-miss/src/test/resources"))
                .resolve("mine.yaml");
        Dsqlsim system = Dsqlsim.scenario(
                        Files.writeString(mine, withoutRouting).toString())
                .set("workload.orders.arrivals", "10/s")
                .set("workload.orders.application", "external");
        return AnyScenario.failuresOf(system, "second-fault");
    }

    @Property(tries = 50, seed = "1", shrinking = ShrinkingMode.FULL)
    @PerProperty(ExpectedMiss.class)
    void meetsItsObjectives(@ForAll("failures") Dsqlsim failure) {
        failure.run().hasNoViolation().meetsObjectives();
    }

    static final class ExpectedMiss implements PerProperty.Lifecycle {
        @Override
        public void onSuccess() {
            throw new AssertionError("the property of " + PAGE + " no longer fails");
        }

        @Override
        public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
            try {
                Throwable error = result.throwable().orElseThrow();
                compareWithPage(error.getMessage() + error.getCause().getMessage());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return result.mapToSuccessful();
        }
    }

    private static void compareWithPage(String message) throws IOException {
        // A file's number rises if the folder holds the miss of an earlier run.
        String first = message.replaceAll("_\\d+\\.yaml", "_1.yaml").replace("target/documented-miss/", "");
        ManualOutputs.check(PAGE, List.of(excerpt(first)));
    }

    /** Keeps the heading and the lines that the page explains. Three dots stand for the others. */
    private static String excerpt(String message) {
        List<String> lines = message.lines().toList();
        List<String> shown = new ArrayList<>(lines.subList(0, 1));
        for (String line : lines.subList(1, lines.size())) {
            if (SHOWN.matcher(line).lookingAt()) {
                shown.add(line);
            } else if (!shown.get(shown.size() - 1).equals("...")) {
                shown.add("...");
            }
        }
        return String.join("\n", shown);
    }
}
