package dsqlsim.cli;

import dsqlsim.cli.Output.StandardOutput;
import dsqlsim.report.FileOutput.UnwritableOutputException;
import dsqlsim.run.ProgramVersion;
import dsqlsim.run.Workers;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.yaml.Suggestion;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line. */
@Command(
        name = "dsqlsim",
        description = "Simulates Aurora DSQL's commit architecture, and what happens to it when things go wrong.",
        mixinStandardHelpOptions = true,
        version = "dsqlsim " + ProgramVersion.NUMBER,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  dsqlsim run region-isolation          a bundled scenario, on one screen",
            "  dsqlsim list                          the bundled scenarios",
            "  dsqlsim init region-loss mine.yaml    a copy to start one's own",
            "  dsqlsim check mine.yaml               is it right?",
            "  dsqlsim help check                    more about a command",
        })
public final class Main {
    /** Exit status of bad usage and of a bad scenario. */
    static final int BAD_INPUT = 2;
    /** Exit status of a mistake in this program. */
    static final int INTERNAL_ERROR = 70;

    /** Picocli can't do with less. */
    private static final int NARROWEST = 55;

    /** In the order of the help text. */
    private static final List<Class<?>> COMMANDS = List.of(
            RunCommand.class,
            LabCommand.class,
            DecideCommand.class,
            CompareCommand.class,
            RiskCommand.class,
            SweepCommand.class,
            DiffCommand.class,
            ListCommand.class,
            ShowCommand.class,
            InitCommand.class,
            CheckCommand.class,
            ExploreCommand.class,
            ReplayCommand.class,
            FaultsCommand.class,
            MetricsCommand.class,
            AssumptionsCommand.class,
            RegionsCommand.class,
            SchemaCommand.class,
            HistoryCommand.class,
            SampleCommand.class,
            ValidateCommand.class,
            CompletionCommand.class,
            HelpCommand.class);

    private Main() {}

    public static void main(String[] arguments) {
        LongRun.endWithParent();
        System.exit(run(null, arguments));
    }

    /** A command whose runs are done by other processes; null for the threads of this one. Returns the exit status. */
    public static int run(Workers workers, String... arguments) {
        System.setProperty("java.awt.headless", "true"); // A picture is drawn without a screen.
        // Not System.out, which keeps to itself why it could not write.
        StandardOutput output = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        PrintWriter out = output.writer();
        PrintWriter err = writer(System.err);
        CommandLine command = commandLine(out, err, new Commands(new RunCommand(), workers), called(arguments));
        return output.status(execute(command, arguments), out, err);
    }

    /** The command that is called by its name, or all of them: to read what each of them may be told takes longer than a small run. */
    private static List<Class<?>> called(String[] arguments) {
        for (Class<?> each : COMMANDS) {
            boolean alone = each != HelpCommand.class && each != CompletionCommand.class;
            if (alone
                    && arguments.length > 0
                    && arguments[0].equals(each.getAnnotation(Command.class).name())) {
                return List.of(each);
            }
        }
        return COMMANDS;
    }

    static int execute(StandardOutput output, PrintWriter err, String... arguments) {
        PrintWriter out = output.writer();
        return output.status(execute(commandLine(out, err), arguments), out, err);
    }

    private static int execute(CommandLine command, String[] arguments) {
        try {
            return command.execute(arguments);
        } catch (Error e) { // Picocli looks after exceptions alone.
            return internal(e, command.getErr());
        }
    }

    /** The command line with its output going somewhere. */
    static CommandLine commandLine(PrintWriter out, PrintWriter err) {
        return commandLine(out, err, new RunCommand());
    }

    /** The same with another {@code run}. */
    static CommandLine commandLine(PrintWriter out, PrintWriter err, RunCommand run) {
        return commandLine(out, err, run, null);
    }

    /** The same, whose runs these workers do; null for the threads of this process. */
    static CommandLine commandLine(PrintWriter out, PrintWriter err, RunCommand run, Workers workers) {
        return commandLine(out, err, new Commands(run, workers), COMMANDS);
    }

    private static CommandLine commandLine(PrintWriter out, PrintWriter err, Commands factory, List<Class<?>> known) {
        boolean alone = known.size() == 1; // Then nothing is asked of the program itself but its name.
        CommandLine command = new CommandLine(alone ? CommandSpec.create().name("dsqlsim") : new Main(), factory);
        known.forEach(command::addSubcommand);
        return command.setOut(out)
                .setErr(err)
                .setUsageHelpWidth(Math.max(NARROWEST, Terminal.width()))
                .setParameterExceptionHandler(Main::misused)
                .setExecutionExceptionHandler(Main::failed);
    }

    /** Makes the commands, of which {@code run} is given, and their parts. */
    private record Commands(RunCommand run, Workers workers) implements IFactory {
        @Override
        public <K> K create(Class<K> type) throws Exception {
            K made = type == RunCommand.class
                    ? type.cast(run)
                    : CommandLine.defaultFactory().create(type);
            if (made instanceof DistributedWork work) {
                work.by(workers);
            }
            return made;
        }
    }

    /** Says what is wrong and where to read on; the whole usage would push the message off the screen. */
    private static int misused(ParameterException exception, String[] arguments) {
        CommandLine command = exception.getCommandLine();
        PrintWriter err = command.getErr();
        if (command.getParent() == null && arguments.length == 0) {
            command.usage(err);
            return BAD_INPUT;
        }
        if (command.getParent() == null && exception instanceof UnmatchedArgumentException unmatched) {
            String given = unmatched.getUnmatched().get(0);
            err.print("unknown command '" + given + "'"
                    + Suggestion.of(given, command.getSubcommands().keySet()) + "\n");
        } else {
            err.print(exception.getMessage() + "\n");
            UnmatchedArgumentException.printSuggestions(exception, err);
        }
        String about = command.getParent() == null ? "" : " " + command.getCommandName();
        err.print("'" + Terminal.command() + " help" + about + "' says how it is used\n");
        err.flush();
        return BAD_INPUT;
    }

    private static int failed(Exception exception, CommandLine command, ParseResult parsed) {
        PrintWriter err = command.getErr();
        if (exception instanceof InvalidScenario invalid) {
            invalid.problems().forEach(problem -> err.print(problem + "\n"));
            err.flush();
            return BAD_INPUT;
        }
        if (exception instanceof UnwritableOutputException) {
            err.print(exception.getMessage() + "\n");
            err.flush();
            return BAD_INPUT;
        }
        return internal(exception, err);
    }

    private static int internal(Throwable failure, PrintWriter err) {
        err.print("internal error: a mistake of dsqlsim " + ProgramVersion.NUMBER
                + ". To report it, open an issue in the project's repository with the command and all of this:\n");
        failure.printStackTrace(err);
        err.flush();
        return INTERNAL_ERROR;
    }

    private static PrintWriter writer(OutputStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }
}
