package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** New PostgreSQL connections compete with statements for the processors. */
class ConnectionCostTest {
    private static final String PAUSE = """
            dsqlsim: 1
            duration: 70s
            topology: {architecture: self-managed, regions: [us-east-1]}
            settings: {engine.capacity: 2}
            workload:
              - {name: app, arrivals: 100/s, transactions: {inserts: 1}, retry: none, timeout: 1s,
                 connections: {pool: 100, connect-timeout: 1s}}
            faults: [{at: 10s, for: 9s, pause: {role: database}}]
            """;

    /** About 800 connections wait for the paused server. They are 3.6 s of work for two processors, while more arrive. */
    @Test
    void aReconnectionStormLengthensAnOutage() {
        assertThat(Told.rto(Told.run(PAUSE, "engine.connect-cpu=0ms"), "us-east-1", "write"))
                .isBetween(8.0, 10.0);
        assertThat(Told.rto(Told.run(PAUSE), "us-east-1", "write")).isBetween(11.0, 18.0);
    }

    /** The clients give up on most of the connections that wait for the paused server. */
    @Test
    void anAbandonedConnectionCostsLess() {
        double whole = Told.rto(Told.run(PAUSE, "engine.abandoned-connect-share=100%"), "us-east-1", "write");
        assertThat(Told.rto(Told.run(PAUSE), "us-east-1", "write")).isLessThan(whole - 1);
    }

    @Test
    void connectionsThatOpenInTimeCostTheSame() {
        String patient = "workload.app.connections.connect-timeout=20s";
        assertThat(Told.run(PAUSE, patient, "workload.app.timeout=20s").metrics())
                .isEqualTo(Told.run(PAUSE, patient, "workload.app.timeout=20s", "engine.abandoned-connect-share=100%")
                        .metrics());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"clients: {count: 2000, think: 10s}", "clients: {count: 600, think: 1s}", "arrivals: 2000/s"})
    void theStartOfARunIsNoStorm(String load) {
        String workload = "workload=[{name: app, " + load
                + ", transactions: {reads: 1}, timeout: 1s, connections: {pool: 2000}}]";
        assertThat(Told.run(PAUSE, workload, "faults=[]", "duration=12s")
                        .metrics()
                        .get("availability"))
                .isEqualTo(1);
    }

    @Test
    void aCostAboveTheConnectTimeGetsAWarning() {
        assertThat(Told.run(PAUSE, "engine.connect-cpu=100ms", "faults=[]", "duration=2s")
                        .warnings())
                .anyMatch(each -> each.contains("engine.connect-time"));
    }
}
