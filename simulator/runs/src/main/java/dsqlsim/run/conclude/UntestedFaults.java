package dsqlsim.run.conclude;

import dsqlsim.fault.ClockFault;
import dsqlsim.fault.DiskFault;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultSchedule;
import dsqlsim.fault.RandomFaults;
import dsqlsim.report.Caveat;
import dsqlsim.report.Caveat.CaveatEffect;
import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.FaultDetail.OperationOutcome;
import dsqlsim.report.FaultResult;
import dsqlsim.run.drive.IdleFault;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.run.play.SeedSeries;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricPeriod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The faults of a finished run that tested nothing: they had no effect, were rejected, or were never injected. */
final class UntestedFaults {
    /** The number of random injections from which some are assumed to affect a node. */
    private static final int CERTAIN_INJECTIONS = 10;

    private final List<String> ids = new ArrayList<>();
    private final boolean noneTested;

    /**
     * Finds them.
     *
     * @param failureIntended true if the scenario expects an operation to fail, so that a rejection is what it tests
     * @param confirmed true if the further seeds of a confirmation judge the limit too, and can test a random fault
     */
    UntestedFaults(FinishedRun run, List<FaultResult> results, boolean failureIntended, boolean confirmed) {
        Scenario scenario = run.scenario();
        List<IdleFault> idle = run.faults().idle();
        for (FaultResult each : results) {
            OperationOutcome operation = each.findings().operation();
            boolean isIdle = idle.stream().anyMatch(one -> one.fault().equals(each.id()));
            boolean rejected = operation != null
                    && (isIdle || (each.windows().size() <= 1 && operation == OperationOutcome.REJECTED));
            if (rejected ? !failureIntended : isIdle) {
                ids.add(each.id());
            }
        }
        scenario.faults().stream()
                .filter(each -> ids.contains(each.id()) && isTestedByOtherRuns(run, each, true, confirmed))
                .forEach(each -> ids.remove(each.id()));
        neverInjected(run, results, confirmed).forEach(each -> ids.add(each.id()));
        noneTested = !scenario.faults().isEmpty()
                && scenario.faults().stream().allMatch(each -> ids.contains(each.id()))
                && results.stream().allMatch(each -> ids.contains(each.id()));
    }

    /** Returns a caveat if an expectation on a period verifies nothing. */
    Optional<Caveat> on(MetricPeriod period) {
        boolean own = ids.contains(period.fault());
        String reason = own ? "its fault was not tested" : "no fault was tested";
        return own || noneTested
                ? Optional.of(new Caveat(CaveatEffect.NO_PASS, reason, ExpectationDoubt.UNTESTED_FAULT))
                : Optional.empty();
    }

    /** Returns a doubt for each fault that a run which has reached its end never injected. It concerns the whole run. */
    static List<Doubt> doubts(FinishedRun run, List<FaultResult> results) {
        return neverInjected(run, results, true).stream()
                .map(each -> Doubt.partlyTested(
                                each.id(),
                                each.action() instanceof RandomFaults
                                        ? "the run ended before the first random injection"
                                        : "the run ended before the fault began",
                                "raise 'duration'")
                        .aboutFault(null))
                .toList();
    }

    private static List<Fault> neverInjected(FinishedRun run, List<FaultResult> results, boolean confirmed) {
        return run.scenario().faults().stream()
                .filter(fault -> results.stream().noneMatch(each -> each.id().equals(fault.id())))
                .filter(fault -> !isTestedByOtherRuns(run, fault, false, confirmed))
                .toList();
    }

    /**
     * Returns true if a random fault that tested nothing in this run is tested by other runs of its series. Such a run is a valid sample.
     * The injections follow from the seeds, so one is enough, unless it can miss every node or the seeds are not known.
     */
    static boolean isTestedByOtherRuns(FinishedRun run, Fault fault, boolean missedNodes, boolean confirmed) {
        Scenario scenario = run.scenario();
        SeedSeries series = run.options().series() != null
                ? run.options().series()
                : SeedSeries.repeated(scenario.seed(), scenario.repeat());
        int runs = confirmed ? series.judgedRuns() : series.count();
        if (!(fault.action() instanceof RandomFaults) || runs <= 1) {
            return false;
        }
        if (missedNodes
                && fault.action().targets().size()
                        < scenario.topology().places().failureDomains().size()) {
            return false; // The stated places may have no node.
        }
        long needed = missedNodes || !series.known() ? CERTAIN_INJECTIONS : 1;
        for (int i = 0; i < runs && needed > 0; i++) {
            long seed = series.seed(i);
            // An architecture can lack clocks or disks altogether, so those faults do not make up for a miss.
            needed -=
                    FaultSchedule.of(
                                    List.of(fault),
                                    scenario.topology(),
                                    scenario.settings(),
                                    seed,
                                    scenario.durationNanos())
                            .stream()
                            .filter(each -> !missedNodes
                                    || !(each.action instanceof ClockFault || each.action instanceof DiskFault))
                            .count();
        }
        return needed <= 0;
    }
}
