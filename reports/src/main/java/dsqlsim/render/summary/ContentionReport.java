package dsqlsim.render.summary;

import static dsqlsim.render.document.ComposedReport.Importance.DETAIL;
import static dsqlsim.render.document.ComposedReport.Importance.FIRST;
import static dsqlsim.render.document.ComposedReport.Importance.FULL;

import dsqlsim.diagnosis.HotRows;
import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.report.Contention;
import dsqlsim.report.Contention.PairAborts;
import dsqlsim.report.Contention.RowAborts;
import dsqlsim.report.Contention.TableAborts;
import dsqlsim.report.Contention.TransactionAborts;
import dsqlsim.report.RunResult;
import dsqlsim.report.SummaryLine;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The section of a run's report that says which transaction aborts, on which row, and because of which other. */
public final class ContentionReport {
    private static final int WINNERS_SHOWN = 5;
    private static final int LOSERS_SHOWN = 6;
    private static final int ROWS_SHOWN = 3;
    private static final int ROWS_ON_PAGE = 10;
    private static final int LINES_MAX = 50;
    private static final int HEADS_WIDTH = 60;
    private static final int BAR_WIDTH = 120;

    /** Without declared tables, the terminal shows contention from this share of attempts on. */
    private static final double NOTABLE = 0.01;

    private final RunResult result;
    private final Contention contention;
    private final long aborts;

    private ContentionReport(RunResult result) {
        this.result = result;
        this.contention = result.contention();
        this.aborts = contention.transactions().stream()
                .mapToLong(TransactionAborts::abortedTotal)
                .sum();
    }

    /** The section; it is empty if no abort is blamed on a row. */
    public static Section of(RunResult result) {
        boolean none =
                result.contention() == null || result.contention().pairs().isEmpty();
        return none ? new Section("contention", "", List.of()) : new ContentionReport(result).section();
    }

    /** The worst pair of a result that has one. */
    public static String worstPair(RunResult result) {
        return new ContentionReport(result).worstPair();
    }

    /** Returns the hot rows and the worst pair of transaction types, if they explain notable aborts. */
    static List<SummaryLine> findings(RunResult result) {
        boolean none =
                result.contention() == null || result.contention().pairs().isEmpty();
        return none ? List.of() : new ContentionReport(result).findings();
    }

    /** Returns a sentence on the source of most aborts; empty if there are too few to tell. */
    static Optional<String> cause(RunResult result) {
        Contention all = result.contention();
        long blamed = all == null
                ? 0
                : all.tables().stream()
                        .mapToLong(Contention.TableAborts::aborts)
                        .sum();
        if (all != null && all.injected() > blamed) {
            return Optional.of("The fault injects most of the aborts.");
        }
        if (blamed <= HotRows.BURST || all.pairs().isEmpty()) {
            return Optional.empty();
        }
        ContentionReport report = new ContentionReport(result);
        List<RowAborts> hot = HotRows.of(result);
        return Optional.of(
                2 * hot.stream().mapToLong(RowAborts::aborts).sum() > blamed
                        ? "Transactions conflict on "
                                + (hot.size() > ROWS_SHOWN
                                        ? HotRows.counted(hot)
                                        : (hot.size() == 1 ? "the hot row " : "the hot rows ")
                                                + Words.listed(hot.stream()
                                                        .map(report::label)
                                                        .toList()))
                                + "."
                        : "Transactions conflict on many rows"
                                + (all.tables().size() > 1
                                        ? ", most often of "
                                                + all.tables().getFirst().table()
                                        : "") + ".");
    }

    /** Returns a sentence that explains the name of the hottest row; empty if that name has the form of a key in SQL. */
    static Optional<String> rowName(RunResult result) {
        return result.contention() == null || result.contention().pairs().isEmpty()
                ? Optional.empty()
                : HotRows.of(result).stream()
                        .findFirst()
                        .filter(each -> new ContentionReport(result).isNumbered(each))
                        .map(each -> new ContentionReport(result).label(each) + " is the row with the key "
                                + each.key().getFirst() + " in the table " + each.table() + ".");
    }

