package dsqlsim.report;

import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportHead;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.Diff.TransactionChanges;
import dsqlsim.report.ReportTable.TableOf;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The composition of a report on the differences between two runs, which it calls a and b. */
public final class DiffReport {
    private static final int METRICS_SHOWN = 30;
    private static final int TRANSACTIONS_SHOWN = 8;

    private final Diff diff;

    private DiffReport(Diff diff) {
        this.diff = diff;
    }

    /** The report of a difference. */
    public static ComposedReport of(Diff diff) {
        DiffReport report = new DiffReport(diff);
        String subject =
                "Differences between " + diff.a().label() + " and " + diff.b().label();
        return new ComposedReport(
                new ReportHead("", Tone.PLAIN, "", subject, "", ""),
                List.of(
                        report.sides(),
                        report.firstEvent(),
                        report.metrics(),
                        report.transactions(),
                        report.warnings()));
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
        return new Section("runs", "Runs compared", List.of(table));
    }

    private Diff.Side side(String letter) {
        return letter.equals("a") ? diff.a() : diff.b();
    }

    private Section firstEvent() {
        return new Section("first-event", "First divergence", List.of(new ReportText(parting())));
    }

    private String parting() {
        Diff.FirstEvent first = diff.firstEvent();
        if (first == null) {
            return "Both runs have identical events.";
        }
        String number = first.number() == null ? "" : " (event " + Figures.count(first.number()) + ")";
        return "The runs first diverge at " + Figures.moment(first.at()) + number + ". Run a: " + said(first.a())
                + ". Run b: " + said(first.b()) + ".";
    }

    private static String said(String event) {
        return event == null ? "no event" : event;
    }

    // ---- metrics

    private Section metrics() {
        List<MetricDifference> real = diff.metrics().stream()
                .filter(MetricDifference::real)
                .sorted(Comparator.comparing((MetricDifference each) -> each.difference() == null)) // Stable.
                .toList();
        boolean paired = real.stream().anyMatch(each -> each.interval().low() != null);
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new TableOf<>(real)
                .name("metric", MetricDifference::name)
                .figure("a", each -> Figures.value(each.a(), each.unit()))
                .figure("b", each -> Figures.value(each.b(), each.unit()))
                .figure("b - a", DiffReport::difference)
                .figure(paired ? "95 % confidence" : "", each -> each.interval().text(each.unit()))
                .table("Metrics that differ")
                .atMost(METRICS_SHOWN));
        blocks.add(new ReportText(
                real.isEmpty()
                        ? "No metric differs."
                        : diff.metrics().size() - real.size() + " metrics are identical"
                                + (paired ? " or do not differ significantly." : ".")));
        return new Section("metrics", "Metrics", blocks);
    }

    private static String difference(MetricDifference each) {
        return each.difference() == null
                ? Figures.NONE
                : (each.difference() > 0 ? "+" : "") + Figures.value(each.difference(), each.unit());
    }

    // ---- transactions

    private Section transactions() {
        TransactionChanges changes = diff.transactions();
        if (changes == null) {
            return new Section("transactions", "", List.of());
        }
        List<String> parts = new ArrayList<>();
        add(parts, changes.gaveUp(), "failed only in a");
        add(parts, changes.rescued(), "failed only in b");
        add(parts, changes.aborted(), "had more aborts in a");
        add(parts, changes.failed(), "had more failed attempts in a");
        add(parts, changes.delayed(), "finished later in a");
        add(parts, changes.hastened(), "finished earlier in a");
        add(parts, changes.same(), "were unaffected");
        List<ReportBlock> blocks = new ArrayList<>();
        blocks.add(new ReportText("Of " + Figures.count(changes.matched()) + " transactions offered in both runs, "
                + String.join(", ", parts) + ". Total delay: "
                + Figures.duration(changes.delaySeconds()) + "."));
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
                .atMost(TRANSACTIONS_SHOWN));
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

    private Section warnings() {
        return new Section(
                "warnings",
                "Warnings",
                diff.warnings().stream()
                        .map(each -> new ReportText("Warning: " + each + "."))
                        .toList());
    }
}
