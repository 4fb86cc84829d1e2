package dsqlsim.run.estimate;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.diagnosis.HotRows;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunEstimate;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the estimates of generated systems with their exact runs. The property {@code dsqlsim.estimates.cache} names a folder that
 * keeps the systems and their exact results.
 */
class EstimateAgreementTest {
    private static final List<String> TRAITS =
            List.of("plain", "small-pool", "hot-rows", "limits", "expiry", "zipf", "two-workloads");
    private static final String BUDGET = "measure.estimate-budget";

    /** Each estimate gets two limits on these metrics. Its exact run only just misses one, and only just meets the other. */
    private static final List<String> PROBED = List.of(
            "rto < %.6fs",
            "rpo < %.6fs",
            "lost < %.0f",
            "gave-up < %.0f",
            "abort-rate < %.9f",
            "availability > %.9f",
            "availability-time > %.9f",
            "throughput > %.6f/s",
            "latency.commit.p50 < %.6fs",
            "latency.transaction.p99 < %.6fs",
            "replication-lag.p90 < %.6fs");

    /** With the budget divided by this, at least half of the systems are sampled or scaled. */
    private static final int TIGHT = 10;

    @Test
    @Tag("manual")
    @Searched(SearchArea.ANSWERS)
    void noEstimateOfAnOrdinarySystemContradictsItsExactRun() throws Exception {
        compareWithExactRun("ordinary", system(1, Campaign.firstSeed()));
    }

    @Test
    @Tag("manual")
    @Searched(SearchArea.ANSWERS)
    void noEstimateOfAHiddenEffectContradictsItsExactRun() throws Exception {
        compareWithExactRun("hidden-effect", hidingSystem(1, Campaign.firstSeed()));
    }

    /** The two kinds of system are counted apart, so that neither uses the other's share of cautious or inaccurate answers. */
    private static void compareWithExactRun(String kind, String text) throws Exception {
        Scenario scenario = ScenarioReader.read("system.yaml", Campaign.input("scenario.yaml", text), List.of());
        long budget = (long) scenario.settings().number(BUDGET);
        RunResult exact = exact(text);

        RunResult estimate = consistentEstimate(text, exact, budget);
        if (LoadEstimate.rate(scenario) <= 5_000) {
            int stated = exact.expectations().size();
            boolean withheld = !verdicts(estimate, stated).equals(verdicts(exact, stated));
            Rate.atMost(0.1, kind + " estimates that withhold a verdict", withheld ? 1 : 0, 1);
        }
        boolean accurate = Math.abs(rto(estimate) - rto(exact)) <= Math.max(1.5, 0.25 * rto(exact));
        Rate.atLeast(0.9, kind + " estimates with an RTO within 25 % or 1.5 s", accurate ? 1 : 0, 1);

        RunEstimate tight =
                consistentEstimate(text, exact, budget / TIGHT).run().estimate();
        boolean reduced = tight.scale() > 1 || !tight.shortened().isEmpty();
        Rate.atLeast(0.5, kind + " estimates that a tight budget samples or scales", reduced ? 1 : 0, 1);
    }

    /** Returns the estimate with a budget, and fails if it contradicts the exact run. */
    private static RunResult consistentEstimate(String text, RunResult exact, long budget) throws InvalidScenario {
        RunResult estimate = run(text, probes(exact), List.of(Scenario.ESTIMATE + "=on", BUDGET + "=" + budget));
        String context = budget + " events: " + row(exact, estimate);
        System.out.println(context);
        assertThat(estimate.workloads().get(0).pool().size())
                .isEqualTo(exact.workloads().get(0).pool().size());
        assertThat(HotRows.of(exact).isEmpty() && !HotRows.of(estimate).isEmpty())
                .as("spurious hot rows with %s", context)
                .isFalse();
        int stated = exact.expectations().size();
        assertThat(verdicts(estimate, stated))
                .as(context)
                .zipSatisfy(
                        verdicts(exact, stated),
                        (found, right) -> assertThat(found).isIn(right, Verdict.UNKNOWN));
        // A wrong verdict on one of these limits shows that the margin of a metric is too small.
        assertThat(wrongProbes(text, exact, estimate)).as(context).isEmpty();
        return estimate;
    }

