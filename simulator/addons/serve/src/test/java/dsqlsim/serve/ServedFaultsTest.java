package dsqlsim.serve;

import static dsqlsim.serve.VirtualCluster.MILLI;
import static dsqlsim.serve.VirtualCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.json.JsonArray;
import dsqlsim.json.JsonObject;
import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ServedFaultsTest {
    private static final String SCHEMA = "create table t (id int primary key)";

    @Test
    void aimedFaultsHaveTheirDocumentedEffects() {
        try (VirtualCluster served = new VirtualCluster(SCHEMA)) {
            VirtualClient observer = served.connect(1);
            List<String> seen = new ArrayList<>();
            for (String effect : List.of("conflict", "lose-request", "lose-reply", "unavailable")) {
                VirtualClient client = served.connect(0);
                client.run("select dsqlsim.next_commit('" + effect + "'); select * from t");
                seen.add(client.sql("insert into t values (" + seen.size() + ")") + " " + client.disconnected + " "
                        + observer.sql("select dsqlsim.last_outcome()"));
            }
            assertThat(seen)
                    .containsExactly(
                            "40001 OC000 false null",
                            "(no reply) true not committed",
                            "(no reply) true committed",
                            "XX000 false committed");
            assertThat(observer.sql("select id from t order by id")).isEqualTo("2 3");
            assertThat(observer.sql("select dsqlsim.next_commit('explode')")).isEqualTo("22023");
            assertThat(observer.sql("select dsqlsim.fault('{region-outage: mars}')"))
                    .isEqualTo("22023");
            assertThat(observer.sql("select dsqlsim.fault('[')")).isEqualTo("22023");
        }
    }

    @Test
    void unknownOutcomesOfARegionOutageMatchTheTable() {
        try (VirtualCluster served = new VirtualCluster(SCHEMA)) {
            VirtualClient survivor = served.connect(0);
            List<VirtualClient> victims = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                victims.add(served.connect(1));
                victims.get(i).run("begin; insert into t values (" + i + ")");
            }
            survivor.run("select dsqlsim.fault('{at: 20ms, region-outage: us-east-2}')");
            for (VirtualClient victim : victims) {
                victim.post(PgMessage.of('Q', "commit"));
                served.pass(2 * MILLI);
            }
            while (!survivor.sql("insert into t values (100)").matches("INSERT 0 1|23505")) {
                assertThat(survivor.disconnected).isFalse();
            }
            served.pass(40 * SECOND);
            String truth = survivor.sql("select substring(writes from '[0-9]+')::int from dsqlsim.unknown_outcomes()"
                    + " where outcome = 'not committed' and region = 'us-east-2' order by 1");
            assertThat(survivor.sql("select generate_series(0, 11) except select id from t order by 1"))
                    .isEqualTo(truth);
            served.cluster.finish();
            JsonObject report = served.cluster.recording().toJson("test");
            JsonObject totals = (JsonObject) report.get("unknown-totals");
            assertThat((Long) totals.get("committed")).isPositive();
            assertThat((Long) totals.get("not-committed")).isPositive();
            assertThat(totals).containsEntry("undecided", 0L);
            assertThat((Long) report.get("rto-ms"))
                    .as("the wait for the lost commits")
                    .isBetween(14_900L, 15_200L);
            assertThat(report).containsEntry("recovered", true).containsEntry("lost-commits", 0L);
            assertThat((JsonObject) ((JsonArray) report.get("regions")).get(1)).containsEntry("recovered", false);
            assertThat(served.cluster.recording().defects()).isEmpty();
        }
    }

    @Test
    void aClientPassesOnlyIfItLeavesTheLostRegion() {
        for (boolean moves : List.of(false, true)) {
            try (VirtualCluster served = new VirtualCluster(
                    SCHEMA, "faults=[{at: 2s, region-outage: us-east-2}]", "objectives={region: {rto: 20s}}")) {
                VirtualClient neighbour = served.connect(0);
                VirtualClient client = served.connect(1);
                for (int id = 0; served.cluster.now() < 26 * SECOND; id += 2) {
                    neighbour.sql("insert into t values (" + id + ")");
                    if (served.cluster.now() < 1500 * MILLI || moves && served.cluster.now() > 2 * SECOND) {
                        client.sql("insert into t values (" + (id + 1) + ")");
                    }
                    served.pass(300 * MILLI);
                    if (served.cluster.now() > 2 * SECOND) {
                        VirtualClient login = served.new VirtualClient(1);
                        login.post(PgMessage.of(PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "user", "admin", ""));
                        if (moves && neighbour.session.id() + 2 == login.session.id()) {
                            client.session.disconnect();
                            client = served.connect(0);
                        }
                    }
                }
                served.cluster.finish();
                assertThat(served.cluster.recording().toJson("test"))
                        .containsEntry("verdict", moves ? "met" : "unknown");
            }
        }
    }

    @Test
    void theRtoIsTheLongestTimeThatAWriterWaited() {
        try (VirtualCluster served = new VirtualCluster(SCHEMA, "faults=[{at: 1s, region-outage: us-east-1}]")) {
            VirtualClient writer = served.connect(1);
            long longest = 0;
            long last = served.cluster.now();
            for (int id = 0; served.cluster.now() < 2 * SECOND || longest < SECOND / 2 && id < 200; id++) {
                if (writer.sql("insert into t values (" + id + ")").equals("INSERT 0 1")) {
                    longest = Math.max(longest, served.cluster.now() - last);
                    last = served.cluster.now();
                }
            }
            served.cluster.finish();
            JsonObject report = served.cluster.recording().toJson("test");
            assertThat(longest).isGreaterThan(SECOND);
            assertThat((Long) report.get("rto-ms")).isBetween(longest / MILLI - 50, longest / MILLI + 1);
            assertThat((JsonObject) ((JsonArray) report.get("faults")).get(0))
                    .containsEntry("rto-ms", report.get("rto-ms"))
                    .containsEntry("recovered", true);
        }
    }

    @Test
    @Tag("long")
    void aRegionServesAgainAfterHealing() {
        try (VirtualCluster served = new VirtualCluster(SCHEMA, "faults=[{at: 1s, region-outage: us-east-2}]")) {
            VirtualClient client = served.connect(1);
            served.pass(2 * SECOND);
            assertThat(served.connect(1).disconnected).isTrue();
            served.connect(0).run("insert into t values (1); select dsqlsim.heal()");
            served.pass(90 * SECOND);
            client.session.disconnect();
            assertThat(served.connect(1).sql("select * from t")).isEqualTo("1");
        }
    }

    @Test
    void oldTransactionsExpireAndOldRowsAreForgotten() {
        try (VirtualCluster served = new VirtualCluster(SCHEMA, "limits.transaction-age=30s")) {
            VirtualClient old = served.connect(0);
            VirtualClient client = served.connect(1);
            old.run("begin; insert into t values (0)");
            client.run("insert into t select generate_series(1, 200)");
            assertThat(served.cluster.trackedRows()).isGreaterThan(200);
            served.pass(40 * SECOND);
            assertThat(served.cluster.trackedRows()).isZero();
            assertThat(old.sql("commit")).isEqualTo("54000");
            client.run("insert into t select generate_series(201, 400)");
            assertThat(old.sql("select count(*), min(id) from t")).isEqualTo("400|1");
        }
    }

    @Test
    void aSleepingStatementHoldsUpNobodyAndCanBeCancelled() {
        try (VirtualCluster served = new VirtualCluster(SCHEMA)) {
            VirtualClient sleeper = served.connect(0);
            sleeper.post(PgMessage.of('Q', "select pg_sleep(100)"));
            served.connect(0).run("insert into t values (1)");
            assertThat(sleeper.session.isWaiting()).isTrue();
            sleeper.session.cancel();
            assertThat(VirtualCluster.summary(sleeper.await())).isEqualTo("57014");
            sleeper.run("select dsqlsim.allow('settings')");
            assertThat(sleeper.sql("set statement_timeout = 2000; select pg_sleep(100)"))
                    .isEqualTo("57014");
            assertThat(served.cluster.now()).isBetween(2 * SECOND, 4 * SECOND);
        }
    }
}
