package dsqlsim.evidence;

import dsqlsim.evidence.RunExtension.Try;
import dsqlsim.report.Degradation;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.OpenQuestions.RtoDoubt;
import dsqlsim.report.RpoExposure;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.Timeline.Series;
import dsqlsim.report.Verdict;
import dsqlsim.run.estimate.LongestOutage;
import dsqlsim.run.scale.JudgedFaults;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.List;

/**
 * Decides whether an outage or a data loss that a try left open lasts until the repair. It does if nothing is pending that could end it.
 *
 * @param watchedNanos the time since the last fault began or ended; negative if that is still to come
 */
record Permanence(Scenario scenario, Try tried, long watchedNanos) {
    /** An outage of a running database is watched for this long before it can count as permanent. */
    static final long MIN_WATCH_NANOS = 120_000_000_000L;

    /** The same if its cause, such as a queue, can pass without a timer. */
    static final long LONG_WATCH_NANOS = 300_000_000_000L;

    /** Returns true if an outage of a fault had not ended, or kept recurring. A lack of requests does not count. */
    static boolean continues(FaultResult fault) {
        // A run that ends early in a further outage reports only the earlier ones, and an unknown RTO.
        boolean proven = fault.downtime().seconds() > 0 && !isUndecided(fault);
        return fault.noEffect() == null
                && fault.downtime().is(ExtentKind.AT_LEAST)
                && (fault.rtoUnknown() == null || hasNoEnd(fault) || proven);
    }

    /** Returns true if a run does not show whether a fault meets its RTO objective. */
    static boolean isUndecided(FaultResult fault) {
        return fault.objective() != null && fault.objective().rtoVerdict() == Verdict.UNKNOWN;
    }

    /** Returns true if the run ended before it showed that the outages of a lasting fault are over. A few bursts of conflicts give no rate to extrapolate. */
    boolean mayRecur(FaultResult fault) {
        return fault.healed() == null
                && !RecoveryPhase.CONTENTION.is(
                        LongestOutage.of(tried.result(), fault).phase())
                && fault.rtoUnknown() != null
                && (recurs(fault) || fault.findings().questions().doubt() == RtoDoubt.TOO_SHORT);
    }

    /** Returns true if a series had at least three outages. */
    private static boolean recurs(FaultResult fault) {
        return fault.rto().stream()
                .anyMatch(each -> each.downtime() != null && each.downtime().count() > 2);
    }

    /** Returns true if a fault was still costing new commits when the run ended. */
    static boolean lossGrows(FaultResult fault) {
        return fault.dataLoss().is(ExtentKind.AT_LEAST)
                && fault.dataLoss().seconds() > 0
                && !fault.rpo().allUnavailable()
                && fault.mistake() == null;
    }

    private static boolean hasNoEnd(FaultResult fault) {
        return Double.isInfinite(LongestOutage.downtimeSeconds(fault));
    }

    /** Returns true if an open outage misses every RTO objective. */
    boolean missesEveryLimit(FaultResult fault) {
        if (tried.run().recovering() || watchedNanos < 0) {
            return false;
        }
        LongestOutage cause = LongestOutage.of(tried.result(), fault);
        return tried.run().down() || (isStill(MIN_WATCH_NANOS) && cause.isPersistent(fault) && !mayBeOver(fault));
    }

    /** Returns true if an open outage lasts until the repair. It may pause by chance, so this decides no verdict. */
    boolean outageLasts(FaultResult fault) {
        if (missesEveryLimit(fault)) {
            return true;
        }
        String phase = LongestOutage.of(tried.result(), fault).phase();
        if (RecoveryPhase.ORPHANED_LOCK.is(phase)) {
            return false; // A timer releases these locks.
        }
        if (RecoveryPhase.CONTENTION.is(phase)) {
            Degradation degradation = ServiceReturn.of(fault).degradation();
            return isStill(MIN_WATCH_NANOS) && degradation != null && degradation.commitsAreSlower();
        }
        return isStill(LONG_WATCH_NANOS)
                && !mayBeOver(fault)
                && fault.downtime().seconds() >= MIN_WATCH_NANOS / 1e9
                && recent(Series.COMMITTED) <= recent(Series.OFFERED); // A queue that drains has more commits.
    }

    /** Returns true if a growing loss grows until the repair. Clients write to a deposed primary only until their connections expire. */
    boolean lossLasts(FaultResult fault) {
        RpoExposure exposure = fault.findings().exposure();
        if (exposure != null && exposure.cause().equals(RpoExposure.WRITE_CONFLICTS)) {
            return watchedNanos >= 0;
        }
        return isStill(MIN_WATCH_NANOS) && !tried.awaits(DeadlineKind.CONNECTION_LIFETIME);
    }

    /** One or two outages that have ended show no lasting state. */
    private static boolean mayBeOver(FaultResult fault) {
        return !hasNoEnd(fault) && !recurs(fault);
    }

    /** Returns true if a fault has lasted for some time, no timer is pending, and the last recovery step has reached the clients. */
    private boolean isStill(long leastNanos) {
        return !tried.run().recovering()
                && !awaitsClients()
                && watchedNanos >= leastNanos
                && scenario.faults().stream().anyMatch(each -> each.lasts() && !JudgedFaults.isOrder(each))
                && !tried.awaits(DeadlineKind.ROUTING);
    }

    /** Returns true while users follow a traffic switch, or a client's timeout may still end its first wait. A shortened run awaits neither. */
    boolean awaitsClients() {
        return watchedNanos < 0
                || tried.awaits(DeadlineKind.TRAFFIC_SWITCH)
                || tried.awaits(DeadlineKind.CLIENT_TIMEOUT);
    }

    /** Returns the sum of a series of the timeline over the last quarter of the run. */
    private double recent(String name) {
        double sum = 0;
        for (Series each : tried.result().timeline().series()) {
            List<Double> values = each.values();
            for (int i = 3 * values.size() / 4; each.name().equals(name) && i < values.size(); i++) {
                sum += values.get(i) == null ? 0 : values.get(i);
            }
        }
        return sum;
    }
}
