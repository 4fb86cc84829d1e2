package dsqlsim.report;

import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Puts the verdicts of a {@link Confirmation} in place of the passes of the stated runs. No figure changes. */
public record ConfirmedVerdicts(Confirmation confirmation) {

    /** Returns a result with the confirmed verdicts. The caller decides whether the result also lists the confirmation. */
    public RunResult in(RunResult stated) {
        List<RunDoubt> withheld = confirmation.limits().stream()
                .map(ConfirmedLimit::doubt)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        List<RunDoubt> doubts = new ArrayList<>(stated.doubts());
        List<String> texts = withheld.stream().map(RunDoubt::text).toList();
        doubts.removeIf(each -> texts.contains(each.text()));
        doubts.addAll(withheld);
        return stated.toBuilder()
                .faults(stated.faults().stream().map(this::in).toList())
                .expectations(in(stated.expectations()))
                .verdict(VerdictRules.replications(
                        List.of(stated.verdict(), VerdictRules.runVerdict(false, confirmation.verdict()))))
                .doubts(doubts)
                .addWarnings(Warning.all(
                        WarningKind.REPEATED_DOUBT,
                        texts.stream()
                                .filter(each -> !stated.warnings().contains(each))
                                .toList()))
                .build();
    }

    /** Returns the summary of the stated runs with the confirmed status. */
    public StudySummary in(StudySummary stated) {
        StudySummary.FirstRun first = stated.details();
        StudySummary judged = stated.with(new StudySummary.FirstRun(
                first.states(),
                first.warnings(),
                first.estimate(),
                first.attempts(),
                in(first.expectations()),
                first.leastCost()));
        return confirmation
                .deciding()
                .filter(each -> stated.severity() == 0 || each.doubt() == null)
                .map(each -> judged.withStatus(
                        each.verdict() == Verdict.MISSED ? RunStatus.FAIL : RunStatus.UNKNOWN,
                        confirmation.worst() == null
                                ? stated.seed()
                                : confirmation.worst().seed(),
                        ConfirmationText.reason(each)))
                .orElse(judged);
    }

    public List<ExpectationResult> in(List<ExpectationResult> stated) {
        return stated.stream()
                .map(each -> failed(StatedLimit.expectation(each.text()))
                        .map(limit -> withVerdict(each, limit))
                        .orElse(each))
                .toList();
    }

    private static ExpectationResult withVerdict(ExpectationResult of, ConfirmedLimit limit) {
        String found = Figures.value(of.worst() == null ? of.value() : of.worst(), of.unit()) + ", but "
                + ConfirmationText.briefReason(limit);
        return new ExpectationResult(
                of.text(), of.value(), limit.verdict(), of.line(), of.unit(), found, null, of.worst(), of.runs());
    }

    private FaultResult in(FaultResult fault) {
        Optional<ConfirmedLimit> rto = failed(new StatedLimit(LimitForm.RTO, fault.id()));
        Optional<ConfirmedLimit> rpo = failed(new StatedLimit(LimitForm.RPO, fault.id()));
        if (rto.isEmpty() && rpo.isEmpty()) {
            return fault;
        }
        ObjectiveResult stated = fault.objective();
        FaultEvidence evidence = fault.findings().evidence();
        return fault.withDetail(each -> each.evidence(evidence.withDoubts(
                        rto.map(ConfirmedLimit::doubt).orElse(evidence.rtoDoubt()),
                        rpo.map(ConfirmedLimit::doubt).orElse(evidence.rpoDoubt()))))
                .judged(VerdictRules.withVerdicts(
                        stated, verdict(rto, stated.rtoVerdict()), verdict(rpo, stated.rpoVerdict())));
    }

    private static @Nullable Verdict verdict(Optional<ConfirmedLimit> confirmed, @Nullable Verdict stated) {
        return confirmed.map(ConfirmedLimit::verdict).orElse(stated);
    }

    private Optional<ConfirmedLimit> failed(StatedLimit limit) {
        return confirmation.of(limit).filter(each -> each.verdict() != Verdict.MET);
    }
}
