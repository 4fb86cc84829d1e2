package dsqlsim.assess.internal;

import dsqlsim.report.AssessmentResult.MatrixCell;

/** Estimates the progress of an assessment. The number of runs is unknown in advance, so each stage approaches its end gradually. */
final class AssessmentProgress {
    private final AssessmentListener listener;
    private String stage = "";
    private double stageStart;
    private double stageEnd;
    private double expectedRuns;
    private int runs;

    AssessmentProgress(AssessmentListener listener) {
        this.listener = listener;
    }

    /** Begins a stage that ends at the share {@code end} of all work. */
    synchronized void begin(String name, double end, double expected) {
        stage = name;
        stageStart = stageEnd;
        stageEnd = end;
        expectedRuns = Math.max(1, expected);
        runs = 0;
        listener.progress(stageStart, stage);
    }

    synchronized void runEnded() {
        runs++;
        double share = runs <= expectedRuns ? 0.8 * runs / expectedRuns : 1 - 0.2 * expectedRuns / runs;
        listener.progress(stageStart + share * (stageEnd - stageStart), stage);
    }

    synchronized void stageEnded(AssessmentFiles files) {
        listener.stageEnded(files);
    }

    synchronized void cell(MatrixCell cell, String scenario) {
        listener.cell(cell, scenario);
    }
}
