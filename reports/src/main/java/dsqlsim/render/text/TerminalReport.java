package dsqlsim.render.text;

import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.CommandToRepeat;
import dsqlsim.render.document.ComposedReport.FileLines;
import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ComposedReport.KeyFigures;
import dsqlsim.render.document.ComposedReport.Points;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.ComposedReport.SharesOverTime;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.ReportTable.CellKind;
import dsqlsim.render.document.ReportTable.TableColumn;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A report on one screen, the verdict first. Without colour it is plain ASCII (but for names that are not). */
public final class TerminalReport {
    public static final String TIMELINE_SECTION = "happened";

    /** The terminal aligns the labels and tables of the sections with these ids. */
    public static final List<String> SUMMARY_SECTIONS =
            List.of("run-summary", "inputs", "cause", "assumed", TIMELINE_SECTION);

    public static final String WARNING = "warning:";

    private static final String MORE = "more in the result file";
    /** The room that a long name leaves for what stands beside it. */
    private static final int BESIDE = 30;

    private static final String LATE_NOTE =
            "The percentage counts a late request only in an outage or a degradation, or past its deadline.";

    private static final int CURVE = 60;
    private static final int CURVE_NAME = 16;
    private static final int LABEL_WIDTH = 9;

    private final Ink ink;
    private final Screen screen;
    private final Sparkline sparkline;
    /** The label of the last statement of a summary. */
    private String label = "";

    private TerminalReport(boolean colour, int width) {
        this.ink = new Ink(colour);
        this.screen = new Screen(Math.max(60, width));
        this.sparkline = new Sparkline(colour);
    }

    /** The lines, each ended by a line feed; {@code width} in characters, {@code colour} with ANSI colours. */
    public static String render(ComposedReport report, boolean colour, int width) {
        TerminalReport terminal = new TerminalReport(colour, width);
        if (report.head() != null) {
            terminal.head(report.head());
        }
        report.showing(Set.of(Importance.FIRST, Importance.BRIEF)).sections().forEach(terminal::section);
        return terminal.screen.text();
    }

    private void head(ReportHead head) {
        String verdict = head.verdict().isEmpty() ? "" : ink.badge(head.tone(), head.verdict()) + "  ";
        screen.wrap(verdict + ink.bold(Words.safe(head.subject())), "");
        if (!head.question().isEmpty()) {
            screen.wrap(ink.dim(Words.safe(head.question())), "");
        }
        if (!head.answer().isEmpty()) {
            screen.blank();
            screen.wrap(ink.bold(Words.safe(head.answer())), "");
        }
        head.firstFailures().forEach(each -> screen.wrap(ink.tone(head.tone(), Words.safe(each)), ""));
        if (!head.summary().isEmpty()) {
            screen.wrap(Words.safe(head.summary()), "");
        }
    }

    private void section(Section section) {
        screen.blank();
        String indent = "";
        if (!section.title().isEmpty()) {
            String lead = section.lead().isEmpty() ? "" : ": " + section.lead();
            screen.wrap(ink.bold(Words.safe(section.title())) + Words.safe(lead), "");
            indent = "  ";
        }
        boolean wide = section.blocks().stream()
                .anyMatch(each -> each instanceof ReportText line
                        && line.phrases().size() == 2
                        && line.phrases().get(0).text().length() == LABEL_WIDTH);
        for (ReportBlock block : section.blocks().stream().limit(section.most()).toList()) {
            if (SUMMARY_SECTIONS.contains(section.id())) {
                aligned(block, " ".repeat(wide ? LABEL_WIDTH + 2 : LABEL_WIDTH));
            } else {
                block(block, indent);
            }
        }
        screen.more(section.blocks().size() - section.most(), MORE);
    }

    /** Prints a block of a summary. Successive statements under one label print it once. */
    private void aligned(ReportBlock block, String indent) {
        if (block instanceof ReportTable table) {
            boolean prose = table.columns().get(table.columns().size() - 1).kind() == CellKind.PROSE;
            (prose ? lines(table).inOnePiece() : lines(table))
                    .lines("", screen.width())
                    .forEach(each -> screen.wrap(each, "", ""));
        } else if (block instanceof ReportText line && line.phrases().size() == 2) {
            ComposedReport.Phrase name = line.phrases().get(0);
            String shown = name.text().equals(label) && !label.equals(WARNING) ? "" : name.text();
            label = name.text();
            String start =
                    ink.tone(name.tone(), shown) + indent.substring(Math.min(shown.length(), indent.length() - 1));
            screen.wrap(Words.safe(line.phrases().get(1).text()), start, indent);
        } else {
            block(block, "");
        }
    }

