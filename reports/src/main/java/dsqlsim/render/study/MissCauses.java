package dsqlsim.render.study;

import dsqlsim.render.document.ComposedReport.ReportBlock;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ComposedReport.Section;
import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.render.summary.VerdictReasons;
import dsqlsim.report.Comparison;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.RpoExposure;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunAccount.RunEffect;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.report.WorstCase;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The cause of each miss in a comparison. Its figures are those of the summary. */
final class MissCauses {
    private final Comparison comparison;

    public MissCauses(Comparison comparison) {
        this.comparison = comparison;
    }

    /** Returns a section with a paragraph for each explanation, which architectures can share. */
    public Section section() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (WorstCase each : comparison.worst()) {
            of(each).ifPresent(text -> names.computeIfAbsent(text, absent -> new ArrayList<>())
                    .add(DatabaseName.of(comparison, each.architecture())));
        }
        List<ReportBlock> blocks = new ArrayList<>();
        names.forEach((text, those) ->
                blocks.add(new ReportText(Tone.STRONG, String.join(", ", those) + ":").then(Tone.PLAIN, text)));
        return new Section("causes", "Causes (to test remedies, run 'dsqlsim assess')", "", blocks);
    }

    /** Returns the explanation; empty if the architecture passed or was not judged, unless its service is degraded. */
    public Optional<String> of(WorstCase design) {
        Verdict verdict = VerdictRules.verdict(comparison, design);
        if (!design.ran() || (!isMiss(verdict) && !design.isDegraded())) {
            return Optional.empty();
        }
        if (comparison.isSpared(design)) {
            return Optional.of("No fault had an effect, so no objective was tested.");
        }
        RunResult result = comparison.hardest(design);
        List<String> sentences = new ArrayList<>();
        result.faults().stream()
                .filter(each -> verdict == Verdict.UNKNOWN
                        || each.findings().questions().threat().isEmpty())
                .map(each -> each.findings().whyUnverified())
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(each -> sentences.add(Words.capitalized(each) + "."));
        RunShare share = design.findingsOrNone().share();
        if (sentences.isEmpty() && share != null && share.reason() != null) {
            sentences.add(Words.capitalized(share.marginal() ? share.text() : share.reason()) + ".");
        }
        boolean unverified = !sentences.isEmpty();
        Verdict rto = design.detail() == null ? null : design.detail().rtoVerdict();
        if (design.isDegraded() || rto == Verdict.MISSED || (rto == Verdict.UNKNOWN && !unverified)) {
            sentences.addAll(downtime(design, result));
        }
        if (design.detail() != null && design.detail().rpoVerdict() == Verdict.MISSED && !design.allUnavailable()) {
            sentences.addAll(loss(design));
        }
        design.findingsOrNone()
                .missed()
                .forEach((region, limits) -> limits.forEach(each -> sentences.add(
                        (region.isEmpty() ? "Missed " : "With " + region + " failed, missed ") + each.text() + ".")));
        List<String> others = new ArrayList<>(VerdictReasons.uncovered(result));
        if (sentences.isEmpty() && others.isEmpty()) {
            comparison.runsOf(design).forEach(each -> others.addAll(VerdictReasons.ofRow(each)));
        }
        if (!others.isEmpty()) {
            sentences.add("In " + comparison.firstRuns() + ": " + String.join(" ", others));
        }
        return sentences.isEmpty() ? Optional.empty() : Optional.of(String.join(" ", sentences));
    }

    private static boolean isMiss(Verdict verdict) {
        return verdict != null && verdict != Verdict.MET;
    }

    private List<String> downtime(WorstCase design, RunResult result) {
        if (design.allUnavailable() && !design.recovered()) {
            boolean ordered =
                    result.events().stream().anyMatch(each -> each.type().equals(EventTypes.OPERATOR_DECIDED));
            return List.of(
                    ordered
                            ? "The recovery had not restored the data when the run ended. To follow it further, raise 'duration'."
                            : "No surviving component can serve the data.");
        }
        List<String> sentences = new ArrayList<>();
        if (design.isDegraded()) {
            sentences.add(design.openDowntime()
                    .map(design.service()::sentence)
                    .orElse(design.service().sentence()));
        } else if (design.rto() == null && design.detail().rtoVerdict() == Verdict.UNKNOWN) {
            result.faults().stream()
                    .filter(WorstOutage::isUnknown)
                    .findFirst()
                    .ifPresent(each -> sentences.add("The RTO is unknown: " + WorstOutage.reason(each) + "."));
        }
        RunAccount run = design.findingsOrNone().run();
        RunEffect effect = (run == null ? Summarizer.accountOf(result) : run).effect();
        List<String> causes =
                effect.misses().stream().filter(each -> each.startsWith("RTO")).toList();
        (causes.isEmpty() && effect.cause() != null ? List.of("RTO: " + effect.cause() + ".") : causes)
                .forEach(each -> sentences.add((run == null ? "In run 1, " : "") + each));
        return sentences.isEmpty() ? List.of("RTO: the cause was not recorded for the worst run.") : sentences;
    }

    private List<String> loss(WorstCase design) {
        DataLoss loss = DataLoss.of(design);
        RpoExposure exposure = design.findingsOrNone().exposure();
        if (exposure == null || design.leavesDamage()) {
            return List.of(loss.sentences());
        }
        return List.of(exposure.sentence(loss.grows() ? loss.kind() : ExtentKind.MEASURED));
    }
}
