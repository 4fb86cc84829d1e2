package dsqlsim.serve;

import static dsqlsim.serve.VirtualCluster.summary;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Statements that drivers, ORMs and test suites send around an application's own SQL. */
@Tag("slow")
class ClientIdiomsTest {
    private static final String SCHEMA = """
            create table account (id int primary key, n int);
            create table region (name text primary key);
            insert into account values (1, 0);
            create function deposit() returns int language sql as 'update account set n = n + 1 returning n';
            """;

    private static VirtualCluster served;

    private VirtualClient client;
    private VirtualClient other;

    @BeforeAll
    static void start() {
        served = new VirtualCluster(SCHEMA);
    }

    @AfterAll
    static void stop() {
        served.close();
        assertThat(served.cluster.recording().defects()).isEmpty();
    }

    @BeforeEach
    void connect() {
        client = served.connect(0);
        other = served.connect(0);
        client.run("select dsqlsim.enforce('all')");
        client.run("update account set n = 0");
    }

    @AfterEach
    void disconnect() {
        client.session.disconnect();
        other.session.disconnect();
    }

    @Test
    void aQueryWithAFunctionOfDsqlsimSeesItsOwnSnapshot() {
        other.run("begin; update account set n = 99; insert into region values ('a'); select * from account, region");
        assertThat(client.sql("select n, dsqlsim.heal() from account")).isEqualTo("0|ok");
        other.run("select * from account, region");
        assertThat(client.sql("select count(*), dsqlsim.heal() from region")).isEqualTo("0|ok");
        assertThat(other.sql("select n, dsqlsim.heal() from account")).isEqualTo("99|ok");
    }

    @Test
    void aQueryWithAFunctionOfDsqlsimKeepsItsWrites() {
        assertThat(client.sql("select deposit(), dsqlsim.heal()")).isEqualTo("1|ok");
        assertThat(other.sql("select n from account")).isEqualTo("1");
    }

    @Test
    void anyStatementCanAskForTheLastOutcome() {
        other.run("select dsqlsim.next_commit('lose-reply')");
        other.sql("update account set n = 1");
        assertThat(client.sql("select n, dsqlsim.last_outcome() from account")).isEqualTo("1|committed");
        assertThat(client.sql("with o as (select dsqlsim.last_outcome()) select * from o"))
                .isEqualTo("committed");
        client.run("do $$ begin assert dsqlsim.last_outcome() = 'committed'; end $$");
    }

    @Test
    void sequelizeAndActiveRecordConnectOnlyAsInTheSamplesOfAws() {
        assertThat(client.sql("SET client_min_messages TO warning;")).isEqualTo("0A000");
        assertThat(client.sql("SET standard_conforming_strings = on")).isEqualTo("0A000");
        client.run("SET TIME ZONE INTERVAL '+00:00' HOUR TO MINUTE;");
        client.run("SET intervalstyle = iso_8601; SET SESSION timezone TO 'UTC'; SET search_path TO public");
    }

    @Test
    void settingsThatDsqlsimCanDoWithoutAreIgnoredWithAWarningWhenTheRuleIsOff() {
        assertThat(client.sql("set session_replication_role = 'replica'")).isEqualTo("0A000");
        assertThat(summary(startWith("work_mem", "1GB"))).isEqualTo("0A000");
        client.run("select dsqlsim.allow('settings')");

        List<PgMessage> replies = client.exchange(
                PgMessage.parse("", "set session_replication_role = 'replica'"),
                PgMessage.bind(""),
                PgMessage.EXECUTE,
                PgMessage.SYNC);
        assertThat(replies).extracting(PgMessage::type).containsExactly('1', '2', 'N', 'C', 'Z');
        assertThat(replies.get(2).field('M')).isEqualTo("dsqlsim ignores the setting \"session_replication_role\"");
        assertThat(client.sql("show session_replication_role")).isEqualTo("origin");
        assertThat(client.sql("set transaction_timeout = 0; reset work_mem")).isEqualTo("RESET");
        assertThat(client.sql("set default_transaction_read_only = on")).isEqualTo("0A000");
        assertThat(startWith("work_mem", "1GB")).extracting(PgMessage::type).endsWith('Z');
    }

    @Test
    void aSessionIsCancelledByEitherOfItsProcessIds() {
        assertThat(other.sql("select pg_backend_pid()")).isEqualTo("0A000");
        other.run("select dsqlsim.allow('backend-pid', 'session')");
        for (String pid : List.of(String.valueOf(other.session.processId()), other.sql("select pg_backend_pid()"))) {
            other.post(PgMessage.of('Q', "select pg_sleep(60)"));
            assertThat(client.sql("select pg_cancel_backend(" + pid + ")")).isEqualTo("t");
            assertThat(summary(other.await())).isEqualTo("57014");
        }
        assertThat(client.sql("select pg_cancel_backend(0)")).isEqualTo("f");
    }

    @Test
    void terminatingAllOtherBackendsEndsOnlyTheSessionsOfClients() {
        other.run("begin; update account set n = 99");
        client.run("select dsqlsim.allow('catalog, backend-pid', 'session')");
        client.run("select pg_terminate_backend(pid) from pg_stat_activity"
                + " where datname = current_database() and pid <> pg_backend_pid()");
        assertThat(summary(other.await())).isEqualTo("57P01");
        assertThat(other.disconnected).isTrue();
        assertThat(client.sql("select n from account")).isEqualTo("0");
        assertThat(client.sql("select pg_terminate_backend(pg_backend_pid())")).isEqualTo("57P01");
    }

    @Test
    void schemaToolsFindNoTablesOfTheEngine() {
        assertThat(client.sql("select tablename from pg_tables"
                        + " where schemaname not in ('pg_catalog', 'information_schema') order by 1"))
                .isEqualTo("account region");
    }

    @Test
    void sleepReturnsAValueAsInPostgres() {
        assertThat(client.sql("select n from account where pg_sleep(0.01) is not null"))
                .isEqualTo("0");
    }

    private static List<PgMessage> startWith(String name, String value) {
        return served.new VirtualClient(0)
                .exchange(PgMessage.of(PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "user", "admin", name, value, ""));
    }
}
