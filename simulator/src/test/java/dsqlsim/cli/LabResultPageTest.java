package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.lab.OneSeedPages;
import dsqlsim.report.Browser;
import dsqlsim.run.conclude.ModelId;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/** The web UI's verdict, sliders, search, drafts and model warning, in a real browser. */
@Tag("external")
@Tag("long")
class LabResultPageTest {
    private static LabServer server;
    private static Browser browser;
    private static ChromeDriver driver;

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.start();
        OneSeedPages.in(browser);
        driver = browser.driver;
        server = new LabServer(0, new PrintWriter(Writer.nullWriter()));
    }

    @AfterAll
    static void stop() throws IOException {
        if (browser != null) {
            browser.close();
            server.close();
        }
    }

    @Test
    void anEditDimsTheResultAndAMissedExpectationLeadsTheNextOne() {
        open("#own");
        assertThat(browser.framedText("report", "header .badge")).isEqualTo("PASS");
        int editorWidth = element("editor").getSize().width;

        driver.executeScript("""
                const field = document.getElementById('scenario');
                field.value += 'expect:\\n  - rto(us-east-1, write) < 1s\\n';
                field.dispatchEvent(new Event('input'));
                """);
        assertThat(element("stale").isDisplayed()).isTrue();
        element("run").click();
        browser.until("$('stale').hidden");

        assertThat(browser.framedText("report", "header .badge")).isEqualTo("FAIL");
        assertThat(browser.framedText("report", "header")).contains("writes in us-east-1", "(limit 1 s)");
        assertThat(element("editor").getSize().width).isEqualTo(editorWidth);
    }

    @Test
    void aTypedValueRunsAndTheTimerThatFiredIsMarked() {
        open("#own");
        browser.until("$('value-membership.detect')");
        List<String> order = sliders();
        assertThat(element("coupled").isDisplayed()).isFalse();
        assertThat(marked()).contains("membership.detect").doesNotContain("adjudicator.takeover-timeout");

        type("value-membership.detect", "soon");
        browser.until("document.querySelector('.slider .error').textContent");
        type("value-membership.detect", "20s");
        browser.until("!$('compared').hidden");

        assertThat(element("scenario").getDomProperty("value")).contains("membership.detect: 20s");
        assertThat(text("coupled")).startsWith("membership.detect is coupled with adjudicator.takeover-timeout");
        assertThat(marked()).contains("adjudicator.takeover-timeout").doesNotContain("membership.detect");
        assertThat(sliders()).startsWith(order.toArray(String[]::new));
    }

    @Test
    void aNewReportBelowTheStepsIsScrolledIntoView() {
        open("#commit");
        browser.until("!$('stopped').hidden");
        element("run").click();
        browser.until("$('gist').textContent");

        assertThat((Long) driver.executeScript("return Math.round(scrollY)")).isPositive();
        assertThat((Long) driver.executeScript(
                        "return Math.round(arguments[0].getBoundingClientRect().top)", element("answered")))
                .isBetween(0L, 200L);
    }

    @Test
    void aLinkWarnsUnlessItHasThisModel() {
        assertThat(modelWarning("")).contains("no model identifier");
        assertThat(modelWarning("?model=0123456789ab")).contains("model 0123456789ab", ModelId.current());
        assertThat(modelWarning("?model=" + ModelId.current())).isEmpty();
    }

    @Test
    void theStartPageListsEightScenariosAndSearchesAll() {
        open("");
        browser.until("!$('gallery').hidden");
        assertThat(found(" ")).hasSize(8).contains("Zone loss", "Region loss", "Region partition");
        assertThat(found("TPC-b")).containsExactly("tpc-b");
        assertThat(found("postgres")).contains("Zone loss", "Manual failover");
        assertThat(found("RDS MySQL")).contains("Manual failover").doesNotContain("Region loss");
        assertThat(found("Aurora Global DB")).contains("Manual failover").doesNotContain("Region loss");
        assertThat(found("dynamodb")).contains("lww-clock-skew");
        for (String words : List.of("two-region zone", "two region AZ", "multi-region AZ loss")) {
            assertThat(found(words)).contains("multi-region-zone-outage").doesNotContain("Zone loss");
        }
        for (String words : List.of("AZ loss", "zone outage", "availability zone failure")) {
            assertThat(found(words)).startsWith("Zone loss").doesNotContain("Region loss");
        }
    }

    @Test
    void typedTextSurvivesAReloadAResetAndTheStartPage() {
        open("#course-1");
        browser.until("$('scenario').value");
        typeAnd("# first", "location.reload()");
        driver.navigate().refresh();
        browser.until("$('scenario').value.endsWith('# first')");

        element("reset").click();
        browser.until("!$('restore').hidden && location.hash === '#course-1'");
        driver.navigate().refresh();
        browser.until("!$('restore').hidden");
        element("restore").click();
        browser.until("$('scenario').value.endsWith('# first')");

        typeAnd(" second", "document.getElementById('questions').click()");
        browser.until("!$('drafts').hidden");
        driver.findElement(By.cssSelector("#drafts a")).click();
        browser.until("!$('bench').hidden");
        assertThat(element("scenario").getDomProperty("value")).endsWith("# first second");
    }

    @Test
    void theDownloadedScenarioIsTheFileThatTheReportNames(@TempDir Path folder)
            throws IOException, InterruptedException {
        String text = "dsqlsim: 1\nduration: 2s\nworkload: [{arrivals: 5/s, transactions: {writes: 1}}]\n";
        driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
        open("");
        browser.until("!$('gallery').hidden");
        element("file")
                .sendKeys(Files.writeString(folder.resolve("mine.yaml"), text).toString());
        browser.until("$('scenario').value");
        typeAnd("seed: 5", "document.getElementById('run').click()");
        browser.until("$('gist').textContent");
        driver.navigate().refresh();
        browser.until("$('gist').textContent");

        element("save-report").click();
        element("save-scenario").click();
        assertThat(downloaded(folder.resolve("mine-edited.html"))).contains("run mine-edited.yaml --seed 5");
        assertThat(downloaded(folder.resolve("mine-edited.yaml"))).isEqualTo(text + "seed: 5");
    }

    private static String downloaded(Path file) throws IOException, InterruptedException {
        while (file.toFile().length() == 0) {
            Thread.sleep(50);
        }
        return Files.readString(file);
    }

    /** Appends to the scenario, and runs a script at once. */
    private static void typeAnd(String text, String script) {
        driver.executeScript(
                "arguments[0].value += arguments[1]; arguments[0].dispatchEvent(new Event('input')); " + script,
                element("scenario"),
                text);
    }

    private static List<String> found(String words) {
        type("search", words);
        return driver.findElements(By.cssSelector("#listed b")).stream()
                .map(WebElement::getText)
                .toList();
    }

    private static String modelWarning(String query) {
        open("#transfers-deadlock" + query);
        browser.until("$('scenario').value");
        return text("model");
    }

    private static List<String> sliders() {
        return ids("#sliders [type=range]");
    }

    private static List<String> marked() {
        return ids(".slider:has(.fired:not(:empty)) [type=range]");
    }

    private static List<String> ids(String selector) {
        return driver.findElements(By.cssSelector(selector)).stream()
                .map(each -> each.getDomAttribute("id").substring("set-".length()))
                .toList();
    }

    private static void type(String id, String value) {
        element(id).sendKeys(Keys.chord(Keys.CONTROL, "a"), value, Keys.ENTER);
    }

    private static WebElement element(String id) {
        return driver.findElement(By.id(id));
    }

    private static String text(String id) {
        return element(id).getText();
    }

    private static void open(String fragment) {
        driver.executeScript("if (location.host) localStorage.clear()");
        driver.get("about:blank");
        driver.get(server.address() + fragment);
    }
}
