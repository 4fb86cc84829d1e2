package dsqlsim.run.conclude;

import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.metric.Measures;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import java.util.List;

/**
 * The list of passes that need no further seed. Every other limit on harm is confirmed, so an omission costs only CPU time.
 * {@code LuckySeedTest} measures the list.
 *
 * @param reachSeconds the {@link ChanceReach} of the run's faults
 */
record ClearLimits(FinishedRun run, Measures measures, List<FaultResult> faults, double reachSeconds) {
    /** Another seed can double a figure. */
    private static final double ROOM = 2;

    /** Another seed can add this many bad requests, even if the run had none. */
    private static final double STRAYS = 10;

    /** A shorter stall makes no request late by default, so the RTO of a run does not show it. */
    private static final double UNSEEN_STALL_SECONDS = 1;

    boolean rto(FaultResult fault) {
        return fitsDowntime(
                fault.findings().evidence().rto().most(), fault.objective().rto());
    }

    /** An exposure is the loss at the worst moment, so it depends little on the seed. */
    boolean rpo(FaultResult fault) {
        double atRisk = fault.dataLoss().seconds();
        return fault.findings().exposure() == null
                ? atRisk == 0 && keepsAllCommits()
                : ROOM * atRisk <= fault.objective().rpo();
    }

    /** An alarm can start an operation in some runs only. */
    boolean coverage() {
        return faults.stream().allMatch(each -> each.objective() != null)
                && run.scenario().around().monitors().isEmpty();
    }

    boolean expectation(Limit limit, double value) {
        return switch (limit.metric().label()) {
            case "rpo", "lost", "unavailable", "overwritten" -> value == 0 && keepsAllCommits();
            case "duplicates" ->
                run.scenario().workloads().stream()
                        .noneMatch(each -> each.retry().retryUnknown());
            case "rto" -> fitsDowntime(value, limit.bound());
            // A split vote repeats the election.
            case "failover-gap" -> ROOM * ROOM * value + reachSeconds < limit.bound();
            case "gave-up", "unknown" -> ROOM * value + requestsWithinReach(limit) <= limit.bound();
            case "availability" -> fitsShare(limit, requestsWithinReach(limit));
            default ->
                (limit.name() == MetricName.ABORT_RATE || limit.kind() == MetricKind.LATENCY)
                        && isSteady(limit)
                        && ROOM * value <= limit.bound()
                        && fitsShare(limit, requestsWithinReach(limit));
        };
    }

    /** Returns true if no fault or operation acts in the period of an expectation. */
    boolean isSteady(Limit limit) {
        Scenario scenario = run.scenario();
        return limit.period().is(PeriodType.BEFORE)
                || (faults.isEmpty()
                        && scenario.faults().isEmpty()
                        && scenario.around().operations().isEmpty());
    }

    private boolean fitsDowntime(double seconds, double allowed) {
        return ROOM * seconds + UNSEEN_STALL_SECONDS + reachSeconds + ChanceReach.backoffSeconds(run.scenario())
                < allowed;
    }

    /** Returns false for a metric that is no share and no percentile. */
    private boolean fitsShare(Limit limit, double furtherBad) {
        return measures.badSamples(limit)
                .filter(each ->
                        ROOM * each.sample().rate() + furtherBad / each.sample().effectiveAttempts() <= each.allowed())
                .isPresent();
    }

    /** Returns the requests that another seed can fail, beside twice those of this run. */
    private double requestsWithinReach(Limit limit) {
        Scenario scenario = run.scenario();
        if (!isSteady(limit)) {
            return reachSeconds * ChanceReach.requestsPerSecond(scenario);
        }
        long endNanos = scenario.faults().stream().mapToLong(Fault::atNanos).reduce(run.endNanos(), Math::min);
        return ChanceReach.showsEveryType(run, (endNanos - scenario.warmupNanos()) / 1e9)
                ? STRAYS
                : Double.POSITIVE_INFINITY;
    }

    private boolean keepsAllCommits() {
        return faults.isEmpty()
                || (Experiment.guarantees(run.scenario(), run.architecture()).promises("durability")
                        && !FaultTrait.DATA_RECOVERY.holdsForAny(run.scenario().faults())
                        && faults.stream().allMatch(each -> each.findings().exposure() == null));
    }
}
