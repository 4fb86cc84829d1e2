package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import dsqlsim.answers.CauseOracle.Grade;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.diagnosis.EventPhrases;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.parallel.Parallel;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.ReplayedOutage;
import dsqlsim.report.RunResult;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.sensitivity.CauseReplay;
import dsqlsim.testing.OneSeed;
import dsqlsim.vocabulary.EventTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays confirm, replace or withhold an inferred cause, and {@code --set} reproduces their figures. */
@Tag("slow")
class CauseReplayTest {
    private static final String REPLAYED_DETECTION = "failover-detect = 10s, the RTO";

    private static final String SLOW_DETECTION = """
            dsqlsim: 1
            duration: 80s
            topology: {architecture: aurora-multi-az}
            settings: {aurora.failover-detect: 20s}
            workload: [{name: app, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
            faults: [{at: 10s, zone-outage: us-east-1a}]
            """;

    @TempDir
    private Path folder;

    /** A replay raises a limit fourfold, and AWS grants 100 connections a second. */
    @ParameterizedTest
    @CsvSource({"20, true", "30, false"})
    void noReplayExceedsAQuotaThatAwsDoesNotRaise(int rate, boolean raised) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("quota.yaml", """
                dsqlsim: 1
                duration: 25s
                topology: {architecture: dsql-single-region}
                settings: {router.connect-rate: %d/s, router.connect-burst: 10}
                workload: [{name: a, arrivals: 10/s, transactions: {reads: 1}, retry: none, connections: {max-age: 0s}}]
                faults: [{at: 5s, for: 8s, load: {workload: a, factor: x4}}]
                """.formatted(rate), List.of());
        RunResult result = Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);

        WorstOutage outage =
                WorstOutage.explained(CauseReplay.test(result, scenario)).orElseThrow();

        assertThat(outage.cause().orElseThrow()).contains("53400");
        assertThat(OutageCause.waitOf(outage.time()).replays()).hasSize(raised ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timeout: 10s                  | timeout
            retry: none                   | connections.dead-after
            client: [dsql-jdbc, hikaricp] | connections.validation-timeout
            """)
    @Tag("long")
    void clientsOfALostZoneWaitForTheirOwnTimer(String client, String timer) throws InvalidScenario {
        CauseOracle oracle = CauseOracle.of("""
                dsqlsim: 1
                seed: 23
                duration: 45s
                topology: {architecture: dsql-single-region}
                workload: [{name: a, clients: {count: 4, think: 500ms}, transactions: {reads: 1, writes: 1}, %s}]
                faults: [{at: 15s, zone-outage: us-east-1a}]
                """.formatted(client)).orElseThrow();

        assertThat(oracle.outage().time().parts()).containsOnlyKeys("dead-connection");
        assertThat(oracle.inferred().setting()).isEqualTo("workload.a." + timer);
        assertThat(oracle.tested().replays())
                .singleElement()
                .matches(each -> each.seconds() < 0.6 * oracle.outage().seconds());
    }

    /** A repair, a drain and a client's timeout can fall within a few seconds. A single client has no others that are served. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clients: {count: 1, think: 200ms}, timeout: 8s | zone-outage: us-east-1b                                 | dead-connection
            clients: {count: 9, think: 400ms}, timeout: 9s | for: 10s, zone-outage: us-east-1b                       | dead-connection
            clients: {count: 9, think: 400ms}, timeout: 9s | for: 9s, zone-outage: us-east-1b                        | dead-connection
            clients: {count: 9, think: 400ms}              | for: 11s, zone-outage: us-east-1a                       | fault
            clients: {count: 9, think: 400ms}              | partition: {between: [us-east-1c, us-east-1a]}          | suspect
            arrivals: 30/s                                 | for: 9s, partition: {between: [us-east-1c, us-east-1a]} | suspect
            """)
    @Tag("long")
    void theWaitThatEndedAnOutageIsItsCause(String load, String fault, String phase) throws InvalidScenario {
        CauseOracle oracle = CauseOracle.of("""
                dsqlsim: 1
                seed: 82
                duration: 36s
                topology: {architecture: dsql-single-region}
                workload: [{name: app, transactions: {reads: 1, writes: 1}, %s}]
                faults: [{at: 6s, %s}]
                """.formatted(load, fault)).orElseThrow();

        assertThat(oracle.inferred().phase()).isEqualTo(phase);
        assertThat(oracle.grade(oracle.inferred())).isEqualTo(Grade.RIGHT);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(
            strings = {
                "coincident-drain",
                "coincident-repair",
                "detection-during-a-fault",
                "hang-after-a-failover",
                "longer-fault-starts-a-restore",
                "no-healthy-endpoint",
                "rebuilt-behind-a-stale-name",
                "repair-before-detection",
                "rerouting-without-a-route",
                "take-out-names-a-health-check",
                "unawaited-dns-cache",
                "unawaited-scale-up",
                "corrected/unseen-timer"
            })
    void noWrongCauseSurvives(String name) throws InvalidScenario {
        CauseOracle oracle = CauseOracle.of(StoredSystem.read(name).system()).orElseThrow();
        assertThat(oracle.grade(oracle.tested())).isIn(Grade.RIGHT, Grade.WITHHELD);
    }

    @Test
    void hungClientsWaitForATimeoutAndNotForTheRepair() throws InvalidScenario {
        CauseOracle oracle = CauseOracle.of("""
                dsqlsim: 1
                duration: 90s
                topology: {architecture: dsql-single-region, regions: [eu-west-1]}
                workload:
                  - {name: app, clients: {count: 10, think: exponential(400ms)}, transactions: {reads: 1, writes: 1}, client: hikaricp}
                faults: [{at: 15s, for: 50s, zone-outage: eu-west-1b}]
                """).orElseThrow();

        assertThat(oracle.tested()).satisfies(wait -> {
            assertThat(wait.setting()).isEqualTo("workload.app.timeout");
            assertThat(wait.replays().getLast().seconds()).isLessThan(15);
        });
    }

    @Test
    void clientsThatLeaveAHealthyRegionNeedALongerTimeout() throws InvalidScenario {
        CauseOracle oracle = CauseOracle.of("""
                dsqlsim: 1
                duration: 40s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                workload:
                  - name: east
                    arrivals: 15/s
                    transactions: {writes: 1}
                    client: [dsql-jdbc, hikaricp]
                    timeout: 2s
                    connections: {pool: 20}
                    routing: {failover: [us-east-2]}
                faults: [{at: 10s, region-outage: us-east-2}]
                """).orElseThrow();

        assertThat(oracle.tested().condition()).contains("switched from us-east-1 to the lost region us-east-2");
        assertThat(oracle.tested().replays()).singleElement().satisfies(each -> {
            assertThat(each.set().get("workload.east.timeout")).matches("[4-6]s");
            assertThat(each.seconds()).isLessThan(5);
        });
    }

    @Test
    void keptConnectionsDecideWhileTheFormerPrimaryIsRebuilt() throws InvalidScenario {
        LoggedRun run = new LoggedRun("""
                dsqlsim: 1
                duration: 380s
                topology: {architecture: aurora-global, regions: [us-east-2, us-west-2]}
                settings: {aurora-global.endpoint: regional, route53.interval: 10s}
                workload: [{name: api, arrivals: 2/s, timeout: 4s, application: {standby: us-west-2}, transactions: {writes: 1}}]
                faults: [{at: 20s, failover: {to: us-west-2, decision-time: 0s}}]
                """);

        RecoveryTime outage = WorstOutage.explained(run.result).orElseThrow().time();
        assertThat(OutageCause.waitOf(outage).setting()).isEqualTo("application.keep-alive");
    }

    @Test
    void aWorkloadWithoutANameIsChangedByItsIndex() throws InvalidScenario {
        CauseOracle oracle = CauseOracle.of("""
                dsqlsim: 1
                duration: 25s
                topology: {architecture: dsql-single-region}
                workload: [{clients: {count: 8, think: 500ms}, transactions: {writes: 1}, timeout: 10s}]
                faults: [{at: 5s, zone-outage: us-east-1a}]
                """).orElseThrow();

        assertThat(oracle.tested().replays().get(0).set()).containsEntry("workload.0.timeout", "5s");
    }

    @Test
    void aRefutedCauseIsReplaced() throws InvalidScenario {
        CauseOracle oracle = CauseOracle.of(
                        StoredSystem.read("repair-before-detection").system())
                .orElseThrow();

        assertThat(oracle.inferred().phase()).isEqualTo("detect");
        assertThat(oracle.tested().phase()).isEqualTo("fault");
    }

    @Test
    void setReproducesTheFigureOfAnAdaptedScenario() throws Exception {
        String text = """
                dsqlsim: 1
                duration: 60s
                topology: {architecture: dsql-single-region}
                workload: [{name: app, arrivals: 2/s, transactions: {writes: 1}}]
                faults: [{at: 10s, zone-outage: us-east-1a}]
                """;
        String options =
                "--as=aurora-multi-az;--seed=7;--set=workload.app.timeout=2s;--set=aurora.failover-detect=20s;";
        String tested = CommandAnswer.of(text, "run", options.split(";")).text().replaceAll("\\s+", " ");
        Matcher replay = Pattern.compile("With aurora." + REPLAYED_DETECTION + " is (\\S+ s)")
                .matcher(tested);

        assertThat(replay.find()).as(tested).isTrue();
        assertThat(CommandAnswer.of(text, "run", (options + "--set=aurora.failover-detect=10s").split(";"))
                        .text())
                .containsPattern("RTO \\(downtime\\) +" + replay.group(1))
                .doesNotContain(REPLAYED_DETECTION);
    }

    @Test
    void aReplayRefutesTheKnownWrongCause() throws Exception {
        CauseOracle oracle =
                CauseOracle.of(corrected("cache-of-a-second-promotion")).orElseThrow();
        assertThat(oracle.grade(oracle.inferred())).isEqualTo(Grade.WRONG);
        RunResult tested = CauseReplay.test(oracle.run().result, oracle.run().scenario);
        assertThat(WorstOutage.explained(tested).orElseThrow().cause())
                .contains("Cause: replays found no single wait that decides this outage.");
        assertThat(tested.faults())
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*waitedFor")
                .isEqualTo(oracle.run().result.faults());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kept-connections            | seed=1                                | application.keep-alive = 1h   | dns-update
            kept-connections            | workload.app.transactions={writes: 1} | application.keep-alive = 1h   | rebuild
            orphaned-lock               | duration=460s                         | engine.keepalive = 360s       | unexplained
            orphaned-lock               | duration=150s                         | engine.keepalive = 360s       | fault to end
            cache-of-a-second-promotion | seed=1                                | found no single wait          | (aurora.dns-ttl
            repair-ties-with-a-drain    | repeat=1                              | health.sustain = 10s          | does not recover by itself
            switch-without-a-database   | seed=1                                | fault to end, 380 s of 380 s  | traffic switch
            """)
    @Tag("long")
    void runPrintsOnlyATestedCause(String name, String override, String right, String wrong) throws IOException {
        String cause = causeIn(CommandAnswer.of(corrected(name), "run", "--no-checks", "--set=" + override)
                .text());

        assertThat(cause).contains(right).doesNotContain(wrong);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run --threads=2                                | 5s | true
            run --repeat=3                                 | 5s | true
            run                                            | 5m | true
            sweep --vary=workload.app.timeout=2s           | 5s | true
            sweep --vary=workload.app.timeout=2s           | 5m | false
            compare --architectures=aurora-multi-az        | 5s | true
            """)
    void runAndTheWorstRunOfAFailingRowAreReplayed(String command, String rto, boolean named) throws IOException {
        List<String> arguments = new ArrayList<>(Splitter.on(' ').splitToList(command));
        Path file = Files.writeString(folder.resolve("slow.yaml"), OneSeed.scenario(SLOW_DETECTION));
        arguments.addAll(List.of(file.toString(), "--set=objectives.rto=" + rto));
        String text = CommandAnswer.ofArguments(arguments).text().replaceAll("\\s+", " ");

        assertThat(text.contains("is detected (aurora.failover-detect = 20s)"))
                .as(text)
                .isEqualTo(named);
    }

    @Test
    void aPassingRowNamesNoSettingBesideItsPhase() throws IOException {
        String text = CommandAnswer.of(OneSeed.scenario(SLOW_DETECTION), "sweep", "--vary=objectives.rto=5m,6m")
                .text();

        assertThat(text).contains("Longest phase", "detection, ").doesNotContain("[1]", "(aurora.failover-detect");
    }

    @ParameterizedTest
    @CsvSource({"5/s, false", "3000/s, true"})
    @Tag("long")
    void anEstimateIsReplayedAtItsScale(String rate, boolean scaled) throws InvalidScenario {
        List<String> overrides = new ArrayList<>(
                List.of("measure.estimate=on", "measure.estimate-budget=1000000", "workload.app.arrivals=" + rate));
        Scenario scenario = ScenarioReader.read("estimate.yaml", SLOW_DETECTION, overrides);
        overrides.add("aurora.failover-detect=10s");
        Scenario faster = ScenarioReader.read("estimate.yaml", SLOW_DETECTION, overrides);
        RunResult result = CauseReplay.test(
                Runs.run(scenario, scenario.topology().design(), scenario.seed(), Options.STANDARD), scenario);
        double seconds = Runs.run(faster, faster.topology().design(), faster.seed(), Options.STANDARD)
                .faults()
                .get(0)
                .downtime()
                .seconds();
        WorstOutage outage = WorstOutage.explained(result).orElseThrow();

        assertThat(result.run().estimate().scale() > 1).isEqualTo(scaled);
        assertThat(OutageCause.confirmedSetting(outage.time())).contains("aurora.failover-detect");
        assertThat(OutageCause.waitOf(outage.time()).replays().get(0).seconds())
                .isBetween(0.95 * seconds, 1.05 * seconds);
    }

    @Test
    void aMissingEndpointIsNamedOnlyAfterItsReplay() throws InvalidScenario {
        String text = """
                dsqlsim: 1
                duration: 45s
                workload: [{name: app, region: us-east-1, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
                faults: [{at: 10s, region-outage: us-east-1}]
                """;
        LoggedRun run = new LoggedRun(text);
        RunResult replayed = run.replayed();
        DecidingWait wait =
                OutageCause.waitOf(WorstOutage.explained(replayed).orElseThrow().time());
        RunResult routed = new LoggedRun(text, "workload.app.routing.failover=[us-east-2]").result;

        assertThat(Summarizer.summaryOf(run.result).cause().get(0))
                .contains("clients are not routed")
                .doesNotContain("routing.failover");
        assertThat(Summarizer.summaryOf(replayed).cause().get(0))
                .contains("With workload.app.routing.failover = [us-east-2], the RTO is ");
        assertThat(wait.replays().get(0).seconds())
                .isEqualTo(routed.faults().get(0).downtime().seconds());
    }

    @Test
    void anUntestedCauseHasPhasesAndNoSetting() throws InvalidScenario {
        String cause = String.join(
                " ", Summarizer.summaryOf(new LoggedRun(SLOW_DETECTION).result).cause());

        assertThat(cause).contains("Longest phase: detection").doesNotContain("aurora.");
    }

    @Test
    void onlyAFailedAssertionIsReplayed() {
        RunOutcome outcome =
                Dsqlsim.yaml(SLOW_DETECTION).set("objectives.rto", "5s").run().hasNoViolation();

        assertThat(OutageCause.confirmedSetting(
                        WorstOutage.explained(outcome.result()).orElseThrow().time()))
                .isEmpty();
        assertThatThrownBy(outcome::meetsObjectives).hasMessageContaining("With aurora.failover-detect = 10s");
    }

    @Test
    void threadsDoNotChangeTheReplays() throws Exception {
        LoggedRun run = new LoggedRun(corrected("cache-of-a-second-promotion"));

        assertThat(CauseReplay.test(run.result, run.scenario, Optional::of, Parallel.on(4))
                        .faults())
                .isEqualTo(CauseReplay.test(run.result, run.scenario).faults());
    }

    private static String corrected(String name) throws IOException {
        return Files.readString(StoredSystem.FOLDER.resolve("corrected/" + name + ".yaml"));
    }

    private static String causeIn(String screen) {
        return screen.replaceFirst("(?s).*?\nCause (.*?)\n\\S.*", "$1").replaceAll("\\s+", " ");
    }

    @Test
    void overlappingFaultsAreReplayedAsWritten() throws InvalidScenario {
        String text = """
                dsqlsim: 1
                duration: 40s
                topology: {architecture: dsql-single-region}
                workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}, timeout: 1s}]
                faults:
                  - {at: 5s, for: 8s, conflict: {share: 100%}}
                  - {at: 10s, for: 8s, conflict: {share: 100%}}
                """;
        CauseOracle oracle = CauseOracle.of(text).orElseThrow();
        ReplayedOutage replay = oracle.tested().replays().get(0);
        String[] overrides =
                replay.set().entrySet().stream().map(Object::toString).toArray(String[]::new);

        assertThat(oracle.run().result.faults())
                .anyMatch(each -> each.findings().observed() != null);
        assertThat(replay.seconds())
                .isEqualTo(WorstOutage.ofRun(new LoggedRun(text, overrides).result)
                        .orElseThrow()
                        .seconds());
    }

    @Test
    void theTimelineHasTheFirstSwitchEvenIfItFails() throws InvalidScenario {
        LoggedRun run = new LoggedRun("""
                dsqlsim: 1
                duration: 20s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2]}
                workload: [{name: ohio, region: us-east-2, arrivals: 20/s, transactions: {writes: 2}, timeout: 1s, routing: {failover: [us-east-1]}}]
                faults: [{at: 5s, region-outage: us-east-1}]
                """);

        assertThat(run.result.events())
                .filteredOn(each -> each.type().equals(EventTypes.ENDPOINT_SWITCHED) && EventPhrases.isShown(each))
                .extracting(EventPhrases::of)
                .containsExactly("clients of ohio switch to us-east-1");
    }
}
