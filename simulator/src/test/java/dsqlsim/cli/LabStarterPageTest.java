package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.compare.StarterFailure;
import dsqlsim.compare.StarterFile;
import dsqlsim.report.Browser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;

/** The form on the web UI's start page, in a real browser. */
@Tag("external")
class LabStarterPageTest {
    /** Keeps the request for a run waiting. */
    private static final String HOLD = """
            const send = fetch;
            window.fetch = (url, options) => url === 'api/run' ? new Promise(() => window.held = true) : send(url, options);
            """;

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

    /** A cluster in one region fails when it loses that region, so no further seed runs. */
    @Test
    void theKeyboardAloneWritesAScenarioAndRunsIt() {
        open(1280);
        element("starter-regions").sendKeys("eu-west-1");
        new Actions(driver)
                .sendKeys(Keys.TAB, Keys.HOME, Keys.TAB, Keys.TAB, "2", Keys.TAB, Keys.TAB, "10", Keys.TAB, "1")
                .sendKeys(Keys.ENTER)
                .perform();

        assertThat(browser.framedText("report", "header .badge")).isEqualTo("FAIL");
        assertThat(text())
                .isEqualTo(new StarterFile(List.of("eu-west-1"), "2/s", StarterFailure.REGION, "10s", "1s").text());
        assertThat(driver.switchTo().activeElement()).isEqualTo(element("run"));
        assertThat(browser.complaints()).isEmpty();

        driver.navigate().back();
        browser.until("!$('gallery').hidden");
        assertThat(element("starter-load").getDomProperty("value")).isEqualTo("2");
    }

    @Test
    void theSecondRegionFitsTheFirstUntilTheUserChoosesIt() {
        open(1280);
        Map.of("us-east-2", "us-east-1", "eu-west-1", "eu-.+", "ap-southeast-2", "")
                .forEach((first, second) -> {
                    choose("starter-regions", first);
                    assertThat(element("starter-second").getDomProperty("value"))
                            .matches(second)
                            .isNotEqualTo(first);
                });

        choose("starter-second", "us-west-2");
        choose("starter-regions", "eu-west-3");
        assertThat(element("starter-second").getDomProperty("value")).isEqualTo("us-west-2");
    }

    @Test
    @Tag("long")
    void aPhoneOffersEveryFailure() {
        open(390);
        assertThat((Long) driver.executeScript("return document.documentElement.scrollWidth"))
                .isLessThanOrEqualTo(390);
        assertThat(driver.findElements(By.cssSelector("#starter-failure option")))
                .extracting(each -> each.getDomProperty("value"))
                .isEqualTo(Stream.of(StarterFailure.values())
                        .map(StarterFailure::label)
                        .toList());
        driver.executeScript(HOLD);
        choose("starter-third", "us-west-2");
        for (StarterFailure failure : StarterFailure.values()) {
            choose("starter-failure", failure.label());
            driver.executeScript("window.held = false");
            element("starter-run").click();
            browser.until("held");
            List<String> regions = List.of("us-east-1", "us-east-2", "us-west-2");
            assertThat(text()).isEqualTo(new StarterFile(regions, "20/s", failure, "30s", "0s").text());
            driver.navigate().back();
            browser.until("!$('gallery').hidden");
        }
    }

    @Test
    @Tag("long")
    void anInvalidFieldGetsItsReasonAndTheFocus() {
        open(1280);
        choose("starter-second", "us-east-1");
        assertThat(problemOf("starter-regions")).startsWith("Regions: us-east-1 is given twice");

        choose("starter-second", "us-east-2");
        element("starter-load").sendKeys(Keys.chord(Keys.CONTROL, "a"), "20000000");
        assertThat(element("starter-problems").getText()).isEmpty();
        assertThat(problemOf("starter-load")).startsWith("Transactions per second: ");
        assertThat(element("bench").isDisplayed()).isFalse();
    }

    private static String problemOf(String field) {
        element("starter-run").click();
        browser.until("$('starter-problems').firstChild");
        assertThat(driver.switchTo().activeElement()).isEqualTo(element(field));
        return element("starter-problems").getText();
    }

    private static void open(int width) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", width < 500));
        driver.get("about:blank");
        browser.complaints();
        driver.get(server.address().toString());
        browser.until("!$('gallery').hidden");
    }

    private static void choose(String list, String value) {
        element(list).findElement(By.cssSelector("[value='" + value + "']")).click();
    }

    private static String text() {
        return element("scenario").getDomProperty("value");
    }

    private static WebElement element(String id) {
        return driver.findElement(By.id(id));
    }
}
