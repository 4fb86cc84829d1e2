package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.ConfirmationText;
import dsqlsim.report.Judge;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.Verdict;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.SeedSeries;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every pass rests on twenty seeds. Copies make them cheap, and decide only what they reproduce. */
@Tag("slow")
class TwentySeedsTest {
    private static final String AURORA = """
            dsqlsim: 1
            duration: 70s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 10/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
            """;

    private static final String DSQL = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
            workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}, timeout: 2s}]
            faults: [{id: f, at: 5s, crash: {role: adjudicator-leader, shard: 0}}]
            """;

    private static final String RANDOM_CRASHES =
            "faults: [{id: random, at: 10s, for: 20s, random: {kinds: [crash], mtbf: 20s, mttr: 20s}}]\n";

    private static RunResult result(String text) {
        return Dsqlsim.yaml(text).run().result();
    }

    private static ConfirmedLimit confirmed(String text) {
        return result(text).confirmation().limits().getFirst();
    }

    /** The first seed passes each of these. The first is cut off for slightly less than the time that detects a lost peer. */
    @ParameterizedTest
    @Tag("long")
    @ValueSource(strings = {"""
            duration: 100s
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1}
            workload: [{name: app, arrivals: 10/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
            faults: [{at: 10s, for: 2800ms, partition: {isolate: [us-east-1]}}]
            objectives: {rto: 30s}
            """, """
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 3000/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
            faults: [{at: 20s, for: 3s, pause: {role: writer}}]
            objectives: {rto: 10s}
            """, """
            duration: 60s
            seed: 5
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{name: app, arrivals: 30/s, transactions: {reads: 1, writes: 1, work: 'mix(99.95% 2ms, 0.05% 5s)'}, connections: {pool: 1}}]
            expect: [latency.transaction.p99 < 200ms]
            """, """
            topology: {architecture: self-managed, regions: [us-east-1]}
            settings: {backup.data-size: 1GB, backup.every: 1h}
            workload: [{name: app, arrivals: 2/min, transactions: {writes: 1}}]
            faults: [{at: 2h, bad-write: {}}]
            operations: [{at: 125m, restore: {}}]
            objectives: {rpo: 6h}
            """})
    void aPassWithMuchRoomCanStillBeLuck(String system) {
        RunResult result = result("dsqlsim: 1\n" + system);
        assertThat(result.confirmation().verdict()).isEqualTo(Verdict.MISSED);
        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.FAIL);
    }

    @Test
    void anUpperBoundOnEventsIsConfirmedByExactRuns() {
        ConfirmedLimit found = confirmed(AURORA + """
                faults: [{at: 20s, for: 3500ms, pause: {role: writer}}]
                expect: [events(failover-started) == 0]
                """);
        assertThat(found.verdict()).isEqualTo(Verdict.MISSED);
        assertThat(found.estimated()).isFalse();
    }

    /** All commits before the outage are durable but unreachable, and their number varies with the seed. */
    @Test
    void aLimitOnUnavailableCommitsIsConfirmed() {
        ConfirmedLimit found = confirmed(AURORA + """
                faults: [{at: 5s, region-outage: us-east-1}]
                expect: [unavailable <= 1000]
                """);
        assertThat(found.runs()).isEqualTo(Confirmation.ENOUGH_RUNS);
    }

    @Test
    void theObjectiveOfARandomFaultThatSparesTheFirstSeedIsConfirmed() {
        RunResult result = result(AURORA + RANDOM_CRASHES + "objectives: {rto: 2s}\nseed: 2");
        assertThat(result.faults()).isEmpty();
        assertThat(result.verdictOn(new StatedLimit(LimitForm.RTO, "random"))).isEqualTo(Verdict.MISSED);
        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.FAIL);
    }

    @Test
    void aLimitThatNoFurtherSeedJudgesNeedsItsFaultInTheStatedRun() {
        RunResult result = result(AURORA + RANDOM_CRASHES + "expect: [violations == 0]\nseed: 2");
        assertThat(result.faults()).isEmpty();
        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.UNKNOWN);
    }

    /** The crash of this seed hits no server. */
    @ParameterizedTest
    @ValueSource(strings = {"objectives: {rto: 5m}", "expect: [rto <= 5m]"})
    void aSeedThatARandomFaultSparesIsAValidSample(String limit) throws Exception {
        Scenario scenario = ScenarioReader.read("a.yaml", AURORA + RANDOM_CRASHES + limit, List.of());
        Options options = Options.STANDARD.among(SeedSeries.repeated(3, 1).confirming());
        RunResult result = Runs.run(scenario, scenario.topology().design(), 3, options);
        assertThat(result.faults().getFirst().noEffect()).isNotNull();
        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.PASS);
    }

    @Test
    void copiesConfirmADistantLimitAndMarkTheirRange() {
        ConfirmedLimit found = confirmed(DSQL + "objectives: {rto: 20s}");
        assertThat(found.verdict()).isEqualTo(Verdict.MET);
        assertThat(found.runs()).isEqualTo(Confirmation.ENOUGH_RUNS);
        assertThat(ConfirmationText.range(found)).endsWith("estimated");
    }

    /** A rare request holds the only connection in half of the seeds, usually long after service has settled. */
    @Test
    void rareLongWorkNeedsWholeRuns() {
        ConfirmedLimit found = confirmed("""
                dsqlsim: 1
                duration: 5m
                seed: 3
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{name: app, arrivals: 10/s, transactions: {reads: 1, writes: 1, work: 'mix(99.98% 2ms, 0.02% 40s)'}, connections: {pool: 1}}]
                faults: [{at: 10s, for: 1s, pause: {role: writer}}]
                objectives: {rto: 10s}
                """);
        assertThat(found.verdict()).isEqualTo(Verdict.MISSED);
    }

    /** Sparse heartbeats can move an outage by more than this limit. */
    @Test
    @Tag("long")
    void oneCloseCopyDiscardsAll() {
        ConfirmedLimit found = confirmed(DSQL + "objectives: {rto: 1.4s}");
        assertThat(found.runs()).isGreaterThan(1);
        assertThat(found.estimated()).isFalse();
    }

    /** Late probes raise a false alarm in about half of the seeds, but not in the first. */
    @ParameterizedTest
    @ValueSource(strings = {"expect: [availability >= 99%]", "objectives: {rto: 10s}\nexpect: [violations == 0]"})
    void theSeedsInWhichAnAlarmActsCount(String limit) {
        RunResult result = result("""
                dsqlsim: 1
                duration: 10m
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                workload: [{name: app, arrivals: 2/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
                settings: {monitoring.lateness: 'mix(90% 1s, 10% 3m)', monitoring.extra-short-periods: 0}
                monitoring:
                  - region: us-east-2
                    watches: us-east-1
                    every: 1m
                    alarm: {period: 1m, breaching: 1 of 1, missing: breaching}
                    notification: 1s
                    reaction: 1s
                    action: {failover: {to: us-east-2}}
                """ + limit);
        assertThat(result.faults()).isEmpty();
        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.FAIL);
    }

    /** The limits are distant, steady, and so close that they need 36 runs. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100000 | [{at: 20s, for: 1s, pause: {role: writer}}] | gave-up < 100
            1000   | []                                          | latency.transaction.p90 < 100ms
            1000   | [{at: 5s, crash: {role: writer}}]           | gave-up < 380
            """)
    void aSpentBudgetIsUnknownAndNamesTheBudgetThatDecides(long budget, String faults, String limit) {
        String text = AURORA + "faults: " + faults + "\nexpect: [" + limit + "]\n";
        RunResult result = result(text + "settings: {measure.confirm-budget: " + budget + "}");
        ConfirmedLimit found = result.confirmation().limits().getFirst();
        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.UNKNOWN);
        assertThat(found.missed()).isZero();
        assertThat(Judge.of(result).reasons().toString())
                .contains("measure.confirm-budget to " + found.decidingBudget());
        assertThat(PassStatus.of(result(text + "settings: {measure.confirm-budget: " + found.decidingBudget() + "}")))
                .isEqualTo(PassStatus.PASS);
    }

    /** The first seed has no failover, but many others do. */
    @ParameterizedTest
    @ValueSource(strings = {"--latin-hypercube", "--sobol"})
    void aSampledPointOfASweepIsConfirmed(String design) throws Exception {
        String text = AURORA + """
                faults: [{at: 20s, for: 3500ms, pause: {role: writer}}]
                expect: [events(failover-started) == 0]
                """;
        CommandAnswer sweep = CommandAnswer.of(text, "sweep", "--vary", "duration=40s,45s", design, "2");
        assertThat(sweep.status()).as(sweep.text()).isOne();
        assertThat(sweep.text()).contains("FAIL").doesNotContain("PASS");
    }

    @Test
    void aLimitThatWasNotConfirmedSaysSo() throws Exception {
        String text = DSQL + "objectives: {rto: 20s, rpo: 0s}\nexpect: [throughput > 1000/s]";
        List<String> rows = CommandAnswer.of(text, "run").text().lines().toList();
        assertThat(String.join(" ", rows).replaceAll("\\s+", " ")).containsOnlyOnce("one seed");
        assertThat(rows)
                .filteredOn(each -> each.startsWith("RPO"))
                .singleElement()
                .asString()
                .contains("PASS");
    }

    /** The fault lasts about as long as the timer that detects it, so the seeds have two outcomes. */
    @Test
    @Tag("manual")
    @Searched(SearchArea.OTHER)
    void aFaultAsLongAsATimerPassesNoLimitThatManySeedsMiss() throws Exception {
        for (int number : Campaign.seeds(1)) {
            FeatureChoices choices = new FeatureChoices(number, Map.of());
            boolean dsql = choices.between(0, 1) == 0;
            String text = Campaign.input("scenario.yaml", """
                    dsqlsim: 1
                    duration: 90s
                    topology: {architecture: %s}
                    workload: [{name: app, arrivals: %s/s, transactions: {reads: 1, writes: 1}, timeout: %ds}]
                    faults: [{at: 10s, for: %dms, %s}]
                    """.formatted(
                            dsql
                                    ? "dsql-multi-region, regions: [us-east-1, us-east-2], shards: 1"
                                    : "aurora-multi-az, regions: [us-east-1]",
                            dsql ? choices.any("10", "40") : choices.any("10", "100", "500"),
                            choices.between(1, 5),
                            dsql ? choices.between(2500, 3000) : choices.between(2000, 4000),
                            dsql ? "partition: {isolate: [us-east-1]}" : "pause: {role: writer}"));
            String limit = choices.any("objectives: {rto: %ds}", "expect: [rto <= %ds]")
                    .formatted(choices.between(6, 15));
            List<RunResult> runs = seeds(text + limit, number, 30);
            List<RunResult> lucky = runs.stream()
                    .filter(each -> PassStatus.of(each) == PassStatus.PASS)
                    .toList();
            long missed = runs.stream()
                    .filter(each -> PassStatus.of(each) == PassStatus.FAIL)
                    .count();
            List<RunResult> tried = missed < 0.3 * runs.size()
                    ? List.of()
                    : lucky.stream().limit(3).toList();
            long passes = tried.stream()
                    .filter(each -> PassStatus.of(result(
                                    text + limit + "\nseed: " + each.run().seed()))
                            == PassStatus.PASS)
                    .count();
            Rate.atMost(0.02, "lucky seeds of a timer that pass", passes, tried.size());
        }
    }

    /** Each limit is twice the worst figure of three seeds. */
    @Test
    @Tag("manual")
    @Searched(SearchArea.OTHER)
    void aLimitWithTwofoldRoomPassesAtAnyLoad() throws Exception {
        for (int number : Campaign.seeds(1)) {
            FeatureChoices choices = new FeatureChoices(number, Map.of());
            OrdinarySystem system = OrdinarySystems.generate(number);
            Map<String, String> keys =
                    new TreeMap<>(system.workloads().getFirst().keys());
            List.of("clients", "connections", "client").forEach(keys::remove);
            keys.put("keys", "{space: 1000000}");
            keys.put("arrivals", choices.any("10", "50", "200", "1000", "5000") + "/s");
            String text = Campaign.input(
                    "scenario.yaml",
                    system.withWorkloads(List.of(new OrdinarySystem.Load(keys)))
                            .text()
                            .replaceFirst("seed: \\d+\n", ""));
            String metric = choices.any("rto", "rto", "availability", "latency.transaction.p99");
            List<Double> figures = seeds(text, number, 3).stream()
                    .map(each -> each.metrics().get(metric))
                    .toList();
            if (figures.stream().anyMatch(Objects::isNull)) {
                continue;
            }
            String line = metric.equals("availability")
                    ? "availability >= %.4f".formatted(Math.max(0, Math.min(0.99, 2 * Collections.min(figures) - 1)))
                    : "%s <= %.0fms"
                            .formatted(
                                    metric, 2000 * Math.max(Collections.max(figures), metric.equals("rto") ? 2 : 0.05));
            RunResult result = result(text + "expect: [" + line + "]\nseed: " + 1000L * number);
            // A first run that verifies nothing gets no further seed.
            if (result.confirmation() != null) {
                boolean passes = result.confirmation().verdict() == Verdict.MET;
                System.out.println(number + " " + keys.get("arrivals") + " " + line + ": "
                        + result.confirmation().limits());
                Rate.atLeast(0.95, "limits with twofold room that pass", passes ? 1 : 0, 1);
            }
        }
    }

    private static List<RunResult> seeds(String text, int system, int count) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("system.yaml", text, List.of());
        Options options = Options.STANDARD.withoutChecks().among(SeedSeries.OF_STUDY);
        return IntStream.range(0, count)
                .mapToObj(run -> Runs.run(scenario, scenario.topology().design(), 1000L * system + run, options))
                .toList();
    }
}
