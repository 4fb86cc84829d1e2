package dsqlsim.serve;

import static dsqlsim.serve.VirtualCluster.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.json.JsonArray;
import dsqlsim.json.JsonObject;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.serve.session.ServeScenario;
import dsqlsim.serve.summary.ClientExperience;
import dsqlsim.serve.summary.RequestOrigin;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdict on clients of a lost endpoint, beside clients of another. Times are milliseconds, and the RTO objective is 5 s. */
class EndpointMovesTest {
    private static final int LOST = 1;
    private static final int OTHER = 0;
    private static final long FAULT = 12_000;
    private static final long END = 36_000;
    private static final String UNNAMED = "";
    private static final String BILLING = "billing";
    private static final String PROBE = "standby";

    private final Scenario scenario = ServeScenario.read(
            ServeScenario.DEFAULT,
            List.of("faults=[{at: 12s, region-outage: us-east-2}]", "objectives={region: {rto: 5s}}"));
    private final Random random = new Random(1);

    private ClientExperience recording;
    private long now;
    private int sessions;

    EndpointMovesTest() throws InvalidScenario {
        begin();
    }

    private void begin() {
        recording = new ClientExperience(scenario, List.of(PROBE), () -> now);
        recording.injected(scenario.faults().get(0), FAULT * MILLI);
    }

    private RequestOrigin connect(int region, String name, long at) {
        RequestOrigin origin = new RequestOrigin(region, ++sessions, "admin", name);
        now = at * MILLI;
        recording.service().loggedIn(origin, now);
        return origin;
    }

    /** Returns the time of the answer. Commits are slower after the loss of a region. */
    private long commit(RequestOrigin origin, long at) {
        long answeredAt = at + (at < FAULT ? 20 : 60);
        recording.service().succeeded(origin, true, at * MILLI, answeredAt * MILLI);
        return answeredAt;
    }

    /** A client with one connection, which pauses after each answer. */
    private void worker(int region, String name, long from, long to, long pause) {
        RequestOrigin origin = connect(region, name, from);
        long at = from;
        while (at < to) {
            at = commit(origin, at) + pause;
        }
    }

    /** Random arrivals at 20 per second. They use a pool in turn, or a new connection each if its size is 0. */
    private void arrivals(int region, long from, long to, int pool) {
        int first = sessions + 1;
        sessions += pool;
        int count = 0;
        for (long at = from; at < to; at += Math.round(50 * random.nextExponential())) {
            commit(
                    pool == 0
                            ? connect(region, UNNAMED, at)
                            : new RequestOrigin(region, first + count++ % pool, "admin", UNNAMED),
                    at);
        }
    }

    private void failedLogins(String name, long to, long every) {
        for (long at = FAULT; at < to; at += every) {
            failedLogin(name, at);
        }
    }

    private void failedLogin(String name, long at) {
        now = (at + 1) * MILLI;
        recording.service().loginFailed(new RequestOrigin(LOST, ++sessions, "admin", name), at * MILLI, false);
    }

    /** Returns the verdict, and begins the next case. */
    private Object verdict() {
        now = END * MILLI;
        recording.ended(now);
        JsonObject report = recording.toJson("test");
        JsonObject fault = (JsonObject) ((JsonArray) report.get("faults")).get(0);
        assertThat(fault).containsEntry("rto-verdict", report.get("verdict"));
        if (report.get("verdict").equals("unknown")) {
            assertThat((String) fault.get("rto-unknown")).contains("do not show that they moved");
        }
        begin();
        return report.get("verdict");
    }

    @Test
    void aClientThatStaysOrGivesUpDoesNotPass() {
        for (long every : List.of(100L, 7_000L, END)) {
            worker(OTHER, UNNAMED, 0, END, 50);
            worker(LOST, UNNAMED, 0, FAULT, 50);
            failedLogins(UNNAMED, END, every);
            assertThat(verdict()).as("a login every %d ms", every).isEqualTo("unknown");
        }
    }

