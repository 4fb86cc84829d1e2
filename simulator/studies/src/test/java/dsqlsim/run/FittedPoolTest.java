package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.architecture.Architecture;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.refit.Port;
import dsqlsim.render.page.RunReport;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState.StateFigures;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.workload.WorkloadSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pool that the scenario does not state does not decide the result. */
class FittedPoolTest {
    private static final String PEER_LOST = "faults: [{at: 5s, region-outage: us-east-2}]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            arrivals: 100/s                                               | 100   | 100
            arrivals: 2000/s                                              | 450   | 700
            arrivals: 2000/s, client: dsql-jdbc                           | 450   | 700
            arrivals: 2000/s, connections: {wait: 5s}                     | 450   | 700
            arrivals: 2000/s, client: hikaricp, connections: {pool: auto} | 450   | 700
            arrivals: 2000/s, client: hikaricp                            | 10    | 10
            arrivals: 2000/s, connections: {pool: 100}                    | 100   | 100
            arrivals: 6000/s                                              | 1000  | 1000
            clients: {count: 7}                                           | 100   | 100
            clients: {count: 401}                                         | 401   | 401
            clients: {count: 20000, think: 1m}                            | 10000 | 10000
            """)
    void onlyAnUnstatedPoolFollowsTheLoad(String load, int least, int most) throws InvalidScenario {
        assertThat(pools(scenario(load + ", transactions: {writes: 1}", "")).get(0))
                .isBetween(least, most);
    }

    @Test
    void aSurgeAndADistantEndpointNeedMoreConnections() throws InvalidScenario {
        assertThat(pools(scenario(
                        "clients: {count: 200}, transactions: {reads: 1}",
                        "faults: [{at: 5s, for: 5s, load: {factor: x3}}]")))
                .containsExactly(600);
        String reads = "arrivals: 1000/s, transactions: {reads: 5, statements: 5}";
        assertThat(pools(scenario(reads, ""))).containsExactly(100);
        assertThat(pools(scenario(reads + ", routing: {failover: [us-east-2]}", ""))
                        .get(0))
                .isGreaterThan(300);
    }

    @Test
    void workloadsShareTheLimitAndSpareConnectionsComeLast() throws InvalidScenario {
        assertThat(pools(scenario(
                        "clients: {count: 300}, transactions: {reads: 1}}, {arrivals: 200/s, transactions: {reads: 1, work: 1s}",
                        "settings: {router.max-connections: 600}")))
                .containsExactly(300, 300);
    }

    @Test
    void smallPoolsTogetherStayWithinTheLimit() throws InvalidScenario {
        String load = "arrivals: 100/s, transactions: {writes: 1}";
        assertThat(pools(scenario(String.join("}, {", load, load, load), "settings: {router.max-connections: 200}")))
                .containsExactly(66, 66, 66);
    }

    /** Alone and without a timeout, each load gets 550 connections. It needs 138. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | timeout: 2s              | ''                                          | 550
            1 | timeout: 1s              | ''                                          | 325
            1 | timeout: 200ms           | ''                                          | 280
            2 | timeout: 9s              | ''                                          | 500
            2 | connections: {pool: 550} | ''                                          | 550
            2 | timeout: 1s              | settings: {router.connect-burst: unlimited} | 550
            1 | timeout: 1s              | objectives: {rto: 4.5s}                     | 325
            1 | timeout: 1s              | expect: [latency.transaction.p99 < 4s]      | 325
            1 | timeout: 1s              | expect: [availability > 99%]                | 325
            1 | timeout: 1s              | faults: [{at: 5s, conflict: {share: 70%}}]  | 550
            1 | timeout: 1s, keys: {space: 20000} | ''                                 | 325
            """)
    void spareConnectionsShareTheBurstAllowance(int count, String client, String rest, int size)
            throws InvalidScenario {
        String load = "arrivals: 2000/s, transactions: {reads: 2, writes: 1}, " + client;
        assertThat(pools(scenario(String.join("}, {", Collections.nCopies(count, load)), rest)))
                .containsOnly(size);
    }

    @Test
    void connectionsForRetriesAreNotSpare() throws InvalidScenario {
        String load = "arrivals: 1500/s, transactions: {writes: 1}, keys: {space: 300}";
        assertThat(pools(scenario(load + ", timeout: 500ms", "")))
                .isEqualTo(pools(scenario(load, "settings: {router.connect-burst: unlimited}")));
    }

    @Test
    @Tag("long")
    void theQuotaRefusesOnlyPoolsWithoutSpareConnectionsAndTheCauseNamesBoth() throws InvalidScenario {
        String load = "name: app, arrivals: 400/s, transactions: {writes: 1}, timeout: ";
        String quota = PEER_LOST + "\nsettings: {router.connect-burst: 200, router.connect-rate: 20/s}";
        assertThat(run(scenario(load + "1s", quota)).warnings()).noneMatch(each -> each.contains("53400"));
        RunResult refused = run(scenario(load + "400ms", quota));
        assertThat(TerminalReport.render(RunReport.of(refused, List.of()), false, 500))
                .containsPattern("Cause.*burst allowance.*60 for app");
    }

    /** Each load keeps over 100 connections busy, by Little's law. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {writes: 1, statements: 7} | topology: {architecture: aurora-multi-az, regions: [us-east-1, eu-west-1]};settings: {backup.copy-to: eu-west-1}
            {writes: 1}                | faults: [{at: 5s, impair: {isolate: [us-east-1], delay: 200ms}}]
            {steps: [{insert: t}, {work: 20s, when: "random(1, 100) <= 2"}]} | tables: {t: {}}
            """)
    void restoresDelaysAndRareStepsCount(String transactions, String rest) throws InvalidScenario {
        assertThat(pools(scenario("arrivals: 300/s, transactions: " + transactions, rest.replace(';', '\n')))
                        .get(0))
                .isGreaterThan(240);
    }

    @Test
    @Tag("slow")
    void theNeedOfASaturatedPoolIncludesTheTimeToConnect() throws InvalidScenario {
        RunResult result = run(scenario(
                "arrivals: 40/s, routing: {home: us-east-2}, connections: {max-age: 0s, pool: 2}, transactions: {reads: 1}",
                ""));
        assertThat(result.workloads().get(0).pool().needed()).isBetween(4, 7);
    }

    @Test
    void anotherArchitectureGetsThePoolOfItsOwnFile() throws InvalidScenario {
        String load = "arrivals: 3000/s, transactions: {writes: 1, work: 500ms}";
        Scenario aurora = scenario(load, "topology: {architecture: aurora-multi-az, regions: [us-east-1]}");
        Scenario dsql = scenario(load, "");
        assertThat(pools(Port.to(dsql, aurora.topology().design()).scenario()))
                .isEqualTo(pools(aurora))
                .isNotEqualTo(pools(dsql));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            arrivals: 80/s, client: dsql-pgx       | 0ms | 10000 | saturated.*needs [67] connections.*one process
            arrivals: 80/s, connections: {pool: 4} | 0ms | 10000 | saturated.*needs [67] connections[^.]*$
            arrivals: 400/s                        | 250ms | 115 | saturated.*needs 1[23]. connections.*router.max-connections = 115
            """)
    @Tag("long")
    void theCauseGivesTheConnectionsNeeded(String load, String work, int limit, String cause) throws InvalidScenario {
        RunResult result = run(scenario(
                load + ", transactions: {writes: 1, work: " + work + "}",
                PEER_LOST + "\nsettings: {router.max-connections: " + limit + "}"));
        assertThat(OutageCause.of(result, lasting(result).orElseThrow()).clause())
                .containsPattern(cause);
    }

    @Test
    @Tag("long")
    void aDeadConnectionDoesNotHideAPoolThatIsTooSmall() throws InvalidScenario {
        RunResult result = run(scenario(
                        "arrivals: 200/s, client: dsql-pgx, transactions: {writes: 1}",
                        "faults: [{at: 3s, zone-outage: us-east-1b}]")
                .lasting(40_000_000_000L));
        assertThat(result.warnings()).anyMatch(each -> each.contains("dead connections"));
        assertThat(result.warnings()).anyMatch(each -> each.matches(".*the 4 connections.*needs [56] .*"));
        assertThat(FailingLoad.of(result).orElseThrow().remedy()).containsPattern("pool from 4 to more than [56]$");
    }

    @Test
    void clientsThatShareAPoolGetAWarning() throws InvalidScenario {
        assertThat(run(scenario("clients: {count: 8}, client: dsql-pgx, transactions: {reads: 1, work: 200ms}", ""))
                        .warnings())
                .anyMatch(each -> each.contains("8 clients queue for 4 connections"));
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"clients: {count: 1800}", "arrivals: 300/s"})
    void theStartOfARunExceedsNoConnectionRate(String load) throws InvalidScenario {
        RunResult result =
                run(scenario(load + ", transactions: {reads: 1, work: 6s}", "").lasting(10_000_000_000L));
        assertThat(result.workloads().get(0).errors()).isEmpty();
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.OTHER)
    void doublingThePoolChangesNoAnswer() throws InvalidScenario {
        String text = Campaign.input("scenario.yaml", generated(Campaign.firstSeed()));
        Scenario fitted = ScenarioReader.read("load.yaml", text, List.of());
        WorkloadSpec load = fitted.workloads().get(0);
        // The origin stays, so that both runs start with the same connections.
        WorkloadSpec larger =
                load.withPool(2 * load.connections().pool(), load.client().poolOrigin());
        RunResult own = run(fitted);
        RunResult doubled = run(fitted.toBuilder().workloads(List.of(larger)).build());
        if (lasting(own).isPresent() && lasting(doubled).isEmpty()) {
            assertThat(OutageCause.of(own, lasting(own).get()).clause())
                    .as(text)
                    .containsPattern("max-connections|connect-rate");
        }
        if (own.workloads().get(0).pool().limit() == null) {
            List<Double> one = before(own).abortRateInterval();
            List<Double> other = before(doubled).abortRateInterval();
            assertThat(Math.max(one.get(0), other.get(0)))
                    .as(text)
                    .isLessThanOrEqualTo(Math.min(one.get(1), other.get(1)));
        }
    }

    /** Returns a load that needs 10 to 2,000 connections, with a fault from which its architecture can recover. */
    private static String generated(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Architecture> all = Architectures.all();
        Architecture design = all.get(seed % all.size());
        boolean several = design.span().several();
        int connections = (int) (10 * Math.pow(200, random.nextDouble()));
        int rate = random.nextInt(40, 250);
        String arrivals = random.nextInt(3) == 0 ? "clients: {count: " + connections + "}" : "arrivals: " + rate + "/s";
        int workMillis = 1_000 * connections / rate;
        int at = 5 + 2 * workMillis / 1_000;
        String peer = random.nextBoolean() ? "us-east-2" : "us-west-2";
        String fault = "zone-outage: us-east-1a";
        int recoverySeconds = 45;
        switch (design.family()) {
            case DSQL, ACTIVE_ACTIVE ->
                fault = several ? "region-outage: " + (random.nextBoolean() ? peer : "us-east-1") : fault;
            case AURORA -> {
                fault = several ? "region-outage: us-east-1}, {at: " + at + "s, failover: {to: " + peer + "}" : fault;
                recoverySeconds = 180;
            }
            default -> {
                fault += ", for: 20s";
                recoverySeconds = 120;
            }
        }
        if (several && seed % 5 == 4) {
            fault = "impair: {isolate: [us-east-1], clients: true, delay: " + random.nextInt(10, 100) + "ms}";
        }
        String limit = design.family() == Architecture.Family.DSQL ? "router" : "engine";
        return """
                dsqlsim: 1
                seed: %d
                duration: %ds
                topology: {architecture: %s, regions: [us-east-1%s]}
                workload: [{%s, transactions: {reads: 4, writes: 1, statements: %d, work: %dms}, keys: {space: %d}%s}]
                faults: [{at: %ds, %s}]
                settings: {%s}
                """.formatted(
                        seed,
                        at + recoverySeconds + 3 * workMillis / 1_000,
                        design.name(),
                        several ? ", " + peer : "",
                        arrivals,
                        random.nextInt(1, 6),
                        workMillis,
                        connections * random.nextInt(5, 100),
                        several ? ", routing: {failover: [" + peer + "]}" : "",
                        at,
                        fault,
                        random.nextInt(6) == 0 ? limit + ".max-connections: " + connections * 11 / 10 : "");
    }

    private static StateFigures before(RunResult result) {
        return result.faults().get(0).findings().settled().workloads().get(0).before();
    }

    private static Optional<RecoveryTime> lasting(RunResult result) {
        return result.faults().get(0).rto().stream()
                .filter(each -> each.seconds() == null && each.downtime() != null)
                .findFirst();
    }

    private static List<Integer> pools(Scenario scenario) {
        return scenario.workloads().stream()
                .map(each -> each.connections().pool())
                .toList();
    }

    private static Scenario scenario(String workload, String rest) throws InvalidScenario {
        return ScenarioReader.read(
                "load.yaml", "dsqlsim: 1\nduration: 25s\nworkload: [{" + workload + "}]\n" + rest, List.of());
    }

    private static RunResult run(Scenario scenario) {
        return Small.trial(scenario, scenario.seed(), Options.STANDARD).result();
    }
}
