package dsqlsim.pgbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.scenario.InvalidScenario;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In each round, three sessions read a row and update it, and two of them abort. What they do next may be a retry. */
@Tag("slow")
class RetryPathsTest {
    private static final String BEGIN = "BEGIN ISOLATION LEVEL REPEATABLE READ";
    private static final String READ = "SELECT balance FROM account WHERE id = $1";
    private static final String UPDATE = "UPDATE account SET balance = 1 WHERE id = $1";
    private static final int ROUNDS = 30;

    private final SampleLog log = new SampleLog();

    /** The statements that a session sends after its abort. */
    private interface Sequel {
        void run(int row, int session);
    }

    private LogImport imported(IntUnaryOperator rowOfRound, Sequel sequel) {
        for (int round = 0; round < ROUNDS; round++) {
            int row = rowOfRound.applyAsInt(round);
            for (int session = 0; session < 3; session++) {
                log.at(20_000L * round + session, session)
                        .run(BEGIN)
                        .run(READ, row)
                        .pause(30);
                if (session == round % 3) {
                    log.run(UPDATE, row).run("COMMIT");
                } else {
                    log.pause(5).conflict(UPDATE, row).run("ROLLBACK");
                    sequel.run(row, session);
                }
            }
        }
        return SampleLog.imported(log.stderr());
    }

    @ParameterizedTest
    @CsvSource({"ROLLBACK, 30", "COMMIT, 30", "COMMIT, 1"})
    void aRetryMayReadAndLeave(String end, int rows) throws InvalidScenario {
        LogImport imported = imported(
                round -> round % rows,
                (row, _) -> log.pause(10).run(BEGIN).run(READ, row).run(end));
        MigrationReport report = imported.report().dsql();

        assertThat(report.showsRetries()).isTrue();
        assertThat(report.logged().failedShare()).isZero();
        assertThat(report.withRetries().failedShare()).isZero();
        assertThat(report.withoutRetries().failedShare()).isCloseTo(2 / 3.0, within(0.01));
        assertThat(imported.scenario("out", null, true))
                .contains("retry: {attempts: unlimited, delay: 10ms, errors: conflicts}", "weight: 90")
                .doesNotContain("omitted-conflicts");
    }

    @Test
    void aRetryMayWriteAnotherRow() throws InvalidScenario {
        LogImport imported = imported(
                round -> round,
                (row, session) -> log.pause(10)
                        .run(BEGIN)
                        .run(READ, row)
                        .run(UPDATE, 100 + 3 * row + session)
                        .run("COMMIT"));

        assertThat(imported.report().dsql().logged().failedShare()).isZero();
        assertThat(imported.scenario("out", null, true)).contains("attempts: unlimited", "weight: 90");
    }

    @Test
    void aWriteThatOnlyRetriesRunIsAnOpenFinding() throws InvalidScenario {
        LogImport imported = imported(
                round -> round,
                (row, _) -> log.pause(10)
                        .run(BEGIN)
                        .run(READ, row)
                        .run("UPDATE doc SET body = 'waiting' WHERE tenant = 1 AND id = 1")
                        .run("COMMIT"));

        assertThat(imported.scenario("out", null, true)).contains("omitted-conflicts", "only as retries");
    }

    /** One loser leaves. The other writes again, and gives up after a second abort. */
    @Test
    void aLoggedLimitStaysALimit() throws InvalidScenario {
        LogImport imported = imported(round -> round, (row, session) -> {
            log.pause(10).run(BEGIN).run(READ, row);
            if (session == (row + 1) % 3) {
                log.conflict(UPDATE, row);
            }
            log.run("ROLLBACK");
        });

        assertThat(imported.report().dsql().logged().failedShare()).isCloseTo(1 / 3.0, within(0.01));
        assertThat(imported.scenario("out", null, true)).contains("retry: {attempts: 2,");
    }

    @Test
    void aLimitThatFewRequestsReachIsAnOpenFinding() throws InvalidScenario {
        LogImport imported = imported(round -> round, (row, _) -> {
            log.pause(10).run(BEGIN).run(READ, row);
            if (row == 7) {
                log.conflict(UPDATE, row);
            }
            log.run("ROLLBACK");
        });

        assertThat(imported.scenario("out", null, true)).contains("attempts: unlimited", "use up their attempts");
    }

    /** The next request reads another row, or comes late. */
    @ParameterizedTest
    @CsvSource({"1000, 10", "0, 10000"})
    void theNextRequestIsNoRetry(int rowOffset, int pause) throws InvalidScenario {
        LogImport imported = imported(
                round -> round,
                (row, _) ->
                        log.pause(pause).run(BEGIN).run(READ, row + rowOffset).run("COMMIT"));

        assertThat(imported.report().dsql().showsRetries()).isFalse();
        assertThat(imported.scenario("out", null, true)).contains("retry: none");
    }

    @Test
    void aCommonFirstStatementShowsNoRetry() throws InvalidScenario {
        for (int i = 0; i < 300; i++) {
            log.at(10L * i, i % 3).run(BEGIN).run(READ, 0).pause(25);
            if (i % 2 == 0) {
                log.conflict(UPDATE, i + 1).run("ROLLBACK");
            } else {
                log.run(UPDATE, i + 1).run("COMMIT");
            }
        }
        assertThat(SampleLog.imported(log.stderr()).scenario("out", null, true)).contains("retry: none");
    }
}
