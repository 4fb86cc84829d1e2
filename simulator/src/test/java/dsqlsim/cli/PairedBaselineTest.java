package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.Terminal.Progress;
import dsqlsim.report.BaselineAnswer.BaselineVerdict;
import dsqlsim.report.BaselineOutcome;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --baseline} and {@code diff} compare different scenarios in 20 paired seeds, and equal ones in none. */
@Tag("slow")
class PairedBaselineTest {
    /** With the default detection, most seeds fail over during this pause. Seed 1 does not. */
    private static final String PAUSE = """
            dsqlsim: 1
            name: system
            duration: 90s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 10/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
            faults: [{at: 20s, for: 3500ms, pause: {role: writer}}]
            """;

    private static final String PATIENT = "settings: {aurora.failover-detect: 5s}\n";

    private static final String RANDOM = """
            dsqlsim: 1
            name: system
            duration: 5m
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 10/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
            faults: [{at: 20s, for: 3m, random: {kinds: [crash], mtbf: 20s, mttr: 20s}}]
            """;

    private static final String TINY = """
            dsqlsim: 1
            name: system
            duration: 5s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 20/s, transactions: {writes: 1}}]
            """;

    private static final String SLOWER = "settings: {engine.statement-time: 20ms}\n";
    private static final String ANNOUNCEMENT = "both run with 20 seeds";

    @TempDir
    private Path folder;

    private String out = "";
    private String err = "";

    @Test
    void aChangeThatSparesTheFirstSeedIsARegression() throws Exception {
        store(PAUSE, PAUSE, "--set aurora.failover-detect=5s");

        assertThat(run("run @b.yaml --baseline @a.json --repeat 1")).as(out).isZero();
        assertThat(err).isEmpty();

        assertThat(run("run @b.yaml --baseline @a.json --json @b.json")).isOne();
        assertThat(err).contains(ANNOUNCEMENT);
        assertThat(out).contains("in 20 paired seeds");
        assertThat(outcome("b.json").regressions()).anyMatch(each -> each.startsWith("rto: "));
    }

    @Test
    void anotherSeedAloneIsNoRegressionAndNeedsNoRun() throws Exception {
        for (String scenario : new String[] {PAUSE, RANDOM}) {
            store(scenario, "# A comment changes nothing.\n" + scenario);
            for (int seed = 2; seed <= 4; seed++) {
                assertThat(run("run @b.yaml --baseline @a.json --set measure.confirm-budget=2000000 --seed " + seed))
                        .as(out)
                        .isZero();
                assertThat(out).contains("the scenario is unchanged");
                assertThat(err).isEmpty();
            }
        }
    }

    @Test
    void aHarmlessChangeWithAnotherSeedIsNoRegression() throws Exception {
        store(PAUSE, PAUSE.replace("at: 20s", "at: 21300ms"));

        assertThat(run("run @b.yaml --baseline @a.json --seed 2")).as(out).isZero();
        assertThat(out).contains("in 20 paired seeds");
    }

    @Test
    @Tag("long")
    void aSecondOutageThatSparesTheFirstSeedIsARegression() throws Exception {
        String crash = PAUSE.replace("90s", "200s").replace("}}]", "}}, {at: 100s, for: 30s, crash: {role: writer}}]");
        store(crash + PATIENT, crash);

        assertThat(run("run @b.yaml --baseline @a.json --json @b.json")).isOne();
        assertThat(outcome("b.json").regressions()).anyMatch(each -> each.startsWith("total downtime: "));
    }

    @Test
    void aSpentBudgetIsUnknownAndNamesTheBudgetThatDecides() throws Exception {
        store(TINY, TINY.replace("5s", "5100ms"));
        String stored = Files.readString(folder.resolve("a.json"));
        long events = result("a.json").run().events();
        String command = "run @b.yaml --baseline @a.json --json @a.json --junit @j.xml --set measure.confirm-budget=";

        for (long budget : new long[] {events, 10 * events}) {
            assertThat(run(command + budget)).as(err).isOne();
            assertThat(out).startsWith("UNKNOWN").containsPattern("allows \\d of 20 paired seeds");
            assertThat(err).contains("kept the baseline");
            assertThat(folder.resolve("a.json")).hasContent(stored);
            assertThat(folder.resolve("j.xml")).content().contains("failures=\"1\"");
        }
        assertThat(run(command + namedBudget())).as(out).isZero();
        assertThat(outcome("a.json").paired().pairs()).isEqualTo(20);
    }

    @Test
    void aClearRegressionNeedsOnlyAFewPairs() throws Exception {
        store(TINY, TINY + SLOWER);
        long events = result("a.json").run().events();
        String command = "run @b.yaml --baseline @a.json --json @b.json --set measure.confirm-budget=";

        assertThat(run(command + 3 * events)).isOne();
        assertThat(result("b.json").baselineAnswer().orElseThrow().change()).isEqualTo(BaselineVerdict.UNKNOWN);
        assertThat(run(command + 10 * events)).isOne();
        assertThat(result("b.json").baselineAnswer().orElseThrow().change()).isEqualTo(BaselineVerdict.WORSE);
        assertThat(outcome("b.json").paired().pairs()).isBetween(3, 5);
    }

