package dsqlsim.run.conclude;

import dsqlsim.kernel.QuotaUse;
import dsqlsim.measure.counts.StateSample;
import dsqlsim.measure.downtime.UsersAway;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.LimitEvidence;
import dsqlsim.report.LimitResult;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SettledState;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StudySummary;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.drive.IdleFault;
import dsqlsim.txn.Deadline;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a scenario. Its result is put together when it is asked for: of most replications nobody wants more than the
 * scalars.
 */
public final class Trial {
    private final Judgements judged;
    private final long seed;
    private final Map<String, Double> scalars;
    private final List<IdleFault> idle;
    private final List<UsersAway> away;
    private final List<FaultResult> faults;
    private final List<Deadline> pending;
    private final StudySummary summary;
    /** Holds on to the whole run; null once there is a result. */
    private Supplier<RunResult> assembly;

    /** Gives the faults with their settled states, at less cost than a result; null once there is a result. */
    private Supplier<List<FaultResult>> settled;

    /** Gives a metric by its whole name. It holds on to the run, until there is a result. */
    private Function<String, Double> measures;

    private RunResult result;

    QuotaUse quotas = new QuotaUse();
    RunLimits limits = RunLimits.NONE;
    List<LimitEvidence> evidence = List.of();
    List<StateSample> states = List.of();
    private boolean truncatedBacklog;

    /**
     * The judgements on what it met or missed.
     *
     * @param faults the ids of the run's faults, followed by those with an objective that it never injected
     * @param objectives one for each fault, null where there is none
     * @param limits all limits, including those of the faults that the run never injected
     */
    public record Judgements(
            RunVerdict verdict,
            List<ExpectationResult> expectations,
            List<String> faults,
            List<ObjectiveResult> objectives,
            List<SafetyResult> safety,
            List<LimitResult> limits) {

        static Judgements of(
                RunVerdict verdict,
                List<ExpectationResult> expectations,
                List<FaultResult> faults,
                List<SafetyResult> safety,
                List<LimitResult> limits) {
            Map<String, ObjectiveResult> absent = VerdictRules.absentObjectives(limits, faults);
            return new Judgements(
                    verdict,
                    expectations,
                    Stream.concat(faults.stream().map(FaultResult::id), absent.keySet().stream())
                            .toList(),
                    Stream.concat(faults.stream().map(FaultResult::objective), absent.values().stream())
                            .toList(),
                    safety,
                    limits);
        }

        /** Returns the verdict on a limit; null if the run did not judge it. */
        public @Nullable Verdict of(StatedLimit limit) {
            return VerdictRules.worst(limits.stream()
                    .filter(each -> each.limit().equals(limit))
                    .map(LimitResult::verdict)
                    .toList());
        }
    }

    Trial(
            Judgements judged,
            long seed,
            Map<String, Double> scalars,
            List<IdleFault> idle,
            List<UsersAway> away,
            List<FaultResult> faults,
            List<Deadline> pending,
            List<WorkloadResult> workloads,
            Function<String, Double> measures,
            Supplier<List<FaultResult>> settled,
            Supplier<RunResult> assembly) {
        this.summary =
                StudySummary.of(seed, faults, workloads, judged.expectations, judged.safety, judged.limits, scalars);
        this.measures = measures;
        this.pending = pending;
        this.judged = judged;
        this.seed = seed;
        this.scalars = scalars;
        this.idle = idle;
        this.away = away;
        this.faults = faults;
        this.settled = settled;
        this.assembly = assembly;
    }

    /** Of a run whose faults all did something. */
    public Trial(RunResult result, Map<String, Double> scalars) {
        this(
                Judgements.of(
                        result.verdict(), result.expectations(), result.faults(), result.safety(), result.limits()),
                result.run().seed(),
                scalars,
                List.of(),
                List.of(),
                result.faults(),
                List.of(),
                result.workloads(),
                scalars::get,
                result::faults,
                () -> result);
    }

    /** Returns this trial with the verdicts of another result. */
    public Trial with(Function<String, Double> values, RunResult other) {
        Judgements verdicts =
                Judgements.of(other.verdict(), other.expectations(), other.faults(), other.safety(), other.limits());
        List<FaultResult> all = other.faults();
        Trial changed = new Trial(
                verdicts, seed, scalars, idle, away, all, pending, other.workloads(), values, () -> all, () -> other);
        changed.quotas = quotas;
        changed.states = states;
        changed.limits = limits.judgedAs(other);
        return changed;
    }

