package dsqlsim.render.summary;

import dsqlsim.render.document.Headline;
import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.Confirmation.WorstSeed;
import dsqlsim.report.ConfirmationText;
import dsqlsim.report.FaultResult;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The parts of a run's report that show its confirmation. Each is empty for a result without one. */
public record ConfirmationReport(RunResult result) {

    private Optional<Confirmation> confirmation() {
        return Optional.ofNullable(result.confirmation());
    }

    /** Returns the limit that further seeds did not pass. A doubt about chance has its own sentence. */
    Optional<ConfirmedLimit> reversed() {
        return confirmation().flatMap(Confirmation::deciding).filter(each -> each.doubt() == null);
    }

    Optional<WorstSeed> worst() {
        return confirmation().map(Confirmation::worst).filter(each -> each.outcome() != null);
    }

    /** Returns the headline of a pass that further seeds reversed. {@code stated} describes the stated runs. */
    String headline(ConfirmedLimit limit, String stated) {
        String worst = worst().map(each -> " With seed " + each.seed() + ": " + each.outcome())
                .orElse("");
        return Words.capitalized(ConfirmationText.reason(limit)) + "." + worst
                + " The figures below are from seed " + result.run().seed() + ", which passed"
                + (worst.isEmpty() ? ": " + stated : ".");
    }

    /** Returns a sentence, after a space, if stated runs fail where the share of all runs passes. */
    String tolerance() {
        return confirmation()
                .filter(each -> each.verdict() == Verdict.MET && result.verdict() == RunVerdict.MISSED)
                .map(each -> " Every repeated run must pass. The share test of 'assess' would pass, because only "
                        + each.missed() + " of " + each.runs() + " seeds " + (each.missed() == 1 ? "misses" : "miss")
                        + ", and it tolerates " + Figures.share(1 - each.required()) + ".")
                .orElse("");
    }

    /** Returns a remark for the status line, after a comma, if the budget ended the confirmation early. */
    String basis() {
        return confirmation()
                .filter(Confirmation::endedEarly)
                .map(each -> ", only " + Figures.counted(each.runs(), "run") + " within the budget")
                .orElse("");
    }

    /** Returns the row that counts the seeds. */
    Optional<Headline> seeds() {
        return confirmation()
                .filter(each -> each.runs() > 1 && tolerance().isEmpty())
                .map(each -> {
                    PassStatus status = PassStatus.of(each.verdict());
                    boolean pooled = each.limits().stream().anyMatch(limit -> limit.pooled() != null);
                    String note = (each.missed() == 0 ? "none" : Figures.count(each.missed())) + " missed a limit"
                            + (pooled && each.missed() > 0 ? "; steady figures are pooled" : "");
                    return new Headline("Seeds", "", Figures.count(each.runs()), note, status.tone(), "", status);
                });
    }

    /** Returns the range of a limit's figure over the seeds. */
    public String range(StatedLimit limit) {
        return confirmation()
                .flatMap(each -> each.of(limit))
                .map(ConfirmationText::range)
                .orElseGet(() -> unconfirmed(List.of(limit)));
    }

    /** Says if a limit passed with one seed, although another seed can miss it. */
    private String unconfirmed(List<StatedLimit> limits) {
        boolean lucky = result.limits().stream()
                .anyMatch(each -> limits.contains(each.limit()) && each.verdict() == Verdict.MET && !each.certain());
        return lucky && result.replications().count() == 1 && result.run().measured() == null ? "one seed" : "";
    }

    /** Returns the range of one half of the objective of some faults: that of the fault with the worst figure. */
    String range(LimitForm half, List<FaultResult> faults) {
        return limits(half, faults).stream()
                .filter(each -> each.most() != null)
                .max(Comparator.comparing(ConfirmedLimit::most))
                .map(ConfirmationText::range)
                .orElseGet(() -> unconfirmed(faults.stream()
                        .map(each -> new StatedLimit(half, each.id()))
                        .toList()));
    }

    /** Returns the clause that says why further seeds did not pass one half of the objective of some faults. */
    public Optional<String> reason(LimitForm half, List<FaultResult> faults) {
        Verdict worst = VerdictRules.worst(
                limits(half, faults).stream().map(ConfirmedLimit::verdict).toList());
        return limits(half, faults).stream()
                .filter(each -> each.verdict() == worst && worst != Verdict.MET && each.doubt() == null)
                .findFirst()
                .map(each -> ConfirmationText.briefReason(each));
    }

    private List<ConfirmedLimit> limits(LimitForm half, List<FaultResult> faults) {
        return faults.stream()
                .map(fault -> confirmation()
                        .flatMap(each -> each.of(new StatedLimit(half, fault.id())))
                        .orElse(null))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the reason if further seeds had harm that no objective covers. */
    Optional<String> uncovered() {
        return confirmation()
                .flatMap(each -> each.of(StatedLimit.COVERAGE))
                .filter(each -> each.verdict() != Verdict.MET)
                .map(each -> ConfirmationText.reason(each) + ". Add an objective for each type of fault.");
    }
}
