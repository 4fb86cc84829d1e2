package dsqlsim.render.study;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.page.ReportPage;
import dsqlsim.report.Replications.Interval;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.report.SweepResult;
import dsqlsim.report.WarningTexts;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SweepReportTest {
    private static final String EVIL = "<script>alert(1)</script>";

    @Test
    void thePageNeedsNothingElseAndHasEveryFigure() {
        String page = page(sweep("detection"), Map.of("rto", "s"), List.of("rto"));
        assertThat(page)
                .contains("<svg", "membership.detect", "1.5 s", "3 s")
                .contains("<h1>As membership.detect goes from 1500ms to 3s, the mean rto goes from 1.5 s to 3 s.</h1>");
        assertThat(page).doesNotContain("http://", "https://", "<script");
    }

    @Test
    void aMetricThatDoesNotMoveIsNamedAndNotDrawn() {
        SweepResult moving = sweep("detection");
        SweepResult still = new SweepResult(
                moving.format(),
                moving.scenario(),
                moving.architecture(),
                1,
                "0.1.0",
                null,
                moving.vary(),
                null,
                2,
                Map.of(),
                List.of(),
                List.of(point("1500ms", 3.0), point("3s", 3.01)),
                WarningTexts.NONE,
                moving.reproduce());
        assertThat(page(still, Map.of("rto", "s"), List.of("rto")))
                .contains("Unchanged: rto.", "At membership.detect 1500ms, the mean rto is 3 s. At 3s, it is 3.01 s.")
                .doesNotContain("<svg");
    }

    @Test
    @Tag("long")
    void thePageOfAnyStudyCanBeSentByMail() {
        SweepResult one = sweep("many");
        SweepResult many = new SweepResult(
                one.format(),
                one.scenario(),
                one.architecture(),
                1,
                "0.1.0",
                null,
                one.vary(),
                null,
                2,
                Map.of(),
                List.of(),
                Collections.nCopies(20_000, one.points().get(0)),
                WarningTexts.NONE,
                one.reproduce());
        assertThat(page(many, Map.of("rto", "s"), Collections.nCopies(9, "rto")))
                .contains("19,500 more points")
                .hasSizeLessThan(2_000_000);
    }

    @Test
    void textsOfAScenarioAreNoMarkup() {
        assertThat(page(sweep(EVIL), Map.of(), List.of("rto"))).doesNotContain(EVIL);
    }

    @Test
    void aMetricWithoutAValueHasNoPicture() {
        assertThat(page(sweep("detection"), Map.of(), List.of("lost"))).doesNotContain("<svg");
    }

    @Test
    void everyOutputMarksADataLossThatIsNotFinal() {
        Scalar rpo = new Scalar(
                "rpo", null, 1, 0, 4.0, null, 4.0, 4.0, 4.0, 4.0, 4.0, 4.0, new Interval(null, null), List.of(4.0));
        SweepResult sweep = sweep(
                "open",
                List.of(
                        new SweepResult.Point(
                                Map.of("membership.detect", "1500ms"),
                                1,
                                0,
                                0,
                                0,
                                List.of(rpo),
                                List.of(),
                                1,
                                null,
                                null),
                        new SweepResult.Point(
                                Map.of("membership.detect", "3s"),
                                1,
                                0,
                                0,
                                0,
                                List.of(rpo),
                                List.of(),
                                0,
                                null,
                                null)));

        assertThat(page(sweep, Map.of("rpo", "s"), List.of("rpo")))
                .contains("rpo goes from at least 4 s to 4 s", ">\u2265</text>");
        assertThat(SweepReport.csv(sweep).lines().map(line -> line.substring(line.lastIndexOf(',') + 1)))
                .containsExactly("kind", "at-least", "measured");
    }

    private static String page(SweepResult sweep, Map<String, String> units, List<String> metrics) {
        return ReportPage.render(SweepReport.of(sweep, units, metrics), sweep.version());
    }

    private static SweepResult sweep(String name) {
        return sweep(name, List.of(point("1500ms", 1.5), point("3s", 3.0)));
    }

    private static SweepResult sweep(String name, List<SweepResult.Point> points) {
        return new SweepResult(
                SweepResult.FORMAT,
                new ScenarioSource(name, name, "0", name),
                "dsql-multi-region",
                1,
                "0.1.0",
                null,
                Map.of("membership.detect", List.of("1500ms", "3s")),
                null,
                2,
                Map.of(),
                List.of(),
                points,
                WarningTexts.NONE,
                "dsqlsim sweep " + name);
    }

    private static SweepResult.Point point(String detect, double mean) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("membership.detect", detect);
        Scalar rto = new Scalar(
                "rto",
                null,
                2,
                0,
                mean,
                0.1,
                mean,
                mean,
                mean,
                mean,
                mean,
                mean,
                new Interval(mean, mean),
                List.of(mean, mean));
        return new SweepResult.Point(values, 2, 0, 0, 0, List.of(rto), List.of(), 0, null, null);
    }
}
