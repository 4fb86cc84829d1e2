package dsqlsim.render;

import dsqlsim.render.document.Headline;
import dsqlsim.render.junit.JUnitReport;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.page.AnswerPicture;
import dsqlsim.render.page.HtmlReport;
import dsqlsim.render.page.RunReport;
import dsqlsim.render.study.ComparisonPicture;
import dsqlsim.render.study.ComparisonSummary;
import dsqlsim.render.summary.FirstScreen;
import dsqlsim.render.summary.Gist;
import dsqlsim.render.text.MarkdownReport;
import dsqlsim.report.Comparison;
import dsqlsim.report.Exemplar;
import dsqlsim.report.FaultResult;
import dsqlsim.report.PassStatus;
import dsqlsim.report.Requirement;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunSummary;
import dsqlsim.report.Timeline;
import dsqlsim.report.Timeline.Series;
import dsqlsim.text.Csv;
import dsqlsim.words.Words;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The forms a result can be written in, with the name each has in a folder of results. */
public enum ReportFormat {
    JSON("result.json"),
    HTML(HtmlReport.FILE_NAME),
    MARKDOWN("summary.md"),
    JUNIT("junit.xml"),
    CSV("timeline.csv"),
    /** To be pasted where people talk. */
    PICTURE("answer.png"),
    /** Likewise, beside the picture. */
    NOTE("answer.md");

    /** The formats for people who talk about a result, and not for those who work with it. */
    public static final List<ReportFormat> SHARED = List.of(PICTURE, NOTE);

    private final String fileName;

    ReportFormat(String fileName) {
        this.fileName = fileName;
    }

    /** The file's name in a folder given by {@code --out}. */
    public String fileName() {
        return fileName;
    }

    /** The content of the file: the same bytes for the same result. */
    public byte[] bytes(RunResult result) {
        return bytes(result, List.of(), List.of());
    }

    /** The same; a page shows single transactions too, and reports say which further requirements were met. */
    public byte[] bytes(RunResult result, List<Exemplar> exemplars, List<Requirement> requirements) {
        return this == PICTURE
                ? AnswerPicture.png(result)
                : text(result, exemplars, requirements).getBytes(StandardCharsets.UTF_8);
    }

    private String text(RunResult result, List<Exemplar> exemplars, List<Requirement> requirements) {
        return switch (this) {
            case JSON -> ResultJson.write(result);
            case HTML -> HtmlReport.render(result, exemplars, requirements);
            case MARKDOWN -> MarkdownReport.render(RunReport.of(result, requirements));
            case JUNIT -> JUnitReport.render(result, requirements);
            case CSV -> CsvReport.render(result);
            case NOTE -> AnswerNote.render(result);
            case PICTURE -> throw new IllegalStateException("a picture is not text");
        };
    }

    /** The bytes that are shared of a comparison: the picture, or the note beside it. */
    public byte[] bytes(Comparison comparison) {
        return switch (this) {
            case PICTURE -> ComparisonPicture.png(comparison);
            case NOTE -> AnswerNote.render(comparison).getBytes(StandardCharsets.UTF_8);
            default -> throw new IllegalArgumentException(this + " is a format for a single run");
        };
    }

    /** The answer of a run in five lines of Markdown, beside {@link AnswerPicture}, for a chat or a review. */
    static final class AnswerNote {
        private AnswerNote() {}

        /** The lines: the answer, the picture, what went wrong, the figures, and what they rest on. */
        static String render(RunResult result) {
            FirstScreen screen = FirstScreen.of(result, List.of());
            String gist = MarkdownReport.escaped(PassStatus.of(result).text() + ": " + screen.title());
            String asked = MarkdownReport.escaped(result.scenario().question());
            String faults = result.faults().stream().map(AnswerNote::fault).collect(Collectors.joining("; "));
            String figures =
                    screen.keyFigures().stream().map(AnswerNote::figure).collect(Collectors.joining("; "));
            String sure = Gist.certainty(result)
                    .map(certainty -> MarkdownReport.escaped(certainty) + " ")
                    .orElse("");
            RunSummary run = result.run();
            return "**" + gist + "**\n"
                    + "![Throughput over time and key figures](" + ReportFormat.PICTURE.fileName() + ")\n"
                    + "- " + MarkdownReport.escaped(DatabaseName.of(result))
                    + (faults.isEmpty() ? ", no fault" : "; " + faults)
                    + ". " + asked + "\n"
                    + "- "
                    + (FigureOverRuns.isRepeated(result)
                            ? Words.capitalized(FigureOverRuns.statistic(result)) + ": "
                            : "")
                    + figures + "\n"
                    + "- " + sure + reproduce(run.measured() != null, result.again());
        }

