package dsqlsim.measure.internal;

import dsqlsim.measure.Recorder;
import java.util.List;
import java.util.Set;

/** Repeats a run with the same seed and plan, but without some of its faults. */
public interface ControlRunner {
    /**
     * Runs without faults and operations, given by their indices in the plan, and without the operators' responses to them.
     *
     * @return the finished recorder; null if one of them cannot be left out
     */
    Recorder without(Set<Integer> omitted);

    /**
     * Runs without any fault until a time. The recorder is told that one fault is injected, so that it judges the same requests.
     *
     * @return the finished recorder; null if a fault cannot be left out
     */
    Recorder placebo(int fault, long atNanos, long untilNanos);

    /** Returns a value that is equal for all calls of {@link #placebo} that give the same run; null if the run is not shared. */
    List<Object> placeboInputs(int fault, long atNanos, long untilNanos);
}
