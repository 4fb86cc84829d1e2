package dsqlsim.render.page;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.files.Resources;
import dsqlsim.render.narrative.PhaseFigures;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Golden;
import dsqlsim.report.HostileSample;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.Sample;
import dsqlsim.report.Timeline;
import dsqlsim.report.Timeline.Series;
import dsqlsim.vocabulary.RecoveryPhase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class HtmlReportTest {
    private static final Pattern SCRIPT = Pattern.compile("<script.*?</script>", Pattern.DOTALL);

    @Test
    void isOneFileOfBoundedSizeThatAsksForNothing() {
        String page = HtmlReport.render(Sample.regionIsolation());
        assertThat(page.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(2_000_000);
        assertThat(SCRIPT.matcher(page).replaceAll("").replace("url(#hatch)", ""))
                .doesNotContain("http:", "https:", "src=", "@import", "url(");
    }

    @Test
    void isTheSameEveryTime() {
        assertThat(HtmlReport.render(Sample.regionIsolation())).isEqualTo(HtmlReport.render(Sample.regionIsolation()));
    }

    @Test
    @Tag("long")
    void staysSmallHoweverLongTheRun() {
        RunResult result = Sample.regionIsolation();
        List<Double> day = Collections.nCopies(864_000, 123.456);
        Timeline timeline = new Timeline(
                0.1,
                0,
                List.of(new Series(Series.COMMITTED, "a", "1/s", day), new Series(Series.OFFERED, "a", "1/s", day)));
        assertThat(HtmlReport.render(Sample.withTimeline(result, timeline)).length())
                .isLessThan(2_000_000);
    }

    @Test
    void numbersAreThereWithoutScripts() {
        String still =
                SCRIPT.matcher(HtmlReport.render(Sample.regionIsolation())).replaceAll("");
        assertThat(still)
                .contains(
                        "0 commits lost",
                        "detection 3.2 s",
                        "4.01 s",
                        "11.2 s",
                        "98.5 %",
                        "<svg ",
                        "rto(us-east-1, write) &lt; 15s",
                        "adjudicator.election-timeout",
                        "9f2c61d0a1b2c3d4",
                        "dsqlsim run region-isolation --seed 1");
    }

    @Test
    @Tag("slow")
    void whateverAScenarioContainsStaysText() {
        String page = HtmlReport.render(HostileSample.result());
        String still = SCRIPT.matcher(page).replaceAll("");
        assertThat(still).doesNotContain("<script", "</script", "<img", "<b>off");
        assertThat(Pattern.compile("<script").matcher(page).results().count())
                .isEqualTo(Pattern.compile("<script")
                        .matcher(HtmlReport.render(Sample.regionIsolation()))
                        .results()
                        .count());
    }

    @Test
    void dataOfChartsSurvivesItsEscaping() throws IOException {
        String json = ChartData.json(HostileSample.result());
        assertThat(json).doesNotContain("<", ">", "&", "\u2028");
        JsonNode data = new ObjectMapper().readTree(json);
        assertThat(data.at("/faults/0/id").stringValue()).isEqualTo("cut <b>off</b>");
        assertThat(data.at("/faults/0/what").stringValue()).contains("</script><script>", "\u2028");
        assertThat(data.at("/faults/0/label").stringValue()).isEqualTo("not recovered");
        assertThat(data.at("/faults/0/windows/0").toString()).isEqualTo("[60.0,300.0]");
    }

    @Test
    void scriptsOfThePageAreTheOnesItsPolicyAllows() {
        String page = HtmlReport.render(Sample.empty());
        assertThat(page).contains("default-src &#39;none&#39;").doesNotContain("unsafe-eval", "<script");
    }

    @Test
    void aRunWithoutAnythingIsAPageToo() {
        assertThat(HtmlReport.render(Sample.empty()))
                .contains("For a verdict, add")
                .contains("<section id=\"part-method\"");
    }

    @Test
    void thePageLeadsWithTheStatusAndTheAnswer() {
        RunResult result = Sample.regionIsolation();
        assertThat(result.verdict()).isEqualTo(RunVerdict.MET);
        assertThat(HtmlReport.render(result))
                .contains(
                        "When a partition of 120 s left us-east-2 isolated, writes in us-east-2 were unavailable for 11.2 s (limit 30 s).</h1>",
                        "<header class=\"good\">",
                        "<span class=\"badge\">PASS</span>");
    }

    @Test
    void aChartWithNothingToSeeIsFolded() {
        assertThat(openCharts(0, 1)).containsExactly("throughput");
        assertThat(openCharts(0.01, 1)).containsExactly("throughput");
        assertThat(openCharts(0.5, 0.9)).containsExactly("throughput", "abort-rate", "availability");
    }

    private static List<String> openCharts(double aborted, double available) {
        Timeline timeline = new Timeline(
                1,
                0,
                List.of(
                        new Series(Series.COMMITTED, "a", "1/s", List.of(100.0, 100.0)),
                        new Series(Series.ABORTED, "a", "1/s", List.of(0.0, aborted)),
                        new Series(Series.AVAILABILITY, "a", "share", List.of(1.0, available))));
        return ChartData.charts(Sample.withTimeline(Sample.regionIsolation(), timeline)).stream()
                .filter(PageChart::main)
                .map(PageChart::id)
                .toList();
    }

    @Test
    void anyEightPhasesInARowHaveEightColours() {
        List<RecoveryPhase> phases = new ArrayList<>(List.of(RecoveryPhase.values()));
        Collections.shuffle(phases, new Random(1));
        Map<String, Double> parts = new LinkedHashMap<>();
        phases.forEach(each -> parts.put(each.id(), 1.0));
        String bar = PhaseFigures.bar(
                new RecoveryTime("us-east-1", "write", 0.0, 1.0, true, parts, null, null, null, null, null), 1);

        String style = Resources.text("dsqlsim/report/page.css");
        List<String> colours = Pattern.compile("<span class=\"part (\\w+)\"")
                .matcher(bar)
                .results()
                .map(each ->
                        style.split("[.]part[.]" + each.group(1) + " ", -1)[1].split("}", -1)[0])
                .toList();
        assertThat(colours).hasSameSizeAs(phases);
        for (int i = 8; i <= colours.size(); i++) {
            assertThat(colours.subList(i - 8, i)).doesNotHaveDuplicates();
        }
    }

    @Test
    void stillPicture() throws IOException {
        Golden.check("timeline.svg", TimelinePicture.draw(Sample.regionIsolation()) + "\n");
    }

    @Test
    void linksLeadSomewhere() {
        String page =
                SCRIPT.matcher(HtmlReport.render(Sample.regionIsolation())).replaceAll("");
        Pattern.compile("href=\"#([^\"]+)\"")
                .matcher(page)
                .results()
                .map(link -> link.group(1))
                .distinct()
                .forEach(id -> assertThat(page).contains("id=\"" + id + "\""));
    }
}
