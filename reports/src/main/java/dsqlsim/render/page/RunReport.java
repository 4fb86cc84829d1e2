package dsqlsim.render.page;

import static dsqlsim.render.document.ComposedReport.Importance.DETAIL;
import static dsqlsim.render.document.ComposedReport.Importance.FULL;

import dsqlsim.diagnosis.BilledInstances;
import dsqlsim.render.document.CommandLabel;
import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.CommandToRepeat;
import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.Phrase;
import dsqlsim.render.document.ComposedReport.Points;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ComposedReport.ShareLine;
import dsqlsim.render.document.ComposedReport.SharesOverTime;
import dsqlsim.render.document.ComposedReport.Stretches;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.narrative.Availability;
import dsqlsim.render.narrative.CoarseTimeline;
import dsqlsim.render.narrative.ErrorTable;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.OutageParts;
import dsqlsim.render.narrative.PhaseFigures;
import dsqlsim.render.narrative.RowSize;
import dsqlsim.render.narrative.StateLane.Windows;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.narrative.SuspectedPart;
import dsqlsim.render.narrative.VerdictWords;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.render.summary.ContentionReport;
import dsqlsim.render.summary.EventTimeline;
import dsqlsim.render.summary.FaultReport;
import dsqlsim.render.summary.SafetyWords;
import dsqlsim.render.summary.ScalingReport;
import dsqlsim.render.summary.StateReport;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.render.summary.Summary;
import dsqlsim.render.summary.SummaryScreen;
import dsqlsim.render.summary.VerdictReasons;
import dsqlsim.render.summary.WorkloadReport;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.PassStatus;
import dsqlsim.report.Replications;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.Requirement;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.AssumptionUse;
import dsqlsim.report.RunResult.FailoverGap;
import dsqlsim.report.RunResult.RunSummary;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.SampledRuns;
import dsqlsim.report.StudySummary;
import dsqlsim.report.Timeline;
import dsqlsim.report.Timeline.Series;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The composition of a run's report: a method for each section, in the order of reading, and a line for each column of a table. */
public final class RunReport {
    private static final int HIGHLIGHTS_MAX = 10;
    /** The faults on a first screen. */
    static final int FAULTS_SHOWN = 4;

    private static final int EVIDENCE_SHOWN = 2;
    private static final int REPLICATED_SHOWN = 8;
    private static final int EVENTS_MAX = 300;
    private static final String BY_TIME = "availability-time";

    private final RunResult result;
    private final Summary summary;

    private RunReport(RunResult result, List<Requirement> requirements) {
        this.result = result;
        this.summary = summary(result, requirements);
    }

    /** The report of a result, with what the command line required besides. */
    public static ComposedReport of(RunResult result, List<Requirement> requirements) {
        RunReport report = new RunReport(result, requirements);
        return new ComposedReport(
                report.head(),
                List.of(
                        report.answer(requirements),
                        new Section("cause", "Cause and findings", report.explanation()),
                        new Section("inputs", "System and load", SummaryScreen.blocks(report.summary.inputs())),
                        report.replications(),
                        report.otherSeed(),
                        EventTimeline.section(result, report.summary.timeline()),
                        StateReport.of(result),
                        report.errors(),
                        report.faults(),
                        ContentionReport.of(result),
                        ScalingReport.of(result),
                        report.cost(),
                        report.events().collapsed(),
                        report.availability(),
                        new WorkloadReport(result).section(),
                        report.expectations(),
                        report.safety(),
                        new Section("assumed", "Assumed values and warnings", report.caveats()),
                        report.assumptions(),
                        report.again()));
    }

    /** Returns the summary of a result. */
    public static Summary summary(RunResult result, List<Requirement> requirements) {
        return new Summarizer(result).summary(requirements);
    }

    /** Returns the summary alone, for the terminal. */
    public static ComposedReport brief(RunResult result, List<Requirement> requirements) {
        RunReport report = new RunReport(result, requirements);
        List<ReportBlock> strip = new ArrayList<>();
        Section availability = report.availability();
        boolean marked = availability.blocks().stream()
                .anyMatch(each -> each instanceof SharesOverTime curves && TerminalReport.hasMarks(curves));
        if (marked && !result.faults().isEmpty() && !FigureOverRuns.isRepeated(result)) {
            strip.add(new ReportText(Tone.SOFT, availability.title()));
            strip.addAll(availability.blocks());
        }
        return new SummaryScreen(result, report.summary).compose(strip, report.replications(), report.again());
    }

