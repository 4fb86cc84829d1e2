package dsqlsim.assess.internal;

import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Outcome;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the aborts of each transaction type after a failure. At a light load, a run settles on too few requests to show that a few
 * percent of them fail. The aborts are more frequent, and show whether a longer run is needed.
 */
final class ConflictWatch implements Observer {
    /** Conflicts come in bursts, so retries fail together up to this many times more often than independent attempts would. */
    private static final double CORRELATION = 10;

    /** Further attempts usually come too late to count as served. */
    private static final int TIMELY_ATTEMPTS = 3;

    /** A type is watched until its tolerated share amounts to this many requests. */
    private static final double TOLERATED_REQUESTS = 30;

    private static final double MAX_TRANSACTIONS = 30_000;

    private static final double MAX_SECONDS = 1_800;

    private static final class AbortCounts {
        long all;
        long aborted;

        /** Estimates the probability that several independent attempts all abort. One added abort allows for a small sample. */
        double chanceOfAborts(int attempts) {
            double chance = 1;
            for (int i = 0; i < attempts; i++) {
                chance *= (aborted + 1.0) / (all + 1);
            }
            return chance;
        }
    }

    private final Scenario scenario;
    private final Fault failure;

    /** By workload, and then by position in its mix. */
    private final List<List<AbortCounts>> counts = new ArrayList<>();

    ConflictWatch(Scenario scenario) {
        this.scenario = scenario;
        this.failure = scenario.faults().get(0);
        for (WorkloadSpec workload : scenario.workloads()) {
            counts.add(workload.transactions().stream()
                    .map(each -> new AbortCounts())
                    .toList());
        }
    }

    @Override
    public void ended(Attempt attempt) {
        boolean decided = attempt.outcome == Outcome.COMMITTED || attempt.outcome.aborted();
        if (decided && attempt.offeredAt >= failure.atNanos() && attempt.plan.workload < counts.size()) {
            AbortCounts type = counts.get(attempt.plan.workload).get(attempt.plan.kind);
            type.all++;
            if (attempt.outcome.aborted()) {
                type.aborted++;
            }
        }
    }

    /** Returns the time for which the recovered system must be watched; 0 if conflicts cannot reach the tolerated share. */
    long neededNanos() {
        if (failure.disruption() != Disruption.REGION || !failure.lasts()) {
            return 0; // Only a regional failure leaves commits slower than they were.
        }
        double tolerated = toleratedShare();
        double seconds = 0;
        for (int w = 0; w < counts.size(); w++) {
            WorkloadSpec workload = scenario.workloads().get(w);
            int attempts = Math.min(TIMELY_ATTEMPTS, workload.retry().attempts());
            for (int t = 0; t < counts.get(w).size(); t++) {
                AbortCounts type = counts.get(w).get(t);
                if (type.aborted > 0 && CORRELATION * type.chanceOfAborts(attempts) >= tolerated) {
                    TransactionSpec spec = workload.transactions().get(t);
                    seconds = Math.max(seconds, TOLERATED_REQUESTS / tolerated / CellScenario.rate(workload, spec));
                }
            }
        }
        double affordable = Math.min(MAX_SECONDS, MAX_TRANSACTIONS / CellScenario.rate(scenario));
        return ((long) Math.min(seconds, affordable)) * 1_000_000_000L;
    }

    private double toleratedShare() {
        return 1
                - scenario.objectives().stream()
                        .filter(each -> each.disruption() == failure.disruption() && each.servedShare() >= 0)
                        .mapToDouble(Scenario.Objective::servedShare)
                        .findFirst()
                        .orElse(scenario.settings().number("measure.served-share"));
    }
}