    private void block(ReportBlock block, String indent) {
        if (block instanceof Section section) {
            section(section);
        } else if (block instanceof ReportText sentence) {
            screen.wrap(text(sentence), indent);
        } else if (block instanceof Points points) {
            points.sentences().stream().limit(points.most()).forEach(each -> screen.wrap(text(each), indent + "  "));
        } else if (block instanceof KeyFigures key) {
            screen.blank();
            screen.fitted(lines(key.table()));
            screen.blank();
        } else if (block instanceof ReportTable table && table.alike()) {
            sideBySide(table);
        } else if (block instanceof ReportTable table) {
            table(table, indent);
        } else if (block instanceof SharesOverTime curves) {
            curves(curves);
        } else if (block instanceof FileLines file) {
            file.lines().forEach(each -> screen.line(Words.safe(each)));
        } else if (block instanceof CommandToRepeat command) {
            screen.line(ink.dim("again: ") + Words.safe(command.text()));
        }
    }

    private String text(ReportText sentence) {
        return text(sentence, Integer.MAX_VALUE);
    }

    private String text(ReportText sentence, int room) {
        return sentence.phrases().stream()
                .map(each -> ink.tone(each.tone(), clip(Words.safe(each.text()), room)))
                .collect(Collectors.joining(" "));
    }

    private static String clip(String text, int room) {
        int length = text.codePointCount(0, text.length());
        return length <= room ? text : text.substring(0, text.offsetByCodePoints(0, room - 3)) + "...";
    }

    private void table(ReportTable table, String indent) {
        if (table.records()) {
            if (indent.isEmpty()) {
                screen.blank();
            }
            boolean multiLine = table.columns().get(0).kind() == CellKind.PROSE;
            screen.fitted(multiLine ? lines(table).inOnePiece() : lines(table));
        } else {
            screen.table(lines(table));
        }
        screen.more(table.rows().size() - table.most(), MORE);
    }

    /** Only a table with figures needs column heads. */
    private TextTable lines(ReportTable table) {
        List<TableColumn> columns = table.columns();
        String alignment = columns.stream()
                .map(each -> each.kind() == CellKind.FIGURE ? "r" : "l")
                .collect(Collectors.joining());
        TextTable lines = new TextTable(alignment);
        if (alignment.contains("r") && !columns.get(0).title().isEmpty()) {
            lines.row(columns.stream()
                    .map(each -> ink.dim(Words.safe(each.title())))
                    .toArray(String[]::new));
        }
        table.rows().stream().limit(table.most()).forEach(row -> lines.row(cells(row)));
        return lines;
    }

    private String[] cells(List<ReportText> row) {
        List<String> cells = new ArrayList<>();
        for (ReportText cell : row) {
            boolean last = cells.size() == row.size() - 1;
            cells.add(text(cell, last ? Integer.MAX_VALUE : screen.width() - BESIDE));
        }
        return cells.toArray(String[]::new);
    }

    /** The best are marked for those who see no colours, too. */
    private void sideBySide(ReportTable table) {
        List<String> names =
                table.columns().stream().skip(1).map(TableColumn::title).toList();
        if (table.columns().stream().anyMatch(each -> each.kind() == CellKind.PROSE)) {
            SideBySide.ofProse(
                            names.stream().map(Words::safe).toList(),
                            table.rows().stream()
                                    .map(row -> row.stream().map(this::lines).toList())
                                    .toList(),
                            ink,
                            screen.width())
                    .draw(screen);
            return;
        }
        boolean marked = table.rows().stream().flatMap(List::stream).anyMatch(TerminalReport::isBest);
        SideBySide lines = new SideBySide(names, ink);
        table.rows()
                .forEach(row -> lines.row(
                        text(row.get(0)),
                        row.stream()
                                .skip(1)
                                .map(cell -> text(cell) + (isBest(cell) ? "*" : marked ? " " : ""))
                                .toList()));
        lines.draw(screen);
    }

    /** Returns the lines of a cell. Each soft phrase begins a new one, as on a page. */
    private List<String> lines(ReportText cell) {
        List<String> lines = new ArrayList<>();
        for (ComposedReport.Phrase each : cell.phrases()) {
            String text = ink.tone(each.tone(), Words.safe(each.text()));
            lines.add(lines.isEmpty() || each.tone() == Tone.SOFT ? text : lines.remove(lines.size() - 1) + " " + text);
        }
        return lines;
    }

    private static boolean isBest(ReportText cell) {
        return cell.phrases().get(0).tone() == Tone.STRONG;
    }

