package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.Browser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/** The way from a scenario file to an assessment, and from its cells to runs, in a real browser. */
@Tag("external")
class LabAssessmentPageTest {
    /** The file does not place its application, so a lost region has no verdict. That needs no search of other architectures. */
    private static final String SCENARIO = """
            dsqlsim: 1
            duration: 60s
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1, partitions: 1}
            workload:
              - {name: api, arrivals: 2/s, timeout: 2s, transactions: {reads: 1, writes: 1}, routing: {failover: [us-east-2]}}
            settings: {measure.pass-share: 75%}
            objectives:
              region: {rto: 10m, rpo: 0s}
            """;

    @TempDir
    private Path folder;

    private ChromeDriver driver;

    @Test
    void aSmallFileIsAssessedUpToItsAdvice() throws IOException {
        try (Browser browser = Browser.start();
                LabServer server = new LabServer(0, new PrintWriter(Writer.nullWriter()))) {
            driver = browser.driver;
            driver.get(server.address().toString());
            browser.until("!$('gallery').hidden");
            open("small.yaml", """
                    dsqlsim: 1
                    topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                    workload: [{arrivals: 1/s, timeout: 2s, transactions: {writes: 1}, application: external}]
                    settings: {measure.pass-share: 75%, backup.data-size: 1MB, aurora.readers: 0}
                    objectives: {failures: {instance: {rto: 2m}}}
                    """.getBytes(StandardCharsets.UTF_8));
            browser.until("$('group').textContent === 'File: small.yaml'");
            driver.findElement(By.cssSelector("#until [value=advice]")).click();
            element("assess").click();
            browser.until("$('state').textContent === 'Done.'");

            assertThat(element("assessment-badge").getText()).isEqualTo("FAIL");
            assertThat(cell("instance", 1).getText()).startsWith("FAIL");
            assertThat(driver.findElement(By.cssSelector("#options article")).getText())
                    .contains("reader");
            assertThat(element("assessment-answer").getText())
                    .contains("all stages")
                    .doesNotContain("--until");
            String corrected =
                    driver.findElement(By.partialLinkText("corrected")).getDomProperty("href");

            String finished = element("assessment").getText();
            driver.executeScript("""
                    const send = fetch;
                    window.fetch = (url, options) => url === 'api/assess' ? new Promise(() => {}) : send(url, options);
                    """);
            driver.findElement(By.cssSelector("#alternative option:last-child")).click();
            browser.until("$('document').hidden");
            element("cancel").click();
            assertThat(element("assessment").getText()).isEqualTo(finished);

            driver.get(cell("instance", 1).getDomProperty("href"));
            browser.until("!$('cell').hidden");
            assertThat(element("question").getText()).startsWith("What happens in this failure? Server lost (");

            driver.get(corrected);
            browser.until("!$('fix').hidden && !$('assessment').hidden");
            assertThat(element("fix").getText()).contains("reader");
            assertThat(element("answered").isDisplayed()).isFalse();
        }
    }

    @Test
    @Tag("long")
    void aFileIsAssessedAndACellOpensAsARun() throws IOException {
        try (Browser browser = Browser.start();
                LabServer server = new LabServer(0, new PrintWriter(Writer.nullWriter()))) {
            driver = browser.driver;
            driver.get(server.address().toString());
            browser.until("!$('gallery').hidden");

            open("empty.yaml", new byte[0]);
            browser.until("!$('notice').hidden");
            assertThat(element("notice").getText()).isEqualTo("empty.yaml is empty.");

            // The name is that of a bundled scenario, and the encoding is that of Windows PowerShell.
            open("shop.yaml", ("\uFEFF" + SCENARIO.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE));
            browser.until("$('group').textContent === 'File: shop.yaml'");
            assertThat(element("scenario").getDomProperty("value")).isEqualTo(SCENARIO);

            driver.executeScript(
                    "document.getElementById('assess').click(); document.getElementById('cancel').click()");
            assertThat(element("state").getText()).isEqualTo("Cancelled.");

            driver.findElement(By.cssSelector("#until [value=matrix]")).click();
            element("assess").click();
            browser.until("$('state').textContent === 'Done.'");
            assertThat(element("assessment-badge").getText()).isEqualTo("UNKNOWN");
            assertThat(element("assessment-answer").getText()).contains("still missing");
            assertThat(element("advice").isDisplayed()).isFalse();

            driver.findElement(By.cssSelector("#until [value=end]")).click();
            element("assess").click();
            browser.until("$('cancel').hidden && (!$('document').hidden || $('state').textContent !== 'Done.')");
            assertThat(element("state").getText()).isEqualTo("Done.");
            assertThat(element("assessment-badge").getText()).isEqualTo("UNKNOWN");
            assertThat(element("matrix").getText())
                    .contains("Server restarts", "Server slow", "Traffic surge", "Schema change");
            assertThat(cell("region", 1).getText()).startsWith("UNKNOWN");
            assertThat(cell("region", 2).getText()).startsWith("PASS");
            WebElement option = driver.findElement(By.cssSelector("#options article"));
            assertThat(option.getText()).contains("PASS", "Database cost", "Gets worse");
            String changes = option.findElement(By.tagName("dd")).getText();
            WebElement download = option.findElement(By.cssSelector("a[download]"));
            assertThat(download.getDomAttribute("download")).isEqualTo("remedied.yaml");
            String corrected = option.findElement(By.partialLinkText("Open")).getDomProperty("href");
            driver.switchTo().frame(driver.findElement(By.cssSelector("#document iframe")));
            browser.until("$('matrix')");
            assertThat(element("options").getText()).contains(changes);
            driver.switchTo().defaultContent();

            assertThat(badgeOf(browser, cell("region", 2).getDomProperty("href")))
                    .isEqualTo("PASS");
            driver.get("about:blank");
            driver.get(corrected);
            browser.until("$('scenario').value");
            assertThat(element("scenario").getDomProperty("value")).contains("application:");
        }
    }

    /** Returns the link in a cell. Columns count from 1. */
    private WebElement cell(String failure, int column) {
        return driver.findElement(
                By.xpath("//div[@id='matrix']//tr[@data-failure='" + failure + "']/td[" + column + "]/a"));
    }

    private String badgeOf(Browser browser, String address) {
        driver.get("about:blank");
        driver.get(address);
        return browser.framedText("report", "header .badge");
    }

    private void open(String name, byte[] content) throws IOException {
        element("file").sendKeys(Files.write(folder.resolve(name), content).toString());
    }

    private WebElement element(String id) {
        return driver.findElement(By.id(id));
    }
}
