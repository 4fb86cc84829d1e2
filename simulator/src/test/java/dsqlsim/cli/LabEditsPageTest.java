package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.lab.EditSequences;
import dsqlsim.report.Browser;
import dsqlsim.run.conclude.ModelId;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;

/** The web UI loses no edit, and claims only what has happened. */
@Tag("external")
class LabEditsPageTest {
    private static final String TEXT = """
            dsqlsim: 1
            duration: 1s
            topology: {regions: [us-east-1], shards: 1, partitions: 1}
            workload: [{arrivals: 9/s, transactions: {writes: 1}}]
            """;

    /** Keeps requests for runs and assessments waiting, so that no test depends on the machine's speed. */
    private static final String HOLD = """
            const send = fetch;
            window.fetch = (url, options) => /run|assess/.test(url) ? new Promise(() => window.held = url) : send(url, options);
            """;

    /** Keeps the edit of a parameter in flight until the test calls {@code release()}. */
    private static final String HOLD_EDIT = """
            const pass = fetch;
            const released = new Promise(resolve => window.release = resolve);
            window.fetch = (url, options) => url === 'api/set' ? released.then(() => pass(url, options)) : pass(url, options);
            """;

    private static final String ASKS_BEFORE_CLOSING =
            "return !dispatchEvent(new Event('beforeunload', {cancelable: true}))";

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
    @Tag("long")
    @Searched(SearchArea.BROWSER)
    void theRunTheLinkAndTheFileAgreeAfterAnySequence(@TempDir Path folder) throws Exception {
        EditSequences.check(browser, server.address().toString(), folder, Campaign.firstSeed() + 1L);
    }

    @Test
    @Tag("long")
    void aLinkWithOverridesOpensWithThemInItsText() {
        startPage();
        follow("{overrides: ['journal.persist=3ms', 'faults+={at: 300ms, zone-outage: us-east-1a}'], shows: []}");
        assertThat(text()).startsWith(TEXT).contains("journal.persist: 3ms", "zone-outage: us-east-1a");

        follow("{overrides: ['seed=x']}");
        assertThat(text()).isEqualTo(TEXT);
        assertThat(element("notice").getText()).contains("without the link's overrides (seed=x)");
        assertThat(element("state").getText()).isEmpty();
        assertThat(element("cancel").isDisplayed()).isFalse();
    }

    @Test
    @Tag("long")
    void aRunThatALinkToAFileStartsHasATimeLimit() {
        startPage();
        driver.executeScript(
                HOLD
                        + "window.setTimeout = (work, ms) => realSetTimeout(work, ms === 60000 ? 0 : ms >= 20000 ? 3600000 : ms)");
        follow("{}");
        browser.until("$('cancel').hidden");
        assertThat(element("state").getText()).startsWith("Stopped after one minute");
    }

    @Test
    @Tag("long")
    void aLinkOpensAnAssessmentAndARunAsksBeforeEndingIt() {
        startPage();
        driver.executeScript(HOLD + "window.confirm = text => !(window.asked = text)");
        follow("{shows: ['assess'], until: 'matrix'}");
        browser.until("window.held === 'api/assess'");
        element("scenario").sendKeys(Keys.chord(Keys.CONTROL, Keys.ENTER));
        assertThat(driver.executeScript("return asked")).asString().contains("stops the assessment");
        assertThat(element("cancel").isDisplayed()).isTrue();

        driver.executeScript("navigator.clipboard.writeText = () => Promise.reject()");
        element("share").click();
        browser.until("!$('notice').hidden");
        assertThat(element("share").getText()).isEqualTo("Copy link");
        Object link = driver.executeScript(
                "return import('./link.js').then(({unpack}) => unpack(arguments[0].hash.slice(1))).then(each => each.shows + ' ' + each.until)",
                driver.findElement(By.cssSelector("#notice a")));
        assertThat(link).isEqualTo("assess matrix");
    }

