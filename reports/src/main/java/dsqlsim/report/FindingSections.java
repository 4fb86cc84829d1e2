package dsqlsim.report;

import dsqlsim.report.AssessmentAdvice.UnjudgedRisk;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.TestedRemedy;
import dsqlsim.report.ComposedReport.Picture;
import dsqlsim.report.ComposedReport.Points;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.ReportTable.TableOf;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The sections of an assessment on its findings, and on the risks that no objective covers. */
final class FindingSections {
    /** A change that does not fix a finding is listed if it reduces the outage or the loss to this share. */
    private static final double HELPS = 0.75;

    private FindingSections() {}

    static Section all(AssessmentResult result) {
        List<ReportBlock> all = new ArrayList<>();
        for (AssessmentFinding each : result.findings()) {
            List<ReportBlock> blocks = new ArrayList<>(List.of(new ReportText(explanation(each))));
            List<TestedRemedy> listed = listed(result, each);
            FailureEffect after = each.remedies().stream()
                    .filter(TestedRemedy::fixes)
                    .findFirst()
                    .map(TestedRemedy::effect)
                    .orElse(null);
            if (each.objective().equals("rpo")) {
                blocks.add(new Picture(
                        "Commits at risk: " + each.target(),
                        List.of(),
                        () -> AssessmentPictures.losses(each.effect(), after)));
            } else if (!isUnplaced(each)) {
                blocks.add(new Picture(
                        "Requests served: " + each.target(),
                        List.of(),
                        () -> AssessmentPictures.curves(each.effect(), after)));
            }
            if (!listed.isEmpty()) {
                blocks.add(table(result, each, listed));
            }
            rest(result, each, listed).ifPresent(text -> blocks.add(new ReportText(Tone.SOFT, text)));
            all.add(new Section(
                    "finding-" + each.number(),
                    each.number() + ". " + each.title(),
                    "Affects: " + architecture(result, each) + FailureTitles.listed(result, each.failures()),
                    blocks));
        }
        for (UnjudgedRisk each : risks(result)) {
            all.add(new Section(
                    "risk",
                    "Without an objective: " + lowered(each.title()),
                    "Affects: " + FailureTitles.listed(result, each.failures()),
                    List.of(new ReportText(explanation(each)))));
        }
        return new Section("findings", "Findings", all);
    }

    /** Returns the same for a terminal. */
    static List<Section> brief(AssessmentResult result) {
        List<Section> sections = new ArrayList<>();
        for (AssessmentFinding each : result.findings()) {
            List<TestedRemedy> listed = listed(result, each);
            List<ReportBlock> blocks = new ArrayList<>(List.of(new ReportText(explanation(each))));
            blocks.add(new Points(
                    listed.stream()
                            .map(remedy -> new ReportText(remedy.change() + ": " + outcome(remedy) + "."))
                            .toList(),
                    Integer.MAX_VALUE));
            rest(result, each, listed).ifPresent(text -> blocks.add(new ReportText(text)));
            sections.add(new Section(
                    "finding",
                    "Finding " + each.number(),
                    each.title() + " (" + architecture(result, each) + String.join(", ", each.failures()) + ")",
                    blocks));
        }
        for (UnjudgedRisk each : risks(result)) {
            sections.add(new Section(
                    "risk",
                    "Without an objective",
                    each.title() + " (" + String.join(", ", each.failures()) + ")",
                    List.of(new ReportText(explanation(each)))));
        }
        return sections;
    }

    private static List<UnjudgedRisk> risks(AssessmentResult result) {
        return result.advice() == null ? List.of() : result.advice().risks();
    }

    private static String architecture(AssessmentResult result, AssessmentFinding finding) {
        return result.architectures().size() == 1 ? "" : finding.architecture() + ": ";
    }

    private static boolean isUnplaced(AssessmentFinding finding) {
        return EffectDetail.UNPLACED.equals(finding.effect().unknown());
    }

    private static String explanation(AssessmentFinding finding) {
        return AssessmentWords.units(
                finding.cause().substring(finding.title().length() + 1).strip());
    }

