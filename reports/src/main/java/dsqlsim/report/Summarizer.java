package dsqlsim.report;

import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.RunInputs.WorkloadInputs;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.internal.DetectorNotes;
import dsqlsim.report.internal.OutageCause;
import dsqlsim.report.internal.Summary;
import dsqlsim.report.internal.Summary.SummaryLine;
import dsqlsim.report.internal.Summary.WorkloadStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes the {@link Summary} of a result. A fact belongs in it only if it can change the reader's decision. */
final class Summarizer {
    private final RunResult result;

    Summarizer(RunResult result) {
        this.result = result;
    }

    Summary summary(List<Requirement> requirements) {
        Ruling ruling = Judge.of(result, requirements);
        List<WorkloadStates> states = StateTable.states(result);
        boolean tested = !result.faults().isEmpty() && !WorstOutage.hadNoEffect(result, result.faults());
        return new Summary(
                ruling.status(),
                ruling.reasons(),
                subject(),
                Gist.of(result),
                inputs(),
                tested ? downtime() : null,
                tested ? dataAtRisk() : null,
                cost(),
                measures(requirements),
                states,
                StateTable.of(result, states),
                WorstOutage.explained(result).map(this::cause).orElse(List.of()),
                findings(),
                assumed(),
                result.warnings());
    }

    private String subject() {
        String statistic = FigureOverRuns.statistic(result);
        return result.scenario().name() + " on " + DatabaseName.of(result) + " ("
                + result.run().origin() + (statistic.isEmpty() ? "" : ", " + statistic) + ")";
    }

    /** An outage without an end, in any fault or run, makes the result a lower bound. */
    private Extent downtime() {
        List<Extent> all = new ArrayList<>();
        result.faults().stream().filter(each -> !Story.isResponse(each)).forEach(each -> {
            all.add(each.downtime());
            all.add(Extent.of(0, !WorstOutage.isUnknown(each)));
        });
        for (Replications.WorstRun each : result.replications().worst()) {
            Double seconds = each.rto().seconds();
            double observed = each.rto().downtime() == null ? 0 : each.rto().downtime().total();
            all.add(Extent.of(seconds == null ? observed : seconds, seconds != null));
        }
        return longest(all, "rto");
    }

    private Extent dataAtRisk() {
        return longest(result.faults().stream().map(FaultResult::dataLoss).toList(), "rpo");
    }

    private Extent longest(List<Extent> extents, String metric) {
        Extent worst = extents.stream().reduce(Extent.of(FigureOverRuns.highest(result, metric, 0.0), true), Extent::worse);
        boolean complete = extents.stream().allMatch(each -> each.is(Extent.ExtentKind.MEASURED))
                && FigureOverRuns.find(result, metric).filter(each -> each.never() > 0).isEmpty();
        return worst.is(Extent.ExtentKind.UNTIL_REPAIR) ? worst : Extent.of(worst.seconds(), complete);
    }

    private Double cost() {
        return result.cost() == null ? null : FigureOverRuns.highest(result, "cost", result.cost().total());
    }

    private List<SummaryLine> inputs() {
        List<SummaryLine> lines = new ArrayList<>();
        RunInputs inputs = result.scenario().inputs();
        String cost = cost() == null ? "" : "about " + Figures.value(cost(), result.cost().currency()) + " a month";
        if (inputs == null) {
            add(lines, "Cost", cost);
        } else {
            add(lines, "System", inputs.system() + (cost.isEmpty() ? "" : "; " + cost));
            inputs.workloads().forEach(each -> add(lines, "Load", each.name() + ": " + each.load()));
            boolean alike = inputs.workloads().stream().map(Summarizer::clients).distinct().count() == 1;
            inputs.workloads().stream()
                    .limit(alike ? 1 : Integer.MAX_VALUE)
                    .forEach(each -> add(lines, "Clients", (alike ? "" : each.name() + ": ") + clients(each)));
        }
        for (FaultResult fault : result.faults()) {
            boolean planned = Story.isOperation(fault) || Story.isMaintenance(fault);
            add(lines, planned ? "Action" : "Fault", fault.id() + ": " + Story.what(fault));
        }
        return lines;
    }

    private static String clients(WorkloadInputs workload) {
        String stated = String.join(", ", workload.stated());
        return workload.defaults().isEmpty()
                ? stated
                : stated + (stated.isEmpty() ? "" : "; ") + "by default: " + String.join(", ", workload.defaults());
    }

    private List<Headline> measures(List<Requirement> requirements) {
        RunFigures figures = new RunFigures(result);
        List<Headline> measures = figures.recovery();
        List<SafetyResult> checks = result.safety().stream()
                .filter(each -> each.verdict() != SafetyVerdict.NOT_PROMISED && !each.idle())
                .toList();
        if (!checks.isEmpty()) {
            long passed = checks.stream().filter(each -> each.verdict() == SafetyVerdict.OK).count();
            long expected = checks.stream().filter(SafetyResult::expected).count();
            String note = expected == 0 ? "" : Figures.counted(expected, "expected violation");
            Verdict verdict = Story.violations(result).isEmpty() ? Verdict.MET : Verdict.MISSED;
            measures.add(judged("Safety checks", "safety", passed + " of " + checks.size(), note, verdict));
        }
        if (!result.expectations().isEmpty()) {
            String met = Story.expectations(result, Verdict.MET) + " of " + result.expectations().size();
            Verdict verdict = Verdict.worst(result.expectations().stream().map(ExpectationResult::verdict));
            measures.add(judged("Expectations", "", met, "", verdict));
        }
        requirements.forEach(each ->
                measures.add(judged("Requirement", "", "", each.name(), each.isMet() ? Verdict.MET : Verdict.MISSED)));
        figures.failed().ifPresent(measures::add);
        return measures;
    }

    private static Headline judged(String label, String term, String value, String note, Verdict verdict) {
        PassStatus status = PassStatus.of(verdict);
        return new Headline(label, term, value, note, status.tone(), "", status);
    }

    private List<String> cause(WorstOutage outage) {
        List<String> lines = new ArrayList<>();
        if (outage.cause().isPresent()) {
            lines.add(Story.capitalized(OutageCause.of(result, outage.time()).clause()) + outage.run() + ".");
        }
        String phases = OutageParts.sum(outage.time());
        if (!phases.isEmpty()) {
            lines.add((outage.time().seconds() == null ? "Downtime so far: " : "RTO breakdown: ") + phases + ".");
        }
        outage.pending().ifPresent(lines::add);
        return lines;
    }

    private List<SummaryLine> findings() {
        List<SummaryLine> lines = new ArrayList<>();
        MistakeStory.of(result).forEach(each -> add(lines, "Restore", each));
        return lines;
    }

    private List<String> assumed() {
        List<String> lines = new ArrayList<>();
        Story.certainty(result).ifPresent(lines::add);
        return lines;
    }

    private static void add(List<SummaryLine> lines, String label, String text) {
        if (!text.isEmpty()) {
            lines.add(new SummaryLine(label, text));
        }
    }
}
