package dsqlsim.explore;

import dsqlsim.render.summary.Summary;
import dsqlsim.report.RunResult;
import dsqlsim.report.SearchResult.SearchFinding;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** A user's system with generated faults. */
public interface GeneratedFailure {
    /** Returns the kind and the target. */
    String label();

    String text();

    /** Returns failures with fewer or milder faults. Continue from the first that fails: it assumes that the earlier ones passed. */
    List<GeneratedFailure> smaller();

    /** Returns a number that is lower for each smaller failure. */
    int size();

    /** Returns true if a pass proves nothing, because the system does not say whether its application is lost too. */
    boolean needsApplication(Scenario system);

    /** Simulates the failure with {@code --set} overrides, until its outcome is known. */
    FailureTry simulate(List<String> overrides);

    /** Returns a clear pass of the scale model; empty if {@code measure.estimate} is off, or the failure needs an exact run. */
    Optional<FailureTry> screened(List<String> overrides);

    /** Returns that pass, or else an exact run. The exact run starts with the length that its copy needed. */
    FailureTry attempt(List<String> overrides);

    /**
     * Explains a try that did not pass, which takes further runs. {@code command} gives the command that repeats a try, and
     * {@code progress} receives a phrase before each run.
     */
    SearchFinding explain(FailureTry tried, Function<FailureTry, String> command, Consumer<String> progress);

    /** Rewords the summary of one try for a search, which has other tries for the other objectives, and no file for this one. */
    static String inSearch(String summary) {
        return summary.replaceAll("\nwarning: The (general )?objective .*was not checked: the run has no fault.*", "")
                .replaceAll(" \\((explored|scenario)[.]yaml:\\d+:\\d+\\)", "")
                .replaceAll("Back (after [^;\n]+; then )", "Partly back $1");
    }

    /**
     * Returns the reasons, the headline, the findings and the warnings of a try. The command that repeats it prints the rest.
     *
     * @param withCause false if the downtime is not the problem
     */
    static List<String> brief(Summary summary, boolean withCause) {
        List<String> lines = new ArrayList<>(List.of(summary.headline()));
        (withCause ? summary.explanation() : summary.findings())
                .forEach(each -> lines.add(each.label() + ": " + each.text()));
        summary.warnings().forEach(each -> lines.add("warning: " + each));
        String text = String.join("\n", lines);
        return Stream.concat(
                        summary.reasons().stream().filter(each -> !text.contains(each)),
                        inSearch(text).lines())
                .toList();
    }

    /** The failures of one system. */
    interface SystemFailures {
        GeneratedFailure generate(long seed, int number);

        /** Returns the label of every target that an objective covers, including those of the kinds that were not chosen. */
        List<String> targets();
    }

    /**
     * One simulation.
     *
     * @param input the scenario that the engine was given
     * @param text the same, with the duration that the engine needed
     * @param verdict null if the try tested nothing: no fault had an effect, or the system carries no surge
     * @param cause a title that is equal for misses with one cause; null if the try did not fail
     * @param command the subcommand, with its options, that repeats this simulation from {@link #file}
     * @param screened true for a clear pass of the scale model
     */
    record FailureTry(
            String input,
            String text,
            RunResult result,
            Verdict verdict,
            String cause,
            String command,
            boolean screened) {

        /** Returns true if {@code run} makes the same simulation. */
        public boolean exact() {
            return command.equals("run");
        }

        public String file() {
            return exact() ? text : input;
        }
    }
}
