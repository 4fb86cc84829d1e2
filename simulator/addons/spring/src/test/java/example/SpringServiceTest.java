package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.zaxxer.hikari.HikariDataSource;
import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.spring.DsqlSpringBoot;
import dsqlsim.spring.SpringService;
import example.Notifier.Mailer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.context.WebApplicationContext;

/** A Spring Boot application runs with its own pool, executor and scheduler. */
@Tag("slow")
@DsqlSpringBoot(value = Notifier.class, properties = SpringServiceTest.INITIALIZE)
class SpringServiceTest {
    static final String INITIALIZE = "spring.sql.init.mode=always";

    private static void postNote(SpringService service, String note) throws Exception {
        service.instance()
                .run(context -> MockMvcBuilders.webAppContextSetup((WebApplicationContext) context)
                        .build()
                        .perform(post("/notes/" + note)));
    }

    /** Posts a note, and returns the mails that are sent until the table is empty. */
    static List<String> mailOneNote(SimulatedApp app) {
        List<String> mails = new ArrayList<>();
        SpringService service = SpringService.add(app, "service", List.of(Notifier.class), INITIALIZE);
        service.provide(Mailer.class, mails::add);
        app.actor("user", () -> postNote(service, "hello"));
        app.eventually("all are mailed", "select count(*) = 0 from note");
        app.run();
        return mails;
    }

    @DsqlTest(
            runs = 2,
            faults = {})
    void eachParameterIsAnInstance(SimulatedApp app, SpringService east, SpringService west) throws Exception {
        List<String> mails = new ArrayList<>();
        east.provide(Mailer.class, mails::add);
        west.provide(Mailer.class, mails::add)
                .region("us-east-2")
                .property("spring.datasource.hikari.maximum-pool-size", "2");
        app.actor("ann", () -> postNote(east, "a"));
        app.actor("bob", () -> postNote(west, "b"));
        app.eventually("all are mailed", () -> mails.containsAll(List.of("a", "b", "welcome")));
        app.run();
        assertThat(east.call(HikariDataSource.class, HikariDataSource::getMaximumPoolSize))
                .isEqualTo(10);
        assertThat(west.call(HikariDataSource.class, HikariDataSource::getMaximumPoolSize))
                .isEqualTo(2);
        assertThat(String.join("\n", app.history()))
                .containsPattern("service/task-1 insert")
                .containsPattern("service2/\\S+ connects to us-east-2")
                .doesNotContain("create table");
    }

    @Test
    @Tag("long")
    void aCrashRepeatsAMailAndTheRunRepeatsExactly() {
        List<List<String>> histories = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1,conflict@2,crash-at-commit@3"))) {
                assertThat(mailOneNote(app)).containsExactly("hello", "hello", "welcome");
                histories.add(app.history());
            }
        }
        assertThat(histories.get(0)).anyMatch(line -> line.endsWith("restarts")).isEqualTo(histories.get(1));
    }

    @Test
    void aContextThatCannotStartFailsTheRun() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1"))) {
            assertThatThrownBy(() -> SpringService.add(app, "service", List.of(Notifier.class), "typo"))
                    .hasMessageContaining("key=value");
            SpringService.add(app, "service", List.of(Notifier.class), INITIALIZE);
            assertThatThrownBy(app::run).hasMessageContainingAll("'service' failed to start", "Mailer");
        }
    }
}
