package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessmentCover;
import dsqlsim.report.ResultJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options {@code --baseline}, {@code --owner} and {@code --date} of {@code assess}. */
@Tag("slow")
class AssessmentReviewTest {
    /** The file has no objective, so only a regression can give status 1. Stated times need few runs. */
    private static final String MACHINE = """
        dsqlsim: 1
        name: machine
        duration: 1m
        topology: {architecture: self-managed, regions: [us-east-1]}
        workload: [{arrivals: 1/s, transactions: {writes: 1}, timeout: 2s}]
        settings: {self-managed.provision: 1m, self-managed.validate: 0s, self-managed.data-size: 1GB,
                   compare.decision-time: 1m, self-managed.repoint: 10s, self-managed.restore-bandwidth: 100MB,
                   self-managed.restart-time: 10s}
        """;

    @TempDir
    private static Path folder;

    /** A finished assessment. A command that names it with {@code --out} simulates nothing. */
    private static String finished;

    private static String printed;

    @BeforeAll
    static void assessOnce() throws IOException {
        Files.writeString(folder.resolve("machine.yaml"), MACHINE);
        finished = path("finished");
        assertThat(assess("--out", finished)).as(printed).isZero();
    }

    private static String path(String name) {
        return folder.resolve(name).toString();
    }

    private static int assess(String... options) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int status = Main.commandLine(out, out)
                .execute(Stream.concat(Stream.of("assess", path("machine.yaml"), "--only=restart"), Stream.of(options))
                        .toArray(String[]::new));
        printed = text.toString();
        return status;
    }

    private static AssessmentResult result(String file) throws Exception {
        return ResultJson.readAssessment(Files.readString(folder.resolve(file)));
    }

    @Test
    void anUnchangedSystemPassesAndMayReplaceItsBaseline() throws Exception {
        assertThat(assess("--out", finished, "--baseline", finished))
                .as(printed)
                .isZero();

        assertThat(result("finished/assessment.json").baseline()).satisfies(changes -> {
            assertThat(changes.regressions()).isEmpty();
            assertThat(changes.others()).isEmpty();
        });
    }

    @Test
    void aLongerOutageIsARegressionWithoutAnObjective() throws Exception {
        String baseline = path("finished/assessment.json");
        assertThat(assess("--set", "self-managed.restart-time=3m", "--baseline", baseline, "--json", path("now.json")))
                .as(printed)
                .isOne();
        assertThat(result("now.json").baseline().regressions()).anyMatch(each -> each.contains("downtime"));
        assertThat(printed).contains("instead of");

        assertThat(assess("--out", finished, "--baseline", path("now.json")))
                .as(printed)
                .isZero();
        assertThat(result("finished/assessment.json").baseline().others()).anyMatch(each -> each.contains("downtime"));
    }

    @Test
    void aRegressionKeepsARollingBaseline() throws IOException {
        Path stored = folder.resolve("finished/assessment.json");
        String rolling = Files.copy(stored, folder.resolve("rolling.json")).toString();

        assertThat(assess(
                        "--set",
                        "self-managed.restart-time=3m",
                        "--until",
                        "matrix",
                        "--baseline",
                        rolling,
                        "--json",
                        rolling))
                .as(printed)
                .isOne();

        assertThat(printed).contains("kept the baseline " + rolling);
        assertThat(Path.of(rolling)).hasSameBinaryContentAs(stored);
    }

    @Test
    void aBadBaselineIsRefusedBeforeAnythingIsWritten() throws IOException {
        String stored = Files.readString(folder.resolve("finished/assessment.json"));
        Files.writeString(folder.resolve("empty.json"), "");
        Files.writeString(folder.resolve("null.json"), "null");
        Files.writeString(folder.resolve("object.json"), "{}");
        Files.writeString(folder.resolve("half.json"), stored.substring(0, stored.length() / 2));
        Files.writeString(folder.resolve("other.json"), stored.replace("\"machine\"", "\"other\""));

        for (String each :
                new String[] {"absent.json", "empty.json", "null.json", "object.json", "half.json", "other.json"}) {
            assertThat(assess("--baseline", path(each), "--out", path("refused")))
                    .as(printed)
                    .isEqualTo(2);
            assertThat(printed).contains(each).doesNotContain("Exception");
            assertThat(folder.resolve("refused")).doesNotExist();
        }
    }

    /** The date is free text, so one that no calendar has is kept too. */
    @Test
    void theOwnerAndTheDateStayText() throws Exception {
        String owner = "<script>alert(1)</script> | *team*\n# heading";
        String date = "2026-02-31 <img src=x>";
        assertThat(assess("--out", finished, "--owner", owner, "--date", date))
                .as(printed)
                .isZero();

        assertThat(result("finished/assessment.json").cover()).isEqualTo(new AssessmentCover(owner, date));
        assertThat(folder.resolve("finished/assessment.html"))
                .content()
                .contains("Owner: &lt;script&gt;", "Date: 2026-02-31 &lt;img")
                .doesNotContain("<script>", "<img src=x>");
        assertThat(folder.resolve("finished/assessment.md"))
                .content()
                .contains("\\| \\*team\\*", "Date: 2026-02-31")
                .doesNotContain("<script>", "<img src=x>", "\n# heading");
    }
}
