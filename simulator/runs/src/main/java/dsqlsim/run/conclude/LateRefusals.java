package dsqlsim.run.conclude;

import static dsqlsim.scenario.UnstatedTime.STORM_RECOVERY;

import dsqlsim.kernel.ConnectionStorms;
import dsqlsim.report.FaultResult;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Finds the limits that need new connections soon after DSQL's burst allowance was used up. Real clusters refill it later than documented. */
record LateRefusals(FinishedRun run, List<FaultResult> faults, Supplier<List<WorkloadResult>> withIntervals) {
    List<Doubt> doubts() {
        ConnectionStorms storms = run.system().quotas().storms();
        BitSet refusals = storms.refusals();
        if (refusals.isEmpty() || !STORM_RECOVERY.isMissingFrom(run.stated())) {
            return List.of();
        }
        int longest = (int) STORM_RECOVERY.longestSeconds();
        BitSet requests = storms.requestsAfterRefusals(longest);
        Doubt doubt = Doubt.of(
                WarningKind.OMITTED_BEHAVIOUR,
                "the burst allowance was used up, and " + STORM_RECOVERY.reason() + ", which this run omits",
                STORM_RECOVERY.step());
        List<Doubt> doubts = new ArrayList<>();
        for (FaultResult fault : faults) {
            int until = (int) Math.ceil(lastsUntil(fault));
            int first = requests.nextSetBit((int) fault.at());
            if (first >= 0 && first < until) {
                double worst = longest + Math.max(0, refusals.previousSetBit(until - 1) - fault.rtoStart());
                double further = worst - fault.downtime().seconds() - OmittedOutages.ROUNDING_SECONDS;
                doubts.add(
                        doubt.aboutFault(fault.id()).about(MetricKind.DOWNTIME).within(Math.max(0, further)));
            }
        }
        BitSet atRisk = new BitSet();
        refusals.stream().forEach(each -> atRisk.set(each, each + longest + 1));
        List<Doubt> ofFaults = List.copyOf(doubts);
        double served = served(atRisk);
        boolean beforeFaults = faults.stream().allMatch(each -> refusals.nextSetBit(0) < (int) each.at());
        for (Doubt each : beforeFaults ? List.of(doubt) : ofFaults) {
            doubts.add(each.about(MetricKind.AVAILABILITY).within(served));
            doubts.add(each.about(MetricKind.LATENCY).within(longest));
        }
        return doubts;
    }

    /** A fault answers for new connections while it lasts, and until the next fault begins. */
    private double lastsUntil(FaultResult fault) {
        double next = faults.stream()
                .filter(each -> each.at() > fault.at())
                .mapToDouble(FaultResult::at)
                .reduce(Integer.MAX_VALUE, Math::min);
        return Math.max(next, Objects.requireNonNullElse(fault.healed(), (double) Integer.MAX_VALUE));
    }

    /** Returns the requests that succeeded in some seconds. They are spread evenly over each interval. */
    private double served(BitSet seconds) {
        double served = 0;
        for (WorkloadResult workload : withIntervals.get()) {
            for (WorkloadInterval each : workload.intervals()) {
                int from = (int) each.from();
                int to = Math.max(from + 1, (int) Math.ceil(each.to()));
                double share = seconds.get(from, to).cardinality() / (double) (to - from);
                served += share * (double) (each.requests() - each.failed());
            }
        }
        return served;
    }
}
