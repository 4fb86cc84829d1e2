package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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
}
