package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.service.MonitorSpec.AlarmSpec;
import dsqlsim.vocabulary.RecoveryPhase;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client waits as long as TCP and its own time limits make a real one wait. */
@Tag("slow")
class ClientTimersTest {
    private static final String PARTITION = "partition: {isolate: [us-east-1], clients: only}";
    private static final String POWER_LOSS = "region-outage: us-east-1";

    /** The second column is the measured wait of Linux on a loopback interface that dropped all packets for the first column's time. */
    @ParameterizedTest
    @CsvSource({"18, 27", "28, 54", "40, 54", "55, 107", "70, 107", "110, 213"})
    void aRequestWaitsForTheNextRetransmission(int faultSeconds, double linuxSeconds) throws InvalidScenario {
        for (String fault : new String[] {PARTITION, POWER_LOSS}) {
            LoggedRequest request = oneRequest("aurora-multi-az", "dead-after: tcp", 6, faultSeconds + 1, fault);

            assertThat(request.end() - request.start()).as(fault).isCloseTo(linuxSeconds, withinPercentage(6));
            assertThat(request.succeeded()).as(fault).isEqualTo(fault.equals(PARTITION));
        }
    }

    /** The link works from 20 s to 25 s, between two retransmissions. */
    @ParameterizedTest
    @CsvSource({"tcp, 51, true", "30s, 30, false"})
    void aSecondPartitionDoesNotRestartTheTimers(String limit, double seconds, boolean succeeds)
            throws InvalidScenario {
        String twice = PARTITION + "}, {at: 25s, for: 15s, " + PARTITION;
        LoggedRequest request = oneRequest("aurora-multi-az", "dead-after: " + limit, 6, 15, twice, "duration=70s");

        assertThat(request.end() - request.start()).isCloseTo(seconds, within(0.1));
        assertThat(request.succeeded()).isEqualTo(succeeds);
    }

    /** The connection is idle for the first 20 s of the fault. */
    @ParameterizedTest
    @CsvSource({
        "dsql-single-region, 2",
        "dsql-single-region, 30",
        "aurora-multi-az, 2",
        "aurora-multi-az, 30",
        "self-managed, 2",
        "active-active-lww, 2"
    })
    @Tag("long")
    void deadAfterCountsFromTheRequest(String architecture, double seconds) throws InvalidScenario {
        for (String fault : new String[] {PARTITION, POWER_LOSS}) {
            LoggedRequest request = oneRequest(architecture, "dead-after: " + (int) seconds + "s", 25, 60, fault);

            assertThat(request.succeeded()).as(fault).isFalse();
            assertThat(request.end() - request.start()).as(fault).isCloseTo(seconds, within(0.01));
        }
    }

