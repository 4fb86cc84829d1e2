package dsqlsim.cli;

import dsqlsim.cli.Output.JsonFile;
import dsqlsim.cli.ScenarioOptions.ScenarioNames;
import dsqlsim.compare.StarterFile;
import dsqlsim.files.FileOutput;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.files.OutputFormat;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.SharedText;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.text.UserText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes a starter scenario or a copy of a bundled one, with the schema that its editor needs beside it. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        description =
                "Write a short scenario for your own system, or copy the bundled scenario NAME. Also writes the JSON Schema"
                        + " for editors beside it.",
        footer = {
            "",
            "Examples:",
            "  dsqlsim init",
            "  dsqlsim init mine.yaml --regions eu-west-1,eu-west-2 --load 50/s --rto 10s",
            "  dsqlsim init region-loss mine.yaml",
            "",
            "Exit status: 0 success; 2 usage error, or FILE exists with other content.",
        })
public final class InitCommand implements Callable<Integer> {
    private static final String SCHEMA = "dsqlsim.schema.json";
    private static final String SCHEMA_LINE = "# yaml-language-server: $schema=" + SCHEMA + "\n";

    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            completionCandidates = ScenarioNames.class,
            description = "Bundled scenario to copy. A single argument that ends in .yaml or .yml is the FILE.")
    private String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "File to create. Default: NAME.yaml, or scenario.yaml.")
    private Path file;

    @Option(
            names = "--regions",
            paramLabel = "A,B",
            split = ",",
            description =
                    "One to three regions of the cluster. The clients are in the first. It is lost, or one of its zones"
                            + " if it is the only region. Default: us-east-1,us-east-2.")
    private List<String> regions;

    @Option(names = "--load", paramLabel = "RATE", description = "Transaction rate, such as 500/s. Default: 20/s.")
    private String load;

    @Option(
            names = "--rto",
            paramLabel = "TIME",
            description = "Recovery time objective: the longest acceptable downtime. Default: 30s.")
    private String rto;

    @Option(
            names = "--rpo",
            paramLabel = "TIME",
            description = "Recovery point objective: the longest acceptable span of lost commits. Default: 0s.")
    private String rpo;

    @Option(names = "--force", description = "Replace FILE if it exists.")
    private boolean force;

    @Option(names = "--json", paramLabel = "F", description = "Write the names of the created files as JSON.")
    private Path json;

    private record CreatedFiles(String scenario, String schema) {}

    @Override
    public Integer call() throws InvalidScenario, UnwritableOutputException {
        if (file != null || (name != null && !name.matches("(?is).*\\.ya?ml"))) {
            String text = copy();
            write(file != null ? file : Path.of(name + ".yaml"), text);
            return 0;
        }
        Path target = InputFiles.path(name != null ? name : "scenario.yaml");
        write(target, starter());
        String argument = (target.toString().startsWith("-") ? "./" : "") + target;
        String quoted = Terminal.safe(Reproduction.quoted(argument));
        Output out = new Output(spec);
        out.line("Only the database fails. A failover of your application's servers can take much longer.");
        out.line("Replace the values marked EXAMPLE. Then simulate its failure, or assess every zone and region:");
        out.line("  " + Terminal.command() + " run " + quoted);
        out.line("  " + Terminal.command() + " assess " + quoted + " --only zone,region --until matrix");
        return 0;
    }

    private String starter() {
        StarterFile starter = new StarterFile(regions, load, null, rto, rpo);
        starter.problems().forEach((option, reason) -> {
            throw new ParameterException(spec.commandLine(), "--" + option + ": " + reason);
        });
        return SCHEMA_LINE + starter.text();
    }

    private String copy() throws InvalidScenario {
        if (regions != null || load != null || rto != null || rpo != null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--regions, --load, --rto and --rpo do not change a copy of " + UserText.quoted(name)
                            + "; to use them, give only a FILE that ends in .yaml");
        }
        try {
            return InputFiles.scenarioText(name).content().replaceFirst("\\$schema=\\S+", "\\$schema=" + SCHEMA);
        } catch (InvalidScenario e) {
            String sentence = e.problems().getFirst().message().replaceFirst("(?<![.?])$", ".");
            throw InputFiles.problem(name, sentence + " For a new scenario, run 'dsqlsim init FILE.yaml'.");
        }
    }

    private void write(Path target, String text) throws UnwritableOutputException {
        OutputGuard.requireSavable(spec, target, text, force);
        if (target.toString().equals(InputFiles.STANDARD_STREAM)) {
            throw new ParameterException(spec.commandLine(), "init writes files; use 'show' to print a scenario");
        }
        Path schema = target.resolveSibling(SCHEMA);
        if (schema.equals(target)
                || json != null
                        && json.toAbsolutePath()
                                .normalize()
                                .equals(target.toAbsolutePath().normalize())) {
            throw new ParameterException(spec.commandLine(), target + " would be written twice; choose another name");
        }
        OutputGuard.requireReplaceable(spec, "init", schema, OutputFormat.SCHEMA);
        FileOutput.write(target, text.getBytes(StandardCharsets.UTF_8));
        JsonFile.write(schema, ScenarioReader.schema());
        JsonFile.write(json, new CreatedFiles(SharedText.path(target.toString()), SharedText.path(schema.toString())));
        new Output(spec).line(Terminal.safe("wrote " + target + ", and " + schema + " for your editor"));
    }
}
