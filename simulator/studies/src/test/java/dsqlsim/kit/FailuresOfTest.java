package dsqlsim.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsqlsim.explore.Exploration;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.Judge;
import dsqlsim.report.RunResult.RunVerdict;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.Tag;

/** Generated failures in a jqwik property. */
@Tag("slow")
class FailuresOfTest {
    private static final Dsqlsim SOUND = Dsqlsim.scenario("src/test/resources/dsqlsim/kit/mine.yaml");

    @Example
    @Tag("long")
    void aMissShrinksToOneFaultAndIsExplained() {
        Dsqlsim flawed = SOUND.set("workload.0.application", "{}").set("application.accelerator-delay", "9s");
        Shrinkable<Dsqlsim> found = AnyScenario.failuresOf(flawed, "second-fault").generator(1).stream(new Random(1))
                .limit(4)
                .filter(each -> each.value().run().result().verdict() != RunVerdict.MET)
                .findFirst()
                .orElseThrow();
        Shrinkable<Dsqlsim> smaller = found.shrink().findFirst().orElseThrow();
        assertThat(smaller.distance()).isLessThan(found.distance());
        assertThatThrownBy(() -> smaller.value().run().hasNoViolation().meetsObjectives())
                .cause()
                .hasMessageContainingAll("no standby takes its users", "Objective missed", "4 of 4 other seeds")
                .hasMessageNotContainingAny("first-fault", "explored.yaml")
                .satisfies(error -> assertThat(error.getMessage().lines())
                        .filteredOn(each -> each.startsWith("warning"))
                        .singleElement()
                        .asString()
                        .contains("application.accelerator-delay has no effect"))
                .satisfies(error -> commandsWork(error.getMessage()));

        assertThat(Dsqlsim.yaml(smaller.value().toString()).read().durationNanos())
                .as("the sample has the duration that shows the miss")
                .isGreaterThan(1_200_000_000_000L);
        assertThat(smaller.shrink()).isEmpty();
    }

    @Example
    void aMissIsSavedBeforeItsMessageIsReadAndReplacedAsItShrinks() throws IOException {
        String name = "saved-" + UUID.randomUUID();
        Dsqlsim flawed = SOUND.set("workload.0.application", "{}").set("name", name);
        Shrinkable<Dsqlsim> found = AnyScenario.failuresOf(flawed, "second-fault").generator(1).stream(new Random(1))
                .limit(4)
                .filter(each -> each.value().run().result().verdict() != RunVerdict.MET)
                .findFirst()
                .orElseThrow();
        assertThat(savedTexts(name)).as("no assertion has failed").isEmpty();
        assertThrows(AssertionError.class, () -> found.value().run().meetsObjectives());
        assertThat(savedTexts(name)).singleElement().asString().contains("first-fault");
        Dsqlsim smaller = found.shrink().findFirst().orElseThrow().value();
        assertThrows(AssertionError.class, () -> smaller.run().meetsObjectives());
        assertThat(savedTexts(name)).singleElement().asString().doesNotContain("first-fault");
    }

    private static List<String> savedTexts(String name) throws IOException {
        List<String> texts = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Files.createDirectories(Path.of("target", "dsqlsim")), "miss-*.yaml")) {
            for (Path each : files) {
                try {
                    texts.add(Files.readString(each));
                } catch (NoSuchFileException e) {
                    // A test that runs beside this one has replaced its own file.
                }
            }
        }
        return texts.stream().filter(each -> each.contains(name)).toList();
    }

    private static void commandsWork(String message) {
        Matcher commands = Pattern.compile(
                        "again: dsqlsim run '?(target.*yaml)'?\nremedies: dsqlsim assess '?\\1'? --only (.+)")
                .matcher(message);
        assertThat(commands.find()).as(message).isTrue();
        Dsqlsim file = Dsqlsim.scenario(commands.group(1));
        assertThat(message).contains(Judge.of(file.run().result()).reasons());
        AssessmentOutcome assessed =
                file.set("measure.pass-share", "75%").assess(AssessmentStage.ADVICE, List.of(commands.group(2)));
        assertThatThrownBy(assessed::meetsObjectives).hasMessageContainingAll("Remedy:", "in another region");
    }

    @Example
    void theTargetsOfASystemIncludeThoseOfExcludedKinds() {
        assertThat(Exploration.failures(SOUND.read(), List.of("-zone")).targets())
                .doesNotHaveDuplicates()
                .hasSameElementsAs(Exploration.failures(SOUND.read(), List.of()).targets());
    }

    @Example
    void aSeedRepeatsItsFailuresWithoutTheExcludedKind() {
        RandomGenerator<Dsqlsim> generator =
                AnyScenario.failuresExcept(SOUND, "flapping").generator(1);
        Supplier<List<String>> texts = () -> generator.stream(new Random(7))
                .limit(30)
                .map(each -> each.value().toString())
                .toList();
        List<String> first = texts.get();
        assertThat(first.get(0)).contains("id: region");
        assertThat(texts.get()).isEqualTo(first).doesNotHaveDuplicates().noneMatch(each -> each.contains("flapping"));
    }

    @Example
    @Tag("long")
    void flatMapReachesTheSameKinds() {
        Arbitrary<Dsqlsim> failures = AnyScenario.failuresOf(SOUND);
        Function<Arbitrary<Dsqlsim>, Set<String>> ids = arbitrary -> arbitrary.generator(1).stream(new Random(1))
                .limit(300)
                .flatMap(each -> each.value().read().faults().stream())
                .map(each -> each.id())
                .collect(Collectors.toSet());
        assertThat(ids.apply(Arbitraries.integers().flatMap(each -> failures))).isEqualTo(ids.apply(failures));
    }

    @Example
    void aScenarioWithoutObjectivesIsRefused() {
        Dsqlsim bare = Dsqlsim.yaml(SOUND.toString().replaceAll("objectives:.*", ""));
        assertThatThrownBy(() -> AnyScenario.failuresOf(bare)).hasMessageContaining("no objectives");
    }

    @Example
    void anExpectationOnAFaultOfTheSystemIsNotPassedUnjudged() {
        Dsqlsim system = SOUND.with("{id: mine, at: 9s, for: 1s, zone-outage: eu-west-1a}")
                .set("expect", "['availability > 1% during recovery mine']");
        Dsqlsim failure = AnyScenario.failuresOf(system, "disk")
                .generator(1)
                .next(new Random(1))
                .value();
        assertThatThrownBy(failure.run().meetsObjectives()::meetsExpectations)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("has no fault 'mine'", "meets(");
        failure.set("expect", "['availability > 1%']").run().meetsExpectations();
    }

    @Example
    void anExpectationIsMeasured() {
        RunOutcome outcome = AnyScenario.failuresOf(SOUND, "disk")
                .generator(1)
                .next(new Random(1))
                .value()
                .run()
                .meets("abort-rate < 50%");
        assertThatThrownBy(() -> outcome.meets("abort-rate > 50%"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Expectation missed: abort-rate > 50%")
                .cause()
                .hasMessageContainingAll("again: dsqlsim run target", "keep: mkdir -p ");
        assertThatThrownBy(() -> outcome.meets("aborts are rare")).isInstanceOf(IllegalArgumentException.class);
    }
}
