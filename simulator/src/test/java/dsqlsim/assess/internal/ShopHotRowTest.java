package dsqlsim.assess.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.Verdict;
import dsqlsim.scenario.Library;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The main finding on the bundled shop, from one target. {@link ShopAssessmentTest} checks the whole assessment. */
class ShopHotRowTest {
    @Test
    void aRegionLossShowsTheHotRowWhichSpreadingFixesAndMoreRetriesDoNot() {
        SystemFile shop = Assessments.system(Library.bundled("shop"), Assessments.FEW_RUNS);
        TargetTrial trial = Assessments.firstTarget(shop, "region");
        assertThat(trial.measured().verdict()).isEqualTo(Verdict.MISSED);

        SymptomGroup finding = SymptomGroup.of(List.of(trial)).get(0);
        assertThat(finding.cause().kind()).isEqualTo("contention");
        assertThat(finding.title()).contains("promotion");
        assertThat(verdictAfter(new MoreRetries(), finding.worst())).isEqualTo(Verdict.MISSED);
        assertThat(verdictAfter(new SpreadHotRow(), finding.worst())).isEqualTo(Verdict.MET);
    }

    /** Returns the verdict of the symptom's target after the strongest step of a remedy. */
    private static Verdict verdictAfter(Remedy remedy, Symptom symptom) {
        List<SystemChange> steps = remedy.propose(symptom);
        SystemFile changed = SystemChange.apply(symptom.system(), List.of(steps.get(steps.size() - 1)))
                .orElseThrow();
        return Assessments.firstTarget(changed, "region").measured().verdict();
    }
}
