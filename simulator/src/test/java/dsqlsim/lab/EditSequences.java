package dsqlsim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import dsqlsim.report.Browser;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;

/**
 * Applies random sequences of the web UI's controls, shortcuts and tabs. After each, the page's run, its link and its downloaded file have the same
 * fingerprint, and no edit is missing.
 */
public final class EditSequences {
    /** One small system in the forms that an edit must handle. Typing adds words after "notes". */
    private static final List<String> FORMS = List.of("""
            # notes
            dsqlsim: 1
            duration: 1s
            topology: {regions: [us-east-1], shards: 1, partitions: 1}
            workload:
              - {arrivals: 9/s, timeout: 1s, transactions: {writes: 1}}  # notes
            """, """
            dsqlsim: 1
            duration: 1s
            topology: {regions: [us-east-1], shards: 1, partitions: 1}
            network: {zone: 700us}
            settings:
              journal.persist: 2ms  # notes
            faults:
              # notes
              [{at: 500ms, for: 20ms,
                pause: {role: journal, zone: us-east-1c}}]
            workload: [{arrivals: 9/s, timeout: 1s, transactions: {writes: 1}}]""", """
            {"dsqlsim": 1, "question": "notes", "duration": "1s",
             "topology": {"regions": ["us-east-1"], "shards": 1, "partitions": 1},
             "settings": {"adjudicator.check-time": "40us"}, "faults": [],
             "workload": [{"arrivals": "9/s", "timeout": "1s", "transactions": {"writes": 1}}]}
            """, """
            dsqlsim: 1
            duration: 1s
            topology:
              architecture: dsql-single-region
              regions: [us-east-1]
              shards: 1
              partitions: 1
            workload:  # notes
              - region: us-east-1
                arrivals: 9/s
                timeout: 1s
                transactions: {writes: 1}
            """);

    /** A value at the end of its line, for which the editor has completions. */
    private static final Pattern COMPLETED = Pattern.compile("(?m)(region|architecture): [\\w-]+$");

    private static final List<String> PARAMETERS = List.of("journal.persist", "network.zone", "adjudicator.check-time");
    private static final int ACTIONS = 6;

    /** A slow user holds a button for this long. The page has time to apply the value that the press submits. */
    private static final Duration PRESS = Duration.ofMillis(400);

    private static final Duration DOWNLOAD_LIMIT = Duration.ofMinutes(2);

    /** More moves of the step slider than the changes of the address that Chromium accepts in ten seconds. */
    private static final int FLOOD = 210;

    /** Drawing a report takes longer than a whole sequence. The page gets no frames, and the test reads the file behind its download link. */
    private static final String WITHOUT_FRAMES = """
            document.createElement = name => Document.prototype.createElement.call(document, name === 'iframe' ? 'div' : name);
            const create = URL.createObjectURL;
            URL.createObjectURL = blob => {
              const address = create(blob);
              window[address] = blob;
              return address;
            };
            """;

    /**
     * While {@code intercept} is set, a simulating request gets that answer, or none for 'hold'. Cancel then always meets a running
     * request, and no sequence waits for an assessment.
     */
    private static final String INTERCEPT = """
            const intercepts = name => window.intercept && /(run|compare|assess|step)$/.test(name) && (window.intercepted = true);
            const send = fetch;
            window.fetch = (url, options) => !intercepts(url) ? send(url, options)
              : new Promise(reply => intercept === 'hold' || reply(new Response(JSON.stringify({answer: intercept}) + '\\n')));
            const post = Worker.prototype.postMessage;
            Worker.prototype.postMessage = function (message) {
              if (!intercepts(message.name)) post.call(this, message);
              else if (intercept !== 'hold') realSetTimeout(answer => this.onmessage({data: {id: message.id, answer}}), 0, intercept);
            };
            """;

    private static final String ASSESSMENT = """
            {name: 'a', status: {text: 'PASS', tone: 'good'}, answer: 'It passes.', options: [], alternatives: ['aurora-global'], report: '',
             cells: [{failure: 'zone', title: 'Zone lost', architecture: 'dsql', status: 'PASS', effect: 'back in 2 s', scenario: ''}]}
            """;

