package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.render.page.HtmlReport;
import dsqlsim.render.summary.FirstScreen;
import dsqlsim.report.Browser;
import dsqlsim.report.RunResult;
import dsqlsim.report.Timeline.Series;
import dsqlsim.report.WorkloadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Rectangle;

/** The page of a crowded run: four faults, three workloads and a hot row. */
@Tag("slow")
class RunPageTest {
    private static RunResult result;

    @BeforeAll
    static void run() {
        result = Dsqlsim.yaml("""
                dsqlsim: 1
                duration: 16s
                warmup: 0s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                tables: {campaign: {key: [1..1]}}
                workload:
                  - {name: gifts, region: us-east-1, arrivals: 30/s, transactions: [{name: give, steps: [{update: campaign(1)}]}]}
                  - {name: pledges, region: us-east-2, arrivals: 10/s, transactions: [{name: pledge, steps: [{update: campaign(1)}]}]}
                  - {name: views, region: us-east-1, arrivals: 5/s, transactions: [{name: view, steps: [{read: campaign(1)}]}]}
                faults:
                  - {at: 2s, for: 1s, zone-outage: us-east-1a}
                  - {at: 4s, for: 1s, zone-outage: us-east-1b}
                  - {at: 6s, for: 1s, zone-outage: us-east-1c}
                  - {at: 8s, region-outage: us-east-2}
                objectives: {region: {rto: 1s, rpo: 0s}, zone: {rto: 10s, rpo: 0s}}
                """).run().result();
    }

    @Test
    void anOpenOutageIsNotComparedWithThatOfAnotherRegion() {
        assertThat(FirstScreen.of(result, List.of()).cause())
                .contains("Phases so far")
                .doesNotContain("down longer");
    }

    @Test
    void thePlottedFailuresAddUpToTheFailedRequests() {
        assertThat(result.workloads().get(0).transactions().gaveUp()).isPositive();
        for (WorkloadResult workload : result.workloads()) {
            double rates = result.timeline().series().stream()
                    .filter(each -> each.name().equals(Series.GAVE_UP)
                            && workload.name().equals(each.workload()))
                    .flatMap(each -> each.values().stream())
                    .mapToDouble(Double::doubleValue)
                    .sum();
            assertThat(rates * result.timeline().bucket())
                    .as(workload.name())
                    .isCloseTo((double) workload.transactions().gaveUp(), within(1e-6));
        }
        assertThat(HtmlReport.render(result)).contains("{\"series\":\"gave-up\",\"label\":\"failed requests\"}");
    }

    @Test
    @Tag("external")
    @Tag("long")
    void theAnswerFitsTheScreenAndTheSetupHasTheFaultsTheLoadAndTheHotRow(@TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("page.html"), HtmlReport.render(result));
        try (Browser browser = Browser.start()) {
            open(browser, page, 1280);
            assertThat(browser.driver.findElement(By.id("setup")).getText())
                    .containsSubsequence("us-east-1a", "2 more", "30/s", "10/s", "5/s", "campaign(1) causes");
            Rectangle answer = browser.driver.findElement(By.id("answer")).getRect();
            assertThat(answer.y + answer.height).isLessThanOrEqualTo(900);
            assertThat(browser.driver.findElements(By.cssSelector("#answer .scroll")))
                    .hasSize(2)
                    .allMatch(each -> each.getDomProperty("scrollWidth").equals(each.getDomProperty("clientWidth")));
            assertThat(browser.driver.findElement(By.id("inputs")).getText())
                    .contains("us-east-1c")
                    .doesNotContain("30/s");

            open(browser, page, 390);
            assertThat((Long) browser.driver.executeScript("return document.documentElement.scrollWidth"))
                    .isLessThanOrEqualTo(390);
        }
    }

    private static void open(Browser browser, Path page, int width) {
        browser.driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        browser.driver.get(page.toUri().toString());
    }
}
