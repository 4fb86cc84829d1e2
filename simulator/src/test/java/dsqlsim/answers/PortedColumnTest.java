package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.architecture.Architecture;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.refit.Port;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A column of {@code assess --architectures} equals the assessment of the file that {@code --out} saves for it. */
@Tag("long")
class PortedColumnTest implements AnswerProperty {
    @TempDir
    Path folder;

    @Test
    @Searched(SearchArea.OTHER)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(1));
    }

    /** Returns a random architecture to which a scenario can move. */
    static Architecture other(Scenario scenario, FeatureChoices choices) {
        List<Architecture> others = Architectures.all().stream()
                .filter(each -> Port.to(scenario, each).text() != null)
                .toList();
        return others.get(choices.between(0, others.size() - 1));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        FeatureChoices choices = new FeatureChoices(system.seed + 2, Map.of());
        String text = system.withFault() + UserSystem.objectives("rto: " + choices.any("10s", "45s", "3m"));
        Architecture other = other(Assessments.read(text), choices);
        List<String> rows = new ArrayList<>(List.of("first", choices.any("instance", "zone", "partition", "region")));
        rows.retainAll(Assessments.system(text).on(other).orElseThrow().failures().stream()
                .map(FailureRow::name)
                .toList());
        Path out = folder.resolve("both-" + system.seed);
        JsonNode both = assess(text, rows, out, "--architectures", other.name(), "--set", Assessments.FEW_RUNS);
        String saved = Files.readString(out.resolve("designs/" + other.name() + ".yaml"));
        JsonNode alone = assess(saved, rows, folder.resolve("alone-" + system.seed));

        assertThat(cells(both, other)).isNotEmpty().isEqualTo(cells(alone, other));
        ObjectNode column = (ObjectNode) both.at("/architectures/1");
        column.remove("changes").forEach(each -> assertThat(saved).contains(each.asString()));
        assertThat(column).isEqualTo(((ObjectNode) alone.at("/architectures/0")).without("changes"));
    }

    private static JsonNode assess(String text, List<String> rows, Path out, String... more) throws IOException {
        List<String> options = new ArrayList<>(List.of(more));
        Path json = Path.of(out + ".json");
        options.addAll(List.of("--until=matrix", "--only=" + String.join(",", rows), "--out=" + out, "--json=" + json));
        CommandAnswer.of(text, "assess", options.toArray(String[]::new));
        return new JsonMapper().readTree(json.toFile());
    }

    private static List<JsonNode> cells(JsonNode result, Architecture architecture) {
        List<JsonNode> cells = new ArrayList<>();
        result.get("cells").forEach(cells::add);
        cells.removeIf(each -> !each.get("architecture").asString().equals(architecture.name()));
        return cells;
    }
}
