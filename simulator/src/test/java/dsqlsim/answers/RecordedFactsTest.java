package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.render.page.RunReport;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.RunResult;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The quorums, timers, phases, outages, routes and connections of a result agree with its log. See {@link RecordedFacts}. */
@Tag("slow")
class RecordedFactsTest implements AnswerProperty {
    private static final String SINGLE = "dsql-single-region, regions: [us-east-1], shards: 1";
    private static final String PEERS = "dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2";
    private static final String WRITES = "arrivals: 20/s, transactions: {writes: 1}";
    private static final String NO_QUORUM = "no quorum";

    private final Map<String, Integer> compared = new TreeMap<>();

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        try {
            checkAll(UserSystem.sequence(3));
        } finally {
            System.out.println("Compared facts: " + compared);
        }
    }

    @Override
    public void check(UserSystem system) throws Exception {
        new RecordedFacts(new LoggedRun(system.withFault()), compared).check();
        new RecordedFacts(withPermanentFault(system), compared).check();
    }

    /** With a permanent fault, recoveries and lost quorums are common. */
    static LoggedRun withPermanentFault(UserSystem system) throws Exception {
        String faults = system.faults()
                        .another(
                                "first",
                                1000 * UserSystem.FAULT_AT,
                                "crash",
                                "zone-outage",
                                "region-outage",
                                "partition",
                                "impair",
                                "slow")
                        .replaceFirst(", for: \\w+", "")
                + system.choices.any(
                        "", "", "  - {id: second, at: 40s, for: 20s, zone-outage: " + UserSystem.HOME + "c}\n");
        return new LoggedRun(system.withoutFaults() + "faults:\n" + faults);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults: [{at: 2s, zone-outage: us-east-1b}, {at: 3s, disk: {role: journal, zone: us-east-1c, lose: true}}]",
                "faults: [{at: 2s, partition: {isolate: [{role: journal, zone: us-east-1b}]}}, {at: 3s, zone-outage: us-east-1c}]",
                "faults: [{at: 2s, zone-outage: us-east-1b}]\nsettings: {journal.quorum: 3}"
            })
    void theTimelineAndTheCauseAgreeOnALostQuorum(String faults) throws Exception {
        assertThat(screen(15, SINGLE, WRITES, faults))
                .contains("available: " + NO_QUORUM, "Longest phase: " + NO_QUORUM);
    }

    @Test
    void anEvictedRegionNeedsItsPeerToReturn() throws Exception {
        String text =
                "dsqlsim: 1\nduration: 25s\nworkload: [{name: app, arrivals: 10/s, transactions: {writes: 1}, timeout: 1s, routing: {failover: [us-east-2]}}]\n"
                        + "faults: [{at: 2s, for: 6s, partition: {isolate: [us-east-1]}}, {at: 12s, region-outage: us-east-2}]";
        assertThat(CommandAnswer.of(text, "run").text().replaceAll("\\s+", " "))
                .contains("Longest phase: " + NO_QUORUM);
    }

    @Test
    void aStalledStorageDiskIsNotTested() throws Exception {
        assertThat(screen(
                        15,
                        SINGLE,
                        WRITES,
                        "faults: [{at: 2s, disk: {role: storage, stall: true}}]\nobjectives: {rto: 5s}"))
                .contains("UNKNOWN", "had no effect");
    }

    @Test
    void aReplacedDiskCountsAgain() throws Exception {
        assertThat(
                        screen(
                                15,
                                SINGLE,
                                WRITES,
                                "faults: [{at: 2s, disk: {role: journal, zone: us-east-1c, lose: true}}, {at: 9s, zone-outage: us-east-1b}]"))
                .doesNotContain(NO_QUORUM);
    }

    @Test
    void shortRetriesDoNotHideALongerDnsUpdate() throws Exception {
        assertThat(
                        screen(
                                45,
                                "aurora-multi-az, regions: [us-east-1]",
                                "arrivals: 25/s, transactions: {reads: 3, writes: 1}, timeout: 3s",
                                "settings: {aurora.failover-detect: 2.5s, aurora.dns-update: 6.938s}\nfaults: [{at: 10s, zone-outage: us-east-1a}]"))
                .contains("client retry", "Longest phase: DNS update");
    }

    @Test
    void namesTheTimerThatFired() throws Exception {
        assertThat(screen(
                        150,
                        "aurora-multi-az, regions: [us-east-1]",
                        "clients: {count: 4, think: 200ms}, connections: {connect-timeout: 100s}, transactions: {writes: 1}",
                        "faults: [{at: 10s, zone-outage: us-east-1a}]"))
                .contains("(workload.app.connections.connect-timeout = ");
    }

    @Test
    void anEvictionCanFollowTheStartOfTheFirstServedRequest() throws Exception {
        assertThat(screen(
                        35,
                        "dsql-multi-region, regions: [us-east-1, us-west-2], witness: us-east-2",
                        "arrivals: 60/s, transactions: {reads: 2, writes: 2}, keys: {space: 2000}",
                        "faults: [{at: 20s, region-outage: us-west-2}]"))
                .contains("Longest phase: detection");
    }

    @Test
    @Tag("long")
    void showsEveryOutage() throws Exception {
        String screen = screen(
                40,
                PEERS,
                WRITES,
                "faults: [{at: 5s, for: 2s, every: 10s, count: 3, partition: {isolate: [us-east-1]}}]");
        assertThat(screen.split("app recovers after", -1)).hasSize(4);
        assertThat(screen).contains("in all 3 outages");
    }

    @Test
    void aFailbackBeginsANewRoute() throws Exception {
        assertThat(screen(
                        160,
                        "aurora-global, regions: [us-east-1, us-east-2]",
                        "arrivals: 5/s, timeout: 2s, transactions: {writes: 1}",
                        "operations: [{at: 10s, switchover: {to: us-east-2}}, {at: 80s, switchover: {to: us-east-1}}]"))
                .containsSubsequence("drawn at p", "served by us-east-2", "served by us-east-1");
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 100})
    @Tag("long")
    void anEvictionSetsTheNeededConnections(int pool) throws Exception {
        assertThat(screen(
                        35,
                        PEERS,
                        "arrivals: 105/s, transactions: {reads: 2, writes: 2}, connections: {pool: " + pool + "}",
                        "faults: [{at: 5s, for: 4s, region-outage: us-east-2}]"))
                .contains("Connections needed: about 8 of " + pool);
    }

    @Test
    void aDrainHasAPendingEnd() throws Exception {
        assertThat(screen(
                        25,
                        SINGLE,
                        "arrivals: 300/s, transactions: {reads: 2, writes: 2}",
                        "faults: [{at: 2s, for: 15s, zone-outage: us-east-1a}]"))
                .contains("us-east-1a still drained", "pending when the run ends: the drain of us-east-1a ends");
    }

    @Test
    void readsLeaveALaggingReplica() throws Exception {
        RunResult result = run(
                10,
                SINGLE,
                "arrivals: 50/s, transactions: {reads: 3}",
                "faults: [{at: 2s, for: 5s, impair: {between: [{role: crossbar}, {role: storage, zone: us-east-1a}], delay: 2s}}]");
        assertThat(screen(result)).containsOnlyOnce("reads leave a lagging storage replica in us-east-1a");
        assertThat(result.timeline().series())
                .filteredOn(each -> each.name().equals("replica-lag"))
                .singleElement()
                .satisfies(each -> assertThat(each.values().get(60)).isBetween(1.9, 2.1));
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.ANSWERS)
    void aFaultAfterManyHarmlessOnesKeepsItsLines() throws Exception {
        for (int seed : Campaign.seeds(1)) {
            int i = seed % 12;
            int count = 300 + 37 * i;
            int at = count / 10 + 5;
            String later = "{at: " + at + "s, for: 6s, zone-outage: us-east-1a}, {at: " + (at + 1)
                    + "s, for: 5s, zone-outage: us-east-1b}]";
            String role = List.of("journal", "storage", "crossbar").get(i % 3);
            RunResult result = run(
                    at + 25,
                    SINGLE,
                    "arrivals: 5/s, timeout: 2s, transactions: {writes: 1}",
                    "faults: [{at: 1s, for: 20ms, every: 100ms, count: " + count + ", crash: {role: " + role
                            + ", zone: us-east-1c}}, " + later);
            assertThat(screen(result))
                    .contains(
                            "1 of 3 journal replicas is available: " + NO_QUORUM,
                            "app recovers after",
                            "The pictures omit states");
            assertThat(result.timeline().topology().states())
                    .hasSizeLessThan(210)
                    .anyMatch(each -> each.at() == at + 1 && each.down().size() > 6);
        }
    }

    private String screen(int seconds, String topology, String load, String rest) throws Exception {
        return screen(run(seconds, topology, load, rest));
    }

    private static String screen(RunResult result) {
        return TerminalReport.render(RunReport.brief(result, List.of()), false, 100)
                .replaceAll("\\s+", " ");
    }

    private RunResult run(int seconds, String topology, String load, String rest) throws Exception {
        LoggedRun run = new LoggedRun(
                "dsqlsim: 1\nduration: %ds\ntopology: {architecture: %s}\nworkload: [{name: app, region: us-east-1, %s}]\n%s\n"
                        .formatted(seconds, topology, load, rest));
        new RecordedFacts(run, compared).check();
        return run.replayed();
    }
}
