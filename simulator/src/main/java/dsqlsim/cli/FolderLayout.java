package dsqlsim.cli;

import dsqlsim.render.ReportFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The files that a command keeps in its {@code --out} folder. The names are part of the stored formats.
 *
 * @param plan the file that identifies the work in the folder
 * @param state the other files and folders that the command reads when it resumes
 * @param reports the files that it replaces each time
 */
record FolderLayout(String plan, List<String> state, List<String> reports) {
    /** {@code run} and {@code drill} need no plan for a single run. */
    static final FolderLayout RUN = new FolderLayout(
            "study.json",
            List.of("runs"),
            Stream.of(ReportFormat.values())
                    .filter(each -> !ReportFormat.SHARED.contains(each))
                    .map(ReportFormat::fileName)
                    .toList());

    static final FolderLayout ASSESSMENT = new FolderLayout(
            "plan.json",
            List.of(
                    "runs",
                    "cells",
                    "remedies",
                    "margins",
                    "drills",
                    "remedied.yaml",
                    "risk/risk-plan.json",
                    "risk/episodes"),
            List.of("assessment.json", "assessment.html", "assessment.md", "junit.xml"));

    /** A review has no plan of its own, so its result identifies the folder. Each design has an {@link #ASSESSMENT} below it. */
    static final FolderLayout REVIEW =
            new FolderLayout("review.json", List.of(), List.of("review.json", "review.html", "review.md", "junit.xml"));

    static final Map<String, FolderLayout> BY_COMMAND = Map.of(
            "assess",
            ASSESSMENT,
            "risk",
            new FolderLayout("risk-plan.json", List.of("episodes"), List.of("risk.json", "risk.html", "risk.md")),
            "sweep",
            new FolderLayout(
                    "study.json",
                    List.of("runs", "confirmations"),
                    List.of("sweep.json", "sweep.html", "sweep.md", "sweep.csv")),
            "explore",
            new FolderLayout("exploration.json", List.of(), List.of()),
            "run",
            RUN,
            "drill",
            RUN);

    private static final Map<String, String> OPTION_BY_EXTENSION =
            Map.of("json", "--json", "html", "--html", "md", "--markdown", "xml", "--junit", "csv", "--csv");

    /** Returns the layout of a parsed command; null if it has no {@code --out}. */
    static FolderLayout of(CommandSpec spec) {
        return AssessCommand.isReview(spec) ? REVIEW : BY_COMMAND.get(spec.name());
    }

    /** Returns the option that writes the same content as a report of the folder. */
    static String option(String report) {
        return OPTION_BY_EXTENSION.get(report.substring(report.lastIndexOf('.') + 1));
    }

    /** Returns the names that an option must not write to. It may name the report that has the same content. */
    Stream<String> reservedAgainst(String option) {
        Stream<String> otherReports =
                reports.stream().filter(each -> !option(each).equals(option));
        return Stream.of(Stream.of(plan).filter(each -> !reports.contains(each)), state.stream(), otherReports)
                .flatMap(each -> each);
    }

    /** Returns a file that has the name of a report, in a folder that this command has not written. */
    Optional<String> foreignReport(Path folder) {
        // Another process writes its plan before its reports, so the reports are looked for first.
        return reports.stream()
                .filter(each -> Files.exists(folder.resolve(each)))
                .findFirst()
                .filter(each -> !Files.exists(folder.resolve(plan)));
    }
}
