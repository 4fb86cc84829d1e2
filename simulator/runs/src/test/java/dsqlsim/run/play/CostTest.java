package dsqlsim.run.play;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What a transaction costs, counted and not timed: events, and bytes that are allocated for them. The limits are a little above what it is
 * today; who lowers the cost lowers them, too.
 */
class CostTest {
    private static final int SECONDS = 8;
    private static final int PER_SECOND = 2_000;
    private static final int EVENTS = 42;
    private static final int BYTES = 6_000;

    @Test
    @Tag("slow")
    void aTransactionOfOneRowCostsSoManyEventsAndBytes() throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("cost.yaml", """
                dsqlsim: 1
                duration: %ds
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 1, partitions: 1}
                workload:
                  - name: orders
                    region: us-east-1
                    arrivals: %d/s
                    transactions: {reads: 3, writes: 1}
                    keys: {space: 10000}
                    connections: {pool: 1000}
                """.formatted(SECONDS, PER_SECOND), List.of());
        Experiment experiment = Experiment.of(scenario, scenario.topology().design(), 1, Options.STANDARD);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getThreadAllocatedBytes(Thread.currentThread().threadId());
        experiment.play(Experiment.EarlyEnd.NEVER);
        long allocated = threads.getThreadAllocatedBytes(Thread.currentThread().threadId()) - before;
        long transactions = (long) SECONDS * PER_SECOND;
        assertThat(experiment.simulation.fired() / transactions).as("events").isLessThanOrEqualTo(EVENTS);
        assertThat(allocated / transactions).as("bytes").isLessThanOrEqualTo(BYTES);
    }
}
