package dsqlsim.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.architecture.Architecture;
import dsqlsim.report.Judge;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoppedWritesTest {
    @Test
    @Tag("long")
    void aRestoreDiscardsOnlyTheCommitsBeforeItsOrder() throws InvalidScenario {
        for (Architecture each : Architectures.all()) {
            RestoreRuns run = new RestoreRuns(
                    each.name(), "{at: 20s, bad-write: {}}, {at: 25s, restore: {}}", "backup.stop-writes=on");

            assertThat(run.commits(25.01, 39)).as(each.name()).isZero();
            assertThat(run.commits(60, 75)).as(each.name()).isGreaterThan(200);
            assertThat(run.fault(0).rpo().seconds()).as(each.name()).isCloseTo(5, within(0.5));
            assertThat(Judge.of(run.result).verdict()).as(each.name()).isEqualTo(Verdict.MET);
        }
    }
}
