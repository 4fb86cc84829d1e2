package dsqlsim.cli;

import dsqlsim.architecture.Architecture;
import dsqlsim.compare.StruckScenario;
import dsqlsim.refit.Port;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The option with which {@code run} repeats one row of a comparison. */
final class ComparedOption {

    @Option(
            names = "--as",
            paramLabel = "ARCH[:REGION]",
            description =
                    "Run the scenario as 'compare' does: on this architecture, with an operator if it needs one, and with the faults moved to this region.")
    private String row;

    ComparedOption() {}

    /** Creates the option of an earlier command. {@code row} is null if that command lacked it. */
    ComparedOption(@Nullable String row) {
        this.row = row;
    }

    boolean isGiven() {
        return row != null;
    }

    /** Returns the option for a command line, with a leading space; empty if it is not given. */
    String text() {
        return row == null ? "" : " --as " + Reproduction.quoted(row);
    }

    /** Returns empty if the row does not fit a scenario. */
    Optional<Scenario> tryApplyTo(Scenario written, GoverningOptions options) {
        try {
            return Optional.of(applyTo(written, options));
        } catch (ParameterException e) {
            return Optional.empty();
        }
    }

    Scenario applyTo(Scenario written, GoverningOptions options) {
        if (row == null) {
            return written;
        }
        String[] parts = row.split(":", 2);
        Optional<Architecture> found =
                Architectures.find(parts[0], written.topology().places().fullRegions());
        options.require(
                found.isPresent(),
                "--as: unknown architecture '" + parts[0] + "' (known: " + String.join(", ", Architectures.knownNames())
                        + ")");
        Port fit = Port.to(written, found.orElseThrow());
        options.require(
                fit.fits(),
                "--as: " + fit.architecture().name() + " does not fit " + written.name() + ": " + fit.reason());
        String region = parts.length == 1 ? null : parts[1];
        List<String> regions = fit.scenario().serviceRegions();
        boolean known = regions.stream().anyMatch(each -> each.equalsIgnoreCase(region));
        // The faults of a system with one region are already there.
        Optional<Scenario> moved = StruckScenario.failing(fit, known && regions.size() == 1 ? null : region);
        String reason = known ? "they name no region that can move" : "its regions: " + String.join(", ", regions);
        options.require(
                moved.isPresent(),
                "--as: the faults of " + written.name() + " cannot move to '" + region + "' (" + reason + ")");
        return moved.orElseThrow();
    }
}
