package dsqlsim.run;

import dsqlsim.fault.Fault;
import dsqlsim.fault.RandomFaults;
import dsqlsim.report.FaultResult;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The faults of a finished run that tested nothing: they had no effect, were rejected, or were never injected. */
final class UntestedFaults {
    /** The expected number of random injections from which a repeated run has one, except with a probability below 1 in 20,000. */
    private static final double CERTAIN_INJECTIONS = 10;

    private final List<String> ids = new ArrayList<>();
    private final boolean noneTested;

    /** {@code failureIntended} is true if the scenario expects an operation to fail, so that a rejection is what it tests. */
    UntestedFaults(Scenario scenario, List<FaultResult> results, List<Trial.Idle> idle, boolean failureIntended) {
        for (FaultResult each : results) {
            String problem = each.findings().notCompleted();
            boolean isIdle = idle.stream().anyMatch(one -> one.fault().equals(each.id()));
            boolean rejected =
                    problem != null && (isIdle || (each.windows().size() <= 1 && problem.contains(" was rejected: ")));
            if (rejected ? !failureIntended : isIdle) {
                ids.add(each.id());
            }
        }
        neverInjected(scenario, results).stream()
                .filter(each -> !occursInOtherRuns(each, scenario))
                .forEach(each -> ids.add(each.id()));
        noneTested = !scenario.faults().isEmpty()
                && scenario.faults().stream().allMatch(each -> ids.contains(each.id()))
                && results.stream().allMatch(each -> ids.contains(each.id()));
    }

    /** Returns a clause if an expectation on a phase verifies nothing. A fault has the phases {@code ID}, {@code recovery ID} and {@code settled ID}. */
    Optional<String> whyUnverified(String phase) {
        if (ids.contains(phase.substring(phase.indexOf(' ') + 1))) {
            return Optional.of("its fault was not tested");
        }
        return noneTested ? Optional.of("no fault was tested") : Optional.empty();
    }

    /** Returns a warning for each fault that a run which has reached its end never injected. */
    static List<String> warnings(Scenario scenario, List<FaultResult> results) {
        return neverInjected(scenario, results).stream()
                .filter(each -> !occursInOtherRuns(each, scenario))
                .map(each -> "fault '" + each.id() + "': "
                        + (each.action() instanceof RandomFaults
                                ? "the run ended before the first random injection. Lower 'mtbf', or raise 'duration'."
                                : "the run ended before the fault began."))
                .toList();
    }

    private static List<Fault> neverInjected(Scenario scenario, List<FaultResult> results) {
        return scenario.faults().stream()
                .filter(fault -> results.stream().noneMatch(each -> each.id().equals(fault.id())))
                .toList();
    }

    /** A replication without an injection is a valid sample of random faults, as long as other replications have some. */
    private static boolean occursInOtherRuns(Fault fault, Scenario scenario) {
        double rest = (double) (scenario.durationNanos() - fault.atNanos());
        double active = fault.lasts() ? rest : Math.min(rest, (double) fault.forNanos() * fault.count());
        return fault.action() instanceof RandomFaults random
                && (scenario.precision() != null
                        || (scenario.repeat() > 1
                                && scenario.repeat() * active / (double) random.mtbfNanos() >= CERTAIN_INJECTIONS));
    }
}
