package dsqlsim.evidence;

import dsqlsim.parallel.Tasks;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes each run of a study once, however many threads ask for it. It is also the only way from a command to {@link FailureRun} and
 * {@link FidelityLadder}. The browser build reaches this class, so files and workers are in {@link CaseStore}.
 *
 * @param <C> the inputs of a run; equal inputs give equal runs
 * @param <D> what the command keeps of a run
 */
public final class CaseRunner<C, D> {
    private final Function<C, D> source;

    /** No result depends on the order of the entries. */
    private final Map<C, SharedRun> runs = new LinkedHashMap<>();

    private int finished;

    /** A run has its own lock, so that it blocks only the threads that ask for it. */
    private final class SharedRun {
        private volatile @Nullable D made;

        synchronized D of(C inputs) {
            if (made == null) {
                made = source.apply(inputs);
                synchronized (runs) {
                    finished++;
                }
            }
            return made;
        }
    }

    /** {@code source} makes one run, or finds it in a store. */
    public CaseRunner(Function<C, D> source) {
        this.source = source;
    }

    /** Simulates a scenario until the outcome of its failure is known. The options apply to the first try. */
    public static FailureOutcome simulate(Scenario scenario, long seed, Options options, RunRequest request) {
        return new FailureRun(scenario, seed, options, request).simulate();
    }

    /** Makes runs until a ladder has its verdict. */
    public static <R extends CaseRun> CaseEvidence<R> test(
            FidelityLadder ladder, Tasks tasks, Function<RunRequest, R> execute) {
        return test(ladder, tasks, execute, UnaryOperator.identity());
    }

    /**
     * Does the same for a command that reuses its earlier runs.
     *
     * @param raise raises a request to the form of an earlier run with its seed. {@code execute} must keep the form that it is given.
     */
    public static <R extends CaseRun> CaseEvidence<R> test(
            FidelityLadder ladder, Tasks tasks, Function<RunRequest, R> execute, UnaryOperator<RunRequest> raise) {
        return CaseEvidence.of(ladder.run(tasks, execute, CaseRun::sample, raise));
    }

    /** Returns a run, and makes it on the first request. */
    public D run(C inputs) {
        SharedRun shared;
        synchronized (runs) {
            shared = runs.computeIfAbsent(inputs, _ -> new SharedRun());
        }
        return shared.of(inputs);
    }

    /** Returns the number of finished runs. */
    public int finished() {
        synchronized (runs) {
            return finished;
        }
    }

    /** Returns the inputs of a run that this object has returned. */
    @SuppressWarnings("ReferenceEquality") // Different inputs can give equal runs.
    public Optional<C> inputsOf(D run) {
        synchronized (runs) {
            return runs.entrySet().stream()
                    .filter(each -> each.getValue().made == run)
                    .map(Map.Entry::getKey)
                    .findFirst();
        }
    }
}
