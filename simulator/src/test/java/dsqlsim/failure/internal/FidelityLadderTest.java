package dsqlsim.failure.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.failure.internal.ShareTest.CauseKind;
import dsqlsim.failure.internal.ShareTest.RunSample;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FidelityLadderTest {
    private static final RunSample CLEAR = sample(0.1, CauseKind.OTHER);

    private static final RunSample LONG_CONFLICTS = sample(3, CauseKind.CONFLICTS);

    private static ScaleModel model;

    private final List<RunFidelity> made = new ArrayList<>();

    @BeforeAll
    static void buildModel() throws InvalidScenario {
        model = ScaleModel.of(ScenarioReader.read("large.yaml", """
            dsqlsim: 1
            duration: 1m
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{name: api, arrivals: 2000/s, connections: {pool: 400}, transactions: {reads: 1}}]
            """, List.of()));
    }

    @Test
    void aMissByConflictsNeedsOneRunInEachSmallerForm() {
        assertThat(ladder(run -> LONG_CONFLICTS, LONG_CONFLICTS)
                        .from(RunFidelity.LIGHT)
                        .verdict())
                .isEqualTo(Verdict.MISSED);
        assertThat(made).containsExactly(RunFidelity.LIGHT, RunFidelity.SCALED);
    }

    @Test
    void aSearchLeavesACloseMissUnconfirmed() {
        RunSample close = sample(1.2, CauseKind.OTHER);
        assertThat(ladder(run -> close, close)
                        .forSearch()
                        .from(RunFidelity.LIGHT)
                        .verdict())
                .isEqualTo(Verdict.MISSED);
        assertThat(made).doesNotContain(RunFidelity.FULL);

        assertThat(ladder(run -> close, close).from(RunFidelity.LIGHT).verdict())
                .isEqualTo(Verdict.MISSED);
        assertThat(made).contains(RunFidelity.FULL);
    }

    @Test
    void conflictsThatOnlyTheLightFormHasDoNotDecide() {
        assertThat(ladder(run -> LONG_CONFLICTS, CLEAR).from(RunFidelity.LIGHT).verdict())
                .isEqualTo(Verdict.MET);
    }

    @Test
    void anotherMissOfTheLightFormMovesTheTestUp() {
        assertThat(ladder(run -> sample(3, CauseKind.OTHER), CLEAR)
                        .from(RunFidelity.LIGHT)
                        .verdict())
                .isEqualTo(Verdict.MET);
        assertThat(made).containsOnlyOnce(RunFidelity.LIGHT);
    }

    @Test
    void aLightPassFailsIfTheRealLoadSaturates() {
        assertThat(ladder(run -> CLEAR, sample(3, CauseKind.QUEUE))
                        .from(RunFidelity.LIGHT)
                        .verdict())
                .isEqualTo(Verdict.MISSED);
        assertThat(made).contains(RunFidelity.FULL);
    }

    @Test
    void oneRunWithFailuresOfAThinnedTypeNeedsFullSize() {
        RunSample failing = new RunSample(Verdict.MET, 0.1, CauseKind.OTHER, false, false, null, true);
        ladder(run -> CLEAR, CLEAR).from(RunFidelity.LIGHT);
        assertThat(made).doesNotContain(RunFidelity.FULL);

        ladder(run -> run == 7 ? failing : CLEAR, CLEAR).from(RunFidelity.LIGHT);
        assertThat(made).containsOnlyOnce(RunFidelity.FULL);

        made.clear();
        ladder(run -> run == 7 ? failing : CLEAR, failing).from(RunFidelity.LIGHT);
        assertThat(made).filteredOn(RunFidelity.FULL::equals).hasSizeGreaterThan(20);
    }

    private FidelityLadder<RunSample> ladder(IntFunction<RunSample> light, RunSample heavier) {
        return new FidelityLadder<>(
                model,
                0.95,
                1,
                (from, to, verified, fidelity) -> {
                    IntStream.range(from, to).forEach(run -> made.add(fidelity));
                    return IntStream.range(from, to)
                            .mapToObj(run -> fidelity == RunFidelity.LIGHT ? light.apply(run) : heavier)
                            .toList();
                },
                sample -> sample);
    }

    private static RunSample sample(double used, CauseKind cause) {
        return new RunSample(used > 1 ? Verdict.MISSED : Verdict.MET, used, cause, false, false, null);
    }
}
