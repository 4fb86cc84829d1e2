package dsqlsim.cli;

import dsqlsim.cli.Output.StandardOutput;
import dsqlsim.kernel.RequestMemory;
import dsqlsim.parallel.Workers;
import dsqlsim.run.conclude.ProgramVersion;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/** The command line. */
@Command(
        name = "dsqlsim",
        description = "Simulate Aurora DSQL's commit architecture and its behaviour under faults.",
        mixinStandardHelpOptions = true,
        version = "dsqlsim " + ProgramVersion.NUMBER,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  dsqlsim run region-loss --html report.html  run a bundled scenario",
            "  dsqlsim list zone                           find scenarios about zones",
            "  dsqlsim init mine.yaml                      write a scenario for your system",
            "  dsqlsim check mine.yaml                     validate your changes",
            "  dsqlsim help run                            show the options of a command",
            "",
            "The file name '-' means standard input or standard output.",
        })
public final class Main {
    /** Exit status for a usage error, invalid input or too little memory. */
    static final int BAD_INPUT = 2;
    /** Exit status for a bug in this program. */
    static final int INTERNAL_ERROR = 70;

    /** The status of this process, for a shutdown hook that lets its command finish. */
    static final CompletableFuture<Integer> EXIT_STATUS = new CompletableFuture<>();

    /** Picocli can't do with less. */
    private static final int NARROWEST = 55;

    /** {@link CommandGroup} must list each of them. */
    private static final List<Class<?>> COMMANDS = List.of(
            AssessCommand.class,
            RunCommand.class,
            DrillCommand.class,
            LabCommand.class,
            DecideCommand.class,
            CompareCommand.class,
            RiskCommand.class,
            SweepCommand.class,
            DiffCommand.class,
            ListCommand.class,
            ShowCommand.class,
            InitCommand.class,
            ImportCommand.class,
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
        RequestMemory.limitTo(Runtime.getRuntime().maxMemory());
        int status = INTERNAL_ERROR;
        try {
            status = run(null, arguments);
        } finally {
            EXIT_STATUS.complete(status);
        }
        System.exit(status);
    }

    /** A command whose runs are done by other processes; null for the threads of this one. Returns the exit status. */
    public static int run(Workers workers, String... arguments) {
        System.setProperty("java.awt.headless", "true"); // A picture is drawn without a screen.
        // Not System.out, which keeps to itself why it could not write.
        StandardOutput output = new StandardOutput(new FileOutputStream(FileDescriptor.out));
        PrintWriter out = output.writer();
        PrintWriter err = writer(System.err);
        CommandLine command = commandLine(out, err, new Commands(new RunCommand(), workers), called(arguments));
        return output.status(command.execute(arguments), out, err);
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
        return output.status(commandLine(out, err).execute(arguments), out, err);
    }

    /** Runs the parsed command with the checks that apply to every command. */
    private static int execute(ParseResult parsed) {
        Integer help = CommandLine.executeHelpRequest(parsed);
        if (help != null) {
            return help;
        }
        ParseResult innermost = parsed;
        while (innermost.hasSubcommand()) {
            if (!innermost.matchedArgs().isEmpty()) {
                CommandLine nested = innermost.subcommand().commandSpec().commandLine();
                throw new ParameterException(
                        nested, "'" + nested.getCommandName() + "' must come before all other arguments");
            }
            innermost = innermost.subcommand();
        }
        CommandSpec spec = innermost.commandSpec();
        FlagValues.normalize(spec);
        OutputGuard.check(spec);
        try {
            return PipedOutput.around(spec, () -> new RunLast().execute(parsed));
        } catch (Error e) { // Picocli handles exceptions only.
            return CommandErrors.failed(e, spec.commandLine());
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
        command.getSubcommands().values().forEach(Main::setVersion);
        command.getSubcommands().values().forEach(OptionGroup::install);
        // A file may have the name of a subcommand, as in 'import pgbench -f log'.
        command.getSubcommands().values().forEach(each -> each.setAllowSubcommandsAsOptionParameters(true));
        FlagValues.registerConverters(command);
        command.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::render);
        return command.setOut(out)
                .setErr(err)
                .setUsageHelpWidth(Math.max(NARROWEST, Terminal.width()))
                .setExecutionStrategy(Main::execute)
                .setParameterExceptionHandler(CommandErrors::usage)
                .setExecutionExceptionHandler((exception, failed, parsed) -> CommandErrors.failed(exception, failed));
    }

    private static void setVersion(CommandLine command) {
        command.getCommandSpec().version("dsqlsim " + ProgramVersion.NUMBER);
        command.getSubcommands().values().forEach(Main::setVersion);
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

    private static PrintWriter writer(OutputStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }
}
