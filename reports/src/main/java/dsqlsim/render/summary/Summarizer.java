package dsqlsim.render.summary;

import dsqlsim.diagnosis.AssumedWaits;
import dsqlsim.diagnosis.BilledInstances;
import dsqlsim.diagnosis.DetectorNotes;
import dsqlsim.diagnosis.FaultCategory;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.render.document.TimelineLine;
import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.ErrorTable;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.MistakeStory;
import dsqlsim.render.narrative.PeriodTitle;
import dsqlsim.render.narrative.PhaseFigures;
import dsqlsim.render.narrative.RunAsWritten;
import dsqlsim.render.narrative.ServiceScope;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.narrative.SuspectedPart;
import dsqlsim.render.narrative.VerdictDoubt;
import dsqlsim.render.narrative.VerdictWords;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.CostRange;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Extent;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FaultResult;
import dsqlsim.report.InputDetail;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.Replications;
import dsqlsim.report.Requirement;
import dsqlsim.report.RpoExposure;
import dsqlsim.report.Ruling;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunAccount.RunEffect;
import dsqlsim.report.RunEstimate;
import dsqlsim.report.RunInputs;
import dsqlsim.report.RunInputs.WorkloadInputs;
import dsqlsim.report.RunResult;
import dsqlsim.report.StudySummary;
import dsqlsim.report.SummaryLine;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Computes the {@link Summary} of a result. A fact belongs in it only if it can change the reader's decision. */
public final class Summarizer {
    /** The parameters that say what a database other than DSQL consists of. */
    private static final List<String> COMPONENTS =
            List.of("aurora.readers", "self-managed.standby", "self-managed.failover");

    private final RunResult result;

    public Summarizer(RunResult result) {
        this.result = result;
    }

    public static Summary summaryOf(RunResult result) {
        return new Summarizer(result).summary(List.of());
    }

    /** Returns the account of a result's first run. */
    public static RunAccount accountOf(RunResult result) {
        return accountOf(result, DecidingWait::value);
    }

    /** Does the same for a run of a scale model. {@code realValue} gives the value that a wait's setting has in the real system. */
    public static RunAccount accountOf(RunResult result, Function<DecidingWait, String> realValue) {
        return new Summarizer(FigureOverRuns.first(result)).account(realValue);
    }

    /** Summarizes a result of any release. */
    public static StudySummary studyOf(RunResult result) {
        Summarizer all = new Summarizer(result);
        StudySummary runs = result.replications().summary();
        boolean tested = !result.faults().isEmpty() && !WorstOutage.hadNoEffect(result, result.faults());
        return StudySummary.of(
                result,
                StateTable.states(result),
                runs != null ? runs.downtime() : tested ? all.downtime() : null,
                runs != null ? runs.dataAtRisk() : tested ? all.dataAtRisk() : null,
                all.cost());
    }

    public Summary summary(List<Requirement> requirements) {
        Ruling ruling = Rulings.of(result, requirements);
        List<TimelineLine> timeline = EventTimeline.of(result);
        DecidingCase chosen = DecidingCase.of(result, requirements);
        FirstScreen screen = FirstScreen.of(chosen);
        Summarizer shown = new Summarizer(result.shownRun());
        return new Summary(
                ruling.status(),
                ruling.reasons(),
                subject(),
                screen,
                shown.inputs(),
                IntervalTable.text(result),
                timeline,
                shown.findings(AssumedParameters.range(result)),
                assumed(timeline),
                further(chosen, screen),
                result.warnings().stream()
                        .filter(each -> !isAssumption(each) && !VerdictReasons.replaces(result, each))
                        .filter(each -> RunCaveats.namedDoubts(result).stream()
                                .noneMatch(named -> named.text().equals(each)))
                        .toList());
    }

    /** Returns the replays of settings that no user can change, and the commands that test more. */
    private String further(DecidingCase chosen, FirstScreen screen) {
        List<String> sentences = new ArrayList<>();
        Optional.ofNullable(screen.outage()).ifPresent(outage -> {
            sentences.addAll(new OutageReplays(chosen, outage).details());
            if (outage.cause().isPresent() && outage.causes().stream().anyMatch(WorstOutage::missesRto)) {
                sentences.add("To test remedies, run 'dsqlsim assess'.");
            }
        });
        return (String.join(" ", sentences) + VerdictDoubt.steps(result)).strip();
    }

