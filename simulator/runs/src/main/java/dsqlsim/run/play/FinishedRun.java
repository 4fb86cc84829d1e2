package dsqlsim.run.play;

import dsqlsim.architecture.Architecture;
import dsqlsim.measure.Recorder;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.report.Limit;
import dsqlsim.report.RunResult;
import dsqlsim.report.SafetyResult;
import dsqlsim.run.drive.FaultTimeline;
import dsqlsim.scenario.OrderTypes;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.ClientFacts;
import java.util.List;
import java.util.function.Function;

/**
 * The evidence from which a measured run is concluded. It gives no access to the simulation, so its reader cannot play the run further.
 *
 * @param scenario the scenario that was simulated
 * @param stated the scenario whose pools and limits a report names; for an estimate, the system at its real size
 * @param orderTypes the types of the operations, as the rehearsal corrected them
 * @param safety empty if the run had no safety checks
 * @param control runs another scenario with the same architecture and seed, and counts its events as control events of this run
 */
public record FinishedRun(
        Scenario scenario,
        Scenario stated,
        Architecture architecture,
        Options options,
        RunPurpose purpose,
        long seed,
        long endNanos,
        MeasurePlan plan,
        OrderTypes orderTypes,
        Recorder recorder,
        List<SafetyResult> safety,
        FaultTimeline faults,
        ClientFacts clients,
        FinishedSystem system,
        Function<Scenario, RunResult> control) {

    /** Plays and concludes a shortened run. Concluding comes after this package, so the caller supplies it. */
    @FunctionalInterface
    public interface ShortRunner {
        RunResult run(Scenario scenario, Architecture architecture, long seed, Options options, Shortening shortening);
    }

    /** Returns true if a driver advanced the run, so that the deadlines of its database are not known. */
    public boolean isDriven() {
        return purpose instanceof RunPurpose.Driven;
    }

    /** Returns the limits that the run lists as expectations. A driver chooses its own faults and times, so it has no settled states. */
    public List<Limit> measuredLimits() {
        return isDriven() ? scenario.expectations() : scenario.measuredLimits();
    }

    /** Returns the fingerprint of the offered transactions. */
    public String workloadFingerprint() {
        return Experiment.hex(clients.fingerprint());
    }
}
