package dsqlsim.serve.summary;

import dsqlsim.json.JsonArray;
import dsqlsim.json.JsonObject;
import dsqlsim.report.ComposedReport;
import dsqlsim.report.ComposedReport.Importance;
import dsqlsim.report.ComposedReport.Phrase;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportHead;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.Figures;
import dsqlsim.report.PassStatus;
import dsqlsim.report.ReportTable;
import dsqlsim.report.ReportTable.CellKind;
import dsqlsim.report.ReportTable.TableColumn;
import dsqlsim.report.Verdict;
import dsqlsim.yaml.UserText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Composes the report for people from the JSON report. */
public final class ServeReport {
    private static final int ROWS_ON_A_TERMINAL = 10;

    private static final String NOT_OBSERVED = "not observed";

    private record ReportColumn(String title, CellKind kind, Function<JsonObject, Object> value) {}

    private ServeReport() {}

    public static ComposedReport compose(JsonObject run) {
        JsonObject contention = (JsonObject) run.get("contention");
        JsonObject unknown = (JsonObject) run.get("unknown-totals");
        long unavailable = (Long) run.get("unavailable-commits");
        String rpo = time(run, "rpo-ms")
                + (unavailable == 0 ? "" : " or more (commits unavailable at the end: " + unavailable + ")");
        String answer = "RTO " + clusterRto(run) + ", RPO " + rpo + ". Lost commits: "
                + run.get("lost-commits")
                + ". Unknown outcomes: " + unknown.get("committed") + " committed, " + unknown.get("not-committed")
                + " not committed, " + unknown.get("undecided") + " undecided.";
        String subject = "dsqlsim serve, " + time(run, "duration-ms") + ". Connections: " + run.get("connections")
                + ". Acknowledged commits: " + run.get("commits") + ", and " + run.get("read-only-commits")
                + " read-only.";
        JsonArray errors = new JsonArray();
        ((JsonObject) run.get("errors"))
                .forEach((state, count) ->
                        errors.addObject().with("state", state).with("count", count));
        List<Section> sections = List.of(
                section("faults", "Faults", faults(run)),
                section(
                        "regions",
                        "Downtime by endpoint",
                        table(
                                "Endpoints",
                                run.get("regions"),
                                name("Region", "region"),
                                figure("Outages", each -> isUnobserved(each) ? NOT_OBSERVED : outages(each)),
                                figure("Longest", each -> isUnobserved(each) ? NOT_OBSERVED : rto(each)))),
                section(
                        "unknown-outcomes",
                        "Unknown outcomes",
                        table(
                                "Unknown outcomes",
                                run.get("unknown-outcomes"),
                                figure("At", ServeReport::moment),
                                name("Region", "region"),
                                name("Cause", "cause"),
                                name("Truth", "outcome"),
                                prose("Writes", "writes"))),
                section("contention", "Contention", transactions(contention)),
                section(
                        "tables",
                        "Tables",
                        table(
                                "Tables",
                                contention.get("tables"),
                                name("Table", "table"),
                                count("Writes", "writes"),
                                count("Aborts", "aborts"))),
                section(
                        "hot-rows",
                        "Hot rows",
                        table(
                                "Rows",
                                contention.get("rows"),
                                name("Table", "table"),
                                prose("Key", "key"),
                                count("Aborts", "aborts"))),
                section(
                        "conflicts",
                        "Conflicts",
                        table(
                                "Conflicts",
                                contention.get("pairs"),
                                prose("Loser", "loser"),
                                prose("Winner", "winner"),
                                name("Table", "table"),
                                count("Aborts", "aborts"))),
                section(
                        "errors",
                        "Errors",
                        table("Errors", errors, name("SQLSTATE", "state"), count("Count", "count"))),
                section("limits", "Limitations", limitations(run)),
                definitions());
        PassStatus status = status(run);
        String badge = status == PassStatus.NO_OBJECTIVES ? "" : status.label();
        return new ComposedReport(
                new ReportHead(answer, status.tone(), badge, subject, "", objectives(run)),
                sections.stream().filter(each -> !each.isEmpty()).toList());
    }

    private static PassStatus status(JsonObject judged) {
        return judged.get("verdict") instanceof String verdict
                ? PassStatus.of(Verdict.valueOf(verdict.toUpperCase(Locale.ROOT)))
                : PassStatus.NO_OBJECTIVES;
    }

    private static List<JsonObject> objects(JsonObject parent, String key) {
        return parent.get(key) instanceof JsonArray all
                ? all.stream().map(JsonObject.class::cast).toList()
                : List.of();
    }

    private static String objectives(JsonObject run) {
        List<String> stated = new ArrayList<>();
        for (JsonObject each : objects(run, "objectives")) {
            stated.add(each.get("disruption") + ":"
                    + (each.get("rto-ms") == null ? "" : " RTO " + time(each, "rto-ms"))
                    + (each.get("rpo-ms") == null ? "" : " RPO " + time(each, "rpo-ms")));
        }
        boolean tested = objects(run, "faults").stream().anyMatch(each -> each.get("verdict") != null);
        return stated.isEmpty()
                ? ""
                : "Objectives for " + String.join("; ", stated) + "." + (tested ? "" : " No fault tested them.");
    }