    private RunAccount account(Function<DecidingWait, String> realValue) {
        StudySummary run = StudySummary.of(
                result.run().seed(),
                result.faults(),
                result.workloads(),
                result.expectations(),
                result.safety(),
                result.limits(),
                result.metrics());
        List<SummaryLine> lines = inputs();
        result.faults().stream()
                .filter(each -> each.objective() != null)
                .map(this::objective)
                .distinct()
                .forEach(each -> add(lines, "Objective", each));
        add(
                lines,
                "Objective",
                String.join(
                        "; ",
                        result.expectations().stream()
                                .map(ExpectationResult::text)
                                .toList()));
        Optional<WorstOutage> outage =
                WorstOutage.explained(result).filter(each -> each.cause().isPresent());
        Optional<DecidingWait> wait = outage.flatMap(each -> OutageCause.establishedWait(result, each.time()));
        RunEffect effect = new RunEffect(
                run.status(),
                run.downtime(),
                run.close(),
                outage.map(each -> (hasSeveralFaults() ? causes(each) + ": " : "")
                                + OutageCause.of(result, each.time(), realValue).clause())
                        .orElse(null),
                outage.flatMap(each -> PhaseFigures.brief(each.fault(), each.time()))
                        .orElse(null),
                wait.map(DecidingWait::setting).orElse(null),
                wait.map(realValue).orElse(null),
                wait.filter(each -> AssumedWaits.isAssumed(result, each.setting()))
                        .isPresent(),
                misses(realValue));
        List<String> assumed = assumed(EventTimeline.of(result));
        AssumedParameters.range(result).ifPresent(assumed::add);
        return new RunAccount(
                run.seed(),
                DatabaseName.of(result),
                result.run().reproduce(),
                lines,
                assumed,
                effect,
                WorkloadFigures.effects(result),
                IntervalTable.steady(result),
                List.of());
    }

    private List<String> misses(Function<DecidingWait, String> realValue) {
        List<String> sentences = new ArrayList<>();
        for (FaultResult fault : result.faults()) {
            String of = hasSeveralFaults() ? " of " + fault.id() + ": " : ": ";
            WorstOutage.of(result, List.of(fault))
                    .filter(each -> WorstOutage.missesRto(fault) && each.cause().isPresent())
                    .ifPresent(each -> sentences.add("RTO" + of
                            + OutageCause.of(result, each.time(), realValue).clause() + "."));
            if (fault.objective() != null && fault.objective().rpoVerdict() == Verdict.MISSED) {
                RpoExposure exposure = fault.findings().exposure();
                sentences.add("RPO" + of
                        + (exposure == null
                                ? DataLoss.of(result, List.of(fault)).counts()
                                : exposure.because()) + ".");
            }
        }
        if (result.limits().stream().anyMatch(each -> each.verdict() == Verdict.MISSED)) {
            sentences.addAll(new CaseCause(DecidingCase.of(result, List.of())).ofMisses());
        }
        return sentences;
    }

    private String objective(FaultResult fault) {
        List<String> limits = new ArrayList<>();
        Optional.ofNullable(fault.objective().rto()).ifPresent(each -> limits.add("RTO " + Figures.duration(each)));
        Optional.ofNullable(fault.objective().rpo()).ifPresent(each -> limits.add("RPO " + Figures.duration(each)));
        return (hasSeveralFaults() ? fault.disruption() + " faults: " : "") + String.join(", ", limits);
    }

    private String subject() {
        RunEstimate estimate = result.run().estimate();
        String statistic = FigureOverRuns.statistic(result);
        return result.scenario().name() + " on " + DatabaseName.of(result) + " ("
                + (estimate == null ? result.run().origin() : estimate.label())
                + (statistic.isEmpty() ? "" : ", " + statistic) + new ConfirmationReport(result).basis() + ")";
    }

    /** An outage without an end, in any fault or run, makes the result a lower bound. */
    private Extent downtime() {
        List<Extent> all = new ArrayList<>();
        RunResult written = RunAsWritten.of(result);
        written.faults().stream().filter(each -> !FaultWords.isResponse(each)).forEach(each -> {
            all.add(FailureHarm.of(each).downtime());
            all.add(Extent.of(0, !WorstOutage.isUnknown(each)));
        });
        for (Replications.WorstRun each : written.replications().worst()) {
            Double seconds = each.rto().seconds();
            double observed =
                    each.rto().downtime() == null ? 0 : each.rto().downtime().total();
            all.add(Extent.of(seconds == null ? observed : seconds, seconds != null));
        }
        return longest(all, "rto");
    }

