package dsqlsim.render.study;

import static dsqlsim.render.document.ComposedReport.Importance.DETAIL;
import static dsqlsim.render.document.ComposedReport.Importance.FULL;

import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.CommandToRepeat;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.OutageParts;
import dsqlsim.render.summary.SharedLines;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RiskResult;
import dsqlsim.report.RiskResult.BoundedFigure;
import dsqlsim.report.RiskResult.FailureSource;
import dsqlsim.report.RiskResult.JudgedObjective;
import dsqlsim.report.RiskResult.LongerAway;
import dsqlsim.report.RiskResult.OtherRate;
import dsqlsim.report.RiskResult.RiskOfDesign;
import dsqlsim.report.RiskResult.SavingChange;
import dsqlsim.report.RiskResult.ShareOfMinutes;
import dsqlsim.report.RiskResult.UnrecoveredFailure;
import dsqlsim.report.RunShare;
import dsqlsim.report.SummaryLine;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.words.PhaseClause;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The composition of a risk report: a method for each section, in the order of reading. */
public final class RiskReport {
    private static final int CAUSES_SHOWN = 3;
    private static final String NOT_SEEN = "< ";
    private static final String ASSUMED =
            "Assumed, not published: the failure rates (risk.*), estimated from public incident reports.";

    private final RiskResult result;
    private final List<Double> longerThan;
    private final List<RiskOfDesign> ran;

    private RiskReport(RiskResult result, List<Double> longerThan) {
        this.result = result;
        this.longerThan = longerThan;
        this.ran = RiskHeadline.ranked(result);
    }

    /** The report; {@code longerThan}: the times in seconds that were asked for. */
    public static ComposedReport of(RiskResult result, List<Double> longerThan) {
        RiskReport report = new RiskReport(result, longerThan);
        RiskHeadline headline = new RiskHeadline(result);
        Map<String, List<SummaryLine>> inputs = new LinkedHashMap<>();
        result.inputs().forEach((architecture, lines) -> inputs.put(DatabaseName.of(result, architecture), lines));
        PassStatus status = headline.status();
        return new ComposedReport(
                new ReportHead(
                        headline.answer(),
                        status.tone(),
                        status.text(),
                        result.scenario().name() + ": annual downtime and data loss on "
                                + Figures.counted(result.designs().size(), "architecture") + " (simulated)",
                        "",
                        headline.conditions()),
                List.of(
                        report.summary(),
                        report.objectives(),
                        report.year(),
                        report.rates(),
                        report.unrecovered(),
                        report.causes(),
                        report.parts(),
                        report.changes(),
                        SharedLines.section("inputs", "System and load", inputs),
                        report.failures(),
                        report.notes(),
                        report.again()));
    }

    private Section summary() {
        TableOf<RiskOfDesign> table = new TableOf<>(ran).name("Architecture", RiskOfDesign::architecture);
        if (ran.stream().anyMatch(each -> each.verdict() != null)) {
            table.name(
                    "Result",
                    each -> PassStatus.of(each.verdict()).text(),
                    each -> PassStatus.of(each.verdict()).tone());
        }
        table.figure("Annual downtime", RiskFigures.downtime(ran))
                .figure("95 % upper bound", RiskFigures.upperBound(ran))
                .figure("Availability", RiskFigures::availability)
                .figure("Commits lost per year", RiskFigures::lost);
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(table.table("Annual downtime and data loss").asRecords());
        blocks.add(
                new ReportText(
                        Tone.SOFT,
                        "Expected values from " + runs()
                                + " runs per architecture. The upper bound includes outcomes that these runs did not show; more runs (--runs) lower it."));
        if (result.failures().stream().anyMatch(FailureSource::assumed)) {
            blocks.add(new ReportText(ASSUMED).only(FULL));
        }
        return new Section("summary", "", blocks);
    }

    private record ObjectiveOfDesign(String design, JudgedObjective judged) {}