    @Test
    void aClientThatMovesInTimePassesAlthoughItProbes() {
        for (long pause : List.of(0L, 100L, 900L)) {
            for (long delay : List.of(2_000L, 9_000L)) {
                worker(OTHER, UNNAMED, 0, END, pause);
                worker(LOST, UNNAMED, 0, FAULT, pause);
                failedLogins(UNNAMED, END, 500);
                worker(OTHER, UNNAMED, FAULT + delay, END, pause);
                assertThat(verdict()).as("pause %d", pause).isEqualTo(delay < 5_000 ? "met" : "unknown");
            }
        }
    }

    @Test
    @Tag("slow")
    void theRateShowsAMoveOfPoolsAndOfShortConnections() {
        for (int pool : List.of(0, 4)) {
            for (boolean moves : List.of(false, true)) {
                arrivals(OTHER, 0, FAULT, pool);
                arrivals(OTHER, FAULT, END, 3 * pool);
                arrivals(LOST, 0, FAULT, pool);
                failedLogins(UNNAMED, END, 200);
                arrivals(OTHER, FAULT + 500, moves ? END : 0, pool);
                assertThat(verdict()).as("pool %d", pool).isEqualTo(moves ? "met" : "unknown");
            }
        }
    }

    @Test
    void oneClientThatMovesHidesNoOther() {
        for (String name : List.of(UNNAMED, BILLING)) {
            worker(LOST, UNNAMED, 0, FAULT, 50);
            worker(OTHER, UNNAMED, FAULT + 100, END, 50);
            worker(LOST, name, 0, FAULT, 50);
            failedLogins(name, END, 200);
            assertThat(verdict()).as(name).isEqualTo("unknown");
        }
    }

    @Test
    void oneClientThatMovesHidesNoneThatGivesUp() {
        worker(LOST, UNNAMED, 0, FAULT, 50);
        worker(OTHER, UNNAMED, FAULT + 100, END, 50);
        worker(LOST, UNNAMED, 0, FAULT, 50);
        failedLogins(UNNAMED, FAULT + 500, 200);
        assertThat(verdict()).isEqualTo("unknown");
    }

    /** The other application has short connections or one busy connection. The named one has a light load or none before the fault. */
    @ParameterizedTest
    @CsvSource({"none, 12500", "none, 36000", "login, 12500", "login, 36000", "commits, 12500", "commits, 36000"})
    void anotherApplicationHidesNoNamedClient(String before, long triesUntil) {
        for (boolean shortConnections : List.of(false, true)) {
            if (shortConnections) {
                arrivals(OTHER, 0, END + 1_000, 0);
            } else {
                worker(OTHER, UNNAMED, 0, END, 20);
            }
            if (!before.equals("none")) {
                worker(LOST, BILLING, 0, before.equals("login") ? 0 : FAULT, 2_000);
            }
            failedLogins(BILLING, triesUntil, 200);
            assertThat(verdict()).as("short connections: " + shortConnections).isEqualTo("unknown");
        }
    }

    @Test
    void anApplicationThatStartsAfterTheFaultHidesNoIdleClient() {
        for (String name : List.of(UNNAMED, BILLING)) {
            failedLogins(BILLING, FAULT + 500, 200);
            worker(OTHER, name, FAULT + 600, END, 50);
            assertThat(verdict()).as(name).isEqualTo(name.equals(BILLING) ? "met" : "unknown");
        }
    }

    @Test
    void aPoolThatCommitsOnlyAfterItsEndpointReturnsIsNoStandby() {
        worker(OTHER, UNNAMED, 0, END, 50);
        connect(LOST, UNNAMED, 0);
        failedLogins(UNNAMED, 24_000, 200);
        worker(LOST, UNNAMED, 24_000, END, 50);
        assertThat(verdict()).isEqualTo("unknown");
    }

    @Test
    void ordinaryFailoversPass() {
        for (String name : List.of(UNNAMED, BILLING)) {
            for (long triesUntil : List.of(FAULT + 500, END)) {
                for (int workers : List.of(1, 3)) {
                    worker(OTHER, UNNAMED, 0, END, 200);
                    for (int i = 0; i < workers; i++) {
                        worker(LOST, name, 0, FAULT, 400);
                        worker(OTHER, name, FAULT + 600 + 300L * i, END, 400);
                    }
                    failedLogins(name, triesUntil, 400);
                    assertThat(verdict())
                            .as("%d of %s, until %d", workers, name, triesUntil)
                            .isEqualTo("met");
                }
            }
        }
    }

