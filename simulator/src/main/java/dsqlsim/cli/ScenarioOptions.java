package dsqlsim.cli;

import dsqlsim.assess.MissingFacts;
import dsqlsim.cli.Terminal.Progress;
import dsqlsim.refit.Port;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Option;

/** The options by which commands that run a scenario several times read it. */
final class ScenarioOptions extends GoverningOptions {
    @Option(
            names = "--threads",
            paramLabel = "N",
            description =
                    "Number of parallel runs, at most 8 per core. Does not affect results. Default: one per" + " core.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(names = "--quiet", description = "Print only the names of the files written.")
    private boolean quiet;

    @Override
    void check() {
        super.check();
        require(threads >= 1, "--threads: expected a whole number of at least 1, not '" + threads + "'");
    }

    int threads() {
        return threads;
    }

    boolean quiet() {
        return quiet;
    }

    /** Prints the missing facts of the architectures that a study compares. With {@code --quiet}, it prints nothing. */
    void announceMissing(List<Port> fits) {
        if (!quiet) {
            List<Scenario> systems =
                    fits.stream().filter(Port::fits).map(Port::scenario).toList();
            Output.announceMissing(spec, "", systems, MissingFacts::withoutRun);
        }
    }

    /** A line that says how far it is, where somebody watches; its {@code close} takes it away. */
    Progress progress(String name) {
        return new Progress(spec.commandLine().getErr(), name, System::nanoTime, Terminal.isWatched());
    }

    /** Returns the progress of a study with stages and rows. With {@code --quiet}, it prints nothing. */
    StageProgress stages() {
        PrintWriter err = quiet
                ? new PrintWriter(Writer.nullWriter())
                : spec.commandLine().getErr();
        return new StageProgress(err, System::nanoTime, Terminal.isWatched());
    }

    /** The given progress; null where nobody wants to know. */
    Progress watched(Progress progress) {
        return quiet ? null : progress;
    }

    /** The bundled scenarios, for shells that complete arguments; beside them a shell offers files. */
    static final class ScenarioNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Library.NAMES.iterator();
        }
    }
}
