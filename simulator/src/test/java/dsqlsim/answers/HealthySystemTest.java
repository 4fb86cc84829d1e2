package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.report.PassStatus;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A valid, lightly loaded system works without a fault. */
@Tag("slow")
class HealthySystemTest implements AnswerProperty {
    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(30));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        LoggedRun run = LoggedRun.withSpareConnections(
                system.withoutFaults() + UserSystem.objectives("rto: 1s"), "duration=40s");
        List<LoggedRequest> requests =
                run.requests().stream().filter(each -> each.start() < 30).toList();
        assertThat(requests).hasSizeGreaterThan(10);
        assertThat(requests.stream()
                        .filter(each -> !each.succeeded() && !each.conflict())
                        .count())
                .as("failed transactions")
                .isZero();
        assertThat(requests.stream().filter(LoggedRequest::conflict).count())
                .as("conflicts")
                .isLessThan(requests.size() / 10);
        assertThat(PassStatus.of(run.result)).isEqualTo(PassStatus.NO_OBJECTIVES);
    }
}
