package dsqlsim.serve;

import static dsqlsim.serve.protocol.PgMessage.EXECUTE;
import static dsqlsim.serve.protocol.PgMessage.SYNC;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.postgres.PostgresAddress;
import dsqlsim.serve.postgres.PostgresConnection;
import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import dsqlsim.serve.sql.SqlRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Sends the same conflict-free messages to a session and to an untouched PostgreSQL database, and compares all replies. */
class PlainPostgresTest {
    private static final String QUERIES = """
            create table item (id int primary key, name text unique, price numeric(8, 2) check (price > 0), at timestamptz, doc jsonb, raw bytea, span interval, ratio float8, twice int generated always as (id * 2) stored)
            create table line (item int references item on delete cascade on update cascade, note text)
            insert into item values (1, E'a"b\\\\c,(', 1.5, '2026-01-01 10:00+02', '{"a": [1, null]}', '\\x00ff', '-1 day 2 hours', 0.1), (2, 'é😀', 2, null, null, '', '1 year', 'NaN') returning *
            insert into line values (1, ''), (1, null), (2, 'x')
            set datestyle = 'SQL, DMY'; set timezone = 'Asia/Tokyo'; set extra_float_digits = -3; set intervalstyle = sql_standard
            begin; update item set id = id + 10, ratio = 1 / 3.0; select * from line order by 1, 2; delete from item; rollback
            select * from item order by id; select * from line order by 1, 2
            begin; set local timezone = 'UTC'; set datestyle = iso; select at from item order by id; rollback; select at from item order by id
            begin; select set_config('app.tenant', '7', true); select current_setting('app.tenant'); commit; select current_setting('app.tenant')
            insert into item (id, name) values (1, 'z') on conflict (id) do update set name = excluded.name returning name
            insert into item (id, name) values (3, 'z')
            insert into item (id, price) values (3, -1)
            insert into line values (9)
            insert into line values (2); select 1 / 0
            select 1; select nothing from item
            selec 1
            begin; select 1 / 0
            select 1
            commit
            commit
            begin; begin; end
            begin read only; delete from item
            rollback
            start transaction isolation level repeatable read; select id from item order by id for update; commit and chain; rollback
            ;
            /* a /* nested */ ; comment */ select ';' as "a;", $x$;$x$ -- ;
            select 1 /* unterminated
            with gone as (delete from line where item = 2 returning *) select count(*) from gone
            prepare p (int) as select name from item where id = $1; execute p (1); deallocate p
            select current_timestamp = now(), pg_typeof(current_timestamp(2))
            select current_timestamp where false
            copy (select * from line order by 1, 2) to stdout with csv
            copy missing from stdin
            alter table item drop column doc
            begin; update item set name = name || '!'; rollback; select * from item order by id
            """;

    @Test
    void repliesEqualThoseOfPlainPostgres() {
        PostgresAddress admin = SharedPostgres.address();
        try (SqlBackend setup = new PostgresConnection(admin, Map.of(), pid -> {})) {
            setup.script("create database plain");
        }
        PostgresAddress address =
                new PostgresAddress(admin.host(), admin.port(), "plain", admin.user(), admin.password());
        try (SqlBackend plain = new PostgresConnection(address, Map.of("timezone", "UTC"), pid -> {});
                VirtualCluster served = new VirtualCluster(
                        "",
                        SqlRules.bundled().without(List.of("set-config", "prepare", "discard", "transaction-chain")))) {
            VirtualClient client = served.connect(0);
            for (List<PgMessage> messages : exchanges()) {
                List<PgMessage> replies = client.exchange(messages.toArray(PgMessage[]::new));
                assertThat(replies.remove(replies.size() - 1).type()).isEqualTo('Z');
                assertThat(shown(replies))
                        .as(new String(PgMessage.encode(messages), UTF_8))
                        .isEqualTo(shown(plain.exchange(messages)));
            }
        }
    }

    private static List<List<PgMessage>> exchanges() {
        List<List<PgMessage>> all = new ArrayList<>();
        QUERIES.lines().forEach(sql -> all.add(List.of(PgMessage.of('Q', sql))));
        PgMessage describe = PgMessage.of('D', 'P', "");
        all.add(List.of(
                PgMessage.parse("s", "select id, name from item where id >= $1 order by id"),
                PgMessage.of('D', 'S', "s"),
                SYNC));
        all.add(List.of(PgMessage.parse("s", "delete from item"), SYNC));
        all.add(List.of(
                PgMessage.bind("s", "1"),
                describe,
                PgMessage.of('H'),
                EXECUTE,
                PgMessage.bind("s", "2"),
                EXECUTE,
                SYNC));
        all.add(List.of(
                PgMessage.of('B', "", "s", (short) 1, (short) 1, (short) 1, 4, 1, (short) 1, (short) 1),
                describe,
                EXECUTE,
                SYNC));
        all.add(List.of(PgMessage.bind("s", "x"), EXECUTE, PgMessage.bind("s", "1"), EXECUTE, SYNC));
        all.add(List.of(PgMessage.bind("s", "1"), PgMessage.of('E', "", 1), PgMessage.of('E', "", 5), SYNC));
        all.add(List.of(PgMessage.parse("", "select 1"), PgMessage.bind("missing"), EXECUTE, SYNC));
        all.add(List.of(PgMessage.parse("", "select 1; select 2"), SYNC));
        all.add(List.of(PgMessage.parse("", ""), PgMessage.bind(""), describe, EXECUTE, SYNC));
        all.add(List.of(
                PgMessage.parse("", "begin"),
                PgMessage.bind(""),
                describe,
                EXECUTE,
                PgMessage.parse("", "select 1"),
                PgMessage.of('B', "one", "", 0, (short) 0),
                PgMessage.parse("", "select 2"),
                PgMessage.bind(""),
                SYNC));
        all.add(List.of(
                PgMessage.of('E', "one", 0),
                EXECUTE,
                PgMessage.of('C', 'P', "one"),
                PgMessage.of('E', "one", 0),
                SYNC));
        all.add(List.of(PgMessage.parse("", "rollback"), PgMessage.bind(""), EXECUTE, SYNC));
        all.add(List.of(
                PgMessage.parse("", "insert into line values ($1)"),
                PgMessage.bind("", "1"),
                EXECUTE,
                PgMessage.bind("", "99"),
                EXECUTE,
                SYNC));
        addPortalExchanges(all);
        PgMessage copy = PgMessage.of('Q', "copy line from stdin; select * from line order by 1, 2");
        all.add(List.of(copy, data("2\tone\n2\tt"), data("wo\n"), PgMessage.of('c')));
        all.add(List.of(copy, data("x\ty\n"), PgMessage.of('c')));
        all.add(List.of(copy, data("2\tthree\n"), PgMessage.of('f', "no more")));
        all.add(List.of(PgMessage.of('Q', "discard all")));
        all.add(List.of(PgMessage.of('Q', "select * from line order by 1, 2")));
        return all;
    }

