package dsqlsim.render.study;

import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.report.Diff;
import dsqlsim.report.Diff.TransactionChanges;
import dsqlsim.report.DiffOutcome;
import dsqlsim.report.DiffOutcome.ChangeKind;
import dsqlsim.report.DiffOutcome.JudgedChange;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.MetricDifference;
import dsqlsim.report.OlderReasons;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunStatus;
import dsqlsim.report.StudySummary;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The composition of a report on the differences between two runs, which it calls a and b. */
public final class DiffReport {
    private static final int METRICS_SHOWN = 12;
    private static final int METRICS_NAMED = 3;
    private static final int TRANSACTIONS_SHOWN = 8;
    private static final String EXPECTATION = "expectation ";

    /** The metrics that mix the periods around a fault: availability, and the statistics of a latency. */
    private static final Pattern MIXED = Pattern.compile("(availability|[^( ]*\\.(p\\d|mean|max)).*");

    private static final List<String> SERVICE = List.of("rto", "throughput");
    private static final List<MetricName> ABORT_COUNTS =
            List.of(MetricName.ABORTED_OCC, MetricName.ABORTED_DEADLOCK, MetricName.ABORTS_ON);

    private final Diff diff;
    private final DiffOutcome outcome;
    private final Map<String, StudySummary> summaries = new TreeMap<>();
    private final Map<String, MetricDifference> differences = new TreeMap<>();
    private final RunRows runs;

    private DiffReport(Diff diff) {
        this.diff = diff;
        this.outcome = diff.outcome();
        diff.metrics().stream()
                .filter(each -> each.difference() != null)
                .forEach(each -> differences.putIfAbsent(each.name(), each));
        if (outcome != null) {
            summaries.putAll(Map.of("a", outcome.a(), "b", outcome.b()));
        }
        Map<String, RunAccount> accounts = new TreeMap<>();
        summaries.forEach((letter, side) -> accounts.put(letter, side.worst()));
        this.runs = new RunRows("Run", accounts);
    }

    /** The report of a difference. */
    public static ComposedReport of(Diff diff) {
        return new DiffReport(diff).compose(false);
    }

    /** Returns the report of a control run. No page has it, so the terminal also lists single transactions, and their total delay. */
    public static ComposedReport ofControl(Diff diff) {
        return new DiffReport(diff).compose(true);
    }

    private ComposedReport compose(boolean control) {
        List<Section> sections = new ArrayList<>(outcome == null ? List.of() : results());
        boolean older = runs.isEmpty()
                || summaries.values().stream()
                        .anyMatch(each -> each.worst().states().isEmpty());
        sections.addAll(List.of(
                metrics(),
                transactions(control),
                runs.causes(each -> true),
                runs.inputs(),
                firstEvent(),
                older ? PeriodTable.of("run", summaries) : runs.states(),
                runs.assumed(),
                warnings(),
                sides()));
        return new ComposedReport(head(), sections);
    }

    private ReportHead head() {
        String subject = diff.a().label() + " (a) and " + diff.b().label() + " (b)";
        if (outcome == null) {
            return new ReportHead("", Tone.PLAIN, "", subject, "", "");
        }
        if (outcome.change() == ChangeKind.UNKNOWN) {
            String answer = "Run b may be worse: " + outcome.paired().shortage() + ".";
            return new ReportHead(answer, PassStatus.UNKNOWN.tone(), PassStatus.UNKNOWN.text(), subject, "", "");
        }
        List<JudgedChange> judged = judged();
        ChangeKind overall = DiffOutcome.overall(judged);
        List<String> clauses = new ArrayList<>();
        for (ChangeKind kind : List.of(ChangeKind.WORSE, ChangeKind.BETTER)) {
            List<String> quotes = decisive(kind).stream().map(this::quote).toList();
            String more = quotes.size() > METRICS_NAMED ? " and " + (quotes.size() - METRICS_NAMED) + " more" : "";
            if (!quotes.isEmpty()) {
                String named = String.join(", ", quotes.subList(0, Math.min(METRICS_NAMED, quotes.size())));
                clauses.add(kind == overall ? 0 : clauses.size(), kind.label() + " in " + named + more);
            }
        }
        String answer = clauses.isEmpty() ? undecided() : "Run b is " + String.join(". It is ", clauses) + ".";
        Map<String, Long> duplicates = new LinkedHashMap<>();
        duplicates.put("run a", outcome.a().duplicates());
        duplicates.put("run b", outcome.b().duplicates());
        answer += DuplicateCommits.sentence("in", duplicates);
        return new ReportHead(
                answer,
                outcome.b().badge().tone(),
                verdict(outcome.a()) + " -> " + verdict(outcome.b()),
                subject,
                "",
                "");
    }