    private ReportHead head() {
        return new ReportHead(
                summary.headline(),
                summary.status().tone(),
                summary.status().text(),
                summary.subject(),
                result.scenario().question(),
                "",
                SummaryScreen.reasons(result, summary));
    }

    /** A page has the cause and the warnings here, below its tables. Text has them in sections of their own. */
    private Section answer(List<Requirement> requirements) {
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(summary.screen().limitTable());
        requirements.forEach(each -> blocks.add(evidence(each.unmet())));
        blocks.addAll(summary.screen().workloadBlocks());
        cause().forEach(each -> blocks.add(each.only(FULL)));
        if (summary.screen().otherSeed().isEmpty()) {
            warnings().forEach(each -> blocks.add(each.only(FULL)));
        }
        return new Section("answer", "", blocks);
    }

    /** The warnings are those of the first stated run, so they follow its label. */
    private Section otherSeed() {
        List<ReportText> blocks = new ArrayList<>(SummaryScreen.otherSeed(summary.screen()));
        if (!blocks.isEmpty()) {
            warnings().forEach(each -> blocks.add(each.only(FULL)));
        }
        return new Section("other-seed", "", blocks);
    }

    private static ReportText breakdown(WorstOutage worst) {
        String title = (worst.time().seconds() == null ? "Downtime so far" : "RTO breakdown") + worst.run() + ": ";
        String bar = PhaseFigures.bar(worst.time(), PhaseFigures.total(worst.time()));
        Phrase phases = new Phrase(
                title + OutageParts.sum(worst.time()) + ".",
                Tone.PLAIN,
                "<span class=\"breakdown\">" + title + bar + "</span>");
        return new ReportText(Importance.FIRST, List.of(new Phrase("Phases", Tone.STRONG, ""), phases));
    }

    private List<ReportText> explanation() {
        List<ReportText> blocks = cause();
        blocks.addAll(SummaryScreen.blocks(summary.findings()));
        return blocks;
    }

    private List<ReportText> caveats() {
        List<ReportText> blocks = new ArrayList<>(SummaryScreen.blocks(SummaryScreen.limitsAsWritten(result, summary)));
        blocks.addAll(SummaryScreen.blocks(summary.assumptions()));
        blocks.addAll(warnings());
        return blocks;
    }

    /** Returns the cause, the condition, and all phases of the outage. */
    private List<ReportText> cause() {
        List<ReportText> blocks =
                new ArrayList<>(SummaryScreen.blocks(summary.screen().explanation()));
        Optional.ofNullable(summary.screen().outage())
                .filter(worst -> PhaseFigures.total(worst.time()) > 0
                        && !worst.fault().kind().equals("delete"))
                .ifPresent(worst -> blocks.add(breakdown(worst)));
        return blocks;
    }

    private List<ReportText> warnings() {
        return summary.warnings().stream()
                .map(each -> new ReportText(Tone.UNSURE, TerminalReport.WARNING).then(Tone.PLAIN, each))
                .toList();
    }

    /** Returns the basis of the price that the line on the system states. */
    private Section cost() {
        CostEstimate cost = result.cost();
        if (cost == null) {
            return new Section("cost", "", List.of());
        }
        String basis = "The monthly cost is that of this load: " + cost.priceBasis()
                + RowSize.of(result).map(size -> ", " + size + " per row").orElse("")
                + BilledInstances.ofRange(cost).map(each -> "; " + each).orElse("") + ".";
        return new Section(
                "cost",
                "",
                List.of(new ReportText(Tone.STRONG, "Cost")
                        .then(Tone.PLAIN, basis)
                        .only(DETAIL)));
    }

    private Section errors() {
        return new Section("errors", "Errors by cause", List.of(ErrorTable.of(result)));
    }

    private Section faults() {
        FaultReport report = new FaultReport(result);
        List<Section> faults = result.faults().stream()
                .filter(each -> !FaultWords.isResponse(each))
                .map(report::section)
                .toList();
        return new Section("faults", "Faults and recovery", faults).atMost(FAULTS_SHOWN);
    }

    // ---- what happened inside

