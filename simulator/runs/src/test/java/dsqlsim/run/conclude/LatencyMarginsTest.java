package dsqlsim.run.conclude;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.fault.SmallSystems;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.InvalidScenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LatencyMarginsTest {
    private static final String TIGHT = "latency.transaction.p99 < 12ms";
    private static final String RARE = "latency.transaction.max < 900ms";

    private static List<String> withheld(String expectations, String override) throws InvalidScenario {
        RunResult result = SmallSystems.runPlain(
                "warmup=1s", "workload.0.keys.space=100000", "expect=[" + expectations + "]", override);
        assertThat(result.expectations()).noneMatch(each -> each.verdict() == Verdict.MISSED);
        return result.expectations().stream()
                .filter(each -> each.verdict() == Verdict.UNKNOWN)
                .map(ExpectationResult::text)
                .toList();
    }

    @Test
    void everyTightUpperLimitIsUnknown() throws Exception {
        String others = ", latency.commit.p50 < 50ms, latency.commit.max > 1ms, latency.statement.max < 1s";
        assertThat(withheld(TIGHT + ", " + RARE + others, "seed=1")).containsExactly(TIGHT, RARE);
    }

    @Test
    void aMeasuredPathLeavesOnlyTheRareStalls() throws Exception {
        assertThat(withheld(TIGHT + ", " + RARE, "router.path-delay=0.01ms")).containsExactly(RARE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"network.clients=0ms", "network.clients=0.001ms", "router.path-delay=0ms"})
    void aDefaultOrAnImpossibleMeasurementEndsNoDoubt(String override) throws Exception {
        assertThat(withheld(TIGHT, override)).containsExactly(TIGHT);
    }

    @Test
    void largeRowsCanSlowOnlyWholeTransactionsAndCommits() throws Exception {
        String commit = "latency.commit.p50 < 50ms";
        String others = ", latency.commit.p99 < 2s, latency.statement.p50 < 50ms";
        assertThat(withheld(commit + others, "limits.row-size=2MiB")).containsExactly(commit);
        assertThat(withheld(commit + others, "limits.row-size=16KiB")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"preset=ideal", "topology.architecture=aurora-multi-az"})
    void otherModelsHaveNoDoubt(String override) throws Exception {
        assertThat(withheld(RARE, override)).isEmpty();
    }
}
