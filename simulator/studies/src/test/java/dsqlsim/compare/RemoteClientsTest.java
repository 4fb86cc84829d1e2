package dsqlsim.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.assess.FailureCell;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.fault.Fault;
import dsqlsim.refit.Port;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.FailureRate;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients can run in the witness, or in a region that the topology lacks. */
class RemoteClientsTest {
    /** Oregon is DSQL's witness. It is nearer to Ohio than to Virginia. */
    private static final String TEXT = """
            dsqlsim: 1
            duration: 6s
            repeat: 1
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2]}
            workload: [{name: app, region: us-west-2, arrivals: 10/s, transactions: {writes: 1}, timeout: 2s}]
            """;

    private static final String HOSTED = "workload.app.application={standby: none}";

    /** Semicolons separate the overrides in each argument. */
    private static Scenario scenario(String... overrides) {
        return Tiny.read(
                TEXT,
                Stream.of(overrides)
                        .flatMap(each -> Stream.of(each.split(";", -1)))
                        .toArray(String[]::new));
    }

    private static String on(String architecture) {
        boolean several = List.of("dsql-multi-region", "aurora-global", "active-active-lww")
                .contains(architecture);
        return "topology.architecture=" + architecture + (several ? "" : ";topology.regions=[us-east-1]");
    }

    private static RunResult run(Scenario scenario) {
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
    }

