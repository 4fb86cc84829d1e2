package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.text.Figures;
import java.util.List;
import java.util.Objects;

/**
 * One scenario run against several architectures: the file that {@code compare} and {@code decide} write, format 1.
 *
 * @param format the version of the file format
 * @param scenario the scenario that was compared
 * @param seed the seed of the comparison
 * @param version the version of dsqlsim
 * @param workloadFingerprint a hash of the offered load; null if it differed between architectures, which {@code warnings} explain
 * @param repeat replications of each architecture, paired by seed
 * @param worst the headline figures of each architecture, including those whose simulation failed
 * @param designs the architectures that ran, in the order of the cells of every row
 * @param leftOut the architectures that were not run
 * @param table one row per metric
 * @param promises the guarantees of each architecture, with their verdicts
 * @param warnings the warnings, as sentences
 * @param reproduce the command that repeats the comparison
 * @param results replication 0 of each architecture and failed region, with the scalars of all replications
 * @param differences the mean difference of each architecture from the first, per metric
 * @param objectives the objectives of the scenario; empty if it states none, and in older files
 * @param load offered transactions per second over all workloads; omitted unless all workloads are open loops
 * @param primary the scenario's own architecture, whose verdict sets the exit status; omitted for {@code decide}, and if it did not run
 */