    /** The keys under which tabs say which draft they show. */
    private static final String MARKS = "Object.keys(localStorage).filter(key => key.startsWith('dsqlsim-tab-'))";

    private enum Control {
        TYPE_NOTE,
        TYPE_LOAD,
        TYPE_COMMENT,
        UNDO,
        REDO,
        CTRL_ENTER,
        CANCEL,
        SET,
        EMPTY_FIELD,
        RESET,
        RESTORE,
        STEP,
        INJECT,
        RELOAD,
        GO_BACK,
        REOPEN,
        SAME_NAME,
        EDIT_IN_SECOND_TAB,
        EDIT_BESIDE_SECOND_TAB,
        DROP_IN_SECOND_TAB,
        COPY,
        DOWNLOAD
    }

    /** A text of the editor, and the words that the user's edits have put into it, by what they edited. */
    private record Version(String text, Map<String, String> edits) {}

    private final Browser browser;
    private final ChromeDriver driver;
    private final String address;
    private final Path folder;
    private final SplittableRandom random;
    private final String name;
    private final Version original;
    private final Deque<Version> undoable = new ArrayDeque<>();

    /** The drafts of the open file that the user has left, by the {@link #counter} at which each was stored. */
    private final NavigableMap<Integer, Version> left = new TreeMap<>();

    /** The drafts of other files with the same name. */
    private final List<String> namesakes = new ArrayList<>();

    private Version current;
    private int currentStoredAt;

    /** The key in {@link #left} of the draft that this tab has reset and not yet restored; otherwise null. */
    private Integer resetAt;

    private String steppedText;
    private int counter;

    private EditSequences(Browser browser, String address, Path folder, long seed) {
        this.browser = browser;
        this.driver = browser.driver;
        this.address = address;
        this.folder = folder;
        random = new SplittableRandom(seed);
        original = new Version(Campaign.input("scenario.yaml", any(FORMS)), Map.of());
        current = original;
        name = "seed-" + seed + (original.text().startsWith("{") ? ".json" : ".yaml");
    }

