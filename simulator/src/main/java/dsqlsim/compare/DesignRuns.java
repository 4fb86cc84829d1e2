package dsqlsim.compare;

import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.WorstCase;
import dsqlsim.run.Trial;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A design that was run.
 *
 * @param struck a part for each region that was struck, first as the scenario has it
 * @param worst of all of them
 */
record DesignRuns(Fit fit, List<Struck> struck, WorstCase worst) {
    /**
     * The runs in which one region was struck.
     *
     * @param result of replication 0, with the distributions of all
     * @param scalars of each replication, by name
     * @param faults RTO and RPO of every fault in every replication
     * @param idle faults that did nothing to the design
     */
    record Struck(
            StruckScenario strike,
            RunResult result,
            List<Map<String, Double>> scalars,
            List<FaultResult> faults,
            List<Trial.Idle> idle) {
        Struck {
            scalars = List.copyOf(scalars);
            idle = List.copyOf(idle);
        }
    }

    DesignRuns {
        struck = List.copyOf(struck);
    }

    String name() {
        return fit.architecture().name();
    }

    /** The runs that hurt the design most. */
    private Struck hardest() {
        return struck.stream()
                .filter(each -> Objects.equals(each.strike().region(), worst.struck()))
                .findFirst()
                .orElse(struck.get(0));
    }

    /** All of them, those that hurt it most at the front. */
    List<Struck> hardestFirst() {
        List<Struck> all = new ArrayList<>(struck);
        all.remove(hardest());
        all.add(0, hardest());
        return all;
    }

    /** Of the region whose loss hurts it most. */
    RunResult result() {
        return hardest().result();
    }

    /** Of the region whose loss hurts it most, by replication. */
    List<Map<String, Double>> scalars() {
        return hardest().scalars();
    }

    /** Returns the faults of every replication in which the worst region failed. */
    List<FaultResult> faults() {
        return hardest().faults();
    }

    /** The faults that did nothing to the design even there. */
    List<Trial.Idle> idle() {
        return hardest().idle();
    }

    /** The decisions of people that the scenario does not state. */
    List<String> decisions() {
        Set<String> decisions = new LinkedHashSet<>(); // distinct() finds no equals behind a flatMap in browsers.
        struck.forEach(each -> decisions.addAll(each.strike().notes()));
        return List.copyOf(decisions);
    }

    /** One result for each struck region. */
    List<RunResult> results() {
        return struck.stream().map(Struck::result).toList();
    }

    /** Returns the worst value of a metric over the replications; null if none has a value. */
    Double worstValue(String scalar, boolean lowerIsBetter) {
        return scalars().stream()
                .map(each -> each.get(scalar))
                .filter(Objects::nonNull)
                .reduce((one, other) -> lowerIsBetter == one > other ? one : other)
                .orElse(null);
    }
}
