package dsqlsim.study;

import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.study.SweepConfirmation.ConfirmedPoint;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.OptionalLong;

/** Gives each point of a sweep the budget that it has alone, until the budgets of the whole sweep are spent. */
final class SweepBudget {
    /** A point may discard its copies, so it is planned with this many runs of full size, which include some room. */
    private static final double PLANNED_RUNS = 1.25 * Confirmation.ENOUGH_RUNS;

    private double leftEvents;
    private double plannedEvents;
    private double mostOfUndecidedPoint;

    /** {@code events} is one budget. If the sweep varies the budget, it is the largest one. */
    SweepBudget(long events) {
        leftEvents = (double) events * SweepConfirmation.MOST_BUDGETS;
    }

    /** Returns the events that the next point may use. {@code own} is the budget of its scenario. */
    long grant(long own) {
        return (long) Math.clamp(leftEvents, 0, (double) own);
    }

    /** Accounts for the next point. {@code eventsOfRun} are those of its first stated run. */
    void charge(ConfirmedPoint point, long eventsOfRun) {
        long missing = point.confirmation().limits().stream()
                .map(ConfirmedLimit::decidingBudget)
                .filter(Objects::nonNull)
                .reduce(0L, Math::max);
        double planned = Math.max((double) Math.max(point.events(), missing), PLANNED_RUNS * eventsOfRun);
        if (missing > 0) {
            mostOfUndecidedPoint = Math.max(mostOfUndecidedPoint, planned);
        }
        plannedEvents += planned;
        leftEvents -= point.events();
    }

    /** Returns one budget with which every point fits, alone and in the sum. It is empty if no point lacks events. */
    OptionalLong deciding() {
        double events = Math.max(mostOfUndecidedPoint, plannedEvents / SweepConfirmation.MOST_BUDGETS);
        return mostOfUndecidedPoint == 0
                ? OptionalLong.empty()
                : OptionalLong.of(BigDecimal.valueOf(events)
                        .round(new MathContext(2, RoundingMode.UP))
                        .longValue());
    }
}