    private Section events() {
        List<ReportBlock> blocks = new ArrayList<>();
        SuspectedPart.story(result).forEach(each -> blocks.add(new ReportText(each)));
        Story.leaders(result).ifPresent(sentence -> blocks.add(new ReportText(sentence)));
        List<List<SystemEvent>> all = grouped(result.events());
        blocks.add(events("Key events", grouped(highlights())).only(DETAIL));
        String title = all.size() > EVENTS_MAX
                ? "First " + EVENTS_MAX + " of " + Figures.count(all.size()) + " events"
                : "All events";
        blocks.add(events(title, all.subList(0, Math.min(EVENTS_MAX, all.size())))
                .only(FULL));
        blocks.add(new TableOf<>(result.failoverGaps())
                .moment("at", FailoverGap::at)
                .count("shard", FailoverGap::shard)
                .name("cause", Story::cause)
                .duration("time to election", FailoverGap::leaderGap)
                .duration("time to first commit", FailoverGap::gap)
                .table("Leader changes")
                .only(FULL));
        return new Section("events", "System events" + FigureOverRuns.firstRun(result), blocks);
    }

    /** Groups the repetitions of each frequent event between two changes of the faults. */
    private static List<List<SystemEvent>> grouped(List<SystemEvent> events) {
        List<List<SystemEvent>> groups = new ArrayList<>();
        Map<String, List<SystemEvent>> open = new HashMap<>(); // Looked up, never iterated.
        for (SystemEvent event : events) {
            if (event.fault() != null) {
                open.clear();
            }
            boolean repeats = event.detail() == null && ChartData.FREQUENT.contains(event.type());
            List<SystemEvent> group =
                    repeats ? open.computeIfAbsent(event.type(), type -> new ArrayList<>()) : new ArrayList<>();
            if (group.isEmpty()) {
                groups.add(group);
            }
            group.add(event);
        }
        return groups;
    }

    private static String happened(List<SystemEvent> group) {
        SystemEvent last = group.get(group.size() - 1);
        return group.size() == 1
                ? Story.happened(last)
                : last.type().replace('-', ' ') + ": " + Figures.count(group.size()) + " times until "
                        + Figures.moment(last.at());
    }

    private static ReportTable events(String title, List<List<SystemEvent>> groups) {
        return new TableOf<>(groups)
                .moment("at", each -> each.get(0).at())
                .prose("event", RunReport::happened, each -> each.get(0).fault() == null ? Tone.PLAIN : Tone.STRONG)
                .table(title);
    }

    private Section availability() {
        Timeline timeline = result.timeline();
        double length = CoarseTimeline.length(timeline) * timeline.bucket();
        List<ShareLine> curves = timeline.series().stream()
                .filter(each -> each.name().equals(Availability.series(timeline)))
                .map(each -> new ShareLine(
                        each.workload() == null ? "all" : each.workload(), each.values(), whole(each), late(each)))
                .toList();
        List<Stretches> marks = result.faults().stream()
                .limit(FAULTS_SHOWN)
                .map(fault -> new Stretches(
                        fault.id(),
                        Windows.of(fault).stream()
                                .map(each -> new double[] {
                                    (each.at() - timeline.from()) / length,
                                    each.healed() == null ? 1 : (each.healed() - timeline.from()) / length
                                })
                                .toList()))
                .toList();
        String title = Availability.title(timeline) + FigureOverRuns.firstRun(result) + ", "
                + Figures.instant(timeline.from()) + " to " + Figures.instant(timeline.from() + length);
        return new Section("availability", title, "", List.of(new SharesOverTime(curves, marks)));
    }

    private List<Double> late(Series availability) {
        return result.timeline().series().stream()
                .filter(each ->
                        each.name().equals(Series.LATE) && each.workload().equals(availability.workload()))
                .map(Series::values)
                .findFirst()
                .orElse(List.of());
    }

    private String whole(Series series) {
        return result.workloads().stream()
                .filter(workload -> workload.name().equals(series.workload()))
                .map(workload -> Figures.share(
                        series.name().equals(Series.AVAILABILITY)
                                ? workload.availability()
                                : workload.availabilityTime()))
                .findFirst()
                .orElse("");
    }

    // ---- what was promised and expected

