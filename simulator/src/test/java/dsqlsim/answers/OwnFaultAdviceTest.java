package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.AdviceChecks;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The advice holds for a file's own fault. Unlike a standard failure, that can cause recurring outages. */
@Tag("long")
class OwnFaultAdviceTest implements AnswerProperty {
    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(1));
    }

    /** A remedy's run ends between two outages. */
    @Test
    void recurringOutagesGiveNoFalseImprovement() {
        assertThat(AssessmentReport.html(
                        checked(StoredSystem.read("chance-pause-2").system())))
                .contains("No experiment confirmed a cause.")
                .doesNotContain("not enough; down for at least");
    }

    /** All writes stall without the changes, and most of them stall with the changes. */
    @Test
    void aPartialReturnOfServiceIsNotReportedAsHalfTheHarm() {
        assertThat(checked(StoredSystem.read("slow-writer").system()).findings())
                .isNotEmpty()
                .allSatisfy(each -> assertThat(each.mechanism()).contains("service returns, but not fully."));
    }

    @Override
    public void check(UserSystem system) {
        checked(system);
    }

    private static AssessmentResult checked(UserSystem system) {
        return AdviceChecks.check(system.withFault() + UserSystem.objectives("rto: 10s"), List.of("first"));
    }
}
