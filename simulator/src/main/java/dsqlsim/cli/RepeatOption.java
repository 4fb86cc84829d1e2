package dsqlsim.cli;

import picocli.CommandLine.Option;

/** The option {@code --repeat} of the commands that take the number of runs from their scenario. */
final class RepeatOption {
    @Option(
            names = "--repeat",
            paramLabel = "N",
            description = "Repeat each run with N seeds. The same as --set repeat=N.")
    private Integer repeat;

    /** Adds the option's value to the overrides, before the scenario is read. */
    void applyTo(GoverningOptions options) {
        if (repeat != null) {
            options.require(repeat >= 1, "--repeat: expected a whole number of at least 1, not '" + repeat + "'");
            options.override("repeat=" + repeat);
        }
    }
}