    /** Checks the sequence of a seed on the web UI at an address. */
    public static void check(Browser browser, String address, Path folder, long seed) throws Exception {
        ChromeDriver driver = browser.driver;
        Path downloads = Files.createDirectories(folder.resolve("downloads"));
        driver.manage().window().setSize(new Dimension(1100, 700));
        driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", downloads.toString()));
        driver.executeCdpCommand(
                "Browser.grantPermissions",
                Map.of("permissions", List.of("clipboardReadWrite", "clipboardSanitizedWrite")));
        driver.executeCdpCommand("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
        Map<String, Object> script = prepareTab(driver);
        driver.get("about:blank");
        driver.get(address);
        browser.until("!$('gallery').hidden");
        browser.complaints();
        new EditSequences(browser, address, folder, seed).run();
        driver.executeCdpCommand("Page.removeScriptToEvaluateOnNewDocument", script);
        // If the page is older than ten seconds, the first flood only starts a new count.
        String last = "for (let i = 1; i <= " + 2 * FLOOD + "; i++) history.replaceState(null, '', '#' + i);";
        assertThat(driver.executeScript(last + " return location.hash"))
                .as("Chromium's limit on navigations is on")
                .isNotEqualTo("#" + 2 * FLOOD);
        driver.get("about:blank");
        driver.get(address);
    }

    private static Map<String, Object> prepareTab(ChromeDriver driver) {
        return driver.executeCdpCommand(
                "Page.addScriptToEvaluateOnNewDocument", Map.of("source", WITHOUT_FRAMES + INTERCEPT));
    }

    private void run() throws Exception {
        driver.executeScript("localStorage.clear()");
        openFile(original.text());
        List<Control> applied = new ArrayList<>();
        while (applied.size() < ACTIONS) {
            Control control = any(List.of(Control.values()));
            if (applies(control)) {
                applied.add(control);
                Campaign.running(name + " " + applied);
                apply(control);
                idle();
                assertThat(text()).as("%s after %s", name, applied).isEqualTo(current.text());
                assertThat(storedTexts())
                        .as("the drafts of %s after %s", name, applied)
                        .containsAll(drafts());
            }
        }
        click("run");
        idle();
        String fingerprint = fingerprint();
        String step = step();
        assertThat(fingerprint(download(), List.of())).as("the downloaded file").isEqualTo(fingerprint);
        List<String> overrides = PARAMETERS.stream()
                .filter(current.edits()::containsKey)
                .map(id -> id + "=" + current.edits().get(id))
                .toList();
        assertThat(fingerprint(text(), overrides)).as("with --set").isEqualTo(fingerprint);
        for (String id : PARAMETERS) {
            assertThat(value("value-" + id)).as(id).contains(current.edits().getOrDefault(id, ""));
        }
        String link = copy();
        everyDraftOpens();

        driver.executeScript("localStorage.clear()");
        driver.get(address + "?" + name + link); // A new query loads the page again.
        browser.until("$('state').textContent && $('cancel').hidden");
        assertThat(text()).as("the link").isEqualTo(current.text());
        assertThat(step()).as("the link's step").isEqualTo(step);
        assertThat(property("answered", "hidden"))
                .as("hiding the link's report")
                .isEqualTo("false");
        assertThat(fingerprint()).as("the link").isEqualTo(fingerprint);
        assertThat(browser.complaints()).isEmpty();
    }

    private boolean applies(Control control) {
        return switch (control) {
            case TYPE_COMMENT -> COMPLETED.matcher(current.text()).find();
            case UNDO, REDO -> !undoable.isEmpty();
            case RESET, REOPEN, EDIT_BESIDE_SECOND_TAB, DROP_IN_SECOND_TAB -> isEdited();
            case RESTORE -> !isEdited() && !left.isEmpty();
            default -> true;
        };
    }

    private void apply(Control control) throws Exception {
        switch (control) {
            case TYPE_NOTE -> typeNote();
            case TYPE_LOAD -> typeLoad();
            case UNDO -> {
                element("scenario").sendKeys(Keys.chord(Keys.CONTROL, "z"));
                current = undoable.pop();
                currentStoredAt = counter++;
            }
            case REDO -> {
                String redo = any(List.of(Keys.chord(Keys.CONTROL, "y"), Keys.chord(Keys.CONTROL, Keys.SHIFT, "z")));
                element("scenario").sendKeys(Keys.chord(Keys.CONTROL, "z"), redo);
                currentStoredAt = counter++;
            }
            case TYPE_COMMENT -> typeComment();
            case CTRL_ENTER -> runWithKeyboard();
            case CANCEL -> cancel();
            case SET -> set(true, () -> {});
            case EMPTY_FIELD -> emptyField();
            case RESET -> {
                browser.until("!$('reset').hidden");
                left.put(currentStoredAt, current);
                resetAt = currentStoredAt;
                show(original, () -> click("reset"));
            }
            case RESTORE -> {
                element("scenario").click();
                browser.until("$('reset').hidden && !$('restore').hidden");
                currentStoredAt = resetAt != null ? resetAt : left.lastKey();
                resetAt = null;
                show(left.remove(currentStoredAt), () -> click("restore"));
            }
            case STEP -> findStep();
            case INJECT -> inject();
            case RELOAD -> reopen(() -> driver.navigate().refresh());
            case GO_BACK -> {
                startPage();
                reopen(() -> driver.navigate().back());
            }
            case REOPEN -> {
                String draft = hash();
                startPage();
                List<WebElement> listed = driver.findElements(By.cssSelector("#drafts [href='" + draft + "']"));
                assertThat(listed).as("the draft on the start page").hasSize(1);
                reopen(listed.get(0)::click);
            }
            case SAME_NAME -> {
                openFile(original.text() + "\n# another file " + counter++ + "\n");
                typeAfter("notes", 0, " other");
                namesakes.add(text());
                driver.navigate().back();
                browser.until("!$('scenario').value.includes('another file')");
                reopen(() -> {});
            }
            case EDIT_IN_SECOND_TAB -> editInSecondTab();
            case EDIT_BESIDE_SECOND_TAB -> editBesideSecondTab();
            case DROP_IN_SECOND_TAB -> dropInSecondTab();
            case COPY -> rightAfterTyping(this::copy);
            case DOWNLOAD -> rightAfterTyping(this::download);
        }
    }

    // ---- edits

    private void typeNote() {
        String word = " n" + counter++ + "x";
        typeAfter("notes", 0, word);
        edited(word, word);
    }

    private void typeLoad() {
        String load = String.valueOf(3 + counter++ % 6);
        typeAfter("\\d(?=/s)", 1, load);
        edited("load", load + "/s");
    }

    /** The comment ends in the start of a value, which Enter must not complete. */
    private void typeComment() {
        typeAfter(COMPLETED.pattern(), 0, " #");
        browser.until("$('explained').textContent");
        String words = " c" + counter++ + " us";
        new Actions(driver).sendKeys(words).perform();
        if (random.nextBoolean()) {
            pressWithControl(Keys.SPACE);
        }
        new Actions(driver).sendKeys(Keys.ENTER).perform();
        edited(words, "#" + words + "\n");
        undoable.clear(); // The browser decides whether the line break is an undo step of its own.
    }

    /** Presses Ctrl-Enter right after typing into a field or the editor. The result must be that of the new text. */
    private void runWithKeyboard() throws InvalidScenario {
        if (random.nextBoolean()) {
            set(false, () -> pressWithControl(Keys.ENTER));
        } else {
            typeLoad();
            pressWithControl(Keys.ENTER);
            idle();
        }
        assertThat(fingerprint()).as("the run of Ctrl-Enter").isEqualTo(fingerprint(current.text(), List.of()));
    }

    private void pressWithControl(Keys key) {
        new Actions(driver)
                .keyDown(Keys.CONTROL)
                .sendKeys(key)
                .keyUp(Keys.CONTROL)
                .perform();
    }

    /** Cancels a job that starts beside a finished assessment. Every result must stay. */
    private void cancel() {
        driver.executeScript("window.intercept = " + ASSESSMENT);
        click("assess");
        idle();
        click("step");
        String before = results();
        driver.executeScript("window.intercept = 'hold'; window.intercepted = false");
        String job = any(List.of("run", "compare", "assess", "alternative", "find"));
        if (job.equals("alternative")) {
            driver.findElement(By.cssSelector("#alternative option:last-child")).click();
        } else {
            click(job);
        }
        browser.until("window.intercepted");
        if (job.equals("find") && random.nextBoolean()) {
            click("leave");
            steppedText = null;
        } else {
            click("cancel");
            assertThat(results()).as("the results after cancelling %s", job).isEqualTo(before);
        }
        assertThat(property("state", "textContent")).isEqualTo("Cancelled.");
        driver.executeScript("window.intercept = null");
        click("close-assessment");
    }

    private String results() {
        return property("results", "innerText") + property("document", "hidden") + value("alternative");
    }

    /** Types behind a random match, over its last characters. */
    private void typeAfter(String pattern, int replaced, String typed) {
        int end = any(Pattern.compile(pattern)
                .matcher(text())
                .results()
                .map(MatchResult::end)
                .toList());
        driver.executeScript(
                "arguments[0].focus(); arguments[0].setSelectionRange(arguments[1], arguments[2])",
                element("scenario"),
                end - replaced,
                end);
        new Actions(driver).sendKeys(typed).perform();
    }

    /** Types a value into a field. Without Enter, the next control takes the focus, and that submits the value. */
    private void set(boolean enter, Runnable next) {
        String id = any(PARAMETERS);
        String value = 101 + counter++ + "us";
        field(id).sendKeys(Keys.chord(Keys.CONTROL, "a"), value, enter ? Keys.ENTER : "");
        next.run();
        browser.until("$('state').textContent && $('cancel').hidden");
        edited(id, value);
    }

    private void emptyField() throws InvalidScenario {
        String id = any(PARAMETERS);
        field(id).sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE, Keys.ENTER);
        browser.until("$('state').textContent && $('cancel').hidden");
        edited(id, null);
        Scenario opened = ScenarioReader.read(name, original.text(), List.of());
        boolean inNetwork = id.equals("network.zone") && original.text().contains("700us");
        assertThat(value("value-" + id))
                .as("the emptied field")
                .isEqualTo(inNetwork ? "700us" : opened.settings().text(id));
    }

