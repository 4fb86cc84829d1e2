package dsqlsim.run.conclude;

import dsqlsim.report.RunEstimate;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunSummary;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.SharedText;
import dsqlsim.scenario.parse.Library;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The command line that runs something again, quoted so that it can be pasted into a shell. */
public final class Reproduction {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=,@%+][A-Za-z0-9_./:=,@%+-]*");

    /** The start of the report line that holds the command. Its label may be coloured. */
    private static final Pattern AGAIN = Pattern.compile("(?m)^(\033\\[[0-9;]*m)?again: (\033\\[0m)?dsqlsim ");

    private static final String PROGRAM = "dsqlsim ";
    private static final String STANDARD_INPUT = "-";
    private static final String ESTIMATE = " --set " + Scenario.ESTIMATE + "=";

    private Reproduction() {}

    /** As results name it: the same on every machine, so from the folder of the scenario if its path was absolute. */
    public static String line(Scenario scenario, long seed, boolean checks) {
        return line(PROGRAM + "run", argument(scenario, path(scenario)), scenario, seed, checks);
    }

    /** Returns the command that makes one run of a scenario, even if the scenario asks for several. */
    public static String once(Scenario scenario, long seed) {
        return line(scenario, seed, true)
                + (scenario.repeat() > 1 || scenario.precision() != null ? " --repeat 1" : "");
    }

    /** Returns the command that runs the scenario of an estimate exactly. */
    public static String exact(Scenario scenario, long seed, boolean checks) {
        return exact(line(scenario, seed, checks), scenario.source().text().contains("estimate"));
    }

    /** {@code stated} is true if the scenario's file may ask for the estimate. */
    private static String exact(String command, boolean stated) {
        String line = command.replace(ESTIMATE + "on", "");
        return stated || line.contains(Scenario.ESTIMATE) ? line + ESTIMATE + "off" : line;
    }

    /** Another command on a scenario, as results name it. */
    public static String of(String subcommand, Scenario scenario, long seed) {
        return line(PROGRAM + subcommand, argument(scenario, path(scenario)), scenario, seed, true);
    }

    /** For whoever sits at the terminal: works where he stands, by the name he called the program. */
    public static String line(String command, Scenario scenario, long seed, boolean checks) {
        String argument = argument(scenario, scenario.source().path());
        return line(quoted(command) + " run", argument, scenario, seed, checks);
    }

    /** A text for the terminal, in which the command that results name works where the user is. */
    public static String here(String text, String command, Scenario scenario) {
        String named = " " + quoted(argument(scenario, path(scenario))) + " ";
        String reached = " " + quoted(argument(scenario, scenario.source().path())) + " ";
        int program = programAt(text);
        if (program < 0) {
            return text;
        }
        String rest = text.substring(program + PROGRAM.length() - 1);
        int path = rest.indexOf(named);
        return text.substring(0, program)
                        .replace(": " + PROGRAM + "run" + named, ": " + quoted(command) + " run" + reached)
                        .replace(PROGRAM + "run" + named, PROGRAM + "run" + reached)
                + quoted(command)
                + (path < 0 ? rest : rest.substring(0, path) + reached + rest.substring(path + named.length()));
    }

    /** Returns a text for the terminal, whose command has the name by which the user called the program. */
    public static String calledAs(String text, String command) {
        int program = programAt(text);
        return program < 0
                ? text
                : text.substring(0, program) + quoted(command) + text.substring(program + PROGRAM.length() - 1);
    }

    /** Returns the position of the program's name in the last line that repeats a command; -1 without one. */
    private static int programAt(String text) {
        Matcher again = AGAIN.matcher(text);
        int program = -1;
        while (again.find()) {
            program = again.end() - PROGRAM.length();
        }
        return program;
    }

    /** Returns a result that names another command as the one that reproduces it. The exact run of an estimate follows that command. */
    public static RunResult withCommand(RunResult result, String command) {
        RunSummary run = result.run().reproducedBy(command);
        RunEstimate old = run.estimate();
        if (old != null) {
            String exact = exact(command, old.exact().endsWith(ESTIMATE + "off"));
            run = run.estimated(new RunEstimate(
                    old.scale(), old.shortened(), old.omittedChecks(), exact, old.unscaled(), old.closeCalls()));
        }
        return result.with(run, result.verdict(), result.replications());
    }

    /** The command for a scenario that has no file. It passes the scenario's text on standard input. */
    public static String piped(Scenario scenario, long seed) {
        return piped("run", scenario, seed);
    }

    /** Returns a result whose command passes its stored scenario on standard input. A command that names no file stays as it is. */
    public static RunResult withPipedScenario(RunResult result) {
        String named = PROGRAM + "run " + quoted(result.scenario().path()) + " ";
        String command = result.run().reproduce();
        if (result.scenario().inputs() == null || command == null || !command.startsWith(named)) {
            return result;
        }
        String piped = printf(result.scenario().inputs().yaml()) + " | " + PROGRAM + "run " + STANDARD_INPUT;
        return withCommand(result, piped + " " + command.substring(named.length()));
    }

    /** Returns the command of another subcommand, with the scenario's text on standard input. */
    public static String piped(String subcommand, Scenario scenario, long seed) {
        return printf(SharedText.scenario(scenario.source().text())) + " | "
                + line(PROGRAM + subcommand, STANDARD_INPUT, scenario, seed, true);
    }

    /** The scenario's path for results: as given, but never absolute. */
    public static String path(Scenario scenario) {
        return SharedText.path(scenario.source().path());
    }

    private static String line(String command, String argument, Scenario scenario, long seed, boolean checks) {
        return command + " " + quoted(argument) + " --seed " + seed
                + repeated("--set", scenario.source().overrides()) + (checks ? "" : " --no-checks");
    }

    /** An option once for each of its values, each time with a leading space. */
    public static String repeated(String option, List<String> values) {
        StringBuilder text = new StringBuilder();
        values.forEach(each -> text.append(' ').append(option).append(' ').append(quoted(each)));
        return text.toString();
    }

    /** Returns the quoted argument that names a scenario: as it was typed if {@code here}, and otherwise as results name it. */
    public static String argument(Scenario scenario, boolean here) {
        return quoted(argument(scenario, here ? scenario.source().path() : path(scenario)));
    }

    /** A bundled scenario goes by its name, which is known in every folder. */
    private static String argument(Scenario scenario, String path) {
        return bundledName(scenario).orElse(path.startsWith("-") && !path.equals(STANDARD_INPUT) ? "./" + path : path);
    }

    /** The name of a bundled scenario; nothing if it is another, or was changed. */
    public static Optional<String> bundledName(Scenario scenario) {
        return Library.NAMES.stream()
                .filter(name -> scenario.source().path().endsWith(name + ".yaml")
                        && Library.bundled(name).equals(scenario.source().text()))
                .findFirst();
    }

    /** Quotes a word for a POSIX shell. The result is one line without control characters. */
    public static String quoted(String word) {
        if (PLAIN.matcher(word).matches() || word.equals(STANDARD_INPUT)) {
            return word;
        }
        return hasUnprintable(word) ? "\"$(" + printf(word) + ")\"" : singleQuoted(word);
    }

    private static String singleQuoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** A one-line shell command that prints a text. */
    private static String printf(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (c == '\n' || c == '\\') {
                escaped.append(c == '\n' ? "\\n" : "\\\\");
            } else if (isUnprintable(c)) {
                for (byte each :
                        new StringBuilder().appendCodePoint(c).toString().getBytes(StandardCharsets.UTF_8)) {
                    escaped.append("\\0")
                            .append((each >> 6) & 3)
                            .append((each >> 3) & 7)
                            .append(each & 7); // Octal.
                }
            } else {
                escaped.appendCodePoint(c);
            }
        });
        return "printf %b " + singleQuoted(escaped.toString());
    }

    private static boolean hasUnprintable(String text) {
        for (int i = 0; i < text.length(); i += Character.charCount(text.codePointAt(i))) {
            if (isUnprintable(text.codePointAt(i))) {
                return true;
            }
        }
        return false;
    }

    /** True for the characters that reports replace before printing. */
    private static boolean isUnprintable(int c) {
        int type = Character.getType(c);
        return type == Character.CONTROL
                || type == Character.FORMAT
                || type == Character.LINE_SEPARATOR
                || type == Character.PARAGRAPH_SEPARATOR;
    }
}
