package dsqlsim.assess.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.OptionSearch.OptionCandidate;
import dsqlsim.assess.advice.OptionSearch.OptionChoice;
import dsqlsim.assess.advice.RemedyCombination.ChangeSet;
import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.ArchitectureMoves;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.report.AssessmentAdvice.OptionMerit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class OptionSearchTest {
    private final Trials trials = Assessments.trials();

    @Test
    void noArchitectureBeatsTheRecommendationOnEveryCriterion() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                duration: 30s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{arrivals: 2/s, transactions: {writes: 1}, timeout: 2s, application: external}]
                settings: {aurora.readers: 0, measure.pass-share: 75%}
                objectives: {zone: {rto: 4m}}
                """);
        List<Symptom> symptoms = trials.row(system, Assessments.row(system, "zone")).stream()
                .flatMap(each -> Symptom.of(each).stream())
                .toList();

        OptionChoice choice = new OptionSearch(trials, system, symptoms, List.of(), List.of()).settled();

        assertThat(choice.options().values().stream().flatMap(List::stream))
                .containsExactlyInAnyOrder(OptionMerit.values());
        assertThat(choice.options().keySet())
                .allMatch(each -> each.set().remaining().isEmpty());
        OptionCandidate recommended = choice.options().keySet().iterator().next();
        assertThat(recommended.isProved()).isTrue();
        assertThat(recommended.set().system().architecture()).isEqualTo(system.architecture());

        // These searches repeat runs of the option search, which the trials remember.
        List<List<SystemChange>> starts = new ArrayList<>(List.of(List.of()));
        ArchitectureMoves.of(system).values().forEach(each -> starts.add(List.of(each)));
        List<ChangeSet> passing = starts.stream()
                .map(each ->
                        new RemedyCombination(trials.screening(symptoms), system, symptoms, each).search(key -> false))
                .filter(each -> each.remaining().isEmpty())
                .toList();
        assertThat(passing).hasSizeGreaterThan(1).noneMatch(each -> beats(each, recommended.set()));
        assertThat(passing.stream().mapToDouble(this::cost).min().orElseThrow())
                .isEqualTo(choice.options().keySet().stream()
                        .mapToDouble(OptionCandidate::cost)
                        .min()
                        .orElseThrow());
    }

    /** Returns true if one set of changes is cheaper than another, and is no worse in effort and in downtime. */
    private boolean beats(ChangeSet one, ChangeSet other) {
        return cost(one) < cost(other)
                && SystemChange.effort(one.changes()).compareTo(SystemChange.effort(other.changes())) <= 0
                && downtime(one) <= downtime(other);
    }

    private double cost(ChangeSet set) {
        return trials.normal(set.system()).cost();
    }

    private double downtime(ChangeSet set) {
        return CaseEvidence.worst(trials.row(set.system(), Assessments.row(set.system(), "zone")))
                .measured()
                .harm(ObjectivePart.RTO);
    }
}
