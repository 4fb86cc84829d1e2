package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;

import dsqlsim.cli.OutputGuard;
import dsqlsim.files.FileOutput;
import dsqlsim.json.JsonObject;
import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.page.ReportPage;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.run.conclude.ProgramVersion;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.serve.engine.InitLoader;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.RunDirectory;
import dsqlsim.serve.postgres.ScratchDatabase;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.session.ServeOptions;
import dsqlsim.serve.session.ServeScenario;
import dsqlsim.serve.summary.ClientExperience;
import dsqlsim.serve.summary.ClusterReports;
import dsqlsim.serve.summary.ServeReport;
import dsqlsim.sql.DialectRules;
import dsqlsim.text.UserText;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** One run of the command: it starts PostgreSQL and the ports, serves until it is stopped, reports and cleans up. */
final class Serving {
    private static final int REPORT_WIDTH = 120;

    /** The server's side of TLS, and the certificate that clients can trust. */
    private record ServerTls(SSLContext context, Path certificate) {}

    private final PrintWriter out;
    private final PrintWriter err;
    /** The stream for people. It is standard error if a report or a command uses standard output. */
    private PrintWriter console;

    private ServeFlags flags;
    private ServeInputs inputs;
    /** The command after {@code --}, or null. */
    private @Nullable ClientCommand command;
    /** A signal that came before the flags were read, or null. */
    private @Nullable StopSignal earlySignal;

    private volatile boolean keepsData;
    private volatile boolean stopping;
    private volatile Runnable stopper = () -> {};

