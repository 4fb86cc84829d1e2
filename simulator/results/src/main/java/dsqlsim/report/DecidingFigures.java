package dsqlsim.report;

import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.text.Figures;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives a row of a study the figures that decided it. A limit that further seeds did not pass gets the worst figure of all seeds. */
public record DecidingFigures(@Nullable Confirmation confirmation) {

    /** Returns a summary that has its confirmed verdicts, with the deciding figures. {@code worstSeed} is the exact run of that seed. */
    public StudySummary in(StudySummary judged, @Nullable StudySummary worstSeed) {
        StudySummary all = judged;
        List<ExpectationResult> exact = List.of();
        if (worstSeed != null) {
            all = judged.withFiguresOf(
                    worstSeed,
                    worstSeed.limits().stream()
                            .filter(each -> failed(each.id()).isPresent())
                            .toList());
            exact = worstSeed.details().expectations();
        }
        List<LimitResult> limits = all.limits().stream().map(JudgedLimit::limit).toList();
        return all.withLimits(
                all.limits().stream().map(this::in).toList(), in(all.details().expectations(), limits, exact));
    }

    /** Returns the expectations of a confirmed result, with the deciding figures. */
    public static List<ExpectationResult> in(RunResult judged) {
        return new DecidingFigures(judged.confirmation()).in(judged.expectations(), judged.limits(), List.of());
    }

    private List<ExpectationResult> in(
            List<ExpectationResult> judged, List<LimitResult> limits, List<ExpectationResult> ofWorstSeed) {
        return judged.stream()
                .map(stated -> failed(StatedLimit.expectation(stated.text()))
                        .filter(seeds -> seeds.missed() > 0)
                        .map(seeds -> in(stated, seeds, limits, ofWorstSeed))
                        .orElse(stated))
                .toList();
    }

    /** The range of the seeds omits a run without a value, such as one that never recovered. So its end can comply. */
    private static ExpectationResult in(
            ExpectationResult stated,
            ConfirmedLimit seeds,
            List<LimitResult> limits,
            List<ExpectationResult> ofWorstSeed) {
        Double end = stated.isLowWorse() ? seeds.least() : seeds.most();
        boolean endMisses =
                end != null && limits.stream().noneMatch(each -> each.limit().equals(seeds.limit()) && each.holds(end));
        String reason = ", with the worst seed; " + ConfirmationText.briefReason(seeds);
        return ofWorstSeed.stream()
                .filter(each -> each.text().equals(stated.text()) && each.verdict() == Verdict.MISSED)
                .filter(each -> seeds.estimated()
                        || each.value() == null
                        || each.value().equals(end))
                .findFirst()
                .map(run -> stated.withWorst(
                        run.figure(),
                        Objects.requireNonNullElse(run.found(), Figures.value(run.value(), run.unit())) + reason))
                .orElseGet(() -> endMisses
                        ? stated.withWorst(
                                end, (seeds.estimated() ? "about " : "") + Figures.value(end, stated.unit()) + reason)
                        : stated.withWorst(null, "no final value" + reason));
    }

    private JudgedLimit in(JudgedLimit own) {
        // The exact run of a miss is better evidence than the estimates of all seeds.
        Extent worst = failed(own.id())
                .filter(each -> own.id().kind() != LimitForm.EXPECTATION && each.missed() > 0 && each.most() != null)
                .filter(each -> !each.estimated() || own.limit().verdict() != Verdict.MISSED)
                .map(each -> Extent.of(each.most(), true))
                .orElse(null);
        return failed(own.id())
                .map(each -> new JudgedLimit(own.limit().with(each.verdict()), StudySummary.max(own.extent(), worst)))
                .orElse(own);
    }

    private Optional<ConfirmedLimit> failed(StatedLimit limit) {
        return Optional.ofNullable(confirmation)
                .flatMap(each -> each.of(limit))
                .filter(each -> each.verdict() != Verdict.MET);
    }
}
