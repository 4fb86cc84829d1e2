package dsqlsim.render.summary;

import dsqlsim.render.document.ComposedReport.Importance;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.VerdictWords;
import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The table of a run's expectations. Each has its value, its verdict, and a note on what the value covers. */
public final class ExpectationTable {
    /** The metrics that pool the requests of all workloads unless they have an argument. */
    private static final String POOLED = "(availability|abort-rate|aborted\\.|retry-|throughput|gave-up|unknown"
            + "|abandoned|duplicates|latency\\.).*";

    /** A longer finding goes to the note, where it can wrap. */
    private static final int VALUE_WIDTH = 20;

    private ExpectationTable() {}

    /** Returns the table, with the expectations that were not met first. */
    public static ReportTable of(RunResult result) {
        String statistic = FigureOverRuns.statistic(result);
        return new TableOf<>(result.expectations().stream()
                        .sorted(Comparator.comparing(each -> each.verdict() == Verdict.MET))
                        .toList())
                .code("Expectation", ExpectationResult::text)
                .figure(
                        statistic.isEmpty() ? "Result" : Words.capitalized(statistic),
                        ExpectationTable::value,
                        each -> Tone.STRONG)
                .name("", each -> PassStatus.of(each.verdict()).text(), each -> VerdictWords.tone(each.verdict()))
                .figure("Line", each -> each.line() == 0 ? "" : Integer.toString(each.line()))
                .only(Importance.DETAIL)
                .prose("", each -> note(result, each))
                .table("Expectations")
                .asRecords();
    }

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

    private static String note(RunResult result, ExpectationResult of) {
        List<String> parts = new ArrayList<>();
        if (of.found() != null && !of.found().equals(value(of))) {
            String start = value(of) + ", ";
            parts.add(found(of).startsWith(start) ? found(of).substring(start.length()) : found(of));
        }
        parts.add(new ConfirmationReport(result).range(StatedLimit.expectation(of.text())));
        String text = of.text().toLowerCase(Locale.ROOT).replace('_', '-');
        parts.add(meaning(text.replaceFirst("(latency\\.[a-z]+|[a-z-]+).*", "$1")));
        if (text.matches(POOLED)) {
            parts.add(result.workloads().size() > 1 && !text.matches(".*\\(.*\\w.*\\).*") ? "all workloads" : "");
            parts.add(!result.faults().isEmpty() && !text.contains(" during ") ? "whole run" : "");
        }
        parts.removeIf(String::isEmpty);
        return String.join("; ", parts);
    }

    /** Explains the metrics that a reader can confuse with another figure of the report. */
    private static String meaning(String metric) {
        return switch (metric) {
            case "latency.read" -> "one reading statement, not a transaction";
            case "latency.statement" -> "one statement, not a transaction";
            case "latency.transaction" -> "successful transactions, with retries";
            case "availability" -> "share of requests, after retries";
            case "availability-time" -> "share of time";
            default -> "";
        };
    }
}
