package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.Verdict;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Other RTO and RPO limits change only the verdict of a row of {@code assess}, although they decide the length of its runs. */
@Tag("slow")
class ObjectiveOnlyJudgesRowTest implements AnswerProperty {
    /** The latency margin. A long run reduces the load during an outage, so other requests see its end. */
    private static final double MARGIN_SECONDS = 1;

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(3));
    }

    @Override
    public void check(UserSystem system) {
        String limits = "rto: " + system.choices.between(2, 12) + "s, rpo: 0s";
        CellMeasurement lax = row(system, "rto: 10m, rpo: 48h");
        CellMeasurement strict = row(system, limits);
        if (lax.effect() == null || strict.effect() == null) {
            assertThat(strict.effect()).isEqualTo(lax.effect());
            return;
        }
        Extent downtime = lax.effect().downtime();
        ObjectiveOnlyJudgesTest.requireSame(
                limits + ", downtime", downtime, strict.effect().downtime(), MARGIN_SECONDS);
        ObjectiveOnlyJudgesTest.requireSame(
                limits + ", data loss", lax.effect().dataLoss(), strict.effect().dataLoss(), MARGIN_SECONDS);
        if (downtime.is(ExtentKind.MEASURED) && strict.rtoVerdict() == Verdict.MISSED) {
            assertThat(strict.effect().downtime().kind())
                    .as("%s, a miss of %s", limits, downtime)
                    .isEqualTo(ExtentKind.MEASURED);
        }
        if (lax.rtoVerdict() == Verdict.MISSED) {
            assertThat(strict.rtoVerdict()).as("%s, a stricter limit", limits).isEqualTo(Verdict.MISSED);
        }
        if (downtime.is(ExtentKind.UNTIL_REPAIR)) {
            assertThat(strict.effect().downtime().kind())
                    .as("%s, a followed miss", limits)
                    .isEqualTo(ExtentKind.UNTIL_REPAIR);
        }
        assertThat(strict.evidence().cause())
                .as("%s, cause of %s", limits, downtime)
                .isEqualTo(lax.evidence().cause());
    }

    static CellMeasurement row(UserSystem system, String limits) {
        return Assessments.firstSeedOfRow(system.withFault() + UserSystem.objectives(limits), "first");
    }
}
