package dsqlsim.explore.check;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.Exploration;
import dsqlsim.explore.generator.Budget;
import dsqlsim.kernel.Simulation.EventListener;
import dsqlsim.run.Runs;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class DeterminismCheckTest {
    private static Function<EventListener, Trial> run(Scenario scenario, long seed) {
        return listener ->
                Runs.trial(scenario, scenario.topology().design(), seed, Options.STANDARD.listening(listener));
    }

    @Test
    @Searched(SearchArea.SAFETY)
    void drawnScenariosRunTheSameTwice() throws Exception {
        for (int number : Campaign.seeds(5)) {
            String text = Campaign.input("scenario.yaml", Exploration.drawn(11, number, Budget.ANY));
            assertThat(DeterminismCheck.differs(text, Budget.ANY, CheckedRun.run(text, Budget.ANY)))
                    .isEmpty();
        }
    }

    /** Another run's result stands for what chance might have made of this one. */
    @Test
    void aRunThatIsNotTheSameIsAFinding() throws Exception {
        String text = Exploration.drawn(11, 0, Budget.ANY);
        CheckedRun.Result other = CheckedRun.run(Exploration.drawn(11, 1, Budget.ANY), Budget.ANY);
        Violation violation = DeterminismCheck.differs(text, Budget.ANY, other).orElseThrow();
        assertThat(violation.check()).isEqualTo(Violation.DIFFERS);
        assertThat(violation.evidence()).hasSize(2);
        assertThat(violation.evidence().get(1)).contains("it does not differ each time");
    }

    @Test
    void theFirstEventThatDiffersIsNamed() throws Exception {
        Scenario scenario = CheckedRun.read(Exploration.drawn(11, 0, Budget.ANY));
        assertThat(DeterminismCheck.where(run(scenario, 1), run(scenario, 2)))
                .contains("the first event that differs is number ");
    }
}
