package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.PassStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The outputs of a command for a scenario. Only {@code run} has a JUnit file. */
public record CommandAnswer(int status, String text, String junit) {
    public static CommandAnswer of(String scenario, String command, String... options) throws IOException {
        Path file = Files.writeString(Files.createTempFile("system", ".yaml"), scenario);
        Path junit = Files.createTempFile("junit", ".xml");
        try {
            List<String> arguments =
                    new ArrayList<>(List.of(command, (command.equals("decide") ? "--workload=" : "") + file));
            arguments.addAll(command.equals("replay") ? List.of() : List.of("--threads", "1"));
            arguments.addAll(command.equals("run") ? List.of("--junit", junit.toString()) : List.of());
            arguments.addAll(List.of(options));
            CommandAnswer answer = ofArguments(arguments);
            return new CommandAnswer(answer.status, answer.text, Files.readString(junit));
        } finally {
            Files.delete(file);
            Files.delete(junit);
        }
    }

    /** Executes a whole command line, which must be valid. */
    public static CommandAnswer ofArguments(List<String> arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status =
                Main.commandLine(new PrintWriter(out), new PrintWriter(err)).execute(arguments.toArray(String[]::new));
        assertThat(status).as("%s: %s", arguments.get(0), err).isIn(0, 1, 3);
        return new CommandAnswer(status, out.toString(), "");
    }

    /** Returns the names of all commands, including those that are programs of their own. */
    public static List<String> commands() {
        PrintWriter unused = new PrintWriter(new StringWriter());
        return Stream.concat(
                        Main.commandLine(unused, unused).getSubcommands().keySet().stream(),
                        CommandGroup.ALL.stream()
                                .flatMap(each -> each.commands().stream())
                                .map(CommandGroup.ListedCommand::name))
                .distinct()
                .toList();
    }

    public PassStatus badge() {
        return Stream.of(PassStatus.values())
                .filter(each -> text.startsWith(each.text()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(text));
    }
}
