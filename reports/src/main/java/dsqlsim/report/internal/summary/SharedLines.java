package dsqlsim.report.internal.summary;

import dsqlsim.report.ComposedReport.Importance;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.internal.Summary.SummaryLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges the summary lines of several rows. Each line appears once, with the names of its rows unless all rows have it. */
public final class SharedLines {

    /** The terminal shows this many lines under one label. */
    private static final int LINES_SHOWN = 12;

    private static final List<String> LABELS =
            List.of("System", "Cost", "Load", "Clients", "Fault", "Action", "Objective", "Cause", "Assumed", "Method");

    private SharedLines() {}

    public static Section section(String id, String title, Map<String, List<SummaryLine>> byRow) {
        Map<SummaryLine, List<String>> owners = new LinkedHashMap<>();
        byRow.forEach((row, lines) -> lines.stream()
                .distinct()
                .forEach(each -> owners.computeIfAbsent(each, absent -> new ArrayList<>())
                        .add(row)));
        String separator = byRow.keySet().stream().anyMatch(each -> each.contains(",")) ? "; " : ", ";
        List<ReportText> blocks = new ArrayList<>();
        for (String label : LABELS) {
            List<SummaryLine> lines = new ArrayList<>();
            owners.forEach((line, rows) -> {
                if (line.label().equals(label) && rows.size() == byRow.size()) {
                    lines.add(line);
                }
            });
            owners.forEach((line, rows) -> {
                if (line.label().equals(label) && rows.size() < byRow.size()) {
                    lines.add(new SummaryLine(label, "[" + String.join(separator, rows) + "] " + line.text()));
                }
            });
            List<ReportText> texts = SummaryScreen.blocks(lines);
            texts.stream().limit(LINES_SHOWN).forEach(blocks::add);
            texts.stream().skip(LINES_SHOWN).forEach(each -> blocks.add(each.only(Importance.DETAIL)));
            if (lines.size() > LINES_SHOWN) {
                SummaryLine more =
                        new SummaryLine(label, "and " + (lines.size() - LINES_SHOWN) + " more in the --html file");
                blocks.add(SummaryScreen.blocks(List.of(more)).get(0).only(Importance.BRIEF));
            }
        }
        return new Section(id, title, blocks);
    }
}