    @Test
    @Tag("long")
    void aRefusedDraftIsReportedAndStaysUntilItIsDiscarded() {
        startPage();
        follow("{shows: []}");
        driver.executeScript(
                "Storage.prototype.setItem = () => { throw new Error('full'); }; window.confirm = () => true");
        element("scenario").sendKeys("# mine");
        assertThat(element("unstored").isDisplayed()).isTrue();

        element("questions").click();
        browser.until("!$('gallery').hidden");
        driver.findElement(By.cssSelector("#drafts button")).click();
        assertThat(element("drafts").isDisplayed()).isFalse();
        assertThat(element("unstored").isDisplayed()).isFalse();
        driver.navigate().back();
        browser.until("!$('notice').hidden");
        assertThat(element("notice").getText()).startsWith("This draft was discarded");
    }

    @Test
    @Tag("long")
    void anUnstoredDraftIsStoredWhenThereIsRoomAndKeepsTheVersionOfAnotherTab() {
        startPage();
        follow("{shows: []}");
        element("scenario").sendKeys("# first");
        driver.executeScript("window.setItem = Storage.prototype.setItem; Storage.prototype.setItem = null");
        element("scenario").sendKeys(" mine");
        driver.executeScript("""
                Storage.prototype.setItem = setItem;
                const key = 'dsqlsim-draft-' + location.hash.split('=')[1];
                localStorage[key] = localStorage[key].replace('# first', '# first theirs');
                dispatchEvent(new StorageEvent('storage', {key}));
                """);
        assertThat(element("unstored").isDisplayed()).isFalse();
        element("scenario").sendKeys("!");
        assertThat(stored()).contains("# first mine!", "# first theirs");
    }

    @Test
    @Tag("long")
    void aTabStoresItsTextAgainIfItsDraftWasReplaced() {
        startPage();
        follow("{shows: []}");
        element("scenario").sendKeys("# mine");
        driver.executeScript("""
                const key = 'dsqlsim-draft-' + location.hash.split('=')[1];
                localStorage[key] = localStorage[key].replace('# mine', '# theirs');
                dispatchEvent(new Event('pageshow'));
                """);
        driver.navigate().refresh();
        browser.until("$('scenario').value");
        assertThat(text()).isEqualTo(TEXT + "# mine");

        element("questions").click();
        browser.until("!$('gallery').hidden");
        assertThat(driver.findElements(By.cssSelector("#drafts code")))
                .extracting(WebElement::getText)
                .containsExactly("# mine", "# theirs");
    }

    @Test
    @Tag("long")
    void theMarkOfAClosedTabAddsOneDraftAndLosesNone() {
        startPage();
        follow("{shows: []}");
        element("scenario").sendKeys("# mine");
        driver.executeScript("localStorage['dsqlsim-tab-closed'] = location.hash.split('=')[1]");
        element("scenario").sendKeys(" too");

        element("questions").click();
        browser.until("!$('gallery').hidden");
        assertThat(driver.findElements(By.cssSelector("#drafts code")))
                .extracting(WebElement::getText)
                .containsExactly("# mine too", "# mine");
        assertThat(driver.executeScript("return localStorage.length"))
                .as("two drafts and the closed tab's mark")
                .isEqualTo(3L);
    }

    @Test
    @Tag("long")
    void theStatusAndTheHintFollowTheText() {
        startPage();
        driver.executeScript(HOLD);
        follow("{}");
        element("scenario").sendKeys("seed: x");
        assertThat(element("state").getText()).startsWith("The automatic run stopped");
        element("run").click();
        browser.until("$('cancel').hidden && $('explained').textContent");
        assertThat(element("state").getText()).startsWith("The scenario has errors");

        element("scenario").sendKeys(Keys.BACK_SPACE, "2");
        browser.until("!$('problems').firstChild");
        assertThat(element("state").getText()).isEmpty();
        follow("{name: 'other.yaml', shows: []}");
        assertThat(element("explained").getText()).isEmpty();
    }