    private Section safety() {
        List<String> fine = checks(check -> check.verdict() == SafetyVerdict.OK && !check.idle());
        List<String> idle = checks(SafetyResult::idle);
        List<String> unguaranteed = checks(check -> check.verdict() == SafetyVerdict.NOT_PROMISED);
        String lead = fine.size() + " of " + (result.safety().size() - idle.size() - unguaranteed.size())
                + " checks passed" + (idle.isEmpty() ? "" : "; " + idle.size() + " more had nothing to examine");
        List<ReportBlock> blocks = new ArrayList<>();
        if (!fine.isEmpty()) {
            blocks.add(new ReportText("Passed: " + String.join(", ", fine) + ".").only(DETAIL));
        }
        for (SafetyResult check : result.safety()) {
            if (check.verdict() != SafetyVerdict.OK) {
                String found = check.anomalies().entrySet().stream()
                        .map(each -> ", " + Figures.count(each.getValue()) + " " + each.getKey())
                        .collect(Collectors.joining());
                blocks.add(new ReportText(
                        VerdictWords.tone(check),
                        check.check() + ": " + VerdictWords.of(check) + found + SafetyWords.first(check)));
                blocks.add(evidence(check.evidence()));
            }
        }
        String unseen = FaultWords.incidents(result);
        if (!unseen.isEmpty()) {
            blocks.add(new ReportText(Tone.UNSURE, "Anomalies without a client error:").then(Tone.PLAIN, unseen));
        }
        blocks.add(new TableOf<>(result.safety())
                .name("result", VerdictWords::of, VerdictWords::tone)
                .name("check", SafetyResult::check)
                .count("examined", SafetyResult::examined)
                .prose("meaning", SafetyResult::meaning)
                .table("All safety checks")
                .only(FULL));
        return new Section("safety", "Safety", result.safety().isEmpty() ? "" : lead, blocks);
    }

    private static Points evidence(List<String> sentences) {
        return new Points(sentences.stream().map(ReportText::new).toList(), EVIDENCE_SHOWN);
    }

    private List<String> checks(Predicate<SafetyResult> which) {
        return result.safety().stream().filter(which).map(SafetyResult::check).toList();
    }

    /** The first screen has these limits in words, with their figures. */
    private Section expectations() {
        ReportTable table = new TableOf<>(result.expectations())
                .code("Expectation", ExpectationResult::text)
                .name("", each -> PassStatus.of(each.verdict()).text(), each -> VerdictWords.tone(each.verdict()))
                .figure("Line", each -> each.line() == 0 ? "" : Integer.toString(each.line()))
                .table("Expectations");
        return new Section("expectations", "Expectations as written", List.of(table.only(DETAIL)));
    }

    // ---- what it rests on

    private Section replications() {
        Replications all = result.replications();
        if (all.scalars().isEmpty()) {
            return new Section("replications", "", List.of());
        }
        SampledRuns runs = new SampledRuns(all.scalars(), all.summary());
        List<Scalar> rows = new ArrayList<>(all.varied());
        rows.removeIf(each -> each.name().equals(StudySummary.DOWNTIME));
        if (!result.faults().isEmpty() && runs.scalar(BY_TIME) != null) {
            // A request that succeeds late counts as available, so only the share of time shows an outage.
            rows.removeIf(
                    each -> each.name().equals(BY_TIME) || (each.name().equals("availability") && !isAsked(each)));
            rows.add(runs.scalar(BY_TIME));
        }
        List<String> lastFirst =
                List.of("availability", BY_TIME, "abort-rate", "rpo", StudySummary.DATA_AT_RISK, "rto");
        rows.sort(Comparator.comparing(each -> -lastFirst.indexOf(each.name())));
        ReportTable table = new TableOf<>(rows.stream().map(Scalar::name).toList())
                .name(all.count() + " replications", each -> each)
                .drawn(
                        "distribution, min to max",
                        each -> "",
                        each -> runs.isOpen(each) ? "" : ReplicationStrip.draw(runs.shown(each)))
                .only(FULL)
                .figure("mean", runs::text)
                .figure(
                        "95 % confidence",
                        each -> runs.interval(each).text(runs.shown(each).unit()))
                .figure("sd", each -> runs.isOpen(each) ? "" : runs.text(each, Scalar::sd))
                .only(FULL)
                .figure("min", each -> runs.text(each, Scalar::min))
                .only(FULL)
                .figure("p50", each -> runs.text(each, Scalar::p50))
                .figure("p90", each -> runs.text(each, Scalar::p90))
                .only(FULL)
                .figure("p99", each -> runs.text(each, Scalar::p99))
                .figure("max", each -> runs.text(each, Scalar::max))
                .table("Replications")
                .atMost(REPLICATED_SHOWN);
        String hint = "The summary shows the worst run. Charts, workload tables and traces show run 1."
                + " In the distributions, a dot is one run, the line is the mean and the bar is its 95 % confidence interval. "
                + (all.scalars().size() - rows.size())
                + " other metrics, most of them identical in all runs, are in the result file.";
        return new Section(
                "replications",
                "Replications",
                VerdictReasons.counts(result).orElse(""),
                List.of(new ReportText(Tone.SOFT, hint).only(FULL), table));
    }