    /** Returns the field of a parameter, and clears the status that the next run sets. */
    private WebElement field(String id) {
        if (driver.findElements(By.id("value-" + id)).isEmpty()) {
            click("run");
            idle();
        }
        driver.executeScript(
                "document.getElementById('more').open = true; arguments[0].textContent = ''", element("state"));
        return element("value-" + id);
    }

    private void findStep() {
        click("step");
        browser.until("$('breakpoint').options.length");
        click("find");
        idle();
        if (property("steps-state", "textContent").isEmpty()) {
            steppedText = current.text();
            driver.executeScript("""
                    const [slider, moves] = arguments;
                    for (let i = moves; i > 0; i--) {
                      slider.value = i % (+slider.max + 1);
                      slider.dispatchEvent(new Event('input'));
                    }
                    """, element("position"), random.nextInt(4) == 0 ? FLOOD : random.nextInt(3));
        }
    }

    private void inject() {
        if (steppedText != null && !steppedText.equals(current.text())) {
            assertThat(element("pull").isEnabled())
                    .as("injecting into old steps")
                    .isFalse();
        }
        if (!current.text().equals(steppedText)) {
            findStep();
        }
        any(driver.findElements(By.cssSelector("#plug option"))).click();
        String fault = "unplugged-" + (faults(current.text()) + 1);
        driver.executeScript(
                "arguments[0].textContent = ''; arguments[1].scrollIntoView()",
                element("steps-state"),
                element("pull"));
        Actions mouse = new Actions(driver).moveToElement(element("pull"));
        (random.nextBoolean() ? mouse.doubleClick() : mouse.click()).perform();
        browser.until("/^(?!These steps)./.test($('steps-state').textContent) && $('cancel').hidden");
        if (text().equals(current.text())) {
            assertThat(property("steps-state", "textContent")).contains("not added", "already has it");
            return;
        }
        assertThat(faults(text())).as("injected faults").isEqualTo(faults(current.text()) + 1);
        edited(fault, fault);
        steppedText = current.text();
    }

