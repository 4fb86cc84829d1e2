package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The engine moves only the rows that a statement can touch. That must never change a reply. */
@Tag("slow")
class RowScopeTest {
    private static final String SCHEMA = """
            create table t (gone int, id int primary key, v int);
            alter table t drop column gone;
            create table pair (v int, b text, a bigint, primary key (a, b));
            create table mail (id uuid primary key default gen_random_uuid(), v int unique, n int);
            create table log (v int);
            create table parent (id int primary key);
            create table child (id int primary key, parent int references parent on delete cascade, n int);
            create view doubled as select id, 2 * v as v from t;
            """;
    /** Any statement may use this operator, and so run dynamic SQL. The engine then moves all rows. */
    private static final String FUNCTION = """
            create function unused(int) returns int language plpgsql as 'begin execute ''select''; end';
            create operator ### (rightarg = int, function = unused);
            """;

    private static final String UUID = "'00000000-0000-0000-0000-00000000000#'";
    private static final List<String> STATEMENTS = List.of(
            "insert into t values (#, #)",
            "insert into t (v, id) values (#, '#'), (#, #) on conflict (id) do nothing",
            "insert into t values (#, #) on conflict (id) do update set v = t.v + 1 returning v",
            "insert into t values (#, #) on conflict (id) do update set id = #",
            "insert into t values (# + 1, #)",
            "insert into t values (0#, #)",
            "update t set v = v + 1 where id = # returning v",
            "update public.t as x set id = # where x.id = #",
            "update t set v = # where id = # or id = #",
            "update t set v = (select count(*) from log) where id = #",
            "update t set v = log.v from log where id = # and log.v = #",
            "delete from t where id = # and v >= #",
            "select v from t where id = #",
            "select v from t where id = #::bigint for update",
            "select v from t where id = # + 1",
            "select v from t where id = #.0",
            "select sum(v) from t where id <= #",
            "select sum(v) from t where id between # and # and v = #",
            "select sum(v) from t where not id = #",
            "select sum(v) from t where id = # is false",
            "select sum(t.v + log.v) from t, log where id = #",
            "select v from doubled where id = #",
            "select length(table_to_xml('log', true, true, '')::text) from t where id = #",
            "insert into pair values (#, 'k#', #)",
            "insert into pair (a, b, v) values (#, 'k #', #)",
            "update pair set v = v + 1 where b = 'k#' and a = # returning v",
            "select sum(v) from pair where a = #",
            "select v from pair where a = # and b = E'k\\06#'",
            "insert into mail values (" + UUID + ", #)",
            "update mail set v = # where id = " + UUID,
            "update mail set n = # where id = " + UUID + " returning v, n",
            "update child set n = # where id = # returning parent, n",
            "delete from mail where id = " + UUID + "::uuid",
            "select v from mail where id = " + UUID,
            "insert into log values (#)",
            "delete from log where v = #",
            "select sum(v) from log",
            "insert into parent values (#)",
            "delete from parent where id = #",
            "insert into child values (#, #)",
            "select parent from child where id = #");

    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void concurrentTransactionsGetTheSameRepliesAsWithFullMoves() {
        List<String> scoped = replies(SCHEMA);
        assertThat(scoped).containsExactlyElementsOf(replies(SCHEMA + FUNCTION));
        if (!Campaign.isSearch()) {
            assertThat(String.join("\n", scoped)).contains("OC000", "23505", "23503", "UPDATE 1", "DELETE 1");
        }
    }

    private static List<String> replies(String schema) {
        long seed = 1L + Campaign.firstSeed();
        Campaign.running("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        List<String> replies = new ArrayList<>();
        try (VirtualCluster cluster = new VirtualCluster(schema)) {
            List<VirtualClient> clients = List.of(cluster.connect(0), cluster.connect(1), cluster.connect(0));
            clients.forEach(each -> each.run("begin"));
            for (int step = Campaign.isSearch() ? 1000 : 400; step > 0; step--) {
                VirtualClient client = clients.get(random.nextInt(clients.size()));
                String sql = STATEMENTS.get(random.nextInt(STATEMENTS.size()));
                while (sql.contains("#")) {
                    sql = sql.replaceFirst("#", String.valueOf(1 + random.nextInt(3)));
                }
                String reply = random.nextInt(8) == 0 ? byParameter(client, random) : client.sql(sql);
                replies.add(sql + ": " + reply);
                if (reply.matches("2\\d{4}") || random.nextInt(4) == 0) {
                    replies.add(client.sql(random.nextInt(5) == 0 ? "rollback" : "commit"));
                    client.run("begin");
                }
            }
        }
        return replies;
    }

    private static String byParameter(VirtualClient client, SplittableRandom random) {
        int id = 1 + random.nextInt(3);
        byte[] binary = ByteBuffer.allocate(4).putInt(id).array();
        return VirtualCluster.summary(client.exchange(
                PgMessage.parse("", "update t set v = v + $1 where id = $2 returning v"),
                random.nextBoolean()
                        ? PgMessage.bind("", "2", String.valueOf(id))
                        : PgMessage.of(
                                'B', "", "", (short) 2, (short) 0, (short) 1, (short) 2, 1, '3', 4, binary, (short) 0),
                PgMessage.EXECUTE,
                PgMessage.SYNC));
    }

    @Test
    void changesThatAnExceptionBlockUndoesAreNotCommitted() {
        try (VirtualCluster cluster =
                new VirtualCluster(SCHEMA, SqlRules.bundled().without(List.of("plpgsql-exceptions")))) {
            VirtualClient writer = cluster.connect(0);
            VirtualClient rival = cluster.connect(0);
            rival.run("begin; insert into t values (2, 0), (4, 0)");
            writer.run("""
                    do $$ begin
                      insert into t values (1, 1);
                      begin insert into t values (2, 1); raise 'undo'; exception when others then null; end;
                      insert into t values (3, 1);
                      begin insert into t values (4, 1); raise 'undo'; exception when others then null; end;
                    end $$""");
            assertThat(rival.sql("commit")).isEqualTo("COMMIT");
            assertThat(writer.sql("select * from t order by id")).isEqualTo("1|1 2|0 3|1 4|0");
        }
    }
}
