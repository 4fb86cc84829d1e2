package dsqlsim.kit;

import dsqlsim.architecture.Architecture;
import dsqlsim.explore.Budget;
import dsqlsim.explore.Exploration;
import dsqlsim.report.RunResult;
import dsqlsim.run.Experiment;
import dsqlsim.run.Options;
import dsqlsim.run.Repetition;
import dsqlsim.run.Trial;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Library;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A scenario that is ready to run. Instances are immutable: each method returns a changed copy, so tests can share a common base.
 *
 * <pre>
 * Dsqlsim.scenario("region-loss").set("membership.detect", "1s").seed(7).run().hasNoViolation();
 * </pre>
 */
@SuppressWarnings("deprecation") // OutcomeSource keeps callers of the first release linking.
public final class Dsqlsim implements Outcome.OutcomeSource {
    private final Library.Text text;
    private final List<String> overrides;

    private Dsqlsim(Library.Text text, List<String> overrides) {
        this.text = text;
        this.overrides = List.copyOf(overrides);
    }

    /** Loads a bundled scenario by name, or a scenario file by path. */
    public static Dsqlsim scenario(String nameOrPath) {
        try {
            return new Dsqlsim(Library.open(nameOrPath), List.of());
        } catch (InvalidScenario e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Loads a scenario from YAML text. */
    public static Dsqlsim yaml(String text) {
        return new Dsqlsim(new Library.Text("scenario.yaml", text), List.of());
    }

    /** Returns the scenario that {@code dsqlsim explore --budget survivable} generates for a seed and a run number. */
    public static Dsqlsim drawn(long seed, int number) {
        return yaml(Exploration.drawn(seed, number, Budget.SURVIVABLE));
    }

    /** Overrides a scenario value or a model parameter, as {@code --set path=value} does. */
    public Dsqlsim set(String path, String value) {
        List<String> more = new ArrayList<>(overrides);
        more.add(path + "=" + value);
        return new Dsqlsim(text, more);
    }

    /** Adds one more fault, written as in the file: {@code {at: 5s, for: 1s, crash: {role: journal}}}. */
    public Dsqlsim with(String fault) {
        return new Dsqlsim(new Library.Text(text.path(), FaultText.added(text.content(), fault)), overrides);
    }

    /** Sets the seed for all randomness. */
    public Dsqlsim seed(long seed) {
        return set("seed", String.valueOf(seed));
    }

    /** Runs the scenario. An invalid scenario throws an {@link IllegalArgumentException} that lists every error with its location. */
    @Override
    public RunOutcome run() {
        Scenario scenario;
        try {
            scenario = ScenarioReader.read(text.path(), text.content(), overrides);
        } catch (InvalidScenario e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return new RunOutcome(run(scenario, scenario.topology().design()));
    }

    /** With all its replications, as the command line does. */
    private static RunResult run(Scenario scenario, Architecture architecture) {
        if (scenario.repeat() <= 1) {
            return Experiment.run(scenario, architecture, scenario.seed(), Options.STANDARD);
        }
        IntFunction<Trial> trial = number ->
                Experiment.trial(scenario, architecture, Experiment.seedOf(scenario.seed(), number), Options.STANDARD);
        try {
            return new Repetition(scenario.repeat(), trial, null)
                    .run(Runtime.getRuntime().availableProcessors());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted before the run was over", e);
        }
    }

    /** Returns the scenario text, followed by each override as a comment. */
    @Override
    public String toString() {
        StringBuilder whole = new StringBuilder(text.content());
        overrides.forEach(each -> whole.append("# --set ").append(each).append('\n'));
        return whole.toString();
    }

    /** Adds a fault to a scenario's text. */
    static final class FaultText {
        private static final Pattern BLOCK = Pattern.compile("(?m)^faults:[ \\t]*(#.*)?\\R([ \\t]*)(?=-)");

        private FaultText() {}

        static String added(String text, String fault) {
            Matcher block = BLOCK.matcher(text);
            if (block.find()) {
                String element = block.group(2) + "- " + fault + "\n";
                int first = block.end() - block.group(2).length();
                return text.substring(0, first) + element + text.substring(first);
            }
            String line = text.endsWith("\n") ? "" : "\n";
            return text + line + "faults:\n  - " + fault + "\n";
        }
    }
}
