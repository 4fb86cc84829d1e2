package dsqlsim.apptest;

import dsqlsim.apptest.RunChecks.FirstProblem;
import java.util.List;

/** The failure of a simulated run. Its message holds the history and the way to replay it. */
public final class AppFailure extends AssertionError {
    static final String ESCAPE = "escape";

    private static final long serialVersionUID = 1;

    /** Equal for failures with the same cause, so that shrinking does not wander to another bug. */
    final String kind;

    private final String problem;
    private final String replay;
    private final transient FaultPlan plan;
    private final transient List<String> history;

    /** The lines of the history that the message shows. */
    private final transient List<String> shown;

    AppFailure(FirstProblem problem, FaultPlan plan, List<String> history, List<String> shown, String replay) {
        super(
                problem.text() + "\n\nHistory, in simulated seconds:\n" + String.join("\n", shown) + "\n\n" + replay,
                problem.cause());
        kind = problem.kind();
        this.problem = problem.text();
        this.plan = plan;
        this.history = history;
        this.shown = shown;
        this.replay = replay;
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
        String option = " -D" + FaultPlan.REPLAY;
        return with(problem, replay.replace(option, " -D" + FaultPlan.SEED + "=" + seed + option));
    }

    AppFailure withNote(String note) {
        return with(problem + "\n" + note, replay);
    }

    private AppFailure with(String text, String advice) {
        return new AppFailure(new FirstProblem(kind, text, getCause()), plan, history, shown, advice);
    }
}
