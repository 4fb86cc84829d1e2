package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.measure.counts.StateSample;
import dsqlsim.metric.Measures;
import dsqlsim.report.Limit;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.FailoverLatency;
import dsqlsim.scenario.OfferedLoad;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import java.util.List;
import java.util.Optional;

/**
 * Finds the objectives on latency that connections can break by expiring after the end of the run. A transaction waits for each
 * connection that a pool replaces on demand, and at a low rate those waits determine the p99.
 */
record ExpiringConnections(FinishedRun run, Measures measures) {
    /** This share of slow transactions can move a p99. It allows for a peak of connections that a short run does not reach. */
    private static final double NOTICEABLE_SHARE = StateSample.TAIL / 2;

    /** Normal operation omits the waits of the first lifetime, so that one must be the smaller part of the run. */
    private static final int LIFETIMES = 3;

    List<Doubt> doubts() {
        List<String> names =
                run.stated().workloads().stream().map(WorkloadSpec::name).toList();
        return run.measuredLimits().stream()
                .filter(each -> each.ofState() && each.kind() == MetricKind.LATENCY)
                .flatMap(each ->
                        doubt(each, names.indexOf(each.metric().arguments().getFirst())).stream())
                .toList();
    }

    private Optional<Doubt> doubt(Limit limit, int index) {
        Scenario stated = run.stated();
        WorkloadSpec workload = stated.workloads().get(index);
        ConnectionsSpec pool = workload.connections();
        long serverNanos = run.architecture().family() == Family.DSQL
                ? stated.settings().remembering().nanos("router.connection-max-age")
                : WorkloadSpec.NONE;
        double keptSeconds = Math.min(Math.min(pool.maxAgeNanos(), pool.policy().idleNanos()), serverNanos) / 1e9;
        boolean normal = limit.period().is(PeriodType.BEFORE);
        double neededSeconds = normal ? LIFETIMES * keptSeconds : keptSeconds;
        double requests = OfferedLoad.perSecond(workload.arrivals()) * keptSeconds;
        if (pool.policy().keptFull()
                || run.endNanos() / 1e9 >= neededSeconds
                || requests == 0
                || run.recorder().clients.mostBusyConnections(index) < NOTICEABLE_SHARE * requests) {
            return Optional.empty();
        }
        FailoverLatency times = FailoverLatency.of(stated, index);
        double roundTripNanos = normal ? (double) stated.clientRoundTripNanos(workload) : times.roundTripNanos();
        double connectSeconds = times.connectNanos(roundTripNanos) / 1e9;
        Double value = measures.judging(limit).value(limit.metric());
        if (value == null || !limit.holds(value) || limit.holds(value + connectSeconds)) {
            return Optional.empty();
        }
        return Optional.of(Doubt.of(
                        WarningKind.OMITTED_BEHAVIOUR,
                        "the run is too short for the connections of " + workload.name()
                                + " to expire repeatedly, which can raise its p99",
                        "use 'run' with a 'duration' of at least " + Figures.duration(neededSeconds))
                .aboutExpectation(limit.text())
                .within(connectSeconds));
    }
}
