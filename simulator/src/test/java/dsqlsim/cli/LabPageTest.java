package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.lab.OneSeedPages;
import dsqlsim.report.Browser;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/** The laboratory's page as people use it, in a real browser. */
@Tag("external")
class LabPageTest {
    private static final String SERIOUS = """
            const done = arguments[arguments.length - 1];
            axe.run(document, {iframes: false, resultTypes: ['violations']}).then(found => done(found.violations
              .filter(v => v.impact === 'serious' || v.impact === 'critical')
              .map(v => v.id + ': ' + v.nodes.slice(0, 3).map(n => n.html.slice(0, 120)).join(' | '))));
            """;

    /** A step of the course opens its scenario and does not run it. */
    private static final String WITHOUT_RUN = "#course-1";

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

    @BeforeEach
    void atADesk() {
        show(1280, "light");
    }

    @Test
    @Tag("long")
    void aQuestionIsChosenAndAnswered() throws IOException {
        open("");
        until("document.querySelector('#groups a')");
        accessible();
        driver.findElement(By.partialLinkText("The leader of one shard crashes"))
                .click();
        until("document.getElementById('gist').textContent && document.getElementById('cancel').hidden");
        assertThat(browser.framedText("report", "header")).contains("No data was lost");
        assertThat(driver.findElements(By.cssSelector("#sliders input"))).isNotEmpty();
        accessible();
        assertThat(browser.complaints()).isEmpty();

        driver.findElement(By.cssSelector("#sliders input")).sendKeys(Keys.END);
        until("!document.getElementById('compared').hidden");
        assertThat(driver.findElement(By.id("scenario")).getDomProperty("value"))
                .contains("adjudicator.lease: 10s");
        show(390, "dark");
        accessible();
        assertThat((Long) driver.executeScript("return document.documentElement.scrollWidth"))
                .isLessThanOrEqualTo(390);
    }

