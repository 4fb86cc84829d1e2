package dsqlsim.cli;

import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;

/** The commands for one task, as the help text and the command reference list them. */
record CommandGroup(String task, List<ListedCommand> commands) {
    private static final int NAME_WIDTH = 15;

    /** A command's name and its purpose in one line. */
    record ListedCommand(String name, String purpose) {}

    /** All groups. {@code serve} is listed although it is a program of its own, which the launcher starts. */
    static final List<CommandGroup> ALL = List.of(
            group(
                    "Simulate a scenario",
                    new ListedCommand("run", "Run scenarios, and report on each."),
                    new ListedCommand("list", "List or search the bundled scenarios."),
                    new ListedCommand("init", "Write a starter scenario, or copy a bundled one."),
                    new ListedCommand("check", "Validate scenarios."),
                    new ListedCommand("import", "Translate a log, pgbench scripts or infrastructure code."),
                    new ListedCommand("sweep", "Run a parameter study."),
                    new ListedCommand("diff", "Compare two runs.")),
            group(
                    "Assess a system",
                    new ListedCommand("assess", "Run each standard failure, and test a fix for missed objectives."),
                    new ListedCommand("explore", "Search for missed objectives (--objectives) or violations."),
                    new ListedCommand("decide", "Recommend an architecture for a load and objectives."),
                    new ListedCommand("compare", "Run one scenario on several architectures."),
                    new ListedCommand("risk", "Estimate annual downtime and data loss."),
                    new ListedCommand("drill", "Measure a real database during a fault."),
                    new ListedCommand("lab", "Start the web UI.")),
            group(
                    "Test an application",
                    new ListedCommand("serve", "Serve a simulated cluster to PostgreSQL clients."),
                    new ListedCommand("history", "Check transaction histories against an isolation model.")),
            group(
                    "Look up",
                    new ListedCommand("show", "Print a scenario."),
                    new ListedCommand("faults", "List the fault kinds and their effects."),
                    new ListedCommand("metrics", "List the metrics that expectations can use."),
                    new ListedCommand("assumptions", "List the model parameters, or rank their effect."),
                    new ListedCommand("regions", "List the regions and their round-trip times."),
                    new ListedCommand("schema", "Print the JSON Schema of a file format."),
                    new ListedCommand("completion", "Print a completion script for bash or zsh."),
                    new ListedCommand("help", "Show the options of a command.")),
            group(
                    "Develop the simulator",
                    new ListedCommand("replay", "Explain a violation that 'explore' found."),
                    new ListedCommand("validate", "Compare the model with theory and published results."),
                    new ListedCommand("sample", "Sample a distribution.")));

    private static CommandGroup group(String task, ListedCommand... commands) {
        return new CommandGroup(task, List.of(commands));
    }

    /** Renders all groups, as the command list of the help text. */
    static String render(Help help) {
        int width = help.commandSpec().usageMessage().width();
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : ALL) {
            TextTable table = TextTable.forColumns(
                    help.colorScheme(),
                    new Column(NAME_WIDTH, 2, Overflow.SPAN),
                    new Column(width - NAME_WIDTH, 0, Overflow.WRAP));
            for (ListedCommand each : group.commands) {
                table.addRowValues(
                        help.colorScheme().commandText(each.name),
                        help.colorScheme().text(each.purpose));
            }
            text.append(help.createHeading("%n%s:%n", group.task)).append(table);
        }
        return text.toString();
    }
}
