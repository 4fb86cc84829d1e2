package dsqlsim.serve;

import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Splits the arguments at {@code --} into flags and a command. */
final class ServeArguments {
    final ServeFlags flags = new ServeFlags();
    final ParseResult parsed;

    ServeArguments(List<String> arguments, PrintWriter out, PrintWriter err) {
        int end = arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
        parsed = new CommandLine(flags)
                .setOut(out)
                .setErr(err)
                .setExpandAtFiles(false)
                .parseArgs(arguments.subList(0, end).toArray(String[]::new));
        flags.command = List.copyOf(arguments.subList(Math.min(end + 1, arguments.size()), arguments.size()));
        if (!flags.command.isEmpty() && !parsed.hasMatchedOption("--port")) {
            flags.port = 0;
        }
    }
}
