package dsqlsim.cli;

import dsqlsim.scenario.Scenario;
import picocli.CommandLine.Option;

/** The option {@code --estimate} of {@code run} and {@code sweep}. */
final class EstimateOption {
    @Option(
            names = "--estimate",
            description = "Estimate the result from a sample of the load. A close call is UNKNOWN. The same as --set "
                    + Scenario.ESTIMATE + "=on.")
    private boolean estimate;

    /** Adds the setting to the overrides, before the scenario is read. */
    void applyTo(GoverningOptions options) {
        if (estimate) {
            options.override(Scenario.ESTIMATE + "=on");
        }
    }
}