    private static ReportBlock[] faults(JsonObject run) {
        List<ReportColumn> columns = new ArrayList<>(List.of(
                name("Fault", "kind"),
                prose("Target", "description"),
                figure("At", ServeReport::moment),
                figure("RTO", each -> isUnknown(each) ? "unknown" : rto(each))));
        if (run.get("verdict") != null) {
            columns.add(new ReportColumn(
                    "Result",
                    CellKind.NAME,
                    each -> each.get("verdict") == null ? "" : status(each).label()));
        }
        ReportTable table = table("Faults", run.get("faults"), columns.toArray(ReportColumn[]::new));
        List<ReportBlock> blocks = new ArrayList<>();
        // As records, the RTO stays on the screen of a phone.
        blocks.add(new ReportTable(
                table.importance(), table.title(), table.columns(), table.rows(), table.most(), false, true));
        objects(run, "faults").stream()
                .flatMap(ServeReport::doubts)
                .limit(ROWS_ON_A_TERMINAL)
                .forEach(each -> blocks.add(text(each)));
        return blocks.toArray(ReportBlock[]::new);
    }

    private static Stream<String> doubts(JsonObject fault) {
        List<String> sentences = new ArrayList<>();
        if (fault.get("rto-unknown") instanceof String reason) {
            sentences.add("The RTO of " + fault.get("kind") + " at " + moment(fault) + " is unknown: " + reason + ".");
        }
        if (fault.get("unjudged") instanceof String sentence) {
            sentences.add(sentence);
        }
        return sentences.stream();
    }

    /** Without an outage, a fault whose RTO is unknown must not read as 0 s. */
    private static boolean isUnknown(JsonObject fault) {
        return fault.get("rto-unknown") != null && ((Number) fault.get("rto-ms")).longValue() == 0;
    }

    private static String clusterRto(JsonObject run) {
        return outages(run) == 0 && objects(run, "faults").stream().anyMatch(ServeReport::isUnknown)
                ? "unknown"
                : rto(run);
    }

    private static boolean isUnobserved(JsonObject endpoint) {
        return Boolean.FALSE.equals(endpoint.get("observed")) && outages(endpoint) == 0;
    }

    private static int outages(JsonObject json) {
        return objects(json, "outages").size();
    }

    private static Section definitions() {
        List<ReportBlock> terms = Stream.of(
                        "RTO: the longest time after a fault in which requests failed or were late, and no other endpoint"
                                + " served them. It includes the time in which the application sent nothing.",
                        "RPO: the time from the oldest acknowledged commit that was lost to the fault.",
                        "Unknown outcome: a COMMIT whose client got no answer, or XX000. The truth is what the journals hold.",
                        "Abort rate: the share of commit attempts that were refused, injected conflicts included.")
                .<ReportBlock>map(term -> new ReportText(Importance.FULL, List.of(new Phrase(term, Tone.PLAIN, ""))))
                .toList();
        return new Section("definitions", "Definitions", Importance.FULL, "", terms, Integer.MAX_VALUE);
    }

    private static ReportTable transactions(JsonObject contention) {
        return table(
                "Transactions",
                contention.get("transactions"),
                prose("Transaction", "name"),
                count("Attempts", "attempts"),
                count("Committed", "committed"),
                figure(
                        "Abort rate",
                        each -> String.format(Locale.ROOT, "%.1f %%", 100 * (Double) each.get("abort-rate"))));
    }

    private static ReportBlock[] limitations(JsonObject run) {
        List<ReportBlock> notes = new ArrayList<>();
        for (Object defect : (JsonArray) run.get("defects")) {
            notes.add(text("Bug in dsqlsim: " + defect));
        }
        if (run.get("slipped-ms") instanceof Long slipped && slipped > 0) {
            notes.add(text("The simulation fell " + time(run, "slipped-ms")
                    + " behind the wall clock. Clients saw longer times than this report shows."));
        }
        notes.add(text("This is a simulation. Nothing was compared with a real cluster."));
        notes.add(text("Recovery times depend on estimated parameters. dsqlsim is not an AWS product."));
        return notes.toArray(ReportBlock[]::new);
    }

    private static String rto(JsonObject json) {
        return time(json, "rto-ms") + ((Boolean) json.get("recovered") ? "" : " or more (no recovery seen)");
    }

    private static String moment(JsonObject json) {
        return Figures.moment(((Number) json.get("at-ms")).doubleValue() / 1000);
    }

    private static String time(JsonObject json, String key) {
        return Figures.duration(((Number) json.get(key)).doubleValue() / 1000);
    }

    private static Section section(String id, String title, ReportBlock... blocks) {
        List<ReportBlock> filled =
                Arrays.stream(blocks).filter(each -> !each.isEmpty()).toList();
        return new Section(id, title, Importance.FIRST, "", filled, Integer.MAX_VALUE);
    }

    private static ReportColumn name(String title, String key) {
        return new ReportColumn(title, CellKind.NAME, each -> each.get(key));
    }

    private static ReportColumn prose(String title, String key) {
        return new ReportColumn(title, CellKind.PROSE, each -> each.get(key));
    }

    private static ReportColumn count(String title, String key) {
        return figure(title, each -> each.get(key));
    }

    private static ReportColumn figure(String title, Function<JsonObject, Object> value) {
        return new ReportColumn(title, CellKind.FIGURE, value);
    }

    private static ReportTable table(String title, Object records, ReportColumn... columns) {
        List<List<ReportText>> rows = new ArrayList<>();
        for (Object each : (JsonArray) records) {
            rows.add(Arrays.stream(columns)
                    .map(column -> text(String.valueOf(column.value.apply((JsonObject) each))))
                    .toList());
        }
        List<TableColumn> heads = Arrays.stream(columns)
                .map(column -> new TableColumn(column.title, column.kind, Importance.FIRST))
                .toList();
        return new ReportTable(Importance.FIRST, title, heads, rows, ROWS_ON_A_TERMINAL, false);
    }

    private static ReportText text(String text) {
        return new ReportText(Importance.FIRST, List.of(new Phrase(UserText.printable(text), Tone.PLAIN, "")));
    }
}
