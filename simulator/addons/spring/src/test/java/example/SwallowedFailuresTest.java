package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.spring.SpringService;
import example.Notifier.Mailer;
import example.Notifier.Notes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Spring only logs the exceptions of {@code @Async} and {@code @Scheduled} methods, and the log is off during a search. */
@Tag("slow")
class SwallowedFailuresTest {
    private static void storeNote(SimulatedApp app, Mailer mailer) {
        SpringService service =
                SpringService.add(app, "service", List.of(Notifier.class), SpringServiceTest.INITIALIZE);
        service.provide(Mailer.class, mailer);
        app.actor("user", () -> service.run(Notes.class, notes -> notes.store("hello")));
        app.run();
    }

    @Test
    void aFailedAssertionInAScheduledMethodFailsTheRun() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1"))) {
            assertThatThrownBy(() -> storeNote(app, note -> assertThat(note).isEqualTo("welcome")))
                    .hasMessageContainingAll("service/scheduling-1", "\"hello\"");
        }
    }

    @Test
    void theHistoryShowsTheExceptionOfAnAsyncMethod() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1,lose-request@1,lose-request@2"))) {
            storeNote(app, note -> {});
            assertThat(String.join("\n", app.history()))
                    .containsPattern("service/task-1 fails a task with \\S+DataAccessResourceFailureException");
        }
    }
}