    private static void addPortalExchanges(List<List<PgMessage>> all) {
        PgMessage begin = PgMessage.of('Q', "begin");
        PgMessage rollback = PgMessage.of('Q', "rollback");
        PgMessage bindNamed = PgMessage.of('B', "early", "", 0, (short) 0);
        PgMessage names = PgMessage.parse("", "select name from item order by id");
        PgMessage update = PgMessage.parse("", "update item set name = name || '?'");
        PgMessage returning = PgMessage.parse("", "update item set ratio = 1 returning ratio");
        PgMessage bind = PgMessage.bind("");
        for (List<PgMessage> messages : List.of(
                List.of(names, bindNamed, update, bind, EXECUTE, PgMessage.of('E', "early", 0), SYNC),
                List.of(update, bind, EXECUTE, EXECUTE, SYNC),
                List.of(names, bindNamed, bindNamed, SYNC),
                List.of(returning, bind, PgMessage.of('E', "", 1), EXECUTE, EXECUTE, SYNC))) {
            all.addAll(List.of(List.of(begin), messages, List.of(rollback)));
        }
        all.add(List.of(names, SYNC));
        all.add(List.of(PgMessage.of('Q', "select 1")));
        all.add(List.of(bind, EXECUTE, SYNC));
        int int4pl = 177;
        all.add(List.of(PgMessage.of('F', int4pl, (short) 1, (short) 1, (short) 2, 4, 2, 4, 3, (short) 1)));
        all.add(List.of(PgMessage.of('F', int4pl, (short) 0, (short) 2, 1, '2', -1, (short) 0)));
        all.add(List.of(PgMessage.of('F', 1, (short) 0, (short) 0, (short) 0)));
    }

    @Test
    void aLatin1ClientExchangesLatin1AndHearsOfSettingsLast() {
        try (VirtualCluster served = new VirtualCluster("")) {
            VirtualClient client = served.new VirtualClient(0);
            assertThat(client.exchange(
                            PgMessage.of(PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "client_encoding", "LATIN1", "")))
                    .filteredOn(reply -> reply.type() == 'S')
                    .anyMatch(reply -> new String(reply.reader().rest(), UTF_8).equals("client_encoding\0LATIN1\0"));
            List<PgMessage> replies = client.exchange(
                    PgMessage.of('P', "", "select $1 || ascii('é')\0".getBytes(ISO_8859_1), (short) 0),
                    PgMessage.of('B', "", "", (short) 0, (short) 1, 1, 'ü', (short) 0),
                    EXECUTE,
                    SYNC);
            assertThat(new String(replies.get(2).reader().rest(), ISO_8859_1)).endsWith("\4ü233");
            assertThat(client.sql("select chr(8364)")).isEqualTo("22P05");
            assertThat(client.sql("copy (select 1) to stdout")).isEqualTo("0A000");
            assertThat(client.exchange(PgMessage.of('Q', "set timezone = 'Asia/Tokyo'")))
                    .extracting(PgMessage::type)
                    .containsExactly('C', 'S', 'Z');
        }
    }

    private static PgMessage data(String text) {
        return PgMessage.of('d', (Object) text.getBytes(UTF_8));
    }

    /** Leaves out the OIDs of tables, the source locations of errors, and the order of ParameterStatus messages. */
    private static List<String> shown(List<PgMessage> replies) {
        List<String> shown = new ArrayList<>();
        for (PgMessage reply : replies) {
            BodyReader body = reply.reader();
            switch (reply.type()) {
                case 'S' -> {}
                case 'E', 'N' ->
                    shown.add(String.join(
                            " / ",
                            reply.field('V'),
                            reply.field('C'),
                            reply.field('M'),
                            reply.field('D'),
                            reply.field('P')));
                case 'T' -> {
                    for (int left = body.int16(); left > 0; left--) {
                        shown.add(
                                "column " + body.text() + " " + (body.int32() != 0) + Arrays.toString(body.bytes(14)));
                    }
                }
                default -> shown.add(reply.type() + Arrays.toString(body.rest()));
            }
        }
        return shown;
    }
}
