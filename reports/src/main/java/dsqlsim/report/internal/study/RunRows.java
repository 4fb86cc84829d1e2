package dsqlsim.report.internal.study;

import dsqlsim.report.ComposedReport.FileLines;
import dsqlsim.report.ComposedReport.Importance;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.Figures;
import dsqlsim.report.ReportTable;
import dsqlsim.report.internal.RunAccount;
import dsqlsim.report.internal.RunAccount.RunEffect;
import dsqlsim.report.internal.RunAccount.SteadyState;
import dsqlsim.report.internal.RunAccount.WorkloadEffect;
import dsqlsim.report.internal.StudySummary;
import dsqlsim.report.internal.Summary.SummaryLine;
import dsqlsim.report.internal.TableOf;
import dsqlsim.report.internal.summary.IntervalTable;
import dsqlsim.report.internal.summary.SharedLines;
import dsqlsim.report.internal.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The parts that all reports of many runs share. Each row is the {@link RunAccount} of one run. */
public final class RunRows {

    public static final String CLOSE = " (close)";

    /** The terminal prints the commands of at most this many rows. */
    private static final int COMMANDS_SHOWN = 6;

    private static final int ROWS_SHOWN = 60;

    private record LabelledPart<T>(String label, boolean first, T part) {}

    private final String title;
    private final Map<String, RunAccount> rows = new LinkedHashMap<>();

    /** {@code title} heads the column of the labels. The account of a row from an older file is null. */
    public RunRows(String title, Map<String, RunAccount> byLabel) {
        this.title = title;
        rows.putAll(byLabel);
        rows.values().removeIf(Objects::isNull);
    }

    /** Returns true for a latency or an availability of the whole run. With a fault, its value depends on the length of the run. */
    public static boolean dependsOnLength(String metric) {
        return metric.matches("(latency|availability).*") && !metric.matches(".* during (?!whole$).*");
    }

    public boolean isEmpty() {
        return rows.isEmpty();
    }

    public Section inputs() {
        return SharedLines.section("inputs", "System and load", lines(RunAccount::inputs));
    }

    /** Returns the recorded causes of some rows. A cause contains its setting, so only rows with the same setting share it. */
    public Section causes(Predicate<RunAccount> explained) {
        return SharedLines.section(
                "cause",
                "Causes",
                lines(run -> causes(run.effect()).stream()
                        .filter(each -> explained.test(run))
                        .map(each -> new SummaryLine("Cause", each))
                        .toList()));
    }

    /** Returns the causes of the missed objectives, or else that of the longest outage. */
    private static List<String> causes(RunEffect effect) {
        return effect.cause() == null || !effect.misses().isEmpty()
                ? effect.misses()
                : List.of("RTO: " + effect.cause() + ".");
    }

    /** Returns the databases of all rows; {@code otherwise} for an older file. */
    public String databases(String otherwise) {
        return isEmpty()
                ? otherwise
                : Words.listed(rows.values().stream()
                        .map(RunAccount::database)
                        .distinct()
                        .toList());
    }

    public Section assumed() {
        return SharedLines.section(
                "assumed",
                "Assumptions",
                lines(each -> Stream.concat(
                                each.assumed().stream()
                                        .map(text -> new SummaryLine(
                                                "Assumed", text.replace("use --ranges", "use 'run --ranges'"))),
                                each.notes().stream().map(text -> new SummaryLine("Method", text)))
                        .toList()));
    }

    /** Returns true if an Assumed line already has the text of a warning. */
    public boolean assumes(String warning) {
        return rows.values().stream()
                .anyMatch(each -> each.assumed().stream()
                        .anyMatch(line -> line.equalsIgnoreCase(warning) || line.equalsIgnoreCase(warning + ".")));
    }

    private Map<String, List<SummaryLine>> lines(Function<RunAccount, List<SummaryLine>> of) {
        Map<String, List<SummaryLine>> lines = new LinkedHashMap<>();
        rows.forEach((label, account) -> lines.put(label, of.apply(account)));
        return lines;
    }

    /**
     * Returns a report's own table with the unserved requests and the longest phase of each row, followed by the timers. A terminal that
     * is too narrow for that gets two tables.
     */
    public <T> List<ReportBlock> results(
            String name, Supplier<TableOf<T>> own, Function<T, RunAccount> account, int most) {
        ReportTable whole = effects(own.get(), account).table(name).asRecords().atMost(most);
        List<ReportBlock> blocks = new ArrayList<>();
        if (isEmpty() || IntervalTable.fits(whole.showing(Set.of(Importance.FIRST)))) {
            blocks.add(whole);
        } else {
            blocks.add(own.get().table(name).asRecords().atMost(most));
            blocks.add(effects(new TableOf<>(List.copyOf(rows.keySet())).name(title, each -> each), rows::get)
                    .table("Requests and longest phase")
                    .asRecords()
                    .atMost(most));
        }
        List<String> timers = timers(rows.size());
        int shown = timers(most).size();
        for (int i = 0; i < timers.size(); i++) {
            blocks.add(new ReportText(Tone.SOFT, "[" + (i + 1) + "] " + timers.get(i))
                    .only(i < shown ? Importance.FIRST : Importance.DETAIL));
        }
        return blocks;
    }

    /** Returns the explanation of {@link #CLOSE}. */
    public static ReportText closeNote() {
        return new ReportText(
                Tone.UNSURE,
                "Close: the downtime is near its objective, so another seed can fail. Check with --repeat "
                        + StudySummary.CONFIRMING_RUNS + ".");
    }