    private List<SummaryLine> findings() {
        List<SummaryLine> lines = new ArrayList<>();
        String end = FigureOverRuns.firstRun(result) + ".";
        List<RowAborts> hot = HotRows.of(result);
        if (!hot.isEmpty()) {
            lines.add(new SummaryLine("Hot rows", shares(hot, ROWS_SHOWN) + end + leaders(hot)));
        }
        if (hasTypes() && aborts > HotRows.BURST) {
            lines.add(new SummaryLine("Conflict", worstPair() + end));
        }
        return isProminent() ? lines : List.of();
    }

    /** Returns a sentence on the leaders of the rows that several regions write; empty if there are none. */
    private String leaders(List<RowAborts> hot) {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        hot.stream()
                .filter(each -> each.leader() != null)
                .forEach(each -> rows.computeIfAbsent(each.leader(), region -> new ArrayList<>())
                        .add(label(each)));
        List<String> led = new ArrayList<>();
        rows.forEach((region, labels) -> led.add(region + " leads "
                + (labels.size() > ROWS_SHOWN ? labels.size() + " of these rows" : Words.listed(labels))));
        return led.isEmpty()
                ? ""
                : " Several regions write there. " + (result.faults().isEmpty() ? "" : "At the end of the run, ")
                        + String.join("; ", led) + ".";
    }

    /** A pair is a finding only among several tables, or among the types of a mix. */
    private boolean hasTypes() {
        return contention.tables().size() > 1
                || contention.transactions().size() > result.workloads().size();
    }

    private Section section() {
        String title = "Contention" + FigureOverRuns.firstRun(result);
        List<RowAborts> hot = HotRows.of(result);
        boolean pattern = (aborts > HotRows.BURST || isProminent()) && (hasTypes() || !hot.isEmpty());
        if (!pattern && contention.injected() == 0) {
            return new Section(
                    "contention",
                    title,
                    contention.transactions().size() > 1 ? List.of(matrix().only(FULL)) : List.of());
        }
        boolean several = contention.transactions().size() > 1;
        boolean hasPairs = several || contention.tables().size() > 1;
        String lead = hasTypes()
                ? worstPair()
                : hot.isEmpty()
                        ? "No single row stands out among the " + Figures.counted(aborts, "abort") + "."
                        : shares(hot, 1);
        boolean prominent = isProminent() && (hasTypes() || !hot.isEmpty());
        Importance importance = prominent ? FIRST : DETAIL;
        List<ReportBlock> blocks = new ArrayList<>();
        if (!prominent) {
            blocks.add(new ReportText(lead).only(DETAIL));
        }
        if (several) {
            String key = "Rows are losers, and each \"lost to\" column counts the aborts that one winner caused.";
            blocks.add(new ReportText(Tone.SOFT, key).only(DETAIL));
            blocks.add(matrix().only(importance));
        }
        if (contention.injected() > 0) {
            blocks.add(new ReportText("Injected faults caused another "
                            + Figures.counted(contention.injected(), "conflict abort") + ".")
                    .only(importance));
        }
        List<ReportBlock> rows =
                new ArrayList<>(List.of(rows(first(hot, ROWS_ON_PAGE)).only(DETAIL)));
        if (!hot.isEmpty()) {
            RowAborts top = hot.getFirst();
            String key = top.key().stream().map(String::valueOf).collect(Collectors.joining(", "));
            rows.add(new ReportText(
                            Tone.SOFT,
                            label(top) + " is the row with the key " + key + " in the table " + top.table() + ".")
                    .only(DETAIL));
        }
        if (prominent) {
            rows.add(rows(hot).only(Importance.BRIEF));
        }
        blocks.add(new Section("hottest-rows", "Hottest rows", rows));
        if (hasPairs) {
            blocks.add(new Section(
                    "tables-and-steps",
                    "Tables and steps",
                    List.of(tables().only(contention.tables().size() > 1 ? DETAIL : FULL), pairs().only(FULL))));
        }
        return prominent ? new Section("contention", title, lead, blocks) : new Section("contention", title, blocks);
    }

