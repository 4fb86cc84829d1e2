package dsqlsim.run.conclude;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.run.estimate.ShortRun;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Survivors;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rows that are older than every retention take no memory, unless somebody watches the run. Nothing else may tell the two apart. */
@Tag("long")
class OldRowsTest {
    private static final int ROWS = 20_000;
    private static final String SCENARIO = """
            dsqlsim: 1
            name: old-rows
            question: Does anybody miss old rows?
            duration: 250s
            topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 2, partitions: 1}
            settings: {storage.retention: 10s, limits.transaction-age: 10s}
            workload:
              - name: clients
                region: us-east-1
                arrivals: 50/s
                transactions: {reads: 5, writes: 2, work: 500ms}
                keys: {space: %d}
            """.formatted(ROWS);

    @Test
    void forgettingThemChangesNoResult() throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("old-rows", SCENARIO, List.of());
        Experiment forgets = Experiment.of(scenario, scenario.topology().design(), 1, Options.STANDARD);
        Experiment keeps =
                Experiment.of(scenario, scenario.topology().design(), 1, Options.STANDARD.observing(new Observer() {}));

        forgets.play(Experiment.EarlyEnd.NEVER);
        keeps.play(Experiment.EarlyEnd.NEVER);
        assertThat(new ResultOfRun(forgets.finished(ShortRun::result)).trial().result())
                .isEqualTo(new ResultOfRun(keeps.finished(ShortRun::result))
                        .trial()
                        .result());
        assertThat(kept(forgets)).isBetween(1L, kept(keeps) / 2);
    }

    private static long kept(Experiment run) {
        Survivors.Copy copy = run.deployment.survivors().copies().get(0);
        return IntStream.range(0, ROWS)
                .filter(row -> copy.asOf(row, copy.watermark()) != null)
                .count();
    }
}
