package dsqlsim.assess.internal;

import dsqlsim.assess.internal.CellMeasurement.ObjectivePart;
import dsqlsim.assess.internal.RemedyCombination.ChangeSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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

    /** Returns the worst known run of a finding's rows after a fix. An option has more runs than the test of a remedy. */
    CellMeasurement of(SymptomGroup finding, RemedyTrial remedy, ObjectivePart part) {
        if (!remedy.fixes() || part == ObjectivePart.PLACEMENT) {
            return remedy.shown().measured();
        }
        CellMeasurement alone =
                screened(finding, remedy.system(), part).orElse(remedy.shown().measured());
        // An option stands for the remedy if its other changes make no difference in a paired run.
        return testedOptions.stream()
                .filter(option -> option.set().changes().stream()
                        .map(SystemChange::text)
                        .toList()
                        .containsAll(remedy.texts()))
                .filter(option -> screened(finding, option.set().system(), part)
                        .filter(each -> Math.abs(each.harm(part) - alone.harm(part)) <= SAME_HARM * alone.harm(part))
                        .isPresent())
                .findFirst()
                .flatMap(option -> worst(
                        option.column().stream()
                                .filter(row -> finding.failures()
                                        .contains(row.worst().row().name()))
                                .flatMap(row -> row.targets().stream())
                                .flatMap(target -> target.runs().stream())
                                .map(run -> run.measured()),
                        part))
                .orElse(alone);
    }

    private Optional<CellMeasurement> screened(SymptomGroup finding, SystemFile system, ObjectivePart part) {
        Retest retest = new Retest(trials.screening(finding.symptoms()), system);
        return worst(
                finding.symptoms().stream()
                        .flatMap(each -> retest.of(each).stream())
                        .map(TargetTrial::measured),
                part);
    }

    private static Optional<CellMeasurement> worst(Stream<CellMeasurement> runs, ObjectivePart part) {
        return runs.filter(each -> each.effect() != null && each.passes(part))
                .max(Comparator.comparingDouble(each -> each.harm(part)));
    }
}
