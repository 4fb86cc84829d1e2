package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares a writer and a reader with plain PostgreSQL at REPEATABLE READ, on random schemas. Only in the served cluster, each
 * statement is first run and rolled back, and another client writes in between without committing. Neither may change a result.
 */
@Tag("long")
class DifferentialTest {
    private static final int STATEMENTS = 150;
    private static final List<String> SETTINGS = List.of(
            "set datestyle = 'SQL, DMY'",
            "set timezone = 'Asia/Kolkata'",
            "set intervalstyle = sql_standard",
            "set extra_float_digits = -2",
            "set bytea_output = escape",
            "reset all");

    private final long seed = 1L + Campaign.firstSeed();
    private final int statementsPerSchema = Campaign.isSearch() ? 200 : 50;
    private final Random random = new Random(seed);
    private final List<String> history = new ArrayList<>();
    private int compared;
    private int changedRows;

    /** A session of the served cluster and its counterpart in plain PostgreSQL. */
    private final class SessionPair implements AutoCloseable {
        final String name;
        final VirtualClient served;
        final SqlBackend plain;
        boolean inTransaction;

        SessionPair(String name, VirtualCluster cluster, PostgresAddress address) {
            this.name = name;
            served = cluster.connect(0);
            plain = new PostgresConnection(
                    address, Map.of("timezone", "UTC", "default_transaction_isolation", "repeatable read"), pid -> {});
        }

        /** Runs a statement in both sessions, and returns false if it failed. */
        boolean compare(String sql) {
            history.add(name + ": " + sql);
            Campaign.input("statements.txt", String.join("\n", history));
            PgMessage query = PgMessage.of('Q', sql);
            List<PgMessage> replies = served.exchange(query);
            List<String> expected = outcome(plain.exchange(List.of(query)));
            assertThat(outcome(replies))
                    .as(() -> String.join("\n", history) + "\n"
                            + replies.stream()
                                    .filter(reply -> reply.type() == 'E')
                                    .map(reply -> reply.field('M'))
                                    .toList())
                    .isEqualTo(expected);
            if (expected.stream().anyMatch(line -> line.matches("(INSERT 0|UPDATE|DELETE) [1-9].*"))) {
                changedRows++;
            }
            return expected.stream().noneMatch(line -> line.startsWith("error"));
        }

        /** Begins or ends a transaction. DSQL takes the snapshot at BEGIN, and PostgreSQL at the first query. */
        void toggleTransaction() {
            boolean rarely = random.nextInt(4) == 0;
            if (inTransaction) {
                compare(rarely ? "rollback" : "commit");
            } else {
                compare(rarely ? "begin; select 1; set constraints all deferred" : "begin; select 1");
            }
            inTransaction = !inTransaction;
        }

        void step(String sql) {
            compared++;
            if (!inTransaction) {
                served.sql("begin; " + sql);
                served.run("rollback");
                compare(sql);
                return;
            }
            compare("savepoint s");
            served.sql(sql);
            served.run("rollback to s");
            if (!compare(sql)) {
                compare("rollback to s");
            }
        }

        @Override
        public void close() {
            served.session.disconnect();
            plain.script("rollback");
            plain.close();
        }
    }

    @Test
    @Searched(SearchArea.SAFETY)
    void resultsEqualThoseOfPlainPostgres() {
        PostgresAddress plain = SharedPostgres.newDatabase("differential");
        try (VirtualCluster cluster = new VirtualCluster("", SqlRules.bundled().without(List.of("all")))) {
            while (compared < STATEMENTS) {
                Campaign.running("seed " + seed + ", from statement " + compared);
                compareOneSchema(cluster, plain);
                assertThat(cluster.cluster.recording().defects()).isEmpty();
            }
        }
        Rate.atLeast(0.1, "compared statements that change rows", changedRows, compared);
    }

    private void compareOneSchema(VirtualCluster cluster, PostgresAddress plain) {
        history.clear();
        RandomSchema schema = new RandomSchema(random);
        try (SessionPair setup = new SessionPair("setup", cluster, plain)) {
            assertThat(setup.compare("drop schema public cascade; create schema public; "
                            + String.join(";\n", schema.definitions())))
                    .as(history::toString)
                    .isTrue();
        }
        VirtualClient rival = cluster.connect(0);
        try (SessionPair writer = new SessionPair("writer", cluster, plain);
                SessionPair reader = new SessionPair("reader", cluster, plain)) {
            for (int i = 0; i < statementsPerSchema; i++) {
                disturb(rival, schema, i);
                SessionPair next = random.nextInt(4) == 0 ? reader : writer;
                if (random.nextInt(6) == 0) {
                    next.toggleTransaction();
                }
                if (random.nextInt(12) == 0 && next.inTransaction) {
                    next.step("set constraints all " + (random.nextBoolean() ? "immediate" : "deferred"));
                }
                if (random.nextInt(20) == 0 && !next.inTransaction) {
                    next.compare(SETTINGS.get(random.nextInt(SETTINGS.size())));
                }
                next.step(next.equals(reader) || random.nextInt(6) == 0 ? schema.query() : schema.change());
            }
            writer.compare(schema.everything());
            reader.compare(schema.everything());
        }
        rival.session.disconnect();
    }

    /** Writes in a transaction that never commits, and that lasts for several steps. */
    private static void disturb(VirtualClient rival, RandomSchema schema, int step) {
        if (step % 15 == 0) {
            rival.run("rollback; begin; savepoint s");
        }
        rival.sql(schema.change() + "; savepoint s");
        rival.run("rollback to s");
    }

    /** The sorted rows and tags. Which integrity constraint fails first depends on the order of rows, so they count as one. */
    private static List<String> outcome(List<PgMessage> replies) {
        List<String> lines = new ArrayList<>();
        for (PgMessage reply : replies) {
            switch (reply.type()) {
                case 'E' -> {
                    return List.of("error " + reply.field('C').replaceFirst("^23...", "23"));
                }
                case 'D' ->
                    lines.add(reply.columns().stream()
                            .map(value -> value == null ? "null" : "<" + value + ">")
                            .toList()
                            .toString());
                case 'C' -> lines.add(reply.reader().text());
                default -> {}
            }
        }
        lines.sort(null);
        return lines;
    }
}
