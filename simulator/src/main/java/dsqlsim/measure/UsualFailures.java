package dsqlsim.measure;

import static dsqlsim.measure.OutageRules.RULES;

import dsqlsim.measure.Baseline.LatencyLimits;
import dsqlsim.measure.internal.NormalRun;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The usual failures of a system. The few seconds before a fault give another share with every seed, and would decide verdicts by chance.
 * All runs of a system that has such failures are therefore judged by one longer run without faults.
 */
final class UsualFailures {
    private static final int REMEMBERED_SYSTEMS = 32;

    /** A run with so many requests before its first fault needs no other. */
    private static final int ENOUGH_REQUESTS = 5_000;

    /** The baseline of each series, by the inputs of the run. */
    private static final Map<List<Object>, List<Baseline>> MEASURED = new LinkedHashMap<>();

    /** Null if the system has no such run. */
    private final NormalRun run;

    private List<Baseline> baselines;

    UsualFailures(NormalRun run) {
        this.run = run;
    }

    /** Returns the requests that describe a series without faults, as far as that is known at the first fault. */
    Sample of(SeriesId series, Sample own, LatencyLimits limits) {
        boolean failing = own.unserved() > 1 && own.share() > RULES.reportedShare();
        return failing && run != null && run.forAllSeeds() ? measured(series, own, limits) : own;
    }

    /** Returns those of the long run. A run keeps its own if the system gets worse only later, because later failures must not excuse an outage. */
    Sample measured(SeriesId series, Sample own, LatencyLimits limits) {
        if (run == null || own.requests() >= ENOUGH_REQUESTS || own.mostlyUnserved() || !series.carriesTransactions()) {
            return own;
        }
        Sample usual = baselines().get(series.index()).sample(limits);
        // Conflicts fail requests in groups, so a sample holds fewer independent observations than requests.
        Sample independent = new Sample(own.requests() / 2, own.unserved() / 2);
        return usual.differsFrom(independent) || usual.requests() <= own.requests() ? own : usual;
    }

    /** Returns the baseline from which the usual requests of a series were taken. */
    Baseline source(SeriesId series, Baseline own, Sample usual, LatencyLimits limits) {
        Baseline longer = baselines == null ? own : baselines.get(series.index());
        return longer.sample(limits).equals(usual) ? longer : own;
    }

    private List<Baseline> baselines() {
        if (baselines == null) {
            synchronized (MEASURED) {
                baselines = MEASURED.get(run.inputs());
            }
        }
        if (baselines == null) {
            baselines = run.simulate().get().baselines();
            synchronized (MEASURED) {
                MEASURED.put(run.inputs(), baselines);
                if (MEASURED.size() > REMEMBERED_SYSTEMS) {
                    MEASURED.remove(MEASURED.keySet().iterator().next());
                }
            }
        }
        return baselines;
    }
}