    private Extent dataAtRisk() {
        return longest(result.faults().stream().map(FaultResult::dataLoss).toList(), "rpo");
    }

    private Extent longest(List<Extent> extents, String metric) {
        Extent worst =
                extents.stream().reduce(Extent.of(FigureOverRuns.highest(result, metric, 0.0), true), Extent::max);
        boolean complete = extents.stream().allMatch(each -> each.is(Extent.ExtentKind.MEASURED))
                && FigureOverRuns.find(result, metric)
                        .filter(each -> each.never() > 0)
                        .isEmpty();
        return worst.is(Extent.ExtentKind.UNTIL_REPAIR) ? worst : Extent.of(worst.seconds(), complete);
    }

    private Double cost() {
        return result.cost() == null
                ? null
                : FigureOverRuns.highest(result, "cost", result.cost().total());
    }

    private List<SummaryLine> inputs() {
        List<SummaryLine> lines = new ArrayList<>();
        RunInputs inputs = result.scenario().inputs();
        String cost = cost() == null
                ? ""
                : "about " + CostRange.of(result.cost().leastTotal(), cost()).text() + " a month"
                        + BilledInstances.of(result.cost().items())
                                .map(each ->
                                        (result.cost().leastTotal() == null ? " for " : ", simulated with ") + each)
                                .orElse("");
        if (inputs == null) {
            add(lines, "Cost", cost);
        } else {
            String database = DatabaseName.of(result);
            String rds = database.equals(result.run().architecture()) ? "" : database + " in ";
            if (result.run().measured() == null) { // A drill does not see the topology.
                add(lines, "System", rds + inputs.system() + components() + (cost.isEmpty() ? "" : "; " + cost));
            }
            inputs.workloads()
                    .forEach(each -> add(
                            lines,
                            "Load",
                            each.name() + ": " + each.load() + details(InputDetail.LOAD, each.name(), "; ")));
            addDetails(lines, InputDetail.STEPS);
            addDetails(lines, InputDetail.TABLES);
            boolean alike =
                    inputs.workloads().stream().map(this::clients).distinct().count() == 1;
            inputs.workloads().stream()
                    .limit(alike ? 1 : Integer.MAX_VALUE)
                    .forEach(each -> add(lines, "Clients", (alike ? "" : each.name() + ": ") + clients(each)));
            if (result.run().measured() == null) {
                addDetails(lines, InputDetail.SETTINGS);
            }
        }
        for (FaultResult fault : result.faults()) {
            boolean planned = FaultWords.isOperation(fault) || FaultCategory.isMaintenance(fault);
            boolean unnamed = result.faults().size() == 1
                    && List.of(fault.kind(), fault.kind() + "-1").contains(fault.id());
            add(
                    lines,
                    planned ? "Action" : "Fault",
                    (unnamed ? "" : fault.id() + ": ")
                            + Story.what(fault)
                            + details(InputDetail.FAULT, fault.id(), "; ")
                            + outcome(fault));
        }
        return lines;
    }

    /** Returns the stated keys that continue the line of a workload or a fault, after a separator; empty without any. */
    private String details(String label, String subject, String separator) {
        return details(label)
                .filter(each -> each.subject().equals(subject))
                .map(each -> separator + each.text())
                .findFirst()
                .orElse("");
    }

    private Stream<InputDetail> details(String label) {
        RunInputs inputs = result.scenario().inputs();
        return inputs == null
                ? Stream.empty()
                : inputs.details().stream().filter(each -> each.label().equals(label));
    }

    /** Adds the stated keys that form lines of their own, without the components of the system and the actions. */
    private void addDetails(List<SummaryLine> lines, String label) {
        List<String> shown = Clauses.split(components(), Clauses.SEPARATOR);
        result.faults().forEach(each -> shown.add(Story.what(each)));
        details(label).forEach(each -> {
            List<String> clauses = Clauses.split(each.text(), Clauses.SEPARATOR);
            clauses.removeAll(shown);
            if (!clauses.isEmpty()) {
                add(
                        lines,
                        label,
                        (each.subject().isEmpty() ? "" : each.subject() + ": ")
                                + String.join(Clauses.SEPARATOR, clauses));
            }
        });
    }