    private static RoutingSpec routing(Scenario scenario) {
        return scenario.workloads().getFirst().routing();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dsql-multi-region  | seed=1                                                            | us-east-2
            dsql-multi-region  | workload.app.region=EU-West-1                                     | us-east-1
            dsql-multi-region  | network={us-west-2 - us-east-1: 5ms}                              | us-east-1
            active-active-lww  | seed=1                                                            | us-east-2
            aurora-multi-az    | topology.regions=[us-east-1, us-east-2]                           | us-east-1
            aurora-global      | seed=1                                                            | us-east-1
            aurora-global      | workload.app.routing.reads=reader                                 | us-east-2
            aurora-global      | workload.app.routing.reads=reader;aurora-global.headless=on       | us-east-1
            aurora-global      | workload.app.routing.reads=reader;aurora-global.endpoint=regional | us-east-1
            aurora-global      | workload.app.transactions={reads: 1};aurora-global.endpoint=regional | us-east-2
            aurora-global      | aurora-global.write-forwarding=session                            | us-east-2
            aurora-global      | aurora-global.write-forwarding=session;isolation=serializable     | us-east-1
            """)
    void theDefaultEndpointIsTheNearestThatServes(String architecture, String overrides, String home) {
        assertThat(routing(scenario(on(architecture), overrides)).home()).isEqualTo(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dsql-single-region", "aurora-multi-az"})
    @Tag("slow")
    void listingTheirRegionInTheTopologyChangesNothing(String architecture) {
        String overrides = on(architecture) + ";workload.app.routing.home=us-east-1;" + HOSTED
                + ";faults=[{at: 2s, for: 1s, zone-outage: us-west-2b}]";

        RunResult listed = run(scenario(overrides, "topology.regions=[us-east-1, us-west-2]"));

        assertThat(run(scenario(overrides)).workloads()).isEqualTo(listed.workloads());
    }

    @ParameterizedTest
    @CsvSource({
        "dsql-multi-region, us-west-2",
        "dsql-multi-region, eu-west-1",
        "dsql-single-region, eu-west-1",
        "aurora-multi-az, eu-west-1",
        "aurora-global, eu-west-1",
        "self-managed, eu-west-1",
        "active-active-lww, eu-west-1"
    })
    @Tag("slow")
    void theLossOfTheirRegionStopsOnlyTheirApplication(String architecture, String region) {
        RunResult result = run(scenario(
                on(architecture),
                "workload.app.region=" + region + ";" + HOSTED + ";cache={}",
                "workload+={name: near, arrivals: 10/s, transactions: {writes: 1}}",
                "duration=24s;objectives.rto=5s;faults=[{at: 4s, region-outage: " + region + "}]"));
        RecoveryTime outage = Outages.longest(result.faults()).orElseThrow();

        assertThat(result.workloads().getFirst().transactions().gaveUp()).isZero();
        assertThat(result.workloads().getLast().transactions().succeeded()).isBetween(20L, 60L);
        assertThat(outage.seconds()).isNull();
        assertThat(OutageCause.of(result, outage).clause())
                .isEqualTo("the application in " + region + " is down, and no standby takes its users");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "workload.app.routing={failover: [us-east-1, us-east-2]}",
                "workload.app.routing={by: dns, policy: latency, failover: [us-east-1, us-east-2]}"
            })
    @Tag("slow")
    void theyFailOverFromTheNearestEndpoint(String routing) {
        RunResult result = run(scenario(
                "workload.app.region=eu-west-1;routing.dns-ttl=1s;route53.interval=1s;duration=30s",
                routing,
                "faults=[{at: 4s, region-outage: us-east-1}]"));

        assertThat(Outages.longest(result.faults()).orElseThrow().seconds()).isBetween(3.0, 15.0);
    }

    @Test
    @Tag("slow")
    void aStandbyUsesTheEndpointNearestToItself() {
        RunResult result = run(scenario(
                "workload.app.region=us-east-1;workload.app.application={standby: us-west-1}",
                "routing.dns-ttl=1s;route53.interval=1s;duration=30s;faults=[{at: 4s, region-outage: us-east-1}]"));

        assertThat(Outages.longest(result.faults()).orElseThrow().seconds()).isBetween(3.0, 15.0);
    }

    @Test
    void aFailoverListNeedsAnotherEndpoint() {
        assertThatThrownBy(() -> scenario("workload.app.routing.failover=[us-east-2]"))
                .hasMessageContaining("us-east-2 is the default endpoint of clients in us-west-2");
    }

    @Test
    void aMisspelledRegionGetsASuggestion() {
        assertThatThrownBy(() -> scenario("workload.app.region=eu-wset-1"))
                .hasMessageContaining("did you mean 'eu-west-1'?");
    }

    @Test
    @Tag("slow")
    void theRegionOfAnApplicationIsATargetOfStudies() {
        Scenario hosted = scenario("workload.app.region=eu-west-1;workload.app.application={standby: us-east-2}");
        Scenario external = scenario("workload.app.region=eu-west-1");

        assertThat(FailureCell.standard(hosted))
                .filteredOn(each -> each.label().contains("eu-west-1"))
                .extracting(FailureCell::kind)
                .containsExactly("zone", "partition", "region", "failback", "app-outage");
        assertThat(hosted.failures())
                .extracting(FailureRate::text)
                .contains("region-outage eu-west-1", "zone-outage eu-west-1c");
        assertThat(FailureCell.standard(external))
                .noneMatch(each -> each.label().contains("eu-west-1"));
        assertThat(external.failures()).noneMatch(each -> each.text().contains("eu-west-1"));
    }

    @Test
    void aComparisonFailsTheirRegionWithoutTheFailoverOfTheDatabase() {
        Scenario global = scenario(
                on("aurora-global"),
                HOSTED,
                "faults=[{at: 2s, region-outage: us-east-1}, {at: 3s, failover: {to: us-east-2}}]");

        List<StruckScenario> strikes = StruckScenario.of(Tiny.fit(global, "aurora-global"), false);

        assertThat(strikes).extracting(StruckScenario::region).containsExactly("us-east-1", "us-east-2", "us-west-2");
        assertThat(strikes.getLast().scenario().faults())
                .extracting(Fault::kind)
                .containsExactly("region-outage");
    }

    @Test
    @Tag("slow")
    void everyArchitectureKeepsTheClientsAndFaultsOfTheWitness() {
        Scenario original = scenario(HOSTED, "faults=[{at: 2s, zone-outage: us-west-2a}]");

        for (Port each : Port.all(original).stream().skip(1).toList()) {
            Scenario file = Tiny.read(each.text());
            assertThat(file.workloads()).extracting(WorkloadSpec::region).containsExactly("us-west-2");
            assertThat(file.faults()).as(each.architecture().name()).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"seed=1", "workload.app.routing.failover=[us-east-2]"})
    void aPortFromAuroraCanFailOverFromItsNewNearestEndpoint(String overrides) {
        Port port = Tiny.fit(scenario(on("aurora-global"), overrides), "dsql-multi-region");

        assertThat(routing(port.scenario()).home()).isEqualTo("us-east-2");
        assertThat(routing(port.scenario()).failover()).containsExactly("us-east-1");
    }

    @Test
    void aDecisionLeavesThemInTheirRegion() {
        OwnWorkload own = new OwnWorkload(scenario(), null);

        Scenario decision =
                Tiny.read(new DecisionFile(own.regions().orElseThrow(), 10, "30s", "0s", List.of()).text(own));

        assertThat(decision.workloads()).extracting(WorkloadSpec::region).containsExactly("us-west-2");
        assertThat(routing(decision).home()).isEqualTo("us-east-2");
        assertThat(routing(decision).failover()).containsExactly("us-east-1");
    }
}
