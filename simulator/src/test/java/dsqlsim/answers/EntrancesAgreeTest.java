package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunDoubt;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The badge of {@code run}, its exit status, its JUnit file and the Java assertions judge a failure alike. No pass has a doubt. */
@Tag("slow")
class EntrancesAgreeTest implements AnswerProperty {
    @Test
    @Tag("long")
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(6));
    }

    @Test
    @Searched(SearchArea.ANSWERS)
    void aPlantedDoubtPassesNowhere() throws Exception {
        for (int seed : Campaign.seeds(3)) {
            String text = OrdinarySystems.generate(seed).textWithPlantedDoubt();
            assertThat(agreedStatus(Campaign.input("scenario.yaml", text)))
                    .as(text)
                    .isIn(PassStatus.FAIL, PassStatus.UNKNOWN);
        }
    }

    @Override
    public void check(UserSystem system) throws Exception {
        String second =
                system.choices.any("", "", system.faults().another("second", system.choices.between(20_000, 58_000)));
        String text = system.withFault() + second + system.questions();
        String brief = text.replace("duration: " + UserSystem.DURATION + "s", "duration: 65s");
        // The systems that state replications also test the confirmation of a pass.
        agreedStatus(brief.contains("\nrepeat:") ? brief : OneSeed.scenario(brief));
    }

    @CanIgnoreReturnValue
    private static PassStatus agreedStatus(String text) throws IOException {
        CommandAnswer run = CommandAnswer.of(text, "run");
        RunOutcome outcome = Dsqlsim.yaml(text).run();
        String context = run.badge() + " with " + text.substring(text.lastIndexOf("faults:"));
        boolean failed = run.badge() == PassStatus.FAIL || run.badge() == PassStatus.UNKNOWN;
        assertThat(run.status() != 0).as("exit status of %s", context).isEqualTo(failed);
        assertThat(run.junit().contains("<failure")).as("JUnit of %s", context).isEqualTo(failed);
        assertThat(PassStatus.of(outcome.result()))
                .as("Java result of %s", context)
                .isEqualTo(run.badge());
        if (!failed) {
            assertThat(outcome.result().doubts()).as("doubts of %s", context).noneMatch(RunDoubt::withheld);
        }
        assertThat(passes(() -> outcome.hasNoViolation().meetsExpectations()))
                .as("meetsExpectations of %s", context)
                .isEqualTo(run.badge() == PassStatus.PASS);
        if (!text.contains("expect:")) {
            assertThat(passes(() -> outcome.hasNoViolation().meetsObjectives()))
                    .as("meetsObjectives of %s", context)
                    .isEqualTo(run.badge() == PassStatus.PASS);
        }
        return run.badge();
    }

    private static boolean passes(Runnable assertion) {
        try {
            assertion.run();
            return true;
        } catch (AssertionError expected) {
            return false;
        }
    }
}