        /** The same of a comparison: the answer, the picture, loss, outage and cost of each design, and how sure that is. */
        static String render(Comparison comparison) {
            ComparisonSummary summary = new ComparisonSummary(comparison, false);
            String guesses = summary.guesses().isEmpty() ? "" : String.join(" ", summary.guesses()) + " ";
            return "**" + MarkdownReport.escaped(PassStatus.of(comparison).text() + ": " + summary.headline()) + "**\n"
                    + "![Worst result of each architecture](" + ReportFormat.PICTURE.fileName() + ")\n"
                    + "- " + MarkdownReport.escaped(summary.conditions()) + "\n"
                    + "- " + designs(comparison, summary) + "\n"
                    + "- " + MarkdownReport.escaped(guesses) + reproduce(false, comparison.reproduce());
        }

        private static String reproduce(boolean measured, String command) {
            return Words.origin(measured) + "Reproduce: " + MarkdownReport.code(command) + "\n";
        }

        private static String figure(Headline figure) {
            String objective = figure.status() == null
                    ? ""
                    : (figure.note().isEmpty() ? "" : "; ")
                            + (figure.objective().isEmpty() ? "" : "limit " + figure.objective() + ": ")
                            + figure.status().text();
            return MarkdownReport.escaped(figure.label()) + " **" + MarkdownReport.escaped(figure.value()) + "** ("
                    + MarkdownReport.escaped(figure.note() + objective) + ")";
        }

        private static String designs(Comparison comparison, ComparisonSummary summary) {
            List<String> designs = new ArrayList<>();
            for (int i = 0; i < comparison.worst().size(); i++) {
                int column = i;
                String figures = summary.rows().stream()
                        .map(row -> row.title() + ": " + row.cells().get(column))
                        .collect(Collectors.joining("; "));
                designs.add("**"
                        + MarkdownReport.escaped(
                                DatabaseName.of(comparison.worst().get(i))) + "** " + MarkdownReport.escaped(figures));
            }
            return String.join(". ", designs);
        }

        private static String fault(FaultResult fault) {
            return MarkdownReport.escaped(fault.id() + ": " + Story.what(fault));
        }
    }

    /** The timeline as CSV: a row per bucket, a column per series; a number is empty where there was no sample. */
    public static final class CsvReport {
        private CsvReport() {}

        /** A header and rows ended by line feeds; quoted as in RFC 4180. */
        public static String render(RunResult result) {
            List<Series> series = result.timeline().series();
            StringBuilder csv = new StringBuilder("seconds");
            series.forEach(one -> csv.append(',').append(Csv.cell(Words.safe(column(one)))));
            csv.append('\n');
            int rows =
                    series.stream().mapToInt(one -> one.values().size()).max().orElse(0);
            for (int row = 0; row < rows; row++) {
                csv.append(start(result.timeline(), row))
                        .append(cells(series, row))
                        .append('\n');
            }
            return csv.toString();
        }

        private static String column(Series series) {
            String of = series.workload() != null ? series.workload() : series.region();
            return series.name() + (of == null ? "" : " of " + of) + " [" + series.unit() + "]";
        }

        /** Rounded to the nanosecond, so that sums of tenths look like tenths. */
        private static String start(Timeline timeline, int row) {
            return number(Math.round((timeline.from() + row * timeline.bucket()) * 1e9) / 1e9);
        }

        private static String cells(List<Series> series, int row) {
            return series.stream().map(one -> "," + cell(one.values(), row)).collect(Collectors.joining());
        }

        private static String cell(List<Double> values, int row) {
            return row >= values.size() || values.get(row) == null ? "" : number(values.get(row));
        }

        private static String number(double value) {
            return ResultJson.number(value);
        }
    }
}
