package dsqlsim.answers;

import static dsqlsim.answers.Gate.assertFails;
import static dsqlsim.answers.Gate.assertFailsOrNames;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dsqlsim.answers.PlantedMiss.MissKind;
import dsqlsim.kit.AnyScenario;
import dsqlsim.kit.AssessmentOutcome;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.kit.SearchOutcome;
import dsqlsim.report.AssessmentStage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.opentest4j.TestAbortedException;

/** The ways to a verdict of the Java API. Each builds its scenario in another order. */
final class JavaGates {
    private static final String HOLDS = "throughput >= 0/s";

    static final List<Gate> RUNS = List.of(
            Gate.of(
                    "assertions on a run",
                    JavaGates::run,
                    "Dsqlsim.run",
                    "Dsqlsim.set",
                    "Dsqlsim.with",
                    "Dsqlsim.seed",
                    "RunOutcome.meetsExpectations",
                    "RunOutcome.meetsObjectives",
                    "RunOutcome.meets",
                    "RunOutcome.meetsAll",
                    "RunOutcome.metric",
                    "RunOutcome.hasCommitted",
                    "RunOutcome.violates"),
            Gate.of("assertions on an estimate", JavaGates::estimate, "Dsqlsim.estimated"),
            Gate.of(
                    "assertions on an assessment",
                    JavaGates::assessment,
                    "Dsqlsim.assess",
                    "AssessmentOutcome.meetsObjectives",
                    "AssessmentOutcome.survives",
                    "AssessmentOutcome.hasSafeMargins"));

    static final List<Gate> SEARCHES = List.of(
            Gate.of("Dsqlsim.explore", JavaGates::search, "Dsqlsim.explore", "SearchOutcome.meetsObjectives"),
            Gate.of("failuresOf", JavaGates::generated, "AnyScenario.failuresOf", "AnyScenario.failuresExcept"),
            Gate.of("the counterexample of meets", JavaGates::counterexampleOfMeets));

    private JavaGates() {}

    /** Builds the scenario with the miss. The order is free, but a list of faults replaces earlier faults, and so comes before an added one. */
    private static Dsqlsim built(PlantedMiss miss, int order) {
        UnaryOperator<Dsqlsim> own = each -> each.set("faults", miss.ownFaults());
        List<UnaryOperator<Dsqlsim>> steps = new ArrayList<>(List.of(
                own,
                each -> each.set("objectives", miss.objectives()),
                each -> each.set("expect", miss.expect()),
                each -> each.seed(Long.MIN_VALUE + miss.system().seed())));
        Random random = new Random(31 * miss.system().seed() + order);
        Collections.shuffle(steps, random);
        miss.addedFault().ifPresent(fault -> {
            // The fault is too brief to miss, unless the later or earlier 'set' reaches it.
            String brief = fault.replaceFirst("[{]", "{for: 1ms, ");
            steps.add(random.nextInt(steps.indexOf(own) + 1, steps.size() + 1), each -> each.with(brief));
            steps.add(
                    random.nextInt(steps.size() + 1),
                    each -> each.set("faults." + PlantedMiss.ADDED_ID + ".for", "9h"));
        });
        Dsqlsim scenario = Dsqlsim.yaml(miss.bare());
        for (UnaryOperator<Dsqlsim> each : steps) {
            scenario = each.apply(scenario);
        }
        return scenario;
    }

    private static void run(PlantedMiss miss, Path folder) {
        RunOutcome outcome = built(miss, 0).run();
        assertThrown(miss, outcome::meetsExpectations);
        assertThrown(miss, () -> outcome.meets(miss.line()));
        assertThrown(miss, () -> outcome.meetsAll(HOLDS, miss.line(), HOLDS));
        assertThat(failure(outcome::meetsObjectives).isEmpty())
                .as("meetsObjectives() fails on a miss of an objective, and only on that")
                .isEqualTo(miss.kind() == MissKind.EXPECTATION);
        if (miss.kind() != MissKind.EXPECTATION) {
            assertThat(outcome.metric("rto")).isGreaterThan(miss.rtoMillis() / 1e3);
        }
        assertThat(failure(outcome::hasNoViolation)).isEmpty();
        assertThat(failure(() -> outcome.violates("durability"))).isPresent();
        assertThat(failure(() -> outcome.hasCommitted("app", 1_000_000))).isPresent();
    }