    private static String explanation(UnjudgedRisk risk) {
        return Story.capitalized(harm(risk.objective(), risk.effect())) + ". "
                + (risk.remedy() == null
                        ? "No single change removed it."
                        : risk.remedy() + ". One run with that change gave: " + AssessmentWords.effect(risk.remedied())
                                + ". Its cost was not estimated.")
                + " State an objective to have it judged.";
    }

    /** Returns the part of an effect that one limit covers. */
    static String harm(String objective, FailureEffect effect) {
        if (!objective.equals("rpo")) {
            return String.join("; ", AssessmentWords.outage(effect));
        }
        return effect.rpo() == null
                ? "all data is unavailable"
                : effect.rpo() == 0
                        ? "no data is at risk"
                        : "the last " + AssessmentWords.time(effect.rpo()) + " of data can be lost";
    }

    /** Returns a title within a sentence. Names and abbreviations keep their capitals. */
    static String lowered(String title) {
        boolean name = title.startsWith("Aurora") || title.length() < 2 || Character.isUpperCase(title.charAt(1));
        return name ? title : Character.toLowerCase(title.charAt(0)) + title.substring(1);
    }

    /** Returns the changes that fix or reduce a finding. Options of several changes have a section of their own. */
    private static List<TestedRemedy> listed(AssessmentResult result, AssessmentFinding finding) {
        return finding.remedies().stream()
                .filter(each -> !isCombinedOption(result, each)
                        && (each.fixes() || isUnplaced(finding) || helps(finding, each.effect())))
                .toList();
    }

    private static boolean isCombinedOption(AssessmentResult result, TestedRemedy remedy) {
        return result.advice() != null
                && result.advice().options().stream()
                        .map(each -> each.changed().changes())
                        .anyMatch(each -> each.size() > 1 && remedy.change().equalsIgnoreCase(String.join("; ", each)));
    }

    private static boolean helps(AssessmentFinding finding, FailureEffect after) {
        boolean loss = finding.objective().equals("rpo");
        Double was = loss ? finding.effect().rpo() : finding.effect().rto();
        Double is = after == null ? null : loss ? after.rpo() : after.rto();
        return is != null && (was == null || is < HELPS * was)
                || (!loss && after != null && finding.effect().back() == null && after.back() != null);
    }

    /** Returns a sentence on the changes that are not listed. */
    private static Optional<String> rest(
            AssessmentResult result, AssessmentFinding finding, List<TestedRemedy> listed) {
        if (finding.remedies().isEmpty()) {
            return Optional.of(AssessmentWords.remedy(finding));
        }
        long options = finding.remedies().stream()
                .filter(each -> isCombinedOption(result, each))
                .count();
        long useless = finding.remedies().size() - listed.size() - options;
        String others = useless == 0
                ? ""
                : Figures.counted(useless, listed.isEmpty() ? "single change" : "other change") + " did not help. ";
        boolean onlyTogether = options > 0 && listed.stream().noneMatch(TestedRemedy::fixes);
        return Optional.of((others + (onlyTogether ? "The options fix it with several changes together." : "")).strip())
                .filter(each -> !each.isEmpty());
    }

    private static String outcome(TestedRemedy remedy) {
        return (remedy.fixes() ? "fixes it; " : "not enough; ") + AssessmentWords.effect(remedy.effect());
    }

    private static ReportTable table(AssessmentResult result, AssessmentFinding finding, List<TestedRemedy> listed) {
        Double cost = result.architectures().stream()
                .filter(each -> each.name().equals(finding.architecture()))
                .findFirst()
                .orElseThrow()
                .cost();
        return new TableOf<>(listed)
                .prose("Change that was tested", TestedRemedy::change)
                .name("This finding", FindingSections::outcome)
                .figure("Monthly cost", each -> AssessmentWords.costChange(each.costChange(), cost))
                .figure("Commit latency", each -> AssessmentWords.latencyChange(each.latencyChange()))
                .table("Tested remedies")
                .asRecords();
    }
}