    private void curves(SharesOverTime curves) {
        int room = Math.min(CURVE, screen.width() - 40);
        TextTable table = new TextTable("lll");
        curves.curves()
                .forEach(each -> table.row(
                        curveName(Words.safe(each.name()), curves),
                        sparkline.of(each.shares(), each.late(), room),
                        each.note()));
        curves.marks()
                .forEach(each -> table.row(
                        "",
                        ink.warn(Sparkline.marks(each.ends(), room)),
                        clip(Words.safe(each.name()), CURVE_NAME + 2)));
        screen.table(table);
        String symbols = curves.curves().stream()
                .map(each -> sparkline.of(each.shares(), each.late(), room))
                .collect(Collectors.joining());
        if (sparkline.hasMarks(symbols)) {
            screen.line("  " + ink.dim(sparkline.legend(symbols)));
        }
        if (curves.curves().stream().anyMatch(each -> !each.late().isEmpty())) {
            screen.wrap(ink.dim(LATE_NOTE), "  ");
        }
    }

    /** Returns true if a strip shows anything but full service. */
    public static boolean hasMarks(SharesOverTime curves) {
        Sparkline plain = new Sparkline(false);
        return curves.curves().stream().anyMatch(each -> plain.hasMarks(plain.of(each.shares(), each.late(), CURVE)));
    }

    /** Keeps the distinctive part of a long name if another name has the same beginning. */
    private static String curveName(String name, SharesOverTime curves) {
        String clipped = clip(name, CURVE_NAME);
        long alike = curves.curves().stream()
                .filter(each -> clip(Words.safe(each.name()), CURVE_NAME).equals(clipped))
                .count();
        return alike == 1 || clipped.equals(name)
                ? clipped
                : Words.shortened(
                                name,
                                curves.curves().stream()
                                        .map(each -> Words.safe(each.name()))
                                        .toList())
                        .replace("\u2026", "..");
    }

    /** A series in one line of text: each place shows the mean of its stretch of time. */
    static final class Sparkline {
        private static final String BLOCKS = "\u2581\u2582\u2583\u2584\u2585\u2586\u2587\u2588";
        private static final String LETTERS = "_.:-=+*#";

        private static final char LATE = '~';

        private final String levels;

        /** With block characters, or in plain ASCII. */
        Sparkline(boolean blocks) {
            this.levels = blocks ? BLOCKS : LETTERS;
        }

        /** The same, with a mark where the share is full although requests were late. */
        String of(List<Double> shares, List<Double> late, int width) {
            StringBuilder line = new StringBuilder();
            for (int place = 0; place < width; place++) {
                int from = edge(shares.size(), place, width);
                int to = Math.max(edge(shares.size(), place + 1, width), Math.min(shares.size(), from + 1));
                char level = level(mean(shares, from, to));
                boolean hidden = level == level(1) && late.size() >= to && mean(late, from, to) > 0;
                line.append(hidden ? LATE : level);
            }
            return line.toString();
        }

        boolean hasMarks(String lines) {
            return lines.chars().anyMatch(each -> each != level(1) && each != ' ');
        }

        /** Explains the symbols of some lines. */
        String legend(String lines) {
            String partial = levels.substring(1, levels.length() - 1);
            List<String> parts = new ArrayList<>(List.of(level(1) + " served"));
            if (lines.indexOf(LATE) >= 0) {
                parts.add(LATE + " served, but some late");
            }
            if (lines.chars().anyMatch(each -> partial.indexOf(each) >= 0)) {
                parts.add(partial + " partly served");
            }
            if (lines.indexOf(level(0)) >= 0) {
                parts.add(level(0) + " down");
            }
            return String.join("   ", parts);
        }

        /** The line below: the places between pairs of shares of its length. */
        static String marks(List<double[]> ends, int width) {
            char[] line = " ".repeat(width).toCharArray();
            for (double[] each : ends) {
                int first = place(each[0], width);
                int last = place(each[1], width);
                Arrays.fill(line, first, last, '-');
                line[first] = '|';
                line[last] = '|';
            }
            return new String(line);
        }

        private static int place(double share, int width) {
            return (int) Math.max(0, Math.min(width - 1, Math.round(share * width)));
        }

        private static int edge(int size, int place, int width) {
            return (int) ((long) size * place / width);
        }

        private static double mean(List<Double> shares, int from, int to) {
            return shares.subList(from, Math.max(from, to)).stream()
                    .filter(share -> share != null)
                    .mapToDouble(Double::doubleValue)
                    .average()
                    .orElse(Double.NaN);
        }

        private char level(double share) {
            if (Double.isNaN(share)) {
                return ' ';
            }
            int top = levels.length() - 1;
            return levels.charAt(
                    share >= 0.995 ? top : (int) Math.max(0, Math.min(top - 1, Math.floor(share * levels.length()))));
        }
    }
}