    Serving(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    /** Makes {@link #run} finish. A running command gets the signal, and is served until it ends. Any thread may call this. */
    synchronized void stop(StopSignal signal) {
        if (command == null) {
            earlySignal = signal;
        } else if (command.signal(signal)) {
            return;
        }
        stopping = true;
        stopper.run();
    }

    int run(ServeFlags given) throws InvalidScenario, IOException, InterruptedException {
        flags = given;
        inputs = new ServeInputs(flags);
        if (flags.command.isEmpty()) {
            console = isStandardOutput(flags.json) || isStandardOutput(flags.html) ? err : out;
            return startAndServe();
        }
        console = err;
        try (ClientCommand client = adoptCommand()) {
            try {
                return client.status(stopping ? 0 : startAndServe());
            } catch (IOException | SqlError e) {
                if (client.wasCancelled()) { // Ctrl-C also reaches the programs that start PostgreSQL.
                    return client.status(0);
                }
                throw e;
            }
        }
    }

    private synchronized ClientCommand adoptCommand() {
        command = new ClientCommand(flags.command);
        if (earlySignal != null) {
            command.signal(earlySignal);
        }
        return command;
    }

    private int startAndServe() throws IOException, InterruptedException {
        inputs.warnings.forEach(this::warn);
        ServeScenario.ignoredParts(inputs.scenario)
                .forEach(part -> warn("dsqlsim serve ignores " + part + " of the scenario."));
        try (ReadyFile ready = new ReadyFile(flags.readyFile);
                EndpointPorts ports = listen();
                DataFolder data = openData();
                RunDirectory directory = createDirectory();
                ClusterDatabases databases =
                        ClusterDatabases.prepare(directory, inputs.postgres, data, this::initialize)) {
            return databases == null ? 0 : serve(ports, directory, databases, ready);
        }
    }

    private @Nullable DataFolder openData() throws IOException {
        if (flags.data == null) {
            return null;
        }
        DataFolder data = DataFolder.open(flags.data, inputs.scripts.values());
        data.takeOldLosses()
                .forEach(loss -> warn("the last run with " + flags.data + " did not stop cleanly. " + loss));
        if (data.hasAdoptedScripts()) {
            warn(
                    "--init is skipped, because an earlier release created " + flags.data + " and did not record its"
                            + " scripts. If they have changed since, delete the folder. Later starts refuse any other scripts.");
        } else if (data.initialArchive() != null && !flags.init.isEmpty()) {
            console.println(
                    UserText.printable("--init is skipped, because " + flags.data + " already has a database."));
        }
        return data;
    }

    /** Returns true if a stop must wait until the databases are saved. Any thread may call this. */
    boolean keepsData() {
        return keepsData;
    }

    /** Runs the initial scripts, and returns false if the command was stopped meanwhile. */
    private boolean initialize(ScratchDatabase database) {
        SqlBackend.BackendSource cancellable = settings -> {
            SqlBackend backend = database.open(settings);
            stopper = backend::cancel;
            return backend;
        };
        try {
            new InitLoader(cancellable, inputs.rules, () -> stopping).load(inputs.scripts, this::warn);
        } catch (IllegalArgumentException | SqlError e) {
            if (!stopping) {
                throw e;
            }
        }
        return !stopping;
    }

    private EndpointPorts listen() throws IOException {
        try {
            return new EndpointPorts(inputs.address, flags.port, regions().size());
        } catch (IOException e) {
            throw new IOException("--port: " + e.getMessage() + ". Use --port 0 to select free ports.", e);
        }
    }

    private static RunDirectory createDirectory() throws IOException {
        String chosen = System.getenv().getOrDefault("TMPDIR", "");
        String parent = chosen.isEmpty() ? System.getProperty("java.io.tmpdir") : chosen;
        try {
            return new RunDirectory(Path.of(parent));
        } catch (IOException | UnsupportedOperationException e) {
            throw new IOException(
                    "cannot create a private directory in " + parent + ". Set TMPDIR to another place.", e);
        }
    }

    private List<String> regions() {
        return inputs.scenario.topology().places().fullRegionNames();
    }

    @SuppressWarnings("try") // The reception works on its own thread.
    private int serve(EndpointPorts ports, RunDirectory directory, ClusterDatabases databases, ReadyFile ready)
            throws IOException {
        ServerTls tls = setUpTls(directory);
        keepsData = databases.areKept();
        if (flags.isolate) {
            databases.expectManyClusters();
        }
        long endNanos = command == null ? inputs.scenario.durationNanos() : ClusterGroup.LIFETIME_NANOS_MAX;
        ClusterGroup clusters =
                new ClusterGroup((name, end) -> startCluster(name, databases, end), flags, endNanos, this::warn);
        try (clusters;
                Reception reception = new Reception(ports.listeners(), tls.context, clusters)) {
            stopper = clusters::stop;
            if (stopping) {
                return 0;
            }
            clusters.start();
            ClusterAddresses addresses = new ClusterAddresses(
                    inputs.address, ports.port(0), regions(), tls.certificate, inputs.rules.enforces("login-token"));
            announce(addresses);
            ready.write(addresses);
            if (command != null) {
                command.start(addresses.environment(System.getenv()), clusters::stop);
            }
            clusters.await();
            ready.close();
        }
        Map<String, JsonObject> reports = clusters.reports();
        JsonObject result =
                flags.isolate || reports.isEmpty() ? combine(reports) : reports.get(ClusterGroup.DEFAULT_DATABASE);
        report(result);
        if (result.get("probes") instanceof JsonObject probes) {
            flags.probes.stream()
                    .filter(name -> probes.get(name).equals(0L))
                    .forEach(name -> warn("--probe: no client connected with the application_name '" + name + "'."));
        }
        int status = clusters.status();
        boolean met = result.get("verdict") == null || "met".equals(result.get("verdict"));
        return status == 0 && !met ? ServeMain.OBJECTIVE_MISSED : status;
    }

    private JsonObject combine(Map<String, JsonObject> reports) {
        return reports.isEmpty()
                ? new ClientExperience(inputs.scenario, flags.probes, () -> 0)
                        .toJson(inputs.scenario.name())
                        .with("slipped-ms", 0L)
                : ClusterReports.combine(reports);
    }

    private ClusterThread startCluster(String name, ClusterDatabases databases, long endNanos) {
        ClusterConsole events =
                new ClusterConsole(flags.isolate ? "[" + name + "] " : "", console, this::warn, databases);
        long limit = TimeUnit.SECONDS.toNanos(flags.statementLimitSeconds);
        ServeOptions options =
                new ServeOptions(inputs.rules, limit, new SecureRandom().nextLong(), events, flags.fast, flags.probes);
        return new ClusterThread(inputs.scenario, options, databases, name, events::warn, endNanos);
    }

    private ServerTls setUpTls(RunDirectory directory) throws IOException {
        Set<String> hosts = new LinkedHashSet<>(List.of("localhost", "127.0.0.1", "::1", flags.listen));
        hosts.addAll(flags.tlsNames);
        boolean keep = flags.tlsDirectory != null;
        try {
            LocalAuthority authority = new LocalAuthority(keep ? flags.tlsDirectory : directory.path(), keep);
            return new ServerTls(authority.serverContext(hosts), authority.certificateFile());
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException("--tls-dir: cannot set up TLS: " + e.getMessage(), e);
        }
    }

    private void announce(ClusterAddresses addresses) {
        if (!inputs.address.isLoopbackAddress()) {
            warn("listening on " + flags.listen
                    + " without authentication. Anyone who can reach it can run SQL and inject faults.");
        }
        console.println(addresses.text() + DialectRules.bundled().dateNote() + "\n"
                + (command == null ? "Ready. Press Ctrl-C to stop." : "Ready."));
    }

    private void report(JsonObject json) throws IOException {
        ComposedReport report = ServeReport.compose(json);
        console.println("\n" + TerminalReport.render(report, false, REPORT_WIDTH));
        if (flags.json != null) {
            write(flags.json, json + "\n");
        }
        if (flags.html != null) {
            write(flags.html, ReportPage.render(report, ProgramVersion.NUMBER));
        }
    }

    private void write(Path file, String content) throws IOException {
        if (isStandardOutput(file)) {
            out.print(content);
        } else {
            FileOutput.write(file, content.getBytes(UTF_8));
        }
    }

    private static boolean isStandardOutput(Path file) {
        return file != null && OutputGuard.isStandardOutput(file);
    }

    private void warn(String text) {
        err.println("dsqlsim: " + new Warning(WarningKind.SERVER_CONDITION, UserText.printable(text)).line());
    }
}
