package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.check.Violation;
import dsqlsim.explore.generator.Budget;
import dsqlsim.explore.generator.JudgedPeriod;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The short outages of a flapping node add up to a drain. Light packet loss and a single outage do not. */
@Tag("slow")
class FlappingPartTest {
    private static final long SECOND = 1_000_000_000L;

    /** The adjudicators of the peer that leads all shards. The clients are in the other peer. */
    private static final String LEADERS = "{role: adjudicator, region: us-east-1}";

    private static final int SHARDS = 4;
    private static final int ZONES = 3;

    @Test
    void adjudicatorsInACrashLoopAreDrained() throws Exception {
        assertDrained(32, "for: 1500ms, every: 4s, count: 7, crash: %s");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            45 | for: 1s, every: 3s, count: 13, crash: %s
            35 | for: 800ms, every: 1300ms, count: 23, crash: %s
            82 | for: 1400ms, every: 14s, count: 6, crash: %s
            55 | for: 1800ms, every: 8s, count: 7, pause: %s
            35 | for: 1500ms, every: 4s, count: 8, partition: {isolate: [%s]}
            """)
    @Tag("long")
    void otherEpisodesAddUpToo(int seconds, String fault) throws Exception {
        assertDrained(seconds, fault);
    }

    @Test
    void queryProcessorsThatKeepPausingAreDrained() throws Exception {
        Log log = run(28, "for: 1800ms, every: 4s, count: 6, pause: {role: query-processor, zone: us-west-2a}");

        assertThat(log.drained)
                .isNotEmpty()
                .allMatch(each -> each.startsWith("query-processor") && each.endsWith("us-west-2a"));
        assertThat(log.unservedRegions()).as(log.counts()).isEmpty();
    }

    @Test
    void lightPacketLossDrainsNothing() throws Exception {
        assertThat(run(32, "impair: {isolate: [%s], loss: 2%%, datagrams: true}").drained)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | impair: {isolate: [%s], loss: 2%%}
            200 | impair: {isolate: [%s], loss: 2%%, datagrams: true}
            30  | for: 1500ms, crash: %s
            30  | for: 4s, crash: %s
            30  | for: 4s, pause: {role: query-processor, zone: us-west-2a}
            40  | for: 1800ms, every: 4s, count: 8, pause: {role: query-processor, region: us-west-2}
            110 | for: 1500ms, every: 80s, count: 2, crash: %s
            """)
    @Tag("long")
    void lossAndIsolatedOrUniformOutagesDrainNothing(int seconds, String fault) throws Exception {
        assertThat(run(seconds, fault).drained).isEmpty();
    }

    /** Checks that the fault's nodes are drained, and that it causes neither late requests nor elections in the run's last seconds. */
    private static void assertDrained(int seconds, String fault) throws InvalidScenario {
        Log log = run(seconds, fault);

        assertThat(log.drained)
                .hasSize(SHARDS * ZONES)
                .allMatch(each -> each.startsWith("adjudicator") && each.contains("us-east-1"));
        assertThat(log.unservedRegions()).as(log.counts()).isEmpty();
        assertThat(log.elections).isEmpty();
    }

    private static Log run(int seconds, String fault) throws InvalidScenario {
        Scenario scenario = CheckedRun.read("""
                dsqlsim: 1
                duration: %ds
                topology: {architecture: dsql-multi-region, regions: [us-west-2, us-east-1], witness: us-east-2, shards: %d}
                workload: [{name: west, region: us-west-2, arrivals: 10/s, timeout: 2s, transactions: {reads: 2, writes: 2}}]
                faults: [{at: 5s, %s}]
                """.formatted(seconds, SHARDS, fault.formatted(LEADERS)));
        Log log = new Log(scenario, new JudgedPeriod((seconds - 8) * SECOND, (seconds - 2) * SECOND));
        assertThat(CheckedRun.run(scenario, Budget.ANY, log).violations())
                .allMatch(each -> each.check().equals(Violation.STUCK));
        return log;
    }

    private static final class Log extends ServedZones {
        final List<String> drained = new ArrayList<>();

        Log(Scenario scenario, JudgedPeriod period) {
            super(scenario, period);
        }

        @Override
        public void noted(String type, String subject, String detail, long now) {
            if (type.equals(EventTypes.PART_DRAINED)) {
                drained.add(subject);
            }
        }
    }
}