@JsonPropertyOrder({
    "dsqlsim-comparison",
    "scenario",
    "seed",
    "repeat",
    "version",
    "workload-fingerprint",
    "objectives",
    "load",
    "primary",
    "worst",
    "designs",
    "left-out",
    "table",
    "promises",
    "differences",
    "warnings",
    "reproduce",
    "results"
})
public record Comparison(
        @JsonProperty(value = "dsqlsim-comparison", required = true)
        int format,

        @JsonProperty(required = true) ScenarioSource scenario,
        @JsonProperty(required = true) long seed,
        @JsonProperty(required = true) int repeat,
        @JsonProperty(required = true) String version,

        @JsonProperty("workload-fingerprint") @JsonInclude(JsonInclude.Include.ALWAYS)
        String workloadFingerprint,

        @JsonProperty(required = true) List<WorstCase> worst,
        @JsonProperty(required = true) List<ComparedDesign> designs,

        @JsonProperty(value = "left-out", required = true) List<LeftOut> leftOut,

        @JsonProperty(required = true) List<ComparisonRow> table,
        @JsonProperty(required = true) List<PromiseResult> promises,
        @JsonProperty(required = true) List<MetricDifference> differences,
        @JsonProperty(required = true) List<String> warnings,
        @JsonProperty(required = true) String reproduce,
        @JsonProperty(required = true) List<RunResult> results,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<StatedObjective> objectives,
        @JsonInclude(JsonInclude.Include.NON_NULL) Double load,
        @JsonInclude(JsonInclude.Include.NON_NULL) String primary) {
    /** The version of the file that this program writes. */
    public static final int FORMAT = 1;

    /** The path of the scenario that {@code decide} writes. */
    public static final String DECISION_PATH = "decision.yaml";

    public Comparison {
        worst = Frozen.list(worst);
        designs = Frozen.list(designs);
        leftOut = Frozen.list(leftOut);
        table = Frozen.list(table);
        promises = Frozen.list(promises);
        differences = Frozen.list(differences);
        warnings = Frozen.list(warnings);
        results = Frozen.list(results);
        objectives = Frozen.list(objectives);
    }

    /** Returns an empty builder. */
    public static ComparisonBuilder builder() {
        return new ComparisonBuilder();
    }

    /** Returns a builder that holds every component of this record. */
    public ComparisonBuilder toBuilder() {
        return new ComparisonBuilder(this);
    }

    /** Returns a copy in which no architecture is the scenario's own. */
    public Comparison withoutPrimary() {
        return toBuilder().primary(null).build();
    }

    /** Returns the label of the replications, such as {@code worst of 3 runs}. A verdict can add runs to {@link #worst}. */
    public String statistic() {
        return repeat == 1 ? "1 run" : "worst of " + Figures.count(repeat) + " runs";
    }

    /** Names the runs behind a figure that comes from {@link #results}. */
    public String firstRuns() {
        return repeat == 1 ? "run 1" : "runs 1 to " + Figures.count(repeat);
    }

    /** Returns the regions that failed in turn, in the order of the runs. */
    public List<String> failedRegions() {
        return results.stream()
                .map(each -> each.run().struck())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Returns the architectures that meet all objectives, the cheapest first. One that can overwrite the load's updates is last. */
    public List<WorstCase> passing() {
        return VerdictRules.passing(this);
    }

    /** Returns the passing architectures that can be the best choice. Only a single one is a recommendation. */
    public List<WorstCase> contenders() {
        List<WorstCase> passing = passing();
        return CostRange.contenders(
                passing.stream()
                        .filter(each -> SilentOverwrites.arePossible(this, each)
                                == SilentOverwrites.arePossible(this, passing.get(0)))
                        .toList(),
                this::costOf);
    }

    /** Returns the monthly cost of an architecture that ran. */
    public CostRange costOf(WorstCase design) {
        CostEstimate bill = runsOf(design).isEmpty() ? null : hardest(design).cost();
        return CostRange.of(bill == null ? null : bill.leastTotal(), design.costMonth());
    }

    /** The same with other rows of the headline. */
    public Comparison with(List<WorstCase> headline) {
        return toBuilder().worst(headline).build();
    }

    /** The same, by another command line that reproduces it. */
    public Comparison reproducedBy(String command) {
        List<RunResult> runs = results.stream()
                .map(each -> each.with(each.run().reproducedBy(command), each.verdict(), each.replications()))
                .toList();
        return toBuilder().reproduce(command).results(runs).build();
    }

    /** Returns the results of an architecture, one for each failed region. */
    public List<RunResult> runsOf(WorstCase design) {
        return results.stream()
                .filter(each -> each.run().architecture().equals(design.architecture()))
                .toList();
    }

    /** The result of a design with the region struck whose loss hurts it most; it must have run. */
    public RunResult hardest(WorstCase design) {
        List<RunResult> its = runsOf(design);
        return its.stream()
                .filter(each -> Objects.equals(each.run().struck(), design.struck()))
                .findFirst()
                .orElse(its.get(0));
    }

    /** The same of every design that ran, in their order. */
    public List<RunResult> hardest() {
        return worst.stream().filter(WorstCase::ran).map(this::hardest).toList();
    }

    /** True if the faults did nothing to a design, which therefore proves nothing. */
    public boolean isSpared(WorstCase design) {
        int faults = hardest(design).faults().size();
        return faults > 0
                && designs.stream()
                        .filter(each -> each.architecture().equals(design.architecture()))
                        .anyMatch(each -> each.meaningless().size() >= faults);
    }

    /** Returns true if {@code decide} wrote the scenario. */
    @JsonIgnore
    public boolean isDecision() {
        return DECISION_PATH.equals(scenario.path());
    }

    /**
     * An architecture that was not run.
     *
     * @param architecture the name of the architecture
     * @param reason the reason why it was not run
     */
    public record LeftOut(
            @JsonProperty(required = true) String architecture,
            @JsonProperty(required = true) String reason) {}

    /**
     * An architecture in a comparison.
     *
     * @param architecture the name of the architecture
     * @param adaptations the changes to the scenario that it needed, a sentence each
     * @param meaningless the faults that do not apply to it, or hit none of its nodes
     * @param description the architecture in one line; null in older files
     * @param operator those of the adaptations that are steps of an operator, whose time every RTO includes
     * @param duplicates the most transactions that took effect twice in one run, at the real load; left out if 0, and up to 0.12.0
     */
    public record ComparedDesign(
            @JsonProperty(required = true) String architecture,
            @JsonProperty(required = true) List<String> adaptations,
            @JsonProperty(required = true) List<Meaningless> meaningless,
            @JsonInclude(JsonInclude.Include.NON_NULL) String description,
            List<String> operator,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) long duplicates) {

        /**
         * A fault that has no effect on an architecture.
         *
         * @param fault the id of the fault
         * @param reason the reason why it has no effect
         */
        public record Meaningless(
                @JsonProperty(required = true) String fault,
                @JsonProperty(required = true) String reason) {}

        public ComparedDesign {
            adaptations = Frozen.list(adaptations);
            meaningless = Frozen.list(meaningless);
            operator = Frozen.list(operator);
        }
    }

    /**
     * One metric on all architectures.
     *
     * @param name the metric as expectations name it, such as {@code rto(us-east-1, write)}
     * @param title the name of the metric in the report
     * @param unit {@code s}, {@code share}, {@code count}, {@code 1/s} or {@code USD}
     * @param better the direction of an improvement: {@code lower} or {@code higher}
     * @param cells one value for each architecture, in order
     * @param why where the differences come from, in a sentence made from the runs' own parts and counts
     * @param basis the runs behind the cells; omitted if they are the runs behind {@code worst}, and in older files
     */
    public record ComparisonRow(
            @JsonProperty(required = true) String name,
            @JsonProperty(required = true) String title,
            @JsonProperty(required = true) String unit,
            @JsonProperty(required = true) String better,
            @JsonProperty(required = true) List<Cell> cells,
            @JsonProperty(required = true) String why,
            @JsonInclude(JsonInclude.Include.NON_NULL) String basis) {
        /**
         * The value of one metric on one architecture.
         *
         * @param value the number; null when there is none
         * @param text the value as text: the figure, a dash, or words such as {@code not recovered}
         * @param best true if no architecture has a better value, and some have a worse one
         */
        public record Cell(
                @JsonProperty(required = true) Double value,
                @JsonProperty(required = true) String text,
                @JsonProperty(required = true) boolean best) {}

        public ComparisonRow {
            cells = Frozen.list(cells);
        }
    }

    /**
     * A guarantee, or a property that an architecture does not guarantee, beside the result.
     *
     * @param architecture the name of the architecture
     * @param promise a safety check's id, {@code no lost updates}, or {@code rpo} or {@code rto} after a type of disruption:
     *     {@code rpo after zone}
     * @param bound the guaranteed limit in seconds; null for a safety check, and without a guarantee
     * @param verdict the verdict on the guarantee
     * @param found the result in a few words
     * @param source the source of the guarantee; empty without one
     * @param noViolation true for a safety check that observed no anomaly
     */
    public record PromiseResult(
            @JsonProperty(required = true) String architecture,
            @JsonProperty(required = true) String promise,
            @JsonProperty(required = true) Double bound,
            @JsonProperty(required = true) PromiseVerdict verdict,
            @JsonProperty(required = true) String found,
            @JsonProperty(required = true) String source,

            @JsonProperty("no-violation") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean noViolation) {}

    /** The verdicts on something that a design promises, or does not. */
    public enum PromiseVerdict {
        @JsonProperty("holds")
        HOLDS,
        @JsonProperty("violated")
        VIOLATED,
        /** The check could not tell. */
        @JsonProperty("unknown")
        UNKNOWN,
        /** The finding is a number and no failure. */
        @JsonProperty("not-promised")
        NOT_PROMISED;

        /** As tables write it. */
        public String label() {
            return this == NOT_PROMISED ? "not guaranteed" : name();
        }
    }
}
