package dsqlsim.evidence;

import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.Verdict;
import dsqlsim.run.scale.RunFidelity;
import org.jspecify.annotations.Nullable;

/** One run of a failure, as {@link CaseEvidence} counts and ranks it. Each command adds the details that only it needs. */
public interface CaseRun {
    /** Returns the part that a verdict over several runs counts. */
    RunSample sample();

    FailureHarm harm();

    /** Returns the form of the system that was simulated. */
    RunFidelity fidelity();

    /** Returns null without an RPO objective. */
    @Nullable
    Verdict rpoVerdict();

    /** Returns null if no objective applies. */
    default @Nullable Verdict verdict() {
        return sample().verdict();
    }
}
