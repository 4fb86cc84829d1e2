package dsqlsim.cli;

import com.google.common.collect.Iterables;
import dsqlsim.assess.MissingFacts;
import dsqlsim.files.FileOutput;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.files.JsonFormat;
import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.study.ComparisonReport;
import dsqlsim.render.text.Screen;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.render.text.TextTable;
import dsqlsim.report.Comparison;
import dsqlsim.run.ModelOrigin;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.words.Words;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.PropertyNamingStrategies;

/** Lines on standard output, ended the same way everywhere. */
final class Output {
    private final PrintWriter out;

    Output(CommandSpec spec) {
        this.out = spec.commandLine().getOut();
    }

    /** Prints text and a line break. Control characters never reach the terminal. */
    void line(String text) {
        verbatim(Terminal.safeLines(text));
    }

    /** Prints text unchanged, for colours and for file contents. */
    void verbatim(String text) {
        out.print(text + "\n");
        out.flush();
    }

    void wrote(Path file) {
        line("wrote " + Terminal.safe(file.toString()));
    }

    /** Prints a one-line message, which may quote user text, on standard error. */
    static void error(PrintWriter err, String message) {
        err.print(Terminal.safe(message) + "\n");
        err.flush();
    }

    /** Warns on standard error if results are from another version or model. {@code --quiet} does not hide this warning. */
    static void warnOfOrigin(CommandSpec spec, ModelOrigin origin) {
        origin.warning().ifPresent(each -> warn(spec, WarningKind.UNEQUAL_RUNS, each + "."));
    }

    /** Returns the line of a fact whose absence keeps a verdict from passing. */
    static String missing(String fact) {
        return "missing: " + Words.capitalized(fact);
    }

    /** Prints on standard error what keeps the systems of a study from passing. {@code facts} selects what the study needs. */
    static void announceMissing(
            CommandSpec spec, String prefix, List<Scenario> systems, Function<MissingFacts, List<String>> facts) {
        systems.stream()
                .map(MissingFacts::new)
                .filter(MissingFacts::hasLimits)
                .flatMap(each ->
                        Stream.concat(each.scenario().doubts().stream().map(Doubt::text), facts.apply(each).stream()))
                .distinct()
                .forEach(each -> error(spec.commandLine().getErr(), prefix + missing(each)));
    }

    /** Prints a warning on standard error. */
    static void warn(CommandSpec spec, WarningKind kind, String text) {
        error(spec.commandLine().getErr(), new Warning(kind, text).line());
    }

    /** A report as the terminal shows it. */
    void report(ComposedReport report) {
        verbatim(TerminalReport.render(report, Terminal.hasColours(), Terminal.width())
                .stripTrailing());
    }

    /** The same, with a command to repeat it that works where the user is. */
    void report(ComposedReport report, Scenario scenario) {
        String screen = TerminalReport.render(report, Terminal.hasColours(), Terminal.width());
        verbatim(Reproduction.here(screen, Terminal.command(), scenario).stripTrailing());
    }

    /** Prints a review, whose command already has the paths as they were typed. */
    void review(ComposedReport report) {
        String screen = TerminalReport.render(report, Terminal.hasColours(), Terminal.width());
        verbatim(Reproduction.calledAs(screen, Terminal.command()).stripTrailing());
    }

    /** Prints a comparison. Its last line, the command, continues on further lines if it is too long. */
    void report(Comparison comparison, Scenario scenario, boolean written) {
        String screen = TerminalReport.render(
                ComparisonReport.brief(comparison, written), Terminal.hasColours(), Terminal.width());
        String text = Reproduction.here(screen, Terminal.command(), scenario).stripTrailing();
        int last = text.lastIndexOf('\n') + 1;
        verbatim(text.substring(0, last) + continued(text.substring(last), Terminal.width()));
    }

    /** Breaks a command for a POSIX shell, after an unquoted space or comma. */
    static String continued(String command, int width) {
        boolean quoted = false;
        int end = 0;
        for (int i = 0; i < command.length() - 1 && (i < width - 1 || end == 0); i++) {
            char c = command.charAt(i);
            if (c == '\'' && (quoted || !command.startsWith("\\", i - 1))) {
                quoted = !quoted;
            } else if (!quoted && (c == ' ' || c == ',')) {
                end = i + 1;
            }
        }
        return command.length() <= width || end == 0
                ? command
                : command.substring(0, end) + "\\\n" + continued(command.substring(end), width);
    }

    /** A sentence or more, broken where a terminal shows it. */
    void paragraph(String text) {
        wrapped(text, 2);
    }

    /** Columns, each as wide as its widest cell, except the last; that is wrapped where a terminal shows it. */
    void table(List<List<String>> rows) {
        List<String> lines = TextTable.leftAligned(rows).lines("");
        for (int i = 0; i < rows.size(); i++) {
            String last = Iterables.getLast(rows.get(i)).stripTrailing();
            wrapped(lines.get(i), lines.get(i).length() - last.length());
        }
    }

    /** One line, or as many as the terminal needs; what follows the first stands below the column that begins at {@code indent}. */
    private void wrapped(String text, int indent) {
        wrapped(text, indent, Terminal.hasWidth() ? Terminal.width() : Integer.MAX_VALUE);
    }

    /** Wraps a line at a given width, also in a pipe or a file. */
    void wrapped(String text, int indent, int width) {
        Screen screen = new Screen(width);
        screen.hang(text, indent);
        line(screen.text().stripTrailing());
    }

    /** Records as JSON: the same bytes everywhere. */
    static final class JsonFile {
        private static final ObjectWriter WRITER = JsonFormat.mapper()
                .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
                .build()
                .writer()
                .with(new DefaultPrettyPrinter()
                        .withObjectIndenter(new DefaultIndenter("  ", "\n"))
                        .withArrayIndenter(new DefaultIndenter("  ", "\n")));

        private JsonFile() {}

        static String text(Object value) {
            return WRITER.writeValueAsString(value) + "\n";
        }

        /** Writes a file if one is wanted: {@code file} may be null. */
        static void write(Path file, Object value) throws UnwritableOutputException {
            if (file != null) {
                FileOutput.write(file, text(value).getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /**
     * The stream that results are printed to. It remembers whether all of it could be written: to a full disk a command has not
     * said what it was asked to say, however well it went.
     */
    static final class StandardOutput extends OutputStream {
        private final OutputStream to;
        private IOException failure;

        StandardOutput(OutputStream to) {
            this.to = to;
        }

        PrintWriter writer() {
            return new PrintWriter(new OutputStreamWriter(this, StandardCharsets.UTF_8), true);
        }

        /** The exit status of a command that ended with one, once everything is written; {@code err} is told what went wrong. */
        int status(int ended, PrintWriter out, PrintWriter err) {
            out.flush();
            if (failure == null) {
                return ended;
            }
            if ("Broken pipe".equals(failure.getMessage())) { // Whoever reads has seen enough, as of `| head`.
                return ended;
            }
            error(err, "cannot write to standard output: " + failure.getMessage());
            return ended == 0 ? Main.BAD_INPUT : ended;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                to.write(bytes, from, length);
            } catch (IOException e) {
                failure = failure == null ? e : failure;
                throw e;
            }
        }
    }
}