    @Test
    void theOptionsOfAStoredCommandBelongToItsScenario() throws Exception {
        String faulty = TINY + "faults: [{id: stall, at: 2s, for: 1s, pause: {role: writer}}]\n";
        store(faulty, faulty, "--without stall");

        assertThat(run("run @b.yaml --baseline @a.json")).isOne();
        assertThat(out).contains("in 20 paired seeds");

        store(TINY, TINY + SLOWER, "--as self-managed");
        assertThat(run("run @b.yaml --as self-managed --baseline @a.json")).isOne();
        assertThat(out).contains("in 20 paired seeds");
    }

    @Test
    void aResultThatItsScenarioDoesNotReproduceIsComparedAsItIs() throws Exception {
        store(TINY, TINY + SLOWER);
        Path file = folder.resolve("a.json");
        Files.writeString(file, Files.readString(file).replace("arrivals: 20/s", "arrivals: 21/s"));

        assertThat(run("run @b.yaml --baseline @a.json")).isOne();
        assertThat(err).contains("does not reproduce");
        assertThat(out).doesNotContain("paired seeds");
    }

    @Test
    void aDiffOfTwoScenariosFindsTheSameRegression() throws Exception {
        store(PAUSE + PATIENT, PAUSE + "seed: 7\n");

        assertThat(run("diff @a.yaml @b.yaml")).isZero();
        assertThat(out).containsPattern("Run b is worse in mean rto ").contains("Worst of 20 runs");
        assertThat(err).contains(ANNOUNCEMENT);
    }

    @Test
    void aDiffSimulatesOnlyIfASideIsAScenario() throws Exception {
        store(TINY, TINY + SLOWER);
        run("run @b.yaml --json @b.json");

        run("diff @a.json @b.json");
        assertThat(out).contains("each result has one seed, which cannot show").doesNotContain("20 runs");
        assertThat(err).isEmpty();

        run("diff @a.json @b.yaml");
        assertThat(out).contains("Run b is worse", "Worst of 20 runs").doesNotContain("one seed");
    }

    @Test
    void aDiffOfOneScenarioCallsAnotherSeedChance() throws Exception {
        store(PAUSE, PAUSE + "seed: 2\n");
        run("run @b.yaml --json @b.json");

        for (String sides : new String[] {"@a.yaml @b.yaml", "@a.json @b.json"}) {
            run("diff " + sides);
            assertThat(out).contains("Neither run is shown to be better", "differences are chance");
            assertThat(err).isEmpty();
        }
        run("diff @a.yaml @b.yaml --set repeat=1");
        assertThat(out).contains("Run b is worse");
    }

    @Test
    void aDiffWithASpentBudgetIsUnknown() throws Exception {
        store(TINY, TINY + SLOWER);

        run("diff @a.yaml @b.yaml --set measure.confirm-budget=1");
        assertThat(out).startsWith("UNKNOWN").contains("allows 1 of 20 paired seeds");

        run("diff @a.yaml @b.yaml --set measure.confirm-budget=" + namedBudget());
        assertThat(out).contains("Run b is worse", "Worst of 20 runs");
    }

    @Test
    void theThreadsDoNotShow() throws Exception {
        store(TINY, TINY + SLOWER);

        run("run @b.yaml --baseline @a.json --threads 1 --json @one.json");
        run("run @b.yaml --baseline @a.json --threads 3 --json @three.json");

        assertThat(folder.resolve("one.json")).hasSameTextualContentAs(folder.resolve("three.json"));
    }

    @Test
    void aTerminalCountsTheSeeds() {
        StringWriter line = new StringWriter();
        AtomicLong nanos = new AtomicLong();
        Progress progress = new Progress(new PrintWriter(line), "paired seeds", nanos::get, true).counting(20);

        nanos.set(1_000_000_000);
        progress.accept(7.5 / 20);

        assertThat(line.toString()).contains("paired seeds: 7 of 20");
    }

    /** Writes both scenarios, and stores a result of the first. */
    private void store(String a, String b, String... options) throws IOException {
        Files.writeString(folder.resolve("a.yaml"), a);
        Files.writeString(folder.resolve("b.yaml"), b);
        assertThat(run("run @a.yaml --json @a.json " + String.join(" ", options)))
                .as(err)
                .isZero();
    }

    private String namedBudget() {
        return Pattern.compile("set measure.confirm-budget to (\\d+)")
                .matcher(out)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private RunResult result(String file) throws Exception {
        return ResultJson.read(Files.readString(folder.resolve(file)));
    }

    private BaselineOutcome outcome(String file) throws Exception {
        return result(file).baseline();
    }

    /** Runs a command, in which {@code @} marks a file of the folder. */
    private int run(String command) {
        StringWriter printed = new StringWriter();
        StringWriter errors = new StringWriter();
        int status = Main.commandLine(new PrintWriter(printed), new PrintWriter(errors))
                .execute(Arrays.stream(command.split(" "))
                        .map(each -> each.startsWith("@")
                                ? folder.resolve(each.substring(1)).toString()
                                : each)
                        .toArray(String[]::new));
        out = printed.toString().replaceAll("\\s+", " ");
        err = errors.toString();
        return status;
    }
}
