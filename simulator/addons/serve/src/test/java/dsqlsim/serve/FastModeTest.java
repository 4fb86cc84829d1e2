package dsqlsim.serve;

import static dsqlsim.serve.VirtualCluster.MILLI;
import static dsqlsim.serve.VirtualCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.json.JsonArray;
import dsqlsim.json.JsonObject;
import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All times here are virtual. A client of {@link VirtualCluster} looks for its reply once per millisecond. */
class FastModeTest {
    private static final String SCHEMA = "create table t (id int primary key, n int); insert into t values (0, 0)";
    private static final String UPDATE = "update t set n = n + 1 where id = 0";

    private static long millisOf(VirtualCluster served, VirtualClient client, String sql) {
        long start = served.cluster.now();
        client.run(sql);
        return (served.cluster.now() - start) / MILLI;
    }

    @Test
    void commitsTakeNoTimeButStillConflictAndAreOrdered() {
        try (VirtualCluster served = VirtualCluster.fast(SCHEMA)) {
            List<VirtualClient> clients = List.of(served.connect(0), served.connect(1));
            for (int i = 1; i <= 10; i++) {
                assertThat(millisOf(served, clients.get(i % 2), UPDATE)).isEqualTo(1);
                assertThat(clients.get(1 - i % 2).sql("select n from t")).isEqualTo(String.valueOf(i));
            }
            clients.forEach(each -> each.post(PgMessage.of('Q', UPDATE)));
            assertThat(clients.stream().map(each -> VirtualCluster.summary(each.await())))
                    .containsExactlyInAnyOrder("UPDATE 1", "40001 OC000");
            assertThat(served.cluster.recording().defects()).isEmpty();
        }
    }

    @Test
    void clocksSleepsAndAgeLimitsIgnoreTheSkippedTime() {
        try (VirtualCluster served = VirtualCluster.fast(
                SCHEMA,
                "limits.transaction-age=1s",
                "adjudicator.conflict-window=1s",
                "storage.retention=1s",
                "router.connection-max-age=3s")) {
            VirtualClient busy = served.connect(0);
            VirtualClient slow = served.connect(0);
            VirtualClient sleeper = served.connect(0);
            String before = busy.sql("select now()");
            slow.run("begin; insert into t values (1)");
            sleeper.post(PgMessage.of('Q', "select pg_sleep(0.5)"));
            for (int i = 0; i < 200; i++) {
                busy.run(UPDATE);
            }
            assertThat(served.cluster.run().skippedNanos()).isGreaterThan(3 * SECOND);
            assertThat(busy.sql("select round(extract(epoch from now() - '" + before + "'), 1)"))
                    .isEqualTo("0.2");
            assertThat(sleeper.session.isWaiting()).isTrue();
            assertThat(slow.sql("select n from t where id = 0; commit")).isEqualTo("0");

            slow.run("begin; insert into t values (2)");
            served.pass(SECOND + MILLI);
            assertThat(sleeper.session.isWaiting()).isFalse();
            assertThat(slow.sql("commit")).isEqualTo("54000");

            served.pass(1500 * MILLI);
            slow.run("begin; insert into t values (3)");
            served.pass(500 * MILLI);
            assertThat(busy.disconnected)
                    .as("an idle connection at its age limit")
                    .isTrue();
            assertThat(slow.sql("commit")).isEqualTo("COMMIT");
            assertThat(slow.disconnected).isTrue();
        }
    }

    @Test
    void aFaultKeepsItsTimeDurationAndRecovery() {
        try (VirtualCluster served = VirtualCluster.fast(SCHEMA, "membership.stable-time=5s")) {
            VirtualClient client = served.connect(0);
            long start = served.cluster.now();
            client.run("select dsqlsim.fault('{at: 2s, region-outage: us-east-2, for: 10s}')");
            for (int i = 0; i < 100; i++) {
                assertThat(millisOf(served, client, UPDATE)).isEqualTo(1);
            }
            long skipped = served.cluster.run().skippedNanos();
            assertThat(skipped).isGreaterThan(SECOND);
            served.cluster.advanceTo(start + 2100 * MILLI);
            assertThat(millisOf(served, client, UPDATE)).isGreaterThan(10);
            served.cluster.advanceTo(start + 16 * SECOND);
            assertThat(served.connect(1).disconnected).as("not yet readmitted").isTrue();
            assertThat(served.cluster.run().skippedNanos()).isEqualTo(skipped);

            served.pass(60 * SECOND);
            assertThat(millisOf(served, served.connect(1), UPDATE)).isEqualTo(1);
            served.cluster.finish();
            JsonObject fault = (JsonObject)
                    ((JsonArray) served.cluster.recording().toJson("test").get("faults")).get(0);
            assertThat((Long) fault.get("at-ms")).isBetween(2000L, 2010L);
        }
    }

    @Test
    void aFaultThatIsAimedAtACommitMeetsItInFlight() {
        try (VirtualCluster served = VirtualCluster.fast(SCHEMA)) {
            VirtualClient client = served.connect(0);
            client.run("select dsqlsim.next_commit('{at: 5ms, region-outage: us-east-1, for: 1s}')");
            assertThat(client.sql(UPDATE)).isEqualTo("(no reply)");
            assertThat(served.cluster.recording().unknownCommits()).hasSize(1);
        }
    }
}