    private Section objectives() {
        List<ObjectiveOfDesign> all = new ArrayList<>();
        ran.forEach(design ->
                design.objectives().forEach(each -> all.add(new ObjectiveOfDesign(design.architecture(), each))));
        TableOf<ObjectiveOfDesign> table = new TableOf<>(all)
                .name("architecture", ObjectiveOfDesign::design)
                .name("fault type", each -> each.judged.objective().disruption())
                .duration("RTO", each -> each.judged.rto())
                .column(
                        CellKind.NAME,
                        "RTO objective",
                        each -> judged(each.judged.objective().rto(), each.judged.rtoVerdict()))
                .duration("RPO", each -> each.judged.rpo())
                .column(
                        CellKind.NAME,
                        "RPO objective",
                        each -> judged(each.judged.objective().rpo(), each.judged.rpoVerdict()));
        List<ReportBlock> notes = new ArrayList<>();
        all.stream()
                .map(each -> each.judged.share())
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(first -> {
                    table.figure(
                            "Runs met",
                            each -> ComparisonColumns.runsMet(
                                    each.judged.share(),
                                    VerdictRules.worst(each.judged.rtoVerdict(), each.judged.rpoVerdict())));
                    notes.add(
                            new ReportText(
                                    Tone.SOFT,
                                    first.rule()
                                            + " These verdicts can differ from those of assess and compare. Here a failure ends with its repair, the return of the failed component counts, and only the failures listed for risk occur."));
                });
        for (ObjectiveOfDesign each : all) {
            if (each.judged.failure() != null) {
                notes.add(new ReportText(each.design + " has its longest "
                        + each.judged.objective().disruption()
                        + " outage after '" + each.judged.failure() + "'"
                        + Optional.ofNullable(each.judged.phase())
                                .flatMap(RecoveryPhase::of)
                                .map(phase -> ": " + PhaseClause.of(phase, null))
                                .orElse("")
                        + ". To find the setting behind it, 'run' that fault."));
            }
            RunShare share = each.judged.share();
            if (share != null && share.reason() != null) {
                notes.add(new ReportText(each.design + " is UNKNOWN for "
                        + each.judged.objective().disruption() + ": " + share.reason() + "."));
            }
        }
        notes.add(0, table.table("Objectives").asRecords());
        return new Section("objectives", "Objectives (worst single failure)", "", notes);
    }

    private record FailuresOfDesign(String design, List<String> failures, String reason) {}

    private Section unrecovered() {
        List<FailuresOfDesign> all = new ArrayList<>();
        for (RiskOfDesign design : ran) {
            Map<String, List<String>> byReason = new LinkedHashMap<>();
            for (UnrecoveredFailure each : design.unrecovered()) {
                byReason.computeIfAbsent(each.reason(), none -> new ArrayList<>())
                        .add(each.what());
            }
            byReason.forEach(
                    (reason, failures) -> all.add(new FailuresOfDesign(design.architecture(), failures, reason)));
        }
        List<ReportBlock> sentences = new ArrayList<>();
        all.forEach(each -> sentences.add(new ReportText(
                each.design + " after " + String.join(" or ", each.failures) + ": " + each.reason + ".")));
        return new Section("unrecovered", "Outages that last until the repair", "", sentences);
    }

    private static ReportText judged(Double allowed, Verdict verdict) {
        ReportText limit = new ReportText(Figures.duration(allowed));
        return verdict == null
                ? limit
                : limit.then(
                        PassStatus.of(verdict).tone(), PassStatus.of(verdict).text());
    }

    private Section year() {
        TableOf<RiskOfDesign> table = new TableOf<>(ran)
                .name("architecture", RiskOfDesign::architecture)
                .figure("downtime", downtimes(RiskOfDesign::minutesAway))
                .figure("commits lost", each -> bounded(each.commitsLost(), RiskFigures::commits))
                .figure("P(data loss)", each -> bounded(each.anyLost(), RiskReport::share));
        for (double each : longerThan) {
            table.figure("P(outage > " + round(each) + ")", design -> longer(design.longerThan(each)));
        }
        return new Section(
                "confidence",
                "Annual figures with 95 % confidence intervals",
                "",
                List.of(
                        table.table("Confidence intervals").asRecords(),
                        new ReportText(
                                Tone.SOFT,
                                "P is the probability of at least one such event in a year. \"" + NOT_SEEN.strip()
                                        + "\" marks the upper bound of an outcome that no run showed.")));
    }

