package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.ResultJson;
import dsqlsim.report.SearchResult;
import dsqlsim.run.conclude.ModelId;
import dsqlsim.run.conclude.ProgramVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder and the results of {@code explore} name their inputs and their model. */
@Tag("slow")
class ExploreFolderTest {
    private static final String SYSTEM = "src/test/resources/dsqlsim/released/search.yaml";
    private static final String SEARCH = SYSTEM + " --objectives --kinds instance --runs 1";

    @TempDir
    private Path folder;

    private String printed;

    private int explore(String options) {
        List<String> arguments = new ArrayList<>(List.of(("explore --no-shrink " + options).split(" ", -1)));
        arguments.addAll(List.of(
                "--out", folder.toString(), "--json", file("result.json").toString()));
        StringWriter out = new StringWriter();
        int status =
                Main.commandLine(new PrintWriter(out), new PrintWriter(out)).execute(arguments.toArray(String[]::new));
        printed = out.toString().replaceAll("\\s+", " ");
        return status;
    }

    private Path file(String name) {
        return folder.resolve(name);
    }

    @Test
    void theRunsOfAnotherModelAreReportedButNotContinued() throws IOException {
        String options = SYSTEM + " --set duration=10s --runs ";
        assertThat(explore(options + 2)).as(printed).isZero();
        assertThat(file("result.json")).content().contains("dsqlsim-exploration", ModelId.current());
        assertThat(explore(options + "2 --verify")).isZero();
        assertThat(printed).contains("--verify does not repeat");
        String state = changeModel();
        assertThat(explore(options + 2)).isZero();
        assertThat(printed).contains("different model");
        assertThat(JsonKeys.read(file("result.json")).path("model").asString()).isEqualTo("000000000000");
        assertThat(explore(options + 3)).isEqualTo(2);
        assertThat(printed).contains("different model", "--runs 2");
        assertThat(file("exploration.json")).hasContent(state);
    }

    @Test
    @Tag("long")
    void aViolationOfAnotherModelKeepsItsFile() throws IOException {
        String options = "--bug no-conflict-check --threads 1";
        assertThat(explore(options)).as(printed).isEqualTo(3);
        assertThat(printed).contains("shrinking");
        String findings = JsonKeys.read(file("result.json")).path("findings").toString();
        changeModel();
        assertThat(explore(options)).as(printed).isEqualTo(3);
        assertThat(printed).contains("different model").doesNotContain("shrinking");
        assertThat(JsonKeys.read(file("result.json")).path("findings")).hasToString(findings);
    }

    @Test
    void onlyAnOlderSearchTellsASafetyFindingByItsTitle() throws Exception {
        String options = SEARCH + " --set objectives.infrastructure.rto=1s";
        assertThat(explore(options)).as(printed).isEqualTo(1);
        String state = changeModel().replaceFirst("\"check\":\"[^\"]*\"", "\"check\":\"A safety check is violated\"");
        assertThat(isSafetyFinding(options, state)).isFalse();
        assertThat(isSafetyFinding(options, state.replace(",\"safety\":false", "")))
                .isTrue();
    }

    private boolean isSafetyFinding(String options, String state) throws Exception {
        Files.writeString(file("exploration.json"), state);
        explore(options);
        assertThat(printed).contains("different model");
        return ResultJson.readSearch(Files.readString(file("result.json")))
                .findings()
                .get(0)
                .violated();
    }

    private String changeModel() throws IOException {
        String state = Files.readString(file("exploration.json")).replace(ModelId.current(), "000000000000");
        Files.writeString(file("exploration.json"), state);
        return state;
    }

    @Test
    void aSearchNamesItsOriginAndEachChangedInput() throws Exception {
        assertThat(explore(SEARCH + " --seed 7")).as(printed).isZero();
        SearchResult result = ResultJson.readSearch(Files.readString(file("result.json")));
        assertThat(List.<Object>of(result.version(), result.model(), result.seed()))
                .containsExactly(ProgramVersion.NUMBER, ModelId.current(), 7L);

        assertThat(explore(SEARCH + " --exclude zone --set warmup=1s")).isEqualTo(2);
        assertThat(printed).contains("--seed is 7, not 1", "--exclude", "[warmup=1s]");
        Path edited = Files.writeString(file("edited.yaml"), Files.readString(Path.of(SYSTEM)) + "warmup: 1s\n");
        assertThat(explore(SEARCH.replace(SYSTEM, edited.toString()) + " --seed 7"))
                .isEqualTo(2);
        assertThat(printed).contains("exploration: its scenario text differs.");
        assertThat(explore(SYSTEM + " --seed 7")).isEqualTo(2);
        assertThat(printed).contains("use of --objectives is true");
    }

    @Test
    void aDamagedStateIsRefusedByNameAndKept() throws IOException {
        String inputs = "{\"identity\": \"seed=1 budget=survivable bug=none base=none\"";
        for (String text : List.of("", "{}", "null", "[]", inputs, inputs + "}")) {
            Files.writeString(file("exploration.json"), text);
            assertThat(explore("--runs 1")).as(text).isEqualTo(2);
            assertThat(printed).contains("exploration.json is damaged");
            assertThat(file("exploration.json")).hasContent(text);
        }
    }
}