    private String components() {
        StringBuilder text = new StringBuilder(ScalingReport.shards(result.scaling()));
        // The name of an RDS deployment already says which instances it has.
        boolean rds = DatabaseName.rds(result).isRds();
        result.assumptions().stream()
                .filter(each -> !rds || each.overridden() || !each.id().equals("aurora.readers"))
                .filter(each ->
                        COMPONENTS.contains(each.id()) || (each.id().equals("aurora.driver") && each.overridden()))
                .forEach(each ->
                        text.append(", " + each.id() + " = " + each.value() + (each.overridden() ? "" : " (default)")));
        return text.toString();
    }

    private boolean hasSeveralFaults() {
        return FaultWords.count(result) > 1;
    }

    /** The measures show only the worst of several faults, so each states its own RTO. */
    private String outcome(FaultResult fault) {
        return !hasSeveralFaults() || FaultWords.isResponse(fault)
                ? ""
                : "; RTO " + new RunFigures(result).rto("", List.of(fault)).value()
                        + RunAsWritten.whyDifferent(fault)
                                .map(why -> " (" + why + ")")
                                .orElse("")
                        + (fault.objective() == null ? "" : ", " + VerdictWords.of(fault.objective()));
    }

    private String clients(WorkloadInputs workload) {
        String stated = String.join(", ", workload.stated())
                + details(
                        InputDetail.CLIENTS, workload.name(), workload.stated().isEmpty() ? "" : ", ");
        return workload.defaults().isEmpty()
                ? stated
                : stated + (stated.isEmpty() ? "" : "; ") + "by default: " + String.join(", ", workload.defaults());
    }

    private static String causes(WorstOutage outage) {
        return Words.listed(
                outage.causes().stream().map(PeriodTitle::described).distinct().toList());
    }

    private List<SummaryLine> findings(Optional<String> range) {
        List<SummaryLine> lines = new ArrayList<>();
        String end = FigureOverRuns.firstRun(result) + ".";
        range.ifPresent(each -> add(lines, "Range", each));
        add(lines, "Safety", SafetyWords.invariant(result));
        add(lines, "Safety", SafetyWords.kept(result));
        if (!FaultWords.incidents(result).isEmpty()) {
            add(lines, "Safety", "Anomalies without a client error: " + FaultWords.incidents(result) + end);
        }
        MistakeStory.of(result).forEach(each -> add(lines, "Restore", each));
        ServiceScope.of(result).forEach(each -> add(lines, "Recovery", each));
        lines.addAll(ContentionReport.findings(result));
        List<String> errors = ErrorTable.errors(result).stream()
                .filter(each -> each.transactions() > 0)
                .map(each -> Figures.count(each.transactions()) + " failed: " + ErrorTable.label(each)
                        + (each.sqlstate() == null ? "" : ", SQLSTATE " + ErrorTable.sqlState(each)))
                .toList();
        add(lines, "Errors", errors.isEmpty() ? "" : String.join("; ", errors) + end);
        ClockFigure.of(result).ifPresent(each -> add(lines, "Clock", each.note()));
        if (result.run().measured() != null) {
            add(lines, "Drill", result.run().measured().sentences());
        }
        return lines;
    }

    private List<String> assumed(List<TimelineLine> timeline) {
        List<String> lines = new ArrayList<>(AssumedParameters.lines(result, timeline));
        lines.addAll(ServiceScope.crossings(result));
        if (ServiceScope.coversOnlyDatabase(result)) {
            lines.add("Application servers are assumed to survive. To model them, give 'application' a 'standby'.");
        }
        if (DetectorNotes.decidedAny(result.events())
                && (SuspectedPart.of(result).isEmpty()
                        || !SuspectedPart.degraded(result).isEmpty())) {
            lines.add(Words.capitalized(DetectorNotes.ASSUMPTION) + ".");
        }
        result.warnings().stream()
                .filter(this::isAssumption)
                .forEach(each -> lines.add(each.endsWith(".") ? each : each + "."));
        return lines;
    }

    private boolean isAssumption(String warning) {
        return result.scenario().inputs() != null
                && result.scenario().inputs().assumptions().contains(warning);
    }

    private static void add(List<SummaryLine> lines, String label, String text) {
        if (!text.isEmpty()) {
            lines.add(new SummaryLine(label, text));
        }
    }
}
