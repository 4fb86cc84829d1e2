package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dsqlsim.cli.DocumentedPage.Shown;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.FullCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each command in the manual prints the output that its page shows. The gate runs a sample, and {@code .ci/full} runs
 * all commands.
 *
 * <p>{@code -Ddsqlsim.update=true} renews the outputs of the quick commands. {@code -Ddsqlsim.docs=true} selects all
 * commands, and {@code -Ddsqlsim.pages=A.md,B.md} selects all commands of those pages.
 */
@Tag("slow")
class DocumentedOutputsTest {
    private static final boolean UPDATE = Boolean.getBoolean("dsqlsim.update");
    private static final List<String> PAGES =
            Splitter.on(',').omitEmptyStrings().splitToList(System.getProperty("dsqlsim.pages", ""));
    private static final boolean ALL = Boolean.getBoolean("dsqlsim.docs") || !PAGES.isEmpty();

    /** The gate runs the quick commands of these pages. */
    private static final List<String> SAMPLE = List.of("results.md", "import-infrastructure.md");

    private static final Pattern WALL_TIME = Pattern.compile("(?<=simulated.{0,20} in )[0-9.]+ s");
    /** Where the part of a line ends that stays when figures change. */
    private static final Pattern BEGINNING = Pattern.compile("(?<=: )|(?<![A-Za-z0-9-])(?=[0-9])");

    private final Map<List<String>, List<String>> printed = new LinkedHashMap<>();

    @Test
    @Tag("sampled")
    void commandsPrintWhatStandsBesideThem() throws IOException {
        List<String> problems = new ArrayList<>();
        try (CommandSession session = new CommandSession()) {
            for (DocumentedPage page : DocumentedPage.all()) {
                if (!PAGES.isEmpty() && !PAGES.contains(page.file.getFileName().toString())) {
                    continue;
                }
                printed.keySet().removeIf(each -> each.contains("mine.yaml")); // Each page has its own.
                session.begin(page);
                session.write(page);
                problems.addAll(compared(session, page));
            }
        }
        assertThat(problems).as("to renew the outputs, run .ci/renew outputs").isEmpty();
    }

    /** A command can read the files of an earlier one, so {@code .ci/full} runs the sample again. */
    private static boolean isSelected(DocumentedPage page, DocumentedCommand command) {
        if (ALL || FullCheck.isRunning()) {
            return true;
        }
        return isQuick(command)
                && (UPDATE || SAMPLE.contains(page.file.getFileName().toString()));
    }

    private static boolean isQuick(DocumentedCommand command) {
        boolean few = command.name().equals("risk") && command.has("--runs");
        return few
                || command.arguments().contains("cloudformation")
                || command.name().equals("run")
                        && !command.has("--without")
                        && command.valuesOf("--set").stream().noneMatch(each -> each.startsWith("repeat="));
    }

    private List<String> compared(CommandSession session, DocumentedPage page) throws IOException {
        List<String> problems = new ArrayList<>();
        List<String> lost = new ArrayList<>();
        List<Shown> changed = new ArrayList<>();
        List<List<String>> anew = new ArrayList<>();
        for (Shown shown : page.outputs) {
            if (!isSelected(page, shown.command())) {
                continue;
            }
            List<String> arguments = shown.command().arguments();
            if (!printed.containsKey(arguments)) {
                Campaign.running(shown.command().toString());
                printed.put(arguments, session.run(arguments).printed().lines().toList());
            }
            List<String> now = excerpt(printed.get(arguments), page.lines(shown));
            if (now.isEmpty()) {
                lost.add(shown.command() + "\nno longer prints a line like '"
                        + page.lines(shown).get(1) + "'");
            } else if (!timeless(now).equals(timeless(page.lines(shown)))) {
                problems.add(shown.command() + "\nprints now:\n" + String.join("\n", now));
                changed.add(shown);
                anew.add(unhurried(now, page.lines(shown)));
            }
        }
        if (UPDATE) {
            page.rewrite(changed, anew);
            return lost;
        }
        problems.addAll(lost);
        return problems;
    }

    /** With the wall times that stood there: those of today's machine say nothing. */
    private static List<String> unhurried(List<String> now, List<String> before) {
        Matcher old = WALL_TIME.matcher(String.join("\n", before));
        String kept = old.find() ? old.group() : "3 s";
        return now.stream()
                .map(each -> WALL_TIME.matcher(each).replaceAll(kept))
                .toList();
    }

    private static List<String> timeless(List<String> lines) {
        return lines.stream()
                .map(each -> WALL_TIME.matcher(each).replaceAll("some time"))
                .toList();
    }

    /**
     * The part of an output that a page shows. After three dots it begins with the line that begins as the shown one does, up to the first
     * colon or figure; before three dots it has as many lines as the shown one. Empty if there is no such line.
     */
    static List<String> excerpt(List<String> output, List<String> shown) {
        boolean inside = shown.get(0).equals(DocumentedPage.LEFT_OUT);
        boolean open = shown.size() > 1 && shown.get(shown.size() - 1).equals(DocumentedPage.LEFT_OUT);
        int from = 0;
        if (inside) {
            String first = unaligned(BEGINNING.split(shown.get(1), 2)[0].stripTrailing());
            while (from < output.size() && !unaligned(output.get(from)).startsWith(first)) {
                from++;
            }
            if (from == output.size()) {
                return List.of();
            }
        }
        int size = shown.size() - (inside ? 1 : 0) - (open ? 1 : 0);
        int to = open ? Math.min(output.size(), from + size) : output.size();
        List<String> part = new ArrayList<>(output.subList(from, to));
        if (inside) {
            part.add(0, DocumentedPage.LEFT_OUT);
        }
        if (open) {
            part.add(DocumentedPage.LEFT_OUT);
        }
        return part;
    }

    /** The widths of a table's columns change with its figures. */
    private static String unaligned(String line) {
        return line.replaceAll(" {2,}", "  ");
    }

    @Test
    void whatIsLeftOutStaysSo() {
        List<String> output = List.of("a 1", "b 2", "c 3", "d 4");
        assertThat(excerpt(output, List.of("x"))).isEqualTo(output);
        assertThat(excerpt(output, List.of("x", "y", "..."))).containsExactly("a 1", "b 2", "...");
        assertThat(excerpt(output, List.of("...", "c 7"))).containsExactly("...", "c 3", "d 4");
        assertThat(excerpt(output, List.of("...", "b 9", "..."))).containsExactly("...", "b 2", "...");
        assertThat(excerpt(output, List.of("...", "e 9"))).isEmpty();
        assertThat(excerpt(List.of("x", "a    b"), List.of("...", "a  b"))).containsExactly("...", "a    b");
        assertThat(excerpt(List.of("us-1 3", "us-2 4", "us-2: 5"), List.of("...", "us-2: 6")))
                .containsExactly("...", "us-2: 5");
    }
}
