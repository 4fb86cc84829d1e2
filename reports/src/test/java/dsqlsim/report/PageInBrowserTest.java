package dsqlsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.files.Resources;
import dsqlsim.render.page.HtmlReport;
import dsqlsim.render.study.ValidationReportTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** The page as people open it. */
@Tag("external")
class PageInBrowserTest {
    private static final String PAGE = HtmlReport.render(PlacesTest.result(), List.of(SpaceTimeTest.COMMIT), List.of());
    private static final List<String> PAGES =
            List.of(PAGE, ValidationReportTest.sample().render());
    private static final String SERIOUS = """
            const done = arguments[arguments.length - 1];
            axe.run(document, {resultTypes: ['violations']}).then(found => done(found.violations
              .filter(v => v.impact === 'serious' || v.impact === 'critical')
              .map(v => v.id + ': ' + v.nodes.slice(0, 3).map(n => n.html.slice(0, 120)).join(' | '))));
            """;

    private static Browser browser;

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.start();
    }

    @AfterAll
    static void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void asUsual() {
        browser.show("screen", "light");
    }

    @Test
    void chartsAppearAndNothingIsComplainedOfOrAskedFor() throws IOException {
        browser.open(PAGE, 1280);
        assertThat((Long) browser.run(
                        "return document.querySelectorAll('#charts figure:not([hidden]) .chart svg').length"))
                .isGreaterThanOrEqualTo(5);
        assertThat((Long) browser.run("return performance.getEntriesByType('resource').length"))
                .isZero();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tag("long")
    void theVisibleChartsAreDrawnWithoutATimer() throws IOException {
        String count = "addEventListener('DOMContentLoaded', () =>"
                + " window.early = document.querySelectorAll('#charts > figure svg').length)";
        browser.driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", count));
        browser.open(PAGE, 1280);
        assertThat(browser.run("return window.early")).isEqualTo(4L);
    }

    @Test
    @Tag("long")
    void aPointerOverAChartIsToldTheFigures() throws IOException {
        browser.open(PAGE, 1280);
        WebElement chart = browser.driver.findElement(By.id("throughput"));
        browser.run("document.getElementById('throughput').scrollIntoView({block: 'center'})");
        new Actions(browser.driver).moveToElement(chart, 40, 0).perform();
        browser.until("/committed/.test($('throughput').innerText) && /p99/.test($('latency').innerText)");
        assertThat(chart.getText()).contains("committed").contains("/s");
        assertThat(browser.driver.findElement(By.id("latency")).getText()).contains("highest p99");
    }

    @Test
    @Tag("long")
    void theLeadersHaveALegend() throws IOException {
        browser.open(PAGE, 1280);
        assertThat((String) browser.run("return document.getElementById('lanes').textContent"))
                .contains("us-east-1", "none, evicted or drained");
    }

    @Test
    @Tag("long")
    void theTicksOfALongRunDifferAtEveryZoom() throws IOException {
        browser.open(PAGE.replaceFirst("\"from\":[0-9.]+", "\"from\":158000"), 1280);
        browser.run("echarts.getInstanceByDom(document.getElementById('latency'))"
                + ".dispatchAction({type: 'dataZoom', dataZoomIndex: 0, startValue: 158002, endValue: 158004})");
        browser.until("/43 h 53 min 22.5 s/.test($('latency').textContent)");
        List<?> ticks = (List<?>) browser.run("return [...document.querySelectorAll('#throughput text')]"
                + ".map(each => each.textContent).filter(each => each.startsWith('43 h'))");
        assertThat(ticks).hasSizeGreaterThan(2).doesNotHaveDuplicates();
    }

    @Test
    @Tag("long")
    void theMeanAbortRateStaysInAZoomWithinItsPeriod() throws IOException {
        browser.open(
                PAGE.replaceFirst("\"levels\":\\[.*?],\"events\"", "\"levels\":[[0,50,0.01,\"\"]],\"events\""), 1280);
        browser.run("echarts.getInstanceByDom(document.getElementById('latency'))"
                + ".dispatchAction({type: 'dataZoom', dataZoomIndex: 0, startValue: 2, endValue: 4})");
        browser.until("/2.5 s/.test($('abort-rate').textContent)");
        assertThat(browser.driver.findElements(By.cssSelector("#abort-rate path[stroke-dasharray='4,2']")))
                .hasSize(1);
    }

    @Test
    @Tag("long")
    void theSliderGoesThroughTime() throws IOException {
        browser.open(PAGE, 1280);
        browser.driver.findElement(By.cssSelector("#places summary")).click();
        WebElement caption = browser.driver.findElement(By.id("places-caption"));
        assertThat(caption.getText()).startsWith("At 63 s").contains("us-east-2 is evicted");
        browser.run(
                "const r = document.querySelector('#places-time input'); r.value = 0; r.dispatchEvent(new Event('input'))");
        assertThat(caption.getText()).startsWith("At 0 s").doesNotContain("evicted");
        assertThat(browser.driver.findElements(By.cssSelector("#places .evicted")))
                .isEmpty();
        browser.driver.findElement(By.cssSelector("#places-time .next")).click();
        assertThat(browser.driver.findElements(By.cssSelector("#places .node.down")))
                .hasSize(1);
        assertThat(browser.driver.findElements(By.cssSelector("#places .link.cut")))
                .hasSize(1);
    }

    @Test
    @Tag("long")
    void aTransactionIsFollowedStepByStep() throws IOException {
        browser.open(PAGE, 1280);
        browser.driver.findElement(By.cssSelector("#lens summary")).click();
        WebElement caption = browser.driver.findElement(By.cssSelector(".lens .caption"));
        WebElement next = browser.driver.findElement(By.cssSelector(".lens .next"));
        next.click();
        assertThat(caption.getText()).startsWith("1/5").contains("sends COMMIT");
        next.sendKeys(Keys.ARROW_RIGHT);
        next.sendKeys(Keys.ARROW_RIGHT);
        assertThat(caption.getText()).startsWith("3/5").contains("never arrives");
        assertThat(browser.driver.findElement(By.cssSelector(".spacetime .now")).getAttribute("class"))
                .contains("lost");
        next.sendKeys(Keys.ARROW_LEFT);
        assertThat(caption.getText()).startsWith("2/5");
    }

    @Test
    @Tag("long")
    void darkAndPrintedItIsReadable() throws IOException {
        browser.open(PAGE, 1280);
        browser.show("screen", "dark");
        assertThat(browser.run("return getComputedStyle(document.body).backgroundColor"))
                .isEqualTo("rgb(20, 23, 27)");
        browser.show("print", "light");
        assertThat(browser.run("return getComputedStyle(document.querySelector('nav')).display"))
                .isEqualTo("none");
        assertThat(browser.run("return getComputedStyle(document.getElementById('picture')).display"))
                .isEqualTo("block");
        assertThat(browser.driver.findElement(By.cssSelector("#commit svg")).isDisplayed())
                .isTrue();
        assertThat(browser.run("return getComputedStyle(document.getElementById('lens')).display"))
                .isEqualTo("none");
    }

    @Test
    void onAPhoneNothingRunsOverTheEdge() throws IOException {
        for (String page : PAGES) {
            browser.open(page, 360);
            assertThat((Long) browser.run("return document.documentElement.scrollWidth"))
                    .isLessThanOrEqualTo(360);
        }
    }

    @Test
    @Tag("long")
    void whoDoesNotSeeOrDoesNotClickCanReadIt() throws IOException {
        for (String page : PAGES) {
            for (String scheme : List.of("light", "dark")) {
                browser.open(page, 1280);
                browser.show("screen", scheme);
                browser.run(Resources.text("axe.min.js"));
                assertThat((List<?>) browser.driver.executeAsyncScript(SERIOUS))
                        .as(browser.driver.getTitle() + ", " + scheme)
                        .isEmpty();
            }
        }
    }

    @Test
    @Tag("long")
    void aHostileScenarioDoesNothing() throws IOException {
        browser.open(HtmlReport.render(HostileSample.result()), 1280);
        assertThat(browser.driver.getTitle()).contains("</script><script>").isNotEqualTo("owned");
        assertThat(browser.complaints()).isEmpty();
    }
}
