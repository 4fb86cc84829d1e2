package dsqlsim.cli;

import dsqlsim.lab.LabLink;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Serves the laboratory, a page on which scenarios are edited, run and compared. */
@Command(
        name = "lab",
        mixinStandardHelpOptions = true,
        description =
                "Start the web UI for editing, running and comparing scenarios. It listens on the loopback interface only and runs until you press Ctrl-C.",
        footer = {
            "",
            "Examples:",
            "  dsqlsim lab",
            "  dsqlsim lab --port 0        use any free port",
            "",
            "Exit status: 2 the port is invalid or in use."
        })
public final class LabCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "" + LabLink.PORT,
            description = "Port to listen on, or 0 for any free port. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Override
    public Integer call() throws InterruptedException {
        if (port < 0 || port > 65_535) {
            throw new ParameterException(spec.commandLine(), "--port: expected a number from 0 to 65535, not " + port);
        }
        try (LabServer server = new LabServer(port, spec.commandLine().getErr())) {
            Output out = new Output(spec);
            out.line("The web UI is running at " + server.address() + " (press Ctrl-C to stop).");
            new CountDownLatch(1).await(); // Nobody counts it down.
            return 0;
        } catch (IOException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--port: " + port + " cannot be used: " + e.getMessage() + ". Use --port 0 to select a free port.",
                    e);
        }
    }
}
