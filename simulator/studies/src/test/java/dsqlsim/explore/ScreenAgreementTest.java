package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.GeneratedFailure.FailureTry;
import dsqlsim.explore.check.CheckedRun;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares screened and exact tries of generated systems. Every second system has a weakness. */
class ScreenAgreementTest {
    private static final List<String> WEAKNESSES = List.of("small-pool", "hot-row", "quota", "no-standby", "long-ttl");
    private static final List<String> TOPOLOGIES = List.of(
            "dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2",
            "aurora-global, regions: [us-east-1, us-east-2]",
            "active-active-lww, regions: [us-east-1, us-east-2]",
            "dsql-single-region, regions: [us-east-1]",
            "aurora-multi-az, regions: [us-east-1]",
            "self-managed, regions: [us-east-1]");

    private int screened;
    private int missed;
    private int disturbed;

    @Test
    @Tag("manual")
    @Searched(SearchArea.OTHER)
    void noScreenedTryPassesWhereTheExactOneDoesNot() throws InvalidScenario {
        int number = Campaign.firstSeed();
        SplittableRandom random = new SplittableRandom(1L + number);
        String text = Campaign.input("system.yaml", system(random, number));
        FailureGenerator generator = new FailureGenerator(CheckedRun.read(text), List.of());
        // The first tries are the widest outages, and the generated kinds follow them.
        List<Integer> tries = List.of(0, 1, random.nextInt(2, 14), random.nextInt(14, 22), random.nextInt(22, 40));
        for (int index : tries) {
            compare(generator.generate(1L + number, index));
        }
        Rate.atLeast(0.2, "tries that are screened", screened, tries.size());
        Rate.atLeast(0.05, "exact tries that miss", missed, tries.size());
    }

    @Test
    @Tag("manual")
    @Searched(SearchArea.OTHER)
    void norDoesOneWhosePoolsRefillAtTheConnectionQuota() throws InvalidScenario {
        int number = Campaign.firstSeed();
        String text = Campaign.input("system.yaml", refillingSystem(new SplittableRandom(1L + number), number));
        // Each of these kinds breaks connections, or sends the clients to a region without any.
        List<String> kinds = List.of(text.contains("us-east-2") ? "region" : "restart", "zone", "second-fault");
        for (String kind : kinds) {
            compare(new FailureGenerator(CheckedRun.read(text), List.of(kind)).generate(1L + number, 0));
        }
        Rate.atLeast(1 / 30.0, "tries with a refill that are screened", screened, kinds.size());
        Rate.atLeast(1 / 30.0, "tries with a refill that have downtime", disturbed, kinds.size());
    }

    /** An exact try that started with the length of its copy must also have the verdict of one that did not. */
    private void compare(VariedFailure failure) {
        Campaign.input("try.yaml", failure.text());
        FailureTry tried = failure.attempt(List.of());
        boolean differs = tried.screened() || !tried.input().equals(failure.text());
        FailureTry exact = differs ? failure.simulate(List.of()) : tried;
        System.out.println(exact.result().scenario().name() + ", " + failure.label() + ": exact " + figures(exact)
                + (!differs ? "" : (tried.screened() ? ", screened " : ", other length ") + figures(tried)));
        if (exact.cause() != null) {
            missed++;
        }
        if (exact.result().faults().stream().anyMatch(each -> each.downtime().seconds() > 0)) {
            disturbed++;
        }
        assertThat(tried.screened() ? exact.cause() == null : agree(tried, exact))
                .as("agreement with the exact try of%n%s", tried.input())
                .isTrue();
        if (tried.screened()) {
            screened++;
            requireNoPassBelow(failure, exact);
        }
    }

    /** A load that fails without any fault never passes. It fails once a run is long enough to show an outage beyond the RTO. */
    private static boolean agree(FailureTry one, FailureTry other) {
        return one.verdict() == other.verdict() || failsLater(one, other) || failsLater(other, one);
    }

    private static boolean failsLater(FailureTry shorter, FailureTry longer) {
        return shorter.verdict() == Verdict.UNKNOWN
                && shorter.result().faults().stream()
                        .anyMatch(each -> each.findings().failingLoad() != null)
                && longer.result().faults().stream()
                        .anyMatch(each ->
                                each.objective() != null && each.objective().rtoVerdict() == Verdict.MISSED)
                && longer.result().run().simulated() > shorter.result().run().simulated();
    }

