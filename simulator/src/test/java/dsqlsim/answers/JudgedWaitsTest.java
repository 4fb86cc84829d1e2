package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The downtime follows from what requests waited for, also if they are slow or rare, or if their clients hang. */
@Tag("slow")
class JudgedWaitsTest {
    /** After the switchover, each transaction takes 3.4 s, and each login 1.2 s. */
    private static final String ACROSS_AN_OCEAN = """
            dsqlsim: 1
            duration: 160s
            topology: {architecture: aurora-global, regions: [us-east-1, ap-southeast-2]}
            workload: [{name: app, arrivals: 1/s, transactions: {reads: 10, writes: 2, statements: 12}}]
            objectives: {region: {rto: 2m}, infrastructure: {rto: 2s}}
            faults:
              - {id: move, at: 20s, switchover: {to: ap-southeast-2, decision-time: 0s}}
            """;

    private static final String STORAGE_STALL = "disk: {role: storage, region: ap-southeast-2, stall: true}";

    private static FaultResult afterSwitchover(String fault, String... overrides) throws Exception {
        return new LoggedRun(ACROSS_AN_OCEAN + "  - {at: 150s, " + fault + "}\n", overrides)
                .result
                .faults()
                .getLast();
    }

    @ParameterizedTest
    @CsvSource({"1/s, 2", "12/s, 1"})
    void aStallInSlowServiceCounts(String rate, long seed) throws Exception {
        FaultResult stall =
                afterSwitchover("for: 4s, " + STORAGE_STALL, "workload.app.arrivals=" + rate, "seed=" + seed);
        assertThat(stall.downtime().seconds()).isBetween(4.0, 5.0);
        assertThat(stall.objective().rtoVerdict()).isEqualTo(Verdict.MISSED);
    }

    @Test
    void aStallInSlowServiceThatOutlastsTheRunDoesNotPass() throws Exception {
        assertThat(afterSwitchover(STORAGE_STALL, "duration=154s", "seed=2")
                        .objective()
                        .rtoVerdict())
                .isEqualTo(Verdict.MISSED);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 7})
    void lockWaitsAndLateLoginsInSlowServiceAreNoOutage(long seed) throws Exception {
        FaultResult harmless = afterSwitchover(
                "for: 4s, slow: {role: writer, factor: x2}",
                "duration=240s",
                "workload.app.keys={space: 60}",
                "seed=" + seed);
        assertThat(harmless.downtime().seconds()).isZero();
        assertThat(harmless.objective().rtoVerdict()).isEqualTo(Verdict.MET);
    }

    @Test
    void lateLoginsDoNotProlongASwitchover() throws Exception {
        FaultResult move =
                new LoggedRun(ACROSS_AN_OCEAN, "duration=240s").result.faults().getFirst();
        assertThat(LoggedRun.rto(move.rto())).isBetween(25.0, 35.0);
        assertThat(move.objective().rtoVerdict()).isEqualTo(Verdict.MET);
    }

    /** Four clients hang in reads and four in writes. The objective would tolerate either group alone. */
    @Test
    void clientsThatHangInReadsAndInWritesAddUp() throws Exception {
        RunResult result = new LoggedRun("""
                dsqlsim: 1
                duration: 40s
                topology: {architecture: dsql-single-region, regions: [sa-east-1]}
                workload:
                  - name: robots
                    clients: {count: 24, think: 1s}
                    client: dsql-python
                    connections: {pool: 24}
                    transactions: [{name: pick, writes: 1}, {name: lookup, reads: 1}]
                faults: [{at: 10s, zone-outage: sa-east-1a}]
                objectives: {rto: 10s, served: 75%}
                """).result;
        FaultResult fault = result.faults().getFirst();
        assertThat(fault.objective().rtoVerdict()).isEqualTo(Verdict.MISSED);
        WorstOutage worst = WorstOutage.ofRun(result).orElseThrow();
        assertThat(worst.time().downtime().unserved()).isCloseTo(1 / 3.0, within(0.02));
        assertThat(worst.sentence() + worst.other("read") + worst.other("write"))
                .isEqualTo(
                        "Service continued, but 8 of 24 clients in sa-east-1 (workload robots) hung until the run ended.");
    }

    /** The last request fails 172 s after the fault. Only a system that reacts to the fault can have recovered unseen since then. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "dsql-single-region, regions: [us-east-1] | 300 | until the run ended 300 s later.",
                "aurora-global, regions: [us-east-1, us-west-2] | 300 | until the run ended 300 s later.",
                "dsql-multi-region, regions: [us-east-1, us-east-2] | 300 | until the run ended 300 s later."
            })
    void rareRequestsGiveOneFigureForALostRegion(String topology, double seconds, String ending) throws Exception {
        RunResult result = new LoggedRun("""
                dsqlsim: 1
                duration: 360s
                topology: {architecture: %s}
                workload: [{name: app, arrivals: 1/min, transactions: {writes: 1}}]
                faults: [{at: 60s, region-outage: us-east-1}]
                objectives: {rto: 15s}
                """.formatted(topology)).result;
        assertThat(result.faults().getFirst().downtime().seconds()).isCloseTo(seconds, within(0.5));
        assertThat(WorstOutage.ofRun(result).orElseThrow().sentence()).endsWith(ending);
    }
}
