package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.report.PassStatus;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A flag that only adds output changes no figure and no status. */
@Tag("slow")
class OutputFlagsTest implements AnswerProperty {
    @TempDir
    Path folder;

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(1));
    }

    @Test
    void aVerifiedRunWithoutLimitsDoesNotPass() throws Exception {
        String text = "dsqlsim: 1\nduration: 2s\nworkload: [{name: app, arrivals: 5/s, transactions: {writes: 1}}]\n";
        assertThat(CommandAnswer.of(text, "run", "--verify").badge()).isEqualTo(PassStatus.NO_OBJECTIVES);
    }

    @Override
    public void check(UserSystem system) throws Exception {
        String text = OneSeed.scenario(MetricOraclesTest.scenarioOf(system)
                + system.choices.any("", system.questions().replace("repeat: 2\n", "")));
        Path own = Files.createTempDirectory(folder, "run");
        List<String> flags = new ArrayList<>(List.of("--verbose", "--link"));
        Map<String, String> files = new TreeMap<>(Map.of(
                "json",
                "all.json",
                "html",
                "page.html",
                "markdown",
                "page.md",
                "history",
                "history.json",
                "transaction-log",
                "log.csv"));
        files.forEach((flag, name) -> flags.add("--" + flag + "=" + own.resolve(name)));
        CommandAnswer plain = CommandAnswer.of(text, "run", "--json=" + own.resolve("plain.json"));
        CommandAnswer all = CommandAnswer.of(text, "run", flags.toArray(String[]::new));
        CommandAnswer verified = CommandAnswer.of(text, "run", "--verify");
        assertThat(List.of(all.badge(), verified.badge())).containsOnly(plain.badge());
        assertThat(List.of(all.status(), verified.status())).containsOnly(plain.status());
        assertThat(resultIn(own.resolve("all.json"))).isEqualTo(resultIn(own.resolve("plain.json")));
    }

    /** Each run has a scenario file with a name of its own. */
    private static String resultIn(Path file) throws Exception {
        return Files.readString(file).replaceAll("system\\d+", "system");
    }
}