    private static long faults(String text) {
        return Pattern.compile("unplugged-").matcher(text).results().count();
    }

    /** Records the page's text after an edit. It must have every edit so far. Null words undo the edit of a key. */
    private void edited(String key, String words) {
        Map<String, String> edits = new HashMap<>(current.edits());
        edits.compute(key, (same, old) -> words);
        String text = text();
        edits.values().forEach(each -> assertThat(text).as("the edits").contains(each));
        if (!text.equals(current.text())) {
            undoable.push(current);
        }
        current = new Version(text, edits);
        currentStoredAt = counter++;
    }

    // ---- two tabs

    /** The first tab is left alone, and its text must stay stored. */
    private void editInSecondTab() {
        String first = openSecondTab();
        if (random.nextBoolean()) {
            typeAfter("notes", 0, " tab" + counter++);
            left.put(counter++, new Version(text(), current.edits()));
        } else {
            paste(original.text().replace("notes", "notes pasted" + counter++));
            left.put(counter++, new Version(text(), Map.of()));
        }
        closeSecondTab(first);
    }

    /** The second tab is left alone, and its text must stay stored after it has closed. */
    private void editBesideSecondTab() {
        String first = openSecondTab();
        String second = driver.getWindowHandle();
        driver.switchTo().window(first);
        left.put(currentStoredAt, current);
        typeNote();
        driver.switchTo().window(second);
        closeSecondTab(first);
    }

