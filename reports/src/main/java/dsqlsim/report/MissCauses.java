package dsqlsim.report;

import dsqlsim.event.EventTypes;
import dsqlsim.report.ComposedReport.ReportBlock;
import dsqlsim.report.ComposedReport.ReportText;
import dsqlsim.report.ComposedReport.Section;
import dsqlsim.report.ComposedReport.Tone;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.internal.OutageCause;
import dsqlsim.report.internal.RecoveryPhase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The cause of each miss in a comparison. Its figures are those of the summary. */
final class MissCauses {
    private final Comparison comparison;
    /** True to leave out the figures of data at risk. */
    private final boolean brief;

    MissCauses(Comparison comparison, boolean brief) {
        this.comparison = comparison;
        this.brief = brief;
    }

    /** Returns a section with a paragraph for each explanation, which architectures can share. */
    Section section() {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (WorstCase each : comparison.worst()) {
            of(each).ifPresent(text ->
                    names.computeIfAbsent(text, absent -> new ArrayList<>()).add(each.architecture()));
        }
        List<ReportBlock> blocks = new ArrayList<>();
        names.forEach((text, those) ->
                blocks.add(new ReportText(Tone.STRONG, String.join(", ", those) + ":").then(Tone.PLAIN, text)));
        return new Section("causes", "Causes (to test remedies, run 'dsqlsim assess')", "", blocks);
    }

    /** Returns the explanation; empty if the architecture passed or was not judged, unless its service is degraded. */
    Optional<String> of(WorstCase design) {
        Verdict verdict = Judge.verdict(comparison, design);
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
                .ifPresent(each -> sentences.add(Story.capitalized(each) + "."));
        RunShare share = design.findingsOrNone().share();
        if (sentences.isEmpty() && share != null && share.reason() != null) {
            sentences.add(Story.capitalized(share.marginal() ? share.text() : share.reason()) + ".");
        }
        boolean unverified = !sentences.isEmpty();
        Verdict rto = design.detail() == null ? null : design.detail().rtoVerdict();
        if (design.isDegraded() || rto == Verdict.MISSED || (rto == Verdict.UNKNOWN && !unverified)) {
            sentences.addAll(downtime(design, result));
        }
        if (design.detail() != null && design.detail().rpoVerdict() == Verdict.MISSED && !design.allUnavailable()) {
            sentences.addAll(loss(design));
        }
        if (!brief || sentences.isEmpty()) {
            List<String> others = new ArrayList<>(VerdictReasons.uncovered(result));
            if (sentences.isEmpty() && others.isEmpty()) {
                comparison.runsOf(design).forEach(each -> others.addAll(Story.failures(each)));
            }
            if (!others.isEmpty()) {
                sentences.add(
                        "In " + comparison.firstRuns() + ": " + (brief ? others.get(0) : String.join(" ", others)));
            }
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
            sentences.add(
                    brief
                            ? "It fails to serve "
                                    + DegradationLabel.of(design.service().degradation())
                                    + (design.recovered() ? " for a time." : ".")
                            : design.openDowntime()
                                    .map(design.service()::sentence)
                                    .orElse(design.service().sentence()));
        } else if (design.rto() == null && design.detail().rtoVerdict() == Verdict.UNKNOWN) {
            result.faults().stream()
                    .filter(WorstOutage::isUnknown)
                    .findFirst()
                    .ifPresent(each -> sentences.add("The RTO is unknown: " + WorstOutage.reason(each) + "."));
        }
        cause(design, result).ifPresent(each -> sentences.add("RTO" + each + "."));
        return sentences.isEmpty() ? List.of("RTO: the cause was not recorded for the worst run.") : sentences;
    }

    /**
     * Returns the cause of the downtime, after a colon. Only the replications keep their evidence. If they disagree with the summary's run,
     * the longest phase of that run is the cause.
     */
    private Optional<String> cause(WorstCase design, RunResult result) {
        Optional<RecoveryPhase> phase = longestPhase(design.parts()).filter(each -> design.rto() != null);
        Optional<String> ofSummary =
                phase.map(each -> ": " + OutageCause.of(each, null).clause());
        WorstOutage outage = worstMiss(result)
                .or(() -> WorstOutage.explained(result))
                .filter(each -> each.cause().isPresent())
                .orElse(null);
        if (outage == null) {
            return ofSummary;
        }
        boolean agrees = design.recovered()
                ? longestPhase(outage.time().parts()).equals(phase)
                : outage.time().seconds() == null;
        if (!agrees && phase.isPresent() && outage.seconds() >= ComparisonSummary.longestOutage(result)) {
            return ofSummary;
        }
        boolean several = result.faults().stream()
                        .filter(each -> !Story.isOperation(each))
                        .count()
                > 1;
        OutageCause cause =
                brief ? OutageCause.withoutSetting(result, outage.time()) : OutageCause.of(result, outage.time());
        return Optional.of((several ? " of " + outage.fault().id() : "")
                + (agrees ? "" : " in " + comparison.firstRuns()) + ": " + cause.clause());
    }

    private static Optional<RecoveryPhase> longestPhase(Map<String, Double> parts) {
        return parts.entrySet().stream()
                .max(Comparator.comparingDouble(each -> each.getValue()))
                .flatMap(each -> RecoveryPhase.of(each.getKey()));
    }

    /** Returns the longest outage of the faults that missed their RTO objective, or else of all faults. */
    private static Optional<WorstOutage> worstMiss(RunResult result) {
        List<FaultResult> missed = result.faults().stream()
                .filter(each -> each.objective() != null && each.objective().rtoVerdict() == Verdict.MISSED)
                .toList();
        return WorstOutage.of(result, missed.isEmpty() ? result.faults() : missed)
                .filter(each -> each.seconds() > 0);
    }

    private List<String> loss(WorstCase design) {
        DataLoss loss = DataLoss.of(design);
        RpoExposure exposure = design.findingsOrNone().exposure();
        if (exposure == null || design.leavesDamage()) {
            return List.of(loss.sentences());
        }
        return List.of(
                brief
                        ? "RPO: " + exposure.because() + "."
                        : exposure.sentence(loss.grows() ? loss.kind() : ExtentKind.MEASURED));
    }
}
