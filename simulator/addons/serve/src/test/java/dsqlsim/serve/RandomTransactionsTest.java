package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs random transactions that mix savepoints, routines, deferred keys and DDL. */
@Tag("long")
class RandomTransactionsTest {
    private static final Pattern NUMBER = Pattern.compile("#");
    private static final String SCHEMA = """
            create table parent (id int primary key, code int unique, n int default 0);
            create table child (id int primary key, parent int references parent on delete cascade on update cascade);
            create table late (parent int references parent deferrable initially deferred);
            create function adopt(a int, b int) returns void language plpgsql as $$ begin
              begin insert into parent values (a); insert into child values (b, a);
              exception when unique_violation then delete from child where id = b; insert into child values (b, a); end;
              update child set id = id where id = b;
            end $$;
            """;
    private static final String STATE =
            "select (select string_agg(concat_ws(':', id, code, n), ',' order by id) from parent),"
                    + " (select string_agg(child::text, ',' order by id) from child),"
                    + " (select string_agg(late::text, ',' order by parent) from late)";
    private static final String ORPHANS =
            "select count(*) from (select parent from child union all select parent from late) c"
                    + " where parent not in (select id from parent)";
    private static final List<String> STATEMENTS = List.of(
            "begin",
            "begin; savepoint s",
            "begin; savepoint s",
            "commit",
            "commit",
            "rollback",
            "rollback to s",
            "rollback to s",
            "insert into parent values (#, #)",
            "insert into parent values (#) on conflict (id) do update set n = parent.n + 1",
            "update parent set code = # where id = #",
            "update parent set id = # where id = #",
            "delete from parent where id = #",
            "insert into child values (#, #)",
            "update child set parent = # where id = #",
            "select adopt(#, #)",
            "select n from parent where id = # for update",
            "delete from late where parent = #",
            STATE);
    private static final List<String> DEFERRED =
            List.of("insert into late values (#)", "update late set parent = #", "set constraints all immediate");
    private static final List<String> DDL = List.of(
            "alter table parent add column if not exists extra int default #",
            "alter table parent drop column if exists extra",
            "do 'begin create table if not exists log (n int); end'",
            "drop table if exists log",
            "insert into log select count(*) from parent; select count(*), sum(n) from log");

    private static int steps() {
        return Campaign.isSearch() ? 200 : 100;
    }

    private static String draw(Random random, List<String> rare) {
        List<String> from = random.nextInt(8) == 0 ? rare : STATEMENTS;
        return NUMBER.matcher(from.get(random.nextInt(from.size()))).replaceAll(match -> "" + random.nextInt(5));
    }

    private static VirtualCluster cluster(String schema) {
        return new VirtualCluster(schema, SqlRules.bundled().without(List.of("all")));
    }

    /** DDL makes deferred keys immediate, so the two are compared separately. */
    @Test
    @Searched(SearchArea.SAFETY)
    void oneSessionGetsTheResultsOfPlainPostgres() {
        compare("with_deferred_keys", SCHEMA, DEFERRED);
        compare("with_ddl", SCHEMA.replace("deferrable initially deferred", ""), DDL);
    }

    private static void compare(String name, String schema, List<String> rare) {
        PostgresAddress address = SharedPostgres.newDatabase(name);
        try (SqlBackend plain = new PostgresConnection(address, Map.of(), pid -> {});
                VirtualCluster served = cluster(schema)) {
            plain.script(schema);
            VirtualClient client = served.connect(0);
            VirtualClient disturber = served.connect(1);
            Random random = new Random(1L + Campaign.firstSeed());
            List<String> history = new ArrayList<>();
            for (int step = 0; step < steps(); step++) {
                Campaign.running(name + ", step " + step);
                String sql = draw(random, rare);
                history.add(sql);
                Campaign.input("statements.sql", String.join(";\n", history));
                assertThat(client.sql(sql))
                        .as(() -> String.join("\n", history.subList(Math.max(0, history.size() - 20), history.size())))
                        .isEqualTo(VirtualCluster.summary(plain.exchange(List.of(PgMessage.of('Q', sql)))));
                if (random.nextInt(4) == 0) {
                    disturber.sql("begin; delete from child; update parent set n = -1; rollback");
                    disturber.sql("rollback");
                }
            }
            assertThat(served.cluster.recording().defects()).isEmpty();
        }
    }

    @Test
    @Searched(SearchArea.SAFETY)
    void concurrentSessionsNeverLeaveAnOrphan() {
        List<String> rare = new ArrayList<>(DEFERRED);
        rare.addAll(DEFERRED);
        rare.addAll(DDL);
        try (VirtualCluster served = cluster(SCHEMA)) {
            List<VirtualClient> clients = List.of(served.connect(0), served.connect(1), served.connect(0));
            VirtualClient auditor = served.connect(1);
            Random random = new Random(2L + Campaign.firstSeed());
            List<String> results = new ArrayList<>();
            for (int step = 0; step < steps(); step++) {
                Campaign.running("step " + step);
                for (VirtualClient client : clients) {
                    client.post(PgMessage.of('Q', draw(random, rare)));
                    served.pass(random.nextInt(8) * VirtualCluster.MILLI);
                }
                clients.forEach(client -> results.add(VirtualCluster.summary(client.await())));
                assertThat(auditor.sql(ORPHANS)).as("step %d", step).isIn("0", "40001 OC001");
            }
            assertThat(results).doesNotContain("XX000");
            if (!Campaign.isSearch()) {
                assertThat(results).contains("COMMIT", "23503", "40001 OC000");
            }
            assertThat(served.cluster.recording().defects()).isEmpty();
        }
    }
}
