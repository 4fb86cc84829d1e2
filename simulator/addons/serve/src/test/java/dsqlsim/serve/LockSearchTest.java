package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.sql.LockedRowsQuery;
import dsqlsim.serve.sql.SqlStatement;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A locking SELECT must conflict on exactly the rows that it locked, however the engine finds them. */
class LockSearchTest {
    private static final int JOBS = 4;
    private static VirtualCluster served;
    private static VirtualClient worker;
    private static VirtualClient rival;

    @BeforeAll
    static void start() {
        served = new VirtualCluster("""
                create table job (id int primary key, status text, due timestamptz, "order" int, tries int);
                insert into job values (1, 'done', '2020-01-01', 1, 0), (2, 'new', '2020-01-01', 4, 0),
                  (3, 'new', '2020-01-01', 3, 0), (4, 'new', '2120-01-01', 2, 0);
                create table log (v int);
                create sequence counter;
                """);
        worker = served.connect(0);
        rival = served.connect(0);
    }

    @AfterAll
    static void stop() {
        served.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            select id from job where status = 'new' order by id limit 1 for update                       | 2       | true
            select * from job where status = 'new' order by id desc limit 2 for update;                  | 3 4     | true
            select j.order as k from job j where status = 'new' order by k fetch first 1 row only for update | 4   | true
            select status, id from public.job order by 2 for update of job limit 1 -- first              | 1       | true
            select 1 as limit from job where id = 1 or id in (4, 5) for update                           | 1 4     | true
            select id from job where status = 'new' and due < current_timestamp for update               | 2 3     | true
            select id from job where status = 'none' for update                                          | ``      | true
            select id from job order by id offset 1 limit 1 for update                                   | 1 2     | false
            select id, nextval('counter') from job where status = 'done' for update                      | 1       | false
            select from job where status = 'done' for update                                             | 1       | false
            """)
    void conflictsOnTheLockedRows(String sql, String locked, boolean repeated) {
        assertThat(LockedRowsQuery.of(SqlStatement.split(sql).get(0)) != null).isEqualTo(repeated);
        assertThat(conflictingJobs(client -> client.run(sql))).isEqualTo(locked);
    }

    @Test
    void repeatsBinaryParametersButNotTheFormatsOfTheResults() {
        PgMessage parse = PgMessage.of(
                'P',
                "",
                "select id, status, $3 from job where status = $1 order by id limit $2 for update",
                (short) 2,
                1043,
                23);
        byte[] two = ByteBuffer.allocate(4).putInt(2).array();
        byte[] parameters = ByteBuffer.allocate(29)
                .putShort((short) 3)
                .putShort((short) 0)
                .putShort((short) 1)
                .putShort((short) 0)
                .putShort((short) 3)
                .putInt(3)
                .put(new byte[] {'n', 'e', 'w'})
                .putInt(4)
                .put(two)
                .putInt(-1)
                .array();
        PgMessage bind = PgMessage.of('B', "", "", parameters, (short) 3, (short) 1, (short) 0, (short) 0);
        assertThat(conflictingJobs(client -> assertThat(client.exchange(parse, bind, PgMessage.EXECUTE, PgMessage.SYNC))
                        .extracting(PgMessage::type)
                        .containsExactly('1', '2', 'D', 'D', 'C', 'Z')))
                .isEqualTo("2 3");
    }

    /** Lists the jobs whose concurrent update aborts a transaction that has taken some locks. */
    private static String conflictingJobs(Consumer<VirtualClient> locking) {
        List<String> conflicting = new ArrayList<>();
        for (int id = 1; id <= JOBS; id++) {
            worker.run("begin");
            locking.accept(worker);
            worker.run("insert into log values (1)");
            rival.run("update job set tries = tries + 1 where id = " + id);
            String outcome = worker.sql("commit");
            assertThat(outcome).isIn("COMMIT", "40001 OC000");
            if (!outcome.equals("COMMIT")) {
                conflicting.add(String.valueOf(id));
            }
        }
        return String.join(" ", conflicting);
    }
}
