package dsqlsim.run.play;

import dsqlsim.report.Confirmation;

/**
 * The seeds of the runs that are judged together. Random faults that spare one of these runs are tested by the others.
 *
 * @param first the seed from which those of the replications are derived
 * @param known false if the caller chooses the other seeds, so that these only represent them
 * @param ofStudy true if a study chooses the seeds. Doubts about chance do not apply to its runs.
 * @param confirmed true if a confirmation follows. The run then reads its limits, and has no doubt about chance.
 */
public record SeedSeries(long first, int count, boolean known, boolean ofStudy, boolean confirmed) {
    /** Represents the seeds of a property test. */
    public static final SeedSeries OF_CALLER = new SeedSeries(0, 10, false, false, false);

    /** Represents the seeds of a study, which samples chance itself. */
    public static final SeedSeries OF_STUDY = new SeedSeries(0, 20, false, true, false);

    /** Returns the seeds of a run that the user repeats. */
    public static SeedSeries repeated(long first, int count) {
        return new SeedSeries(first, count, true, false, false);
    }

    /** Returns the seed of one of these runs. */
    public long seed(int replication) {
        return Experiment.seedOf(first, replication);
    }

    /** Returns this series as one that a confirmation follows. */
    public SeedSeries confirming() {
        return new SeedSeries(first, count, known, ofStudy, true);
    }

    /** Returns the number of runs that judge a limit on harm, including those of a confirmation. */
    public int judgedRuns() {
        return confirmed ? Math.max(count, Confirmation.ENOUGH_RUNS) : count;
    }
}
