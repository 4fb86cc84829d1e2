package dsqlsim.assess.matrix;

import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.evidence.CaseRunner;
import dsqlsim.evidence.FailureCase;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.FailureRun;
import dsqlsim.evidence.RunRequest;
import dsqlsim.kernel.Simulation.EventListener;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.run.Runs;
import dsqlsim.run.play.NormalScenario;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.YamlMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One simulation of an assessment. Its measurement depends only on these fields, so it can be stored, or made by another process.
 *
 * @param text a scenario with at most one failure. Its duration is that of the first try.
 * @param seed the seed of the run, which replaces that of the text
 * @param request the way in which it runs; the text always has the real load
 */
public record CellRun(String text, long seed, RunStyle style, RunRequest request)
        implements FailureCase<CellMeasurement> {
    static final String KEEP_ALIVE = "application.keep-alive";

    /** A longer keep-alive is followed in steps, within the budget of a run. */
    private static final double MAX_KEEP_ALIVE_SECONDS = 3_600;

    private static final int REMEMBERED_TEXTS = 32;

    /** A brief run without a failure suffices if it gives the abort rate of each type with aborts to within this width. */
    private static final double ABORT_INTERVAL = 0.01;
    /** The scenarios of the latest texts, the oldest first. Every replication of a target has the same text. */
    private static final Map<String, Scenario> PARSED = new LinkedHashMap<>();

    /** Creates a run of the scenario itself. */
    CellRun(String text, long seed, RunStyle style) {
        this(text, seed, style, RunRequest.verdict(ScaleModel.NONE));
    }

    @Override
    public String key() {
        return seed + " " + style + " " + request.key() + "\n" + text;
    }

    @Override
    public Class<CellMeasurement> detailType() {
        return CellMeasurement.class;
    }

    /** Simulates the scenario until the failure's outcome is known. */
    @Override
    public CellMeasurement simulate() {
        return simulate(null);
    }

    /** Does the same, and reports every event to a listener. The listener can end the simulation by throwing. */
    public CellMeasurement simulate(@Nullable EventListener listener) {
        Scenario scenario = read();
        if (scenario.faults().isEmpty()) {
            Scenario scaled = request.model().apply(scenario, request.fidelity());
            CellMeasurement brief = withoutFailure(scaled, seed, listener);
            if (brief.normal().types().stream().noneMatch(each -> each.failed() != null && each.failed() > 0)
                    && brief.normal().aborts().stream()
                            .filter(each -> each != null && each.rate() > 0)
                            .allMatch(each ->
                                    each.interval().get(1) - each.interval().get(0) < ABORT_INTERVAL)) {
                return brief;
            }
            Scenario normal = NormalScenario.of(scaled);
            return withoutFailure(normal, normal.seed(), listener);
        }
        Options options = FailureRun.checkedIfUnsafe(scenario).listening(listener);
        RunRequest asked =
                style == RunStyle.OPERATED && request.shortening() == null ? request.awaitingOperator() : request;
        FailureOutcome outcome = CaseRunner.simulate(scenario, seed, options, asked);
        // With some seeds, a random fault never occurs.
        return outcome.result().faults().stream()
                        .noneMatch(each ->
                                each.id().equals(scenario.faults().get(0).id()))
                ? MeasurementReader.withoutEffect(scenario, outcome.result())
                : new MeasurementReader(scenario, style, request.model().factor(request.fidelity()), outcome).read();
    }

    private static CellMeasurement withoutFailure(Scenario scenario, long itsSeed, @Nullable EventListener listener) {
        TransactionTally tally = new TransactionTally(scenario);
        Options options = Options.STANDARD.withoutChecks().observing(tally).listening(listener);
        RunResult result = Runs.run(scenario.exact(), scenario.topology().design(), itsSeed, options);
        return MeasurementReader.ofBaseline(result, tally);
    }

    /** Returns this run followed beyond its verdict. Its first try lasts for some seconds, or until its planned end. */
    CellRun followed(double seconds) {
        return lasting(Math.max(seconds, read().durationNanos() / 1e9)).as(request.followed());
    }

    /** Returns this run followed in the light form, with a first try that outlasts the users' connections. */
    CellRun pastKeepAlive(double seconds) {
        return lasting(seconds
                        + Math.min(MAX_KEEP_ALIVE_SECONDS, read().settings().nanos(KEEP_ALIVE) / 1e9))
                .as(request.followed().forLongWait());
    }

    CellRun lasting(double seconds) {
        return new CellRun(
                Document.editable(text)
                        .put("duration", (long) Math.ceil(seconds) + "s")
                        .toString(),
                seed,
                style,
                request);
    }

    CellRun as(RunRequest other) {
        return new CellRun(text, seed, style, other);
    }

    public Scenario read() {
        synchronized (PARSED) {
            Scenario scenario = PARSED.get(text);
            if (scenario == null) {
                scenario = parse();
                PARSED.put(text, scenario);
            }
            if (PARSED.size() > REMEMBERED_TEXTS) {
                PARSED.remove(PARSED.keySet().iterator().next());
            }
            return scenario;
        }
    }

    private Scenario parse() {
        try {
            return ScenarioReader.readPoint("cell.yaml", text, List.of());
        } catch (InvalidScenario e) {
            throw new IllegalStateException("the scenario of a cell is invalid: " + e.getMessage(), e);
        }
    }

    /** Returns the scenario with the duration at which {@code run} gives the same verdict. */
    String textOf(CellMeasurement measured, String question) {
        YamlMap file = Document.editable(text).put("seed", seed);
        if (measured.verdict() == null) {
            file.remove("objectives").remove("expect"); // A failure without an effect would leave them untested.
        } else if (measured.verdict() == Verdict.MET) {
            file.map("settings").put(Scenario.STUDY_SEED, "on");
        }
        return file.put("duration", (long) Math.ceil(measured.duration()) + "s")
                .putBefore("duration", "question", question)
                .toString();
    }
}
