package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.generator.Request;
import dsqlsim.scenario.InvalidScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each finding has one file, from its first miss on. */
class MissFilesTest {
    @TempDir
    private Path folder;

    private final List<String> unwritten = new ArrayList<>();

    private MissFiles files(Path in) {
        return new MissFiles(in, "miss", "dsqlsim", (error, text) -> unwritten.add(text));
    }

    @Test
    void aRepeatedSearchLeavesTheSameFiles() {
        for (int session = 0; session < 2; session++) {
            MissFiles files = files(folder);
            List.of(0, 1, 2).forEach(each -> files.keep(each, "large " + each));
            assertThat(folder.toFile().list()).hasSize(3 + 2 * session);
            files.keep(0, "small");
            assertThat(files.command(0, "run", "small")).contains("miss-1.yaml");
            files.keep(1, "small");
            files.discard(1);
            assertThat(files.command(2, "run", "other")).contains("miss-2.yaml");
            assertThat(folder.toFile().list()).containsExactlyInAnyOrder("miss-1.yaml", "miss-2.yaml");
            assertThat(folder.resolve("miss-1.yaml")).hasContent("small");
        }
    }

    @Test
    @Tag("long")
    void everyCommandKeepsItsFileThroughLaterFindingsAndSearches() {
        for (int seed = 0; seed < 30; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Path shared = folder.resolve("seed-" + seed);
            Map<Path, String> promised = new TreeMap<>();
            for (int search = 0; search < 2; search++) {
                MissFiles files = files(shared);
                List.of(0, 1, 2).forEach(each -> files.keep(each, "text " + random.nextInt(6)));
                for (int finding = 0; finding < 3; finding++) {
                    String text = "text " + random.nextInt(6);
                    files.keep(finding, text);
                    if (random.nextInt(3) == 0) {
                        files.discard(finding);
                        continue;
                    }
                    for (String subcommand : List.of("run", "assess")) {
                        String command = files.command(finding, subcommand, text);
                        promised.put(shared.resolve(command.replaceFirst(".*(miss-\\d+[.]yaml).*", "$1")), text);
                    }
                }
                promised.forEach((file, text) -> assertThat(file).hasContent(text));
            }
        }
    }

    @Test
    void onlyTheFinalWriteReportsAnError() throws IOException {
        MissFiles files = files(Files.createFile(folder.resolve("file")));
        files.keep(0, "large");
        files.command(0, "run", "small");
        assertThat(unwritten).containsExactly("small");
    }

    @Test
    @Tag("slow")
    void aSearchSavesAMissBeforeItsNextTry() throws IOException, InvalidScenario, InterruptedException {
        String flawed = Files.readString(Path.of("src/test/resources/dsqlsim/kit/mine.yaml"))
                .replace("{standby: eu-central-1, switch: dns}", "{}")
                .replaceAll("objectives:.*", "objectives: {failures: {region: {rto: 5m}}}");
        Request request = Request.ofObjectives(CheckedRun.read(flawed), List.of("second-fault"), 2, 1);
        Path file = folder.resolve("miss-1.yaml");
        Exploration search = new Exploration(
                        request,
                        new Totals(),
                        now -> assertThat(Files.exists(file)).isEqualTo(now.violated() > 0))
                .begin(KeptCounterexamples.of(request.base(), null), files(folder), "");
        search.run();
        assertThat(file).content().contains("first-fault");
        search.saved(true);
        assertThat(file).content().contains("region-outage").doesNotContain("first-fault");
        assertThat(folder.toFile().list()).hasSize(1);
    }
}