    private String shares(List<RowAborts> hot, int named) {
        if (hot.size() > ROWS_SHOWN && HotRows.areAlike(hot)) {
            return HotRows.counted(hot) + " cause "
                    + shareText(hot.stream().mapToLong(RowAborts::aborts).sum())
                    + " of aborts, and none causes more than "
                    + shareText(hot.get(0).aborts());
        }
        return Words.listed(first(hot, named).stream()
                        .map(each -> label(each) + " causes " + shareText(each.aborts()))
                        .toList())
                + " of aborts";
    }

    private String shareText(long count) {
        return Figures.share(share(count), aborts);
    }

    private boolean isProminent() {
        boolean declaredTables =
                result.hotKeys().stream().anyMatch(each -> each.key().endsWith(")"));
        return declaredTables || contention.blamedShare() >= NOTABLE;
    }

    /** The loser, winner and table with the most aborts, over all steps. */
    private String worstPair() {
        Map<List<String>, Long> sums = sums(pair -> List.of(pair.loser(), pair.winner(), pair.table()));
        List<String> worst = descending(sums).get(0);
        return name(worst.get(0)) + " loses to " + name(worst.get(1)) + " on " + worst.get(2) + ": "
                + shareText(sums.get(worst)) + " of aborts";
    }

    private ReportTable matrix() {
        Map<List<String>, Long> cells = sums(pair -> List.of(pair.loser(), pair.winner()));
        List<String> worst = descending(cells).get(0);
        List<String> winners = descending(sums(PairAborts::winner));
        List<TransactionAborts> losers = new ArrayList<>(contention.transactions());
        losers.sort((a, b) -> Long.compare(b.abortedTotal(), a.abortedTotal()));
        List<String> shown = first(winners, winners.size() == WINNERS_SHOWN ? WINNERS_SHOWN : WINNERS_SHOWN - 1);
        // Winners whose names do not fit into the column heads come first, and are referred to by number.
        List<String> numbered = fitsAsHeads(shown)
                ? List.of()
                : shown.stream()
                        .filter(each -> !each.equals(Contention.UNKNOWN))
                        .toList();
        Function<TransactionAborts, Integer> place =
                each -> numbered.contains(fullName(each)) ? numbered.indexOf(fullName(each)) : numbered.size();
        losers.sort((a, b) -> place.apply(a) - place.apply(b));
        TableOf<TransactionAborts> table = new TableOf<>(first(losers, LINES_MAX))
                .name(
                        "transaction",
                        each -> (place.apply(each) < numbered.size() ? "#" + (place.apply(each) + 1) + " " : "")
                                + name(fullName(each)))
                .count("attempts", TransactionAborts::attempts)
                .only(DETAIL)
                .count("gave up", TransactionAborts::gaveUp)
                .only(DETAIL)
                .figure("aborted", each -> Figures.share(each.abortRate(), each.attempts()));
        for (String winner : shown) {
            String head = numbered.contains(winner) ? "#" + (numbered.indexOf(winner) + 1) : name(winner);
            table.column(CellKind.FIGURE, "lost to " + head, each -> {
                List<String> cell = List.of(fullName(each), winner);
                return cell(cells.getOrDefault(cell, 0L), cell.equals(worst));
            });
        }
        if (shown.size() < winners.size()) {
            List<String> others = winners.subList(shown.size(), winners.size());
            table.column(CellKind.FIGURE, "to others", each -> {
                long sum = others.stream()
                        .mapToLong(winner -> cells.getOrDefault(List.of(fullName(each), winner), 0L))
                        .sum();
                return cell(sum, false);
            });
        }
        return table.table("Aborts by loser and winner").atMost(Math.max(LOSERS_SHOWN, numbered.size() + 3));
    }

    private boolean fitsAsHeads(List<String> winners) {
        return winners.stream()
                        .mapToInt(each -> ("  lost to " + name(each)).length())
                        .sum()
                <= HEADS_WIDTH;
    }

    private static ReportText cell(long count, boolean worst) {
        return new ReportText(worst ? Tone.STRONG : count == 0 ? Tone.SOFT : Tone.PLAIN, Figures.count(count));
    }

    private ReportTable rows(List<RowAborts> hot) {
        return withShare(new TableOf<>(hot).code("hot row", this::label), RowAborts::aborts)
                .table("Hottest rows")
                .atMost(ROWS_SHOWN);
    }

