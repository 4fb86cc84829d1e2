package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.OneSeed;
import dsqlsim.yaml.Document;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands accept any file name, and their outputs replace neither a user's files nor those of an {@code --out} folder. */
@Tag("slow")
class FileNamesTest {
    private static final String UNNAMED = """
            dsqlsim: 1
            duration: 6s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}}]
            settings:
              aurora.readers: 0  # saves money
              measure.pass-share: 75%
            faults: [{id: zone, at: 2s, for: 1s, zone-outage: us-east-1a}]
            objectives: {zone: {rto: 5m}}
            risk: [{zone-outage: any, per-year: 0.5, for: 1m}]
            """;

    @TempDir
    private Path folder;

    private final StringWriter printed = new StringWriter();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "_unnamed",
                "système",
                "syste\u0300me",
                "注文",
                "𠮷",
                "-x",
                ".x",
                "..",
                "a b: #c",
                "null",
                "007",
                "1e3",
                "😀"
            })
    void aNameFromAFileCanBeWrittenIntoIt(String file) throws InvalidScenario {
        for (String each : List.of(file, file.repeat(300))) {
            String name =
                    ScenarioReader.read(each + ".yaml", UNNAMED, List.of()).name();
            String named = Document.editable(UNNAMED).put("name", name).toString();
            assertThat(ScenarioReader.read("other.yaml", named, List.of()).name())
                    .isEqualTo(name);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"..", "a/b", "a\\b", "a b", "<b>", "a\u202eb"})
    void aNameIsNoPathAndNoMarkup(String name) throws IOException {
        write("a.yaml", UNNAMED + "name: '" + name + "'\n");
        assertThat(run("check @a.yaml")).isEqualTo(2);
        assertThat(printed.toString()).contains("a name of letters");
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(
            strings = {
                "check FILE",
                "show FILE",
                "replay FILE",
                "run FILE @b.yaml --out @o --share @s",
                "run FILE --link --history @h.json --trace @t.json",
                "diff FILE --without zone --html @o.html",
                "sweep FILE --vary aurora.readers=0,1 --repeat 1 --out @o",
                "compare FILE --architectures aurora-multi-az --repeat 1 --html @o.html",
                "decide --workload FILE --architectures aurora-multi-az --repeat 1 --save @o.yaml",
                "risk FILE --architectures aurora-multi-az --runs 1 --out @o",
                "assumptions aurora.readers --impact FILE --repeat 1",
                "explore FILE --runs 1 --out @o",
                "import terraform ../docs/import-sample/plan.json --into FILE --out @注文.yaml",
                "init shop @注文.yaml",
            })
    void commandsAcceptANameThatIsNotAscii(String line) throws IOException {
        write("b.yaml", OneSeed.scenario(UNNAMED));
        assertThat(run(line.replace("FILE", writeNonAscii())))
                .as(printed.toString())
                .isLessThan(2);
    }

    @Test
    @Tag("long")
    void assessAcceptsSuchANameAndKeepsTheCommentOfAChangedLine() throws IOException {
        assertThat(run("assess " + writeNonAscii() + " --out @o --json @o/assessment.json"))
                .as(printed.toString())
                .isOne();
        assertThat(folder.resolve("o/remedied.yaml"))
                .content()
                .contains("aurora.readers: 1\n", "# Former comment on aurora.readers: saves money");
        assertThat(run("check @o/cells/aurora-multi-az-zone.yaml")).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "assess, assessment.md",
        "assess, junit.xml",
        "risk, risk.md",
        "sweep --vary membership.detect=2s, sweep.csv"
    })
    void aFolderOfOtherWorkIsRefused(String command, String file) throws IOException {
        write("a.yaml", UNNAMED);
        write(file, "my notes");
        assertThat(run(command + " @a.yaml --out @")).isEqualTo(2);
        assertThat(printed.toString()).contains(file + " would be overwritten");
        assertThat(folder.resolve(file)).hasContent("my notes");
    }

    @ParameterizedTest
    @CsvSource({
        "assess, --json, o/plan.json",
        "assess, --html, o/remedied.yaml",
        "assess, --json, o/assessment.html",
        "assess, --junit, o/cells/../runs/finished.json",
        "assess, --json, link/o/plan.json",
        "risk, --json, o/risk-plan.json",
        "risk, --markdown, o/risk.json",
        "sweep, --csv, o/study.json",
        "explore, --json, o/exploration.json",
        "run, --history, o/study.json",
        "run, --history, o/result.json",
        "run, --transaction-log, o/timeline.csv",
        "run, --json, o/runs/000000.parquet"
    })
    void anOutputDoesNotReplaceAFileOfTheFolder(String command, String option, String file) throws IOException {
        write("a.yaml", UNNAMED);
        Files.createSymbolicLink(folder.resolve("link"), folder);
        assertThat(run(command + " @a.yaml --out @o " + option + " @" + file)).isEqualTo(2);
        assertThat(printed.toString()).contains("belongs to --out");
        assertThat(folder.resolve("o")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "compare"})
    void anOutputDoesNotReplaceASharedAnswer(String command) throws IOException {
        write("a.yaml", UNNAMED);
        assertThat(run(command + " @a.yaml --share @ --json @answer.md")).isEqualTo(2);
        assertThat(printed.toString()).contains("belongs to --share");
    }

    @Test
    void aNameThatIsTooLongForAFolderIsRefused() throws IOException {
        write("a.yaml", UNNAMED + "name: " + "注".repeat(86) + "\n");
        assertThat(run("check @a.yaml")).isEqualTo(2);
        assertThat(printed.toString()).contains("at most 255 bytes");
    }

    /** The build gives the tests a UTF-8 locale, which such a name needs. */
    private String writeNonAscii() throws IOException {
        write("_système注文.yaml", OneSeed.scenario(UNNAMED));
        return "@_système注文.yaml";
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    /** In the line, {@code @} stands for the temporary folder. */
    private int run(String line) {
        String[] words = line.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            words[i] = words[i].replace("@", folder + "/");
        }
        PrintWriter out = new PrintWriter(printed, true);
        return Main.commandLine(out, out).execute(words);
    }
}
