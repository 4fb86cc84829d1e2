package dsqlsim.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.fault.Fault;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.refit.Port;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PortTest {
    private static final String AURORA = """
            dsqlsim: 1
            topology: {architecture: aurora-global, regions: [eu-west-1, eu-west-2]}
            workload: [{name: app, arrivals: 5/s, client: hikaricp, transactions: {writes: 1}}]
            """;

    @Test
    void aDesignForOneRegionLivesInTheFirst() {
        Port fit = Tiny.fit(Tiny.scenario(), "dsql-single-region");
        assertThat(fit.fits()).isTrue();
        assertThat(fit.scenario().workloads()).allSatisfy(each -> {
            assertThat(each.routing().home()).isEqualTo("us-east-1");
            assertThat(each.routing().failover()).isEmpty();
        });
        assertThat(fit.edits()).anySatisfy(each -> assertThat(each).contains("runs only in us-east-1"));
        assertThat(fit.scenario().settings().text("adjudicator.lease"))
                .as("constants are those of one region")
                .isNotEqualTo(Tiny.scenario().settings().text("adjudicator.lease"));
    }

    @Test
    void whatAScenarioSetsItselfStaysSet() {
        Scenario scenario = Tiny.scenario("membership.detect=1.5s");
        assertThat(Tiny.fit(scenario, "dsql-single-region")
                        .scenario()
                        .settings()
                        .text("membership.detect"))
                .isEqualTo("1.5s");
    }

    @Test
    void aRemovedRegionLosesItsUncheckedRecord() {
        Port port = Tiny.fit(Tiny.read(AURORA, "route53.unchecked=eu-west-2 eu-west-1"), "dsql-single-region");

        assertThat(port.scenario().settings().text("route53.unchecked")).isEqualTo("eu-west-1");
    }

    @Test
    void onlyANamedArchitectureGetsASecondRegion() {
        Scenario one = Tiny.read(AURORA, "topology={architecture: aurora-multi-az, regions: {eu-west-1: {zones: 2}}}");
        Port port = Tiny.fit(one, "aurora-global");

        assertThat(port.scenario().topology().places().fullRegionNames()).containsExactly("eu-west-1", "eu-west-2");
        assertThat(port.scenario().topology().places().zones(0)).isEqualTo(2);
        assertThat(port.edits()).singleElement().asString().contains("adds eu-west-2");
        assertThat(port.scenario().failures()).hasSizeGreaterThan(one.failures().size());
        assertThat(Port.all(one)).extracting(Port::reason).contains("it needs 2 regions; the scenario has 1");
    }

    @Test
    void theOwnArchitectureIsNeverPorted() {
        Scenario own = Tiny.read(AURORA, "topology.architecture=dsql-multi-region");

        assertThat(Tiny.fit(own, "dsql-multi-region").scenario()).isSameAs(own);
        assertThat(Tiny.fit(own, "dsql-single-region").scenario().workloads())
                .allMatch(each -> each.retry().attempts() == 1);
    }

    @Test
    void dsqlGetsEndpointsAndRetriesOfConflictsOnly() {
        Port port = Tiny.fit(
                Tiny.read(
                        AURORA,
                        "workload.app.retry={attempts: 1, unknown: retry}",
                        "workload.app.application={standby: eu-west-2}"),
                "dsql-multi-region");
        WorkloadSpec clients = Tiny.read(port.text()).workloads().get(0);

        assertThat(clients.retry())
                .extracting(RetrySpec::attempts, RetrySpec::conflictsOnly, RetrySpec::retryUnknown)
                .containsExactly(4, true, false);
        assertThat(clients.routing().failover()).containsExactly("eu-west-2");
        assertThat(clients.application().standbyEndpoint()).isEqualTo("eu-west-2");
        assertThat(port.edits())
                .hasSize(4)
                .anyMatch(each -> each.contains("retry conflicts"))
                .anyMatch(each -> each.contains("point-in-time recovery"));
    }

    @Test
    void dsqlIsSizedForTheLoad() {
        Scenario busy = Tiny.read(AURORA, "workload.app.arrivals=50000/s", "workload.app.connections.pool=2000");

        assertThat(busy.topology().shards()).isEqualTo(1);
        assertThat(Tiny.fit(busy, "dsql-single-region").scenario().topology().shards())
                .isGreaterThan(1);
    }

    @Test
    void aPartitionLosesOnlyItsWitness() {
        Port port = Tiny.fit(
                Tiny.scenario("faults=[{at: 1s, partition: {between: [[us-east-1], [us-east-2, us-west-2]]}},"
                        + " {at: 2s, region-outage: us-west-2}]"),
                "aurora-global");

        assertThat(Tiny.read(port.text()).faults())
                .extracting(each -> each.action().describe())
                .containsExactly("us-east-1 cut off from us-east-2");
        assertThat(port.omissions()).singleElement().asString().contains("region-outage-1");
        assertThat(port.scenario().faults()).extracting(Fault::id).containsExactly("partition-1", "region-outage-1");
    }

    @Test
    void aRunbookLosesOnlyTheStepsThatMoveTheWriter() {
        Port port = Tiny.fit(
                Tiny.read(
                        AURORA,
                        "monitoring=[{name: down, region: eu-west-2, watches: eu-west-1, action: {take-out: eu-west-1}}]",
                        "operations=[{after: down, failover: {to: eu-west-2}}, {after: down, put-back: eu-west-2}]",
                        "faults=[{at: 5s, region-outage: eu-west-1}, {at: 45s, failover: {to: eu-west-2}}]"),
                "dsql-multi-region");
        Scenario ported = Tiny.read(port.text());

        assertThat(ported.around().monitors()).hasSize(1);
        assertThat(ported.around().operations())
                .extracting(each -> each.order().action())
                .containsExactly("put-back");
        assertThat(ported.settings().text("compare.decision-time")).isEqualTo("40s");
        assertThat(ported.settings().overridden("monitoring.reaction")).isFalse();
        assertThat(port.scenario().faults()).extracting(Fault::kind).containsExactly("region-outage");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            self-managed      | restore                      | 30
            aurora-multi-az   | restore to eu-west-2         | 30
            dsql-multi-region | take-out eu-west-1           | 210
            """)
    void anAlarmKeepsItsDelays(String architecture, String recovery, long reactionSeconds) {
        Scenario original = Tiny.read(
                AURORA,
                "duration=1h",
                "backup.copy-to=eu-west-2",
                "monitoring=[{name: down, region: eu-west-2, watches: eu-west-1, reaction: 30s,"
                        + " alarm: {period: 5m}, action: {failover: {to: eu-west-2}}}]",
                "operations=[{id: reader, after: down, delay: 1m, add-instance: {to: eu-west-2}},"
                        + " {after: reader, delay: 2m, take-out: eu-west-1}]");
        Scenario ported = Tiny.read(Tiny.fit(original, architecture).text());

        assertThat(ported.around().monitors()).singleElement().satisfies(each -> {
            assertThat(each.order()).hasToString(recovery);
            assertThat(each.alarm())
                    .isEqualTo(original.around().monitors().getFirst().alarm());
            assertThat(each.reaction().median()).isEqualTo(reactionSeconds * 1_000_000_000L);
        });
        assertThat(ported.around().operations())
                .hasSize(architecture.startsWith("dsql") ? 0 : 1)
                .allMatch(each -> each.after().equals("down") && each.delayNanos() == 180_000_000_000L);
    }

    @Test
    void aPlannedOperationStaysInTheExperiment() {
        Port port = Tiny.fit(Tiny.read(AURORA, "operations=[{at: 20s, switchover: {to: eu-west-2}}]"), "self-managed");

        assertThat(Tiny.read(port.text()).around().operations()).isEmpty();
        assertThat(port.omissions()).singleElement().asString().contains("switchover to eu-west-2");
        assertThat(port.scenario().around().operations()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            self-managed    | operations=[{at: 11m, restore: {}}]
            self-managed    | operations=[{id: a, at: 2m, promote-reader: {to: eu-west-1}}, {after: a, delay: 9m, restore: {}}]
            self-managed    | faults=[{at: 1m, zone-outage: eu-west-1a}, {at: 630s, restore: {}}]
            aurora-multi-az | operations=[{at: 11m, add-instance: {to: eu-west-1}}]
            """)
    void aSelfManagedOperatorWaitsForATimedOrder(String architecture, String order) {
        Scenario written = Tiny.read(
                AURORA,
                "topology.architecture=" + architecture,
                "duration=14m",
                "workload.app.arrivals=0.2/s",
                "workload.app.region=eu-west-2",
                "workload.app.timeout=3s",
                "operator.decision-time=30s",
                "aurora.readers=0",
                "self-managed.standby=async",
                "self-managed.repoint=10s",
                "faults=[{at: 1m, zone-outage: eu-west-1a}]",
                order);
        Scenario scenario = architecture.equals("self-managed")
                ? written
                : Tiny.read(Tiny.fit(written, "self-managed").text());

        assertThat(MovedAlarmsTest.downtime(MovedAlarmsTest.run(scenario))).isBetween(600.0, 700.0);
        assertThat(OperatorPolicy.withoutFaults(scenario)
                        .settings()
                        .distribution("self-managed.detect")
                        .median())
                .as("the detection time after other faults")
                .isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            promote-reader: {to: eu-west-1} | 1
            failover: {to: eu-west-1}       | 1
            add-instance: {to: eu-west-1}   | 1
            take-out: eu-west-1             | 1
            failover: {to: eu-west-2}       | 0
            switchover: {to: eu-west-2}     | 0
            """)
    void onlyAnAlarmThatLeavesTheRegionReplacesTheSimulatedFailover(String action, int failovers) {
        Scenario scenario = Tiny.read(
                AURORA,
                "monitoring=[{region: eu-west-2, watches: eu-west-1, action: {" + action + "}}]",
                "faults=[{at: 10s, region-outage: eu-west-1}]");

        assertThat(OperatorPolicy.respond(scenario, scenario.faults().getFirst()))
                .hasSize(failovers)
                .allSatisfy(each -> assertThat(each.order()).hasToString("failover to eu-west-2"));
    }

    @Test
    void aRunbookAfterAnAlarmReplacesTheSimulatedFailover() {
        Scenario scenario = Tiny.read(
                AURORA,
                "duration=1h",
                "monitoring=[{name: down, region: eu-west-2, watches: eu-west-1, action: {take-out: eu-west-1}}]",
                "operations=[{after: down, delay: 20m, failover: {to: eu-west-2}}]",
                "faults=[{at: 10s, region-outage: eu-west-1}]");

        assertThat(OperatorPolicy.respond(scenario, scenario.faults().getFirst()))
                .isEmpty();
    }

    @Test
    void aSelfManagedOperatorWaitsForTheAlarm() {
        Scenario scenario = Tiny.read(
                AURORA,
                "topology.architecture=self-managed",
                "duration=15m",
                "workload.app.arrivals=1/s",
                "operator.decision-time=30s",
                "self-managed.standby=async",
                "monitoring=[{region: eu-west-2, watches: eu-west-1, probe: connect, every: 5m,"
                        + " alarm: {period: 5m, breaching: 3 of 3}, action: {restore: {}}}]",
                "faults=[{at: 1m, zone-outage: eu-west-1a}]");

        assertThat(MovedAlarmsTest.downtime(MovedAlarmsTest.run(scenario))).isGreaterThan(600);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{at: 10s, take-out: eu-west-1}, {at: 245s, failover: {to: eu-west-2}}",
                "{at: 10s, switchover: {to: eu-west-2}}, {at: 245s, failover: {to: eu-west-2}}",
                "{id: away, at: 10s, take-out: eu-west-1}, {after: away, delay: 235s, failover: {to: eu-west-2}}",
                "{at: 245s, failover: {to: eu-west-2}}, {at: 10m, put-back: eu-west-1}"
            })
    void theOperatorIsAsSlowAsTheStepThatRecoversTheDatabase(String steps) {
        Scenario scenario = Tiny.read(
                AURORA, "duration=20m", "faults=[{at: 5s, region-outage: eu-west-1}]", "operations=[" + steps + "]");

        assertThat(Tiny.fit(scenario, "self-managed").scenario().settings().nanos("operator.decision-time"))
                .isEqualTo(240_000_000_000L);
        assertThat(new DecisionFile(List.of("eu-west-1", "eu-west-2"), 5, null, null, List.of())
                        .text(new OwnWorkload(scenario, null)))
                .containsPattern("operator.decision-time: (4m|240s)");
    }

    @Test
    void dsqlHasThreeZonesUnlessTheApplicationWouldGainOne() {
        String twoZones = "topology={architecture: aurora-multi-az, regions: {eu-west-1: {zones: 2}}}";
        Port port = Tiny.fit(Tiny.read(AURORA, twoZones), "dsql-single-region");
        Scenario hosted = Tiny.read(AURORA, twoZones, "workload.app.application={standby: none}");

        assertThat(port.scenario().topology().places().zones(0)).isEqualTo(3);
        assertThat(port.edits()).anyMatch(each -> each.contains("3 zones in eu-west-1"));
        assertThat(Tiny.fit(hosted, "dsql-single-region").fits()).isFalse();
    }

    @Test
    void aLeaseThatIsTooShortForTheOtherDesignIsARefusal() {
        Scenario scenario = Tiny.read(AURORA, "adjudicator.lease=60ms");

        assertThat(Tiny.fit(scenario, "dsql-multi-region").reason()).contains("lease of 60ms is too short");
    }

    /** The text of each port holds every fault that has no sentence. */
    @Test
    @Tag("long")
    void everyBundledScenarioMovesWithoutASilentLoss() {
        String[] syntaxErrors = {"unknown", "expected"};
        assertThatThrownBy(() -> ScenarioReader.read("a.yaml", "dsqlsim: 1\nduration: []\nnosuch: 1\n", List.of()))
                .hasMessageContainingAll(syntaxErrors);

        for (String name : Library.NAMES) {
            Scenario original = Tiny.read(Library.bundled(name));
            for (Port port : Port.all(original).subList(1, Architectures.all().size())) {
                if (!port.fits()) {
                    assertThat(port.reason()).as(name).doesNotContain(syntaxErrors);
                    continue;
                }
                List<String> written =
                        Tiny.read(port.text()).faults().stream().map(Fault::id).toList();
                assertThat(port.scenario().faults())
                        .as("%s on %s", name, port.architecture().name())
                        .allMatch(each -> written.contains(each.id())
                                || port.omissions().toString().contains("'" + each.id() + "'"));
            }
        }
    }

    /** The default operator of most seeds would act within the first hour. */
    @ParameterizedTest
    @CsvSource({"1", "2"})
    void theDefaultOperatorWaitsForALateOrder(int seed) {
        Scenario scenario = Tiny.read(
                AURORA,
                "topology.architecture=self-managed",
                "seed=" + seed,
                "duration=130m",
                "workload.app.arrivals=0.02/s",
                "workload.app.region=eu-west-2",
                "workload.app.timeout=3s",
                "self-managed.standby=async",
                "self-managed.repoint=10s",
                "faults=[{at: 10m, zone-outage: eu-west-1a}]",
                "operations=[{at: 2h, restore: {}}]");

        assertThat(MovedAlarmsTest.downtime(MovedAlarmsTest.run(scenario))).isBetween(6_400.0, 7_000.0);
        assertThat(OperatorPolicy.withoutFaults(scenario).settings().hasLedgerDefault("self-managed.detect"))
                .as("the detection time after other faults is the default")
                .isTrue();
    }
}