    private String runs() {
        int least = ran.stream().mapToInt(RiskOfDesign::runs).min().orElse(0);
        int most = ran.stream().mapToInt(RiskOfDesign::runs).max().orElse(0);
        return Figures.count(least) + (most == least ? "" : " to " + Figures.count(most));
    }

    private static String longer(LongerAway away) {
        return bounded(new BoundedFigure(away.mean(), away.low(), away.high()), RiskReport::share);
    }

    /** Returns a column of downtimes with their intervals. The upper bounds have their own unit, because they can be far larger. */
    private Function<RiskOfDesign, String> downtimes(Function<RiskOfDesign, BoundedFigure> of) {
        Function<Double, String> expected =
                RiskFigures.time(ran.stream().map(of).map(BoundedFigure::mean));
        Function<Double, String> high = RiskFigures.time(ran.stream().map(of).map(BoundedFigure::high));
        return each -> bounded(of.apply(each), expected, high);
    }

    private static String bounded(BoundedFigure figure, Function<Double, String> text) {
        return bounded(figure, text, text);
    }

    private static String bounded(BoundedFigure figure, Function<Double, String> text, Function<Double, String> high) {
        return figure.mean() == 0
                ? NOT_SEEN + high.apply(figure.high())
                : text.apply(figure.mean()) + " (" + text.apply(figure.low()) + " to " + high.apply(figure.high())
                        + ")";
    }

    private static String share(Double of) {
        return Figures.share(RiskFigures.coarse(of));
    }

    /** {@code 10 min}, {@code 4 h}. */
    static String round(double seconds) {
        return seconds >= 3600 && seconds % 3600 == 0
                ? Figures.digits(seconds / 3600) + " h"
                : seconds >= 60 && seconds % 60 == 0
                        ? Figures.digits(seconds / 60) + " min"
                        : Figures.duration(seconds);
    }

    // ---- what it rests on

    private Section rates() {
        TableOf<RiskOfDesign> table = new TableOf<>(ran).name("architecture", RiskOfDesign::architecture);
        List<Double> factors = ran.isEmpty()
                ? List.of()
                : ran.get(0).rates().stream().map(OtherRate::factor).toList();
        for (int i = 0; i < factors.size(); i++) {
            int which = i;
            String title = Figures.digits(factors.get(i)) + " x failure rate";
            table.figure(title, downtimes(each -> each.rates().get(which).minutesAway()));
        }
        return new Section(
                "rates",
                "Annual downtime at other failure rates",
                "",
                List.of(table.table("Other failure rates").asRecords().only(DETAIL)));
    }

    /** Something that costs a design minutes. */
    private record CauseOfDesign(String design, ShareOfMinutes share, double all) {}

    private Section causes() {
        return shares("causes", "Downtime by failure", RiskOfDesign::causes);
    }

    private Section parts() {
        return shares("phases", "Downtime by recovery phase", RiskOfDesign::parts);
    }

    private Section shares(String id, String title, Function<RiskOfDesign, List<ShareOfMinutes>> of) {
        List<CauseOfDesign> first = new ArrayList<>();
        List<CauseOfDesign> all = new ArrayList<>();
        for (RiskOfDesign design : ran) {
            double sum = of.apply(design).stream()
                    .mapToDouble(ShareOfMinutes::minutes)
                    .sum();
            for (ShareOfMinutes each : of.apply(design)) {
                all.add(new CauseOfDesign(design.architecture(), each, sum));
            }
            first.addAll(all.stream()
                    .filter(each -> each.design.equals(design.architecture()))
                    .limit(CAUSES_SHOWN)
                    .toList());
        }
        return new Section(
                id,
                title,
                "",
                List.of(table(title, first), table("Full list", all).only(FULL)));
    }

    private static ReportTable table(String title, List<CauseOfDesign> causes) {
        Function<Double, String> time = RiskFigures.time(causes.stream().map(each -> each.share.minutes()));
        return new TableOf<>(causes)
                .name("architecture", CauseOfDesign::design)
                .name("cause", each -> OutageParts.label(each.share.what()))
                .figure("per year", each -> time.apply(each.share.minutes()))
                .figure("share", each -> share(each.share.minutes() / each.all))
                .table(title);
    }