    private ReportTable tables() {
        return withShare(
                        new TableOf<>(first(contention.tables(), LINES_MAX))
                                .code("table", TableAborts::table)
                                .count("rows written", TableAborts::writes),
                        TableAborts::aborts)
                .table("Aborts by table");
    }

    private ReportTable pairs() {
        int all = contention.pairs().size();
        return withShare(
                        new TableOf<>(first(contention.pairs(), LINES_MAX))
                                .name("loser", each -> name(each.loser()))
                                .count("step", PairAborts::step)
                                .name("winner", each -> name(each.winner()))
                                .code("table", PairAborts::table),
                        PairAborts::aborts)
                .table(all > LINES_MAX ? "Aborts by step, first " + LINES_MAX + " of " + all : "Aborts by step");
    }

    private <T> TableOf<T> withShare(TableOf<T> table, Function<T, Long> count) {
        return table.count("aborts", count::apply)
                .figure("share", each -> shareText(count.apply(each)))
                .drawn("of all aborts", each -> "", each -> bar(share(count.apply(each))))
                .only(FULL);
    }

    private static String bar(double share) {
        return "<svg width=\"" + BAR_WIDTH + "\" height=\"10\" aria-hidden=\"true\" fill=\"currentColor\">"
                + "<rect width=\"" + BAR_WIDTH + "\" height=\"10\" rx=\"2\" opacity=\"0.1\"/>"
                + "<rect width=\"" + (long) Math.ceil(share * BAR_WIDTH)
                + "\" height=\"10\" rx=\"2\" opacity=\"0.7\"/></svg>";
    }

    private double share(long count) {
        return (double) count / Math.max(1, aborts);
    }

    /** Drops the workload from a name if there is only one workload. An unnamed sole transaction takes its workload's name. */
    private String name(String fullName) {
        String workload = fullName.substring(0, Math.max(0, fullName.indexOf('/')));
        if (fullName.endsWith("/transaction-1")
                && contention.transactions().stream()
                                .filter(each -> each.workload().equals(workload))
                                .count()
                        == 1) {
            return workload;
        }
        return result.workloads().size() == 1 ? fullName.substring(fullName.indexOf('/') + 1) : fullName;
    }

    private static String fullName(TransactionAborts transaction) {
        return transaction.workload() + "/" + transaction.name();
    }

    /** Names a row as the result's hot keys and causes do. */
    private boolean isNumbered(RowAborts row) {
        return row.key().size() == 1
                && result.hotKeys().stream().anyMatch(each -> each.key().startsWith(row.table() + "/"));
    }

    private String label(RowAborts row) {
        if (isNumbered(row)) {
            return row.table() + "/" + row.key().get(0);
        }
        List<String> parts = row.key().stream().map(String::valueOf).toList();
        return row.table() + "(" + String.join(", ", parts) + ")";
    }

    private <K> Map<K, Long> sums(Function<PairAborts, K> key) {
        Map<K, Long> sums = new LinkedHashMap<>();
        contention.pairs().forEach(each -> sums.merge(key.apply(each), each.aborts(), (a, b) -> a + b));
        return sums;
    }

    private static <K> List<K> descending(Map<K, Long> sums) {
        List<K> keys = new ArrayList<>(sums.keySet());
        keys.sort((a, b) -> Long.compare(sums.get(b), sums.get(a)));
        return keys;
    }

    private static <T> List<T> first(List<T> all, int most) {
        return all.subList(0, Math.min(most, all.size()));
    }

    /** A warning for a comparison if conflicts abort a tenth or more of a run's attempts. */
    public static Optional<String> warning(RunResult result) {
        Contention contention = result.contention();
        if (contention == null || contention.pairs().isEmpty() || contention.blamedShare() < Contention.HEAVY) {
            return Optional.empty();
        }
        return Optional.of(result.run().architecture() + ": conflicts abort " + Figures.share(contention.blamedShare())
                + " of attempts in the first run (" + worstPair(result)
                + "). Transactions that run out of retries lower availability and can delay recovery");
    }
}
