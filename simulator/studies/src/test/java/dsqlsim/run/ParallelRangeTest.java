package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.parallel.Parallel;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.conclude.Variation;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.sensitivity.RangeStudy;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.DoubleConsumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The runs that a range makes in advance change nothing, and each of them is needed. */
@Tag("long")
class ParallelRangeTest {
    /** Makes no run in advance. */
    private static final Tasks NONE = new Tasks() {
        @Override
        public <T> List<T> map(int count, IntFunction<T> task, DoubleConsumer progress) {
            return List.of();
        }
    };

    @ParameterizedTest
    @ValueSource(strings = {"dsql-multi-region", "aurora-global", "self-managed"})
    void generatedOutagesHaveTheSameRangeAndRuns(String architecture) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("range.yaml", """
                dsqlsim: 1
                duration: 100s
                topology: {architecture: %s, regions: [us-east-1, us-east-2]}
                workload: [{region: us-east-1, arrivals: 1/s, transactions: {writes: 1}}]
                faults: [{at: 20s, region-outage: us-east-1}]
                """.formatted(architecture), List.of());
        for (int system = 0; system < 40; system++) {
            List<String> needed = new ArrayList<>();
            List<String> made = Collections.synchronizedList(new ArrayList<>());

            RecoveryRange inTurn = range(scenario, system, NONE, needed);

            assertThat(range(scenario, system, Parallel.on(4), made)).isEqualTo(inTurn);
            assertThat(made).as("system %d", system).containsExactlyInAnyOrderElementsOf(needed);
        }
    }

    private static RecoveryRange range(Scenario scenario, int system, Tasks tasks, List<String> runs) {
        MeasuredOutage first = outage(system, Variation.NONE, 0);
        RangeStudy.Rerun rerun = (variation, replication) -> {
            runs.add(variation + " " + replication);
            return outage(system, variation, replication);
        };
        return RangeStudy.of(scenario, first, List.of(first.seconds()), rerun, tasks);
    }

    /** Each system has its own phases, its own parameters that move them, and its own spread over the seeds. */
    private static MeasuredOutage outage(int system, Variation variation, int replication) {
        SplittableRandom random = new SplittableRandom(system);
        double spread = random.nextBoolean() ? 0.05 : 4;
        double bySeed = 1 + spread * new SplittableRandom(1_000L * system + replication).nextDouble();
        Map<String, Double> parts = new LinkedHashMap<>();
        for (RecoveryPhase phase : RecoveryPhase.values()) {
            double seconds = random.nextInt(3) == 0 ? 0 : random.nextDouble(1, 30) * bySeed;
            for (String id : phase.parameters()) {
                if (random.nextBoolean() && variation.values().containsKey(id)) {
                    seconds *= new SplittableRandom(
                                    system + variation.values().get(id).hashCode())
                            .nextDouble(0.1, 8);
                }
            }
            if (seconds > 0) {
                parts.put(phase.id(), seconds);
            }
        }
        return new MeasuredOutage(parts.values().stream().reduce(0.0, Double::sum), parts, List.of());
    }
}
