package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.Replications.Interval;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The summary of several runs. Each measure is that of the worst run.
 *
 * @param status the status of all runs together
 * @param runs the number of runs
 * @param alike the number of runs whose own status is {@code status}
 * @param unknown the UNKNOWN runs if only some runs fail; else null, as it is up to 0.10.0
 * @param seed the seed of the run that {@code reason} describes
 * @param reason the reason for the status, as a clause; null for a pass
 * @param doubt the kind of {@code reason}; null if it is none of the listed kinds
 * @param downtime the downtime with its kind; null if no fault was tested
 * @param dataAtRisk the data loss or exposure with its kind; null if no fault was tested
 * @param rto the RTO objective in seconds; null unless all judged faults share one
 * @param rpo the RPO objective in seconds; null unless all judged faults share one
 * @param cost the monthly cost in US dollars; null without an estimate
 * @param attempts the attempts of all runs that committed or aborted
 * @param first the facts that only the first run gives; null in a result, which has these facts elsewhere
 * @param close true if a downtime of any run is near its objective
 * @param duplicates the most transactions that took effect twice in one run; left out if 0, and up to 0.12.0
 * @param worst the worst run; null in a result, and up to 0.9.0
 * @param limits each limit with its verdict; left out up to 0.14.0
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record StudySummary(
        RunStatus status,
        int runs,
        int alike,
        Integer unknown,
        long seed,
        String reason,

        @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        ExpectationDoubt doubt,

        Extent downtime,
        @JsonProperty("data-at-risk") Extent dataAtRisk,
        Double rto,
        Double rpo,
        Double cost,
        long attempts,
        FirstRun first,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean close,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long duplicates,
        @JsonProperty("worst-run") RunAccount worst,
        List<JudgedLimit> limits) {
    /** The name of the RTO in which an open outage counts with its proven length. */
    public static final String DOWNTIME = "downtime";

    public static final String DATA_AT_RISK = "data-at-risk";

    /** A report shows at most this many points, and only these store their worst run. */
    public static final int POINTS_SHOWN = 500;

    public StudySummary {
        limits = Frozen.list(limits);
    }

    /**
     * The facts that only the first run gives. Its expectations and the abort rates of its states cover all runs of a point.
     *
     * @param states the periods of each workload
     * @param warnings the warnings, as sentences
     * @param estimate the sampling of the run; null unless it is an estimate
     * @param attempts the attempts that committed or aborted, by phase and by {@code workload/transaction}; null in older files
     * @param expectations the verdict on each expectation; empty up to 0.10.0
     * @param leastCost the monthly cost with the cheapest instances that carry the load; null unless an unstated size makes the cost a range
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record FirstRun(
            List<WorkloadStates> states,
            List<String> warnings,
            RunEstimate estimate,
            Map<String, Long> attempts,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ExpectationResult> expectations,
            @JsonProperty("least-cost") Double leastCost) {
        public FirstRun {
            expectations = Frozen.list(expectations);
        }

        FirstRun with(List<WorkloadStates> pooled, List<ExpectationResult> judged) {
            return new FirstRun(pooled, warnings, estimate, attempts, judged, leastCost);
        }
    }

    /** Returns the summary of a run of which only the status is stored. */
    public static StudySummary of(RunStatus status, long seed) {
        return new StudySummary(
                status, 1, 1, null, seed, null, null, null, null, null, null, null, 0, null, false, 0, null, null);
    }

    /** Summarizes one run without assembling its result, which can take a control run. */
    public static StudySummary of(
            long seed,
            List<FaultResult> faults,
            List<WorkloadResult> workloads,
            List<ExpectationResult> expectations,
            List<SafetyResult> safety,
            List<LimitResult> limits,
            Map<String, Double> metrics) {
        Map<Verdict, RunReason> reasons = new LinkedHashMap<>();
        safety.stream()
                .filter(each -> each.verdict() == SafetyVerdict.VIOLATED && !each.expected())
                .forEach(each -> reasons.putIfAbsent(
                        Verdict.MISSED, new RunReason("the safety check " + each.check() + " is violated")));
        for (FaultResult each : faults) {
            reasons.putIfAbsent(VerdictRules.objectives(List.of(each), List.of()), reason(each));
        }
        boolean tested = faults.stream().anyMatch(each -> each.noEffect() == null);
        FailureHarm harm = FailureHarm.of(ObservedOutages.of(faults));
        Extent down = tested ? harm.downtime() : null;
        Extent loss = tested ? harm.dataAtRisk() : null;
        if (tested
                && metrics.get("rto") != null
                && faults.stream().allMatch(each -> each.findings().rtoFrom() == null)) {
            // Up to 0.10.0, only this metric covers an outage that faults share.
            down = max(down, Extent.of(metrics.get("rto"), true));
        }
        reasons.putIfAbsent(
                VerdictRules.objectives(List.of(), workloads), new RunReason("the load fails without any fault"));
        for (ExpectationResult each : expectations) {
            String outcome = each.verdict() == Verdict.UNKNOWN ? "could not be verified" : "is not met";
            reasons.putIfAbsent(each.verdict(), new RunReason("'" + each.text() + "' " + outcome));
        }
        reasons.putIfAbsent(
                VerdictRules.ofAbsentFaults(limits, faults),
                new RunReason("the run ended before a fault began; raise 'duration'"));
        Verdict verdict = VerdictRules.worst(reasons.keySet());
        long attempts = answered(workloads);
        RunReason why = verdict == null || verdict == Verdict.MET ? new RunReason(null) : reasons.get(verdict);
        RunStatus status = verdict == null
                ? RunStatus.NOTHING_EXPECTED
                : RunStatus.valueOf(PassStatus.of(verdict).name());
        Double rto = limit(faults, ObjectiveResult::rto);
        Double rpo = limit(faults, ObjectiveResult::rpo);
        OccurredFaults occurred = new OccurredFaults(faults);
        return new StudySummary(
                status,
                1,
                1,
                null,
                seed,
                why.clause,
                why.doubt,
                down,
                loss,
                rto,
                rpo,
                metrics.get("cost"),
                attempts,
                null,
                faults.stream().anyMatch(Outages::isCloseCall),
                DuplicateCommits.in(workloads),
                null,
                limits.stream().map(each -> JudgedLimit.of(each, occurred)).toList());
    }

    /** Summarizes a result of any release. */
    public static StudySummary of(
            RunResult of, List<WorkloadStates> states, Extent downtime, Extent dataAtRisk, Double cost) {
        FirstRun first = new FirstRun(
                states,
                of.warnings(),
                of.run().estimate(),
                attemptsByPart(of),
                of.expectations(),
                of.cost() == null ? null : of.cost().leastTotal());
        StudySummary stated = of.replications().summary() != null
                ? of.replications().summary()
                : ofOneRun(of, downtime, dataAtRisk, cost);
        return (of.confirmation() == null ? stated : new ConfirmedVerdicts(of.confirmation()).in(stated)).with(first);
    }

    private static StudySummary ofOneRun(RunResult of, Extent downtime, Extent dataAtRisk, Double cost) {
        long seed = of.run().seed();
        StudySummary one =
                of(seed, of.faults(), of.workloads(), of.expectations(), of.safety(), of.limits(), of.metrics());
        int runs = of.replications().count();
        RunStatus status = RunStatus.of(of);
        Extent down = max(downtime, one.downtime);
        long sum = one.attempts * runs;
        return new StudySummary(
                status,
                runs,
                runs,
                null,
                seed,
                one.reason,
                one.doubt,
                down,
                dataAtRisk,
                one.rto,
                one.rpo,
                cost,
                sum,
                null,
                one.close,
                one.duplicates,
                null,
                one.limits);
    }

    private static long answered(List<WorkloadResult> workloads) {
        return workloads.stream()
                .mapToLong(each ->
                        each.attempts().committed() + each.attempts().aborted().total())
                .sum();
    }

    private static Map<String, Long> attemptsByPart(RunResult of) {
        Map<String, Long> all = new LinkedHashMap<>();
        of.phases().forEach(each -> all.merge(each.name(), answered(each.workloads()), Long::sum));
        SettledState.byFault(of.faults())
                .forEach((fault, state) -> state.workloads()
                        .forEach(each ->
                                all.merge("settled " + fault, each.after().attempts(), Long::sum)));
        if (of.contention() != null) {
            of.contention()
                    .transactions()
                    .forEach(each -> all.put(
                            each.workload() + "/" + each.name(),
                            each.aborted().values().stream().reduce(each.committed(), Long::sum)));
        }
        return all;
    }

    private record RunReason(String clause, ExpectationDoubt doubt) {
        RunReason(String clause) {
            this(clause, null);
        }
    }

    private static RunReason reason(FaultResult fault) {
        ObjectiveResult objective = fault.objective();
        if (objective == null || fault.unjudged() != null) {
            return new RunReason("no objective covers the effect of " + fault.id());
        }
        if (VerdictRules.rtoVerdict(objective) == Verdict.MISSED) {
            return new RunReason("the downtime exceeds " + Figures.duration(objective.rto()));
        }
        if (VerdictRules.rpoVerdict(objective) == Verdict.MISSED) {
            return new RunReason("the data at risk exceeds " + Figures.duration(objective.rpo()));
        }
        return Stream.of(
                        new RunReason(fault.findings().whyUnverified()),
                        new RunReason(
                                fault.rtoUnknown(), fault.findings().questions().expectationDoubt()),
                        new RunReason(fault.noEffect()))
                .filter(each -> each.clause != null)
                .findFirst()
                .orElse(
                        fault.downtime().is(ExtentKind.MEASURED)
                                        && fault.dataLoss().is(ExtentKind.MEASURED)
                                ? new RunReason("the result is too close to call")
                                : new RunReason(
                                        "the run ended before the recovery; raise 'duration'",
                                        ExpectationDoubt.TOO_SHORT));
    }

    private static Double limit(List<FaultResult> faults, Function<ObjectiveResult, Double> half) {
        Set<Double> limits = new LinkedHashSet<>();
        faults.stream()
                .filter(each -> each.objective() != null)
                .forEach(each -> limits.add(half.apply(each.objective())));
        return limits.size() == 1 ? limits.iterator().next() : null;
    }

    /** Either extent is null if its runs tested no fault. */
    static Extent max(Extent one, Extent other) {
        return one == null ? other : other == null ? one : one.max(other);
    }

    /** Merges the summary of later runs into this one. */
    public StudySummary and(StudySummary later) {
        StudySummary severest = later.severity() > severity() ? later : this;
        int all = runs + later.runs;
        int same = later.severity() == severity() ? alike + later.alike : severest.alike;
        boolean mixed =
                severest.status == RunStatus.FAIL && same < all && unknownRuns() != null && later.unknownRuns() != null;
        Extent down = max(downtime, later.downtime);
        Extent loss = max(dataAtRisk, later.dataAtRisk);
        Double most = cost == null || (later.cost != null && later.cost > cost) ? later.cost : cost;
        long sum = attempts + later.attempts;
        RunAccount shown =
                worst == null || (later.worst != null && later.worst.rank().isWorseThan(worst.rank()))
                        ? later.worst
                        : worst;
        return new StudySummary(
                severest.status,
                all,
                same,
                mixed ? (Integer) (unknownRuns() + later.unknownRuns()) : null,
                severest.seed,
                severest.reason,
                severest.doubt,
                down,
                loss,
                rto,
                rpo,
                most,
                sum,
                first,
                close || later.close,
                Math.max(duplicates, later.duplicates),
                shown,
                JudgedLimit.merged(limits, later.limits));
    }

    /** Returns the number of UNKNOWN runs; null if an older file does not have it. */
    public Integer unknownRuns() {
        if (status == RunStatus.FAIL && alike < runs) {
            return unknown;
        }
        return status == RunStatus.UNKNOWN ? alike : 0;
    }

    /** Returns 2 for FAIL, 1 for UNKNOWN, and otherwise 0. */
    public int severity() {
        return List.of(RunStatus.UNKNOWN, RunStatus.FAIL).indexOf(status) + 1;
    }

    public Optional<JudgedLimit> limit(StatedLimit id) {
        return limits.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    public FirstRun details() {
        return first == null ? new FirstRun(List.of(), List.of(), null, null, null, null) : first;
    }

    /** Returns the monthly cost, from the cheapest size to the simulated one. */
    public CostRange costRange() {
        return CostRange.of(details().leastCost, cost);
    }

    /** Returns the real transactions that a simulated one stands for. */
    public double scale() {
        return details().estimate == null ? 1 : details().estimate.scale();
    }

    /** Returns the number of simulated attempts. */
    double sample() {
        return attempts / scale();
    }

    /** Returns the simulated attempts of one run in the phase and the transaction that a metric names; 0 if they are unknown. */
    public double sample(String metric) {
        double sample = sample() / runs;
        Map<String, Long> parts = details().attempts == null ? Map.of() : details().attempts;
        for (String part :
                List.of(metric.replaceFirst(".* during ", ""), metric.replaceFirst(".*\\((.*/.*)\\).*", "$1"))) {
            if (!part.equals(metric) && !part.equals("whole")) {
                sample *= Math.min(1, parts.getOrDefault(part, 0L) * (double) runs / Math.max(1, attempts));
            }
        }
        return sample;
    }

    public StudySummary with(FirstRun all) {
        return new StudySummary(
                status,
                runs,
                alike,
                unknown,
                seed,
                reason,
                doubt,
                downtime,
                dataAtRisk,
                rto,
                rpo,
                cost,
                attempts,
                all,
                close,
                duplicates,
                worst,
                limits);
    }

    /** Returns this summary with a status that further evidence gave to all its runs. */
    StudySummary withStatus(RunStatus judged, long itsSeed, String why) {
        return new StudySummary(
                judged,
                runs,
                runs,
                null,
                itsSeed,
                why,
                null,
                downtime,
                dataAtRisk,
                rto,
                rpo,
                cost,
                attempts,
                first,
                close,
                duplicates,
                worst,
                limits);
    }

    public StudySummary withWorst(RunAccount run) {
        return withFigures(downtime, dataAtRisk, duplicates, run, limits);
    }

    /** Returns this summary with the account of a further run, and the worse of each figure. That run joins no count or mean. */
    StudySummary withFiguresOf(StudySummary further, List<JudgedLimit> itsLimits) {
        StudySummary both = and(further);
        return withFigures(
                both.downtime, both.dataAtRisk, both.duplicates, further.worst, JudgedLimit.merged(limits, itsLimits));
    }

    /** Returns this summary with other limits. Its downtime and its data at risk include their figures. */
    StudySummary withLimits(List<JudgedLimit> others, List<ExpectationResult> expectations) {
        Extent down = downtime;
        Extent loss = dataAtRisk;
        for (JudgedLimit each : others) {
            if (each.limit().verdict() != Verdict.MET && each.id().kind() == LimitForm.RTO) {
                down = max(down, each.extent());
            } else if (each.limit().verdict() != Verdict.MET && each.id().kind() == LimitForm.RPO) {
                loss = max(loss, each.extent());
            }
        }
        return withFigures(down, loss, duplicates, worst, others).with(details().with(details().states, expectations));
    }

    private StudySummary withFigures(Extent down, Extent loss, long twice, RunAccount run, List<JudgedLimit> judged) {
        return new StudySummary(
                status, runs, alike, unknown, seed, reason, doubt, down, loss, rto, rpo, cost, attempts, first, close,
                twice, run, judged);
    }

    /**
     * Returns this summary with pooled abort rates and the expectations of all runs.
     *
     * @param faults each list holds the states of all runs around one fault
     */
    public StudySummary pooling(Collection<List<SettledState>> faults, List<ExpectationResult> expectations) {
        List<WorkloadStates> pooled = new ArrayList<>();
        for (WorkloadStates each : details().states) {
            List<WorkloadPeriod> periods = new ArrayList<>(each.periods());
            for (List<SettledState> all : faults) {
                SettledState state = all.get(0).withAbortsOf(all);
                state.of(each.workload())
                        .filter(change -> state.runs() != null)
                        .ifPresent(change -> periods.replaceAll(period -> period.pooled(state, change)));
            }
            pooled.add(new WorkloadStates(each.workload(), each.pool(), periods));
        }
        return with(details().with(pooled, expectations));
    }

    /** Returns the metrics of a single run, together with its downtime and its data at risk. */
    public Map<String, Double> addedTo(Map<String, Double> metrics) {
        Map<String, Double> all = new LinkedHashMap<>();
        if (downtime != null) {
            all.put(DOWNTIME, downtime.seconds());
            all.put(DATA_AT_RISK, dataAtRisk.seconds());
        }
        all.putAll(metrics);
        return all;
    }

    /** Returns true if the values of a metric are lower bounds in some run. */
    public boolean leavesOpen(String metric) {
        Extent extent = metric.equals(DOWNTIME) ? downtime : metric.equals(DATA_AT_RISK) ? dataAtRisk : null;
        return extent != null && !extent.is(ExtentKind.MEASURED);
    }

    /** Runs with few aborts can agree by chance, so the interval of the abort rate is at least that of their attempts. */
    public Scalar widened(Scalar of) {
        if (!of.name().equals("abort-rate") || of.mean() == null || attempts == 0 || of.count() < 2) {
            return of;
        }
        List<Double> ends = new ArrayList<>(new AbortSample(attempts, of.mean(), sample()).interval());
        Stream.of(of.interval().low(), of.interval().high())
                .filter(Objects::nonNull)
                .forEach(ends::add);
        return of.within(new Interval(Collections.min(ends), Collections.max(ends)));
    }

    /** Returns true for a PASS that is near its objective, and has too few runs to show that other seeds pass too. */
    public boolean passesClosely() {
        return status == RunStatus.PASS && close && runs < Confirmation.ENOUGH_RUNS;
    }

    public PassStatus badge() {
        return status == RunStatus.NOTHING_EXPECTED ? PassStatus.NO_OBJECTIVES : PassStatus.valueOf(status.name());
    }

    /** Returns {@code PASS} or {@code FAIL (7 of 10)}. */
    public String verdict() {
        return badge().text() + (alike < runs ? " (" + alike + " of " + runs + ")" : "");
    }
}
