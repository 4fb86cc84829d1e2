package dsqlsim.lab;

import dsqlsim.report.Browser;
import dsqlsim.testing.OneSeed;
import java.util.Map;

/** States {@link OneSeed} for the runs that the web UI requests, so that they need no further seeds. */
public final class OneSeedPages {
    /** Changes only the requests for scenarios that have limits and no number of runs. The editor keeps its text. */
    private static final String SCRIPT = """
            {
              const once = file => /^(objectives|expect):/m.test(file?.text) && !/^(repeat|precision):/m.test(file.text)
                ? {...file, text: file.text + `%s`} : file;
              const changed = body => ({...once(body), previous: once(body.previous)});
              const runs = name => /(run|ranges|diff|compare)$/.test(name);
              const send = fetch;
              window.fetch = (url, options) =>
                send(url, runs(url) ? {...options, body: JSON.stringify(changed(JSON.parse(options.body)))} : options);
              const post = Worker.prototype.postMessage;
              Worker.prototype.postMessage = function (message) {
                post.call(this, runs(message.name) ? {...message, body: changed(message.body)} : message);
              };
            }
            """.formatted(OneSeed.scenario(""));

    private OneSeedPages() {}

    /** Applies to every page that the browser's current tab opens from now on. */
    public static void in(Browser browser) {
        browser.driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", SCRIPT));
    }
}
