package dsqlsim.render.summary;

import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.Confirmation.WorstSeed;
import dsqlsim.report.ConfirmationText;
import dsqlsim.report.FaultResult;
import dsqlsim.report.LimitCase;
import dsqlsim.report.LimitResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.StudySummary;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.words.Words;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The parts of a run's report that show its confirmation. Each is empty for a result without one. */
public record ConfirmationReport(RunResult result) {

    private Optional<Confirmation> confirmation() {
        return Optional.ofNullable(result.confirmation());
    }

    /** Returns the limit that further seeds did not pass. A doubt about chance has its own sentence. */
    Optional<ConfirmedLimit> reversed() {
        return confirmation().flatMap(Confirmation::deciding).filter(each -> each.doubt() == null);
    }

    /** A result of 0.14.0 has only sentences on its worst seed. */
    Optional<WorstSeed> worstInWords() {
        return confirmation()
                .map(Confirmation::worst)
                .filter(each -> each.outcome() != null && result.decidingRun() == null);
    }

    /** Returns a sentence for each limit that further seeds did not pass, the deciding one first. */
    List<String> reasons() {
        return reversed().stream()
                .flatMap(first -> Stream.concat(Stream.of(first), result.confirmation().limits().stream()))
                .filter(each -> each.verdict() != Verdict.MET)
                .distinct()
                .map(each -> Words.capitalized(ConfirmationText.reason(each)) + ".")
                .toList();
    }

    /** Returns the sentences on the seeds that kept a pass from being confirmed; empty if there are none. */
    String reversal() {
        String shown = result.decidingRun() == null
                        || result.confirmation() == null
                        || result.confirmation().worst() == null
                ? ""
                : " This is the worst of them.";
        return reversed()
                .map(each ->
                        Words.capitalized(ConfirmationText.reason(each)) + "." + (each.pooled() == null ? shown : "")
                                + worstInWords()
                                        .map(seed -> " With seed " + seed.seed() + ": " + seed.outcome()
                                                + " The figures below are from seed "
                                                + result.run().seed() + ", which passed.")
                                        .orElse(""))
                .orElse("");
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

    /** Returns the figures of a limit over the seeds, and the number of seeds that miss it. */
    String seeds(StatedLimit limit, @Nullable MetricKey key) {
        return confirmation()
                .flatMap(all -> all.of(limit).map(each -> ConfirmationText.seeds(each, all.required())))
                .filter(each -> !each.isEmpty())
                .or(() -> statedRuns(limit))
                .orElseGet(
                        () -> key != null && FigureOverRuns.isRepeated(result) ? rangeOfRuns(key) : unconfirmed(limit));
    }

    /** Every stated run must pass, so no share of misses is tolerated. */
    private Optional<String> statedRuns(StatedLimit limit) {
        LimitResult stated = result.limits().stream()
                .filter(each -> each.limit().equals(limit))
                .findFirst()
                .orElse(null);
        return result.cases().stream()
                .filter(each -> each.limit().equals(limit) && each.stated() != null)
                .map(LimitCase::stated)
                .filter(each -> each.runs() == result.replications().count() && each.least() != null)
                .findFirst()
                .map(each -> stated.certain()
                        ? ""
                        : ConfirmationText.range(each.least(), each.most(), stated.unit(), each.runs())
                                + ConfirmationText.misses(each.missed()));
    }

    /** Returns the range of a figure over the stated runs; empty for one run, and if the result has no such distribution. */
    String rangeOfRuns(MetricKey key) {
        boolean ofOnlyFault = result.faults().size() == 1
                && key.arguments().isEmpty()
                && key.period().covers(result.faults().getFirst().id());
        String name = ofOnlyFault && key.name() == MetricName.RTO
                ? StudySummary.DOWNTIME
                : ofOnlyFault && key.name() == MetricName.DATA_AT_RISK ? StudySummary.DATA_AT_RISK : key.text();
        boolean open = result.replications().summary() != null
                && result.replications().summary().leavesOpen(name);
        return FigureOverRuns.find(result, name)
                .filter(each -> each.min() != null)
                .map(each -> ConfirmationText.range(each.min(), each.max(), each.unit(), each.count())
                        + (each.never() > 0 ? ", and no end in " + each.never() : open ? ", with lower bounds" : ""))
                .orElse("");
    }

    /** Says if a limit passed with one seed, although another seed can miss it. */
    private String unconfirmed(StatedLimit limit) {
        boolean lucky = result.limits().stream()
                .anyMatch(each -> limit.equals(each.limit()) && each.verdict() == Verdict.MET && !each.certain());
        return lucky && result.replications().count() == 1 && result.run().measured() == null ? "one seed" : "";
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
