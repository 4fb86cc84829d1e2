package dsqlsim.assess;

import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.assess.matrix.CellScenario;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.FailureTarget;
import dsqlsim.assess.matrix.FailureTarget.RunStyle;
import dsqlsim.assess.matrix.MeasurementReader;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.SystemTarget;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.matrix.TargetWriter;
import dsqlsim.assess.remedy.FindingCause;
import dsqlsim.evidence.CaseRunner;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.RunRequest;
import dsqlsim.fault.Fault;
import dsqlsim.refit.FileFault;
import dsqlsim.report.RunShare;
import dsqlsim.run.drive.ScenarioTimers;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.YamlMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** One failure of a system, with the operator and the objective that an assessment gives it. {@code explore} varies it. */
public final class FailureCell {
    private final SystemFile system;
    private final FailureRow row;
    private final FailureTarget target;

    private FailureCell(SystemFile system, FailureRow row, FailureTarget target) {
        this.system = system;
        this.row = row;
        this.target = target;
    }

    /** Returns each target of each row of a system's assessment. */
    public static List<FailureCell> standard(Scenario scenario) {
        SystemFile system = SystemFile.of(AssessmentRequest.of(scenario));
        return system.failures().stream()
                .flatMap(row -> row.targets().stream().map(each -> new FailureCell(system, row, each)))
                .toList();
    }

    /** Returns the rows in which an assessment tests the faults of a scenario. A suffix distinguishes one from a standard row. */
    public static List<String> rowsOfOwnFaults(Scenario scenario) {
        List<String> known = standard(scenario).stream().map(FailureCell::kind).toList();
        return FileFault.of(scenario).stream()
                .map(each -> each.fault().id())
                .map(id -> known.contains(id + "-in-file") ? id + "-in-file" : id)
                .toList();
    }

    /** Returns another fault of the same system. With {@code sameResponse}, the operator acts as after this failure. */
    public FailureCell with(String kind, String label, Map<String, Object> fields, boolean sameResponse) {
        TargetWriter writer = new TargetWriter(system);
        YamlMap written = writer.fault(kind, "for", null);
        fields.forEach(written::put);
        Fault fault = writer.parsed(written);
        boolean operated = sameResponse && target.style() == RunStyle.OPERATED;
        // A run with a repeating fault is not extended, so it must include the actions of alarms.
        long repeats = fault.everyNanos() == 0
                ? 0
                : fault.count() * fault.everyNanos() + ScenarioTimers.reactionNanos(system.scenario());
        FailureTarget other = new FailureTarget(
                label,
                operated ? RunStyle.OPERATED : RunStyle.AUTOMATIC,
                writer.atNanos,
                operated ? target.lastEventNanos() : writer.atNanos + repeats,
                fault,
                List.of(written),
                operated ? target.operations() : List.of());
        boolean applies = (!sameResponse || row.applies())
                && !ShortRun.cannotAffect(fault, system.scenario(), system.architecture());
        Objective objective = system.scenario()
                .objectiveOf(fault)
                .filter(each -> each.rtoNanos() >= 0 || each.rpoNanos() >= 0)
                .map(this::relaxed)
                .orElse(null);
        return new FailureCell(
                system, new FailureRow(kind, fault.disruption(), objective, applies, List.of(other)), other);
    }

    /** A variant gets the longer limits that the user allows its row. Shorter limits are a promise about that row alone. */
    private Objective relaxed(Objective type) {
        Objective own = row.objective();
        if (own == null || own.disruption() != type.disruption()) {
            return type;
        }
        long rto = type.rtoNanos() < 0 ? -1 : Math.max(type.rtoNanos(), own.rtoNanos());
        long rpo = type.rpoNanos() < 0 ? -1 : Math.max(type.rpoNanos(), own.rpoNanos());
        return new Objective(type.disruption(), rto, rpo, type.withinNanos(), type.servedShare());
    }

    /** Returns true if a pass proves nothing, because the file does not say whether the application is lost too. */
    public boolean losesUnplacedClients(Scenario varied) {
        return varied.workloads().stream().anyMatch(each -> each.application() == null)
                && new SystemTarget(system, row, target).losesUnplacedClients();
    }

    /** Returns the sentences that ask for the missing key {@code application}, without the last full stop. */
    public static String applicationRequest(Scenario scenario) {
        String names = scenario.workloads().stream()
                .filter(each -> each.application() == null)
                .map(each -> "'" + each.name() + "'")
                .collect(Collectors.joining(", "));
        return "The loss of a region cannot pass until the file says where the application runs. To judge only the"
                + " database, add 'application: external' to the workload " + names
                + ". To judge the whole service, add 'application: {standby: REGION}'";
    }

    public boolean awaitsOperator() {
        return target.style() == RunStyle.OPERATED;
    }

    /** Returns true for a procedure that the scenario itself describes, such as an upgrade, a restore or a failback. */
    public boolean isPlanned() {
        return switch (target.style()) {
            case MAINTENANCE, RESTORE, FAILBACK -> true;
            case AUTOMATIC, OPERATED, SURGE -> target.faults().getFirst().has("schema-change");
        };
    }

    public String kind() {
        return row.name();
    }

    public String label() {
        return target.label();
    }

    public Fault fault() {
        return target.fault();
    }

    /** Returns true if the failure affects the system, and an objective covers it. */
    public boolean isJudged() {
        return row.isJudged();
    }

    public double rtoSeconds() {
        return row.rtoSeconds();
    }

    /** Returns the scenario. Its duration is that of the first try. */
    public String text() {
        String text = CellScenario.of(system, row, target, 0).text();
        // Only a standard failure is judged on aborts and latency.
        return !system.scenario().boundsStates() || system.failures().contains(row) ? text : withoutStateLimits(text);
    }

    /** Returns the scenario of a cell without the limits on aborts and latency. */
    public static String withoutStateLimits(String text) {
        return CellScenario.removeStateLimits(Document.editable(text)).toString();
    }

    /** Simulates a variation of {@link #text} at full size, with safety checks, until its outcome is known. */
    public static FailureOutcome simulate(Scenario varied, boolean awaitsOperator) {
        RunRequest request = RunRequest.verdict(ScaleModel.NONE);
        return CaseRunner.simulate(
                varied, varied.seed(), Options.STANDARD, awaitsOperator ? request.awaitingOperator() : request);
    }

    /** Returns the cause that the run shows for the miss of one fault. */
    public Optional<String> cause(Scenario varied, FailureOutcome outcome, Fault missed) {
        CellMeasurement measured =
                new MeasurementReader(varied.facing(List.of(missed)), target.style(), 1, outcome).read();
        TargetTrial trial =
                new TargetTrial(system, row, target, List.of(), null, measured, new RunShare(1, 0, 1, null));
        return Symptom.of(trial).stream()
                .findFirst()
                .map(each -> FindingCause.ofRun(each).title());
    }
}
