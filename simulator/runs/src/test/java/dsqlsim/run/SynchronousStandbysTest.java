package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.RunResult;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated sequences of temporary faults in both of Patroni's synchronous modes, with its real timers and without an operator. */
@Tag("long")
class SynchronousStandbysTest {
    private static final String CLUSTER = """
            dsqlsim: 1
            duration: 400s
            topology: {architecture: self-managed, regions: [us-east-1]}
            settings: {self-managed.standby: sync, self-managed.failover: automatic, self-managed.detect: 1h}
            workload:
              - {name: app, arrivals: 2/s, transactions: {reads: 1, writes: 1}, retry: none, timeout: 2s}
            """;

    private static final List<String> NODES = List.of(
            "{role: database}",
            "{role: database}",
            "{role: standby}",
            "{role: standby, pick: 0}",
            "us-east-1a",
            "us-east-1b",
            "us-east-1c");

    private static final List<String> FAULTS = List.of(
            "crash: NODES",
            "crash: NODES",
            "pause: NODES",
            "partition: {isolate: [NODES]}",
            "partition: {isolate: [NODES], direction: outbound}",
            "partition: {between: [[{role: database}], [NODES]]}",
            "disk: {target: NODES, stall: true}");

    @Test
    @Searched(SearchArea.SAFETY)
    void noAcknowledgedCommitIsLostAndWritesResume() {
        Campaign.seeds(60).forEach(SynchronousStandbysTest::check);
    }

    private static void check(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        StringJoiner faults = new StringJoiner(", ", "faults=[", "]");
        int at = 10;
        for (int i = 0; i < 5; i++) {
            at += random.nextInt(35);
            String fault = random.nextInt(6) == 0
                    ? "switchover: {to: us-east-1, decision-time: 0s}"
                    : "for: " + random.nextInt(1, 70) + "s, " + FAULTS.get(random.nextInt(FAULTS.size()));
            faults.add("{at: " + at + "s, " + fault.replace("NODES", NODES.get(random.nextInt(NODES.size()))) + "}");
        }
        String[] overrides = {
            faults.toString(),
            "seed=" + seed,
            "self-managed.standbys=" + (1 + seed % 2),
            "self-managed.sync-strict=" + (seed % 4 < 2 ? "on" : "off")
        };
        Campaign.input("overrides.txt", String.join("\n", overrides));
        RunResult result = Told.run(Campaign.input("scenario.yaml", CLUSTER), overrides);
        assertThat(Told.check(result, "durability").examined()).isPositive();
        assertThat(Told.check(result, "durability").anomalies())
                .as("%s", faults)
                .isEmpty();
        assertThat(result.faults().stream().mapToLong(each -> each.rpo().lost()).sum())
                .as("%s", faults)
                .isZero();
        assertThat(result.faults().stream().flatMap(each -> each.rto().stream()).allMatch(each -> each.recovered()))
                .as("seed %d recovers from %s", seed, faults)
                .isTrue();
    }
}
