package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.FAULT_AT;
import static dsqlsim.answers.UserSystem.HOME;
import static dsqlsim.answers.UserSystem.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.PassStatus;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A standard row of {@code assess} speaks for every failure of its kind. It cannot pass an objective that one of them always misses in {@code run}. */
@Tag("slow")
class StandardRowsTest implements AnswerProperty {
    private static final int SEEDS = 4;
    private static final double SHORTEST_SECONDS = 6;

    /** The objective must end before the operator of {@code assess} acts. */
    private static final double LONGEST_SECONDS = 80;

    @Test
    @Searched(SearchArea.OTHER)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(2));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        String region = system.twoRegions ? system.choices.any(HOME, OTHER) : HOME;
        check(
                system,
                "instance",
                system.faults().servers().stream()
                        // The journal replica of a peer is a regional service.
                        .filter(each -> !(system.twoRegions && each.equals("journal")))
                        .map(each -> "crash: {role: " + each + ", region: " + region + ", pick: 0}"));
        check(system, "zone", Stream.of("a", "b", "c").map(each -> "zone-outage: " + region + each));
    }

    private static void check(UserSystem system, String row, Stream<String> failures) throws InvalidScenario {
        String worst = null;
        double longest = SHORTEST_SECONDS;
        for (String each : failures.toList()) {
            String text = system.withoutFaults() + "faults: [{at: " + FAULT_AT + "s, " + each + "}]";
            double least = LONGEST_SECONDS;
            for (int seed = 1; seed <= SEEDS && least > longest; seed++) {
                // Chance decides whether a share near the tolerated 1 % is an outage.
                List<RecoveryTime> clear = new LoggedRun(text, "seed=" + seed)
                        .result.faults().get(0).rto().stream()
                                .filter(time -> time.downtime() != null
                                        && time.downtime().unserved() > 0.05)
                                .toList();
                least = Math.min(least, LoggedRun.rto(clear));
            }
            if (least > longest) {
                worst = each;
                longest = least;
            }
        }
        if (worst != null) {
            assertThat(Assessments.statusOfRow(
                            system.withoutFaults() + UserSystem.objectives("rto: " + (int) (0.7 * longest) + "s"),
                            row,
                            "measure.pass-share=95%"))
                    .as("%s, although %s takes %s s", row, worst, longest)
                    .isNotEqualTo(PassStatus.PASS);
        }
    }
}
