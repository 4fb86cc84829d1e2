package dsqlsim.run.scale;

import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.scenario.FailureObjective.Recover;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Classifies the faults of a scenario by the evidence that their verdicts need. */
public final class JudgedFaults {
    private JudgedFaults() {}

    public static Stream<Fault> judgedFailures(Scenario scenario) {
        return scenario.faults().stream().filter(each -> rtoNanos(scenario, each) >= 0);
    }

    /** Returns the lasting failures that an RTO objective judges. */
    public static List<Fault> lastingFailures(Scenario scenario) {
        return judgedFailures(scenario)
                .filter(each -> each.lasts() && !isOrder(each))
                .toList();
    }

    /** Returns the other faults that an RTO objective judges. They end by themselves, or are orders. */
    public static List<Fault> temporaryFailures(Scenario scenario) {
        return judgedFailures(scenario)
                .filter(each -> !each.lasts() || isOrder(each))
                .toList();
    }

    /** Returns the RTO objective of a fault; negative without one. */
    public static long rtoNanos(Scenario scenario, Fault fault) {
        return scenario.objectiveOf(fault).map(Scenario.Objective::rtoNanos).orElse(-1L);
    }

    /** Returns the time from the start of a fault within which service must be back; negative without an RTO objective. */
    public static long allowedNanos(Scenario scenario, Fault fault) {
        long rto = rtoNanos(scenario, fault);
        boolean afterRepair = scenario.recoverOf(fault).equals(Optional.of(Recover.AFTER_REPAIR));
        return rto >= 0 && afterRepair ? rto + fault.forNanos() : rto;
    }

    public static boolean isOrder(Fault fault) {
        return FaultTrait.ORDER.holdsFor(fault);
    }

    /** Returns true if a safety check can fail. */
    public static boolean canViolateSafety(Scenario scenario) {
        return !scenario.clocks().isEmpty()
                || scenario.settings().overridden("faults.planted-bug")
                || FaultTrait.AFFECTS_CLOCKS.holdsForAny(scenario.faults());
    }
}
