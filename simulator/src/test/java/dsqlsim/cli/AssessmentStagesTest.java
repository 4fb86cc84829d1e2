package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.ResultJson;
import dsqlsim.report.Verdict;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AssessmentStagesTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: api, arrivals: 2/s, transactions: {writes: 1}, timeout: 2s, application: external}]
            settings: {aurora.readers: 0, measure.pass-share: 75%, backup.data-size: 5000GB}
            objectives: {zone: {rto: 4m}}
            """;

    @TempDir
    private Path root;

    private String errors;

    /** Runs whenever the command says that it has saved a stage. */
    private Runnable afterStage = () -> {};

    private int assess(String options) throws IOException {
        Path file = Files.writeString(root.resolve("system.yaml"), SYSTEM);
        StringWriter err = new StringWriter() {
            @Override
            public void write(String text, int from, int length) {
                super.write(text, from, length);
                if (text.contains("saved the")) {
                    afterStage.run();
                }
            }
        };
        String[] arguments = Stream.concat(
                        Stream.of("assess", file.toString()),
                        Stream.of(options.split(" ", -1)).map(each -> each.replace("@", root + "/")))
                .toArray(String[]::new);
        int status = Main.commandLine(new PrintWriter(new StringWriter()), new PrintWriter(err))
                .execute(arguments);
        errors = err.toString();
        return status;
    }

    @Test
    @Tag("long")
    void theAdviceHasTheRemediesOfRisks() throws Exception {
        assess(
                "--until advice --only region --set backup.data-size=5GB --set operator.decision-time=2m --json @risks.json");

        assertThat(ResultJson.readAssessment(text("risks.json")).advice().risks())
                .anyMatch(each -> each.remedy() != null);
    }

    private String text(String file) {
        try {
            return Files.readString(root.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, String> files(String folder) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(root.resolve(folder))) {
            all.filter(Files::isRegularFile)
                    .forEach(each ->
                            files.put(root.resolve(folder).relativize(each).toString(), text(each.toString())));
        }
        return files;
    }

    @Test
    @Tag("long")
    void stoppingAfterEachStageGivesTheDocumentsOfOneCommand() throws Exception {
        List<String> saved = new ArrayList<>();
        afterStage = () -> saved.add(text("whole/assessment.json"));
        assertThat(assess("--only zone --out @whole")).as(errors).isEqualTo(1);
        afterStage.run();
        afterStage = () -> {};

        List<String> stopped = new ArrayList<>();
        for (AssessmentStage stage : AssessmentStage.values()) {
            assertThat(assess("--only zone --out @steps --until " + stage.label()))
                    .isEqualTo(1);
            stopped.add(text("steps/assessment.json"));
            AssessmentResult result = ResultJson.readAssessment(text("steps/assessment.json"));
            assertThat(result.stage()).isEqualTo(stage);
            assertThat(result.cells()).extracting(MatrixCell::failure).containsExactly("zone");
            assertThat(result.partial().omitted()).contains("instance", "mistake");
            assertThat(result.cells().get(0).range() != null).isEqualTo(stage == AssessmentStage.END);
            assertThat(result.recommendation() != null
                            && result.recommendation().verdict() == Verdict.MET)
                    .isEqualTo(stage == AssessmentStage.END);
        }

        assertThat(stopped).isEqualTo(saved);
        assertThat(assess("--only zone --out @steps --until matrix")).isEqualTo(1);
        assertThat(files("steps")).isEqualTo(files("whole"));
    }

    @Test
    void aLaterStageKeepsAnEditedScenarioAndTheBaseline() throws IOException {
        assess("--only zone --out @out --until advice");
        Files.writeString(root.resolve("out/remedied.yaml"), "edited");
        String baseline = text("out/assessment.json");
        List<String> seen = new ArrayList<>();
        afterStage = () -> seen.add(text("out/assessment.json"));

        assertThat(assess("--only zone --out @out --baseline @out")).as(errors).isEqualTo(1);

        assertThat(seen).containsExactly(baseline, baseline);
        assertThat(text("out/assessment.json")).isNotEqualTo(baseline);
        assertThat(text("out/remedied.yaml")).isEqualTo("edited");
        assertThat(text("out/remedied.yaml.new")).contains("aurora.readers: 1");
        assertThat(errors).contains("remedied.yaml.new");
    }

    @Test
    @Tag("long")
    void everyStageIsSavedBeforeTheAnnualRisk() throws IOException {
        List<String> saved = new ArrayList<>();
        assess("--only surge --until matrix --json @plain.json");
        afterStage = () -> {
            saved.add(text("risk.json"));
            throw new CancellationException("Ctrl-C");
        };

        assess("--only surge --until matrix --json @risk.json --risk");

        assertThat(saved).containsExactly(text("plain.json"));
    }

    @Test
    @Tag("long")
    void aStreamGetsOnlyTheLastStage() throws IOException {
        assertThat(assess("--only surge --json -")).isZero();
        assertThat(errors).doesNotContain("saved the");
    }

    @Test
    void moreRowsContinueAFolderAndFewerRowsReplaceNothing() throws IOException {
        assertThat(assess("--until matrix --only surge --out @out")).isZero();
        assertThat(assess("--until matrix --only zone,surge --out @out --json @last.json"))
                .isEqualTo(1);
        Map<String, String> before = files(".");

        assertThat(assess("--only surge --out @out")).isEqualTo(2);
        assertThat(assess("--only surge --baseline @last.json --json @last.json"))
                .isEqualTo(2);
        assertThat(assess("--only ,")).isEqualTo(2);
        assertThat(assess("--until soon")).isEqualTo(2);
        assertThat(assess("--only zones")).isEqualTo(2);
        assertThat(errors).contains("unknown row 'zones'");
        assertThat(files(".")).isEqualTo(before);
    }
}
