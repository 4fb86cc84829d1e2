package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.confirm.SeedProgress;
import dsqlsim.kit.Dsqlsim;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The outcome of the first run precedes the further seeds, and stays out of standard output. */
@Tag("slow")
@Isolated
class SeedCounterTest {
    private static final String SOUND = """
            dsqlsim: 1
            duration: 4s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 10/s, transactions: {reads: 1, writes: 1}}]
            expect: [gave-up == 0]
            """;

    private static final String FIRST = "Unconfirmed, before further seeds (mine): No outage.";

    @TempDir
    Path folder;

    private static String counted(boolean watched) {
        StringWriter to = new StringWriter();
        AtomicLong now = new AtomicLong();
        SeedCounter counter = new SeedCounter(new PrintWriter(to), "mine", now::get, watched);
        SeedProgress progress = counter.of(() -> "No outage.", "");
        for (int seeds = 1; seeds <= 3; seeds++) {
            progress.accept(seeds, 20);
            now.addAndGet(Duration.ofSeconds(20).toNanos());
        }
        counter.close();
        return to.toString();
    }

    @Test
    void aTerminalRedrawsTheCountAndRemovesIt() {
        assertThat(counted(true).split("\r\033\\[K", -1))
                .containsExactly(
                        "",
                        FIRST + "\n",
                        "confirming: 1 of 20 seeds",
                        "confirming: 2 of 20 seeds",
                        "confirming: 3 of 20 seeds",
                        "");
    }

    @Test
    void aLogGetsTheCountTwiceAMinute() {
        assertThat(counted(false).lines()).containsExactly(FIRST, "confirming: 3 of 20 seeds");
    }

    private static List<String> announcements(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        assertThat(Main.commandLine(new PrintWriter(out), new PrintWriter(err)).execute(arguments))
                .isZero();
        assertThat(out.toString()).doesNotContain("Unconfirmed");
        return err.toString()
                .lines()
                .filter(each -> each.startsWith("Unconfirmed"))
                .toList();
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), text).toString();
    }

    @Test
    void runAnnouncesEachScenarioThatNeedsSeeds() throws IOException {
        String first = file("first", SOUND);

        assertThat(announcements("run", first, file("once", SOUND + "repeat: 1\n"), file("last", SOUND)))
                .satisfiesExactly(
                        line -> assertThat(line).contains("(first)", "succeeded"),
                        line -> assertThat(line).contains("(last)", "succeeded"));
        assertThat(announcements("run", first, "--quiet")).isEmpty();
    }

    @Test
    void compareAnnouncesTheFirstRunOfEachArchitecture() throws IOException {
        String file = file("mine", SOUND);
        String both = "--architectures=aurora-multi-az,dsql-single-region";

        assertThat(announcements("compare", file, both)).hasSize(2).allMatch(each -> each.contains("succeeded"));
        assertThat(announcements("compare", file, both, "--repeat=1")).isEmpty();
    }

    @Test
    void anAssertionPrintsOneLine() {
        PrintStream before = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            Dsqlsim.yaml(SOUND).set("repeat", "1").run().meetsExpectations();
            Dsqlsim.yaml(SOUND).run().hasNoViolation().meetsExpectations().result();
        } finally {
            System.setErr(before);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8).lines())
                .singleElement()
                .asString()
                .startsWith("dsqlsim: Unconfirmed")
                .contains("succeeded");
    }
}
