package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.vocabulary.Warning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a run. Times are in seconds, shares are 0 to 1, and a figure without a sample is null. Nothing here depends on the
 * machine. With replications, only {@link #replications} and the verdicts cover all runs. Readers should ignore unknown keys.
 *
 * @param format the version of the file format
 * @param scenario the scenario and its inputs
 * @param run the identity of the run, and the command that reproduces it
 * @param verdict {@code met} for PASS or without an objective, {@code missed} for FAIL or UNKNOWN, and {@code violated} if a
 *     guaranteed safety check failed unexpectedly
 * @param metrics every metric, by the name that expectations give it. An unknown RTO is absent. An outage without an end or an
 *     unbounded RPO is null.
 * @param workloads the transactions, attempts, errors, availability and latency of each workload
 * @param regions the figures of each client region
 * @param waits waits inside the database by name: {@code read-wait}, {@code lock-wait}, {@code commit-wait}, {@code quorum-wait}, {@code replication-lag}
 * @param incidents the counts of anomalies that no client was told about, such as {@code lost-updates}; empty in a drill, and in older
 *     files
 * @param hotKeys the keys with the most aborts, and then with the most commits; at most 20. A listed key can have no abort
 * @param phases the clients' figures for {@code before}, each fault, its {@code recovery}, and {@code after}. Phases may overlap.
 * @param faults the RTO, the RPO and the verdict of each fault
 * @param failoverGaps every change of a leader, in the order of time
 * @param events elections, evictions, reroutes, alarms, operations and faults, in the order of time
 * @param safety the verdict and the evidence of each safety check
 * @param expectations the verdict and the value of each expectation
 * @param limits each half of an objective and each expectation, with what it limits; left out up to 0.14.0
 * @param timeline the time series, the latency heat maps and the changes of the topology
 * @param assumptions the model parameters that the run used or the scenario set
 * @param replications the distributions over the runs of {@code repeat}, and the worst outage of each fault
 * @param twin the difference from the control run of {@code --without}; left out otherwise
 * @param warnings the texts of all assumptions, observations and doubts
 * @param contention aborts by transaction, table, row and winner; null (and left out) in files of older versions
 * @param scaling the size of a DSQL cluster over time; null (and left out) for other architectures and in files of older versions
 * @param cost the monthly cost by item; left out if it cannot be estimated
 * @param doubts the reasons why a pass of replication 0 may be wrong; each is also among the warnings. Left out if there is none.
 * @param baseline the answer of {@code --baseline}, which {@code verdict} does not include; null (and left out) without that option
 * @param confirmation the test of the pass with further seeds; left out if none was needed, and up to 0.13.0
 * @param cases the deciding case of each judged limit; left out inside a study, and up to 0.14.0
 * @param decidingRun the run that the first screen shows: the worst stated run of several, or a further seed that did not pass; left out
 *     if that is the only stated run, and up to 0.14.0
 */
@JsonPropertyOrder({
    "dsqlsim-result",
    "scenario",
    "run",
    "verdict",
    "baseline",
    "confirmation",
    "metrics",
    "workloads",
    "regions",
    "waits",
    "incidents",
    "hot-keys",
    "contention",
    "scaling",
    "phases",
    "faults",
    "failover-gaps",
    "events",
    "safety",
    "expectations",
    "limits",
    "cases",
    "timeline",
    "cost",
    "assumptions",
    "replications",
    "twin",
    "doubts",
    "warnings",
    "deciding-run"
})
public record RunResult(
        @JsonProperty(value = "dsqlsim-result", required = true)
        int format,

        @JsonProperty(required = true) ScenarioSource scenario,
        @JsonProperty(required = true) RunSummary run,
        @JsonProperty(required = true) RunVerdict verdict,
        Map<String, Double> metrics,
        @JsonProperty(required = true) List<WorkloadResult> workloads,
        @JsonProperty(required = true) List<RegionResult> regions,
        Map<String, LatencyStats> waits,
        Map<String, Long> incidents,
        @JsonProperty("hot-keys") List<HotKey> hotKeys,
        @JsonProperty(required = true) List<PhaseResult> phases,
        @JsonProperty(required = true) List<FaultResult> faults,
        @JsonProperty("failover-gaps") List<FailoverGap> failoverGaps,
        @JsonProperty(required = true) List<SystemEvent> events,
        @JsonProperty(required = true) List<SafetyResult> safety,
        @JsonProperty(required = true) List<ExpectationResult> expectations,
        @JsonProperty(required = true) Timeline timeline,
        @JsonInclude(JsonInclude.Include.NON_NULL) CostEstimate cost,
        @JsonProperty(required = true) List<AssumptionUse> assumptions,
        @JsonProperty(required = true) Replications replications,
        @JsonInclude(JsonInclude.Include.NON_NULL) Diff twin,
        @JsonProperty(required = true) List<String> warnings,
        @JsonInclude(JsonInclude.Include.NON_NULL) Contention contention,
        @JsonInclude(JsonInclude.Include.NON_NULL) ScalingResult scaling,
        @JsonInclude(JsonInclude.Include.NON_NULL) BaselineOutcome baseline,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RunDoubt> doubts,
        @JsonInclude(JsonInclude.Include.NON_NULL) Confirmation confirmation,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LimitResult> limits,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LimitCase> cases,

        @JsonProperty("deciding-run") @JsonInclude(JsonInclude.Include.NON_NULL)
        RunResult decidingRun) {
    /** The version of the result file that this program writes. */
    public static final int FORMAT = 1;

    public RunResult {
        metrics = Frozen.map(metrics);
        workloads = Frozen.list(workloads);
        regions = Frozen.list(regions);
        waits = Frozen.map(waits);
        incidents = Frozen.map(incidents);
        hotKeys = Frozen.list(hotKeys);
        phases = Frozen.list(phases);
        faults = Frozen.list(faults);
        failoverGaps = Frozen.list(failoverGaps);
        events = Frozen.list(events);
        safety = Frozen.list(safety);
        expectations = Frozen.list(expectations);
        assumptions = Frozen.list(assumptions);
        warnings = Frozen.list(warnings);
        doubts = Frozen.list(doubts);
        limits = Frozen.list(limits);
        cases = Frozen.list(cases);
    }

    /** Returns an empty builder. */
    public static RunResultBuilder builder() {
        return new RunResultBuilder();
    }

    /** Returns the answer of {@code run --baseline}; empty if the run had no baseline. */
    public Optional<BaselineAnswer> baselineAnswer() {
        return Optional.ofNullable(baseline).map(BaselineOutcome::answer);
    }

    /** Returns the verdict on a limit; null if the result does not judge it. */
    public Verdict verdictOn(StatedLimit limit) {
        return limits.stream()
                .filter(each -> each.limit().equals(limit))
                .findFirst()
                .map(LimitResult::verdict)
                .orElseGet(() -> limit.verdictIn(expectations, new OccurredFaults(faults), workloads));
    }

    /** Returns the run that the first screen shows. */
    public RunResult shownRun() {
        return decidingRun == null ? this : decidingRun;
    }

    /** Returns the command that shows the verdict in one run: that of the worst seed after a failed confirmation. */
    public String again() {
        return confirmation == null || confirmation.worst() == null
                ? run.reproduce()
                : withSeed(confirmation.worst().seed()) + confirmation.worst().durationOption();
    }

    /** Returns the command that repeats only the run of the first screen. */
    public String shownRunCommand() {
        String command = decidingRun == null || (confirmation != null && confirmation.worst() != null)
                ? again()
                : withSeed(decidingRun.run.seed());
        return command + (replications.count() > 1 ? " --repeat 1" : "");
    }

    private String withSeed(long other) {
        String command = run.reproduce();
        String seed = "--seed " + run.seed();
        int at = command.lastIndexOf(seed);
        return at < 0 ? command : command.substring(0, at) + "--seed " + other + command.substring(at + seed.length());
    }

    /** Returns a builder that holds every component of this record. */
    public RunResultBuilder toBuilder() {
        return new RunResultBuilder(this);
    }

    /** The same run, with these parts in place of its own. */
    public RunResult with(RunSummary summary, RunVerdict verdict, Replications replications) {
        return toBuilder()
                .run(summary)
                .verdict(verdict)
                .replications(replications)
                .build();
    }

    /** Returns this result with further warnings after its own. */
    public RunResult withWarnings(List<Warning> further) {
        return toBuilder().addWarnings(further).build();
    }

    /** The metrics of each replication whose values are listed. */
    public List<Map<String, Double>> metricsByReplication() {
        if (replications.scalars().isEmpty()) {
            return List.of(metrics.isEmpty() ? DerivedMetrics.of(this) : metrics);
        }
        List<Map<String, Double>> all = new ArrayList<>();
        for (int r = 0; r < Math.min(replications.count(), Replications.SAMPLES_MAX); r++) {
            Map<String, Double> one = new LinkedHashMap<>();
            for (Replications.Scalar each : replications.scalars()) {
                one.put(each.name(), each.values().get(r));
            }
            all.add(one);
        }
        return all;
    }

    /** Acknowledged writes that others replaced who had not seen them: gone, and nobody was told. */
    public long overwritten() {
        return incidents.getOrDefault("lost-updates", 0L);
    }

    /** The same run with other words on its faults. */
    public RunResult with(List<FaultResult> others) {
        return judged(expectations, others);
    }

    /** The same run with other verdicts on what was asked of it. */
    public RunResult judged(List<ExpectationResult> expected, List<FaultResult> others) {
        return judged(expected, others, safety);
    }

    /** The same run with other verdicts on what was asked of it, and on its safety. */
    public RunResult judged(List<ExpectationResult> expected, List<FaultResult> others, List<SafetyResult> checks) {
        return toBuilder().faults(others).safety(checks).expectations(expected).build();
    }

    /** The same run with its twin beside it. */
    public RunResult besideTwin(Diff other) {
        return toBuilder().twin(other).build();
    }

    /** The verdict on a whole run. */
    public enum RunVerdict {
        /** Every expectation and objective is met and no promised safety check is violated. */
        @JsonProperty("met")
        MET,
        /** An expectation or objective is missed or unknown. */
        @JsonProperty("missed")
        MISSED,
        /** A safety check that was promised is violated, and the scenario did not expect it. */
        @JsonProperty("violated")
        VIOLATED
    }

    /**
     * The scenario that was run.
     *
     * @param name the name of the scenario
     * @param question the question that the scenario answers
     * @param sha256 the digest of the scenario file's bytes, in hexadecimal
     * @param path the path of the file as it was given, but never absolute
     * @param inputs the system, the load and the clients; left out in a sweep, a risk study and an assessment, and in results before 0.7.0
     */
    public record ScenarioSource(
            @JsonProperty(required = true) String name,
            @JsonProperty(required = true) String question,
            @JsonProperty(required = true) String sha256,
            @JsonProperty(required = true) String path,
            @JsonInclude(JsonInclude.Include.NON_NULL) RunInputs inputs) {
        /** A source without its inputs. */
        public ScenarioSource(String name, String question, String sha256, String path) {
            this(name, question, sha256, path, null);
        }
    }

    /**
     * The identity of a run, with all that is needed to run it again.
     *
     * @param architecture the name of the architecture
     * @param seed the seed of the run
     * @param events the number of simulated events
     * @param messages the number of simulated messages
     * @param measured the facts of a drill on a real system, whose length is in {@code simulated}; null for a simulated run
     * @param estimate the sampling of the run; left out unless the result is an estimate
     * @param selfOperated true if those who use the database also operate it; left out where a provider does
     * @param struck the region that a comparison has struck in this run; null (and left out) elsewhere
     * @param version the version of dsqlsim
     * @param fingerprint a hash of replies, appends, elections, membership changes and faults, as 16 hexadecimal digits
     * @param workloadFingerprint a hash of the offered load, which is equal for architectures that are compared fairly
     * @param simulated seconds of simulated time, warm-up included
     * @param warmup seconds at the beginning that are left out of the statistics
     * @param reproduce the command that repeats the run
     * @param model the identifier of the simulation model; left out in a drill, and in files from before identifiers existed
     */
    @JsonPropertyOrder({
        "architecture",
        "self-operated",
        "struck",
        "seed",
        "version",
        "model",
        "fingerprint",
        "workload-fingerprint",
        "simulated",
        "warmup",
        "events",
        "messages",
        "reproduce",
        "measured",
        "estimate"
    })
    public record RunSummary(
            @JsonProperty(required = true) String architecture,

            @JsonProperty("self-operated") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean selfOperated,

            @JsonInclude(JsonInclude.Include.NON_NULL) String struck,
            @JsonProperty(required = true) long seed,
            @JsonProperty(required = true) String version,
            @JsonInclude(JsonInclude.Include.NON_NULL) String model,
            @JsonProperty(required = true) String fingerprint,

            @JsonProperty("workload-fingerprint") @JsonInclude(JsonInclude.Include.NON_NULL)
            String workloadFingerprint,

            @JsonProperty(required = true) double simulated,
            @JsonProperty(required = true) double warmup,
            @JsonProperty(required = true) long events,
            @JsonProperty(required = true) long messages,
            @JsonProperty(required = true) String reproduce,
            @JsonInclude(JsonInclude.Include.NON_NULL) DrillFacts measured,
            @JsonInclude(JsonInclude.Include.NON_NULL) RunEstimate estimate) {

        /** The same for a run that a command measured on a real system. No model took part in it. */
        public RunSummary measuredBy(DrillFacts measurement, String command) {
            return new RunSummary(
                    architecture,
                    selfOperated,
                    struck,
                    seed,
                    version,
                    null,
                    fingerprint,
                    workloadFingerprint,
                    simulated,
                    warmup,
                    events,
                    messages,
                    command,
                    measurement,
                    null);
        }

        /** Returns {@code measured} or {@code simulated}. */
        public String origin() {
            return measured == null ? "simulated" : "measured";
        }

        /** The same, with another command line that reproduces it. */
        public RunSummary reproducedBy(String command) {
            return with(struck, command, estimate);
        }

        /** The same run of a comparison, which strikes this region. */
        public RunSummary striking(String region) {
            return with(region, reproduce, estimate);
        }

        /** The same run, marked as an estimate. */
        public RunSummary estimated(RunEstimate mark) {
            return with(struck, reproduce, mark);
        }

        private RunSummary with(String region, String command, RunEstimate mark) {
            return new RunSummary(
                    architecture,
                    selfOperated,
                    region,
                    seed,
                    version,
                    model,
                    fingerprint,
                    workloadFingerprint,
                    simulated,
                    warmup,
                    events,
                    messages,
                    command,
                    measured,
                    mark);
        }
    }

    /**
     * A part of the run and the transactions that started in it. Phases may overlap.
     *
     * @param name {@code before}, the id of a fault, {@code recovery} and that id, or {@code after}
     * @param from the start of the phase in seconds
     * @param to its end
     * @param workloads the figures of each workload
     * @param regions the figures of each client region
     */
    public record PhaseResult(
            @JsonProperty(required = true) String name,
            @JsonProperty(required = true) double from,
            @JsonProperty(required = true) double to,
            @JsonProperty(required = true) List<WorkloadResult> workloads,
            List<RegionResult> regions) {

        public PhaseResult {
            workloads = Frozen.list(workloads);
            regions = Frozen.list(regions);
        }
    }

    /**
     * The experience of the clients of one region of origin, over all workloads, in the whole run or in one phase.
     *
     * @param name the name of the region
     * @param availability the share of transactions that succeeded within their deadline
     * @param availabilityTime the share of time for which requests were served
     * @param abortRate aborted attempts / (committed + aborted attempts)
     * @param throughput successful transactions per second
     * @param latency the latency of each operation
     * @param waits waits inside the database in this region, by name; empty where none are known
     */
    @JsonPropertyOrder({"name", "availability", "availability-time", "abort-rate", "throughput", "latency", "waits"})
    public record RegionResult(
            @JsonProperty(required = true) String name,
            @JsonProperty(required = true) Double availability,
            @JsonProperty("availability-time") Double availabilityTime,
            @JsonProperty("abort-rate") Double abortRate,
            Double throughput,
            @JsonProperty(required = true) Map<String, LatencyStats> latency,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, LatencyStats> waits) {

        public RegionResult {
            latency = Frozen.map(latency);
            waits = Frozen.map(waits);
        }
    }

    /**
     * A time for which a shard was without a leader that acknowledges.
     *
     * @param shard the number of the shard
     * @param at seconds at which the old leader crashed, paused, was cut off or began to hand over
     * @param gap seconds to the first new commit that its successor acknowledged, null when none came
     * @param leaderGap seconds to the election itself, null when none came
     * @param cause {@code hand-over} for a planned transfer, {@code crash} for the crash of a self-managed primary, and otherwise
     *     {@code lost}
     * @param pause seconds until the successor could commit, which is less than the gap if no commit was waiting; null if unknown
     * @param waits the waits that set the length of the pause, the longest first; only the longest failover after each fault has them
     */
    @JsonPropertyOrder({"shard", "at", "gap", "leader-gap", "cause", "pause", "waits"})
    public record FailoverGap(
            @JsonProperty(required = true) int shard,
            @JsonProperty(required = true) double at,
            @JsonProperty(required = true) Double gap,

            @JsonProperty(value = "leader-gap", required = true)
            Double leaderGap,

            @JsonProperty(required = true) String cause,
            @JsonInclude(JsonInclude.Include.NON_NULL) Double pause,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ParameterWait> waits) {
        public FailoverGap {
            waits = Frozen.list(waits);
        }
    }

    /**
     * An event inside the system. A key that does not apply is left out.
     *
     * @param at the time in seconds
     * @param type the type of the event, such as {@code leader-elected}; {@code fault-injected} and {@code fault-healed} carry the
     *     fault's id
     * @param shard the number of the shard
     * @param node the name of the node
     * @param epoch the epoch of the leader
     * @param fault the id of the fault
     * @param subject its subject outside the database: a workload, an endpoint, an alarm or a cluster
     * @param detail further facts in words; for the event of a random fault or a rolling restart, its target
     * @param timers the settings that it waited for, whose values are in the timeline's {@code steps}; empty before 0.9.0
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SystemEvent(
            @JsonProperty(required = true) double at,
            @JsonProperty(required = true) String type,
            Integer shard,
            String node,
            Long epoch,
            String fault,
            String subject,
            String detail,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> timers) {
        public SystemEvent {
            timers = Frozen.list(timers);
        }
    }

    /**
     * A key that ranks high by its aborts, or else by its commits.
     *
     * @param key the table and the key of the row
     * @param commits the commits that wrote the key
     * @param aborts the aborts that are blamed on the key
     */
    public record HotKey(
            @JsonProperty(required = true) String key,
            @JsonProperty(required = true) long commits,
            @JsonProperty(required = true) long aborts) {}

    /**
     * A model parameter as this run used it.
     *
     * @param id the id of the parameter
     * @param value the effective value, with its unit
     * @param source the source of its default value, even if the parameter is overridden
     * @param confidence the strength of that source, such as {@code documented}, {@code measured} or {@code inferred}
     * @param overridden whether the scenario or the command line changed it
     * @param standard the default value; left out unless the parameter is overridden
     * @param assumed true if the scenario marks its override as a guess; left out otherwise
     */
    @JsonPropertyOrder({"id", "value", "source", "confidence", "overridden", "default", "assumed"})
    public record AssumptionUse(
            @JsonProperty(required = true) String id,
            @JsonProperty(required = true) String value,
            @JsonProperty(required = true) String source,
            @JsonProperty(required = true) String confidence,
            @JsonProperty(required = true) boolean overridden,

            @JsonProperty("default") @JsonInclude(JsonInclude.Include.NON_NULL)
            String standard,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean assumed) {
        /** Returns true if the user stated this value. */
        public boolean statedByUser() {
            return overridden && !assumed;
        }
    }
}