    /** A change of one design. */
    private record ChangeOfDesign(String design, SavingChange change) {}

    private Section changes() {
        List<ChangeOfDesign> best = ran.stream()
                .flatMap(design ->
                        design.changes().stream().limit(1).map(each -> new ChangeOfDesign(design.architecture(), each)))
                .toList();
        Function<Double, String> time = RiskFigures.time(best.stream().map(each -> each.change.saved()));
        return new Section(
                "changes",
                "Most effective parameter change",
                "",
                List.of(new TableOf<>(best)
                        .name("architecture", ChangeOfDesign::design)
                        .name("parameter", each -> each.change.setting())
                        .figure("from", each -> each.change.from())
                        .figure("to", each -> each.change.to())
                        .figure("downtime saved per year", each -> time.apply(each.change.saved()))
                        .table("Most effective parameter changes")));
    }

    /** Groups the sources that have the same kind of fault, rate and duration. */
    public static List<List<FailureSource>> alike(List<FailureSource> sources) {
        Map<String, List<FailureSource>> alike = new LinkedHashMap<>();
        for (FailureSource each : sources) {
            String kind = each.what().replaceFirst(" .*", "");
            alike.computeIfAbsent(kind + each.perYear() + each.lasts(), none -> new ArrayList<>())
                    .add(each);
        }
        return List.copyOf(alike.values());
    }

    private Section failures() {
        boolean assumed = result.failures().stream().anyMatch(FailureSource::assumed);
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new TableOf<>(alike(result.failures()))
                .name("failure", RiskReport::places)
                .figure("per year, each", each -> Figures.digits(each.get(0).perYear()))
                .figure("mean duration", each -> Figures.duration(each.get(0).mean()))
                .table("Failure rates"));
        if (assumed) {
            blocks.add(
                    new ReportText(
                            Tone.SOFT,
                            ASSUMED
                                    + " 'dsqlsim assumptions' lists them. Put your own rates in the scenario's 'risk' section."));
        }
        return new Section("failures", "Failure rates", "", blocks);
    }

    /** Names a group of {@link #alike} sources. */
    public static String places(List<FailureSource> alike) {
        FailureSource first = alike.get(0);
        return alike.size() == 1
                ? first.what()
                : first.what().replaceFirst(" .*", "") + " (" + alike.size() + " locations)";
    }

    private Section notes() {
        List<ReportText> notes = new ArrayList<>();
        result.designs().stream()
                .filter(each -> each.error() != null)
                .forEach(each -> notes.add(new ReportText(each.architecture()
                        + " could not be simulated because of an internal error: " + each.error() + ".")));
        ran.stream().filter(each -> !each.notRun().isEmpty()).forEach(each -> notes.add(new ReportText(notRun(each))));
        notes.add(new ReportText("Downtime is the time in which clients of any region cannot read, write or connect."
                        + " A partial failure counts by its unserved share. Failures occur at random and independently."
                        + " Every recovery is simulated to its end. An outage without one lasts until the repair.")
                .only(DETAIL));
        result.leftOut()
                .forEach(each -> notes.add(
                        new ReportText("Not compared: " + each.architecture() + ", because " + each.reason() + ".")));
        result.warnings().forEach(each -> notes.add(new ReportText("Warning: " + each + ".")));
        return new Section("notes", "Notes", "", notes);
    }

    private static String notRun(RiskOfDesign design) {
        List<String> named = design.notRun().stream()
                .limit(CAUSES_SHOWN)
                .map(each -> String.join(" with ", each.what()))
                .toList();
        int others = design.notRun().size() - named.size();
        return "Not simulated on " + design.architecture() + ": " + String.join("; ", named)
                + (others == 0 ? "" : "; and " + others + " more combinations (see not-run in the JSON file)") + ".";
    }

    private Section again() {
        return new Section(
                "again",
                "Reproduce",
                List.of(
                        new ReportText("seed " + result.seed() + ", dsqlsim " + result.version()),
                        new CommandToRepeat(result.reproduce())));
    }
}
