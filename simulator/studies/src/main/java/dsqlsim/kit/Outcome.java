package dsqlsim.kit;

import dsqlsim.report.RunResult;

/**
 * The earlier name of {@link RunOutcome}. Programs that use this name still compile and link.
 *
 * @deprecated Use {@link RunOutcome}, which has the same assertions and more.
 */
@Deprecated
public abstract class Outcome {
    Outcome() {}

    /** See {@link RunOutcome#result()}. */
    public abstract RunResult result();

    /** See {@link RunOutcome#hasNoViolation()}. */
    public abstract Outcome hasNoViolation();

    /** See {@link RunOutcome#violates(String)}. */
    public abstract Outcome violates(String check);

    /** See {@link RunOutcome#meetsExpectations()}. */
    public abstract Outcome meetsExpectations();

    /** See {@link RunOutcome#hasCommitted(String, long)}. */
    public abstract Outcome hasCommitted(String workload, long least);

    /** Makes the compiler add {@code Outcome run()} to {@link Dsqlsim} as a bridge method, which callers compiled against this name need. */
    interface OutcomeSource {
        Outcome run();
    }
}
