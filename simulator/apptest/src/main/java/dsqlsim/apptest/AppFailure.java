package dsqlsim.apptest;

import java.util.ArrayList;
import java.util.List;

/** The failure of a simulated run. Its message holds the history and the way to replay it. */
public final class AppFailure extends AssertionError {
    static final String ESCAPE = "escape";

    private static final long serialVersionUID = 1;
    private static final int FIRST_LINES = 20;
    private static final int LAST_LINES = 130;

    /** Equal for failures with the same cause, so that shrinking does not wander to another bug. */
    final String kind;

    private final String problem;
    /** The Maven command that selects the test, or null outside a test framework. */
    private final String command;

    private final transient FaultPlan plan;
    private final transient List<String> history;

    AppFailure(String kind, String problem, Throwable cause, FaultPlan plan, List<String> history, String command) {
        super(message(problem, plan, history, command), cause);
        this.kind = kind;
        this.problem = problem;
        this.plan = plan;
        this.history = history;
        this.command = command;
    }

    private static String message(String problem, FaultPlan plan, List<String> history, String command) {
        List<String> lines = new ArrayList<>(history);
        int omitted = lines.size() - FIRST_LINES - LAST_LINES;
        if (omitted > 1 && FaultPlan.replayed() == null) {
            lines.subList(FIRST_LINES, FIRST_LINES + omitted).clear();
            lines.add(FIRST_LINES, "... " + omitted + " more lines, which a replay prints");
        }
        String replay = command == null
                ? "new SimulatedApp(FaultPlan.parse(\"" + plan + "\"))"
                : command + " -D" + FaultPlan.REPLAY + "=" + plan;
        return problem + "\n\nHistory, in simulated seconds:\n" + String.join("\n", lines) + "\n\nReplay: " + replay;
    }

    /** The plan that reproduces the failure. */
    public FaultPlan plan() {
        return plan;
    }

    /** All statements, faults and true outcomes of the run, one per line. */
    public List<String> history() {
        return history;
    }

    boolean isEscape() {
        return kind.equals(ESCAPE);
    }

    /** Adds the seed from which jqwik generates a property's other inputs to the replay command. */
    AppFailure withInputSeed(String seed) {
        return new AppFailure(kind, problem, getCause(), plan, history, command + " -D" + FaultPlan.SEED + "=" + seed);
    }

    AppFailure withNote(String note) {
        return new AppFailure(kind, problem + "\n" + note, getCause(), plan, history, command);
    }
}
