package dsqlsim.run.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.evidence.FailureRun;
import dsqlsim.evidence.RunRequest;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.workload.Clients;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScaleModelTest {
    private static Scenario read(String text) throws InvalidScenario {
        return ScenarioReader.read("system.yaml", "dsqlsim: 1\nname: system\n" + text, List.of());
    }

    private static RunResult run(Scenario scenario, RunFidelity form) {
        return Runs.run(
                ScaleModel.of(scenario).apply(scenario, form),
                scenario.topology().design(),
                1,
                Options.STANDARD.withoutChecks());
    }

    @Test
    void aCopyRejectsForwardedSessionsIfTheRealSystemDoes() throws InvalidScenario {
        for (int pool : List.of(240, 260, 300)) {
            Scenario real = read("""
                    duration: 30s
                    topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                    settings: {aurora-global.write-forwarding: session, engine.max-connections: 1000}
                    workload:
                      - {name: far, region: us-east-2, arrivals: 3000/s, transactions: {writes: 1}, connections: {pool: %d}}
                      - {name: jobs, region: us-east-1, arrivals: 1/s, transactions: {writes: 1}}
                    """.formatted(pool));
            for (RunFidelity form : List.of(RunFidelity.SCALED, RunFidelity.LIGHT)) {
                Scenario copy = ScaleModel.of(real).apply(real, form);
                int sessions = copy.workloads().get(0).connections().pool();
                double limit = copy.settings().number("engine.max-connections");

                assertThat(sessions).isLessThan(pool / 2);
                assertThat(sessions > limit * copy.settings().number("aurora-global.forwarding-share"))
                        .as("pool of %d, %s", pool, form)
                        .isEqualTo(pool > 250);
            }
        }
    }

    @Test
    void sparseHeartbeatsKeepLatencyAndAborts() throws InvalidScenario {
        Scenario scenario = read("""
                duration: 30s
                warmup: 2s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                tables: {counter: {key: [1..4]}}
                workload:
                  - name: web
                    region: us-east-2
                    arrivals: 40/s
                    retry: none
                    transactions:
                      - {name: read, steps: [{read: "counter(random(1, 4))"}]}
                      - {name: write, steps: [{update: "counter(random(1, 4))"}]}
                """);
        RunResult full = run(scenario, RunFidelity.FULL);
        RunResult sparse = run(scenario, RunFidelity.SCALED);
        WorkloadResult real = full.workloads().get(0);
        WorkloadResult model = sparse.workloads().get(0);

        assertThat(sparse.run().events()).isLessThan(full.run().events() / 2);
        assertThat(real.abortRate()).isGreaterThan(0.03);
        assertThat(model.abortRate()).isCloseTo(real.abortRate(), withinPercentage(5));
        assertThat(real.latency()).isNotEmpty().allSatisfy((kind, latency) -> {
            assertThat(model.latency().get(kind).p50()).as(kind).isCloseTo(latency.p50(), withinPercentage(5));
            assertThat(model.latency().get(kind).p99()).as(kind).isCloseTo(latency.p99(), withinPercentage(15));
        });
    }

    @Test
    @Tag("long")
    void costsReferToTheRealLoad() throws InvalidScenario {
        Scenario scenario = read("""
                duration: 10s
                warmup: 1s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                tables: {item: {key: [1..1000000]}}
                workload:
                  - name: web
                    arrivals: 800/s
                    retry: none
                    connections: {pool: 200}
                    transactions: [{name: write, steps: [{update: "item(random(1, 1000000))"}]}]
                faults: [{at: 5s, for: 2s, conflict: {share: 50%}}]
                """);
        RunResult full = run(scenario, RunFidelity.FULL);
        RunResult scaled = run(scenario, RunFidelity.SCALED);

        assertThat(ScaleModel.of(scenario).factor(RunFidelity.SCALED)).isEqualTo(4);
        assertThat(scaled.cost().total()).isCloseTo(full.cost().total(), withinPercentage(10));
    }

    @Test
    void lostCommitsReferToTheRealLoad() throws InvalidScenario {
        Scenario scenario = read("""
                duration: 12s
                warmup: 1s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                tables: {event: {}}
                workload:
                  - name: web
                    arrivals: 800/s
                    connections: {pool: 200}
                    transactions: [{name: log, steps: [{insert: event}]}]
                settings: {aurora-global.lag: 2s, aurora-global.failover-time: 1s}
                faults:
                  - {at: 6s, region-outage: us-east-1}
                  - {at: 7s, failover: {to: us-east-2, decision-time: 0s}}
                """);

        assertThat(run(scenario, RunFidelity.SCALED).faults().get(0).rpo().lost())
                .isCloseTo(2 * 800L, withinPercentage(15));
    }

    /** The standby misses about 15 MiB of the real log, so its agent must not promote it. */
    @Test
    @Tag("slow")
    void theLagLimitOfAStandbyShrinksWithTheLoad() throws InvalidScenario {
        Scenario scenario = read("""
                duration: 120s
                warmup: 2s
                topology: {architecture: self-managed, regions: [us-east-1]}
                tables: {event: {}}
                workload:
                  - name: web
                    arrivals: 1000/s
                    timeout: 2s
                    connections: {pool: 200}
                    transactions: [{name: log, steps: [{insert: event}]}]
                settings: {self-managed.standby: async, self-managed.failover: automatic, self-managed.max-lag: 5MiB}
                faults:
                  - {at: 5s, for: 20s, zone-outage: us-east-1b}
                  - {at: 24s, zone-outage: us-east-1a}
                objectives: {zone: {rto: 70s}}
                """);
        Scenario tolerant = scenario.toBuilder()
                .settings(scenario.settings().with("self-managed.max-lag", "50MiB"))
                .build();

        assertThat(lightVerdict(scenario)).isEqualTo(Verdict.MISSED);
        assertThat(lightVerdict(tolerant)).isEqualTo(Verdict.MET);
    }

    private static Verdict lightVerdict(Scenario scenario) {
        return new FailureRun(
                        scenario, 1, Options.STANDARD.withoutChecks(), RunRequest.verdict(ScaleModel.of(scenario)))
                .simulate()
                .verdict();
    }

    private static ScaleModel withStock(String topology, int rows, String steps) throws InvalidScenario {
        return ScaleModel.of(
                read("""
                duration: 30s
                topology: {%s}
                tables: {product: {key: [1..20000]}, stock: {key: [1..%d]}, orders: {}}
                workload:
                  - arrivals: 1000/s
                    connections: {pool: 400}
                    transactions:
                      - {name: browse, weight: 850, steps: [{read: "product(random(1, 20000))"}]}
                      - {name: order, weight: 150, steps: [%s]}
                """.formatted(topology, rows, steps.replace("ROW", "'stock(random(1, " + rows + "))'"))));
    }

    @Test
    void aSystemThatCanDeadlockKeepsItsRowsAndItsPool() throws InvalidScenario {
        String aurora = "architecture: aurora-multi-az, regions: [us-east-1]";
        for (String steps : List.of("{update: ROW}, {update: ROW}", "{update: ROW, times: 2}")) {
            ScaleModel model = withStock(aurora, 100, steps);
            assertThat(model.scalesLoad()).as(steps).isFalse();
            assertThat(model.obstacle()).contains("deadlock");
            assertThat(model.light().folds()).isEmpty();
            assertThat(model.light().scale().workloads().get(0).connections()).isEqualTo(1);
        }
        assertThat(withStock(aurora, 100, "{update: ROW}, {insert: orders}").scalesLoad())
                .isTrue();
        assertThat(withStock(aurora, 10_000_000, "{update: ROW}, {update: ROW}").scalesLoad())
                .isTrue();
    }

    @Test
    void aLastingFailureBesideRepeatingFaultsRunsAtFullSize() throws InvalidScenario {
        String system = """
                duration: 60s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{arrivals: 2000/s, connections: {pool: 400}, transactions: {reads: 1}}]
                objectives: {zone: {rto: 60s}}
                faults:
                  - {at: 10s, for: 1s, every: 10s, zone-outage: us-east-1c}
                """;
        Scenario repeating = read(system);
        Scenario lasting = read(system + "  - {at: 15s, zone-outage: us-east-1b}\n");

        assertThat(ScaleModel.of(repeating).forFaultsOf(repeating).scalesLoad()).isTrue();
        assertThat(ScaleModel.of(lasting).forFaultsOf(lasting).obstacle()).contains("repeating faults");
    }

    @Test
    void rareTypesHaveMoreRequestsInAWatch() throws InvalidScenario {
        ScaleModel model = ScaleModel.of(read("""
                duration: 60s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload:
                  - arrivals: 2000/s
                    connections: {pool: 400}
                    transactions: [{name: usual, weight: 1990, reads: 1}, {name: rare, weight: 10, reads: 2}]
                """));

        assertThat(model.light().scale().weight(0, 1)).isGreaterThan(40);
        assertThat(model.watch().scale().weight(0, 1)).isBetween(5, 10);
        assertThat(model.watch().scale().weight(0, 0))
                .isEqualTo(model.light().scale().weight(0, 0));
    }

    @Test
    void aFoldedTableStaysOnEveryShard() throws InvalidScenario {
        Scenario scenario = read("""
                duration: 60s
                topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 8}
                tables: {counter: {key: [1..16]}}
                workload:
                  - arrivals: 1000/s
                    connections: {pool: 200}
                    transactions:
                      - {name: browse, weight: 998, reads: 1}
                      - {name: count, weight: 2, steps: [{update: "counter(random(1, 16))"}]}
                """);
        List<WorkloadSpec> light =
                ScaleModel.of(scenario).apply(scenario, RunFidelity.LIGHT).workloads();

        assertThat(Clients.samplePlans(light, 0, 1, 200, 1_000).stream()
                        .map(plan -> plan.rows[0] % 8)
                        .distinct())
                .hasSize(8);
    }

    @Test
    void aFoldDoesNotRoundBusyRowsDown() throws InvalidScenario {
        for (int rows : List.of(63, 99, 137)) {
            ScaleModel model =
                    withStock("architecture: dsql-single-region, regions: [us-east-1]", rows, "{update: ROW}");
            for (SmallerLoad load : List.of(model.light(), model.scaled())) {
                int fold = load.folds().getOrDefault("stock", 1);
                assertThat(rows % fold).as("%d rows, folded by %d", rows, fold).isLessThanOrEqualTo(rows / 50);
            }
        }
    }
}
