package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.explore.FailureGenerator.TargetedKind;
import dsqlsim.explore.check.CheckedRun;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generator fits systems that were not written for it. */
@Tag("slow")
class FailureGeneratorTest {
    /** Returns the kinds in the order of their first tries, each with the RTOs that judge its faults, in seconds. */
    private static Map<String, Set<Long>> limits(String objectives) throws InvalidScenario {
        Library.Text file = Library.open("src/test/resources/dsqlsim/kit/mine.yaml");
        FailureGenerator generator = new FailureGenerator(
                ScenarioReader.read(file.path(), file.content(), List.of("objectives=" + objectives)), List.of());
        Map<String, Set<Long>> limits = new LinkedHashMap<>();
        for (int number = 0; number < generator.sources().size(); number++) {
            VariedFailure failure = generator.generate(1, number);
            Scenario varied = CheckedRun.read(failure.text());
            Set<Long> own = limits.computeIfAbsent(failure.kind(), kind -> new TreeSet<>());
            varied.faults()
                    .forEach(each ->
                            varied.objectiveOf(each).ifPresent(limit -> own.add(limit.rtoNanos() / 1_000_000_000)));
        }
        return limits;
    }

    @Test
    @Tag("long")
    void theObjectiveOfARowJudgesItsCombinationsAndRelaxesItsVariants() throws InvalidScenario {
        Set<Long> own = Set.of(900L);
        for (String row : List.of("instance", "zone", "partition", "region")) {
            assertThat(limits("{failures: {" + row + ": {rto: 15m}}}"))
                    .isEqualTo(Map.of(row, own, "during-surge", own, "second-fault", own));
        }
        String types = "{infrastructure: {rto: 60s}, region: {rto: 60s}, failures: ";
        assertThat(limits(types + "{instance: {rto: 15m}, partition: {rto: 5s}}}"))
                .containsEntry("pause", own)
                .containsEntry("one-way", Set.of(60L));
        assertThat(limits(types + "{partition: {rto: 15m}}}"))
                .containsEntry("one-way", own)
                .containsEntry("flapping", own);
    }

    @Test
    @Tag("long")
    void onlyGeneratedLinksHaveTheirBoundsStated() throws InvalidScenario {
        Library.Text file = Library.open("../examples/property/src/test/resources/mine.yaml");
        Scenario system = ScenarioReader.read(file.path(), file.content(), List.of());
        assertThat(new FailureGenerator(system, List.of()).limits()).contains("gain", "lose");
        assertThat(new FailureGenerator(system, List.of("-slow-link")).limits())
                .contains("lose")
                .doesNotContain("gain");
        assertThat(new FailureGenerator(system, List.of("-slow-link", "-lossy-link")).limits())
                .doesNotContain("gain", "lose");
    }

    @Test
    void generatedKindsComeBetweenPlainOutagesAndTheOtherRows() throws InvalidScenario {
        assertThat(limits("{infrastructure: {rto: 2m}, region: {rto: 20m}}").keySet())
                .containsSubsequence("region", "slow-link", "restart");
    }

    @Test
    @Tag("long")
    void twentyBuildsOfFiftyTriesReachNineTargetsInTen() throws InvalidScenario {
        Library.Text file = Library.open("../examples/property/src/test/resources/mine.yaml");
        FailureGenerator generator =
                new FailureGenerator(ScenarioReader.read(file.path(), file.content(), List.of()), List.of());
        Set<String> reached = new TreeSet<>();
        for (int seed = 1; seed <= 20; seed++) {
            List<TargetedKind> build = generator.order(seed, 0).subList(0, 50);
            assertThat(build.stream().map(TargetedKind::kind))
                    .containsAll(
                            generator.sources().stream().map(TargetedKind::kind).toList());
            build.forEach(each -> reached.add(each.label()));
        }
        assertThat(reached.size()).isGreaterThanOrEqualTo((int)
                Math.ceil(0.9 * generator.targets().size()));
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void onePassReachesEveryTargetWithValidScenarios() throws InvalidScenario {
        FailureGenerator generator = new FailureGenerator(bundledSystem(Campaign.firstSeed()), List.of());
        List<String> labels = new ArrayList<>();
        for (int number = 0; number < generator.sources().size(); number++) {
            VariedFailure failure = generator.generate(1L + Campaign.firstSeed(), number);
            labels.add(failure.label());
            CheckedRun.read(Campaign.input("scenario.yaml", failure.text()));
            if (failure.kind().equals("flapping") && !failure.text().contains("for: 1s")) {
                assertThat(failure.smaller()).anyMatch(each -> each.text().contains("for: 1s"));
            }
            for (GeneratedFailure each : failure.smaller()) {
                CheckedRun.read(each.text());
                assertThat(each.size()).isLessThan(failure.size());
            }
        }
        assertThat(labels)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(generator.sources().stream()
                        .map(each -> each.kind() + ": " + each.target())
                        .toList());
    }

    /** Returns the first bundled scenario from a position that can be assessed, with an objective of each type. */
    private static Scenario bundledSystem(int position) throws InvalidScenario {
        List<String> objectives = List.of(
                "objectives={application: {rto: 4h}, infrastructure: {rto: 3s}, zone: {rpo: 0s}, region: {rto: 5m}}");
        String name = Library.NAMES.get(position % Library.NAMES.size());
        Campaign.running(name);
        Scenario system = ScenarioReader.read(name + ".yaml", Library.bundled(name), objectives);
        return AssessmentRequest.of(system).refusal().isPresent() ? bundledSystem(position + 1) : system;
    }
}
