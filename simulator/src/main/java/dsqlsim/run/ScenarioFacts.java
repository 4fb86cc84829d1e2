package dsqlsim.run;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.measure.MeasurePlan;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.Isolation;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.trace.Tracer.Labels;
import dsqlsim.workload.Keyspace;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.List;

/** The contents of a scenario, in the words of those who are told them: the world, the design, the clients, the measures. */
final class ScenarioFacts {
    private final Scenario scenario;
    final Geography geography;

    ScenarioFacts(Scenario scenario) {
        this.scenario = scenario;
        this.geography = scenario.topology().places();
    }

    Architecture.Setup setup() {
        boolean readers =
                scenario.workloads().stream().anyMatch(each -> each.routing().reads() == RoutingSpec.Reads.READER);
        return new Architecture.Setup(
                scenario.settings(),
                scenario.topology().shards(),
                scenario.topology().partitions(),
                scenario.isolation() == Isolation.SERIALIZABLE,
                readers);
    }

    /** True if read sets are checked too; other designs than DSQL take the word for their own strongest level. */
    boolean checksReads(Architecture architecture) {
        return scenario.isolation() == Isolation.SERIALIZABLE && architecture.family() == Family.DSQL;
    }

    MeasurePlan plan() {
        List<MeasurePlan.MeasuredWorkload> loads = new ArrayList<>();
        for (WorkloadSpec spec : scenario.workloads()) {
            loads.add(new MeasurePlan.MeasuredWorkload(
                    spec.name(),
                    geography.regionIndex(spec.region()),
                    spec.deadlineNanos(),
                    spec.transactions().size(),
                    spec.routing().by() != RoutingSpec.By.CLIENT));
        }
        List<MeasurePlan.FaultEntry> faults = scenario.faults().stream()
                .map(each -> new MeasurePlan.FaultEntry(
                        each.id(),
                        each.kind(),
                        each.action().describe(),
                        each.disruption().label(),
                        withinNanos(each.disruption())))
                .toList();
        return new MeasurePlan(
                scenario.durationNanos(),
                scenario.warmupNanos(),
                scenario.stopAttempts(),
                geography.fullRegionNames(),
                loads,
                faults);
    }

    /** The time within which a request still counts as served after a disruption. */
    private long withinNanos(Disruption disruption) {
        return scenario.objectives().stream()
                .filter(each -> each.disruption() == disruption && each.withinNanos() >= 0)
                .findFirst()
                .map(Objective::withinNanos)
                .orElseGet(() -> scenario.settings().nanos("measure.served-within"));
    }

    Labels labels(Keyspace keyspace) {
        List<String> workloads =
                scenario.workloads().stream().map(WorkloadSpec::name).toList();
        List<String> faults = scenario.faults().stream().map(Fault::id).toList();
        return new Labels(
                workloads, faults, keyspace::label, scenario.topology().design().family() == Family.DSQL);
    }
}