    @Test
    @Tag("long")
    void aShorterDetectionIsBetterThanThePreviousRun() {
        open("");
        until("!$('gallery').hidden");
        driver.findElement(By.linkText("Write your own scenario")).click();
        assertThat(browser.framedText("report", "header")).contains("were unavailable for 4.24 s (limit 30 s).");
        assertThat(driver.findElement(By.cssSelector("#sliders label")).getText())
                .isEqualTo("Region failure detection time");
        driver.findElement(By.cssSelector("#sliders input")).sendKeys(Keys.HOME);
        until("!document.getElementById('compared').hidden");
        driver.findElement(By.id("difference")).click();
        assertThat(browser.framedText("differences", "body")).contains("is better", "4.24 s", "2.27 s");
        driver.navigate().back();
        until("!document.getElementById('gallery').hidden");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tag("long")
    void aRunIsCancelledAndRunAgain() {
        open("");
        until("!$('gallery').hidden");
        // Results are held back, so that no run ends before a slow click.
        driver.executeScript("""
                const send = fetch;
                const held = new Promise(done => window.release = done);
                window.fetch = (url, options) => send(url, options).finally(() => url === 'api/run' && held);
                location.hash = 'region-isolation';
                """);
        until("!document.getElementById('cancel').hidden");
        button("Cancel").click();
        assertThat(driver.findElement(By.id("state")).getText()).isEqualTo("Cancelled.");
        assertThat(driver.findElement(By.id("answered")).isDisplayed()).isFalse();
        button("Run").click();
        assertThat(button("Cancel").isDisplayed()).isTrue();
        driver.executeScript("release()");
        until("document.getElementById('gist').textContent && document.getElementById('cancel').hidden");
        assertThat(browser.framedText("report", "header"))
                .contains("were unavailable for 4.34 s (limit 15 s).", "No data was lost.");
    }

    @Test
    @Tag("long")
    void aCauseWithoutAnAssumedWaitCanBeTested() throws IOException {
        open("#own");
        until("$('gist').textContent && $('cancel').hidden");
        driver.executeScript("document.getElementById('scenario').value = arguments[0]", """
                dsqlsim: 1
                duration: 25s
                topology: {architecture: dsql-single-region}
                workload: [{name: app, clients: {count: 9, think: 400ms}, transactions: {writes: 1}, timeout: 6s}]
                faults: [{at: 6s, zone-outage: us-east-1b}]
                """);
        button("Run").click();
        until("$('gist').textContent.includes('zone us-east-1b') && $('cancel').hidden");
        button("Estimate RTO range").click();
        until("$('ranges').hidden");
        assertThat(browser.framedText("report", "body")).contains("dead connections", "With workload.app.timeout = 3s");
    }

    @Test
    @Tag("long")
    void designsAreComparedAndRangesTold() throws IOException {
        open("#own");
        until("document.getElementById('gist').textContent && document.getElementById('cancel').hidden");
        button("Estimate RTO range").click();
        until("$('ranges').hidden");
        assertThat(browser.framedText("report", "body")).contains(" ranges from ");
        driver.executeScript("const editor = document.getElementById('scenario');"
                + " editor.value = editor.value.replaceAll('20/s', '5/s') + 'settings: {measure.pass-share: 75%}'");
        button("Compare architectures").click();
        until("!document.getElementById('designs').hidden");
        assertThat(browser.framedText("comparison", "main")).contains("dsql-multi-region", "aurora-global");
        assertThat(driver.findElement(By.linkText("Download comparison")).getDomAttribute("download"))
                .isEqualTo("own-comparison.html");
        accessible();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tag("long")
    void aRunIsWalkedThroughAndAPlugPulled() throws IOException {
        open("#own");
        until("document.getElementById('scenario').value");
        button("Step by step").click();
        until("document.getElementById('breakpoint').options.length");
        choose("a fault begins");
        button("Find next").click();
        until("document.getElementById('followed').textContent");
        accessible();
        String first = driver.findElement(By.id("moment")).getText();
        button("Forward").click();
        assertThat(driver.findElement(By.id("moment")).getText()).isNotEqualTo(first);
        button("Back").click();
        assertThat(driver.findElement(By.id("moment")).getText()).isEqualTo(first);
        choose("us-east-1 loses power");
        button("Inject fault").click();
        until("document.getElementById('steps-state').textContent.startsWith('Fault added')");
        assertThat(driver.findElement(By.id("moment")).getText()).startsWith(first.substring(0, first.indexOf(" of")));
        assertThat(driver.findElement(By.id("scenario")).getDomProperty("value"))
                .contains("region-outage: us-east-1");
        String link = editedLink();
        open("");
        driver.get(link);
        until("document.getElementById('followed').textContent");
        assertThat(driver.findElement(By.id("moment")).getText()).startsWith(first.substring(0, first.indexOf(" of")));
        show(390, "dark");
        accessible();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void aCommitIsFollowedFromTheFirstPage() {
        open("");
        until("document.querySelector('#groups a')");
        driver.findElement(By.partialLinkText("How does a commit work?")).click();
        until("document.getElementById('followed').textContent");
        assertThat(driver.findElement(By.id("happened")).getText()).contains("The client starts attempt 1.");
        assertThat(driver.findElements(By.cssSelector("#all-steps li"))).hasSizeLessThan(20);
        assertThat(driver.findElement(By.id("all-steps")).getDomProperty("textContent"))
                .containsOnlyOnce("sends COMMIT")
                .containsOnlyOnce("appends to the journal");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    @Tag("long")
    void aMistakeIsMarkedWhereItIs() {
        open(WITHOUT_RUN);
        until("document.getElementById('scenario').value");
        WebElement text = driver.findElement(By.cssSelector("[aria-label=Scenario]"));
        text.sendKeys(Keys.chord(Keys.CONTROL, Keys.HOME), "durration: 5s\n");
        until("$('problems').textContent.includes(`'durration'`)");
        assertThat(driver.findElement(By.cssSelector(".editor .wrong")).getText())
                .isEqualTo("1");
        assertThat(driver.findElement(By.id("problems")).getText())
                .contains("Line 1: unknown field 'durration'; did you mean 'duration'?");
        button("Reset").click();
        until("!document.querySelector('.editor .wrong')");
    }

    @Test
    @Tag("long")
    void theLanguageIsOfferedAndExplained() {
        open(WITHOUT_RUN);
        until("document.getElementById('scenario').value");
        WebElement text = driver.findElement(By.id("scenario"));
        text.sendKeys(Keys.chord(Keys.CONTROL, Keys.HOME));
        until("document.getElementById('explained').textContent.startsWith('dsqlsim: Version')");
        text.sendKeys("sto");
        until("!$('suggestions').hidden && $('suggestions').textContent.startsWith('stop')");
        assertThat(driver.findElement(By.cssSelector("[role=option][aria-selected=true]"))
                        .getText())
                .isEqualTo("stop\nEnds the run after a number of attempts.");
        text.sendKeys(Keys.ENTER, "{", Keys.chord(Keys.CONTROL, Keys.SPACE));
        until("document.getElementById('suggestions').textContent.startsWith('attempts')");
        text.sendKeys(Keys.ESCAPE);
        assertThat(text.getDomProperty("value")).startsWith("stop: {dsqlsim: 1\n");
        assertThat(driver.findElement(By.id("suggestions")).isDisplayed()).isFalse();
    }

    /** Wherever a field stands in a bundled scenario, the page finds it in the schema. */
    @Test
    @Tag("long")
    void everyFieldOfEveryScenarioIsFound() {
        open("");
        Object unknown = driver.executeAsyncScript("""
                const done = arguments[arguments.length - 1];
                Promise.all([import('/engine.js'), import('/language.js')]).then(async ([{ask}, {explanation}]) => {
                  const schema = await ask('schema');
                  const unknown = [];
                  for (const {name, text} of await ask('gallery')) {
                    for (const found of text.matchAll(/^ *(?:- )?([a-z-]+):(?= |$)/gm)) {
                      const at = found.index + found[0].length - 1;
                      const field = explanation(schema, text, at)?.name.split(' ').at(-1);
                      if (field !== found[1]) unknown.push(name + ': ' + found[0] + ', not ' + field);
                    }
                  }
                  done(unknown);
                });
                """);
        assertThat((List<?>) unknown).isEmpty();
    }

    @Test
    @Tag("long")
    void aLinkHoldsTheExperimentAndItsAnswerIsThere() {
        open("#own");
        until("document.getElementById('scenario').value");
        WebElement text = driver.findElement(By.id("scenario"));
        text.sendKeys(Keys.chord(Keys.CONTROL, Keys.HOME), "# <img src=x onerror=alert(1)> é\n");
        String link = editedLink();
        String written = text.getDomProperty("value");
        driver.get("about:blank");
        driver.get(link);
        until("document.getElementById('scenario').value");
        assertThat(driver.findElement(By.id("scenario")).getDomProperty("value"))
                .isEqualTo(written)
                .startsWith("# <img src=x onerror=alert(1)> é\n");
        until("document.getElementById('gist').textContent");
        assertThat(driver.findElements(By.tagName("img"))).isEmpty();
    }

    @Test
    void theLinksOfEachReleaseOpen(@TempDir Path folder) throws IOException {
        open("");
        until("!$('gallery').hidden");
        driver.executeScript("""
                const send = fetch;
                window.fetch = (url, options) => url === 'api/run' ? new Promise(() => {}) : send(url, options);
                """);
        for (String commit : StoredArchive.commits()) {
            Path release = StoredArchive.unpack(commit, folder.resolve(commit));
            if (!Files.exists(release.resolve("lab-link.txt"))) {
                continue;
            }
            String link = Files.readString(release.resolve("lab-link.txt")).strip();
            driver.executeScript("location.hash = arguments[0]", link.substring(link.indexOf('#')));
            until("!$('bench').hidden || !$('unreadable').hidden");
            assertThat(driver.findElement(By.id("scenario")).getDomProperty("value"))
                    .isEqualTo(Files.readString(release.resolve("scenario.yaml")));
            assertThat(driver.findElement(By.id("bench")).isDisplayed()).isTrue();
            driver.executeScript("location.hash = ''");
            until("!$('gallery').hidden");
        }
    }

    /** Whatever a link says, all that it can do is to be looked at, and to simulate. */
    @Test
    @Tag("long")
    void aHostileLinkDoesNothing() {
        for (String experiment : List.of(
                "name: '<img src=x onerror=alert(1)>', text: 'question: <img src=x onerror=alert(1)>'",
                "name: '../../../x', text: 'dsqlsim: 1\\n"
                        + "' + 'a: &a [b, b, b, b, b, b, b, b]\\n"
                        + "' + 'c: [*a, *a, *a]'.repeat(999)",
                "name: 'word', text: 'a'.repeat(9e5)",
                "name: 'spaces', text: 'question:' + ' '.repeat(9e5)",
                "name: 'lines', text: '\\n'.repeat(9e5)",
                "name: 'deep', text: '{a: ['.repeat(2e5)",
                "name: 'hot-key', overrides: [], look: {event: 'x', transaction: '<b>', every: {}}")) {
            open("");
            until("document.querySelector('#groups a')");
            driver.executeScript("window.setTimeout = realSetTimeout");
            double since = pageCpuSeconds();
            driver.executeAsyncScript(
                    "const done = arguments[0]; new Response(new Blob([JSON.stringify({overrides: ['seed=<b>'], "
                            + experiment
                            + "})]).stream().pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer()"
                            + ".then(bytes => { location.hash = '~' + btoa(String.fromCharCode(...new Uint8Array(bytes))); done(); })");
            until("$('cancel').hidden && ($('state').textContent || !$('notice').hidden || !$('unreadable').hidden)");
            assertThat(pageCpuSeconds() - since).as(experiment).isLessThan(40);
            assertThat(driver.findElements(By.cssSelector("img, #bench b:not(summary b, .place > b), main script")))
                    .isEmpty();
            assertThat(driver.findElement(By.id("cancel")).isDisplayed()).isFalse();
            assertThat(browser.complaints()).isEmpty();
        }
    }

    /** Reports have scripts; in a frame with rights, which another site could make, they would have this page's. */
    @Test
    @Tag("long")
    void aReportIsShownOnlyWhereItHasNoRights() {
        open("frame.html");
        driver.executeScript("postMessage('<title>written</title>', '*')");
        driver.executeAsyncScript("setTimeout(arguments[0], 300)");
        assertThat(driver.getTitle()).isEqualTo("Report");
    }

    @Test
    @Tag("long")
    void aStepOfTheCourseAsksFirst() throws IOException {
        open("");
        until("document.querySelector('#groups a')");
        driver.findElement(By.partialLinkText("New to quorums?")).click();
        until("document.getElementById('scenario').value && document.querySelector('[name=prediction]')");
        accessible();
        driver.findElement(By.xpath("//label[normalize-space()='Nothing']")).click();
        button("Run").click();
        until("!document.getElementById('lesson').hidden");
        assertThat(driver.findElement(By.id("lesson-answer")).getText())
                .startsWith("Correct. Answer: Nothing. An order is committed when two of the three");
        driver.findElement(By.linkText("Next step")).click();
        until("document.getElementById('question').textContent.startsWith('Now two of the three')");
        assertThat(driver.getCurrentUrl()).endsWith("#course-2");
    }

    @Test
    @Tag("long")
    void aDamagedLinkIsSaidToBeOne() {
        for (String damaged : List.of("#~7VbBbtNAE", "#no-such-question")) {
            open(damaged);
            until("document.querySelector('#groups a') && !document.getElementById('gallery').hidden");
            assertThat(driver.findElement(By.id("unreadable")).getText()).startsWith("This link cannot be read");
        }
        open("");
        until("document.querySelector('#groups a') && !document.getElementById('gallery').hidden");
        assertThat(driver.findElement(By.id("unreadable")).isDisplayed()).isFalse();
    }

    @Test
    @Tag("long")
    void theLinkToTheContentStaysWhereOneIs() {
        open(WITHOUT_RUN);
        until("document.getElementById('scenario').value");
        driver.executeScript("document.querySelector('.skip').click()");
        until("document.activeElement === $('main')");
        assertThat(driver.getCurrentUrl()).endsWith(WITHOUT_RUN);
        assertThat(driver.findElement(By.id("scenario")).isDisplayed()).isTrue();
    }

    private static void open(String part) {
        driver.executeScript("if (location.host) localStorage.clear()");
        driver.get("about:blank");
        browser.complaints();
        driver.get(server.address() + part);
    }

    private static WebElement button(String name) {
        return driver.findElement(By.xpath("//button[normalize-space()='" + name + "']"));
    }

    private static void choose(String option) {
        driver.findElement(By.xpath("//option[normalize-space()='" + option + "']"))
                .click();
    }

    private static void until(String condition) {
        browser.until(condition);
    }

    private static String editedLink() {
        driver.executeScript("navigator.clipboard.writeText = async link => window.copied = link");
        button("Copy link").click();
        until("window.copied");
        return (String) driver.executeScript("return copied");
    }

    /** Returns the CPU time of the page's thread, which does not depend on the machine's load. */
    private static double pageCpuSeconds() {
        driver.executeCdpCommand("Performance.enable", Map.of());
        List<?> metrics = (List<?>)
                driver.executeCdpCommand("Performance.getMetrics", Map.of()).get("metrics");
        return metrics.stream()
                .map(each -> (Map<?, ?>) each)
                .filter(each -> each.get("name").equals("ThreadTime"))
                .mapToDouble(each -> ((Number) each.get("value")).doubleValue())
                .findFirst()
                .orElseThrow();
    }

    private static void show(int width, String scheme) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", width < 500));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Nothing on the page as it is keeps anybody out. */
    private static void accessible() throws IOException {
        if (Boolean.TRUE.equals(driver.executeScript("return !window.axe"))) {
            try (InputStream axe = LabPageTest.class.getResourceAsStream("/axe.min.js")) {
                driver.executeScript(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        assertThat((List<?>) driver.executeAsyncScript(SERIOUS)).isEmpty();
    }
}
