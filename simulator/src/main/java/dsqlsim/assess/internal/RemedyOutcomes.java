package dsqlsim.assess.internal;

import dsqlsim.assess.internal.CellMeasurement.ObjectivePart;
import dsqlsim.assess.internal.RemedyCombination.ChangeSet;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.EffectDetail;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the run that stands for a remedy, so that a finding, its remedy and the option state the same figure. */
final class RemedyOutcomes {
    /** Paired runs that differ by at most this share have the same result. */
    private static final double SAME_HARM = 0.05;

    private record TestedOption(ChangeSet set, List<RowTrial> column) {}

    private final Trials trials;
    private final List<TestedOption> testedOptions = new ArrayList<>();

    RemedyOutcomes(Trials trials) {
        this.trials = trials;
    }

    void add(ChangeSet set, List<RowTrial> column) {
        testedOptions.add(new TestedOption(set, column));
    }

    /** Returns the worst known run of a finding's rows after a fix. */
    CellMeasurement of(SymptomGroup finding, RemedyTrial remedy, ObjectivePart part) {
        return worst(runs(finding, remedy, part), part).orElse(remedy.shown().measured());
    }

    /** Returns the effect of that run, with the longest downtime and the largest data loss of all these runs. */
    FailureEffect effect(SymptomGroup finding, RemedyTrial remedy) {
        ObjectivePart part = finding.worst().part();
        List<CellMeasurement> runs = runs(finding, remedy, part);
        FailureEffect shown = of(finding, remedy, part).effect();
        if (runs.isEmpty()) {
            return shown;
        }
        EffectDetail detail = shown.detail();
        return shown.with(
                shown.rpo(),
                shown.unknown(),
                detail.ofCell(
                        detail.application(),
                        detail.transactions(),
                        detail.abortRate(),
                        ColumnRecords.extremes(shown, runs)));
    }

    /** An option has more runs than a remedy. It stands for the remedy if its other changes make no difference in a paired run. */
    private List<CellMeasurement> runs(SymptomGroup finding, RemedyTrial remedy, ObjectivePart part) {
        if (!remedy.fixes() || part == ObjectivePart.PLACEMENT) {
            return List.of();
        }
        List<CellMeasurement> alone = screened(finding, remedy.system(), part);
        double harm = harm(alone, part);
        for (TestedOption option : testedOptions) {
            List<String> changes =
                    option.set.changes().stream().map(SystemChange::text).toList();
            if (changes.containsAll(remedy.texts())
                    && Math.abs(harm(screened(finding, option.set.system(), part), part) - harm) <= SAME_HARM * harm) {
                return option.column.stream()
                        .filter(row ->
                                finding.failures().contains(row.worst().row().name()))
                        .flatMap(row -> row.targets().stream())
                        .filter(target -> target.measured().passes(part))
                        .flatMap(target -> target.runs().stream())
                        .map(run -> run.measured())
                        .filter(each -> each.effect() != null)
                        .toList();
            }
        }
        return alone;
    }

    private List<CellMeasurement> screened(SymptomGroup finding, SystemFile system, ObjectivePart part) {
        Retest retest = new Retest(trials.screening(finding.symptoms()), system);
        return finding.symptoms().stream()
                .flatMap(each -> retest.of(each).stream())
                .map(TargetTrial::measured)
                .filter(each -> each.effect() != null && each.passes(part))
                .toList();
    }

    private static double harm(List<CellMeasurement> runs, ObjectivePart part) {
        return worst(runs, part).map(each -> each.harm(part)).orElse(0.0);
    }

    private static Optional<CellMeasurement> worst(List<CellMeasurement> runs, ObjectivePart part) {
        return runs.stream().max(Comparator.comparingDouble(each -> each.harm(part)));
    }
}
