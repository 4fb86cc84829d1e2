package dsqlsim.study;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.Confirmation.LimitBasis;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.Verdict;
import dsqlsim.study.SweepConfirmation.ConfirmedPoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SweepBudgetTest {
    private static final long EVENTS_OF_RUN = 100;
    private static final long EVENTS_OF_PASS = 19 * EVENTS_OF_RUN;

    /** Confirms points that each need the same events, and returns what each was granted. */
    private static List<Long> grants(SweepBudget budget, long own, int points) {
        List<Long> granted = new ArrayList<>();
        for (int point = 0; point < points; point++) {
            long events = budget.grant(own);
            granted.add(events);
            budget.charge(point(Math.min(events, EVENTS_OF_PASS)), EVENTS_OF_RUN);
        }
        return granted;
    }

    private static ConfirmedPoint point(long events) {
        boolean passed = events == EVENTS_OF_PASS;
        Verdict verdict = passed ? Verdict.MET : Verdict.UNKNOWN;
        LimitBasis basis = passed ? LimitBasis.SHARE : LimitBasis.BUDGET;
        Long deciding = passed ? null : (Long) EVENTS_OF_PASS;
        ConfirmedLimit limit = new ConfirmedLimit(
                StatedLimit.COVERAGE, verdict, basis, 1, 0, 0, null, null, null, null, null, false, deciding);
        return new ConfirmedPoint(new Confirmation(verdict, 1, 0, 0.95, List.of(limit), null), events, null);
    }

    @Test
    void eachPointHasOneBudgetUntilTenAreSpent() {
        List<Long> granted = grants(new SweepBudget(2_000), 2_000, 12);

        assertThat(granted.subList(0, 10)).containsOnly(2_000L);
        assertThat(granted.subList(10, 12)).containsExactly(1_000L, 0L);
    }

    @Test
    void theNamedBudgetDecidesEveryPoint() {
        for (int points : List.of(1, 11, 100)) {
            SweepBudget tight = new SweepBudget(1_000);
            grants(tight, 1_000, points);
            long named = tight.deciding().orElseThrow();

            SweepBudget enough = new SweepBudget(named);
            assertThat(grants(enough, named, points)).allMatch(each -> each >= EVENTS_OF_PASS);
            assertThat(enough.deciding()).isEmpty();
        }
    }
}
