package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.Browser;
import dsqlsim.run.ModelId;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/** The web UI's verdict, sliders, search and model warning, in a real browser. */
@Tag("external")
class LabResultPageTest {
    private static LabServer server;
    private static Browser browser;
    private static ChromeDriver driver;

    @BeforeAll
    static void start() throws IOException {
        browser = Browser.start();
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
        browser.until("$('badge').textContent");
        assertThat(text("badge")).isEqualTo("PASS");
        assertThat(text("figures")).contains("Objective: 30 s");
        int editorWidth = element("editor").getSize().width;

        driver.executeScript("""
                const field = document.getElementById('scenario');
                field.value += 'expect:\\n  - rto(us-east-1, write) < 1s\\n';
                field.dispatchEvent(new Event('input'));
                """);
        assertThat(element("stale").isDisplayed()).isTrue();
        element("run").click();
        browser.until("$('stale').hidden");

        assertThat(text("badge")).isEqualTo("FAIL");
        assertThat(text("failures")).contains("rto(us-east-1, write) < 1s");
        assertThat(element("editor").getSize().width).isEqualTo(editorWidth);
    }

    @Test
    void aTypedValueRunsAndTheTimerThatFiredIsMarked() {
        open("#own");
        browser.until("$('value-membership.detect')");
        List<String> order = sliders();
        assertThat(marked()).contains("membership.detect").doesNotContain("adjudicator.takeover-timeout");

        type("value-membership.detect", "soon");
        browser.until("document.querySelector('.slider .error').textContent");
        type("value-membership.detect", "20s");
        browser.until("!$('compared').hidden");

        assertThat(text("settings")).contains("membership.detect = 20s");
        assertThat(marked()).contains("adjudicator.takeover-timeout").doesNotContain("membership.detect");
        assertThat(sliders()).startsWith(order.toArray(String[]::new));
    }

    @Test
    void aLinkWarnsUnlessItHasThisModel() {
        assertThat(modelWarning("")).contains("no model identifier");
        assertThat(modelWarning("?model=0123456789ab")).contains("model 0123456789ab", ModelId.current());
        assertThat(modelWarning("?model=" + ModelId.current())).isEmpty();
    }

    @Test
    void searchFindsScenariosByName() {
        open("");
        browser.until("document.querySelector('#groups a')");
        element("search").sendKeys("WITNESS-loss");
        assertThat(driver.findElements(By.cssSelector("#groups li:not([hidden]) code")))
                .extracting(WebElement::getText)
                .containsExactly("witness-loss");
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
        driver.get("about:blank");
        driver.get(server.address() + fragment);
    }
}