    /** Returns the changes that the headline judges. */
    private List<JudgedChange> judged() {
        List<JudgedChange> judged = new ArrayList<>(changes());
        judged.removeIf(this::isMixed);
        judged.addAll(steady());
        if (hasOnlyOutage(outcome.a(), outcome.b()) || hasOnlyOutage(outcome.b(), outcome.a())) {
            ChangeKind kind = outcome.a().downtime() == null ? ChangeKind.WORSE : ChangeKind.BETTER;
            judged.add(0, new JudgedChange("rto", "", "", kind, true, false));
        } else if (outcome.downtime() != null) {
            judged.add(
                    (int) judged.stream()
                            .takeWhile(each -> each.name().equals("verdict"))
                            .count(),
                    outcome.downtime());
        }
        // An outage leaves fewer transactions to abort, so the run that serves less gets no credit for that count.
        List<ChangeKind> ofService = judged.stream()
                .filter(each -> each.decisive() && (SERVICE.contains(each.name()) || each.equals(outcome.downtime())))
                .map(JudgedChange::change)
                .toList();
        judged.removeIf(each -> MetricKey.parse(each.name())
                        .filter(key -> ABORT_COUNTS.contains(key.name()))
                        .isPresent()
                && ofService.stream().anyMatch(kind -> kind != each.change()));
        return judged;
    }

    private List<JudgedChange> decisive(ChangeKind kind) {
        return distinct(judged().stream()
                .filter(each -> each.decisive() && each.change() == kind)
                .toList());
    }

    /** Quotes the row of a change. Several runs are judged by their means, so the table of metrics then precedes the summary. */
    private String quote(JudgedChange change) {
        boolean byMeans = isRepeated() && changes().contains(change) && isListed(change);
        return summaryRows().stream()
                .filter(each -> !byMeans && each.metric().equals(change.name()))
                .findFirst()
                .map(SummaryRow::quote)
                .orElse(quote((byMeans ? "mean " : "") + title(change), change.a(), change.b()));
    }

    private static String quote(String title, String a, String b) {
        return title + " (" + bothSides(a, b) + ")";
    }

    private static String bothSides(String a, String b) {
        return (a.equals(Figures.NONE) ? "none" : a) + " in a, " + (b.equals(Figures.NONE) ? "none" : b) + " in b";
    }

    /** Returns the headline without a decisive change. It quotes the RTO, or else the cost. */
    private String undecided() {
        String metric = summaries.values().stream().anyMatch(each -> each.downtime() != null) ? "rto" : "cost";
        return summaryRows().stream()
                .filter(each -> each.metric().equals(metric))
                .map(each -> "Neither run is shown to be better by more than " + Figures.share(outcome.tolerance())
                        + ". " + each.title() + ": "
                        + bothSides(SummaryRow.words(each.a()), SummaryRow.words(each.b())) + ".")
                .findFirst()
                .orElseThrow();
    }

    /** Returns true if one side has an outage, and the other no fault. That one has no RTO to compare. */
    private static boolean hasOnlyOutage(StudySummary side, StudySummary other) {
        if (side.downtime() == null || side.downtime().seconds() == 0 || other.worst() == null) {
            return false;
        }
        return other.worst().inputs().stream().noneMatch(each -> each.label().matches("Fault|Action"));
    }

    private static String verdict(StudySummary side) {
        return side.badge().text() + closeMark(side) + (side.details().estimate() == null ? "" : " (estimate)");
    }

    private static String closeMark(StudySummary side) {
        return side.passesClosely() ? RunRows.CLOSE : "";
    }

    /** Returns true for a change that the length of a run with a fault can reverse. The steady periods are judged instead. */
    private boolean isMixed(JudgedChange change) {
        return outcome != null
                && outcome.steady() != null
                && MIXED.matcher(change.name()).matches();
    }