    private static void estimate(PlantedMiss miss, Path folder) {
        RunOutcome outcome = built(miss, 1).estimated().run();
        assertThrown(miss, outcome::meetsExpectations);
    }

    private static void assessment(PlantedMiss miss, Path folder) throws Exception {
        String row = miss.row();
        AssessmentOutcome outcome = built(miss, 2).assess(AssessmentStage.MATRIX, List.of(row));
        List<String> scope = List.of(String.join(" ", outcome.result().notTested()));
        assertFailsOrNames(miss, failure(outcome::meetsObjectives).isEmpty(), scope);
        assertFailsOrNames(miss, failure(() -> outcome.survives(row)).isEmpty(), scope);
        assertThat(failure(outcome::hasSafeMargins))
                .as("no margin was measured")
                .isPresent();
    }

    private static void search(PlantedMiss miss, Path folder) throws Exception {
        SearchOutcome outcome = built(miss, 3).explore(1, ~miss.system().seed(), miss.row());
        assertFailsOrNames(miss, failure(outcome::meetsObjectives).isEmpty(), List.of(outcome.toString()));
        outcome.result().findings().forEach(each -> assertKeptFileFails(each.reproduce()));
    }

    private static void generated(PlantedMiss miss, Path folder) throws Exception {
        Dsqlsim system = built(miss, 4);
        Optional<RunOutcome> tried = firstTry(miss.system().seed() % 2 == 0 ? system : system.estimated(), miss.row());
        if (tried.isPresent()) {
            Optional<String> message = failure(tried.get()::meetsExpectations);
            assertThat(message).as("meetsExpectations() fails").isPresent();
            assertKeptFileFails(message.get());
            if (miss.kind() != MissKind.EXPECTATION) {
                assertThat(failure(tried.get()::meetsObjectives)).isPresent();
            }
        }
    }

    private static void counterexampleOfMeets(PlantedMiss miss, Path folder) throws Exception {
        if (miss.kind() == MissKind.EXPECTATION) {
            firstTry(Dsqlsim.yaml(miss.passing()), miss.row())
                    .ifPresent(tried -> assertKeptFileFails(assertThrown(miss, () -> tried.meets(miss.line()))));
        }
    }

    /** Returns nothing if the try had no effect. jqwik discards such a try, so it does not pass. */
    private static Optional<RunOutcome> firstTry(Dsqlsim system, String kind) {
        try {
            return Optional.of(AnyScenario.failuresOf(system, kind)
                    .generator(1)
                    .next(new Random(1))
                    .value()
                    .run());
        } catch (TestAbortedException e) {
            return Optional.empty();
        }
    }

    /** Keeps a counterexample as the guide says, and also executes its command. */
    private static void assertKeptFileFails(String message) {
        CommandGates.assertSavedFileFails(message);
        Matcher file =
                Pattern.compile("(?s).*dsqlsim (?:run|assess) (\\S+[.]yaml)").matcher(message);
        assertThat(file.lookingAt()).as("a saved file in %s", message).isTrue();
        Dsqlsim kept = Dsqlsim.scenario(file.group(1));
        assertThat(failure(() -> kept.run().hasNoViolation().meetsExpectations()))
                .as("the kept counterexample %s fails", file.group(1))
                .isPresent();
    }

    @CanIgnoreReturnValue
    private static String assertThrown(PlantedMiss miss, Runnable assertion) {
        Optional<String> message = failure(assertion);
        assertFails(miss, message.isEmpty(), message.orElse(""));
        return message.orElseThrow();
    }

    private static Optional<String> failure(Runnable assertion) {
        try {
            assertion.run();
            return Optional.empty();
        } catch (AssertionError e) {
            return Optional.of(
                    e.getMessage() + (e.getCause() == null ? "" : e.getCause().getMessage()));
        }
    }
}
