package dsqlsim.assess.internal;

import dsqlsim.report.AssessmentResult.MatrixCell;

/** A receiver of an assessment's results as they arrive. Calls come from any thread, but never two at a time. */
public interface AssessmentListener {
    /** Reports the estimated share of the work that is done, and the current stage in a few words. The share never falls. */
    default void progress(double share, String stage) {}

    /** Reports a finished cell and the text of its scenario. Cells arrive in the order of the result. */
    default void cell(MatrixCell cell, String scenario) {}

    /** Reports the result of a stage that another one follows. */
    default void stageEnded(AssessmentFiles files) {}
}
