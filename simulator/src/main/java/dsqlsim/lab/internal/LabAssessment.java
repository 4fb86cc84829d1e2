package dsqlsim.lab.internal;

import dsqlsim.architecture.Architecture;
import dsqlsim.assess.internal.AssessmentFiles;
import dsqlsim.assess.internal.AssessmentListener;
import dsqlsim.assess.internal.AssessmentRequest;
import dsqlsim.assess.internal.Assessor;
import dsqlsim.assess.internal.CellRun;
import dsqlsim.compare.Fit;
import dsqlsim.json.JsonArray;
import dsqlsim.json.JsonObject;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.Gist;
import dsqlsim.report.PassStatus;
import dsqlsim.run.Tasks;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioReader;
import dsqlsim.yaml.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;

/**
 * One assessment for the web UI. While it runs, it sends the events {@code {stage}} and {@code {cell}} as JSON. A cell is
 * {@code {failure, architecture, status, tone, effect, scenario}}, where {@code scenario} is a text that runs as it is.
 */
public final class LabAssessment implements AssessmentListener {
    private final AssessmentRequest request;
    private final DoubleConsumer progress;
    private final Consumer<String> events;
    private String currentStage = "";

    /**
     * Reads the scenario, and checks that it can be assessed.
     *
     * @param alternative the name of a second architecture to assess, or empty
     */
    public LabAssessment(
            String path,
            String text,
            List<String> overrides,
            String alternative,
            DoubleConsumer progress,
            Consumer<String> events)
            throws InvalidScenario {
        Scenario scenario = ScenarioReader.read(path, text, overrides);
        List<Architecture> alternatives = new ArrayList<>(alternatives(scenario));
        alternatives.removeIf(each -> !each.name().equals(alternative));
        if (!alternative.isEmpty() && alternatives.isEmpty()) {
            throw refusal(path, alternative + " is not an alternative for this scenario");
        }
        this.request = new AssessmentRequest(
                scenario, scenario.seed(), alternatives, AssessmentRequest.AS_WRITTEN, AssessmentRequest.AS_WRITTEN);
        Optional<String> reason = request.refusal();
        if (reason.isPresent()) {
            throw refusal(path, reason.get());
        }
        this.progress = progress;
        this.events = events;
    }

    private static InvalidScenario refusal(String path, String reason) {
        return new InvalidScenario(List.of(new Problem(path, 0, 0, reason)));
    }

    private static List<Architecture> alternatives(Scenario scenario) {
        return Fit.all(scenario).stream()
                .filter(Fit::fits)
                .map(Fit::architecture)
                .filter(each -> !each.equals(scenario.topology().design()))
                .toList();
    }

    /** Returns the request, for a caller that runs it on several threads with this object as the listener. */
    public AssessmentRequest request() {
        return request;
    }

    /** Runs the assessment on this thread, and returns its {@link #answer}. */
    public String run() {
        return answer(new Assessor(request, CellRun::simulate, Tasks.IN_TURN, this).run());
    }

    @Override
    public void progress(double share, String stage) {
        if (!stage.equals(currentStage)) {
            currentStage = stage;
            events.accept(new JsonObject().with("stage", stage).toString());
        }
        progress.accept(share);
    }

    @Override
    public void cell(MatrixCell cell, String scenario) {
        events.accept(new JsonObject().with("cell", json(cell, scenario)).toString());
    }

    /**
     * Returns {@code {name, status: {label, tone}, answer, cells, remedied: {changes, cells, scenario}, alternatives, report}}.
     * {@code remedied} is left out if no change is recommended. The report is the page that {@code assess --html} writes.
     */
    public String answer(AssessmentFiles files) {
        AssessmentResult result = files.result();
        PassStatus status = PassStatus.of(result.own().verdict());
        JsonObject answer = new JsonObject()
                .with("name", result.scenario().name())
                .with("answer", Gist.of(result))
                .with("cells", json(result.cells(), files));
        answer.object("status")
                .with("label", status.label())
                .with("tone", status.tone().style());
        RecommendedChanges remedied = result.recommendation();
        if (remedied != null) {
            answer.object("remedied")
                    .with("changes", new JsonArray(remedied.changes()))
                    .with("cells", json(remedied.cells(), files))
                    .with("scenario", files.scenarios().get(remedied.scenario()));
        }
        List<String> alternatives = alternatives(request.scenario()).stream()
                .map(Architecture::name)
                .toList();
        return answer.with("alternatives", new JsonArray(alternatives))
                .with("report", AssessmentReport.html(result))
                .toString();
    }

    private static JsonArray json(List<MatrixCell> cells, AssessmentFiles files) {
        JsonArray all = new JsonArray();
        cells.forEach(each -> all.add(json(each, files.scenarios().get(each.scenario()))));
        return all;
    }

    private static JsonObject json(MatrixCell cell, String scenario) {
        PassStatus status = PassStatus.of(cell.verdict());
        return new JsonObject()
                .with("failure", cell.failure())
                .with("architecture", cell.architecture())
                .with("status", cell.verdict() == null ? "" : status.label())
                .with("tone", status.tone().style())
                .with("effect", Gist.of(cell))
                .with("scenario", scenario);
    }
}