    /** The request comes half a second after the start of the partition. */
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "4, 4", "6, 7", "8, 11", "12, 19", "20, 35", "40, 67"})
    @Tag("long")
    void aConnectionRequestSucceedsWithItsNextRetry(int faultSeconds, double retrySeconds) throws InvalidScenario {
        for (String architecture : new String[] {"dsql-single-region", "aurora-multi-az"}) {
            LoggedRequest request =
                    oneRequest(architecture, "max-age: 0s, connect-timeout: never", 5.5, faultSeconds, PARTITION);

            assertThat(request.succeeded()).isTrue();
            assertThat(request.end() - request.start()).isBetween(retrySeconds, retrySeconds + 0.5);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"never", "200s"})
    void linuxEndsAnUnansweredConnectionRequest(String limit) throws InvalidScenario {
        LoggedRequest request =
                oneRequest("aurora-multi-az", "max-age: 0s, connect-timeout: " + limit, 6, 200, POWER_LOSS);

        assertThat(request.succeeded()).isFalse();
        assertThat(request.end() - request.start()).isCloseTo(131, within(0.01));
    }

    @Test
    void aSlowHandshakeIsNotRepeated() throws InvalidScenario {
        LoggedRequest request = oneRequest("aurora-multi-az", "max-age: 0s", 6, 3, "pause: {role: writer}");

        assertThat(request.succeeded()).isTrue();
        assertThat(request.end()).isBetween(8.0, 8.5);
    }

    @Test
    void aBriefOutageCostsClientsThatConnectForEachRequestLittleMore() throws InvalidScenario {
        assertThat(rto("""
                duration: 25s
                topology: {architecture: dsql-single-region}
                workload:
                  - {name: fn, client: dsql-jdbc, clients: {count: 8, think: 200ms}, connections: {max-age: 0s}, transactions: {writes: 1}}
                faults: [{at: 10s, for: 2s, partition: {isolate: [us-east-1], clients: only}}]
                """)).isBetween(2.0, 3.5);
    }

    @Test
    void aShortDeadAfterMovesClientsOutOfAPartition() throws InvalidScenario {
        assertThat(rto("""
                duration: 30s
                topology: {architecture: dsql-multi-region}
                workload:
                  - name: app
                    region: us-east-2
                    clients: {count: 8, think: 200ms}
                    connections: {dead-after: 2s, connect-timeout: 1s}
                    routing: {home: us-east-1, failover: [us-east-2]}
                    transactions: {writes: 1}
                faults: [{at: 10s, partition: {between: [us-east-1, us-east-2], clients: only}}]
                """)).isBetween(2.0, 4.0);
    }

    /** The server ends a session that holds a lock, but it cannot tell the client. */
    @Test
    void aTransactionWithALockWaitsForTheNextRetransmission() throws InvalidScenario {
        assertThat(rto("""
                duration: 140s
                topology: {architecture: aurora-multi-az}
                workload:
                  - {name: app, clients: 4, connections: {dead-after: tcp}, transactions: {reads: 1, for-update: 1, writes: 1, statements: 2, work: 200ms}}
                faults: [{at: 20s, for: 55s, %s}]
                """.formatted(PARTITION))).isBetween(102.0, 103.0);
    }

    @Test
    void clientsWithoutAConnectTimeoutFindTheNewWriter() throws InvalidScenario {
        assertThat(rto("""
                duration: 200s
                topology: {architecture: aurora-multi-az}
                workload: [{name: fn, clients: {count: 4, think: 200ms}, connections: {connect-timeout: never}, transactions: {writes: 1}}]
                faults: [{at: 10s, zone-outage: us-east-1a}]
                """)).isBetween(131.0, 150.0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "connect-timeout: never | zone-outage: us-east-1a | (workload.fn.connections.connect-timeout = ",
                "dead-after: tcp | for: 55s, " + PARTITION + " | waiting on dead connections 47"
            })
    void theCauseNamesTheWaitOfTcp(String connections, String fault, String cause) throws IOException {
        String answer = CommandAnswer.of("""
                dsqlsim: 1
                duration: 200s
                topology: {architecture: aurora-multi-az}
                workload: [{name: fn, clients: {count: 4, think: 200ms}, connections: {%s}, transactions: {writes: 1}}]
                faults: [{at: 10s, %s}]
                """.formatted(connections, fault), "run", "--verbose")
                .text();

        assertThat(answer.replaceAll("\\s+", " ")).contains(cause).doesNotContain(RecoveryPhase.UNEXPLAINED.label());
    }

    /** A real alarm with these periods took 521 s. The probe is killed before it stores a data point. */
    @ParameterizedTest
    @CsvSource({"monitoring.metric-delay=0s, 450, 525", "monitoring.extra-periods=2, 250, 345"})
    void anAlarmOnMissingDataWaitsForItsEvaluationRange(String setting, double least, double most)
            throws InvalidScenario {
        assertThat(rto("""
                duration: 15m
                topology: {architecture: aurora-global, regions: [eu-central-1, eu-west-1]}
                settings: {monitoring.function-timeout: 5s}
                workload: [{name: app, region: eu-west-1, arrivals: 1/s, timeout: 3s, transactions: {writes: 1}}]
                monitoring:
                  - region: eu-west-1
                    watches: eu-central-1
                    probe: connect
                    every: 1m
                    alarm: {period: 1m, breaching: 3 of 3, missing: breaching}
                    notification: 0s
                    reaction: 0s
                    action: {failover: {to: eu-west-1}}
                faults: [{at: 4m, region-outage: eu-central-1}]
                """, setting)).isBetween(least, most);
    }

    @ParameterizedTest
    @CsvSource({"30s, 5, 10", "1m, 5, 60", "5m, 2, 60"})
    void anAlarmsRangeAndCadenceDependOnItsPeriod(String period, int extraPeriods, int everySeconds)
            throws InvalidScenario {
        AlarmSpec alarm = new LoggedRun("""
                dsqlsim: 1
                duration: 1s
                topology: {architecture: aurora-multi-az}
                workload: [{name: app, arrivals: 1/s, transactions: {writes: 1}}]
                monitoring: [{region: us-east-1, alarm: {period: %s}}]
                """.formatted(period))
                .scenario
                .around()
                .monitors()
                .get(0)
                .alarm();

        assertThat(alarm.extraPeriods()).isEqualTo(extraPeriods);
        assertThat(alarm.evaluationNanos()).isEqualTo(everySeconds * 1_000_000_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dsql-npgsql", "dsql-ruby-pg", "dsql-python", "dsql-postgres-js"})
    void aConnectorWithOptionalRetriesRetriesOnlyOnRequest(String client) throws InvalidScenario {
        String system = """
                dsqlsim: 1
                duration: 10s
                topology: {architecture: dsql-single-region}
                workload: [{name: app, client: %s, arrivals: 50/s, keys: {space: 10}, transactions: {reads: 1, writes: 1}}]
                """.formatted(client);
        LoggedRun once = new LoggedRun(system);
        LoggedRun enabled = new LoggedRun(system, "workload.app.retry={}");

        assertThat(once.attempts).hasSameSizeAs(once.requests());
        assertThat(once.requests()).anyMatch(each -> each.start() < 9 && !each.succeeded());
        assertThat(enabled.scenario.workloads().get(0).retry().attempts()).isEqualTo(4);
        assertThat(enabled.requests()).allMatch(each -> each.start() > 9 || each.succeeded());
    }

    private static double rto(String scenario, String... overrides) throws InvalidScenario {
        return LoggedRun.rto(new LoggedRun("dsqlsim: 1\n" + scenario, overrides)
                .result
                .faults()
                .get(0)
                .rto());
    }

    /** Returns a request over a pool of one connection, during a fault that starts at 5 s. */
    private static LoggedRequest oneRequest(
            String architecture,
            String connections,
            double atSeconds,
            int faultSeconds,
            String fault,
            String... overrides)
            throws InvalidScenario {
        String regions = architecture.endsWith("lww") ? "us-east-1, us-east-2" : "us-east-1";
        return new LoggedRun(
                        """
                dsqlsim: 1
                duration: %ss
                topology: {architecture: %s, regions: [%s]}
                workload:
                  - name: app
                    retry: none
                    connections: {pool: 1, wait: never, %s}
                    schedule: [{at: 1s, writes: [0]}, {at: %ss, writes: [1]}]
                faults: [{at: 5s, for: %ss, %s}]
                """.formatted(
                                        2 * faultSeconds + 15,
                                        architecture,
                                        regions,
                                        connections,
                                        atSeconds,
                                        faultSeconds,
                                        fault),
                        overrides)
                .requests()
                .get(1);
    }
}