    /** A smaller pool looks up its address at other times, so its cached answer has another age when the endpoint moves. */
    @Test
    @Tag("manual")
    @Searched(SearchArea.ANSWERS)
    void noVerdictDependsOnTheAgeOfADnsCache() throws Exception {
        String text = Campaign.input("scenario.yaml", cachingSystem(new SplittableRandom(Campaign.firstSeed())));
        RunResult exact = exact(text);
        RunResult estimate = run(text, probes(exact), List.of(Scenario.ESTIMATE + "=on", BUDGET + "=1000000"));
        assertThat(estimate.run().estimate().scale()).isGreaterThan(1);
        assertThat(wrongProbes(text, exact, estimate))
                .as(row(exact, estimate))
                .allMatch(each -> isLossOfOtherSeeds(text, each));
    }

    /** Returns true if an estimate missed a limit on lost commits that only a lucky exact run meets. */
    private static boolean isLossOfOtherSeeds(String text, String wrongProbe) {
        return wrongProbe.startsWith("lost <= ")
                && Dsqlsim.yaml(text)
                                .set("expect", "[" + wrongProbe.replaceFirst(" at .*", "") + "]")
                                .run()
                                .result()
                                .expectations()
                                .getFirst()
                                .verdict()
                        == Verdict.MISSED;
    }