    @Test
    @Tag("long")
    void aCompletionEndsWhenTheCursorLeavesItsWord() {
        startPage();
        follow("{shows: []}");
        element("scenario").sendKeys("seed: 1");
        browser.until("$('explained').textContent");
        new Actions(driver).sendKeys(" # note", Keys.ENTER, "warm").perform();
        assertThat(element("suggestions").isDisplayed()).isTrue();
        new Actions(driver).sendKeys(Keys.HOME, Keys.LEFT, Keys.ENTER).perform();
        assertThat(text()).isEqualTo(TEXT + "seed: 1 # note\n\nwarm");
    }

    @Test
    @Tag("long")
    void aValueThatIsBeingTypedStaysWithItsScenario() {
        startPage();
        follow("{name: 'first.yaml', shows: []}");
        follow("{name: 'second.yaml'}");
        typeValue("3ms");
        driver.navigate().back();
        browser.until("$('group').textContent.includes('first.yaml')");
        assertThat(text()).isEqualTo(TEXT);
        assertThat(stored()).contains("second.yaml", "journal.persist: 3ms").doesNotContain("first.yaml");
    }

    @Test
    @Tag("long")
    void theBrowserAsksBeforeClosingUntilAnEditIsStored() {
        startPage();
        follow("{}");
        driver.executeScript(HOLD_EDIT);
        typeValue("3ms");
        assertThat(driver.executeScript(ASKS_BEFORE_CLOSING)).isEqualTo(true);
        driver.executeScript("release()");
        browser.until("location.hash.startsWith('#draft=')");
        assertThat(driver.executeScript(ASKS_BEFORE_CLOSING)).isEqualTo(false);
    }

    @Test
    @Tag("long")
    void aTypedValueMovesNothingWhileAButtonIsHeld() {
        startPage();
        follow("{}");
        driver.executeScript("""
                window.setTimeout = (work, ms) => ms === 3000 || realSetTimeout(work, ms);
                const send = fetch;
                window.fetch = (url, options) => (window.edited ||= url === 'api/set', send(url, options));
                """);
        typeValue("3ms");
        new Actions(driver).clickAndHold(element("text-title")).perform();
        assertThat(driver.executeScript("return window.edited === true")).isEqualTo(false);
        new Actions(driver).release().perform();
        browser.until("$('scenario').value.includes('journal.persist: 3ms')");
    }

    @Test
    @Tag("long")
    void aButtonAfterATypedValueUsesItOrShowsWhyNot() {
        startPage();
        follow("{}");
        typeValue("soon");
        element("run").click();
        browser.until("$('cancel').hidden");
        assertThat(element("changes").getText()).contains("soon was not applied");
        typeValue("later" + Keys.chord(Keys.CONTROL, Keys.ENTER));
        browser.until("$('cancel').hidden");
        assertThat(element("state").getText()).startsWith("Nothing ran");

        driver.executeScript(HOLD + HOLD_EDIT);
        typeValue("3ms");
        element("assess").click();
        driver.executeScript("release()");
        browser.until("window.held");
        assertThat(driver.executeScript("return held")).isEqualTo("api/assess");
        assertThat(text()).contains("journal.persist: 3ms");
    }

    @Test
    @Tag("long")
    void aReportKeepsTheWordsOfItsScenario() {
        startPage();
        follow("{text: text + 'question: Should we use --ranges?'}");
        assertThat(browser.framedText("report", "body")).contains("Should we use --ranges?");
    }

    @Test
    @Tag("long")
    void allEventsKeepTheElapsedTimeAndASearchCanStartAgain() {
        startPage();
        follow("{shows: []}");
        element("step").click();
        String first = momentAfter("find");
        assertThat(momentAfter("find")).isNotEqualTo(first);
        assertThat(momentAfter("find-first")).isEqualTo(first);
        element("position").sendKeys(Keys.END);
        assertThat(momentAfter("back")).isEqualTo(momentAfter("every"));
    }

