package dsqlsim.assess.internal;

import java.util.List;

/**
 * The runs of one target on one system.
 *
 * @param run the worst of them
 * @param replication its number
 * @param measured its measurement
 * @param met the number of runs that passed
 */
record TargetTrial(
        SystemFile system,
        FailureRow row,
        FailureTarget target,
        CellRun run,
        int replication,
        CellMeasurement measured,
        int runs,
        int met) {

    /** Returns the most harmful of some trials, and the first of equally harmful ones. */
    static TargetTrial worst(List<TargetTrial> trials) {
        TargetTrial worst = trials.get(0);
        for (TargetTrial each : trials) {
            if (CellMeasurement.byHarm().compare(each.measured, worst.measured) > 0) {
                worst = each;
            }
        }
        return worst;
    }

    boolean passes() {
        return measured.passes();
    }

    /** Returns the scenario of the worst run. */
    String scenarioText() {
        return run.textOf(measured, "What happens in this failure? " + row.name() + ", " + target.label() + ".");
    }
}
