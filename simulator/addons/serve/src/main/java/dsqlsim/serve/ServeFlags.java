package dsqlsim.serve;

import dsqlsim.run.conclude.ProgramVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The arguments of {@code dsqlsim serve}. */
@Command(
        name = "dsqlsim serve",
        mixinStandardHelpOptions = true,
        version = "dsqlsim " + ProgramVersion.NUMBER,
        sortOptions = false,
        customSynopsis = "dsqlsim serve [OPTIONS] [SCENARIO] [-- COMMAND [ARGUMENT...]]",
        description =
                "Serve a simulated DSQL cluster to PostgreSQL clients, with one port for each region. It runs until you"
                        + " press Ctrl-C or the scenario's duration has passed, and then prints a report. With a COMMAND,"
                        + " it runs that command with DATABASE_URL and the PG* variables set, and stops when the command ends.",
        footer = {
            "",
            "Examples:",
            "  dsqlsim serve --init schema.sql",
            "  dsqlsim serve --fast --init schema.sql -- npm test",
            "  dsqlsim serve region-loss --port 6432 --html report.html",
            "",
            "From any connection:",
            "  select dsqlsim.fault('{region-outage: us-east-2, for: 10s}');",
            "  select dsqlsim.next_commit('conflict');",
            "  select dsqlsim.next_commit('lose-reply');",
            "  select * from dsqlsim.unknown_outcomes();",
            "  select dsqlsim.snapshot();",
            "  select dsqlsim.reset();",
            "",
            "Exit status: 0 stopped normally, 1 an objective was missed or is not verified,",
            "2 invalid input or PostgreSQL is unavailable, 70 a bug in dsqlsim. If a COMMAND",
            "fails: its status, 128 + N after signal N, 126 if it cannot be executed, 127 if",
            "it is not found."
        })
final class ServeFlags {
    @Spec
    CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "SCENARIO",
            description = "A scenario file or bundled name that gives the topology, settings and faults."
                    + " Default: us-east-1 and us-east-2, with a witness.")
    String scenario;

    /** The words after {@code --}. {@link ServeArguments} sets them. */
    List<String> command = List.of();

    @Option(
            names = "--port",
            paramLabel = "N",
            description =
                    "Port of the first region, or 0 for any free ports. The others follow. Default: ${DEFAULT-VALUE},"
                            + " or 0 with a COMMAND.")
    int port = 5432;

    @Option(
            names = "--ready-file",
            paramLabel = "FILE",
            description = "Write the URLs to this JSON file when the cluster is ready, and remove it on exit.")
    Path readyFile;

    @Option(
            names = "--health",
            description = "Exit with 0 if dsqlsim serve answers on --port of this machine, and otherwise with 1.")
    boolean health;

    @Option(
            names = "--init",
            paramLabel = "PATH",
            description = "A file of SQL, the output of pg_dump or a folder of migrations to load before"
                    + " serving. May be repeated.")
    List<Path> init = new ArrayList<>();

    @Option(
            names = "--fast",
            description = "Answer without simulated latency, except during a fault and the recovery from it.")
    boolean fast;

    @Option(
            names = "--isolate",
            description =
                    "Give each database name its own cluster, copied from the state after --init or dsqlsim.snapshot('initial').")
    boolean isolate;

    @Option(
            names = "--max-clusters",
            paramLabel = "N",
            description =
                    "Refuse further database names when --isolate has this many clusters. Default: ${DEFAULT-VALUE}.")
    int clustersMax = 32;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "Keep every acknowledged commit in this folder, also after a kill. --init runs only at the first start.")
    Path data;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the report as JSON on exit.")
    Path json;

    @Option(names = "--html", paramLabel = "FILE", description = "Write the report as a web page on exit.")
    Path html;

    @Option(names = "--set", paramLabel = "PATH=VALUE", description = "Override a scenario value or model parameter.")
    List<String> overrides = new ArrayList<>();

    @Option(
            names = "--without",
            paramLabel = "FAULT",
            split = ",",
            description = "Leave out the scenario's fault with this id. May be repeated.")
    List<String> without = new ArrayList<>();

    @Option(
            names = "--probe",
            paramLabel = "NAME",
            description = "Leave the client with this application_name, such as a health check or a standby pool, out"
                    + " of the RTO. May be repeated.")
    List<String> probes = new ArrayList<>();

    @Option(
            names = "--postgres",
            paramLabel = "URL",
            description =
                    "Evaluate SQL on this server (version 15 or newer, as a superuser) instead of an embedded one."
                            + " dsqlsim creates and drops a database and a role there. The password may be in PGPASSWORD.")
    String postgres;

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            description = "Address to listen on. Logins are not authenticated. Default: ${DEFAULT-VALUE}.")
    String listen = "127.0.0.1";

    @Option(
            names = "--tls-dir",
            paramLabel = "DIR",
            description = "Keep the certificate authority in this directory. Default: a new one for each start.")
    Path tlsDirectory;

    @Option(names = "--tls-name", paramLabel = "HOST", description = "Add a host name to the server certificate.")
    List<String> tlsNames = new ArrayList<>();

    @Option(
            names = "--allow",
            paramLabel = "RULE",
            split = ",",
            description = "Turn off rules of DSQL, by name or with 'all'.")
    List<String> allowed = new ArrayList<>();

    @Option(
            names = "--enforce",
            paramLabel = "RULE",
            split = ",",
            description = "Turn on single rules, after --allow. An example is stale-catalog.")
    List<String> enforced = new ArrayList<>();

    @Option(
            names = "--strict",
            description = "Turn on every strict rule: those of --strict-login, and stale-catalog, which gives all other"
                    + " connections OC001 once after any change of the catalog.")
    boolean strict;

    @Option(
            names = "--strict-login",
            description = "Require TLS, the database postgres, a role with an IAM mapping, supported startup settings,"
                    + " and an IAM token with the right action that has not expired. The signature is not checked.")
    boolean strictLogin;

    @Option(names = "--list-rules", description = "List the rules of DSQL and the limits of dsqlsim, and exit.")
    boolean listRules;

    @Option(
            names = "--statement-limit",
            paramLabel = "SECONDS",
            description = "Cancel a statement that computes for longer than this. Default: ${DEFAULT-VALUE}.")
    int statementLimitSeconds = 10;
}
