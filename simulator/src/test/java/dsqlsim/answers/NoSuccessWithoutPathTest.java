package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.FAULT_AT;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request succeeds only if its users reach its instance, and the instance reaches the server or cache that answers. The model asserts this. */
@Tag("slow")
class NoSuccessWithoutPathTest implements AnswerProperty {
    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(5));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        String region = system.choices.get("users").equals("remote") ? UserSystem.OTHER : UserSystem.HOME;
        String zone = region + system.choices.any("a", "b", "c");
        String others = Stream.of(region + "a", region + "b", region + "c", UserSystem.HOME + "a")
                .filter(each -> !each.equals(zone))
                .distinct()
                .toList()
                .toString();
        String partition = "  - {id: cut, at: %ds%s, partition: {%s%s%s}}\n"
                .formatted(
                        system.choices.between(FAULT_AT - 10, FAULT_AT + 20),
                        system.choices.any("", "", ", for: 14s", ", for: 70s"),
                        system.choices.any("isolate: [" + zone + "]", "between: [[" + zone + "], " + others + "]"),
                        system.choices.any("", "", ", direction: inbound", ", direction: outbound"),
                        system.choices.sometimes("clients: true", "clients: only"));
        boolean ownFault = system.choices.any("own fault", "no fault").equals("own fault");
        String text = (ownFault ? system.withFault() : system.withoutFaults() + "faults:\n")
                + partition
                + system.choices.any("", "cache: {primary: " + region + "}\n");
        LoggedRun run = system.choices.get("application").equals("external")
                ? new LoggedRun(
                        text,
                        "workload.app.application={standby: none}",
                        "workload.app.connections.pool=" + system.choices.any("1", "2", "7"))
                : new LoggedRun(text);

        assertThat(run.requests()).anyMatch(LoggedRequest::succeeded);
        assertThat(run.violated).as(text).isEmpty();
    }
}