    /** Returns true if an expectation of either run names the metric. */
    private boolean isAsked(JudgedChange change) {
        return summaries.values().stream()
                .flatMap(each -> each.worst().inputs().stream())
                .anyMatch(each -> each.label().equals("Objective")
                        && each.text().matches("(.*; )?" + Pattern.quote(change.name()) + " ?[<>=!].*"));
    }

    private List<JudgedChange> steady() {
        return outcome == null || outcome.steady() == null
                ? List.of()
                : outcome.steady().stream().filter(JudgedChange::decisive).toList();
    }

    /** Leaves out a change that only repeats an earlier one for a region, a workload, a fault or a percentile. */
    private static List<JudgedChange> distinct(List<JudgedChange> changes) {
        Map<String, JudgedChange> first = new LinkedHashMap<>();
        for (JudgedChange each : changes) {
            String metric =
                    each.name().replaceAll("^endpoint-|^(commit|read|write) |(\\(| during |\\.p\\d|\\.mean).*", "");
            first.putIfAbsent(metric.replaceFirst("^objective of .*", "verdict") + each.change(), each);
        }
        return List.copyOf(first.values());
    }

    /** A row of the summary. {@code metric} is the name of its {@link JudgedChange}. */
    private record SummaryRow(String metric, String title, ReportText a, ReportText b, ReportText judgement) {
        SummaryRow(String metric, String title, String a, String b, ReportText judgement) {
            this(metric, title, new ReportText(a), new ReportText(b), judgement);
        }

        String quote() {
            return DiffReport.quote(title, words(a), words(b));
        }

        static String words(ReportText cell) {
            return String.join(
                    " ", cell.phrases().stream().map(each -> each.text()).toList());
        }
    }

    private SummaryRow row(String title, String metric, Function<StudySummary, String> figure) {
        return new SummaryRow(metric, title, figure.apply(outcome.a()), figure.apply(outcome.b()), judgement(metric));
    }

    private static List<ExpectationResult> expectations(StudySummary side) {
        return side.details().expectations();
    }

    private List<String> expected() {
        return RunRows.texts(List.copyOf(summaries.values()), DiffReport::expectations);
    }

    private List<SummaryRow> summaryRows() {
        List<SummaryRow> rows = new ArrayList<>();
        rows.add(row("Verdict", "verdict", each -> each.verdict() + closeMark(each)));
        if (isRepeated() && summaries.values().stream().anyMatch(DiffReport::isCounted)) {
            rows.add(new SummaryRow("", "Runs met", met(outcome.a()), met(outcome.b()), new ReportText("")));
        }
        rows.add(row("RTO (downtime)", "rto", each -> PeriodTable.text(each.downtime())));
        JudgedChange total = outcome.downtime();
        if (total != null) {
            rows.add(new SummaryRow(
                    total.name(),
                    "Total downtime" + (!isRepeated() ? "" : outcome.paired() == null ? " in run 1" : " (mean)"),
                    total.a(),
                    total.b(),
                    total.a().equals(total.b()) ? new ReportText("") : label(total)));
        }
        rows.add(row("RPO (data at risk)", StudySummary.DATA_AT_RISK, each -> PeriodTable.text(each.dataAtRisk())));
        for (String text : expected()) {
            rows.add(new SummaryRow(
                    EXPECTATION + text,
                    text,
                    RunRows.cell(expectations(outcome.a()), text, true),
                    RunRows.cell(expectations(outcome.b()), text, true),
                    judgement(EXPECTATION + text)));
        }
        rows.add(row("Monthly cost", "cost", each -> each.costRange().text()));
        return rows;
    }

