package dsqlsim.assess.matrix;

import dsqlsim.evidence.CaseRun;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.Verdict;

/** A run of an assessment, or a target that one run stands for. */
public sealed interface AssessedRun extends CaseRun permits TargetTrial, TargetTrial.TargetRun {
    CellMeasurement measured();

    @Override
    default RunSample sample() {
        return measured().sample();
    }

    @Override
    default FailureHarm harm() {
        return measured().harm();
    }

    @Override
    default Verdict verdict() {
        return measured().verdict();
    }

    @Override
    default Verdict rpoVerdict() {
        return measured().rpoVerdict();
    }
}
