package dsqlsim.render.page;

import dsqlsim.render.summary.Summary;
import dsqlsim.report.SummaryLine;
import java.util.ArrayList;
import java.util.List;

/** Selects the lines of a summary that close the first screen of a run's page: the errors, the faults, the load and the hot rows. */
final class OpeningLines {
    private static final List<String> LABELS = List.of("Errors", "Fault", "Action", "Load", "Hot rows");
    /** More lines of one label would crowd the first screen. */
    private static final int LINES_MAX = 3;

    private final List<SummaryLine> lines = new ArrayList<>();
    /** The labels of which no line was left out. */
    private final List<String> complete = new ArrayList<>();

    public OpeningLines(Summary summary) {
        List<SummaryLine> all = new ArrayList<>(summary.inputs());
        all.addAll(summary.findings());
        for (String label : LABELS) {
            List<SummaryLine> own =
                    all.stream().filter(each -> each.label().equals(label)).toList();
            if (own.size() <= LINES_MAX) {
                lines.addAll(own);
                complete.add(label);
            } else {
                lines.addAll(own.subList(0, LINES_MAX - 1));
                lines.add(new SummaryLine(label, (own.size() - LINES_MAX + 1) + " more; Details lists all."));
            }
        }
    }

    public List<SummaryLine> lines() {
        return List.copyOf(lines);
    }

    /** Returns those of some lines that Details must still show. */
    public List<SummaryLine> rest(List<SummaryLine> some) {
        return some.stream().filter(each -> !complete.contains(each.label())).toList();
    }
}