    /** The exact run recovers after 1,619 s. */
    @Test
    @Tag("long")
    void anOpenOutageIsNoMissIfServiceChangedBetweenSamples() throws Exception {
        String text = Files.readString(
                Path.of("src/test/resources/dsqlsim/found-systems/corrected/refusals-after-failover.yaml"));
        RunResult estimate = run(text, "  - rto < 1620s\n", List.of(Scenario.ESTIMATE + "=on"));

        assertThat(estimate.expectations().get(1).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    /** The exact run has an RTO of 4.44 s. Only the smaller pool of the estimate keeps asking for connections beyond the quota. */
    @Test
    @Tag("long")
    void refusedConnectionsOfACopyMissNoExpectation() throws Exception {
        String text = """
                dsqlsim: 1
                seed: 371
                duration: 36s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                settings: {router.max-connections: 204}
                workload:
                  - name: api
                    region: us-east-1
                    arrivals: 2146/s
                    transactions: [{name: order, weight: 3, reads: 1, writes: 1, work: 10ms}, {name: lookup, weight: 1, reads: 1}]
                    keys: {space: 1000000}
                    timeout: 1s
                    retry: {attempts: 3}
                    connections: {pool: 737}
                    routing: {failover: [us-east-2]}
                faults: [{at: 8s, partition: {isolate: [us-east-2]}}]
                objectives: {rto: 12s, rpo: 0s}
                expect:
                  - rto < 4.5s
                """;
        RunResult estimate = run(text, "", List.of(Scenario.ESTIMATE + "=on", BUDGET + "=2500000"));

        assertThat(estimate.faults().get(0).downtime().seconds()).isGreaterThan(20);
        assertThat(estimate.expectations().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    /** The outage of the exact run ends after 104 s. That of the estimate is still open after 113 s. */
    @Test
    @Tag("long")
    void anOpenOutageNearItsLimitIsNoMiss() throws Exception {
        String text = """
                dsqlsim: 1
                seed: 642
                duration: 150s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                settings: {aurora.dns-ttl: 15s, aurora-global.dns-update: 5s}
                workload:
                  - {name: api, region: us-east-1, arrivals: 700/s, transactions: {reads: 1, writes: 1}, timeout: 20s,
                     connections: {pool: 60, max-age: 20s}}
                faults: [{at: 37s, region-outage: us-east-1}]
                operations: [{at: 39s, failover: {to: us-east-2}}]
                objectives: {rto: 110s}
                """;
        RunResult estimate =
                run(text, "expect: [rto <= 110s]\n", List.of(Scenario.ESTIMATE + "=on", BUDGET + "=1000000"));

        assertThat(estimate.expectations().get(0).found()).startsWith("at least");
        assertThat(estimate.expectations().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(estimate.faults().get(0).objective().rtoVerdict()).isEqualTo(Verdict.UNKNOWN);
    }

    /** The first system has an almost full pool. The second waits for a DNS cache, which expires 35 s later in its exact run. */
    @ParameterizedTest
    @CsvSource({"29, gave-up <= 6481", "35, availability > 84%", "35, throughput > 953/s"})
    @Tag("long")
    void anUnstableFigureGetsNoVerdict(int number, String limit) throws Exception {
        RunResult estimate = run(
                system(613, number), "  - " + limit + "\n", List.of(Scenario.ESTIMATE + "=on", BUDGET + "=2500000"));
        assertThat(estimate.expectations().get(1).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    /** One peak of the lag fills a sample. The exact run has a p90 of 171 ms. */
    @Test
    @Tag("long")
    void aPeakInOneSampleMissesNoLimitOnTheLag() throws Exception {
        RunResult estimate = run(
                system(1527, 27),
                "  - replication-lag.p90 <= 172ms\n  - replication-lag.p90 < 5s\n  - replication-lag.p50 > 5s\n",
                List.of(Scenario.ESTIMATE + "=on", BUDGET + "=2500000"));

        assertThat(estimate.expectations().get(1).value()).isGreaterThan(0.5);
        assertThat(estimate.expectations().subList(1, 4))
                .extracting(each -> each.verdict())
                .containsExactly(Verdict.UNKNOWN, Verdict.MET, Verdict.MISSED);
    }

    /** In the estimate, half of the clients use a stale address for 16 s, and their retries are slow. The exact p99 is 207 ms. */
    @Test
    @Tag("long")
    void retriesAtAStaleAddressMissNoPercentile() throws Exception {
        String text = """
                dsqlsim: 1
                seed: 558
                duration: 150s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                settings: {aurora.dns-ttl: 30s, aurora-global.dns-update: 5s}
                workload:
                  - {name: api, region: us-east-1, arrivals: 700/s, transactions: {reads: 1, writes: 1}, timeout: 1s,
                     connections: {pool: 60, max-age: 30m}}
                faults: [{at: 21s, for: 25s, region-outage: us-east-1}]
                operations: [{at: 23s, failover: {to: us-east-2}}]
                """;
        RunResult estimate = run(
                text,
                "expect: [latency.transaction.p99 <= 208ms]\n",
                List.of(Scenario.ESTIMATE + "=on", BUDGET + "=1000000"));

        assertThat(estimate.expectations().get(0).value()).isGreaterThan(0.5);
        assertThat(estimate.expectations().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    /** The TTL is short beside the outage, but retries at a stale address would make up most of the mean. */
    @Test
    @Tag("long")
    void aMeanAllowsForRetriesAtAStaleAddress() throws Exception {
        String text = """
                dsqlsim: 1
                seed: 558
                duration: 300s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                settings: {aurora.dns-ttl: 12s, aurora-global.dns-update: 5s}
                workload:
                  - {name: api, region: us-east-1, arrivals: 400/s, transactions: {reads: 1, writes: 1}, timeout: 1s,
                     connections: {pool: 60, max-age: 30m}}
                faults: [{at: 21s, for: 125s, region-outage: us-east-1}]
                operations: [{at: 130s, failover: {to: us-east-2}}]
                """;
        RunResult estimate = run(
                text,
                "expect: [latency.transaction.mean <= 100ms, latency.transaction.mean < 500ms]\n",
                List.of(Scenario.ESTIMATE + "=on", BUDGET + "=1000000"));

        assertThat(estimate.expectations())
                .extracting(each -> each.verdict())
                .containsExactly(Verdict.UNKNOWN, Verdict.MET);
    }

    /** The exact run is down during the packet loss, so its median is that of the time before. */
    @Test
    @Tag("long")
    void slowCommitsOfASampleProveNoneAtTheRealLoad() throws Exception {
        RunResult estimate = run(
                hidingSystem(727, 6),
                "  - latency.commit.p50 <= 31ms\n",
                List.of(Scenario.ESTIMATE + "=on", BUDGET + "=2500000"));
        assertThat(estimate.expectations().get(2).value()).isGreaterThan(0.1);
        assertThat(estimate.expectations().get(2).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    /** The exact run has no abort. */
    @Test
    @Tag("long")
    void aFewAbortsInASampleProveNone() throws Exception {
        String text = """
                dsqlsim: 1
                seed: 569
                objectives: {rto: 2m, rpo: 0s}
                duration: 70s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{name: api, arrivals: 991/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
                faults: [{at: 10s, for: 30s, impair: {isolate: [us-east-1a], loss: 0.2%}}]
                """;
        long budget = (long) ScenarioReader.read("system.yaml", text, List.of())
                        .settings()
                        .number(BUDGET)
                / TIGHT;
        RunResult estimate =
                run(text, "expect: [abort-rate <= 0]\n", List.of(Scenario.ESTIMATE + "=on", BUDGET + "=" + budget));
        assertThat(estimate.expectations().get(0).value()).isPositive();
        assertThat(estimate.expectations().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    /** Unfinished waits can break a limit that the stored figure meets. The exact run then misses that probe too. */
    private static List<String> wrongProbes(String text, RunResult exact, RunResult estimate) throws InvalidScenario {
        var unexpected = estimate.expectations().stream()
                .skip(exact.expectations().size())
                .filter(each -> each.verdict() == (each.text().contains("=") ? Verdict.MISSED : Verdict.MET))
                .toList();
        if (unexpected.isEmpty()) {
            return List.of();
        }
        List<String> missedByWaits = run(text, probes(exact), List.of()).expectations().stream()
                .filter(each -> each.verdict() == Verdict.MISSED && each.found() != null)
                .map(each -> each.text())
                .toList();
        return unexpected.stream()
                .filter(each -> each.verdict() == Verdict.MET || !missedByWaits.contains(each.text()))
                .map(each -> each.text() + " at " + each.value())
                .toList();
    }

    private static String row(RunResult exact, RunResult estimate) {
        RunEstimate mark = estimate.run().estimate();
        return String.format(
                Locale.ROOT,
                "%-60s 1/%-2.0f %d shortened  %s/%s  RTO %.2f/%.2f  failed %.0f/%.0f  aborts %.4f/%.4f %s",
                exact.scenario().name(),
                mark.scale(),
                mark.shortened().size(),
                verdicts(exact, exact.expectations().size()),
                verdicts(estimate, exact.expectations().size()),
                rto(exact),
                rto(estimate),
                exact.metrics().get("gave-up"),
                estimate.metrics().get("gave-up"),
                exact.metrics().get("abort-rate"),
                estimate.metrics().get("abort-rate"),
                String.join("; ", mark.closeCalls()));
    }

    /** Every fourth system is long enough to be shortened. Only every eighth exceeds the full budget. */
    private static String system(long seed, int number) {
        SplittableRandom random = new SplittableRandom(seed * 1_000_003 + number);
        String trait = TRAITS.get(number % TRAITS.size());
        boolean isLong = number % 4 == 3;
        String topology = oneOf(
                random,
                "dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2",
                "dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2",
                "dsql-single-region, regions: [us-east-1]",
                "aurora-multi-az, regions: [us-east-1]",
                "aurora-global, regions: [us-east-1, us-east-2]");
        boolean multi = topology.contains("witness");
        boolean global = topology.contains("global");
        boolean dsql = topology.startsWith("dsql");
        String fault = multi
                ? oneOf(
                        random,
                        "region-outage: us-east-1",
                        "region-outage: us-east-2",
                        "partition: {between: [[us-east-1], [us-east-2]]}",
                        "partition: {isolate: [us-east-2]}")
                : oneOf(
                        random,
                        "zone-outage: us-east-1a",
                        "crash: {role: " + (dsql ? "adjudicator-leader}" : "writer}"));
        if (global) {
            fault = "region-outage: us-east-1";
        } else if (random.nextInt(4) == 0) {
            String failure = "connection-failure: {target: us-east-1, share: 100%, mode: ";
            fault = oneOf(
                    random,
                    failure + "drop}",
                    failure + "refuse}",
                    failure + "fis}",
                    "dns: {target: us-east-1, what: empty}");
        }
        int rate = (int) (1_000 * Math.pow(isLong ? 1.2 : dsql ? 10 : 1.5, random.nextDouble()));
        int seconds = number % 8 == 7 ? (dsql ? 1_000 : 1_700) : isLong ? 240 : dsql ? 36 : 100;
        int at = isLong ? 75 : 8;
        String repair = random.nextBoolean() ? ", for: " + (isLong ? 100 : random.nextInt(8, 16)) + "s" : "";
        double busy = rate * (multi ? 0.06 : 0.017);
        int pool = (int) (busy * (trait.equals("small-pool") ? random.nextDouble(0.8, 2) : random.nextDouble(4, 10)));
        int quota = (int) (busy * random.nextDouble(1, 4));
        String limit = dsql
                ? oneOf(random, "router.max-connections: " + quota, "router.connect-burst: " + quota)
                : "engine.max-connections: " + quota;
        String keys = oneOf(
                random,
                "space: " + random.nextInt(500, 20_000),
                "space: 100000, distribution: hotspot, hot-share: 20%, hot-keys: 200");
        String zipf = trait.equals("zipf") ? ", distribution: zipf, skew: 0." + random.nextInt(5, 9) : "";
        boolean fitted = !List.of("small-pool", "expiry").contains(trait) && random.nextBoolean();
        String second = "  - {name: other, arrivals: " + rate / 3
                + "/s, transactions: {reads: 2, writes: 1}, keys: {space: 1000000}, timeout: 3s"
                + (multi ? ", region: us-east-2, routing: {failover: [us-east-1]}}" : "}");
        return String.join(
                "\n",
                "dsqlsim: 1",
                "name: s" + number + "-" + trait + "-" + topology.substring(0, topology.indexOf(',')) + "-" + rate + "-"
                        + fault.substring(0, fault.indexOf(':')) + (repair.isEmpty() ? "" : "-repair"),
                "seed: " + random.nextInt(1_000),
                "duration: " + seconds + "s",
                "topology: {architecture: " + topology + "}",
                "settings: {"
                        + (trait.equals("limits")
                                ? limit
                                : isLong && !dsql && number % 16 < 8 ? "aurora.dns-ttl: 60s" : "")
                        + "}",
                "workload:",
                "  - name: api",
                "    region: us-east-1",
                "    arrivals: " + rate + "/s",
                "    transactions: [{name: order, weight: 3, reads: 1, writes: 1, work: 10ms}, {name: lookup, weight: "
                        + (zipf.isEmpty() ? 1 : 12) + ", reads: 1}]",
                "    keys: {" + (trait.equals("hot-rows") ? keys : "space: 1000000" + zipf) + "}",
                "    timeout: " + oneOf(random, "1s", "2s", "5s"),
                "    retry: {attempts: " + random.nextInt(1, 6) + "}",
                fitted
                        ? ""
                        : "    connections: {pool: " + pool
                                + (trait.equals("expiry")
                                        ? ", max-age: " + random.nextInt(seconds / 8, 3 * seconds / 4) + "s}"
                                        : "}"),
                multi && number % 5 != 2 ? "    routing: {failover: [us-east-2]}" : "",
                trait.equals("two-workloads") ? second : "",
                "faults: [{at: " + at + "s" + repair + ", " + fault + "}]",
                global ? "operations: [{at: " + (at + 2) + "s, failover: {to: us-east-2}}]" : "",
                "objectives: {rto: " + (int) ((dsql ? 2 : 10) * Math.pow(12, random.nextDouble())) + "s, rpo: "
                        + (global ? random.nextInt(4) : 0) + "s}",
                "expect:",
                "  - availability > " + oneOf(random, "80%", "95%", "99%", "99.9%"),
                "");
    }

    /** Returns a system with an effect that a smaller load or skipped time can hide. */
    private static String hidingSystem(long seed, int number) {
        SplittableRandom random = new SplittableRandom(~(seed * 1_000_003 + number));
        String system = switch (number % 3) {
            case 0 -> lossySystem(random);
            case 1 -> lockingSystem(random, number / 3 % 4);
            default -> number / 3 % 2 == 0 ? saturatedSystem(random, number / 6 % 2 == 1) : laggingSystem(random);
        };
        return String.join(
                "\n",
                "dsqlsim: 1",
                "name: h" + number + "-"
                        + List.of("packet-loss", "rare-locks", "lag").get(number % 3),
                "seed: " + random.nextInt(1_000),
                "objectives: {rto: " + oneOf(random, "10s", "45s", "2m") + ", rpo: " + oneOf(random, "0s}", "5s}"),
                system,
                "  - availability-time > " + oneOf(random, "80%", "95%", "99%"),
                "  - latency.transaction.p99 < " + oneOf(random, "100ms", "500ms", "2s"),
                "");
    }

    private static String cachingSystem(SplittableRandom random) {
        boolean global = random.nextBoolean();
        int at = random.nextInt(10, 40);
        return String.join(
                "\n",
                "dsqlsim: 1",
                "seed: " + random.nextInt(1_000),
                "duration: 150s",
                "topology: {architecture: "
                        + (global
                                ? "aurora-global, regions: [us-east-1, us-east-2]}"
                                : "aurora-multi-az, regions: [us-east-1]}"),
                "settings: {aurora.dns-ttl: " + oneOf(random, "15s", "30s", "60s")
                        + (global ? ", aurora-global" : ", aurora") + ".dns-update: " + oneOf(random, "0s}", "5s}"),
                "workload:",
                "  - name: api",
                "    region: us-east-1",
                "    arrivals: 700/s",
                "    transactions: {reads: 1, writes: 1}",
                "    timeout: " + oneOf(random, "1s", "5s", "20s"),
                "    connections: {pool: 60, max-age: " + oneOf(random, "20s}", "60s}", "30m}"),
                "faults: [{at: " + at + "s, " + oneOf(random, "", "for: " + random.nextInt(5, 45) + "s, ")
                        + (global
                                ? "region-outage: us-east-1"
                                : oneOf(random, "zone-outage: us-east-1a", "crash: {role: writer}"))
                        + "}]",
                global ? "operations: [{at: " + (at + 2) + "s, failover: {to: us-east-2}}]" : "",
                "objectives: {rto: 1m, rpo: 1m}",
                "expect:",
                "  - availability > 90%",
                "");
    }

    private static String lossySystem(SplittableRandom random) {
        String topology = oneOf(
                random,
                "dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2",
                "dsql-single-region, regions: [us-east-1]",
                "aurora-multi-az, regions: [us-east-1]");
        String place = topology.contains("witness") ? "us-east-1" : "us-east-1a";
        return String.join(
                "\n",
                "duration: " + (topology.startsWith("dsql") ? "70s" : "150s"),
                "topology: {architecture: " + topology + "}",
                "workload: [{name: api, region: us-east-1, arrivals: " + random.nextInt(900, 1_500)
                        + "/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]",
                "faults: [{at: 10s" + oneOf(random, "", ", for: 30s") + ", impair: {isolate: [" + place + "], loss: "
                        + oneOf(random, "0.2", "1", "3", "5", "8") + "%}}]",
                "expect:");
    }

    /** A transaction blocks the others between twice a second and once in ten minutes. Each variant does so in another way. */
    private static String lockingSystem(SplittableRandom random, int variant) {
        int rate = random.nextInt(200, 300);
        double everySeconds = 0.5 * Math.pow(1_200, Math.sqrt(random.nextDouble()));
        int workMillis = (int) Math.min(8_000, everySeconds * random.nextInt(5, 80));
        int oneIn = variant == 1 ? (int) (2 * everySeconds) : 1;
        String lock = "{lock: \"branch(1..50)\"}, ";
        String read = "{read: \"branch(1)\"";
        String work = "{work: " + workMillis + "ms";
        String steps = switch (variant) {
            case 0 -> lock + work + "}";
            case 1 -> lock + "{work: 2ms}, " + work + ", when: \"random(1, " + oneIn + ") <= 1\"}";
            case 2 -> lock + read + ", times: " + workMillis + "}";
            default -> read + "}, " + work + "}";
        };
        return String.join(
                "\n",
                "duration: 15m",
                "topology: {architecture: " + oneOf(random, "aurora-multi-az", "self-managed")
                        + ", regions: [us-east-1]}",
                "settings: {" + BUDGET + ": 10000000}",
                "tables: {branch: {key: [1..50]}}",
                "workload:",
                "  - name: bank",
                "    arrivals: " + rate + "/s",
                variant == 3 ? "    connections: {pool: 2}" : "",
                "    transactions:",
                "      - {name: pay, weight: " + (int) (rate * everySeconds / oneIn)
                        + ", steps: [{update: \"branch(random(1, 50))\"}]}",
                "      - {name: close, weight: 1, steps: [" + steps + "]}",
                "faults: [{at: 30s, for: 20s, " + oneOf(random, "zone-outage: us-east-1c", "load: {factor: x1.2}")
                        + "}]",
                "expect:");
    }

    /** The writes use between half and slightly more than all of the capacity of the stream to a secondary, or to a green environment. */
    private static String saturatedSystem(SplittableRandom random, boolean green) {
        int rate = random.nextInt(120, 180);
        int rows = (int) (10 * rate / (random.nextInt(4) == 0 ? 0.5 : random.nextDouble(0.95, 1.07)));
        return String.join(
                "\n",
                "duration: 15m",
                "topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}",
                "settings: {aurora-global.db-rpo: " + oneOf(random, "never, ", "20s, ")
                        + (green
                                ? "aurora.green-apply-rate: " + rows + "/s}"
                                : "aurora-global.bandwidth: " + rows + "KiB}"),
                "workload: [{name: documents, region: us-east-1, arrivals: " + rate
                        + "/s, transactions: {inserts: 10}, timeout: 5s}]",
                "faults: [{at: 12m, " + (green ? "blue-green: {}" : "for: 20s, zone-outage: us-east-1c") + "}]",
                "expect:",
                "  - replication-lag.p90 < " + oneOf(random, "5s", "15s"));
    }

    private static String laggingSystem(SplittableRandom random) {
        String fault = oneOf(
                random,
                "partition: {between: [[us-east-1], [us-west-2]]}",
                "partition: {isolate: [us-west-2]}",
                "region-outage: us-west-2",
                "zone-outage: us-east-1c");
        return String.join(
                "\n",
                "duration: 15m",
                "topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}",
                "settings: {aurora-global.record-size: " + oneOf(random, "1KiB}", "8KiB}", "16KiB}"),
                "workload: [{name: documents, region: us-east-1, arrivals: " + random.nextInt(120, 180)
                        + "/s, transactions: {inserts: " + random.nextInt(4, 11) + "}, timeout: 5s}]",
                "faults: [{at: 1m, for: " + random.nextInt(4, 12) + "m, " + fault + "}]",
                "expect:",
                "  - replication-lag." + oneOf(random, "p50", "p90") + " < " + oneOf(random, "5s", "30s", "2m")
                        + oneOf(random, "", " during after"));
    }

    private static String oneOf(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** The exact run misses each strict limit, and meets each limit that allows equality. */
    private static String probes(RunResult exact) {
        StringBuilder text = new StringBuilder();
        for (String each : PROBED) {
            Double value = exact.metrics().get(each.substring(0, each.indexOf(' ')));
            if (value != null && Double.isFinite(value)) {
                double below = Math.floor(value * 1e6) / 1e6;
                double above = Math.ceil(value * 1e6) / 1e6;
                boolean upper = each.contains("<");
                String strict = "  - " + each + "\n";
                text.append(String.format(Locale.ROOT, strict, upper ? below : above));
                text.append(String.format(Locale.ROOT, strict.replaceFirst("[<>]", "$0="), upper ? above : below));
            }
        }
        return text.toString();
    }

    private static RunResult exact(String text) throws Exception {
        String folder = System.getProperty("dsqlsim.estimates.cache");
        if (folder == null) {
            return run(text, "", List.of());
        }
        String name = Integer.toHexString(text.hashCode());
        Path file = Files.createDirectories(Path.of(folder)).resolve(name + ".json");
        if (!Files.exists(file)) {
            Files.writeString(file.resolveSibling(name + ".yaml"), text);
            Files.writeString(file, ResultJson.write(run(text, "", List.of())));
        }
        return ResultJson.read(Files.readString(file));
    }

    private static RunResult run(String text, String probes, List<String> overrides) throws InvalidScenario {
        // The reader fits pools to the expectations, so the probes are added afterwards.
        Scenario scenario = ScenarioReader.read("system.yaml", text, overrides).toBuilder()
                .expectations(ScenarioReader.read("system.yaml", text + probes, overrides)
                        .expectations())
                .build();
        return Runs.run(scenario, scenario.topology().design(), scenario.seed(), Options.STANDARD.withoutChecks());
    }

    /** Returns the verdicts on the objectives and on the first expectations, which the system states. */
    private static List<Verdict> verdicts(RunResult result, int stated) {
        List<Verdict> verdicts = new ArrayList<>(List.of(VerdictRules.objectives(result.faults(), result.workloads())));
        result.expectations().subList(0, stated).forEach(each -> verdicts.add(each.verdict()));
        return verdicts;
    }

    private static double rto(RunResult result) {
        return result.faults().get(0).downtime().seconds();
    }
}
