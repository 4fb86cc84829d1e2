package dsqlsim.report;

import dsqlsim.report.Caveat.CaveatEffect;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.text.Figures;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Adds the caveat of a {@link Confirmation} to each limit that the stated runs have judged. No figure changes. */
public record ConfirmedVerdicts(Confirmation confirmation) {

    /** Returns a result with the confirmed verdicts. The caller decides whether the result also lists the confirmation. */
    public RunResult in(RunResult stated) {
        return stated.toBuilder()
                .faults(stated.faults().stream().map(this::in).toList())
                .expectations(in(stated.expectations()))
                .limits(stated.limits().stream()
                        .map(each -> each.with(verdict(each.limit(), each.verdict())))
                        .toList())
                .verdict(VerdictRules.replications(
                        List.of(stated.verdict(), VerdictRules.runVerdict(false, confirmation.verdict()))))
                .build();
    }

    /** Returns the summary of the stated runs with the confirmed status. */
    public StudySummary in(StudySummary stated) {
        StudySummary.FirstRun first = stated.details();
        StudySummary judged = stated.with(first.with(first.states(), in(first.expectations())));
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
        return stated.stream().map(this::in).toList();
    }

    private ExpectationResult in(ExpectationResult of) {
        StatedLimit limit = StatedLimit.expectation(of.text());
        Caveat decisive = VerdictRules.weigh(of.verdict(), caveats(limit)).decisive();
        if (decisive == null) {
            return of;
        }
        String found =
                Figures.value(of.worst() == null ? of.value() : of.worst(), of.unit()) + ", but " + decisive.reason();
        return new ExpectationResult(
                of.text(),
                of.value(),
                verdict(limit, of.verdict()),
                of.line(),
                of.unit(),
                found,
                decisive.doubt(),
                of.worst(),
                of.runs(),
                of.least());
    }

    private FaultResult in(FaultResult fault) {
        StatedLimit rto = new StatedLimit(LimitForm.RTO, fault.id());
        StatedLimit rpo = new StatedLimit(LimitForm.RPO, fault.id());
        ObjectiveResult stated = fault.objective();
        if (stated == null || (failed(rto).isEmpty() && failed(rpo).isEmpty())) {
            return fault;
        }
        return fault.judged(VerdictRules.withVerdicts(
                stated, verdict(rto, stated.rtoVerdict()), verdict(rpo, stated.rpoVerdict())));
    }

    private @Nullable Verdict verdict(StatedLimit limit, @Nullable Verdict stated) {
        return stated == null
                ? null
                : VerdictRules.weigh(stated, caveats(limit)).verdict();
    }

    private List<Caveat> caveats(StatedLimit limit) {
        return failed(limit).stream()
                .map(each -> new Caveat(
                        each.verdict() == Verdict.MISSED ? CaveatEffect.MISS : CaveatEffect.NO_PASS,
                        ConfirmationText.briefReason(each),
                        each.doubt() == null ? null : ExpectationDoubt.RUN_DOUBT))
                .toList();
    }

    private Optional<ConfirmedLimit> failed(StatedLimit limit) {
        return confirmation.of(limit).filter(each -> each.verdict() != Verdict.MET);
    }
}