    @Test
    void anApplicationMayNameEachPoolAndSlowDown() {
        worker(LOST, "ohio", 0, FAULT, 0);
        failedLogins("ohio", END, 200);
        worker(OTHER, "virginia", FAULT + 100, END, 400);
        assertThat(verdict()).isEqualTo("met");
    }

    /** The other clients have the same name. They keep one connection, or open one for each request from some time on. */
    @ParameterizedTest
    @CsvSource({"12001, 200", "12500, 200", "36000, 200", "36000, 2500"})
    void anIdleClientThatStaysOrGivesUpDoesNotPass(long triesUntil, long every) {
        for (long shortConnectionsFrom : List.of(0L, FAULT, END)) {
            for (boolean loggedIn : List.of(false, true)) {
                worker(OTHER, UNNAMED, 0, END, 50);
                arrivals(OTHER, shortConnectionsFrom, END, 0);
                if (loggedIn) {
                    connect(LOST, UNNAMED, 0);
                }
                for (long at = FAULT + 500; at < triesUntil + 500; at += every) {
                    failedLogin(UNNAMED, at);
                }
                assertThat(verdict())
                        .as("short connections from %d, logged in: %s", shortConnectionsFrom, loggedIn)
                        .isEqualTo("unknown");
            }
        }
    }

    /** The client starts after the fault. Beside it, other clients of the same name keep one connection or open many. */
    @ParameterizedTest
    @CsvSource({"1, 0", "400, 0", "3000, 0", "10, 0", "400, 36000", "10, 36000"})
    void aListOfHostsPasses(long every, long othersUntil) {
        worker(OTHER, UNNAMED, 0, END, 50);
        arrivals(OTHER, 0, othersUntil, 0);
        for (long at = FAULT; at < (every == 1 ? FAULT + 20 : END - 2_000); at += every) {
            failedLogin(UNNAMED, at);
            commit(connect(OTHER, UNNAMED, at + 5 + random.nextInt(8)), at + 20);
        }
        assertThat(verdict()).isEqualTo("met");
    }

    /** Each failure precedes a login elsewhere. Among the logins of a loop with the same name, five such pairs can be chance. */
    @Test
    void aFewSlowFallbacksPassOnlyUnderTheirOwnName() {
        for (String name : List.of(UNNAMED, BILLING)) {
            for (long at = 0; at < END - 100; at += 900) {
                commit(connect(OTHER, UNNAMED, at), at + 10);
            }
            for (long at = FAULT + 500; at < FAULT + 15_000; at += 2_900) {
                failedLogin(name, at);
                commit(connect(OTHER, name, at + 100), at + 110);
            }
            assertThat(verdict()).as(name).isEqualTo(name.equals(BILLING) ? "met" : "unknown");
        }
    }

    @Test
    void aNamedProbeCountsOnlyForItsEndpoint() {
        worker(OTHER, UNNAMED, 0, END, 50);
        connect(LOST, PROBE, 0);
        failedLogins(PROBE, END, 200);
        now = END * MILLI;
        recording.ended(now);
        JsonObject report = recording.toJson("test");
        assertThat((JsonObject) report.get("probes")).containsEntry(PROBE, 121L);
        assertThat((JsonObject) ((JsonArray) report.get("regions")).get(LOST))
                .containsEntry("observed", true)
                .containsEntry("recovered", false);
        assertThat(verdict()).isEqualTo("met");
    }

    @Test
    void aProbeHidesNoOutageOfTheApplication() {
        worker(OTHER, PROBE, 0, END, 50);
        worker(LOST, UNNAMED, 0, FAULT, 50);
        failedLogins(UNNAMED, END, 200);
        assertThat(verdict()).isEqualTo("missed");
    }

    @Test
    void aNewClientThatStaysDoesNotPass() {
        worker(OTHER, UNNAMED, 0, END, 50);
        failedLogins(UNNAMED, END, 200);
        assertThat(verdict()).isEqualTo("unknown");
    }
}
