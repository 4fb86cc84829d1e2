package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.check.Checkers;
import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.check.Violation;
import dsqlsim.explore.generator.Budget;
import dsqlsim.explore.generator.Draft;
import dsqlsim.scenario.parse.Library;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the invariants and mutants that protocol.md cites. {@code ReadingOrderTest} checks its types and methods. */
class SafetyArgumentTest {
    private static final Path PAGE = Path.of("../../docs/contributors/protocol.md");
    private static final Path RESOURCES = Path.of("src/test/resources/dsqlsim");
    private static final Pattern STEP =
            Pattern.compile("(?m)^\\| ([A-Z]\\d+) \\|[^|]+\\| `\\w+\\.\\w+` \\| `(\\S+)` \\| `(\\S+)`( †)? \\|$");
    private static final int SEEDS = 200;

    record ArgumentStep(String id, String invariant, String mutant, boolean planted) {}

    @Test
    void everyCitedStepHasAMethodAnInvariantAndAMutant() throws IOException {
        assertThat(steps().map(ArgumentStep::id))
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .containsAll(matches("\\b([A-Z]\\d+)\\b", PAGE));
    }

    @Test
    void everyCitedNameExists() throws IOException {
        Set<String> unknown = new TreeSet<>(matches("`([a-z][a-z.-]+)`(?!])", PAGE));
        steps().map(ArgumentStep::mutant).forEach(unknown::remove);
        Checkers.ids().forEach(unknown::remove);
        Library.NAMES.forEach(unknown::remove);
        try (Stream<Path> files = Files.walk(Path.of("../dsql/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                matches("\"([a-z.-]+)\"[);]", file).forEach(unknown::remove);
            }
        }
        assertThat(unknown).isEmpty();
    }

    /** {@link WrongProtocolTest} shows that each patch breaks the invariant with which it is listed. */
    @Test
    void everyPatchIsListedWithTheCitedInvariant() throws IOException {
        assertThat(steps().filter(each -> !each.planted()).map(each -> each.mutant() + ": " + each.invariant()))
                .isSubsetOf(matches("(?m)^(\\S+: \\S+),", RESOURCES.resolve("wrong-protocols.txt")));
    }

    @ParameterizedTest
    @MethodSource("plantedSteps")
    @Tag("long")
    void aPlantedBugBreaksTheCitedInvariant(ArgumentStep step) throws Exception {
        Draft draft = Draft.of(Files.readString(RESOURCES.resolve("planted/" + step.mutant() + ".yaml")));
        Set<String> broken = new TreeSet<>();
        for (int seed = 0; seed < SEEDS && !broken.contains(step.invariant()); seed++) {
            Draft seeded = seed == 0 ? draft : draft.copy().put("seed", String.valueOf(seed));
            for (Violation each : CheckedRun.run(seeded.text(), Budget.ANY).violations()) {
                broken.add(each.check());
                broken.add(each.anomaly());
            }
        }
        assertThat(broken).as("broken by %s", step.mutant()).contains(step.invariant());
    }

    static Stream<ArgumentStep> plantedSteps() throws IOException {
        return steps().filter(ArgumentStep::planted);
    }

    private static Stream<ArgumentStep> steps() throws IOException {
        return STEP.matcher(Files.readString(PAGE))
                .results()
                .map(row -> new ArgumentStep(row.group(1), row.group(2), row.group(3), row.group(4) != null));
    }

    private static List<String> matches(String regex, Path file) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(each -> each.group(1))
                .toList();
    }
}
