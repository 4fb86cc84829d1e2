package dsqlsim.serve;

import dsqlsim.cli.OutputGuard;
import dsqlsim.fault.Fault;
import dsqlsim.files.FileOutput;
import dsqlsim.importer.schema.InitFile;
import dsqlsim.importer.schema.MigrationFolder;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.session.ServeScenario;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.yaml.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The inputs that the flags name. All are read and checked before anything starts. */
final class ServeInputs {
    final Scenario scenario;
    final SqlRules rules;
    final InetAddress address;
    /** The external server, or null. */
    final PostgresAddress postgres;

    /** The texts of the initial scripts, in the order in which they run. */
    final Map<Path, String> scripts = new LinkedHashMap<>();

    final List<String> warnings = new ArrayList<>();

    ServeInputs(ServeFlags flags) throws InvalidScenario, IOException {
        if (flags.port < 0 || flags.port > 65_535) {
            throw new IllegalArgumentException("--port: expected a number from 0 to 65535, not " + flags.port);
        }
        if (flags.clustersMax < 1) {
            throw new IllegalArgumentException("--max-clusters: expected at least 1");
        }
        if (flags.data != null && flags.postgres != null) {
            throw new IllegalArgumentException(
                    "--data keeps the files of the embedded PostgreSQL, so it excludes --postgres");
        }
        if (flags.statementLimitSeconds < 1) {
            throw new IllegalArgumentException("--statement-limit: expected at least 1 second");
        }
        if (flags.probes.contains("")) {
            throw new IllegalArgumentException("--probe: expected an application_name, not an empty text");
        }
        if (flags.readyFile != null && flags.readyFile.toString().equals("-")) {
            throw new IllegalArgumentException("--ready-file: expected a file, not '-'");
        }
        OutputGuard.check(flags.spec);
        Library.Text text = flags.scenario == null ? ServeScenario.DEFAULT : Library.open(flags.scenario);
        scenario = withSupportedFaults(ServeScenario.read(text, flags.overrides), text.path(), flags.without);
        rules = rulesOf(flags);
        try {
            String password = System.getenv().getOrDefault("PGPASSWORD", "");
            postgres = flags.postgres == null ? null : PostgresAddress.parse(flags.postgres, password);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--postgres: " + e.getMessage(), e);
        }
        try {
            address = InetAddress.getAllByName(flags.listen)[0];
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("--listen: unknown address '" + flags.listen + "'", e);
        }
        for (Path given : flags.init) {
            List<Path> files =
                    Files.isDirectory(given) ? new MigrationFolder(given, warnings::add).files() : List.of(given);
            for (Path file : files) {
                scripts.put(file, InitFile.read(file));
            }
        }
        scripts.keySet().forEach(each -> OutputGuard.requireNotWritten(flags.spec, each.toString()));
        for (Path output : new Path[] {flags.json, flags.html, flags.readyFile}) {
            if (output != null && !OutputGuard.isStandardOutput(output)) {
                FileOutput.requireWritable(output);
            }
        }
    }

    private static SqlRules rulesOf(ServeFlags flags) {
        String option = "--allow";
        try {
            SqlRules rules = SqlRules.bundled().without(flags.allowed);
            option = "--enforce";
            rules = (flags.isolate ? rules.withIsolation() : rules).with(flags.enforced);
            return flags.strict ? rules.withStrict() : flags.strictLogin ? rules.withStrictLogin() : rules;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(option + ": " + e.getMessage() + ". See --list-rules.", e);
        }
    }

    /** Leaves out the faults that the user named. Any other fault that cannot be served is refused. */
    private static Scenario withSupportedFaults(Scenario given, String file, List<String> without)
            throws InvalidScenario {
        List<String> ids = given.faults().stream().map(Fault::id).toList();
        for (String id : without) {
            if (!ids.contains(id)) {
                throw new IllegalArgumentException("--without: the scenario has no fault '" + id + "'");
            }
        }
        Scenario scenario = given.without(without);
        List<Problem> problems = new ArrayList<>();
        for (Fault fault : scenario.faults()) {
            String refusal = ServeScenario.refusal(fault, scenario);
            if (refusal != null) {
                problems.add(
                        new Problem(file, fault.line(), 1, refusal + "; leave it out with --without " + fault.id()));
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidScenario(problems);
        }
        return scenario;
    }
}
