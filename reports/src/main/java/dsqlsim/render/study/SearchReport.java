package dsqlsim.render.study;

import dsqlsim.render.document.ComposedReport;
import dsqlsim.render.document.ComposedReport.CommandToRepeat;
import dsqlsim.render.document.ComposedReport.FileLines;
import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.document.TableOf;
import dsqlsim.render.junit.JUnitReport;
import dsqlsim.render.junit.JUnitReport.Ending;
import dsqlsim.render.junit.JUnitReport.JUnitCase;
import dsqlsim.report.PassStatus;
import dsqlsim.report.SearchResult;
import dsqlsim.report.SearchResult.SearchFinding;
import dsqlsim.report.SearchResult.TargetCoverage;
import dsqlsim.report.UnjudgedExpectations;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The report of a search for missed objectives. */
public final class SearchReport {
    private SearchReport() {}

    /** Returns the report for the terminal and for {@code ReportPage}. */
    public static ComposedReport of(SearchResult result) {
        List<Section> sections = new ArrayList<>();
        if (!result.warnings().isEmpty()) {
            sections.add(new Section(
                    "warnings", "Warnings", List.of(new ReportText(String.join(". ", result.warnings()) + "."))));
        }
        for (SearchFinding each : result.findings()) {
            List<ReportBlock> blocks = new ArrayList<>();
            each.lines().forEach(line -> blocks.add(new ReportText(line)));
            blocks.add(new CommandToRepeat(each.reproduce()));
            if (each.keep() != null) {
                blocks.add(new FileLines(List.of("keep: " + each.keep())));
            }
            sections.add(new Section("finding-" + (sections.size() + 1), each.cause(), "", blocks));
        }
        List<ReportBlock> covered = new ArrayList<>();
        covered.add(new TableOf<>(result.coverage().stream()
                        .map(TargetCoverage::kind)
                        .distinct()
                        .toList())
                .name("Kind", kind -> kind)
                .count(
                        "Untested",
                        kind -> result.coverage().stream()
                                .filter(each -> each.kind().equals(kind) && each.failed() + each.passed() == 0)
                                .count())
                .prose(
                        "Tested targets",
                        kind -> (targets(result, kind, "FAILED", each -> each.failed() > 0)
                                        + targets(
                                                result,
                                                kind,
                                                "Passed",
                                                each -> each.failed() == 0 && each.passed() > 0))
                                .strip())
                .table("Coverage"));
        if (!result.omitted().isEmpty()) {
            covered.add(new ReportText("Not chosen, without an objective or not applicable: "
                    + String.join(", ", result.omitted()) + "."));
        }
        covered.add(new ReportText(result.limits()));
        long tested = result.coverage().stream()
                .filter(each -> each.passed() + each.failed() > 0)
                .count();
        sections.add(new Section(
                "coverage", "Coverage", tested + " of " + result.coverage().size() + " targets", covered));
        if (!result.lacksOnlyApplication()) {
            sections.add(new Section("again", "Reproduce", List.of(new CommandToRepeat(result.reproduce()))));
        }
        PassStatus status = PassStatus.of(result.verdict());
        String subject = "Search for missed objectives of " + result.scenario();
        return new ComposedReport(
                new ReportHead(result.answer(), status.tone(), status.text(), subject, "", ""), sections);
    }

    /** Returns JUnit XML, with a case for each finding and for each target that did not fail. */
    public static String junit(SearchResult result) {
        List<JUnitCase> cases = new ArrayList<>();
        for (SearchFinding each : result.findings()) {
            String detail = String.join("\n", each.lines()) + "\n" + each.commands();
            cases.add(new JUnitCase("findings", each.cause(), Ending.FAILED, each.cause(), detail));
        }
        if (result.findings().isEmpty()) {
            Ending ending = result.verdict() == Verdict.MET ? Ending.PASSED : Ending.FAILED;
            cases.add(new JUnitCase(
                    "findings", "objectives", ending, result.answer(), String.join(". ", result.warnings())));
        }
        result.warnings().stream()
                .filter(UnjudgedExpectations::isIn)
                .forEach(each -> cases.add(new JUnitCase("findings", "expect", Ending.SKIPPED, each + ".", "")));
        for (TargetCoverage each : result.coverage()) {
            if (each.failed() == 0) {
                Ending ending = each.passed() > 0 ? Ending.PASSED : Ending.SKIPPED;
                cases.add(new JUnitCase(each.kind(), each.target(), ending, Figures.counted(each.passed(), "run"), ""));
            }
        }
        return JUnitReport.suite(
                result.scenario(),
                new TreeMap<>(Map.of("limits", result.limits(), "reproduce", result.reproduce())),
                cases);
    }

    private static String targets(SearchResult result, String kind, String label, Predicate<TargetCoverage> wanted) {
        List<String> names = result.coverage().stream()
                .filter(wanted.and(each -> each.kind().equals(kind)))
                .map(TargetCoverage::target)
                .toList();
        return names.isEmpty() ? "" : label + ": " + String.join("; ", names) + ". ";
    }
}
