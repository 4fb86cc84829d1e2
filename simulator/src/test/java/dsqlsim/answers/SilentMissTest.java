package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.PlantedMiss.MissKind;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.AnyScenario;
import dsqlsim.kit.AssessmentOutcome;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.kit.SearchOutcome;
import dsqlsim.lab.LabAssessment;
import dsqlsim.lab.LabEngine;
import dsqlsim.testing.Campaign;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** No gate passes a planted miss in silence: its answer is not PASS, or it names what it did not judge. */
class SilentMissTest {
    private static final List<Gate> GATES = Stream.of(
                    CommandGates.COMMANDS,
                    CommandGates.STUDIES,
                    CommandGates.WEB_UI,
                    JavaGates.RUNS,
                    JavaGates.SEARCHES)
            .flatMap(List::stream)
            .toList();

    /** The commands and methods that give no verdict on what a scenario states. Add a new one here only if that holds for it too. */
    private static final List<String> WITHOUT_VERDICT = List.of("""
            list init check import show faults metrics assumptions regions schema completion help sample validate
            Dsqlsim.scenario Dsqlsim.yaml Dsqlsim.drawn Dsqlsim.toString RunOutcome.result SearchOutcome.result SearchOutcome.toString
            AssessmentOutcome.result AssessmentOutcome.scenario AssessmentOutcome.remedied
            AnyScenario.topology AnyScenario.workload AnyScenario.fault AnyScenario.ofDsql
            LabEngine.gallery LabEngine.check LabEngine.step LabEngine.breakpoints LabEngine.pull LabEngine.model LabEngine.schema
            LabEngine.regions LabEngine.set LabEngine.override LabAssessment.request LabAssessment.progress LabAssessment.cell LabAssessment.stageEnded
            """.strip().split("\\s+", -1));

    /**
     * These judge something else than a scenario's objectives and expectations, and have their own tests: a real database, a served
     * cluster, a history, and the safety checks.
     */
    private static final List<String> OTHER_SUBJECTS =
            List.of("drill", "serve", "history", "RunOutcome.hasNoViolation");

    private static final Map<Integer, PlantedMiss> PLANTED = new ConcurrentHashMap<>();

    @TempDir
    private Path folder;

    @Test
    void everyCommandAndAssertionIsKnown() {
        List<String> known = new ArrayList<>(WITHOUT_VERDICT);
        known.addAll(OTHER_SUBJECTS);
        GATES.forEach(each -> known.addAll(each.covers()));
        Stream<String> methods = Stream.of(
                        Dsqlsim.class,
                        AnyScenario.class,
                        RunOutcome.class,
                        AssessmentOutcome.class,
                        SearchOutcome.class,
                        LabEngine.class,
                        LabAssessment.class)
                .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                .filter(each -> Modifier.isPublic(each.getModifiers()))
                .map(each -> each.getDeclaringClass().getSimpleName() + "." + each.getName());
        assertThat(Stream.concat(CommandAnswer.commands().stream(), methods).distinct())
                .as("the commands and public methods, each of which needs a Gate if it gives a verdict")
                .containsExactlyInAnyOrderElementsOf(known);
    }

    /** {@code -Ddsqlsim.gates.named=REGEX} selects some gates. */
    static Stream<Arguments> gates() {
        return GATES.stream()
                .filter(each -> each.name().matches(System.getProperty("dsqlsim.gates.named", ".*")))
                .map(each -> Arguments.of(Named.of(each.name(), each)));
    }

    /** {@code -Ddsqlsim.gates.only=7,9} selects some systems. */
    @ParameterizedTest
    @MethodSource("gates")
    @Tag("slow")
    @Tag("campaign")
    void holdsIn(Gate gate) throws Exception {
        String only = System.getProperty("dsqlsim.gates.only");
        // The sample has an expectation for every gate, and an added fault for the Java builders.
        int count = Campaign.size(JavaGates.RUNS.contains(gate) ? 2 : 1, 10, 400);
        List<Integer> numbers = only == null
                ? IntStream.range(0, count).boxed().toList()
                : Stream.of(only.split(",", -1)).map(Integer::valueOf).toList();
        List<String> failures = new ArrayList<>();
        for (int number : numbers) {
            Campaign.running("-Ddsqlsim.gates.only=" + number);
            PlantedMiss miss = PLANTED.computeIfAbsent(number, SilentMissTest::planted);
            try {
                gate.check().check(miss, Files.createTempDirectory(folder, "gate"));
            } catch (AssertionError | RuntimeException e) {
                Path file = Files.createDirectories(Path.of("target/answers"))
                        .resolve("miss-" + miss.system().seed() + ".yaml");
                failures.add("system " + number + ", " + Files.writeString(file, miss.text()) + ": "
                        + e.toString().replaceAll("\\s+", " "));
            }
        }
        assertThat(failures).as(gate.name()).isEmpty();
    }

    /** Returns the first system of a number's seeds that passes. The kinds of miss take turns. */
    private static PlantedMiss planted(int number) {
        long first = Campaign.firstSeed() + 1_000L * number;
        MissKind kind = MissKind.values()[number % MissKind.values().length];
        return LongStream.range(first, first + 1_000)
                .mapToObj(seed -> PlantedMiss.of(seed, kind))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow();
    }
}