    @Test
    @Tag("long")
    void aStoppedServerIsNamed() throws IOException {
        try (LabServer own = new LabServer(0, new PrintWriter(Writer.nullWriter()))) {
            driver.get(own.address().toString());
            browser.until("!$('gallery').hidden");
            follow("{text: text.replace('1s', '3h')}");
            browser.until("$('progress').value > 0");
        }
        browser.until("$('cancel').hidden");
        assertThat(element("state").getText()).startsWith("The server is not running.");
        assertThat(driver.findElements(By.cssSelector("#breakpoint option"))).isNotEmpty();
    }

    @Test
    @Tag("long")
    void aReportNamesTheButtonInsteadOfTheOption() {
        startPage();
        String text = OneSeed.scenario("""
                dsqlsim: 1
                duration: 15s
                topology: {regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2, partitions: 1}
                workload: [{region: us-east-1, arrivals: 5/s, timeout: 2s, transactions: {writes: 1}}]
                faults: [{at: 2s, region-outage: us-east-2}]
                objectives: {region: {rto: 8s}}
                """);
        follow("{text: `" + text + "`, cell: 'UNKNOWN, 11.4 s'}");
        assertThat(browser.framedText("report", "body"))
                .contains("Estimate RTO range")
                .doesNotContain("--ranges");
        assertThat(element("ranges").isDisplayed()).isTrue();
        assertThat(element("cell").getText()).contains("cell: UNKNOWN, 11.4 s");
    }

    /** The typo is in the setting itself, so only the corrected text has its value. */
    @Test
    void anEmptiedFieldReturnsToTheSettingOfACorrectedFile() {
        startPage();
        follow("{text: text + 'settings:\\n  journal.persit: 6ms\\n', shows: []}");
        String corrected = text().replace("persit", "persist");
        driver.executeScript(
                "arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event('input'))",
                element("scenario"),
                corrected);
        element("run").click();
        typeValue("2ms" + Keys.ENTER);
        browser.until("$('scenario').value.includes('2ms')");

        driver.navigate().refresh();
        typeValue("" + Keys.DELETE + Keys.ENTER);
        browser.until("!$('scenario').value.includes('2ms')");
        assertThat(text()).isEqualTo(corrected);
    }

    @Test
    void twoTabsAreToldOfASplitAndEachRestoresItsOwnEdits() {
        startPage();
        follow("{shows: []}");
        element("scenario").sendKeys("# first");
        String first = driver.getWindowHandle();
        String address = driver.getCurrentUrl();
        driver.switchTo().newWindow(WindowType.TAB).get(address);
        browser.until("$('scenario').value");
        assertThat(element("split").isDisplayed()).isFalse();
        element("scenario").sendKeys(" second");
        assertThat(element("split").isDisplayed()).isTrue();
        driver.close();

        driver.switchTo().window(first);
        browser.until("!$('split').hidden && !$('reset').hidden");
        element("reset").click();
        browser.until("!$('restore').hidden");
        element("restore").click();
        browser.until("$('restore').hidden");
        assertThat(text()).isEqualTo(TEXT + "# first");
        assertThat(stored()).contains("# first second");
    }

