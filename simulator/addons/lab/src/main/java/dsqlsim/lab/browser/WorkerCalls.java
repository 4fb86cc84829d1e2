package dsqlsim.lab.browser;

import dsqlsim.lab.LabAssessment;
import dsqlsim.lab.LabEngine;
import dsqlsim.lab.RunListener;
import dsqlsim.lab.StarterForm;
import dsqlsim.parallel.Tasks;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSArrayReader;
import org.teavm.jso.core.JSString;

/** {@link LabEngine} for {@code worker.js}, which names the methods as they are named there. */
public final class WorkerCalls {
    private WorkerCalls() {}

    /** A function of the worker that is told the share of a run that is done. */
    @JSFunctor
    public interface ProgressCallback extends JSObject {
        void tell(double share);
    }

    /** A function of the worker that receives a partial result as JSON. */
    @JSFunctor
    public interface EventCallback extends JSObject {
        void send(String event);
    }

    /** Nothing happens before the first call. */
    public static void main(String[] arguments) {}

    @JSExport
    public static String gallery() {
        return LabEngine.gallery();
    }

    @JSExport
    public static String check(String path, String text, String original) {
        return LabEngine.check(path, text, original);
    }

    @JSExport
    public static String run(String path, String text, ProgressCallback progress, EventCallback events)
            throws InvalidScenario, InterruptedException {
        return LabEngine.run(path, text, Tasks.IN_TURN, listener(progress, events));
    }

    @JSExport
    public static String ranges(String path, String text, ProgressCallback progress, EventCallback events)
            throws InvalidScenario, InterruptedException {
        return LabEngine.ranges(path, text, Tasks.IN_TURN, listener(progress, events));
    }

    @JSExport
    public static String diff(
            String previousPath, String previousText, String path, String text, ProgressCallback progress)
            throws InvalidScenario, InterruptedException {
        return LabEngine.diff(
                ScenarioReader.read(previousPath, previousText, List.of()),
                ScenarioReader.read(path, text, List.of()),
                progress::tell);
    }

    @JSExport
    public static String compare(String path, String text, ProgressCallback progress)
            throws InvalidScenario, InterruptedException {
        return LabEngine.compare(path, text, Tasks.IN_TURN, progress::tell);
    }

    @JSExport
    public static String assess(
            String path, String text, String alternative, String until, ProgressCallback progress, EventCallback events)
            throws InvalidScenario {
        return new LabAssessment(path, text, alternative, until, progress::tell, events::send).run();
    }

    @JSExport
    public static String step(
            String path,
            String text,
            String breakpoint,
            double event,
            String transaction,
            boolean every,
            ProgressCallback progress)
            throws InvalidScenario {
        return LabEngine.step(path, text, breakpoint, event, transaction, every, progress::tell);
    }

    @JSExport
    public static String breakpoints() {
        return LabEngine.breakpoints();
    }

    @JSExport
    public static String override(String path, String text, JSArrayReader<JSString> overrides) {
        return LabEngine.override(path, text, list(overrides));
    }

    @JSExport
    public static String set(String path, String text, String id, String value, String original) {
        return LabEngine.set(path, text, id, value, original);
    }

    @JSExport
    public static String pull(String path, String text, String fault, double nanos) {
        return LabEngine.pull(path, text, fault, nanos);
    }

    @JSExport
    public static String starter(JSArrayReader<JSString> regions, String load, String failure, String rto, String rpo) {
        return StarterForm.submit(list(regions), load, failure, rto, rpo);
    }

    @JSExport
    public static String model() {
        return LabEngine.model();
    }

    @JSExport
    public static String schema() {
        return LabEngine.schema();
    }

    @JSExport
    public static String regions() {
        return LabEngine.regions();
    }

    private static RunListener listener(ProgressCallback progress, EventCallback events) {
        return new RunListener() {
            @Override
            public void accept(double share) {
                progress.tell(share);
            }

            @Override
            public void event(String json) {
                events.send(json);
            }
        };
    }

    private static List<String> list(JSArrayReader<JSString> texts) {
        List<String> all = new ArrayList<>();
        for (int i = 0; i < texts.getLength(); i++) {
            all.add(texts.get(i).stringValue());
        }
        return all;
    }
}
