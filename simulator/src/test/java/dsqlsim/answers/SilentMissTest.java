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
import dsqlsim.report.PassStatus;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** The seed selects the kind of miss. The seed 0 has an expectation. */
    @TestFactory
    @Tag("long")
    @Searched(SearchArea.OTHER)
    Stream<DynamicTest> holdsInEveryGate() {
        return checks(GATES, planted(0));
    }

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> holdsForAnAddedFaultInTheJavaBuilders() {
        return checks(JavaGates.RUNS, planted(1));
    }

    /** Most systems meet an RTO of an hour, and none passes with a planted doubt. */
    @ParameterizedTest
    @ValueSource(strings = {"sweep", "risk"})
    @Tag("long")
    @Searched(SearchArea.OTHER)
    void aStudyExitsWithZeroOnlyIfItPasses(String command) throws Exception {
        OrdinarySystem system = OrdinarySystems.generate(Campaign.firstSeed());
        String risk = "risk: [{zone-outage: us-east-1a, per-year: 1, for: 5s}]\n";
        for (String text : List.of(system.text() + "objectives: {rto: 1h}\n", system.textWithPlantedDoubt())) {
            String file =
                    Campaign.input(command + ".yaml", command.equals("sweep") ? OneSeed.scenario(text) : text + risk);
            CommandAnswer answer = command.equals("sweep")
                    ? CommandAnswer.of(file, command, "--vary=workload.app.timeout=4s")
                    : CommandAnswer.of(file, command, "--architectures=" + system.architecture(), "--runs=2");
            // A sweep has a status for each point, and no badge.
            boolean misses = command.equals("sweep")
                    ? answer.text().matches("(?s).*\\b(FAIL|UNKNOWN)\\b.*")
                    : List.of(PassStatus.FAIL, PassStatus.UNKNOWN).contains(answer.badge());
            assertThat(answer.status() != 0).as("%s%n%s", file, answer.text()).isEqualTo(misses);
        }
    }

    /** {@code -Ddsqlsim.gates.named=REGEX} selects some gates. */
    private Stream<DynamicTest> checks(List<Gate> gates, PlantedMiss miss) {
        Campaign.input("miss.yaml", miss.text());
        return gates.stream()
                .filter(gate -> gate.name().matches(System.getProperty("dsqlsim.gates.named", ".*")))
                .map(gate -> DynamicTest.dynamicTest(gate.name(), () -> check(gate, miss)));
    }

    private void check(Gate gate, PlantedMiss miss) throws Exception {
        try {
            gate.check().check(miss, Files.createTempDirectory(folder, "gate"));
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(FailingInput.save("miss-" + miss.system().seed(), miss.text()) + ": " + e, e);
        }
    }

    /** Returns the first system of a number's seeds that passes. The kinds of miss take turns. */
    private static PlantedMiss planted(int number) {
        long first = Campaign.firstSeed() + 1_000L * number;
        MissKind kind = MissKind.values()[(Campaign.firstSeed() + number) % MissKind.values().length];
        return LongStream.range(first, first + 1_000)
                .mapToObj(seed -> PlantedMiss.of(seed, kind))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow();
    }
}
