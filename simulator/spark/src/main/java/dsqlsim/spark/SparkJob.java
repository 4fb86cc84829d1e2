package dsqlsim.spark;

import dsqlsim.cli.Main;
import java.io.IOException;
import java.util.List;

/** The command line as a job of Spark: {@code spark-submit dsqlsim-spark.jar sweep detection-time --out study}. */
public final class SparkJob {
    /** The commands whose runs workers do. */
    private static final List<String> COMMANDS = List.of("sweep", "run", "risk", "explore", "assess");

    /** Exit statuses from this one on say that there is no result to rely on. Lower ones are a verdict. */
    private static final int INTERNAL_ERROR = 70;

    private static final int BAD_INPUT = 2;

    private SparkJob() {}

    /** Ends normally if there is a result, whatever it says: what is reported as failed would be run again by most clusters. */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length == 0 || !COMMANDS.contains(arguments[0])) {
            throw new IllegalArgumentException("expected a command and its options: one of " + COMMANDS);
        }
        int status = run(new SparkWorkers("dsqlsim " + String.join(" ", arguments)), RemoteFiles.apart(arguments));
        if (status == BAD_INPUT || status == INTERNAL_ERROR) {
            throw new IllegalStateException(
                    "dsqlsim exited with status " + status + "; see the output above for the cause");
        }
        System.err.println("dsqlsim: exit status " + status);
    }

    private static int run(SparkWorkers workers, String... arguments) throws IOException {
        if (!RemoteFiles.areIn(arguments)) {
            return Main.run(workers, arguments);
        }
        try (RemoteFiles files =
                RemoteFiles.fetch(arguments, workers.session().sparkContext().hadoopConfiguration())) {
            return Main.run(workers, files.arguments());
        }
    }
}
