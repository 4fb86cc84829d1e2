package dsqlsim.serve;

import dsqlsim.report.FileOutput;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Library;
import dsqlsim.scenario.Scenario;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.session.ServeScenario;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.yaml.TextInput;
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

    final Map<Path, String> scripts = new LinkedHashMap<>();

    ServeInputs(ServeFlags flags) throws InvalidScenario, IOException {
        if (flags.port < 0 || flags.port > 65_535) {
            throw new IllegalArgumentException("--port: expected a number from 0 to 65535, not " + flags.port);
        }
        if (flags.statementLimitSeconds < 1) {
            throw new IllegalArgumentException("--statement-limit: expected at least 1 second");
        }
        scenario = ServeScenario.read(
                flags.scenario == null ? ServeScenario.DEFAULT : Library.open(flags.scenario), flags.overrides);
        try {
            rules = SqlRules.bundled().without(flags.allowed);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--allow: " + e.getMessage() + ". See --list-rules.", e);
        }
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
        for (Path file : flags.init) {
            try {
                scripts.put(file, TextInput.read(file, TextInput.DATA_BYTES_MAX));
            } catch (TextInput.UnreadableText e) {
                throw new InvalidScenario(List.of(e.problem()));
            }
        }
        checkOutputs(flags);
    }

    private static void checkOutputs(ServeFlags flags) throws IOException {
        List<Path> taken = new ArrayList<>(flags.init);
        if (flags.scenario != null && Files.exists(Path.of(flags.scenario))) {
            taken.add(Path.of(flags.scenario));
        }
        for (Path output : new Path[] {flags.json, flags.html}) {
            if (output == null || output.toString().equals("-")) {
                continue;
            }
            for (Path other : taken) {
                boolean same = Files.exists(output) && Files.exists(other)
                        ? Files.isSameFile(output, other)
                        : output.toAbsolutePath()
                                .normalize()
                                .equals(other.toAbsolutePath().normalize());
                if (same) {
                    throw new IllegalArgumentException("the report would overwrite " + other);
                }
            }
            FileOutput.requireWritable(output);
            taken.add(output);
        }
    }
}
