package dsqlsim.assess.internal;

import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.CellDrill;
import dsqlsim.report.CellDrill.DrillOutcome;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Figures;
import dsqlsim.report.Judge;
import dsqlsim.report.MeasuredRange;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioReader;
import dsqlsim.yaml.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Adds the drill of each row to a finished assessment, and sets measurements beside the predictions. */
public final class AssessmentDrills {
    /** Two measurements of one outage differ by the gaps between requests. */
    private static final double RESOLUTION_SECONDS = 0.5;

    private AssessmentDrills() {}

    /** Returns the reason why a result is no measurement of a row, if there is one. */
    public static Optional<String> refusal(AssessmentRequest request, String failure, RunResult measured) {
        List<String> rows =
                SystemFile.of(request).failures().stream().map(FailureRow::name).toList();
        String architecture = request.scenario().topology().design().name();
        if (!rows.contains(failure)) {
            return Optional.of("unknown failure '" + failure + "'" + Suggestion.of(failure, rows) + " (known: "
                    + String.join(", ", rows) + ")");
        }
        if (measured.run().measured() == null) {
            return Optional.of("expected a result of 'drill', found a simulated one");
        }
        if (!measured.run().architecture().equals(architecture)) {
            return Optional.of("expected a drill of " + architecture + ", found one of "
                    + measured.run().architecture());
        }
        return measured.faults().isEmpty()
                ? Optional.of(
                        "the drill saw no fault; cause it with --inject, so that a fault without an outage counts too")
                : Optional.empty();
    }

    /** Returns the result with its drills, and the FIS templates by their paths. {@code measured} is by failure. */
    public static AssessmentFiles of(AssessmentFiles files, Map<String, RunResult> measured) throws InvalidScenario {
        AssessmentResult result = files.result();
        List<CellDrill> drills = new ArrayList<>();
        Map<String, String> templates = new TreeMap<>();
        for (MatrixCell cell : result.column(result.own().name())) {
            RunResult drilled = measured.get(cell.failure());
            if (cell.effect() == null && drilled == null) {
                continue;
            }
            String text = files.scenarios().get(cell.scenario());
            Scenario scenario = ScenarioReader.readPoint(cell.scenario(), text, List.of());
            DrillMethod method = DrillMethod.of(scenario);
            String path = null;
            if (method.template() != null) {
                path = cell.scenario().replaceFirst("^cells/(.*)[.]yaml$", "drills/$1.fis.json");
                templates.put(path, method.template());
            }
            Double rto = cell.effect() == null ? (Double) 0.0 : cell.effect().rto();
            Double low = cell.range() == null ? rto : cell.range().low();
            Double high = cell.range() == null ? rto : cell.range().high();
            CellDrill planned = new CellDrill(cell.failure(), method.text(), path, low, high, null);
            drills.add(
                    drilled == null
                            ? planned
                            : new CellDrill(
                                    cell.failure(),
                                    method.text(),
                                    path,
                                    low,
                                    high,
                                    outcome(result, cell, planned, drilled, text, scenario)));
        }
        return new AssessmentFiles(result.withDrills(drills), templates);
    }

    private static DrillOutcome outcome(
            AssessmentResult result,
            MatrixCell cell,
            CellDrill predicted,
            RunResult drilled,
            String text,
            Scenario scenario) {
        boolean audited = drilled.run().measured().audit() != null;
        String unverified = audited ? drilled.run().measured().whyUnverified() : "the writes could not be read back";
        double rto = 0;
        double rpo = 0;
        long lost = 0;
        // A stalled machine can invent an outage, but not a missing commit.
        boolean trusted = drilled.run().measured().onSchedule();
        boolean rtoKnown = trusted;
        boolean recovered = true;
        for (FaultResult fault : drilled.faults()) {
            for (RecoveryTime each : fault.rto()) {
                recovered &= each.recovered();
                double from = each.from() == null ? fault.at() : each.from();
                rto = Math.max(
                        rto, each.recovered() ? each.seconds() : drilled.run().simulated() - from);
            }
            rpo = Math.max(rpo, audited ? fault.rpo().seconds() : 0);
            lost += fault.rpo().lost();
            String reason = fault.findings().whyUnverified() == null
                    ? fault.rtoUnknown()
                    : fault.findings().whyUnverified();
            if (reason != null) {
                unverified = reason;
                rtoKnown = false;
            }
        }
        rtoKnown &= recovered;
        MeasuredRange rtoRange = rtoKnown ? MeasuredRange.exactly(rto) : MeasuredRange.atLeast(trusted ? rto : 0);
        MeasuredRange rpoRange = audited && rtoKnown ? MeasuredRange.exactly(rpo) : MeasuredRange.atLeast(rpo);
        Verdict verdict = result.objectives().stream()
                .filter(each -> each.disruption().equals(cell.disruption()))
                .findFirst()
                .map(each ->
                        Judge.objective(each, null, null, rtoRange, rpoRange).verdict())
                .orElse(null);
        if (!recovered && trusted) {
            // The outage is only known to last until the end of the drill.
            unverified =
                    verdict == Verdict.MISSED ? null : "the drill ended " + Figures.duration(rto) + " into the outage";
        }
        boolean rtoOutside = rtoKnown ? isOutside(rto, predicted) : trusted && isAbove(rto, predicted);
        Double predictedRpo =
                cell.effect() == null ? (Double) 0.0 : cell.effect().rpo();
        boolean rpoOutside =
                lost > 0 && predictedRpo != null && (predictedRpo == 0 || rpo > predictedRpo + RESOLUTION_SECONDS);
        Map<String, String> settings = rtoOutside && rtoKnown && !cell.failure().equals(StandardFailures.MISTAKE)
                ? new TimerFit(text, scenario, rto)
                        .find(cell.range() == null ? List.of() : cell.range().restsOn())
                : Map.of();
        return new DrillOutcome(
                rtoKnown ? (Double) rto : null,
                audited ? (Double) rpo : null,
                lost,
                verdict,
                unverified,
                rtoOutside || rpoOutside,
                settings);
    }

    private static boolean isOutside(double rto, CellDrill predicted) {
        return predicted.low() == null || rto < predicted.low() - RESOLUTION_SECONDS || isAbove(rto, predicted);
    }

    private static boolean isAbove(double rto, CellDrill predicted) {
        return predicted.high() != null && rto > predicted.high() + RESOLUTION_SECONDS;
    }
}
