package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ConflictsTest {
    private static final String SCHEMA = """
            create table parent (id bigint primary key, code text unique, n int check (n >= 0));
            create table child (id int primary key, parent int references parent on delete cascade, code text references parent (code));
            create table price (amount numeric primary key, name text, live boolean);
            create unique index async on price (lower(name)) where live;
            create table keyless (a int, b text);
            """;
    private static final String DATA = "delete from child; delete from parent; delete from price; delete from keyless;"
            + " insert into parent values (1, 'a', 0), (2, 'b', 0); insert into child values (1, 2, null);"
            + " insert into keyless values (1, 'x'), (1, 'x'), (2, 'y')";
    private static final String ACCOUNTS = "create table account (id int primary key, balance int);"
            + " insert into account select g, 100 from generate_series(0, 7) g; create table log (id int)";

    private static VirtualCluster served;
    private static VirtualClient east;
    private static VirtualClient west;

    @BeforeAll
    static void start() {
        served = new VirtualCluster(SCHEMA);
        east = served.connect(0);
        west = served.connect(1);
    }

    @AfterAll
    static void stop() {
        served.close();
        assertThat(served.cluster.recording().defects()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            update parent set n = 1 where id = 1        | update parent set n = 2 where id = 1       | true
            update parent set n = 1 where id = 1        | update parent set n = 2 where id = 2       | false
            update parent set n = 1 where id = 1        | select * from parent                       | false
            update parent set n = 1 where id = 1        | delete from parent where id = 1            | true
            select * from parent where id = 1 for update | update parent set n = 2 where id = 1      | true
            select * from parent where id = 1 for update | update parent set n = 2 where id = 2      | false
            select * from parent where id = 1 for key share | update parent set n = 2 where id = 1   | false
            select * from parent where id = 1 for key share | delete from parent where id = 1        | true
            insert into parent values (3, 'c')          | insert into parent values (3, 'd')         | true
            insert into parent values (3, 'c')          | insert into parent values (4, 'c')         | true
            insert into parent values (3, null)         | insert into parent values (4, null)        | false
            insert into parent values (4294967299)      | insert into parent values (4294967298)     | false
            insert into price values (3.0)              | insert into price values (3.00)            | true
            insert into price values (1, 'A', true)     | insert into price values (2, 'a', true)    | true
            insert into price values (1, 'A', true)     | insert into price values (2, 'a', false)   | false
            insert into child values (2, 1)             | delete from parent where id = 1            | true
            insert into child values (2, 1)             | update parent set n = 2 where id = 1       | false
            insert into child values (2, 1)             | insert into child values (3, 1)            | false
            insert into child values (2, 1)             | select * from parent where id = 1 for update | true
            insert into child values (2, null, 'a')     | update parent set code = 'z' where id = 1  | true
            update child set code = 'a'                 | delete from parent where id = 2            | true
            insert into keyless values (1, 'x')         | insert into keyless values (1, 'x')        | false
            update keyless set b = 'p' where a = 1      | delete from keyless where a = 1            | true
            update keyless set b = 'p' where a = 1      | delete from keyless where a = 2            | false
            select * from keyless where a = 2 for update | update keyless set b = 'q' where a = 2    | true
            """)
    void theSecondCommitterLosesOnlyIfTheClaimsConflict(String one, String other, boolean conflict) {
        for (List<String> order : List.of(List.of(one, other), List.of(other, one))) {
            east.run(DATA);
            east.run("begin; " + order.get(0));
            west.run("begin; " + order.get(1));
            assertThat(west.sql("commit")).isEqualTo("COMMIT");
            assertThat(east.sql("commit")).as("%s", order).isEqualTo(conflict ? "40001 OC000" : "COMMIT");
        }
    }

    @Test
    void aTransactionReadsItsSnapshotAndItsOwnWrites() {
        east.run(DATA);
        east.run("begin");
        west.run("delete from parent where id = 2; delete from keyless where a = 1");
        east.run("update parent set n = 5 where id = 1");
        assertThat(west.sql("select id, n from parent")).isEqualTo("1|0");
        assertThat(east.sql("select id, n from parent order by id")).isEqualTo("1|5 2|0");
        assertThat(east.sql("select (select count(*) from child), count(*) from keyless"))
                .isEqualTo("1|3");
        east.run("commit");
        assertThat(west.sql("select id, n, (select count(*) from child) from parent"))
                .isEqualTo("1|5|0");
    }

    @Test
    void aSavepointUndoesWritesAndTheirClaims() {
        east.run(DATA);
        east.run("begin; update parent set n = 1 where id = 1; savepoint s; update parent set n = 1 where id = 2");
        assertThat(east.sql("select 1 / 0")).isEqualTo("22012");
        west.run("update parent set n = 9 where id = 2");
        east.run("rollback to s; commit");
        assertThat(west.sql("select n from parent order by id")).isEqualTo("1 9");
    }

    @Test
    @Tag("long")
    void theLimitsOfATransactionApply() {
        east.run(DATA);
        east.run("begin; insert into parent select g, g::text from generate_series(3, 3002) g");
        assertThat(east.sql("insert into keyless values (0)")).isEqualTo("54000");
        assertThat(east.sql("select 1")).isEqualTo("25P02");
        assertThat(east.sql("commit")).isEqualTo("ROLLBACK");
        assertThat(east.sql("insert into keyless select generate_series(1, 7000)"))
                .isEqualTo("54000");
        east.run("begin; insert into keyless select g, (select string_agg(md5(h::text), '')"
                + " from generate_series(1, 31250) h) from generate_series(1, 12) g");
        assertThat(east.sql("commit")).isEqualTo("54000");
        assertThat(west.sql("select count(*) from keyless")).isEqualTo("3");
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void interleavedTransfersConserveMoneyAndRepeatExactly() {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        assertThat(transfer(first)).isEmpty();
        transfer(second);
        assertThat(first).endsWith("800|t").isEqualTo(second);
        if (!Campaign.isSearch()) {
            assertThat(first).contains("40001 OC000");
        }
    }

    @Test
    @Tag("long")
    void anAdjudicatorWithoutConflictChecksIsNoticed() {
        assertThat(transfer(new ArrayList<>(), "faults.planted-bug=no-conflict-check"))
                .anyMatch(defect -> defect.contains("lost update"));
    }

    /** Runs overlapping transfers from four sessions, and returns the defects that the self-checks found. */
    private static List<String> transfer(List<String> history, String... overrides) {
        try (VirtualCluster own = new VirtualCluster(ACCOUNTS, overrides)) {
            List<VirtualClient> clients = List.of(own.connect(0), own.connect(1), own.connect(0), own.connect(1));
            // The planted bug skips every eighth row, so the accounts take eight consecutive numbers.
            clients.get(0).run("update account set balance = 100");
            Random random = new Random(1L + Campaign.firstSeed());
            for (int round = 0; round < (Campaign.isSearch() ? 25 : 10); round++) {
                Campaign.running("round " + round);
                for (VirtualClient client : clients) {
                    client.post(PgMessage.of(
                            'Q',
                            "update account set balance = balance - 1 where id = " + random.nextInt(8)
                                    + "; update account set balance = balance + 1 where id = " + random.nextInt(8)
                                    + "; insert into log values (1); select sum(balance) from account"));
                    own.pass(random.nextInt(20) * VirtualCluster.MILLI);
                }
                clients.forEach(client -> history.add(VirtualCluster.summary(client.await())));
                history.add("at " + own.cluster.now());
            }
            long committed = history.stream().filter("800"::equals).count();
            history.add(clients.get(0)
                    .sql("select sum(balance), (select count(*) from log) = " + committed + " from account"));
            return own.cluster.recording().defects();
        }
    }
}