    /** The second tab returns to the original text, or discards the draft that the first tab shows. */
    private void dropInSecondTab() {
        String draft = hash();
        String first = openSecondTab();
        if (random.nextBoolean()) {
            paste(original.text());
            closeSecondTab(first);
            return;
        }
        startPage();
        driver.executeScript("window.confirm = () => true");
        driver.findElement(By.cssSelector("#drafts li:has([href='" + draft + "']) button"))
                .click();
        closeSecondTab(first);
        browser.until("location.hash !== '" + draft + "'");
        currentStoredAt = counter++;
    }

    /** Opens the current address in a new tab, and returns the handle of the first tab. */
    private String openSecondTab() {
        String first = driver.getWindowHandle();
        String url = driver.getCurrentUrl();
        driver.executeScript("window.earlierMarks = " + MARKS);
        driver.switchTo().newWindow(WindowType.TAB);
        prepareTab(driver);
        driver.get(url);
        browser.until("$('scenario').value");
        assertThat(text()).as("the second tab").isEqualTo(current.text());
        return first;
    }

    /** A tab that is closed while it is busy gets no 'pagehide' event, and leaves its mark. That would add a draft at the next edit. */
    private void closeSecondTab(String first) {
        driver.close();
        driver.switchTo().window(first);
        driver.executeScript(
                "for (const key of " + MARKS + ") if (!earlierMarks.includes(key)) localStorage.removeItem(key)");
    }

    private void paste(String text) {
        driver.executeScript("arguments[0].focus(); arguments[0].select()", element("scenario"));
        driver.executeCdpCommand("Input.insertText", Map.of("text", text));
    }

    // ---- navigation

    private void openFile(String text) throws IOException {
        element("file").sendKeys(Files.writeString(folder.resolve(name), text).toString());
        browser.until(
                "$('group').textContent === 'File: " + name + "' && $('scenario').value.length === " + text.length());
    }

    private void startPage() {
        click("questions");
        browser.until("!$('gallery').hidden");
    }

    private void show(Version version, Runnable action) {
        action.run();
        current = version;
        undoable.clear();
    }

    private void reopen(Runnable action) {
        show(current, action);
        browser.until("!$('bench').hidden");
        steppedText = null;
    }

    private List<String> storedTexts() {
        List<?> texts = (List<?>) driver.executeScript(
                "return import('./drafts.js').then(({allDrafts}) => allDrafts().map(each => each.text))");
        return texts.stream().map(String::valueOf).toList();
    }

    /** Returns the texts that must be stored. */
    private List<String> drafts() {
        List<String> expected = new ArrayList<>(namesakes);
        left.values().forEach(each -> expected.add(each.text()));
        if (isEdited()) {
            expected.add(current.text());
        }
        return expected;
    }

    private void everyDraftOpens() {
        startPage();
        Object drafts = driver.executeScript("""
                return (async () => {
                  const texts = [];
                  for (const {hash} of [...document.querySelectorAll('#drafts a')]) {
                    document.getElementById('bench').hidden = true;
                    location.hash = hash;
                    while (document.getElementById('bench').hidden) await new Promise(next => setTimeout(next, 5));
                    texts.push(document.getElementById('scenario').value);
                    document.getElementById('cancel').click();
                  }
                  return texts;
                })()
                """);
        assertThat(((List<?>) drafts).stream().map(String::valueOf))
                .as("the drafts on the start page")
                .containsExactlyInAnyOrderElementsOf(drafts());
    }

    // ---- what leaves the page

    private interface Export {
        String take() throws Exception;
    }

