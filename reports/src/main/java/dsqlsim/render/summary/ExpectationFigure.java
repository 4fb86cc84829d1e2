package dsqlsim.render.summary;

import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Words the figure of an expectation. */
public final class ExpectationFigure {
    /** The kinds of metric that pool the requests of all workloads and of the whole run, unless they name a part. */
    private static final List<MetricKind> POOLED = List.of(
            MetricKind.AVAILABILITY,
            MetricKind.ABORTS,
            MetricKind.THROUGHPUT,
            MetricKind.UNCERTAIN_COMMITS,
            MetricKind.LATENCY);

    /** A longer finding goes to the note, where it can wrap. */
    private static final int VALUE_WIDTH = 20;

    private ExpectationFigure() {}

    /**
     * Returns the figure of an expectation without its remarks; empty if it has no short form. If all runs meet an expectation, the
     * finding of one run need not be the worst value.
     */
    public static String value(ExpectationResult of) {
        if (of.found() == null || (of.verdict() == Verdict.MET && of.worst() != null)) {
            return of.value() == null
                    ? "no samples"
                    : Figures.value(of.worst() == null ? of.value() : of.worst(), of.unit());
        }
        String figure = found(of).replaceFirst(", .*", "");
        return figure.length() <= VALUE_WIDTH ? figure : "";
    }

    /** An upper limit is met only if the open waits are ordinary ones, which count with their age. */
    private static String found(ExpectationResult of) {
        return of.verdict() == Verdict.MET
                        && of.doubt() == ExpectationDoubt.OPEN_WAITS
                        && of.text().contains("<")
                ? of.found().replaceFirst("^at least (.*), with unfinished waits", "$1, with the age of open waits")
                : of.found();
    }

    /** Returns what the run found beside the figure, and what the figure covers. */
    static String remarks(RunResult run, ExpectationResult of, @Nullable MetricKey key) {
        String finding = "";
        boolean inTitle = of.doubt() == ExpectationDoubt.RUN_DOUBT
                && !RunCaveats.namedDoubts(run).isEmpty();
        if (of.found() != null && !of.found().equals(value(of)) && !inTitle) {
            String start = value(of) + ", ";
            finding = found(of).startsWith(start) ? found(of).substring(start.length()) : found(of);
        }
        return key == null
                ? finding
                : LimitRows.joined(
                        finding,
                        coversAllWorkloads(run, key) ? "all workloads" : "",
                        coversWholeRun(run, key) ? "whole run" : "");
    }

    static boolean coversAllWorkloads(RunResult run, MetricKey key) {
        return POOLED.contains(key.kind())
                && run.workloads().size() > 1
                && key.arguments().isEmpty();
    }

    static boolean coversWholeRun(RunResult run, MetricKey key) {
        return POOLED.contains(key.kind())
                && !run.faults().isEmpty()
                && key.period().isWhole();
    }
}
