package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs random schedules of open transactions, schema changes and single statements on real PostgreSQL and in the simulator. One
 * session starts in each step. Each must end in the same step on both sides.
 */
@Tag("long")
class TableLockAgainstPostgresTest {
    private static final int STEPS = 8;

    /** One session. A transaction commits in step {@code commitsAt}; that is its own step for a single statement. */
    private record Session(int step, String table, boolean writes, int commitsAt, boolean alters, boolean timesOut) {
        String sql() {
            if (alters) {
                return (timesOut ? "set lock_timeout = '50ms'; " : "") + "alter table " + table
                        + " alter v set default 1";
            }
            return writes ? "update " + table + " set v = v + 1 where id = " + step : "select v from " + table;
        }
    }

    @Test
    @Searched(SearchArea.SAFETY)
    void theLockQueueEqualsThatOfPostgres() throws Exception {
        PostgresAddress address = SharedPostgres.newDatabase("table_locks");
        ExecutorService threads = Executors.newCachedThreadPool();
        List<SqlBackend> connections = new ArrayList<>();
        Random random = new Random(1L + Campaign.firstSeed());
        int queued = 0;
        try (SqlBackend monitor = connect(address)) {
            monitor.script(
                    "create table a as select g as id, 0 as v from generate_series(0, 99) g; create table b as table a");
            for (int i = 0; i < STEPS; i++) {
                connections.add(connect(address));
            }
            for (int round = 0; round < 20; round++) {
                Campaign.running("round " + round);
                List<Session> sessions = schedule(random);
                Map<Integer, Integer> real = onPostgres(sessions, connections, monitor, threads);
                assertThat(simulated(sessions)).as(sessions.toString()).isEqualTo(real);
                queued += (int) sessions.stream()
                        .filter(each -> !each.alters && real.get(each.step) > each.commitsAt)
                        .count();
            }
        } finally {
            connections.forEach(SqlBackend::close);
            threads.shutdownNow();
        }
        if (!Campaign.isSearch()) {
            assertThat(queued).isGreaterThan(5);
        }
    }

    private static SqlBackend connect(PostgresAddress address) {
        return new PostgresConnection(address, Map.of(), pid -> {});
    }

    /** Open transactions begin before the first schema change, so that their commit is never queued itself. */
    private static List<Session> schedule(Random random) {
        int change = 1 + random.nextInt(3);
        List<Session> sessions = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            int commitsAt = step < change ? step + random.nextInt(STEPS - step) : step;
            sessions.add(new Session(
                    step,
                    random.nextInt(4) == 0 ? "b" : "a",
                    random.nextBoolean(),
                    commitsAt,
                    step == change || (step > change && random.nextInt(4) == 0),
                    random.nextInt(4) == 0));
        }
        return sessions;
    }

    private static Map<Integer, Integer> onPostgres(
            List<Session> sessions, List<SqlBackend> connections, SqlBackend monitor, ExecutorService threads)
            throws Exception {
        Map<Integer, Integer> ended = new TreeMap<>();
        List<Future<?>> statements = new ArrayList<>();
        for (Session started : sessions) {
            int step = started.step;
            String sql = "reset lock_timeout; " + (started.commitsAt > step ? "begin; " : "") + started.sql();
            statements.add(threads.submit(() -> connections.get(step).exchange(List.of(PgMessage.of('Q', sql)))));
            if (started.alters && started.timesOut) {
                statements.get(step).get();
            }
            awaitStandstill(statements, monitor);
            for (Session each : sessions) {
                if (each.commitsAt == step && each.step < step) {
                    connections.get(each.step).script("commit");
                }
            }
            awaitStandstill(statements, monitor);
            for (Session each : sessions.subList(0, step + 1)) {
                if (each.commitsAt <= step && statements.get(each.step).isDone()) {
                    ended.putIfAbsent(each.step, step);
                }
            }
        }
        return ended;
    }

    /** Waits until every statement has ended or waits for a lock. */
    private static void awaitStandstill(List<Future<?>> statements, SqlBackend monitor) throws InterruptedException {
        String waiting =
                "select count(*) from pg_locks where not granted and database = (select oid from pg_database where datname = current_database())";
        while (statements.stream().filter(each -> !each.isDone()).count()
                != Long.parseLong(monitor.query(waiting).get(0).get(0))) {
            Thread.sleep(2);
        }
    }

    /** Step n is second n + 1. Statements start at its beginning, and open transactions commit in its middle. */
    private static Map<Integer, Integer> simulated(List<Session> sessions) throws InvalidScenario {
        StringBuilder text = new StringBuilder(
                "dsqlsim: 1\nduration: 12s\ntopology: {architecture: aurora-multi-az, regions: [us-east-1]}\nworkload:\n");
        List<Session> clients = sessions.stream().filter(each -> !each.alters).toList();
        for (Session each : clients) {
            int workMs = each.commitsAt > each.step ? 1_000 * (each.commitsAt - each.step) + 500 : 0;
            text.append("  - {keys: {table: %s}, schedule: [{at: %ds, %s: [%d], work: %dms}]}\n"
                    .formatted(each.table, each.step + 1, each.writes ? "writes" : "reads", each.step, workMs));
        }
        text.append(
                "  - {keys: {table: a}, schedule: [{at: 11s, reads: [0]}]}\n  - {keys: {table: b}, schedule: [{at: 11s, reads: [0]}]}\n");
        List<Session> changes =
                new ArrayList<>(sessions.stream().filter(Session::alters).toList());
        text.append("faults:\n");
        for (Session each : changes) {
            text.append("  - {at: %ds, schema-change: {table: %s, lock-timeout: %s, retry-after: never}}\n"
                    .formatted(each.step + 1, each.table, each.timesOut ? "50ms" : "never"));
        }
        Map<Integer, Integer> ended = new TreeMap<>();
        Observer observer = new Observer() {
            @Override
            public void ended(Attempt attempt) {
                if (attempt.plan.workload < clients.size()) {
                    ended.put(clients.get(attempt.plan.workload).step, stepAt(attempt.endedAt));
                }
            }

            @Override
            public void noted(String type, String subject, String detail, long now) {
                boolean timedOut = type.equals("table-lock-timed-out");
                if (timedOut || type.equals("table-lock-released")) {
                    Session change = changes.stream()
                            .filter(each -> each.table.equals(subject) && (!timedOut || each.step == stepAt(now)))
                            .findFirst()
                            .orElseThrow();
                    changes.remove(change);
                    ended.put(change.step, stepAt(now));
                }
            }
        };
        Scenario scenario =
                ScenarioReader.read("test.yaml", Campaign.input("scenario.yaml", text.toString()), List.of());
        Experiment.check(
                scenario,
                scenario.topology().design(),
                1,
                Options.STANDARD.observing(observer),
                Experiment.EarlyEnd.NEVER);
        return ended;
    }

    private static int stepAt(long nanos) {
        return (int) (nanos / 1_000_000_000L) - 1;
    }
}