    /**
     * Returns this trial with the warning that a shortened run omitted a part of its backlog.
     *
     * @param truncated true if the omitted requests could have turned a pass into a miss
     */
    public Trial withOmittedBacklog(boolean truncated) {
        Warning warning = new Warning(
                WarningKind.REDUCED_RUN, "The backlog was too large to simulate, so the RTO is a lower bound.");
        Trial changed = with(scalars::get, result().withWarnings(List.of(warning)));
        changed.truncatedBacklog = truncated;
        return changed;
    }

    /** By the id of a fault, the longest outage that it caused. Of equally long outages, that of writes is chosen. */
    public Map<String, RecoveryTime> longestOutages() {
        Map<String, RecoveryTime> longest = new LinkedHashMap<>();
        for (FaultResult fault : faults) {
            fault.rto().stream()
                    .filter(each -> Outages.secondsOrInfinity(each) > 0)
                    .filter(each -> each.downtime() != null || fault.rtoUnknown() == null)
                    .max(Comparator.comparingDouble(Outages::secondsOrInfinity)
                            .thenComparing(each -> each.operation().equals("write")))
                    .ifPresent(each -> longest.put(fault.id(), each));
        }
        return longest;
    }

    /** By the id of a fault, the state before and after it. */
    public Map<String, SettledState> settledStates() {
        return SettledState.byFault(settled == null ? result.faults() : settled.get());
    }

    /** Returns true if the run ended before a data loss was final. The metric {@code rpo} is then a lower bound. */
    public boolean hasOpenLoss() {
        return faults.stream()
                .map(FaultResult::dataLoss)
                .anyMatch(each -> each.seconds() > 0 && !each.is(ExtentKind.MEASURED));
    }

    public List<FaultResult> faults() {
        return faults;
    }

    /** Returns what was pending when the run ended. Users find the same facts in {@code FaultDetail.questions}. */
    public List<Deadline> pending() {
        return pending;
    }

    /** All that is known of it. */
    public RunResult result() {
        if (assembly != null) {
            result = assembly.get();
            assembly = null;
            settled = null;
            measures = scalars::get;
        }
        return result;
    }

    public RunVerdict verdict() {
        return judged.verdict();
    }

    /** What it met or missed. */
    public Judgements judged() {
        return judged;
    }

    public long seed() {
        return seed;
    }

    /** The numbers by which repetitions and studies compare executions, by name; null where there was no sample. */
    public Map<String, Double> scalars() {
        return scalars;
    }

    /** Returns the figures that a study keeps, with further metrics such as those of a phase. Call it before {@link #result}. */
    public Map<String, Double> figures(List<String> further) {
        Map<String, Double> all = summary.addedTo(scalars);
        further.forEach(name -> all.computeIfAbsent(name, measures));
        all.replaceAll((name, value) -> value == null || value.isInfinite() ? null : value);
        return all;
    }

    /** Returns the summary that studies merge. */
    public StudySummary summary() {
        return summary;
    }

    /** Returns what a confirmation needs of this run. It has no readings unless the run's series is confirmed. */
    public RunLimits limits() {
        return limits;
    }

    /** Returns each workload's requests in the steady states. Only the run of a study has them. */
    public List<StateSample> states() {
        return states;
    }

    /** Returns the evidence on each expectation. An estimate or a drill adds its caveats to it. */
    public List<LimitEvidence> evidence() {
        return evidence;
    }

    /** Adds the events of other runs that this trial needed to its cost. Returns this trial. */
    public Trial alsoCosting(long events) {
        limits = limits.costing(limits.events() + events);
        return this;
    }

    /** Returns the use of the connection quotas. */
    public QuotaUse quotas() {
        return quotas;
    }

    /** Returns true if the RTO of a shortened run is a lower bound, because its backlog was too large. */
    public boolean hasTruncatedBacklog() {
        return truncatedBacklog;
    }

    /** Faults that did nothing to this design. */
    public List<IdleFault> idle() {
        return idle;
    }

    /** Every time for which users of any region were away since the first fault. */
    public List<UsersAway> away() {
        return away;
    }
}
