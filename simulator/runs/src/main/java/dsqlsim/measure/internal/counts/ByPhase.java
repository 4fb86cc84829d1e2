package dsqlsim.measure.internal.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** One accumulator for each phase, created on first use. That of a settled phase is the sum of its slices. */
public final class ByPhase<T> {
    private final List<T> values = new ArrayList<>();
    private final Supplier<T> empty;
    private final BiConsumer<T, T> addition;

    /** {@code addition} adds its second argument to its first. */
    public ByPhase(Phases phases, Supplier<T> empty, BiConsumer<T, T> addition) {
        this.empty = empty;
        this.addition = addition;
        phases.register(this);
    }

    /** Returns an array of counters for each phase. */
    static ByPhase<long[]> counters(Phases phases, int length) {
        return new ByPhase<>(phases, () -> new long[length], (sum, part) -> {
            for (int i = 0; i < length; i++) {
                sum[i] += part[i];
            }
        });
    }

    public T get(int phase) {
        while (values.size() <= phase) {
            values.add(null);
        }
        T value = values.get(phase);
        if (value == null) {
            value = empty.get();
            values.set(phase, value);
        }
        return value;
    }

    void clear(int phase) {
        if (phase < values.size()) {
            values.set(phase, null);
        }
    }

    void add(int phase, int slice) {
        addition.accept(get(phase), get(slice));
    }
}