    /** Checks an export, which sometimes takes the focus from a field that the user has just changed. */
    private void rightAfterTyping(Export export) throws Exception {
        if (random.nextBoolean()) {
            export.take();
            return;
        }
        set(false, () -> {
            try {
                export.take();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    /** Returns the fragment of the copied link. */
    private String copy() {
        driver.executeScript("return navigator.clipboard.writeText('-')");
        click("share");
        browser.until("await navigator.clipboard.readText() !== '-'");
        String link = (String) driver.executeScript("return navigator.clipboard.readText()");
        String fragment = link.substring(link.indexOf('#'));
        Object linked = driver.executeScript(
                "return import('./link.js').then(({unpack}) => unpack(arguments[0].slice(1))).then(({text}) => text)",
                fragment);
        assertThat(linked).as("the copied link").isEqualTo(text());
        return fragment;
    }

    private String download() throws IOException, InterruptedException {
        click("save-scenario");
        File downloads = folder.resolve("downloads").toFile();
        File[] saved;
        Stopwatch waited = Stopwatch.createStarted();
        do {
            assertThat(waited.elapsed()).as("the wait for the download").isLessThan(DOWNLOAD_LIMIT);
            Thread.sleep(20);
            saved = downloads.listFiles(each -> each.getName().matches("seed.*\\.(yaml|json)") && each.length() > 0);
        } while (saved.length == 0);
        String file = Files.readString(saved[0].toPath());
        Files.delete(saved[0].toPath());
        assertThat(file).as("the downloaded file").isEqualTo(text());
        return file;
    }

    private String fingerprint() {
        assertThat(property("state", "textContent")).isEqualTo("Done.");
        assertThat(property("stale", "hidden")).isEqualTo("true");
        return (String) driver.executeScript(
                "return window[arguments[0].href].text().then(page => /fingerprint\\W+([0-9a-f]{16})/.exec(page)[1])",
                element("save-report"));
    }

    private String fingerprint(String text, List<String> overrides) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read(name, text, overrides);
        return Runs.run(scenario, scenario.topology().design(), scenario.seed(), Options.STANDARD)
                .run()
                .fingerprint();
    }

    /** Returns the time and the events of the current step; empty without steps of the current text. */
    private String step() {
        return (String) driver.executeScript("""
                const $ = id => document.getElementById(id);
                const none = $('stopped').hidden || $('pull').disabled;
                return none ? '' : $('moment').textContent.replace(/.*? at /, '') + $('happened').textContent;
                """);
    }

    // ---- the page

    private boolean isEdited() {
        return !current.text().equals(original.text());
    }

    private void idle() {
        browser.until("$('cancel').hidden");
    }

    private String hash() {
        return (String) driver.executeScript("return location.hash");
    }

    private String text() {
        return value("scenario");
    }

    private String value(String id) {
        return property(id, "value");
    }

    private String property(String id, String key) {
        return (String)
                driver.executeScript("return String(document.getElementById(arguments[0])[arguments[1]])", id, key);
    }

    /** Clicks with the mouse, as WebDriver does, but without its many round trips to the page. */
    private void click(String id) {
        List<?> point = (List<?>) driver.executeScript("""
                const target = document.getElementById(arguments[0]);
                target.scrollIntoView({block: 'nearest'});
                const {x, y, width, height} = target.getBoundingClientRect();
                const middle = [x + width / 2, y + height / 2];
                return target.contains(document.elementFromPoint(...middle)) ? middle : null;
                """, id);
        assertThat(point).as("the visible middle of %s", id).isNotNull();
        boolean typed = (Boolean) driver.executeScript("return document.activeElement.id.startsWith('value-')");
        for (String type : List.of("mousePressed", "mouseReleased")) {
            if (typed && type.equals("mouseReleased")) {
                Uninterruptibles.sleepUninterruptibly(PRESS);
            }
            driver.executeCdpCommand(
                    "Input.dispatchMouseEvent",
                    Map.of("type", type, "x", point.get(0), "y", point.get(1), "button", "left", "clickCount", 1));
        }
    }

    private WebElement element(String id) {
        return (WebElement) driver.executeScript("return document.getElementById(arguments[0])", id);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