    @Test
    @Tag("long")
    void aLoadThatAlreadyFailsPassesAtNoLength() throws InvalidScenario {
        String text = """
                dsqlsim: 1
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                settings: {measure.estimate: on, compare.decision-time: 20s, application.zonal-shift: 10s, application.keep-alive: 10s,
                  routing.dns-ttl: 5s}
                workload: [{name: api, region: us-east-1, arrivals: 146/s, timeout: 4s, client: hikaricp, connections: {pool: 146},
                  transactions: {reads: 1, writes: 1, work: 10ms}, application: {standby: us-east-2, switch: dns},
                  keys: {space: 1000000, distribution: hotspot, hot-share: 50%, hot-keys: 21}}]
                objectives: {infrastructure: {rto: 121s}, zone: {rto: 121s, rpo: 0s}, region: {rto: 242s, rpo: 5s}}
                """;
        compare(new FailureGenerator(CheckedRun.read(text), List.of()).generate(224, 1));

        assertThat(screened).isZero();
        assertThat(missed).isOne();
    }

    @Test
    @Tag("long")
    void outagesThatTheRealLoadJoinsAreNotScreened() throws InvalidScenario {
        String text = """
                dsqlsim: 1
                name: joined
                topology: {architecture: aurora-multi-az, regions: [eu-west-1]}
                settings: {measure.estimate: on, application.zonal-shift: 5s}
                workload: [{name: api, region: eu-west-1, application: {standby: none}, arrivals: 500/s, timeout: 3s,
                  connections: {pool: 120}, transactions: {reads: 1, writes: 1, work: 5ms}, keys: {space: 1000000}}]
                objectives: {zone: {rto: 90s}}
                """;
        VariedFailure failure = new FailureGenerator(CheckedRun.read(text), List.of("flapping")).generate(7, 0);
        requireNoPassBelow(failure, failure.simulate(List.of()));
    }

    @Test
    @Tag("long")
    void aRefillThatOnlyTheExactTryNeedsIsNotScreened() throws InvalidScenario {
        String text = """
                dsqlsim: 1
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                settings: {measure.estimate: on, router.connect-burst: 110, router.connect-rate: 6/s}
                workload: [{name: api, region: us-east-1, arrivals: 203/s, timeout: 3s, client: hikaricp, connections: {pool: 213},
                  transactions: {reads: 1, writes: 1, work: 277ms}, application: external, routing: {failover: [us-east-2]}}]
                objectives: {zone: {rto: 68s}}
                """;
        VariedFailure failure = new FailureGenerator(CheckedRun.read(text), List.of("zone")).generate(216, 0);

        assertThat(failure.screened(List.of("objectives.zone.rto=8s"))).isEmpty();
    }

    /** The quota refuses health checks by chance, and the users then move. The exact try has an outage of 21.7 s. */
    @Test
    @Tag("long")
    void anExhaustedConnectionQuotaIsNotScreened() throws InvalidScenario {
        String text = """
                dsqlsim: 1
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                settings: {measure.estimate: on, compare.decision-time: 20s, application.zonal-shift: 10s, application.keep-alive: 10s,
                  routing.dns-ttl: 5s, router.max-connections: 49}
                workload: [{name: api, region: us-east-1, arrivals: 185/s, timeout: 2s, transactions: {reads: 1, writes: 1, work: 200ms},
                  connections: {pool: 185}, keys: {space: 1000000}, application: {standby: us-east-2, switch: dns}}]
                objectives: {infrastructure: {rto: 99s}, zone: {rto: 99s, rpo: 0s}, region: {rto: 198s, rpo: 5s}}
                """;
        VariedFailure failure = new FailureGenerator(CheckedRun.read(text), List.of()).generate(732, 25);

        assertThat(failure.screened(List.of("objectives.zone.rto=21s"))).isEmpty();
    }

    /** A random RTO rarely lies between the two downtimes, so this puts it just below the exact one. */
    private static void requireNoPassBelow(VariedFailure failure, FailureTry exact) {
        for (var fault : exact.result().faults()) {
            int seconds = (int) fault.downtime().seconds();
            List<String> tight = List.of("objectives." + fault.disruption() + ".rto=" + seconds + "s");
            if (seconds > 0
                    && fault.objective() != null
                    && failure.screened(tight).isPresent()) {
                assertThat(failure.simulate(tight).cause())
                        .as(failure.text() + tight)
                        .isNull();
            }
        }
    }

