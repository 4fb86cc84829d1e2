package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.diagnosis.OutageCause;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Other RTO and RPO limits change only the verdict on a fault: its downtime, data loss and cause stay the same. */
@Tag("slow")
class ObjectiveOnlyJudgesTest implements AnswerProperty {
    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(6));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        RunResult lax = run(system, "rto: 1h, rpo: 48h");
        if (lax.faults().isEmpty()) { // Random faults may draw no injection.
            assertThat(run(system, "rto: 1s, rpo: 0s").faults()).isEmpty();
            return;
        }
        double measured = LoggedRun.rto(lax.faults().get(0).rto());
        requireSameFigures(lax, run(system, "rto: " + system.choices.between(1, 12) + "s, rpo: 0s"));
        if (measured > 0 && Double.isFinite(measured)) {
            // This limit falls between the downtimes of series that recovered almost together.
            requireSameFigures(lax, run(system, "rto: " + (long) (1000 * measured + 1) + "ms"));
        }
    }

    private static RunResult run(UserSystem system, String limits) throws InvalidScenario {
        return new LoggedRun(system.withFault() + UserSystem.objectives(limits)).result;
    }

    /** Requires that a measured figure is measured again, or gets a lower bound that stays below it. */
    static void requireSame(String subject, Extent one, Extent other, double toleranceSeconds) {
        Extent measured = one.is(ExtentKind.MEASURED) ? one : other;
        Extent compared = one.is(ExtentKind.MEASURED) ? other : one;
        if (measured.is(ExtentKind.MEASURED)) {
            String context = subject + ": " + one + " and " + other;
            assertThat(compared.kind()).as(context).isNotEqualTo(ExtentKind.UNTIL_REPAIR);
            double least = compared.is(ExtentKind.MEASURED) ? measured.seconds() - toleranceSeconds : 0;
            assertThat(compared.seconds()).as(context).isBetween(least, measured.seconds() + toleranceSeconds);
        }
    }

    private static void requireSameFigures(RunResult lax, RunResult strict) {
        FaultResult one = lax.faults().get(0);
        FaultResult other = strict.faults().get(0);
        assertThat(other.rpo()).as("data loss").isEqualTo(one.rpo());
        requireSame("downtime", one.downtime(), other.downtime(), 0);
        requireSame("data loss", one.dataLoss(), other.dataLoss(), 0);
        if (one.rtoUnknown() == null && other.rtoUnknown() == null) {
            // A take-out that responds to no fault is a second one. Objectives decide how two faults share an outage.
            boolean single = lax.faults().stream().skip(1).allMatch(each -> each.objective() == null);
            String metric = single ? "rto" : "rto during first";
            assertThat(strict.metrics().get(metric))
                    .as(metric)
                    .isEqualTo(lax.metrics().get(metric));
            assertThat(other.rto()).isEqualTo(one.rto());
        }
        for (RecoveryTime time : one.rto()) {
            for (RecoveryTime same : other.rto()) {
                if (same.region().equals(time.region())
                        && same.operation().equals(time.operation())
                        && same.downtime() != null
                        && time.downtime() != null) {
                    assertThat(same).isEqualTo(time);
                    assertThat(OutageCause.of(strict, same)).isEqualTo(OutageCause.of(lax, time));
                }
            }
        }
    }
}
