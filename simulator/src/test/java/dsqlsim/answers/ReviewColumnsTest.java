package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Each column of a review is exactly the assessment of its file alone. */
@Tag("long")
class ReviewColumnsTest implements AnswerProperty {
    private static final List<String> ARCHITECTURES = List.of(
            "aurora-multi-az",
            "self-managed",
            "aurora-global",
            "dsql-single-region",
            "active-active-lww",
            "dsql-multi-region");

    @TempDir
    private Path temporary;

    @Test
    @Searched(SearchArea.OTHER)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(1));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        Path folder = Files.createTempDirectory(temporary, "review");
        String text = system.withoutFaults()
                + UserSystem.objectives(system.choices.any("rto: 10s, rpo: 0s", "rto: 90s, rpo: 5s"));
        List<String> designs = designs(system, text);
        List<String> rows = Stream.of("instance", system.choices.any("zone", "region", "restart", "endpoint"))
                .filter(request(text).rows()::contains)
                .toList();
        List<String> files = new ArrayList<>();
        for (String each : designs) {
            files.add(Files.writeString(folder.resolve("design-" + files.size() + ".yaml"), each)
                    .toString());
        }
        CommandAnswer together = assess(files, rows, folder.resolve("review"), "--threads=2");
        JsonNode review = json(folder.resolve("review/review.json"));
        List<String> table = Files.readAllLines(folder.resolve("review/review.md")).stream()
                .dropWhile(each -> !each.startsWith("|---"))
                .skip(1)
                .toList();

        int worst = 0;
        List<String> passing = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            String name = "design-" + i;
            Path alone = folder.resolve(name);
            List<String> own = rows.stream()
                    .filter(request(designs.get(i)).rows()::contains)
                    .toList();
            int status = assess(List.of(files.get(i)), own, alone, "--threads=1", "--until=matrix")
                    .status();
            worst = Math.max(worst, status);
            JsonNode assessment = json(alone.resolve("assessment.json"));
            assertThat(review.at("/designs/" + i + "/assessment")).as(name).isEqualTo(assessment);
            assertThat(contents(folder.resolve("review").resolve(name))).isEqualTo(contents(alone));
            assertCellsAgree(table, i, Files.readString(alone.resolve("assessment.md")));
            if (assessment.at("/architectures/0/verdict").asString().equals("met") && !isExcused(assessment, review)) {
                passing.add(name);
            }
        }
        assertThat(together.status()).as("exit status").isEqualTo(worst);
        assertThat(review.get("recommended").asString("null"))
                .as("recommended")
                .isIn(passing.isEmpty() ? List.of("null") : passing);
    }

    /** Returns true if a design stays down without a verdict in a row in which another design has one. */
    private static boolean isExcused(JsonNode assessment, JsonNode review) {
        List<JsonNode> judged = new ArrayList<>();
        for (JsonNode design : review.get("designs")) {
            for (JsonNode cell : design.at("/assessment/cells")) {
                if (cell.hasNonNull("verdict")) {
                    judged.add(cell.get("failure"));
                }
            }
        }
        for (JsonNode cell : assessment.get("cells")) {
            if (!cell.hasNonNull("verdict")
                    && judged.contains(cell.get("failure"))
                    && cell.at("/effect/detail/downtime/kind").asString().equals("until-repair")) {
                return true;
            }
        }
        return false;
    }

    /** Checks that the rows of a failure have the verdict and the downtime that the file's own document prints for its worst target. */
    private static void assertCellsAgree(List<String> table, int design, String document) {
        Map<String, List<String>> byFailure = table.stream()
                .takeWhile(each -> each.startsWith("|"))
                .filter(each -> each.startsWith("| **"))
                .map(each -> each.replace("*", "").split(" ?\\| ?", -1))
                .collect(Collectors.groupingBy(
                        cells -> cells[1].replaceFirst("(: | \\().*", ""),
                        Collectors.mapping(cells -> cells[design + 2], Collectors.toList())));
        assertThat(byFailure).isNotEmpty();
        byFailure.forEach((title, shown) -> {
            Optional<String> own = document.lines()
                    .filter(each -> each.startsWith("| **" + title + "** "))
                    .map(each -> each.replace("*", "").split(" ?\\| ?", -1)[2].replaceFirst("(;| \\().*", ""))
                    .findFirst();
            if (own.isEmpty()) {
                assertThat(shown).as(title).containsOnly("not tested");
                return;
            }
            List<String> statuses = List.of("FAIL", "UNKNOWN", "PASS");
            assertThat(statuses.stream()
                            .filter(status -> shown.stream().anyMatch(each -> each.startsWith(status)))
                            .findFirst())
                    .as("%s: %s", title, shown)
                    .isEqualTo(statuses.stream().filter(own.get()::startsWith).findFirst());
            // The longest downtime of a row is a lower bound if that of any target is.
            String downtime = own.get().replaceFirst("^(FAIL|UNKNOWN|PASS) ", "");
            assertThat(String.join(" ", shown)).as(title).contains(downtime.split("(?<=^at least )", -1));
        });
    }

    /** Returns the system, a copy with another seed, and a copy on another architecture if its text fits one. */
    private static List<String> designs(UserSystem system, String text) {
        List<String> designs =
                new ArrayList<>(List.of(text, text.replace("\nseed: " + system.seed, "\nseed: " + (system.seed + 1))));
        ARCHITECTURES.stream()
                .filter(each -> !each.equals(system.architecture))
                .map(each -> text.replace("architecture: " + system.architecture, "architecture: " + each))
                .filter(ReviewColumnsTest::canBeAssessed)
                .findFirst()
                .ifPresent(each -> designs.add(1, each));
        return designs;
    }

    private static boolean canBeAssessed(String text) {
        try {
            AssessmentRequest request = request(text);
            return request.refusal().or(request::errorWithoutFault).isEmpty();
        } catch (InvalidScenario e) {
            return false;
        }
    }

    private static AssessmentRequest request(String text) throws InvalidScenario {
        return AssessmentRequest.of(ScenarioReader.read("system.yaml", text, List.of()));
    }

    private static CommandAnswer assess(List<String> files, List<String> rows, Path out, String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("assess", "--set=measure.pass-share=75%", "--only=" + String.join(",", rows), "--out=" + out));
        arguments.addAll(List.of(options));
        arguments.addAll(files);
        return CommandAnswer.ofArguments(arguments);
    }

    private static JsonNode json(Path file) throws IOException {
        return new ObjectMapper().readTree(file.toFile());
    }

    private static Map<Path, String> contents(Path folder) throws IOException {
        Map<Path, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                all.put(folder.relativize(each), Files.readString(each));
            }
        }
        return all;
    }
}