    private List<Section> results() {
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new TableOf<>(summaryRows())
                .name(
                        outcome.a().runs() != outcome.b().runs()
                                ? "Worst run"
                                : isRepeated() ? "Worst of " + outcome.a().runs() + " runs" : "Result",
                        SummaryRow::title)
                .column(CellKind.FIGURE, "a", SummaryRow::a)
                .column(CellKind.FIGURE, "b", SummaryRow::b)
                .column(CellKind.NAME, "", SummaryRow::judgement)
                .table("Summary")
                .asRecords());
        summaries.forEach((name, side) -> RunRows.remarks(expectations(side))
                .forEach(each -> blocks.add(new ReportText(name + ": " + each + "."))));
        summaries.forEach((letter, side) -> {
            if (side.reason() != null) {
                String seed = side.alike() < side.runs() ? " (with --seed " + side.seed() + ")" : "";
                blocks.add(new ReportText(side.badge().text() + " in " + letter + ": " + side.reason() + seed + "."));
            }
        });
        if (summaries.values().stream().anyMatch(each -> !closeMark(each).isEmpty())) {
            blocks.add(RunRows.closeNote());
        }
        List<String> letters = runs.isEmpty() ? List.of() : List.copyOf(summaries.keySet());
        List<ReportBlock> requests = new ArrayList<>(runs.results(
                "Requests and longest phase",
                () -> new TableOf<>(letters).name("Run", each -> each),
                table -> {},
                List.of(),
                each -> summaries.get(each).worst(),
                letters.size()));
        if (isRepeated() && summaries.values().stream().noneMatch(DiffReport::showsFirstRun)) {
            requests.addAll(runs.basis(null));
        }
        return List.of(
                new Section("answer", "Summary", blocks),
                new Section("requests", "Requests", requests),
                runs.workloads(),
                latencies());
    }

    /** Returns true for a result file of several runs. It has the requests of its first run, and a note says so. */
    private static boolean showsFirstRun(StudySummary side) {
        return side.worst() == null || side.worst().notes().stream().anyMatch(each -> each.contains(" run 1 of "));
    }

    /** Returns true if the verdict of each run is known. The summary of an older file gives all runs the status of the worst. */
    private static boolean isCounted(StudySummary side) {
        return side.status() != RunStatus.NOTHING_EXPECTED
                && side.unknownRuns() != null
                && (side.status() == RunStatus.PASS || side.alike() < side.runs() || !showsFirstRun(side));
    }

    private static String met(StudySummary side) {
        if (!isCounted(side)) {
            return Figures.NONE;
        }
        int failed = side.status() == RunStatus.FAIL ? side.alike() : 0;
        return (side.runs() - failed - side.unknownRuns()) + " of " + side.runs();
    }

    private boolean isRepeated() {
        return diff.a().replications() + diff.b().replications() > 2;
    }

    private Section latencies() {
        ReportTable table = new TableOf<>(steady())
                .name("mean of a steady period" + (isRepeated() ? " in run 1" : ""), JudgedChange::name)
                .figure("a", JudgedChange::a)
                .figure("b", JudgedChange::b)
                .name("", each -> each.change().label(), each -> each.change().tone())
                .table("Changes of latency")
                .asRecords()
                .atMost(METRICS_SHOWN);
        return new Section("latency", "Latency", List.of(table));
    }

    private ReportText judgement(String name) {
        return changes().stream()
                .filter(each -> each.name().equals(name) && each.change() != null && !isMixed(each))
                .findFirst()
                .map(DiffReport::label)
                .orElse(new ReportText(""));
    }

    private static ReportText label(JudgedChange judged) {
        return judged.decisive() || judged.change() == ChangeKind.NOT_MEASURABLE
                ? new ReportText(judged.change().tone(), judged.change().label())
                : new ReportText(judged.change().label() + ", tolerated");
    }

    private Section sides() {
        ReportTable table = new TableOf<>(List.of("a", "b"))
                .name("", each -> each, each -> Tone.STRONG)
                .name("run", each -> side(each).label())
                .name(
                        "architecture",
                        each -> side(each).architecture() + ", seed "
                                + side(each).seed())
                .name("fingerprint", each -> side(each).fingerprint())
                .table("Runs compared")
                .asRecords();
        List<ReportBlock> blocks = new ArrayList<>(List.of(table));
        blocks.addAll(runs.commands());
        blocks.addAll(RunRows.exactCommands(summaries));
        return new Section("runs", "Runs compared", blocks);
    }

    private Diff.Side side(String letter) {
        return letter.equals("a") ? diff.a() : diff.b();
    }

    private Section firstEvent() {
        Importance importance = diff.firstEvent() == null ? Importance.FIRST : Importance.DETAIL;
        return new Section("first-event", "First divergence", List.of(new ReportText(parting()).only(importance)));
    }

    private String parting() {
        Diff.FirstEvent first = diff.firstEvent();
        if (first == null) {
            return diff.a().replications() > 1
                            || !diff.a().fingerprint().equals(diff.b().fingerprint())
                    ? "The event logs of the first runs agree."
                    : "Both runs have identical events.";
        }
        boolean internal = (first.a() + " " + first.b()).matches(".*kind \\d+ .*");
        String number = first.number() == null ? "" : " (event " + Figures.count(first.number()) + ")";
        return "The runs first diverge at " + Figures.moment(first.at()) + number
                + (internal ? "." : ". Run a: " + said(first.a()) + ". Run b: " + said(first.b()) + ".");
    }

    private static String said(String event) {
        return event == null ? "no event" : event;
    }

    // ---- metrics

    private List<JudgedChange> changes() {
        return outcome != null
                ? outcome.changes()
                : diff.metrics().stream()
                        .filter(MetricDifference::real)
                        .map(each -> new JudgedChange(
                                each.name(),
                                Figures.value(each.a(), each.unit()),
                                Figures.value(each.b(), each.unit()),
                                null,
                                true,
                                false))
                        .toList();
    }

    private Section metrics() {
        List<JudgedChange> measurable = new ArrayList<>(changes());
        measurable.removeIf(each -> isMixed(each)
                || (!each.decisive() && (each.change() == null || each.change() == ChangeKind.NOT_MEASURABLE)));
        measurable.sort(Comparator.comparing(each -> !each.decisive()));
        long chance = changes().stream()
                .filter(each -> each.change() == ChangeKind.NOT_MEASURABLE && !isMixed(each))
                .count();
        String rest = "The change of " + Figures.counted(chance, "metric")
                + " is not measurable. More runs (--repeat) can show smaller changes.";
        List<JudgedChange> shown = new ArrayList<>(distinct(measurable));
        if (shown.size() > METRICS_SHOWN
                && outcome != null) { // The terminal must show the rows that the headline quotes.
            shown.sort(Comparator.comparing(
                    each -> !each.decisive() || decisive(each.change()).indexOf(each) >= METRICS_NAMED));
        }
        Stream.concat(
                        changes().stream().filter(each -> isMixed(each) && isAsked(each)),
                        distinct(changes().stream()
                                        .filter(each -> isMixed(each) && each.decisive())
                                        .sorted(Comparator.comparing(
                                                each -> !each.name().endsWith(".p99")))
                                        .toList())
                                .stream())
                .distinct()
                .forEach(shown::add);
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(table(shown, "Measurable changes").asRecords().atMost(METRICS_SHOWN));
        if (chance > 0 || changes().isEmpty()) {
            blocks.add(new ReportText(changes().isEmpty() ? "No metric differs." : rest));
        }
        blocks.add(table(changes(), "Metrics that differ").only(Importance.FULL));
        return new Section("metrics", "Metrics", blocks);
    }

    private ReportTable table(List<JudgedChange> rows, String title) {
        boolean repeated = isRepeated();
        String paired = diff.a().replications() == diff.b().replications() ? "" : " of paired runs";
        return new TableOf<>(rows.stream().filter(this::isListed).toList())
                .name(repeated ? "mean of the runs" : "whole run", DiffReport::title)
                .figure("a", JudgedChange::a)
                .figure("b", JudgedChange::b)
                .figure(repeated ? "b - a" + paired + " (95 %)" : "b - a", this::difference)
                .column(
                        CellKind.NAME,
                        "",
                        each -> isMixed(each)
                                ? new ReportText(Tone.SOFT, "depends on the run's length")
                                : judgement(each.name()))
                .table(title);
    }

    /** Returns false for the verdict and the expectations, which only the summary shows. */
    private boolean isListed(JudgedChange change) {
        return !change.name().equals("verdict")
                && expected().stream().noneMatch(text -> change.name().equals(EXPECTATION + text));
    }

    /** Returns the label of a metric. It is its name, unless that does not say what is counted. */
    private static String title(JudgedChange change) {
        String name = change.name();
        int open = name.endsWith(")") ? name.indexOf('(') : -1;
        String clients = open < 0 ? "" : " of " + name.substring(open + 1, name.length() - 1);
        return switch (open < 0 ? name : name.substring(0, open)) {
            case "gave-up" -> "failed requests" + clients;
            case "unknown" -> "commits with unknown outcome" + clients;
            case "aborted.occ" -> "conflict aborts" + clients;
            case "aborted.deadlock" -> "deadlock aborts" + clients;
            case "failover-gap" -> "pause of commits for a new leader" + clients;
            case "leader-gap" -> "time without a leader" + clients;
            default -> name;
        };
    }

    private String difference(JudgedChange change) {
        MetricDifference known = differences.get(change.name());
        return known == null || change.open()
                ? ""
                : (known.difference() > 0 ? "+" : "")
                        + Figures.value(known.difference(), known.unit())
                        + SweepReport.margin(known.interval(), known.unit());
    }

    // ---- transactions

    private Section transactions(boolean control) {
        TransactionChanges changes = diff.transactions();
        if (changes == null) {
            return new Section("transactions", "", List.of());
        }
        List<String> parts = new ArrayList<>();
        add(parts, changes.gaveUp(), "failed only in a");
        add(parts, changes.rescued(), "failed only in b");
        add(parts, changes.aborted(), "had more aborts in a");
        add(parts, changes.failed(), "had more failed attempts in a");
        add(parts, changes.delayed(), "took longer in a");
        add(parts, changes.hastened(), "took longer in b");
        add(parts, changes.same(), "were unaffected");
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new ReportText("Of " + Figures.count(changes.matched()) + " transactions offered in both "
                + (isRepeated() ? "first runs, " : "runs, ")
                + String.join(", ", parts) + "."
                + (control ? " Total delay: " + Figures.duration(changes.delaySeconds()) + "." : "")));
        if (changes.onlyA() + changes.onlyB() > 0) {
            blocks.add(new ReportText(Figures.count(changes.onlyA()) + " transactions were offered only in a, and "
                    + Figures.count(changes.onlyB()) + " only in b."));
        }
        blocks.add(new TableOf<>(changes.worst())
                .name("transaction", TransactionChanges.Changed::id)
                .name("workload", TransactionChanges.Changed::workload)
                .name("change in a", TransactionChanges.Changed::change)
                .moment("offered", TransactionChanges.Changed::offered)
                .prose("a", each -> fate(each.a()))
                .prose("b", each -> fate(each.b()))
                .table("Most affected transactions in a")
                .atMost(TRANSACTIONS_SHOWN)
                .only(control ? Importance.FIRST : Importance.DETAIL));
        return new Section("transactions", "Affected transactions", blocks);
    }

    private static void add(List<String> parts, long count, String what) {
        if (count > 0) {
            parts.add(Figures.count(count) + " " + what);
        }
    }

    private static String fate(TransactionChanges.Fate fate) {
        String time = fate.seconds() == null ? "" : " after " + Figures.duration(fate.seconds());
        String tries = fate.attempts() <= 1 ? "" : ", " + fate.attempts() + " attempts";
        String causes = fate.causes().isEmpty()
                ? ""
                : " (" + String.join(", ", fate.causes().stream().distinct().toList()) + ")";
        String outcome =
                fate.outcome().equals("open") ? "unfinished" : fate.outcome().replace('-', ' ');
        return outcome + time + tries + causes;
    }

    private List<String> warnings(StudySummary side) {
        return side.details().warnings().stream()
                .filter(each -> !runs.assumes(each))
                .filter(each -> !isCounted(side) || !OlderReasons.countsOtherRuns(each))
                .toList();
    }

    private Section warnings() {
        List<String> all = new ArrayList<>(diff.warnings());
        if (outcome != null) {
            List<String> a = warnings(outcome.a());
            List<String> b = warnings(outcome.b());
            a.forEach(each -> all.add(b.contains(each) ? each : "in a: " + each));
            b.stream().filter(each -> !a.contains(each)).forEach(each -> all.add("in b: " + each));
        }
        return new Section(
                "warnings",
                "Warnings",
                all.stream()
                        .map(each -> new ReportText("Warning: " + each + (each.endsWith(".") ? "" : ".")))
                        .toList());
    }
}