    /** The server's real events arrive, but its answer waits until the test calls {@code release()}. */
    @Test
    @Tag("long")
    void furtherSeedsAreCountedBelowThePreliminaryOutcome() {
        startPage();
        driver.executeScript("""
                const send = fetch;
                const released = new Promise(resolve => window.release = resolve);
                window.fetch = async (url, options) => {
                  if (url !== 'api/run') return send(url, options);
                  const lines = (await (await send(url, options)).text()).split(/^/m);
                  return new Response(new ReadableStream({async pull(stream) {
                    if (lines.length === 1) await released;
                    stream.enqueue(new TextEncoder().encode(lines.shift() ?? ''));
                  }}, {highWaterMark: 0}));
                };
                """);
        follow("{text: text + 'expect: [latency.commit.p99 < 1s]'}");
        browser.until("!$('preliminary').hidden && /\\d\\d seeds so far/.test($('seeds').textContent)");
        assertThat(element("preliminary").getText())
                .contains("transactions succeeded")
                .doesNotContain("PASS");
        assertThat(element("progress").getDomAttribute("value")).isNull();
        driver.executeScript("release()");
        browser.until("$('cancel').hidden");
        assertThat(element("preliminary").isDisplayed()).isFalse();
    }

    @Test
    @Tag("long")
    void aSecondRunOfTheSameTextKeepsTheComparison() {
        startPage();
        follow("{}");
        typeValue("9ms" + Keys.ENTER);
        browser.until("!$('compared').hidden");
        String difference = element("difference").getText();

        driver.executeScript("document.getElementById('state').textContent = ''");
        element("run").click();
        browser.until("$('state').textContent === 'Done.'");
        assertThat(element("difference").getText()).isNotEmpty().isEqualTo(difference);
    }

    @Test
    @Tag("long")
    void completionOffersTheZonesOfTheListedRegions() {
        startPage();
        follow(
                "{text: text.replace('[us-east-1]', '{eu-west-1: {zones: 2}, eu-west-2: {}}, witness: eu-west-3'), shows: []}");
        element("scenario").sendKeys("faults: [{at: 1s, zone-outage: ");
        browser.until("$('explained').textContent");
        element("scenario").sendKeys(Keys.chord(Keys.CONTROL, Keys.SPACE));
        assertThat(driver.findElements(By.cssSelector("#suggestions li")))
                .extracting(each -> each.getDomProperty("textContent").substring(0, 10))
                .containsExactly("eu-west-1a", "eu-west-1b", "eu-west-2a", "eu-west-2b", "eu-west-2c");
    }

    @Test
    @Tag("long")
    void aStepNamesEachReceiverOnce() {
        startPage();
        follow("{text: text.replace('writes: 1', 'reads: 4, writes: 1, statements: 1'), shows: []}");
        element("step").click();
        momentAfter("find");
        assertThat(element("all-steps").getDomProperty("textContent"))
                .contains("(to storage")
                .doesNotContainPattern("(storage-[\\w.-]+), \\1");
    }

    /** Types into a parameter's field, without submitting the value. */
    private static void typeValue(String value) {
        browser.until("$('value-journal.persist') && $('cancel').hidden");
        driver.executeScript("document.getElementById('more').open = true");
        element("value-journal.persist").sendKeys(Keys.chord(Keys.CONTROL, "a"), value);
    }

    private static String stored() {
        return (String) driver.executeScript("return Object.values(localStorage).join()");
    }

    private static String momentAfter(String id) {
        element(id).click();
        browser.until("$('cancel').hidden");
        return element("moment").getText().replaceFirst(".*? at ", "");
    }

    private static void startPage() {
        driver.executeScript("if (location.host) localStorage.clear()");
        driver.get("about:blank");
        driver.get(server.address().toString());
        browser.until("!$('gallery').hidden");
    }

    /** Opens a link to {@link #TEXT} with further fields, which are a JavaScript object. */
    private static void follow(String fields) {
        driver.executeScript(
                "const {text, model} = arguments[0]; document.getElementById('bench').hidden = true;"
                        + " return import('./link.js').then(({pack}) => pack({name: 'mine.yaml', text, model, ..."
                        + fields
                        + "})).then(address => { location.hash = address; })",
                Map.of("text", TEXT, "model", ModelId.current()));
        browser.until("!$('bench').hidden");
    }

    private static String text() {
        return element("scenario").getDomProperty("value");
    }

    private static WebElement element(String id) {
        return driver.findElement(By.id(id));
    }
}
