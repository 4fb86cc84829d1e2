package dsqlsim.cli;

import dsqlsim.diff.PairedSeeds;
import dsqlsim.diff.RunDiff.SeededScenario;
import dsqlsim.report.RunInputs;
import dsqlsim.report.RunResult;
import dsqlsim.run.conclude.ModelId;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The scenario that a result contains, with the options of its command that changed what ran.
 *
 * @param written the scenario before those options
 * @param scenario the scenario after {@code --as}
 * @param row the argument of {@code --as}; null without that option
 * @param without the arguments of {@code --without}
 */
record StoredScenario(
        Scenario written, Scenario scenario, @Nullable String row, List<String> without) {

    /** Returns empty for a drill, for a result of another model, and if this release cannot read the scenario. */
    static Optional<StoredScenario> of(RunResult result, GoverningOptions options) {
        RunInputs inputs = result.scenario().inputs();
        if (inputs == null || !ModelId.current().equals(result.run().model())) {
            return Optional.empty();
        }
        Scenario written;
        try {
            written = ScenarioReader.readPoint(result.scenario().path(), inputs.yaml(), inputs.overrides());
        } catch (InvalidScenario _) {
            return Optional.empty();
        }
        String row = argument(result, "--as").orElse(null);
        List<String> without = argument(result, "--without")
                .map(each -> List.of(each.split(",")))
                .orElse(List.of());
        return new ComparedOption(row)
                .tryApplyTo(written, options)
                .map(each -> new StoredScenario(written, each, row, without));
    }

    private static Optional<String> argument(RunResult result, String option) {
        Matcher found = Pattern.compile(" " + option + " '?([^ ']+)")
                .matcher(result.run().reproduce());
        return found.find() ? Optional.of(found.group(1)) : Optional.empty();
    }

    /** Returns true if both give the same run for every seed. */
    boolean isEqualTo(StoredScenario other) {
        return PairedSeeds.areEqual(written, other.written)
                && Objects.equals(row, other.row)
                && without.equals(other.without);
    }

    /** Returns what runs in one replication of a seed. */
    Scenario replication(long seed, int number) {
        return without.isEmpty()
                ? scenario
                : new SeededScenario("", scenario, seed)
                        .control(without, number)
                        .scenario();
    }
}
