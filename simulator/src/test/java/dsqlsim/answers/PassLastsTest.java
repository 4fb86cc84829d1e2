package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.summary.Gist;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** A PASS of a one-minute run does not turn into a lasting outage. The log of a run beyond every deadline is the oracle. */
@Tag("long")
class PassLastsTest implements AnswerProperty {
    /** Every connection has been replaced after an hour, and the other deadlines of the grid are earlier. */
    private static final int LONG_SECONDS = 3_720;

    @TestFactory
    @Searched(SearchArea.OTHER)
    Stream<DynamicTest> holds() {
        // An hour of DSQL or of two active regions takes too long for the sample.
        return GridCell.every(Campaign.isSearch() ? 101 : 23)
                .filter(cell -> Campaign.isSearch() || cell.system().compareTo(GridCell.GridSystem.LWW) < 0)
                .map(cell -> DynamicTest.dynamicTest(cell.toString(), () -> check(cell)));
    }

    @Override
    public void check(UserSystem system) throws InvalidScenario {
        check(GridCell.of(system));
    }

    private static void check(GridCell cell) throws InvalidScenario {
        RunResult brief = cell.run();
        Optional<PendingChange> threat =
                brief.faults().get(0).findings().questions().threat();
        if (threat.isPresent()) {
            RunResult sufficient = cell.run("duration=" + threat.get().duration() + "s");
            System.out.println(cell + ": " + PassStatus.of(brief) + " because of "
                    + threat.get().kind() + ", then " + PassStatus.of(sufficient));
            assertThat(PassStatus.of(brief)).isNotEqualTo(PassStatus.PASS);
            assertThat(PassStatus.of(sufficient)).as(Gist.of(sufficient)).isNotEqualTo(PassStatus.UNKNOWN);
        } else if (PassStatus.of(brief) == PassStatus.PASS) {
            List<LoggedRun.LoggedRequest> log = new LoggedRun(cell.text(), "duration=" + LONG_SECONDS + "s").requests();
            Map<Integer, Double> served = log.stream()
                    .filter(each -> each.start() >= 60)
                    .collect(Collectors.groupingBy(
                            each -> (int) each.start() / 60,
                            TreeMap::new,
                            Collectors.averagingInt(each -> each.isPrompt() ? 1 : 0)));
            served.forEach((minute, share) -> assertThat(share)
                    .as("the served share in minute %d", minute)
                    .isGreaterThan(0.9));
        }
    }
}
