package dsqlsim.cli;

import dsqlsim.cli.Terminal.Progress;
import dsqlsim.confirm.SeedTest;
import dsqlsim.diff.ComparisonBasis;
import dsqlsim.diff.ComparisonBasis.GivenRuns;
import dsqlsim.diff.ComparisonBasis.PairedRuns;
import dsqlsim.diff.ComparisonBasis.SameScenario;
import dsqlsim.diff.PairedSeeds;
import dsqlsim.parallel.Parallel;
import dsqlsim.report.RunResult;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.WarningKind;
import java.io.PrintWriter;
import java.io.Writer;

/** Finds the basis on which two results are compared. It runs the scenarios that they contain, if these differ. */
record ResultPairing(GoverningOptions governing, Options options, int threads, boolean quiet) {

    /** Returns the basis without a run. */
    ComparisonBasis stored(RunResult a, RunResult b) {
        StoredScenario first = StoredScenario.of(a, governing).orElse(null);
        StoredScenario second = StoredScenario.of(b, governing).orElse(null);
        boolean same = first != null && second != null && !second.scenario().oneRun() && first.isEqualTo(second);
        return same && !contradicts(a, b) ? new SameScenario() : new GivenRuns();
    }

    /**
     * Returns the basis, with paired runs where they are needed. Their seeds derive from that of {@code a}.
     *
     * @param given the scenario that the command has read. It gives the budget, and may state {@code repeat: 1}.
     */
    ComparisonBasis simulated(RunResult a, RunResult b, Scenario given) throws InterruptedException {
        StoredScenario first = StoredScenario.of(a, governing).orElse(null);
        StoredScenario second = StoredScenario.of(b, governing).orElse(null);
        long seed = a.run().seed();
        boolean paired = seed == b.run().seed()
                && Math.min(a.replications().count(), b.replications().count()) >= PairedSeeds.PAIRS;
        if (first == null || second == null || given.oneRun() || first.isEqualTo(second) || paired) {
            return stored(a, b);
        }
        PairedSeeds seeds = new PairedSeeds(
                pair -> first.replication(seed, pair),
                pair -> second.replication(seed, pair),
                seed,
                SeedTest.budget(given),
                options);
        PairedRuns runs = counted(given.name(), progress -> seeds.run(a, b, Parallel.on(threads), progress));
        if (contradicts(a, runs.a()) || contradicts(b, runs.b())) {
            Output.warn(
                    governing.spec,
                    WarningKind.UNEQUAL_RUNS,
                    "The scenario in the stored result does not reproduce that result, so no further seed is compared."
                            + " Record the result again");
            return new GivenRuns();
        }
        return runs;
    }

    /** Returns true if two results cannot come from one scenario, because one seed gave different runs. */
    private static boolean contradicts(RunResult one, RunResult other) {
        return one.run().seed() == other.run().seed()
                && !one.run().fingerprint().equals(other.run().fingerprint());
    }

    /** Work that makes paired runs. */
    interface PairedWork<T> {
        T run(Progress progress) throws InterruptedException;
    }

    /** Announces the paired runs on standard error, and counts their seeds there. */
    <T> T counted(String name, PairedWork<T> work) throws InterruptedException {
        PrintWriter err = quiet
                ? new PrintWriter(Writer.nullWriter())
                : governing.spec.commandLine().getErr();
        String shown = Terminal.safe(name);
        err.println(shown + ": the scenarios differ, so both run with " + PairedSeeds.PAIRS + " seeds");
        err.flush();
        Progress progress = new Progress(err, shown + ", paired seeds", System::nanoTime, Terminal.isWatched());
        try {
            return work.run(progress.counting(PairedSeeds.PAIRS));
        } finally {
            progress.close();
        }
    }
}