    private static String figures(FailureTry tried) {
        return tried.verdict() + " "
                + tried.result().faults().stream()
                        .map(each -> each.downtime().text())
                        .toList();
    }

    /** The start uses between a part and all of the burst allowance, and a whole pool takes up to two minutes at the rate limit. */
    private static String refillingSystem(SplittableRandom random, int number) {
        boolean standby = number % 4 != 3;
        int rate = random.nextInt(120, 2_000);
        int pool = (int) (rate * random.nextDouble(0.6, 1.2));
        int rto = random.nextInt(10, 70);
        return String.join(
                "\n",
                "dsqlsim: 1",
                "name: r" + number + "-refill",
                "topology: {architecture: " + TOPOLOGIES.get(standby ? 0 : 3) + "}",
                "settings: {measure.estimate: on, router.connect-burst: " + (int) (pool * random.nextDouble(0.3, 1.3))
                        + ",",
                "  router.connect-rate: " + Math.max(1, pool / random.nextInt(8, 120)) + "/s}",
                "workload:",
                "  - {name: api, region: us-east-1, arrivals: " + rate + "/s, timeout: " + random.nextInt(2, 6) + "s,",
                random.nextBoolean() ? "     client: hikaricp," : "",
                "     transactions: {reads: 1, writes: 1, work: " + random.nextInt(100, 300) + "ms},",
                "     connections: {pool: " + pool + "}, keys: {space: 1000000},",
                "     application: external" + (standby ? ", routing: {failover: [us-east-2]}}" : "}"),
                "objectives: {infrastructure: {rto: " + rto + "s}, zone: {rto: " + rto + "s}"
                        + (standby ? ", region: {rto: " + 2 * rto + "s}}" : "}"));
    }

    private static String system(SplittableRandom random, int number) {
        String weakness = number % 2 == 0 ? "sound" : WEAKNESSES.get(number / 2 % WEAKNESSES.size());
        boolean regional = weakness.equals("no-standby") || weakness.equals("long-ttl");
        String topology = TOPOLOGIES.get(
                number % 2 == 0
                        ? number / 2 % TOPOLOGIES.size()
                        : number % 20 < 10 ? 0 : random.nextInt(regional ? 3 : TOPOLOGIES.size()));
        boolean dsql = topology.startsWith("dsql");
        boolean standby = topology.contains("us-east-2");
        int rate = random.nextInt(120, 2_000);
        // A weak limit needs long transactions, or its pool would be too small to be scaled.
        int workMillis = weakness.equals("small-pool") || weakness.equals("quota") ? 200 : 10;
        int tight = (int) (rate * (workMillis + (dsql && standby ? 35 : 10)) / 1e3 * random.nextDouble(1.05, 1.35));
        String quota = (dsql ? ", router" : ", engine") + ".max-connections: " + tight;
        int rto = random.nextInt(70, 140);
        return String.join(
                "\n",
                "dsqlsim: 1",
                "name: s" + number + "-" + weakness + "-" + topology.substring(0, topology.indexOf(',')),
                "topology: {architecture: " + topology + "}",
                "settings: {measure.estimate: on, compare.decision-time: 20s, application.zonal-shift: 10s, application.keep-alive: 10s,",
                "  routing.dns-ttl: " + (weakness.equals("long-ttl") ? random.nextInt(rto, 4 * rto) : 5) + "s"
                        + (weakness.equals("quota") ? quota : "") + "}",
                "workload:",
                "  - {name: api, region: us-east-1, arrivals: " + rate + "/s, timeout: " + random.nextInt(2, 6) + "s,",
                random.nextBoolean() ? "     client: hikaricp," : "",
                "     transactions: {reads: 1, writes: 1, work: " + workMillis + "ms},",
                "     connections: {pool: " + (weakness.equals("small-pool") ? tight : rate) + "},",
                "     keys: {space: 1000000"
                        + (weakness.equals("hot-row")
                                ? ", distribution: hotspot, hot-share: 50%, hot-keys: " + random.nextInt(8, 24)
                                : "")
                        + "},",
                "     application: {standby: "
                        + (standby && !weakness.equals("no-standby") ? "us-east-2, switch: dns" : "none") + "}}",
                "objectives: {infrastructure: {rto: " + rto + "s}, zone: {rto: " + rto + "s, rpo: 0s}"
                        + (standby ? ", region: {rto: " + 2 * rto + "s, rpo: 5s}}" : "}"));
    }
}
