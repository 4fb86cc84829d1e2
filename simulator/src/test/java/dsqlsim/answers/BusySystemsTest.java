package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.Verdict;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stop of known length bounds the RTO under loads that take seconds per request. A {@link UserSystem} is too lightly loaded for that. */
@Tag("slow")
class BusySystemsTest {
    @ParameterizedTest
    @CsvSource({"1943879352, 96, 102", "143953566, 94, 85"})
    void aRareTypeWhoseFirstRequestsPrecededTheQueueIsNotLate(long seed, int clients, int weight) throws Exception {
        assertThat(rto("""
                dsqlsim: 1
                duration: 90s
                seed: %d
                topology: {architecture: self-managed, regions: [eu-west-1]}
                workload:
                  - clients: {count: %d}
                    connections: {pool: 3}
                    transactions: [{name: order, weight: %d, reads: 1, writes: 1, work: 200ms}, {name: refund, writes: 2}]
                faults: [{at: 30s, slow: {role: database, factor: x2}}]
                """.formatted(seed, clients, weight))).isZero();
    }

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        for (long seed : Campaign.seeds(2)) {
            FeatureChoices choices = new FeatureChoices(seed, Map.of());
            String system = """
                    dsqlsim: 1
                    duration: 90s
                    seed: %d
                    topology: {architecture: self-managed, regions: [eu-west-1]}
                    workload: [{%s}]
                    """.formatted(seed, seed % 2 == 0 ? saturatedPool(choices) : longWork(choices))
                    + UserSystem.objectives("rto: 2s");
            int stop = choices.between(5, 9);

            String harmless = system + "faults: [{at: 30s, slow: {role: database, factor: x2}}]";
            assertThat(rto(harmless)).as(harmless).isZero();

            String paused = system + "faults: [{at: 30s, for: " + stop + "s, pause: {role: database}}]";
            RunResult result = new LoggedRun(paused).result;
            FaultResult pause = result.faults().get(0);
            assertThat(ServiceReturn.of(pause).after()).as(paused).isGreaterThan(stop - 1.5);
            // A late request can still wait for the whole queue of a saturated pool.
            assertThat(LoggedRun.rto(pause.rto())).as(paused).isBetween(stop - 1.5, stop + (seed % 2 == 0 ? 8 : 1.5));

            // DSQL still commits while its storage is paused.
            String refused = system.replace("self-managed", "dsql-single-region") + "faults: [{at: 30s, for: 4s, "
                    + choices.any("conflict: {share: 100%}", "pause: {role: storage}") + "}]";
            assertThat(rto(refused, "duration=50s", "adjudicator.promise-interval=200ms"))
                    .as(refused)
                    .isGreaterThan(2);

            // Only the step to the higher latency is a stall. It can span two transactions, each 5 s longer than its
            // work.
            String slow = system
                    + "faults: [{at: 30s, for: 45s, impair: {isolate: [eu-west-1], delay: 700ms, clients: true}}]";
            assertThat(rto(
                            slow,
                            "workload=[{clients: {count: 2, think: 1s}, transactions: {writes: 1, work: " + stop
                                    + "s}}]"))
                    .as(slow)
                    .isLessThan(2 * (stop + 5));

            String unfinished = system + "faults: [{at: " + (90 - stop) + "s, pause: {role: database}}]";
            assertThat(PassStatus.of(new LoggedRun(unfinished).result))
                    .as(unfinished)
                    .isNotEqualTo(PassStatus.PASS);
            // The pause outlasts the work, so it meets a statement of every client.
            String load = choices.any("arrivals: 4/s", "clients: {count: 1}", "clients: {count: 5, think: 500ms}");
            FaultResult storage =
                    pausedStorage(load, choices.between(2, stop - 2), stop, choices.between(20_000, 28_000), seed);
            assertThat(LoggedRun.rto(storage.rto())).as("seed %d", seed).isBetween(stop - 1.0, stop + 1.5);

            // Wherever a pause falls in the work of clients in lockstep, it passes no limit that it exceeds.
            int at = choices.between(20_000, 32_000);
            assertThat(pausedStorage("clients: {count: 2}", stop + 5, stop + 2, at, seed)
                            .objective()
                            .rtoVerdict())
                    .as("seed %d", seed)
                    .isNotEqualTo(Verdict.MET);

            // An attempt that begins after the repair succeeds, and an earlier one ends with its timeout.
            int timeout = stop + 1;
            FaultResult journal = paused(
                    "journal", "clients: {count: 3}, timeout: " + timeout + "s", stop, 3, 3000 * stop - 500, seed);
            assertThat(LoggedRun.rto(journal.rto())).as("seed %d", seed).isBetween(2.0, 3.0 + timeout);

            theWorkBeforeARepairIsDowntime(choices.between(2, 5), choices.between(20, 25));
        }
    }

    /** No transaction ends 8 s after the pause, because none began in it. A wait for a row lock in that time is no outage. */
    @ParameterizedTest
    @CsvSource({"5000, 8", "5000, 14", "800, 1", "800, 2"})
    void longWorkRepeatsNoPause(int keys, long seed) throws Exception {
        String text = """
                dsqlsim: 1
                duration: 90s
                topology: {architecture: self-managed, regions: [eu-west-1]}
                workload:
                  - arrivals: 8/s
                    keys: {space: %d}
                    connections: {pool: 300, fill: full}
                    transactions: {reads: 1, writes: 1, work: 8s}
                faults: [{at: 30s, for: 6s, pause: {role: database}}]
                """.formatted(keys);
        assertThat(rto(text, "seed=" + seed)).isBetween(6.0, 6.1);
    }

    /** Commits need no storage, so they continue until the clients' work is done. Only a client that sends a statement shows the pause. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "arrivals: 4/s                      | 4 |  7 | 21300 | MISSED",
                "arrivals: 4/s                      | 8 | 15 | 20000 | MISSED",
                "clients: {count: 1}                | 4 |  7 | 20000 | MISSED",
                "clients: {count: 1}                | 4 |  7 | 21300 | UNKNOWN",
                "clients: {count: 10, think: 500ms} | 4 |  7 | 20000 | UNKNOWN"
            })
    void longWorkHidesNoPartOfAPause(String load, int work, int stop, int atMillis, Verdict expected) throws Exception {
        FaultResult pause = pausedStorage(load, work, stop, atMillis, atMillis);
        RecoveryTime time = pause.rto().getFirst();
        assertThat(time.from()).isEqualTo(atMillis / 1e3);
        assertThat(time.seconds()).isBetween((double) stop, stop + 0.3);
        assertThat(pause.objective().rtoVerdict()).isEqualTo(expected);
    }

    /** The pause meets a read, and makes its transaction late. The work after that read is no wait. */
    @ParameterizedTest
    @CsvSource({"1, 5", "1, 12", "3, 5"})
    void theWorkAfterAStallIsNoDowntime(int clients, int stop) throws Exception {
        FaultResult pause = pausedStorage("clients: {count: " + clients + "}", 2, stop, 22_135, 788903548);
        assertThat(LoggedRun.rto(pause.rto())).isBetween((double) stop, stop + 0.3);
    }

    @ParameterizedTest
    @CsvSource({
        "'{work: 2s}, {read: t(1)}'",
        "'{work: 600ms}, {read: t(1)}, {work: 600ms}, {read: t(2)}, {work: 600ms}'"
    })
    void theWorkBetweenLaterStatementsIsNoDowntime(String steps) throws Exception {
        assertThat(rtoOfOneClient(
                        "[{name: a, steps: [{read: t(3)}, " + steps + ", {update: t(4)}]}]",
                        "pause: {role: storage}",
                        20))
                .isBetween(20.0, 20.3);
    }

    /** The last retry begins while commits still fail. Its prompt statements do not end the outage. */
    @ParameterizedTest
    @CsvSource({"5, 20", "5, 25", "3, 22"})
    void theWorkBeforeARepairIsDowntime(int work, int stop) throws Exception {
        assertThat(rtoOfOneClient("{writes: 1, work: " + work + "s}", "conflict: {share: 100%}", stop))
                .isBetween(stop - 0.1, stop + 5.0);
    }

    private static double rtoOfOneClient(String transactions, String fault, int stop) throws Exception {
        return rto("""
                dsqlsim: 1
                duration: 70s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                settings: {adjudicator.promise-interval: 200ms}
                %s
                workload: [{clients: {count: 1}, retry: {attempts: 50}, transactions: %s}]
                faults: [{at: 21s, for: %ds, %s}]
                """.formatted(
                        transactions.startsWith("[") ? "tables: {t: {key: [1..9]}}" : "", transactions, stop, fault));
    }

    @Test
    void aPauseWithinTheWorkOfAllClientsIsUntested() throws Exception {
        assertThat(pausedStorage("clients: {count: 2}", 10, 6, 22_000, 1)
                        .objective()
                        .rtoVerdict())
                .isEqualTo(Verdict.UNKNOWN);
    }

    /** The last attempts time out 11 s after the fault began. Their retries need 8 s, but are served at once. */
    @Test
    void theWorkOfASuccessfulRetryIsNoDowntime() throws Exception {
        FaultResult pause = paused("journal", "clients: {count: 3}, timeout: 9s", 8, 3, 23_500, 1);
        assertThat(LoggedRun.rto(pause.rto())).isBetween(10.5, 11.5);
    }

    private static FaultResult pausedStorage(String load, int work, int stop, int atMillis, long seed)
            throws Exception {
        return paused("storage", load, work, stop, atMillis, seed);
    }

    private static FaultResult paused(String role, String load, int work, int stop, int atMillis, long seed)
            throws Exception {
        String text = """
                dsqlsim: 1
                duration: 55s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                settings: {adjudicator.promise-interval: 200ms}
                workload: [{%s, connections: {pool: 200}, transactions: {reads: 1, writes: 1, work: %ds}}]
                faults: [{at: %dms, for: %ds, pause: {role: %s}}]
                objectives: {rto: 5s}
                """.formatted(load, work, atMillis, stop, role);
        return new LoggedRun(text, "seed=" + seed).result.faults().getFirst();
    }

    private static double rto(String scenario, String... overrides) throws Exception {
        return LoggedRun.rto(
                new LoggedRun(scenario, overrides).result.faults().get(0).rto());
    }

    /** The rare transaction type waits for the pool while only the frequent type succeeds. */
    private static String saturatedPool(FeatureChoices choices) {
        return "clients: {count: " + choices.between(80, 110)
                + "}, connections: {pool: 3}, transactions: [{name: order, weight: " + choices.between(20, 130)
                + ", reads: 1, writes: 1, work: 200ms}, {name: refund, writes: 2}]";
    }

    private static String longWork(FeatureChoices choices) {
        return "arrivals: 8/s, connections: {pool: 300, fill: full}, transactions: {reads: 1, writes: 1, work: "
                + choices.between(5, 9) + "s}";
    }
}