    private boolean isAsked(Scalar metric) {
        return result.expectations().stream().anyMatch(each -> each.text().startsWith(metric.name() + " "));
    }

    private Section assumptions() {
        List<AssumptionUse> changed =
                result.assumptions().stream().filter(AssumptionUse::overridden).toList();
        String kinds = "Each model parameter has a confidence level. Documented: in the vendor's documentation."
                + " Stated: said by the vendor's engineers. Measured: from a published measurement."
                + " Inferred: an estimate; test its effect with a sweep."
                + (changed.isEmpty()
                        ? " This scenario overrides no parameter."
                        : " This scenario has these overrides:");
        return new Section(
                "assumptions",
                "Assumptions",
                List.of(
                        new ReportText(kinds).only(FULL),
                        assumptions("Overrides", changed).only(DETAIL),
                        assumptions("All model parameters", result.assumptions())
                                .only(FULL)));
    }

    private static ReportTable assumptions(String title, List<AssumptionUse> entries) {
        return new TableOf<>(entries)
                .code("parameter", AssumptionUse::id)
                .name(
                        "value",
                        each -> (each.assumed() ? "assumed " : "") + each.value(),
                        each -> each.overridden() ? Tone.STRONG : Tone.PLAIN)
                .name("default", each -> each.standard() == null ? "" : each.standard())
                .name(
                        "confidence",
                        AssumptionUse::confidence,
                        each -> each.confidence().equals("inferred") ? Tone.UNSURE : Tone.PLAIN)
                .prose("source", AssumptionUse::source)
                .table(title);
    }

    private Section again() {
        RunSummary run = result.run();
        String same = run.measured() == null
                ? "The same scenario, seed and version give a byte-identical result on every machine."
                : "The same scenario and seed offer the same load again. The real system's answers will differ.";
        String work = "; " + Figures.count(run.events()) + " events, " + Figures.count(run.messages()) + " messages";
        String size = Figures.duration(run.simulated()) + " " + run.origin() + ", including "
                + Figures.duration(run.warmup())
                + " of warm-up that is excluded from the statistics" + (run.measured() == null ? work : "")
                + ". Scenario: "
                + result.scenario().path() + ", SHA-256 "
                + result.scenario().sha256() + ".";
        String identity = "seed " + run.seed() + ", fingerprint " + run.fingerprint() + ", "
                + Words.program(run.version(), run.model());
        List<ReportBlock> blocks = new ArrayList<>();
        if (run.estimate() != null && !run.estimate().isWhole()) {
            blocks.addAll(new CommandLabel(CommandLabel.EXACT, true)
                    .blocks(run.estimate().exact()));
        }
        blocks.add(new ReportText(same).only(FULL));
        blocks.add(new ReportText(Tone.SOFT, identity));
        RunSummary shown = result.shownRun().run();
        String ofScreen = "The first screen has seed " + shown.seed() + ", fingerprint " + shown.fingerprint() + ".";
        if (result.decidingRun() != null && result.replications().count() == 1) {
            blocks.add(new ReportText(Tone.SOFT, ofScreen));
        }
        blocks.add(new CommandToRepeat(result.again()));
        if (result.decidingRun() != null && result.replications().count() > 1) {
            blocks.addAll(new CommandLabel(ofScreen, true).blocks(result.shownRunCommand()));
        }
        blocks.add(new ReportText(Tone.SOFT, size).only(FULL));
        return new Section("again", "Reproduce", blocks);
    }

    /** A few events that tell what went on inside: the faults, and after each the first of every kind that is not frequent. */
    private List<SystemEvent> highlights() {
        List<SystemEvent> told = new ArrayList<>();
        Set<String> kinds = new HashSet<>(); // Looked up, never iterated.
        for (SystemEvent event : result.events()) {
            if (event.fault() != null) {
                kinds.clear();
            }
            boolean worth = event.fault() != null
                    || event.at() > 0 && !ChartData.FREQUENT.contains(event.type()) && kinds.add(event.type());
            if (worth && told.size() < HIGHLIGHTS_MAX) {
                told.add(event);
            }
        }
        return told;
    }
}
