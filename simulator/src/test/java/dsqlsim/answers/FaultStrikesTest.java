package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.FAULT_AT;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.PassStatus;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A fault that stops or cuts off every server stops service, with and without {@code application}. */
@Tag("slow")
class FaultStrikesTest implements AnswerProperty {
    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(3));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        List<String> survived = new ArrayList<>();
        for (String fault : system.faults().total()) {
            // The run ends before an operator can restore a self-managed database on a new machine.
            LoggedRun run = new LoggedRun(
                    system.withoutFaults() + "faults: [{at: " + FAULT_AT + "s, " + fault + "}]\n"
                            + UserSystem.objectives("rto: 3s"),
                    "duration=" + (FAULT_AT + 15) + "s");
            long served = run.requests().stream()
                    .filter(each -> each.start() > FAULT_AT && each.succeeded())
                    .count();
            if (served > 0 || PassStatus.of(run.result) != PassStatus.FAIL) {
                survived.add(fault + ": " + served + " served, " + PassStatus.of(run.result));
            }
        }
        assertThat(survived).isEmpty();
    }
}
