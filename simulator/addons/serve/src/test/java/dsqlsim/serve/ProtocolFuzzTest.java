package dsqlsim.serve;

import static dsqlsim.serve.protocol.PgMessage.EXECUTE;
import static dsqlsim.serve.protocol.PgMessage.SYNC;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.serve.sql.SqlStatement;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Feeds mutated conversations to sessions. */
@Tag("long")
class ProtocolFuzzTest {
    private static final int ROUNDS = 100;

    private static final List<PgMessage> MESSAGES = List.of(
            PgMessage.of('Q', "begin; insert into t values (1, 'a') on conflict (id) do update set s = 'b'"),
            PgMessage.of('Q', "commit"),
            PgMessage.of('Q', "rollback"),
            PgMessage.of('Q', "set local timezone = 'UTC'; select $$;$$, E'\\'' /* c */"),
            PgMessage.of('Q', "copy t from stdin"),
            PgMessage.of('Q', "deallocate all"),
            PgMessage.parse("", "select * from t where id = $1 for update"),
            PgMessage.parse("s", "delete from t where id = $1"),
            PgMessage.parse("", "begin"),
            PgMessage.parse("", "copy t from stdin"),
            PgMessage.bind(""),
            PgMessage.bind("", "1"),
            PgMessage.bind("s", "1"),
            PgMessage.of('D', 'P', ""),
            PgMessage.of('D', 'S', "s"),
            PgMessage.of('C', 'S', "s"),
            PgMessage.of('C', 'P', ""),
            PgMessage.of('E', "", 1),
            PgMessage.of('d', '2', '\t', 'x', '\n'),
            PgMessage.of('c'),
            PgMessage.of('f', "no"),
            PgMessage.of('F', 1),
            PgMessage.of('H'),
            EXECUTE,
            EXECUTE,
            SYNC,
            SYNC);

    @Test
    @Searched(SearchArea.SAFETY)
    void malformedInputEndsAtMostItsOwnConnection() {
        try (VirtualCluster served = new VirtualCluster(
                "create table t (id int primary key, s text); create table kept (id int primary key)")) {
            VirtualClient bystander = served.connect(1);
            bystander.run("begin; insert into kept values (1)");
            Random random = new Random(35L + Campaign.firstSeed());
            int disconnected = 0;
            for (int round = 0; round < ROUNDS; round++) {
                Campaign.running("round " + round);
                VirtualClient client = served.new VirtualClient(0);
                byte[] bytes = conversation(random);
                Campaign.input("conversation.hex", HexFormat.of().formatHex(bytes));
                for (int from = 0, to; from < bytes.length; from = to) {
                    to = Math.min(bytes.length, from + 1 + random.nextInt(200));
                    client.session.receive(Arrays.copyOfRange(bytes, from, to));
                }
                client.await();
                disconnected += client.disconnected ? 1 : 0;
                client.session.disconnect();
                if (round % 100 == 0) {
                    bystander.run("commit; begin; update kept set id = id + 1");
                }
            }
            assertThat(served.cluster.recording().defects()).isEmpty();
            Rate.atLeast(0.1, "mutated conversations that are disconnected", disconnected, ROUNDS);
            Rate.atLeast(0.1, "mutated conversations that stay connected", ROUNDS - disconnected, ROUNDS);
            assertThat(bystander.sql("commit; select count(*) from kept")).isEqualTo("1");
        }
    }

    private static byte[] conversation(Random random) {
        List<PgMessage> messages =
                new ArrayList<>(List.of(PgMessage.of(PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "user", "admin", "")));
        for (int left = 4 + random.nextInt(16); left > 0; left--) {
            messages.add(MESSAGES.get(random.nextInt(MESSAGES.size())));
        }
        byte[] bytes = PgMessage.encode(messages);
        for (int left = random.nextInt(4); left > 0; left--) {
            bytes[random.nextInt(bytes.length)] =
                    (byte) (random.nextBoolean() ? random.nextInt(256) : random.nextInt(3) - 1);
        }
        return bytes;
    }

    @Test
    @Searched(SearchArea.SAFETY)
    void anyTextCanBeSplitAndClassified() {
        List<String> pieces = List.of(
                "'",
                "\"",
                "$",
                "$a$",
                "e'",
                "\\",
                "/*",
                "*/",
                "--",
                "\n",
                ";",
                "(",
                ")",
                " ",
                ".",
                "set ",
                "create index ",
                "async ",
                "begin atomic ",
                "end ",
                "current_timestamp",
                "aws iam ",
                "dsqlsim",
                "é");
        SqlRules rules = SqlRules.bundled();
        Random random = new Random(35L + Campaign.firstSeed());
        for (int round = 0; round < 50 * ROUNDS; round++) {
            Campaign.running("round " + round);
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(12), 0, pieces.size()).forEach(index -> text.append(pieces.get(index)));
            for (SqlStatement statement : SqlStatement.split(Campaign.input("text.sql", text.toString()))) {
                rules.brokenBy(statement);
                assertThat(statement.executable()).isNotNull();
                assertThat(text).contains(statement.text());
            }
        }
    }
}