    private <T> TableOf<T> effects(TableOf<T> table, Function<T, RunAccount> account) {
        counts(
                table,
                row -> account.apply(row) == null
                        ? List.of()
                        : account.apply(row).workloads());
        List<String> timers = timers(rows.size());
        if (rows.values().stream()
                .anyMatch(each -> !phase(each.effect(), timers).isEmpty())) {
            table.name(
                    "Longest phase",
                    row -> account.apply(row) == null
                            ? ""
                            : phase(account.apply(row).effect(), timers));
        }
        return table;
    }

    private <T> void counts(TableOf<T> table, Function<T, List<WorkloadEffect>> workloads) {
        Map<String, Function<WorkloadEffect, Long>> counts = new LinkedHashMap<>();
        counts.put("Failed", WorkloadEffect::failed);
        counts.put("Late", WorkloadEffect::late);
        counts.put("Unfinished", WorkloadEffect::unfinished);
        counts.forEach((name, count) -> {
            if (parts(RunAccount::workloads).stream().anyMatch(each -> count.apply(each.part) != null)) {
                table.figure(
                        name,
                        row -> workloads.apply(row).stream()
                                .map(count)
                                .filter(Objects::nonNull)
                                .reduce(Long::sum)
                                .map(Figures::count)
                                .orElse(Figures.NONE));
            }
        });
    }

    private static String phase(RunEffect effect, List<String> timers) {
        return (Objects.toString(effect.phase(), "")
                        + (effect.setting() == null ? "" : " [" + (timers.indexOf(timer(effect)) + 1) + "]"))
                .strip();
    }

    private List<String> timers(int firstRows) {
        return rows.values().stream()
                .limit(firstRows)
                .map(RunAccount::effect)
                .filter(each -> each.setting() != null)
                .map(RunRows::timer)
                .distinct()
                .toList();
    }

    private static String timer(RunEffect effect) {
        return effect.setting() + " = " + effect.value() + (effect.assumed() ? ", assumed" : "");
    }

    /** Returns the downtime and the unserved requests of each workload; empty if there is only one. */
    public Section workloads() {
        List<LabelledPart<WorkloadEffect>> parts = parts(each -> hasSeveralWorkloads() ? each.workloads() : List.of());
        TableOf<LabelledPart<WorkloadEffect>> table = labelled(parts).name("Workload", each -> each.part.name());
        optional(table, parts, "Downtime", each -> Objects.toString(each.downtime(), Figures.NONE));
        counts(table, each -> List.of(each.part));
        return new Section(
                "workloads",
                "By workload",
                "",
                List.of(table.table("Results by workload").asRecords().atMost(ROWS_SHOWN)));
    }

    /** Returns a table of the steady periods for each workload. */
    public Section states() {
        List<String> names = parts(RunAccount::states).stream()
                .map(each -> each.part.workload())
                .distinct()
                .toList();
        return new Section(
                "steady",
                "Steady periods (p99 is that of whole transactions)",
                "",
                names.stream().map(this::states).toList());
    }

    private ReportTable states(String workload) {
        List<LabelledPart<SteadyState>> parts = parts(run -> run.states().stream()
                .filter(each -> each.workload().equals(workload))
                .toList());
        TableOf<LabelledPart<SteadyState>> table = labelled(parts)
                .name(hasSeveralWorkloads() ? "State of " + workload : "State", each -> each.part.state());
        optional(table, parts, "Abort rate (95 % CI)", SteadyState::abortRate);
        optional(table, parts, "Commit mean", each -> Figures.duration(each.commitMean()));
        optional(table, parts, "Read p99", each -> Figures.duration(each.readP99()));
        optional(table, parts, "Write p99", each -> Figures.duration(each.writeP99()));
        return table.table("Steady periods of " + workload).asRecords().atMost(ROWS_SHOWN);
    }

    private boolean hasSeveralWorkloads() {
        return rows.values().stream().anyMatch(each -> each.workloads().size() > 1);
    }

    private <T> TableOf<LabelledPart<T>> labelled(List<LabelledPart<T>> parts) {
        return new TableOf<>(parts).prose(title, LabelledPart::label, each -> each.first ? Tone.PLAIN : Tone.SOFT);
    }

    private static <T> void optional(
            TableOf<LabelledPart<T>> table, List<LabelledPart<T>> parts, String name, Function<T, String> cell) {
        if (parts.stream().anyMatch(each -> !cell.apply(each.part).equals(Figures.NONE))) {
            table.figure(name, each -> cell.apply(each.part));
        }
    }

    private <T> List<LabelledPart<T>> parts(Function<RunAccount, List<T>> of) {
        List<LabelledPart<T>> parts = new ArrayList<>();
        rows.forEach((label, account) -> {
            int before = parts.size();
            of.apply(account).forEach(each -> parts.add(new LabelledPart<>(label, parts.size() == before, each)));
        });
        return parts;
    }

    /** Returns the command of each row. The terminal omits them if they are many, or if they contain a whole scenario. */
    public List<ReportBlock> commands() {
        List<String> lines = new ArrayList<>();
        rows.forEach((label, account) -> lines.add(label + ": " + account.command()));
        if (rows.size() <= COMMANDS_SHOWN
                && rows.values().stream().allMatch(each -> each.command().startsWith("dsqlsim"))) {
            return isEmpty() ? List.of() : List.of(new FileLines(lines));
        }
        return List.of(
                new TableOf<>(List.copyOf(rows.keySet()))
                        .name(title, each -> each)
                        .code("Command", each -> rows.get(each).command())
                        .table("The run of each row")
                        .asRecords()
                        .only(Importance.DETAIL),
                new ReportText("The --html and --json files have a 'run' command for each row.")
                        .only(Importance.BRIEF));
    }
}
